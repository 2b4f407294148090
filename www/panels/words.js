// Sentences as elements, for the scripts that fill a part of the page.

/** Style sheets by their address. @type {Map<string, Promise<CSSStyleSheet>>} */
const sheets = new Map();

/**
 * Gives a part of the page a style that nothing else needs.
 * @param {HTMLElement} section
 * @param {URL} address
 */
export async function dress(section, { href }) {
  const load = async () => {
    const sheet = new CSSStyleSheet();
    return sheet.replace(await (await fetch(href)).text());
  };
  if (!sheets.has(href)) sheets.set(href, load());
  const sheet = await sheets.get(href);
  const root = section.getRootNode();
  if (root instanceof ShadowRoot && !root.adoptedStyleSheets.includes(sheet)) {
    root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
  }
}

/**
 * @template {keyof HTMLElementTagNameMap} Name
 * @param {Name} name
 * @param {Record<string, unknown>} [properties]
 * @param {(Node | string)[]} children
 */
export function make(name, properties = {}, ...children) {
  const element = document.createElement(name);
  Object.assign(element, properties);
  element.append(...children);
  return element;
}

/**
 * Renders inline markup: commands in backticks as code, and monitor names in bold.
 * @param {string} text
 */
export const prose = (text) =>
  text.split(/(`[^`]+`|mon\.[\w.+-]*\w)/).map((piece, nth) => {
    if (nth % 2 === 0) return piece;
    return piece.startsWith("`") ? make("code", {}, piece.slice(1, -1)) : make("b", {}, piece);
  });
