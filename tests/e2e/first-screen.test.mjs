// The first screen: what it shows, when the other parts appear, and what moves then.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { sample } from "./variants.mjs";

const withPage = harness();

const LAPTOP = { viewport: { width: 1366, height: 657 } };
const PHONE = { viewport: { width: 360, height: 640 }, hasTouch: true };
const STEP_COUNT = 11;
/** The step in which the story kills mon.a. */
const FAULT_STEP = 3;
const CONTROL_ROLES = ["button", "link", "tab", "slider", "checkbox"];

/** Whether a screen reader or the keyboard can reach the playback controls, the timeline and the tabs. */
async function partsOf({ page }) {
  const parts = [
    page.getByRole("button", { name: /^(Time controls|时间控制)$/ }),
    page.locator(".phase-bar:visible, .lanes:visible"),
    page.getByRole("tablist"),
  ];
  return Promise.all(parts.map(async (part) => (await part.count()) > 0));
}

async function expectParts(page, areShown, message = "") {
  await page.settle();
  assert.deepEqual(await partsOf(page), Array(3).fill(areShown), message);
}

/** Goes to a step without playing. A phone has no slider that a test could fill. */
async function continueTo(page, step) {
  const slider = page.page.locator(".story").getByRole("slider", { includeHidden: true });
  await page.until(async () => {
    if ((await slider.inputValue()) === `${step}`) return true;
    await page.page.keyboard.press("PageDown");
    return false;
  }, `step ${step}`);
  await page.settle();
}

/** Counts the visible words and numbers. It runs in the page. */
function countWords(root) {
  let count = 0;
  const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const { data, parentElement } = /** @type {Text} */ (texts.currentNode);
    const isVisible = parentElement.checkVisibility({ visibilityProperty: true });
    if (!isVisible || parentElement.getBoundingClientRect().width <= 1) continue;
    count += data.split(/\s+/).filter((word) => /[\p{L}\d]/u.test(word)).length;
  }
  return count;
}

for (const [name, screen, maxControls, maxWords] of /** @type {const} */ ([
  ["a laptop", LAPTOP, 27, 80],
  ["a phone", PHONE, 23, 76],
])) {
  test(`${name} shows at most ${maxControls} controls and ${maxWords} words`, (context) =>
    withPage(screen, async (page) => {
      await page.open();
      await expectParts(page, false);

      let controls = 0;
      for (const role of CONTROL_ROLES) controls += await page.region.getByRole(role).count();
      const words = await page.region.evaluate(countWords);
      context.diagnostic(`${controls} controls, ${words} words`);
      assert.ok(controls <= maxControls && words <= maxWords, `${controls} controls, ${words} words`);
      page.assertNoComplaints();
    }));

  test(`Kill, Partition and Quorum exit work at once on ${name}, and bring the other parts`, () =>
    withPage({ ...screen, clock: "manual" }, async (page) => {
      const experiments = [["Kill", "a", "b"], ["Partition", "ab", "c"], ["Quorum exit", "a", "b"]];
      for (const [tool, monitors, leader] of experiments) {
        await page.open();
        await page.button(tool).click();
        for (const monitor of monitors) {
          await expectParts(page, false, tool);
          await page.monitor(monitor).click();
        }
        if (tool === "Partition") await page.button("Cut off").click();
        await expectParts(page, true, tool);
        // The outcome does not depend on the screen, and playing it takes long.
        if (screen === LAPTOP) await page.expectVerdict(`mon.${leader} leads`);

        await page.button("Return to the story").click();
        await page.button("Continue").waitFor();
        await expectParts(page, true, `after ${tool}`);
      }
      page.assertNoComplaints();
    }));

  for (const lang of ["en", "zh"]) {
    test(`controls move at most once during the story on ${name}, and Continue never (${lang})`, () =>
      withPage({ ...screen, clock: "manual" }, async (page) => {
        await page.open(`?lang=${lang}`);
        const controls = page.page.locator(".modes a, .tools .row button, .disc-button .grip, .story-foot .primary");
        // The last step's button has a longer label, so only the corners are compared.
        const corners = () =>
          controls.evaluateAll((all) => all.map((one) => one.getBoundingClientRect()).map(({ x, y }) => [x, y]));
        const hiddenTextHeight = () =>
          page.page.locator(".story-text").evaluate((text) => text.scrollHeight - text.clientHeight);

        await page.settle();
        let expected = await corners();
        const mainButton = await page.page.locator(".story-foot .primary").boundingBox();
        assert.equal(expected.length, 3 + 6 + 5 + 1);
        for (let step = 1; step <= STEP_COUNT; step++) {
          await continueTo(page, step);
          await expectParts(page, step >= FAULT_STEP, `step ${step}`);
          // On a laptop, the cluster and its tools make room for the timeline.
          if (step === FAULT_STEP && screen === LAPTOP) expected = await corners();
          assert.deepEqual(await corners(), expected, `step ${step}`);
          assert.ok(expected.some(([x, y]) => x === mainButton.x && y === mainButton.y), `step ${step}`);
          if (screen === LAPTOP || step === 1) assert.equal(await hiddenTextHeight(), 0, `step ${step}`);
        }
      }));
  }
}

