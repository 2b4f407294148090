// `monscope check` and Chromium get the same pages, and must agree on which of them work, except on unchecked pages.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { harness } from "./harness.mjs";
import { SMOKE, sample } from "./variants.mjs";

const PROGRAM = process.env.MONSCOPE || fileURLToPath(new URL("../../target/bin/monscope", import.meta.url));
const DIST = fileURLToPath(new URL("../../dist", import.meta.url));
const withPage = harness();

const script = (/** @type {string} */ src, type = "type=module") => `<script ${type} src="${src}"></script>`;
const inline = (/** @type {string} */ code, type = "module") => `<script type="${type}">${code}</script>`;
const importMap = (/** @type {object} */ imports) => inline(JSON.stringify({ imports }), "importmap");
const policy = (/** @type {string} */ text) => `<meta http-equiv="Content-Security-Policy" content="${text}">`;

const LINK = '<a href="#f" data-do="kill a">Kill</a>';
const FIGURE = '<mon-figure id="f" steps><pre>monitors 3</pre></mon-figure>';
const SCOPE = '<mon-scope show="stage"><pre>monitors 3</pre></mon-scope>';
const BLOCK = `${LINK}<pre><code class="mon-figure">:name: f\nmonitors 3</code></pre>`;
const SCOPE_BLOCK = '<pre><code class="language-monscope">monitors 3</code></pre>';
const LOADER = script("m/monscope-figure.js");
const OTHER_LOADER = script("m/monscope-element.js");
const OFFLINE = script("m/monscope-offline.js", "");
const SHEET = '<link rel="stylesheet" href="/project/style.css">';
const POLICY = policy("default-src 'self'; script-src 'self' 'wasm-unsafe-eval'");
const FILES = {
  "style.css": "",
  "theme.js": 'document.querySelector("mon-figure")?.addEventListener("monscope-ready", () => {});',
  "main.js": '// Figures\nimport "./m/monscope-figure.js";',
  "lfs/monscope-figure-app_bg.wasm": "version https://git-lfs.github.com/spec/v1",
  "lazy.js": 'if (document.querySelector("#f")) import("./main.js");',
};

