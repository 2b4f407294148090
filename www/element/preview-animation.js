// Reads and plays an animation that src/view/export/animation/preview.rs has drawn.
import { interpolate, takeTracks } from "./preview-tracks.js";

/** After a longer frame, such as the first one in a tab that was hidden, the animation does not try to catch up. */
const MAX_FRAME_MS = 100;
/** Keeps a rounding error from showing the frame before a change. */
const SEEK_MARGIN_MS = 1;

/**
 * A step of the story. `atMs` is its time in the run, and `timeMs` its time in the animation.
 * @typedef {{ atMs: number, timeMs: number, headlineHtml: string, noteHtml: string }} Step
 */

/**
 * Returns `undefined` for a name that no built-in scenario can have.
 * @param {string | undefined} name
 * @param {string} language
 */
export function animationUrl(name, language) {
  if (!name || !/^[\w-]+$/.test(name)) return undefined;
  const file = `${name}.${language}`;
  // Bundlers find the files only if the URL has this form.
  return new URL(`./films/${file}.svg`, import.meta.url);
}

/**
 * @param {SVGDescElement} element
 * @returns {Step}
 */
function readStep(element) {
  return {
    atMs: Number(element.dataset.at),
    timeMs: Number(element.dataset.time),
    headlineHtml: element.querySelector("h1").innerHTML,
    noteHtml: element.querySelector("p").innerHTML,
  };
}

export class PreviewAnimation {
  /** Pairs of a time in the animation and the time in the run that it shows. @type {number[][]} */
  #clock;
  /** @type {Step[]} */
  #steps = [];
  /** @type {Step | undefined} */
  #postponedFirstStep;
  #tracks;
  #frameId = 0;
  /** @type {IntersectionObserver | undefined} */
  #viewportObserver;
  timeMs = 0;
  isPlaying = false;

  /**
   * Returns `undefined` for any other text. Some servers respond with their home page if a file is missing.
   * @param {string} markup
   */
  static parse(markup) {
    const template = document.createElement("template");
    template.innerHTML = markup;
    const root = template.content.firstElementChild;
    return root instanceof SVGSVGElement && root.dataset.clock ? new PreviewAnimation(root) : undefined;
  }

  /** @param {SVGSVGElement} svg */
  constructor(svg) {
    this.svg = svg;
    this.title = svg.querySelector("title").textContent;
    /** Where the standalone page starts, if it skips the cluster's startup. */
    this.leadInMs = svg.dataset.leadIn === undefined ? undefined : Number(svg.dataset.leadIn);
    this.omitsSecondRun = "omitsSecondRun" in svg.dataset;
    this.#clock = svg.dataset.clock.split(",").map((pair) => pair.split(" ").map(Number));
    this.#tracks = takeTracks(svg);

    for (const element of svg.querySelectorAll("desc")) {
      if ("postponed" in element.dataset) this.#postponedFirstStep = readStep(element);
      else this.#steps.push(readStep(element));
      element.remove();
    }
  }

  /** @param {boolean} skipsStartup Whether the first step comes after the cluster has settled. */
  steps(skipsStartup) {
    if (!skipsStartup || !this.#postponedFirstStep) return this.#steps;
    return [this.#postponedFirstStep, ...this.#steps.slice(1)];
  }

  /** Returns the HTML of the latest note up to a time in the run. @param {number} atMs */
  noteAt(atMs) {
    return this.#steps.filter((step) => step.atMs <= atMs).at(-1)?.noteHtml;
  }

  /** The time in the run that is shown. */
  get atMs() {
    return Math.floor(interpolate(this.#clock, this.timeMs));
  }

  get durationMs() {
    const [timeMs] = this.#clock.at(-1);
    return timeMs;
  }

  /** Shows a time in the run. The SVG must be in the document. @param {number} atMs */
  showMoment(atMs) {
    const step = this.#steps.find((step) => step.atMs === atMs);
    const inverseClock = this.#clock.map((pair) => [...pair].reverse());
    this.seek(step?.timeMs ?? interpolate(inverseClock, atMs));
  }

  /** @param {number} timeMs */
  seek(timeMs) {
    this.timeMs = timeMs;
    const seconds = (timeMs + SEEK_MARGIN_MS) / 1000;
    for (const track of this.#tracks) track(seconds);
    // `play` sets the time in each frame, because an SVG cannot change its own speed or stop at a given time.
    this.svg.pauseAnimations();
    this.svg.setCurrentTime(seconds);
  }

  /**
   * Plays until `endMs`, while `host` can be seen.
   * @param {HTMLElement} host
   * @param {{ endMs: number, speed?: number, onEnd?: () => void }} options
   */
  play(host, { endMs, speed = 1, onEnd }) {
    this.pause();
    this.isPlaying = true;

    let previousFrameAt = performance.now();
    const advance = () => {
      const elapsedMs = Math.min(performance.now() - previousFrameAt, MAX_FRAME_MS);
      previousFrameAt = performance.now();
      // No event reports that a hidden slide has appeared.
      const isHidden = host.checkVisibility?.({ checkOpacity: true, checkVisibilityCSS: true }) === false;
      if (!isHidden) this.seek(Math.min(this.timeMs + elapsedMs * speed, endMs));

      if (this.timeMs < endMs && this.svg.isConnected) {
        this.#frameId = requestAnimationFrame(advance);
      } else {
        this.pause();
        onEnd?.();
      }
    };

    this.#frameId = requestAnimationFrame(advance);
    this.#viewportObserver = new IntersectionObserver((entries) => {
      cancelAnimationFrame(this.#frameId);
      if (entries.at(-1).isIntersecting) this.#frameId = requestAnimationFrame(advance);
    });
    this.#viewportObserver.observe(host);
  }

  pause() {
    this.isPlaying = false;
    this.#viewportObserver?.disconnect();
    cancelAnimationFrame(this.#frameId);
  }
}
