// In every engine, a frame leaves the focus and the scroll position of its host page alone.
import assert from "node:assert/strict";
import { test } from "node:test";
import { VIEWS, articleOf, frameOf, haveFramesStarted, readArticle } from "../article.mjs";
import { serve } from "../server.mjs";
import { until } from "../wait.mjs";
import { ENGINES } from "./engines.mjs";

const FOLDER = "/docs/monscope/";
const LESSON = "course/03-the-leader-dies/lesson.en.txt";
const FRAMES_PER_ARTICLE = 4;

/** Resolves after a few rendered frames, which deliver any scroll event. Runs in the page. */
async function renderFrames() {
  for (let count = 0; count < 10; count++) await new Promise(requestAnimationFrame);
}

/** Scrolls a button of the embed to the lower edge of the screen, and returns its position. Runs in the page. */
function placeButton(label) {
  const frame = document.querySelector("iframe");
  const root = (frame?.contentDocument ?? document).querySelector("mon-scope")?.shadowRoot;
  const button = [...(root?.querySelectorAll("button") ?? [])].find(({ innerText }) => innerText.trim() === label);
  if (!button) return null;
  const { x, y, width, height } = button.getBoundingClientRect();
  const target = innerHeight - 40;
  scrollBy(0, Math.round((frame?.getBoundingClientRect().top ?? 0) + y + height / 2 - target));
  return [x + width / 2, target];
}

/** Whether the embed's focus is in an element that matches `selector`. Runs in the page. */
function isFocusIn(selector) {
  const { shadowRoot } = (document.querySelector("iframe")?.contentDocument ?? document).querySelector("mon-scope");
  return Boolean(shadowRoot.activeElement?.closest(selector));
}

for (const [name, { program, start }] of Object.entries(ENGINES)) {
  test(`embeds leave their host alone in ${name}`, { skip: !program && "it is not installed" }, async (context) => {
    const pages = new Map();
    const server = await serve(pages);
    context.after(() => server.close());
    const page = await start();
    context.after(() => page.close());
    const openArticle = (embeds) => {
      const path = `/article-${pages.size}.html`;
      pages.set(path, articleOf(FOLDER, embeds));
      return page.open(server.origin + path);
    };
    const readSettled = () => page.ask(renderFrames).then(() => page.ask(readArticle));

    for (let first = 0; first < VIEWS.length; first += FRAMES_PER_ARTICLE) {
      const views = VIEWS.slice(first, first + FRAMES_PER_ARTICLE);
      await openArticle(views.map((view) => frameOf(FOLDER + view)).join(""));
      let text = "";
      await until(async () => {
        await page.press("k");
        text += "k";
        return page.ask(haveFramesStarted);
      }, views.join(" "));
      assert.deepEqual(await readSettled(), { scrollY: 0, text, isTyping: true, disturbances: [] }, views.join(" "));
    }

    for (const embed of [frameOf(`${FOLDER}?src=${LESSON}`), `<mon-scope src="${FOLDER}${LESSON}"></mon-scope>`]) {
      await openArticle(embed);
      await page.ask(() => scrollTo(0, 2000));
      for (const [label, focused] of [["Continue", ".question"], ["Share", "[role=menu]"], ["Link", "dialog input"]]) {
        const [x, y] = await until(() => page.ask(placeButton, label), `there is a button "${label}"`);
        const { scrollY } = await readSettled();
        await page.click(x, y);
        await until(() => page.ask(isFocusIn, focused), `"${label}" has moved the focus`);
        assert.equal((await readSettled()).scrollY, scrollY, `"${label}" scrolled the article`);
      }
    }
  });
}
