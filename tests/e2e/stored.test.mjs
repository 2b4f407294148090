// What users stored with each release still opens in the page. tests/stored/README.md describes the fixtures.
import assert from "node:assert/strict";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { ROOT, download, fileUrl, openFile } from "./disk.mjs";
import { harness } from "./harness.mjs";
import { textBox } from "./states/editor.mjs";
import { lessonOf } from "./states/lesson.mjs";
import { practiceOf } from "./states/practice.mjs";
import { reportOf } from "./states/troubleshoot.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const STORED = path.join(ROOT, "tests/stored");
/** The folders that `cargo test --test cli` opens. */
const CLI_FOLDERS = ["embed-record-1", "slide-0", "slide-1"];

/** The fixtures that the tests use. Tests read them while they are declared, so this is complete before any runs. */
const usedFiles = new Set();

function readText(name) {
  usedFiles.add(name);
  return readFileSync(path.join(STORED, name), "utf8");
}

const readJson = (name) => JSON.parse(readText(name));

/** Declares a test of one fixture. `use` gets a new page, and the fixture's JSON or text. */
function testFixture(name, description, use, options = {}) {
  const fixture = name.endsWith(".json") ? readJson(name) : readText(name);
  test(`${name}: ${description}`, SMOKE, () =>
    withPage(options, async (page) => {
      await use(page, fixture);
      page.assertNoComplaints();
    }));
}

/** Opens the page in a new tab of a browser that has this local storage. */
async function visit(page, { address = "", local = {} }) {
  await page.openFixture("blank.html");
  await page.page.evaluate((entries) => void Object.assign(localStorage, entries), local);
  await page.open(address);
}

/** Reloads a tab that was open during an upgrade. */
async function reloadTab(page, { address, local = {}, session, entry = null, earlier = [] }) {
  await visit(page, { address, local });
  // The page saves its state when it unloads, so the stored state has to replace that afterwards.
  await page.page.addInitScript(
    (tab) => {
      if (performance.getEntriesByType("navigation")[0]?.["type"] !== "reload") return;
      sessionStorage.clear();
      Object.assign(sessionStorage, tab.session);
      const [first, ...later] = tab.entries;
      history.replaceState(first.entry, "", location.pathname + first.address);
      for (const next of later) history.pushState(next.entry, "", location.pathname + next.address);
    },
    { session, entries: [...earlier, { address, entry }] },
  );
  await page.page.reload();
  await page.ready();
}

/** Returns what a test can expect of the current run. */
const runFacts = (page) =>
  page.page.evaluate(() => {
    const { cluster } = document.querySelector("mon-scope");
    const { at_ms, leader_mon, monitors } = cluster.snapshot();
    const { title, overlays, notes = [], script = [] } = cluster.scenario();
    return {
      title,
      at_ms,
      overlays,
      leader: monitors.find(({ mon }) => mon === leader_mon)?.name ?? null,
      down: monitors.filter(({ state }) => state === "down").map(({ name }) => name),
      notes: notes.map(({ text }) => text),
      actions: script.map((action) => action.do),
    };
  });

/** Waits until the run has the expected time and title, and then compares the other facts. */
async function expectRun(page, expected) {
  const isOpen = async () => {
    const { title, at_ms } = await runFacts(page);
    return at_ms === expected.at_ms && title === (expected.title ?? title);
  };
  await page.until(isOpen, `the run is at ${expected.at_ms} ms`);
  const facts = await runFacts(page);
  assert.deepEqual(facts, { ...facts, ...expected });
}

const expectText = (page, text) => page.region.getByText(text).filter({ visible: true }).first().waitFor();

async function isPlaying(page) {
  const before = await page.now();
  await page.frames();
  return (await page.now()) !== before;
}

// Links

