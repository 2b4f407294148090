// One walk: the controls that it uses, and the checks after each step.
import assert from "node:assert/strict";
import { asksBeforeLeaving } from "../storage.mjs";
import { phrase } from "./phrases.mjs";
import { Random } from "./random.mjs";

/** Runs in the page. */
function readRun() {
  const { cluster } = document.querySelector("mon-scope");
  const { script = [], monitors, seed, overlays, rules_off: rulesOff } = cluster.scenario();
  const snapshot = cluster.snapshot();
  // A draft does not record who added an action.
  for (const action of script) delete action.by;
  return { script, settings: { monitors, seed, overlays, rulesOff }, now: snapshot.at_ms, snapshot };
}

/** Describes an action without its time and author, in the form of the walk's requests. */
function describe({ do: verb, mon, groups, from, to, both }) {
  const target = groups?.map((group) => group.join(" ")).sort().join(" | ") ?? mon ?? (both && `${from} ${to}`);
  return [verb, target].join(" ").trim();
}

export class Walk extends Random {
  /** The steps so far, for the report of a failure. */
  steps = [];
  lang = "en";
  isPresenting = false;
  /** A draft keeps its later actions when the user acts in the past. Other runs discard them. */
  isDraft = false;
  /** The actions that the walk has asked for, as `{ at, text }` in the order of their times. */
  requested = [];
  /** The run after the latest step. */
  run;
  /** The time that the current look must keep, if any. */
  pausedAt;
  /** How often the browser has asked before leaving the page. The walk always stays. */
  questionCount = 0;
  #authorActions;

  /** @param {import("../monscope-page.mjs").MonscopePage} app */
  constructor(app, seed, isPhone, canStore) {
    super(seed);
    this.app = app;
    this.page = app.page;
    this.isPhone = isPhone;
    this.canStore = canStore;
    this.page.on("dialog", (dialog) => {
      this.questionCount++;
      return dialog.dismiss();
    });
  }

  // -- controls

  get region() {
    return this.page.getByRole("region", { name: phrase(this.lang, "PageRegion") }).first();
  }

  /** The control whose name is the phrase `id`. */
  find(role, id, values = {}, parent = this.region) {
    return parent.getByRole(role, { name: phrase(this.lang, id, values) });
  }

  /** A button of the row of tools. */
  tool(id) {
    return this.find("button", id, {}, this.find("toolbar", "ToolLabel"));
  }

  monitor({ name }) {
    return this.find("group", "PageStage").getByRole("button", { name: new RegExp(`^mon\\.${name}[,，]`) });
  }

  get monitors() {
    return this.run.snapshot.monitors;
  }

  press(key) {
    return this.page.keyboard.press(key);
  }

  /** Uses a button of the top bar, which a phone keeps in its More menu. */
  async clickInBar(id) {
    if (this.isPhone) await this.find("button", "NavMore").click();
    await this.find(this.isPhone ? "menuitem" : "button", id).click();
  }

  async cancelTool() {
    // On a phone, Cancel goes once the tool has been used, and the tool's own button deselects it.
    const selectedTool = this.app.page.locator(".tools .row [aria-pressed=true]");
    const cancel = (await this.tool("HintCancel").isVisible()) ? this.tool("HintCancel") : selectedTool;
    if (await cancel.isVisible()) await (this.chance(0.5) ? cancel.click() : this.press("Escape"));
  }

  /** Brings the parts that the first screen hides, by opening a panel with its key and closing it again. */
  async showAllParts() {
    if ((await this.page.locator("[data-first-screen=reduced]").count()) === 0) return;
    await this.press("1");
    await this.find("button", "PanelCollapse").click();
  }

  async openMenu(mon) {
    await this.cancelTool();
    await this.monitor(mon).click();
    await this.find("menu", "MenuMonitor", { mon: mon.name }).waitFor();
  }

  /** Adds a detail to the current step in the report. */
  note(detail) {
    this.steps.push(`${this.steps.pop()}, ${detail}`);
  }

  // -- steps and their checks

  /** Performs a step, and checks that the run has exactly the requested actions, and that the user can go on. */
  async step(name, perform) {
    this.steps.push(name);
    await perform(this);
    this.run = await this.page.evaluate(readRun);
    const key = (action) => `${action.at_ms} ${describe(action)}`;
    this.#authorActions ??= new Set(this.run.script.map(key));
    const added = this.run.script.filter((action) => !this.#authorActions.has(key(action)));
    assert.deepEqual(added.map(describe), this.requested.map(({ text }) => text), "the run has other actions");
    // An action in a draft happens at a rounded time.
    for (const [index, { at_ms }] of added.entries()) this.requested[index].at = at_ms;
    this.app.assertNoComplaints();
    await this.#checkUnstoredWork();
    const wayOn = this.isPresenting ? this.find("button", "PresentExit") : this.tool("ToolKill");
    await wayOn.click({ trial: true });
  }

  /** Checks that only unstored work makes the page ask, and closes the notice about it. */
  async #checkUnstoredWork() {
    assert.equal(this.questionCount, 0, "the page asked, although the user did not leave");
    const asks = await asksBeforeLeaving(this.app);
    if (this.canStore) assert.equal(asks, false, "the page would ask, although everything is stored");
    else if (this.requested.length > 0) assert.equal(asks, true, "the actions would be lost without a question");

    const notice = this.region.locator(".notice", { has: this.page.getByRole("listitem") });
    if (await notice.isVisible()) await notice.getByRole("button").dispatchEvent("click");
  }

  /** Performs a step that must not change the run, or move it if it is paused. */
  async look(name, perform) {
    const { script, settings } = this.run;
    this.pausedAt = (await this.find("button", "TimePlay").isVisible()) ? this.run.now : undefined;
    await this.step(`look: ${name}`, perform);
    assert.deepEqual({ script: this.run.script, settings: this.run.settings }, { script, settings });
    if (this.pausedAt !== undefined) assert.equal(this.run.now, this.pausedAt, "the time moved");
  }

  /** Records that the current step asks for an action. */
  request(text) {
    const { now } = this.run;
    const later = this.isDraft ? this.requested.filter(({ at }) => at > now) : [];
    this.requested = [...this.requested.filter(({ at }) => at <= now), { at: now, text }, ...later];
  }
}
