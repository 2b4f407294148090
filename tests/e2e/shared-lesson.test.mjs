// A teacher's lesson on its way to a student and back: in every kind of copy, and wherever the file is put.
import assert from "node:assert/strict";
import { test } from "node:test";
import { download, openFile, writeDraft } from "./disk.mjs";
import { harness } from "./harness.mjs";
import { textBox } from "./states/editor.mjs";
import { scenarioOf } from "./states/experiments.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const CALM = /** @type {const} */ ({ reducedMotion: "reduce" });
const PHONE = { ...CALM, viewport: { width: 360, height: 640 } };
const LESSON = `title Trees
monitors oak pine yew
note 8s "Three monitors are running."
ask 9s "Which one shall we stop?" oak* yew
because yew "A secret explanation."
on oak at 10s kill oak
on yew at 10s kill yew
note 12s "One monitor is down."
`;
const FIRST_NOTE = "Three monitors are running.";

const shown = (scope, text) => scope.getByText(text).filter({ visible: true }).first();

/** Plays the lesson from its first step. `scope` is a page or a frame. */
async function expectAnswerPlays(scope, name) {
  await shown(scope, FIRST_NOTE).waitFor();
  await scope.getByRole("button", { name: "Continue" }).click();
  await scope.getByRole("listitem").getByRole("button", { name: `mon.${name}` }).click();
  await shown(scope, "One monitor is down.").waitFor();
  const down = scope.getByRole("button", { name: /^mon\.\w+, .*down/ });
  assert.match(await down.getAttribute("aria-label"), new RegExp(`^mon\\.${name}`));
}

/** Responds with `body` to requests for `name` that `isAllowed` accepts. */
const host = (page, name, body, { headers = {}, isAllowed = (url) => Boolean(url) } = {}) =>
  page.page.route(
    ({ pathname }) => pathname === `/${name}`,
    (route) => {
      const status = isAllowed(route.request().url()) ? 200 : 403;
      return route.fulfill({ status, headers, contentType: "text/html", body: status === 200 ? body : "Forbidden" });
    },
  );

async function copyField(page, item, name) {
  await page.share(item);
  const value = await page.region.getByRole("textbox", { name }).inputValue();
  await page.page.keyboard.press("Escape");
  return value;
}

let exported;

/** The lesson, saved once with the editor's main button. */
async function lessonFile() {
  if (exported) return exported;
  await withPage({}, async (page) => {
    await page.open("?autoplay=0");
    await writeDraft(page, LESSON);
    exported = await download(page, () => page.button("Web page").click());
    await shown(page.region, "Saved trees.html.").waitFor();
  });
  return exported;
}

test("after a trial in the preview, and a reload, each kind of copy plays both answers", () =>
  withPage(CALM, async (page) => {
    await page.open("?autoplay=0");
    await writeDraft(page, LESSON);
    await page.button("Try as a learner").click();
    await expectAnswerPlays(page.page, "yew");
    await page.button("Explore from here").click();
    await (await page.tool("Kill")).click();
    await page.monitor("pine").click();
    await page.button("Overlays").click();
    await page.region.getByRole("menuitemcheckbox").first().click();
    await page.page.keyboard.press("Escape");
    assert.equal((await download(page, () => page.export(/^Scenario/))).text, LESSON);
    await page.page.reload();
    await page.button("Return to the story").waitFor();

    const link = await copyField(page, "Link", "Link to this moment");
    const snippet = await copyField(page, "Embed", "Code to paste");
    const [text, file] = [await download(page, () => page.export(/^Scenario/)), await download(page)];
    await shown(page.region, "The actions that you tried in the preview are left out.").waitFor();
    assert.equal(text.text, LESSON);
    await page.button("Return to the story").click();
    await page.button("Back to editor").click();
    assert.equal(await textBox(page).inputValue(), LESSON);
    await host(page, "embed.html", `<!doctype html>${snippet.replaceAll(/monscope-[\d.]+\//g, "docs/monscope/")}`);
    for (const url of [link, `${page.origin}/embed.html`, file.url]) {
      for (const name of ["oak", "yew"]) {
        await page.page.goto("about:blank");
        await page.page.goto(url);
        await expectAnswerPlays(page.page, name);
      }
    }
  }));

test("a link to a built-in lesson has the actions of its answers, and a language switch keeps them", () =>
  withPage(CALM, async (page) => {
    await page.open("#src=course/02-count-the-seats/lesson.en.txt");
    await page.page.goto(await copyField(page, "Link", "Link to this moment"));
    await page.button("中文").click();
    await page.page.getByRole("button", { name: "English" }).click();
    const { text } = await download(page, () => page.export(/^Scenario/));
    assert.equal(text.match(/^on /gm).length, 6);
  }));

