// The page's wasm and the CLI, as `make dist` built it, give the same results.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { harness } from "./harness.mjs";
import { CRASH, openExperiment, rowsOf, scenarioOf, search, sweepLease, urlOf } from "./states/experiments.mjs";
import { SMOKE } from "./variants.mjs";

const PROGRAM = process.env.MONSCOPE || fileURLToPath(new URL("../../target/bin/monscope", import.meta.url));
const withPage = harness();

/** Runs a command on the scenario, and returns its output. */
const run = (command, ...args) =>
  execFileSync(PROGRAM, [command, "-", ...args], { input: CRASH, encoding: "utf8", stdio: "pipe" });

test("a sweep measures the same times", SMOKE, () =>
  withPage({}, async (page) => {
    await page.open(urlOf(CRASH));
    const sheet = await openExperiment(page, "Sweep");
    await sweepLease(sheet);
    const lines = run("sweep", "--vary", "mon_lease=2s,5s", "--runs", "40", "--format", "json").trim().split("\n");
    const native = lines.map((line) => {
      const { min, median, p95, max } = JSON.parse(line).unwritable_ms;
      return [min, median, p95, max].map((ms) => (Math.round(ms / 100) / 10).toFixed(1));
    });
    assert.deepEqual((await rowsOf(sheet, /^Longest time/)).map((row) => row.slice(1)), native);
  }));

test("a search finds the same scenario", SMOKE, () =>
  withPage({}, async (page) => {
    await page.open(urlOf(CRASH));
    const sheet = await openExperiment(page, "Find");
    await search(sheet, "Two leaders in one epoch");
    await sheet.getByRole("button", { name: "Open this run" }).click();
    const found = await scenarioOf(page);
    await page.page.goto("about:blank");
    await page.open(urlOf(run("find", "--goal", "two_leaders")));
    assert.deepEqual(found, await scenarioOf(page));
  }));
