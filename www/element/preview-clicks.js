// Keeps the clicks that only the simulator can answer, and repeats them on the real page.

const TOOL = ".tools [aria-pressed]";

const nextFrame = () => new Promise((resolve) => void requestAnimationFrame(resolve));

/**
 * Returns the control of the real page that has the same place as a button or a monitor of the preview.
 * @param {Element} element
 * @param {ShadowRoot} shadowRoot
 * @returns {HTMLElement | SVGElement | null}
 */
export function realControlOf(element, shadowRoot) {
  const { parentElement } = element;
  let selector;
  if (element.hasAttribute("data-disc")) {
    selector = `[data-mon="${element.getAttribute("data-disc")}"] [role=button]`;
  } else if (parentElement.hasAttribute("data-mode")) {
    selector = `[data-mode=${parentElement.getAttribute("data-mode")}] > *`;
  } else {
    const row = parentElement.matches(".story-foot") ? ".story-foot" : ".tools .row";
    selector = `${row} > :nth-child(${[...parentElement.children].indexOf(element) + 1})`;
  }
  return shadowRoot.querySelector(`.root ${selector}`);
}

export class PendingClicks {
  #view;
  /** The buttons and monitors that were clicked, in that order. @type {Element[]} */
  #targets = [];

  /**
   * @param {HTMLElement} view
   * @param {string} loadingMessage
   */
  constructor(view, loadingMessage) {
    this.#view = view;
    view.addEventListener("click", (event) => {
      const target = /** @type {Element} */ (event.target);
      const turnsStep = target.closest(".story-foot button") !== null;
      this.#targets = turnsStep ? [] : this.#targetsAfter(target);
      this.#showSelectedTool();
      view.querySelector(".loading").textContent = turnsStep ? "" : loadingMessage;
      view.toggleAttribute("data-loading", !turnsStep);
    });
  }

  /**
   * A click replaces the earlier ones, except that a tool applies to the monitors that follow it.
   * @param {Element} clickedElement
   */
  #targetsAfter(clickedElement) {
    const target = clickedElement.closest("button, [data-disc]");
    if (!target) return this.#targets;

    const [first] = this.#targets;
    if (first?.matches(TOOL)) {
      if (target === first) return [];
      if (target.matches("[data-disc]")) return [...new Set([...this.#targets, target])];
    }
    return [target];
  }

  #showSelectedTool() {
    for (const button of this.#view.querySelectorAll(TOOL)) {
      const isSelected = button === this.#targets[0];
      button.setAttribute("aria-pressed", String(isSelected));
      button.className = isSelected ? "solid" : "line";
    }
  }

  /** @param {ShadowRoot} shadowRoot */
  async replay(shadowRoot) {
    for (const target of this.#targets) {
      const click = new MouseEvent("click", { bubbles: true, cancelable: true, composed: true });
      realControlOf(target, shadowRoot)?.dispatchEvent(click);
      // The next click depends on the result of this one.
      await nextFrame();
    }
  }
}
