// Somebody in front of a page. All that `pages/uses.mjs` needs to know of the page's own words and markup is here:
// when they change and a person could still do the same, change this file.
import { isPlaying, settled } from "./reading.mjs";

const WORDS = {
  goOn: /^(continue|next|go on|继续)/i,
  start: /^(start|play|load)/i,
  allLessons: /all lessons|全部课程/i,
  score: /correct on the first try|首次答对/,
  nobody: /^(nobody|no one|none)/i,
};

const comes = (waiting) =>
  waiting.then(
    () => true,
    () => false,
  );

export class Reader {
  /** The addresses that the page has fetched. */
  fetched = [];

  constructor(page) {
    this.page = page;
    this.element = page.locator("mon-scope").first();
  }

  static async of(page) {
    const reader = new Reader(page);
    page.on("request", (request) => reader.fetched.push(request.url()));
    await page.addInitScript(() => {
      window.heard = { answer: [], victory: [] };
      for (const [name, all] of Object.entries(window.heard))
        addEventListener(`monscope-${name}`, (event) => all.push(/** @type {CustomEvent} */ (event).detail));
    });
    return reader;
  }

  async ready() {
    await settled(this.page);
    return this;
  }

  // -- by what the manual promises

  /** The run at this instant. */
  run = () =>
    this.element.evaluate(({ cluster }) => {
      const { at_ms, leader_mon, monitors } = cluster.snapshot();
      const { title, ask = [], script = [] } = cluster.scenario();
      const leader = monitors.find(({ mon }) => mon === leader_mon)?.name ?? null;
      const down = monitors.filter(({ state }) => state === "down").map(({ name }) => name);
      const actions = [...new Set(script.map((one) => one.do))];
      return { title, at_ms, leader, down, monitors: monitors.length, asks: ask.length > 0, actions };
    });

  call = (name, value) =>
    this.element.evaluate(({ cluster }, [what, given]) => void cluster[what](given), [name, value]);

  reaches = (at) =>
    comes(this.page.waitForFunction((ms) => document.querySelector("mon-scope").cluster?.snapshot().at_ms >= ms, at));

  opens = (title) =>
    comes(
      this.page.waitForFunction((it) => document.querySelector("mon-scope")?.cluster?.scenario().title === it, title),
    );

  standsStill = async () => !(await isPlaying(this.element));

  /** The `detail` of the events `monscope-NAME`, once there are so many. */
  async heard(name, count = 1) {
    await comes(this.page.waitForFunction(([what, n]) => window.heard[what].length >= n, [name, count]));
    return this.page.evaluate((what) => window.heard[what], name);
  }

  part = (name) => this.element.locator(`[part~=${name}]`).first();

  // -- by the words of the scenario's author

  #text = (text) => this.page.getByText(text).filter({ visible: true }).first();
  sees = (text) => comes(this.#text(text).waitFor());
  seesNow = (text) => this.#text(text).isVisible();

  /** Presses the button, link or choice of that name. */
  press(name) {
    const [one, ...others] = ["button", "link", "radio"].map((role) => this.page.getByRole(role, { name }));
    return others
      .reduce((all, more) => all.or(more), one)
      .filter({ visible: true })
      .first()
      .click();
  }

  // -- by the page's own words and markup

  goOn = () => this.press(WORDS.goOn);
  start = () => this.press(WORDS.start);
  answerNobody = () => this.press(WORDS.nobody);
  answerMonitor = (name) => this.press(new RegExp(`^mon\\.${name}$`));
  /** Seconds from the question on. */
  answerTime = (from, to) => this.press(new RegExp(`\\b${from}\\D+${to}\\b`));
  /** Begins one of the things to try. */
  tryOut = (task) => this.page.getByRole("listitem").filter({ hasText: task }).getByRole("button").first().click();
  pressInRing = (name) =>
    this.part("stage")
      .getByRole("button", { name: new RegExp(`^mon\\.${name}\\b`) })
      .click();

  /** The language of the controls. */
  async language() {
    const controls = (await this.element.ariaSnapshot()).split("\n").filter((line) => /- '?(button|tab) /.test(line));
    if (controls.length === 0) return "no controls";
    return controls.filter((line) => /\p{Script=Han}/u.test(line)).length > controls.length / 2 ? "zh" : "en";
  }

  /** The ring, without bar, tools and panels. */
  async presents() {
    const [stage, ...others] = await Promise.all(
      ["stage", "bar", "tools", "tabs"].map((name) => this.part(name).isVisible()),
    );
    return stage && !others.includes(true);
  }

  /** What the list of lessons says of the open one: how many first guesses were right, and how many were made. */
  async score() {
    await this.#text(WORDS.allLessons).click();
    const { title } = await this.run();
    const score = this.page.getByRole("listitem").filter({ hasText: title }).getByText(WORDS.score).first();
    const [right, of] = ((await score.innerText()).match(/\d+/g) ?? []).map(Number).sort((a, b) => a - b);
    return { right, of };
  }
}
