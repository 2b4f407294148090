// A returning reader has cached files of the previous build. Playwright's routing disables the HTTP cache, so these
// tests have their own server.
import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import path from "node:path";
import { test } from "node:test";
import { launchWithDiskCache } from "./browser.mjs";
import { POLICY, TYPES } from "./server.mjs";
import { SMOKE, sample } from "./variants.mjs";
import { TIMEOUT_MS } from "./wait.mjs";

const DIST = new URL("../../dist/", import.meta.url);
const RELOAD = "monscope has been updated. Reload the page to use the new version.";

/** @param {string} name */
const read = (name) => readFileSync(new URL(name, DIST), "latin1");
const [, BUILD] = /MONSCOPE_BUILD="(\w+)"/.exec(read("cluster.js"));

/** The same file with the stamps of another build. @param {string} name */
const readPrevious = (name) =>
  read(name).replaceAll(BUILD, "previous").replace(/\.\/\w{8}(?=-[\w-]+_bg\.js)/g, "./previous");

const figure = (attributes = "", folder = "/site") => `
  <link rel="preload" as="fetch" crossorigin href="${folder}/monscope-figure-app_bg.wasm">
  <script type="module" src="${folder}/monscope-figure.js?v=1"></script>
  <mon-figure ${attributes}><pre>monitors 3</pre><img src="/site/icon.svg" alt="Fallback"></mon-figure>`;
const SCOPE = `
  <link rel="preload" as="fetch" crossorigin href="/site/monscope-page_bg.wasm">
  <script type="module" src="/site/monscope-element.js"></script>
  <mon-scope><pre>monitors 3</pre><img src="/site/icon.svg" alt="Fallback"></mon-scope>`;
const PAGES = {
  "/figure.html": figure('view="code"'),
  "/chinese.html": figure('lang="zh"'),
  "/mistake.html": figure('from="soon"'),
  "/scope.html": SCOPE,
  "/two-folders.html": figure("", "/previous") + SCOPE,
};

/**
 * Serves the previous build until `upgrade` is called.
 * @param {import("node:test").TestContext} context
 * @param {RegExp} stale the files that are still cached after the upgrade
 */
async function startSite(context, stale) {
  let isUpgraded = false;
  /** The files that were requested since the upgrade. @type {string[]} */
  const requests = [];
  const server = createServer(({ url }, response) => {
    const { pathname } = new URL(url, "http://localhost");
    const name = pathname.replace(/^\/(\w+\/)?/, "");
    if (!PAGES[pathname] && !existsSync(new URL(name, DIST))) return void response.writeHead(404).end();
    if (isUpgraded) requests.push(name);
    response.writeHead(200, {
      "cache-control": `max-age=${isUpgraded || stale.test(name) ? 86_400 : 0}`,
      "content-security-policy": POLICY,
      "content-type": TYPES[path.extname(name)],
    });
    if (PAGES[pathname]) response.end(`<!doctype html>${PAGES[pathname]}`);
    else response.end(isUpgraded && pathname.startsWith("/site/") ? read(name) : readPrevious(name), "latin1");
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  const browser = await launchWithDiskCache({ baseURL: `http://127.0.0.1:${port}`, reducedMotion: "reduce" });
  context.after(async () => {
    await browser.close();
    server.close().closeAllConnections();
  });
  const [page] = browser.pages();
  page.setDefaultTimeout(TIMEOUT_MS);
  await page.addInitScript(() => {
    window.outcomes = [];
    const record = (event) => window.outcomes.push(event.detail.message ?? "ready");
    for (const type of ["monscope-ready", "monscope-error"]) addEventListener(type, record);
  });
  /** @param {string[]} expected the messages of the page's events so far */
  const expectEvents = async (...expected) => {
    await page.waitForFunction((count) => window.outcomes.length >= count, expected.length);
    assert.deepEqual(await page.evaluate(() => window.outcomes), expected);
  };
  return { page, requests, expectEvents, upgrade: () => void (isUpgraded = true) };
}

/** @type {[url: string, stale: RegExp, message?: string][]} */
const CASES = [
  ["/figure.html", /monscope-figure\.js/],
  ["/figure.html", /figure-app\.js/],
  ["/figure.html", /\.wasm/],
  ["/figure.html", /\.js|\.txt/],
  ["/figure.html", /painter/],
  ["/figure.html", /sheet/],
  ["/chinese.html", /words/, "monscope 已更新。请重新加载页面以使用新版本。"],
  ["/scope.html", /monscope-element/],
  ["/scope.html", /monscope-page/],
  ["/scope.html", /tools\.sheet/],
  ["/site/index.html", /\.wasm/],
];

for (const [url, stale, message = RELOAD] of sample(CASES, 3, 2)) {
  test(`${url} with a stale ${stale} asks for a reload, which works`, async (context) => {
    const { page, requests, expectEvents, upgrade } = await startSite(context, stale);
    await page.goto(url);
    await expectEvents("ready");
    upgrade();
    await page.reload();
    await expectEvents(message);
    assert.equal(await page.getByRole("alert").textContent(), message);
    if (PAGES[url]) await page.locator(".failure").getByAltText("Fallback").waitFor();
    assert.equal(new Set(requests.filter((name) => name.endsWith(".wasm"))).size, 1, "no unused wasm is downloaded");
    await page.reload();
    await expectEvents("ready");
  });
}

test("one element also refreshes the cached files of the other", SMOKE, async (context) => {
  const { page, expectEvents, upgrade } = await startSite(context, /\.wasm/);
  for (const url of ["/scope.html", "/figure.html"]) {
    await page.goto(url);
    await expectEvents("ready");
  }
  upgrade();
  await page.reload();
  await expectEvents(RELOAD);
  await page.goto("/scope.html");
  await expectEvents("ready");
});

for (const stale of sample([/^files\.js/, /monscope-files/, /files_bg/], 3)) {
  test(`a running page reports a stale ${stale} when it starts the worker`, async (context) => {
    const { page, expectEvents, upgrade } = await startSite(context, stale);
    const report = page.getByRole("heading", { name: /^No quorum/ }).first();
    await page.goto("/site/index.html?mode=troubleshoot&example=no-quorum");
    await report.waitFor();
    upgrade();
    await page.reload();
    await expectEvents("ready", RELOAD);
    await page.getByText("reload the page").first().waitFor();
    assert.ok(await page.evaluate(() => document.querySelector("mon-scope").cluster), "the user's run is still open");
    await page.reload();
    await report.waitFor();
    await expectEvents("ready");
  });
}

test("a page that is cached completely keeps working without a request", async (context) => {
  const { page, requests, expectEvents, upgrade } = await startSite(context, /./);
  await page.goto("/figure.html");
  await expectEvents("ready");
  upgrade();
  await page.reload();
  await expectEvents("ready");
  assert.deepEqual(requests, ["figure.html"]);
});

test("folders of different builds work on one page", async (context) => {
  const { page, expectEvents, upgrade } = await startSite(context, /./);
  upgrade();
  await page.goto("/two-folders.html");
  await expectEvents("ready", "ready");
});

test("another error keeps its message, and refreshes nothing", async (context) => {
  const { page, requests, upgrade } = await startSite(context, /./);
  upgrade();
  await page.goto("/mistake.html");
  assert.match(await page.getByRole("alert").textContent(), /could not start: from/);
  assert.deepEqual(requests, [...new Set(requests)]);
});
