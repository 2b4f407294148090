// What <mon-scope> shows and does before its wasm has arrived, and how the page takes over.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { sample } from "./variants.mjs";

const withPage = harness();

const LAPTOP = { viewport: { width: 1366, height: 657 } };
const PHONE = { viewport: { width: 360, height: 640 }, hasTouch: true };
const STEP_COUNT = 11;
const FAULT_STEP = 3;

/** Opens a page whose wasm does not arrive until `finishLoading` is called. */
async function openSlowly(page, path) {
  const { promise, resolve } = Promise.withResolvers();
  const wasmRequests = [];
  await page.page.unrouteAll({ behavior: "ignoreErrors" });
  await page.page.goto("about:blank");
  await page.page.route("**/*.wasm", async (route) => {
    wasmRequests.push(route.request().url());
    await promise;
    await route.continue().catch(() => {});
  });
  await page.page.goto(page.origin + path, { waitUntil: "commit" });

  const view = page.page.locator(".until");
  await view.waitFor();
  return {
    view,
    wasmRequests,
    animation: view.locator("svg[data-clock]"),
    mainButton: view.locator(".story-foot .primary"),
    async finishLoading() {
      // Record the position at once, because the run may be playing.
      await page.page.locator("mon-scope").evaluate((element) => {
        element.addEventListener("monscope-ready", () => (window.handover = element["cluster"].snapshot().at_ms));
      });
      resolve(undefined);
      await page.ready();
      return page.page.evaluate(() => window.handover);
    },
  };
}

const openFirstScreen = (page, search = "") => openSlowly(page, `/docs/monscope/${search}`);

/** Skips ahead with double clicks. */
async function skipSteps(preview, count) {
  for (let skipped = 0; skipped < count; skipped++) await preview.mainButton.dblclick();
}

/** Returns the text of each visible part, and the position of each character in it. It runs in the page. */
function describeParts(root, selector) {
  const describe = (element) => {
    const positions = [];
    const range = document.createRange();
    const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      for (const { index } of texts.currentNode.textContent.matchAll(/\S/g)) {
        range.setStart(texts.currentNode, index);
        range.setEnd(texts.currentNode, index + 1);
        const { x, y } = range.getBoundingClientRect();
        positions.push(x, y);
      }
    }
    if (element.matches("button, .button")) positions.push(element.offsetWidth, element.offsetHeight);
    return { text: element.innerText.trim(), positions };
  };
  return [...root.querySelectorAll(selector)].filter((element) => element.checkVisibility()).map(describe);
}

function assertSameParts(previewed, real) {
  assert.deepEqual(previewed.map(({ text }) => text), real.map(({ text }) => text));
  for (const [index, { text, positions }] of real.entries()) {
    const distance = Math.max(...positions.map((value, nth) => Math.abs(value - previewed[index].positions[nth])));
    assert.ok(distance < 1, `"${text}" has moved by ${distance} px`);
  }
}

const STORY_PARTS = ".story-title b, .steps-bar > span, .story .note, .invitation, .story-foot > button";
const ALL_PARTS = `${STORY_PARTS}, .modes li > *, .tools .row > button`;

/** Returns the center and the radius of each circle that is shown. It runs in the page. */
const measureCircles = (circles) =>
  circles
    .map((circle) => circle.getBoundingClientRect())
    .filter(({ width }) => width > 0)
    .map(({ x, y, width }) => ({ x: x + width / 2, y: y + width / 2, r: width / 2 }));

/** Returns the intervals of the running lease pulses, and the number of their paths. It runs in the page. */
function leasePulses(root) {
  const groups = [...root.querySelectorAll(".lease-pulse")].filter((group) => group.getAnimations().length > 0);
  return groups.map((group) => [group.getAnimations()[0].effect.getTiming().duration, group.childElementCount]);
}

