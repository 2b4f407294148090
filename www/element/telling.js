// What an element and its page tell each other. Browsers that are too old for all else read this, too.

/** What stands inside an element for readers without scripts, and is no scenario. */
const ASIDE = "a, figure, img, nav, noscript, picture, svg, template";

/**
 * The scenario's text, where the author gave one: at an address, or inside the element.
 * @param {HTMLElement} element
 * @returns {Promise<string>}
 */
export async function textOf(element) {
  const address = element.getAttribute("src");
  if (address !== null) {
    const response = await fetch(address);
    if (!response.ok) throw new Error(`${address}: ${response.status} ${response.statusText}`);
    // A comment: that there is nothing in it is said where all mistakes are found.
    return (await response.text()) || "#";
  }
  return element.hasAttribute("scenario") ? "" : inlineText(element);
}

/**
 * The scenario inside an element, without its fallback content.
 * @param {HTMLElement} element
 */
export function inlineText(element) {
  const json = element.querySelector("script[type='application/json']");
  const isAside = (node) => node instanceof Element && node.matches(ASIDE);
  const own = json ? [json] : [...element.childNodes].filter((node) => !isAside(node));
  return own.map((node) => node.textContent).join("");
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
    const title = /^\s*title[ \t]+("(?:[^"\\]|\\.)*"|.*?)(?:\s+#(?!\d).*)?\s*$/m.exec(text)?.[1];
    return title?.startsWith('"') ? title.slice(1, -1).replace(/\\(.)/g, "$1") : title;
  }
}

/**
 * Dispatches an event that the element promises.
 * @param {HTMLElement} element
 * @param {string} name
 * @param {object} detail
 */
export function tell(element, name, detail) {
  element.dispatchEvent(new CustomEvent(`monscope-${name}`, { bubbles: true, composed: true, detail }));
}
