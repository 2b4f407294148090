// <mon-figure>, the links that control it, and the article. Every page has a strict content security policy.
import assert from "node:assert/strict";
import { test } from "node:test";
import { PRIMER_FIGURES } from "./content.mjs";
import { harness } from "./harness.mjs";
import { POLICY } from "./server.mjs";
import { until } from "./wait.mjs";

const withPage = harness();
const MANUAL = { clock: "manual", viewport: { width: 716, height: 768 } };
const PHONE = { clock: "manual", viewport: { width: 360, height: 740 }, hasTouch: true };

const LINKS = `<p><a href="#f" data-do="kill a">Kill</a> <a href="#f" data-mon="b">mon.b</a>
  <a href="#f" data-play="vote">votes</a> <a href="#f" data-play="propose">proposals</a>
  <a href="#f" data-play="12.5s">later</a> <a href="#f" data-play="commit">commit</a></p>`;
const FAILOVER = `${LINKS}
  <mon-figure id="f" from="10s" actions="kill b; restart a; partition a b | c d e">monitors 5</mon-figure>`;

/** Opens a page with this body, and returns the parts of its first figure. */
async function open(page, body) {
  const html = `<!doctype html><html lang="en"><meta charset="utf-8"><title>Figure</title>
    <script type="module" blocking="render" src="/docs/monscope/monscope-figure.js"></script>
    <body>${body}<p id="after">After.</p>`;
  const headers = { "content-type": "text/html", "content-security-policy": POLICY };
  await page.page.route("**/figure.html", (route) => route.fulfill({ headers, body: html }));
  await page.page.addInitScript(() => {
    window.heard = [];
    for (const name of ["ready", "victory", "error"]) {
      addEventListener(`monscope-${name}`, (event) => window.heard.push({ name, ...event["detail"] }));
    }
  });
  await page.page.goto(`${page.origin}/figure.html`);
  const figure = page.page.locator("mon-figure").first();
  const button = (name) => figure.getByRole("button", { name, exact: true });
  return {
    figure,
    button,
    slider: figure.getByRole("slider"),
    caption: () => figure.getByRole("note").textContent(),
    link: (name) => page.page.getByRole("link", { name, exact: true }),
    snapshot: () => figure.evaluate((element) => element.cluster.snapshot()),
    stopped: () => page.expectVisible(button("Play")),
    heard: (name) => page.page.evaluate((wanted) => window.heard.filter((it) => it.name === wanted), name),
  };
}

/** Delays the matching requests until the returned function is called. */
async function hold(page, pattern) {
  let release = () => {};
  const released = new Promise((resolve) => (release = () => resolve(undefined)));
  await page.page.route(pattern, (route) => released.then(() => route.continue()));
  return release;
}

test("links apply an action, play a phase and show a monitor, by keyboard", () =>
  withPage(MANUAL, async (page) => {
    const { figure, link, slider, caption, snapshot, stopped, heard } = await open(page, FAILOVER);
    await slider.waitFor();
    assert.equal((await snapshot()).at_ms, 10_000);
    assert.equal(await link("mon.b").getAttribute("data-state"), "peon");
    await link("Kill").press("Enter");
    await stopped();
    assert.match(await caption(), /^mon\.b leads\. Map updates were blocked for 1\d\.\d s\.$/);
    assert.equal(await link("mon.b").getAttribute("data-state"), "leader");
    assert.equal((await heard("victory")).at(-1).leader, 1);
    assert.equal(await figure.locator(".scrubber .long:visible").count(), 2, "Detect and Wait stand out");

    await link("proposals").press("Enter");
    await stopped();
    assert.match(await caption(), /proposed itself/);
    assert.equal(await figure.locator(".scrubber small").count(), 2, "only Detect and Probe have ended");
    await link("votes").press("Enter");
    await stopped();
    assert.match(await slider.getAttribute("aria-valuetext"), /^Vote, /);
    assert.match(await caption(), /^mon\.b has a majority/);
    await link("later").press("Enter");
    await stopped();
    assert.equal((await snapshot()).at_ms, 12_500);

    await link("mon.b").focus();
    assert.equal(await figure.locator(".mon.told").getAttribute("data-mon"), "1");
    await slider.focus();
    assert.equal(await figure.locator(".mon.told").count(), 0);
    await link("commit").press("Enter");
    assert.equal(await figure.getByRole("alert").textContent(), "data-play: this run has no Commit phase");
    assert.equal(new URL(page.page.url()).hash, "");
    page.assertNoComplaints();
  }));

