// A reader who lets the browser translate the page. translator.mjs reports stale text as a complaint.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { LESSON, ROOT, download, openFile, writeDraft } from "./disk.mjs";
import { harness } from "./harness.mjs";
import { STATES, bringInto } from "./states.mjs";
import { RULES, auditTranslation, startTranslator } from "./translator.mjs";
import { SMOKE, sample } from "./variants.mjs";

const withPage = harness();
const CALM = /** @type {const} */ ({ reducedMotion: "reduce" });
const README_FIGURE = /```html\n([^`]*)```/.exec(readFileSync(`${ROOT}README.md`, "utf8"))[1];

/** Waits for a text. The pattern is in capitals, so it matches only the translation. */
const expectText = (page, pattern, scope = page.region) =>
  page.expectVisible(scope.getByText(pattern).filter({ visible: true }).first());

/** Defines a test for each translator's rule. The sample has Firefox's, which a change to the markup can break. */
function testEachRule(name, run) {
  const rules = sample(RULES, RULES.length, RULES.indexOf("Firefox"));
  for (const rule of rules) test(`${name} (${rule})`, (t) => run(rule, t));
}

/** Checks that exactly the translatable texts are translated, and returns their number. */
async function expectExactTranslation(page) {
  const { translated, ...mistakes } = await auditTranslation(page.page);
  assert.deepEqual(mistakes, { missed: [], unprotected: [] });
  return translated.length;
}

testEachRule("the README's figure plays its links, and its caption is translated", (rule) =>
  withPage({ clock: "manual" }, async (page) => {
    const body = `<!doctype html>${README_FIGURE}`;
    await page.page.route("**/readme.html", (route) => route.fulfill({ body, contentType: "text/html" }));
    await startTranslator(page.page, rule);
    await page.page.goto(`${page.origin}/examples/readme.html`);
    await page.ready();
    const caption = page.page.locator("mon-figure").getByRole("note");
    await expectText(page, /MON\.A IS LEADING/, caption);
    await page.page.getByRole("link", { name: "KILL THE LEADER" }).click();
    await expectText(page, /MON\.B LEADS/, caption);
    await page.page.getByRole("link", { name: "BRING MON.A BACK" }).click();
    await expectText(page, /MON\.A LEADS/, caption);
    await expectExactTranslation(page);
    page.assertNoComplaints();
  }));

test("a scenario inside an element is not translated", SMOKE, () =>
  withPage({}, async (page) => {
    await page.openFixture("host.html");
    await page.page.evaluate(() => {
      document.body.insertAdjacentHTML("afterbegin", "<mon-scope id='own'>monitors oak pine</mon-scope>");
    });
    await page.ready();
    await startTranslator(page.page, "Chrome");
    const element = page.page.locator("#own");
    assert.equal(await element.textContent(), "monitors oak pine");
    await element.evaluate((host) => (host.textContent = "monitors oak pine yew"));
    await element.getByRole("button", { name: /^mon\.yew/ }).waitFor();
    page.assertNoComplaints();
  }));

testEachRule("a scenario in a <pre> is not translated", (rule) =>
  withPage({}, async (page) => {
    await page.openFixture("host.html");
    await page.page.evaluate(() => (document.body.innerHTML = "<mon-scope><pre>monitors oak pine</pre></mon-scope>"));
    await page.ready();
    await startTranslator(page.page, rule);
    const element = page.page.locator("mon-scope");
    assert.equal(await element.textContent(), "monitors oak pine");
    await element.evaluate((host) => (host.innerHTML = "<pre>monitors oak pine yew</pre>"));
    await element.getByRole("button", { name: /^mon\.yew/ }).waitFor();
    assert.equal(await element.textContent(), "monitors oak pine yew");
    page.assertNoComplaints();
  }));

testEachRule("the first experiment has translated, current steps in Why", (rule) =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open();
    await startTranslator(page.page, rule);
    await expectText(page, /THESE FIVE/);
    await (await page.tool("Kill")).click();
    await page.monitor("a").click();
    const why = page.region.getByRole("tabpanel", { name: "Why" });
    await expectText(page, /RECEIVED NO LEASE/, why.getByRole("list"));
    await expectText(page, /MON\.B LEADS/, why);
    await page.expectVerdict("mon.b leads");
    await expectExactTranslation(page);
    page.assertNoComplaints();
  }));

testEachRule("an exported lesson has translated notes, questions, answers and feedback to its end", (rule) =>
  withPage(CALM, async (page) => {
    await page.open("?autoplay=0");
    await writeDraft(page, LESSON);
    const { url } = await download(page);
    await startTranslator(page.page, rule);
    await openFile(page, url);
    await expectText(page, /ITS HOST IS OVERLOADED/);
    await page.button("Continue").click();
    await expectText(page, /WHICH MONITOR WILL BECOME THE LEADER/);
    await expectText(page, /^2 of \d$/);
    await page.button(/^MON\.C$/).click();
    await expectText(page, /THE LOWEST RANK WINS/);
    await page.button("Continue").click();
    await page.button(/YES$/).click();
    await expectText(page, /HAVE FORMED A/);
    await page.button("Continue").click();
    await expectText(page, /COUNTS AS A FAILED ONE/);
    await expectText(page, /CORRECT ON THE FIRST TRY/);
    await expectExactTranslation(page);
    page.assertNoComplaints();
  }));

testEachRule("a translated term still has its definition, and Practice goes on", (rule) =>
  withPage(CALM, async (page) => {
    await page.open("#scenario=leader-dies&notes=wait");
    await startTranslator(page.page, rule);
    await page.button(/^(LEADER|QUORUM|PEONS?)$/).first().hover();
    await expectText(page, /[A-Z]{4} [A-Z]/, page.region.getByRole("tooltip"));
    await page.button("Continue").click();

    await page.page.goto("about:blank");
    await page.open("#practice=1");
    for (let count = 0; count < 3; count++) {
      await page.region.getByRole("heading", { name: /[A-Z]{3} [A-Z]{2}/, level: 1 }).waitFor();
      await page.region.getByRole("listitem").getByRole("button", { name: /^[^a-z]+$/ }).first().click();
      await page.button("Continue").click();
    }
    await expectExactTranslation(page);
    page.assertNoComplaints();
  }));

testEachRule("every view has exactly its translatable texts translated, also as its run goes on", (rule, t) =>
  withPage(CALM, async (page) => {
    await startTranslator(page.page, rule, { keepsText: true });
    let translatedCount = 0;
    for (const state of STATES) {
      await t.test(state.name, async () => {
        await bringInto(page, state);
        translatedCount += await expectExactTranslation(page);
        await page.seek((await page.now()) + 6000);
        await page.frames(2);
        await expectExactTranslation(page);
        page.assertNoComplaints();
      });
    }
    assert.ok(translatedCount > 20, `only ${translatedCount} texts were translated`);
  }));

test("a new element is protected from Firefox, and so is an ancestor of a note that gets text of its own", () =>
  withPage(CALM, async (page) => {
    await page.open("#scenario=leader-dies&notes=wait");
    await startTranslator(page.page, "Firefox");
    const note = page.page.locator(".story .translate").first();
    await note.evaluate((span) => span.insertAdjacentHTML("beforebegin", "<b>new element</b>"));
    await note.evaluate((span) => span.before("new text"));
    assert.deepEqual((await auditTranslation(page.page)).unprotected, []);
  }));
