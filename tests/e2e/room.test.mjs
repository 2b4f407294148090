// Whatever is on the page has its room, on screens of every usual size and at 200 % and 400 % zoom: nothing lies over
// anything else, no word is cut, and what can be pressed at one size can be reached at every other.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { crowded } from "./legibility.mjs";
import { openLogs } from "./states.mjs";
import { SMOKE, sample } from "./variants.mjs";

const withPage = harness();

const SIZES = [
  [360, 740],
  [740, 360],
  [820, 1180],
  [1024, 768],
  [1366, 650],
  [1920, 1080],
  [3840, 2160],
  // 1280 × 860 at 200 % and at 400 %.
  [640, 430],
  [320, 215],
];

/** The names of all that can be pressed now. */
const pressable = (region) =>
  region.evaluate((page) =>
    [...page.querySelectorAll("button, input, select, a[href]")]
      .filter((node) => node.checkVisibility({ visibilityProperty: true }) && node.getBoundingClientRect().width > 1)
      .map((node) => node.ariaLabel || node.labels?.[0]?.textContent || node.textContent || node.title)
      .map((name) => name.trim()),
  );

/** The same with every panel and list that the page has, each opened once. */
async function reachable(page) {
  await page.tool("Heal all");
  const all = new Set(await pressable(page.region));
  for (const tab of await page.region.getByRole("tab").all()) {
    await tab.press("Enter");
    for (const name of await pressable(page.region)) all.add(name);
  }
  for (const menu of ["Share", "More", "Time controls"]) {
    if (!(await page.button(menu).isVisible())) continue;
    await page.button(menu).click();
    for (const name of await pressable(page.region)) all.add(name);
    await page.page.keyboard.press("Escape");
  }
  return all;
}

const PAUSED = "?scenario=leader-cut-off&t=25000&autoplay=0";
const STORY = "?scenario=leader-dies&notes=wait&t=22500";
/** What the settings button says of the run is said in the settings, too. */
const ACTS = /^(Kill|Restart|Pause|Cut link|Partition|Quorum exit|Heal all|Share|Embed|Present|Stop when|Help|Theme)/;

for (const [width, height] of sample(SIZES, 4)) {
  test(`at ${width}×${height} everything has its room`, () =>
    withPage({ viewport: { width, height }, hasTouch: width < 900 }, async (page) => {
      const check = async (when) => assert.deepEqual(await page.region.evaluate(crowded), [], when);
      await page.open(STORY);
      await page.region.getByRole("region", { name: "Story" }).waitFor();
      await page.settle();
      await check("a story waits");
      await page.open(PAUSED);
      await page.region.getByRole("tab", { name: "Why" }).waitFor();
      await page.settle();
      await check("paused");
      const here = await reachable(page);
      const logs = await openLogs(page);
      await logs.getByRole("heading", { level: 2 }).waitFor();
      await page.settle();
      await check("a recorded run");
      await logs.getByRole("button", { name: "Simulate a run like this" }).first().press("Enter");
      await page.button("Back to the report").waitFor();
      await page.button("Pause the run").press("Enter");
      await page.page.setViewportSize({ width: 1280, height: 860 });
      await page.settle();
      const there = [...(await reachable(page))].filter((name) => ACTS.test(name));
      assert.ok(there.length > 10, there.join());
      assert.deepEqual(there.filter((name) => !here.has(name)), []);
    }));
}

test("every control has its room while it says more", SMOKE, () =>
  withPage({ clock: "manual" }, async (page) => {
    const check = async (when) => assert.deepEqual(await page.region.evaluate(crowded), [], when);
    for (const [width, height] of sample([[820, 1180], [1180, 820], [1280, 860], [360, 740]], 3)) {
      await page.page.setViewportSize({ width, height });
      await page.open(PAUSED);
      await page.monitor("a").press("k");
      await page.expectMonitor("a", "down");
      await page.tool("Undo: kill mon.a");
      await check(`${width}: with something to take back`);
      await page.open("?scenario=leader-dies&seed=21&t=19300&autoplay=0&speed=1");
      await page.region.press("Space");
      await page.expectVisible(page.region.getByText(/^slowed \d+×/));
      await check(`${width}: while time is slowed down`);
    }
  }));

/**
 * Embeds a finished election in a column. Returns the element's height before the wasm has loaded.
 * @param {import("./monscope-page.mjs").MonscopePage} page
 * @param {number} width
 * @param {Record<string, string>} attributes
 */
async function embed(page, width, attributes) {
  await page.openFixture("blank.html");
  const height = await page.page.evaluate(
    async (options) => {
      await import("/docs/monscope/monscope-element.js");
      const element = document.createElement("mon-scope");
      for (const [name, value] of Object.entries(options.attributes)) element.setAttribute(name, value);
      element.style.width = `${options.width}px`;
      return document.body.appendChild(element).offsetHeight;
    },
    { width, attributes: { scenario: "leader-dies", t: "29000", ...attributes } },
  );
  await page.ready();
  await page.settle();
  return height;
}

/** @param {Element} label */
const isLegible = (label) =>
  label.checkVisibility({ visibilityProperty: true }) &&
  getComputedStyle(label).clipPath === "none" &&
  label.scrollWidth <= label.clientWidth;

const EMBEDS = [
  {},
  { show: "timeline" },
  { show: "timeline,why" },
  { show: "stage,transport,timeline" },
  { show: "stage,transport,timeline", notes: "wait" },
];

for (const attributes of sample(EMBEDS, 4)) {
  test(`the timeline is labelled in a 700 px column with ${JSON.stringify(attributes)}`, () =>
    withPage({}, async (page) => {
      await embed(page, 700, attributes);
      const time = page.region.locator("[part=time]");
      for (const text of ["mon.a", "mon.e", "Detect", "Propose", "Vote", "Wait", "4.90 s", "Victory"]) {
        assert.ok(await time.getByText(text, { exact: true }).evaluate(isLegible), text);
      }
      const lanes = await time.locator(".lanes").boundingBox();
      const phases = await time.locator(".phase-bar").boundingBox();
      assert.ok(lanes.height >= 84, `${lanes.height} px is too low for messages and epochs`);
      assert.deepEqual([phases.x, phases.width], [lanes.x, lanes.width]);
      assert.deepEqual(await page.region.evaluate(crowded), []);
      page.assertNoComplaints();
    }));
}

for (const width of sample([360, 700, 1100], 3)) {
  test(`a timeline without other parts fills an element that is ${width} px wide`, () =>
    withPage({ hasTouch: width < 700 }, async (page) => {
      for (const scenario of ["leader-dies", "exit-vs-kill"]) {
        for (const show of ["timeline", "transport,timeline"]) {
          const reserved = await embed(page, width, { scenario, show });
          const box = await page.page.locator("mon-scope").boundingBox();
          const lanes = await page.region.locator(".lanes").last().boundingBox();
          const unused = box.y + box.height - lanes.y - lanes.height;
          // Compared lanes have a fixed height.
          const limit = scenario === "leader-dies" ? 8 : 100;
          assert.ok(unused >= 0 && unused <= limit, `${scenario}, ${show}: ${unused} px below the lanes`);
          assert.ok(reserved <= 280, `${reserved} px`);
          assert.equal(box.height, reserved);
        }
      }
    }));
}
