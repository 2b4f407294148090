// What an element shows when it can't start: what went wrong, the scenario's title and text, and the author's own links
// and pictures. The wasm, which has all other sentences, may be what is missing.
import { fetchText, figureText, hasQuestions, pageParams, tell, textOf, titleOf, translations } from "./telling.js";

const WORDS = {
  // `needs.js` says the same where this file can't be read.
  old: "This browser is too old: monscope needs Chrome 105, Firefox 110 or Safari 16.4.",
  wasm: "monscope needs WebAssembly, which is unavailable or disabled in this browser.",
  policy: "this page's content security policy blocks WebAssembly. Add 'wasm-unsafe-eval' to its script-src.",
  disk: "a browser cannot read the src file from disk. Put the scenario's text inside the element instead.",
  diskPage: "a browser cannot read the src file from disk. Open this page from a web server instead.",
  start: "monscope could not start:",
  updated: "monscope has been updated. Reload the page to use the new version.",
};

/** @param {URL} url */
async function refreshFile(url) {
  // Skip large files that are not cached. This works only for the page's own origin, and not in WebKit.
  if (/\.(wasm|txt)$/.test(url.pathname) && url.origin === location.origin) {
    const cached = await fetch(url, { cache: "only-if-cached", mode: "same-origin" });
    if (!cached.ok) return;
    await cached.arrayBuffer();
  }
  // A new stamp does not change a file's size, so a server that has fixed dates would report it as unchanged.
  const response = await fetch(url, { cache: url.pathname.endsWith(".wasm") ? "no-cache" : "reload" });
  // The cache keeps only complete responses.
  await response.arrayBuffer();
}

/** @type {Promise<unknown> | undefined} */
let refreshing;

/** Replaces the cached files of this folder, once for all elements. An ordinary reload would keep using them. */
export function refreshCache() {
  // Relative to an asset, because webpack replaces `import.meta.url` with a path on the author's disk.
  const folder = new URL(".", new URL("words.zh.txt", import.meta.url));
  const files = MONSCOPE_FILES.map((name) => folder + name);
  // A script's URL may have a query, and then it has its own cache entry.
  const scripts = [...(globalThis.document?.scripts ?? [])].map(({ src }) => src);
  const urls = new Set([...files, ...scripts.filter((src) => files.includes(src.split("?")[0]))]);
  return (refreshing ??= Promise.allSettled([...urls].map((url) => refreshFile(new URL(url)))));
}

/** Has the browser all that the page is made of, but the wasm? */
function isTooOld() {
  try {
    new CSSStyleSheet();
    return !CSS.supports("container-type", "size");
  } catch {
    return true;
  }
}

/** @param {HTMLElement} element @param {Error} error @param {boolean} isMixed */
async function reasonFor(element, error, isMixed) {
  const words = { ...WORDS, ...(await translations(element)) };
  if (isTooOld()) return words.old;
  if (!window.WebAssembly) return words.wasm;
  if (isMixed) return words.updated;
  const diskAdvice = element.hasAttribute("from-address") ? words.diskPage : words.disk;
  if (error.name === "DiskError") return `${words.start} ${diskAdvice}`;
  // The browser's own message recommends 'unsafe-eval', which also allows eval().
  const isBlocked = /^(Compile|Eval)Error$/.test(error.name) && /unsafe-eval|\bCSP\b/.test(error.message);
  return `${words.start} ${isBlocked ? words.policy : error.message}`;
}

/** Refreshes the cache, and dispatches `monscope-error` without stopping the elements. @param {Error} error */
export async function requestReload(error) {
  await refreshCache();
  for (const element of document.querySelectorAll("mon-scope")) {
    tell(element, "error", { message: await reasonFor(element, error, true), path: "", line: null, column: null });
  }
}

/** The text of a built-in scenario; empty if it can't be had. */
async function builtIn(name, gallery) {
  const texts = await fetchText(gallery.href).catch(() => "");
  // Each stands below a line that names it.
  const parts = texts.split(/^==== (\S+)\n/m);
  return name && parts.includes(name) ? parts[parts.indexOf(name) + 1] : "";
}

/** The built-in scenario that the standalone page opens, if it opens one. */
function scenarioInUrl() {
  const params = pageParams();
  return params.get("scenario") ?? (["s", "src", "mode"].some((name) => params.has(name)) ? "" : "leader-dies");
}

function make(tag, text, attributes = {}) {
  const made = document.createElement(tag);
  made.textContent = text;
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  return made;
}

/**
 * The numbered lines around an error.
 * @param {string} text
 * @param {number} line
 */
function excerpt(text, line) {
  const start = Math.max(1, line - 3);
  const list = make("ol", "", { start });
  list.append(...text.split("\n").slice(start - 1, line + 3).map((content) => make("li", content)));
  list.children[line - start]?.setAttribute("aria-current", "true");
  return list;
}

/** Copies: the author's own stay where they are. @param {HTMLElement} element */
const fallbacks = (element) =>
  [...element.children].filter((it) => it.matches("a, figure, img, picture, svg")).map((it) => it.cloneNode(true));

/**
 * Shows the error and dispatches `monscope-error`. The loaders of other builds call this too, so keep its parameters.
 * @param {HTMLElement} element
 * @param {Error & { path?: string, line?: number, column?: number }} error
 * @param {import("./loader.js").Session} [session]
 * @param {URL} [gallery] a figure has none
 * @param {string} [build] that of the caller, unless it has found files of different builds
 */
export async function explain(element, error, session, gallery, build) {
  const { path = "", line = null, column = null } = error;
  const root = element.shadowRoot;
  const isMixed = build !== MONSCOPE_BUILD;
  // A reload would interrupt this, so ask for it afterwards.
  if (isMixed) await refreshCache();
  const message = await reasonFor(element, error, isMixed);
  if (session?.isOver) return;
  const view = make("div", "", { class: "failure", tabindex: "0" });
  view.append(make("p", message, { role: "alert" }));
  // The film of the same run needs no wasm.
  const film = root.querySelector(".until [data-clock]");
  if (film) view.append(film);
  root.replaceChildren(...root.querySelectorAll(".room"), view);
  tell(element, "error", { message, path, line, column });
  if (!gallery) {
    if (line && figureText(element)) view.append(excerpt(figureText(element), line));
    view.append(...fallbacks(element));
    return;
  }
  // Bundlers must not see this URL, or they would treat the file as a style sheet of the site.
  if (isTooOld()) root.append(make("link", "", { rel: "stylesheet", href: new URL("monscope.css", gallery) }));

  const own = await textOf(element).catch(() => "");
  const name = element.hasAttribute("from-address") ? scenarioInUrl() : element.getAttribute("scenario");
  const text = own.trim() ? own : await builtIn(name, gallery);
  // An exported web page has its own title above the element.
  const title = !(globalThis.monscopeOffline?.isSingleFile && document.querySelector(".needs")) && titleOf(text);
  if (title) view.prepend(make("h1", title));
  view.append(...fallbacks(element));
  // The listing is numbered like the error, which counts the line break after the start tag.
  if (text && line) view.append(excerpt(text.trimEnd(), line));
  else if (text && !hasQuestions(text)) view.append(make("pre", text.trim()));
}
