// Long runs, and runs that somebody made: nothing is cut short without a word, and nothing is lost.
import assert from "node:assert/strict";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import os from "node:os";
import path from "node:path";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { SLOW_VARIANT, SMOKE } from "./variants.mjs";

const withPage = harness();

const CLUSTER = "monitors 5\nedition modern\nstrategy connectivity\nlatency 20ms..60ms\nat 0s boot\n";
const hash = (text) => `#s=${encodeURIComponent(text)}`;
const clock = (page, text) =>
  page.region.getByRole("status", { name: "Virtual time" }).filter({ hasText: text }).waitFor();
const kill = async (page, name) => {
  await page.monitor(name).focus();
  await page.page.keyboard.press("k");
  await page.expectMonitor(name, "down");
};

/**
 * Runs in the page, with the manual clock. Long jobs work in time slices: while `window.isSlow` is set, each slice ends
 * after one step, so the job stays in progress. Once it is cleared, the next slice finishes the job.
 */
function slowDownJobs() {
  let now = 0;
  window.isSlow = true;
  performance.now = () => (now += window.isSlow ? 1_000 : 0);
}

async function finishJobs(page) {
  await page.page.evaluate(() => (window.isSlow = false));
  await page.frames(1);
}

test("a link late in a long run leads there, and the page says how far it is", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.page.addInitScript(slowDownJobs);
    await page.open(`?t=14488215.1&autoplay=0${hash(`${CLUSTER}at 14488s kill 2 by user\n`)}`);
    await page.region.getByRole("progressbar").filter({ hasText: "Seeking to 4 h 1 min" }).waitFor();
    await finishJobs(page);
    await clock(page, "14488.215 s");
    await page.expectMonitor("c", "down");
    assert.equal(await page.region.getByRole("progressbar").count(), 0);
    assert.equal(await page.region.locator(".notice").count(), 0);
    page.assertNoComplaints();
  }));

test("Escape stops on the way and says where, and the run goes on from there", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.page.addInitScript(slowDownJobs);
    await page.open(`?t=864000000&autoplay=0${hash(CLUSTER)}`);
    await page.region.getByRole("progressbar").filter({ hasText: "Seeking to 240 h 0 min" }).waitFor();
    await page.page.keyboard.press("Escape");
    await page.region.getByText(/^Stopped at .*, before reaching 240 h 0 min\.$/).waitFor();
    assert.equal(await page.region.getByRole("progressbar").count(), 0);
    const stopped = await page.now();
    await page.frames();
    assert.equal(await page.now(), stopped);
    await page.page.keyboard.press(".");
    const next = await page.now();
    assert.ok(next > stopped && next < stopped + 10_000, `from ${stopped} to ${next}`);
    page.assertNoComplaints();
  }));

test("playback continues after a long seek is interrupted by a restart or an action", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.page.addInitScript(slowDownJobs);
    for (const interrupt of [() => page.page.keyboard.press("Home"), () => kill(page, "c")]) {
      await page.page.goto("about:blank");
      await page.open(`?t=864000000&autoplay=1${hash(CLUSTER)}`);
      await page.region.getByRole("progressbar").waitFor();
      await interrupt();
      await finishJobs(page);
      assert.equal(await page.region.getByRole("progressbar").count(), 0);
      await page.button("Pause the run").waitFor();
      const interrupted = await page.now();
      await page.until(async () => (await page.now()) > interrupted, "the clock advances");
    }
    page.assertNoComplaints();
  }));

test("what somebody made is there again after a reload", SMOKE, () =>
  withPage({}, async (page) => {
    await page.open("?scenario=peon-dies&t=9000&autoplay=0");
    await page.page.reload();
    await clock(page, "9.000 s");
    await kill(page, "c");
    for (let i = 0; i < 3; i++) await page.page.keyboard.press(".");
    const time = await page.region.locator(".clock").textContent();
    assert.notEqual(time, "9.000 s");
    for (let again = 0; again < 2; again++) {
      await page.page.reload();
      await clock(page, time);
      await page.expectMonitor("c", "down");
    }
    await page.button("Undo: kill mon.c").waitFor();
    await page.open("?scenario=leader-dies&t=9000&autoplay=0");
    await page.expectMonitor("c", "peon");
    page.assertNoComplaints();
  }));

test("a dropped cluster is there again after a reload, though the address names nothing", () =>
  withPage({}, async (page) => {
    await page.open();
    await page.drop("title Mine\nmonitors 7\n", "mine.txt");
    await page.monitor("g").waitFor();
    await page.page.reload();
    await page.monitor("g").waitFor();
    await page.region.getByText("Mine", { exact: true }).waitFor();
    page.assertNoComplaints();
  }));

