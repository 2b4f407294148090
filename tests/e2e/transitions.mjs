// Records the animations of a crash, a new epoch and a victory, which may end before a test can look at them.

/**
 * Starts recording in a loaded page. The returned function takes the animations since its last call, such as
 * "0 crash", where 0 is the monitor.
 * @param {import("./monscope-page.mjs").MonscopePage} page
 */
export async function recordTransitions({ page }) {
  const recorded = await page.evaluateHandle(() => {
    const names = { circle: "crash", rect: "epoch", path: "crown" };
    const transitions = [];
    const { animate } = Element.prototype;
    Element.prototype.animate = function (keyframes, options) {
      const monitor = this.closest("[data-mon]");
      if (monitor) transitions.push(`${monitor.getAttribute("data-mon")} ${names[this.tagName]}`);
      return animate.call(this, keyframes, options);
    };
    return transitions;
  });
  return () => recorded.evaluate((transitions) => transitions.splice(0));
}