test("step 1 offers Continue directly below its text, then Kill, and three other ways in", () =>
  withPage(LAPTOP, async (page) => {
    await page.open();
    const invitation = page.region.getByText(/^Continue to watch the leader fail, or Kill it/);
    const text = await invitation.boundingBox();
    const button = await page.button("Continue").boundingBox();
    assert.ok(button.y - (text.y + text.height) < 60, `${button.y - text.y} px`);

    await page.button("Continue").click();
    await invitation.waitFor({ state: "detached" });
    await page.button("Back").click();
    const ways = page.region.getByRole("list", { name: "Other ways to start" }).getByRole("link");
    const titles = ["Lesson 1: Electing a leader", "Be a monitor", "How Ceph monitors elect a leader"];
    assert.deepEqual(await ways.allInnerTexts(), titles);
    await ways.last().click();
    await page.page.getByRole("heading", { name: "How Ceph monitors elect a leader" }).waitFor();
    await page.page.goBack();
    await expectParts(await page.ready(), false);

    await page.open("?lang=zh");
    const primer = page.page.getByRole("list", { name: "其他入门方式" }).getByRole("link").last();
    assert.match(await primer.getAttribute("href"), /primer\.zh\.html$/);
  }));

test("the cluster fills a laptop's screen, and a second click on a killed monitor's old place does nothing", () =>
  withPage({ ...LAPTOP, clock: "manual" }, async (page) => {
    for (const name of sample(["c", "a", "b", "d", "e"], 5)) {
      await page.page.goto("about:blank");
      await page.open();
      const kill = await page.button("Kill").boundingBox();
      assert.ok(kill.y + kill.height > LAPTOP.viewport.height - 20, `the tools end at ${kill.y + kill.height} px`);

      // Hold the page in the moment after the click, however slow the machine is.
      await page.region.evaluate((root) => {
        root.addEventListener("transitionrun", () => {
          for (const transition of root.getAnimations({ subtree: true })) {
            if (transition.transitionProperty === "pointer-events") transition.pause();
          }
        });
      });
      await page.button("Kill").click();
      const { x, y, width, height } = await page.monitor(name).locator(".grip").boundingBox();
      const click = () => page.page.mouse.click(x + width / 2, y + height / 2);
      await click();
      await expectParts(page, true);
      const killedAt = await page.now();

      await click();
      await page.settle();
      assert.equal(await page.now(), killedAt, name);
      assert.equal(await page.button("Pause the run").count(), 1, name);
      assert.equal(await page.button(`Undo: kill mon.${name}`).count(), 1, name);
    }
  }));

test("the phase bar names a phase only once the story has reached it", () =>
  withPage(LAPTOP, async (page) => {
    await page.open();
    await page.steps.fill(String(FAULT_STEP + 1));
    const phases = page.region.getByRole("group", { name: "Phases" });
    const opacityOf = (name) => phases.getByText(name, { exact: true }).evaluate((b) => getComputedStyle(b).opacity);
    assert.deepEqual(await Promise.all(["Detect", "Probe", "Victory"].map(opacityOf)), ["1", "1", "0"]);

    await phases.getByRole("button", { name: "Victory" }).hover();
    assert.equal(await opacityOf("Victory"), "1");
  }));