test("the buttons and the scrubber control the run, and a link opens it in the full page", () =>
  withPage(MANUAL, async (page) => {
    const { button, link, slider, snapshot, stopped } = await open(page, FAILOVER);
    await button("Partition a b | c d e").click();
    assert.ok(await button("Partition a b | c d e").isDisabled());
    for (const phase of ["Probe", "Propose", "Vote", "Wait", "Victory", "Recover", "Quorum"]) {
      await slider.press("ArrowRight");
      assert.equal((await slider.getAttribute("aria-valuetext")).split(",")[0], phase);
    }
    await slider.press("Home");
    assert.equal((await snapshot()).at_ms, 10_000);
    await slider.press("End");
    const end = await snapshot();
    assert.equal(end.leader, 2);

    const [popup] = await Promise.all([page.page.waitForEvent("popup"), link("Open in monscope").click()]);
    await popup.waitForFunction(() => document.querySelector("mon-scope")?.cluster);
    assert.deepEqual(await popup.evaluate(() => document.querySelector("mon-scope").cluster.snapshot()), end);
    await popup.close();

    await button("Replay").click();
    await stopped();
    assert.deepEqual((await snapshot()).quorum, [0, 1, 2, 3, 4]);
    page.assertNoComplaints();
  }));

test("Open in monscope keeps a story's notes only until the reader acts", () =>
  withPage(MANUAL, async (page) => {
    const body = '<mon-figure scenario="leader-dies" actions="kill b"></mon-figure>';
    const { slider, link, button, stopped } = await open(page, body);
    const openInPage = async () => {
      const [popup] = await Promise.all([page.page.waitForEvent("popup"), link("Open in monscope").click()]);
      await popup.waitForFunction(() => document.querySelector("mon-scope")?.cluster);
      const { title, notes = [] } = await popup.evaluate(() => document.querySelector("mon-scope").cluster.scenario());
      await popup.close();
      return [title, notes.length > 0];
    };
    await slider.waitFor();
    assert.deepEqual(await openInPage(), ["The leader dies", true]);
    await button("Kill mon.b").click();
    await stopped();
    assert.deepEqual(await openInPage(), ["Test cluster", false]);
    page.assertNoComplaints();
  }));

for (const [options, height] of /** @type {const} */ ([[MANUAL, 420], [PHONE, 470]])) {
  test(`at ${options.viewport.width} px, a tap before the wasm takes effect, and nothing moves`, () =>
    withPage({ ...options, hasTouch: true }, async (page) => {
      const release = await hold(page, "**/*.wasm");
      const { figure, link, slider, caption, stopped } = await open(page, FAILOVER);
      const parts = [figure, link("commit"), page.page.locator("#after")];
      const boxes = () => Promise.all(parts.map((part) => part.boundingBox()));
      const before = await boxes();
      assert.equal(before[0].height, height);
      // This link skips the one that kills the leader.
      await link("votes").tap();
      release();
      await slider.waitFor();
      await stopped();
      assert.match(await caption(), /^mon\.b has a majority/);
      await link("mon.b").tap();
      assert.equal(await figure.locator(".mon.told").getAttribute("data-mon"), "1");
      assert.deepEqual(await boxes(), before);
      assert.deepEqual(await figure.getByRole("figure").boundingBox(), before[0]);
      page.assertNoComplaints();
    }));
}

