// No element or frame scrolls its host page, and each takes the focus only when the reader uses it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { VIEWS, frameOf, haveFramesStarted, openArticle, readArticle } from "./article.mjs";
import { ROOT, download } from "./disk.mjs";
import { harness } from "./harness.mjs";
import { swipe } from "./fingers.mjs";
import { urlOf } from "./states/experiments.mjs";
import { SMOKE, sample } from "./variants.mjs";
import { until } from "./wait.mjs";

const withPage = harness();

const SCREENS = {
  laptop: { viewport: { width: 1366, height: 657 } },
  phone: { viewport: { width: 360, height: 640 }, isMobile: true, hasTouch: true },
};
const LESSON = `title Trees
monitors oak pine yew
at 10s kill oak
note 8s "Three monitors are running."
ask 11s "Which monitor will lead?" pine* yew
note 25s "The election is over."
`;
const FIGURE = '<mon-figure from="9s"><pre>monitors 3\nat 10s kill a</pre></mon-figure>';
const EMBEDDED_LESSON = `<mon-scope><pre>${LESSON}</pre></mon-scope>`;
const STATUS_FILE = `${ROOT}tests/diagnosis/faults/leader-killed/ceph-s.txt.gz`;
/** More frames at once would only use more memory. */
const FRAMES_PER_ARTICLE = 6;

/** Types in the article's text box until `condition` holds. Checks that no key was lost, and that nothing moved. */
async function typeUntil(app, condition, description) {
  const before = await app.page.evaluate(readArticle);
  let text = before.text;
  const type = async () => {
    await app.page.keyboard.press("k");
    text += "k";
  };
  await until(() => type().then(condition), description);
  await app.frames();
  await type();
  const expected = { scrollY: before.scrollY, text, isTyping: true, disturbances: [] };
  assert.deepEqual(await app.page.evaluate(readArticle), expected, description);
}

/** Scrolls the article as its reader would, until the middle of `locator` is at `y`. */
async function scrollTo(app, locator, y) {
  const box = await locator.boundingBox();
  await app.page.evaluate((distance) => scrollBy(0, distance), Math.round(box.y + box.height / 2 - y));
  await app.frames(2);
  return (await app.page.evaluate(readArticle)).scrollY;
}

/** Clicks or taps `locator` at the lower edge of the screen, where any attempt to show something would scroll. */
async function pressAtEdge(app, locator, hasTouch) {
  await locator.scrollIntoViewIfNeeded();
  const y = app.page.viewportSize().height - 30;
  const scrollY = await scrollTo(app, locator, y);
  const { x, width } = await locator.boundingBox();
  await (hasTouch ? app.page.touchscreen.tap(x + width / 2, y) : app.page.mouse.click(x + width / 2, y));
  await app.frames();
  assert.equal(await app.page.evaluate(() => window.scrollY), scrollY, `${locator} scrolled the article`);
}

for (const [screen, options] of sample(Object.entries(SCREENS), 2)) {
  test(`no view in a frame disturbs a reader who is typing, on a ${screen}`, () =>
    withPage(options, async (app) => {
      for (let first = 0; first < VIEWS.length; first += FRAMES_PER_ARTICLE) {
        const views = VIEWS.slice(first, first + FRAMES_PER_ARTICLE);
        await openArticle(app, views.map((view) => frameOf(`/docs/monscope/${view}`)).join(""));
        await typeUntil(app, () => app.page.evaluate(haveFramesStarted), views.join(" "));
        assert.equal(await app.page.evaluate(() => scrollY), 0);
      }
    }));
}

for (const [screen, options] of sample(Object.entries(SCREENS), 2, 1)) {
  test(`a reader uses a figure and two lessons, and reads on while they play, on a ${screen}`, async () => {
    let exported;
    await withPage({}, async (app) => (exported = await download(await app.open(urlOf(LESSON)))));

    await withPage(options, async (app) => {
      const { page } = app;
      const hasTouch = "hasTouch" in options;
      await page.route("**/lesson.html", (route) => route.fulfill({ path: exported.file }));
      await openArticle(app, FIGURE + EMBEDDED_LESSON + frameOf("lesson.html", 'sandbox="allow-scripts"'));
      const frame = page.frameLocator("iframe");
      const shown = (scope, text) => scope.getByText(text).filter({ visible: true }).first();
      await typeUntil(app, () => shown(frame, "Three monitors").isVisible(), "the frame has started");

      const figure = page.locator("mon-figure");
      await scrollTo(app, figure, 300);
      await typeUntil(app, () => figure.getByRole("slider").isVisible(), "the figure has started");
      await pressAtEdge(app, figure.getByRole("button", { name: /^(Play|Pause)$/ }), hasTouch);

      for (const [embed, scope] of [
        [page.locator("mon-scope"), page.locator("mon-scope")],
        [page.locator("iframe"), frame],
      ]) {
        await scrollTo(app, embed, 300);
        await pressAtEdge(app, scope.getByRole("button", { name: "Continue" }), hasTouch);
        // The lesson still has the focus, and keeps playing while its top is on screen.
        const { height } = await embed.boundingBox();
        const scrollY = await scrollTo(app, embed, page.viewportSize().height + height / 2 - 40);
        await shown(scope, "Which monitor will lead?").waitFor();
        await app.frames();
        assert.equal(await page.evaluate(() => window.scrollY), scrollY, "the question pulled the article back");

        await pressAtEdge(app, scope.getByRole("listitem").getByRole("button", { name: "mon.pine" }), hasTouch);
        await page.getByRole("textbox", { name: "Comment" }).click();
        await typeUntil(app, () => shown(scope, "Correct").isVisible(), "the answer has played");
      }
      app.assertNoComplaints();
    });
  });
}

