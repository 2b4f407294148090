// Share → Export → Web page: one HTML file with the application and a lesson or run.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { test } from "node:test";
import { LESSON, download, openFile, writeDraft } from "./disk.mjs";
import { harness } from "./harness.mjs";
import { CRASH, fill, openExperiment, scenarioOf, summary, urlOf } from "./states/experiments.mjs";
import { diagnose, monStat, openModel, reportOf } from "./states/troubleshoot.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const FIRST_NOTE = "Its host is overloaded.";
const CALM = /** @type {const} */ ({ reducedMotion: "reduce" });

const expectText = (page, text) => page.expectVisible(page.region.getByText(text).filter({ visible: true }).first());
const storageOf = ({ page }) => page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state]));
const scenarioIn = ({ text }) => decodeURIComponent(/id="monscope-content"[^>]*>([^<]*)/.exec(text)[1]);

let lesson;

/** The manual's lesson, exported once from the editor. */
async function lessonFile() {
  if (lesson) return lesson;
  await withPage({}, async (page) => {
    const loaded = page.watchRequests();
    await page.open("?autoplay=0");
    await writeDraft(page, LESSON);
    await page.seek(50_000);
    assert.deepEqual(loaded.filter((url) => url.includes("offline")), [], "only an export needs the packed script");
    lesson = await download(page);
    page.assertNoComplaints();
  });
  return lesson;
}

test("a student completes a lesson from the editor without a request, and a reload keeps their place", () =>
  withPage(CALM, async (page) => {
    const file = await lessonFile();
    assert.deepEqual([file.name, scenarioIn(file)], ["the-leader-hangs.html", LESSON]);
    const requests = new Set();
    page.page.on("request", (request) => request.url().startsWith("blob:") || requests.add(request.url()));
    await openFile(page, file.url);
    await expectText(page, FIRST_NOTE);
    await page.button("Continue").click();
    await page.button(/^(C )?mon\.c$/).click();
    await expectText(page, "The lowest rank wins");
    await page.page.reload();
    await expectText(page, "The lowest rank wins");
    await page.button("Continue").click();
    await page.button(/Yes$/).click();
    await expectText(page, "have formed a quorum");
    await page.button("Continue").click();
    await expectText(page, "A hung monitor counts as a failed one");
    assert.deepEqual([...requests], [file.url]);
    page.assertNoComplaints();

    await page.page.evaluate(() => fetch(location.href).catch(() => {}));
    await page.until(() => page.complaints.some((text) => text.startsWith("policy: connect-src")), "it is refused");
  }));

test("the file has the course in both languages, and no link that cannot work", () =>
  withPage(CALM, async (page) => {
    const { url } = await lessonFile();
    await openFile(page, url);
    await page.button("Share").click();
    assert.deepEqual(await page.region.getByRole("menuitem").allInnerTexts(), ["Web page", "Export"]);
    await page.page.keyboard.press("Escape");
    const gallery = await page.gallery();
    await page.button("Help").click();
    await page.region.getByRole("dialog").waitFor();
    const targets = await page.page.locator("a").evaluateAll((links) => links.map((link) => link.href.split("#")[0]));
    assert.deepEqual([...new Set(targets)], [url]);
    await page.page.keyboard.press("Escape");
    await gallery.getByRole("link", { name: /^Electing a leader/ }).click();
    await page.steps.waitFor();
    await page.button("中文").click();
    await page.page.getByRole("button", { name: "继续", exact: true }).waitFor();
    assert.match(page.page.url(), /src=course\/01-who-leads\/lesson\.zh\.txt/);
    await page.page.getByRole("link", { name: "monscope", exact: true }).click();
    await page.page.getByText(FIRST_NOTE).first().waitFor();
    page.assertNoComplaints();
  }));

test("the file exports another lesson of the same size, in which markup stays text", () =>
  withPage(CALM, async (page) => {
    const first = await lessonFile();
    const markup = "</script></title><!--<script><img src=x> $& {title} 选举";
    await openFile(page, first.url);
    await writeDraft(page, `title "${markup}"\nmonitors 3\nnote 9s "Note ${markup}"\nnote 10s "End"\n`);
    const second = await download(page, () => page.share("Web page"));
    assert.ok(Math.abs(second.text.length - first.text.length) < 5_000);
    assert.doesNotMatch(second.text, /overloaded|第一课|%E7%AC%AC/);
    await openFile(page, second.url);
    await expectText(page, `Note ${markup}`);
    assert.equal(await page.page.locator("img").count(), 0);
    page.assertNoComplaints();
  }));

test("a lesson that is under way is exported from its first step, with the actions of every answer", () =>
  withPage(CALM, async (page) => {
    await page.open(urlOf(LESSON.replace("because none", "on none at 13s kill d\n$&")));
    await page.button("Continue").click();
    await page.button(/^(C )?mon\.c$/).click();
    await expectText(page, "The lowest rank wins");
    const file = await download(page);
    assert.match(scenarioIn(file), /^on none .*kill/m);
    await openFile(page, file.url);
    await expectText(page, FIRST_NOTE);
    await page.button("中文").click();
    await page.page.getByRole("button", { name: "English" }).click();
    assert.equal(scenarioIn(await download(page)), scenarioIn(file), "a language switch keeps those actions");
  }));

test("a report is exported as its cluster, and the Learn list without the run behind it", () =>
  withPage({}, async (page) => {
    await diagnose(page, monStat("0,1,2 a,b,c"));
    const report = await download(page);
    assert.doesNotMatch(scenarioIn(report), /mons at/);
    await page.gallery();
    const course = await download(page);
    assert.deepEqual([course.name, scenarioIn(course)], ["monscope.html", ""]);
    await openFile(page, report.url);
    await reportOf(page).getByRole("heading", { name: /3 of 5/ }).waitFor();
    await openFile(page, course.url);
    await (await page.unfoldStories()).getByRole("link", { name: "Cold start" }).waitFor();
  }));

