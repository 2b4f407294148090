// A long article with a text box, for tests that an embed leaves its host page alone.

const LESSON = "course/03-the-leader-dies/lesson.en.txt";

/** The part of the URL that opens each view of the standalone page. */
export const VIEWS = [
  "",
  "?scenario=leader-dies&embed=1&show=stage,transport",
  ...["why", "code", "sequence", "editor", "inspect", "log"].map((id) => `?scenario=leader-dies&t=19470&panel=${id}`),
  "?scenario=leader-dies&t=19470&mon=b&event=17",
  "?scenario=leader-dies&notes=wait&present=1",
  "?scenario=classic-vs-connectivity",
  "?scenario=leader-dies&seed=x",
  "#s=monitors%20three",
  `?src=${LESSON}&t=12000`,
  `?src=${LESSON}&t=81000`,
  "?practice=1",
  "?practice=1&scenario=leader-dies&mon=c&t=15000",
  "?mode=learn",
  "?mode=sandbox",
  "?mode=troubleshoot",
  ...["no-quorum", "monitor-out", "elections"].map((name) => `?mode=troubleshoot&example=${name}`),
];

/** @param {string} src */
export const frameOf = (src, attributes = "") =>
  `<iframe src="${src}" title="monscope" width="100%" height="600" ${attributes}></iframe>`;

/**
 * Returns the article's HTML. The text box is always on screen, and the embeds start far below the first screen.
 * @param {string} folder The URL of monscope's files.
 * @param {string} embeds
 */
export const articleOf = (folder, embeds) => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>An article</title>
<style>
  body { margin: 0; }
  iframe { display: block; border: 0; }
  textarea { position: fixed; z-index: 9; top: 0; right: 0; width: 60px; height: 24px; }
  .text { height: 2000px; }
</style>
<script type="module" src="${folder}monscope-element.js"></script>
<script type="module" src="${folder}monscope-figure.js"></script>
<textarea aria-label="Comment"></textarea>
<script>
  document.querySelector("textarea").focus();
  // A disturbance counts even if it is undone later.
  window.disturbances = [];
  addEventListener("scroll", () => disturbances.push("scrolled to " + scrollY));
  document.querySelector("textarea").addEventListener("blur", () => disturbances.push("lost the focus"));
</script>
<div class="text"></div>
${embeds}
<div class="text"></div>
</html>`;

/** Returns the state of the article, and clears its record of disturbances. Runs in the page. */
export function readArticle() {
  const textBox = document.querySelector("textarea");
  const disturbances = window["disturbances"].splice(0);
  return { scrollY, text: textBox.value, isTyping: document.activeElement === textBox, disturbances };
}

/** Whether every frame has started, and has nothing left to load, or shows an error. Runs in the page. */
export function haveFramesStarted() {
  return [...document.querySelectorAll("iframe")].every(({ contentDocument, src }) => {
    const root = contentDocument?.querySelector("mon-scope")?.shadowRoot;
    // The preview has no controls.
    const content = src.includes("example=") ? ".case-head" : ".monscope button, .failure";
    return Boolean(root?.querySelector(content));
  });
}

/**
 * Opens an article on the test server.
 * @param {import("./monscope-page.mjs").MonscopePage} app
 * @param {string} embeds
 */
export async function openArticle({ page, origin }, embeds) {
  const body = articleOf("/docs/monscope/", embeds);
  await page.route(`${origin}/article.html`, (route) => route.fulfill({ body, contentType: "text/html" }));
  await page.goto(`${origin}/article.html`, { waitUntil: "commit" });
  await page.waitForFunction(() => window["disturbances"]);
}
