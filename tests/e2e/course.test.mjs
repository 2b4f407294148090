// The course, stored progress, and the less common parts of lessons. lesson.test.mjs has the quick tests.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { LESSONS } from "./content.mjs";
import { harness } from "./harness.mjs";
import { LESSON, lessonOf } from "./states/lesson.mjs";
import { SMOKE, sample } from "./variants.mjs";
import { until } from "./wait.mjs";

const withPage = harness();
const SIZES = [
  { width: 1280, height: 860 },
  { width: 360, height: 740 },
];

/** Goes from the opening note of lesson 1 to its first question. */
async function expectFirstLesson(page) {
  const { story, heading, goOn } = lessonOf(page);
  await story.getByText(`Lesson 1 of ${LESSONS.length}`).waitFor();
  await goOn.click();
  await heading("What will mon.b and mon.c do first?").waitFor();
}

test("on a telephone, the longest title of a next lesson has room", () =>
  withPage({ viewport: { width: 360, height: 740 } }, async (page) => {
    await page.finishPath(12);
    await page.open("?src=course/11-the-best-heard/lesson.en.txt&t=141000&autoplay=0");
    await page.region.getByRole("button", { name: "Next: Adding and removing monitors" }).waitFor();
    assert.equal(await page.overhang(), 0);
    page.assertNoComplaints();
  }));

test("an answer is told soon, however long its run takes", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?src=course/09-one-broken-cable/lesson.en.txt&t=50000");
    const { story, button } = lessonOf(page);
    await button("repeated elections").click();
    await story.getByRole("button", { name: "Skip ahead" }).waitFor();
    await page.page.clock.fastForward(25_000);
    await story.getByText("Correct: repeated elections.").waitFor();
    assert.equal(await page.now(), 125_000);
    page.assertNoComplaints();
  }));

test("Replay starts at the question's replay time", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?src=course/03-the-leader-dies/lesson.en.txt&t=12000");
    const { button, replay } = lessonOf(page);
    await button("in 0 to 2 s").click();
    await button("Skip ahead").click();
    await page.expectVisible(replay);
    assert.equal(await page.now(), 19_300);
    await replay.click();
    assert.equal(await page.now(), 17_500, "the lesson says `replay 17.5s`; its question is at 12 s");
    await page.until(async () => (await page.now()) === 19_300, "the replay stops at the note");
    page.assertNoComplaints();
  }));

test("a long step plays faster, and ends within 12 s, also in presenter mode", () =>
  withPage({ clock: "manual" }, async (page) => {
    for (const [lesson, from, to] of [["02-count-the-seats", 46_000, 76_000], ["11-the-best-heard", 30_000, 60_000]]) {
      await page.open(`?src=course/${lesson}/lesson.en.txt&t=${from}&present=1`);
      await page.page.keyboard.press("PageDown");
      await page.advance(3_000);
      const { story } = lessonOf(page);
      assert.doesNotMatch(await story.innerText(), /Answer:|\?/, "the previous text no longer describes the cluster");
      assert.notEqual(await story.getByRole("note").first().innerText(), "");
      await page.advance(9_000);
      assert.equal(await page.now(), to);
    }
  }));

test("a task that is solved before any monitor reacts plays on to its conclusion", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?src=course/02-count-the-seats/lesson.en.txt&t=186000");
    const { story, button } = lessonOf(page);
    await button(/^Make the cluster lose quorum/).click();
    await page.monitor("c").press("k");
    await page.expectVisible(story.getByText("There is no working quorum."));
    await page.expectVisible(page.button("Play"));
    assert.match(await story.innerText(), /Solved/);
    assert.doesNotMatch(await page.monitor("a").getAttribute("aria-label"), /leader/);
  }));

test("in front of a class, a question waits until its answer is revealed", SMOKE, () =>
  withPage({ viewport: { width: 1920, height: 1080 } }, async (page) => {
    await page.open(`${LESSON}&present=1`);
    const { story, button } = lessonOf(page);
    await story.getByText("mon.a leads a quorum of five.").waitFor();
    await page.page.keyboard.press("PageDown");
    await story.getByText("Step 2 of 8").waitFor();
    assert.doesNotMatch(await story.innerText(), /show of hands/);
    const cluster = page.region.getByRole("group", { name: "The cluster" });
    const box = await cluster.boundingBox();
    await button("Reveal").click();
    await story.getByText("Answer: B, in 7 to 10 s.").waitFor();
    assert.deepEqual(await cluster.boundingBox(), box);
    await story.getByText("Why not the other answers?").click();
    await story.getByText("Why not “C, in 20 to 30 s”? A lease").waitFor();
    await page.page.keyboard.press("PageDown");
    await button("Reveal").click();
    await story.getByText("Why not the other answers?").click();
    await story.getByText(/mon\.c or .*mon\.d or .*mon\.e”\?/).waitFor();
    assert.equal(await story.getByText("is running and has a lower").count(), 1);
  }));

