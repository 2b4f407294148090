// Seeded walks through an embed that is partly on screen. Whatever the reader presses, the article stays where it is.
// To repeat one: --test-name-pattern="^walk 17 ", with MONSCOPE_ALL_VARIANTS=1.
import assert from "node:assert/strict";
import { test } from "node:test";
import { VIEWS, frameOf, openArticle, readArticle } from "./article.mjs";
import { harness } from "./harness.mjs";
import { SMOKE, sample } from "./variants.mjs";
import { Random } from "./walk/random.mjs";

const withPage = harness();

const LESSON = "/docs/monscope/course/03-the-leader-dies/lesson.en.txt";
const EMBEDS = [
  '<mon-scope scenario="leader-dies" notes="wait"></mon-scope>',
  '<mon-scope scenario="cold-start"></mon-scope>',
  `<mon-scope src="${LESSON}"></mon-scope>`,
  `<mon-scope src="${LESSON}" show="stage,transport,timeline" t="81000"></mon-scope>`,
  '<mon-figure view="code" from="9s"><pre>monitors 3\nat 10s kill a</pre></mon-figure>',
  '<mon-figure view="sequence" from="9s"><pre>monitors 3\nat 10s kill a</pre></mon-figure>',
  // The scenario with an error has no controls.
  ...VIEWS.filter((view) => !view.startsWith("#s=")).map((view) => frameOf(`/docs/monscope/${view}`)),
];
const SCREENS = { laptop: { width: 1366, height: 657 }, phone: { width: 360, height: 640 } };
const SEEDS = Array.from({ length: 2 * EMBEDS.length }, (_, seed) => seed);
/** The sample has a figure, an element and frames, on both screens. */
const SAMPLE = { step: 13, offset: 5 };
const STEPS = 40;
/** Not Tab, which the browser follows by scrolling. */
const KEYS = ["Enter", " ", "Escape", "ArrowDown", "ArrowUp", "ArrowRight", "End", "k", "g", "f", "?", "1"];
const PLAYING_MS = 2_000;

/** Returns the controls that are on screen and not covered. Runs in the page. */
function findControls() {
  const frame = document.querySelector("iframe");
  const root = (frame?.contentDocument ?? document).querySelector("mon-scope, mon-figure")?.shadowRoot;
  const top = frame?.getBoundingClientRect().top ?? 0;
  // These leave the article, or open a window of the browser.
  const leavesPage = "a[target], select, .exports *";
  const controls = [];
  for (const control of root?.querySelectorAll("button:enabled, a, summary, input, [role=button], .lanes") ?? []) {
    const { x, y, width, height } = control.getBoundingClientRect();
    const [centerX, centerY] = [x + width / 2, y + height / 2];
    const isOnScreen = top + centerY > 40 && top + centerY < innerHeight;
    if (isOnScreen && !control.matches(leavesPage) && control.contains(root.elementFromPoint(centerX, centerY))) {
      controls.push({ name: control.ariaLabel ?? control.textContent, x: centerX, y: top + centerY });
    }
  }
  return controls;
}

/** Whether the focus is in a text field, whose caret the browser keeps in view. Runs in the page. */
function isEditing() {
  const { activeElement } = document.querySelector("iframe")?.contentDocument ?? document;
  return Boolean(activeElement?.shadowRoot?.activeElement?.matches("textarea, input:not([type=range]), select"));
}

/** Scrolls until the top of the embed is at `y`. Runs in the page. */
function placeEmbed(y) {
  scrollBy(0, Math.round(document.querySelector("mon-scope, mon-figure, iframe").getBoundingClientRect().top - y));
}

/** Each move returns its description. */
const MOVES = {
  async click(app, random) {
    const control = random.choose(await app.page.evaluate(findControls));
    if (control) await app.page.mouse.click(control.x, control.y);
    return `click ${control?.name}`;
  },
  async press(app, random) {
    const key = (await app.page.evaluate(isEditing)) ? "Escape" : random.choose(KEYS);
    await app.page.keyboard.press(key);
    return `press "${key}"`;
  },
  async type(app) {
    // A modal dialog blocks the article.
    if (await app.page.locator("dialog").count()) return "type nothing";
    const textBox = app.page.getByRole("textbox", { name: "Comment" });
    await textBox.click();
    const { text } = await app.page.evaluate(readArticle);
    await app.advance(PLAYING_MS);
    await app.page.keyboard.type("k");
    const { disturbances, text: newText } = await app.page.evaluate(readArticle);
    assert.deepEqual([newText.length, disturbances], [text.length + 1, []]);
    return "type in the article";
  },
};
const MOVE_WEIGHTS = ["click", "click", "click", "click", "click", "press", "press", "press", "type"];

async function walk(app, random, embed, steps) {
  const { page } = app;
  page.on("dialog", (dialog) => dialog.accept());
  await openArticle(app, embed);
  // Now only a script can scroll the article, and not a key that the embed ignores.
  await page.addStyleTag({ content: "html { overflow: hidden; }" });
  await page.evaluate(placeEmbed, 50);
  const scope = embed.startsWith("<iframe") ? page.frameLocator("iframe") : page;
  await scope.locator(".monscope button").first().waitFor({ state: "attached" });

  for (let step = 0; step < STEPS; step++) {
    if (random.chance(0.3)) await page.evaluate(placeEmbed, random.choose([-400, -200, 50, 300, 500]));
    await app.frames(2);
    const { scrollY } = await page.evaluate(readArticle);
    steps.push(await MOVES[random.choose(MOVE_WEIGHTS)](app, random));
    await app.frames(2);
    await app.advance(random.choose([0, PLAYING_MS]));
    assert.equal(await page.evaluate(() => window.scrollY), scrollY, "the article scrolled");
  }
  assert.ok(steps.filter((step) => /^click (?!undefined)/.test(step)).length >= 3, "the walk hardly used the embed");
  app.assertNoComplaints();
}

for (const seed of sample(SEEDS, SAMPLE.step, SAMPLE.offset)) {
  const embed = EMBEDS[seed % EMBEDS.length];
  const [screen, viewport] = Object.entries(SCREENS)[Math.floor(seed / EMBEDS.length)];
  test(`walk ${seed} in an article, on a ${screen}: ${embed.split(/ title=|>/)[0]}>`, SMOKE, () =>
    withPage({ clock: "manual", viewport }, async (app) => {
      const steps = [];
      await walk(app, new Random(seed), embed, steps).catch((error) => {
        throw new Error(`seed ${seed} failed after:\n${steps.join("\n")}\n\n${error.message}`, { cause: error });
      });
    }));
}
