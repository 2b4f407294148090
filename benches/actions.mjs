// Measures how quickly the page responds to an action in a large cluster.

/** @type {[string, string][]} The name, and the lines that follow `monitors 31`. */
const WORKLOADS = [
  ["healthy", ""],
  ["election storm with three faults", "at 5s cut 0 - 1\nat 5s cut 2 - 3"],
  ["connectivity", "edition modern\nstrategy connectivity"],
];

/**
 * @param {Awaited<ReturnType<typeof import("../tests/e2e/browser.mjs").launch>>} browser
 * @param {string} origin
 * @param {boolean} isSmokeTest
 */
export async function measureActions(browser, origin, isSmokeTest) {
  for (const [name, lines] of WORKLOADS.slice(0, isSmokeTest ? 1 : undefined)) {
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
    await page.goto(`${origin}/docs/monscope/?autoplay=0&t=60s#s=${encodeURIComponent(`monitors 31\n${lines}`)}`);
    const monitor = page.locator('[data-mon="30"] [role=button]');
    await page.locator(".conclusion, .why .answer").first().waitFor({ timeout: 0 });
    await monitor.focus();
    await page.waitForTimeout(isSmokeTest ? 0 : 5_000);
    console.log(`kill, 31 monitors, ${name}`, await monitor.evaluate(timeKill, isSmokeTest ? 0 : 5_000));
    await page.close();
  }
}

/**
 * Runs in the page. The analysis continues in the frames after the response, so those are timed too.
 * @param {Element} monitor
 * @param {number} durationMs
 */
async function timeKill(monitor, durationMs) {
  const start = performance.now();
  monitor.dispatchEvent(new KeyboardEvent("keydown", { key: "k", bubbles: true, composed: true }));
  let [response, longestFrame, elapsed] = [0, 0, 0];
  while (response === 0 || elapsed < durationMs) {
    await new Promise(requestAnimationFrame);
    await new Promise((resolve) => setTimeout(resolve));
    const now = performance.now() - start;
    if (response > 0) longestFrame = Math.max(longestFrame, now - elapsed);
    else if (monitor.getAttribute("aria-label")?.includes("down")) response = now;
    elapsed = now;
  }
  return { "response ms": Math.round(response), "longest later frame, ms": Math.round(longestFrame) };
}
