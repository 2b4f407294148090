// Runs, drafts and progress are saved when they change. What cannot be stored stays in memory, and the page says so.
import assert from "node:assert/strict";
import { test } from "node:test";
import { fileUrl, openFile } from "./disk.mjs";
import { harness } from "./harness.mjs";
import { MonscopePage } from "./monscope-page.mjs";
import { EDITOR, textBox } from "./states/editor.mjs";
import { LESSON, lessonOf } from "./states/lesson.mjs";
import { LOGS, openLogs } from "./states/troubleshoot.mjs";
import { STORAGE_STATES, asksBeforeLeaving, fillStorage, freeStorage, watchQuestions } from "./storage.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const SANDBOX = "?autoplay=0#mode=sandbox";

const newTab = async (app, search) => new MonscopePage(await app.page.context().newPage(), app.origin).open(search);
const warning = (app, text) => app.page.getByRole("listitem").filter({ hasText: text });
const hasTitle = (app, title) => app.page.waitForFunction((text) => document.title.startsWith(text), title);

/** The names of the monitors that the run's actions kill. */
const killed = (app) =>
  app.page.evaluate(() => {
    const { script = [] } = document.querySelector("mon-scope").cluster.scenario();
    return script.filter((action) => action.do === "kill").map(({ mon }) => "abcde"[Number(mon)]).join("");
  });

const expectKilled = (app, names) => app.until(async () => (await killed(app)) === names, `killed: ${names}`);

async function kill(app, name) {
  await app.monitor(name).click();
  await app.region.getByRole("menuitem", { name: "Kill", exact: true }).click();
  await app.expectMonitor(name, "down");
}

async function reload(app) {
  await app.page.reload();
  await app.ready();
}

/** Opens *Your last run* in a new tab, and returns whom it kills. */
async function lastRun(app) {
  const tab = await newTab(app, "");
  await tab.button(/^Your last run/).click();
  await tab.button(/^Your last run/).waitFor({ state: "detached" });
  const names = await killed(tab);
  await tab.page.close();
  return names;
}

async function switchLanguage(app) {
  await Promise.all([app.page.waitForEvent("load"), app.pressInBar("中文")]);
  await app.ready();
}

// Runs

test("the last run is the one that was changed last, whatever older tabs do afterwards", SMOKE, () =>
  withPage({}, async (first) => {
    await kill(await first.open(SANDBOX), "b");
    assert.equal(await lastRun(first), "b", "the tab is still open");

    const second = await newTab(first, SANDBOX);
    await kill(second, "d");
    await kill(second, "e");
    await second.page.goto("about:blank");
    await reload(first);
    await (await first.gallery()).getByRole("link", { name: "Cold start" }).click();
    await first.mode("Sandbox").click();
    await expectKilled(first, "b");
    await first.page.goto("about:blank");
    assert.equal(await lastRun(first), "de");
  }));

test("an overlay, or an action that is undone, does not replace the last run", () =>
  withPage({}, async (first) => {
    await kill(await first.open(SANDBOX), "b");
    const second = await newTab(first, SANDBOX);
    await second.button("Overlays").click();
    await second.region.getByRole("menuitemcheckbox").first().click();
    await second.page.keyboard.press("Escape");
    assert.equal(await lastRun(first), "b");
    await kill(second, "d");
    await second.button("Undo: kill mon.d").click();
    await expectKilled(second, "");
    assert.equal(await lastRun(first), "b");
  }));

test("Undo brings back the run that Your last run has replaced", () =>
  withPage({}, async (first) => {
    await first.open(`?autoplay=0#s=${encodeURIComponent("title Mine\nmonitors 5")}&t=9000`);
    await first.button("Overlays").click();
    await first.page.keyboard.press("Escape");
    await first.drop("title Dropped\nmonitors 3", "dropped.txt");
    await hasTitle(first, "Dropped");
    const second = await newTab(first, "");
    await second.button("Continue").waitFor();
    await kill(second, "d");
    await second.button("Your last run: Dropped").click();
    await second.button("Undo: back to “The leader dies”").click();
    await expectKilled(second, "d");
  }));

test("a run that does not fit leaves the older one stored, and is stored when there is space", () =>
  withPage({}, async (app) => {
    await kill(await app.open(SANDBOX), "b");
    assert.equal(await asksBeforeLeaving(app), false);
    await fillStorage(app, "localStorage");
    await kill(app, "c");
    await warning(app, "Your run is not stored, because the browser's storage is full").waitFor();
    assert.equal(await asksBeforeLeaving(app), true);
    assert.equal(await lastRun(app), "b");

    await freeStorage(app, "localStorage");
    assert.equal(await asksBeforeLeaving(app), false);
    await warning(app, "Your run is not stored").waitFor({ state: "detached" });
    assert.equal(await lastRun(app), "bc");
  }));

