// Starts monscope without a server: in a page that is opened from disk, and inline in an exported web page. Browsers
// refuse to fetch files from disk, but run classic scripts, so this one reads the scripts that src/site/pack.rs writes.
(() => {
  const loader = /** @type {HTMLScriptElement | null} */ (document.currentScript);
  /**
   * The scenario of an exported web page; see src/page/dialogs/export/web_page.rs. Other pages may use its id too.
   * @type {HTMLScriptElement | null}
   */
  const content = document.querySelector("script#monscope-content[data-version]");
  if (window.monscopeOffline || !(content || loader?.src.startsWith("file:"))) return;

  /** An exported web page has no folder, so any base will do. */
  const folder = content ? "file:///" : new URL(".", loader.src).href;
  const PACKS = content ? ["app"] : ["figure", "app"];
  const ELEMENTS = { "mon-scope": "monscope-element.js", "mon-figure": "monscope-figure.js" };
  const ENTRIES = ["page.js", "monscope-blocks.js", "figure-blocks.js", ...Object.values(ELEMENTS)];
  const PACKED_IMPORT = /"packed:([^"]+)"/g;

  /**
   * Each pack's files by name, in Base64. They are deflated, except in `course`; see src/core/lesson/course.rs.
   * @type {Record<string, Record<string, string>>}
   */
  const packs = {};
  /** The URLs by which the page names its modules, since a query can have options. @type {Map<string, string>} */
  const entryUrls = new Map();

  /**
   * @template T
   * @param {(name: string) => T} compute
   * @returns {(name: string) => T}
   */
  function memoize(compute) {
    const results = new Map();
    return (name) => results.get(name) ?? results.set(name, compute(name)).get(name);
  }

  /** Resolves to the pack's files, or to `undefined` if it is missing, as the application is after `--figures`. */
  const loadPack = memoize(async (name) => {
    if (content) return packs[name];
    const script = Object.assign(document.createElement("script"), { src: `${folder}monscope-offline-${name}.js` });
    await new Promise((resolve) => {
      script.onload = script.onerror = resolve;
      document.head.append(script);
    });
    return packs[name];
  });

  /** @param {string} base64 */
  function decodeFile(base64) {
    const binary = atob(base64);
    const bytes = new Uint8Array(binary.length);
    for (let index = 0; index < binary.length; index++) bytes[index] = binary.charCodeAt(index);
    return new Response(bytes);
  }

  /**
   * Returns a file of the loaded course, in Base64. Compares URLs, because a lesson's name can have any character.
   * @param {string} name
   */
  function findCourseFile(name) {
    const { href } = new URL(folder + name);
    return Object.entries(packs.course ?? {}).find(([url]) => new URL(folder + url).href === href)?.[1];
  }

  /** @param {string} name */
  async function readFile(name) {
    for (const pack of PACKS) {
      const files = await loadPack(pack);
      if (!files) continue;
      // An export needs the pack itself, but a page cannot read the text of a script on disk.
      if (name === `monscope-offline-${pack}.js`) {
        return new Response(`monscopeOffline.packs.${pack}=${JSON.stringify(files)};\n`);
      }
      if (!Object.hasOwn(files, name)) continue;
      // eslint-disable-next-line compat/compat -- `start` checks that it exists.
      const body = decodeFile(files[name]).body.pipeThrough(new DecompressionStream("deflate-raw"));
      return new Response(body, { headers: name.endsWith(".wasm") ? { "content-type": "application/wasm" } : {} });
    }
    if (!/\.(js|wasm|sheet\.txt)$/.test(name)) {
      await loadPack("course");
      const base64 = findCourseFile(name);
      return base64 === undefined ? undefined : decodeFile(base64);
    }
    if (content) throw new Error("this file is incomplete. Download or export it again.");
    const missing = PACKS.find((pack) => !packs[pack]) ?? "app";
    throw new Error(`monscope-offline-${missing}.js is missing or incomplete. Run \`monscope embed\` to write it.`);
  }

  /** @param {string | URL} url */
  async function fetchFile(url) {
    if (url === new URLSearchParams(content?.dataset.start).get("src")) {
      return new Response(decodeURIComponent(content.textContent.trim()));
    }
    const { href, protocol } = new URL(url, content ? folder : document.baseURI);
    if (!content && protocol !== "file:") return fetch(url);
    const response = href.startsWith(folder) && (await readFile(href.slice(folder.length).split(/[?#]/)[0]));
    if (response) return response;
    if (content) throw new Error(`an exported web page cannot load ${url}. Remove \`src\` from its URL.`);
    const message = `a browser cannot read ${url} from disk. Put the scenario's text inside the element instead.`;
    throw Object.assign(new Error(message), { name: "DiskError", path: "src" });
  }

  /** Returns a `blob:` URL of a module, in which its static imports are such URLs too. */
  const linkModule = memoize(async (name) => {
    let source = await (await readFile(name)).text();
    for (const [specifier, dependency] of source.matchAll(PACKED_IMPORT)) {
      source = source.replace(specifier, JSON.stringify(await linkModule(dependency)));
    }
    const header = `import.meta.url=${JSON.stringify(entryUrls.get(name) ?? folder + name)};`;
    return URL.createObjectURL(new Blob([header, source], { type: "text/javascript" }));
  });

  /** @param {string} name */
  async function importModule(name) {
    const url = await linkModule(name);
    return import(url).catch((error) => {
      // Browsers word this differently, and most quote the `blob:` URL, which tells the reader nothing.
      if (!/blob:|module script/.test(error.message)) throw error;
      const advice = content ? "Save the file, and open it on your computer." : "Add `blob:` to its script-src.";
      throw new Error(`the page's content security policy blocks its scripts. ${advice}`);
    });
  }

  /** Some browsers have `DecompressionStream`, but not this format. */
  function canDecompress() {
    try {
      // eslint-disable-next-line compat/compat -- This is the check.
      return Boolean(new DecompressionStream("deflate-raw"));
    } catch {
      return false;
    }
  }

  async function start() {
    if (!canDecompress()) throw new Error("this page needs Chrome 105, Firefox 113 or Safari 16.4.");
    // Some browsers have run the page's modules themselves, and need only the files that those fetch.
    if (Object.keys(ELEMENTS).some((tag) => customElements.get(tag))) return;
    if (content) entryUrls.set("page.js", folder);
    for (const { src } of document.scripts) {
      const name = ENTRIES.find((entry) => folder + entry === src.split("?")[0]);
      if (name) entryUrls.set(name, src);
    }
    // The page may import an element from a script of its own.
    const used = Object.entries(ELEMENTS).flatMap(([tag, name]) => (document.querySelector(tag) ? [name] : []));
    for (const name of [...entryUrls.keys(), ...used]) await importModule(name);
  }

  /** @param {Error} error */
  function showError(error) {
    const alert = document.createElement("p");
    alert.setAttribute("role", "alert");
    alert.textContent = `monscope could not start: ${error.message}`;
    if (content) document.querySelector(".needs details")?.before(alert);
    else document.querySelector(":is(mon-scope, mon-figure):not(:defined)")?.before(alert);
    console.error(alert.textContent);
  }

  /** @type {Promise<void> | undefined} */
  let starting;
  const startOnce = () => (starting ??= start().catch(showError));
  window.monscopeOffline = {
    packs,
    isSingleFile: Boolean(content),
    startParams: content?.dataset.start,
    hasFile: (name) => findCourseFile(name) !== undefined,
    fetch: fetchFile,
    load: importModule,
    start: startOnce,
  };
  // The title and the advice stay until the application is running.
  if (content) addEventListener("monscope-ready", () => document.querySelector(".needs")?.remove(), { once: true });
  // An exported page calls `start` after its pack, because a viewer may run its scripts one by one after loading. If
  // the file is truncated, this listener reports that.
  if (document.readyState === "loading" || loader.defer) document.addEventListener("DOMContentLoaded", startOnce);
  else if (!content) startOnce();
})();
