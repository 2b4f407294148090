// The talk in examples/embed/slides, which is tested in Chromium and in the other engines.
import assert from "node:assert/strict";
import { until } from "./wait.mjs";

/** Describes the current slide, or returns `null` while it is loading, moving or playing. Runs in the page. */
function lookAtSlide() {
  const slide = document.querySelector(".ready .slides > .present");
  if (!slide || slide.getAnimations().length > 0) return null;
  const [title, figure] = [slide.querySelector("h1, h2").textContent, slide.querySelector("mon-figure")];
  if (!figure) return { title, fits: true };
  const step = slide.querySelector("[aria-current=step]:not([data-active])");
  const caption = figure.shadowRoot?.querySelector("[role=note]")?.textContent;
  if (!step || !caption || !figure.shadowRoot.querySelector("[aria-label=Play]")) return null;
  const frame = slide.parentElement.getBoundingClientRect();
  const fits = [step, figure.shadowRoot.querySelector("[part=time]")].every((element) => {
    const { left, right, bottom } = element.getBoundingClientRect();
    return left >= 0 && right <= innerWidth && bottom <= Math.min(frame.bottom, innerHeight);
  });
  const { at_ms: time, leader } = figure.cluster.snapshot();
  return { title, step: step.textContent.trim(), time, leader, fits };
}

/**
 * Presses a key until the deck shows the slide with this title, and returns every state on the way.
 * @param {{ ask: (call: () => any) => Promise<any>, press: (key: "PageDown" | "PageUp") => Promise<void> }} page
 * @param {"PageDown" | "PageUp"} key
 * @param {string} lastTitle
 */
export async function playDeck(page, key, lastTitle) {
  const states = [];
  for (;;) {
    const state = await until(async () => {
      const [next, last] = [await page.ask(lookAtSlide), states.at(-1)];
      return (next?.title !== last?.title || next?.step !== last?.step) && next;
    }, `the deck has stopped after ${states.length} keys`);
    assert.ok(state.fits, `${state.title} fits`);
    states.push(state);
    if (state.title === lastTitle) return states;
    await page.press(key);
  }
}

/** The leader's rank at each step of the talk, by slide. */
export const LEADERS = [
  [0, 0, null, 0],
  [null, null, null, null],
  [0, null, null, 1],
  [0, 1, 0],
  [0, 2, 0],
  [0, null, 0],
].flat();
