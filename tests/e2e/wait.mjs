// Waiting for conditions. Tests never sleep or read the wall clock; eslint allows timers in this file only.
import assert from "node:assert/strict";
import { setTimeout } from "node:timers/promises";
import { stripVTControlCharacters } from "node:util";

/** @typedef {import("playwright-core").Page} Page */

/** Turns a hang into a failure. It is far longer than any step takes on a busy machine, so it does not judge speed. */
export const TIMEOUT_MS = 120_000;
const POLL_INTERVAL_MS = 20;

/**
 * Polls a condition and returns its first truthy value. The condition must not repeat the action under test.
 * @template T
 * @param {() => T | Promise<T>} condition
 * @param {string} description
 */
export async function until(condition, description) {
  const deadline = performance.now() + TIMEOUT_MS;
  for (;;) {
    const value = await condition();
    if (value) return value;
    assert.ok(performance.now() < deadline, `timed out waiting until: ${description}`);
    await setTimeout(POLL_INTERVAL_MS);
  }
}

/**
 * Waits for rendered frames, even if the page's clock is paused. A playing run advances in every frame, so a few
 * frames without a change prove that it is paused, on a machine of any speed.
 * @param {Page} page
 * @param {number} count
 */
export async function frames(page, count) {
  // Playwright calls the function once at the start, then once per frame.
  await page.waitForFunction((state) => state.remaining-- === 0, { remaining: count });
}

/**
 * Skips to the end of CSS transitions and fades, and waits until they and pending downloads have been rendered.
 * @param {Page} page
 */
export async function settle(page) {
  await page.waitForFunction(
    (state) => {
      // Elements can nest: the Embed dialog shows one as its preview.
      const animationsIn = (parent) =>
        [...parent.querySelectorAll("mon-scope, mon-figure")].flatMap(({ shadowRoot }) =>
          shadowRoot ? [...shadowRoot.getAnimations(), ...animationsIn(shadowRoot)] : [],
        );
      const running = animationsIn(document).filter((it) => it.playState === "running");
      for (const animation of running) animation.finish();
      state.idleFrames = running.length > 0 || window.pendingFetches ? 0 : state.idleFrames + 1;
      // `transitionend` and resize observers fire in the next frame, and can start further transitions.
      return state.idleFrames > 2;
    },
    { idleFrames: 0 },
  );
}

/**
 * Returns the result of `capture` once the page and its painter thread have finished drawing.
 * @template {string | number} T
 * @param {Page} page
 * @param {() => Promise<T>} capture
 * @returns {Promise<T>}
 */
export async function stableImage(page, capture) {
  let image;
  await until(async () => {
    await settle(page);
    for (const worker of page.workers().filter((it) => it.url().includes("painter"))) {
      // The painter draws from a zero-delay timer, and the result reaches the page with the worker's next frame.
      await worker.evaluate(() => new Promise((done) => self.setTimeout(() => requestAnimationFrame(done))));
    }
    await frames(page, 2);
    const previous = image;
    image = await capture();
    return image === previous;
  }, "the image is stable");
  return image;
}

/**
 * Waits until a server prints its URL.
 * @param {import("node:child_process").ChildProcess} server
 * @param {import("node:stream").Readable[]} streams
 */
export function printedUrl(server, streams = [server.stdout]) {
  let output = "";
  let failure;
  for (const stream of streams) stream.on("data", (chunk) => (output += chunk));
  server.on("error", (error) => (failure = error));
  server.on("close", (status) => (failure ??= new Error(`${server.spawnfile} exited with ${status}: ${output}`)));
  return until(() => {
    if (failure) throw failure;
    return /http:\/\/127\.0\.0\.1:\d+\//.exec(stripVTControlCharacters(output))?.[0];
  }, `${server.spawnfile} prints its URL`);
}

/**
 * Makes rendering synchronous, so that a test can read the DOM right after an action. Yew postpones the rest of a
 * render to a timer when `Date.now()` has advanced by 16 ms, which depends on the machine's load. Runs in the page.
 */
export function freezeDate() {
  const now = Date.now();
  Date.now = () => now;
}

/** The opposite of `freezeDate`: yew postpones work whenever it can, as on a very slow device. Runs in the page. */
export function accelerateDate() {
  let now = Date.now();
  Date.now = () => (now += 20);
}

/** Counts pending downloads for `settle`: panels fetch texts and styles after their first render. Runs in the page. */
export function countFetches() {
  window.pendingFetches = 0;
  const counted = (original) =>
    /** @this {unknown} */
    function (...args) {
      window.pendingFetches += 1;
      return original.apply(this, args).finally(() => (window.pendingFetches -= 1));
    };
  window.fetch = counted(window.fetch);
  Response.prototype.text = counted(Response.prototype.text);
}
