// The story's panel in a preview: the current note, Back and Continue. It has the markup of src/page/story.

/** @import { PreviewAnimation, Step } from "./preview-animation.js" */
/** @import { Labels } from "./preview-labels.js" */
/** @import { PreviewOptions } from "./preview-options.js" */

/** A longer way to the next step plays faster, as it does on the page. */
const MAX_STEP_PLAYBACK_MS = 4000;

const HEAD = `<div class="story-title"><b></b></div>
  <div class="steps-bar"><div class="dots"><ol aria-hidden="true"></ol></div><span></span></div>`;
const FOOT = '<div class="story-foot"><button class="line"></button><button class="primary solid"></button></div>';

export const prefersReducedMotion = () => matchMedia("(prefers-reduced-motion: reduce)").matches;

export class PreviewStory {
  #host;
  #view;
  #animation;
  #options;
  #labels;
  /** @type {Step[]} */
  #steps;
  /** The latest step that has been reached, or -1 before the first. */
  #index;
  #startMs;
  #hasMoved = false;
  /** @type {HTMLButtonElement} */
  #backButton;
  /** @type {HTMLButtonElement} */
  #mainButton;

  /**
   * @param {HTMLElement} host
   * @param {HTMLElement} view The outline, which must be in the document.
   * @param {PreviewAnimation} animation It must have at least one step.
   * @param {PreviewOptions} options
   * @param {Labels} labels
   */
  constructor(host, view, animation, options, labels) {
    this.#host = host;
    this.#view = view;
    this.#animation = animation;
    this.#options = options;
    this.#labels = labels;

    // These are the rules of `open_url` in src/page/navigation/open.rs.
    const { startMs, isStandalone, isFirstScreen } = options;
    const hasLeadIn = animation.leadInMs !== undefined;
    const skipsStartup = startMs === undefined ? options.skipsStartup : isStandalone && startMs >= animation.leadInMs;
    const mayPlay = !isFirstScreen && !options.isSlowMotion && !prefersReducedMotion();
    const startsPlaying = hasLeadIn && options.skipsStartup && mayPlay;
    this.#steps = animation.steps(skipsStartup);
    this.#startMs = startsPlaying ? animation.leadInMs : (startMs ?? this.#steps[0].atMs);
    this.#index = this.#steps.filter((step) => step.atMs <= this.#startMs).length - 1;
    animation.showMoment(this.#startMs);

    view.querySelector(".story-head").innerHTML = HEAD;
    view.querySelector(".story-title b").textContent = animation.title;
    this.#addButtons();
    this.#renderStep();
    if (startsPlaying) this.#goForward();
  }

  /** Where the reader has gone, or `undefined` if the page can open as it would without a preview. */
  get position() {
    if (!this.#hasMoved) return undefined;
    const atMs = this.#steps[this.#index]?.atMs ?? this.#startMs;
    if (!this.#animation.isPlaying) return { atMs, isPlaying: false };

    // The run itself has to reach the next step, or it would not pause there.
    const latestMs = this.#steps[this.#index + 1].atMs - 1;
    return { atMs: Math.min(Math.max(this.#animation.atMs, atMs), latestMs), isPlaying: true };
  }

  #addButtons() {
    this.#view.querySelector(".story").insertAdjacentHTML("beforeend", FOOT);
    [this.#backButton, this.#mainButton] = this.#view.querySelector(".story-foot").querySelectorAll("button");
    this.#backButton.textContent = this.#labels.back;
    this.#backButton.addEventListener("click", () => this.#goBack());
    this.#mainButton.addEventListener("click", () => this.#goForward());
    // The later notes of a comparison describe a run that the animation does not have.
    if (this.#animation.omitsSecondRun) this.#mainButton.parentElement.remove();
  }

  #goBack() {
    this.#goTo(this.#animation.isPlaying ? this.#index : this.#index - 1);
  }

  #goForward() {
    const nextIndex = this.#index + 1;
    if (this.#animation.isPlaying || prefersReducedMotion()) {
      this.#goTo(nextIndex);
      return;
    }

    const endMs = this.#steps[nextIndex].timeMs;
    const speed = Math.max((endMs - this.#animation.timeMs) / MAX_STEP_PLAYBACK_MS, 1);
    this.#hasMoved = true;
    this.#animation.play(this.#host, { endMs, speed, onEnd: () => this.#goTo(nextIndex) });
    this.#renderPlayback();
  }

  /** @param {number} index */
  #goTo(index) {
    this.#index = index;
    this.#hasMoved = true;
    this.#animation.pause();
    this.#animation.seek(this.#steps[index].timeMs);
    this.#renderStep();
  }

  #renderStep() {
    const step = this.#steps[this.#index];
    const isWelcome = this.#options.isFirstScreen && this.#index === 0;
    const invitation = isWelcome ? `<p class="invitation">${this.#labels.invitationHtml}</p>` : "";
    this.#view.querySelector(".story-text").innerHTML = `<p class="note"></p>${invitation}`;
    if (this.#options.isFirstScreen) this.#view.querySelector(".verdict h1").innerHTML = step.headlineHtml;

    // A first note that has been postponed is already true before its step.
    const noteHtml = step?.noteHtml ?? this.#animation.noteAt(this.#startMs);
    const note = this.#view.querySelector(".note");
    if (noteHtml === undefined) note.textContent = this.#animation.title;
    else note.innerHTML = noteHtml;

    const currentIndex = Math.max(this.#index, 0);
    const dots = this.#steps.map((_, index) => {
      if (index === currentIndex) return '<li class="current"></li>';
      return index < currentIndex ? '<li class="been"></li>' : "<li></li>";
    });
    this.#view.querySelector(".dots ol").innerHTML = dots.join("");
    this.#view.querySelector(".steps-bar > span").textContent = this.#labels.stepCounter
      .replace("{n}", String(currentIndex + 1))
      .replace("{all}", String(this.#steps.length));
    this.#renderPlayback();
  }

  #renderPlayback() {
    const { isPlaying } = this.#animation;
    // A text may no longer be true on the way to the next step.
    for (const text of this.#view.querySelectorAll(".note, .verdict h1")) {
      text.classList.toggle("past", isPlaying && this.#index > 0);
    }

    const hadFocus = this.#view.querySelector(".story-foot :focus") !== null;
    this.#backButton.disabled = this.#index <= 0;
    this.#mainButton.textContent = isPlaying ? this.#labels.skip : this.#labels.continue;
    // What follows the story depends on the reader's progress.
    this.#mainButton.hidden = this.#index === this.#steps.length - 1;
    if (hadFocus && this.#backButton.disabled) this.#mainButton.focus({ preventScroll: true });
    if (hadFocus && this.#mainButton.hidden) this.#backButton.focus({ preventScroll: true });
  }
}
