// An edited course in an exported web page and in a folder on disk. These tests need `make dist`.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { LESSON, ROOT, createFolder, download, fileUrl, openFile } from "./disk.mjs";
import { harness } from "./harness.mjs";
import { openLogs, recorded } from "./states/troubleshoot.mjs";
import { SMOKE } from "./variants.mjs";

/** @typedef {import("./monscope-page.mjs").MonscopePage} MonscopePage */

const withPage = harness();
const CALM = /** @type {const} */ ({ reducedMotion: "reduce" });
const ADDED = "第一课 hung";

/** @param {string} title */
const titled = (title) => LESSON.replace("The leader hangs", title);

/** Adds a lesson at the start, edits lesson 3, moves it before lesson 1, and removes the others. */
const EDITED_COURSE = {
  "lessons.txt": `${ADDED}\r\n03-the-leader-dies\r\n01-who-leads\r\n`,
  "topics.txt": "03-the-leader-dies.en = Our summary </script>\n",
  [`${ADDED}/lesson.en.txt`]: Buffer.from(`\ufeff${titled("Our naïve lesson")}`, "utf16le"),
  [`${ADDED}/lesson.zh.txt`]: titled("我们的课"),
  "03-the-leader-dies/lesson.en.txt": titled("Our third lesson"),
};

/**
 * Serves `files` in place of those in the folder `course`.
 * @param {MonscopePage} page
 * @param {string} course
 * @param {Record<string, string | Buffer>} files
 */
async function serveCourse(page, course, files) {
  for (const [name, body] of Object.entries(files)) {
    const isFile = (/** @type {URL} */ url) => decodeURIComponent(url.pathname).endsWith(`/${course}/${name}`);
    await page.page.route(isFile, (route) => route.fulfill({ body }));
  }
}

/**
 * Opens Learn, and expects the lessons of the course to have these titles.
 * @param {MonscopePage} page
 * @param {string[]} titles
 */
async function expectLessons(page, titles) {
  const list = await page.gallery();
  const links = list.locator("a[href*='/lesson.']");
  for (const [index, title] of titles.entries()) await links.nth(index).getByText(title).waitFor();
  assert.equal(await links.count(), titles.length);
  return list;
}

/** @param {MonscopePage} page */
async function expectEditedCourse(page) {
  const list = await expectLessons(page, ["Our naïve lesson", "Our third lesson", "Electing a leader"]);
  await list.getByText("Our summary </script>").waitFor();
  await list.getByRole("link", { name: "Our naïve lesson" }).click();
  await page.region.getByText("Lesson 1 of 3").waitFor();
  await page.button("中文").click();
  await page.page.getByText("我们的课").first().waitFor();
  await page.page.getByRole("button", { name: "English" }).click();
  await page.button("Continue").waitFor();
}

test("an export has the edited course, and so does an export from that file", SMOKE, () =>
  withPage(CALM, async (page) => {
    await serveCourse(page, "course", EDITED_COURSE);
    await page.open("?mode=learn");
    await openFile(page, (await download(page)).url);
    await expectEditedCourse(page);

    await page.gallery();
    await openFile(page, (await download(page)).url);
    await expectEditedCourse(page);

    // The lesson about clock skew is not in this course.
    const report = await openLogs(page, await recorded("clock-peon-ahead", /^(health-detail|quorum_status)/));
    await report.getByRole("link", { name: "Watch the story" }).first().waitFor();
    assert.equal(await report.getByRole("link", { name: "Take the lesson" }).count(), 0);
    page.assertNoComplaints();
  }));

test("a folder on disk has the edited course once embed has run again, and exports it", () =>
  withPage(CALM, async (page) => {
    const parent = createFolder();
    const embed = () => execFileSync(path.join(ROOT, "target/bin/monscope"), ["embed", parent], { stdio: "pipe" });
    const folder = embed().toString().trim();
    for (const [name, contents] of Object.entries(EDITED_COURSE)) {
      const file = path.join(folder, "course", name);
      mkdirSync(path.dirname(file), { recursive: true });
      writeFileSync(file, contents);
    }
    embed();
    assert.ok(!existsSync(path.join(folder, "monscope-backup-1")));

    await openFile(page, fileUrl(folder, "index.html"));
    await expectEditedCourse(page);
    await page.gallery();
    await openFile(page, (await download(page)).url);
    await expectEditedCourse(page);

    const element = `<mon-scope src="course/${encodeURIComponent(ADDED)}/lesson.en.txt"></mon-scope>`;
    const loader = '<script src="monscope-offline.js"></script>';
    writeFileSync(path.join(folder, "host.html"), `<!doctype html>${loader}${element}`);
    await openFile(page, fileUrl(folder, "host.html"));
    await page.page.getByText("Its host is overloaded.").first().waitFor();
  }));

test("the open lesson's own course is exported, and its missing translations are named", () =>
  withPage(CALM, async (page) => {
    const lessons = { "a/lesson.en.txt": titled("Tuesday"), "b/lesson.en.txt": titled("Monday") };
    await serveCourse(page, "school", { "lessons.txt": "b\na\n", ...lessons });
    await page.open("?src=school/a/lesson.en.txt");
    const { url } = await download(page);
    await page.region.getByText(/translations are missing.*school\/b\/lesson\.zh\.txt, school\/a/).first().waitFor();

    await openFile(page, url);
    await page.region.getByText("Lesson 2 of 2").waitFor();
    await (await page.gallery()).getByRole("link", { name: "Monday" }).click();
    await page.region.getByText("Lesson 1 of 2").waitFor();
    await page.button("中文").click();
    await page.page.getByRole("button", { name: "English" }).waitFor();
    await page.page.getByRole("link", { name: "monscope", exact: true }).click();
    await page.page.getByText("Tuesday").first().waitFor();
  }));

test("an export fails if a file of the course cannot be loaded, and names that file", () =>
  withPage({}, async (page) => {
    await page.open("?autoplay=0");
    for (const [name, response] of Object.entries({
      "lessons.txt": { status: 404 },
      "topics.txt": { status: 503 },
      "02-count-the-seats/lesson.en.txt": { status: 404 },
      "03-the-leader-dies/lesson.en.txt": { body: "<!doctype html>" },
      "04-the-waiting-room/lesson.zh.txt": { status: 503 },
      "05-the-latecomer/lesson.zh.txt": { body: Buffer.from("title \xd1\xa1\xbe\xd9", "latin1") },
    })) {
      await page.page.route(`**/course/${name}`, (route) => route.fulfill(response));
      await page.export("Web page");
      await page.page.getByRole("alert").filter({ hasText: "was not saved" }).filter({ hasText: name }).waitFor();
      await page.page.unroute(`**/course/${name}`);
    }
  }));

test("a lesson with an error blocks the export of the course and of that lesson, but not of a student's run", () =>
  withPage(CALM, async (page) => {
    const name = "03-the-leader-dies/lesson.en.txt";
    await serveCourse(page, "course", { [name]: `${LESSON}ask 70s "Make mon.a lead." "leeder a"*\n` });
    const error = page.page.getByRole("alert").filter({ hasText: `${name}: line 21` }).filter({ hasText: "leader?" });

    await page.open("?mode=learn");
    await page.export("Web page");
    await error.waitFor();

    await page.open("?mode=learn");
    await page.region.getByRole("link", { name: /Lesson 3\b/ }).click();
    await page.region.getByText("Its host is overloaded.").first().waitFor();
    await page.export("Web page");
    await error.waitFor();

    await page.mode("Sandbox").click();
    await download(page);
  }));
