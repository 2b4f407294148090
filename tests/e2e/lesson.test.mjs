// A lesson from its first note to a solved task. course.test.mjs has the slower tests.
import assert from "node:assert/strict";
import { test } from "node:test";
import { LESSONS } from "./content.mjs";
import { harness } from "./harness.mjs";
import { LESSON, lessonOf } from "./states/lesson.mjs";

const withPage = harness();

/** Nothing that is known of the run, or can be brought to the page, is later than the question. */
async function assertHidden(page, at) {
  for (const key of ["n", ".", "4", "ArrowRight"]) await page.page.keyboard.press(key);
  await page.frames(5);
  assert.equal(await page.now(), at);
  for (const role of ["tab", "tabpanel", "toolbar"]) assert.equal(await page.region.getByRole(role).count(), 0, role);
  await page.region.getByRole("group", { name: "Time" }).waitFor({ state: "hidden" });
  assert.equal(await page.region.locator("[part=stage]").getByRole("heading").count(), 0, "the headline");
  assert.equal(await page.region.getByText(/lease timeout \d/).filter({ visible: true }).count(), 0, "timers");
}

for (const viewport of [
  { width: 1366, height: 768 },
  { width: 360, height: 740 },
]) {
  test(`a lesson is taken by mouse, and Continue never moves, at ${viewport.width} x ${viewport.height}`, () =>
    withPage({ viewport }, async (page) => {
      await page.finishPath(3);
      await page.open(LESSON);
      const { story, button, heading, replay, goOn } = lessonOf(page);
      const corner = async (control) => {
        const [box, frame] = [await control.boundingBox(), await page.region.boundingBox()];
        return [box.x - frame.x, box.y - frame.y];
      };
      await story.getByText(`Lesson 3 of ${LESSONS.length}`).waitFor();
      const first = await corner(goOn);
      await goOn.click();
      await heading("When do the others detect the crash?").waitFor();
      await assertHidden(page, 12_000);
      await button("in 0 to 2 s").click();
      await story.getByText("You chose: in 0 to 2 s. Correct answer: in 7 to 10 s.").waitFor();
      await story.getByText("connections to mon.a close").waitFor();
      assert.deepEqual(await corner(goOn), first);
      await replay.click();
      await page.until(async () => (await page.now()) === 19_300, "its instant is played once more");

      await goOn.click();
      await heading("Which one will win?").waitFor();
      await assertHidden(page, 19_340);
      // The monitor itself is an answer.
      await page.monitor("b").click();
      await story.getByText("Correct: mon.b.").waitFor();
      await page.expectMonitor("b", "leader");

      await goOn.click();
      await button("Just show me").click();
      await story.getByText("Answer: an election, which mon.a wins.").waitFor();
      await goOn.click();
      await story.getByText("Key point").waitFor();
      const next = button("Next: Be a monitor");
      assert.deepEqual(await corner(next), first);
      assert.equal(await page.overhang(), 0);
      await next.click();
      await page.region.getByRole("region", { name: "Practice" }).waitFor();
      page.assertNoComplaints();
    }));
}

test("a lesson is taken by keyboard, and the focus follows its steps", () =>
  withPage({}, async (page) => {
    await page.open(LESSON);
    const { button, heading, goOn } = lessonOf(page);
    const { keyboard } = page.page;
    const expectFocus = (control) =>
      page.until(() => control.evaluate((element) => element.matches(":focus")), `${control} has the focus`);
    await goOn.press("Enter");
    await expectFocus(heading("When do the others detect the crash?"));
    await keyboard.press("Enter");
    await keyboard.press("Tab");
    await expectFocus(button("in 0 to 2 s"));
    await keyboard.press("Enter");
    await expectFocus(goOn);
    await page.steps.press("Home");
    await page.until(async () => (await page.now()) === 10_000, "a dot goes to its step");
    await expectFocus(page.steps);
    await page.steps.press("End");
    assert.equal(await page.steps.inputValue(), "4", "no dot leads past an open question");
    await button("All lessons").press("Enter");
    await expectFocus(page.region.getByRole("searchbox"));
    await page.region.getByRole("link", { name: "Quorum and the monmap" }).press("Enter");
    await expectFocus(goOn);
  }));

test("a task is solved only by actions that it allows", () =>
  withPage({}, async (page) => {
    await page.open(`${LESSON}&t=81000&autoplay=0`);
    const { story, button } = lessonOf(page);
    await button(/^Make mon.b the leader without killing/).click();
    await story.getByText("The simulation stops when the task is solved.").waitFor();
    await (await page.tool("Kill")).click();
    await page.monitor("a").click();
    await story.getByText("Not solved: this task does not allow the “Kill” action.").waitFor();
    await page.expectMonitor("b", "leader");
    assert.equal(await story.getByText("Solved.", { exact: true }).count(), 0);
    await button("Try again").click();
    await page.page.keyboard.press("z");
    await story.getByText("Not solved: this task does not allow the “Kill” action.").waitFor();
    await button("Try again").click();
    await (await page.tool("Quorum exit")).click();
    await page.monitor("a").click();
    await story.getByText("Solved.", { exact: true }).waitFor();
    assert.equal(await page.region.getByText("stopped:").count(), 0, "the goal is not repeated in scenario syntax");
    await button("Back to the lesson").click();
    await page.until(async () => (await page.now()) === 81_000, "the lesson is as it was");
    await page.expectMonitor("a", "leader");
    page.assertNoComplaints();
  }));

