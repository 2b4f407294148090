// Imitates a browser's translator. Like Chrome's, it replaces text nodes with <font> elements, enters shadow roots and
// follows later changes. Its "translation" is the text in capitals.

/** Runs in the page. An attempt to change or remove a replaced node leaves stale text, so it logs an error. */
function translatePage() {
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
      if (ancestor.hasAttribute?.("translate")) return ancestor.getAttribute("translate") !== "no";
    }
    return true;
  }

  function visit(node) {
    if (node.shadowRoot) watch(node.shadowRoot);
    for (const child of [...node.childNodes]) visit(child);
    if (!(node instanceof Text) || !node.isConnected || !node.data.trim()) return;
    if (translatedNodes.has(node) || !isTranslatable(node)) return;
    const font = Object.assign(document.createElement("font"), { textContent: node.data.toUpperCase() });
    translatedNodes.add(font.firstChild);
    node.replaceWith(font);
    replacedNodes.add(node);
    staleObserver.observe(node, { characterData: true });
  }

  const observer = new MutationObserver((records) => {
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
 */
export async function startTranslator(page) {
  await page.addInitScript(translatePage);
  await page.evaluate(translatePage);
}
