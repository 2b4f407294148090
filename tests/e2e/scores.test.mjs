// Scores count what the learner did, and a task that is handed in has the right verdict.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { ROOT, createFolder, download } from "./disk.mjs";
import { harness } from "./harness.mjs";
import { MonscopePage } from "./monscope-page.mjs";
import { EDITOR, textBox } from "./states/editor.mjs";
import { LESSON, lessonOf } from "./states/lesson.mjs";
import { STORAGE_STATES, asksBeforeLeaving } from "./storage.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const CALM = { reducedMotion: /** @type {const} */ ("reduce") };
const press = (app, name) => lessonOf(app).button(name).click();
const expectText = (app, text) => app.region.getByText(text).first().waitFor();

const quiz = (answers) => `title Quiz\nmonitors 3\nask 0s "Who leads?" ${answers}\nnote 1s "The end."`;
const openQuiz = (app, answers) => app.open(`?speed=100&s=${encodeURIComponent(quiz(answers))}`);

test("a revealed answer counts as a wrong first guess", SMOKE, () =>
  withPage({}, async (app) => {
    await press(await openQuiz(app, "a* b"), "Just show me");
    await expectText(app, "0 of 1 correct on the first try");
    await app.openFixture("blank.html");
    await press(await openQuiz(app, "a* b"), "mon.a");
    await expectText(app, "0 of 1 correct on the first try");
  }));

test("each preview of a draft has its own score, which the finished lesson does not inherit", () =>
  withPage({}, async (app) => {
    await app.open(`${EDITOR}&speed=100`);
    for (const [answers, score] of [["a b*", "0 of 1"], ["a* b", "1 of 1"]]) {
      await textBox(app).fill(quiz(answers));
      await app.button("Try as a learner").click();
      await press(app, "mon.a");
      await expectText(app, `${score} correct on the first try`);
      await app.button("Back to editor").click();
    }
    assert.equal(await app.page.evaluate(() => localStorage.getItem("monscope-progress-v2")), null);
  }));

