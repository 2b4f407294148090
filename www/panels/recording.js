// A run that real monitors logged, over the page: findings, and the run itself on a stage and by time. All that is
// shown comes from the wasm that read the logs.
import { ask, open } from "./files.js";
import { button, findingsOf, legend, listOf } from "./findings.js";
import { dress, make } from "./words.js";

const SHEET = new URL("recording.sheet.txt", import.meta.url);
const SVG = "http://www.w3.org/2000/svg";

/** @typedef {import("./findings.js").Overview & { end_ms: number, sample: [string, number] }} Overview */
/** @typedef {{ document?: string, says: string[], recorded?: string }} Opened */
/** @typedef {import("./files.js").Progress} Progress */

/** How fast the playhead moves along the strip, in pixels a second. */
const PACE = 90;
/** So long after the first finding one sees at first what came of it, in milliseconds. */
const AFTER = 1000;
const MEGABYTE = 1 << 20;

const ICONS = {
  previous: "M7 6v12M18 6l-8 6 8 6z",
  play: "M8 5l11 7-11 7z",
  pause: "M8 5v14M16 5v14",
  next: "M17 6v12M6 6l8 6-8 6z",
};

/** @param {keyof typeof ICONS} name */
function icon(name) {
  const svg = document.createElementNS(SVG, "svg");
  svg.setAttribute("viewBox", "0 0 24 24");
  svg.innerHTML = `<path d="${ICONS[name]}"/>`;
  return svg;
}

/**
 * The value between two places of a table that one column orders.
 * @param {[number, number][]} table
 * @param {0 | 1} by
 * @param {number} value
 */
function between(table, by, value) {
  const to = /** @type {0 | 1} */ (1 - by);
  let [low, high] = [0, table.length - 1];
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (table[middle][by] > value) high = middle;
    else low = middle;
  }
  const [one, next] = [table[low], table[high]];
  const part = next[by] === one[by] ? 0 : (value - one[by]) / (next[by] - one[by]);
  return one[to] + (next[to] - one[to]) * Math.min(1, Math.max(0, part));
}

/**
 * Tells how far the reading is, where it takes a while.
 * @param {Element} place
 * @param {Progress} progress
 * @param {() => void} stop
 */
export async function tell(place, { name, done, all, words: [reading, end] }, stop) {
  let bar = /** @type {HTMLElement} */ (place.querySelector(":scope > .reading"));
  if (!bar) {
    bar = make("div", { className: "reading" }, make("progress"), make("span"), button(end, "line", stop));
    bar.setAttribute("role", "status");
    place.append(bar);
    dress(bar, SHEET);
  }
  const [progress, says] = bar.children;
  Object.assign(progress, { max: all, value: done });
  const size = (/** @type {number} */ bytes) => Math.round(bytes / MEGABYTE).toLocaleString();
  const values = { name, done: size(done), all: size(all) };
  says.textContent = reading.replace(/\{(\w+)\}/g, (_, value) => values[value]);
}

/**
 * Shows what the logs tell that were read last, over a page. Gives the scenario with the same rhythm, if that is wanted
 * in the end.
 * @param {HTMLElement} page
 * @param {Blob[]} files
 * @param {Opened} opened
 * @returns {Promise<Opened>}
 */
export async function show(page, files, opened) {
  const view = new Recording(page, files, JSON.parse(opened.recorded));
  page.after(view.element);
  page.hidden = true;
  const more = await view.run();
  view.element.remove();
  if (more instanceof Object) return show(page, more.files, more.opened);
  page.hidden = false;
  /** @type {HTMLElement} */ (page.querySelector(".monscope")).focus({ preventScroll: true });
  return more ? opened : { says: [] };
}

/** What a part of the stage was drawn as. @type {WeakMap<Element, string>} */
const drawnAs = new WeakMap();

class Recording {
  /** @type {HTMLElement} */
  element;
  /** @type {(end: boolean | { files: Blob[], opened: Opened }) => void} */
  #end;
  #files;
  #overview;
  #words;
  #lang;
  #at = 0;
  #plays = false;
  /** What the logs say of one monitor only: its place on the stage. @type {number | undefined} */
  #mon;
  /** The part of the strip in sight. */
  #window = { zoom: /** @type {number | null} */ (null), pinned: [0, 0], squeezed: true };
  /** Places of the strip and their milliseconds. @type {[number, number][]} */
  #clock = [[0, 0]];
  #text = 1;
  /** What is to be drawn anew, and whether that is going on. */
  #wanted = new Set();
  #draws = false;
  /** @type {Record<string, HTMLElement>} */
  #parts = {};

