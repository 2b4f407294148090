// The folders of `trunk build` and `monscope embed`, opened from disk. These tests need `make examples`.
import assert from "node:assert/strict";
import { cpSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { ROOT, createFolder, download, fileUrl, openFile } from "./disk.mjs";
import { expectFailover } from "./failover-figure.mjs";
import { harness } from "./harness.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const LOADER = '<script src="m/monscope-offline.js"></script>';
const moduleTag = (name) => `<script type="module" src="m/${name}"></script>`;

/** Writes a page beside a copy of the full folder, `m`, and returns their folder. */
function createSite(html) {
  const folder = createFolder();
  cpSync(path.join(ROOT, "target/dist/monscope-0.1.0"), path.join(folder, "m"), { recursive: true });
  writeFileSync(path.join(folder, "index.html"), `<!doctype html>${html}`);
  return folder;
}

const expectAllStarted = ({ page }) =>
  page.waitForFunction(() => {
    const elements = [...document.querySelectorAll("mon-figure, mon-scope")];
    return elements.length > 0 && elements.every((element) => element["cluster"]);
  });

test("the application, the primer and the manual run, and link to each other", SMOKE, () =>
  withPage({}, async (page) => {
    await openFile(page, fileUrl(createSite(""), "m/index.html"));
    await (await page.gallery()).getByRole("link", { name: /^How Ceph monitors elect/ }).click();
    await page.page.waitForURL(/primer\.html/);
    await expectAllStarted(page);
    await page.page.getByRole("link", { name: "Continue with the lessons" }).click();
    await page.region.getByRole("link", { name: /^How the election works/ }).click();
    await page.page.waitForURL(/election\.html/);
    await expectAllStarted(page);
    const link = page.page.getByRole("link", { name: "Open in monscope" }).first();
    const [tab] = await Promise.all([page.page.context().waitForEvent("page"), link.click()]);
    await expectAllStarted({ page: tab });
  }));

test("Trunk's folder exports a lesson of its course, which keeps its translation", () =>
  withPage({}, async (page) => {
    await openFile(page, `${fileUrl("dist/index.html")}#src=course/03-the-leader-dies/lesson.en.txt`);
    const title = await page.page.title();
    const { url, text } = await download(page, () => page.share("Web page"));
    assert.ok(!text.includes(ROOT));
    await openFile(page, url);
    await page.button("Continue").waitFor();
    assert.equal(await page.page.title(), title);
    await page.button("中文").click();
    await page.page.waitForURL(/03-the-leader-dies\/lesson\.zh\.txt/);
  }));

for (const site of ["html", "figures/html", "figures/sphinx", "figures/mdbook"]) {
  test(`the figure of the example "${site}" plays`, () =>
    withPage({ clock: "manual" }, async (page) => {
      await page.page.goto(fileUrl("target/embed", site, "index.html"));
      await expectFailover(page);
      const links = page.page.getByRole("link", { name: "Open in monscope" });
      assert.equal(await links.count(), site === "html" ? 1 : 0);
    }));
}

test("the loader converts both kinds of block, with their options, and replaces no global", SMOKE, () =>
  withPage({}, async (page) => {
    const blocks = ["mon-figure", "monscope"].map((it) => `<pre><code class="language-${it}">monitors 3</code></pre>`);
    const before = "<script>window.originals = { fetch, Worker, URL }</script>";
    const folder = createSite(before + moduleTag("monscope-blocks.js?theme=dark") + LOADER + LOADER + blocks.join(""));
    await page.page.goto(fileUrl(folder, "index.html"));
    await expectAllStarted(page);
    assert.equal(await page.page.locator("mon-figure[theme=dark], mon-scope[theme=dark]").count(), 2);
    const isIntact = () => Object.entries(window.originals).every(([name, value]) => window[name] === value);
    assert.ok(await page.page.evaluate(isIntact));
  }));

test("an author's own src file and a missing pack are explained", () =>
  withPage({}, async ({ page }) => {
    const elements = '<mon-figure src="own.txt"></mon-figure><mon-scope src="m/own.txt" lang="zh"></mon-scope>';
    const folder = createSite(moduleTag("monscope-blocks.js") + LOADER + elements);
    await page.goto(fileUrl(folder, "index.html"));
    await page.getByRole("alert").getByText("cannot read the src file from disk. Put the scenario's text").waitFor();
    await page.getByRole("alert").getByText("无法从磁盘读取").waitFor();
    await page.goto(`${fileUrl(folder, "m/index.html")}?src=own.txt`);
    await page.getByRole("alert").getByText("Open this page from a web server").waitFor();
    assert.equal(await page.getByText("The leader dies").count(), 0);
    rmSync(path.join(folder, "m/monscope-offline-app.js"));
    await page.goto(fileUrl(folder, "m/index.html"));
    await page.getByRole("alert").getByText("monscope-offline-app.js is missing").waitFor();
  }));

test("over HTTP, the loader does nothing", () =>
  withPage({}, async (page) => {
    const loaded = page.watchRequests();
    await page.page.goto(`${page.origin}/embed/html/`);
    await page.ready();
    assert.deepEqual(loaded.flatMap((url) => /monscope-offline.*/.exec(url) ?? []), ["monscope-offline.js"]);
    assert.equal(await page.page.evaluate(() => "monscopeOffline" in window), false);
  }));
