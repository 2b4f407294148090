// The page that `cargo install monscope` serves. The build script builds it; all other page tests use Trunk's dist/.
// MONSCOPE_INSTALLED names the binary, relative to the repository (default: the one that `make release` builds).
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { readFileSync, readdirSync, statSync } from "node:fs";
import path from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { download as saveWebPage, openFile } from "./disk.mjs";
import { harness } from "./harness.mjs";
import { POLICY } from "./server.mjs";
import { printedUrl } from "./wait.mjs";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
const DIST = path.join(ROOT, "dist");
const BINARY = path.resolve(ROOT, process.env.MONSCOPE_INSTALLED || "target/crates/debug/monscope");

const withPage = harness();
let server;
let url;

before(async () => {
  server = spawn(BINARY, ["--no-browser", "--port", "0"], { stdio: ["ignore", "pipe", "inherit"] });
  url = await printedUrl(server);
});
after(() => server.kill());

/** @param {string} name */
async function download(name) {
  const response = await fetch(url + name);
  return { status: response.status, body: await response.arrayBuffer() };
}

test("a cluster elects a leader, and a diagnosis opens", () =>
  withPage({ clock: "real" }, async (page) => {
    page.origin = new URL(url).origin;
    const loaded = page.watchRequests();
    await page.page.goto(`${url}?scenario=cold-start&speed=100`);
    await page.expectVerdict("mon.a leads");

    await page.drop(readFileSync(path.join(ROOT, "tests/pasted/quorum_status.peon_down.json"), "utf8"));
    const diagnosis = page.region.getByRole("region", { name: "Diagnosis" });
    await diagnosis.getByRole("heading", { name: /^Quorum: 4 of 5 \(the leader, mon\.a/ }).waitFor();
    assert.ok(loaded.includes(`${url}monscope-files_bg.wasm`), loaded.join("\n"));
    page.assertNoComplaints();
  }));

test("the page exports a web page that runs from disk", () =>
  withPage({}, async (page) => {
    await page.page.goto(`${url}?scenario=leader-dies&t=30000&autoplay=0`);
    await openFile(page, (await saveWebPage(await page.ready())).url);
    await page.expectVerdict("mon.b leads");
  }));

test("the page has its content security policy", () =>
  withPage({ javaScriptEnabled: false }, async ({ page }) => {
    await page.goto(url);
    const policy = page.locator("head > meta[http-equiv=Content-Security-Policy i]");
    assert.equal(await policy.count(), 1);
    assert.equal(await policy.getAttribute("content"), POLICY.replace("eval'", "eval' blob:"));
  }));

for (const name of ["monscope-page_bg.wasm", "monscope-files_bg.wasm", "monscope-figure-app_bg.wasm"]) {
  test(`${name} has no name section, in either build`, async () => {
    const count = (bytes) => WebAssembly.Module.customSections(new WebAssembly.Module(bytes), "name").length;
    const installed = count((await download(name)).body);
    assert.deepEqual({ installed, dist: count(readFileSync(path.join(DIST, name))) }, { installed: 0, dist: 0 });
  });
}

test("the manual's screenshots are served as images", async () => {
  const response = await fetch(`${url}manual/user-interface/partition.png`, { method: "HEAD" });
  assert.equal(response.headers.get("content-type"), "image/png");
});

test("every file in dist/ is served", async () => {
  const entries = readdirSync(DIST, { encoding: "utf8", recursive: true });
  const names = entries.filter((name) => statSync(path.join(DIST, name)).isFile());
  for (const name of ["index.html", "primer.html", "primer.zh.html"]) assert.ok(names.includes(name), name);
  const missing = [];
  for (const name of names) if ((await download(name)).status !== 200) missing.push(name);
  assert.deepEqual(missing, []);
});
