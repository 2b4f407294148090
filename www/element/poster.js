// What stands in an element until its cluster is there: the page's outline, and in it a film of the same run. The
// cluster goes on where the film is by then. Where there is no film, monitors look for each other, as every run
// begins.

import { inlineText, pageParams } from "./telling.js";

/** The parts of the page that have a size before anything is in them: the style sheet gives it to them. */
const OUTLINE = `
  <section class="story stepped" aria-hidden="true">
    <div class="story-head"></div><div class="story-text"><p class="note"></p></div>
  </section>
  <div class="stage" aria-hidden="true"><div class="ring"></div></div>
  <aside aria-hidden="true"></aside><div class="tools"></div>
  <div class="time by-phase"><div class="phase-row"></div><div class="phase-bar"></div><div class="strip"></div></div>
  <p class="loading" role="status"></p>`;
const MODES = ["learn", "sandbox", "troubleshoot"];
/** The texts that are needed before the wasm has loaded. `modes` is in the order of `MODES`. */
const LABELS = {
  en: { modes: ["Learn", "Sandbox", "Troubleshoot"], loading: "Loading…", start: "Start" },
  zh: { modes: ["学习", "沙盒", "故障排查"], loading: "正在加载…", start: "开始" },
};
const OFF = /^(0|false|no|off)$/;
/** Any of these turns the first screen off; see `opens_first_screen` in src/view/page_url/opening.rs. */
const FULL_PAGE_PARAMS = "t autoplay panel show event embed present mode practice".split(" ");
const PANELS = /why|code|sequence|inspect|log/;

/**
 * What is to be seen, as far as that can be told before the cluster is there.
 * @param {HTMLElement} host
 */
export function wanted(host) {
  const params = pageParams();
  const standalone = host.hasAttribute("from-address");
  const get = (name) => (standalone ? (params.get(name) ?? null) : host.getAttribute(name));
  const has = (name) => get(name) !== null;
  const own = has("s") || host.hasAttribute("src") || (!has("scenario") && inlineText(host).trim() !== "");
  const isBare = standalone && !has("scenario") && !has("t") && !own && get("mode") !== "sandbox";
  const waits = get("notes") === "wait";
  const plays = get("autoplay") ?? (standalone && !waits ? "1" : "0");
  const at = Number(get("t")?.replace(/ *ms$/, "").replace(/ *s$/, "e3"));
  // Who comes back finds the run that they left.
  const [entry] = performance.getEntriesByType("navigation");
  const comesBack = standalone && entry && /** @type {PerformanceNavigationTiming} */ (entry).type !== "navigate";
  const slug = get("scenario") ?? "leader-dies";
  const tells = waits || isBare;
  return {
    // The bare address does without: there, the wasm is worth more.
    slug: own || has("mode") || has("seed") || comesBack || isBare ? undefined : slug,
    isFirstScreen: standalone && tells && !own && slug === "leader-dies" && !FULL_PAGE_PARAMS.some(has),
    count: Number(/^monitors +(\d+)/m.exec(own ? inlineText(host) : "")?.[1] ?? 5),
    // Only the wasm parses other units than s and ms, so their preview starts at the default time.
    at: Number.isNaN(at) ? undefined : at,
    plays: !OFF.test(plays) && !has("speed"),
    skipsStartup: standalone && !has("t") && OFF.test(get("embed") ?? "0") && !OFF.test(get("autoplay") ?? "1"),
    tells,
    hasBar: !has("embed") && !has("present") && (standalone || !has("show")),
    show: get("show"),
    theme: get("theme"),
  };
}

/**
 * So many monitors in a ring, and the probes between them.
 * @param {number} count
 */
function ringOf(count) {
  const turn = (2 * Math.PI) / count;
  const place = (_, nth) => ({
    x: Math.round(380 + 135 * Math.sin(nth * turn)),
    y: Math.round(228 - 135 * Math.cos(nth * turn)),
  });
  const places = Array.from({ length: count }, place);
  const r = Math.min(31, 340 / count);
  const probe = (from, to) => `<circle r="5" fill="var(--bg)" stroke="var(--probing)" stroke-width="2">
    <animateMotion path="M${from.x} ${from.y}L${to.x} ${to.y}" dur="2s" repeatCount="indefinite"/></circle>`;
  const probes = count > 9 ? [] : places.flatMap((from) => places.map((to) => (from === to ? "" : probe(from, to))));
  const disc = ({ x, y }, rank) => `<circle data-disc cx="${x}" cy="${y}" r="${r}" fill="var(--probing-soft)"
    stroke="var(--probing)" stroke-width="3.5" stroke-dasharray=".1 6.2" stroke-linecap="round"/>
    <text x="${x}" y="${y + r / 4}" font-size="${r * 0.74}" font-weight="700" text-anchor="middle"
    fill="var(--probing-ink)">${rank}</text>`;
  return `<svg viewBox="0 0 760 456">${probes.join("")}${places.map(disc).join("")}</svg>`;
}

