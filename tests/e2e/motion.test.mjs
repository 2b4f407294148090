// Somebody prefers less motion: the page goes in steps that can be read, and only when it is told to.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";

const withPage = harness();

test("with less motion, play goes from event to event, a second each, and nothing else moves", () =>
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
    assert.ok((await seen.evaluate((times) => times)).every((time) => time.startsWith("19.")), "no event is left out");
    const running = await page.page.evaluate(() => {
      const animations = document.querySelector("mon-scope").shadowRoot.getAnimations();
      return animations.filter((animation) => animation.playState === "running").length;
    });
    assert.equal(running, 0);
    page.assertNoComplaints();
  }));