/** Each page is `index.html` in a site at `/project/`. */
const WORKING = {
  "the offline loader": LOADER + OFFLINE + FIGURE,
  "a query and nomodule on a module": script("m/monscope-figure.js?v=1#x", "type=Module nomodule") + FIGURE,
  "a link with the page's name": LOADER + LINK.replace("#", "index.html#") + FIGURE,
  "a link in SVG": `${LOADER}<svg><a href="#f" data-do="kill a"><text y="20">Kill</text></a></svg>${FIGURE}`,
  "a base": `<base href="/project/m/">${script("monscope-figure.js")}${FIGURE}`,
  "the site's path": SHEET + script("/project/m/monscope-figure.js") + FIGURE,
  "an import map": importMap({ "lib/": "./m/" }) + inline('import "lib/monscope-figure.js"') + FIGURE,
  "a dynamic import": inline('import("./m/monscope-figure.js")', "") + FIGURE,
  "a policy that allows wasm": POLICY + LOADER + FIGURE,
  "both elements": inline('import { Cluster } from "./m/entry.js"') + script("main.js") + FIGURE + SCOPE,
  "both blocks": script("m/monscope-blocks.js") + BLOCK + SCOPE_BLOCK,
  "a figures folder": `${script("figures/monscope-blocks.js")}${BLOCK}<template>${SCOPE}</template>`,
  "a stale script beside the right one": script("old/monscope-figure.js") + script("m/figure-blocks.js") + BLOCK,
};
const BROKEN = {
  "only the offline loader": OFFLINE + FIGURE,
  "a wrong path beside the offline loader": script("js/monscope-figure.js") + OFFLINE + FIGURE,
  "a wrong path": script("js/monscope-figure.js") + script("theme.js", "") + FIGURE,
  "a misspelled name": script("m/monscope-figures.js") + FIGURE,
  "a classic script": script("m/monscope-figure.js", "") + FIGURE,
  "a classic script with an import": inline('import "./m/monscope-figure.js"', "") + FIGURE,
  nomodule: script("m/monscope-figure.js", "nomodule") + FIGURE,
  "a wrong import map": importMap({ lib: "./monscope-figure.js" }) + inline('import "lib"') + FIGURE,
  "another, missing import": inline('import "./main.js"; import "./gone.js"') + FIGURE,
  "a dynamic import after a missing one": inline('import "./gone.js"; import("./main.js")') + FIGURE,
  "a wrong base": `<base href="guide/">${LOADER}${FIGURE}`,
  "a block without its converter": LOADER + BLOCK,
  "the other element's script": `${OTHER_LOADER}<template>${LOADER}</template>${FIGURE}`,
  "entry.js for a figure": script("m/entry.js") + FIGURE,
  "only the API": script("m/monscope.js") + SCOPE,
  "one script for both elements": LOADER + FIGURE + SCOPE,
  "a monscope block with a figures folder": script("figures/monscope-blocks.js") + SCOPE_BLOCK,
  "a folder without wasm": script("no-wasm/monscope-figure.js") + FIGURE,
  "a policy without wasm": policy("script-src 'self'") + LOADER + FIGURE,
  "a self-closing tag": `${LOADER}<mon-figure scenario="leader-dies" /><h2>Next</h2>`,
  "a misspelled link": LOADER + LINK.replace("#f", "#g") + FIGURE,
};
/** These are broken here, but the same files work with a bundler or on another server. */
const SUSPECT = {
  "a bare import": inline('import "m/monscope-figure.js"') + FIGURE,
  "no site path": SHEET + script("/m/monscope-figure.js") + FIGURE,
  "no site path, unlike its theme": script("/project/theme.js") + script("/m/monscope-figure.js") + FIGURE,
};
const UNCHECKED = {
  "no script": FIGURE,
  "another host": script("https://cdn.invalid/monscope-figure.js") + FIGURE,
  "an unconfirmed site path": script("/project/m/monscope-figure.js") + FIGURE,
  "an unconfirmed root path": script("/m/monscope-figure.js") + FIGURE,
  "a parent site's style sheet": SHEET.replace("/project", "") + script("/project/m/monscope-figure.js") + FIGURE,
  "a base in another site": `<base href="/latest/">${script("/m/monscope-figure.js")}${FIGURE}`,
  "a base above the folder": `<base href="/">${script("shared/monscope-figure.js")}${FIGURE}`,
  "a policy and no script": policy("script-src 'self'") + SCOPE_BLOCK,
  "a policy without fetches": policy("default-src 'none'; script-src 'self' 'wasm-unsafe-eval'") + LOADER + FIGURE,
  "a policy and an inline import": POLICY + inline('import "./main.js"') + FIGURE,
  "an integrity hash": script("m/monscope-figure.js", "type=module integrity=sha256-AAAA") + FIGURE,
  "await in a classic script": inline('await import("./main.js")', "") + FIGURE,
  "a Git LFS pointer": script("lfs/monscope-figure.js") + FIGURE,
  "a folder outside the site": SHEET + script("/shared/monscope-figure.js") + FIGURE,
  "a bundle beside a monscope script": OTHER_LOADER + script("m/bundle.js") + FIGURE,
  "a remote bundle beside a monscope script": OTHER_LOADER + script("https://cdn.invalid/app.js") + FIGURE,
  "a scenario listing": LOADER + SCOPE_BLOCK,
  "a listing beside a figure": script("figures/monscope-blocks.js") + BLOCK + SCOPE_BLOCK,
  "a conditional import": OTHER_LOADER + script("lazy.js") + FIGURE,
  "an import in a handler": `${OTHER_LOADER}<body onload="import('./main.js')">${FIGURE}`,
  "reveal.js Markdown": `${LOADER}<section data-markdown><textarea data-template>${FIGURE}</textarea></section>`,
};

const site = mkdtempSync(path.join(tmpdir(), "monscope-check-"));