for (const [device, screen] of Object.entries({ laptop: LAPTOP, phone: PHONE })) {
  for (const lang of ["en", "zh"]) {
    test(`nothing on the first screen moves when the page takes over (${device}, ${lang})`, () =>
      withPage(screen, async (page) => {
        const preview = await openFirstScreen(page, `?lang=${lang}`);
        const names = preview.animation.getByText(/^mon\.[a-e]$/).filter({ visible: true });
        await names.nth(4).waitFor();
        const parts = await preview.view.evaluate(describeParts, ALL_PARTS);
        const headline = await preview.view.getByRole("heading").innerText();
        const circles = await preview.view.locator("[data-disc]").evaluateAll(measureCircles);
        assert.equal(await preview.view.locator(":is(.time, aside):visible").count(), 0);
        assert.deepEqual(await preview.view.evaluate(leasePulses), [[3_000, 4]]);

        await preview.finishLoading();
        const root = page.page.locator(".root");
        assert.deepEqual(await root.evaluate(leasePulses), [[3_000, 4]]);
        await page.settle();
        assertSameParts(parts, await root.evaluate(describeParts, ALL_PARTS));
        assert.equal((await root.locator(".verdict h1").innerText()).trim(), headline);
        const realCircles = await root.locator(".disc-button g circle").evaluateAll(measureCircles);
        assert.equal(circles.length, realCircles.length);
        for (const [rank, { x, y, r }] of realCircles.entries()) {
          const circle = circles[rank];
          const distance = Math.hypot(x - circle.x, y - circle.y);
          assert.ok(distance < 8 && Math.abs(r - circle.r) < 2, JSON.stringify([circle, realCircles[rank]]));
        }
        page.assertNoComplaints();
      }));

    test(`the page continues from the preview's step, and its text stays in place (${device}, ${lang})`, () =>
      withPage(screen, async (page) => {
        const offset = (screen === PHONE ? 2 : 0) + (lang === "zh" ? 1 : 0);
        for (const step of sample([2, FAULT_STEP, 5, 7, 4, 6, 8, 9, 10], 9, offset)) {
          const preview = await openFirstScreen(page, `?lang=${lang}`);
          await skipSteps(preview, step - 1);
          const parts = await preview.view.evaluate(describeParts, STORY_PARTS);

          await preview.finishLoading();
          await page.settle();
          const root = page.page.locator(".root");
          assertSameParts(parts, await root.evaluate(describeParts, STORY_PARTS));
          assert.equal(await root.locator(".story [type=range]").inputValue(), String(step));
          assert.equal(await root.locator(".story-foot .primary:focus").count(), 1);
          assert.equal(await root.getByRole("tablist").count(), step >= FAULT_STEP ? 1 : 0);
        }
        page.assertNoComplaints();
      }));
  }
}

test("at each step, the preview has the page's headline, note and monitors", () =>
  withPage({ ...LAPTOP, reducedMotion: "reduce" }, async (page) => {
    const describeStep = (root, circleSelector) => {
      const isShown = (element) => element.getBoundingClientRect().width > 0;
      const circles = [...root.querySelectorAll(circleSelector)].filter(isShown);
      return {
        headline: root.querySelector(".verdict h1").innerText.replace(/\s+/g, " ").trim(),
        note: root.querySelector(".story .note").innerText,
        icons: [...root.querySelectorAll(".story .named")].map((name) => name.className),
        states: circles.map((circle) => circle.getAttribute("fill")).sort(),
      };
    };
    const MONITOR = "circle[fill$='-soft)']:not([fill*=fault])";

    const preview = await openFirstScreen(page);
    const steps = [];
    for (let step = 1; step <= STEP_COUNT; step++) {
      if (step > 1) await preview.mainButton.click();
      await page.frames(2);
      steps.push(await preview.view.evaluate(describeStep, MONITOR));
    }
    assert.equal(await preview.mainButton.isVisible(), false, "only the page knows what follows the story");

    await preview.finishLoading();
    assert.equal(await page.steps.inputValue(), String(STEP_COUNT));
    for (const [index, step] of steps.entries()) {
      await page.steps.fill(String(index + 1));
      await page.settle();
      assert.deepEqual(step, await page.region.evaluate(describeStep, `.disc-button ${MONITOR}`));
    }
  }));

