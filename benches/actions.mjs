// Measures how quickly the page responds to an action in a large cluster, and to Undo in a long run.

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
    const times = await monitor.evaluate(timeKey, { key: "k", durationMs: isSmokeTest ? 0 : 5_000 });
    console.log(`kill, 31 monitors, ${name}`, times);
    await page.close();
  }
}

/**
 * @param {Awaited<ReturnType<typeof import("../tests/e2e/browser.mjs").launch>>} browser
 * @param {string} origin
 * @param {boolean} isSmokeTest
 */
export async function measureUndo(browser, origin, isSmokeTest) {
  const seconds = isSmokeTest ? 60 : 3_600;
  const rounds = isSmokeTest ? 1 : 15;
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  await page.goto(`${origin}/docs/monscope/?autoplay=0&t=${seconds}s#s=${encodeURIComponent("monitors 5")}`);
  const monitor = page.locator('[data-mon="0"] [role=button]');
  await monitor.focus();

  const responses = [];
  for (let round = 0; round < rounds; round++) {
    await page.evaluate(() => void document.querySelector("mon-scope").cluster.apply({ do: "kill", mon: 0 }));
    await page.getByRole("button", { name: /^mon\.a,.*down/ }).waitFor();
    await page.waitForTimeout(isSmokeTest ? 0 : 300);
    const times = await monitor.evaluate(timeKey, { key: "z", durationMs: 0 });
    responses.push(times["response ms"]);
  }
  responses.sort((a, b) => a - b);
  console.log(`Undo after ${seconds} s, 5 monitors`, { "median response ms": responses[Math.floor(rounds / 2)] });
  await page.close();
}

/**
 * Runs in the page, and presses a key that kills or revives `monitor`. The analysis continues in the frames after the
 * response, so those are timed too.
 * @param {Element} monitor
 * @param {{ key: string, durationMs: number }} options
 */
async function timeKey(monitor, { key, durationMs }) {
  const isDown = () => monitor.getAttribute("aria-label")?.includes("down");
  const wasDown = isDown();
  const start = performance.now();
  monitor.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, composed: true }));
  let [response, longestFrame, elapsed] = [0, 0, 0];
  while (response === 0 || elapsed < durationMs) {
    await new Promise(requestAnimationFrame);
    await new Promise((resolve) => setTimeout(resolve));
    const now = performance.now() - start;
    if (response > 0) longestFrame = Math.max(longestFrame, now - elapsed);
    else if (isDown() !== wasDown) response = now;
    elapsed = now;
  }
  return { "response ms": Math.round(response), "longest later frame, ms": Math.round(longestFrame) };
}
