// What an element and its page tell each other. Browsers that are too old for all else read this, too.

/** What stands inside an element for readers without scripts, and is no scenario. */
const ASIDE = "a, figure, img, nav, noscript, picture, svg, template";
/** The controls that documentation themes add to code blocks. */
const CONTROLS = "button, nav";
/** Block elements, and the elements in which highlighters wrap each line. */
const LINES = "p, div, pre, li, tr, blockquote, section, h1, h2, h3, h4, h5, h6, .line, .token-line";

/** Whether one of monscope's own texts came from another build. It is still good enough to show the failure. */
export let hasMixedTexts = false;

/**
 * Like `fetch`, but without a server it reads the packed scripts; see monscope-offline.js.
 * @param {string | URL} url
 * @returns {Promise<Response>}
 */
export const fetchAsset = (url) => (globalThis.monscopeOffline ?? globalThis).fetch(url);

/** @param {string | URL} url */
async function fetchOrThrow(url) {
  const response = await fetchAsset(url);
  if (!response.ok) throw new Error(`${url}: ${response.status} ${response.statusText}`);
  return response;
}

/** @param {string | URL} url a `URL` for monscope's own texts, which src/site/stamp.rs must stamp */
export async function fetchText(url) {
  const text = await (await fetchOrThrow(url)).text();
  // Some servers respond with their home page if a file is missing.
  if (url instanceof URL && !text.includes(MONSCOPE_BUILD) && !/^\s*</.test(text)) hasMixedTexts = true;
  return text;
}

/** As in src/diagnosis/phrase/logs.rs, which is not available before the wasm has loaded. */
const DECODING_ERRORS = {
  DecodeInvalid: "line {line} is not valid UTF-8; save the file as UTF-8",
  DecodeZeroByte: "line {line} has a zero byte, as in UTF-16 without a byte order mark; save the file as UTF-8",
};

/**
 * Decodes UTF-8, and replaces invalid bytes with U+FFFD. Unlike `blob.text()`, it obeys the byte order mark of UTF-16.
 * @param {Blob} blob
 * @returns {Promise<string>}
 */
function readAsText(blob) {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(reader.error);
    reader.readAsText(blob, "utf-8");
  });
}

/**
 * Fetches a scenario. If it has invalid bytes, the error names their line.
 * @param {string} url
 * @param {string} language that of the error
 */
export async function fetchScenario(url, language) {
  const text = await readAsText(await (await fetchOrThrow(url)).blob());
  const [validText] = text.split(/\0|\ufffd/, 1);
  if (validText === text) return text;

  const error = text[validText.length] === "\0" ? "DecodeZeroByte" : "DecodeInvalid";
  const message = (await translationsInto(language))[error] ?? DECODING_ERRORS[error];
  throw new Error(`${url}: ${message.replace("{line}", String(validText.split(/\r*\n|\r/).length))}`);
}

/** The punctuation that is copied with a link in a sentence, as in src/view/page_url/punctuation.rs. */
const FINAL_MARKS = /([^=&])(?:[.,;:!?)\]'`]|%(?:3E|22|27|60|E2%80%[9A].|E3%80%[89].|EF%BC%(?:8.|9[A-F])))+(?=&|$)/gi;

/**
 * The parameters of the standalone page, for what is fetched and shown before the wasm has loaded. Only the wasm can
 * tell which values are valid, so an exported web page starts with its own; see src/view/page_url.
 * @returns {Map<string, string>}
 */
export function pageParams() {
  const start = globalThis.monscopeOffline?.startParams;
  if (start !== undefined) return new Map(new URLSearchParams(start));
  const query = new URLSearchParams(location.search.replace(FINAL_MARKS, "$1"));
  const fragment = new URLSearchParams(location.hash.slice(1).replace(FINAL_MARKS, "$1"));
  if (fragment.has("scenario") || fragment.has("s")) query.delete("src");
  return new Map([...query, ...fragment]);
}

/**
 * The scenario's text, where the author gave one: at an address, or inside the element.
 * @param {HTMLElement} element
 * @returns {Promise<string>}
 */
export async function textOf(element) {
  const address = element.getAttribute("src");
  // A comment: that there is nothing in it is said where all mistakes are found.
  if (address !== null) return (await fetchScenario(address, languageOf(element))) || "#";
  return element.hasAttribute("scenario") ? "" : inlineText(element);
}

/**
 * The text of some nodes, with the line breaks that their markup implies. `monscope check` has the same rules, and
 * tests/e2e/fixtures/figure-markup.json tests both.
 * @param {Node[] | NodeList} nodes
 */