test("Continue plays to the next note, also across the handover, and Back returns", () =>
  withPage({ ...LAPTOP, clock: "manual" }, async (page) => {
    const preview = await openFirstScreen(page);
    const counter = preview.view.locator(".steps-bar");
    const advanceUntil = (condition, description) =>
      page.until(async () => {
        await page.advance(200, 50);
        return condition();
      }, description);

    await preview.view.getByRole("button", { name: "Continue" }).press("Enter");
    await preview.view.getByRole("button", { name: "Skip ahead" }).waitFor();
    assert.equal(await counter.innerText(), "1 of 11");
    await advanceUntil(async () => (await counter.innerText()) === "2 of 11", "step 2");
    await preview.view.getByRole("button", { name: "Back" }).click();
    assert.equal(await counter.innerText(), "1 of 11");

    await skipSteps(preview, 1);
    await preview.mainButton.click();
    const timeOf = () => preview.animation.evaluate((/** @type {SVGSVGElement} */ svg) => svg.getCurrentTime());
    const start = await timeOf();
    await advanceUntil(async () => (await timeOf()) > start + 1, "the animation plays");
    const atMs = await preview.finishLoading();
    assert.ok(atMs > 7_000 && atMs < 12_000, `${atMs} ms`);

    await page.button("Skip ahead").waitFor();
    await advanceUntil(() => page.button("Continue").isVisible(), "the next note");
    assert.deepEqual([await page.steps.inputValue(), await page.now()], [String(FAULT_STEP), 12_000]);
    page.assertNoComplaints();
  }));

test("a returning visitor, and one who reloads during the download, get the same preview", () =>
  withPage(LAPTOP, async (page) => {
    await page.open();
    await page.steps.fill(String(STEP_COUNT));
    await page.button("Kill").click();
    await page.monitor("d").click();
    await page.settle();

    const preview = await openFirstScreen(page);
    await page.page.reload({ waitUntil: "commit" });
    await preview.mainButton.waitFor();
    const parts = await preview.view.evaluate(describeParts, ALL_PARTS);
    await preview.finishLoading();
    await page.button(/^Your last run/).waitFor();
    assertSameParts(parts, await page.region.evaluate(describeParts, ALL_PARTS));
  }));

test("a link to another story has its note and buttons, and Back can leave the linked step", () =>
  withPage(LAPTOP, async (page) => {
    const preview = await openFirstScreen(page, "?scenario=leader-dies&notes=wait&t=25s");
    await preview.view.getByRole("button", { name: "Back" }).click();
    const parts = await preview.view.evaluate(describeParts, STORY_PARTS);
    assert.equal(await preview.finishLoading(), 24_380);
    await page.settle();
    assertSameParts(parts, await page.region.evaluate(describeParts, STORY_PARTS));

    const comparison = await openFirstScreen(page, "?scenario=three-vs-four&notes=wait");
    await comparison.view.locator(".note").waitFor();
    assert.equal(await comparison.mainButton.count(), 0, "its notes need both runs");
  }));

test("the preview of a story plays its lead-in, and the page does not repeat it", () =>
  withPage({ ...LAPTOP, clock: "manual" }, async (page) => {
    const preview = await openFirstScreen(page, "?scenario=peon-dies&notes=wait");
    const note = preview.view.locator(".note");
    assert.equal(await note.innerText(), await preview.view.locator(".story-title").innerText());
    await page.until(async () => /has crashed/.test(await note.innerText()), "the first note", 100);
    const parts = await preview.view.evaluate(describeParts, STORY_PARTS);

    assert.equal(await preview.finishLoading(), 12_000);
    assertSameParts(parts, await page.region.evaluate(describeParts, STORY_PARTS));

    const earlier = await openFirstScreen(page, "?scenario=peon-dies&notes=wait&t=5s");
    assert.doesNotMatch(await earlier.view.locator(".note").innerText(), /has crashed/);
  }));

