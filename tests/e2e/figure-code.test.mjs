// <mon-figure view="code">, which shows one monitor's decisions as pseudocode.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { SMOKE } from "./variants.mjs";

/** @typedef {import("./monscope-page.mjs").MonscopePage} Page */

const withPage = harness();
const AXE = createRequire(import.meta.url).resolve("axe-core/axe.min.js");
const SCENARIO = "monitors 3\nlatency 100ms";

/** @param {string} attributes */
const figureWith = (attributes) => `<mon-figure id="f" ${attributes}><pre>${SCENARIO}</pre></mon-figure>`;

/** Opens an article with a 700 px column. @param {Page} page @param {string} content */
async function open(page, content) {
  const body = `<!doctype html><html lang="en"><title>Figure</title><meta name="color-scheme" content="light dark">
    <script type="module" src="/docs/monscope/figure-blocks.js"></script>
    <main style="max-width: 700px">${content}</main>`;
  await page.page.route("**/figure.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.page.goto(`${page.origin}/figure.html`);
}

/** @param {Page} page */
const timeOf = (page) => page.page.evaluate(() => document.querySelector("mon-figure").cluster.snapshot().at_ms);
/** @param {Page} page @param {string} name */
const listing = (page, name) => page.page.getByRole("list", { name });
/** @param {Page} page @param {string} name */
const button = (page, name) => page.page.getByRole("button", { name, exact: true });

for (const width of [1366, 360]) {
  test(`loading and stepping move nothing, and the figure is accessible and prints (${width} px)`, () =>
    withPage({ viewport: { width, height: 1000 }, hasTouch: width < 400 }, async (page) => {
      await page.page.addInitScript({ path: AXE });
      const request = new Promise((resolve) => void page.page.route("**/monscope-figure-app_bg.wasm*", resolve));
      await open(page, figureWith('view="code" mon="b" function="defer" from="350ms" to="520ms" actions="kill a"'));
      const [route, host] = [await request, page.page.locator("mon-figure")];
      const reserved = await host.boundingBox();
      await route.continue();
      await listing(page, "Elector::defer").waitFor();
      assert.match(await host.locator(".mon.selected [aria-label]").getAttribute("aria-label"), /^mon\.b/);
      for (const colorScheme of ["dark", "light"]) {
        await page.page.emulateMedia({ colorScheme });
        await page.page.locator(`mon-figure[data-scheme=${colorScheme}]`).waitFor();
        await page.settle();
        assert.deepEqual(await host.evaluate(async (it) => (await axe.run(it)).violations), []);
      }

      const [previous, next] = [button(page, "Previous decision"), button(page, "Next decision")];
      const position = await next.boundingBox();
      for (const [control, message, time] of [[previous, "No earlier decision", 0], [next, "No later decision", 500]]) {
        for (let step = 0; step < 12 && !(await host.getByText(message).count()); step++) {
          await control.press("Enter");
          assert.deepEqual([await host.boundingBox(), await next.boundingBox()], [reserved, position]);
        }
        assert.equal(Math.round(await timeOf(page)), time);
      }

      await page.page.emulateMedia({ media: "print" });
      await listing(page, "Paxos::handle_collect").waitFor();
      assert.equal(await next.count(), 0);
      assert.ok(await host.getByRole("group", { name: "Code" }).evaluate((it) => it.scrollHeight === it.clientHeight));
      page.assertNoComplaints();
    }));
}

test("the listing of a fenced block follows steps, Play, the scrubber and actions", SMOKE, () =>
  withPage({ clock: "manual" }, async (page) => {
    const options = ":id: f\n:view: code\n:mon: b\n:function: victory\n:steps:\n:from: 5s\n:actions: kill b";
    await open(page, `<a href="#f" data-do="kill a" data-play="victory">Fail over</a>
      <pre><code class="language-mon-figure">${options}\n${SCENARIO}</code></pre>`);
    await page.ready();
    const victory = listing(page, "Elector::victory").locator(".reached").first();
    await page.page.getByRole("link", { name: "Fail over" }).click();
    await page.expectVisible(victory);
    await button(page, "Previous decision").click();
    await page.expectVisible(listing(page, "Elector::handle_ack"));
    await button(page, "Play").click();
    await page.expectVisible(victory);
    await page.page.getByRole("slider").press("Home");
    await button(page, "Next decision").click();
    await page.expectVisible(listing(page, "Paxos::lease_timeout"));
    await button(page, "Kill mon.b").click();
    await page.expectVisible(page.page.getByText("mon.b is down now."));
    page.assertNoComplaints();
  }));

test("a code figure reports what prevents it from starting", () =>
  withPage({}, async (page) => {
    await open(page, figureWith('view="code"'));
    await page.ready();

    const expectError = async (name, value, hasText) => {
      await page.page.locator("mon-figure").evaluate((host, pair) => host.setAttribute(...pair), [name, value]);
      await page.page.getByRole("alert").filter({ hasText }).waitFor();
    };
    await expectError("function", "deferr", "did you mean `defer`?");
    await expectError("mon", "z", "mon: `z` is not a monitor");
  }));

test("a long step pauses on its note, and stops on the named function within 20 seconds", () =>
  withPage({ clock: "manual" }, async (page) => {
    await open(page, `<a href="#f" data-do="kill a" data-play="10m">Fail over</a>
      <mon-figure id="f" steps from="10s" view="code" mon="c" function="defer">
      <pre>${SCENARIO}\nnote 15s "My words."</pre></mon-figure>`);
    await page.ready();
    await page.page.getByRole("link", { name: "Fail over" }).click();
    await page.advance(1_500, 100);
    assert.deepEqual([await timeOf(page), await page.page.getByRole("note").textContent()], [15_000, "My words."]);
    await page.advance(18_500, 100);
    assert.equal(await timeOf(page), 600_000);
    await page.expectVisible(listing(page, "Elector::defer"));
    assert.match(await page.page.getByRole("group", { name: "Code" }).innerText(), /propose 5\s+from mon\.b/);
    page.assertNoComplaints();
  }));

test("an untouched figure prints its step, and a figure that the reader has moved prints what it shows", () =>
  withPage({}, async (page) => {
    const figure = figureWith('steps from="10s" view="code" mon="b" function="victory"');
    await open(page, `<a href="#f" data-do="kill a">Fail over</a>${figure}`);
    const print = async () => {
      await button(page, "Play").waitFor();
      await page.settle();
      await page.page.emulateMedia({ media: "print" });
      await page.page.evaluate(() => dispatchEvent(new Event("beforeprint")));
      const text = await page.page.getByRole("figure").innerText();
      await page.page.evaluate(() => dispatchEvent(new Event("afterprint")));
      await page.page.emulateMedia({ media: "screen" });
      return text;
    };
    const untouched = await print();
    assert.match(untouched, /^2\d\.\d+\ss.*down.*mon\.b leads.*Elector::victory/s);
    assert.doesNotMatch(untouched, /mon\.a is leading/);
    assert.equal(await timeOf(page), 10_000);
    await page.page.getByRole("slider").press("End");
    const moved = await print();
    assert.match(moved, /^16\.000\ss.*mon\.a is leading/s);
    assert.match(moved, /Waiting for mon\.b.*Elector::victory/s);
    assert.doesNotMatch(moved, /mon\.b leads|mon\.b won/);
  }));

const WALK = `<p><a href="#f" data-do="kill a" data-play="defer on c">mon.c defers</a>, and
  <a href="#f" data-play="victory on b">mon.b declares victory</a>.</p>`;

/** @param {Page} page */
const selectedName = (page) => page.page.locator(".mon.selected [aria-label]").getAttribute("aria-label");
/** @param {Page} page */
const shownFunctions = (page) =>
  page.page.getByRole("group", { name: "Code" }).getByRole("list").evaluateAll((all) => all.map((it) => it.ariaLabel));

test("a link shows its function, then its call and its monitor, in any order", SMOKE, () =>
  withPage({ clock: "manual" }, async (page) => {
    await open(page, WALK + figureWith('steps view="code" from="10s"'));
    await page.ready();
    await page.expectVisible(page.page.getByText("Waiting for mon.c to call this function."));
    assert.deepEqual(await shownFunctions(page), ["Elector::defer(who)"]);

    const victory = { name: "mon.b declares victory", signature: "Elector::victory", mon: "mon.b", at: 24_900 };
    const defer = { name: "mon.c defers", signature: "Elector::defer(who)", mon: "mon.c", at: 20_000 };
    for (const { name, signature, mon, at } of [victory, defer, victory]) {
      await page.page.getByRole("link", { name }).click();
      await page.expectVisible(page.page.getByText(`Waiting for ${mon}`));
      assert.deepEqual(await shownFunctions(page), [signature]);
      await page.expectVisible(listing(page, signature).locator(".reached").first());
      assert.deepEqual([await shownFunctions(page), Math.round(await timeOf(page))], [[signature], at]);
      assert.ok((await selectedName(page)).startsWith(mon));
    }
    page.assertNoComplaints();
  }));

test("a figure with `function` never shows another function while it plays", () =>
  withPage({ clock: "manual" }, async (page) => {
    const figure = figureWith('steps view="code" from="10s" mon="b" function="victory"');
    await open(page, `<a href="#f" data-do="kill a">Fail over</a>${figure}`);
    await page.ready();
    await page.page.getByRole("link", { name: "Fail over" }).click();
    for (let second = 0; second < 20; second++) {
      assert.deepEqual(await shownFunctions(page), ["Elector::victory"]);
      await page.advance(1_000, 100);
    }
    await page.expectVisible(listing(page, "Elector::victory").locator(".reached").first());
  }));

test("in the cluster view, a link to a call highlights its monitor", () =>
  withPage({ clock: "manual" }, async (page) => {
    await open(page, WALK + figureWith('steps from="10s"'));
    await page.ready();
    await page.page.getByRole("link", { name: "mon.c defers" }).click();
    await page.advance(20_000, 100);
    assert.equal(Math.round(await timeOf(page)), 20_000);
    assert.match(await selectedName(page), /^mon\.c/);
    page.assertNoComplaints();
  }));

test("on a phone, the link and the code fit on one screen, and the variables are folded", () =>
  withPage({ clock: "manual", viewport: { width: 360, height: 640 }, hasTouch: true }, async (page) => {
    await open(page, WALK + figureWith('steps view="code" from="10s"'));
    await page.ready();
    const link = page.page.getByRole("link", { name: "mon.c defers" });
    await link.tap();
    await page.expectVisible(listing(page, "Elector::defer").locator(".reached").first());
    const [linkBox, figureBox, codeBox] = await Promise.all(
      [link, page.page.locator("mon-figure"), listing(page, "Elector::defer")].map((it) => it.boundingBox()),
    );
    const bottomOf = ({ y, height }) => y + height;
    assert.ok(linkBox.y >= 0 && bottomOf(codeBox) <= bottomOf(figureBox) && bottomOf(figureBox) <= 640);

    const variable = page.page.getByRole("term").filter({ hasText: "leader_acked" });
    assert.equal(await variable.count(), 0);
    await button(page, "Variables").tap();
    await page.expectVisible(variable);
  }));

test("a figure that opens at the instant of its first call does not wait for it", () =>
  withPage({ clock: "manual" }, async (page) => {
    const link = '<a href="#f" data-play="bootstrap on a">mon.a starts</a>';
    await open(page, link + figureWith('steps view="code" from="0s"'));
    await page.ready();
    await page.expectVisible(listing(page, "Monitor::bootstrap").locator(".reached").first());
    assert.equal(await page.page.getByText("Waiting for mon.a").count(), 0);
  }));
