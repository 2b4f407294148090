// <mon-figure>: an election as a figure in an article, controlled by links in the text. See docs/embedding.md.
import { Base, Lifecycle, loadWasm, once, paintsSlowly, sheetsOf, styleLoader } from "./loader.js";
import { catalogOf, figureText, textOf } from "./telling.js";

// Bundlers find and copy only the files that are named in this form.
const WASM = new URL("monscope-figure-app_bg.wasm", import.meta.url);
const SHEET = new URL("figure.sheet.txt", import.meta.url);

/** A change to one of these restarts the figure. The style sheet handles `theme`. */
const ATTRIBUTES = ["scenario", "src", "from", "to", "loop", "autoplay", "view", "seed", "actions", "page"];
const LINK = 'a[href*="#"]:is([data-do], [data-play], [data-mon])';

// These two style sheets are in the script, so that the page has its final layout before anything else has loaded.
const room = sheetsOf(`
  :host {
    display: block; position: relative; overflow: clip; container-type: inline-size; isolation: isolate;
    margin-block: 1em; border-radius: 8px; break-inside: avoid; scroll-margin-block: 8px;
  }
  :host([hidden]) { display: none; }
  :host::before { content: ""; display: block; height: var(--monscope-height, var(--height, 420px)); }
  @container (max-width: 559px) { :host([actions])::before { --height: 470px; } }
  :host([view=sequence])::before { --height: 590px; }
  slot { display: block; position: absolute; inset: 0; font-size: 0; background: #8881; }
  ::slotted(*) { position: absolute; inset: 0; width: 100% !important; height: 100% !important; object-fit: contain; }
`);
const linkStyles = sheetsOf(`
  ${LINK}::before {
    content: ""; position: absolute; left: .1em; top: .3em; box-sizing: border-box; width: .55em; height: .65em;
    background: currentColor; clip-path: polygon(0 0, 100% 50%, 0 100%); print-color-adjust: exact;
  }
  ${LINK} { position: relative; padding-left: .9em; border-radius: 3px; text-indent: 0; }
  ${LINK}[data-do]::before { clip-path: polygon(70% 0, 0 60%, 42% 60%, 30% 100%, 100% 40%, 58% 40%); scale: 1.3; }
  ${LINK}:is([data-active], [aria-busy]) { outline: 1px solid; outline-offset: 1px; }
  ${LINK}[aria-busy] { outline-style: dashed; cursor: progress; }
  ${LINK}[data-mon] {
    padding-left: 1.35em; color: inherit; font-weight: 600; text-decoration: none; white-space: nowrap;
  }
  ${LINK}[data-mon]::before {
    content: attr(data-rank); content: attr(data-rank) / ""; width: 1.7em; height: 1.7em; clip-path: none; scale: none;
    border: 2px solid var(--mon-edge, #888); border-radius: 50%; background: var(--mon-fill, none);
    color: var(--mon-ink); font: 700 .66em / calc(1.7em - 4px) system-ui, sans-serif; text-align: center;
    top: calc(50% - .85em);
  }
  ${LINK}[data-state=down]::before { border-style: dashed; }
  ${LINK}[data-state=probing]::before { border-style: dotted; }
`);

const loadStyle = styleLoader(SHEET, room);

const loadApp = once(async () => {
  const [{ Figure }, { Painter }, { hasPage }] = await Promise.all([
    loadWasm(WASM, import("./monscope-figure-app.js")),
    import("./painter.js"),
    import("./site.js"),
  ]);
  // A worker cannot use the fonts of the host page, so a figure paints on the main thread.
  const painter = (/** @type {HTMLCanvasElement} */ canvas) => new Painter(canvas, paintsSlowly());
  // A bundler renames the files that it copies, and it does not copy the full page.
  const isBundled = !SHEET.pathname.endsWith("/figure.sheet.txt");
  const defaultPage = hasPage && !isBundled ? new URL("index.html", SHEET).href : "";
  return { Figure, kit: { catalog: catalogOf, painter }, defaultPage };
});

/**
 * The figure on this page that a link refers to.
 * @param {HTMLAnchorElement} link
 */
function figureOf(link) {
  // Some site generators expand "#id" to a full URL.
  if (!link.getAttribute("href").startsWith("#") && link.pathname !== location.pathname) return undefined;
  const figures = /** @type {NodeListOf<MonFigure>} */ (document.querySelectorAll("mon-figure[id]"));
  return [...figures].find(({ id }) => link.hash === `#${id}` || link.hash === `#${encodeURI(id)}`);
}

/**
 * Validates the URL of the full page, and removes its fragment.
 * @param {string} text
 */