/** @param {string[]} labels */
function barOf(labels) {
  const modes = MODES.map((mode, index) => `<li data-mode="${mode}"><button>${labels[index]}</button></li>`);
  const brand = '<span class="brand"><span class="button"><i class="logo"></i><span>monscope</span></span></span>';
  return `<div class="bar">${brand}<ul class="modes">${modes.join("")}</ul></div>`;
}

/** The milliseconds of a film, and those of the run that it shows then. */
export const clockOf = (film) => film.dataset.clock.split(",").map((pair) => pair.split(" ").map(Number));

/** Values of a table at the place where its other column has this value. */
export function between(table, from, to, value) {
  const after = table.findIndex((row) => row[from] > value);
  if (after < 1) return (after ? table.at(-1) : table[0])[to];
  const [one, next] = [table[after - 1], table[after]];
  return one[to] + ((next[to] - one[to]) * (value - one[from])) / (next[from] - one[from]);
}

/** The middle of a ring of discs, and how far they are from it. */
function circleOf(discs) {
  const places = [...discs].map((disc) => disc.getBoundingClientRect());
  const middle = (low, high) => places.reduce((sum, place) => sum + (place[low] + place[high]) / 2, 0) / places.length;
  const [x, y] = [middle("left", "right"), middle("top", "bottom")];
  const [{ left, right, top, bottom }] = places;
  return { x, y, r: Math.hypot((left + right) / 2 - x, (top + bottom) / 2 - y) };
}

export class Poster {
  #host;
  #wishes;
  #svg = "";
  /** @type {typeof import("./first-screen.js") | undefined} */
  #firstScreen;
  #view;
  #film;
  /** The milliseconds of the film, and those of the run that it shows then. */
  #clock = [];
  #until = Infinity;
  /** Lets the film play while it is in sight. */
  #sight = new IntersectionObserver((list) => this.#rest(!list.at(-1).isIntersecting));
  #timer;
  /** Selects the control that was clicked before it existed. @type {string | undefined} */
  #clicked;

  /** @param {HTMLElement} host */
  constructor(host) {
    this.#host = host;
    this.#wishes = wanted(host);
  }

