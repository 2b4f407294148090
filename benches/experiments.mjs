// How long a sweep and the preset searches take on the page, from the click to the result: part of `make bench-page`.
import { readFile } from "node:fs/promises";
import { MonscopePage } from "../tests/e2e/monscope-page.mjs";
import { fill, openExperiment, urlOf } from "../tests/e2e/states/experiments.mjs";

/** @typedef {Awaited<ReturnType<typeof openExperiment>>} Sheet */

const GOALS = ["Two leaders", "Elections that keep repeating", "A quorum that leaves out"];

/**
 * Clicks a button, and resolves to the milliseconds until the sheet reports a result. Runs in the page.
 * @param {HTMLElement} button
 * @returns {Promise<number>}
 */
function timeJob(button) {
  const status = button.closest(".experiments").querySelector("[role=status]");
  const start = performance.now();
  return new Promise((resolve) => {
    const report = () => status.textContent && resolve(performance.now() - start);
    new MutationObserver(report).observe(status, { childList: true, characterData: true, subtree: true });
    button.click();
  });
}

/**
 * Each measurement has a new page, so it includes starting the worker.
 * @param {Parameters<typeof MonscopePage.create>[0]} browser
 * @param {string} origin
 * @param {{ runs: number, sweepRuns: number }} settings
 */
export async function measureExperiments(browser, origin, { runs, sweepRuns }) {
  /**
   * @param {string} name
   * @param {string} scenario
   * @param {"Sweep" | "Find"} tab
   * @param {(sheet: Sheet) => Promise<void>} prepare
   */
  async function measure(name, scenario, tab, prepare) {
    const times = [];
    for (let run = 0; run < runs; run += 1) {
      const page = await MonscopePage.create(browser, origin, { clock: "real" });
      await page.open(urlOf(scenario));
      const sheet = await openExperiment(page, tab);
      await prepare(sheet);
      times.push(await sheet.getByRole("button", { name: tab === "Sweep" ? "Run sweep" : "Search" }).evaluate(timeJob));
      await page.close();
    }
    times.sort((a, b) => a - b);
    console.log(name, { "median ms": Math.round(times[runs >> 1]), "max ms": Math.round(times[runs - 1]) });
  }

  const failure = await readFile(new URL("leader-failure.txt", import.meta.url), "utf8");
  for (const [name, lines] of [["luminous", ""], ["connectivity", "edition modern\nstrategy connectivity"]]) {
    await measure(`sweep of ${sweepRuns} runs, ${name}`, failure + lines, "Sweep", async (sheet) => {
      await sheet.getByRole("combobox", { name: "Setting to vary" }).selectOption({ label: "None" });
      await fill(sheet, { "Runs per variant": String(sweepRuns), "End time (s)": "60" });
    });
  }
  for (const monitors of [3, 5]) {
    for (const goal of GOALS) {
      const choose = (/** @type {Sheet} */ sheet) => sheet.getByRole("radio", { name: goal }).check();
      await measure(`${goal}, ${monitors} monitors`, `monitors ${monitors}`, "Find", choose);
    }
  }
}