for (const state of ["full", "blocked"]) {
  test(`with ${state} storage, Back and a change of language keep the run, and only leaving asks`, () =>
    withPage({}, async (app) => {
      await STORAGE_STATES[state](app);
      const questions = watchQuestions(app);
      await app.open(SANDBOX);
      await app.gallery();
      await app.mode("Troubleshoot").click();
      await app.mode("Sandbox").click();
      assert.equal(await asksBeforeLeaving(app), false, "nothing would be lost yet");

      await kill(app, "b");
      await warning(app, "Your run is not stored").waitFor();
      await (await app.gallery()).getByRole("link", { name: "Cold start" }).click();
      await hasTitle(app, "Cold start");
      await switchLanguage(app);
      await app.page.evaluate(() => history.go(-2));
      await expectKilled(app, "b");
      assert.deepEqual(questions, []);
      await reload(app);
      assert.deepEqual(questions, ["beforeunload"]);
      app.assertNoComplaints();
    }));
}

test("each of 70 history entries keeps its own run", () =>
  withPage({}, async (app) => {
    await app.open(SANDBOX);
    const states = [];
    for (let number = 0; number < 70; number++) {
      await app.drop(`title Run ${number}.\nmonitors 1`, "run.txt");
      await hasTitle(app, `Run ${number}.`);
      states.push(await app.page.evaluate(() => history.state));
    }
    // Chromium keeps only 50 entries, so this does what WebKit's Back would. All entries have the same URL.
    for (const number of [2, 66, 0]) {
      await app.page.evaluate((state) => {
        history.replaceState(state, "");
        window.dispatchEvent(new PopStateEvent("popstate", { state }));
      }, states[number]);
      await hasTitle(app, `Run ${number}.`);
    }

    // A new page must not take the index of an entry that is still in the history.
    await app.openFixture("blank.html");
    await app.open(SANDBOX);
    const indexOf = (state) => Number.parseInt(state, 10);
    assert.ok(indexOf(await app.page.evaluate(() => history.state)) > indexOf(states.at(-1)));
  }));

for (const [name, search] of Object.entries({
  "a link": `#s=${encodeURIComponent("monitors 5\nat 12s kill a")}&t=13400&autoplay=0`,
  "a story": "#scenario=leader-dies&t=12000&notes=wait",
  "an untouched Sandbox": SANDBOX,
})) {
  test(`a reload of ${name} keeps the moment, the theme and the panel`, () =>
    withPage({}, async (app) => {
      await app.open(search);
      await app.seek(20_100);
      await app.panel("Log");
      await app.button(/^Theme/).click();
      const theme = await app.region.getAttribute("data-theme");
      await reload(app);
      assert.deepEqual([await app.now(), await app.region.getAttribute("data-theme")], [20_100, theme]);
      await app.region.getByRole("tabpanel", { name: "Log" }).waitFor();
      assert.equal(await app.page.evaluate(() => localStorage.getItem("monscope-last-v2")), null);
      app.assertNoComplaints();
    }));
}

test("on disk, a simulation of logs is not stored, even after a change of language in Learn", () =>
  withPage({}, async (app) => {
    await openFile(app, `${fileUrl("dist/index.html")}?autoplay=0`);
    await openLogs(app, LOGS);
    await app.button("Simulate a run like this").click();
    await hasTitle(app, "Simulation");
    await app.page.evaluate(() => void document.querySelector("mon-scope").cluster.apply({ do: "kill", mon: 1 }));
    await app.gallery();
    await switchLanguage(app);
    await app.until(() => asksBeforeLeaving(app), "the run is in memory");
    assert.doesNotMatch(await app.page.evaluate(() => JSON.stringify([localStorage, sessionStorage])), /by user/);
  }));

// Drafts

test("with blocked storage, a lesson that was only opened in the editor is not worth a question", () =>
  withPage({}, async (app) => {
    await STORAGE_STATES.blocked(app);
    await (await app.open(LESSON)).button("Edit").click();
    await textBox(app).waitFor();
    await switchLanguage(app);
    assert.equal(await asksBeforeLeaving(app), false);
  }));

test("an element asks before typed text is lost, but not after the reader has only played", () =>
  withPage({}, async (app) => {
    await app.openFixture("host.html");
    const html = '<mon-scope t="9000" style="height: 800px">monitors 5</mon-scope>';
    await app.page.evaluate((markup) => document.body.insertAdjacentHTML("afterbegin", markup), html);
    await kill(await app.ready(), "b");
    await app.panel("Scenario");
    await kill(app, "c");
    assert.equal(await asksBeforeLeaving(app), false);

    await textBox(app).fill("monitors 3 # mine");
    await warning(app, "Your draft is not stored").waitFor();
    assert.equal(await asksBeforeLeaving(app), true);
    assert.equal(await app.page.evaluate(() => localStorage.length + sessionStorage.length), 0);
    await textBox(app).clear();
    await warning(app, "Your draft is not stored").waitFor({ state: "detached" });
    assert.equal(await asksBeforeLeaving(app), false);
  }));

