// Impatient input does only what the user meant, and the controls stay few and out of the way.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { SANDBOX, scenarioOf } from "./states/experiments.mjs";

const withPage = harness();
const LAPTOP = { width: 1366, height: 768 };
const countActions = async (page) => ((await scenarioOf(page)).script ?? []).filter(({ by }) => by === "user").length;

test("Space plays and pauses after a click on a tool or a monitor, and presses a button reached by keyboard", () =>
  withPage({ clock: "manual", viewport: LAPTOP }, async (page) => {
    await page.open(SANDBOX);
    const { keyboard } = page.page;
    await page.button("Kill").click();
    await keyboard.press("Space");
    await page.button("Pause the run").waitFor();
    await page.monitor("a").click();
    await keyboard.press("Space");
    await page.button("Play").waitFor();
    await page.expectMonitor("a", "down");
    await page.button("Kill").click();
    for (const key of ["ArrowRight", "Space"]) await keyboard.press(key);
    assert.equal(await page.button("Restart").getAttribute("aria-pressed"), "true");
    assert.ok(await page.button("Play").isVisible());
  }));

test("a tool acts once on a double click, and never reverses its own effect", () =>
  withPage({}, async (page) => {
    await page.open(SANDBOX);
    let count = 0;
    for (const name of ["Pause", "Resume", "Quorum exit", "Quorum enter", "Kill", "Restart"]) {
      await (await page.tool(name)).first().dblclick();
      await page.monitor("a").dblclick();
      if (name !== "Restart") await page.monitor("a").click();
      count += 1;
      assert.equal(await countActions(page), count, name);
      await page.button(`Undo: ${name.toLowerCase()} mon.a`).waitFor();
    }
    await page.button("Cut link").click();
    for (let i = 0; i < 2; i++) await page.link("b", "c").dispatchEvent("click");
    assert.equal(await countActions(page), count + 1);
    await page.button("Partition").click();
    await page.monitor("e").dblclick();
    await page.region.getByText("One side: mon.e.").waitFor();
    for (const key of ["p", "Shift+P"]) await page.monitor("d").press(key);
    await page.button("Undo: resume mon.d").waitFor();
    page.assertNoComplaints();
  }));

test("the digits open the tabs in order, N and B step, and Help starts with the legend", () =>
  withPage({}, async (page) => {
    await page.open("?scenario=leader-dies&t=13000&autoplay=0");
    for (const [index, tab] of (await page.region.getByRole("tab").all()).entries()) {
      await page.region.press(String(index + 1));
      assert.equal(await tab.getAttribute("aria-selected"), "true");
    }
    await page.region.press("n");
    await page.until(async () => (await page.now()) > 13_000, "N goes forward");
    await page.button("Play").waitFor();
    const later = await page.now();
    await page.region.press("b");
    await page.until(async () => (await page.now()) < later, "B goes back");
    await page.region.press("?");
    const headings = await page.region.getByRole("dialog").getByRole("heading", { level: 3 }).allTextContents();
    assert.deepEqual(headings, ["Legend", "Keyboard shortcuts", "Glossary"]);
  }));
