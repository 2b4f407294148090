// Stories: the run waits at each note for its reader.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";

const withPage = harness();
const STORY = "?scenario=leader-dies&notes=wait&speed=100";

/** What stands in the story, by role and name. */
function storyOf({ region }) {
  const story = region.getByRole("region", { name: "Story" });
  const button = (name) => story.getByRole("button", { name, exact: true });
  return {
    story,
    note: story.getByRole("paragraph").first(),
    goOn: button("Continue"),
    back: button("Back"),
    button,
  };
}

test("time stops at each note until its reader goes on", () =>
  withPage({}, async (page) => {
    await page.open(STORY);
    const { note, goOn, back } = storyOf(page);
    await note.getByText("elect one leader").waitFor();
    await goOn.waitFor();
    const first = await page.now();
    await page.frames(20);
    assert.equal(await page.now(), first, "nothing moves before somebody goes on");
    await goOn.click();
    await note.getByText("it has the lowest number").waitFor();
    await goOn.click();
    await note.getByText("has crashed").waitFor();
    await page.until(async () => (await page.now()) === 12_000, "it stops at the note's own instant");
    await page.frames(20);
    assert.equal(await page.now(), 12_000);
    await page.page.keyboard.press("PageDown");
    await page.until(async () => (await page.now()) === 19_300, "a clicker's key goes on, too");
    await back.click();
    await page.until(async () => (await page.now()) === 12_000, "and back");
    await page.steps.fill("9");
    await page.until(async () => (await page.now()) === 25_000, "a dot leads to its note");
    assert.equal(await page.steps.getAttribute("aria-valuetext"), "Step 9 of 11");
    page.assertNoComplaints();
  }));

test("the last note leads to lesson 1 and to a related story, or in an embed to the next story", () =>
  withPage({}, async (page) => {
    await page.open(STORY);
    const { button, note, story } = storyOf(page);
    await page.steps.fill("11");
    await button(/^Related: /).waitFor();
    await button("Next: Electing a leader").click();
    await story.getByText(/^Lesson 1 of/).waitFor();

    await page.open(`${STORY}&embed=1`);
    await page.steps.fill("11");
    await button("Next: A peon dies").click();
    await note.getByText("mon.e").waitFor();
    await button("Continue").waitFor();
    await story.getByText("A peon dies", { exact: true }).waitFor();
  }));

test("the front page opens on a settled cluster, and offers Continue at once", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open();
    const { note, goOn, back } = storyOf(page);
    assert.match(await page.verdict.innerText(), /^mon\.a leads/);
    assert.match(await note.innerText(), /^These five/);
    assert.ok(await goOn.isVisible());
    await page.advance(2_500);
    assert.equal(await page.steps.inputValue(), "1");
    assert.match(await note.innerText(), /^These five/);
    assert.doesNotMatch(page.page.url(), /[?#]/);
    const firstStep = await page.now();
    await page.steps.fill("2");
    await page.page.reload();
    await page.ready();
    await back.click();
    assert.equal(await page.now(), firstStep, "going back does not replay the startup");

    await (await page.gallery()).getByRole("link", { name: /^A peon dies/ }).click();
    assert.equal(await page.now(), 10_000);
    await page.expectVisible(goOn);
    assert.equal(await page.now(), 12_000);
  }));

test("a link skips the startup, unless its story is about that or it was shared at 0 s", () =>
  withPage({ clock: "manual" }, async (page) => {
    const starts = { "peon-dies&notes=wait": 10, "cold-start&notes=wait": 0, "peon-dies&autoplay=0": 0 };
    for (const [link, second] of Object.entries({ ...starts, "peon-dies&notes=wait&speed=0.05": 12 })) {
      await page.open(`?scenario=${link}`);
      assert.equal(Math.floor((await page.now()) / 1_000), second, link);
    }
  }));

for (const lang of ["en", "zh"]) {
  test(`each note of the first story fits its box in large type (${lang})`, () =>
    withPage({ viewport: { width: 1366, height: 768 } }, async (page) => {
      await page.open(`${STORY}&lang=${lang}`);
      const slider = page.page.locator("[part=story]").getByRole("slider");
      assert.equal(await slider.getAttribute("max"), "11");
      for (let step = 1; step <= 11; step++) {
        await slider.fill(String(step));
        await slider.and(page.page.locator(`[aria-valuetext*=" ${step} "]`)).waitFor();
        const { size, hidden } = await page.page.locator(".story .note").evaluate((note) => ({
          size: Number.parseFloat(getComputedStyle(note).fontSize),
          hidden: note.parentElement.scrollHeight - note.parentElement.clientHeight,
        }));
        assert.ok(size >= 22 && hidden === 0, `step ${step}: ${size} px, ${hidden} px hidden`);
      }
    }));
}

