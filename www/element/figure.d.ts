// Types of `import "monscope/figure"`, which defines <mon-figure> and exports no values.
import type { Cluster } from "./monscope.js";

export type { Action, Cluster, ClusterEvent, SavedScenario, Scenario, Snapshot } from "./monscope.js";

/**
 * `<mon-figure>`: a cluster with a caption and a few controls, for use in an article.
 *
 * | attribute | value |
 * |---|---|
 * | `scenario`, `src` | a built-in scenario, or the URL of a scenario; the default is the element's text |
 * | `from`, `to` | the start and end of playback, such as `10s` or `350ms` |
 * | `loop`, `autoplay` | flags: repeat playback, and start it when the figure is visible |
 * | `actions` | one button for each action: `kill b; restart a` |
 * | `view` | `cluster` or `sequence` |
 * | `page` | the URL of the full page, for the link *Open in monscope*; an empty value hides the link |
 * | `seed`, `theme`, `lang` | as for `<mon-scope>` |
 *
 * A link to the figure's `id` controls it if the link has `data-do="kill a"`, `data-play="vote"`, `data-play="22s"` or
 * `data-mon="b"`.
 *
 * The figure has the CSS custom properties and events of `<mon-scope>`, except `monscope-answer`. Its parts are
 * `stage`, `caption`, `time` and `tools`.
 */
export interface MonFigureElement extends HTMLElement {
  /**
   * The simulated cluster, or `null` before `monscope-ready`. Changing the text, or any attribute except `theme` and
   * `lang`, replaces the cluster and dispatches that event again.
   */
  readonly cluster: Cluster | null;
}

declare global {
  interface HTMLElementTagNameMap {
    "mon-figure": MonFigureElement;
  }
}
