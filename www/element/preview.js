// What <mon-scope> shows until its wasm has loaded: the page's outline, with an animation of the same run if the site
// has one. The run then continues from where the animation is.
import { PreviewAnimation, animationUrl } from "./preview-animation.js";
import { PendingClicks, realControlOf } from "./preview-clicks.js";
import { LABELS } from "./preview-labels.js";
import { readPreviewOptions } from "./preview-options.js";
import { createOutline } from "./preview-outline.js";
import { PreviewStory, prefersReducedMotion } from "./preview-story.js";

/** @type {KeyframeAnimationOptions} */
const HANDOVER_TIMING = { duration: 250, easing: "ease-out", fill: "forwards" };

/**
 * Returns the center of some monitors, and the first one's distance from it.
 * @param {DOMRect[]} boxes
 */
function measureRing(boxes) {
  const centers = boxes.map(({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 }));
  const x = centers.reduce((sum, center) => sum + center.x, 0) / centers.length;
  const y = centers.reduce((sum, center) => sum + center.y, 0) / centers.length;
  return { x, y, radius: Math.hypot(centers[0].x - x, centers[0].y - y) };
}

/** @param {Iterable<Element>} elements */
const visibleBoxes = (elements) =>
  [...elements].map((element) => element.getBoundingClientRect()).filter(({ width }) => width > 0);

export class Preview {
  #host;
  #options;
  #labels;
  #url;
  /** @type {HTMLElement} */
  #view;
  /** @type {PendingClicks} */
  #clicks;
  /** @type {PreviewAnimation | undefined} */
  #animation;
  /** @type {PreviewStory | undefined} */
  #story;
  /** The time in the run from which the animation plays by itself. @type {number | undefined} */
  #autoplayStartMs;
  /** @type {Element | null} */
  #focusedButton = null;

  /**
   * Starts to download the animation, if there can be one.
   * @param {HTMLElement} host
   */
  constructor(host) {
    this.#host = host;
    this.#options = readPreviewOptions(host);
    this.#labels = LABELS[this.#options.language];
    // Previews are not packed, because there is no download to wait for.
    const isReplaced = host.hasAttribute("poster") || window.monscopeOffline;
    this.#url = isReplaced ? undefined : animationUrl(this.#options.animationName, this.#options.language);
    /** The animation's markup, or an empty string. */
    this.download = this.#url ? fetch(this.#url).then((response) => response.text()).catch(() => "") : "";
  }

  /**
   * Call this once the element has its style sheet. The outline does not wait for the animation, so that the browser
   * loads its fonts in the meantime.
   */
  async show() {
    const posterUrl = this.#host.getAttribute("poster");
    const fallback = posterUrl === null ? "placeholder" : "poster";
    this.#view = createOutline(this.#options, this.#labels, this.#url ? "animation" : fallback);
    this.#clicks = new PendingClicks(this.#view, this.#labels.loading);
    this.#host.shadowRoot.append(this.#view);

    const ring = this.#view.querySelector(".ring");
    const markup = await this.download;
    if (!ring || this.#view.inert || !this.#view.isConnected) return;

    this.#animation = PreviewAnimation.parse(markup);
    if (this.#animation) {
      ring.append(this.#animation.svg);
      this.#startAnimation();
    } else if (posterUrl === null) {
      ring.setAttribute("data-placeholder", this.#labels.loading);
    } else {
      ring.append(Object.assign(new Image(), { src: posterUrl, alt: "" }));
    }
  }

  #startAnimation() {
    const { isStory, skipsStartup, startMs, autoplays } = this.#options;
    const animation = this.#animation;
    if (isStory && animation.steps(skipsStartup).length > 0) {
      this.#story = new PreviewStory(this.#host, this.#view, animation, this.#options, this.#labels);
      return;
    }

    const atMs = startMs ?? (skipsStartup ? (animation.leadInMs ?? 0) : 0);
    animation.showMoment(atMs);
    if (autoplays && !isStory && !prefersReducedMotion()) {
      this.#autoplayStartMs = atMs;
      animation.play(this.#host, { endMs: animation.durationMs });
    }
  }

  /** Shows a Start button, and waits for a click on the element. Returns whether the run should play. */
  async waitForClick() {
    const button = document.createElement("button");
    button.className = "solid load";
    button.textContent = this.#labels.start;
    this.#host.shadowRoot.append(button);
    this.#view.toggleAttribute("data-idle", true);

    const target = await new Promise((resolve) => {
      this.#host.addEventListener("click", (event) => resolve(event.composedPath()[0]), { once: true });
    });
    button.remove();
    this.#view.toggleAttribute("data-idle", false);
    // A reader who has chosen a step does not want the story to go on by itself.
    return !target.matches(".story-foot button");
  }

  /** Freezes the preview. Returns the position from which the run continues; see src/page/element/preview.rs. */
  stop() {
    const position = this.#position();
    this.#animation?.pause();
    this.#focusedButton = this.#view.querySelector("button:focus");
    this.#view.inert = true;
    this.#view.setAttribute("aria-hidden", "true");
    return position;
  }

  #position() {
    // An attribute or the URL may have changed during the download.
    const options = readPreviewOptions(this.#host);
    const isSameRun = ["scenario", "startMs", "isStory"].every((name) => options[name] === this.#options[name]);
    if (!this.#animation || !options.animationName || !isSameRun) return undefined;
    if (this.#story) return this.#story.position;
    if (this.#autoplayStartMs === undefined) return undefined;
    // The animation ends once the cluster has settled, which can be before the requested time.
    return { atMs: Math.max(this.#animation.atMs, this.#autoplayStartMs), isPlaying: options.autoplays };
  }

  /** Fades into the real page, which must have been drawn. */
  async leave() {
    const { shadowRoot } = this.#host;
    if (this.#focusedButton) realControlOf(this.#focusedButton, shadowRoot)?.focus({ preventScroll: true });
    if (this.#animation && !prefersReducedMotion()) this.#moveToCluster();
    this.#view.animate({ opacity: 0 }, HANDOVER_TIMING).finished.then(() => this.#view.remove());
    await this.#clicks.replay(shadowRoot);
  }

  /** Moves the animation's monitors to the real ones, because it is scaled to fit instead of laid out. */
  #moveToCluster() {
    const { svg } = this.#animation;
    const previewed = visibleBoxes(svg.querySelectorAll("[data-disc]"));
    const real = visibleBoxes(this.#host.shadowRoot.querySelectorAll(".mon .halo-ring"));
    if (previewed.length < 2 || previewed.length !== real.length) return;

    const from = measureRing(previewed);
    const to = measureRing(real);
    const box = svg.getBoundingClientRect();
    svg.style.transformOrigin = `${from.x - box.x}px ${from.y - box.y}px`;
    const transform = `translate(${to.x - from.x}px, ${to.y - from.y}px) scale(${to.radius / from.radius})`;
    svg.animate({ transform }, HANDOVER_TIMING);
  }
}
