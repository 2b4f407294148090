// Every way of sharing a real cluster says what it contains, and offers to replace the names.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { inflateSync } from "node:zlib";
import { harness } from "./harness.mjs";
import { diagnose, openLogs, recorded, reportOf } from "./states/troubleshoot.mjs";
import { SMOKE } from "./variants.mjs";

/** @typedef {import("./monscope-page.mjs").MonscopePage} MonscopePage */

const withPage = harness();

const REPLACE = "Replace all names, addresses and sites";
const UUID = /[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/;
const LOG = new URL("../logs/fragments/08-octopus-ceph.log-third-comes-and-goes.log", import.meta.url);
/** The monitors are not listed in the order of their ranks. */
const STATUS = `  cluster:
    id:     c4139621-188f-416f-9a48-82153fade71b
    health: HEALTH_WARN

  services:
    mon: 3 daemons, quorum oak1,oak2 (age 28s), out of quorum: oak0
`;

/** @param {MonscopePage} page */
const dialogOf = (page) => page.region.getByRole("dialog");

/** Returns the link in the open Share dialog, and the scenario in it. @param {MonscopePage} page */
async function readLink(page) {
  const field = dialogOf(page).getByRole("textbox", { name: "Link to this moment" });
  await page.until(async () => /\bs=eJ/.test(await field.inputValue()), "the link is compressed");
  const link = await field.inputValue();
  const [, payload] = /\bs=([\w-]+)/.exec(link);
  return { link, scenario: inflateSync(Buffer.from(payload, "base64url")).toString() };
}

/** @param {MonscopePage} page @param {RegExp} name */
async function exportFile(page, name) {
  const saved = page.page.waitForEvent("download");
  await dialogOf(page).getByRole("button", { name }).click();
  return readFile(await (await saved).path(), "utf8");
}

/** @param {MonscopePage} page */
async function replaceNames(page) {
  const button = dialogOf(page).getByRole("button", { name: REPLACE });
  await button.click();
  await button.waitFor({ state: "detached" });
}

/** @type {Record<string, (page: MonscopePage) => Promise<string>>} */
const READ_SHARED = {
  Link: async (page) => (await readLink(page)).scenario,
  Embed: (page) => dialogOf(page).getByRole("textbox", { name: "Code to paste" }).inputValue(),
  Export: (page) => exportFile(page, /^Image \(SVG\)/),
};

test("replacing the names in a simulation anonymizes its report, which keeps its evidence after a reload", () =>
  withPage({}, async (page) => {
    // The log begins with a `zgrep` command, with which the report would not say what happens if a monitor stops.
    const entries = (await readFile(LOG, "utf8")).replace(/^.*\n/, "");
    const report = await openLogs(page, [
      { name: "status.txt", mimeType: "text/plain", buffer: Buffer.from(STATUS) },
      { name: "ceph.log", mimeType: "text/plain", buffer: Buffer.from(entries) },
    ]);
    await report.getByRole("button", { name: /^Simulate.*Stop mon\.oak2/ }).click();
    await page.share("Link");
    await replaceNames(page);
    const { scenario } = await readLink(page);
    assert.doesNotMatch(scenario, /oak/);
    const [, stopped] = /(?:kill|terminate) (MON_\d)/.exec(scenario);
    await page.page.keyboard.press("Escape");
    await report.getByText(`Simulation: Stop mon.${stopped}`).waitFor();

    await page.page.reload();
    await report.getByText("Observed").waitFor();
    await page.button("Back to the report").click();
    const expectAnonymizedReport = async () => {
      await report.getByRole("button", { name: "Anonymize", pressed: true }).waitFor();
      await report.getByText(/file1 and file2/).waitFor();
      assert.doesNotMatch(await report.textContent(), /oak/);
    };
    await expectAnonymizedReport();
    await page.page.reload();
    await expectAnonymizedReport();
    await page.button("Show real names").click();
    await page.region.getByText(`${stopped} = oak2`).first().waitFor();
    page.assertNoComplaints();
  }));

for (const [route, readShared] of Object.entries(READ_SHARED)) {
  test(`${route} offers to replace the names in a simulation of logs`, () =>
    withPage({}, async (page) => {
      const report = await diagnose(page, await readFile(LOG, "utf8"));
      await report.getByRole("button", { name: "Simulate a run like this" }).click();
      await page.share(route);
      await dialogOf(page).getByText("contains the monitor names").waitFor();
      await replaceNames(page);
      await dialogOf(page).getByText("has placeholders instead of the monitor names").waitFor();
      const shared = await readShared(page);
      assert.match(shared, /MON_3/);
      assert.doesNotMatch(shared, /oak/);

      await page.page.keyboard.press("Escape");
      await page.button("Back to the report").click();
      await report.getByRole("button", { name: "Anonymize", pressed: true }).waitFor();
      page.assertNoComplaints();
    }));

  test(`${route} offers to replace the names in a report`, () =>
    withPage({}, async (page) => {
      await diagnose(page, STATUS);
      await page.share(route);
      await dialogOf(page).getByText("contains the monitor names").waitFor();
      await replaceNames(page);
      const shared = await readShared(page);
      assert.match(shared, /MON_3/);
      assert.doesNotMatch(shared, /oak|c4139621/);
      page.assertNoComplaints();
    }));
}

test("the image of a report on logs alone can be anonymized", SMOKE, () =>
  withPage({}, async (page) => {
    await diagnose(page, await readFile(LOG, "utf8"));
    await page.share("Export");
    await dialogOf(page).getByText("can show the monitor names").waitFor();
    await replaceNames(page);
    const image = await READ_SHARED.Export(page);
    assert.match(image, /MON_3/);
    assert.doesNotMatch(image, /oak/);
    page.assertNoComplaints();
  }));

test("a link, an embed and a web page have no fsid, but still show which monitor has another one", SMOKE, () =>
  withPage({}, async (page) => {
    const finding = /mon\.c has a different fsid/;
    const report = await openLogs(page, await recorded("other-fsid", /^mon_status/));
    await report.getByText(finding).first().waitFor();

    await page.share("Embed");
    assert.doesNotMatch(await READ_SHARED.Embed(page), UUID);
    await page.page.keyboard.press("Escape");
    await page.share("Export");
    const webPage = await exportFile(page, /^Web page/);
    assert.ok(webPage.includes("FSID") && !webPage.includes("c4139621"));

    await page.share("Link");
    await dialogOf(page).getByText("The fsid is replaced by a placeholder.").waitFor();
    const { link, scenario } = await readLink(page);
    assert.doesNotMatch(scenario, UUID);
    await page.page.goto("about:blank");
    await page.page.goto(link);
    await reportOf(page).getByText(finding).first().waitFor();
    page.assertNoComplaints();
  }));

test("the editor does not copy a retitled simulation of logs before offering to replace its names", () =>
  withPage({ permissions: ["clipboard-read", "clipboard-write"] }, async (page) => {
    const report = await diagnose(page, await readFile(LOG, "utf8"));
    await report.getByRole("button", { name: "Simulate a run like this" }).click();
    const editor = (await page.panel("Scenario")).getByRole("textbox");
    await editor.fill((await editor.inputValue()).replace(/^title .*$/m, 'title "Our outage"'));

    await page.page.evaluate(() => navigator.clipboard.writeText("unchanged"));
    await page.button(/^Copy embed/).click();
    await dialogOf(page).getByRole("button", { name: REPLACE }).waitFor();
    assert.equal(await page.page.evaluate(() => navigator.clipboard.readText()), "unchanged");
    await page.page.keyboard.press("Escape");

    await page.share("Export");
    await replaceNames(page);
    const scenario = await exportFile(page, /^Scenario/);
    assert.match(scenario, /MON_3/);
    assert.doesNotMatch(scenario, /oak/);
    page.assertNoComplaints();
  }));
