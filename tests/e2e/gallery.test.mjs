// The gallery: a list of stories to look through, by search, by keys, and on a telephone.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";

const withPage = harness();

test("the gallery opens at once, and then gets its pictures", () =>
  withPage({}, async (page) => {
    await page.open("?autoplay=0");
    const gallery = await page.gallery();
    const stories = gallery.getByRole("menuitemradio");
    const pictures = stories.locator("svg circle:first-of-type");
    const count = await stories.count();
    assert.ok(count >= 30, `${count}`);
    await page.until(async () => (await pictures.count()) === count, "each story has its picture");
    page.assertNoComplaints();
  }));

test("who types finds stories by the words of their notes, and opens the first by Enter", () =>
  withPage({}, async (page) => {
    await page.open("?autoplay=0");
    const gallery = await page.gallery();
    const { keyboard } = page.page;
    const stories = gallery.getByRole("menuitemradio");
    await keyboard.type("leftover");
    await page.until(async () => (await stories.count()) === 1, "what the list itself says is found, too");
    for (let i = 0; i < "leftover".length; i += 1) await keyboard.press("Backspace");
    await keyboard.type("mtu");
    await page.until(async () => (await stories.count()) === 1, "one story is left");
    await keyboard.press("ArrowDown");
    await keyboard.press("ArrowUp");
    await keyboard.type(" nonsense");
    await page.region.getByText("No story mentions this.").waitFor();
    for (let i = 0; i < " nonsense".length; i += 1) await keyboard.press("Backspace");
    await keyboard.press("Enter");
    await page.region.getByRole("button", { name: "A wrong MTU" }).first().waitFor();
    await gallery.waitFor({ state: "hidden" });
    page.assertNoComplaints();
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
      const last = gallery.getByRole("menuitemradio").last();
      const inside = async (locator) => {
        const { x, y, width, height } = await locator.boundingBox();
        return x >= 0 && y >= 0 && x + width <= viewport.width && y + height <= viewport.height;
      };
      assert.ok(await inside(gallery.getByRole("menuitem", { name: "Paste or open" })), "always in sight");
      await last.scrollIntoViewIfNeeded();
      assert.ok(await inside(last));
      await last.click();
      await page.region.getByTitle("Scenario").filter({ hasText: "A timer outlives its election" }).waitFor();
      page.assertNoComplaints();
    }));
}
