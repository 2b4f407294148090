// Imitates a browser's translator. Like Chrome's, it replaces text nodes with <font> elements, enters shadow roots and
// follows later changes. Its "translation" is the text in capitals.

/**
 * How a translator reads the `translate` attribute:
 * - `"Chrome"`: the nearest attribute applies, including that of a shadow host.
 * - `"Firefox"`: any ancestor with `no` excludes a text, except a shadow host and the ancestors of the text's own host.
 * @typedef {"Chrome" | "Firefox"} Rule
 * @type {Rule[]}
 */
export const RULES = ["Chrome", "Firefox"];

/** Runs in the page. An attempt to change or remove a replaced node leaves stale text, so it logs an error. */
function translatePage({ rule, keepsText }) {
  const OPTIONS = { childList: true, characterData: true, subtree: true };
  const replacedNodes = new WeakSet();
  const translatedNodes = new WeakSet();
  const reportStale = (node) => console.error(`the translator has replaced the text node "${node.data}"`);
  const staleObserver = new MutationObserver((records) => reportStale(records[0].target));
  const { removeChild } = Node.prototype;
  Node.prototype.removeChild = function (child) {
    if (replacedNodes.has(child)) reportStale(child);
    return removeChild.call(this, child);
  };

  function isTranslatable(node) {
    for (let ancestor = node.parentNode; ancestor; ancestor = ancestor.parentNode ?? ancestor.host) {
      if (ancestor.matches?.("head, script, style, textarea")) return false;
      const value = ancestor.getAttribute?.("translate");
      if (rule === "Chrome" && value) return value !== "no";
      if (rule === "Firefox" && ancestor instanceof ShadowRoot) return true;
      if (rule === "Firefox" && value === "no" && !ancestor.shadowRoot) return false;
    }
    return true;
  }

  function visit(node) {
    if (node.shadowRoot) watch(node.shadowRoot);
    for (const child of [...node.childNodes]) visit(child);
    if (!(node instanceof Text) || !node.isConnected || !node.data.trim()) return;
    if (translatedNodes.has(node) || !isTranslatable(node)) return;
    // Firefox rebuilds all children of an element with inline content, unless one of its descendants is excluded.
    const parent = node.parentElement?.closest(".translate")?.parentElement;
    if (rule === "Firefox" && parent && !parent.querySelector("[translate=no]")) {
      console.error(`the translator would rebuild the element around "${node.data}"`);
    }
    const textContent = keepsText ? node.data : node.data.toUpperCase();
    const font = Object.assign(document.createElement("font"), { textContent });
    translatedNodes.add(font.firstChild);
    node.replaceWith(font);
    replacedNodes.add(node);
    staleObserver.observe(node, { characterData: true });
  }

  const observer = new MutationObserver(async (records) => {
    // Firefox waits for two frames. The page's own observers need only the current microtask.
    if (rule === "Firefox") await undefined;
    for (const { type, target, addedNodes } of records) {
      for (const node of type === "characterData" ? [target] : addedNodes) visit(node);
    }
  });
  function watch(root) {
    observer.observe(root, OPTIONS);
    visit(root);
  }
  function start() {
    // An exported web page defines its element after it has loaded.
    const { attachShadow } = Element.prototype;
    Element.prototype.attachShadow = function (init) {
      const root = attachShadow.call(this, init);
      watch(root);
      return root;
    };
    watch(document);
  }
  if (document.readyState === "complete") start();
  else addEventListener("load", start);
}

/**
 * Translates the open page, and every later one.
 * @param {import("playwright-core").Page} page
 * @param {Rule} rule
 * @param {{ keepsText?: boolean }} [options] With `keepsText`, the replaced nodes keep their case, so that a test can
 *   find them by their exact names.
 */
export async function startTranslator(page, rule, { keepsText = false } = {}) {
  await page.addInitScript(translatePage, { rule, keepsText });
  await page.evaluate(translatePage, { rule, keepsText });
}

/**
 * Sorts the texts of all elements: those that are `translated` as intended, those that were `missed`, and those that
 * were translated but must not be (`unprotected`).
 * @param {import("playwright-core").Page} page
 */
export async function auditTranslation(page) {
  return page.locator(".root").evaluateAll((roots) => {
    const texts = { translated: [], missed: [], unprotected: [] };
    for (const root of roots) {
      const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
      while (walker.nextNode()) {
        const { parentElement: parent, textContent: text } = walker.currentNode;
        if (!text.trim()) continue;
        const isTranslatable = parent.closest("[translate]")?.getAttribute("translate") === "yes";
        if (parent.localName === "font") texts[isTranslatable ? "translated" : "unprotected"].push(text);
        else if (isTranslatable) texts.missed.push(text);
      }
    }
    return texts;
  });
}
