// The page as a person meets it: by roles and names. Tests say what to do; how to find it stands here.
import assert from "node:assert/strict";
import { PATH } from "./content.mjs";
import { TIMEOUT_MS, accelerateDate, countFetches, frames, freezeDate, settle, stableImage, until } from "./wait.mjs";

/** @typedef {"fixed-date" | "manual" | "deferred" | "real"} Clock */

/** One frame of the manual clock: the longest frame that the player does not truncate. */
export const FRAME_MS = 100;
/** How far `until` advances the manual clock before it fails. */
const MAX_MANUAL_WAIT_MS = 60_000;

/** A sum of what a canvas shows; 0: nothing. A copy is read: the canvas may belong to another thread. */
function checksum(canvas) {
  const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext("2d");
  copy.drawImage(canvas, 0, 0);
  const { data } = copy.getImageData(0, 0, canvas.width, canvas.height);
  let sum = 0;
  for (let i = 0; i < data.length; i += 4) sum = (sum * 31 + data[i] + data[i + 1] * 3 + data[i + 3] * 7) | 0;
  return sum;
}

/** Playwright's frame ids overflow the i32 that the wasm stores them in, so it could not cancel a frame. */
function useSmallFrameIds() {
  const { requestAnimationFrame: request, cancelAnimationFrame: cancel } = window;
  const ids = [];
  window.requestAnimationFrame = (callback) => ids.push(request(callback));
  window.cancelAnimationFrame = (id) => cancel(ids[id - 1]);
}

/** Playwright's clock has no navigation entry, which the page reads to recognize a reload. */
function keepNavigationEntries() {
  const entries = performance.getEntriesByType.bind(performance);
  // This runs before the clock replaces `performance`.
  document.addEventListener("readystatechange", () => (performance.getEntriesByType = entries), { once: true });
}

export class MonscopePage {
  /** What went wrong without anybody asking: errors on the console, policy violations, requests to other hosts. */
  complaints = [];
  #hasManualClock = false;

  constructor(page, origin) {
    this.page = page;
    this.origin = origin;
    this.region = page.getByRole("region", { name: "Monitor cluster" });
  }

  /**
   * Creates a page in a new context. The options are Playwright's, plus `clock`:
   * - `"fixed-date"`: runs play in real time, and rendering is synchronous (see `freezeDate`).
   * - `"manual"`: the page's timers and frames run only in `advance`, `frames`, `until` and the `expect…` methods. Use
   *   it to act on a playing run or to see a transient state. Wait for downloads and workers with `locator.waitFor()`.
   * - `"deferred"`: runs play in real time, and rendering is as late as it can be (see `accelerateDate`).
   * - `"real"`: no clock is replaced.
   * @param {import("playwright-core").Browser} browser
   * @param {string} origin
   * @param {import("playwright-core").BrowserContextOptions & { clock?: Clock }} [options]
   */
  static async create(browser, origin, { clock = "fixed-date", ...options } = {}) {
    const context = await browser.newContext({ viewport: { width: 1280, height: 860 }, ...options });
    context.setDefaultTimeout(TIMEOUT_MS);
    await context.addInitScript(countFetches);
    if (clock === "fixed-date") await context.addInitScript(freezeDate);
    if (clock === "deferred") await context.addInitScript(accelerateDate);
    if (clock === "manual") {
      await context.addInitScript(keepNavigationEntries);
      await context.clock.pauseAt(0);
      await context.addInitScript(useSmallFrameIds);
    }
    const opened = new MonscopePage(await context.newPage(), origin);
    opened.#hasManualClock = clock === "manual";
    await opened.#listen();
    return opened;
  }