/** Returns the names of the page's parts that are hidden. */
async function hiddenParts(page) {
  const tab = (name) => page.region.getByRole("tab", { name });
  const parts = {
    bar: page.region.locator("[part~=bar]"),
    stage: page.region.locator("[part~=stage]"),
    time: page.region.locator("[part~=time]"),
    transport: page.button(/^(Play|Pause the run)$/),
    why: tab("Why"),
    inspect: tab("Inspect"),
    log: tab("Log"),
  };
  const hidden = [];
  for (const [name, part] of Object.entries(parts)) {
    if (await part.first().isHidden()) hidden.push(name);
  }
  return hidden;
}

const TAB_NAMES = { why: "Why", inspect: "Inspect", log: "Log", sequence: "Sequence", editor: "Scenario" };

async function expectLink(page, address, { plays, at_ms, panel, hidden, error }) {
  await page.open(address);
  if (plays !== undefined) assert.equal(await isPlaying(page), plays);
  if (plays === false) await expectRun(page, { at_ms });
  if (panel) await page.expectVisible(page.region.getByRole("tab", { name: TAB_NAMES[panel], selected: true }));
  if (hidden) assert.deepEqual(await hiddenParts(page), hidden);
  assert.equal(await page.region.getByRole("alert").count(), error ? 1 : 0);
}

/** The empty address once played, with every part. It now opens the same story on the first screen. */
const FIRST_SCREEN = { plays: false, at_ms: 5_000, hidden: ["time", "transport", "why", "inspect", "log"] };
const LINKS = { ...readJson("link-1/expected.json"), "432a30c-front-page.txt": FIRST_SCREEN };

for (const [name, expected] of Object.entries(LINKS)) {
  const use = (page, address) => expectLink(page, address, expected);
  testFixture(`link-1/${name}`, "shows the same parts of the page", use, { clock: "manual" });
}

testFixture("link-1/f725a9c-share-lesson.txt", "opens at its question", async (page, address) => {
  await page.open(`?speed=100${address}`);
  await lessonOf(page).heading("Whose turn is it now?").waitFor();
  await lessonOf(page).button(/^(nobody|no one|none)/i).click();
  await expectText(page, "Two out of three will do.");
});

testFixture("link-1/9464ffa1-share-comparison.txt", "shows both runs", async (page, address) => {
  await page.open(address);
  await page.button(/^mon\.birch,/).nth(1).waitFor();
});

testFixture("link-1/18415e13-share-editor.txt", "keeps the author's comments and spacing", async (page, address) => {
  await page.open(address);
  const text = "title Tuesday draft\n# 周二: keep this comment\nmonitors ash birch cedar\n\nat 12s   kill ash\n";
  assert.equal(await textBox(page).inputValue(), text);
});

/** Checks that the stored story hides the epochs until its second note. */
async function expectHiddenEpochs(page) {
  const labels = page.region.locator(".board .mon");
  await expectText(page, "Our opening");
  await labels.getByText("mon.birch").first().waitFor();
  assert.equal(await labels.getByText("epoch").count(), 0);

  await lessonOf(page).button("Continue").click();
  await expectText(page, "Our epochs");
  await labels.getByText("epoch").first().waitFor();
}

testFixture("link-1/bd42ae52-share-hide.txt", "hides a detail until its note", async (page, address) => {
  await page.open(address);
  await expectHiddenEpochs(page);
});

// Exported web pages

/** Opens the content of an exported web page in the current application. */
function openExported(page, html) {
  const [, parameters, scenario] = /data-start="([^"]*)">([^<]*)</.exec(html);
  return page.open(`?speed=100#${parameters.replaceAll("&amp;", "&").replace("src=scenario.txt", `s=${scenario}`)}`);
}

testFixture("web-page-1/182968db-quiz.html", "plays the actions of a wrong answer", async (page, html) => {
  await openExported(page, html);
  await expectText(page, "Our opening: 100% = a+b </script>");
  await lessonOf(page).button("Continue").click();
  await lessonOf(page).button("mon.yew").click();
  await expectText(page, "Our reason");
  await expectText(page, "Our ending");
  await expectRun(page, { title: "Our quiz: 选举 & more", at_ms: 40_000, leader: "oak", down: ["yew"] });
});

