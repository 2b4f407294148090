// The states of Troubleshoot, and how tests get there.
import { readFile, readdir } from "node:fs/promises";
import { fileURLToPath } from "node:url";

/** @typedef {import("../monscope-page.mjs").MonscopePage} MonscopePage */

export const TROUBLESHOOT = "?mode=troubleshoot";

/** What three of five monitors logged. Their leader, mon.b, was killed at 03:24:42. */
export const LOGS = ["a", "b", "c"].map((mon) =>
  fileURLToPath(new URL(`../../logs/field/S14/mon.${mon}.log.gz`, import.meta.url)),
);

/** The output of `ceph mon stat` for five monitors. @param {string} quorum */
export const monStat = (quorum) =>
  `e3: 5 mons at {a=10.0.0.1:6789/0,b=10.0.0.2:6789/0,c=10.0.0.3:6789/0,d=10.0.0.4:6789/0,e=10.0.0.5:6789/0}, ` +
  `election epoch 8, quorum ${quorum}`;

/** A file of tests/pasted. @param {string} name */
export const pasted = (name) => readFile(new URL(`../../pasted/${name}`, import.meta.url), "utf8");

/**
 * The paths of the files of a recorded fault whose names match.
 * @param {string} fault
 * @param {RegExp} pattern
 */
export async function recorded(fault, pattern) {
  const folder = new URL(`../../diagnosis/faults/${fault}/`, import.meta.url);
  const names = (await readdir(folder)).filter((name) => pattern.test(name));
  return names.map((name) => fileURLToPath(new URL(name, folder)));
}

/** @param {MonscopePage} page */
export const reportOf = (page) => page.region.getByRole("region", { name: "Diagnosis" });

/** Goes to Troubleshoot from wherever the page is. @param {MonscopePage} page */
async function enter(page) {
  if (page.page.url() === "about:blank") await page.open(TROUBLESHOOT);
  if (!(await page.region.getByRole("textbox", { name: "Document" }).count())) await page.region.press("o");
}

/**
 * Chooses files in Troubleshoot. Returns the report, without waiting for it.
 * @param {MonscopePage} page
 * @param {Parameters<import("playwright-core").Locator["setInputFiles"]>[0]} files
 */
export async function openLogs(page, files = LOGS) {
  await enter(page);
  await page.region.getByLabel("Open a file").setInputFiles(files);
  return reportOf(page);
}

/**
 * Submits a text in Troubleshoot, without waiting for the result.
 * @param {MonscopePage} page
 * @param {string} text
 */
export async function submit(page, text) {
  await enter(page);
  await page.region.getByRole("textbox", { name: "Document" }).fill(text);
  await page.region.getByRole("button", { name: "Diagnose", exact: true }).press("Enter");
}

/**
 * Submits a text in Troubleshoot, and returns its report.
 * @param {MonscopePage} page
 * @param {string} text
 */
export async function diagnose(page, text) {
  await submit(page, text);
  await reportOf(page).getByRole("heading", { level: 2 }).waitFor();
  return reportOf(page);
}

/**
 * Drops status output on the page, and opens the model of that cluster in the sandbox.
 * @param {MonscopePage} page
 * @param {string} text
 */
export async function simulateCluster(page, text) {
  await page.drop(text);
  await openModel(page);
}

/**
 * Opens the model of the cluster in the current report.
 * @param {MonscopePage} page
 */
export async function openModel(page) {
  await reportOf(page).getByRole("listitem").filter({ hasText: "A model of your cluster" }).getByRole("button").click();
  await page.button("Back to the report").waitFor();
}

/** @type {{ name: string, part?: string, enter: (page: MonscopePage) => any }[]} */
const CASES = [
  { name: "the symptoms", part: ".column", enter: () => {} },
  {
    name: "evidence that was refused",
    part: ".column",
    enter: async (page) => {
      await submit(page, "hello");
      const refusal = "The input could not be read for the following reasons:";
      await page.region.getByRole("alert").getByText(refusal).waitFor();
    },
  },
  {
    name: "a report on status output, with its evidence and a guide",
    enter: async (page) => {
      const report = await openLogs(page, await recorded("majority-killed", /^mon_status/));
      await report.getByText(/^Evidence \(/).first().click();
      await report.getByText("No quorum", { exact: true }).first().click();
    },
  },
  {
    name: "a report on logs",
    enter: async (page) => (await openLogs(page)).getByRole("heading", { level: 2 }).waitFor(),
  },
  {
    name: "the event log of a case",
    part: ".column",
    enter: async (page) => {
      const report = await openLogs(page);
      await report.getByRole("button", { name: "Event log" }).click();
      await report.getByText("mon.b won the election in epoch 14").first().waitFor();
    },
  },
  {
    name: "a simulated fix",
    part: ".simulation",
    enter: async (page) => {
      const report = await openLogs(page, await recorded("majority-killed", /^mon_status/));
      await report.getByRole("button", { name: /^Simulate this fix/ }).first().click();
      await page.button("Back to the report").waitFor();
    },
  },
];

/** The states share one tab, which restores the case of the state before. */
export const STATES = CASES.map((state) => ({
  ...state,
  search: TROUBLESHOOT,
  async enter(/** @type {MonscopePage} */ page) {
    if (await page.page.evaluate(() => "monscope-case" in sessionStorage)) await page.button("New case").click();
    await page.region.getByRole("heading", { name: "What is wrong with your cluster?" }).waitFor();
    await state.enter(page);
  },
}));
