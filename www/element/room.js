// The default height of an element. It is defined in a script, so that the content below the element does not move
// when the style sheet arrives.
import { HOST_STYLE, sheetsOf } from "./loader.js";

const PANELS = ["why", "code", "sequence", "editor", "inspect", "log"];
/** Matches an element whose `show` attribute lists a panel. */
const ANY_PANEL = PANELS.map((id) => `[show*=${id}]`).join();
/** Matches an element that shows a part above its timeline. */
const ABOVE_TIMELINE = `[show*=stage], ${ANY_PANEL}`;

const ROOM = `
  ${HOST_STYLE}
  :host { margin-block: 8px; }
  .room { container-type: inline-size; }
  /* The height it has unless its page says another one: that of what is shown. */
  .room::before { content: ""; display: block; height: var(--monscope-height, max(640px, 36em)); }
  :host([show]:not(${ANY_PANEL})) .room::before {
    height: var(--monscope-height, max(288px, 16em));
  }
  :host([show*=timeline]:not(${ANY_PANEL})) .room::before {
    height: var(--monscope-height, 480px);
  }
  @container (max-width: 639px) {
    :host([show]:not(${ANY_PANEL})) .room::before {
      height: var(--monscope-height, max(440px, 24em));
    }
  }
  /* Only the timeline, with or without the playback controls. */
  :host([show*=timeline]:not(${ABOVE_TIMELINE})) .room::before { height: var(--monscope-height, 180px); }
  :host([show*=timeline][show*=transport]:not(${ABOVE_TIMELINE})) .room::before {
    height: var(--monscope-height, 280px);
  }
  /* Words stand beside the ring, or below it. */
  :host([notes=wait][show]:not(${ANY_PANEL})) .room::before {
    height: var(--monscope-height, 400px);
  }
  :host([notes=wait][show*=timeline]:not(${ANY_PANEL})) .room::before {
    height: var(--monscope-height, 520px);
  }
  @container (max-width: 559px) {
    :host([notes=wait][show]:not(${ANY_PANEL})) .room::before {
      height: var(--monscope-height, 560px);
    }
  }
  /* A lesson needs more height than a story. The page sets this attribute; [show] is repeated for specificity. */
  :host([data-lesson][show][show]:not(${ANY_PANEL})) .room::before { height: var(--monscope-height, 560px); }
  @container (max-width: 559px) {
    :host([data-lesson][show][show]:not(${ANY_PANEL})) .room::before { height: var(--monscope-height, 720px); }
  }
  /* In a column of text the panels stand below the stage. */
  @container (max-width: 959px) {
    :host(:not([show])) .room::before { height: var(--monscope-height, max(880px, 48em)); }
  }
  /* Two compared runs need more height. The page sets this attribute. */
  :host([data-compares]) .room::before { min-height: var(--monscope-height, 720px); }
  :host([data-compares][show]:not(${ANY_PANEL})) .room::before {
    min-height: var(--monscope-height, 520px);
  }
  :host([data-compares][notes=wait][show]:not(${ANY_PANEL})) .room::before {
    min-height: var(--monscope-height, 680px);
  }
  @container (max-width: 559px) {
    :host([data-compares]) .room::before { min-height: var(--monscope-height, 1080px); }
    :host([data-compares][show]:not(${ANY_PANEL})) .room::before {
      min-height: var(--monscope-height, 760px);
    }
    :host([data-compares][notes=wait][show]:not(${ANY_PANEL})) .room::before {
      min-height: var(--monscope-height, 860px);
    }
  }
  /* Two timelines fit in the height of one. */
  :host([data-compares][show*=timeline]:not([notes=wait], ${ABOVE_TIMELINE})) .room::before { min-height: 0; }
`;

export const room = sheetsOf(ROOM);