testFixture("web-page-1/bd42ae52-hide.html", "hides a detail until its note", async (page, html) => {
  await openExported(page, html);
  await expectHiddenEpochs(page);
});

// Drafts

for (const folder of ["draft-1", "draft-2"]) {
  for (const [name, { texts }] of Object.entries(readJson(`${folder}/expected.json`))) {
    const expectDraft = (page, text) =>
      page.until(async () => (await textBox(page).inputValue()) === text, `the editor has ${JSON.stringify(text)}`);

    testFixture(`${folder}/${name}`, "the next visit lists each draft", async (page, stored) => {
      await visit(page, stored);
      const list = page.region.getByRole("combobox", { name: "Drafts" });
      for (const text of texts.toReversed()) {
        const [, title] = /^title (.*)/.exec(text);
        await list.selectOption({ label: await list.getByRole("option", { name: title }).textContent() });
        await expectDraft(page, text);
      }
    });

    testFixture(`${folder}/${name}`, "a tab keeps its own draft", async (page, stored) => {
      await reloadTab(page, stored);
      await expectDraft(page, texts[0]);
    });
  }
}

// Course progress

/** Returns the link to a lesson or story in the Learn list, once its name matches. */
async function learnEntry(page, id, name) {
  await page.unfoldStories();
  const entry = page.region.getByRole("link", { name }).and(page.region.locator(`[href*="${id}"]`));
  await entry.waitFor();
  return entry;
}

testFixture("progress-1/f725a9c-by-text.json", "the guesses still count", async (page, { local }) => {
  await visit(page, { address: "?mode=learn", local });
  await learnEntry(page, "02-count-the-seats", "2 of 3 correct on the first try");
});

testFixture("progress-1/9464ffa1-by-id.json", "a reset removes the guesses", async (page, { local }) => {
  await visit(page, { address: "?mode=learn", local });
  page.page.once("dialog", (dialog) => dialog.accept());
  await page.button("Reset my progress").click();
  await page.button("Reset my progress").waitFor({ state: "detached" });
  assert.equal(await page.page.evaluate(() => localStorage.getItem("monscope-guesses")), null);
});

testFixture("progress-1/9464ffa1-by-id.json", "the guesses count in both languages", async (page, { local }) => {
  await visit(page, { address: "?mode=learn", local });
  await learnEntry(page, "14-clock-skew", "1 of 2 correct on the first try");
  await page.open("?mode=learn&lang=zh");
  await page.page.getByRole("link", { name: "2 题中首次答对 1 题" }).waitFor();
});

testFixture("progress-1/18415e13-finished.json", "tasks and stories stay finished", async (page, { local }) => {
  await visit(page, { address: "?mode=learn", local });
  await learnEntry(page, "05-the-latecomer", /finished.*1 of \d+ tasks solved/);
  await learnEntry(page, "even-split", "finished");
  const unvisited = await learnEntry(page, "04-the-waiting-room", "Lesson");
  assert.doesNotMatch(await unvisited.ariaSnapshot(), /finished|solved/);
});

testFixture("progress-1/9ef0aef4-without-id.json", "the wrong first guess still counts", async (page, stored) => {
  await visit(page, { address: stored.address.replace("t=11000", "t=10000"), local: stored.local });
  await lessonOf(page).button("the first").click();
  await expectText(page, "Correct: the first.");
  await expectText(page, "0 of 1 correct on the first try");
});

for (const name of ["bd42ae52-repeated-question.json", "bd42ae52-untitled.json"]) {
  testFixture(`progress-1/${name}`, "two questions with one text keep their own guesses", async (page, stored) => {
    await visit(page, stored);
    // Both answers are correct now, but only the second was at the first try.
    await lessonOf(page).button("mon.ash").click();
    await expectText(page, "Our feedback");
    await lessonOf(page).button(/^(Continue|Next question)/).click();
    await lessonOf(page).button("mon.birch").click();
    await expectText(page, "1 of 2 correct on the first try");
  });
}