test("the page reaches a step that is many thousands of events away", () =>
  withPage({ ...LAPTOP, reducedMotion: "reduce" }, async (page) => {
    const preview = await openFirstScreen(page, "?scenario=two-sites&notes=wait");
    await preview.mainButton.focus();
    while (await preview.mainButton.isVisible()) await page.page.keyboard.press("Enter");
    const note = await preview.view.locator(".note").innerText();

    await preview.finishLoading();
    assert.equal(await page.region.locator(".story .note").innerText(), note);
    assert.equal(await page.button("Back").and(page.page.locator(":focus")).count(), 1);
  }));

test("Continue loads an element that waits for a click, without autoplay and without scrolling later", () =>
  withPage({}, async (page) => {
    const preview = await openSlowly(page, "/fixtures/spared.html");
    await page.page.locator("mon-scope").evaluate((element) => {
      element.outerHTML = '<mon-scope scenario="leader-dies" notes="wait" load="click"></mon-scope>';
      document.body.style.paddingBottom = "3000px";
    });
    await preview.mainButton.dblclick();
    await page.page.evaluate(() => scrollTo(0, 1500));

    assert.equal(await preview.finishLoading(), 6_000);
    assert.equal(await page.page.locator("mon-scope").getAttribute("autoplay"), null);
    assert.equal(await page.page.evaluate(() => scrollY), 1500);
  }));

/** Clicks where the preview draws a monitor. */
const clickMonitor = (preview, id) => preview.view.locator(`[data-disc="${id}"]`).filter({ visible: true }).click();
const clickButton = (preview, name) => preview.view.getByRole("button", { name, exact: true }).click();

for (const { name, act, result } of [
  {
    name: "a mode",
    act: (preview) => clickButton(preview, "Learn"),
    result: (page) => page.page.getByRole("searchbox"),
  },
  {
    name: "a monitor",
    act: (preview) => clickMonitor(preview, 2),
    result: (page) => page.region.getByRole("menu", { name: "Actions on mon.c" }),
  },
  {
    name: "a tool",
    act: (preview) => clickButton(preview, "Partition"),
    result: (page) => page.region.getByRole("button", { name: "Partition", pressed: true }),
  },
  {
    name: "Sandbox, then Kill and a monitor",
    act: async (preview) => {
      await clickButton(preview, "Sandbox");
      await clickButton(preview, "Kill");
      await clickMonitor(preview, 3);
    },
    result: (page) => page.button("Undo: kill mon.d"),
  },
]) {
  test(`a click on ${name} shows that the page is loading, and takes effect afterwards`, () =>
    withPage(LAPTOP, async (page) => {
      for (const search of ["", "?scenario=leader-dies&t=8s&autoplay=0"]) {
        const preview = await openFirstScreen(page, search);
        await act(preview);
        await preview.view.getByRole("status").filter({ hasText: "Loading…" }).waitFor();
        await preview.finishLoading();
        await result(page).waitFor();
      }
      page.assertNoComplaints();
    }));
}

test("the animation of a link plays until the page takes over, which continues from there", () =>
  withPage({ clock: "manual" }, async (page) => {
    const preview = await openFirstScreen(page, "?scenario=leader-dies&t=30000");
    await preview.animation.getByText("mon.b leads in epoch 6").waitFor();
    const [before] = await preview.view.locator("[data-disc]").evaluateAll(measureCircles);
    const timeOf = () => preview.animation.evaluate((/** @type {SVGSVGElement} */ svg) => svg.getCurrentTime());
    const start = await timeOf();
    await page.until(async () => {
      await page.advance(100);
      return (await timeOf()) > start + 0.3;
    }, "the animation plays");

    const atMs = await preview.finishLoading();
    assert.ok(atMs > 30_300 && atMs < 31_000, `${atMs} ms`);
    const [after] = await page.region.locator(".mon .halo-ring").evaluateAll(measureCircles);
    assert.ok(Math.hypot(after.x - before.x, after.y - before.y) < 40, "mon.a is where the animation had it");
  }));