test("a language switch in a frame keeps the learner's answer", () =>
  withPage(CALM, async (page) => {
    const url = `docs/monscope/#s=${encodeURIComponent(LESSON)}`;
    await host(page, "frame.html", `<iframe src="${url}" width="1200" height="700"></iframe>`);
    await page.page.goto(`${page.origin}/frame.html`);
    const frame = page.page.frameLocator("iframe");
    await expectAnswerPlays(frame, "yew");
    await frame.getByRole("button", { name: "中文" }).click();
    await frame.getByRole("button", { name: "English" }).click();
    await frame.getByRole("button", { name: /^mon\.yew, .*down/ }).waitFor();
  }));

test("an experiment is saved without the story's notes and title, and an earlier link ends the note", () =>
  withPage(CALM, async (page) => {
    await page.open("?scenario=leader-dies&notes=wait&t=20000");
    await (await page.tool("Kill")).click();
    await page.monitor("b").click();
    await page.seek(25_000);
    const run = await scenarioOf(page);
    const file = await download(page);
    await shown(page.region, "left out, because your actions have changed the run").waitFor();
    assert.equal(file.name, "test-cluster.html");
    await page.open(`#t=25000&autoplay=0&s=${encodeURIComponent(JSON.stringify(run))}`);
    await page.expectMonitor("b", "down");
    assert.equal(await page.region.locator("p.note").innerText(), "");
  }));

test("a host's token stays in the address bar, and out of everything else", SMOKE, () =>
  withPage(CALM, async (page) => {
    const query = "?download=1&sped=2&theme=dark&sig=s3cret%zz";
    await host(page, "lesson.html", (await lessonFile()).text, { isAllowed: (url) => url.endsWith(query) });
    await page.page.goto(`${page.origin}/lesson.html${query}`);
    await expectAnswerPlays(page.page, "yew");
    await page.button("中文").click();
    await page.page.getByRole("button", { name: "English" }).click();
    await page.mode("Sandbox").click();
    await (await page.tool("Kill")).click();
    await page.monitor("a").click();
    await page.page.reload();
    await page.expectMonitor("a", "down");
    const link = await copyField(page, "Link", "Link to this moment");
    await page.region.getByRole("link", { name: "monscope", exact: true }).click();
    await shown(page.page, FIRST_NOTE).waitFor();
    const traces = await page.page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state]));
    const links = await page.page.locator("a").evaluateAll((all) => all.map((it) => it.getAttribute("href")));
    assert.ok(![link, traces, ...links, (await download(page)).text].join().includes("s3cret"));
    assert.equal(new URL(page.page.url()).search, query);
    assert.equal(await page.region.locator(".notice.bad").count(), 0);
    page.assertNoComplaints();
  }));

test("a host's parameter may have the name of an option, and a valid option still applies", () =>
  withPage(CALM, async (page) => {
    const query = "?src=newsletter&t=1798964163&mode=view&s=20&mon=may&lang=fr&show=all&theme=dark";
    await host(page, "lesson.html", (await lessonFile()).text, { isAllowed: (url) => url.endsWith(query) });
    await page.page.goto(`${page.origin}/lesson.html${query}`);
    await shown(page.page, FIRST_NOTE).waitFor();
    assert.equal(await page.region.locator(".notice.bad").count(), 0);
    assert.equal(await page.region.getAttribute("data-theme"), "dark");
    await expectAnswerPlays(page.page, "yew");
    await page.page.reload();
    await shown(page.page, "One monitor is down.").waitFor();
    assert.equal(new URL(page.page.url()).search, query);

    await openFile(page, `${(await lessonFile()).url}?src=course/01-who-leads/lesson.zh.txt&lang=zh`);
    await page.page.getByRole("button", { name: "继续", exact: true }).waitFor();
    page.assertNoComplaints();
  }));

test("Learn lists the file's own lesson first, and its last step has the score, on a phone and in frames", () =>
  withPage(PHONE, async (page) => {
    const { text, url } = await lessonFile();
    const frame = (attributes) => `<body style="margin: 0"><iframe ${attributes} width="356" height="630"></iframe>`;
    await host(page, "lesson.html", text);
    await host(page, "moodle.html", frame('sandbox="allow-scripts" src="lesson.html?embed=1&forcedownload=0"'));
    await host(page, "srcdoc.html", frame(`srcdoc="${text.replaceAll("&", "&amp;").replaceAll('"', "&quot;")}"`));
    for (const name of ["moodle.html", "srcdoc.html", undefined]) {
      await page.page.goto(name ? `${page.origin}/${name}` : url);
      const scope = name ? page.page.frameLocator("iframe") : page.page;
      await expectAnswerPlays(scope, "oak");
      await shown(scope, "1 of 1 correct on the first try").waitFor();
      await scope.getByRole("button", { name: /^All (lessons|topics)$/ }).first().click();
      const first = scope.getByRole("region", { name: "Learn" }).getByRole("link").first();
      assert.match(await first.innerText(), /^Trees\s+Lesson\s*1 of 1 correct/);
      await first.click();
      await expectAnswerPlays(scope, "yew");
    }
    await page.page.evaluate(() => dispatchEvent(new Event("beforeprint")));
    assert.match(await page.region.locator(".sheet").textContent(), /1 of 1 correct on the first try/);
  }));

