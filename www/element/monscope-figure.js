// <mon-figure>: an election as a figure in an article, controlled by links in the text. See docs/embedding.md.
import { Base, HOST_STYLE, Lifecycle, loadWasm, once, paintsSlowly, sheetsOf, styleLoader } from "./loader.js";
import { catalogOf, figureText, textOf } from "./telling.js";

// Bundlers find and copy only the files that are named in this form.
const WASM = new URL("monscope-figure-app_bg.wasm", import.meta.url);
const SHEET = new URL("figure.sheet.txt", import.meta.url);

/** A change to one of these restarts the figure. The style sheet handles `theme`. */
const ATTRIBUTES = "scenario src from to loop autoplay steps view mon function seed actions vary page".split(" ");
const LINK = 'a[href*="#"]:is([data-do], [data-play], [data-mon], [data-reset], [data-set])';
const LINK_ATTRIBUTES = ["href", "data-do", "data-play", "data-mon", "data-reset", "data-set", "data-expect"];
/** The longest time that a distant figure waits for the page to be idle. */
const IDLE_TIMEOUT_MS = 1000;

// These two style sheets are in the script, so that the page has its final layout before anything else has loaded.
const room = sheetsOf(`
  ${HOST_STYLE}
  :host {
    display: grid; grid-template: auto minmax(0, 1fr) / 100%; isolation: isolate;
    margin-block: 1em; border-radius: 8px; break-inside: avoid; scroll-margin-block: 8px;
  }
  :host > * { --default-height: 420px; }
  :host([view=sequence]) > * { --default-height: 590px; }
  @container (max-width: 559px) {
    :host([actions]:not([view=sequence])) > ::before, :host([actions]) .scheme { --default-height: 470px; }
  }
  :host([view=code]) > * { --default-height: clamp(490px, 100vh - 150px, 620px); }
  @container (max-width: 659px) {
    :host([view=code]) > ::before { --default-height: clamp(490px, 100vh - 150px, 880px); }
    :host([view=code][actions]) > ::before { --default-height: clamp(540px, 100vh - 100px, 930px); }
  }
  :host([vary]:not([view=sequence])) > * { --values-height: 64px; }
  :host > :is(slot, .page) { display: flex; position: relative; height: 100%; container-type: inline-size; }
  :is(slot, .page)::before {
    content: ""; height: var(--monscope-height, calc(var(--default-height) + var(--values-height, 0px)));
  }
  slot { font-size: 0; background: #8881; }
  ::slotted(*) {
    position: absolute !important; inset: 0; width: 100% !important; height: 100% !important; margin: 0 !important;
    font-size: inherit !important; object-fit: contain;
  }
  @media screen { ::slotted(:is(pre, code, button, [class*=highlight])) { display: none !important; } }
  @media print {
    slot { font: 12px monospace; white-space: pre-line; }
    ::slotted(img) { z-index: 1; background: #fff; print-color-adjust: exact; }
  }
`);
const linkStyles = sheetsOf(`
  ${LINK}::before {
    content: ""; position: absolute; left: .1em; top: .3em; box-sizing: border-box; width: .55em; height: .65em;
    background: currentColor; clip-path: polygon(0 0, 100% 50%, 0 100%); print-color-adjust: exact;
  }
  ${LINK} { position: relative; padding-left: .9em; border-radius: 3px; text-indent: 0; }
  ${LINK}[data-do]::before { clip-path: polygon(70% 0, 0 60%, 42% 60%, 30% 100%, 100% 40%, 58% 40%); scale: 1.3; }
  ${LINK}:is([data-active], [aria-busy]) { outline: 1px solid; outline-offset: 1px; }
  ${LINK}[aria-current=step] { background: #e9ad1c30; box-shadow: 0 2px #c47808; }
  @media (forced-colors: active) {
    ${LINK}[aria-current=step] { outline: 2px solid Highlight; }
    ${LINK}:not([data-mon])::before { background: LinkText; }
    ${LINK}[data-mon][data-state]::before { forced-color-adjust: none; }
  }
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
  @media print { ${LINK}[data-mon]::before { border: 2px solid #888; background: none; color: inherit; } }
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

/** A figure reads its links when it mounts, and an `async` script can run before they are parsed. */
const whenParsed = () =>
  new Promise((resolve) => {
    if (document.readyState === "loading") document.addEventListener("readystatechange", resolve, { once: true });
    else resolve(undefined);
  });

const whenIdle = () =>
  new Promise((resolve) => {
    if (window.requestIdleCallback) requestIdleCallback(resolve, { timeout: IDLE_TIMEOUT_MS });
    else setTimeout(resolve, IDLE_TIMEOUT_MS);
  });

const allFigures = () => [.../** @type {NodeListOf<MonFigure>} */ (document.querySelectorAll("mon-figure"))];

/** Each element's position in the document, and the number of `<h1>` up to it. A figure counts as one element. */
function indexElements() {
  let chapter = 0;
  const elements = [...document.querySelectorAll(":not(mon-figure *)")];
  return new Map(elements.map((it, index) => [it, { index, chapter: it.localName === "h1" ? ++chapter : chapter }]));
}

/**
 * Chooses among figures with the same id, as on a page that joins a book's chapters. `monscope check` has the same
 * rules, and tests/e2e/fixtures/figure-markup.json tests both.
 * @param {Element} link
 * @param {MonFigure[]} figures
 * @param {ReturnType<typeof indexElements>} positions
 */
function nearestFigure(link, figures, positions) {
  let related = [];
  for (let ancestor = link; !related.length; ancestor = ancestor.parentElement) {
    related = figures.filter((figure) => ancestor.contains(figure));
  }
  const origin = positions.get(link.closest("mon-figure") ?? link);
  const distance = (figure, key) => Math.abs(positions.get(figure)?.[key] - origin?.[key]);
  const compare = (a, b, key) => distance(a, key) - distance(b, key);
  // Reversed, so that the following figure wins a tie.
  return related.reverse().sort((a, b) => compare(a, b, "chapter") || compare(a, b, "index"))[0];
}

/** Cleared when links or figures change. @type {{ path: string, targets: Map<Element, MonFigure> } | undefined} */
let linkCache;
/** @type {MutationObserver} */
let linkObserver;

/** Parses a URL without throwing. An SVG link has no URL properties of its own. @param {string} href */
const parseUrl = (href) => Object.assign(document.createElement("a"), { href });

/** A folder and its index are the same page. @param {{ pathname: string }} url */
const pagePath = ({ pathname }) => pathname.replace(/\/index\.html$/, "/");

/** The figure that each link controls, with the links in document order. */
function linkTargets() {
  const path = pagePath(location);
  if (linkCache?.path === path) return linkCache.targets;
  linkCache = { path, targets: new Map() };
  const figures = allFigures().filter(({ id }) => id);
  let positions;
  for (const link of document.querySelectorAll(LINK)) {
    const href = link.getAttribute("href");
    const url = parseUrl(href);
    // Some site generators expand "#id" to a full URL.
    if (!href.startsWith("#") && pagePath(url) !== path) continue;
    const named = figures.filter(({ id }) => url.hash === `#${id}` || url.hash === `#${encodeURI(id)}`);
    const figure = named.length > 1 ? nearestFigure(link, named, (positions ??= indexElements())) : named[0];
    if (figure) linkCache.targets.set(link, figure);
  }
  return linkCache.targets;
}