function pageUrl(text) {
  if (!text) return undefined;
  const { href, protocol } = Object.assign(document.createElement("a"), { href: text });
  if (["http:", "https:", location.protocol].includes(protocol)) return href.split("#")[0];
  throw Object.assign(new Error("page: expected an HTTP or HTTPS URL"), { path: "page" });
}

class MonFigure extends Base {
  #lifecycle = new Lifecycle(this, {
    room,
    attributes: ATTRIBUTES,
    loadStyle,
    start: (session) => this.#start(session),
    update: () => {
      if (this.#source !== this.#readSource()) this.#lifecycle.restart();
    },
    stop: () => this.#showFallback(),
  });
  /** The attributes and the text that the figure was started with. */
  #source = "";
  /** The links that were clicked before the figure was ready. @type {HTMLAnchorElement[]} */
  #queue = [];
  /** @type {HTMLAnchorElement | undefined} */
  #highlighted;

  constructor() {
    super();
    this.#showFallback();
    this.addEventListener("monscope-error", () => this.#takeQueue());
  }

  get cluster() {
    return this.#lifecycle.session?.cluster ?? null;
  }

  connectedCallback() {
    this.#lifecycle.connect();
  }

  disconnectedCallback() {
    this.#lifecycle.disconnect();
  }

  #readSource() {
    return JSON.stringify([figureText(this), ...ATTRIBUTES.map((name) => this.getAttribute(name))]);
  }

  /** Shows the author's image, if there is one. */
  #showFallback() {
    const slot = document.createElement("slot");
    // The slot also holds the scenario text, which is not meant to be read out.
    slot.inert = true;
    this.shadowRoot.replaceChildren(slot);
  }

  /** @param {import("./loader.js").Session} session */
  async #start(session) {
    this.#source = this.#readSource();
    const [text, { Figure, kit, defaultPage }, applyStyle] = await Promise.all([
      this.hasAttribute("src") ? textOf(this) : figureText(this),
      loadApp(),
      loadStyle(),
      this.#lifecycle.prepare(),
    ]);
    if (session.isOver) return;
    const page = pageUrl(this.getAttribute("page") ?? defaultPage);
    const container = Object.assign(document.createElement("div"), { className: "page" });
    applyStyle(this);
    this.shadowRoot.replaceChildren(container);
    this.#lifecycle.mount(() => new Figure(this, container, text, kit, () => this.#findLinks(), page));
    for (const link of this.#takeQueue()) session.app.follow(link);
    session.app.highlight(this.#highlighted);
  }

  #findLinks() {
    const links = /** @type {NodeListOf<HTMLAnchorElement>} */ (document.querySelectorAll(LINK));
    return [...links].filter((link) => figureOf(link) === this);
  }

  #takeQueue() {
    for (const link of this.#queue) link.removeAttribute("aria-busy");
    return this.#queue.splice(0);
  }

  /** @param {HTMLAnchorElement} link */
  #follow(link) {
    this.#lifecycle.start();
    const { app, hasFailed } = this.#lifecycle.session;
    if (app) app.follow(link);
    else if (!hasFailed && this.#queue.at(-1) !== link) {
      this.#queue.push(link);
      link.setAttribute("aria-busy", "true");
    }
    const behavior = matchMedia("(prefers-reduced-motion: reduce)").matches ? "auto" : "smooth";
    this.scrollIntoView({ block: "nearest", behavior });
  }

  /** @param {Event} event */
  static onLinkEvent(event) {
    const link = event.target instanceof Element && event.target.closest(LINK);
    if (!(link instanceof HTMLAnchorElement)) return;
    const figure = figureOf(link);
    if (!figure) return;
    if (event.type === "click") {
      const { ctrlKey, metaKey, shiftKey } = /** @type {MouseEvent} */ (event);
      if (ctrlKey || metaKey || shiftKey) return;
      event.preventDefault();
      // A site's router would scroll the text out of view.
      event.stopPropagation();
      // Safari does not focus a link that is tapped, and the highlight lasts as long as the focus.
      link.focus({ preventScroll: true });
      figure.#follow(link);
    }
    const hasLeft = event.type === "focusout" || (event.type === "pointerout" && link !== document.activeElement);
    figure.#highlighted = hasLeft ? undefined : link;
    figure.#lifecycle.session?.app?.highlight(figure.#highlighted);
  }
}

if (globalThis.customElements && !customElements.get("mon-figure")) {
  customElements.define("mon-figure", MonFigure);
  document.adoptedStyleSheets = [...(document.adoptedStyleSheets ?? []), ...linkStyles];
  for (const type of ["click", "pointerover", "pointerout", "focusin", "focusout"]) {
    addEventListener(type, MonFigure.onLinkEvent, { capture: true });
  }
}
