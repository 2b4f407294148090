// The manual, as `make book` built it, served below a base path.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { describe, test } from "node:test";
import { PRIMER_FIGURES } from "./content.mjs";
import { harness } from "./harness.mjs";
import { SMOKE, sample } from "./variants.mjs";

const withPage = harness();

const docs = new URL("../../docs/", import.meta.url);
const read = (name) => readFileSync(new URL(name, docs), "utf8");
const chapters = [...read("SUMMARY.md").matchAll(/([\w.-]+)\.md\)/g)].map(([, name]) => name);

const open = (page, chapter) => page.page.goto(`${page.origin}/docs/book/${chapter}.html`);

/** The note of each scenario on the election page, in order, and the branch that it describes. */
const notes = [...read("election.md").matchAll(/\]\((election\/[\w-]+\.txt)\)$/gm)].map(([, file]) => {
  const [, seconds, en, zh] = /^note ([\d.]+)s "(.+)"\nin zh "(.+)"$/m.exec(read(file));
  const [, branch] = /^expect by \S+ branch (\S+)/m.exec(read(file));
  return { file, at_ms: Math.round(Number(seconds) * 1000), branch, text: { en, zh } };
});

/** Scrolls to an element and waits until its cluster has started. */
async function start(page, element) {
  await element.scrollIntoViewIfNeeded();
  await page.page.waitForFunction((host) => host.cluster, await element.elementHandle());
}

const timeOf = (element) => element.evaluate((host) => host.cluster.snapshot().at_ms);
const expectationsOf = (element) => element.evaluate((host) => host.cluster.scenario().expect);

describe("the book", () => {
  test("the chapters are the pages of docs/ and the changelog", SMOKE, () => {
    const pages = readdirSync(docs).filter((name) => name.endsWith(".md") && name !== "SUMMARY.md");
    const stems = pages.map((name) => name.replace(/\.md$/, ""));
    assert.deepEqual([...stems, "CHANGELOG"].sort(), chapters.toSorted());
  });

  test("every chapter fits a phone, and requests nothing from other hosts", () =>
    withPage({ viewport: { width: 360, height: 740 } }, async (page) => {
      for (const chapter of chapters) {
        await open(page, chapter);
        assert.equal(await page.overhang(), 0, chapter);
      }
      page.assertNoComplaints();
    }));

  for (const [lang, chapter, play] of [["en", "election", "Play"], ["zh", "election.zh", "播放"]]) {
    test(`each figure of ${chapter}.md plays, and stops just after its branch`, () =>
      withPage({}, async (page) => {
        await open(page, chapter);
        const elements = await page.page.locator(".scenario mon-figure").all();
        assert.equal(elements.length, read(`${chapter}.md`).split("\n## ").length - 1);
        for (const [index, { file, at_ms, branch, text }] of sample([...notes.entries()], 5, lang === "en" ? 0 : 2)) {
          const element = elements[index];
          await start(page, element);
          await element.getByRole("note").filter({ hasText: text[lang] }).waitFor();
          await element.getByRole("button", { name: play, exact: true }).waitFor();
          await element.locator(".reached").getByTitle(new RegExp(`^${branch}:`, "m")).first().waitFor();
          await page.frames();
          assert.equal(await timeOf(element), at_ms, file);
          // The CLI's tests check that this expectation holds.
          const due = (await expectationsOf(element)).find(({ by_ms }) => by_ms === at_ms);
          assert.equal(due?.branch.id, branch, file);
        }
        page.assertNoComplaints();
      }));
  }

  for (const chapter of sample(["election", "election.zh"], 2)) {
    test(`one figure of ${chapter}.md shows each function that its links name`, () =>
      withPage({ clock: "manual" }, async (page) => {
        await open(page, chapter);
        const element = page.page.locator("mon-figure#election");
        await start(page, element);
        const links = await page.page.locator('a[href$="#election"][data-play]').all();
        assert.equal(links.length, 9);
        for (const link of links) {
          await link.click();
          const listing = element.getByRole("list", { name: new RegExp(`::${await link.textContent()}\\b`) });
          await page.expectVisible(listing.locator(".reached").first());
        }
        page.assertNoComplaints();
      }));
  }

  test("with reduced motion, the menu bar does not cover a figure to which a link scrolls up", () =>
    withPage({ viewport: { width: 360, height: 640 }, reducedMotion: "reduce" }, async (page) => {
      await open(page, "election");
      const element = page.page.locator("mon-figure#election");
      await start(page, element);
      const link = page.page.locator('a[data-play="handle_ack on b"]');
      const nextFrame = () => page.page.evaluate(() => new Promise(requestAnimationFrame));
      await link.evaluate((anchor) => anchor.scrollIntoView({ block: "center" }));
      await nextFrame();
      await link.click();
      await nextFrame();

      const bar = await page.page.locator("#mdbook-menu-bar").boundingBox();
      const figure = await element.boundingBox();
      assert.ok(bar.y + bar.height <= figure.y + 1, `the bar is at ${bar.y}, and the figure at ${figure.y}`);
    }));

  test("Play repeats a figure's event, and its arrow keys do not change the chapter", SMOKE, () =>
    withPage({}, async (page) => {
      await open(page, "election");
      const element = page.page.locator(".scenario mon-figure").first();
      await start(page, element);
      const play = element.getByRole("button", { name: "Play", exact: true });
      const hasStopped = async () => (await timeOf(element)) === notes[0].at_ms;
      await page.until(hasStopped, "autoplay reaches the note");
      await play.press("ArrowRight");
      await play.click();
      await page.until(async () => (await timeOf(element)) < notes[0].at_ms, "the step starts over");
      await page.until(hasStopped, "time advances");
      assert.match(page.page.url(), /election\.html$/);
      page.assertNoComplaints();
    }));

  for (const chapter of sample(["index", "primer", "primer.zh"], 2)) {
    test(`the links of the article control its figures in ${chapter}.html`, () =>
      withPage({}, async (page) => {
        await open(page, chapter);
        assert.equal(await page.page.locator("mon-figure").count(), PRIMER_FIGURES.length);
        const element = page.page.locator("mon-figure#rank");
        await start(page, element);
        await page.page.locator('a[href="#rank"][data-do="restart a"]').click();
        await element.scrollIntoViewIfNeeded();
        const hasRestarted = () => element.evaluate((host) => host.cluster.snapshot().monitors[0].state !== "down");
        await page.until(hasRestarted, "mon.a restarts");
        page.assertNoComplaints();
      }));
  }

  test("without JavaScript, a figure is an image in the language of the page, and the pseudocode is text", SMOKE, () =>
    withPage({ javaScriptEnabled: false }, async (page) => {
      await open(page, "election.zh");
      const image = page.page.locator("mon-figure img").first();
      await image.waitFor();
      assert.match(await image.getAttribute("src"), /\.zh\.svg$/);
      await page.page.getByText("伪代码：defer").click();
      for (const id of ["| DEFER-3", "| A-DEFER-4"]) await page.page.getByText(id).waitFor();
    }));
});