test("without JavaScript, the links are ordinary links and the image is shown", () =>
  withPage({ javaScriptEnabled: false }, async (page) => {
    const image = '<img src="/docs/monscope/icon.svg" alt="Fallback" width="40">';
    const { link } = await open(page, `${LINKS}<mon-figure id="f" scenario="leader-dies">${image}</mon-figure>`);
    await link("Kill").press("Enter");
    await page.page.waitForURL(/#f$/);
    assert.ok(await page.page.getByRole("img", { name: "Fallback" }).isVisible());
  }));

test("autoplay rests on a note, loops between from and to, and requests no frames off screen", () =>
  withPage(MANUAL, async (page) => {
    const { figure, slider, caption, snapshot } = await open(
      page,
      `<mon-figure from="4s" to="8s" loop autoplay>monitors 3\nat 5s kill a\nnote 5s "<i>Gone</i>."</mon-figure>`,
    );
    await slider.waitFor();
    const now = async () => (await snapshot()).at_ms;
    await page.settle();
    await page.until(async () => (await caption()) === "Gone.", "the note is shown");
    await page.advance(500);
    assert.equal(await now(), 5_000);
    await page.until(async () => (await now()) === 8_000, "it has reached the end");
    await page.until(async () => (await now()) < 5_000, "it has started over");

    await figure.evaluate((element) => (element.style.marginTop = "300vh"));
    await page.settle();
    const hiddenAt = await now();
    await page.page.evaluate(() => {
      window.requested = 0;
      const request = requestAnimationFrame;
      window.requestAnimationFrame = (callback) => (window.requested++, request(callback));
    });
    await page.advance(3_000);
    assert.deepEqual([await now(), await page.page.evaluate(() => window.requested)], [hiddenAt, 0]);
  }));

test("autoplay leaves time to read an opening note, and `loop` walks through the steps", () =>
  withPage(MANUAL, async (page) => {
    const note = "Three monitors have formed a quorum, and the leader is about to receive two updates.";
    const { button, caption, link } = await open(
      page,
      `<a href="#f" data-do="commit 1">one</a> <a href="#f" data-do="commit 1">two</a>
      <mon-figure id="f" steps loop autoplay><pre>monitors 3\nnote 0s "${note}"</pre></mon-figure>`,
    );
    await button("Pause the run").waitFor();
    await page.advance(2_000);
    assert.equal(await caption(), note);
    for (const name of ["one", "two", "one"]) {
      await page.until(async () => (await link(name).getAttribute("aria-current")) === "step", `${name} is current`);
    }
  }));

test("both elements warn about a scenario that has lost its line breaks", () =>
  withPage({}, async (page) => {
    const warnings = [];
    page.page.on("console", (message) => /wrap the scenario in <pre>/.test(message.text()) && warnings.push(message));
    await open(
      page,
      `<script type="module" src="/docs/monscope/monscope-element.js"></script>
      <mon-figure>monitors 3 at 12s kill a</mon-figure><mon-scope>monitors 3 # crash at 12s kill a</mon-scope>`,
    );
    await until(() => warnings.length === 2, "both have warned");
  }));

test("a figure takes its font and scheme from the page, and has the CSS properties of mon-scope", () =>
  withPage({}, async (page) => {
    const { figure, slider, heard } = await open(page, FAILOVER);
    await slider.waitFor();
    const style = (locator, name) => locator.evaluate((element, key) => getComputedStyle(element)[key], name);
    const expectBackground = (color) =>
      until(async () => (await style(figure.getByRole("figure"), "backgroundColor")) === color, `it is ${color}`);
    await page.page.evaluate(() => Object.assign(document.body.style, { color: "#ddd", fontFamily: "monospace" }));
    await expectBackground("rgb(16, 20, 27)");
    assert.equal(await style(figure.locator(".mon text").first(), "fontFamily"), "monospace");
    await page.page.evaluate(() => (document.body.style.color = "oklch(0.3 0.03 260)"));
    await expectBackground("rgb(251, 250, 247)");
    await page.page.evaluate(() => (document.body.style.color = "oklch(0.9 0.03 260)"));
    await expectBackground("rgb(16, 20, 27)");
    await figure.evaluate((element) => element.setAttribute("theme", "light"));
    await expectBackground("rgb(251, 250, 247)");
    await figure.evaluate((element) => element.style.setProperty("--monscope-bg", "rgb(1, 2, 3)"));
    await expectBackground("rgb(1, 2, 3)");
    assert.equal((await heard("ready")).length, 1);
  }));

test("an error is shown in place with its line, and correcting it starts the figure", () =>
  withPage({}, async (page) => {
    const { figure, slider, heard } = await open(page, "<mon-figure>\n\n  monitors 3\n  at 5s kil a\n</mon-figure>");
    const expectAlert = (hasText) => figure.getByRole("alert").filter({ hasText }).waitFor();
    await expectAlert("line 2, column 7: `kil` is not an action");
    assert.equal(await figure.locator("li[aria-current]").textContent(), "at 5s kil a");
    const [{ line, column }] = await heard("error");
    assert.deepEqual([line, column], [2, 7]);
    await figure.evaluate((element) => (element.textContent = "monitors 3"));
    await slider.waitFor();
    for (const [name, value, message] of [
      ["actions", "kill <b>", "actions: "],
      ["scenario", "three-vs-four", "use <mon-scope>"],
      ["page", "data:text/html,", "page: expected an HTTP"],
      ["src", "missing.txt", "missing.txt: 404"],
    ]) {
      await figure.evaluate((element, pair) => element.setAttribute(...pair), [name, value]);
      await expectAlert(message);
      await figure.evaluate((element, key) => element.removeAttribute(key), name);
      await slider.waitFor();
    }
  }));

test("a figure follows `src`, `seed` and `from`, reports its events, and links to the page that `page` names", () =>
  withPage({}, async (page) => {
    const body = '<mon-figure src="/fixtures/three.txt" seed="7" from="9500ms" page="/app/"></mon-figure>';
    const { figure, link, slider, snapshot } = await open(page, body);
    await slider.waitFor();
    await page.frames();
    const { at_ms, monitors } = await snapshot();
    assert.deepEqual([at_ms, monitors.length], [9_500, 3]);
    assert.equal(await figure.evaluate(({ cluster }) => cluster.scenario().seed), 7);
    assert.equal(await link("Open in monscope").evaluate((anchor) => anchor["pathname"]), "/app/");

    const seen = await figure.evaluate(async (element) => {
      const next = (name) => new Promise((resolve) => element.addEventListener(name, resolve, { once: true }));
      const first = element.cluster;
      first.runUntil(20_000);
      const { detail } = await next("monscope-events");

      element.setAttribute("from", "7s");
      element.setAttribute("page", "");
      await next("monscope-ready");
      return { hasEvents: detail.events.length > 0, isNewCluster: element.cluster !== first };
    });
    assert.deepEqual(seen, { hasEvents: true, isNewCluster: true });
    await slider.waitFor();
    assert.equal((await snapshot()).at_ms, 7_000);
    assert.equal(await figure.getByRole("link").count(), 0);
    page.assertNoComplaints();
  }));

test("a link with a mistake is reported before it is clicked", () =>
  withPage({}, async (page) => {
    const { figure } = await open(page, `<a href="#f" data-play="votes">x</a>${FAILOVER}`);
    assert.match(await figure.getByRole("alert").textContent(), /^data-play: votes is not a phase; did you mean vote/);
  }));

test("both elements work on one page, and wait for the Chinese catalog", () =>
  withPage({}, async (page) => {
    const release = await hold(page, "**/words.zh.txt");
    const { heard } = await open(
      page,
      `<script type="module" src="/docs/monscope/monscope-element.js"></script>
      <mon-figure scenario="leader-dies"></mon-figure><mon-scope show="stage"></mon-scope>
      <div lang="zh-CN"><mon-figure scenario="leader-dies"></mon-figure><mon-scope show="stage"></mon-scope></div>`,
    );
    const hasCluster = () =>
      page.page.locator("mon-figure, mon-scope").evaluateAll(async (elements) => {
        const { Cluster } = await import("/docs/monscope/monscope.js");
        return elements.map((element) => element.cluster instanceof Cluster);
      });
    await until(async () => (await heard("ready")).length === 2, "the English elements are ready");
    assert.deepEqual(await hasCluster(), [true, true, false, false]);
    release();
    await until(async () => (await heard("ready")).length === 4, "all elements are ready");
    assert.deepEqual(await hasCluster(), [true, true, true, true]);
    await page.page.getByRole("button", { name: "重播" }).waitFor();
    page.assertNoComplaints();
  }));

test("without its catalog, a figure works in English", () =>
  withPage({}, async (page) => {
    await page.page.route("**/words.zh.txt", (route) => route.abort());
    const { button } = await open(page, '<mon-figure lang="zh" scenario="leader-dies"></mon-figure>');
    await button("Replay").waitFor();
  }));

test("the figure's wasm contains neither the application nor the translations", () =>
  withPage({}, async (page) => {
    const read = async (name) => (await page.page.request.get(`${page.origin}/docs/monscope/${name}_bg.wasm`)).body();
    const [figure, application] = await Promise.all(["monscope-figure-app", "monscope-page"].map(read));
    for (const text of ["Code to paste", "quorum_leader_name"]) {
      assert.deepEqual([application.includes(text), figure.includes(text)], [true, false], text);
    }
    assert.ok(!application.includes("重播") && !figure.includes("重播"));
  }));

test("Learn opens the article, whose figures share one download and accept all their links", () =>
  withPage({ reducedMotion: "reduce" }, async (page) => {
    await page.open("?mode=learn");
    const downloads = [];
    page.page.on("request", (request) => downloads.push(request.url().split("/").pop()));
    await page.region.locator(".learn").getByRole("link").first().click();
    await page.page.getByRole("heading", { level: 1, name: "How Ceph monitors elect a leader" }).waitFor();
    await page.page.waitForLoadState();
    const figures = await page.page.locator("mon-figure").all();
    assert.equal(figures.length, PRIMER_FIGURES.length);
    for (const figure of figures) {
      for (const link of await page.page.locator(`a[href="#${await figure.getAttribute("id")}"]`).all()) {
        await link.press("Enter");
        await figure.getByRole("slider").waitFor();
        assert.deepEqual(await figure.getByRole("alert").allTextContents(), [], await link.textContent());
      }
    }
    assert.deepEqual(downloads.filter((name) => /\.wasm$|^words\./.test(name)), ["monscope-figure-app_bg.wasm"]);
    page.assertNoComplaints();
  }));