test("an attribute that changes during the download takes precedence over the preview", () =>
  withPage({}, async (page) => {
    const changeAttribute = async (name, value) => {
      const preview = await openSlowly(page, "/fixtures/moving.html");
      await page.until(() => preview.animation.evaluate((svg) => svg["getCurrentTime"]() > 0.5), "it plays");
      await page.page.locator("mon-scope").evaluate((host, entry) => host.setAttribute(...entry), [name, value]);
      return preview.finishLoading();
    };

    assert.equal(await changeAttribute("scenario", "sync"), 0);
    const atMs = await changeAttribute("autoplay", "0");
    await page.frames(10);
    assert.equal(await page.now(), atMs);
  }));

test("a scenario without an animation gets a placeholder that shows no monitors", () =>
  withPage({}, async (page) => {
    const assertPlaceholder = async () => {
      await page.page.locator(".until [data-placeholder]").waitFor();
      assert.equal(await page.page.locator(".until .ring *").count(), 0);
    };
    for (const search of ["?scenario=sync&seed=7", "?mode=sandbox", "?t=1m"]) {
      await openFirstScreen(page, search);
      await assertPlaceholder();
    }

    // `trunk serve` has no animations, and some servers respond with their home page instead.
    const homePage = { contentType: "text/html", body: "<p>Home" };
    await page.page.context().route("**/films/*", (route) => route.fulfill(homePage));
    const preview = await openFirstScreen(page);
    await assertPlaceholder();
    await preview.finishLoading();
    await page.button("Continue").waitFor();

    await page.page.evaluate(() => (document.body.innerHTML = '<mon-scope load="click">\n  monitors 3\n</mon-scope>'));
    await assertPlaceholder();
    await page.page.getByRole("button", { name: "Start" }).click();
    await page.monitor("c").waitFor();
    page.assertNoComplaints();
  }));

test("the text below an element does not move when the preview or the page appears", () =>
  withPage({}, async (page) => {
    const { promise, resolve } = Promise.withResolvers();
    await page.page.context().route("**/monscope.sheet.txt", (route) => promise.then(() => route.continue()));
    const opening = openSlowly(page, "/fixtures/article.html");
    const topOfText = async () => (await page.page.getByText("After it.").boundingBox()).y;
    await page.page.locator("mon-scope:defined").waitFor();
    const top = await topOfText();
    assert.ok(top > 400, "the element has its height at once");

    resolve(undefined);
    const preview = await opening;
    assert.equal(await topOfText(), top);
    await preview.finishLoading();
    assert.equal(await topOfText(), top);
  }));

test("an animation pauses while it is out of sight", () =>
  withPage({}, async (page) => {
    const { animation } = await openSlowly(page, "/fixtures/moving.html");
    const timeOf = () => animation.evaluate((/** @type {SVGSVGElement} */ svg) => svg.getCurrentTime());
    const isMoving = async () => {
      const start = await timeOf();
      await page.frames(3);
      return (await timeOf()) > start;
    };

    await page.until(isMoving, "it plays");
    await page.page.evaluate(() => (document.body.style.paddingTop = "3000px"));
    await page.until(async () => !(await isMoving()), "it pauses");
    await page.page.locator("mon-scope").scrollIntoViewIfNeeded();
    await page.until(isMoving, "it plays again");
  }));

test("with load=click, the wasm is not requested until the reader starts the element", () =>
  withPage({}, async (page) => {
    const preview = await openSlowly(page, "/fixtures/spared.html");
    const start = page.page.getByRole("button", { name: "Start", exact: true });
    await start.waitFor();
    await page.frames(10);
    // Requests are intercepted in order, so an earlier one for the wasm has been counted when this one returns.
    await page.page.evaluate(async () => void (await fetch("blank.html")));
    assert.deepEqual(preview.wasmRequests, []);

    await start.click();
    await preview.finishLoading();
    assert.equal(await start.and(page.page.locator(":not(.episode-row *)")).count(), 0);
  }));
