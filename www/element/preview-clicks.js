// Keeps the clicks that only the simulator can answer, and repeats them on the real page.

const nextFrame = () => new Promise((resolve) => void requestAnimationFrame(resolve));

export class PendingClicks {
  #view;
  /** @type {string | undefined} */
  #mode;
  /** @type {Element | undefined} */
  #tool;
  /** The ids of the monitors, in the order of the clicks. @type {string[]} */
  #monitors = [];

  /**
   * @param {HTMLElement} view
   * @param {string} loadingMessage
   */
  constructor(view, loadingMessage) {
    this.#view = view;
    view.addEventListener("click", (event) => {
      const target = /** @type {Element} */ (event.target);
      const turnsStep = target.closest(".story-foot button") !== null;
      if (turnsStep) this.#clear();
      else this.#record(target);
      view.querySelector(".loading").textContent = turnsStep ? "" : loadingMessage;
      view.toggleAttribute("data-loading", !turnsStep);
    });
  }

  /**
   * A click replaces the earlier ones, except that a tool applies to the monitors that follow it.
   * @param {Element} target
   */
  #record(target) {
    const mode = target.closest("[data-mode]")?.getAttribute("data-mode");
    const tool = target.closest(".tools button");
    const monitor = target.getAttribute("data-disc");

    if (mode) {
      this.#clear();
      this.#mode = mode;
    } else if (tool) {
      const isDeselected = tool === this.#tool;
      this.#clear();
      if (!isDeselected) this.#selectTool(tool);
    } else if (monitor) {
      this.#mode = undefined;
      if (!this.#tool?.matches("[aria-pressed]")) this.#monitors = [];
      if (!this.#monitors.includes(monitor)) this.#monitors.push(monitor);
    }
  }

  #clear() {
    this.#mode = undefined;
    this.#monitors = [];
    this.#selectTool(undefined);
  }

  /** @param {Element | undefined} tool */
  #selectTool(tool) {
    this.#tool = tool;
    for (const button of this.#view.querySelectorAll(".tools [aria-pressed]")) {
      button.setAttribute("aria-pressed", String(button === tool));
      button.className = button === tool ? "solid" : "line";
    }
  }

  /** @param {ShadowRoot} shadowRoot */
  async replay(shadowRoot) {
    const selectors = [];
    if (this.#mode) selectors.push(`[data-mode=${this.#mode}] > *`);
    if (this.#tool) {
      const position = [...this.#tool.parentElement.children].indexOf(this.#tool) + 1;
      selectors.push(`.tools .row > :nth-child(${position})`);
    }
    selectors.push(...this.#monitors.map((id) => `[data-mon="${id}"] [role=button]`));

    for (const selector of selectors) {
      const click = new MouseEvent("click", { bubbles: true, cancelable: true, composed: true });
      shadowRoot.querySelector(`.root ${selector}`)?.dispatchEvent(click);
      // The next click depends on the result of this one.
      await nextFrame();
    }
  }
}
