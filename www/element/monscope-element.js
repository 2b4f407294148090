// <mon-scope>: a cluster of Ceph monitors in a shadow root of its own. Any number of them may stand on a page; the wasm
// and the style sheets are fetched once, beside this file. What there is to know stands in monscope.d.ts.
import { printAll } from "./paper.js";
import { Poster } from "./poster.js";
import { room } from "./room.js";
import { languageOf, tell, textOf } from "./telling.js";

// Each address in full, so that tools which pack pages (Vite, webpack) find the files, take them along and rename them.
const WASM = new URL("monscope-page_bg.wasm", import.meta.url);
// Style sheets by the name of `.css` they would take for those of the site.
const SHEET = new URL("monscope.sheet.txt", import.meta.url);

/** URLs that the wasm asks for by file name. */
const FILES = { "monscope.sheet.txt": SHEET.href };

/** Translates the standalone page, which stays in English if that fails. @param {HTMLElement} host */
async function translatePage(host) {
  if (!host.hasAttribute("from-address") || languageOf(host) === "en") return;
  await import("./language.js").then((language) => language.translatePage(host)).catch(() => {});
}

async function fetchText(address) {
  const response = await fetch(address);
  if (!response.ok) throw new Error(`${address}: ${response.status} ${response.statusText}`);
  return response.text();
}

/** Fetches something once for all elements. A failure is forgotten, so that a later element tries again. */
function once(load) {
  let loading;
  return () => {
    loading ??= load().catch((error) => {
      loading = undefined;
      throw error;
    });
    return loading;
  };
}

/** What gives browsers their colours that don't know `light-dark()`. */
let older;

/** The style of everything, put together from `www/styles` when the page is built. */
const loadSheet = once(async () => {
  if (!CSS.supports("color", "light-dark(red, red)")) older = await import("./older.js");
  const made = new CSSStyleSheet();
  const text = await fetchText(SHEET);
  made.replaceSync(older ? older.spell(text) : text);
  return made;
});
/** Loads what a cluster needs in parallel: a chain of requests takes long on a slow connection. */
const loadWasm = once(async () => {
  const wasm = fetch(WASM);
  // Whoever waits for it is told.
  wasm.catch(() => {});
  const files = [import("./monscope-page.js"), import("./apart.js"), import("./monscope.js")];
  const [{ default: init, mount }, { paintApart, paintHere, painter }, api] = await Promise.all(files);
  const started = init({ module_or_path: wasm });
  await Promise.all([started, paintApart(started)]);
  // For what the other thread can't do.
  paintHere().catch(() => {});
  /** What the wasm can't have by itself. */
  const kit = {
    address: (file) => FILES[file] ?? "",
    painter,
    /** @param {Parameters<typeof import("./files.js").run>} job */
    run: (...job) => import("./files.js").then(({ run }) => run(...job)),
  };
  return { ...api, mount: (host, root, text, shown) => api.attempt(() => mount(host, root, text, kit, shown)) };
});

/** Gives an element its style. */
function dress(element, sheet) {
  element.shadowRoot.adoptedStyleSheets = [...room, sheet];
  older?.follow(element);
}

const ATTRIBUTES =
  "scenario src seed t autoplay speed show theme lang embed notes present".split(" ");

/**
 * Is it seen, or a screen away from that? The observer below would say so a moment later.
 * @param {HTMLElement} element
 */
function isNear(element) {
  const { top, bottom, width } = element.getBoundingClientRect();
  return width > 0 && top < 2 * innerHeight && bottom > -innerHeight;
}

/**
 * Is the cluster fetched only when somebody wants it?
 * @param {HTMLElement} element
 */
function isSpared(element) {
  const { connection } = /** @type {{ connection?: { saveData: boolean } }} */ (navigator);
  return (element.getAttribute("load") ?? (connection?.saveData ? "click" : "visible")) === "click";
}

/**
 * Large text around an element makes it larger, too: up to twice, in quarters. Its own text has 13 px beside one of 16.
 * @param {HTMLElement} element
 */
function enlarge(element) {
  const size = parseFloat(getComputedStyle(element).fontSize) / 16;
  const zoom = Math.min(2, Math.floor(size * 4) / 4);
  if (zoom <= 1 || element.hasAttribute("from-address")) return;
  /** @type {NodeListOf<HTMLElement>} */
  const pages = element.shadowRoot.querySelectorAll(".page");
  for (const page of pages) page.style.zoom = String(zoom);
}

/**
 * Servers import this, too: there, it is no more than a name.
 * @type {typeof HTMLElement}
 */
