// A link shows the very run and moment that somebody saw; what is to be pasted into other pages works there.
import assert from "node:assert/strict";
import { test } from "node:test";
import { MonscopePage } from "./monscope-page.mjs";
import { harness } from "./harness.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();

/** The link in the window `Share`, once the browser has compressed its document. */
async function share(page) {
  await page.share("Link");
  const field = page.region.getByRole("textbox", { name: "Link to this moment" });
  await page.until(async () => /\bs=eJ|scenario=/.test(await field.inputValue()), "the link is compressed");
  return field.inputValue();
}

/** What the page says of its run, word by word. */
async function told(page) {
  const verdict = await page.verdict.textContent();
  const buttons = await page.region.getByRole("group", { name: "The cluster" }).getByRole("button").all();
  const monitors = await Promise.all(buttons.map((button) => button.getAttribute("aria-label")));
  const log = await (await page.panel("Log")).innerText();
  return { verdict, monitors, clock: await page.region.locator(".clock").textContent(), log };
}

/** Opens a link as somebody else does. */
async function elsewhere(page, link, options = {}) {
  const other = await MonscopePage.create(page.page.context().browser(), page.origin, options);
  await other.page.goto(link);
  return other.ready();
}

test("a shared link shows the same picture, with all that was done", SMOKE, () =>
  withPage({}, async (page) => {
    await page.open("?scenario=leader-dies&t=19470&autoplay=0");
    await page.monitor("d").focus();
    await page.page.keyboard.press("k");
    await page.expectMonitor("d", "down");
    for (let i = 0; i < 4; i++) await page.page.keyboard.press(".");
    await page.button("Theme: system").click();
    await page.button("Theme: light").click();
    await page.panel("Log");

    const link = await share(page);
    assert.ok(link.startsWith(`${page.origin}/docs/monscope/#`) && link.length < 1400, link);
    await page.page.keyboard.press("Escape");
    const other = await elsewhere(page, link);
    assert.equal(await other.region.getByRole("tab", { name: "Log" }).getAttribute("aria-selected"), "true");
    assert.equal(await other.region.getAttribute("data-theme"), "dark");
    assert.deepEqual(await told(other), await told(page));
    assert.equal(await other.region.locator(".notice").count(), 0);
    other.assertNoComplaints();
    page.assertNoComplaints();

    // Cut off on its way, it shows what is left, and says so.
    const part = await elsewhere(page, link.slice(0, -40));
    await part.region.getByRole("alert").getByText("corrupt or incomplete").waitFor();
    await part.monitor("e").waitFor();
    await Promise.all([other.close(), part.close()]);
  }));

test("a link from a newer version says so, and opens", () =>
  withPage({}, async (page) => {
    const text = "title Later\nmonitors 3\nengine 99\nweather rain\n";
    await page.open(`?autoplay=0#s=${encodeURIComponent(text)}`);
    const alert = page.region.getByRole("alert");
    await alert.getByText("`weather` is not a keyword").waitFor();
    await alert.getByText("This run was saved by a newer version").waitFor();
    await page.monitor("c").waitFor();
  }));

test("the link is copied by keyboard, and the focus comes back", () =>
  withPage({ permissions: ["clipboard-read", "clipboard-write"] }, async (page) => {
    await page.open("?scenario=leader-dies&t=1000&autoplay=0");
    await page.button("Share").focus();
    const link = await share(page);
    const field = page.region.getByRole("textbox", { name: "Link to this moment" });
    assert.equal(await field.evaluate((input) => input.selectionEnd - input.selectionStart), link.length);
    await page.page.keyboard.press("Tab");
    await page.page.keyboard.press("Enter");
    await page.region.getByRole("status").filter({ hasText: "Copied." }).waitFor();
    assert.equal(await page.page.evaluate(() => navigator.clipboard.readText()), link);
    await page.page.keyboard.press("Escape");
    await page.button("Share").and(page.region.locator(":focus")).waitFor();
    page.assertNoComplaints();
  }));

/** Answers the requests below the URL `from` with the test server's files below `to`. */
const mirror = (page, from, to) =>
  page.page.context().route(`${from}**`, async (route) => {
    await route.fulfill({ response: await route.fetch({ url: route.request().url().replace(from, to) }) });
  });

