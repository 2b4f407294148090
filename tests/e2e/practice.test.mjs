// Practice in the page. src/view/tests/view/practice.rs checks the questions against the simulator.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { LESSON } from "./states/lesson.mjs";
import { practiceOf } from "./states/practice.mjs";

const withPage = harness();
const LAPTOP = { viewport: { width: 1366, height: 768 } };
const FAILOVER = "monitors 5\nlatency 40ms\nat 10s kill a";

/** Returns a link to the Code tab at a time in milliseconds. */
const link = (ms, scenario = FAILOVER) => `?panel=code&mon=c&autoplay=0&t=${ms}#s=${encodeURIComponent(scenario)}`;

/** Follows the link that the results offer, as a student would. */
async function openSharedLink(page) {
  await practiceOf(page).button("Share this exercise").click();
  const url = await page.region.getByRole("dialog").getByRole("textbox").inputValue();
  await page.page.goto("about:blank");
  await page.page.goto(url);
}

test("Be a monitor works by keyboard, reports its answers, and can be repeated and shared", () =>
  withPage(LAPTOP, async (page) => {
    await page.open("?mode=learn");
    const { practice, button, heading, question } = practiceOf(page);
    const reports = await page.page.evaluateHandle(() => {
      const details = [];
      document.addEventListener("monscope-answer", (event) => details.push(Reflect.get(event, "detail")));
      return details;
    });
    await page.region.getByRole("link", { name: "Be a monitor" }).press("Enter");
    await question.waitFor();
    const firstQuestion = await practice.innerText();
    for (let count = 0; count < 10; count++) {
      await question.and(practice.locator(":focus")).waitFor();
      for (const key of ["Tab", "Enter", "Enter"]) await page.page.keyboard.press(key);
    }
    const details = await reports.jsonValue();
    assert.deepEqual(Object.keys(details[9]), ["at_ms", "question", "answer", "right"]);
    const score = heading(`${details.filter(({ right }) => right).length} of 10 correct`);
    await score.waitFor();
    await practice.getByRole("heading", { name: "Rules that you missed" }).waitFor();
    assert.equal(await practice.getByRole("listitem").count(), details.filter(({ right }) => !right).length);

    await button("Try again").dblclick();
    await question.waitFor();
    assert.match(page.page.url(), /practice=1&seed=2$/);
    await page.page.goBack();
    await score.waitFor();
    await openSharedLink(page);
    assert.equal(await practice.innerText(), firstQuestion);
    await page.region.getByRole("link", { name: "Sandbox" }).click();
    await practice.waitFor({ state: "detached" });
    page.assertNoComplaints();
  }));

test("Practice replays a past election, hides its outcome, and survives a reload and another language", () =>
  withPage({ viewport: { width: 1920, height: 1080 } }, async (page) => {
    await page.open(link(60000));
    const { practice, button, heading, question } = practiceOf(page);
    await page.button("Practice").dblclick();
    await practice.getByText("replay of an earlier election").waitFor();
    const [askedAt, prompt] = [await page.now(), await question.innerText()];
    assert.doesNotMatch(await page.region.innerText(), /Victory|is the leader|Kill/);
    assert.equal(await page.region.getByRole("button", { name: /^mon\.[abde].*unknown/ }).count(), 4);
    for (const key of [" ", ".", "n", "Home", "u"]) await page.page.keyboard.press(key);
    assert.equal(await page.now(), askedAt);

    await button("Only ack mon.b").dblclick();
    await practice.getByText("Show the code").click();
    await practice.getByRole("list", { name: "Elector::handle_propose" }).waitFor();
    await page.page.reload();
    await heading("Correct: Only ack mon.b.").waitFor();
    await button("Continue").dblclick();
    await page.button("中文").click();
    await page.page.getByText("第 2 个决策 · 答对 1 个").waitFor();
    await page.page.getByRole("button", { name: "English" }).click();
    await button("Stop practicing").click();
    await heading("1 of 1 correct").waitFor();
    await openSharedLink(page);
    assert.deepEqual([await question.innerText(), await page.now()], [prompt, askedAt]);

    await page.seek(30000);
    await page.button("Practice").waitFor();
    assert.equal(await page.now(), 30000);
    page.assertNoComplaints();
  }));

test("Practice returns to a lesson or a comparison, and says when it has nothing to ask", () =>
  withPage(LAPTOP, async (page) => {
    const { button, question } = practiceOf(page);
    await page.open(`${LESSON}&panel=code&mon=c`);
    const lessonTime = await page.now();
    await page.button("Practice").click();
    await question.waitFor();
    assert.ok((await page.now()) < lessonTime);
    await button("Stop practicing").click();
    await page.button("Practice").waitFor();
    assert.equal(await page.now(), lessonTime);

    await page.open(link(15000, `${FAILOVER}\ncompare latency 80ms`));
    const runs = page.region.getByRole("tabpanel").locator(".inspected-run button");
    for (const index of [0, 1]) {
      await runs.nth(index).click();
      await page.button("Practice").click();
      await question.waitFor();
      assert.equal(await page.region.locator(".ring").count(), 1);
      await button("Stop practicing").click();
    }

    await page.open("?practice=1#s=monitors%201");
    await page.region.getByText("No election decision was found to practice").first().waitFor();
    page.assertNoComplaints();
  }));

test("on a phone, the hint scrolls into view when it opens", () =>
  withPage({ viewport: { width: 360, height: 740 } }, async (page) => {
    await page.open("?practice=1");
    const { practice } = practiceOf(page);
    await practice.getByText("Hint: show the rules").click();
    const lastLine = practice.getByRole("listitem").last();
    await page.until(async () => (await lastLine.boundingBox()).y < 720, "the whole listing is on the screen");
  }));
