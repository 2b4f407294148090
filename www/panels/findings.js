// What logs tell, in words: findings with their proof, and everything that happened.
import { make, prose } from "./words.js";

/** @typedef {"in_log" | "concluded" | "unknown"} Known */
/** @typedef {{ file: string, number: number, text: string }} Proof */
/**
 * @typedef {{
 *   known: Known, text: string, next: string | null, command: string | null, at_ms: [number, number], lines: Proof[],
 * }} Found
 */
/** @typedef {{ at_ms: number, clock: string, known: Known, text: string, because: string[], lines: Proof[] }} Told */
/** @typedef {Record<string, string>} Words */
/**
 * @typedef {{
 *   read: string, remarks: string[], headline: string, detail: string, findings: Found[], words: Words,
 * }} Overview
 */

/** So much of what comes before a finding is shown first, in milliseconds. */
const BEFORE = 3000;

/** A button with words. @param {string} text @param {string} look @param {() => void} onclick */
export const button = (text, look, onclick) =>
  make("button", { type: "button", className: look, textContent: text, onclick });

/** How something is known, as a sign. @param {Known} known @param {Words} words */
function mark(known, words) {
  const sign = make("i", { className: `mark ${known}`, title: words[known], ariaLabel: words[known] });
  sign.setAttribute("role", "img");
  return sign;
}

/** What the signs mean. @param {Words} words */
export function legend(words) {
  const kinds = /** @type {Known[]} */ (["in_log", "concluded", "unknown"]);
  const marks = kinds.map((known) => make("span", {}, mark(known, words), words[known]));
  return make("div", { className: "marks" }, ...marks);
}

/** The lines of the logs that prove it. @param {Proof[]} lines @param {Words} words */
function proof(lines, { line, lines: many }) {
  if (!lines.length) return "";
  const count = lines.length === 1 ? line : many.replace("{count}", String(lines.length));
  const item = (/** @type {Proof} */ { file, number, text }) =>
    make("li", {}, make("small", {}, `${file}:${number}`), make("code", {}, text));
  return make("details", {}, make("summary", {}, count), make("ul", { className: "proof" }, ...lines.map(item)));
}

/**
 * The next check, with a button that copies its command.
 * @param {string} next
 * @param {string} command
 * @param {Words} words
 */
function nextStep(next, command, { check, copy, copied }) {
  const copies = button(copy, "quiet", async () => {
    await navigator.clipboard?.writeText(command);
    copies.textContent = copied;
  });
  return make("p", { className: "next-step" }, make("b", {}, check), " ", make("span", {}, ...prose(next)), copies);
}

/**
 * What matters most first.
 * @param {Overview} overview
 * @param {(at: number) => void} play shows the run from an instant on
 */
export function findingsOf({ read, remarks, headline, detail, findings, words }, play) {
  const row = (/** @type {Found} */ { known, text, next, command, at_ms, lines }) => {
    const says = make("div", {}, make("p", {}, ...prose(text)), proof(lines, words));
    if (next) says.append(nextStep(next, command, words));
    const shows = button(words.show, "quiet", () => play(at_ms[0] - BEFORE));
    return make("li", {}, mark(known, words), says, shows);
  };
  return [
    make("p", { className: "dim" }, read),
    make("h2", {}, ...prose(headline)),
    make("p", {}, ...prose(detail)),
    make("ul", {}, ...findings.map(row)),
    ...remarks.map((remark) => make("p", { className: "dim" }, remark)),
  ];
}

/**
 * Everything that happened, each thing with what led to it.
 * @param {Told[]} told
 * @param {number} passed how much of it has happened
 * @param {Words} words
 * @param {(at: number) => void} go
 */
export function listOf(told, passed, words, go) {
  const row = (/** @type {Told} */ { at_ms, clock, known, text, because, lines }, /** @type {number} */ nth) => {
    const causes = because.map((cause) => make("p", { className: "cause" }, "← ", ...prose(cause)));
    const says = make("div", {}, make("p", {}, ...prose(text)), ...causes, proof(lines, words));
    const at = button(clock, "quiet", () => go(at_ms));
    return make("li", { ariaCurrent: nth === passed - 1 ? "time" : null }, mark(known, words), at, says);
  };
  return make("ol", {}, ...told.map(row));
}