test("a frame has its keys after a click, and a dialog in it gets the focus without scrolling the article", SMOKE, () =>
  withPage(SCREENS.laptop, async (app) => {
    await openArticle(app, frameOf("/docs/monscope/?scenario=leader-dies&t=9000&autoplay=0"));
    const frame = app.page.frameLocator("iframe");
    await pressAtEdge(app, frame.getByRole("button", { name: "Share" }), false);
    const { scrollY } = await app.page.evaluate(readArticle);

    await app.page.keyboard.press("Enter");
    await frame.getByRole("textbox").and(frame.locator(":focus")).waitFor();
    await app.page.keyboard.press("Escape");
    await frame.getByRole("button", { name: "Share" }).and(frame.locator(":focus")).waitFor();
    await app.page.keyboard.press("k");
    await frame.getByRole("button", { name: "Kill", pressed: true }).waitFor();

    const { disturbances } = await app.page.evaluate(readArticle);
    assert.deepEqual([await app.page.evaluate(() => window.scrollY), disturbances], [scrollY, []]);
  }));

test("a reader returns to a frame from the article, without an error", () =>
  withPage(SCREENS.laptop, async (app) => {
    await openArticle(app, frameOf("/docs/monscope/?scenario=leader-dies&t=9000&autoplay=0"));
    const frame = app.page.frameLocator("iframe");
    await frame.getByRole("button", { name: /^mon\.b/ }).click();
    await app.page.getByRole("textbox", { name: "Comment" }).click();

    await frame.getByRole("tab", { name: "Log" }).click();
    await app.page.keyboard.press("k");
    await frame.getByRole("button", { name: "Kill", pressed: true }).waitFor();
    app.assertNoComplaints();
  }));

test("an element scrolls its own panel to the control that gets the focus", () =>
  withPage(SCREENS.laptop, async (app) => {
    await openArticle(app, '<mon-scope scenario="leader-dies"></mon-scope>');
    await scrollTo(app, app.page.locator("mon-scope"), 330);
    const entries = (await app.gallery()).getByRole("listitem");
    const { scrollY } = await app.page.evaluate(readArticle);

    for (let count = 0; count < 20; count++) await app.page.keyboard.press("ArrowDown");
    const focused = await entries.locator(":focus").boundingBox();
    const element = await app.page.locator("mon-scope").boundingBox();
    assert.ok(focused.y + focused.height <= element.y + element.height + 1, "the entry is below the element");
    assert.equal(await app.page.evaluate(() => window.scrollY), scrollY);
  }));

test("a menu keeps its keys after a press on the host that leaves the focus in it", () =>
  withPage(SCREENS.laptop, async (app) => {
    const toolbar = '<p onmousedown="return false">Toolbar</p>';
    await openArticle(app, `${toolbar}<mon-scope scenario="leader-dies"></mon-scope>`);
    await scrollTo(app, app.page.getByText("Toolbar"), 50);
    await app.button("Share").click();
    await app.page.getByText("Toolbar").click();
    await app.page.keyboard.press("ArrowDown");
    await app.page.getByRole("menuitem", { name: "Embed" }).and(app.page.locator(":focus")).waitFor();
  }));

test("a click in the article takes the focus from an open menu", () =>
  withPage(SCREENS.laptop, async (app) => {
    await openArticle(app, '<mon-scope scenario="leader-dies" t="9000" autoplay="0"></mon-scope>');
    await app.page.locator("mon-scope").scrollIntoViewIfNeeded();
    await app.page.getByRole("button", { name: /^mon\.b/ }).click();
    await app.page.getByRole("menuitem").and(app.page.locator(":focus")).waitFor();

    await app.page.getByRole("textbox", { name: "Comment" }).click();
    await app.page.getByRole("menu").waitFor({ state: "detached" });
    await app.page.keyboard.press("k");
    assert.equal((await app.page.evaluate(readArticle)).text, "k");
  }));

