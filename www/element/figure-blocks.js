// Turns each fenced block ```mon-figure into a <mon-figure>. Lines such as `:from: 10s` at its top set attributes.
import { convertBlocks } from "./fences.js";
import "./monscope-figure.js";

const OPTIONS = "id scenario src from to loop autoplay view seed theme lang actions page".split(" ");
const OPTION_LINE = new RegExp(`^\\s*:(${OPTIONS.join("|")}):(.*)\n?`);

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

// monscope-blocks.js may have imported this module, and then its URL has the defaults.
const script = globalThis.document?.querySelector('script[src*="monscope-blocks.js?"]');
const url = script ? /** @type {HTMLScriptElement} */ (script).src : import.meta.url;
convertBlocks({ language: "mon-figure", tag: "mon-figure", options: OPTIONS, url, fill });
