// Logs of real monitors, opened on the page.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { LOGS, openLogs } from "./states.mjs";

const withPage = harness();
const QUIET = "?autoplay=0&scenario=cold-start";

test("more logs tell more, and closing them leaves the run that was there", () =>
  withPage({}, async (page) => {
    await page.open(QUIET);
    const view = await openLogs(page, LOGS.slice(0, 1));
    await view.getByText("Read: mon.a.log.gz.").waitFor();
    await view.getByLabel("Add logs").setInputFiles(LOGS.slice(1));
    await view.getByText("Read: mon.a.log.gz, mon.b.log.gz and mon.c.log.gz.").waitFor();
    await view.press("Escape");
    await page.region.waitFor();
    assert.equal(await page.region.getByRole("dialog").count(), 0);
    const title = await page.page.evaluate(() => document.querySelector("mon-scope").cluster.scenario().title);
    assert.equal(title, "Cold start");
    page.assertNoComplaints();
  }));

test("on a telephone nothing of a recorded run is cut off", () =>
  withPage({ viewport: { width: 360, height: 740 } }, async (page) => {
    await page.open(QUIET);
    const view = await openLogs(page);
    await view.getByRole("heading", { name: "5 elections in 65 s." }).waitFor();
    assert.equal(await page.overhang(), 0);
    page.assertNoComplaints();
  }));

/**
 * Runs in the worker. Serves the first chunk of a file, and withholds the others until the page sends its next message,
 * which is the request to stop. Every chunk appears to take a second, so the worker reports its progress.
 */
function withholdChunks() {
  let now = 0;
  performance.now = () => (now += 1_000);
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
    await view.getByText("Reading was stopped: what comes later is missing.").waitFor();
    const lines = Number(/(\d+) lines/.exec(await view.getByText("Read: mon.a.log.").innerText())[1]);
    assert.ok(lines > 0 && lines < 90_000, `${lines} lines were read`);
    page.assertNoComplaints();
  }));

test("a log without monitors is refused with the place of the right one", () =>
  withPage({}, async (page) => {
    await page.open(QUIET);
    const osd = "2026-11-23T03:24:05.374524+0000 7fa7457fa6c0  0 osd.3 1234 crush map has features 288514051259\n";
    const buffer = Buffer.from(osd.repeat(2_000));
    await openLogs(page, [{ name: "ceph-osd.3.log", mimeType: "text/plain", buffer }]);
    await page.region.getByText("This log has no lines about monitors").waitFor();
    page.assertNoComplaints();
  }));
