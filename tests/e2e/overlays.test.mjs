// The overlays of the stage: their menu, shared links, and their use in lessons.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { MonscopePage } from "./monscope-page.mjs";
import { lessonOf } from "./states/lesson.mjs";
import { openOverlays, overlayItem } from "./states/overlays.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const MODERN = `?t=10000&autoplay=0&s=${encodeURIComponent("edition modern\nmonitors 3\nat 0s boot")}`;

const stageText = (page, text) => page.region.locator("[part=stage]").getByText(text).filter({ visible: true });
const monmapBox = (page) => stageText(page, /^monmap e\d+.*majority/);
const peonWith = (page, detail) => page.region.getByRole("button", { name: new RegExp(`^mon\\.b, .*, ${detail}`) });

/** Each overlay's menu item, and something that is on the page only while the overlay is on. */
const OVERLAYS = {
  "Monmap and majority": (page) => monmapBox(page).filter({ hasText: "majority 2 of 3" }),
  "Paxos versions": (page) => peonWith(page, "committed v1"),
  Leases: (page) => peonWith(page, "lease valid"),
  "Connection scores": (page) => peonWith(page, "score 2"),
};

/** Asserts that exactly these overlays are checked in the open menu and shown on the stage. */
async function expectOverlays(page, names) {
  for (const [name, evidence] of Object.entries(OVERLAYS)) {
    const isOn = names.includes(name);
    await evidence(page).waitFor({ state: isOn ? "visible" : "detached" });
    assert.equal(await overlayItem(page, name).isChecked(), isOn, name);
  }
}

for (const viewport of [
  { width: 1280, height: 860 },
  { width: 360, height: 740 },
]) {
  test(`the menu turns each overlay on and off (${viewport.width} wide)`, () =>
    withPage({ viewport }, async (page) => {
      await page.open(MODERN);
      assert.equal(await page.button("Overlays").isVisible(), viewport.width > 360, "a phone uses the More menu");
      await openOverlays(page);
      await expectOverlays(page, []);
      for (const name of Object.keys(OVERLAYS)) {
        await overlayItem(page, name).click();
        await expectOverlays(page, [name]);
        assert.equal(await page.overhang(), 0);
        await overlayItem(page, name).click();
        await expectOverlays(page, []);
      }
      assert.equal(await page.now(), 10_000);
      page.assertNoComplaints();
    }));
}

test("overlays are turned on and off by keyboard", SMOKE, () =>
  withPage({}, async (page) => {
    await page.open(MODERN);
    const { keyboard } = page.page;
    const expectFocus = (control) => control.and(page.region.locator(":focus")).waitFor();
    const names = Object.keys(OVERLAYS);
    await page.button("Overlays").press("Enter");
    for (const [index, name] of names.entries()) {
      await expectFocus(overlayItem(page, name));
      await keyboard.press("Enter");
      await expectOverlays(page, names.slice(0, index + 1));
      await keyboard.press("ArrowDown");
    }
    for (const [index, name] of names.entries()) {
      await expectFocus(overlayItem(page, name));
      await keyboard.press("Space");
      await expectOverlays(page, names.slice(index + 1));
      await keyboard.press("ArrowDown");
    }
    await keyboard.press("Escape");
    await page.region.getByRole("menu").waitFor({ state: "detached" });
    await expectFocus(page.button("Overlays"));
    assert.equal(await page.now(), 10_000, "Space in the menu does not start the run");
    page.assertNoComplaints();
  }));

test("connection scores are unavailable in the classic edition", () =>
  withPage({}, async (page) => {
    await page.open("?scenario=leader-dies&t=10000&autoplay=0");
    await openOverlays(page);
    const scores = overlayItem(page, "Connection scores (Pacific and later)");
    assert.ok(await scores.isDisabled());
    await scores.press("Enter");
    assert.equal(await scores.isChecked(), false);
    assert.equal(await peonWith(page, "score").count(), 0);
  }));

test("a shared link keeps the overlays that were turned on and off", SMOKE, () =>
  withPage({}, async (page) => {
    await page.open("?scenario=clock-skew&t=16000&autoplay=0");
    await peonWith(page, "lease valid").waitFor();
    await openOverlays(page);
    for (const name of ["Leases", "Monmap and majority", "Paxos versions"]) await overlayItem(page, name).click();
    await page.page.keyboard.press("Escape");
    await page.share("Link");
    const link = page.region.getByRole("textbox", { name: "Link to this moment" });
    await page.until(async () => /\bs=eJ/.test(await link.inputValue()), "the link is compressed");

    const other = await MonscopePage.create(page.page.context().browser(), page.origin);
    try {
      await other.page.goto(await link.inputValue());
      await other.ready();
      await monmapBox(other).waitFor();
      await peonWith(other, "committed v1").waitFor();
      assert.equal(await peonWith(other, "lease valid").count(), 0);
      other.assertNoComplaints();
    } finally {
      await other.close();
    }
  }));

test("overlays stay visible while a question is open", () =>
  withPage({}, async (page) => {
    await page.open("?src=course/07-after-the-vote/lesson.en.txt&speed=100&t=20500");
    await lessonOf(page).heading("What happens to version 2?").waitFor();
    assert.equal(await stageText(page, /^committed v1$/).count(), 3);
    assert.equal(await stageText(page, /^accepted v2$/).count(), 3);
    assert.equal(await stageText(page, /lease timeout \d/).count(), 0, "timers would give away the answer");
    page.assertNoComplaints();
  }));

test("a monitor is not drawn until it exists", () =>
  withPage({}, async (page) => {
    await page.open("?src=course/02-count-the-seats/lesson.en.txt&speed=100");
    const { story, button, goOn } = lessonOf(page);
    await monmapBox(page).filter({ hasText: "majority 3 of 4" }).waitFor();
    await page.expectMonitor("d", "peon");
    assert.equal(await page.monitor("e").count(), 0);
    assert.equal(await page.region.getByText("mon.e").count(), 0, "neither on the stage nor in the timeline");
    await goOn.click();
    await button("no leader").click();
    await story.getByText("Correct: no leader.").waitFor();
    await goOn.click();
    await story.getByText("mon.e has joined").waitFor();
    await page.expectMonitor("e", "peon");
    await monmapBox(page).filter({ hasText: "majority 3 of 5" }).waitFor();
    page.assertNoComplaints();
  }));

test("a countdown changes its text without replacing its element", () =>
  withPage({}, async (page) => {
    await page.open(MODERN);
    const countdown = await stageText(page, /^lease timeout 9\.\d s$/).first().elementHandle();
    await page.page.evaluate(() => document.querySelector("mon-scope").cluster.seek(11_000));
    assert.match(await countdown.textContent(), /^lease timeout 8\.\d s$/);
  }));

test("an outdated leader, a rival and the tiebreaker are labeled", () =>
  withPage({}, async (page) => {
    await page.open(`?t=40s&autoplay=0&s=${encodeURIComponent("monitors 3\nat 10s pause a")}`);
    await page.region.getByRole("button", { name: /^mon\.a, .*, outdated/ }).waitFor();
    await stageText(page, "outdated leader").waitFor();
    await page.open(`?t=27.34s&autoplay=0&s=${encodeURIComponent("monitors 3\nlatency 40ms\nat 10s cut a - b")}`);
    await page.region.getByRole("button", { name: /^mon\.a, .*, rival/ }).waitFor();
    await stageText(page, "rival leader").waitFor();
    await page.open("?scenario=two-sites&t=19s&autoplay=0");
    await page.region.getByRole("button", { name: /^mon\.e, .*site dc3, tiebreaker/ }).waitFor();
  }));