testFixture("progress-2/unreleased-own-lesson.json", "has the choices and the solved task", async (page, stored) => {
  await visit(page, { address: stored.address.replace("t=10000", "t=41000"), local: stored.local });
  await expectText(page, "1 of 2 correct on the first try · 1 of 1 tasks solved");
  await page.open("?mode=learn");
  await learnEntry(page, "02-count-the-seats", /finished.*0 of 3 correct on the first try/);
});

// The last run

const FRIDAY_DRILL = { title: "Friday drill", at_ms: 40_000, leader: "b", down: ["a"] };

testFixture("last-run-1/f725a9c-next-visit.json", "opens where it was left", async (page, stored) => {
  await visit(page, stored);
  await page.button("Your last run: Friday drill").click();
  await expectRun(page, FRIDAY_DRILL);
});

testFixture("last-run-1/f725a9c-tab.json", "a tab keeps its run", async (page, stored) => {
  await reloadTab(page, stored);
  await expectRun(page, FRIDAY_DRILL);
});

testFixture("last-run-1/9464ffa1-next-visit.json", "keeps its clock and its overlay", async (page, stored) => {
  await visit(page, stored);
  await page.button("Your last run: Monday drill").click();
  await expectRun(page, { title: "Monday drill", at_ms: 40_000, leader: "b", down: ["a"] });
  await expectRun(page, { at_ms: 40_000, actions: ["boot", "clock", "kill"], overlays: ["leases"] });
});

testFixture("last-run-1/bd42ae52-history.json", "Back and Forward restore each entry", async (page, stored) => {
  const friday = { title: "Friday drill", at_ms: 50_000, leader: "oak", down: ["yew"] };
  await reloadTab(page, stored);
  await expectRun(page, friday);
  await page.region.getByRole("tab", { name: "Log", selected: true }).waitFor();
  assert.equal(await page.region.getAttribute("data-theme"), "dark");

  await page.page.goBack();
  await expectRun(page, { title: "Monday drill", at_ms: 40_000, leader: "birch", down: ["ash"] });
  await page.page.goBack();
  await expectRun(page, { title: "Test cluster", at_ms: 30_000, leader: "a", down: ["b"] });

  await page.page.goForward();
  await page.page.goForward();
  await expectRun(page, friday);
});

testFixture("last-run-1/bd42ae52-derived.json", "a simulation of logs stays private", async (page, stored) => {
  await reloadTab(page, stored);
  await page.page.goBack();
  await expectRun(page, { title: "Simulation based on your logs (3 monitors)", at_ms: 0 });

  // The Learn list is hiding the run. Sandbox would continue it, and save it in local storage, if it were not private.
  await page.mode("Sandbox").click();
  await page.monitor("a").waitFor();
  assert.doesNotMatch(await page.page.evaluate(() => JSON.stringify(localStorage)), /oak0/);
});

testFixture("last-run-1/bd42ae52-preview.json", "a draft's preview keeps its own score", async (page, stored) => {
  await reloadTab(page, stored);
  await expectText(page, "0 of 1 correct on the first try");
  await page.button("Back to editor").waitFor();
  assert.equal(await page.page.evaluate(() => localStorage.getItem("monscope-guesses")), null);
  assert.equal(await page.page.evaluate(() => localStorage.getItem("monscope-progress-v2")), null);
});

const STORY_FILE = readText("last-run-1/c9def40e-story.txt");

testFixture("last-run-1/c9def40e-story-on-hold.json", "has the run and the whole story", async (page, stored) => {
  await page.page.route("**/site/story.txt", (route) => route.fulfill({ body: STORY_FILE }));
  await reloadTab(page, stored);
  await expectRun(page, { at_ms: 45_000, leader: "ash", down: ["elm"] });

  await page.button("Return to the story").click();
  await page.seek(50_000);
  const notes = ["Our opening: 5 + 0 & 100% = #1", "Our ending: 故障转移"];
  await expectRun(page, { at_ms: 50_000, leader: "birch", down: ["ash"], notes });
});

const FIRST_STORY = "last-run-1/9ef0aef4-first-story-on-hold.json";