test("an element in a shadow tree lets its host move the focus away", () =>
  withPage(SCREENS.laptop, async (app) => {
    const html = '<input aria-label="Search"><mon-scope scenario="leader-dies"></mon-scope>';
    await openArticle(app, `<div><template shadowrootmode="open">${html}</template></div>`);
    const search = app.page.getByRole("textbox", { name: "Search" });
    await scrollTo(app, search, 50);
    await app.button("Share").click();
    await search.focus();
    await app.page.getByRole("menu").waitFor({ state: "hidden" });
    await app.frames();
    await app.page.keyboard.type("k");
    assert.equal(await search.inputValue(), "k");
  }));

test("a file that is dropped on a frame does not take the focus back when its report is ready", () =>
  withPage(SCREENS.laptop, async (app) => {
    const { page } = app;
    let startWorker = () => {};
    const mayStart = new Promise((resolve) => (startWorker = () => resolve(undefined)));
    await page.context().route("**/monscope-files*", (route) => mayStart.then(() => route.continue()));
    await openArticle(app, frameOf("/docs/monscope/?mode=troubleshoot"));
    const frame = page.frameLocator("iframe");
    await scrollTo(app, frame.getByRole("region", { name: "Monitor cluster" }), 330);

    const cdp = await page.context().newCDPSession(page);
    const data = { items: [], files: [STATUS_FILE], dragOperationsMask: 1 };
    for (const type of /** @type {const} */ (["dragEnter", "dragOver", "drop"])) {
      await cdp.send("Input.dispatchDragEvent", { type, x: 600, y: 330, data });
    }
    await page.getByRole("textbox", { name: "Comment" }).click();
    startWorker();
    await typeUntil(app, () => frame.locator(".case-head").isVisible(), "the report is shown");
  }));

test("an article from the search opens in a new tab", () =>
  withPage(SCREENS.laptop, async (app) => {
    await openArticle(app, '<mon-scope scenario="leader-dies"></mon-scope>');
    await scrollTo(app, app.page.locator("mon-scope"), 330);
    const gallery = await app.gallery();
    await app.page.keyboard.type("handle_propose");
    for (const open of [() => gallery.locator(".articles a").first().click(), () => app.page.keyboard.press("Enter")]) {
      const [tab] = await Promise.all([app.page.context().waitForEvent("page"), open()]);
      await tab.close();
    }
    assert.equal(await app.page.title(), "An article");
  }));

test("the wheel over the timeline of a frame scrolls the article", SMOKE, () =>
  withPage(SCREENS.laptop, async (app) => {
    // The timeline of a comparison can be zoomed.
    await openArticle(app, frameOf("/docs/monscope/?scenario=classic-vs-connectivity&t=9000&autoplay=0"));
    const timeline = app.page.frameLocator("iframe").getByRole("slider", { name: "Time" }).first();
    const scrollY = await scrollTo(app, timeline, 300);
    await app.page.mouse.move(400, 300);
    await app.page.mouse.wheel(0, 100);
    await app.page.waitForFunction((before) => window.scrollY > before, scrollY);
  }));

/** On a phone, only an element without panels has the timeline. */
const WITH_TIMELINE = '<mon-scope scenario="leader-dies" t="19470" show="stage,transport,timeline"></mon-scope>';
const SLIDERS = [
  { title: "the timeline", name: "Time", embed: WITH_TIMELINE },
  { title: "a figure's slider", name: /phase/i, embed: FIGURE },
];

for (const { title, name, embed } of SLIDERS) {
  test(`a vertical swipe over ${title} only scrolls, and a tap or a sideways swipe seeks`, () =>
    withPage({ ...SCREENS.phone, reducedMotion: "reduce" }, async (app) => {
      await openArticle(app, embed);
      const element = app.page.locator("mon-scope, mon-figure");
      const slider = element.getByRole("slider", { name });
      const now = () => element.evaluate((host) => host["cluster"].snapshot().at_ms);
      const position = async () => [await now(), await slider.evaluate((input) => input["value"])];
      await scrollTo(app, element, 300);
      const scrollY = await scrollTo(app, slider, 400);
      const { x, width } = await slider.boundingBox();
      const before = await position();

      await swipe(app, [x + width * 0.9, 400], [x + width * 0.9 - 20, 250]);
      const article = await app.page.evaluate(readArticle);
      assert.ok(article.scrollY > scrollY, "the article did not scroll");
      assert.ok(article.isTyping, "the swipe took the focus");
      assert.deepEqual(await position(), before);

      await scrollTo(app, slider, 400);
      await app.page.touchscreen.tap(x + width * 0.9, 400);
      await app.until(async () => (await now()) !== before[0], "the tap has moved the run");
      const tappedAt = await now();

      await scrollTo(app, slider, 400);
      await swipe(app, [x + width * 0.6, 400], [x + width * 0.1, 405]);
      await app.until(async () => (await now()) < tappedAt, "the swipe has moved the run");
      app.assertNoComplaints();
    }));
}