/** @param {MutationRecord} record */
function affectsLinks({ type, target, addedNodes, removedNodes }) {
  const selector = `mon-figure, ${LINK}`;
  const element = /** @type {Element} */ (target);
  if (type === "attributes") return element.matches(selector) || linkCache?.targets.has(element);
  const nodes = [...addedNodes, ...removedNodes];
  return nodes.some((node) => node instanceof Element && (node.matches(selector) || node.querySelector(selector)));
}

/**
 * The height of the fixed and sticky bars that can cover a figure at each edge of the viewport. This uses styles rather
 * than hit testing, because many headers appear only while the page scrolls up.
 * @param {Element} figure
 */
function measureBars(figure) {
  const { x, width } = figure.getBoundingClientRect();
  const center = x + width / 2;
  const bars = { top: 0, bottom: 0 };
  for (const element of document.body.querySelectorAll("*")) {
    const style = getComputedStyle(element);
    const canCover = style.position === "sticky" ? element.parentElement.contains(figure) : style.position === "fixed";
    if (!canCover || element.contains(figure) || style.visibility !== "visible" || style.opacity === "0") continue;
    const { left, right, height } = element.getBoundingClientRect();
    if (!height || left > center || right < center) continue;
    for (const edge of ["top", "bottom"]) {
      const extent = parseFloat(style[edge]) + height;
      // Anything larger is a backdrop, or is at the other edge.
      if (extent < innerHeight / 2) bars[edge] = Math.max(bars[edge], extent);
    }
  }
  return bars;
}

/**
 * Brings a figure into view. It scrolls as little as possible, so the link stays on screen if both fit.
 * @param {HTMLElement} figure
 * @param {Element} link
 */
