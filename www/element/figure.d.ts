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
 * | `steps` | flag: the links are steps, and each always starts from the state in which the previous one stops |
 * | `actions` | one button for each action: `kill b; restart a`. With `*`, a click on a monitor applies it: `kill *` |
 * | `vary` | a setting and two to six values, which the reader can choose: `monitors=3,5,7` |
 * | `view` | `cluster`, `sequence` or `code` |
 * | `mon`, `function` | for the code view: the monitor to follow, and the function to show, such as `defer` |
 * | `page` | the URL of the full page, for the link *Open in monscope*; an empty value hides the link |
 * | `seed`, `theme`, `lang` | as for `<mon-scope>` |
 *
 * A link to the figure's `id` controls it if the link has `data-do="kill a"`, `data-play="vote"`, `data-play="22s"`,
 * `data-play="defer on c"` or `data-mon="b"`. With `steps`, `data-reset` starts a step at `from`, and
 * `data-expect="leader b"` states its outcome. `data-set="monitors=5"` chooses a value of `vary`, and starts at `from`.
 *
 * The figure has the CSS custom properties and events of `<mon-scope>`, except `monscope-answer`. Its parts are
 * `stage`, `caption`, `time`, `values`, `tools` and `code`.
 */
export interface MonFigureElement extends HTMLElement {
  /**
   * The simulated cluster, or `null` before `monscope-ready`. Changing the text, or any attribute except `theme` and
   * `lang`, replaces the cluster and dispatches that event again.
   */
  readonly cluster: Cluster | null;
}

/** The attributes that {@link MonFigureElement} describes. */
export interface MonFigureAttributes {
  scenario?: string;
  src?: string;
  from?: string;
  to?: string;
  loop?: boolean | "";
  autoplay?: boolean | "";
  steps?: boolean | "";
  actions?: string;
  vary?: string;
  view?: "cluster" | "sequence" | "code";
  mon?: string;
  function?: string;
  page?: string;
  seed?: number | string;
  theme?: "auto" | "light" | "dark";
}

/** React's props for any element. They are taken from `<figure>`, because an import would fail without React. */
type ReactProps<Elements> = Elements extends { figure: infer Props } ? Omit<Props, "ref"> : unknown;

/** Accepts any value, except for event handlers, whose types give inline callbacks their parameter types. */
type LooseProps<Props> = { [Name in keyof Props]?: Name extends `on${string}` ? Props[Name] : any };

interface ReactFigureProps extends LooseProps<MonFigureAttributes> {
  class?: any;
  ref?: ((element: MonFigureElement | null) => void) | {} | null | undefined;
}

declare global {
  interface HTMLElementTagNameMap {
    "mon-figure": MonFigureElement;
  }
}

// A project can override the tag with its own declaration, because the tag is inherited and its props are loose.
// A union or an index signature here would break `Omit`, and a union also breaks components that accept any tag.
interface FigureTags<Elements> {
  "mon-figure": LooseProps<ReactProps<Elements>> & ReactFigureProps;
}

declare module "react" {
  namespace JSX {
    interface IntrinsicElements extends FigureTags<IntrinsicElements> {}
  }
}