test("a task can be skipped ahead to its goal, and then explains the result", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open(`${LESSON}&t=81000&autoplay=0`);
    const { story, button } = lessonOf(page);
    await button(/^Make mon.b the leader without killing/).click();
    await (await page.tool("Quorum exit")).click();
    await page.monitor("a").click();
    await button("Skip ahead").click();
    await story.getByText(/The goal was reached 11\.\d+\ss after you told mon.a to leave/).waitFor();
    await story.getByText(/mon\.b (leads, because|declared victory)/).waitFor();
    page.assertNoComplaints();
  }));

test("on a phone, a lesson shows both compared clusters with its note and its question", () =>
  withPage({ viewport: { width: 360, height: 740 }, hasTouch: true }, async (page) => {
    await page.open("?mode=learn&speed=100");
    await page.region.getByRole("link", { name: "Quorum and the monmap" }).click();
    const { button, goOn } = lessonOf(page);
    const names = ["4 monitors", "3 monitors"].map((name) => page.region.getByRole("heading", { name, exact: true }));
    for (const control of [goOn, button("no leader")]) {
      for (const part of [control, ...names]) {
        const { y, height } = await part.boundingBox();
        assert.ok(y >= 0 && y + height <= 740, `${part} is at ${y}`);
      }
      await control.click();
    }
  }));

test("a second click on Continue does not answer the question that has appeared", () =>
  withPage({ clock: "manual", viewport: { width: 1366, height: 768 } }, async (page) => {
    await page.open("?src=course/01-who-leads/lesson.en.txt");
    const { button, goOn } = lessonOf(page);
    const { x, y, width, height } = await goOn.boundingBox();
    const click = () => page.page.mouse.click(x + width / 2, y + height / 2);
    await click();
    await page.advance(400);
    await button("Just show me").waitFor();
    await click();
    assert.ok(await button("Just show me").isVisible(), "the question is still open");
  }));

test("an election storm between steps stays slow enough to watch", () =>
  withPage({ clock: "manual" }, async (page) => {
    const text = 'monitors 5\nat 10s cut a - b\nnote 50s "A storm."\nask 150s "Who leads?" 0* 1';
    await page.open(`#s=${encodeURIComponent(text)}`);
    await lessonOf(page).goOn.click();
    await page.advance(2_000);
    assert.ok(Math.abs((await page.now()) - 60_000) < 1_000, String(await page.now()));
  }));

test("idle time between steps is short, also after the first step", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?src=course/02-count-the-seats/lesson.en.txt");
    await lessonOf(page).goOn.click();
    await page.advance(1_300);
    assert.equal(await page.now(), 20_000);
  }));

test("an answer and the next question have separate screens, and a link opens the question", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?src=course/01-who-leads/lesson.en.txt&t=1100");
    const { story, button } = lessonOf(page);
    const [verdict, choice] = [story.getByText("You chose: each votes for itself."), button("after 5 s")];
    const shown = async () => [await page.now(), await verdict.count(), await choice.count()];
    await button("each votes for itself").click();
    await page.expectVisible(verdict);
    assert.deepEqual(await shown(), [1_170, 1, 0]);
    await page.page.keyboard.press("ArrowRight");
    assert.deepEqual(await shown(), [1_170, 0, 1]);
    await page.page.reload();
    await page.ready();
    assert.deepEqual(await shown(), [1_170, 0, 1]);
    await page.page.keyboard.press("ArrowLeft");
    assert.deepEqual(await shown(), [1_170, 1, 0]);
  }));

test("an action from a monitor's menu puts a lesson on hold, and Return keeps its answers", () =>
  withPage({}, async (page) => {
    await page.open(`${LESSON}&t=12000`);
    const { story, button, replay } = lessonOf(page);
    await button("in 0 to 2 s").click();
    await replay.waitFor();
    await page.monitor("b").click();
    await page.region.getByRole("menuitem", { name: "Kill" }).click();
    await page.region.getByRole("tabpanel", { name: "Why" }).waitFor();
    await page.page.reload();
    await button("Return to the story").click();
    await story.getByText("You chose: in 0 to 2 s.").waitFor();
    page.assertNoComplaints();
  }));

test("each verdict of a quiz follows its own question", () =>
  withPage({ clock: "manual" }, async (page) => {
    const quiz = 'monitors 3\nask 5s "Is a first?" "Yes"* "No"\nask 6s "Is b first?" "Yes" "No"*';
    for (const [ending, search, choice, texts] of [
      ["", "", "Yes", ["Is a first? Correct: Yes.", "Is b first? You chose: Yes. Correct answer: No."]],
      ['\nnote 7s "Done."', "&present=1", "Reveal", ["Is a first? Answer: A, Yes.", "Is b first? Answer: B, No."]],
    ]) {
      await page.open(`?s=${encodeURIComponent(quiz + ending)}${search}`);
      const { story, button, heading } = lessonOf(page);
      await button("Continue").press("Enter");
      for (const question of ["Is a first?", "Is b first?"]) {
        await page.expectVisible(heading(question));
        await button(choice).press("Enter");
      }
      const hasText = async (text) => (await story.innerText()).replace(/\s+/g, " ").includes(text);
      for (const text of texts) await page.until(() => hasText(text), text);
    }
  }));

test("a lesson on hold says why its second run is hidden, and only then", () =>
  withPage({}, async (page) => {
    for (const [time, count] of [[10_000, 1], [24_500, 0]]) {
      await page.open(`?src=course/06-leaving-politely/lesson.en.txt&t=${time}`);
      const { story } = lessonOf(page);
      await page.monitor("d").first().press("k");
      await story.getByText("the story is on hold").waitFor();
      assert.equal(await story.getByText("Its two runs have not diverged, so one is hidden").count(), count);
    }
    page.assertNoComplaints();
  }));