export function readText(nodes) {
  const lines = [""];
  let isAfterBlock = false;
  const startLine = () => {
    if (!lines[lines.length - 1].trim()) lines.pop();
    lines.push("");
  };
  /** @param {string} text @param {number} index */
  const append = (text, index) => {
    if (index) lines.push("");
    else if (isAfterBlock) {
      // The source may have its own line break after the block.
      if (!text.trim()) return;
      startLine();
    }
    isAfterBlock = false;
    lines.push(lines.pop() + text);
  };
  /** @param {Node} node */
  const visit = (node) => {
    if (node instanceof Text) node.data.split("\n").forEach(append);
    if (!(node instanceof Element) || node.matches(CONTROLS)) return;
    if (node.matches("br")) lines.push("");
    if (node.matches(LINES)) startLine();
    node.childNodes.forEach(visit);
    if (node.matches(LINES)) isAfterBlock = true;
  };
  nodes.forEach(visit);
  return lines.join("\n");
}

/**
 * The scenario inside an element, without its fallback content.
 * @param {HTMLElement} element
 */
export function inlineText(element) {
  const json = element.querySelector("script[type='application/json']");
  const isAside = (node) => node instanceof Element && node.matches(ASIDE);
  return readText(json ? [json] : [...element.childNodes].filter((node) => !isAside(node)));
}

/**
 * The scenario inside a figure, without the blank lines and the indentation that come from the HTML around it. Errors
 * refer to positions in this text. It is empty if an attribute names the scenario.
 * @param {HTMLElement} element
 */
export function figureText(element) {
  if (element.matches("[src], [scenario]")) return "";
  const text = inlineText(element).replace(/^\s*\n/, "");
  return text.replace(new RegExp(`^${/^[ \t]*/.exec(text)[0]}`, "gm"), "").trimEnd();
}

/** The tags of `Lang::ALL`, which are needed before the wasm has loaded. */
const LANGUAGES = ["en", "zh"];

/**
 * The language of the nearest `lang` attribute, or English if that language is not supported.
 * @param {Element} element
 */
export function languageOf(element) {
  const tag = element.closest("[lang]")?.getAttribute("lang").toLowerCase().split(/[-_.]/)[0];
  return LANGUAGES.includes(tag) ? tag : "en";
}

/** English is built in. Other languages are fetched on demand. @type {Record<string, URL>} */
const CATALOG_URLS = { zh: new URL("words.zh.txt", import.meta.url) };

/** @type {Record<string, { loading?: Promise<void>, text?: string }>} */
const catalogs = {};

/**
 * Fetches the catalog for the language of `element`. If that fails, the element uses English.
 * @param {Element} element
 */
export const loadCatalog = (element) => loadLanguage(languageOf(element));

/** @param {string} language */
async function loadLanguage(language) {
  if (!CATALOG_URLS[language]) return;
  const catalog = (catalogs[language] ??= {});
  await (catalog.loading ??= fetchText(CATALOG_URLS[language]).then(
    (text) => void (catalog.text = text),
    (error) => {
      catalog.loading = undefined;
      console.warn(`monscope is using English, because it cannot load the translation: ${error.message}`);
    },
  ));
}

/** The `id = text` lines that `loadCatalog` has fetched. @param {Element} element */
export const catalogOf = (element) => catalogs[languageOf(element)]?.text;

/**
 * The translations for `element` by id, for the texts that scripts display.
 * @param {Element} element
 */
export const translations = (element) => translationsInto(languageOf(element));

/**
 * @param {string} language
 * @returns {Promise<Record<string, string>>}
 */
async function translationsInto(language) {
  await loadLanguage(language);
  const entries = [...(catalogs[language]?.text ?? "").matchAll(/^([\w.-]+) *= *(?:"(.+)"|(\S.*?)) *$/gm)];
  return Object.fromEntries(entries.map(([, id, quoted, plain]) => [id, quoted ?? plain]));
}

/**
 * The title in a scenario's text.
 * @param {string} text
 * @returns {string | undefined}
 */
export function titleOf(text) {
  try {
    return JSON.parse(text).title;
  } catch {
    // It may stand in quotes, and ends before a comment: a # after a blank that no digit follows.
    const title = /^\s*title[:： \t]+("(?:[^"\\]|\\.)*"|.*?)(?:\s+#(?!\d).*)?\s*$/im.exec(text)?.[1];
    return title?.startsWith('"') ? title.slice(1, -1).replace(/\\(.)/g, "$1") : title;
  }
}

/**
 * Whether a scenario in either format has a question. Listing such a scenario would reveal its answers.
 * @param {string} text
 */
export const hasQuestions = (text) => /^[^\w\n]*ask\b|"ask"\s*:/im.test(text.normalize("NFKC"));

/**
 * Dispatches an event that the element promises.
 * @param {HTMLElement} element
 * @param {string} name
 * @param {object} detail
 */
export function tell(element, name, detail) {
  element.dispatchEvent(new CustomEvent(`monscope-${name}`, { bubbles: true, composed: true, detail }));
}
