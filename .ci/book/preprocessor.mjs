// An mdBook preprocessor. It turns each figure that links to a scenario into a paused <mon-figure>, and marks the
// language of translated chapters. The Markdown itself stays readable on a code host, which shows the SVG.
import { readFileSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { json } from "node:stream/consumers";

/** @typedef {{ content: string, path: string | null, sub_items: Item[] }} Chapter */
/** @typedef {{ Chapter?: Chapter }} Item */
/** @typedef {{ root: string, config: { book: { src: string } } }} Context */

/** `[![alt](image.svg)](scenario.txt)` on a line of its own. */
const FIGURE = /^\[!\[(.+)\]\((\S+\.svg)\)\]\((\S+\.txt)\)$/gm;

const CAPTIONS = { en: "Scenario file", zh: "场景文件" };

/** @param {string} text */
const escapeHtml = (text) => text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);

/**
 * The time of a scenario's only note, with its unit.
 * @param {string} file
 */
function noteTime(file) {
  const notes = [...readFileSync(file, "utf8").matchAll(/^note +([\d.]+m?s) /gm)];
  if (notes.length !== 1) throw new Error(`${file}: a figure needs exactly one note, but found ${notes.length}`);
  return notes[0][1];
}

/**
 * @param {{ alt: string, image: string, scenario: string }} figure with paths relative to the chapter
 * @param {string} lang
 * @param {string} time
 */
function renderFigure({ alt, image, scenario }, lang, time) {
  return [
    '<figure class="scenario">',
    `<mon-figure src="${escapeHtml(scenario)}" from="${time}" lang="${lang}">`,
    `<img src="${escapeHtml(image)}" alt="${escapeHtml(alt)}" loading="lazy" width="100%">`,
    "</mon-figure>",
    `<figcaption><a href="${escapeHtml(scenario)}">${CAPTIONS[lang] ?? CAPTIONS.en}</a></figcaption>`,
    "</figure>",
  ].join("\n");
}

/**
 * @param {Item[]} items
 * @param {string} docs the folder with the Markdown files
 */
function convert(items, docs) {
  for (const { Chapter: chapter } of items) {
    if (!chapter) continue;
    convert(chapter.sub_items, docs);
    if (!chapter.path) continue;
    const lang = /\.([a-z]{2})\.md$/.exec(chapter.path)?.[1] ?? "en";
    chapter.content = chapter.content.replace(FIGURE, (_, alt, image, scenario) => {
      const time = noteTime(path.join(docs, path.dirname(chapter.path), scenario));
      return renderFigure({ alt, image, scenario }, lang, time);
    });
    if (lang !== "en") chapter.content = `<div lang="${lang}">\n\n${chapter.content}\n\n</div>\n`;
  }
}

// mdBook first asks whether a renderer is supported, and takes exit status 0 as yes.
if (process.argv[2] !== "supports") {
  const [context, book] = /** @type {[Context, { items: Item[] }]} */ (await json(process.stdin));
  convert(book.items, path.resolve(context.root, context.config.book.src));
  process.stdout.write(JSON.stringify(book));
}