const PRIVATE_DRAFT = 'monitors oak pine yew # mine\nimported "ceph mon dump"\nat 5s unfinished';

for (const [name, open] of Object.entries({
  "on disk": (app) => openFile(app, fileUrl("dist/index.html") + EDITOR),
  "with blocked storage": (app) => STORAGE_STATES.blocked(app).then(() => app.open(EDITOR)),
})) {
  test(`${name}, a change of language keeps a private draft without storing it`, () =>
    withPage({}, async (app) => {
      const questions = watchQuestions(app);
      await open(app);
      await textBox(app).fill(PRIVATE_DRAFT);
      await warning(app, "Your draft is not stored").waitFor();
      await switchLanguage(app);
      assert.equal(await app.page.locator(".editor textarea").inputValue(), PRIVATE_DRAFT);
      assert.deepEqual([questions, await asksBeforeLeaving(app)], [[], true]);

      const readStorage = () => JSON.stringify([localStorage, sessionStorage]);
      const stored = name === "on disk" ? await app.page.evaluate(readStorage) : "";
      assert.doesNotMatch(stored + app.page.url() + (await app.page.evaluate(() => history.state)), /pine/);
    }));
}

// Progress

const answer = (app, name) => lessonOf(app).button(name).click();
const lessonLink = (list, number) => list.getByRole("link", { name: new RegExp(`Lesson ${number}\\b`) });

test("progress that does not fit is reported, and later joins that of another tab", SMOKE, () =>
  withPage({}, async (first) => {
    await first.open(`${LESSON}&t=12000`);
    await fillStorage(first, "localStorage");
    await answer(first, "in 7 to 10 s");
    await warning(first, "Your progress is not stored").waitFor();
    assert.equal(await asksBeforeLeaving(first), true);

    await freeStorage(first, "localStorage");
    const second = await newTab(first, `${LESSON}&t=60000`);
    await answer(second, "an election, which mon.a wins");
    await lessonOf(first).goOn.click();
    await answer(first, "mon.b");
    await lessonLink(await (await newTab(first, "")).gallery(), 3).filter({ hasText: "3 of 3 correct" }).waitFor();
    assert.equal(await asksBeforeLeaving(first), false);
  }));

test("resetting the progress asks first, and makes the open lesson start over", () =>
  withPage({}, async (app) => {
    await answer(await app.open(`${LESSON}&t=12000`), "in 7 to 10 s");
    const score = (await app.gallery()).getByText("1 of 1 correct");
    app.page.once("dialog", (dialog) => dialog.dismiss());
    await app.button("Reset my progress").click();
    await reload(app);
    await score.waitFor();

    app.page.once("dialog", (dialog) => dialog.accept());
    await app.button("Reset my progress").click();
    await lessonLink(app.region, 3).click();
    await lessonOf(app).goOn.click();
    await lessonOf(app).button("in 7 to 10 s").waitFor();
  }));

test("a reload stays on the feedback that precedes a question", () =>
  withPage({ reducedMotion: "reduce" }, async (app) => {
    const text = 'monitors 3\nask 1s "First?" yes* no\nnote 2s "Because."\nask 2s "Second?" yes* no\nnote 3s "End."';
    await answer(await app.open(`?speed=100#t=1000&s=${encodeURIComponent(text)}`), "no");
    const feedback = lessonOf(app).story.getByText("You chose: no. Correct answer: yes.");
    await feedback.waitFor();
    await reload(app);
    await feedback.waitFor();
    await lessonOf(app).goOn.click();
    await lessonOf(app).heading("Second?").waitFor();
  }));

test("Learn resumes an unfinished lesson: at once, after another story, and on the next visit", () =>
  withPage({}, async (app) => {
    await app.open("?speed=100#mode=learn");
    await lessonLink(app.region, 3).click();
    await lessonOf(app).goOn.click();
    await answer(app, "in 0 to 2 s");
    const feedback = lessonOf(app).story.getByText("You chose: in 0 to 2 s.");
    await feedback.waitFor();

    await lessonLink(await app.gallery(), 3).click();
    await feedback.waitFor();
    await (await app.gallery()).getByRole("link", { name: "Cold start" }).click();
    await lessonLink(await app.gallery(), 3).click();
    await feedback.waitFor();

    const visit = await newTab(app, "#mode=learn");
    await lessonLink(visit.region, 3).click();
    await lessonOf(visit).story.getByText("Answer: in 7 to 10 s.").waitFor();
    app.assertNoComplaints();
  }));
