// The end of a walk: another person opens its link, and sees the same picture.
import assert from "node:assert/strict";
import { MonscopePage } from "../monscope-page.mjs";
import { phrase } from "./phrases.mjs";

/** The simulation's state, and the monitors and headline as the page describes them. */
async function pictureOf(page, lang) {
  const region = page.getByRole("region", { name: phrase(lang, "PageRegion") }).first();
  const stage = region.getByRole("group", { name: phrase(lang, "PageStage") });
  const monitors = stage.getByRole("button", { name: /^mon\./ });
  return {
    snapshot: await page.evaluate(() => document.querySelector("mon-scope").cluster.snapshot()),
    monitors: await monitors.evaluateAll((buttons) => buttons.map((button) => button.getAttribute("aria-label"))),
    headline: await region.getByRole("heading", { level: 1 }).allTextContents(),
  };
}

/** @param {import("./walk.mjs").Walk} walk */
export async function shareLink(walk) {
  const { app, page, lang } = walk;
  await walk.cancelTool();
  const pause = walk.find("button", "TimePause");
  if (await pause.isVisible()) await pause.click();
  const sent = await pictureOf(page, lang);
  await walk.find("button", "ShareTitle").click();
  await walk.find("menuitem", "ShareLinkItem").click();
  const link = await walk.find("textbox", "ShareLink").inputValue();
  await walk.press("Escape");

  const options = { clock: /** @type {const} */ ("manual"), viewport: page.viewportSize(), locale: lang };
  const recipient = await MonscopePage.create(page.context().browser(), app.origin, options);
  try {
    await recipient.page.goto(link);
    await recipient.ready();
    assert.deepEqual(await pictureOf(recipient.page, lang), sent);
    // The sender's actions have replaced the story, so none of its text may appear.
    if (walk.requested.length > 0) {
      const { title, notes = [] } = await recipient.page.evaluate(() => {
        return document.querySelector("mon-scope").cluster.scenario();
      });
      assert.deepEqual(notes, []);
      assert.notEqual(title, "The leader dies");
    }
    recipient.assertNoComplaints();
  } finally {
    await recipient.close();
  }
}
