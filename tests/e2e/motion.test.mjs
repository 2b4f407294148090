// Somebody prefers less motion: the page goes in steps that can be read, and only when it is told to.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { recordTransitions } from "./transitions.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();

test("with less motion, play goes in steps of a second each, and nothing else moves", SMOKE, () =>
  withPage({ clock: "manual", reducedMotion: "reduce" }, async (page) => {
    await page.open("?scenario=leader-dies&seed=21&t=19300");
    await page.region.getByText("paused", { exact: true }).waitFor();
    const clock = page.region.getByRole("status", { name: "Virtual time" });
    const seen = await clock.evaluateHandle((element) => {
      const times = [];
      new MutationObserver(() => {
        if (times.at(-1) !== element.textContent) times.push(element.textContent);
      }).observe(element, { characterData: true, subtree: true, childList: true });
      return times;
    });
    await page.button("Play").click();
    await page.region.getByText("step by step", { exact: true }).waitFor();
    const steps = () => seen.evaluate((times) => times.length);
    await page.until(async () => (await steps()) === 3, "three steps are shown");
    for (const count of [3, 4, 5]) {
      await page.advance(900);
      assert.equal(await steps(), count, "each step is shown for a second");
      await page.until(async () => (await steps()) === count + 1, "the next step is shown");
    }
    assert.ok((await seen.evaluate((times) => times)).every((time) => time.startsWith("19.")), "no phase is left out");
    const running = await page.page.evaluate(() => {
      const animations = document.querySelector("mon-scope").shadowRoot.getAnimations();
      return animations.filter((animation) => animation.playState === "running").length;
    });
    assert.equal(running, 0);
    page.assertNoComplaints();
  }));

for (const [reducedMotion, count] of /** @type {const} */ ([["no-preference", 5], ["reduce", 0]])) {
  test(`in a partition, ${count} monitors slide if the motion setting is ${reducedMotion}`, () =>
    withPage({ reducedMotion }, async (page) => {
      await page.open("?scenario=leader-cut-off&t=11000&autoplay=0");
      const sliding = await page.page.evaluate(() => {
        const { cluster, shadowRoot } = document.querySelector("mon-scope");
        cluster.seek(12_000);
        return [...shadowRoot.querySelectorAll(".mon")].filter((mon) => mon.getAnimations().length > 0).length;
      });
      assert.equal(sliding, count);
      await page.button(/^Heal/).waitFor();
    }));
}

test("a crash, a new epoch and a victory are animated, but not after a seek or with less motion", SMOKE, () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?scenario=leader-dies&t=11000&autoplay=0");
    const transitions = await recordTransitions(page);
    await page.seek(25_000);
    await page.seek(11_000);
    assert.deepEqual(await transitions(), []);

    await page.button("Kill").click();
    await page.monitor("a").click();
    assert.deepEqual(await transitions(), ["0 crash"]);
    await page.button("Play").click();
    await page.expectVerdict("mon.b leads");
    assert.deepEqual(await transitions(), ["1 epoch", "1 crown", "1 epoch"]);

    await page.page.emulateMedia({ reducedMotion: "reduce" });
    await page.monitor("b").click();
    await page.expectMonitor("b", "down");
    assert.deepEqual(await transitions(), []);
    page.assertNoComplaints();
  }));

/** Counts the animation frames and timers that the page's scripts have run. */
function countCallbacks() {
  const counted = Object.assign(window, { callbacks: 0 });
  for (const name of ["requestAnimationFrame", "setTimeout", "setInterval"]) {
    const schedule = window[name].bind(window);
    window[name] = (callback, ...rest) =>
      schedule((...values) => {
        counted.callbacks += 1;
        callback(...values);
      }, ...rest);
  }
}

/** @type {[string, string, (page: import("./monscope-page.mjs").MonscopePage) => Promise<unknown>][]} */
const IDLE_STATES = [
  ["is paused", "?scenario=leader-dies&t=19400", (page) => page.button("Pause the run").click()],
  ["has been stepped", "?scenario=leader-dies&t=19400", (page) => page.button("Next election step").click()],
  ["waits at a note", "?scenario=leader-dies&t=11900&notes=wait", (page) => page.expectVisible(page.button("Play"))],
];

for (const [state, search, enter] of IDLE_STATES) {
  test(`a page that ${state} runs no frames and no timers`, () =>
    withPage({ clock: "manual" }, async (page) => {
      await page.page.addInitScript(countCallbacks);
      await page.open(search);
      const callbacks = () => page.page.evaluate(() => Reflect.get(window, "callbacks"));
      await page.advance(300);
      assert.ok((await callbacks()) > 0, "frames are counted");
      await enter(page);
      // One-off work, such as updating the URL, may still be due.
      await page.advance(2_000);
      const before = await callbacks();
      await page.advance(5_000);
      assert.equal(await callbacks(), before);
      page.assertNoComplaints();
    }));
}

test("on the first screen, the leases pulse without frames or timers, and only while it is paused", SMOKE, () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.page.addInitScript(countCallbacks);
    await page.open();
    const isPulsing = () => page.region.locator(".lease-pulse").evaluate((pulse) => pulse.getAnimations().length > 0);
    const callbacks = () => page.page.evaluate(() => Reflect.get(window, "callbacks"));
    await page.advance(2_000);
    const before = await callbacks();
    await page.advance(4_000);
    assert.deepEqual([await isPulsing(), await callbacks()], [true, before]);

    await page.page.emulateMedia({ reducedMotion: "reduce" });
    assert.equal(await isPulsing(), false, "with reduced motion");
    await page.page.emulateMedia({ reducedMotion: "no-preference" });

    await page.button("Continue").click();
    assert.equal(await isPulsing(), false, "during playback");
    await page.until(isPulsing, "the story has paused at its second step");
    await page.button("Kill").click();
    await page.monitor("a").click();
    assert.equal(await isPulsing(), false, "after a fault");
  }));