test("a remote stops at the last step, and only the button opens the next lesson", () =>
  withPage({}, async (page) => {
    await page.open(`${LESSON}&present=1&t=81000&autoplay=0`);
    await lessonOf(page).button("Next: The probing state").waitFor();
    await page.page.keyboard.press("PageDown");
    await page.ready();
    await page.page.keyboard.press("PageUp");
    await lessonOf(page).story.getByText("Step 7 of 8").waitFor();
    await page.page.keyboard.press("PageDown");
    await lessonOf(page).button("Next: The probing state").click();
    await lessonOf(page).heading("When will mon.a call an election?").waitFor();
  }));

test("what is to be tried is checked by its condition", SMOKE, () =>
  withPage({ clock: "manual" }, async (page) => {
    const text = 'monitors 3\nat 0s boot\nnote 5s "All is well."\nask 5s "Stop it." "leader none"*';
    await page.open(`?s=${encodeURIComponent(text)}`);
    const { story, button } = lessonOf(page);
    await button("Stop it. Start").click();
    await story.getByText("The simulation stops when the task is solved.").waitFor();
    await (await page.tool("Kill")).click();
    await page.monitor("a").click();
    await page.expectVisible(story.getByText("Solved.", { exact: true }));
    await button("Back to the lesson").click();
    await page.until(async () => (await page.now()) === 5_000, "all is as it was");
    await page.expectMonitor("a", "leader");
  }));

test("the list shows solved tasks and finished lessons after a reload", () =>
  withPage({}, async (page) => {
    await page.open(`${LESSON}&t=81000&autoplay=0`);
    const { story, button } = lessonOf(page);
    await button(/^Bring all five monitors/).click();
    await (await page.tool("Restart")).click();
    await page.monitor("e").click();
    await story.getByText(/^Solved/).waitFor();
    await page.open("?mode=learn");
    await page.region.getByRole("link", { name: /Lesson 3.*finished.*1 of 2 tasks solved/ }).waitFor();
    const topic = page.region.getByRole("heading", { name: /^First steps/ });
    await page.unfoldStories();
    const entryCount = await topic.locator("..").getByRole("link").count();
    assert.equal(await topic.textContent(), `First steps 1 of ${entryCount} finished`);
  }));

test("whoever opens another run in the midst of a question sees all of it", () =>
  withPage({}, async (page) => {
    await page.open(LESSON);
    const { heading, goOn } = lessonOf(page);
    await goOn.click();
    await heading("When do the others detect the crash?").waitFor();
    await (await page.gallery()).getByRole("link", { name: "A peon dies" }).click();
    await page.region.getByRole("tab", { name: "Why" }).waitFor();
    await page.region.getByRole("toolbar", { name: "Tools" }).waitFor();
    page.assertNoComplaints();
  }));

test("the page around an element is told what was answered", SMOKE, () =>
  withPage({ clock: "manual", viewport: { width: 360, height: 740 } }, async (page) => {
    await page.openFixture("lesson.html");
    await page.page.evaluate(() => {
      window.answers = [];
      addEventListener("monscope-answer", (event) => window.answers.push(event.detail));
    });
    const { story, button, goOn } = lessonOf(page);
    await page.ready();
    await goOn.click();
    await page.until(async () => (await page.now()) === 12_000, "the run reaches the question");
    await button("in 7 to 10 s").click();
    await button("Skip ahead").click();
    await story.getByText("Correct: in 7 to 10 s.").waitFor();
    const question = "mon.a crashes. When do the others detect the crash?";
    assert.deepEqual(await page.page.evaluate(() => window.answers), [
      { at_ms: 12_000, question, answer: "19s..22s", right: true },
    ]);
    page.assertNoComplaints();
  }));

/** Returns a handle to the growing list of the details of `monscope-answer`. */
const watchAnswers = (page) =>
  page.page.evaluateHandle(() => {
    const details = [];
    addEventListener("monscope-answer", (event) => details.push(event["detail"]));
    return details;
  });

