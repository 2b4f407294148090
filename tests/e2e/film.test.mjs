// Pictures that move by themselves, as browsers show them without any script.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { launch } from "./browser.mjs";
import { SMOKE } from "./variants.mjs";
import { TIMEOUT_MS, until } from "./wait.mjs";

const README = new URL("../../docs/leader-dies.svg", import.meta.url).href;

/** @type {import("playwright-core").Browser} */
let browser;
before(async () => {
  browser = await launch();
});
after(async () => {
  await browser.close();
});

/**
 * Screenshots at the start of the animation, and after it has played for 0.7 s by its own clock.
 * @param {import("playwright-core").BrowserContextOptions} options
 */
async function twoPictures(options) {
  const context = await browser.newContext({ viewport: { width: 680, height: 520 }, ...options });
  context.setDefaultTimeout(TIMEOUT_MS);
  const page = await context.newPage();
  await page.goto(README);
  const time = () => page.evaluate(() => document.querySelector("svg").getCurrentTime());
  await until(async () => (await time()) > 0, "the animation starts by itself");
  const pictures = [];
  for (const seconds of [0, 0.7]) {
    await page.evaluate((at) => {
      const svg = document.querySelector("svg");
      svg.pauseAnimations();
      svg.setCurrentTime(at);
    }, seconds);
    pictures.push(await page.screenshot());
  }
  await context.close();
  return pictures;
}

test("the picture of the README moves when it is opened by itself, without scripts", SMOKE, async () => {
  const [first, second] = await twoPictures({ javaScriptEnabled: false });
  assert.ok(!first.equals(second));
});

test("who prefers less motion sees it still, and in their own colours", async () => {
  const [first, second] = await twoPictures({ reducedMotion: "reduce" });
  assert.ok(first.equals(second));
  const [dark] = await twoPictures({ reducedMotion: "reduce", colorScheme: "dark" });
  assert.ok(!first.equals(dark));
});
