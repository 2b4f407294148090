// Logs of real monitors, opened on the page.
import assert from "node:assert/strict";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { harness } from "./harness.mjs";
import { LOGS, openLogs, recorded } from "./states/troubleshoot.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const QUIET = "?autoplay=0&scenario=cold-start";

test("more logs join the case, and the report is still there after a simulation", SMOKE, () =>
  withPage({}, async (page) => {
    await page.open(QUIET);
    const view = await openLogs(page, LOGS.slice(0, 1));
    await view.getByText("Read: mon.a.log.gz.").waitFor();
    await openLogs(page, LOGS.slice(1));
    const read = view.getByText("Read: mon.a.log.gz, mon.b.log.gz and mon.c.log.gz.");
    await read.waitFor();
    await page.button("Simulate a run like this").click();
    assert.ok((await page.now()) >= 11_000, "the startup is skipped");
    await page.button("Back to the report").click();
    await read.waitFor();
    page.assertNoComplaints();
  }));

test("Show me seeks the recording, which keeps its position during a simulation", () =>
  withPage({}, async (page) => {
    const view = await openLogs(page, await recorded("leader-killed", /^ceph-mon\.[bc]/));
    await page.expectMonitor("b", "leader");
    const leader = page.region.getByRole("button", { name: /^mon\.b,.*leader/ });
    await view.getByRole("button", { name: "Show me" }).last().click();
    await leader.waitFor({ state: "detached" });
    const label = await page.monitor("b").getAttribute("aria-label");
    await page.button("Simulate a run like this").click();
    await page.button("Back to the report").click();
    await page.region.getByRole("button", { name: label, exact: true }).waitFor();
    await page.monitor("b").click();
    await view.getByRole("button", { name: "Event log", pressed: true }).waitFor();
    page.assertNoComplaints();
  }));

test("status output that is newer than the logs decides the last picture", () =>
  withPage({}, async (page) => {
    const view = await openLogs(page, await recorded("leader-killed", /^ceph-mon\.[bc]/));
    await page.expectMonitor("b", "leader");
    const status = "e1: 3 mons at {a=127.0.0.1:6789/0,b=127.0.0.1:6790/0,c=127.0.0.1:6791/0}, " +
      "election epoch 80, quorum 0,1,2 a,b,c";
    await openLogs(page, { name: "stat.txt", mimeType: "text/plain", buffer: Buffer.from(status) });
    await page.expectVerdict("mon.a leads");
    const note = page.region.getByText("Includes the status output.").first();
    await note.waitFor();
    await view.getByRole("button", { name: "Show me" }).last().click();
    await note.waitFor({ state: "detached" });
    page.assertNoComplaints();
  }));

test("two elements keep their own logs", () =>
  withPage({ viewport: { width: 1280, height: 1800 } }, async (page) => {
    await page.openFixture("two.html");
    const [left, right] = ["#left", "#right"].map((id) => page.page.locator(id));
    const oak = new URL("../logs/fragments/08-octopus-ceph.log-third-comes-and-goes.log", import.meta.url);
    for (const [element, files] of /** @type {const} */ ([[left, LOGS], [right, fileURLToPath(oak)]])) {
      await element.getByRole("link", { name: "Troubleshoot" }).click();
      await element.getByLabel("Open a file").setInputFiles(files);
      await element.getByText(/\d elections? in/).first().waitFor();
    }
    await left.getByRole("button", { name: "Show me" }).first().click();
    await left.getByRole("button", { name: "Event log" }).click();
    await left.getByText("mon.b won the election in epoch 14").first().waitFor();
    await right.getByRole("button", { name: /^mon\.oak0,/ }).waitFor();
    assert.doesNotMatch(await left.getByRole("region", { name: "Monitor cluster" }).innerHTML(), /oak/);
    assert.equal(await page.page.evaluate(() => sessionStorage.getItem("monscope-case")), null);
    page.assertNoComplaints();
  }));

test("on a telephone nothing of a recorded run is cut off", () =>
  withPage({ viewport: { width: 360, height: 740 } }, async (page) => {
    await page.open(QUIET);
    const view = await openLogs(page);
    await view.getByText("2026-11-23: 5 elections in 65 s.").waitFor();
    assert.equal(await page.overhang(), 0);
    page.assertNoComplaints();
  }));

/**
 * Runs in the worker. Serves the first chunk of a file, and withholds the others until the page sends its next message,
 * which is the request to stop.
 */
function withholdChunks() {
  let stopped;
  const { slice } = Blob.prototype;
  Blob.prototype.slice = function (start, end) {
    const chunk = slice.call(this, start, end);
    if (start === 0) return chunk;
    stopped ??= new Promise((resolve) => addEventListener("message", resolve, { once: true }));
    const read = chunk.arrayBuffer.bind(chunk);
    return Object.assign(chunk, { arrayBuffer: () => stopped.then(read) });
  };
}

test("a long log reports its progress, and can be stopped", () =>
  withPage({}, async (page) => {
    await page.page.route("**/files-worker.js", async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: `(${withholdChunks})();\n${await response.text()}` });
    });
    const prefix = "2026-11-23T03:24:04.374524+0000 7fa7457fa6c0  0 ";
    const election = `${prefix}log_channel(cluster) log [INF] : mon.a calling monitor election\n`;
    // More than two chunks of 4 MiB.
    const filler = `${prefix}rocksdb: compaction of level 0 has come to its end\n`.repeat(90_000);
    const buffer = Buffer.from(election + filler);
    await page.open(QUIET);
    const view = await openLogs(page, [{ name: "mon.a.log", mimeType: "text/plain", buffer }]);
    const status = page.region.getByRole("status").filter({ hasText: /^Reading mon\.a\.log: 4 of \d+ MB/ });
    await status.waitFor();
    await page.settle();
    await status.getByRole("button", { name: "Stop" }).click();
    await view.getByText("Reading was stopped, so the report covers only part of the input.").waitFor();
    const lines = Number(/(\d+) lines/.exec(await view.getByText("Read: mon.a.log.").innerText())[1]);
    assert.ok(lines > 0 && lines < 90_000, `${lines} lines were read`);
    await view.getByText("This evidence will be lost if you reload the page").waitFor();
    await page.page.reload();
    await page.region.getByRole("alert").filter({ hasText: "too large to save, so it was lost" }).waitFor();
    page.assertNoComplaints();
  }));

test("a log without monitors is refused with the place of the right one", () =>
  withPage({}, async (page) => {
    await page.open(QUIET);
    const osd = "2026-11-23T03:24:05.374524+0000 7fa7457fa6c0  0 osd.3 1234 crush map has features 288514051259\n";
    const buffer = Buffer.from(osd.repeat(2_000));
    await openLogs(page, [{ name: "ceph-osd.3.log", mimeType: "text/plain", buffer }]);
    await page.region.getByText("monscope did not recognize").waitFor();
    page.assertNoComplaints();
  }));