test("`monscope-answer` reports a wrong, a second right and a revealed answer, and a solved task", () =>
  withPage({ reducedMotion: "reduce" }, async (page) => {
    const text = `monitors 3
      ask 5s "First?" "one"* "two"
      ask 6s "Second?" "three"* "four"* "five"
      ask 7s "Third?" "six"* "seven"
      note 8s "Done."
      ask 8s "Depose mon.a." "leader b"*`;
    await page.open(`?speed=100&t=5000#s=${encodeURIComponent(text)}`);
    const answers = await watchAnswers(page);
    const { button } = lessonOf(page);
    for (const name of ["two", "four", "Just show me", /^Depose mon\.a/]) {
      await button(name).press("Enter");
    }
    await page.monitor("a").press("k");
    await page.page.waitForFunction((details) => details.length === 4, answers);

    assert.deepEqual((await answers.jsonValue()).map(({ question, answer, right }) => [question, answer, right]), [
      ["First?", "two", false],
      ["Second?", "four", true],
      ["Third?", null, false],
      ["Depose mon.a.", "leader b", true],
    ]);
    page.assertNoComplaints();
  }));

test("an author's own course goes on in the order of its lessons.txt, also in the built-in course's folder", () =>
  withPage({ reducedMotion: "reduce" }, async (page) => {
    const lesson = (day) => `title ${day} class\nmonitors 3\nask 5s "Is it ${day}?" "yes"* "no"\nnote 6s "Done."`;
    const files = {
      "lessons.txt": "second\nfirst\n",
      "second/lesson.en.txt": lesson("Monday"),
      "first/lesson.en.txt": lesson("Tuesday"),
    };
    for (const folder of ["school", "course"]) {
      for (const [name, body] of Object.entries(files)) {
        await page.page.route(`**/${folder}/${name}`, (route) => route.fulfill({ body }));
      }

      await page.open(`?src=${folder}/second/lesson.en.txt&t=5000`);
      const { story, button } = lessonOf(page);
      await button("yes").click();
      await button("Next: Tuesday class").click();
      await story.getByText("Lesson 2 of 2").waitFor();
    }
  }));

