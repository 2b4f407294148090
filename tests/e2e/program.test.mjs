// The program `monscope`, as `make dist` built it.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, readdir, rm } from "node:fs/promises";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { harness } from "./harness.mjs";

const PROGRAM = fileURLToPath(new URL("../../target/test-fast/monscope", import.meta.url));
const withPage = harness();

/** What a command prints, and its exit status. */
function run(words, input = "") {
  const { status, stdout, stderr } = spawnSync(PROGRAM, words, { input, encoding: "utf8" });
  return { status, stdout, stderr };
}

test("without words it serves the page, with all its files inside", () =>
  withPage({}, async (page) => {
    const program = spawn(PROGRAM, ["--no-browser", "--port", "0"]);
    try {
      const [said] = await once(program.stdout, "data");
      [page.origin] = /http:\/\/127\.0\.0\.1:\d+/.exec(String(said));
      // Browsers open connections ahead of time; whoever comes later is served all the same.
      const idle = Array.from({ length: 12 }, () => connect(Number(new URL(page.origin).port), "127.0.0.1"));
      await Promise.all(idle.map((socket) => once(socket, "connect")));
      await page.page.goto(`${page.origin}/?scenario=leader-dies&t=30000&autoplay=0`);
      await page.region.getByRole("heading", { level: 1 }).filter({ hasText: "mon.b leads" }).waitFor();
      page.assertNoComplaints();
    } finally {
      program.kill();
    }
  }));

test("embed writes a folder in which a page finds all it needs", async () => {
  const folder = await mkdtemp(path.join(tmpdir(), "monscope-"));
  try {
    const { status, stderr } = run(["embed", folder]);
    assert.equal(status, 0, stderr);
    const [made] = await readdir(folder);
    assert.match(made, /^monscope-\d+\.\d+\.\d+$/);
    const files = await readdir(path.join(folder, made));
    for (const name of ["monscope-element.js", "monscope-blocks.js", "monscope.d.ts", "films", "stills"]) {
      assert.ok(files.includes(name), name);
    }
  } finally {
    await rm(folder, { recursive: true });
  }
});

test("run and picture take a name, a file or standard input, and tell by their status how it went", () => {
  const own = "monitors 3\nat 5s kill 0\nexpect by 30s leader 1\n";
  const met = run(["run", "-", "--until", "40s"], own);
  assert.deepEqual([met.status, met.stderr], [0, ""]);
  const lines = met.stdout.trim().split("\n").map((line) => JSON.parse(line));
  assert.ok(lines.some(({ kind, leader, mon }) => kind === "victory" && (leader ?? mon) === 1));
  assert.equal(run(["run", "-", "--until", "40s"], own.replace("leader 1", "leader 2")).status, 1);
  assert.match(run(["picture", "leader-dies", "--moving"]).stdout, /^<svg /);
  /** @type {[string[], RegExp][]} */
  const refused = [
    [["rnu"], /no command `rnu`/],
    [["run", "no such file", "--until", "1s"], /no built-in scenario, and no file/],
    [["run", "-", "--until", "soon"], /`soon`/],
    [["picture", "-"], /there is no text here/],
    [["embed"], /usage/],
  ];
  for (const [words, why] of refused) {
    const { status, stderr } = run(words);
    assert.equal(status, 2);
    assert.match(stderr, why);
  }
});

const read = (name) => readFile(new URL(`../../${name}`, import.meta.url), "utf8");

test("why exits with 0 only if the input shows a quorum", async () => {
  const whole = await read("tests/pasted/mon_status.a.json");
  assert.equal(run(["why"], whole).status, 0);
  const truncated = whole.slice(0, whole.indexOf('"rank": 3'));
  const monmap = await read("tests/pasted/mon_dump.txt");
  const pods = await read("tests/pasted/advice/rook-timeout-and-pods.txt");
  const results = [truncated, monmap, pods].map((input) => run(["why"], input));
  assert.deepEqual(results.map(({ status }) => status), [2, 1, 1]);
  for (const { stdout, stderr } of results) assert.match(stdout || stderr, /^.*input does not show the quorum/);
});

test("control characters in the input do not reach the terminal", async () => {
  const payload = "\u001b]0;HELLO\u0007\u009b2J\u007f";
  const status = JSON.parse(await read("tests/pasted/advice/firewalled.json"));
  const answers = JSON.stringify(status) + JSON.stringify({ ...status, name: "b", state: `${payload}\nforged` });
  const crafted = JSON.stringify({ ...status, monmap: { ...status.monmap, fsid: payload } });
  for (const { stdout, stderr } of [
    run(["why"], await read("tests/pasted/advice/name-with-escape.json")),
    run(["why"], answers),
    run(["why", payload]),
    run(["run", "-", "--until", "1s"], answers),
    run(["run", "-", "--until", "1s"], crafted),
    run(["run", "--log", payload]),
    run(["picture", "-", "--whole"], JSON.stringify({ monscope: 1, monitors: 1, title: payload })),
    run([payload]),
  ]) {
    assert.match(stdout + stderr, /HELLO/);
    assert.doesNotMatch(stdout + stderr, /(?!\n)\p{Cc}|^forged/mu);
  }
  const lines = run(["run", "-", "--until", "1s"], crafted).stdout.trim().split("\n");
  assert.equal(JSON.parse(lines.at(-2)).diagnosis.quorum, false, "escaped output is still JSON");
});

test("the help and the READMEs lead with a command that needs no quorum", async () => {
  for (const text of [run(["--help"]).stdout, await read("README.md"), await read("README.zh.md")]) {
    assert.equal(/\bceph .*/.exec(text)[0], "ceph daemon mon.X mon_status | monscope why");
  }
});