function reveal(figure, link) {
  for (let details; (details = figure.closest("details:not([open])")); ) {
    details.toggleAttribute("open", true);
    // The content may have pushed the link off screen.
    link.scrollIntoView({ block: "nearest", behavior: "instant" });
  }
  const bars = measureBars(figure);
  const authorStyle = figure.style.cssText;
  for (const [edge, height] of Object.entries(bars)) {
    // The browser adds the page's scroll padding, which may already allow for the bar.
    const padding = parseFloat(getComputedStyle(document.documentElement).getPropertyValue(`scroll-padding-${edge}`));
    if (height) figure.style.setProperty(`scroll-margin-${edge}`, `${height - (padding || 0)}px`);
  }
  const fits = bars.top + figure.offsetHeight + bars.bottom <= innerHeight;
  const behavior = matchMedia("(prefers-reduced-motion: reduce)").matches ? "auto" : "smooth";
  figure.scrollIntoView({ block: fits ? "nearest" : "start", behavior });
  figure.style.cssText = authorStyle;
}

/**
 * Validates the URL of the full page, and removes its fragment.
 * @param {string} text
 */
function pageUrl(text) {
  if (!text) return undefined;
  const { href, protocol } = parseUrl(text);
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
  /** The links that were clicked before the figure was ready. @type {Element[]} */
  #queue = [];
  /** @type {Element | undefined} */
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
    if (!this.#lifecycle.session) this.#startWhenIdle();
  }

  disconnectedCallback() {
    this.#lifecycle.disconnect();
  }

  /** Starts a distant figure too, because printing does not wait for downloads. */
  async #startWhenIdle() {
    await whenIdle();
    try {
      await loadApp();
    } catch {
      // The figure tries again, and reports the error, when it approaches the viewport.
      return;
    }
    // Otherwise all figures would mount in one long task.
    await whenIdle();
    if (this.isConnected) this.#lifecycle.start();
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
      whenParsed(),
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
    return [...linkTargets()].filter(([, figure]) => figure === this).map(([link]) => link);
  }

  #takeQueue() {
    for (const link of this.#queue) link.removeAttribute("aria-busy");
    return this.#queue.splice(0);
  }

  /** @param {Element} link */
  #follow(link) {
    this.#lifecycle.start();
    const { app, hasFailed } = this.#lifecycle.session;
    if (app) app.follow(link);
    else if (!hasFailed && this.#queue.at(-1) !== link) {
      this.#queue.push(link);
      link.setAttribute("aria-busy", "true");
    }
  }

  /** @param {MutationRecord[]} records */
  static onMutations(records) {
    if (!records.some(affectsLinks)) return;
    linkCache = undefined;
    for (const figure of allFigures()) {
      if (figure.cluster && figure.#lifecycle.session.app.refreshLinks() === false) figure.#lifecycle.restart();
    }
  }

  /** @param {Event} event */
  static onLinkEvent(event) {
    const link = event.target instanceof Element && event.target.closest(LINK);
    if (!(link instanceof HTMLAnchorElement || link instanceof SVGAElement)) return;
    // A script can add a link and click it before the observer reports it.
    MonFigure.onMutations(linkObserver.takeRecords());
    const figure = linkTargets().get(link);
    if (!figure) {
      const href = link.getAttribute("href");
      if (event.type === "click") console.warn(`monscope: href="${href}" matches no <mon-figure> id on this page`);
      return;
    }
    if (event.type === "click") {
      const { ctrlKey, metaKey, shiftKey } = /** @type {MouseEvent} */ (event);
      if (ctrlKey || metaKey || shiftKey) return;
      event.preventDefault();
      // A site's router would scroll the text out of view.
      event.stopPropagation();
      // A deck clicks links while a slide is still moving in, and scrolling would displace all its slides.
      const isDeck = !event.isTrusted && link.closest(".reveal > .slides");
      // Safari does not focus a link that is tapped, and the highlight lasts as long as the focus.
      if (!isDeck) link.focus({ preventScroll: true });
      figure.#follow(link);
      // A badge already shows its monitor's state in the text.
      if (!isDeck && link.matches("[data-do], [data-play], [data-reset], [data-set]")) reveal(figure, link);
    }
    const hasLeft = event.type === "focusout" || (event.type === "pointerout" && link !== document.activeElement);
    figure.#highlighted = hasLeft ? undefined : link;
    figure.#lifecycle.session?.app?.highlight(figure.#highlighted);
  }
}

if (globalThis.customElements && !customElements.get("mon-figure")) {
  customElements.define("mon-figure", MonFigure);
  linkObserver = new MutationObserver(MonFigure.onMutations);
  linkObserver.observe(document, { attributeFilter: ["id", ...LINK_ATTRIBUTES], childList: true, subtree: true });
  document.adoptedStyleSheets = [...(document.adoptedStyleSheets ?? []), ...linkStyles];
  for (const type of ["click", "pointerover", "pointerout", "focusin", "focusout"]) {
    addEventListener(type, MonFigure.onLinkEvent, { capture: true });
  }
}
