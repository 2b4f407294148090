// Walks the stories, the lessons and "Be a monitor", and fails on text or controls that are clipped or covered.
// By default, each screen gets one of them, and `make test-classroom` walks all of them on every screen.
// MONSCOPE_SHOTS=FOLDER saves a screenshot of each step.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { LESSONS, STORIES } from "./content.mjs";
import { harness } from "./harness.mjs";
import { crowded, outOfSight } from "./legibility.mjs";
import { SMOKE, sample } from "./variants.mjs";

const withPage = harness();
const SCREENS = [
  { name: "laptop", width: 1366, height: 657 },
  { name: "tablet", width: 820, height: 1180, hasTouch: true },
  { name: "projector", width: 1280, height: 720, presents: true, minFontPx: 24 },
  { name: "old-projector", width: 1024, height: 768, presents: true },
  { name: "phone", width: 360, height: 640, hasTouch: true, isSmall: true },
  { name: "sideways-phone", width: 740, height: 360, hasTouch: true, isSmall: true },
  { name: "zoomed-laptop", width: 683, height: 328, isSmall: true },
  { name: "zoomed-projector", width: 853, height: 480, presents: true, isSmall: true },
];
const SETUPS = SCREENS.flatMap((screen) => ["en", "zh"].map((lang) => ({ ...screen, lang })));

const source = (path) => new URL(`../../${path}`, import.meta.url);
const EXERCISE = "be-a-monitor";
const ENTRIES = [EXERCISE, ...LESSONS, ...STORIES];
/** Spreads the screens' samples over the whole list. */
const STRIDE = Math.floor(ENTRIES.length / SETUPS.length);

/** Returns, for each question of a lesson, the index of the wrong answer that has the longest explanation. */
function wrongAnswers(lesson) {
  const blocks = readFileSync(source(`www/course/${lesson}/lesson.txt`), "utf8").split("\nask ").slice(1);
  return blocks.map((block) => {
    const [ask, ...lines] = block.split("\n");
    const answers = ask.slice(ask.indexOf('"')).match(/"[^"]*"\*?|\S+/g).slice(1);
    const lengths = answers.map((answer) => lines.find((line) => line.startsWith(`because ${answer} `))?.length ?? 0);
    return lengths.indexOf(Math.max(...lengths));
  });
}

/** Visits every screen. A presenter uses only PageDown, and a student gives wrong answers. */
async function walk(page, entry, { lang, presents = false }, check) {
  const isLesson = LESSONS.includes(entry);
  const search = isLesson ? `src=course/${entry}/lesson.${lang}.txt` : `scenario=${entry}&notes=wait`;
  await page.open(`?${entry === EXERCISE ? "practice=1" : search}&lang=${lang}${presents ? "&present=1" : ""}`);
  const column = page.page.getByRole("region", { name: /^(Story|故事|Practice|练习)$/ });
  const choices = column.locator(".answers").getByRole("button");
  const answers = isLesson ? wrongAnswers(entry) : [];
  const slider = column.getByRole("slider", { includeHidden: true });
  const count = entry === EXERCISE ? 21 : Number(await slider.getAttribute("max"));
  assert.ok(count > 1);
  for (let step = 1; step <= count; step++) {
    if (await column.getByRole("button", { name: /^(Skip ahead|跳到下一步)/ }).count()) {
      await page.page.keyboard.press("PageDown");
    }
    if (entry !== EXERCISE) await page.until(async () => (await slider.inputValue()) === `${step}`, `step ${step}`);
    await check(step);
    if (!presents && (await choices.count())) await choices.nth(answers.shift() ?? 0).press("Enter");
    else if (step < count) await page.page.keyboard.press("PageDown");
  }
  if (entry === EXERCISE) assert.match(await column.getByRole("heading", { level: 1 }).innerText(), /\b10\b/);
}

test("a Chinese font is installed", SMOKE, () =>
  withPage({}, async ({ page }) => {
    const draw = async (character) => {
      await page.setContent(character);
      return page.screenshot();
    };
    assert.ok(!(await draw("选")).equals(await draw("举")), "run `make setup-ci`");
  }));

async function findProblems(page, { isSmall = false, minFontPx = 0 }) {
  const root = page.page.locator(".monscope");
  const problems = await root.evaluate(outOfSight, isSmall);
  if (!isSmall) problems.push(...(await root.evaluate(crowded)));
  if (minFontPx) {
    const texts = root.locator(".story-text :is(p, h1, h2, button):visible");
    const sizes = await texts.evaluateAll((all) => all.map((text) => parseFloat(getComputedStyle(text).fontSize)));
    problems.push(...sizes.filter((size) => size < minFontPx).map((size) => `text of ${size} px`));
  }
  return problems;
}

for (const [setupIndex, setup] of SETUPS.entries()) {
  const { name, lang, width, height, hasTouch = false } = setup;
  test(`the stories and lessons fit the ${name} (${lang})`, SMOKE, () =>
    withPage({ viewport: { width, height }, hasTouch, clock: "manual" }, async (page) => {
      const problems = [];
      for (const entry of sample(ENTRIES, ENTRIES.length, setupIndex * STRIDE)) {
        await walk(page, entry, setup, async (step) => {
          // Let the presenter's key hints disappear.
          if (step === 1 && setup.presents) await page.advance(4_000, 4_000);
          await page.settle();
          problems.push(...(await findProblems(page, setup)).map((problem) => `${entry}, step ${step}: ${problem}`));
          const folder = process.env.MONSCOPE_SHOTS;
          if (folder) await page.page.screenshot({ path: `${folder}/${name}-${lang}-${entry}-${step}.png` });
        });
      }
      assert.ok(problems.length === 0, problems.join("\n"));
      page.assertNoComplaints();
    }));
}
