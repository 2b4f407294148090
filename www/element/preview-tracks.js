// Applies an SVG's `<set>` and `<animate>` elements as attributes. They animate CSS properties, which Firefox refuses
// under a strict content security policy. The browser still plays `<animateTransform>`.

/** Updates one element for a time in seconds. @typedef {(seconds: number) => void} Track */

/**
 * @param {number[][]} points Pairs of x and y, in ascending order.
 * @param {number} x
 */
export function interpolate(points, x) {
  const nextIndex = points.findIndex(([pointX]) => pointX > x);
  if (nextIndex === 0) return points[0][1];
  if (nextIndex < 0) return points.at(-1)[1];

  const [fromX, fromY] = points[nextIndex - 1];
  const [toX, toY] = points[nextIndex];
  return fromY + ((toY - fromY) * (x - fromX)) / (toX - fromX);
}

/**
 * @param {Element} element
 * @param {string} name
 * @param {string} value
 */
function updateAttribute(element, name, value) {
  if (element.getAttribute(name) !== value) element.setAttribute(name, value);
}

/**
 * Shows a group during the periods of its `<set>` elements.
 * @param {Element} group
 * @returns {Track}
 */
function visibilityTrack(group) {
  const periods = [...group.querySelectorAll(":scope > set")].map((set) => {
    const begin = Number(set.getAttribute("begin"));
    const isEndless = set.getAttribute("fill") === "freeze";
    return { begin, end: isEndless ? Infinity : begin + Number(set.getAttribute("dur")) };
  });
  return (seconds) => {
    const isShown = periods.some(({ begin, end }) => begin <= seconds && seconds < end);
    updateAttribute(group, "display", isShown ? "inline" : "none");
  };
}

/**
 * Follows a timer's arc, whose keyframes span the whole animation.
 * @param {Element} animate
 * @returns {Track}
 */
function countdownTrack(animate) {
  const arc = animate.parentElement;
  const numbersOf = (/** @type {string} */ name) => animate.getAttribute(name).split(";").map(Number);
  const [duration] = numbersOf("dur");
  const offsets = numbersOf("values");
  const keyframes = numbersOf("keyTimes").map((fraction, index) => [fraction * duration, offsets[index]]);
  return (seconds) => updateAttribute(arc, "stroke-dashoffset", interpolate(keyframes, seconds).toFixed(3));
}

/**
 * Removes those elements from `svg`, and returns their tracks.
 * @param {SVGSVGElement} svg
 */
export function takeTracks(svg) {
  const groups = new Set([...svg.querySelectorAll("set")].map((set) => set.parentElement));
  const tracks = [...[...groups].map(visibilityTrack), ...[...svg.querySelectorAll("animate")].map(countdownTrack)];
  for (const element of svg.querySelectorAll("set, animate")) element.remove();
  return tracks;
}
