// The colours of browsers that don't know `light-dark()`: Chrome before 123, Firefox before 120, Safari before 17.5.
// Each pair of colours becomes two variables with a fallback. One of them has no value, so that its colour counts; the
// other one is empty, so that nothing is left of its colour.
const LIGHT = "--light: initial; --dark: ;";
const DARK = "--light: ; --dark: initial;";

// `CanvasText` goes by the colour scheme that the element has by its page or by the system. Its transition tells when
// that changes.
const [light, dark] = [LIGHT, DARK].map((values) => {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`
    :host { ${values} }
    :host::after { content: ""; position: absolute; color: CanvasText; transition: color 1ms; }
    .monscope[data-theme=light] { ${LIGHT} }
    .monscope[data-theme=dark] { ${DARK} }
    @media print { :host, .monscope[data-theme] { ${LIGHT} } }
  `);
  return sheet;
});

/**
 * A style sheet in words that these browsers know.
 * @param {string} css
 */
export function spell(css) {
  return css.replace(/light-dark\(([^(),]+),([^(),]+)\)/g, "var(--light,$1) var(--dark,$2)");
}

/**
 * Puts an element into the light colours or the dark ones, now and whenever its scheme changes.
 * @param {HTMLElement} element
 */
export function follow(element) {
  const root = element.shadowRoot;
  const others = root.adoptedStyleSheets;
  const wear = (scheme) => {
    root.adoptedStyleSheets = [...others, scheme];
  };
  const choose = () => {
    const [red] = getComputedStyle(element, "::after").color.match(/\d+/);
    wear(Number(red) < 128 ? light : dark);
  };
  wear(light);
  choose();
  element.ontransitionend = choose;
}