test("the logo opens a file's own run, Practice or story in place", () =>
  withPage(CALM, async (page) => {
    const snapshot = () => page.page.evaluate(() => document.querySelector("mon-scope").cluster.snapshot());
    const starts = ["scenario=no-majority&seed=4&t=30000&autoplay=0", "practice=1&seed=7", "scenario=sync&notes=wait"];
    const files = [];
    for (const start of starts) {
      await page.open(`?${start}`);
      files.push(await download(page));
    }
    for (const { url } of files) {
      await openFile(page, url);
      const [title, first] = [await page.page.title(), await snapshot()];
      await page.mode("Troubleshoot").click();
      await page.region.getByRole("link", { name: "monscope", exact: true }).click();
      await page.until(async () => (await page.page.title()) === title, "the file's own run opens");
      assert.deepEqual(await snapshot(), first);
    }
  }));

test("a file that cannot start keeps its title and advice, and never shows the answers", async () => {
  const { text } = await lessonFile();
  const policy = { "content-security-policy": "script-src 'self' 'unsafe-inline' 'unsafe-eval'" };
  const withoutRawFormat = "DecompressionStream = function () { throw new TypeError('Unsupported format'); }";
  for (const { headers = {}, script = "", error } of [
    { headers: policy, error: "content security policy blocks its scripts. Save the file" },
    { script: "delete window.WebAssembly", error: "monscope needs WebAssembly" },
    { script: withoutRawFormat, error: "Chrome 105, Firefox 113" },
  ]) {
    await withPage(PHONE, async (page) => {
      await page.page.addInitScript(script);
      await host(page, "lesson.html", text, { headers });
      await page.page.goto(`${page.origin}/lesson.html`);
      await page.page.getByRole("alert").getByText(error).waitFor();
      await page.page.getByRole("heading", { name: "Trees" }).waitFor();
      await shown(page.page, "save it on your computer").waitFor();
      assert.equal(await page.page.getByText(/secret explanation|blob:/).filter({ visible: true }).count(), 0);
    });
  }
});

test("the file shows its title until its last script has run, in a viewer that runs them one by one", () =>
  withPage(CALM, async (page) => {
    const { text } = await lessonFile();
    await host(page, "viewer.html", text.replaceAll(/^ *<script>/gm, '<script type="text/deferred">'));
    await page.page.goto(`${page.origin}/viewer.html`);
    for (const script of await page.page.locator("script[type='text/deferred']").elementHandles()) {
      await page.page.getByRole("heading", { name: "Trees" }).waitFor();
      assert.equal(await page.page.getByRole("alert").count(), 0);
      await script.evaluate(({ textContent }) => {
        document.body.append(Object.assign(document.createElement("script"), { textContent }));
      });
    }
    await expectAnswerPlays(page.page, "oak");
    assert.equal(await page.page.getByText("save it on your computer").count(), 0);
  }));

test("a dropped web page gives its lesson, and runs none of its scripts", SMOKE, () =>
  withPage(CALM, async (page) => {
    const { text } = await lessonFile();
    await page.open("?autoplay=0");
    await page.drop(text.replace('data-version="1"', 'data-version="2"'), "later.html");
    await page.region.getByRole("alert").getByText("exported by a later version").waitFor();
    await page.drop(text, "trees.html");
    await expectAnswerPlays(page.page, "yew");
    assert.equal(await page.page.evaluate(() => "monscopeOffline" in window), false);
    page.assertNoComplaints();
  }));

test("another element with the id of an export's scenario does not affect a figure", () =>
  withPage({}, async (page) => {
    const scripts = ['type="module" src="docs/monscope/monscope-figure.js"', 'src="docs/monscope/monscope-offline.js"'];
    const html = scripts.map((attributes) => `<script ${attributes}></script>`).join("");
    await host(page, "page.html", `<p id="monscope-content"></p>${html}<mon-figure>monitors 3</mon-figure>`);
    await page.page.goto(`${page.origin}/page.html`);
    await page.ready();
    page.assertNoComplaints();
  }));
