// The program `monscope`, as `make dist` built it.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, readdir, rename, rm, writeFile } from "node:fs/promises";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { harness } from "./harness.mjs";
import { LOGS } from "./states/troubleshoot.mjs";
import { SMOKE } from "./variants.mjs";

const inRepository = (name) => fileURLToPath(new URL(`../../${name}`, import.meta.url));
const read = (name) => readFile(inRepository(name), "utf8");

const PROGRAM = process.env.MONSCOPE || inRepository("target/bin/monscope");
const withPage = harness();

/** What a command prints, and its exit status. */
function run(words, input = "") {
  const { status, stdout, stderr } = spawnSync(PROGRAM, words, { input, encoding: "utf8" });
  return { status, stdout, stderr };
}

/** Starts the CLI's server, opens the inputs if there are any, and calls `use` with the page and the URL. */
const withServer = (args, use, input = "") =>
  withPage({}, async (page) => {
    const child = spawn(PROGRAM, ["--no-browser", "--port", "0", ...args], { stdio: ["pipe", "pipe", "inherit"] });
    try {
      child.stdin.end(input);
      await once(child.stdout, "readable");
      const url = new URL(/http:\S+/.exec(child.stdout.read())[0]);
      page.origin = url.origin;
      if (args.length > 0) await page.page.goto(url.href);
      await use(page, url);
    } finally {
      child.kill();
    }
  });

const waitForTitle = (page, title) =>
  page.page.waitForFunction((it) => document.querySelector("mon-scope").cluster?.scenario().title === it, title);

test("without arguments it serves the embedded page", SMOKE, () =>
  withServer([], async (page, url) => {
    // Browsers open connections ahead of time; those must not block later requests.
    const idle = Array.from({ length: 12 }, () => connect(Number(url.port), "127.0.0.1"));
    await Promise.all(idle.map((socket) => once(socket, "connect")));
    await page.page.goto(`${page.origin}/?scenario=leader-dies&t=30000&autoplay=0`);
    await page.region.getByRole("heading", { level: 1 }).filter({ hasText: "mon.b leads" }).waitFor();
    page.assertNoComplaints();
  }));

test("it opens a built-in scenario in the requested language", () =>
  withServer(["cold-start", "--lang", "zh"], async (page) => {
    await waitForTitle(page, "Cold start");
    await page.page.locator("section.monscope[lang^=zh]").waitFor();
    page.assertNoComplaints();
  }));

