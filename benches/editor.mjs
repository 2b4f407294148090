// Measures the time from a keystroke in the editor to the frame that shows its result.

/** @type {[string, string, string][]} The name, the URL's query, and the text to type after; empty keeps the story. */
const WORKLOADS = [
  ["leader-dies", "scenario=leader-dies&t=24390", ""],
  ["two-sites", "scenario=two-sites&t=60000", ""],
  ["9,000 lines, text only", "mode=sandbox", `monitors 5\n${"at 50s heal\n".repeat(9_000)}`],
  ["200 actions, text only", "mode=sandbox", `monitors 5\n${"at 50s kill e\n".repeat(200)}`],
  ["200 errors, text only", "mode=sandbox", `monitors 2\n${"at 50s kill e\n".repeat(200)}`],
  ["31 monitors, text only", "mode=sandbox&t=600000", "monitors 31\nat 5s cut a - b\nexpect at 9000s leader a\n"],
];

/**
 * @param {Awaited<ReturnType<typeof import("../tests/e2e/browser.mjs").launch>>} browser
 * @param {string} origin
 * @param {number} keystrokes
 */
export async function measureEditor(browser, origin, keystrokes) {
  for (const [name, query, text] of WORKLOADS.slice(0, keystrokes)) {
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
    await page.goto(`${origin}/docs/monscope/?panel=editor&${query}`);
    const box = page.getByRole("textbox", { name: "Scenario" });
    const times = await box.evaluate(typeDigits, { text, keystrokes }, { timeout: 0 });
    times.sort((a, b) => a - b);
    console.log(`editor, ${name}`, { "median ms": times[times.length >> 1], "maximum ms": times.at(-1) });
    await page.close();
  }
}

/**
 * Runs in the page. Each digit changes a note, and so loads a new run.
 * @param {HTMLTextAreaElement} box
 * @param {{ text: string, keystrokes: number }} options
 */
async function typeDigits(box, { text, keystrokes }) {
  const pause = (/** @type {number} */ ms) => new Promise((resolve) => setTimeout(resolve, ms));
  box.value = `${text || box.value}note 1s ""`;
  box.dispatchEvent(new InputEvent("input", { bubbles: true, composed: true }));
  await pause(2_000);
  box.focus();
  box.setSelectionRange(box.value.length - 1, box.value.length - 1);
  const times = [];
  for (let count = 1; count <= keystrokes; count++) {
    const start = performance.now();
    document.execCommand("insertText", false, "7");
    const scenario = () => JSON.stringify(document.querySelector("mon-scope")["cluster"].scenario());
    const isShown = () => text || scenario().includes(`"${"7".repeat(count)}`);
    do {
      await new Promise(requestAnimationFrame);
      await pause(0);
    } while (!isShown());
    times.push(Math.round(performance.now() - start));
    await pause(150);
  }
  return times;
}
