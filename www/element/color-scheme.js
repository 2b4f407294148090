// Chooses an element's color scheme from its host page.

/** The lightness, from 0 to 1, above which the text color implies a dark background. */
const LIGHT_TEXT_THRESHOLD = 0.58;

/**
 * The lightness of a computed color, from 0 to 1, or `undefined` for an unknown notation.
 * @param {string} color
 */
function lightnessOf(color) {
  const [notation, components = ""] = color.split("(");
  const [first, second, third] = components.split(/[, ]/).map(parseFloat).filter(Number.isFinite);
  const mean = (first + second + third) / 3;
  const [rgb, lab] = [mean / 255, first / 100];
  return { rgb, rgba: rgb, color: mean, lab, lch: lab, oklab: first, oklch: first }[notation];
}

/**
 * Makes an embedded element dark if the text around it is light, because many documentation themes do not set
 * `color-scheme`.
 * @param {HTMLElement} host
 */
export function updateScheme(host) {
  if (host.hasAttribute("from-address")) return;
  const lightness = lightnessOf(getComputedStyle(host).color);
  if (lightness !== undefined) host.dataset.scheme = lightness > LIGHT_TEXT_THRESHOLD ? "dark" : "light";
}
