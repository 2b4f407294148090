// <mon-figure view="sequence"> and the links that control it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();

const body = `<!doctype html><html lang="en"><title>Figure</title>
  <script type="module" src="/docs/monscope/monscope-figure.js"></script>
  <p><a href="#f" data-do="kill a">Kill</a> <a href="#f" data-mon="b">mon.b</a> <a href="#f" data-mon="d">mon.d</a></p>
  <mon-figure id="f" from="10s" view="sequence"><pre>monitors 5</pre></mon-figure>`;

test("the sequence view highlights a link's monitor, and follows actions and a replay", SMOKE, () =>
  withPage({ clock: "manual", hasTouch: true }, async (page) => {
    await page.page.route("**/figure.html", (route) => route.fulfill({ contentType: "text/html", body }));
    await page.page.goto(`${page.origin}/figure.html`);
    await page.ready();
    const figure = page.page.getByRole("figure");
    const link = (name) => page.page.getByRole("link", { name });
    const highlight = figure.locator(".sequence-highlight svg > *").first();
    const centerOf = (locator) => locator.boundingBox().then(({ x, width }) => x + width / 2);
    for (const [name, gesture] of [["mon.b", "hover"], ["mon.d", "focus"], ["mon.b", "tap"]]) {
      await link(name)[gesture]();
      const heading = figure.locator(".sequence-header").getByText(name);
      assert.ok(Math.abs((await centerOf(highlight)) - (await centerOf(heading))) < 2, gesture);
    }

    await link("Kill").click();
    await highlight.waitFor({ state: "detached" });
    const currentRow = (name) => figure.getByRole("button", { name }).and(figure.locator("[aria-current]"));
    await page.expectVisible(currentRow("lease timeout fires"));
    const acks = await figure.getByRole("button", { name: /to mon\.b; \d of 5 votes/ }).all();
    const names = await Promise.all(acks.map((ack) => ack.getAttribute("aria-label")));
    assert.deepEqual(names.map((name) => /(\d) of 5/.exec(name)[1]), ["2", "3", "4"]);
    await figure.getByRole("button", { name: "Replay" }).click();
    await page.expectVisible(currentRow("quorum a b c d e"));
    page.assertNoComplaints();
  }));

test("a link that plays the probes or the recovery opens that row", () =>
  withPage({ clock: "manual" }, async (page) => {
    const links = `<a href="#f" data-do="kill a" data-play="probe">Probe</a>
      <a href="#f" data-play="defer on c">Defer</a> <a href="#f" data-play="recover">Recover</a>`;
    const article = body.replace(/<p>.*<\/p>/, links).replace('id="f"', 'id="f" steps');
    await page.page.route("**/figure.html", (route) => route.fulfill({ contentType: "text/html", body: article }));
    await page.page.goto(`${page.origin}/figure.html`);
    await page.ready();
    const figure = page.page.getByRole("figure");
    const openRows = figure.getByRole("button", { expanded: true });

    for (const [name, expected] of Object.entries({ Probe: /probe/i, Defer: /^$/, Recover: /collect/ })) {
      await page.page.getByRole("link", { name }).click();
      await page.advance(20_000, 100);
      const labels = await openRows.evaluateAll((rows) => rows.map((row) => row.ariaLabel));
      assert.match(labels.join(), expected);
      assert.equal(await figure.locator(".sequence-highlight").count() > 0, name === "Defer");
    }
    page.assertNoComplaints();
  }));

test("a call that accepts the victory highlights that row, and an opened row is in view", () =>
  withPage({ clock: "manual" }, async (page) => {
    const links = `<a href="#f" data-do="kill a" data-play="handle_victory on e">Accept</a>
      <a href="#f" data-play="recover">Recover</a>`;
    const article = body.replace(/<p>.*<\/p>/, links).replace('id="f"', 'id="f" steps');
    await page.page.route("**/figure.html", (route) => route.fulfill({ contentType: "text/html", body: article }));
    await page.page.goto(`${page.origin}/figure.html`);
    await page.ready();
    const figure = page.page.getByRole("figure");

    await page.page.getByRole("link", { name: "Accept" }).click();
    await page.advance(20_000, 100);
    assert.match(await figure.locator("rect[aria-current]").getAttribute("aria-label"), /victory/);
    assert.match(await figure.getByRole("note").textContent(), /mon\.e/);
    assert.match(await figure.getByRole("slider").getAttribute("aria-valuetext"), /Victory/);

    await page.page.getByRole("link", { name: "Recover" }).click();
    await page.advance(5_000, 100);
    const message = await figure.getByRole("button", { name: /last/ }).last().boundingBox();
    const diagram = await figure.locator(".sequence").boundingBox();
    assert.ok(message.y + message.height <= diagram.y + diagram.height);
  }));
