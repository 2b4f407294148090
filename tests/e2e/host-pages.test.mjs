// The elements in other people's pages: rewritten markup, layouts, fixed headers, changing links and printing.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { POLICY } from "./server.mjs";
import { SMOKE } from "./variants.mjs";
import { until } from "./wait.mjs";

const withPage = harness();
const MARKUP = JSON.parse(readFileSync(new URL("fixtures/figure-markup.json", import.meta.url), "utf8"));
const PHONE = { viewport: { width: 360, height: 740 }, reducedMotion: /** @type {const} */ ("reduce") };
const FIGURE = '<mon-figure id="f" from="10s"><pre>monitors 3</pre></mon-figure>';
const KILL = '<a href="#f" data-do="kill a">Kill</a>';
const BADGE = '<a href="#f" data-mon="b">mon.b</a>';
const GAP = '<div class="gap"></div>';

/** @param {string} text */
const fence = (text) => `<pre><code class="language-mon-figure">${text}</code></pre>`;

/**
 * Opens a page with this body, and returns Playwright's page.
 * @param {import("./monscope-page.mjs").MonscopePage} host
 * @param {string} body
 * @returns {Promise<import("playwright-core").Page>}
 */
async function open({ page, origin }, body, { css = "", query = "", policy = POLICY, name = "host.html" } = {}) {
  const html = `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="stylesheet" href="host.css">
    <script type="module" src="/docs/monscope/monscope-blocks.js${query}"></script><body>${body}`;
  const headers = { "content-type": "text/html", "content-security-policy": policy };
  const sheet = { contentType: "text/css", body: `.gap { height: 3000px; } ${css}` };
  await page.route(`**/${name}`, (route) => route.fulfill({ headers, body: html }));
  await page.route("**/host.css", (route) => route.fulfill(sheet));
  await page.goto(`${origin}/${name}`);
  return page;
}

/** @param {import("playwright-core").Page} page @param {string} html */
const setBody = (page, html) => page.evaluate((markup) => void (document.body.innerHTML = markup), html);

/** Keeps the elements in their loading state. @param {import("./monscope-page.mjs").MonscopePage} host */
const withholdWasm = (host) => host.page.route("**/*.wasm", () => {});

test("elements and fenced blocks read their text by the rules that `monscope check` shares", SMOKE, () =>
  withPage({}, async (host) => {
    await withholdWasm(host);
    const page = await open(host, "");
    for (const { name, html, text } of MARKUP.text) {
      await setBody(page, html);
      const actual = await page.locator("mon-figure, mon-scope").evaluateAll(async (elements) => {
        const { figureText } = await import("/docs/monscope/telling.js");
        return elements.map(figureText);
      });
      assert.deepEqual(actual, [text], name);
      assert.equal(await page.locator("pre:visible").count(), 0, name);
    }
  }));

test("the options of a monscope block become attributes, whether a tool keeps their commas or not", () =>
  withPage({}, async (host) => {
    await withholdWasm(host);
    const classes = [
      "language-monscope autoplay=0 t=30000 seed=5 speed=0.5 show=stage transport theme=dark lang=en",
      "language-monscope,embed,t=9000,show=stage,log hljs",
      "language-text",
    ];
    const page = await open(host, classes.map((name) => `<pre><code class="${name}">monitors 3</code></pre>`).join(""));

    const names = ["autoplay", "t", "seed", "speed", "show", "theme", "lang", "embed"];
    const values = await page
      .locator("mon-scope")
      .evaluateAll((elements, all) => elements.map((element) => all.map((name) => element.getAttribute(name))), names);
    assert.deepEqual(values, [
      ["0", "30000", "5", "0.5", "stage,transport", "dark", "en", null],
      [null, "9000", null, null, "stage,log", null, null, ""],
    ]);
  }));

test("a block takes its options from its first lines, from its language and from the script's URL", () =>
  withPage({}, async (host) => {
    await withholdWasm(host);
    const body = `${fence(":id: lines\n:from: 9s\n:loop:\nmonitors 2")}
      <pre><code class="language-mon-figure,id=language,from=8s">monitors 3</code></pre>
      <pre class="mon-figure"><code>:name: file\n:src: four.txt\n:seed: 6</code></pre>
      <pre class="monscope"><code>monitors 5</code></pre>
      <pre class="prism-code language-monscope,t=7000"><code>monitors 6</code></pre>`;
    const page = await open(host, body, { query: "?seed=5&t=3000&show=stage" });
    const attributes = (tag, names) =>
      page.locator(tag).evaluateAll((all, keys) => all.map((it) => keys.map((key) => it.getAttribute(key))), names);

    assert.deepEqual(await attributes("mon-figure", ["id", "from", "loop", "src", "seed"]), [
      ["lines", "9s", "", null, "5"],
      ["language", "8s", null, null, "5"],
      ["file", null, null, "four.txt", "6"],
    ]);
    assert.deepEqual(await attributes("mon-scope", ["t", "show", "seed"]), [
      ["3000", "stage", "5"],
      ["7000", "stage", "5"],
    ]);
  }));