/** Waits until the run has jumped back twice, and returns the range of times that it covered. */
async function watchLoop(page) {
  const times = [await page.now()];
  const jumps = () => times.filter((time, index) => time < times[index - 1]).length;
  await page.until(async () => times.push(await page.now()) && jumps() >= 2, "the section repeats");
  return [Math.min(...times), Math.max(...times)];
}

const LOOPING = `?speed=5&s=${encodeURIComponent('monitors 3\nnote 5s "One."\nnote 9s "Two."\nloop 4s..6s')}`;

test("a loop repeats while its note waits, and Continue leaves it", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open(`${LOOPING}&notes=wait`);
    const { note, goOn } = storyOf(page);
    const [from, to] = await watchLoop(page);
    assert.ok(from === 4_000 && to < 6_000, `${from} to ${to}`);
    await note.getByText("One.").waitFor();
    await goOn.click();
    await page.expectVisible(note.getByText("Two."));
    assert.equal(await page.now(), 9_000);
  }));

test("a loop repeats in free play, until the user seeks past it", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open(`${LOOPING}&t=4500`);
    const [from, to] = await watchLoop(page);
    assert.ok(from === 4_000 && to < 6_000, `${from} to ${to}`);
    await page.page.evaluate(() => document.querySelector("mon-scope").cluster.seek(7_000));
    await page.until(async () => (await page.now()) > 8_000, "it plays on");
  }));

test("without notes=wait a run goes through its notes", () =>
  withPage({}, async (page) => {
    await page.open("?scenario=leader-dies&speed=100");
    await page.until(async () => (await page.now()) > 30_000, "it doesn't stop");
    assert.equal(await storyOf(page).story.count(), 0);
  }));

test("an action through the API leaves the story without suspending its script", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open(STORY);
    const { button, story } = storyOf(page);
    await page.steps.fill("2");
    await page.page.evaluate(() => document.querySelector("mon-scope").cluster.apply({ do: "kill", mon: 1 }));
    await story.getByText("This run differs from the story").waitFor();
    await page.until(async () => (await page.now()) > 6_000, "the run plays, to show what comes of it");
    await page.expectMonitor("a", "down");
    await button("Return to the story").click();
    await page.steps.waitFor();
    const up = await page.page.evaluate(() => document.querySelector("mon-scope").cluster.snapshot().monitors[1].state);
    assert.notEqual(up, "down");
  }));

test("the first experiment puts the story on hold until Undo or Return, also after a reload", () =>
  withPage({}, async (page) => {
    const { story, goOn } = storyOf(page);
    for (const [reloads, wayBack] of [[false, /^Undo/], [true, "Return to the story"]]) {
      await page.page.goto("about:blank");
      await page.open();
      await goOn.waitFor();
      await page.button("Kill").click();
      await page.monitor("d").click();
      if (reloads) await page.page.reload().then(() => page.ready());
      await story.getByText("the story is on hold").waitFor();
      await page.seek(35_000);
      assert.match(await page.verdict.innerText(), /^mon\.a leads/);
      await page.button(wayBack).click();
      await goOn.waitFor();
      await page.steps.fill("9");
      assert.match(await page.verdict.innerText(), /^mon\.b leads/);
      await page.expectMonitor("d", "peon");
    }
    page.assertNoComplaints();
  }));

test("a phone held sideways shows Return and Why's Continue while a story is on hold", () =>
  withPage({ viewport: { width: 740, height: 360 }, hasTouch: true }, async (page) => {
    await page.open("?scenario=leader-dies&notes=wait&t=6000");
    await page.monitor("d").press("k");
    await page.seek(35_000);
    await page.button("Replay step by step").click();
    for (const name of ["Return to the story", "Continue"]) {
      const { y, height } = await page.button(name).boundingBox();
      assert.ok(y >= 0 && y + height <= 360, `${name} is at ${y} px`);
    }
  }));

