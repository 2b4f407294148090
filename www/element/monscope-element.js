// <mon-scope>: a cluster of Ceph monitors in a shadow root of its own. Any number of them may stand on a page; the wasm
// and the style sheets are fetched once, beside this file. What there is to know stands in monscope.d.ts.
import { Base, Lifecycle, loadWasm, once, paintsSlowly, styleLoader } from "./loader.js";
import { printAll } from "./paper.js";
import { Preview } from "./preview.js";
import { room } from "./room.js";
import { catalogOf, fetchScenario, languageOf, pageParams, tell, textOf, translations } from "./telling.js";

// Each address in full, so that tools which pack pages (Vite, webpack) find the files, take them along and rename them.
const WASM = new URL("monscope-page_bg.wasm", import.meta.url);
// Style sheets by the name of `.css` they would take for those of the site.
const SHEET = new URL("monscope.sheet.txt", import.meta.url);
const TOOLS_SHEET = new URL("tools.sheet.txt", import.meta.url);
const GALLERY = new URL("gallery.txt", import.meta.url);

/** URLs that the wasm asks for by file name. */
const FILES = {
  "monscope.sheet.txt": SHEET,
  "sections.en.txt": new URL("sections.en.txt", import.meta.url),
  "sections.zh.txt": new URL("sections.zh.txt", import.meta.url),
};

/** Translates the standalone page, which stays in English if that fails. @param {HTMLElement} host */
async function translatePage(host) {
  if (!host.hasAttribute("from-address") || languageOf(host) === "en") return;
  const texts = await translations(host);
  for (const element of host.parentElement?.querySelectorAll("[data-text]") ?? []) {
    element.textContent = texts[element.getAttribute("data-text")] ?? element.textContent;
  }
}

const loadStyle = styleLoader(SHEET, room);
const loadToolsStyle = styleLoader(TOOLS_SHEET, room);

const loadApp = once(async () => {
  const started = loadWasm(WASM, import("./monscope-page.js"));
  // Reported below.
  started.catch(() => {});
  const [{ paintApart, paintHere, painter }, api] = await Promise.all([import("./apart.js"), import("./cluster.js")]);
  const [{ createRun, mount, scriptParams }, applyToolsStyle] = await Promise.all([
    started,
    loadToolsStyle(),
    paintApart(started, paintsSlowly()),
  ]);
  api.enableClusters(createRun);
  // For what the other thread can't do.
  paintHere().catch(() => {});
  /** What the wasm can't have by itself. */
  const kit = {
    address: (file) => FILES[file]?.href ?? "",
    catalog: catalogOf,
    fetchScenario,
    painter,
    /** @param {Parameters<typeof import("./files.js").run>} job */
    run: (...job) => import("./files.js").then(({ run }) => run(...job)).catch(Lifecycle.reportMismatch),
  };
  return { mount, kit, applyToolsStyle, scriptParams };
});

/**
 * Copies the parameters that the scripts use to the standalone page's element.
 * @param {HTMLElement} host
 * @param {Map<string, string> | URLSearchParams} params
 */
function applyParams(host, params) {
  for (const name of ["notes", "show", "src"]) {
    if (params.has(name)) host.setAttribute(name, params.get(name));
    else host.removeAttribute(name);
  }
  host.lang = params.get("lang") || navigator.language;
}

const ATTRIBUTES =
  "scenario src seed t autoplay speed show theme lang embed notes present".split(" ");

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
 * Records how far the panels are scrolled, because the browser resets them when a page moves the element.
 * @param {ShadowRoot} root
 * @returns {() => void} A function that restores the offsets.
 */
function trackScrollOffsets(root) {
  /** @type {WeakMap<Element, ScrollToOptions>} */
  const offsets = new WeakMap();
  /** @param {Event} event */
  const record = ({ target }) => {
    if (target instanceof Element) offsets.set(target, { left: target.scrollLeft, top: target.scrollTop });
  };
  root.addEventListener("scroll", record, { capture: true });
  return () => {
    for (const element of root.querySelectorAll("*")) {
      if (offsets.has(element)) element.scrollTo(offsets.get(element));
    }
  };
}