test("it opens a scenario file, shares it without the token, and rereads it on reload", async (t) => {
  const folder = await mkdtemp(path.join(tmpdir(), "monscope-"));
  t.after(() => rm(folder, { recursive: true }));
  const file = path.join(folder, "my 场景 #1.txt");
  await writeFile(file, "title First draft\nmonitors 3\n");
  await withServer([file], async (page, url) => {
    await waitForTitle(page, "First draft");
    await page.share("Link");
    const link = await page.region.getByRole("textbox", { name: "Link to this moment" }).inputValue();
    assert.match(link, /[#&]s=/);
    assert.ok(!link.includes(url.hash.slice(-32)), link);
    page.assertNoComplaints();

    await writeFile(file, "title Second draft\nmonitors 3\n");
    await page.page.reload();
    await waitForTitle(page, "Second draft");

    await rm(file);
    await page.page.reload();
    await page.page.getByRole("alert").filter({ hasText: file }).waitFor();
  });
});

test("it opens a lesson", () =>
  withServer([inRepository("www/course/01-who-leads/lesson.txt")], async (page) => {
    await page.region.getByText("These three have not started yet").first().waitFor();
    page.assertNoComplaints();
  }));

test("it diagnoses status output from standard input, even when quoted in an email", SMOKE, async () => {
  const quoted = (await read("tests/pasted/mon_status.leader_down.json")).replace(/^/gm, "> ");
  const check = async (page) => {
    await page.region.getByText("Quorum: 4 of 5 (the leader, mon.b").first().waitFor();
    page.assertNoComplaints();
  };
  await withServer(["-"], check, quoted);
});

test("it opens several gzipped logs under their names", () =>
  withServer(LOGS, async (page) => {
    await page.page.getByText("Read: mon.a.log.gz, mon.b.log.gz and mon.c.log.gz.").waitFor();
    await page.page.getByText("5 elections in 65 s.").waitFor();
    page.assertNoComplaints();
  }));

test("it opens a single small log under its name", () =>
  withServer([inRepository("src/cli/tests/data/logs/mon.b.log")], async (page) => {
    await page.page.getByText("Read: mon.b.log.").waitFor();
    page.assertNoComplaints();
  }));

test("embed writes a folder in which a page finds all it needs", SMOKE, async () => {
  const folder = await mkdtemp(path.join(tmpdir(), "monscope-"));
  try {
    const { status, stderr } = run(["embed", folder]);
    assert.equal(status, 0, stderr);
    const [made] = await readdir(folder);
    assert.match(made, /^monscope-\d+\.\d+\.\d+$/);
    const files = await readdir(path.join(folder, made));
    assert.match(stderr, /<mon-figure .*\n.*stills\/leader-dies\.svg/);
    const scripts = ["monscope-figure.js", "monscope-element.js", "monscope-blocks.js"];
    for (const name of [...scripts, "monscope.d.ts", "films", "stills"]) {
      assert.ok(files.includes(name), name);
    }
  } finally {
    await rm(folder, { recursive: true });
  }
});

test("why ignores every file that embed writes, also in an archive", async (t) => {
  const folder = await mkdtemp(path.join(tmpdir(), "monscope-"));
  t.after(() => rm(folder, { recursive: true }));
  const evidence = path.join(folder, "evidence");
  assert.equal(run(["embed", evidence]).status, 0);
  await writeFile(path.join(evidence, "status.txt"), "mon: 3 daemons, quorum a,b,c (age 5m)\n");
  const archive = path.join(folder, "evidence.tar");
  assert.equal(spawnSync("tar", ["-cf", archive, "-C", folder, "evidence"]).status, 0);
  for (const input of [evidence, archive]) {
    const { stdout } = run(["why", input]);
    assert.match(stdout, /recognized no fault/, input);
    assert.doesNotMatch(stdout, /could not read/, input);
  }
});

for (const flags of [["--figures"], ["--figures", "--sphinx"]]) {
  test(`embed ${flags.join(" ")} writes fewer than 20 files to publish`, async (t) => {
    const folder = await mkdtemp(path.join(tmpdir(), "monscope-"));
    t.after(() => rm(folder, { recursive: true }));
    const { status, stdout, stderr } = run(["embed", ...flags, folder]);
    assert.equal(status, 0, stderr);
    const site = path.join(stdout.trim(), flags.includes("--sphinx") ? "dist" : "");
    const files = (await readdir(site, { recursive: true })).filter((name) => name !== ".monscope-record");
    assert.ok(files.length <= 21, files.join(" "));
  });
}

test("the package from embed --figures has types, and is safe to import on a server", async (t) => {
  const folder = await mkdtemp(path.join(tmpdir(), "monscope-"));
  t.after(() => rm(folder, { recursive: true }));
  const { status, stdout, stderr } = run(["embed", "--figures", path.join(folder, "node_modules")]);
  assert.equal(status, 0, stderr);
  await rename(stdout.trim(), path.join(folder, "node_modules/monscope"));
  const code = `import "monscope/figure";
    import "monscope/monscope-blocks.js";
    globalThis.document?.querySelector("mon-figure")?.cluster?.seek(0);`;
  await writeFile(path.join(folder, "main.mjs"), code);
  const tsc = inRepository("tests/e2e/node_modules/typescript/bin/tsc");
  for (const args of [[], [tsc, ..."--noEmit --strict --checkJs --module nodenext".split(" ")]]) {
    const result = spawnSync(process.execPath, [...args, "main.mjs"], { cwd: folder, encoding: "utf8" });
    assert.equal(result.status, 0, result.stdout + result.stderr);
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
    [["rnu"], /named `rnu`/],
    [["run", "no such file", "--until", "1s"], /no file or built-in scenario/],
    [["run", "-", "--until", "soon"], /'soon'/],
    [["picture", "-"], /the input is empty/],
    [["embed"], /Usage/],
  ];
  for (const [words, why] of refused) {
    const { status, stderr } = run(words);
    assert.equal(status, 2);
    assert.match(stderr, why);
  }
});

test("why exits with 0 only if the input shows a quorum", SMOKE, async () => {
  const whole = await read("tests/pasted/mon_status.a.json");
  assert.equal(run(["why"], whole).status, 0);
  const truncated = whole.slice(0, whole.indexOf('"rank": 3'));
  const monmap = await read("tests/pasted/mon_dump.txt");
  const pods = await read("tests/pasted/advice/rook-timeout-and-pods.txt");
  const results = [truncated, monmap, pods].map((input) => run(["why"], input));
  assert.deepEqual(results.map(({ status }) => status), [2, 1, 1]);
  assert.match(results[0].stderr, /^.*output is incomplete and does not show the quorum/);
  assert.match(results[1].stdout, /^The input does not show whether there is a quorum/);
  assert.match(results[2].stdout, /^warning: a client .*\nThe input does not show whether there is a quorum/);
});

test("control characters in the input do not reach the terminal", SMOKE, async () => {
  const payload = "\u001b]0;HELLO\u0007\u009b2J\u007f";
  const status = JSON.parse(await read("tests/pasted/advice/firewalled.json"));
  const answers = JSON.stringify(status) + JSON.stringify({ ...status, name: "b", state: `${payload}\nforged` });
  const crafted = JSON.stringify({ ...status, monmap: { ...status.monmap, fsid: payload } });
  const logged = `2026-03-01T10:00:00.000+0000 7f1c2a7fc640 -1 mon.a@0(leader) e3 HELLO ${payload}\n`;
  // A state that Ceph does not have is not evidence, so neither command quotes it.
  for (const { stdout, stderr } of [run(["why"], answers), run(["run", "-", "--until", "1s"], answers)]) {
    assert.match(stdout, /mon\.c/);
    assert.match(stderr, /unrecognized state/);
    assert.doesNotMatch(stdout + stderr, /HELLO|(?!\n)\p{Cc}|^forged/mu);
  }
  for (const { stdout, stderr } of [
    run(["why"], await read("tests/pasted/advice/name-with-escape.json")),
    run(["why"], logged),
    run(["why", "--format", "markdown"], logged),
    run(["why", payload]),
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
