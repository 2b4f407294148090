// The states of the Experiments sheet, and how tests get there. See STATES in ../states.mjs.

/** @typedef {import("../monscope-page.mjs").MonscopePage} MonscopePage */
/** @typedef {import("playwright-core").Locator} Locator */

export const SANDBOX = "?autoplay=0#mode=sandbox";

/** The URL of a scenario, paused. @param {string} text */
export const urlOf = (text) => `?autoplay=0#s=${encodeURIComponent(text)}`;

export const CRASH = "title Crash\nmonitors 5\nat 12s kill a\n";

/**
 * Opens a tab of the sheet from the top bar, and returns the sheet.
 * @param {MonscopePage} page
 * @param {string} name
 */
export async function openExperiment(page, name) {
  const sheet = page.region.getByRole("region", { name: "Experiments" });
  if (!(await sheet.isVisible())) await page.pressInBar("Experiments");
  await sheet.getByRole("tab", { name }).click();
  return sheet;
}

/**
 * Fills in text fields, by label.
 * @param {Locator} sheet
 * @param {Record<string, string>} values
 */
export async function fill(sheet, values) {
  for (const [name, value] of Object.entries(values)) {
    await sheet.getByRole("textbox", { name, exact: true }).fill(value);
  }
}

/**
 * Waits until the job's summary says this, and returns the summary.
 * @param {Locator} sheet
 * @param {string | RegExp} text
 */
export const summary = (sheet, text) => sheet.getByRole("status").filter({ hasText: text }).innerText();

/**
 * Runs a small sweep of two leases.
 * @param {Locator} sheet
 */
export async function sweepLease(sheet) {
  await sheet.getByRole("combobox", { name: "Setting to vary" }).selectOption("mon_lease");
  await fill(sheet, { Values: "2s,5s", "Runs per variant": "40" });
  await sheet.getByRole("button", { name: "Run sweep" }).click();
  await summary(sheet, "Sweep finished. Total runs: 80,");
}

/**
 * Starts a search for a goal.
 * @param {Locator} sheet
 * @param {string} goal the label of its radio button
 */
export async function search(sheet, goal) {
  await sheet.getByRole("radio", { name: goal }).check();
  await sheet.getByRole("button", { name: "Search", exact: true }).click();
}

/**
 * The cells of each row of a table, without the column headers.
 * @param {Locator} sheet
 * @param {string | RegExp} name
 */
export const rowsOf = (sheet, name) =>
  sheet
    .getByRole("table", { name })
    .getByRole("row")
    .evaluateAll((rows) => rows.slice(1).map((row) => [...row.children].map((cell) => cell.textContent)));

/** The scenario on the stage. @param {MonscopePage} page */
export const scenarioOf = (page) => page.page.evaluate(() => document.querySelector("mon-scope").cluster.scenario());

/** @type {{ name: string, enter: (page: MonscopePage) => any }[]} */
const EXPERIMENTS = [
  { name: "the results of a sweep", enter: async (page) => sweepLease(await openExperiment(page, "Sweep")) },
  {
    name: "the result of a search",
    enter: async (page) => {
      const sheet = await openExperiment(page, "Find");
      await search(sheet, "A quorum that leaves out");
      await summary(sheet, "Found in run");
    },
  },
  {
    name: "all fields of a search, with an error",
    enter: async (page) => {
      const sheet = await openExperiment(page, "Find");
      await sheet.getByText("Faults and limits").click();
      await search(sheet, "Another condition");
      await sheet.getByRole("alert").waitFor();
    },
  },
];

export const STATES = EXPERIMENTS.map((state) => ({ ...state, part: ".experiments", search: urlOf(CRASH) }));
