// Turns each fenced block ```mon-figure into a <mon-figure>. Lines such as `:from: 10s` at its top set attributes.
import { convertBlocks } from "./fences.js";
import "./monscope-figure.js";

const OPTIONS = "id scenario src from to loop autoplay steps view seed theme lang actions page".split(" ");
const OPTION_LINE = new RegExp(`^\\s*:(${OPTIONS.join("|")}):(.*)\n?`);
const MAX_PRINT_DELAY_MS = 20_000;

/**
 * An unknown option stays in the text, where the figure reports it.
 * @param {HTMLElement} figure
 * @param {string} block
 */
function fill(figure, block) {
  let text = block;
  for (let match; (match = OPTION_LINE.exec(text)); text = text.slice(match[0].length)) {
    figure.setAttribute(match[1], match[2].trim());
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