  async #listen() {
    const complain = (text) => this.complaints.push(text);
    this.page.on("pageerror", (error) => complain(`uncaught: ${error.message}`));
    this.page.on("console", (message) => {
      if (message.type() === "error") complain(`console: ${message.text()}`);
    });
    this.page.on("request", (request) => {
      const { origin, protocol } = new URL(request.url());
      if (origin !== this.origin && protocol !== "data:" && protocol !== "blob:") complain(`asks ${request.url()}`);
    });
    await this.page.exposeFunction("reportViolation", (text) => complain(`policy: ${text}`));
    await this.page.addInitScript(() => {
      document.addEventListener("securitypolicyviolation", (event) => {
        const { violatedDirective, blockedURI, sourceFile, lineNumber } = event;
        window.reportViolation(`${violatedDirective} ${blockedURI} ${sourceFile}:${lineNumber}`);
      });
    });
  }

  /** Opens the standalone page and waits until it is up. `search` is the part of the address after its path. */
  async open(search = "") {
    await this.page.goto(`${this.origin}/docs/monscope/${search}`);
    return this.ready();
  }

  /** Waits until the first cluster has loaded its texts and replaced its preview. */
  async ready() {
    await this.page.waitForFunction(() => document.querySelector("mon-scope, mon-figure")?.["cluster"]);
    // The preview starts to fade after two frames.
    if (this.#hasManualClock) await this.frames(2);
    await this.page.waitForFunction(() => {
      const preview = document.querySelector("mon-scope")?.shadowRoot?.querySelector(".until");
      for (const fade of preview?.getAnimations() ?? []) fade.finish();
      return !preview && !window.pendingFetches;
    });
    return this;
  }

  /** Opens a page of fixtures/. */
  async openFixture(name) {
    await this.page.goto(`${this.origin}/fixtures/${name}`);
    return this;
  }

  /** Reports failed requests as complaints, and returns the growing list of loaded URLs. */
  watchRequests() {
    const loaded = [];
    const context = this.page.context();
    context.on("requestfailed", (request) => this.complaints.push(`${request.failure().errorText}: ${request.url()}`));
    context.on("response", (response) => {
      if (response.status() >= 400) this.complaints.push(`${response.status()}: ${response.url()}`);
      else loaded.push(response.url());
    });
    return loaded;
  }

  assertNoComplaints() {
    assert.deepEqual(this.complaints, []);
  }

  /** Advances the manual clock, frame by frame. */
  async advance(ms, frameMs = FRAME_MS) {
    assert.ok(this.#hasManualClock, 'advance() needs the option clock: "manual"');
    for (let elapsed = 0; elapsed < ms; elapsed += frameMs) await this.page.clock.fastForward(frameMs);
  }

  /** Lets the manual clock follow real time from now on. */
  async resumeClock() {
    await this.page.clock.resume();
    this.#hasManualClock = false;
  }

  /** Runs some frames, to show that something does not happen. To wait for something, use `until`. */
  async frames(count = 10) {
    await frames(this.page, count);
    if (this.#hasManualClock) await this.advance(count * FRAME_MS);
  }

  /** Waits until a change of size, theme or focus is fully rendered. */
  settle() {
    return settle(this.page);
  }

  /** Waits for a condition. A manual clock advances to the first frame in which it holds. */
  async until(condition, description, frameMs = FRAME_MS) {
    if (!this.#hasManualClock) return void (await until(condition, description));
    for (let elapsed = 0; !(await condition()); elapsed += frameMs) {
      assert.ok(elapsed < MAX_MANUAL_WAIT_MS, `not within ${elapsed} ms of the manual clock: ${description}`);
      await this.advance(frameMs, frameMs);
    }
  }

  /** Like `locator.waitFor()`, but advances a manual clock. */
  expectVisible(locator) {
    return this.#hasManualClock ? this.until(() => locator.isVisible(), `${locator} is visible`) : locator.waitFor();
  }

  /** Where the run is, in milliseconds: the clock on the page is written a few times a second only. */
  now() {
    return this.page.evaluate(() => document.querySelector("mon-scope").cluster.snapshot().at_ms);
  }

  /** Moves the run to a time in milliseconds. */
  seek(ms) {
    return this.page.evaluate((at) => void document.querySelector("mon-scope").cluster.seek(at), ms);
  }

  /** By how many pixels the page could be scrolled sideways. */
  overhang() {
    return this.page.evaluate(() => {
      const root = document.scrollingElement;
      return root.scrollWidth - root.clientWidth;
    });
  }

  /** What a canvas shows once it rests, as a number; 0: nothing. */
  painted(canvas) {
    return stableImage(this.page, () => canvas.evaluate(checksum));
  }

  // -- what is on the page

  /** The headline: who leads, or that nobody does. */
  get verdict() {
    return this.region.getByRole("heading", { level: 1 });
  }

  /** What is said below the headline. */
  get verdictLines() {
    return this.region.getByRole("paragraph");
  }

  /** The slider over a story's step dots. Its value is the step's number. */
  get steps() {
    return this.region.getByRole("slider", { name: "Story step" });
  }

  /** A monitor on the stage; its name tells rank, state and epoch. */
  monitor(name) {
    return this.region.getByRole("group", { name: "The cluster" }).getByRole("button", { name: `mon.${name},` });
  }

  /** A link of the stage, between two monitors in the order of their ranks. */
  link(mon, peer) {
    return this.region.getByRole("button", { name: new RegExp(`^Link ${mon} – ${peer}`) });
  }

  button(name) {
    return this.region.getByRole("button", { name, exact: true });
  }

  /** A panel beside the stage or under it, brought forward. */
  async panel(name) {
    // By key: the page may still be coming to its rest, and a click would fall beside it.
    await this.region.getByRole("tab", { name }).press("Enter");
    return this.region.getByRole("tabpanel", { name });
  }

  /** The Why panel, showing the details of the latest event. */
  async eventDetails() {
    const why = await this.panel("Why");
    if (!(await this.button("Back to the steps").count())) await this.button("Explain the latest event").click();
    return why;
  }

  /** A link of the top bar: Learn, Sandbox or Troubleshoot. */
  mode(name) {
    return this.region.getByRole("link", { name, exact: true });
  }

  /** The list of lessons and stories, opened, with all stories unfolded. */
  async gallery() {
    await this.mode("Learn").click();
    return this.unfoldStories();
  }

  /** Waits for the list of lessons and stories, and unfolds the stories of each lesson. */
  async unfoldStories() {
    const gallery = this.region.getByRole("region", { name: /^(Learn|学习)$/ });
    await gallery.locator("[href*=practice], button:has-text('Be a monitor')").first().waitFor();
    await gallery.locator("summary").evaluateAll((summaries) => {
      for (const summary of summaries) summary.parentElement.setAttribute("open", "");
    });
    return gallery;
  }

  /** Makes later pages of this context start with the first `count` items of the path finished. */
  async finishPath(count) {
    const records = Object.fromEntries(PATH.slice(0, count).map((id) => [`finished:${id}`, {}]));
    await this.page.addInitScript((json) => (localStorage["monscope-progress-v2"] ??= json), JSON.stringify(records));
  }

  /** Chooses an item of the Share menu. */
  async share(name) {
    await this.button("Share").click();
    await this.region.getByRole("menuitem", { name, exact: true }).click();
  }

  /** Chooses a format in the Export dialog. */
  async export(name) {
    await this.share("Export");
    await this.region.getByRole("dialog", { name: "Export" }).getByRole("button", { name }).click();
  }

  /** Presses a button of the top bar, which a narrow page keeps in its More menu. */
  async pressInBar(name) {
    if (await this.button(name).isVisible()) return this.button(name).click();
    await this.button("More").click();
    return this.region.getByRole("menuitem", { name }).click();
  }

  /** A tool. The less common ones are unfolded first. */
  async tool(name) {
    const tools = this.region.getByRole("toolbar", { name: "Tools" });
    const more = tools.getByRole("button", { name: "More tools", expanded: false });
    if (/^(Pause|Resume|Quorum enter|Heal all)$/.test(name) && (await more.count())) await more.press("Enter");
    return tools.getByRole("button", { name });
  }

  /** Waits until the headline says this. */
  async expectVerdict(text) {
    await this.expectVisible(this.verdict.filter({ hasText: text }));
  }

  /** Waits until a monitor's name says this about it. */
  async expectMonitor(name, what) {
    const says = new RegExp(`^mon\\.${name}, .*${what}`);
    await this.expectVisible(this.region.getByRole("button", { name: says }));
  }

  // -- what a person does

  /** Opens the menu with the controls that step by event, and set the speed and the timeline's scale. */
  async openTimeControls() {
    const toggle = this.button("Time controls");
    if ((await toggle.getAttribute("aria-expanded")) === "false") await toggle.press("Enter");
    await this.region.getByRole("slider", { name: "Speed" }).waitFor();
  }

  /** Opens the form for breakpoints and the loop. */
  async openBreakpoints() {
    await this.openTimeControls();
    await this.button(/^Stop when/).click();
    await this.button("Time controls").press("Enter");
  }

  /** What takes minutes of virtual time passes in a moment: highest speed, never slowed down. */
  async hurry() {
    await this.openTimeControls();
    const realTime = this.button("Real time");
    if (await realTime.count()) {
      if ((await realTime.getAttribute("aria-pressed")) === "false") await realTime.click();
      await this.region.getByRole("checkbox", { name: "slow down for messages" }).uncheck();
    }
    await this.region.getByRole("slider", { name: "Speed" }).press("End");
    await this.button("Time controls").click();
  }

  /** Drops a file of that text on the page. */
  async drop(text, name = "dropped.json") {
    const data = await this.page.evaluateHandle(
      ([content, fileName]) => {
        const transfer = new DataTransfer();
        transfer.items.add(new File([content], fileName));
        return transfer;
      },
      [text, name],
    );
    for (const type of ["dragover", "drop"]) await this.region.dispatchEvent(type, { dataTransfer: data });
  }

  close() {
    return this.page.context().close();
  }
}
