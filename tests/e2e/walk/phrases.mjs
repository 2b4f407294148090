// The page's phrases by id, so that a walk finds controls by name in either language.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";

const PHRASE_FOLDERS = ["core/text/phrase", "view/phrase", "diagnosis/phrase", "page/phrase"];

function readFolder(folder) {
  const url = new URL(`../../../src/${folder}/`, import.meta.url);
  return readdirSync(url).map((name) => readFileSync(new URL(name, url), "utf8"));
}

function readCatalog(folders, pattern) {
  const text = folders.flatMap(readFolder).join("\n");
  return new Map([...text.matchAll(pattern)].map(([, id, template]) => [id, template]));
}

const CATALOGS = {
  en: readCatalog(PHRASE_FOLDERS, /^ {4}(\w+) = "(.*)",$/gm),
  zh: readCatalog(["core/text/locales/zh"], /^(\w+) = (.*)$/gm),
};

/** Returns a pattern for the whole phrase. A placeholder without a value matches any text. */
export function phrase(lang, id, values = {}) {
  const template = CATALOGS[lang].get(id);
  assert.ok(template, `there is no one-line phrase ${id} in ${lang}`);
  const escaped = template.replace(/[.*+?^$()|[\]\\]/g, "\\$&");
  return new RegExp(`^${escaped.replace(/\{(\w+)\}/g, (_, name) => values[name] ?? ".*")}$`);
}