before(() => {
  const copy = (/** @type {string} */ name, /** @type {string} */ to) => cpSync(`${DIST}/${name}`, `${site}/${to}`);
  for (const name of readdirSync(DIST).filter((file) => /\.(js|txt|wasm)$/.test(file))) {
    copy(name, `m/${name}`);
    if (!name.endsWith(".wasm")) for (const folder of ["no-wasm", "lfs"]) copy(name, `${folder}/${name}`);
    if (!/^monscope-(element|files|page)/.test(name)) copy(name, `figures/${name}`);
  }
  copy("figure-blocks.js", "figures/monscope-blocks.js");
  copy("monscope-figure.js", "m/bundle.js");
  for (const [name, text] of Object.entries(FILES)) writeFileSync(path.join(site, name), text);
});

after(() => rmSync(site, { recursive: true }));

/**
 * Makes `html` the site's page, and asserts the exit status and the summary of `monscope check`.
 * @param {string} html
 * @param {number} status
 * @param {RegExp} summary
 */
function check(html, status, summary) {
  writeFileSync(path.join(site, "index.html"), `<!doctype html><meta charset="utf-8">${html}`);
  const result = spawnSync(PROGRAM, ["check", site], { encoding: "utf8" });
  assert.equal(result.status, status, result.stdout + result.stderr);
  assert.match(result.stdout, summary, result.stdout + result.stderr);
}

/** Runs in the page: whether every figure starts, hides no heading, and responds to its links. */
async function isWorking() {
  const all = (/** @type {string} */ selector) => /** @type {any[]} */ ([...document.querySelectorAll(selector)]);
  const figures = all("mon-figure, mon-scope");
  if (all(":not(:defined), pre > code").length) return false;
  while (!figures.every((figure) => figure.cluster)) {
    if (figures.some((figure) => figure.shadowRoot.querySelector(".failure"))) return false;
    await new Promise(requestAnimationFrame);
  }
  // A figure cancels the clicks that it handles.
  const isHandled = (/** @type {Element} */ link) => !link.dispatchEvent(new MouseEvent("click", { cancelable: true }));
  return all("h2").every((heading) => heading.checkVisibility()) && all("[data-do]").every(isHandled);
}

/** @param {boolean} expected */
const assertInChromium = (expected) =>
  withPage({}, async ({ page, origin }) => {
    await page.context().route("**/project/**", (/** @type {import("playwright-core").Route} */ route) => {
      const name = new URL(route.request().url()).pathname.replace("/project/", "") || "index.html";
      const file = path.join(site, name);
      if (!existsSync(file)) return route.fulfill({ status: 404 });
      // Intercepting a large file is slow.
      if (name.endsWith(".wasm")) return route.continue({ url: `${origin}/docs/monscope/${path.basename(name)}` });
      return route.fulfill({ path: file });
    });
    await page.goto(`${origin}/project/`);
    // The load event waits for static imports, but not for dynamic ones.
    if (expected) await page.waitForFunction(() => !document.querySelector(":not(:defined)"));
    assert.equal(await page.evaluate(isWorking), expected);
  });

for (const { pages, verdict, status, summary } of [
  { pages: WORKING, verdict: "passes", status: 0, summary: /: no problems\.$/m },
  { pages: BROKEN, verdict: "fails", status: 2, summary: /: 1 error\.$/m },
  { pages: SUSPECT, verdict: "gets a warning", status: 0, summary: /: 1 warning, 1 unchecked page/ },
]) {
  const opened = sample(Object.keys(pages), 5);
  for (const [name, html] of Object.entries(pages)) {
    test(`a page with ${name} ${verdict}`, { ...SMOKE, timeout: 60_000 }, async () => {
      check(html, status, summary);
      if (opened.includes(name)) await assertInChromium(pages === WORKING);
    });
  }
}

for (const [name, html] of Object.entries(UNCHECKED)) {
  test(`a page with ${name} is unchecked`, SMOKE, () => check(html, 0, /1 unchecked page/));
}

test("standard input needs no script", SMOKE, () => {
  const { stdout } = spawnSync(PROGRAM, ["check", "-"], { input: OTHER_LOADER + FIGURE, encoding: "utf8" });
  assert.match(stdout, /no problems/);
});