  /** Fetches the film, if there is one, and the author has no picture of their own. */
  async fetch() {
    // Previews are not packed, because there is no download to wait for.
    if (this.#host.hasAttribute("poster") || window.monscopeOffline) return;
    const { slug, isFirstScreen } = this.#wishes;
    if (isFirstScreen) {
      this.#firstScreen = await import("./first-screen.js").catch(() => undefined);
      return;
    }
    if (!slug || !/^[\w-]+$/.test(slug)) return;
    // Written like this, tools that pack pages find the films.
    const response = await fetch(new URL(`./films/${slug}.svg`, import.meta.url)).catch(() => undefined);
    if (response?.ok) this.#svg = await response.text();
  }

  /**
   * Shows it, once the element has its style. Films speak English: elsewhere they do without words.
   * @param {string} language
   */
  show(language) {
    const { at, count, plays, skipsStartup, tells, hasBar, show, theme } = this.#wishes;
    const svg = this.#svg;
    const view = document.createElement("div");
    view.className = "page until";
    
    const hasPanels = show === null || PANELS.test(show);
    const isOnlyTimeline = !hasPanels && !tells && show.includes("timeline") && !show.includes("stage");
    const bar = hasBar ? barOf(LABELS[language].modes) : "";
    view.innerHTML = `<section class="monscope">${bar}${OUTLINE}</section>`;
    const { dataset } = /** @type {HTMLElement} */ (view.firstElementChild);
    dataset.layout = hasPanels ? "both" : "stage";
    if (bar) dataset.bar = "";
    if (theme) dataset.theme = theme;
    dataset.column = tells ? "story" : "sandbox";
    if (show !== null && !show.includes("timeline")) {
      dataset.time = "row";
      view.querySelector(".time").classList.remove("by-phase");
      view.querySelector(".phase-bar").remove();
    }
    view.onclick = (event) => this.#queueClick(event, LABELS[language].loading);
    if (!hasPanels) view.querySelector("aside").remove();
    if (!hasPanels) view.querySelector(".tools").remove();
    if (!tells) view.querySelector(".story").remove();
    const ring = view.querySelector(".ring");
    const own = this.#host.getAttribute("poster");
    if (own !== null) {
      ring.append(Object.assign(new Image(), { src: own, alt: "" }));
      if (isOnlyTimeline) view.querySelector(".time").remove();
    } else if (isOnlyTimeline) {
      dataset.layout = "panels";
      ring.parentElement.remove();
    } else {
      ring.innerHTML = svg || ringOf(Math.min(count, 31));
    }
    this.#host.shadowRoot.append(view);
    this.#view = view;
    this.#firstScreen?.showFirstScreen(view);
    const film = ring.querySelector("svg");
    if (!film) return;
    this.#film = film;
    for (const text of language !== "en" ? film.querySelectorAll("text") : []) {
      if (/[a-z]{2}/.test(text.textContent.replace(/mon\.\S+/, ""))) text.remove();
    }
    film.pauseAnimations();
    if (plays && !matchMedia("(prefers-reduced-motion: reduce)").matches) this.#sight.observe(this.#host);
    if (!svg) return;

    this.#clock = clockOf(film);
    const notes = [...film.querySelectorAll("desc")];
    const leadIn = skipsStartup ? film.dataset.leadIn : undefined;
    const begin = at ?? Number(leadIn ?? (tells && notes.length ? notes[0].dataset.at : 0));
    film.setCurrentTime(between(this.#clock, 1, 0, begin) / 1000);
    const told = notes.filter((note) => Number(note.dataset.at) <= begin).at(-1);
    if (tells && told && language === "en") view.querySelector(".note").textContent = told.textContent;
    const next = tells && notes.find((note) => Number(note.dataset.at) > begin);
    // The simulator plays the lead-in itself, because only it knows where the first step is.
    if (next) this.#until = leadIn ? begin + 1 : Number(next.dataset.at);
  }

  /**
   * Remembers a click on a mode or a monitor, and shows that the page is still loading.
   * @param {MouseEvent} event
   * @param {string} message
   */
  #queueClick({ target, clientX: x, clientY: y }, message) {
    const mode = /** @type {Element} */ (target).closest("[data-mode]")?.getAttribute("data-mode");
    const monitor = [...this.#view.querySelectorAll("[data-disc]")].findIndex((disc) => {
      const { left, right, top, bottom } = disc.getBoundingClientRect();
      return x >= left && x <= right && y >= top && y <= bottom;
    });
    if (mode) this.#clicked = `[data-mode=${mode}] > *`;
    else if (monitor >= 0) this.#clicked = `[data-mon="${monitor}"] [role=button]`;
    this.#view.querySelector(".loading").textContent = message;
    this.#view.toggleAttribute("data-loading", true);
  }

  /** Pauses the film, or lets it go on: at most to the next note. */
  #rest(rests) {
    clearTimeout(this.#timer);
    const film = this.#film;
    const left = this.#until < Infinity ? between(this.#clock, 1, 0, this.#until) - film.getCurrentTime() * 1000 : 1e9;
    if (rests || left <= 0) return film.pauseAnimations();
    // No event reports that a hidden slide has appeared.
    if (this.#host.checkVisibility?.({ checkOpacity: true, checkVisibilityCSS: true }) === false) {
      this.#timer = setTimeout(() => this.#rest(false), 250);
      return;
    }
    film.unpauseAnimations();
    if (this.#until < Infinity) this.#timer = setTimeout(() => film.pauseAnimations(), left);
  }

  /** Stops the film. Gives the instant of the run that it has come to, in milliseconds; undefined where none plays. */
  stop() {
    this.#sight.disconnect();
    clearTimeout(this.#timer);
    this.#view.setAttribute("inert", "");
    this.#view.setAttribute("aria-hidden", "true");
    this.#film?.pauseAnimations();
    if (!this.#clock.length || !this.#wishes.plays) return undefined;
    // Just before a note, where the run itself is to stop.
    return Math.floor(Math.min(between(this.#clock, 0, 1, this.#film.getCurrentTime() * 1000), this.#until - 1));
  }

  /**
   * Waits until somebody wants more than the picture: a click or a key on the button that it shows.
   * @param {string} language
   */
  async touched(language) {
    const textContent = LABELS[language].start;
    const button = Object.assign(document.createElement("button"), { className: "solid load", textContent });
    this.#host.shadowRoot.append(button);
    await new Promise((resolve) => this.#host.addEventListener("click", resolve, { once: true }));
    button.remove();
  }

  /** Leaves its place to the cluster, which is there by now: the film's ring goes to where the cluster's is. */
  leave() {
    const view = this.#view;
    if (!view) return;
    const control = this.#clicked && this.#host.shadowRoot.querySelector(`.root ${this.#clicked}`);
    control?.dispatchEvent(new MouseEvent("click", { bubbles: true, cancelable: true, composed: true }));
    const live = this.#host.shadowRoot.querySelectorAll(".mon .halo-ring");
    const discs = this.#film?.querySelectorAll("[data-disc]") ?? [];
    const motion = { duration: 250, easing: "ease-out", fill: /** @type {const} */ ("forwards") };
    if (live.length > 1 && discs.length > 1) {
      const [from, to] = [circleOf(discs), circleOf(live)];
      const box = this.#film.getBoundingClientRect();
      const scale = to.r / from.r;
      const [x, y] = [to.x - box.x - (from.x - box.x) * scale, to.y - box.y - (from.y - box.y) * scale];
      this.#film.style.transformOrigin = "0 0";
      this.#film.animate({ transform: `translate(${x}px, ${y}px) scale(${scale})` }, motion);
    }
    view.animate({ opacity: 0 }, motion).finished.then(() => view.remove());
  }
}
