// Forced colors, such as Windows' contrast themes. These tests measure the pixels of screenshots and exported files.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { SMOKE } from "./variants.mjs";
import { stableImage } from "./wait.mjs";

const withPage = harness();

const ELECTION = "?scenario=leader-dies&autoplay=0&t=19400";
/** WCAG's minimum contrast for text. */
const MIN_CONTRAST = 4.5;
/** The default text color of an electing monitor, and the fill of a peon's lane. */
const HUES = {
  light: { electing: "134,28,136", peon: "44,87,194" },
  dark: { electing: "226,162,223", peon: "94,136,247" },
};
const BACKGROUNDS = { light: "255,255,255", dark: "0,0,0" };

/** Lists the colors of an image as "r,g,b", the most frequent first. Runs in the page. */
async function listColors(base64) {
  const bitmap = await createImageBitmap(new Blob([Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0))]));
  const context = new OffscreenCanvas(bitmap.width, bitmap.height).getContext("2d");
  context.drawImage(bitmap, 0, 0);
  const { data } = context.getImageData(0, 0, bitmap.width, bitmap.height);
  const counts = new Map();
  for (let i = 0; i < data.length; i += 4) {
    const color = `${data[i]},${data[i + 1]},${data[i + 2]}`;
    counts.set(color, (counts.get(color) ?? 0) + 1);
  }
  return [...counts.keys()].sort((a, b) => counts.get(b) - counts.get(a));
}

async function colorsOf({ page }, locator) {
  const image = await stableImage(page, async () => (await locator.screenshot()).toString("base64"));
  return page.evaluate(listColors, image);
}

function luminance(color) {
  const linear = (value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4);
  const [red, green, blue] = color.split(",").map((value) => linear(value / 255));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

/** Asserts that some pixel of the element contrasts with its background. */
async function assertLegible(page, locator) {
  const levels = (await colorsOf(page, locator)).map((color) => luminance(color) + 0.05);
  const contrast = Math.max(...levels.map((level) => Math.max(level / levels[0], levels[0] / level)));
  assert.ok(contrast >= MIN_CONTRAST, `${locator} has a contrast of ${contrast.toFixed(1)}`);
}

/** Asserts that the element looks different without the attribute that marks it. */
async function assertMarked(page, locator, attribute) {
  const element = await locator.elementHandle();
  const marked = await colorsOf(page, element);
  await element.evaluate((it, name) => it.removeAttribute(name), attribute);
  const unmarked = new Set(await colorsOf(page, element));
  assert.ok(marked.slice(0, 3).some((color) => !unmarked.has(color)), `${locator} has no visible mark`);
}

async function save(page, format) {
  const [download] = await Promise.all([page.page.waitForEvent("download"), page.export(format)]);
  return readFile(await download.path());
}

const stageText = (page, text) => page.page.locator(".ring text").filter({ hasText: text }).first();
const lanes = (page) => page.region.locator(".lanes");

for (const [colorScheme, otherScheme] of [["light", "dark"], ["dark", "light"]]) {
  const options = { colorScheme, forcedColors: "active", viewport: { width: 1366, height: 657 } };
  const { electing, peon } = HUES[colorScheme];

  test(`a ${colorScheme} system's colors replace the theme and the host's colors`, () =>
    withPage(options, async (page) => {
      await page.open(`${ELECTION}&theme=${otherScheme}`);
      await page.page.locator("mon-scope").evaluate((host, color) => {
        for (const name of ["ink", "electing-ink", "peon"]) host.style.setProperty(`--monscope-${name}`, color);
      }, `rgb(${BACKGROUNDS[colorScheme]})`);

      await assertLegible(page, stageText(page, "mon.b"));
      await assertLegible(page, stageText(page, "candidate"));
      assert.ok((await colorsOf(page, lanes(page))).includes(peon), "the timeline shows the peons");
      await assertLegible(page, page.button("Continue"));
      await assertMarked(page, page.region.getByRole("button", { name: /^Vote/ }), "aria-current");
      await assertLegible(page, (await page.panel("Sequence")).locator("text", { hasText: "mon.b" }).first());
      page.assertNoComplaints();
    }));

  test(`exported images have the colors of a ${colorScheme} system`, () =>
    withPage(options, async (page) => {
      await page.open(`${ELECTION}&theme=${otherScheme}`);
      const png = await page.page.evaluate(listColors, (await save(page, "Image (PNG)")).toString("base64"));
      assert.equal(png[0], BACKGROUNDS[colorScheme]);
      assert.ok(png.includes(electing) && png.includes(peon));

      // The animation's background is the same for every viewer, so its hues must be too.
      const animation = (await save(page, /^Animation/)).toString().replaceAll(", ", ",").toLowerCase();
      assert.ok(animation.includes(`rgb(${electing})`));
      assert.ok(!animation.includes(`rgb(${HUES[otherScheme].electing})`));
      page.assertNoComplaints();
    }));
}

test("the timeline repaints when forced colors are switched, even if the background stays the same", () =>
  withPage({ colorScheme: "light" }, async (page) => {
    await page.page.addInitScript(() => {
      const sheet = new CSSStyleSheet();
      sheet.replaceSync("mon-scope { --monscope-bg: #fff; --monscope-peon: rgb(1, 200, 3); }");
      document.adoptedStyleSheets = [sheet];
    });
    await page.open(ELECTION);
    for (const [forcedColors, peon] of [["active", HUES.light.peon], ["none", "1,200,3"]]) {
      await page.page.emulateMedia({ forcedColors });
      assert.ok((await colorsOf(page, lanes(page))).includes(peon), `forced colors: ${forcedColors}`);
    }
    page.assertNoComplaints();
  }));

test("a figure follows the system when forced colors are switched on", SMOKE, () =>
  withPage({ colorScheme: "dark" }, async (page) => {
    const body = `<!doctype html><script type="module" src="/docs/monscope/monscope-figure.js"></script>
      <p><a href="#figure" data-mon="b">mon.b</a></p>
      <mon-figure id="figure" scenario="leader-dies" from="10s" theme="light"></mon-figure>`;
    await page.page.route("**/figure.html", (route) => route.fulfill({ body, contentType: "text/html" }));
    await page.openFixture("figure.html");
    await page.ready();
    await page.page.emulateMedia({ forcedColors: "active" });

    await assertLegible(page, stageText(page, "mon.b"));
    const badge = await colorsOf(page, page.page.getByRole("link", { name: "mon.b" }));
    assert.ok(badge.includes(HUES.dark.peon), "the link's badge has the color of the monitor");
    const track = await colorsOf(page, page.page.locator(".scrubber ol"));
    assert.notEqual(track[0], BACKGROUNDS.dark, "the scrubber has a track");
    page.assertNoComplaints();
  }));