test("a document waits where the page was asked not to play by itself", () =>
  withPage({}, async (page) => {
    await page.open("?autoplay=0");
    await page.drop("monitors 7\n");
    await page.monitor("g").waitFor();
    await page.frames();
    assert.equal(await page.now(), 0);
    await page.button("Play").waitFor();
  }));

/** Drops what lies there, as from a window of files. */
async function dropFiles(page, files) {
  const browser = await page.page.context().newCDPSession(page.page);
  const data = { items: [], files, dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"]) {
    await browser.send("Input.dispatchDragEvent", { type, x: 500, y: 400, data });
  }
}

test("a folder, a file that is too long, and several at once are named", async () => {
  const folder = await mkdtemp(path.join(os.tmpdir(), "monscope-"));
  const file = async (name, text) => {
    await writeFile(path.join(folder, name), text);
    return path.join(folder, name);
  };
  const [long, one, two] = [
    await file("long.txt", "#".repeat((1 << 20) + 1)),
    // What was saved may be longer than what people write.
    await file("one.txt", `monitors 7\nengine 1\n${"# A line.\n".repeat(1 << 17)}`),
    await file("two.txt", "monitors 3\n"),
  ];
  try {
    await withPage({}, async (page) => {
      await page.open("?autoplay=0");
      await page.page.evaluate(() => {
        File.prototype.text = () => window.reportViolation("it was read");
      });
      await dropFiles(page, [long]);
      await page.region.getByRole("alert").getByText("exceeds the size limit of 1 MB").waitFor();
      page.assertNoComplaints();
    });
    await withPage({}, async (page) => {
      await page.open("?autoplay=0");
      await dropFiles(page, [folder]);
      const advice = "If it is a folder, open it and drag its files onto the page.";
      await page.region.getByRole("alert").getByText(advice).waitFor();
      await dropFiles(page, [folder, one, two]);
      await page.monitor("g").waitFor();
      await page.region.getByText(/^You selected \d files, but only the first scenario was opened/).waitFor();
      page.assertNoComplaints();
    });
  } finally {
    await rm(folder, { recursive: true });
  }
});

test("the trace of a long run is written while the page goes on, or given up", SLOW_VARIANT, () =>
  withPage({ clock: "manual" }, async (page) => {
    const run = CLUSTER.replace("5", "9");
    await page.open(`?t=3600000&autoplay=0${hash(run)}`);
    await clock(page, "3600.000 s");
    await page.page.evaluate(slowDownJobs);
    const choose = async () => {
      await page.export("Trace so far");
      await page.region.getByRole("progressbar").filter({ hasText: "Writing the trace" }).waitFor();
    };
    await choose();
    await page.button("Stop").click();
    await page.expectVisible(page.region.getByText("The trace was not saved."));
    const saved = page.page.waitForEvent("download");
    await choose();
    // Whatever is done meanwhile, it is the trace of that moment.
    await page.page.keyboard.press("Home");
    await clock(page, /^0\.000 s/);
    await finishJobs(page);
    const lines = (await readFile(await (await saved).path(), "utf8")).trimEnd().split("\n");
    assert.ok(lines.length > 500_000, `${lines.length} lines`);
    assert.ok(lines.every((line, i) => line.startsWith(`{"id":${i + 1},`)));
    const last = JSON.parse(lines.at(-1));
    assert.ok(last.at_ms > 3_599_000 && last.at_ms <= 3_600_000, `${last.at_ms} ms`);
    page.assertNoComplaints();
  }));

test("Ctrl+Z brings back the run that a dropped file has replaced", SMOKE, () =>
  withPage({}, async (page) => {
    await page.open("?scenario=peon-dies&t=9000&autoplay=0");
    await kill(page, "c");
    await page.drop("title Mine\nmonitors 7\n");
    await page.monitor("g").waitFor();
    await page.button("Undo: back to “A peon dies”").waitFor();
    await page.region.press("Control+z");
    await page.monitor("g").waitFor({ state: "detached" });
    await page.expectMonitor("c", "down");
    page.assertNoComplaints();
  }));

test("what was made before an address was opened comes back, too", () =>
  withPage({}, async (page) => {
    await page.open("?scenario=peon-dies&t=9000&autoplay=0");
    await kill(page, "c");
    await page.open("?scenario=leader-dies&t=9000&autoplay=0");
    await page.expectMonitor("c", "peon");
    await page.button("Undo: back to “A peon dies”").click();
    await page.expectMonitor("c", "down");
    page.assertNoComplaints();
  }));
