// Turns each fenced block ```mon-figure into a <mon-figure>. Lines such as `:from: 10s` at its top set attributes.
// monscope-blocks.js uses the same conversion for <mon-scope>.
import "./monscope-figure.js";
import { readText } from "./telling.js";

const OPTIONS =
  "id scenario src from to loop autoplay steps view mon function seed theme lang actions vary page".split(" ");
const OPTION_LINE = new RegExp(`^\\s*:(name|${OPTIONS.join("|")}):(.*)\n?`);
const MAX_PRINT_DELAY_MS = 20_000;

/**
 * @typedef {object} BlockKind
 * @property {string} language the word after the fence
 * @property {string} tag
 * @property {string[]} options the attributes that a block can set
 * @property {string} url its query sets attributes on all blocks
 * @property {(element: HTMLElement, text: string) => void} [fill] by default, the text becomes the element's content
 */

/**
 * The options after the language. Some tools separate them with commas, and others with spaces.
 * @param {HTMLElement} mark
 * @param {string[]} known
 */
function optionsOf(mark, known) {
  const options = [];
  // highlight.js, which many sites have, leaves a word of its own.
  const words = `${mark.className} ${mark.dataset.language ?? ""}`.split(/[\s,]+/).filter((name) => name !== "hljs");
  for (const word of words) {
    const [name, value = ""] = word.split("=");
    if (known.includes(name)) options.push([name, value]);
    // `show=stage,transport` was split too. Other classes are not just lowercase letters.
    else if (options.at(-1)?.[0] === "show" && /^[a-z]+$/.test(word)) options.at(-1)[1] += `,${word}`;
  }
  // MkDocs makes attributes of them.
  const own = known.filter((name) => mark.hasAttribute(name));
  return [...options, ...own.map((name) => [name, mark.getAttribute(name)])];
}

/** @param {BlockKind} kind */
function convert({ language, tag, options, url, fill = (element, text) => element.append(text) }) {
  // Docusaurus says so while React still compares the page with what it would have made.
  if (document.documentElement.dataset.hasHydrated === "false") return;
  // Tools put the language on the code, on an ancestor, or (MkDocs, reveal.js) in a bare class.
  // Outside a deck, `<code class="monscope">` may be a listing of commands.
  const bareCode = language === "monscope" ? ".reveal code" : "code";
  const bare = `pre.${language}, ${bareCode}.${language}, ${bareCode}[class^="${language},"]`;
  const marks = `[class*=language-${language}], [data-language^=${language}], ${bare}`;
  for (const code of document.querySelectorAll(":is(pre, marp-pre) > code")) {
    const mark = code.closest(marks);
    // A block inside an element is that element's scenario.
    if (!(mark instanceof HTMLElement) || code.closest("mon-figure, mon-scope")) continue;
    const cluster = document.createElement(tag);
    for (const [name, value] of optionsOf(mark, options)) cluster.setAttribute(name, value);
    fill(cluster, readText(code.childNodes));
    for (const [name, value] of new Map(new URL(url).searchParams)) {
      // A figure with steps waits for its links, unless the block itself asks for autoplay.
      if (name === "autoplay" && cluster.hasAttribute("steps")) continue;
      if (options.includes(name) && !cluster.hasAttribute(name)) cluster.setAttribute(name, value);
    }
    // In reveal.js, these make the block a fragment, or stretch it.
    for (const { name, value } of code.closest(".reveal > .slides pre")?.attributes ?? []) {
      if (name === "class" || name === "data-fragment-index") cluster.setAttribute(name, value);
    }
    // Some tools add a frame with a copy button.
    const frame = code.closest(`div[class*=language-${language}], .expressive-code`);
    if (frame instanceof HTMLElement) {
      // The frame stays, unstyled: React and Vue remove it themselves when they leave the page.
      frame.style.display = "contents";
      // The theme follows the text color, and a highlighter may use light text on a light page.
      frame.style.color = "inherit";
      frame.replaceChildren(cluster);
    } else code.parentElement.replaceWith(cluster);
  }
}

/** @param {BlockKind} kind */
export function convertBlocks(kind) {
  // Servers import this, too.
  if (!globalThis.document) return;
  convert(kind);
  // Many sites change their pages without reloading.
  new MutationObserver(() => convert(kind)).observe(document.documentElement, {
    attributeFilter: ["data-has-hydrated"],
    childList: true,
    subtree: true,
  });
}

/**
 * An unknown option stays in the text, where the figure reports it.
 * @param {HTMLElement} figure
 * @param {string} block
 */
function fill(figure, block) {
  let text = block;
  for (let match; (match = OPTION_LINE.exec(text)); text = text.slice(match[0].length)) {
    // `:name:` is the usual option in Sphinx.
    figure.setAttribute(match[1] === "name" ? "id" : match[1], match[2].trim());
  }
  figure.textContent = text;
}

/** mdBook's print page calls `print()` as soon as it has loaded. This makes the call wait for the figures. */
function delayPrinting() {
  const { print } = window;
  const deadline = performance.now() + MAX_PRINT_DELAY_MS;
  const isDrawn = (/** @type {Element} */ figure) => figure.shadowRoot.querySelector("figure, .failure");
  window.print = () => {
    if (performance.now() > deadline || [...document.querySelectorAll("mon-figure")].every(isDrawn)) print();
    else setTimeout(window.print, 100);
  };
}

// monscope-blocks.js may have imported this module, and then its URL has the defaults.
const script = globalThis.document?.querySelector('script[src*="monscope-blocks.js?"]');
const url = script ? /** @type {HTMLScriptElement} */ (script).src : import.meta.url;
convertBlocks({ language: "mon-figure", tag: "mon-figure", options: OPTIONS, url, fill });
if (/\/print(\.html)?$/.test(globalThis.document?.location.pathname)) delayPrinting();
