// Follows the walkthroughs in docs/embedding.md and docs/integrations.md, with the pages as printed there. These tests
// need `make examples`.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";
import { ROOT, fileUrl } from "./disk.mjs";
import { harness } from "./harness.mjs";
import { SMOKE } from "./variants.mjs";

const CHAPTERS = ["docs/embedding.md", "docs/integrations.md"];
const MANUAL = CHAPTERS.map((name) => readFileSync(path.join(ROOT, name), "utf8")).join("\n");
const withPage = harness();

/** The indented code block that contains `text`. */
function blockWith(text) {
  const block = MANUAL.match(/(?<=\n\n)(?: {4}.*\n+)+/g).find((code) => code.includes(text));
  assert.ok(block, `no block contains ${text}`);
  return block.replace(/^ {4}/gm, "").trim();
}

/** Writes a page into a temporary folder, which is served at `/reader/`. */
async function createSite(context, { page }, name, html) {
  const folder = mkdtempSync(path.join(tmpdir(), "monscope-"));
  context.after(() => rmSync(folder, { recursive: true }));
  mkdirSync(path.join(folder, path.dirname(name)), { recursive: true });
  writeFileSync(path.join(folder, name), html);
  await page.route("**/reader/**", (route) => {
    const [, file] = new URL(route.request().url()).pathname.split("/reader/");
    return route.fulfill({ path: path.join(folder, file) });
  });
  const monscope = (...args) =>
    execFileSync(path.join(ROOT, "target/bin/monscope"), args, { cwd: folder, encoding: "utf8", stdio: "pipe" });
  return { folder, monscope };
}

const expectLeader = (host, name) =>
  host.expectVisible(host.page.getByRole("img", { name: new RegExp(`^mon\\.${name}, .*leader`) }));

test("a figure under a sub-path passes the check and plays", SMOKE, (context) =>
  withPage({}, async (host) => {
    const name = "project/guide/failover.html";
    const { monscope } = await createSite(context, host, name, blockWith("<title>Failover"));
    monscope("embed", "--figures", "project");
    assert.equal(monscope("check", "project").trim(), blockWith("Found 1 figure"));
    await host.page.goto(`${host.origin}/reader/${name}`);
    await expectLeader(host, "a");
    await host.page.getByRole("link", { name: "Kill the leader" }).click();
    await expectLeader(host, "b");
    host.assertNoComplaints();
  }));

test("a deck passes the check, and plays forward and back", (context) =>
  withPage({}, async (host) => {
    const { folder, monscope } = await createSite(context, host, "index.html", blockWith("Reveal.initialize"));
    const reveal = path.join(folder, "node_modules/reveal.js/dist");
    cpSync(path.join(ROOT, "target/embed/slides/reveal"), reveal, { recursive: true });
    monscope("embed", "--figures", ".");
    assert.match(monscope("check", "index.html"), /no problems/);
    const play = async (url) => {
      await host.page.goto(url);
      await expectLeader(host, "a");
      for (const [key, leader] of [["PageDown", "b"], ["PageUp", "a"]]) {
        await host.page.keyboard.press(key);
        await expectLeader(host, leader);
      }
    };
    await play(`${host.origin}/reader/index.html`);
    host.assertNoComplaints();
    await play(fileUrl(folder, "index.html"));
  }));
