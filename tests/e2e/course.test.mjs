// A run that asks before it tells: nothing of the answer is to be seen before the question is answered.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { LESSON, lessonOf } from "./states.mjs";
import { until } from "./wait.mjs";

const withPage = harness();
const SIZES = [
  { width: 1280, height: 860 },
  { width: 360, height: 740 },
];

/** Nothing that is known of the run, or can be brought to the page, is later than the question. */
async function assertHidden(page, at) {
  await page.page.keyboard.press("n");
  await page.page.keyboard.press(".");
  await page.page.keyboard.press("4");
  await page.frames(5);
  assert.equal(await page.now(), at);
  for (const role of ["tab", "tabpanel", "toolbar"]) assert.equal(await page.region.getByRole(role).count(), 0, role);
  await page.region.getByRole("group", { name: "Time" }).waitFor({ state: "hidden" });
  await page.region.getByRole("heading", { level: 1 }).waitFor({ state: "hidden" });
}

for (const viewport of SIZES) {
  test(`a lesson is taken by mouse, at ${viewport.width} x ${viewport.height}`, () =>
    withPage({ viewport }, async (page) => {
      await page.open(LESSON);
      const { story, button, heading, goOn } = lessonOf(page);
      await goOn.click();
      await heading("mon.a crashes. When do the others notice?").waitFor();
      await assertHidden(page, 12_000);
      await button("in 0 to 2 s").click();
      await story.getByText("You said: in 0 to 2 s. The run says: in 7 to 10 s.").waitFor();
      await story.getByText("Only the lease counts.").waitFor();
      await button("Show me").click();
      await page.until(async () => (await page.now()) === 19_300, "its instant is played once more");

      await goOn.click();
      await heading("Who will lead?").waitFor();
      await assertHidden(page, 19_340);
      // The monitor itself is an answer.
      await page.monitor("b").click();
      await story.getByText("Right: mon.b.").waitFor();
      await page.expectMonitor("b", "leader");

      await goOn.click();
      await button("Just show me").click();
      await story.getByText("The run says: an election, mon.a wins.").waitFor();
      await goOn.click();
      await heading("To remember").waitFor();
      await story.getByRole("link", { name: "Next: The waiting room" }).waitFor();
      assert.equal(await page.overhang(), 0);
      page.assertNoComplaints();
    }));
}

test("a lesson shows its latest state when its texts arrive late and out of order", () =>
  withPage({}, async (page) => {
    const held = [];
    await page.page.route("**/questions.en.txt", (route) => void held.push(route));
    await page.page.goto(`${page.origin}/docs/monscope/${LESSON}`);
    await until(() => held.length > 0, "the texts are requested");
    await page.expectVerdict("mon.a leads");
    await page.button("Play").waitFor();
    await page.frames();
    // The run was paused, played and paused again. If each update fetched the texts, "playing" would be applied last.
    const [first, ...later] = held;
    for (const route of [first, ...later.reverse()]) {
      await route.continue();
      await (await route.request().response()).finished();
      await page.frames();
    }
    const { heading, goOn } = lessonOf(page);
    await goOn.click();
    await heading("mon.a crashes. When do the others notice?").waitFor();
    page.assertNoComplaints();
  }));

test("on a telephone, the longest title of a next lesson has room", () =>
  withPage({ viewport: { width: 360, height: 740 } }, async (page) => {
    await page.open("?src=course/11-the-best-heard/lesson.en.txt&t=141000&autoplay=0");
    await page.region.getByRole("link", { name: "Next: Changing the list" }).waitFor();
    assert.equal(await page.overhang(), 0);
    page.assertNoComplaints();
  }));

test("an answer is told soon, however long its run takes", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?src=course/09-one-broken-cable/lesson.en.txt&t=50000");
    const { story, button } = lessonOf(page);
    await button("elections without end").click();
    await story.getByRole("button", { name: "Skip ahead" }).waitFor();
    await page.page.clock.fastForward(25_000);
    await story.getByText("Right: elections without end.").waitFor();
    assert.equal(await page.now(), 125_000);
    page.assertNoComplaints();
  }));

test("an answer can be pressed in the timeline", () =>
  withPage({}, async (page) => {
    await page.open(LESSON);
    const { story, goOn } = lessonOf(page);
    await goOn.click();
    // It stands there for the eye and the mouse; the panel has the same for everybody.
    await page.region.getByText("7–10 s", { exact: true }).click();
    await story.getByText("Right: in 7 to 10 s.").waitFor();
  }));

test("in front of a class, hands go up before the answer is revealed", () =>
  withPage({ viewport: { width: 1920, height: 1080 } }, async (page) => {
    await page.open(`${LESSON}&present=1`);
    const { story, button } = lessonOf(page);
    await story.getByText("mon.a leads five monitors.").waitFor();
    await page.page.keyboard.press("PageDown");
    await story.getByText("Hands up for each answer!").waitFor();
    await button("Reveal").click();
    await story.getByText("The run says: in 7 to 10 s.").waitFor();
    await story.getByText("in 20 to 30 s: A lease lasts 5 s, and the lease timeout fires 10 s after").waitFor();
  }));