test("the parts stay after Back", () =>
  withPage({ ...LAPTOP, clock: "manual" }, async (page) => {
    await page.open();
    await continueTo(page, FAULT_STEP);
    await page.button("Back").click();
    await page.button("Back").click();
    assert.equal(await page.steps.inputValue(), "1");
    await expectParts(page, true);
  }));

test("a key that asks for a part shows the parts at once, and Continue stays in its place", () =>
  withPage({ ...LAPTOP, clock: "manual" }, async (page) => {
    const primary = page.page.locator(".story-foot .primary");
    for (const key of [" ", ".", ",", "n", "b", "Home", "+", "-", "1", "3", "5", "6"]) {
      await page.open();
      const place = await primary.boundingBox();
      await page.page.keyboard.press(key);
      await expectParts(page, true, key);
      assert.deepEqual(await primary.boundingBox(), place, key);
    }

    await page.open();
    for (const key of ["k", "Escape", "ArrowRight", "ArrowLeft", "?", "Escape"]) await page.page.keyboard.press(key);
    await expectParts(page, false);
  }));

test("a menu item that opens a panel shows the parts", () =>
  withPage(LAPTOP, async (page) => {
    await page.open();
    await page.monitor("b").click();
    await expectParts(page, false);
    await page.region.getByRole("menuitem", { name: "What if it is lost?" }).click();
    await page.region.getByRole("tab", { name: "What if" }).waitFor();
    await page.page.keyboard.press("Escape");
    await expectParts(page, true);
  }));

test("a URL that asks for a moment, a part or another story has no first screen", () =>
  withPage({ ...LAPTOP, clock: "manual" }, async (page) => {
    const story = "?scenario=leader-dies&notes=wait";
    const options = ["t=5000", "autoplay=0", "autoplay=1", "panel=why", "event=3", "embed=1"];
    const others = [`${story}&show=stage,transport,timeline,why`, "?scenario=leader-dies", "?scenario=sync&notes=wait"];
    const searches = options.flatMap((option, index) => sample([`?${option}`, `${story}&${option}`], 2, index));
    for (const search of [...searches, ...others]) {
      await expectParts(await page.open(search), true, search);
    }

    await page.open("?present=1");
    await page.page.locator(".lanes").waitFor();
    await page.page.keyboard.press("Escape");
    await expectParts(page, true, "present");

    for (const search of [story, "?lang=zh", "?theme=dark"]) await expectParts(await page.open(search), false, search);
  }));

test("a reload, another language and a look at Learn keep the first screen; Sandbox ends it", () =>
  withPage(LAPTOP, async (page) => {
    await page.open();
    await page.steps.fill("2");
    await page.page.reload();
    await expectParts(await page.ready(), false, "reload");
    assert.equal(await page.steps.inputValue(), "2");

    for (const [language, label] of [["中文", "继续"], ["English", "Continue"]]) {
      await page.page.getByRole("button", { name: language }).click();
      await page.page.getByRole("button", { name: label, exact: true }).waitFor();
      await expectParts(await page.ready(), false, language);
    }
    assert.equal(await page.steps.inputValue(), "2");

    for (const [mode, hasParts] of Object.entries({ Learn: false, Troubleshoot: false, Sandbox: true })) {
      await page.mode(mode).click();
      await page.steps.waitFor({ state: "detached" });
      await page.page.goBack();
      await page.steps.waitFor();
      await expectParts(page, hasParts, mode);
    }
    page.assertNoComplaints();
  }));

test("a returning visitor gets the first screen, and every part with their last run", () =>
  withPage(LAPTOP, async (page) => {
    await page.open();
    await page.button("Kill").click();
    await page.monitor("d").click();
    await page.page.reload();
    await expectParts(await page.ready(), true, "reload");

    await page.page.goto("about:blank");
    await expectParts(await page.open(), false, "next visit");
    await page.button(/^Your last run/).click();
    await expectParts(page, true, "last run");
  }));
