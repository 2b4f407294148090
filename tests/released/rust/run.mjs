// Builds programs written against released versions as their authors would: with a git dependency and default
// features, on a toolchain without the wasm target. Each `.out` file is the program's output with its own release.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import fs from "node:fs";
import path from "node:path";
import { createInterface } from "node:readline";
import { before, test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";

const HERE = path.dirname(fileURLToPath(import.meta.url));
const ROOT = path.resolve(HERE, "../../..");
const WORK = path.join(ROOT, "target/released-rust");
const REPOSITORY = path.join(WORK, "monscope.git");
const GIT_URL = pathToFileURL(REPOSITORY).href;
const FIX = /rustup target add wasm32-unknown-unknown/;
const PROGRAMS = ["432a30c/headless", "432a30c/memory", "432a30c/adapters", "f725a9c/library", "9464ffa1/library"];
// `cargo install` compiles the core a second time.
const INSTALL_TEST = { skip: process.argv.includes("--no-install") && "runs in `make test-long`" };

/** @type {NodeJS.ProcessEnv} */
const env = { ...process.env, RUSTC: path.join(WORK, "rustc"), RUSTFLAGS: "", CARGO_TERM_COLOR: "never" };
delete env.MONSCOPE_PAGE;

/**
 * Runs a command and checks its exit status.
 * @param {string} command
 * @param {string[]} args
 */
function run(command, args = [], status = 0) {
  const result = spawnSync(command, args, { cwd: WORK, env, encoding: "utf8", maxBuffer: Infinity });
  assert.equal(result.status, status, `${command} ${args.join(" ")}\n${result.error ?? result.stderr}`);
  return result;
}

/**
 * Runs Cargo with one profile and target directory, so that dependencies compile once. Returns its messages.
 * @param {string[]} args
 */
function cargo(...args) {
  const profile = ["debug=false", "incremental=false", "package.monscope-core.opt-level=0"];
  const config = profile.map((setting) => `--config=profile.dev.${setting}`);
  return run("cargo", [...args, ...config, "--target-dir=build"]).stderr;
}

/** @param {string[]} args */
function install(...args) {
  return cargo("install", "--git", GIT_URL, "monscope", ...args, "--locked", "--debug", "--force", "--root=.");
}

/** Commits the working tree to a scratch repository, since the checkout may be shallow, detached or modified. */
function commitWorkingTree() {
  fs.rmSync(REPOSITORY, { recursive: true, force: true });
  run("git", ["init", "--bare", REPOSITORY]);
  // A fixed identity and date give an unchanged tree the same commit, which Cargo does not rebuild.
  for (const role of ["AUTHOR", "COMMITTER"]) {
    env[`GIT_${role}_NAME`] = "test";
    env[`GIT_${role}_EMAIL`] = "test@example.invalid";
    env[`GIT_${role}_DATE`] = "2020-01-01T00:00:00Z";
  }
  const git = (/** @type {string[]} */ ...args) =>
    run("git", ["-C", ROOT, "--git-dir", REPOSITORY, "--work-tree=.", ...args]).stdout.trim();
  git("add", "--all");
  git("update-ref", "HEAD", git("commit-tree", "-m", "Snapshot", git("write-tree")));
}

/** Writes a `rustc` wrapper whose sysroot has only the host target. */
function hideWasmTarget() {
  const host = path.dirname(run("rustc", ["--print=target-libdir"]).stdout.trim());
  const targets = path.join(WORK, "sysroot/lib/rustlib");
  fs.rmSync(targets, { recursive: true, force: true });
  fs.mkdirSync(targets, { recursive: true });
  fs.symlinkSync(host, path.join(targets, path.basename(host)));
  const wrapper = '#!/bin/sh\nexec rustc --sysroot "${0%/*}/sysroot" "$@"\n';
  fs.writeFileSync(path.join(WORK, "rustc"), wrapper, { mode: 0o755 });
}

/** @param {string} program */
function binary(program) {
  return program.replace("/", "-");
}

function writePackage() {
  const bins = PROGRAMS.map(
    (name) => `[[bin]]\nname = "${binary(name)}"\npath = ${JSON.stringify(path.join(HERE, `${name}.rs`))}\n`,
  );
  const manifest = `[workspace]
[package]
name = "released"
edition = "2024"
[dependencies]
monscope = { git = "${GIT_URL}" }
monscope-core = { git = "${GIT_URL}" }
peak_alloc = "0.3"
serde_json = { version = "1", default-features = false }
${bins.join("")}`;
  fs.writeFileSync(path.join(WORK, "Cargo.toml"), manifest);
  // Cargo keeps the versions that it finds here.
  fs.copyFileSync(path.join(ROOT, "Cargo.lock"), path.join(WORK, "Cargo.lock"));
}

/** @param {string} program */
function expected(program) {
  return fs.readFileSync(path.join(HERE, `${program}.out`), "utf8");
}

/** @param {string} command */
function checkHeadless(command) {
  const scenario = path.join(HERE, "scenario.txt");
  const lines = run(command, [scenario, "--until-ms", "40000"]).stdout.trimEnd().split("\n");
  const { leader, quorum, epoch } = JSON.parse(lines.at(-1) ?? "");
  const summary = [lines.length, lines.at(-2), JSON.stringify({ leader, quorum, epoch })];
  assert.equal(`${summary.join("\n")}\n`, expected("432a30c/headless"));
  assert.match(run(command, [scenario], 2).stderr, /--until/);
}

before(() => {
  fs.mkdirSync(WORK, { recursive: true });
  commitWorkingTree();
  hideWasmTarget();
  writePackage();
  cargo("build");
});

test("the build warns about old paths and the missing wasm target", () => {
  // Cargo shows the warnings of a git dependency's build script only with -vv.
  const messages = cargo("build", "-vv");
  assert.match(messages, /warning: use of deprecated .*play::Player/);
  assert.match(messages, new RegExp(`warning: monscope@.*${FIX.source}`));
});

test("432a30c/headless runs", () => checkHeadless("build/debug/432a30c-headless"));

test("432a30c/memory measures its first cluster", async (context) => {
  // All 15 clusters take minutes even when optimized, and use the same calls.
  const child = spawn("build/debug/432a30c-memory", { cwd: WORK, stdio: ["ignore", "pipe", "inherit"] });
  context.after(() => child.kill());
  const lines = [];
  for await (const line of createInterface(child.stdout)) {
    if (lines.push(line) === 2) break;
  }
  assert.match(lines[1], /^ *\d+\.\d +\d+\.\d +0\.02 {2}5 monitors at rest$/);
});

for (const program of ["432a30c/adapters", "f725a9c/library", "9464ffa1/library"]) {
  test(`${program} prints what it did with its release`, () => {
    assert.equal(run(`build/debug/${binary(program)}`).stdout, expected(program));
  });
}

test("the CLI installs without the page, and the page commands name the fix", INSTALL_TEST, () => {
  assert.match(install(), FIX);
  // `embed` goes first: with a page inside, plain `monscope` would serve it and never exit.
  assert.match(run("bin/monscope", ["embed", "site"], 2).stderr, FIX);
  assert.match(run("bin/monscope", [], 2).stderr, FIX);
});

test("the headless example installs", INSTALL_TEST, () => {
  install("--example", "headless");
  checkHeadless("bin/headless");
});