test("links choose their figure by the rules that `monscope check` shares", SMOKE, () =>
  withPage({}, async (host) => {
    await withholdWasm(host);
    const page = await open(host, "");
    for (const { name, html, figures } of MARKUP.links) {
      await setBody(page, html);
      const actual = await page.locator("a").evaluateAll((/** @type {HTMLElement[]} */ links) =>
        links.map((link) => {
          link.onclick = () => false;
          link.click();
          // A link is busy until its own figure is ready or reports an error.
          if (!link.ariaBusy) return null;
          return [...document.querySelectorAll("mon-figure")].findIndex((figure) => {
            figure.dispatchEvent(new Event("monscope-error"));
            return !link.ariaBusy;
          });
        }),
      );
      assert.deepEqual(actual, figures, name);
    }
  }));

test("both elements fill the column in any parent, without overflowing it", () =>
  withPage({}, async (host) => {
    await withholdWasm(host);
    const css = `.flex { display: flex; } .grid { display: grid; justify-items: center; } .float { float: left; }
      .inline { display: inline-block; } figure { width: fit-content; margin: auto; }
      table, td { border-spacing: 0; padding: 0; }`;
    const page = await open(host, "", { css });
    const boxes = ["flex", "grid", "float", "inline"].map((name) => `<div class="${name}">`);
    const parents = ["<div>", ...boxes, '<div class="flex"><div>', "<table><td>", "<figure>Caption"];
    for (const width of [1366, 360]) {
      await page.setViewportSize({ width, height: 740 });
      for (const parent of parents) {
        for (const tag of ["mon-figure", "mon-scope"]) {
          await setBody(page, `${parent}<${tag}>monitors 3</${tag}>`);
          const actual = await page.evaluate((name) => document.querySelector(name).clientWidth, tag);
          assert.equal(actual, Math.min(width - 16, parent === "<div>" ? Infinity : 720), `${tag} in ${parent}`);
        }
      }
    }
  }));

test("a low figure keeps its buttons, and one with ten buttons keeps the monitors' names", () =>
  withPage(PHONE, async (host) => {
    const actions = [..."abcde"].map((name) => `kill ${name}; restart ${name}`).join("; ");
    const body = `<mon-figure id="low" from="10s" actions="kill a; kill b">monitors 3</mon-figure>
      <mon-figure from="10s" actions="${actions}">monitors 5</mon-figure>`;
    const page = await open(host, body, { css: "#low { --monscope-height: 280px; }" });
    for (const width of [360, 720]) {
      await page.setViewportSize({ width, height: 740 });
      for (const figure of await page.locator("mon-figure").all()) {
        await figure.getByRole("img", { name: /^mon\.c/ }).waitFor();
        await host.settle();
        const [box, button] = [await figure.boundingBox(), await figure.getByRole("button").last().boundingBox()];
        assert.ok(button.y + button.height <= box.y + box.height);
      }
      assert.match(await page.locator('.mon[data-mon="4"]').textContent(), /mon\.e/);
    }
    assert.equal((await page.locator("#low").boundingBox()).height, 280);
  }));

test("a link opens nested details and clears the header, and a badge does not scroll", () =>
  withPage(PHONE, async (host) => {
    const css = `header { top: 0; width: 100%; height: 88px; }
      .fixed { position: fixed; } .sticky { position: sticky; }`;
    const page = await open(host, "", { css });
    for (const position of ["fixed", "sticky"]) {
      const details = `<details><details>${FIGURE}</details></details>`;
      await setBody(page, `<header class="${position}"></header>${GAP}${details}<p>${KILL}</p>${GAP}${BADGE}`);
      const link = page.getByRole("link", { name: "Kill" });
      // The first click opens the details, and the second finds the figure under the header.
      for (const linkTop of [700, 100]) {
        await link.evaluate((element, top) => scrollBy(0, element.getBoundingClientRect().top - top), linkTop);
        await link.click();
        const [figure, text] = [await page.getByRole("figure").boundingBox(), await link.boundingBox()];
        assert.ok(figure.y >= 87.5 && text.y + text.height <= 740.5, JSON.stringify({ position, figure, text }));
      }
      await page.getByRole("link", { name: "mon.b" }).click();
      assert.ok((await page.getByRole("figure").boundingBox()).y < -2000);
    }
    host.assertNoComplaints();
  }));

test("links can be added and changed, the current step is marked, and a link without a figure warns", () =>
  withPage(PHONE, async (host) => {
    const page = await open(host, `<p>${KILL} ${BADGE}</p>${fence(":id: f\n:steps:\nmonitors 3")}`);
    const replaceLinks = (html) => page.locator("body > p").evaluate((it, links) => (it.innerHTML = links), html);
    await page.locator("a[data-state=peon]").waitFor();
    const link = page.getByRole("link", { name: "Kill" });
    const box = await link.boundingBox();
    await link.click();
    await page.locator("a[aria-current=step]").waitFor();
    assert.notEqual(await link.evaluate((element) => getComputedStyle(element).boxShadow), "none");
    assert.deepEqual(await link.boundingBox(), box);
    await page.getByRole("slider").press("End");
    await page.locator("a[data-state=leader]").waitFor();

    await replaceLinks(`${KILL} ${BADGE}`);
    const badge = page.getByRole("link", { name: "mon.b" });
    assert.equal(await badge.getAttribute("data-state"), "leader");
    await badge.evaluate((element) => (element.dataset.mon = "a"));
    assert.equal(await badge.getAttribute("data-state"), "down");

    await replaceLinks('<a href="#f" data-do="boot d">Boot</a> <a href="#g" data-reset>Typo</a>');
    await page.getByRole("link", { name: "Boot" }).click();
    await page.getByRole("img", { name: /^mon\.d/ }).waitFor();
    const [warning] = await Promise.all([page.waitForEvent("console"), page.getByText("Typo").click()]);
    assert.equal(warning.text(), 'monscope: href="#g" matches no <mon-figure> id on this page');
    host.assertNoComplaints();
  }));

