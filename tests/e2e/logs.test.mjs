// Logs of real monitors, opened on the page.
import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { LOGS, openLogs } from "./states.mjs";

const withPage = harness();
const QUIET = "?autoplay=0&scenario=cold-start";

test("several logs are one run: findings with their lines, the stage, and time", () =>
  withPage({}, async (page) => {
    await page.open(QUIET);
    const view = await openLogs(page);
    await view.getByRole("heading", { name: "5 elections in 65 s." }).waitFor();
    const stop = view.getByRole("listitem").filter({ hasText: "mon.b stopped without a word" }).first();
    await stop.getByText("2 lines").click();
    await stop.getByText(/^mon\.[abc]\.log\.gz:\d+$/).first().waitFor();
    await stop.getByText("systemctl status ceph-mon@b", { exact: true }).waitFor();

    await view.getByRole("heading", { name: /^Map updates blocked for/ }).waitFor();
    const mon = (name) => view.getByRole("button", { name: new RegExp(`^mon\\.${name}`) });
    await mon("b").and(view.getByRole("button", { name: /down.*concluded/ })).waitFor();

    // By keyboard to what came of it.
    await view.press("ArrowRight");
    await view.press("ArrowRight");
    await view.getByRole("heading", { name: /^mon\.c leads/ }).or(view.getByText("03:24:54")).first().waitFor();
    await view.press("End");
    await view.getByRole("heading", { name: /^mon\.c leads/ }).waitFor();

    // One monitor's own story.
    await mon("b").press("Enter");
    await view.getByText("mon.b won epoch 14 with mon.d and mon.e.").waitFor();
    const things = view.getByRole("button", { name: /^\d\d:\d\d:\d\d$/ });
    const own = await things.count();
    await view.getByRole("button", { name: "All monitors" }).click();
    await page.until(async () => (await things.count()) > own, "the others' things are there again");

    await view.getByRole("button", { name: "Simulate a run like this" }).click();
    await page.region.getByText("This run is simulated.").waitFor();
    page.assertNoComplaints();
  }));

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

test("a long log tells how far it is, and can be stopped", () =>
  withPage({}, async (page) => {
    const folder = await mkdtemp(path.join(tmpdir(), "monscope-"));
    try {
      const begin = "2026-11-23T03:24:04.374524+0000 7fa7457fa6c0  0 ";
      const line = `${begin}log_channel(cluster) log [INF] : mon.a calling monitor election\n`;
      const quiet = `${begin}rocksdb: compaction of level 0 has come to its end\n`;
      const file = path.join(folder, "mon.a.log");
      await writeFile(file, line + quiet.repeat(3_000_000));
      await page.open(QUIET);
      const view = await openLogs(page, [file]);
      const status = page.region.getByRole("status").filter({ hasText: /^Reading mon\.a\.log: \d+ of \d+ MB/ });
      await status.getByRole("button", { name: "Stop" }).click();
      await view.getByText("Reading was stopped: what comes later is missing.").waitFor();
      page.assertNoComplaints();
    } finally {
      await rm(folder, { recursive: true });
    }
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
