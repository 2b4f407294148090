// The course around a lesson: the next one, all of them, and what somebody guessed, which stays in their browser.
import { clearGuesses, loadGuesses } from "./guesses.js";
import { titleOf } from "./telling.js";
import { make } from "./words.js";

/** @typedef {import("./answers.js").Say} Say */

/** @param {URL} address */
async function textAt(address) {
  const response = await fetch(address);
  return response.ok ? response.text() : "";
}

/**
 * The way to the same lesson in another language, where it has one.
 * @param {HTMLElement} host
 * @param {string} lang
 * @param {number} at the instant, in milliseconds
 */
export async function translated(host, lang, at) {
  const source = host.getAttribute("src")?.replace(/\blesson\.\w+\.txt$/, `lesson.${lang}.txt`);
  if (!source || source === host.getAttribute("src") || !(await textAt(new URL(source, document.baseURI)))) {
    return undefined;
  }
  return `?src=${source}&t=${Math.floor(at)}&lang=${lang}`;
}

/**
 * The course that the lesson of an element belongs to; `undefined`: it shows none.
 * @param {HTMLElement} host
 * @param {Say} say
 */
export function courseOf(host, say) {
  const [, folder, lesson, file] = /^(.*\/|)([^/]+)\/(lesson\.\w+\.txt)$/.exec(host.getAttribute("src") ?? "") ?? [];
  if (!lesson) return undefined;
  const base = new URL(folder || "./", document.baseURI);
  const all = textAt(new URL("lessons.txt", base)).then((text) => text.split("\n").filter(Boolean));
  const source = (/** @type {string} */ name) => `${folder}${name}/${file}`;
  const read = (/** @type {string} */ name) => textAt(new URL(source(name), document.baseURI));

  /** The way to a lesson: on the standalone page, its address names it. @param {string} name @param {string} text */
  const link = (name, text, look = "") => {
    const isPage = host.hasAttribute("from-address");
    const way = isPage ? `?src=${source(name)}&lang=${host.lang}` : source(name);
    const onclick = (/** @type {Event} */ event) => {
      if (isPage) return;
      event.preventDefault();
      host.setAttribute("src", source(name));
    };
    return make("a", { href: way, className: look, onclick }, text);
  };

  const next = () => {
    const place = make("p", { className: "next-lesson" });
    all.then(async (names) => {
      const name = names[names.indexOf(lesson) + 1];
      if (name) place.append(link(name, say("next", { title: titleOf(await read(name)) }), "button"));
    });
    return place;
  };

  /** All lessons, fetched when somebody wants to see them. */
  const list = () => {
    const summary = make("summary", {}, say("lessons"));
    const items = make("ol");
    const kept = make("div");
    const fill = async () => {
      const names = await all;
      const texts = await Promise.all(names.map(read));
      const known = loadGuesses();
      const rows = texts.map((text, nth) => {
        const asked = [...text.matchAll(/^ask \S+ "((?:[^"\\]|\\.)*)"/gm)].map(([, question]) => question);
        const made = asked.filter((question) => question in known);
        const values = { right: made.filter((question) => known[question]).length, all: made.length };
        const score = made.length ? [make("small", {}, say("asked", values))] : [];
        const way = link(names[nth], titleOf(text));
        if (names[nth] === lesson) way.setAttribute("aria-current", "page");
        return make("li", {}, way, ...score);
      });
      items.replaceChildren(...rows);
      const forget = make("button", { type: "button", className: "text", textContent: say("forget") });
      forget.onclick = () => {
        clearGuesses();
        fill();
      };
      const note = make("p", { className: "dim" }, say("kept"));
      kept.replaceChildren(...(Object.keys(known).length ? [note, forget] : []));
    };
    const details = make("details", { className: "lessons" }, summary, items, kept);
    details.addEventListener("toggle", () => {
      if (/** @type {HTMLDetailsElement} */ (details).open) fill();
    });
    all.then((names) => {
      summary.textContent = `${say("lesson", { n: names.indexOf(lesson) + 1, all: names.length })} · ${say("lessons")}`;
    });
    return details;
  };
  return { next, list };
}
