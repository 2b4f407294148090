// The controls, the editor and the browser's history share one Undo. `tests/course/session` has its laws.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { MonscopePage } from "./monscope-page.mjs";
import { textBox } from "./states/editor.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const SANDBOX = "?autoplay=0#mode=sandbox";

const hasTitle = (app, title) => app.page.waitForFunction((text) => document.title.startsWith(text), title);

/** The run's actions after its startup, such as "kill a, restart a". */
const actions = (app) =>
  app.page.evaluate(() => {
    const { script = [] } = document.querySelector("mon-scope").cluster.scenario();
    const later = script.filter((action) => action.at_ms > 0);
    return later.map((action) => `${action.do} ${"abcde"[Number(action["mon"])]}`).join(", ");
  });

const expectActions = (app, list) => app.until(async () => (await actions(app)) === list, `actions: ${list}`);

async function act(app, at, item, name) {
  await app.seek(at);
  await app.monitor(name).click();
  await app.region.getByRole("menuitem", { name: item, exact: true }).click();
}

async function reload(app) {
  await app.page.reload();
  await app.ready();
}

async function undo(app, what) {
  // Beside a story, the button that leaves it is folded away.
  if (what.startsWith("back to “")) await app.button("More tools").click();
  await app.button(`Undo: ${what}`).click();
}

async function useThreeMonitors(app) {
  await app.region.getByRole("button", { name: /^Settings of this run/ }).click();
  await app.region.getByRole("textbox", { name: "Monitors", exact: true }).fill("3");
  await app.button("Restart with these settings").click();
  await app.monitor("d").waitFor({ state: "detached" });
}

const goHome = async (app) => {
  await app.region.getByRole("link", { name: "monscope" }).click();
  await hasTitle(app, "The leader dies");
};

const DETOURS = {
  async "a look at the Scenario tab"(app) {
    await app.panel("Scenario");
    assert.match(await textBox(app).inputValue(), /kill c/);
    await app.panel("Why");
  },
  "a reload": reload,
  async "the logo and Back"(app) {
    await goHome(app);
    await app.page.goBack();
  },
  async "another URL and Back"(app) {
    await app.open("?scenario=cold-start&autoplay=0");
    await app.page.goBack();
    await app.ready();
  },
  async "Learn and Troubleshoot"(app) {
    for (const mode of ["Learn", "Troubleshoot", "Sandbox"]) await app.mode(mode).click();
  },
  async "two changes of language"(app) {
    for (const language of ["中文", "English"]) {
      await Promise.all([app.page.waitForEvent("load"), app.page.getByRole("button", { name: language }).click()]);
      await app.ready();
    }
  },
};

test("after any detour, one Undo restores the actions that an earlier one discarded", SMOKE, () =>
  withPage({}, async (app) => {
    await app.open(SANDBOX);
    await act(app, 10_000, "Kill", "a");
    await act(app, 20_000, "Restart", "a");
    await act(app, 30_000, "Kill", "d");
    for (const detour of Object.values(DETOURS)) {
      await act(app, 15_000, "Kill", "c");
      await detour(app);
      await expectActions(app, "kill a, kill c");
      await undo(app, "kill mon.c");
      await expectActions(app, "kill a, restart a, kill d");
    }
    assert.equal(await app.page.evaluate(() => Object.keys(localStorage).filter((key) => /draft/.test(key)).length), 0);
    app.assertNoComplaints();
  }));

test("Undo leads back through a story, settings, typing and actions, with a reload before each step", SMOKE, () =>
  withPage({}, async (app) => {
    await app.open(SANDBOX);
    await act(app, 10_000, "Kill", "a");
    await useThreeMonitors(app);
    await app.panel("Scenario");
    const text = await textBox(app).inputValue();
    await textBox(app).press("ControlOrMeta+End");
    await textBox(app).pressSequentially("at 12s kill b # mine");
    await expectActions(app, "kill b");
    await act(app, 20_000, "Kill", "c");
    await goHome(app);
    await act(app, 8_000, "Kill", "d");
    await app.button("Return to the story").click();
    await app.button("Undo: back to your own run").waitFor();

    const expectText = (expected) => app.until(async () => (await textBox(app).inputValue()) === expected, expected);
    /** @type {[string, () => Promise<unknown>][]} */
    const steps = [
      ["back to your own run", () => expectActions(app, "kill d")],
      ["kill mon.d", () => app.button("Continue").waitFor()],
      ["back to “Test cluster”", () => expectText(`${text}at 12s kill b # mine\nat 20s kill c`)],
      ["kill mon.c", () => expectText(`${text}at 12s kill b # mine`)],
      ["typing", () => expectText(text)],
      ["new settings", () => expectActions(app, "kill a")],
      ["kill mon.a", () => expectActions(app, "")],
    ];
    for (const [what, check] of steps) {
      await reload(app);
      await undo(app, what);
      await check();
    }
    assert.ok(await app.button("Undo").isDisabled());
    assert.match(await app.page.evaluate(() => JSON.stringify(localStorage)), /# mine/, "the typed text is a draft");
    app.assertNoComplaints();
  }));

test("the Scenario tab leaves a new sandbox alone, and Undo saves a deleted draft again", () =>
  withPage({}, async (app) => {
    await app.open(`${SANDBOX}&panel=editor`);
    await textBox(app).fill("monitors 3 # mine");
    app.page.once("dialog", (dialog) => dialog.accept());
    await app.button("Delete draft").click();
    await app.button(/^Undo: back to/).click();
    await app.monitor("d").waitFor({ state: "detached" });

    const tab = await new MonscopePage(await app.page.context().newPage(), app.origin).open(SANDBOX);
    await tab.panel("Scenario");
    await tab.region.getByRole("combobox", { name: "Drafts" }).waitFor();
    assert.match(await textBox(tab).inputValue(), /monitors 5/);
    assert.ok(await tab.button("Undo").isDisabled());
  }));

test("Sandbox finds the user's run after the logo and a reload", SMOKE, () =>
  withPage({}, async (app) => {
    await app.open(SANDBOX);
    await act(app, 10_000, "Kill", "b");
    await goHome(app);
    await reload(app);
    await app.mode("Sandbox").click();
    await expectActions(app, "kill b");
  }));

test("a reload keeps a breakpoint, and the event that Why explains", () =>
  withPage({}, async (app) => {
    await app.open("?autoplay=0&speed=20#mode=sandbox");
    await app.openBreakpoints();
    await app.button("a leader is elected").click();
    await act(app, 10_000, "Kill", "a");
    await app.button("Explain the latest event").click();
    await reload(app);
    await app.button("Back to the steps").waitFor();

    await app.button("Play").click();
    await app.expectVerdict("mon.b leads");
    await app.button("Play").waitFor();
    app.assertNoComplaints();
  }));
