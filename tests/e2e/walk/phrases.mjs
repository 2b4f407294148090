// The page's phrases by id, so that a walk finds controls by name in either language.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";

function readCatalog(folder, extension, pattern) {
  const url = new URL(`../../../src/core/text/${folder}`, import.meta.url);
  const files = readdirSync(url).filter((name) => name.endsWith(extension));
  const text = files.map((name) => readFileSync(new URL(name, url), "utf8")).join("\n");
  return new Map([...text.matchAll(pattern)].map(([, id, template]) => [id, template]));
}

const CATALOGS = {
  en: readCatalog("", ".rs", /^ {4}(\w+) = "(.*)",$/gm),
  zh: readCatalog("locales/zh/", ".txt", /^(\w+) = (.*)$/gm),
};

/** Returns a pattern for the whole phrase. A placeholder without a value matches any text. */
export function phrase(lang, id, values = {}) {
  const template = CATALOGS[lang].get(id);
  assert.ok(template, `there is no one-line phrase ${id} in ${lang}`);
  const escaped = template.replace(/[.*+?^$()|[\]\\]/g, "\\$&");
  return new RegExp(`^${escaped.replace(/\{(\w+)\}/g, (_, name) => values[name] ?? ".*")}$`);
}