test("guesses are kept across languages, and can be forgotten", () =>
  withPage({}, async (page) => {
    await page.open(LESSON);
    const { button, goOn } = lessonOf(page);
    await goOn.click();
    await button("in 7 to 10 s").click();
    await page.open("?src=course/03-the-leader-dies/lesson.zh.txt&lang=zh");
    await page.page.getByRole("button", { name: "全部课程" }).click();
    await page.page.getByText("1 题中首次答对 1 题").waitFor();
    await page.open(LESSON);
    await button("All lessons").click();
    const list = page.region.getByRole("region", { name: "Learn" });
    await list.getByText("1 of 1 correct on the first try").waitFor();
    page.page.once("dialog", (dialog) => dialog.accept());
    await page.button("Reset my progress").click();
    await list.getByText("correct on the first try").waitFor({ state: "detached" });
    const first = list.getByRole("link", { name: "Electing a leader" });
    assert.match(await first.getAttribute("href"), /#src=course\/01-who-leads\/lesson\.en\.txt&lang=en$/);
    await first.click();
    await expectFirstLesson(page);
  }));

for (const [name, prepare] of Object.entries({
  damaged: () => void Object.assign(localStorage, { "monscope-guesses": "[{", "monscope-progress-v2": "[{" }),
  refused: () => Object.defineProperty(window, "localStorage", { get: () => JSON.parse("refused") }),
})) {
  test(`a lesson works when storage is ${name}`, () =>
    withPage({}, async (page) => {
      await page.page.addInitScript(prepare);
      await page.open(`${LESSON}&t=12000`);
      const { story, button } = lessonOf(page);
      await button("in 7 to 10 s").click();
      await story.getByText("Correct: in 7 to 10 s.").waitFor();
      await button("All lessons").click();
      await page.region.getByRole("link", { name: "Electing a leader" }).waitFor();
      page.assertNoComplaints();
    }));
}

test("the list says why it cannot be loaded, and tries again", () =>
  withPage({}, async (page) => {
    await page.page.route("**/lessons.txt", (route) => route.fulfill({ status: 503 }));
    await page.open();
    await page.mode("Learn").click();
    await page.region.getByRole("alert").getByText("Could not load a course file: course/lessons.txt: 503").waitFor();
    await page.page.unroute("**/lessons.txt");
    await page.button("Try again").click();
    await page.region.getByRole("link", { name: "Electing a leader" }).click();
    await expectFirstLesson(page);
  }));

test("an element without the bar has room for all answers, and a way back from the list", async () => {
  for (const width of [680, 320]) {
    await withPage({ viewport: { width, height: 900 } }, async (page) => {
      await page.openFixture("lesson.html");
      await page.ready();
      await page.page.evaluate(() => document.querySelector("mon-scope").setAttribute("t", "19340"));
      const { story, button } = lessonOf(page);
      await button("All lessons").click();
      await page.button("Back to the lesson").click();
      await button("none of them").waitFor();
      await page.settle();
      const [last, skip] = [await button("none of them").boundingBox(), await button("Just show me").boundingBox()];
      const box = await story.boundingBox();
      assert.ok(last.y + last.height <= skip.y && skip.y + skip.height <= box.y + box.height, `at ${width} px`);
    });
  }
});

test("the run plays the chosen answer, in the language of the page", () =>
  withPage({}, async (page) => {
    const text = `title Quiz\nin zh "测验"\nmonitors 3\nnote 5s "Setting."\nin zh "背景。"
ask 5s "Which one?" "stop a" "stop c"*\nin zh "停哪一个？"\nlabel "stop a" in zh "停止 a"
because "stop a" "It was the leader."\nin zh "它是 leader。"
on "stop a" at 6s kill 0\non "stop c" at 6s kill 2\nnote 8s "Done."`;
    await page.open(`?lang=zh&speed=100&s=${encodeURIComponent(text)}`);
    const story = page.page.getByRole("region", { name: "故事" });
    for (const shown of ["测验", "背景。", "停哪一个？"]) await story.getByText(shown).waitFor();
    const answers = await watchAnswers(page);
    await story.getByRole("button", { name: "停止 a" }).click();
    await story.getByText("它是 leader").waitFor();
    assert.equal((await answers.jsonValue())[0].answer, "stop a", "the event is not translated");
    const states = await page.page.evaluate(() =>
      document.querySelector("mon-scope").cluster.snapshot().monitors.map(({ state }) => state),
    );
    assert.deepEqual(states, ["down", "peon", "peon"]);
  }));

for (const { lang, viewport } of [
  { lang: "en", viewport: SIZES[0] },
  { lang: "zh", viewport: SIZES[1] },
]) {
  test(`every lesson goes from its first note to its last sentence (${lang}, ${viewport.width} wide)`, () =>
    withPage({ clock: "manual", viewport }, async (page) => {
      for (const lesson of sample(LESSONS, 8, lang === "en" ? 0 : 4)) {
        await page.open(`?src=course/${lesson}/lesson.${lang}.txt&speed=100&lang=${lang}`);
        await page.page.locator(".story .question, .story .note").first().waitFor();
        const end = page.page.getByText(/^(Key point|要点)$/);
        const said = new Set();
        const text = () => page.page.locator(".story").first().textContent();
        // A clicker's key reveals the answer or continues; pressed again, it skips to the next step.
        for (let presses = 0; !(await end.count()); presses += 1) {
          const before = await text();
          said.add(before);
          assert.ok(presses < 40, `${lesson} comes to an end`);
          assert.equal(await page.overhang(), 0, lesson);
          await page.page.keyboard.press("PageDown");
          await until(async () => (await text()) !== before, `${lesson} continues after: ${before}`);
        }
        assert.ok(said.size > 4, `${lesson}: ${[...said].join(" | ")}`);
      }
      page.assertNoComplaints();
    }));
}

const RELEASED = JSON.parse(readFileSync(new URL("fixtures/questions-f725a9c.json", import.meta.url), "utf8"));

for (const [lang, lessons] of Object.entries(RELEASED)) {
  test(`every guess that f725a9c saved still counts (${lang})`, SMOKE, () =>
    withPage({}, async (page) => {
      await page.open(`?src=course/03-the-leader-dies/lesson.${lang}.txt&lang=en`);
      const wrong = lessons.map(([first]) => first);
      const saved = Object.fromEntries(lessons.flat().map((question) => [question, !wrong.includes(question)]));
      await page.page.evaluate((json) => localStorage.setItem("monscope-guesses", json), JSON.stringify(saved));
      await lessonOf(page).button("All lessons").click();
      const scores = page.page.getByText("correct on the first try");
      await scores.nth(lessons.length - 1).waitFor();
      const score = (all) => `${all.filter((one) => saved[one]).length} of ${all.length} correct on the first try`;
      assert.deepEqual(await scores.allTextContents(), lessons.map(score));
    }));
}
