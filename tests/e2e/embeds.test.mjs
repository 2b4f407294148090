// Other people's pages, as `make examples` built them with their own tools: every cluster in them elects its leader.
// Every site is served only under a sub-path, as on GitHub Pages, so a URL that assumes the root of the host fails.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { existsSync, readdirSync } from "node:fs";
import { describe, test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";
import { isDeepStrictEqual } from "node:util";
import { expectFailover } from "./failover-figure.mjs";
import { harness } from "./harness.mjs";
import { SITE_BASE } from "./server.mjs";
import { SLOW_VARIANT, SMOKE } from "./variants.mjs";
import { printedUrl } from "./wait.mjs";

const withPage = harness();

/** Waits until every cluster on the page has a leader. Each starts when it comes into sight. */
async function expectLeaders(page, count) {
  const clusters = page.page.locator("mon-scope");
  await clusters.nth(count - 1).waitFor();
  assert.equal(await clusters.count(), count);
  for (const cluster of await clusters.all()) {
    await cluster.scrollIntoViewIfNeeded();
    const headline = cluster.getByRole("heading", { level: 1 });
    await headline.waitFor();
    await page.expectVisible(headline.filter({ hasText: "leads" }));
  }
}

const made = fileURLToPath(new URL("../../target/embed/", import.meta.url));
const sites = fileURLToPath(new URL("../../target/sites/", import.meta.url));

/** Returns the reason to skip a site's tests, or false if the site should have been built. */
function skipReason(site) {
  if (["html", "sphinx", "sphinx-linked", "mdbook", "vite"].includes(site)) return false;
  if (!["docusaurus", "hugo", "jupyter", "starlight"].includes(site)) return SLOW_VARIANT.skip;
  if (!process.env.MONSCOPE_ALL_EXAMPLES) return "only `make examples-all` builds this site";
  return site === "hugo" && spawnSync("hugo", ["version"]).error ? "Hugo is not installed" : false;
}

function assertBuilt(site) {
  assert.ok(existsSync(made + site), `.ci/examples should have built target/embed/${site}`);
}

/** Waits until the page has so many clusters, and time goes on in the first one. */
async function expectRuns(page, count) {
  await page.region.nth(count - 1).waitFor();
  await page.ready();
  await page.until(async () => (await page.now()) > 0, "time goes on");
  assert.equal(await page.page.locator("mon-scope").count(), count);
  assert.deepEqual(await page.page.getByRole("alert").allTextContents(), []);
}

/** Is the page dark there, and is the cluster? */
function shades() {
  const isDark = (colour) => {
    const [red, green, blue] = colour.match(/[\d.]+/g).map(Number);
    return red + green + blue < 384;
  };
  const host = document.querySelector("mon-scope");
  const paints = (element) => {
    const { backgroundColor, display } = getComputedStyle(element);
    return display !== "contents" && !/^rgba\(.*, 0\)$/.test(backgroundColor);
  };
  let around = host.parentElement;
  while (around && !paints(around)) around = around.parentElement;
  // Where nothing is painted, one sees the browser's own ground.
  const bare = document.body.appendChild(document.createElement("div"));
  bare.style.background = "canvas";
  const page = isDark(getComputedStyle(around ?? bare).backgroundColor);
  bare.remove();
  return { page, cluster: isDark(getComputedStyle(host.shadowRoot.querySelector(".monscope")).backgroundColor) };
}

/**
 * The cluster is light on a light page, and dark on a dark one, whatever the reader's system prefers. Some pages have
 * one of these only.
 */
async function expectShades(page, hasDark = true, hasLight = true) {
  for (const prefersDark of [false, true]) {
    await page.page.emulateMedia({ colorScheme: prefersDark ? "dark" : "light" });
    const dark = !hasLight || (prefersDark && hasDark);
    const wanted = { page: dark, cluster: dark };
    let seen;
    await page
      .until(async () => isDeepStrictEqual((seen = await page.page.evaluate(shades)), wanted), "it follows the page")
      .catch(() => assert.deepEqual(seen, wanted));
  }
}

/** Opens a site under `SITE_BASE`, on its own host. */
async function openSite(page, name) {
  page.origin = page.origin.replace("127.0.0.1", `${name}.localhost`);
  await page.page.goto(page.origin + SITE_BASE);
}

describe("embeds", () => {
  for (const { tool, address, hasDark } of [
    { tool: "Sphinx", address: "sphinx/", hasDark: false },
    { tool: "mdBook", address: "mdbook/dies.html", hasDark: true },
    { tool: "Vite", address: "vite/", hasDark: true },
  ]) {
    test(`a page made with ${tool} has two clusters side by side, and each elects its leader`, SMOKE, () =>
      withPage({ clock: "manual" }, async (page) => {
        await page.page.goto(`${page.origin}/embed/${address}`);
        await expectLeaders(page, 2);
        const [left, right] = await Promise.all([0, 1].map((n) => page.page.locator("mon-scope").nth(n).boundingBox()));
        assert.ok(left.x + left.width <= right.x && Math.abs(left.y - right.y) < 1, "side by side");
        assert.deepEqual(await page.page.getByRole("alert").allTextContents(), []);
        // Its text is never markup, whatever tool it went through.
        const text = await page.page.locator("mon-scope").nth(1).textContent();
        assert.match(text, /<b>mon\.a<\/b> goes on & leads/);
        await page.resumeClock();
        await expectShades(page, hasDark);
        page.assertNoComplaints();
      }));
  }

  for (const bundler of ["esbuild", "rollup", "webpack"]) {
    test(`the same page made with ${bundler} runs, too`, SLOW_VARIANT, () =>
      withPage({}, async (page) => {
        await page.page.goto(`${page.origin}/embed/${bundler}/`);
        await expectRuns(page, 2);
        await expectShades(page);
        page.assertNoComplaints();
      }));
  }

  for (const framework of ["React", "Svelte", "Vue"]) {
    test(`${framework} gives the element its text, and hears of its events`, SLOW_VARIANT, () =>
      withPage({ clock: "real" }, async (page) => {
        await page.page.goto(`${page.origin}/embed/frameworks/${framework.toLowerCase()}.html`);
        await expectRuns(page, 1);
        const title = () => page.page.evaluate(() => document.querySelector("mon-scope").cluster.scenario().title);
        assert.equal(await title(), "One of 3 monitors dies");
        await page.page.getByRole("button", { name: "Two more monitors" }).click();
        await page.until(async () => (await title()) === "One of 5 monitors dies", "it follows its text");
        await page.page.evaluate(() => document.querySelector("mon-scope").cluster.runUntil(30_000));
        await page.page.getByText("Rank 1 leads.").waitFor();
        await expectShades(page);
        page.assertNoComplaints();
      }));
  }

  test("a bundler finds no style sheet that it could take for one of the site", () => {
    const sheets = readdirSync(`${made}vite/assets`).filter((name) => name.endsWith(".css"));
    assert.equal(sheets.length, 1, "that of the page itself");
  });

  test("a bundle has no packed script, and does not offer a web page", () =>
    withPage({}, async (page) => {
      assert.deepEqual(readdirSync(`${made}vite/assets`).filter((name) => name.includes("offline")), []);
      await page.page.goto(`${page.origin}/embed/vite/`);
      await page.page.evaluate(() => (document.body.innerHTML = "<mon-scope></mon-scope>"));
      await (await page.ready()).share("Export");
      await page.button("Image (SVG)").waitFor();
      assert.equal(await page.button("Web page").count(), 0);
    }));

  // `make examples-all` has those that take minutes to install.
  for (const [site, name] of [
    ["mkdocs", "MkDocs"],
    ["vitepress", "VitePress"],
    ["docusaurus", "Docusaurus"],
    ["starlight", "Starlight"],
    ["hugo", "Hugo"],
  ]) {
    test(`fenced blocks become clusters in ${name}, also on the next page`, { skip: skipReason(site) }, () =>
      withPage({ clock: "real" }, async (page) => {
        assertBuilt(site);
        await openSite(page, site);
        const play = async () => {
          await page.ready();
          await page.region.getByRole("button", { name: "Play", exact: true }).click();
          await expectRuns(page, 1);
        };
        await play();
        const expectTitle = (wanted) =>
          page.page.waitForFunction(
            (title) => document.querySelector("mon-scope")?.cluster?.scenario().title === title,
            wanted,
          );
        await expectTitle("A peon of three dies");
        if (site === "hugo") await page.page.goto(`${page.origin}${SITE_BASE}new/`);
        else await page.page.getByRole("link", { name: "A new cluster" }).first().click();
        await expectTitle("Four monitors found a cluster");
        await play();
        await expectShades(page);
        page.assertNoComplaints();
      }));
  }

  test("a site's files are not served outside its base path", SLOW_VARIANT, () =>
    withPage({}, async (page) => {
      await openSite(page, "vitepress");
      const fetchStatus = (path) => page.page.evaluate(async (url) => (await fetch(url)).status, path);
      assert.equal(await fetchStatus(`${SITE_BASE}new.html`), 200);
      assert.equal(await fetchStatus("/new.html"), 404);
    }));

  test("typographic quotes and empty lines in a fenced block do no harm", () =>
    withPage({}, async (page) => {
      await page.page.goto(`${page.origin}/embed/mdbook/dies.html`);
      const note = await page.page.evaluate(async () => {
        const place = document.querySelector("main");
        place.innerHTML = '<pre><code class="language-monscope"></code></pre>';
        place.querySelector("code").textContent =
          "title The “best” run\n\nmonitors 3\n\nnote 1s “It is \"here\"”\nnote 2s „So ist es“\nnote 3s « Voilà »";
        while (!document.querySelector("mon-scope")?.cluster) await new Promise(requestAnimationFrame);
        const { title, notes } = document.querySelector("mon-scope").cluster.scenario();
        return [title, ...notes.map(({ text }) => text.trim())];
      });
      assert.deepEqual(note, ["The “best” run", 'It is "here"', "So ist es", "Voilà"]);
      page.assertNoComplaints();
    }));

  for (const [folder, path] of [
    ["bundlers", ""],
    ["frameworks", "react.html"],
    ["frameworks", "svelte.html"],
    ["frameworks", "vue.html"],
  ]) {
    test(`Vite's development server needs no setting for it (${folder}/${path})`, SLOW_VARIANT, () =>
      withPage({}, async (page) => {
        const words = ["node_modules/vite/bin/vite.js", "--host", "127.0.0.1", "--base", SITE_BASE];
        const vite = spawn(process.execPath, words, { cwd: `${sites}${folder}` });
        try {
          await page.page.goto(new URL(SITE_BASE + path, await printedUrl(vite)).href);
          await page.region.first().waitFor();
          const { height } = await page.page.locator("mon-scope").first().boundingBox();
          assert.ok(height < 500, "it has its style");
        } finally {
          vite.kill();
        }
      }));
  }

  test("a notebook has a cluster in its page", { skip: skipReason("jupyter") }, () =>
    withPage({ clock: "real" }, async (page) => {
      assertBuilt("jupyter");
      await page.page.goto(`${page.origin}/embed/jupyter/`);
      await expectLeaders(page, 1);
      await expectShades(page, false);
    }));

  test("and in JupyterLab, where it is written", { skip: skipReason("jupyter") }, () =>
    withPage({ clock: "real" }, async (page) => {
      assertBuilt("jupyter");
      const cwd = `${sites}jupyter`;
      const words = "lab --no-browser --allow-root --ip=127.0.0.1 --port=0 --IdentityProvider.token=it".split(" ");
      const lab = spawn("venv/bin/jupyter", [...words, `--ServerApp.base_url=${SITE_BASE}`], { cwd });
      try {
        const address = new URL(SITE_BASE, await printedUrl(lab, [lab.stdout, lab.stderr]));
        await page.page.goto(`${address}lab/tree/index.ipynb?token=it`);
        await page.page.getByText("| Idle").waitFor();
        await page.page.locator(".jp-Cell").last().click();
        await page.page.keyboard.press("Shift+Enter");
        await page.region.waitFor();
        await expectLeaders(page, 1);
      } finally {
        lab.kill();
      }
    }));

  for (const [name, folder] of [["the README's lines", "html"], ["Sphinx", "sphinx"]]) {
    for (const width of [320, 680]) {
      test(`on disk without the loader, a page with ${name} shows a picture that fits ${width} px`, () =>
        withPage({ viewport: { width, height: 740 } }, async (page) => {
          await page.page.route(/monscope-offline\.js/, (route) => route.abort());
          await page.page.goto(pathToFileURL(`${made}${folder}/index.html`).href);
          const picture = page.page.getByRole("img", { name: "The leader dies" });
          await picture.scrollIntoViewIfNeeded();
          const isLoaded = () => picture.evaluate((/** @type {HTMLImageElement} */ image) => image.naturalWidth > 0);
          await page.until(isLoaded, "the picture has loaded");
          const box = await picture.boundingBox();
          assert.ok(box.width > 80 && box.x + box.width <= width, JSON.stringify(box));
          assert.ok(Math.abs(box.width / box.height - 864 / 564) < 0.05, "it keeps its proportions");
        }));
    }
  }

  test("the Sphinx directive shows a comparison", SMOKE, () =>
    withPage({}, async (page) => {
      await page.page.goto(`${page.origin}/embed/sphinx/compare.html`);
      for (const lease of ["5s", "2s"]) {
        await page.region.getByRole("row", { name: `mon_lease ${lease} mon.b 1` }).waitFor();
      }
    }));

  test("a Sphinx page runs from disk, and shows its fallback only if the scripts do not load", () =>
    withPage({}, async (page) => {
      const captions = page.page.getByText("needs JavaScript").filter({ visible: true });
      await page.page.goto(pathToFileURL(`${made}sphinx/index.html`).href);
      await expectRuns(page, 2);
      assert.equal(await captions.count(), 0);
      await page.page.route(/monscope-offline\.js/, (route) => route.abort());
      await page.page.reload();
      assert.equal(await captions.count(), 2);
    }));

  test("the lines of the README work when pasted", SMOKE, () =>
    withPage({ clock: "manual" }, async (page) => {
      await page.page.goto(`${page.origin}/embed/html/`);
      await expectFailover(page);
      await page.expectVisible(page.page.getByRole("link", { name: "Open in monscope" }));
      page.assertNoComplaints();
    }));
});

// `make examples` builds these sites outside the checkout, with a copy of the CLI.
for (const site of ["html", "sphinx", "sphinx-linked", "mdbook", "vite", "webpack"]) {
  const skip = skipReason(site);
  test(`a figure from embed --figures works, and links to the full page only if configured (${site})`, { skip }, () =>
    withPage({ clock: "manual" }, async (page) => {
      const loaded = page.watchRequests();
      await page.page.goto(`${page.origin}/embed/figures/${site}/`);
      await expectFailover(page);
      const link = page.page.getByRole("link", { name: "Open in monscope" });
      if (site === "sphinx-linked") assert.match(await link.getAttribute("href"), /^https:\/\/docs\.example\.org\//);
      else assert.equal(await link.count(), 0);
      assert.equal(loaded.filter((name) => name.endsWith(".wasm")).length, 1, loaded.join("\n"));
      await page.page.locator("mon-figure").evaluate((host) => host.setAttribute("view", "code"));
      await page.page.getByRole("button", { name: "Next decision" }).waitFor();
      page.assertNoComplaints();
    }));
}

for (const site of ["sphinx", "vite", "webpack"]) {
  test(`the reference dialog finds its text (${site})`, { skip: skipReason(site) }, () =>
    withPage({}, async (page) => {
      await page.page.goto(`${page.origin}/embed/${site}/`);
      await page.page.evaluate(() => {
        document.body.innerHTML = '<mon-scope show="code" t="5000" autoplay="0">monitors 3</mon-scope>';
      });
      await page.page.getByRole("button", { name: "Read about this step" }).first().click();
      await page.page.getByRole("button", { name: "Open an example of this step" }).waitFor();
    }));
}
