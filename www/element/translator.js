// Lets a browser's translator reach the texts that yew has marked for it, and nothing else.

/** @param {Element} element */
const hasOwnText = (element) => [...element.childNodes].some((node) => node instanceof Text && node.data.trim());

/**
 * Firefox skips everything below `translate="no"`, even `translate="yes"`. This moves the attribute from the ancestors
 * of the translatable texts to their other children; see src/page/widgets/translation.rs.
 * @param {ShadowRoot} shadowRoot
 */
export function exposeTranslatableTexts(shadowRoot) {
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
