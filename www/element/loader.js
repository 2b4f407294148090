// Loading and lifecycle code that <mon-scope> and <mon-figure> share.
// A named import would fail before any code runs if the cached module lacks that name.
import * as telling from "./telling.js";

/**
 * Servers import the elements too, and have no DOM.
 * @type {typeof HTMLElement}
 */
export const Base = globalThis.HTMLElement ?? /** @type {any} */ (Object);

/**
 * WebKit on Linux crashes if a worker paints. Without a GPU, each frame also costs ten times as much as elsewhere, so
 * the painter uses the CPU there and skips frames.
 */
export const paintsSlowly = () => /^Apple/.test(navigator.vendor) && /^Linux/.test(navigator.platform);

/**
 * Loads something once for all elements. A failure is forgotten, so that a later element tries again.
 * @template T
 * @param {() => Promise<T>} load
 * @returns {() => Promise<T>}
 */
export function once(load) {
  let loading;
  return () => {
    loading ??= load().catch((error) => {
      loading = undefined;
      throw error;
    });
    return loading;
  };
}

/**
 * A list with one style sheet, which a strict security policy allows. It is empty on servers and in old browsers.
 * @param {string} css
 */
export function sheetsOf(css) {
  try {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(css);
    return [sheet];
  } catch {
    return [];
  }
}

/**
 * The box of both elements. In a parent that shrinks to fit, such as a flex row or a table cell, the empty grid gives
 * them up to 720 px of the available width. The host cannot be a query container, which has no intrinsic width.
 */
export const HOST_STYLE = `
  :host { display: flow-root; position: relative; overflow: clip; }
  :host::before { content: ""; display: grid; grid-template-columns: minmax(min(200px, 40vw), 720px); }
  :host([hidden]) { display: none; }
  /* The browser would scroll the host page to follow content that moves inside the element. */
  :host(:not([from-address])) > * { overflow-anchor: none; }
  /* Not on the host itself, whose text color could depend on it. older.js reads the pseudo-element. */
  :host([data-scheme=light]) > *, :host([data-scheme=light])::after { color-scheme: light; }
  :host([data-scheme=dark]) > *, :host([data-scheme=dark])::after { color-scheme: dark; }
  .page { transition: color 1ms; }
`;

/** The lightness, from 0 to 1, above which the text color implies a dark background. */
const LIGHT_TEXT_THRESHOLD = 0.58;

/**
 * The lightness of a computed color, from 0 to 1, or `undefined` for an unknown notation.
 * @param {string} color
 */
function lightnessOf(color) {
  const [notation, components = ""] = color.split("(");
  const [first, second, third] = components.split(/[, ]/).map(parseFloat).filter(Number.isFinite);
  const mean = (first + second + third) / 3;
  const [rgb, lab] = [mean / 255, first / 100];
  return { rgb, rgba: rgb, color: mean, lab, lch: lab, oklab: first, oklch: first }[notation];
}

/**
 * Makes an embedded element dark if the text around it is light, because many documentation themes do not set
 * `color-scheme`.
 * @param {HTMLElement} host
 */
function updateScheme(host) {
  if (host.hasAttribute("from-address")) return;
  const lightness = lightnessOf(getComputedStyle(host).color);
  if (lightness !== undefined) host.dataset.scheme = lightness > LIGHT_TEXT_THRESHOLD ? "dark" : "light";
}

/**
 * Returns a function that fetches a style sheet once, and resolves to a function that applies it to an element.
 * That function returns the element's sheets, so that another one can be applied after them.
 * @param {URL} url
 * @param {CSSStyleSheet[]} room the styles that give the element its size
 */
export function styleLoader(url, room) {
  return once(async () => {
    const older = CSS.supports("color", "light-dark(red, red)") ? undefined : await import("./older.js");
    const [sheet, text] = [new CSSStyleSheet(), await telling.fetchText(url)];
    sheet.replaceSync(older ? older.spell(text) : text);
    return (/** @type {HTMLElement} */ element, earlierSheets = room) => {
      const sheets = [...earlierSheets, sheet];
      element.shadowRoot.adoptedStyleSheets = sheets;
      updateScheme(element);
      older?.follow(element);
      return sheets;
    };
  });
}

/**
 * Fetches a wasm module and its bindings in parallel, because a chain of requests takes long on a slow connection.
 * @param {URL} url
 * @param {Promise<any>} bindings
 */
export async function loadWasm(url, bindings) {
  const [response, module] = await Promise.all([telling.fetchAsset(url), bindings]);
  await module.default({ module_or_path: response });
  return module;
}

/**
 * Whether files of different builds caused an error; see src/site/stamp.rs. Only its message survives a worker.
 * @param {Error} error
 */
const isMismatch = (error) => /monscope: mixed builds|_bg\.js\b/.test(error.message);

/** The cached failure.js may not know all files that it has to refresh. */
const refreshFailureScript = once(async () => {
  // Relative to an asset, because a bundler would copy the script.
  const url = new URL("failure.js", new URL("words.zh.txt", import.meta.url));
  await (await fetch(url, { cache: "reload" })).arrayBuffer();
});

/** @param {Element} element */
const hasOwnText = (element) => [...element.childNodes].some((node) => node instanceof Text && node.data.trim());

/**
 * Firefox skips everything below `translate="no"`, even `translate="yes"`. This moves the attribute from the ancestors
 * of the translatable texts to their other children; see src/page/widgets/translation.rs.
 * @param {ShadowRoot} shadowRoot
 */
