// Catalogs of the texts that only scripts display. All other texts are compiled into the wasm.
import { languageOf } from "./telling.js";

/** Translations for the standalone page and for start-up errors. Their English texts are where they are used. */
const WORDS = {
  zh: new URL("words.zh.txt", import.meta.url),
};

/** @type {Map<URL, Record<string, string>>} */
const cache = new Map();

/** Fetches a catalog of `id = text` lines. @param {URL} url */
async function load(url) {
  if (!cache.has(url)) {
    const response = await fetch(url);
    if (!response.ok) throw new Error(`${url}: ${response.status} ${response.statusText}`);
    const entries = [...(await response.text()).matchAll(/^([\w.-]+) *= *(?:"(.+)"|(\S.*?)) *$/gm)];
    cache.set(url, Object.fromEntries(entries.map(([, id, quoted, plain]) => [id, quoted ?? plain])));
  }
  return cache.get(url);
}



/**
 * The translations for the language of `element`. Empty for English, or if they cannot be fetched.
 * @param {Element} element
 * @returns {Promise<Record<string, string>>}
 */
export async function translations(element) {
  const url = WORDS[languageOf(element)];
  return url ? load(url).catch(() => ({})) : {};
}

/** Translates the standalone page around `host`, by the ids in `data-text` . @param {Element} host */
export async function translatePage(host) {
  const texts = await translations(host);
  for (const element of host.parentElement.querySelectorAll("[data-text]")) {
    element.textContent = texts[element.getAttribute("data-text")] ?? element.textContent;
  }
}
