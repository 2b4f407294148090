// A run that asks before it tells: time stops at each question, and what comes then is hidden until it is answered.
// Then the run goes on to the next note, which says who was right, and why.
import { cover, hasRoom, label, monitorOf, stretchOf } from "./answers.js";
import { short } from "./language.js";
import { saveGuess } from "./guesses.js";
import { courseOf, translated } from "./lessons.js";
import { galleryText } from "./monscope-page.js";
import { languageOf, tell } from "./telling.js";
import { dress, make, prose } from "./words.js";

/** @typedef {import("./answers.js").Ask} Ask */
/** @typedef {import("./answers.js").Monitor} Monitor */
/**
 * @typedef {{
 *   ask(call: string, argument: object): any, goOn(from: number, plays: boolean): void, again(): void,
 *   stopWhen(text: string): boolean, stopped(): boolean,
 * }} Run
 */
/** @typedef {{ at: number, note: string, ask?: Ask }} Step */

const SHEET = new URL("questions.sheet.txt", import.meta.url);

/** How long before a note its instant is shown again, in milliseconds. */
const REPLAYED = 1_500;
/** So long somebody watches a run before they are shown how it ends, in milliseconds: some take minutes. */
const PATIENCE = 15_000;
/** What is pressed elsewhere on the page. */
const HEARD = ["click", "contextmenu", "pointerdown", "mousemove", "keydown"];
/** Instants are whole microseconds. */
const NEAR = 0.0005;
const NEVER = Number.MAX_VALUE;

/** A question without answers to choose from: what its only answer says is to be brought about. @param {Ask} ask */
const isFree = ({ answers }) => answers.length === 1 && answers[0].right && /[ _]/.test(answers[0].text);

/**
 * @param {{ title?: string, notes?: { at_ms: number, text: string }[], ask?: Ask[] }} scenario
 * @returns {Step[]}
 */
function stepsOf({ title = "", notes = [], ask: asks = [] }) {
  /** @type {Step[]} */
  const steps = notes.map((note) => ({ at: note.at_ms, note: note.text }));
  for (const ask of asks.filter((one) => !isFree(one))) {
    // What is said at the same instant leads to the question.
    const lead = steps.find((step) => step.at === ask.at_ms && !step.ask);
    if (lead) lead.ask = ask;
    else steps.push({ at: ask.at_ms, note: "", ask });
  }
  steps.sort((one, other) => one.at - other.at);
  if (!steps.length || (steps[0].at > 0 && !steps[0].note)) steps.unshift({ at: 0, note: title });
  return steps;
}

/** What a part of the page asks, and what was answered. */
class Questions {
  /** The answers by their place; -1: somebody wanted to be shown. @type {Map<Ask, number>} */
  answers = new Map();
  /** What somebody tries to bring about. @type {Ask | undefined} */
  tried;
  /** Which run it is: what its author tells and asks, and how many were on the stage. */
  told = "";
  loads = 0;
  playing = false;
  /** What is on display. */
  #shown = "";
  /** @type {Ask | undefined} */
  #asking;
  /** What a clicker's key does. */
  #main = () => {};
  #back = () => {};

  /**
   * @param {HTMLElement} section
   * @param {Record<string, string>} words
   */
  constructor(section, words) {
    this.section = section;
    this.root = /** @type {ShadowRoot} */ (section.getRootNode());
    this.page = section.closest(".monscope");
    this.say = (name, values = {}) => words[name].replace(/\{(\w+)\}/g, (_, value) => values[value]);
    section.parentElement.classList.add("asks");
    this.bar = section.appendChild(make("div", { className: "steps-bar" }));
    this.said = section.appendChild(make("div", { className: "said", ariaLive: "polite" }));
    this.rest = section.appendChild(make("div", { className: "choices" }));
    for (const name of HEARD) this.root.addEventListener(name, this, true);
    const watch = new MutationObserver(() => {
      if (section.isConnected) return;
      watch.disconnect();
      this.#leave();
    });
    watch.observe(this.page, { childList: true });
  }