const Base = globalThis.HTMLElement ?? /** @type {any} */ (Object);

class MonScope extends Base {
  /** Starts elements that are a screen away from being seen. */
  static #near =
    globalThis.IntersectionObserver &&
    new IntersectionObserver(
      (entries) => {
        for (const { isIntersecting, target } of entries) {
          if (isIntersecting) /** @type {MonScope} */ (target).#start();
        }
      },
      { rootMargin: "100%" },
    );

  /** From its start until it is removed: the page, its cluster, and the document that it was given. */
  #life;

  constructor() {
    super();
    this.attachShadow({ mode: "open" }).adoptedStyleSheets = room;
    new MutationObserver(() => this.#follow()).observe(this, {
      attributeFilter: ATTRIBUTES,
      characterData: true,
      childList: true,
      subtree: true,
    });
  }

  get cluster() {
    return this.#life?.cluster ?? null;
  }

  connectedCallback() {
    if (this.#life) return;
    if (this.hasAttribute("from-address") || isNear(this)) this.#start();
    else MonScope.#near.observe(this);
  }

  disconnectedCallback() {
    // Moving an element takes it out and puts it back in at once: its cluster survives that.
    queueMicrotask(() => {
      if (!this.isConnected) this.#stop();
    });
  }

  async #start() {
    MonScope.#near.unobserve(this);
    if (this.#life) return;
    const life = (this.#life = {});
    const isOver = () => this.#life !== life;
    const root = this.shadowRoot;
    try {
      // All would be there, and lie one over the other.
      if (!CSS.supports("container-type", "size")) throw new Error("container queries are not supported");
      const address = this.getAttribute("src");
      const poster = new Poster(this);
      const spares = !this.hasAttribute("from-address") && isSpared(this);
      const language = languageOf(this);
      // What is small is asked for first.
      const picture = Promise.all([poster.fetch(), loadSheet()]);
      const load = () => Promise.all([textOf(this), loadWasm(), translatePage(this)]);
      let all = spares ? undefined : load();
      // Told below.
      all?.catch(() => {});
      const [, sheet] = await picture;
      if (isOver()) return;
      dress(this, sheet);
      root.replaceChildren();
      poster.show(language);
      enlarge(this);
      if (spares) {
        await poster.touched(language);
        // Who starts it wants to see it move.
        this.setAttribute("autoplay", "");
        all = load();
      }
      const [text, { Cluster, mount, release }] = await all;
      if (isOver()) return;
      life.page = mount(this, root, text, poster.stop());
      enlarge(this);
      life.cluster = new Cluster(life.page.run());
      life.release = () => release(life.cluster);
      // Once it is drawn.
      requestAnimationFrame(() => requestAnimationFrame(() => poster.leave()));
      [life.address, life.text] = [address, text];
      // What has changed while all that was fetched.
      this.#follow();
      tell(this, "ready", {});
    } catch (error) {
      if (isOver()) return;
      life.failed = true;
      // The wasm may have been what was missing: what is told of that has a style, too.
      const first = await loadSheet().catch(() => undefined);
      if (isOver()) return;
      if (first) dress(this, first);
      const say = () => {
        if (!root.querySelector(".board")) root.textContent = error.message;
      };
      import("./failure.js").then(({ explain }) => (isOver() ? undefined : explain(this, error)), say);
    }
  }

  #stop() {
    MonScope.#near.unobserve(this);
    this.#life?.page?.unmount();
    this.#life?.release?.();
    for (const preview of this.shadowRoot.querySelectorAll(".until")) {
      // A running fade would keep it in memory.
      for (const animation of preview.getAnimations({ subtree: true })) animation.finish();
      preview.remove();
    }
    this.#life = undefined;
  }

  /** Its attributes have changed, or its text; several changes at once are one. */
  async #follow() {
    const life = this.#life;
    if (life?.failed) {
      this.#stop();
      this.#start();
    }
    if (!life?.page) return;
    const wish = (life.wish = {});
    const address = this.getAttribute("src");
    try {
      // What stands at an address is fetched once.
      const text = address !== null && address === life.address ? life.text : await textOf(this);
      if (this.#life !== life || life.wish !== wish) return;
      [life.address, life.text] = [address, text];
      life.page.wish(text);
    } catch (error) {
      tell(this, "error", { message: error.message, path: "src", line: null, column: null });
    }
  }
}

if (globalThis.customElements && !customElements.get("mon-scope")) {
  customElements.define("mon-scope", MonScope);
  printAll(SHEET);
}
