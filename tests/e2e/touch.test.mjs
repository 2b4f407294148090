// Everything is in reach of a thumb on a telephone.
import assert from "node:assert/strict";
import { test } from "node:test";
import { fingers } from "./fingers.mjs";
import { harness } from "./harness.mjs";
import { ELECTING, STATES, bringInto } from "./states.mjs";
import { SMOKE, sample } from "./variants.mjs";

const PHONE = { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true, reducedMotion: "reduce" };

/**
 * These lead to the same window as the id of the branch that was taken, which is large enough. Words that explain
 * themselves are as high as their line, as links in a text are. The bars of a histogram are as wide as their bins.
 * The phase bar is an axis; Previous and Next lead to each of its phases.
 */
const ELSEWHERE = ".no, .id:not(.hit .id), .term > [role], .bin, .phase-bar button";

const withPage = harness();

/**
 * What can be pressed, but not by a thumb: after it is scrolled to, it must be found 20 px to each side of its middle.
 * Runs in the page.
 */
function outOfReach([part, elsewhere]) {
  const { shadowRoot } = document.querySelector("mon-scope");
  const root = shadowRoot.querySelector(part ?? ".monscope");
  const controls = root.querySelectorAll("button, input, select, textarea, summary, [role=button], [role=option]");
  const missed = [];
  for (const control of controls) {
    const target = control.closest("label") ?? control;
    // Links are thin; what can be done with one is offered for its two ends as well.
    const isSeen = target.checkVisibility({ visibilityProperty: true });
    const passed = control.disabled || control.matches(`${elsewhere}, .wire`) || !isSeen;
    if (passed) continue;
    target.scrollIntoView({ block: "center", inline: "center" });
    const { left, top, width, height } = target.getBoundingClientRect();
    const [x, y] = [left + width / 2, top + height / 2];
    const around = [[0, 0], [-20, 0], [20, 0], [0, -20], [0, 20]];
    const hits = around.map(([dx, dy]) => target.contains(shadowRoot.elementFromPoint(x + dx, y + dy)));
    const name = control.ariaLabel ?? control.labels?.[0]?.textContent ?? target.textContent.trim();
    if (hits.includes(false)) missed.push(`${name}: ${width} × ${height} at ${x}, ${y}: ${hits}`);
  }
  return missed;
}

test("a thumb reaches whatever is open, and nothing scrolls sideways", (t) =>
  withPage(PHONE, async (page) => {
    for (const state of sample(STATES, 5)) {
      await t.test(state.name, async () => {
        await bringInto(page, state);
        // What was explained before stays for a moment.
        await page.settle();
        assert.deepEqual(await page.page.evaluate(outOfReach, [state.part, ELSEWHERE]), []);
        assert.equal(await page.overhang(), 0);
      });
    }
    page.assertNoComplaints();
  }),
);

test("a thumb kills the leader, takes that back, and travels on the strip", SMOKE, () =>
  withPage(PHONE, async (page) => {
    await page.open("?scenario=leader-dies&seed=21&t=9000&autoplay=0");
    await page.monitor("a").tap();
    await page.region.getByRole("menuitem", { name: "Kill" }).tap();
    await page.expectMonitor("a", "down");
    await (await page.tool("Undo")).tap();
    await page.expectMonitor("a", "leader");

    // Only a wider screen has the lanes.
    await page.page.setViewportSize({ width: 600, height: 960 });
    await page.settle();
    const strip = page.region.getByRole("slider", { name: "Time" });
    const { x, y, width } = await strip.boundingBox();
    const clock = page.region.getByRole("status", { name: "Virtual time" });
    const thumb = await fingers(page);
    await thumb.down([[x + width / 2, y + 20]]);
    await thumb.move([[x + width / 4, y + 20]]);
    const half = await clock.textContent();
    await thumb.move([[x + 1, y + 20]]);
    await thumb.up();
    assert.notEqual(half, "9.000 s");
    assert.match(await clock.textContent(), /^0\.[0-4]/, "the start of the Quorum phase");
    page.assertNoComplaints();
  }),
);

test("on a tablet two fingers look closer on the strip, and don't travel", () =>
  withPage({ ...PHONE, viewport: { width: 1180, height: 820 } }, async (page) => {
    await page.open(ELECTING);
    await page.openTimeControls();
    await page.button("Compressed").tap();
    await page.settle();
    const strip = page.region.getByRole("slider", { name: "Time" });
    const { x, y, width } = await strip.boundingBox();
    const picture = () => page.painted(strip.locator("canvas"));
    const [before, present] = [await picture(), await strip.getAttribute("aria-valuenow")];
    const two = await fingers(page);
    const [middle, down] = [x + width / 2, y + 50];
    await two.down([[middle - 20, down]]);
    await two.down([[middle - 20, down], [middle + 20, down]]);
    await two.move([[middle - 100, down], [middle + 100, down]]);
    await two.up();
    await page.until(async () => (await picture()) !== before, "the timeline is zoomed");
    assert.equal(await strip.getAttribute("aria-valuenow"), present);
    page.assertNoComplaints();
  }),
);