class MonScope extends Base {
  #lifecycle = new Lifecycle(this, {
    room,
    attributes: ATTRIBUTES,
    loadStyle,
    gallery: GALLERY,
    start: (session) => this.#start(session),
    update: (session) => this.#update(session),
    stop: () => {
      this.#removePreview();
      if (!this.isConnected) this.#spacer.remove();
    },
  });
  /** Gives the element its default height, which room.js defines. */
  #spacer = Object.assign(document.createElement("div"), { className: "room" });
  /** The scenario that the page was last given. @type {{ src: string | null, text: string } | undefined} */
  #source;
  /** Counts updates, so that only the latest one takes effect. */
  #updates = 0;
  #restoreScrollOffsets = trackScrollOffsets(this.shadowRoot);

  get cluster() {
    return this.#lifecycle.session?.cluster ?? null;
  }

  connectedCallback() {
    this.shadowRoot.prepend(this.#spacer);
    this.#restoreScrollOffsets();
    // Without a server, paper.js could not fetch a preview to print for an element that has not started.
    if (this.hasAttribute("from-address") || window.monscopeOffline) this.#lifecycle.start();
    else this.#lifecycle.connect();
  }

  disconnectedCallback() {
    this.#lifecycle.disconnect();
  }

  /** @param {import("./loader.js").Session} session */
  async #start(session) {
    const isStandalone = this.hasAttribute("from-address");
    if (isStandalone) applyParams(this, pageParams());
    let src = this.getAttribute("src");
    const waitsForClick = !isStandalone && isSpared(this);
    // The small files are requested first.
    const style = loadStyle();
    const preview = new Preview(this);
    const load = async () => {
      // The page has preloaded its wasm, and the other files would take bandwidth from the preview.
      if (isStandalone) await preview.download;
      if (isStandalone && window.monscopeOffline?.isSingleFile) {
        const { scriptParams } = await loadApp();
        applyParams(this, new URLSearchParams(scriptParams().slice(1)));
        src = this.getAttribute("src");
      }
      return Promise.all([textOf(this), loadApp(), this.#lifecycle.prepare(), translatePage(this)]);
    };
    let loading = waitsForClick ? undefined : load();
    // Reported below.
    loading?.catch(() => {});
    const applyStyle = await style;
    if (session.isOver) return;
    const sheets = applyStyle(this);
    this.shadowRoot.replaceChildren(this.#spacer);
    preview.show();
    enlarge(this);
    if (waitsForClick) {
      if (await preview.waitForClick()) this.setAttribute("autoplay", "");
      loading = load();
    }
    const [text, { mount, kit, applyToolsStyle }] = await loading;
    if (session.isOver) return;
    applyToolsStyle(this, sheets);
    this.#lifecycle.mount(() => mount(this, this.shadowRoot, text, kit, preview.stop()));
    enlarge(this);
    // The preview stays until the cluster has been drawn.
    requestAnimationFrame(() => requestAnimationFrame(() => preview.leave()));
    this.#source = { src, text };
    // The attributes may have changed during the download.
    this.#update(session);
  }

  #removePreview() {
    for (const preview of this.shadowRoot.querySelectorAll(".until")) {
      // A running fade would keep it in memory.
      for (const animation of preview.getAnimations({ subtree: true })) animation.finish();
      preview.remove();
    }
  }

  /** @param {import("./loader.js").Session} session */
  async #update(session) {
    if (!session.app) return;
    const update = (this.#updates += 1);
    const src = this.getAttribute("src");
    try {
      const text = src !== null && src === this.#source.src ? this.#source.text : await textOf(this);
      if (session.isOver || update !== this.#updates) return;
      this.#source = { src, text };
      session.app.update(text);
    } catch (error) {
      tell(this, "error", { message: error.message, path: "src", line: null, column: null });
    }
  }
}

if (globalThis.customElements && !customElements.get("mon-scope")) {
  customElements.define("mon-scope", MonScope);
  printAll(SHEET);
}
