// The path through Learn, and what a conclusion offers next. The order of both is tested natively.
import assert from "node:assert/strict";
import { test } from "node:test";
import { LESSONS, PATH } from "./content.mjs";
import { harness } from "./harness.mjs";
import { LESSON } from "./states/lesson.mjs";
import { practiceOf } from "./states/practice.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const LAPTOP = { viewport: { width: 1366, height: 657 } };
const PHONE = { viewport: { width: 360, height: 640 }, hasTouch: true };

/** Kills the leader on the first screen, and goes to the conclusion. */
async function acceptInvitation(page) {
  await page.open();
  await page.button("Kill").click();
  await page.monitor("a").click();
  await skipToConclusion(page);
}

async function skipToConclusion(page) {
  await page.seek((await page.now()) + 30_000);
  await page.expectVisible(page.page.locator(".conclusion .primary"));
}

test("only the main button and answers lead from the first screen through every lesson", () =>
  withPage({ ...LAPTOP, clock: "manual" }, async (page) => {
    await page.open();
    const column = page.region.getByRole("region", { name: /^(Story|Practice)$/ });
    const control = column.locator(".primary, .answers button:enabled").first();
    const titles = new Set();
    for (let presses = 0; !(await page.button("Next: Sandbox").count()); presses++) {
      assert.ok(presses < 600, [...titles].join("\n"));
      await control.press("Enter");
      await page.settle();
      titles.add(await column.locator(".story-title").textContent());
    }

    const lessons = LESSONS.map((_, index) => `Lesson ${index + 1} of ${LESSONS.length}`);
    const visited = [...titles].map((title) => /Lesson \d+ of \d+/.exec(title)?.[0] ?? title);
    assert.deepEqual(visited, ["The leader dies", ...lessons.toSpliced(3, 0, "Be a monitor")]);
    await page.mode("Learn").click();
    await page.region.getByText(`Your path: ${PATH.length} of ${PATH.length} finished`).waitFor();
    page.assertNoComplaints();
  }));

test("with saved progress, the first screen and Learn offer the first unfinished item", SMOKE, () =>
  withPage(LAPTOP, async (page) => {
    await page.finishPath(2);
    await page.open();
    await page.region.getByRole("link", { name: "Continue with Lesson 2: Quorum and the monmap" }).click();
    await page.region.getByText(/^Lesson 2 of/).waitFor();

    await page.mode("Learn").click();
    const list = page.region.getByRole("region", { name: "Learn" });
    await list.getByRole("progressbar", { name: `Your path: 2 of ${PATH.length} finished` }).waitFor();
    await list.getByRole("link", { name: /^Quorum and the monmap.*Next$/ }).waitFor();
    assert.equal(await list.getByRole("link", { name: /Next$/ }).count(), 1);

    const story = list.getByRole("link", { name: "Cold start" });
    assert.equal(await story.count(), 0, "a lesson's stories are folded");
    await list.getByRole("link", { name: /^Electing a leader/ }).focus();
    for (const key of ["ArrowDown", "Enter", "ArrowDown"]) await page.page.keyboard.press(key);
    await story.and(list.locator(":focus")).waitFor();

    await page.button("Next: Quorum and the monmap").click();
    await page.region.getByText(/^Lesson 2 of/).waitFor();
    page.assertNoComplaints();
  }));

test("after the invited kill, the main button goes through the story's steps from the crash", SMOKE, () =>
  withPage({ ...LAPTOP, clock: "manual" }, async (page) => {
    await acceptInvitation(page);
    assert.doesNotMatch(await page.region.innerText(), /on hold/);
    assert.equal(await page.button("Continue").count(), 0);

    // After a key press, the browser treats the next focus as the keyboard's.
    await page.page.keyboard.press("Tab");
    await page.button("Explain it step by step").press("Enter");
    await page.expectVisible(page.region.getByText(/^mon\.a has crashed/));
    assert.equal(await page.steps.inputValue(), "3");
    await page.button("Continue").and(page.region.locator(":focus")).waitFor();

    await page.page.keyboard.press("z");
    await page.expectVisible(page.button("Explain it step by step"));
    page.assertNoComplaints();
  }));

for (const [name, screen, options] of /** @type {const} */ ([["a laptop", LAPTOP, {}], ["a phone", PHONE, SMOKE]])) {
  test(`each conclusion is on the screen of ${name}, and offers the next fault and then the path`, options, () =>
    withPage({ ...screen, clock: "manual" }, async (page) => {
      await page.finishPath(1);
      await acceptInvitation(page);
      const offers = [
        "Restart mon.a",
        "Next: Partition mon.a from the others",
        "Next: Heal all",
        "Next: Run quorum exit on mon.a",
        "Next: Electing a leader",
      ];
      for (const offer of offers) {
        await page.button(offer).waitFor();
        await page.settle();
        for (const part of [".conclusion .answer", ".conclusion .primary"]) {
          const { y, height } = await page.page.locator(part).boundingBox();
          assert.ok(y >= 0 && y + height <= screen.viewport.height, `${offer}: ${part} is at ${y} px`);
        }
        await page.button(offer).click();
        if (offer !== offers.at(-1)) await skipToConclusion(page);
      }
      await page.region.getByText("Electing a leader", { exact: true }).waitFor();
      page.assertNoComplaints();
    }));
}

test("a conclusion in a lesson leads back to the lesson", () =>
  withPage({ ...LAPTOP, clock: "manual" }, async (page) => {
    await page.open("?src=course/03-the-leader-dies/lesson.en.txt");
    await page.button("Explore from here").click();
    await page.monitor("d").press("k");
    await skipToConclusion(page);
    await page.button("Back to the lesson").click();
    await page.expectVisible(page.button("Continue"));
    await page.expectMonitor("d", "peon");
  }));

test("the results of Practice lead back to the unfinished lesson that it interrupted", () =>
  withPage(LAPTOP, async (page) => {
    await page.finishPath(3);
    await page.open(`${LESSON}&panel=code&mon=c`);
    const answers = page.region.locator(".answers button:enabled");
    while (!(await answers.count())) await page.region.locator(".story .primary").press("Enter");
    await answers.first().press("Enter");
    const lessonTime = await page.now();

    const { practice, button, heading } = practiceOf(page);
    await page.button("Practice").click();
    await practice.locator(".answers button").first().click();
    await button("Stop practicing").click();
    await heading(/of 1 correct/).waitFor();
    await practice.locator(".primary").press("Enter");
    await page.region.getByText(/^Lesson 3 of/).waitFor();
    assert.equal(await page.now(), lessonTime);
    page.assertNoComplaints();
  }));
