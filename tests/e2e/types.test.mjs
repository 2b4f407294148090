// The types of the element and the API hold for what people write with them, and for what they are given.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { harness } from "./harness.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();

const here = (name) => fileURLToPath(new URL(name, import.meta.url));

/** Compiles it strictly; nothing is written, nothing runs. */
function compile(file) {
  const options = "--noEmit --strict --target es2022 --lib es2022,dom --module esnext --moduleResolution bundler";
  const { status, stdout } = spawnSync(
    process.execPath,
    [here("node_modules/typescript/bin/tsc"), "--ignoreConfig", ...options.split(" "), file],
    { encoding: "utf8" },
  );
  assert.equal(status, 0, stdout);
}

/** Compiles values, in JSON, as being of these types: nothing may be missing, nothing unknown. */
function expectTypes(values) {
  const folder = mkdtempSync(here("fixtures/values-"));
  try {
    const file = path.join(folder, "values.ts");
    const lines = values.map(([type, json], n) => `export const value${n}: api.${type} = ${json.trim()};\n`);
    writeFileSync(file, `import type * as api from "../../../../www/element/monscope.js";\n${lines.join("")}`);
    compile(file);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test("a sample that uses all of it passes `tsc`", SMOKE, () => compile(here("fixtures/types.ts")));

// The core's tests see to it that no field and no word is missing among these documents.
test("the types take whatever the reader takes", SMOKE, () =>
  expectTypes([["Scenario[]", readFileSync(here("../types/samples.json"), "utf8")]]));

test("the types have whatever is given out", SMOKE, () =>
  withPage({}, async (page) => {
    await page.openFixture("blank.html");
    const given = await page.page.evaluate(async () => {
      const { default: init, Cluster } = await import("/docs/monscope/monscope.js");
      await init();
      const run = (text, until) => {
        const cluster = new Cluster(text);
        cluster.runUntil(until);
        return { events: cluster.events(), snapshot: cluster.snapshot(), scenario: cluster.scenario() };
      };
      const runs = [
        run("monitors 5\nsession messenger\nat 12s kill 0\nat 30s cut 1 - 2 how reset\nat 31s remove 4", 40_000),
        run("monitors a b c\nmon b starts down\nat 5s quorum exit a\nat 9s drop propose c -> a #1", 12_000),
      ];
      // One of each form is enough.
      const forms = new Map(runs.flatMap(({ events }) => events.map((one) => [Object.keys(one) + one.kind, one])));
      return { runs, events: [...forms.values()] };
    });
    assert.ok(given.events.length > 10);
    expectTypes([
      ["ClusterEvent[]", JSON.stringify(given.events)],
      ["Snapshot[]", JSON.stringify(given.runs.map(({ snapshot }) => snapshot))],
      ["SavedScenario[]", JSON.stringify(given.runs.map(({ scenario }) => scenario))],
    ]);
    page.assertNoComplaints();
  }));