test("what is to be tried is checked by its condition", () =>
  withPage({ clock: "manual" }, async (page) => {
    const text = 'monitors 3\nat 0s boot\nnote 5s "All is well."\nask 5s "Stop it." "leader none"*';
    await page.open(`?s=${encodeURIComponent(text)}`);
    const { story, button } = lessonOf(page);
    await button("Start").click();
    await story.getByText("Time stops when you have done it.").waitFor();
    await (await page.tool("Kill")).click();
    await page.monitor("a").click();
    await page.frames();
    await story.getByText("You have done it.").waitFor();
    await button("Back to the list").click();
    await page.until(async () => (await page.now()) === 5_000, "all is as it was");
    await page.expectMonitor("a", "leader");
  }));

test("whoever opens another run in the midst of a question sees all of it", () =>
  withPage({}, async (page) => {
    await page.open(LESSON);
    const { heading, goOn } = lessonOf(page);
    await goOn.click();
    await heading("When do the others notice?").waitFor();
    await (await page.gallery()).getByRole("menuitemradio", { name: "A peon dies" }).click();
    await page.region.getByRole("tab", { name: "What if" }).waitFor();
    await page.region.getByRole("toolbar", { name: "Tools" }).waitFor();
    page.assertNoComplaints();
  }));

test("the page around an element is told what was answered", () =>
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
    await story.getByText("Right: in 7 to 10 s.").waitFor();
    assert.deepEqual(await page.page.evaluate(() => window.answers), [
      { at_ms: 12_000, question: "mon.a crashes. When do the others notice?", answer: "19s..22s", right: true },
    ]);
    page.assertNoComplaints();
  }));

test("guesses are kept for oneself, and can be forgotten", () =>
  withPage({}, async (page) => {
    await page.open(LESSON);
    const { story, button, goOn } = lessonOf(page);
    await goOn.click();
    await button("in 7 to 10 s").click();
    await goOn.waitFor();
    await story.getByText("All lessons").click();
    await story.getByText("1 of 1 right at the first guess").waitFor();
    await button("Forget my guesses").click();
    await story.getByText("right at the first guess").waitFor({ state: "detached" });
    await story.getByRole("link", { name: "Who leads?" }).click();
    await lessonOf(page).heading("What will the two do first?").waitFor();
  }));

test("beside the first story stand three doors, and the last run", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open();
    const doors = page.page.getByRole("navigation", { name: "Start here" });
    await doors.getByRole("button", { name: "My cluster has trouble" }).click();
    await page.region.getByRole("dialog").getByRole("textbox", { name: "Document" }).waitFor();
    await page.page.keyboard.press("Escape");
    await doors.getByRole("link", { name: "Just play" }).click();
    await page.region.getByRole("button", { name: "Five monitors" }).waitFor();
    await page.expectMonitor("a", "leader");
    await (await page.tool("Kill")).click();
    await page.monitor("e").click();
    await page.expectMonitor("e", "down");
    await page.open();
    await doors.getByRole("link", { name: "Your last run: Five monitors" }).click();
    await page.region.getByRole("button", { name: "Five monitors" }).first().waitFor();
    await page.expectMonitor("e", "down");
    await page.open();
    await doors.getByRole("link", { name: "Learn" }).click();
    await lessonOf(page).heading("What will the two do first?").waitFor();
    page.assertNoComplaints();
  }));

const LESSONS = readFileSync(new URL("../../www/course/lessons.txt", import.meta.url), "utf8").trim().split("\n");

for (const { lang, viewport } of [
  { lang: "en", viewport: SIZES[0] },
  { lang: "zh", viewport: SIZES[1] },
]) {
  test(`every lesson goes from its first note to its last sentence (${lang}, ${viewport.width} wide)`, () =>
    withPage({ clock: "manual", viewport }, async (page) => {
      for (const lesson of LESSONS) {
        await page.open(`?src=course/${lesson}/lesson.${lang}.txt&speed=100&lang=${lang}`);
        await page.page.locator(".story h2, .story .note").first().waitFor();
        const end = page.page.getByRole("heading", { name: /^(To remember|记住这一句)$/ });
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
  test(`every guess that f725a9c saved still counts (${lang})`, () =>
    withPage({}, async (page) => {
      await page.open(`?src=course/03-the-leader-dies/lesson.${lang}.txt&lang=en`);
      const wrong = lessons.map(([first]) => first);
      const saved = Object.fromEntries(lessons.flat().map((question) => [question, !wrong.includes(question)]));
      await page.page.evaluate((json) => localStorage.setItem("monscope-guesses", json), JSON.stringify(saved));
      await page.page.getByText(/All lessons|全部课程/).click();
      const scores = page.page.getByText("right at the first guess");
      await scores.first().waitFor();
      const score = (all) => `${all.filter((one) => saved[one]).length} of ${all.length} right at the first guess`;
      assert.deepEqual(await scores.allTextContents(), lessons.map(score));
    }));
}
