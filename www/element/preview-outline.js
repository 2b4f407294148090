// Builds the page's outline. It has the classes of the real page, so the same style sheet gives each part its place.

/** @import { Labels } from "./preview-labels.js" */
/** @import { PreviewOptions } from "./preview-options.js" */

const STORY = `<section class="story stepped">
  <div class="story-head"></div><div class="story-text" aria-live="polite"></div>
</section>`;
const STAGE = '<div class="stage" aria-hidden="true"><div class="ring"></div></div>';
const FIRST_SCREEN_STAGE = `<div class="stage">
  <div class="verdict"><h1></h1></div><div class="ring" aria-hidden="true"></div>
</div>`;
/** The entries depend on the reader's progress. On a phone, their height decides whether the page scrolls. */
const WAYS_IN = '<ul class="ways-in" aria-hidden="true"><li></li><li></li><li></li></ul>';
const TIMELINE = `<div class="time by-phase">
  <div class="phase-row"></div><div class="phase-bar"></div><div class="strip"></div>
</div>`;
const TIME_ROW = '<div class="time"><div class="phase-row"></div><div class="strip"></div></div>';
const CHEVRON = '<svg class="icon" width="14" height="14" aria-hidden="true"><path d="M3.5 5.5L7 9L10.5 5.5"/></svg>';

/**
 * @param {PreviewOptions} options
 * @param {Labels} labels
 */
function topBar({ isFirstScreen }, labels) {
  const modes = Object.entries(labels.modes).map(([mode, label]) => {
    const current = isFirstScreen && mode === "learn" ? ' aria-current="page"' : "";
    return `<li data-mode="${mode}"><button${current}>${label}</button></li>`;
  });
  const brand = '<span class="brand"><span class="button"><i class="logo"></i><span>monscope</span></span></span>';
  return `<div class="bar">${brand}<ul class="modes">${modes.join("")}</ul></div>`;
}

/** @param {Labels} labels */
function toolRow(labels) {
  const tools = labels.tools.map((label) => `<button class="line" aria-pressed="false">${label}</button>`);
  const more = `<button class="unfold" aria-label="${labels.moreTools}"><span>${labels.moreTools}</span>${CHEVRON}`;
  return `<div class="row">${tools.join("")}${more}</button></div>`;
}

/**
 * Returns the values of the root's data attributes; see src/page/app/mod.rs.
 * @param {PreviewOptions} options
 * @param {{ hasStage: boolean, hasTimeline: boolean }} parts
 */
function layoutAttributes(options, { hasStage, hasTimeline }) {
  /** @type {Record<string, string>} */
  const attributes = { layout: options.hasPanels ? "both" : "stage", column: options.isStory ? "story" : "sandbox" };
  if (!hasStage) attributes.layout = "panels";
  if (!hasTimeline) attributes.time = "row";
  if (options.hasTopBar) attributes.bar = "";
  if (options.theme) attributes.theme = options.theme;
  if (options.isFirstScreen) attributes.firstScreen = "reduced";
  if (options.isStory && options.hasPanels) attributes.drawer = options.hasOpenPanel ? "open" : "closed";
  return attributes;
}

/**
 * @param {PreviewOptions} options
 * @param {Labels} labels
 * @param {"animation" | "poster" | "placeholder"} content What the cluster's area will show.
 */
export function createOutline(options, labels, content) {
  const { parts, isStory, isFirstScreen, hasPanels } = options;
  const hasTimeline = parts === null || parts.includes("timeline");
  const isOnlyTimeline = hasTimeline && !hasPanels && !isStory && !parts.includes("stage");
  // A poster takes the place of a timeline that is shown alone.
  const hasStage = !isOnlyTimeline || content === "poster";
  const hasTime = !(isOnlyTimeline && hasStage);

  const areas = [];
  if (options.hasTopBar) areas.push(topBar(options, labels));
  if (isStory) areas.push(STORY);
  if (isFirstScreen) areas.push(WAYS_IN);
  if (hasStage) areas.push(isFirstScreen ? FIRST_SCREEN_STAGE : STAGE);
  if (parts === null) areas.push(`<div class="tools">${content === "animation" ? toolRow(labels) : ""}</div>`);
  if (hasTime) areas.push(hasTimeline ? TIMELINE : TIME_ROW);
  if (hasPanels) areas.push('<aside aria-hidden="true"></aside>');

  const root = document.createElement("section");
  root.className = "monscope";
  root.innerHTML = `${areas.join("")}<p class="loading" role="status"></p>`;
  Object.assign(root.dataset, layoutAttributes(options, { hasStage, hasTimeline }));

  const view = document.createElement("div");
  view.className = "page until";
  view.append(root);
  return view;
}
