// Long logs, opened on the page: part of `make bench-page`. They are what a monitor wrote at debug 10, an hour later
// each time, as in benches/logs.rs.
import { createWriteStream } from "node:fs";
import { mkdir, readFile, readdir, rm } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { gunzipSync } from "node:zlib";
import { serve } from "../tests/e2e/server.mjs";

const root = fileURLToPath(new URL("..", import.meta.url));
/** When the recording begins. */
const BEGIN = Date.parse("2026-11-23T03:00:00Z");
const HOUR = 3_600_000;

/** @param {number} megabytes */
async function generated(megabytes) {
  const log = gunzipSync(await readFile(`${root}tests/logs/field/S11/mon.a.log.gz`)).toString();
  const hour = (/** @type {number} */ nth) => new Date(BEGIN + nth * HOUR).toISOString().slice(0, 13);
  await mkdir(`${root}target/tmp`, { recursive: true });
  const path = `${root}target/tmp/mon.a.${megabytes}.long.log`;
  const file = createWriteStream(path);
  for (let [nth, written] = [0, 0]; written < megabytes * 1e6; nth += 1) {
    const later = Buffer.from(log.replaceAll(`\n${hour(0)}`, `\n${hour(nth)}`));
    written += later.length;
    if (!file.write(later)) await new Promise((room) => file.once("drain", room));
  }
  await new Promise((closed) => file.end(closed));
  return path;
}

/** The most memory that a page's process ever had, in MB; NaN where the system doesn't say. */
async function mostMemory() {
  const processes = (await readdir("/proc").catch(() => [])).filter((name) => /^\d+$/.test(name));
  const read = (/** @type {string} */ path) => readFile(path, "utf8").catch(() => "");
  const of = async (/** @type {string} */ id) => {
    if (!(await read(`/proc/${id}/cmdline`)).includes("--type=renderer")) return 0;
    return Number(/VmHWM:\s+(\d+)/.exec(await read(`/proc/${id}/status`))?.[1] ?? 0);
  };
  return Math.round(Math.max(...(await Promise.all(processes.map(of)))) / 1024);
}

/**
 * @param {Awaited<ReturnType<typeof import("../tests/e2e/browser.mjs").launch>>} browser
 * @param {number[]} sizes in megabytes
 */
export async function measureLongLogs(browser, sizes) {
  const server = await serve();
  for (const megabytes of sizes) {
    const path = await generated(megabytes);
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    page.setDefaultTimeout(0);
    await page.goto(`${server.origin}/docs/monscope/?mode=troubleshoot`);
    await page.getByLabel("Open a file").waitFor();
    const before = await mostMemory();
    const begin = performance.now();
    await page.locator("input[type=file]").first().setInputFiles(path);
    await page.getByRole("region", { name: "Diagnosis" }).waitFor();
    const seconds = (performance.now() - begin) / 1000;
    console.log(`a log of ${megabytes} MB`, {
      "MB/s": Math.round(megabytes / seconds),
      "memory of the page, MB": await mostMemory(),
      "before, MB": before,
    });
    await page.close();
    await rm(path);
  }
  await server.close();
}