function exposeTranslatableTexts(shadowRoot) {
  const root = shadowRoot.querySelector(".root");
  if (!root) return;
  const ancestors = new Set();
  for (const text of root.querySelectorAll(".translate")) {
    for (let element = text; element !== root; ) ancestors.add((element = element.parentElement));
  }

  /** @param {Element} element */
  const mark = (element) => {
    if (ancestors.has(element) && !hasOwnText(element)) {
      element.removeAttribute("translate");
      for (const child of element.children) mark(child);
    } else if (!element.hasAttribute("translate")) {
      element.setAttribute("translate", "no");
    }
  };
  mark(root);
}

/**
 * One run of an element, from its start until it is removed.
 * @typedef {{ isOver: boolean, hasFailed?: boolean, app?: any, cluster?: import("./cluster.js").Cluster }} Session
 */

/**
 * @typedef {object} Hooks
 * @property {CSSStyleSheet[]} room
 * @property {string[]} attributes those that are observed
 * @property {ReturnType<typeof styleLoader>} loadStyle
 * @property {(session: Session) => Promise<void>} start calls `Lifecycle.mount`, unless the session ends first
 * @property {(session: Session) => void} update called after the attributes or the content have changed
 * @property {() => void} stop
 * @property {URL} [gallery] the texts of the built-in scenarios, to show after a failure
 */

/** Starts an element when it approaches the viewport, stops it when it is removed, and reports failures. */
export class Lifecycle {
  /** @type {Session | undefined} */
  session;
  #host;
  #hooks;
  /** @type {typeof import("./cluster.js")} */
  #api;
  #viewport = new IntersectionObserver((entries) => entries.at(-1).isIntersecting && this.start(), {
    rootMargin: "100%",
  });
  /** An element in a hidden tab or a closed `<details>` has no transitions, so it misses changes of the text color. */
  #visibility = new IntersectionObserver(() => updateScheme(this.#host));

  /**
   * @param {HTMLElement} host
   * @param {Hooks} hooks
   */
  constructor(host, hooks) {
    this.#host = host;
    this.#hooks = hooks;
    host.attachShadow({ mode: "open" }).adoptedStyleSheets = hooks.room;
    // No other event reports that the inherited text color has changed.
    host.shadowRoot.addEventListener("transitionend", ({ target }) => {
      if (target instanceof Element && target.matches(".page")) updateScheme(host);
    });
    new MutationObserver(() => {
      this.#protectText();
      if (this.session?.hasFailed) this.restart();
      else if (this.session) hooks.update(this.session);
    }).observe(host, { attributeFilter: hooks.attributes, characterData: true, childList: true, subtree: true });
    const contentObserver = new MutationObserver(() => exposeTranslatableTexts(host.shadowRoot));
    contentObserver.observe(host.shadowRoot, { characterData: true, childList: true, subtree: true });
  }

  connect() {
    if (this.session) return;
    this.#protectText();
    // The observer would report this only after the next frame.
    const { top, bottom, width } = this.#host.getBoundingClientRect();
    if (width > 0 && top < 2 * innerHeight && bottom > -innerHeight) this.start();
    else this.#viewport.observe(this.#host);
  }

  disconnect() {
    // Moving an element disconnects and reconnects it at once. Its cluster survives that.
    queueMicrotask(() => {
      if (!this.#host.isConnected) this.#stop();
    });
  }

  async start() {
    this.#viewport.disconnect();
    if (this.session) return;
    this.#protectText();
    this.#visibility.observe(this.#host);
    const session = (this.session = { isOver: false });
    try {
      if (!CSS.supports("container-type", "size")) throw new Error("container queries are not supported");
      await this.#hooks.start(session);
      if (!session.isOver) telling.tell(this.#host, "ready", {});
    } catch (error) {
      await this.#fail(session, error);
    }
  }

  restart() {
    this.#stop();
    if (this.#host.isConnected) this.start();
  }

  /** Fetches what `mount` needs, besides the wasm. */
  async prepare() {
    [this.#api] = await Promise.all([import("./cluster.js"), telling.loadCatalog(this.#host)]);
  }

  /** @param {() => any} create calls the wasm, and returns an object with the methods `run` and `unmount` */
  mount(create) {
    if (telling.hasMixedTexts) throw new Error("monscope: mixed builds");
    this.session.app = this.#api.attempt(create);
    this.session.cluster = this.#api.borrow(this.session.app.run());
  }

  /**
   * Rethrows the error of a job, after refreshing the cache if the worker is from another build. The elements keep
   * running, because they may hold unsaved work.
   * @param {Error} error
   * @returns {Promise<never>}
   */
  static async reportMismatch(error) {
    if (isMismatch(error)) {
      await refreshFailureScript();
      await (await import("./failure.js")).requestReload(error);
    }
    throw error;
  }

  /**
   * @param {Session} session
   * @param {Error} error
   */
  async #fail(session, error) {
    session.hasFailed = true;
    const build = isMismatch(error) ? undefined : MONSCOPE_BUILD;
    if (!build) await refreshFailureScript().catch(() => {});
    const [applyStyle, failure] = await Promise.all([
      this.#hooks.loadStyle().catch(() => undefined),
      import("./failure.js").catch(() => undefined),
    ]);
    if (session.isOver) return;
    applyStyle?.(this.#host);
    if (failure) await failure.explain(this.#host, error, session, this.#hooks.gallery, build);
    else this.#host.shadowRoot.textContent = error.message;
  }

  /** A browser's translator must not change the scenario inside the element. */
  #protectText() {
    this.#host.translate = false;
    // Firefox ignores the attribute on an element that has a shadow root.
    for (const child of this.#host.children) child.setAttribute("translate", "no");
  }

  #stop() {
    this.#viewport.disconnect();
    this.#visibility.disconnect();
    const { session } = this;
    if (!session) return;
    this.session = undefined;
    session.isOver = true;
    session.app?.unmount();
    if (session.cluster) this.#api.release(session.cluster);
    this.#hooks.stop();
  }
}
