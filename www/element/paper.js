// On paper, an element whose cluster isn't there yet, as nobody has scrolled to it, shows a picture from the film of
// its run. Of a scenario without a film the text is printed. Clusters that are there print by themselves.
import { PreviewAnimation, animationUrl } from "./preview-animation.js";
import { readPreviewOptions } from "./preview-options.js";
import { hasQuestions, inlineText, titleOf } from "./telling.js";

/** Asks for a text, and waits for it: a browser that prints waits for nothing else. */
function read(address) {
  const request = new XMLHttpRequest();
  try {
    request.open("GET", address, false);
    request.send();
  } catch {
    return "";
  }
  return request.status === 200 ? request.responseText : "";
}

/** The film at the instant that the element begins with, or when the first thing happens. */
function showFilm(sheet, animation, startMs) {
  sheet.innerHTML = '<h1></h1><p class="said"></p><div></div>';
  const [firstStep, secondStep] = animation.steps(false);
  const atMs = startMs ?? (secondStep ?? firstStep)?.atMs ?? 0;
  sheet.querySelector("h1").textContent = animation.title;
  sheet.querySelector("p").innerHTML = animation.noteAt(atMs) ?? "";
  sheet.querySelector("div").append(animation.svg);
  animation.showMoment(atMs);
}

function showText(sheet, text) {
  sheet.innerHTML = "<h1></h1><pre></pre>";
  sheet.querySelector("h1").textContent = titleOf(text) ?? "";
  if (!hasQuestions(text)) sheet.querySelector("pre").textContent = text.replace(/^\s*\n|\s+$/g, "");
}

/** Prepares an element for paper; gives what takes that back. */
function prepare(host, style) {
  const root = host.shadowRoot;
  const page = document.createElement("div");
  page.className = "page";
  page.innerHTML = '<section class="monscope"><div class="sheet"></div></section>';
  root.append(page);
  root.adoptedStyleSheets = [...root.adoptedStyleSheets, style];
  const sheet = page.querySelector(".sheet");
  const { scenario, animationName, startMs, language } = readPreviewOptions(host);
  const url = animationUrl(scenario, language);
  const film = url && PreviewAnimation.parse(read(url));
  if (film) {
    showFilm(sheet, film, startMs);
    // With another seed, the run isn't that of the film.
    if (!animationName) sheet.querySelector("div").remove();
  } else showText(sheet, host.hasAttribute("src") ? read(host.getAttribute("src")) : inlineText(host));
  return () => {
    page.remove();
    root.adoptedStyleSheets = root.adoptedStyleSheets.filter((one) => one !== style);
  };
}

/**
 * Has all elements of the page ready whenever it is printed.
 * @param {URL} address that of the style sheet
 */
export function printAll(address) {
  let after = [];
  addEventListener("beforeprint", () => {
    const waiting = [...document.querySelectorAll("mon-scope")].filter(
      ({ shadowRoot }) => !shadowRoot.querySelector(".sheet, .failure"),
    );
    if (!waiting.length) return;
    const style = new CSSStyleSheet();
    // Paper is light, also in browsers that know only one colour at a time.
    style.replaceSync(read(address).replace(/light-dark\(([^(),]+),[^(),]+\)/g, "$1"));
    after = waiting.map((host) => prepare(host, style));
  });
  addEventListener("afterprint", () => {
    for (const back of after) back();
    after = [];
  });
}