/** Checks the user's run, and that the story behind it is the stored one, whatever the built-in story is now. */
async function expectFirstStory(page, savedRun) {
  const [, position] = savedRun.split("\n");
  const story = new URLSearchParams(position).get("story");
  const notes = Array.from(story.matchAll(/^note \S+ "(.*)"$/gm), ([, text]) => text);
  assert.equal(notes.length, 11);

  await expectText(page, "the story is on hold");
  await expectRun(page, { title: "The leader dies", at_ms: 35_000, leader: "b", down: ["a", "d"] });

  await page.button("Return to the story").click();
  await expectRun(page, { title: "The leader dies", at_ms: 12_000, down: ["a"], notes });
  for (const [index, note] of notes.entries()) {
    await page.steps.fill(String(index + 1));
    await lessonOf(page).story.filter({ hasText: note }).waitFor();
  }
  await expectRun(page, { at_ms: 40_500, leader: "a", down: [] });
}

testFixture(FIRST_STORY, "a tab resumes the story with its own notes", async (page, stored) => {
  await reloadTab(page, stored);
  await expectFirstStory(page, stored.session["monscope-run"]);
});

testFixture(FIRST_STORY, "the next visit resumes the story with its own notes", async (page, { local }) => {
  await visit(page, { local });
  await page.button("Your last run: The leader dies").click();
  await expectFirstStory(page, local["monscope-last"]);
});

const UNDO_HISTORY = "last-run-2/unreleased-history.json";

testFixture(UNDO_HISTORY, "a tab resumes its run, and Undo goes back through each change", async (page, stored) => {
  await reloadTab(page, stored);
  await expectRun(page, { title: "The leader dies", at_ms: 9_000, down: ["d"] });
  await page.button("Undo: kill mon.d").click();
  await page.button("Undo: back to your own run").click();
  await expectRun(page, { at_ms: 9249.889, down: ["e"] });
  await page.button("Undo: kill mon.e").click();
  await page.button("More tools").click();
  await page.button("Undo: back to “Mine”").click();
  assert.equal(await textBox(page).inputValue(), "title Mine\nmonitors 3 # typed");
  for (const change of ["typing", "new settings"]) await page.button(`Undo: ${change}`).click();
  await expectRun(page, { title: "Test cluster", at_ms: 10_000, down: ["a"] });
});

testFixture(UNDO_HISTORY, "the next visit resumes the story on hold", async (page, { local }) => {
  await visit(page, { local });
  await page.button("Your last run: The leader dies").click();
  await expectRun(page, { at_ms: 9_000, down: ["d"] });
  await page.button("Return to the story").waitFor();
});

/** The 32-bit FNV-1a hash. */
const hash = (text) => Buffer.from(text).reduce((sum, byte) => Math.imul(sum ^ byte, 0x01000193) >>> 0, 0x811c9dc5);

testFixture("last-run-1/182968db-on-disk.txt", "a folder that was upgraded in place offers it", async (page, run) => {
  const url = fileUrl("dist/index.html");
  await openFile(page, url);
  await page.page.evaluate(([key, value]) => localStorage.setItem(key, value), [`monscope-last@${hash(url)}`, run]);
  await openFile(page, url);
  // On disk, the browser reports the modules that it blocks, and the page loads its packed scripts instead.
  page.complaints = page.complaints.filter((text) => !/blocked by CORS policy|net::ERR_FAILED/.test(text));
  await page.button("Your last run: Our sandbox").click();
  await expectRun(page, { title: "Our sandbox", at_ms: 45_000, leader: "birch", down: ["ash"] });
});

// Bookmarks

testFixture("lesson-bookmark/2474ae1f-task.json", "has the task and the student's action", async (page, stored) => {
  await reloadTab(page, stored);
  await expectText(page, "Our task: 换 leader");
  await lessonOf(page).button("Back to the lesson").waitFor();
  await page.region.getByRole("toolbar", { name: "Tools" }).waitFor();
  await page.expectMonitor("cedar", "down");
});

const SOLVED_TASK = "lesson-bookmark/bd42ae52-solved.json";