  /** @param {HTMLElement} page @param {Blob[]} files @param {Overview} overview */
  constructor(page, files, overview) {
    [this.#files, this.#overview, this.#words] = [files, overview, overview.words];
    const { words } = overview;
    const part = (/** @type {string} */ name, /** @type {"div" | "h2" | "p" | "i" | "output"} */ tag = "div") =>
      (this.#parts[name] = make(tag, { className: name }));
    part("found").append(...findingsOf(overview, (at) => this.#playFrom(at)));
    part("told").hidden = true;
    const [headline, line, clock] = [part("headline", "h2"), part("line", "p"), part("time-of-day", "output")];
    this.#parts.ring = /** @type {any} */ (document.createElementNS(SVG, "svg"));
    const stage = make("div", { className: "seen" }, headline, line, part("room"));
    this.#parts.room.append(this.#parts.ring);
    this.#parts.play = this.#tool("play", words.play, () => this.#play(!this.#plays));
    const strip = part("by-time");
    strip.append(document.createElementNS(SVG, "svg"), part("playhead", "i"));
    for (const [name, value] of Object.entries({ role: "slider", "aria-label": words.time, "aria-valuemin": 0 })) {
      strip.setAttribute(name, String(value));
    }
    strip.setAttribute("aria-valuemax", String(overview.end_ms));
    strip.tabIndex = 0;
    const squeezed = make("input", { type: "checkbox", checked: true });
    squeezed.onchange = () => {
      Object.assign(this.#window, { squeezed: squeezed.checked, zoom: null });
      this.#draw("strip");
    };
    const fit = button(words.fit, "line", () => {
      this.#window.zoom = null;
      this.#draw("strip");
    });
    const row = make(
      "div",
      { className: "time-tools" },
      this.#tool("previous", words.previous, () => this.#step(false)),
      this.#parts.play,
      this.#tool("next", words.next, () => this.#step(true)),
      clock,
      legend(words),
      make("span", { className: "grow" }),
      make("label", { className: "check" }, squeezed, words.squeezed),
      fit,
      this.#tabs(),
    );
    const section = make(
      "section",
      { className: "monscope recorded", tabIndex: -1, ariaLabel: words.title },
      this.#bar(),
      make("div", { className: "answer" }, this.#parts.found, this.#parts.told),
      stage,
      make("div", { className: "when-seen" }, row, strip),
    );
    const { dataset, lang } = /** @type {HTMLElement} */ (page.querySelector(".monscope"));
    if (dataset.theme) section.dataset.theme = dataset.theme;
    this.#lang = section.lang = lang;
    this.element = make("div", { className: "page recording" }, section);
  }

  /**
   * Until somebody has seen enough. True: they want to see it simulated; or there are more logs.
   * @returns {Promise<boolean | { files: Blob[], opened: Opened }>}
   */
  async run() {
    const section = /** @type {HTMLElement} */ (this.element.firstElementChild);
    await dress(section, SHEET);
    const context = document.createElement("canvas").getContext("2d");
    const [sample, width] = this.#overview.sample;
    context.font = `12px ${getComputedStyle(section).fontFamily}`;
    this.#text = context.measureText(sample).width / width + 0.01;
    this.#listen(section);
    section.focus({ preventScroll: true });
    const [first] = this.#overview.findings;
    this.#go(first ? first.at_ms[1] + AFTER : this.#overview.end_ms);
    const sizes = new ResizeObserver(() => this.#draw("stage", "strip"));
    sizes.observe(section);
    const end = await new Promise((resolve) => (this.#end = resolve));
    sizes.disconnect();
    this.#play(false);
    return end;
  }

  #bar() {
    const { title, add, simulate, close } = this.#words;
    const input = make("input", { type: "file", multiple: true });
    input.onchange = () => this.#add(input.files);
    return make(
      "header",
      { className: "bar" },
      make("h1", {}, title),
      make("span", { className: "grow" }),
      make("label", { className: "line button" }, add, input),
      button(simulate, "solid", () => this.#end(true)),
      button(close, "line", () => this.#end(false)),
    );
  }

  /** Reads all again, with more logs. @param {Iterable<Blob>} more */
  async #add(more) {
    const files = [...this.#files, ...more];
    const opened = await open(files, false, this.element.querySelector(".recorded"), this.#lang);
    if (opened?.recorded) this.#end({ files, opened });
  }

  /** @param {number} at */
  #playFrom(at) {
    this.#go(at);
    this.#play(true);
  }

  #tabs() {
    const { findings, log } = this.#words;
    const tabs = [findings, log].map((text, nth) => button(text, "", () => this.#open(nth === 1)));
    this.#parts.tabs = make("div", { className: "choice" }, ...tabs);
    this.#press(false);
    return this.#parts.tabs;
  }

  #press(isLog) {
    for (const [nth, tab] of [...this.#parts.tabs.children].entries()) {
      tab.classList.toggle("on", (nth === 1) === isLog);
      tab.setAttribute("aria-pressed", String((nth === 1) === isLog));
    }
  }

  /** @param {boolean} isLog */
  #open(isLog) {
    this.#parts.found.hidden = isLog;
    this.#parts.told.hidden = !isLog;
    this.#press(isLog);
    this.#draw("told");
  }

  /** @param {keyof typeof ICONS} name @param {string} title @param {() => void} onclick */
  #tool(name, title, onclick) {
    const look = name === "play" ? "solid" : "icon-only";
    return make("button", { type: "button", className: look, title, ariaLabel: title, onclick }, icon(name));
  }

  /** @param {HTMLElement} section */
  #listen(section) {
    const strip = this.#parts["by-time"];
    const timeAt = (/** @type {MouseEvent} */ { clientX }) =>
      between(this.#clock, 0, clientX - strip.getBoundingClientRect().x);
    strip.onpointerdown = (event) => {
      strip.setPointerCapture(event.pointerId);
      this.#play(false);
      this.#go(timeAt(event));
    };
    strip.onpointermove = (event) => strip.hasPointerCapture(event.pointerId) && this.#go(timeAt(event));
    strip.addEventListener(
      "wheel",
      (event) => {
        event.preventDefault();
        const { x } = strip.getBoundingClientRect();
        const isSideways = event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY);
        const by = event.deltaX || event.deltaY;
        this.#window.pinned = [timeAt(event), event.clientX - x - (isSideways ? by : 0)];
        if (!isSideways) this.#window.zoom *= 2 ** (-event.deltaY / 300);
        this.#draw("strip");
      },
      { passive: false },
    );
    section.onkeydown = (event) => {
      const { target, key } = event;
      const acts = {
        " ": () => this.#play(!this.#plays),
        ArrowLeft: () => this.#step(false),
        ArrowRight: () => this.#step(true),
        Home: () => this.#go(0),
        End: () => this.#go(this.#overview.end_ms),
        l: () => this.#open(this.#parts.told.hidden),
        Escape: () => this.#end(false),
      };
      const isOwn = /** @type {Element} */ (target).closest("button, input, summary, [role=button]");
      if (event.ctrlKey || event.metaKey || event.altKey || !acts[key] || (key === " " && isOwn)) return;
      event.preventDefault();
      acts[key]();
    };
    section.ondragover = (event) => event.preventDefault();
    section.ondrop = (event) => {
      event.preventDefault();
      this.#add(event.dataTransfer.files);
    };
  }

  /** @param {number} at */
  #go(at) {
    this.#at = Math.min(Math.max(0, at), this.#overview.end_ms);
    this.#place();
    this.#draw("stage", "told");
  }

  async #step(isLater) {
    this.#play(false);
    const at = await ask("look", this.#lang, "beside", this.#at, isLater);
    if (at !== undefined) this.#go(at);
  }

  /** @param {boolean} plays */
  #play(plays) {
    if (plays === this.#plays) return;
    this.#plays = plays;
    const { play, pause } = this.#words;
    Object.assign(this.#parts.play, { title: plays ? pause : play, ariaLabel: plays ? pause : play });
    this.#parts.play.replaceChildren(icon(plays ? "pause" : "play"));
    if (!plays) return;
    if (this.#at >= this.#overview.end_ms) this.#at = 0;
    let before = performance.now();
    const move = (/** @type {number} */ now) => {
      if (!this.#plays || !this.element.isConnected) return;
      const x = between(this.#clock, 1, this.#at) + ((now - before) * PACE) / 1000;
      before = now;
      this.#go(between(this.#clock, 0, x));
      const isEnd = x >= this.#clock.at(-1)[0];
      if (isEnd && this.#at < this.#overview.end_ms) {
        // On to what comes next.
        this.#window.pinned = [this.#at, this.#clock[0][0]];
        this.#draw("strip");
      } else if (isEnd) {
        this.#play(false);
      }
      requestAnimationFrame(move);
    };
    requestAnimationFrame(move);
  }

  /** Puts the playhead where it belongs. */
  #place() {
    const x = between(this.#clock, 1, this.#at);
    const { playhead, "by-time": strip } = this.#parts;
    playhead.hidden = this.#at < this.#clock[0][1] || this.#at > this.#clock.at(-1)[1];
    playhead.style.transform = `translateX(${x}px)`;
    strip.setAttribute("aria-valuenow", String(Math.round(this.#at)));
  }

  /** Draws parts anew, one after the other. @param {("stage" | "strip" | "told")[]} parts */
  async #draw(...parts) {
    for (const part of parts) this.#wanted.add(part);
    if (this.#draws) return;
    this.#draws = true;
    while (this.#wanted.size && this.element.isConnected) {
      const [part] = this.#wanted;
      this.#wanted.delete(part);
      if (part === "stage") await this.#drawStage();
      else if (part === "strip") await this.#drawStrip();
      else if (!this.#parts.told.hidden) await this.#drawTold();
    }
    this.#draws = false;
  }

  async #drawStage() {
    const { room, ring, headline, line, "time-of-day": clock, "by-time": strip } = this.#parts;
    const { width, height } = room.getBoundingClientRect();
    if (width < 1 || height < 1) return;
    const drawn = JSON.parse(await ask("look", this.#lang, "stage", this.#at, width, height, this.#text));
    ring.setAttribute("viewBox", `0 0 ${width} ${height}`);
    headline.textContent = drawn.headline;
    line.textContent = drawn.line;
    clock.textContent = drawn.clock;
    strip.setAttribute("aria-valuetext", `${drawn.clock}: ${drawn.headline}`);
    const group = () => document.createElementNS(SVG, "g");
    if (ring.childElementCount !== drawn.mons.length + 1) {
      const mons = drawn.mons.map(({ id }) => this.#monitor(group(), id));
      ring.replaceChildren(group(), ...mons);
    }
    const fill = (/** @type {Element} */ part, /** @type {string} */ svg) => {
      // What is the same stays, and what is pointed at with it.
      if (drawnAs.get(part) === svg) return;
      drawnAs.set(part, svg);
      part.innerHTML = svg;
    };
    const [back, ...mons] = ring.children;
    fill(back, drawn.back);
    for (const [nth, mon] of mons.entries()) {
      const [disc, words] = mon.children;
      const { id, at, name, ...svg } = drawn.mons[nth];
      // A thumb needs more than a small disc.
      fill(disc, `<circle class="reach" cx="${at[0]}" cy="${at[1]}" r="24"/>${svg.disc}`);
      fill(words, svg.words);
      disc.setAttribute("aria-label", name);
      disc.setAttribute("aria-pressed", String(this.#mon === id));
    }
  }

  /**
   * A monitor on the stage: a press shows what the logs say of it alone.
   * @param {SVGGElement} mon
   * @param {number} id
   */
  #monitor(mon, id) {
    mon.innerHTML = '<g role="button" tabindex="0"></g><g aria-hidden="true"></g>';
    const choose = () => {
      this.#mon = this.#mon === id ? undefined : id;
      this.#open(true);
      this.#draw("stage");
    };
    mon.onclick = choose;
    mon.onkeydown = (event) => {
      if (event.key !== "Enter" && event.key !== " ") return;
      event.preventDefault();
      event.stopPropagation();
      choose();
    };
    return mon;
  }

  async #drawStrip() {
    const strip = this.#parts["by-time"];
    const { width, height } = strip.getBoundingClientRect();
    if (width < 1 || height < 1) return;
    const { zoom, pinned, squeezed } = this.#window;
    const whole = { zoom: zoom && Math.round(zoom), pinned: [Math.round(pinned[0]), pinned[1]], squeezed };
    const drawn = JSON.parse(await ask("look", this.#lang, "strip", { width, height, text: this.#text, ...whole }));
    strip.firstElementChild.setAttribute("viewBox", `0 0 ${width} ${height}`);
    strip.firstElementChild.innerHTML = drawn.svg;
    [this.#clock, this.#window.zoom] = [drawn.clock, drawn.zoom];
    this.#place();
  }

  async #drawTold() {
    const [told, passed] = JSON.parse(await ask("look", this.#lang, "told", this.#at, this.#mon));
    const { told: list } = this.#parts;
    const key = JSON.stringify([told.at(0)?.at_ms, told.length, passed, this.#mon]);
    if (list.dataset.key === key) return;
    list.dataset.key = key;
    const all = button(this.#words.all, "line", () => {
      this.#mon = undefined;
      this.#draw("told", "stage");
    });
    const items = listOf(told, passed, this.#words, (at) => this.#go(at));
    list.replaceChildren(...(this.#mon === undefined ? [] : [all]), items);
    items.querySelector("[aria-current]")?.scrollIntoView({ block: "nearest" });
  }
}
