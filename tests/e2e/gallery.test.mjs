// The list under Learn: its pictures, its search, its keys, and small screens.
import assert from "node:assert/strict";
import { test } from "node:test";
import { PATH, STORIES } from "./content.mjs";
import { harness } from "./harness.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const story = (page, title) => page.region.getByRole("region", { name: "Story" }).getByText(title, { exact: true });

test("the gallery opens at once, and then gets its pictures", () =>
  withPage({}, async (page) => {
    await page.open("?autoplay=0");
    const stories = (await page.gallery()).getByRole("link");
    const pictures = stories.locator("svg circle:first-of-type");
    const count = await stories.count();
    assert.ok(count >= 50, `${count}`);
    const urls = await stories.filter({ visible: true }).evaluateAll((links) => links.map((link) => link.href));
    assert.equal(urls.length, count, "each link is visible");
    // The story of each rule is also listed under its lesson.
    const repeated = urls.filter((url, index) => urls.indexOf(url) < index);
    const ruleStories = STORIES.filter((story) => story.startsWith("why-"));
    assert.deepEqual(repeated.map((url) => /scenario=([\w-]+)/.exec(url)?.[1]).sort(), ruleStories.sort());
    const nested = page.region.getByRole("listitem").getByRole("listitem");
    const cardCount = count - (await nested.count());
    await page.until(async () => (await pictures.count()) === cardCount, "each card has its picture");
    const lesson = page.region.getByRole("listitem").filter({ hasText: "Lesson 3" });
    await lesson.getByRole("link", { name: "A peon dies Story" }).waitFor();
    assert.match(await stories.first().getAttribute("href"), /primer\.html$/);
    assert.deepEqual(await stories.locator("small:empty").all(), [], "each entry has a summary");
    assert.equal(await page.region.getByRole("heading", { name: "Lessons" }).count(), 0, "each lesson has a topic");
    assert.equal(await page.monitor("a").count(), 0, "the list has the whole page");
    page.assertNoComplaints();
  }));

test("typing searches the stories and their notes, and Enter opens the first", SMOKE, () =>
  withPage({}, async (page) => {
    await page.open("?autoplay=0");
    const gallery = await page.gallery();
    const { keyboard } = page.page;
    const stories = gallery.getByRole("link");
    await keyboard.type("leftover");
    await page.until(async () => (await stories.count()) === 1, "what the list itself says is found, too");
    for (let i = 0; i < "leftover".length; i += 1) await keyboard.press("Backspace");
    await keyboard.type("mtu");
    await page.until(async () => (await stories.count()) === 1, "one story is left");
    await keyboard.press("ArrowDown");
    await stories.and(page.region.locator(":focus")).waitFor();
    await keyboard.press("ArrowUp");
    await keyboard.type(" nonsense");
    await page.region.getByText("No lessons or stories match your search.").waitFor();
    for (let i = 0; i < " nonsense".length; i += 1) await keyboard.press("Backspace");
    await keyboard.press("Enter");
    await story(page, /^A wrong MTU/).waitFor();
    await gallery.waitFor({ state: "hidden" });
    await page.page.goBack();
    await page.until(async () => (await gallery.getByRole("searchbox").inputValue()) === "mtu", "the search is kept");
    page.assertNoComplaints();
  }));

test("a function name finds the guide to the election code, and Enter opens it", () =>
  withPage({}, async (page) => {
    await page.open("?autoplay=0");
    const gallery = await page.gallery();
    await gallery.getByRole("searchbox").fill("handle_propose");
    await gallery.getByRole("link", { name: "How the election works" }).waitFor();
    await page.page.keyboard.press("Enter");
    await page.page.getByRole("heading", { level: 1, name: "How the election works" }).waitFor();
  }));

test("the search knows the terms that operators use", () =>
  withPage({}, async (page) => {
    await page.open("?autoplay=0");
    const gallery = await page.gallery();
    for (const [term, found] of [
      ["partition", "A minority is cut off"],
      ["OSDs", "Clients during a monitor outage"],
      ["stretch", "A third site decides"],
      ["split brain", "Two against two"],
    ]) {
      await gallery.getByRole("searchbox").fill(term);
      await gallery.getByRole("link", { name: found }).waitFor();
      assert.equal(await gallery.getByRole("link", { name: "A single monitor" }).count(), 0);
    }
  }));

for (const viewport of [
  { width: 360, height: 740 },
  { width: 740, height: 360 },
  { width: 1366, height: 650 },
]) {
  test(`at ${viewport.width}×${viewport.height} the last story can be reached`, () =>
    withPage({ clock: "manual", viewport, hasTouch: viewport.width < 800 }, async (page) => {
      await page.open("?autoplay=0");
      const gallery = await page.gallery();
      const last = gallery.getByRole("link").last();
      const inside = async (locator) => {
        const { x, y, width, height } = await locator.boundingBox();
        return x >= 0 && y >= 0 && x + width <= viewport.width && y + height <= viewport.height;
      };
      await last.scrollIntoViewIfNeeded();
      assert.ok(await inside(last));
      assert.ok(await inside(gallery.getByRole("searchbox")), "the search stays in view");
      await last.click();
      await story(page, "A leftover timer triggers an election").waitFor();
      page.assertNoComplaints();
    }));
}

test("the first story leads to the list, another story to the path, and its end to Sandbox", SMOKE, () =>
  withPage({}, async (page) => {
    const finish = () => page.steps.press("End");
    await page.finishPath(PATH.length - 1);
    await page.open("?autoplay=0");
    await finish();
    await page.button("All topics").click();
    await page.region.getByRole("link", { name: /^The leader dies.*Story.*finished/ }).waitFor();
    await page.region.getByRole("link").last().click();
    await finish();
    await page.button("Next: Clients during a monitor outage").waitFor();
    await page.open("?src=course/15-clients-without-quorum/lesson.en.txt&t=120000&autoplay=0");
    await page.button("Next: Sandbox").click();
    await page.region.getByText("Test cluster", { exact: true }).waitFor();
    page.assertNoComplaints();
  }));

test("Help links to the manual in the site", () =>
  withPage({}, async (page) => {
    await page.open("?autoplay=0");
    await page.page.keyboard.press("?");
    await page.page.goto(await page.page.getByRole("link", { name: "Open the manual" }).getAttribute("href"));
    await page.page.getByRole("link", { name: "Scenario format" }).click();
    await page.page.getByRole("heading", { level: 1, name: "Scenario format" }).waitFor();
    page.assertNoComplaints();
  }));

test("the scenarios in the site's manual are live figures, in both languages", () =>
  withPage({ viewport: { width: 360, height: 740 } }, async (page) => {
    for (const [chapter, play, note] of [
      ["election", "Play", "mon.a has called an election and then"],
      ["election.zh", "播放", "mon.a 先发起选举"],
    ]) {
      await page.page.goto(`${page.origin}/docs/monscope/manual/${chapter}.html`);
      const figure = page.page.locator(".scenario mon-figure").first();
      await figure.scrollIntoViewIfNeeded();
      await figure.getByRole("note").filter({ hasText: note }).waitFor();
      await figure.getByRole("button", { name: play, exact: true }).waitFor();
      assert.equal(await page.overhang(), 0);
    }
    page.assertNoComplaints();
  }));
