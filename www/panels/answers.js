// How an answer is written, and where it can be given besides its button: on a monitor, or a stretch of the timeline.
import { make } from "./words.js";

/** @typedef {{ text: string, right?: boolean, because?: string }} Answer */
/** @typedef {{ at_ms: number, question: string, answers: Answer[] }} Ask */
/** @typedef {{ mon: number, name: string, rank: number | null }} Monitor `mon`: its starting rank */
/** @typedef {(name: string, values?: Record<string, unknown>) => string} Say */

/** So wide, in pixels, a timeline has room for answers. */
const ROOM = 900;

/** @param {ParentNode} page */
export const hasRoom = (page) => page.querySelector(".lanes")?.clientWidth >= ROOM;

const UNITS = { s: 1_000, ms: 1, us: 0.001 };

/**
 * From when to when, if that is what an answer says: `19s..22s`.
 * @param {Answer} answer
 */
export function stretchOf({ text }) {
  const ends = /^([\d.]+?)(u?m?s)\.\.([\d.]+?)(u?m?s)$/.exec(text);
  return ends && { from: Number(ends[1]) * UNITS[ends[2]], to: Number(ends[3]) * UNITS[ends[4]] };
}

/**
 * The monitor that an answer names, by its starting rank or its name, as a place in the document.
 * @param {Answer} answer
 * @param {Monitor[]} monitors
 */
export const monitorOf = ({ text }, monitors) =>
  monitors.findIndex(({ mon, name }) => [String(mon), name, `mon.${name}`].includes(text));

/** @param {number} ms */
const seconds = (ms) => String(Math.round(ms / 100) / 10);

/**
 * An answer in words.
 * @param {Answer} answer
 * @param {Ask} ask
 * @param {Monitor[]} monitors
 * @param {Say} say
 */
export function label(answer, ask, monitors, say) {
  const stretch = stretchOf(answer);
  if (stretch) return say("in", { from: seconds(stretch.from - ask.at_ms), to: seconds(stretch.to - ask.at_ms) });
  const mon = monitors[monitorOf(answer, monitors)];
  if (mon) return `mon.${mon.name}`;
  return answer.text === "none" ? say("nobody") : answer.text;
}

/**
 * Covers what comes after the present in the timeline. Where an answer is a stretch of it, that can be pressed there.
 * @param {ParentNode} page
 * @param {Ask | undefined} ask what is asked now
 * @param {Say} say
 * @param {(answer: number) => void} choose
 */
export function cover(page, ask, say, choose) {
  page.querySelector(".unseen")?.remove();
  const lanes = page.querySelector(".lanes");
  if (!lanes || !ask) return;
  const head = page.querySelector(".playhead").getBoundingClientRect();
  const bounds = lanes.getBoundingClientRect();
  // A page that presents is zoomed.
  const width = lanes.clientWidth;
  const from = ((head.left - bounds.left) * width) / bounds.width + 2;
  // Where there is little room, the panel is enough.
  const stretches = hasRoom(page) ? ask.answers.map(stretchOf) : [];
  const end = Math.max(0, ...stretches.map((stretch) => stretch?.to ?? 0));
  const place = (/** @type {number} */ ms) => ((ms - ask.at_ms) / (end - ask.at_ms)) * 94;
  const buttons = stretches.map((stretch, nth) => {
    if (!stretch) return "";
    const text = say("stretch", { from: seconds(stretch.from - ask.at_ms), to: seconds(stretch.to - ask.at_ms) });
    // The same is in the panel, for keys and for those who listen.
    const button = make("button", { type: "button", className: "line", tabIndex: -1, textContent: text });
    button.onclick = () => choose(nth);
    button.style.left = `${place(stretch.from)}%`;
    button.style.width = `${place(stretch.to) - place(stretch.from)}%`;
    return button;
  });
  const unseen = make("div", { className: "unseen", ariaHidden: "true" }, ...buttons);
  if (!end && width - from > ROOM / 4) unseen.append(make("span", {}, say("hidden")));
  unseen.style.left = `${Math.min(from, end ? width - ROOM / 2 : from)}px`;
  for (const name of ["pointerdown", "pointermove", "pointerup"]) {
    unseen.addEventListener(name, (event) => event.stopPropagation());
  }
  lanes.append(unseen);
}