/** Checks that the task is solved, and that its goal is checked at the time of the solution. */
async function expectSolvedTask(page) {
  await expectText(page, "Solved.");
  await expectRun(page, { at_ms: 90_000, leader: "birch", down: ["ash"] });
  const { text } = await download(page, () => page.export(/^Scenario/));
  assert.match(text, /^expect at 72\.03609s leader birch serving$/m);
}

testFixture(SOLVED_TASK, "a tab keeps the solution and its time", async (page, stored) => {
  await reloadTab(page, stored);
  await expectSolvedTask(page);
});

testFixture(SOLVED_TASK, "the next visit keeps the solution and its time", async (page, { local }) => {
  await visit(page, { local });
  await page.button(/^Your last run/).click();
  await expectSolvedTask(page);
});

testFixture("lesson-bookmark/bd42ae52-feedback.json", "opens before the next question", async (page, stored) => {
  await reloadTab(page, stored);
  await expectText(page, "Our feedback");
  await lessonOf(page).heading(/You chose:? mon\.birch/).waitFor();
  assert.equal(await lessonOf(page).button("mon.ash").count(), 0);
});

testFixture("practice-1/74ba0a94-exercise.json", "starts over", async (page, stored) => {
  await reloadTab(page, stored);
  await practiceOf(page).question.waitFor();
  await expectRun(page, { title: "Be a monitor", at_ms: 120 });
});

testFixture("practice-2/c9def40e-exercise.json", "resumes at its question", async (page, stored) => {
  await reloadTab(page, stored);
  await practiceOf(page).question.waitFor();
  await expectText(page, /^Decision 5\b/);
});

// The open case

/** Returns the text of the report, including its folded parts, once it has a command of the installation method. */
const reportText = (page, command) =>
  page.region.getByRole("region", { name: "Diagnosis" }).filter({ hasText: command }).textContent();

testFixture("case-0/9464ffa1-status-files.json", "keeps its files and installation method", async (page, stored) => {
  await reloadTab(page, stored);
  const text = await reportText(page, "kubectl");
  for (const name of ["mon.birch", "mon_status.cedar.txt"]) assert.ok(text.includes(name), name);
});

const CASE = "case-1/18415e13-archive-and-log.json";
const CASE_TAB = readJson(CASE);

testFixture(CASE, "keeps its files and installation method", async (page, stored) => {
  await reloadTab(page, stored);
  const text = await reportText(page, "microceph.mon");
  for (const name of ["mon.birch", "mon_status.cedar.txt", "ceph-mon.cedar.log"]) assert.ok(text.includes(name), name);
});

testFixture("case-1/18415e13-anonymize.json", "keeps the names hidden", async (page, { session }) => {
  await reloadTab(page, { ...CASE_TAB, session: { ...CASE_TAB.session, ...session } });
  assert.doesNotMatch(await reportText(page, "microceph.mon"), /\bash\b|birch|cedar/);
});

testFixture("case-1/bd42ae52-masked.json", "has the same quorum and findings", async (page, stored) => {
  await reloadTab(page, stored);
  // The files keep their names, which end with `.gz`, but their masked copies are not compressed.
  const report = reportOf(page);
  await report.getByRole("heading", { name: /^No quorum/, level: 2 }).waitFor();
  const findings = report.getByRole("list", { name: "Findings" });
  await findings.getByText("mon.b and mon.c are not running").waitFor();
  await findings.getByText("mon.a logged errors").waitFor();
});

test("every fixture that the native test does not open has a test here", SMOKE, () => {
  const folders = readdirSync(STORED, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  const isNative = (name) => CLI_FOLDERS.includes(name) || existsSync(path.join(STORED, name, "expected.json"));
  const browserOnly = folders.filter(({ name }) => !isNative(name));
  const files = browserOnly.flatMap(({ name }) => readdirSync(path.join(STORED, name)).map((it) => `${name}/${it}`));
  assert.ok(files.length > 0);
  assert.deepEqual(files.filter((name) => !usedFiles.has(name)), []);
});
