// Reads the few options that decide what a preview shows. The wasm applies all of them; see src/view/page_url.
import { inlineText, languageOf, pageParams } from "./telling.js";

const FIRST_STORY = "leader-dies";
const PANELS = /why|code|sequence|inspect|log/;
const FALSE_VALUES = ["0", "false", "no", "off"];
/** Any of these turns the first screen off; see `opens_first_screen` in src/view/page_url/opening.rs. */
const FULL_PAGE_OPTIONS = ["t", "autoplay", "panel", "show", "event"];
/** The windows in which the first screen has two full columns; see first-screen.css. */
const WIDE_WINDOW = "(min-width: 960px) and (min-height: 520px)";

/**
 * @typedef {object} PreviewOptions
 * @property {string | undefined} scenario The built-in scenario that opens, unless the author has given one.
 * @property {string | undefined} animationName The animation that shows the same run, if there can be one.
 * @property {number | undefined} startMs
 * @property {boolean} isStory Whether the run pauses at its notes.
 * @property {boolean} isStandalone
 * @property {boolean} isFirstScreen
 * @property {boolean} skipsStartup
 * @property {boolean} autoplays
 * @property {boolean} isSlowMotion
 * @property {boolean} hasTopBar
 * @property {boolean} hasPanels
 * @property {boolean} hasOpenPanel
 * @property {string | null} parts The value of `show`.
 * @property {string | null} theme
 * @property {string} language
 */

/**
 * Returns `NaN` for the units that only the wasm parses.
 * @param {string} text
 */
function parseMilliseconds(text) {
  const [, number, unit] = /^([\d.]+) *(m?s)?$/.exec(text) ?? [];
  return Math.round(Number(number) * (unit === "s" ? 1000 : 1));
}

/** Whether the page will restore the run that it showed before a reload. Only a running page sets the state. */
function restoresRun() {
  const [entry] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  return entry?.type !== "navigate" && history.state !== null;
}

/**
 * @param {HTMLElement} host
 * @returns {PreviewOptions}
 */
export function readPreviewOptions(host) {
  const isStandalone = host.hasAttribute("from-address");
  const params = pageParams();
  const get = (/** @type {string} */ name) => (isStandalone ? (params.get(name) ?? null) : host.getAttribute(name));
  const has = (/** @type {string} */ name) => get(name) !== null;
  const isOff = (/** @type {string} */ name) => FALSE_VALUES.includes(get(name));
  const isOn = (/** @type {string} */ name) => has(name) && !isOff(name);

  const hasInlineScenario = !has("scenario") && inlineText(host).trim() !== "";
  const hasOwnScenario = has("s") || has("src") || hasInlineScenario;
  const scenario = hasOwnScenario ? undefined : (get("scenario") ?? FIRST_STORY);
  const opensOtherView = has("mode") || has("open") || isOn("practice");
  const isEmbedded = isOn("embed") || isOn("present");

  const isFrontPage = isStandalone && !hasOwnScenario && !has("scenario") && !has("t") && get("mode") !== "sandbox";
  const isStory = has("notes") ? get("notes") === "wait" : isFrontPage;
  const needsFullPage = opensOtherView || isEmbedded || FULL_PAGE_OPTIONS.some(has);
  const isFirstScreen = isStandalone && isStory && scenario === FIRST_STORY && !needsFullPage;

  const startMs = has("t") ? parseMilliseconds(get("t")) : undefined;
  const isOtherRun = has("seed") || opensOtherView || Number.isNaN(startMs) || (isStandalone && restoresRun());
  const firstScreenName = matchMedia(WIDE_WINDOW).matches ? "first-screen" : "first-screen-narrow";
  const animationName = isFirstScreen ? firstScreenName : scenario;

  return {
    scenario,
    animationName: isOtherRun ? undefined : animationName,
    startMs: Number.isNaN(startMs) ? undefined : startMs,
    isStory,
    isStandalone,
    isFirstScreen,
    skipsStartup: isStandalone && !has("t") && !isOn("embed") && !isOff("autoplay"),
    autoplays: (has("autoplay") ? isOn("autoplay") : isStandalone) && !has("speed"),
    isSlowMotion: parseFloat(get("speed")) < 1,
    hasTopBar: !isEmbedded && (isStandalone || !has("show")),
    hasPanels: !has("show") || PANELS.test(get("show")),
    hasOpenPanel: has("panel"),
    parts: get("show"),
    theme: get("theme"),
    language: languageOf(host),
  };
}