  /** Another run is on the stage, which asks nothing: all can be seen again. */
  #leave() {
    clearTimeout(this.timer);
    for (const name of HEARD) this.root.removeEventListener(name, this, true);
    this.#show(undefined, "");
    this.page.removeAttribute("data-unasked");
  }

  /**
   * Something has changed.
   * @param {Run} run
   * @param {boolean} playing
   * @param {number} loads
   */
  follow(run, playing, loads) {
    this.run = run;
    const scenario = run.ask("scenario", {});
    const told = JSON.stringify([scenario.notes, scenario.ask]);
    if (this.told !== told || (this.loads !== loads && !this.keeps)) {
      [this.told, this.tried] = [told, undefined];
      this.answers.clear();
      this.steps = stepsOf(scenario);
      for (const step of this.steps) step.note = galleryText(step.note, languageOf(this.section));
      this.tries = scenario.ask.filter(isFree);
    }
    if (this.loads !== loads) this.keeps = false;
    [this.loads, this.playing] = [loads, playing];
    const { at_ms: now, monitors } = run.ask("snapshot", {});
    this.now = now;
    /** @type {Monitor[]} */
    this.monitors = monitors;
    if (now < this.steps[0].at) {
      this.#go(this.steps[0].at);
      return;
    }
    // Who came past a question by another way knows.
    for (const { ask, at } of this.steps) {
      if (ask && at < now - NEAR && !this.answers.has(ask)) this.answers.set(ask, -1);
    }
    const byHand = (scenario.script ?? []).some(({ by }) => by === "user");
    this.place = this.#place();
    const { ask, at } = this.steps[this.place];
    const isAsked = ask && at >= now - NEAR && !this.answers.has(ask);
    // It was answered, and somebody who came back to it plays on.
    if (playing && ask && !isAsked && Math.abs(at - now) < NEAR && this.stuck !== now) {
      this.stuck = now;
      run.goOn(this.#until(), true);
      return;
    }
    if (!playing) this.stuck = undefined;
    const isDone = this.tried && run.stopped();
    this.#show(isAsked && !byHand ? ask : undefined, [this.place, playing, byHand, isDone].join());
    if (this.tried) this.#draw("tried", () => this.#trying(isDone));
    else if (byHand) this.#draw("left", () => this.#left());
    else if (isAsked) this.#draw("ask", () => this.#question(ask));
    else this.#draw("note", () => this.#note(playing));
  }

  /** Which step the run has come to: not past a question that is open. */
  #place() {
    let place = 0;
    for (const [nth, { at, ask }] of this.steps.entries()) {
      if (at > this.now + NEAR) break;
      place = nth;
      if (ask && at >= this.now - NEAR && !this.answers.has(ask)) break;
    }
    return place;
  }

  /** The instant of the next open question. */
  #until(now = this.now) {
    const open = this.steps.find(({ at, ask }) => ask && at >= now - NEAR && !this.answers.has(ask));
    return open ? open.at : NEVER;
  }

  /** To an instant; time stands still there. @param {number} at */
  #go(at, plays = false) {
    this.run.goOn(NEVER, false);
    this.run.ask("seek", { at_ms: at });
    this.run.goOn(this.#until(at), plays);
  }

  /** Plays on to the next step. In front of a class, whoever presents says when it has been enough. */
  #watch() {
    this.run.goOn(this.#until(), true);
    const { steps, place } = this;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      const isThere = this.playing && this.steps === steps && this.place === place && place + 1 < steps.length;
      if (isThere && !this.page.hasAttribute("data-presents")) this.#go(steps[place + 1].at);
    }, PATIENCE);
  }

  /** @param {Ask | undefined} ask @param {string} key */
  #show(ask, key) {
    this.key = key;
    if (this.#asking === ask) return;
    this.#asking = ask;
    this.page.toggleAttribute("data-asks", Boolean(ask));
    cover(this.page, ask, this.say, (answer) => this.#answer(answer));
  }

  /** Fills the section anew when something else is to be seen. @param {string} kind @param {() => void} draw */
  #draw(kind, draw) {
    const key = [kind, this.key, this.answers.size, this.page.hasAttribute("data-presents"), this.loads].join();
    if (key === this.#shown) return;
    this.#shown = key;
    const hadFocus = this.section.contains(this.root.activeElement);
    this.page.toggleAttribute("data-unasked", this.#until(0) !== NEVER);
    draw();
    this.section.parentElement.scrollTop = 0;
    if (hadFocus) /** @type {HTMLElement} */ (this.rest.querySelector(".solid, .answers button"))?.focus();
  }

  // -- what is to be seen

  /** @param {string} name @param {() => void} act */
  #button(name, act, look = "line", values = {}) {
    return make("button", { type: "button", className: look, textContent: this.say(name, values), onclick: act });
  }

  /** The steps as dots; no way leads past an open question. @param {string} place */
  #bar(place) {
    const [all, until] = [this.steps.length, this.#until(0)];
    const dots = this.steps.map(({ at }, nth) => {
      const dot = make("button", {
        type: "button",
        className: nth < this.place ? "been" : "",
        ariaLabel: this.say("step", { n: nth + 1, all }),
        disabled: at > until,
        onclick: () => this.#go(at),
      });
      if (nth === this.place) dot.setAttribute("aria-current", "step");
      return make("li", {}, dot);
    });
    const words = this.say(place, { n: this.place + 1, all });
    this.bar.replaceChildren(make("ol", {}, ...dots), make("span", { className: "dim" }, words));
  }

  #backButton() {
    const before = this.steps[this.place - 1];
    this.#back = () => before && this.#go(before.at);
    const button = this.#button("back", this.#back, "line icon-only");
    return Object.assign(button, { textContent: "‹", ariaLabel: this.say("back"), disabled: !before });
  }

  /** @param {Ask} ask @param {number} nth */
  #label = (ask, nth) => label(ask.answers[nth], ask, this.monitors, this.say);

  /** @param {Ask} ask */
  #question(ask) {
    const presents = this.page.hasAttribute("data-presents");
    const { note } = this.steps[this.place];
    const isWhen = ask.answers.some(stretchOf);
    const isWho = ask.answers.some((answer) => monitorOf(answer, this.monitors) >= 0);
    const hint = isWho ? "click-mon" : isWhen && hasRoom(this.page) ? "click-time" : "click-answer";
    const answers = ask.answers.map((answer, nth) => {
      const mon = this.monitors[monitorOf(answer, this.monitors)];
      const rank = mon ? [make("small", { ariaHidden: "true" }, String(mon.rank ?? "–"))] : [];
      const look = { type: "button", className: "line", onclick: () => this.#answer(nth) };
      return make("li", {}, make("button", look, ...rank, make("b", {}, this.#label(ask, nth))));
    });
    const reveal = this.#button(presents ? "reveal" : "just-show", () => this.#answer(-1), presents ? "solid" : "text");
    this.#main = () => this.#answer(-1);
    this.#bar("guess");
    this.said.replaceChildren(
      // The run has to have shown it.
      ...(note ? [...this.#verdicts(), make("p", { className: "lead" }, ...prose(note))] : []),
      make("h2", {}, ...prose(ask.question)),
    );
    this.rest.replaceChildren(
      make("p", { className: hint === "click-answer" ? "dim obvious" : "dim" }, this.say(presents ? "hands" : hint)),
      make("ul", { className: isWho || isWhen ? "answers short" : "answers" }, ...answers),
      ...(presents ? [] : [make("p", { className: "dim" }, this.say("costs"))]),
      make("div", { className: "go-on" }, this.#backButton(), reveal),
    );
  }

  /** @param {number} nth the answer's place; -1: somebody wants to see it */
  #answer(nth) {
    const ask = this.#asking;
    if (!ask) return;
    this.answers.set(ask, nth);
    const answer = ask.answers[nth];
    const right = Boolean(answer?.right);
    if (answer) saveGuess(ask.question, right);
    tell(/** @type {HTMLElement} */ (this.root.host), "answer", {
      at_ms: ask.at_ms,
      question: ask.question,
      answer: answer?.text ?? null,
      right,
    });
    this.#watch();
  }

  /** The questions that the run has answered since the note before. */
  #due() {
    const due = [];
    for (let nth = this.place - 1; nth >= 0; nth -= 1) {
      const { ask, note } = this.steps[nth];
      if (ask) due.unshift(ask);
      if (note) break;
    }
    return due.filter((ask) => this.answers.has(ask));
  }

  /** Who was right, and what is to be said of each belief. */
  #verdicts(due = this.#due()) {
    return due.flatMap((ask) => {
      const chosen = this.answers.get(ask);
      const rights = ask.answers.flatMap(({ right }, nth) => (right ? [this.#label(ask, nth)] : []));
      const values = { right: rights.join(", "), answer: chosen < 0 ? "" : this.#label(ask, chosen) };
      const isRight = ask.answers[chosen]?.right;
      const name = chosen < 0 || !rights.length ? "shown" : isRight ? "right" : "wrong";
      // Who has not said what they think reads all of it.
      const because = ask.answers.flatMap(({ because: text }, nth) => {
        if (!text || (chosen >= 0 && chosen !== nth)) return [];
        return [make("p", {}, ...(chosen < 0 ? [`${this.#label(ask, nth)}: `] : []), ...prose(text))];
      });
      const look = isRight ? "verdict-is right" : "verdict-is";
      return [make("div", { className: look }, make("p", {}, make("b", {}, this.say(name, values))), ...because)];
    });
  }

  /** @param {boolean} playing */
  #note(playing) {
    const { note, at, ask } = this.steps[this.place];
    const next = this.steps[this.place + 1];
    const due = this.#due();
    const isLast = !next;
    const course = courseOf(/** @type {HTMLElement} */ (this.root.host), this.say);
    const isWatched = ask && this.answers.has(ask);
    const chosen = isWatched && this.answers.get(ask) >= 0;
    const answer = chosen ? this.#label(ask, this.answers.get(ask)) : "";
    const isAnswered = this.steps.slice(this.place + 1).some((step) => step.note);
    const said = isWatched
      ? [
          make("h2", {}, ...prose(ask.question)),
          // No note comes that could say it.
          ...(isAnswered ? [make("p", {}, this.say(chosen ? "said" : "watch", { answer }))] : this.#verdicts([ask])),
        ]
      : [
          ...this.#verdicts(due),
          ...(isLast && !due.length && this.tries.length ? [make("h3", {}, this.say("leave"))] : []),
          make("p", { className: playing && this.place ? "note past" : "note" }, ...prose(note)),
        ];
    this.#bar("place");
    this.said.replaceChildren(...said);
    this.#main = () => {
      if (!next) return;
      if (playing) this.#go(next.at);
      else this.#watch();
    };
    const replay = () => this.#go(Math.max(at - REPLAYED, ...due.map((asked) => asked.at_ms)), true);
    const ways = make(
      "div",
      { className: "go-on" },
      this.#backButton(),
      ...(next ? [this.#button(playing ? "skip" : "continue", this.#main, "solid")] : []),
      ...(due.length && !isWatched && !playing ? [this.#button("show", replay)] : []),
      ...(isLast && course ? [course.next()] : []),
    );
    this.rest.replaceChildren(...(isLast ? this.#end() : []), ways, ...(course ? [course.list()] : []));
  }

  /** What there is to try once all is told. */
  #end() {
    if (!this.tries.length) return [];
    const tries = this.tries.map((ask) =>
      make("li", {}, make("span", {}, ...prose(ask.question)), this.#button("start", () => this.#try(ask))),
    );
    return [make("h3", {}, this.say("try")), make("ul", { className: "tries" }, ...tries)];
  }

  #again() {
    this.keeps = true;
    this.run.again();
  }

  /** @param {Ask} ask */
  #try(ask) {
    this.#again();
    this.tried = ask;
    this.run.stopWhen(ask.answers[0].text);
    this.#go(ask.at_ms, true);
  }

  /** @param {boolean} isDone */
  #trying(isDone) {
    const [{ text, because }] = this.tried.answers;
    if (isDone) {
      const { at_ms, question } = this.tried;
      tell(/** @type {HTMLElement} */ (this.root.host), "answer", { at_ms, question, answer: text, right: true });
    }
    const leave = () => {
      const { at } = this.steps[this.steps.length - 1];
      this.tried = undefined;
      this.#again();
      this.#go(at);
    };
    this.bar.replaceChildren();
    const hint = () => make("details", {}, make("summary", {}, this.say("hint")), make("p", {}, ...prose(because)));
    this.said.replaceChildren(
      make("h2", {}, ...prose(this.tried.question)),
      make("p", isDone ? { className: "verdict-is right" } : {}, this.say(isDone ? "done" : "free")),
    );
    this.rest.replaceChildren(
      ...(because ? [hint()] : []),
      make(
        "div",
        { className: "go-on" },
        this.#button("enough", leave, isDone ? "solid" : "line"),
        this.#button("again", () => this.#try(this.tried)),
      ),
    );
  }

  #left() {
    // Nobody is asked about a run that is no longer the author's.
    this.run.goOn(NEVER, this.playing);
    this.bar.replaceChildren();
    this.said.replaceChildren(make("p", { className: "dim" }, this.say("left")));
    this.rest.replaceChildren(this.#button("return", () => this.#again()));
  }

  // -- what is pressed elsewhere on the page

  /** @param {Event} event */
  handleEvent(event) {
    const target = /** @type {Element} */ (event.target);
    const other = event.type === "click" && target.closest("a[hreflang]:not([target])");
    if (other) {
      event.preventDefault();
      this.#translate(/** @type {HTMLAnchorElement} */ (other));
    } else if (event instanceof KeyboardEvent) {
      this.#key(event, target);
    } else if (this.#asking && target.closest(".ring")) {
      event.stopPropagation();
      if (event.type === "click") this.#pick(target);
      if (event.type === "contextmenu") event.preventDefault();
    }
  }

  /** @param {Element} target */
  #pick(target) {
    const mon = target.closest("[data-mon]")?.getAttribute("data-mon");
    const answer = this.#asking.answers.findIndex((one) => String(monitorOf(one, this.monitors)) === mon);
    if (answer >= 0) this.#answer(answer);
  }

  /** The link leads to this run: a lesson has a text for each language. @param {HTMLAnchorElement} link */
  async #translate(link) {
    const host = /** @type {HTMLElement} */ (this.root.host);
    const lesson = await translated(host, link.hreflang, this.now);
    location.assign(lesson ?? link.href);
  }

  /** @param {KeyboardEvent} event @param {Element} target */
  #key(event, target) {
    const { key } = event;
    if (event.ctrlKey || event.metaKey || event.altKey || target.closest("dialog, .menu, .lanes")) return;
    const isPage = key === "PageDown" || key === "PageUp";
    const presses = key === "Enter" || key === " ";
    if (isPage) {
      (key === "PageDown" ? this.#main : this.#back)();
    } else if (!this.#asking || /^(Tab|Arrow.*|Escape|[vV?])$/.test(key)) {
      return;
    } else if (presses && target.closest("[data-mon]")) {
      this.#pick(target);
    } else if (presses && target.closest("button, a, summary, input")) {
      return;
    }
    // What else keys do would lead past the question.
    event.stopPropagation();
    event.preventDefault();
  }
}

/** @type {WeakMap<HTMLElement, Promise<Questions | undefined>>} */
const known = new WeakMap();

/**
 * Fills a part of the page with what a run asks now, or what it answers.
 * @param {HTMLElement} section
 * @param {Run} run
 * @param {boolean} playing
 * @param {number} loads how many runs were on the stage
 */
export async function fill(section, run, playing, loads) {
  // All calls wait for the same promise, so an earlier state never overwrites a later one.
  if (!known.has(section)) known.set(section, createQuestions(section));
  (await known.get(section))?.follow(run, playing, loads);
}

/** @param {HTMLElement} section */
async function createQuestions(section) {
  const [words] = await Promise.all([short(section), dress(section, SHEET)]);
  return section.isConnected ? new Questions(section, words) : undefined;
}
