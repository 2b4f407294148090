// The size of an exported web page, and its startup from disk beside that of the same lesson from a local server.
import { statSync } from "node:fs";
import { LESSON, download } from "../tests/e2e/disk.mjs";
import { MonscopePage } from "../tests/e2e/monscope-page.mjs";

/** Clicks Share as soon as it exists, and waits for its menu. Runs in the page, to leave out Playwright's polling. */
function timeFirstClick() {
  window.clickHandled = new Promise((resolve) => {
    /** @type {HTMLElement | undefined} */
    let button;
    const poll = () => {
      const root = document.querySelector("mon-scope")?.shadowRoot;
      if (!button) (button = root?.querySelector("[aria-label=Share]"))?.click();
      if (root?.querySelector("[role=menuitem]")) resolve(performance.now());
      else requestAnimationFrame(poll);
    };
    poll();
  });
}

/**
 * @param {Parameters<typeof MonscopePage.create>[0]} browser
 * @param {string} origin
 * @param {number} runs
 */
export async function measureWebPage(browser, origin, runs) {
  const link = `#s=${encodeURIComponent(LESSON)}`;
  const author = await MonscopePage.create(browser, origin);
  const { file, url } = await download(await author.open(link));
  await author.close();
  console.log("web page, kB:", Math.round(statSync(file).size / 1_000));
  for (const [name, target] of [["from disk", url], ["from a local server", `${origin}/docs/monscope/${link}`]]) {
    const times = [];
    for (let run = 0; run < runs; run++) {
      const page = await browser.newPage();
      await page.addInitScript(timeFirstClick);
      await page.goto(target, { waitUntil: "commit" });
      times.push(Math.round(await page.evaluate(() => window.clickHandled)));
      await page.close();
    }
    console.log(`${name}, ms until a click is handled:`, times.sort((a, b) => a - b)[Math.floor(runs / 2)]);
  }
}