test("?autoplay skips blocks with steps, and a policy error names 'wasm-unsafe-eval'", () =>
  withPage({}, async (host) => {
    const blocks = ["", ":steps:\n", ":steps:\n:autoplay:\n"].map((options) => fence(`${options}monitors 3`));
    const body = `<mon-scope show="stage"></mon-scope>${blocks.join("")}`;
    const page = await open(host, body, { query: "?autoplay", policy: "default-src 'self'" });
    const plays = await page.locator("mon-figure").evaluateAll((all) => all.map((it) => it.hasAttribute("autoplay")));
    assert.deepEqual(plays, [true, false, true]);
    for (const tag of ["mon-figure", "mon-scope"]) {
      assert.match(await page.locator(tag).getByRole("alert").first().textContent(), /Add 'wasm-unsafe-eval' to/);
    }
  }));

test("every element prints one light image, even if it is distant and the page prints at once", () =>
  withPage({ clock: "deferred" }, async (host) => {
    await host.page.addInitScript(() => {
      window.print = () => (window.wasReady = [...document.querySelectorAll("mon-figure")].every((it) => it.cluster));
      addEventListener("load", () => print());
    });
    const scope = '<mon-scope show="stage" theme="dark" t="10s">title <b>&lt;i>&amp;</b>\nmonitors 3</mon-scope>';
    const body = scope + scope + FIGURE + GAP + fence(":view: sequence\n:theme: dark\n:from: 10s\nmonitors 3");
    const css = "body { color: #eee; --monscope-ink: #eee; } @media print { body { width: 340px; } }";
    const page = await open(host, body, { css, name: "print.html" });
    await page.waitForFunction(() => "wasReady" in window);
    assert.ok(await page.evaluate(() => window.wasReady));
    await until(async () => (await page.locator(".sheet").count()) === 2, "both <mon-scope> have started");
    await host.settle();
    await page.emulateMedia({ media: "print" });
    // The browser takes its snapshot right after the event.
    const images = await page.locator(".sheet, .printed-view").evaluateAll((views) => {
      dispatchEvent(new Event("beforeprint"));
      return views.flatMap((view) => [...view.querySelectorAll("svg")]).filter((svg) => svg.clientWidth).map((svg) => ({
        fits: svg.clientWidth <= 340,
        hasNames: svg.textContent.includes("mon.c"),
        color: getComputedStyle(svg).color,
      }));
    });
    assert.deepEqual(images, Array(4).fill({ fits: true, hasNames: true, color: "rgb(26, 31, 43)" }));
    assert.deepEqual(await page.getByRole("heading").allTextContents(), ["<i>&", "<i>&"]);
    assert.equal(await page.getByRole("note").count(), 2);
    assert.equal(await page.getByRole("button").count(), 0);
    host.assertNoComplaints();
  }));

test("a figure keeps the title and the aria-current that the author gave a link", () =>
  withPage({ reducedMotion: "reduce" }, async (host) => {
    const page = await open(
      host,
      `<a id="own" href="#f" data-mon="b" title="The second host">mon.b</a> <a id="plain" href="#f" data-mon="b">b</a>
      <a id="kill" href="#f" data-do="kill a" aria-current="page">Kill</a>
      <a id="boot" href="#f" data-do="restart a" aria-current="page">Restart</a>
      <mon-figure id="f" steps from="10s"><pre>monitors 3</pre></mon-figure>`,
    );
    const read = (name, ...ids) => Promise.all(ids.map((id) => page.locator(`#${id}`).getAttribute(name)));
    await page.locator("#own[data-state=peon]").waitFor();
    assert.deepEqual(await read("title", "own", "plain"), ["The second host", "peon"]);

    // A restarted figure still knows which title is its own.
    await page.locator("mon-figure").evaluate((figure) => figure.setAttribute("from", "0s"));
    await page.locator("#own[data-state=probing]").waitFor();
    assert.deepEqual(await read("title", "own", "plain"), ["The second host", "probing"]);

    await page.locator("#kill").click();
    await page.locator("#kill[aria-current=step]").waitFor();
    assert.deepEqual(await read("aria-current", "boot"), ["page"]);
    await page.locator("#boot").click();
    await page.locator("#boot[aria-current=step]").waitFor();
    assert.deepEqual(await read("aria-current", "kill"), ["page"]);
  }));