test("a run opens where it was, and each file keeps its own changes", SMOKE, () =>
  withPage({}, async (page) => {
    const files = [];
    for (const title of ["One", "Two"]) {
      await page.open(`?t=30000&autoplay=0&s=${encodeURIComponent(CRASH.replace("Crash", title))}`);
      files.push(await download(page));
    }
    assert.equal(scenarioIn(files[1]), (await download(page, () => page.export(/^Scenario/))).text);
    for (const [index, { url }] of files.entries()) {
      await page.page.goto(url);
      await page.expectVerdict("mon.b leads");
      assert.equal(await page.now(), 30_000);
      await (await page.tool("Kill")).click();
      await page.monitor("de"[index]).click();
    }
    await page.page.goBack();
    await page.expectMonitor("d", "down");
    assert.equal((await scenarioOf(page)).title, "One");
  }));

test("every export works without a worker or a local path, and a sweep can be canceled", () =>
  withPage({}, async (page) => {
    await openFile(page, `${(await lessonFile()).url}#scenario=lone-monitor&t=12000&autoplay=0`);
    for (const name of ["Image (SVG)", "Image (PNG)", /^Animat/, /ZIP/, /^Scenario/, /^Trace/]) {
      const { text } = await download(page, () => page.export(name));
      assert.ok(text.length > 100 && !text.includes("file:"), String(name));
    }
    assert.doesNotMatch((await page.page.pdf()).toString("latin1"), /file:/);
    await page.mode("Sandbox").click();
    const sheet = await openExperiment(page, "Sweep");
    await fill(sheet, { "Runs per variant": "3,000,000" });
    await page.button("Run sweep").click();
    await sheet.getByRole("progressbar", { name: /000,000$/ }).waitFor();
    await page.button("Cancel").click();
    await summary(sheet, /^Canceled after/);
    page.assertNoComplaints();
  }));

test("from disk, a real cluster is never stored, and is exported with the chosen anonymizing", SMOKE, () =>
  withPage({}, async (page) => {
    const evidence = monStat("0,1,2 a,b,c").replace("e=", "secret=");
    await openFile(page, `${(await lessonFile()).url}#mode=troubleshoot`);
    await diagnose(page, evidence);
    await expectText(page, "stores no data from a real cluster");
    assert.doesNotMatch((await page.page.pdf()).toString("latin1"), /file:/);
    await page.drop(evidence);
    // The previous report stays until the file has been read.
    await expectText(page, "dropped.json");
    await openModel(page);
    await page.page.goBack();
    await reportOf(page).getByRole("heading", { level: 2 }).waitFor();
    await page.page.goForward();
    const editor = (await page.panel("Scenario")).getByRole("textbox");
    await editor.fill(`${await editor.inputValue()}\nat 99s restart secret\n`);
    await page.gallery();
    await page.page.goBack();
    await page.button("Back to the report").waitFor();
    assert.doesNotMatch(await storageOf(page), /secret|monscope-case/);

    await page.share("Web page");
    await page.button(/^Replace all names/).click();
    const file = await download(page, () => page.button("Web page").click());
    assert.doesNotMatch(scenarioIn(file), /secret/);
    await openFile(page, file.url);
    assert.equal((await scenarioOf(page)).monitors.length, 5);
    assert.doesNotMatch(await storageOf(page), /secret|monscope-case/);
    page.assertNoComplaints();
  }));

test("on a website, the file has links of its own, and plays in a sandboxed frame", () =>
  withPage(CALM, async (page) => {
    const { file } = await lessonFile();
    const body = '<iframe sandbox="allow-scripts" src="lesson.html" width="1200" height="700"></iframe>';
    await page.page.route("**/lesson.html", (route) => route.fulfill({ path: file }));
    await page.page.route("**/host.html", (route) => route.fulfill({ body, contentType: "text/html" }));
    await page.page.goto(`${page.origin}/lesson.html`);
    await expectText(page, FIRST_NOTE);
    await page.button("Share").click();
    assert.deepEqual(await page.region.getByRole("menuitem").allInnerTexts(), ["Link", "Export"]);
    await page.page.goto(`${page.origin}/host.html`);
    const frame = page.page.frameLocator("iframe");
    await frame.getByRole("button", { name: "Continue" }).click();
    await frame.getByText("Which monitor will become the leader?").first().waitFor();
    page.assertNoComplaints();
  }));

test("without JavaScript, the file says what it is, and has the licenses", () =>
  withPage({ javaScriptEnabled: false }, async ({ page }) => {
    await page.goto((await lessonFile()).url);
    assert.match(await page.locator("body").innerText(), /^The leader hangs\s+This file is an .* open it in a /);
    await page.getByText("Licenses", { exact: true }).click();
    await page.getByText("Permission is hereby granted").waitFor();
  }));

test("a failed export, a truncated file and an old browser each get their own error", () =>
  withPage({}, async (page) => {
    const expectAlert = (hasText) => page.page.getByRole("alert").filter({ hasText }).waitFor();
    await page.open("?autoplay=0");
    await page.page.route("**/monscope-offline-app.js", (route) => route.fulfill({ body: "<!doctype html>" }));
    await page.export("Web page");
    await expectAlert(/was not saved.*monscope-offline-app\.js/);

    const { file, text, url } = await lessonFile();
    writeFileSync(`${file}.html`, text.slice(0, text.length / 2));
    await page.page.goto(`${url}.html`);
    await expectAlert("this file is incomplete");
    await page.page.addInitScript(() => delete window.DecompressionStream);
    await page.page.goto(url);
    await expectAlert("Firefox 113");
  }));