/** Opens a page that contains `html`. */
async function paste(page, html) {
  const body = `<!doctype html><title>Theirs</title>${html}`;
  await page.page.route("**/pasted.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.page.goto(`${page.origin}/pasted.html`);
}

test("a snippet keeps its text in a page that declares no encoding", () =>
  withPage({}, async (page) => {
    await page.open(`#t=9000&autoplay=0&s=${encodeURIComponent('monitors 3\nnote 9s "naïve 选举"')}`);
    await page.share("Embed");
    const snippet = await page.region.getByRole("textbox", { name: "Code to paste" }).inputValue();
    await paste(page, snippet.replaceAll(/monscope-[\d.]+\//g, "/docs/monscope/"));
    await page.ready();
    await page.page.getByText("naïve 选举").filter({ visible: true }).first().waitFor();
  }));

test("served locally, a link has a warning, and snippets use the folder that a command writes", () =>
  withPage({}, async (page) => {
    await page.open(`#t=9000&autoplay=0&s=${encodeURIComponent('monitors 3\nnote 20s "a < b"')}`);
    await share(page);
    await page.region.getByRole("note").filter({ hasText: "works only on this computer" }).waitFor();
    await page.page.keyboard.press("Escape");
    await page.share("Embed");
    const snippets = {};
    for (const [choice, flags] of [
      ["Sphinx", "--figures --sphinx docs/_ext"],
      ["Markdown", "--figures ."],
      ["HTML", "--figures ."],
      ["Application", "."],
      ["iframe", "."],
    ]) {
      await page.button(choice).click();
      await page.region.getByText(`monscope embed ${flags}`, { exact: true }).waitFor();
      snippets[choice] = await page.region.getByRole("textbox", { name: "Code to paste" }).inputValue();
      assert.doesNotMatch(snippets[choice], /http:|&quot;/);
    }
    const [folder] = /monscope-[\d.]+\//.exec(snippets.HTML);
    await mirror(page, `${page.origin}/${folder}`, `${page.origin}/docs/monscope/`);
    await paste(page, snippets.HTML + snippets.Application + snippets.iframe);
    await page.page.getByRole("figure").getByRole("img", { name: /^mon\.a, .*leader/ }).waitFor();
    for (const frame of [page.page, page.page.frameLocator("iframe")]) {
      await frame.locator("mon-scope").scrollIntoViewIfNeeded();
      await frame.getByRole("heading", { level: 1 }).filter({ hasText: "mon.a leads" }).waitFor();
    }
    page.assertNoComplaints();
  }));

test("an answer in the preview of a snippet is not reported to the page around it", () =>
  withPage({ reducedMotion: "reduce" }, async (page) => {
    const server = page.origin;
    page.origin = "http://docs.test";
    await mirror(page, `${page.origin}/`, `${server}/`);
    const lesson = 'monitors 3\nask 5s "Who leads?" first* second\nnote 6s "The first one."\n';
    await page.open(`?autoplay=0#s=${encodeURIComponent(lesson)}`);
    await page.page.evaluate(() => {
      window.answers = 0;
      document.addEventListener("monscope-answer", () => (window.answers += 1));
    });
    await page.share("Embed");
    const answerIn = async (story) => {
      await story.getByRole("button", { name: "Continue" }).click();
      await story.getByRole("listitem").getByRole("button", { name: "first" }).click();
      await story.getByText("The first one.").first().waitFor();
    };
    await answerIn(page.region.getByRole("group", { name: "Preview" }).getByRole("region", { name: "Story" }));
    assert.equal(await page.page.evaluate(() => window.answers), 0);

    await page.button("Close").click();
    await answerIn(page.region.getByRole("region", { name: "Story" }));
    await page.page.waitForFunction(() => window.answers === 1);
    page.assertNoComplaints();
  }));

test("on a public site, a snippet has a preview, and works in another page", SMOKE, () =>
  withPage({}, async (page) => {
    const server = page.origin;
    page.origin = "http://docs.test";
    await mirror(page, `${page.origin}/`, `${server}/`);
    await page.open("?scenario=leader-dies&t=9000&autoplay=0");
    await page.page.evaluate(() => document.addEventListener("monscope-ready", () => (document.title = "two")));
    await page.share("Embed");
    const lines = page.region.getByRole("textbox", { name: "Code to paste" });
    const preview = page.region.getByRole("group", { name: "Preview" });
    const figure = await lines.inputValue();
    assert.match(figure, /^<link rel="preload" .*\n<script .*\n<mon-figure scenario="leader-dies" from="9s" steps>\n/);
    const leader = { name: /^mon\.a, .*leader/ };
    await preview.getByRole("figure").getByRole("img", leader).waitFor();
    await page.button("Application").click();
    const html = await lines.inputValue();
    const folder = `${page.origin}/docs/monscope`;
    const expected = [
      `<link rel="preload" as="fetch" crossorigin href="${folder}/monscope-page_bg.wasm">`,
      `<script type="module" blocking="render" src="${folder}/monscope-element.js"></script>`,
      '<mon-scope scenario="leader-dies" t="9000" show="stage,transport" notes="wait">',
      `  <img src="${folder}/stills/leader-dies.svg" alt="The leader dies" width="100%" loading="lazy">`,
      "</mon-scope>",
      "",
    ];
    assert.equal(html, expected.join("\n"));
    await preview.getByRole("heading", { level: 1 }).filter({ hasText: "mon.a leads" }).waitFor();
    assert.equal(await page.page.title(), "The leader dies · monscope", "nobody around hears of the preview");
    await page.button("Sphinx").click();
    const options = ["   :t: 9000", "   :show: stage,transport", "   :notes: wait"];
    assert.equal(await lines.inputValue(), [".. monscope:: leader-dies", ...options, ""].join("\n"));
    await page.button("iframe").click();
    const frame = await lines.inputValue();
    await page.page.keyboard.press("Escape");
    page.assertNoComplaints();

    const headline = (scope) => scope.getByRole("heading", { level: 1 }).filter({ hasText: "mon.a leads" });
    for (const [pasted, find] of [
      [figure, (other) => other.page.getByRole("img", leader)],
      [html, (other) => headline(other.page.locator("mon-scope"))],
      [frame, (other) => headline(other.page.frameLocator("iframe").locator("mon-scope"))],
    ]) {
      const other = await MonscopePage.create(page.page.context().browser(), page.origin);
      await mirror(other, `${page.origin}/`, `${server}/`);
      await paste(other, pasted);
      await find(other).waitFor();
      other.assertNoComplaints();
      await other.close();
    }
  }));

test("a figure of a finished election starts before that election", () =>
  withPage({}, async (page) => {
    await page.open("?scenario=leader-dies&t=30000&autoplay=0");
    await page.share("Embed");
    await page.region.getByRole("figure").getByRole("img", { name: /^mon\.a, .*leader/ }).waitFor();
    assert.doesNotMatch(await page.region.getByRole("textbox", { name: "Code to paste" }).inputValue(), /from=/);
  }));

test("a phone has the same Share menu", () =>
  withPage({ viewport: { width: 360, height: 740 }, hasTouch: true }, async (page) => {
    await page.open("?scenario=leader-dies&t=1000&autoplay=0");
    await page.button("Share").tap();
    await page.region.getByRole("menuitem", { name: "Link" }).tap();
    await page.region.getByRole("textbox", { name: "Link to this moment" }).waitFor();
    assert.equal(await page.overhang(), 0);
  }));

test("where only parts are shown, a link leads to the whole page at that moment", () =>
  withPage({}, async (page) => {
    await page.open("?embed=1&show=stage,transport&scenario=leader-dies&t=25000&autoplay=0");
    const opened = page.page.waitForEvent("popup");
    await page.region.getByRole("link", { name: "Open this moment in a new window" }).click();
    const whole = await opened;
    await whole.getByRole("heading", { level: 1 }).filter({ hasText: "mon.b leads" }).waitFor();
    await whole.getByRole("status", { name: "Virtual time" }).filter({ hasText: "25.000 s" }).waitFor();
    await whole.getByRole("tab", { name: "Log" }).waitFor();
    page.assertNoComplaints();
  }));

for (const [content, search] of Object.entries({
  "a run": "#s=monitors%203&t=9s&autoplay=0",
  "a run with a panel": "#s=monitors%203&t=9s&autoplay=0&show=stage,log",
  "a story": "?scenario=leader-dies&notes=wait",
  "a lesson": "?src=course/03-the-leader-dies/lesson.en.txt",
  "a comparison": "?scenario=classic-vs-connectivity&notes=wait",
})) {
  test(`the iframe snippet of ${content} has the height that its page needs on a phone`, () =>
    withPage({}, async (page) => {
      await page.open(search);
      await page.share("Embed");
      await page.button("iframe").click();
      const snippet = await page.region.getByRole("textbox", { name: "Code to paste" }).inputValue();
      await page.page.setViewportSize({ width: 360, height: 740 });
      await paste(page, snippet.replace(/monscope-[\d.]+\//, "/docs/monscope/"));
      const frame = page.page.frameLocator("iframe");
      await frame.getByRole("button", { name: /^mon\.a,/ }).first().waitFor();
      const height = Number(await page.page.locator("iframe").getAttribute("height"));
      assert.equal(height, await frame.locator(".room").evaluate((room) => room.clientHeight));
    }));
}