test("a story stays on hold in another language", () =>
  withPage({}, async (page) => {
    await page.open("?scenario=leader-dies&notes=wait&t=6000");
    await page.monitor("d").press("k");
    await page.button("中文").click();
    await page.page.getByRole("button", { name: "English" }).click();
    await storyOf(page).story.getByText("the story is on hold").waitFor();
    await page.button("Return to the story").click();
    assert.equal(await page.steps.getAttribute("max"), "11");
  }));

test("a story goes on by itself once there was time to read", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open(STORY);
    const { story } = storyOf(page);
    await page.steps.fill("9");
    await story.getByLabel("autoplay").check();
    await page.until(async () => (await page.now()) === 40_000, "the note is short");
  }));

test("a word explains itself, and shows what it means", () =>
  withPage({}, async (page) => {
    await page.open(STORY);
    const { story } = storyOf(page);
    await page.steps.fill("2");
    const term = story.getByRole("button", { name: "rank", exact: true });
    assert.match(await term.getAttribute("aria-description"), /^A monitor's position/);
    await term.focus();
    await story.getByRole("tooltip").getByText("starting from 0").waitFor();
    await term.press("Tab");
    assert.equal(await story.locator(":focus").innerText(), "quorum");
  }));

test("only the column announces a note, and a phone explains the user's own action below the cluster", () =>
  withPage({ viewport: { width: 360, height: 640 }, hasTouch: true, clock: "manual" }, async (page) => {
    await page.open();
    const { story } = storyOf(page);
    const announcement = page.region.getByRole("status").last();
    for (const [time, note] of [[5_000, "These five"], [6_000, "the lowest number"]]) {
      await page.until(async () => (await page.now()) === time, "the story has paused");
      await page.expectVisible(story.getByText(note));
      assert.equal(await announcement.textContent(), "");
      await page.page.keyboard.press("ArrowRight");
    }
    await (await page.tool("Quorum exit")).tap();
    await page.monitor("a").tap();
    const caption = page.region.getByRole("note").filter({ hasText: "has exited and ignores them" });
    await page.expectVisible(caption);
    assert.match(await announcement.textContent(), /mon\.a/);
    const [text, banner] = [await caption.boundingBox(), await story.boundingBox()];
    assert.ok(text.y > 0 && text.y < banner.y && banner.height <= 60 && banner.y + banner.height <= 640);
  }));

test("presenting leaves ring and note, in large", () =>
  withPage({ viewport: { width: 1920, height: 1080 } }, async (page) => {
    await page.open(STORY);
    const { note } = storyOf(page);
    await page.page.keyboard.press("v");
    const size = () => note.evaluate((element) => Number.parseFloat(getComputedStyle(element).fontSize));
    await page.until(async () => (await size()) >= 28, "the last row can read it");
    assert.equal(await page.region.getByRole("tab").count(), 0);
    await page.page.keyboard.press("1");
    await page.region.getByRole("tabpanel", { name: "Why" }).waitFor();
    await page.page.keyboard.press("Escape");
    await page.region.getByRole("tab").first().waitFor({ state: "hidden" });
    await page.page.keyboard.press("Escape");
    await page.region.getByRole("tab").first().waitFor();
  }));

for (const search of ["", "#mode=sandbox"]) {
  test(`a presenter's own experiment is explained in large text, and one Escape exits (${search || "story"})`, () =>
    withPage({ viewport: { width: 1280, height: 720 }, clock: "manual" }, async (page) => {
      await page.open(search);
      await page.button("Kill").click();
      await page.monitor("a").click();
      await page.page.keyboard.press("v");
      for (const words of ["has a majority", "because it has the lowest"]) {
        const text = page.region.locator(".presenter-text").getByText(words);
        await page.expectVisible(text);
        assert.ok(await text.evaluate((element) => Number.parseFloat(getComputedStyle(element).fontSize) >= 24));
      }
      await page.monitor("c").click();
      const [mon, menu] = [await page.monitor("c").boundingBox(), await page.region.getByRole("menu").boundingBox()];
      assert.ok(Math.abs(menu.x - mon.x - mon.width) < 24, "the menu is beside the enlarged monitor");
      for (let count = 0; count < 2; count++) await page.page.keyboard.press("Escape");
      assert.ok(await page.mode("Learn").isVisible());
    }));
}
