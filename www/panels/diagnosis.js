// What is wrong with a cluster that Ceph printed, as a part of the page. The sentences come from the wasm.
import { ask } from "./files.js";
import { languageOf } from "./telling.js";
import { dress, make, prose } from "./words.js";

const SHEET = new URL("diagnosis.sheet.txt", import.meta.url);

/** @typedef {{ label: string, scenario: string, at_ms: number }} Show */
/** @typedef {{ text: string, packages: string, cephadm: string, rook: string }} Check */
/**
 * @typedef {{
 *   quorum: boolean, says: string[], notes: string[], checks: Check[], cures: { text: string, show: Show }[],
 *   outside: { mon: string, addr: string, text: string, show: Show | null }[],
 *   losses: { mon: string, text: string, show: Show }[],
 * }} Diagnosis
 */
/** @typedef {Record<string, string>} Words what else there is to say, by its name in the program */

/** The ways to install Ceph, as people call them. @type {["packages" | "cephadm" | "rook", string][]} */
const INSTALLED = [
  ["packages", "packages"],
  ["cephadm", "cephadm"],
  ["rook", "Rook"],
];

/** A page of the clinic, which is written in a little Markdown. @param {string} text */
function pageOf(text) {
  const parts = text.trim().split(/\n\n+/);
  return parts.map((part) => {
    const steps = part.split(/^(?:\d+\.|-) /m).slice(1);
    const whole = (/** @type {string} */ lines) => prose(lines.trim().replace(/\n */g, " "));
    if (!steps.length) return make("p", {}, ...whole(part));
    return make(part.startsWith("-") ? "ul" : "ol", {}, ...steps.map((step) => make("li", {}, ...whole(step))));
  });
}

/**
 * Fills a part of the page with what is wrong with a cluster.
 * @param {HTMLElement} section
 * @param {string} scenario
 * @param {(scenario: string, at: number) => void} show plays a run from an instant on, in milliseconds
 */
export async function fill(section, scenario, show) {
  const [answer] = await Promise.all([ask("diagnose", languageOf(section), scenario), dress(section, SHEET)]);
  // Whoever watches a run that proves something reads on.
  if (!answer || section.dataset.answer === answer) return;
  section.dataset.answer = answer;
  /** @type {{ found: Diagnosis, words: Words, pages: [string, string][] }} */
  const { found, words, pages } = JSON.parse(answer);

  /** @param {Show} run @param {string} text @param {string} look */
  const button = (run, text, look) =>
    make("button", {
      type: "button",
      className: look,
      textContent: text,
      title: run.label,
      ariaLabel: text === run.label ? text : `${text}: ${run.label}`,
      onclick: () => show(run.scenario, run.at_ms),
    });
  /** @param {string} title @param {{ mon: string, addr?: string, text: string, show: Show | null }[]} rows */
  const list = (title, rows) => {
    const row = ({ mon, addr = "", text, show: run }) =>
      make(
        "li",
        {},
        make("span", {}, make("b", {}, `mon.${mon}`), make("small", {}, addr)),
        make("span", {}, ...prose(text)),
        ...(run ? [button(run, words.show, "text")] : []),
      );
    return rows.length ? [make("h3", {}, title), make("ul", { className: "who" }, ...rows.map(row))] : [];
  };

  const [head, ...more] = found.says;
  const cures = found.cures.map(({ show: run, text }, nth) =>
    make("li", {}, button(run, run.label, nth ? "line" : "solid"), make("span", {}, ...prose(text))),
  );
  section.replaceChildren(
    make("h2", {}, ...prose(head)),
    ...(found.quorum ? [] : [make("p", { className: "dim" }, words.simulated)]),
    ...more.map((text) => make("p", { className: "next-step" }, ...prose(text))),
    ...(cures.length ? [make("ul", { className: "cures" }, ...cures)] : []),
    ...list(words.outside, found.outside),
    ...list(words.losses, found.losses),
    ...found.notes.map((text) => make("p", {}, ...prose(text))),
    checks(found.checks, words),
    make("h3", {}, words.clinic),
    ...pages.map(([title, text]) => make("details", {}, make("summary", {}, title), ...pageOf(text))),
  );
}

/**
 * Commands to look for oneself with.
 * @param {Check[]} rows
 * @param {Words} words
 */
function checks(rows, words) {
  const commands = rows.map(() => make("code"));
  const choose = (/** @type {"packages" | "cephadm" | "rook"} */ way) =>
    rows.forEach((row, nth) => (commands[nth].textContent = row[way]));
  const ways = INSTALLED.map(([way, name], nth) => {
    const radio = make("input", { type: "radio", name: "installed", checked: !nth, onchange: () => choose(way) });
    return make("label", {}, radio, words[way] ?? name);
  });
  const copy = (/** @type {number} */ nth) =>
    make("button", {
      type: "button",
      className: "text",
      textContent: words.copy,
      onclick: async ({ currentTarget: button }) => {
        await navigator.clipboard?.writeText(commands[nth].textContent);
        button.textContent = words.copied;
      },
    });
  choose("packages");
  return make(
    "details",
    { open: true },
    make("summary", {}, words.checks),
    make("fieldset", { className: "ways" }, make("legend", {}, words.installed), ...ways),
    make(
      "ul",
      { className: "commands" },
      ...rows.map((row, nth) => make("li", {}, make("span", {}, ...prose(row.text)), commands[nth], copy(nth))),
    ),
  );
}