test("a student who has looked at the lesson's text still collects progress", () =>
  withPage({}, async (app) => {
    await (await openQuiz(app, "a* b")).button("Edit").click();
    await textBox(app).waitFor();
    await app.page.goBack();
    await press(app, "mon.a");
    await expectText(app, "1 of 1 correct on the first try");
    const stored = await app.page.evaluate(() => localStorage.getItem("monscope-progress-v2"));
    assert.match(stored, /Who leads\?":.*"chosen":0/);
  }));

test("a reload scores the first choice by the lesson's corrected key and new order of answers", () =>
  withPage({}, async (app) => {
    let body = quiz("a b* c");
    await app.page.route("**/quiz.txt", (route) => route.fulfill({ body }));
    await press(await app.open("?speed=100&src=quiz.txt"), "mon.a");
    await expectText(app, "0 of 1 correct on the first try");

    body = quiz("c b a*");
    await app.page.reload();
    await app.ready();
    await lessonOf(app).goOn.or(app.region.getByText("1 of 1 correct")).first().waitFor();
    await app.page.keyboard.press("PageDown");
    await expectText(app, "Correct: mon.a.");
    await expectText(app, "1 of 1 correct on the first try");
  }));

test("a lesson with a doubtful key opens without a score, and the editor fixes it", () =>
  withPage({}, async (app) => {
    await press(await openQuiz(app, "a *b c"), "mon.a");
    await lessonOf(app).heading(/^You chose: mon\.a\.$/).waitFor();
    assert.equal(await app.region.getByText("correct on the first try").count(), 0);

    await app.button("Edit").click();
    await expectText(app, "an asterisk must directly follow the correct answer");
    await app.button("Fix line 3").click();
    await expectText(app, "No errors");
    assert.match(await textBox(app).inputValue(), / a b\* c\n/);
    await textBox(app).fill(quiz('"Yes*" "No"'));
    await app.button("Fix line 3").click();
    await app.until(async () => /"Who leads\?" Yes\* No\n/.test(await textBox(app).inputValue()), "it is fixed");
  }));

const HOMEWORK = `title Homework
monitors 3
note 9s "mon.a is the leader."
expect at 9s leader a
ask 9s kind task "Replace the leader." "leader b"*
ask 9s kind task "Replace it without killing." "leader b"*
forbid kill
`;

/** The shell loop with which docs/teaching.md checks a folder. */
const CHECK_LOOP = /```sh\n(for file in [^`]*)```/.exec(readFileSync(path.join(ROOT, "docs/teaching.md"), "utf8"))[1];

async function killLeader(app) {
  await (await app.tool("Kill")).click();
  await app.monitor("a").click();
  await app.expectVerdict(/mon\.b/);
}

for (const [state, prepare] of Object.entries(STORAGE_STATES)) {
  test(`with ${state} storage, a teacher gets the right verdicts on a solved and a failed task`, () =>
    withPage(CALM, async (app) => {
      await prepare(app);
      await textBox(await app.open(`${EDITOR}&speed=100`)).fill(HOMEWORK);
      await app.button("Try as a learner").click();
      await press(app, /^Replace the leader/);
      await killLeader(app);
      await expectText(app, "Solved.");
      const solved = await download(app, () => app.export(/^Scenario/));
      await press(app, "Back to the lesson");
      await expectText(app, "1 of 2 tasks solved");
      await press(app, /^Replace it without/);
      await killLeader(app);
      const failed = await download(app, () => app.export(/^Scenario/));
      assert.equal(await asksBeforeLeaving(app), state !== "working");

      const folder = createFolder();
      mkdirSync(path.join(folder, "hand-ins"));
      writeFileSync(path.join(folder, "hand-ins/first student.txt"), solved.text);
      writeFileSync(path.join(folder, "hand-ins/second.txt"), failed.text);
      writeFileSync(path.join(folder, "hand-ins/third.txt"), "I had no time.");
      writeFileSync(path.join(folder, "hand-ins/with-no-goal.txt"), "monitors 3");
      writeFileSync(path.join(folder, "hand-ins/with-the-lesson.txt"), `${HOMEWORK}engine 1\n`);
      const env = { PATH: `${path.join(ROOT, "target/bin")}:${process.env.PATH}` };
      assert.deepEqual(execFileSync("sh", ["-c", CHECK_LOOP], { cwd: folder, env, encoding: "utf8" }).split("\n"), [
        "solved      hand-ins/first student.txt  Replace the leader.",
        "not solved  hand-ins/second.txt  Replace it without killing.",
        "no hand-in  hand-ins/third.txt  ",
        "no hand-in  hand-ins/with-no-goal.txt  ",
        "no hand-in  hand-ins/with-the-lesson.txt  Homework",
        "",
      ]);

      const teacher = await new MonscopePage(await app.page.context().newPage(), app.origin).open();
      await teacher.drop(solved.text, solved.name);
      await expectText(teacher, /^Goal met\s*The attempt reached the goal leader b at \S+\ss\.$/);
      await teacher.drop(failed.text, failed.name);
      const reason = /^Goal not met\s*The attempt used the “Kill” action, which the task does not allow\.$/;
      await expectText(teacher, reason);
      if (state === "working") {
        await teacher.page.reload();
        await expectText(teacher, reason);
      }
      app.assertNoComplaints();
    }));
}

test("a solved task is still a task on the next visit, and its link has the verdict", () =>
  withPage({}, async (app) => {
    await press(await app.open(`${LESSON}&t=81000`), /^Bring all five/);
    await (await app.tool("Restart")).click();
    await app.monitor("e").click();
    await expectText(app, "Solved.");
    await app.openFixture("blank.html");
    await app.open();
    await app.button(/^Your last run/).click();
    await expectText(app, "Solved.");

    await app.share("Link");
    await expectText(app, "sees that the task is solved");
    const link = await app.region.getByRole("textbox", { name: "Link to this moment" }).inputValue();
    await app.openFixture("blank.html");
    await app.page.goto(link);
    await expectText(app, "Bring all five monitors into the quorum.");
    await expectText(app, /^Goal met/);
    app.assertNoComplaints();
  }));

for (const width of [680, 360]) {
  test(`an embedded task has the tools that it allows (${width} px)`, () =>
    withPage({ viewport: { width, height: 900 } }, async (app) => {
      await app.openFixture("host.html");
      const text = 'monitors 3\nask 9s kind task "Isolate the leader." "leader b"*\nonly partition heal\nlimit 1';
      const html = `<mon-scope show="stage,transport" speed="100">${text}</mon-scope>`;
      await app.page.evaluate((markup) => document.body.insertAdjacentHTML("afterbegin", markup), html);
      const tools = app.region.getByRole("toolbar", { name: "Tools" });
      await lessonOf(app).button(/^Isolate/).waitFor();
      assert.equal(await tools.count(), 0);

      await press(app, /^Isolate/);
      await tools.waitFor();
      assert.deepEqual(await tools.getByRole("button").allTextContents(), ["Partition", "Heal all"]);
      await app.page.keyboard.press("g");
      await app.monitor("a").click();
      await tools.locator(".hint").getByRole("button").first().click();
      await expectText(app, "Solved.");
      assert.equal(await app.overhang(), 0);
      app.assertNoComplaints();
    }));
}
