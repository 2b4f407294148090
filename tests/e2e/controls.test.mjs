// Impatient input does only what the user meant, and the controls stay few and out of the way.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { SANDBOX, scenarioOf } from "./states/experiments.mjs";
import { SMOKE } from "./variants.mjs";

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

test("a tool acts once on a double click, and never reverses its own effect", SMOKE, () =>
  withPage({}, async (page) => {
    await page.open(SANDBOX);
    let count = 0;
    for (const name of ["Pause", "Resume", "Quorum exit", "Quorum enter", "Kill", "Restart"]) {
      await (await page.tool(name)).first().dblclick();
      await page.monitor("a").dblclick();
      if (name !== "Restart") {
        await page.monitor("a").click();
        await page.region.getByRole("menu").waitFor();
        // Close the menu, and deselect the monitor.
        for (let i = 0; i < 2; i++) await page.page.keyboard.press("Escape");
      }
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

test("a tool acts on the monitor whose menu is open, which then offers the way back", () =>
  withPage({}, async (page) => {
    await page.open(SANDBOX);
    for (const [tool, wayBack] of [["Kill", "Restart"], ["Quorum exit", "Quorum enter"], ["Partition", "Heal all"]]) {
      const count = await countActions(page);
      await page.monitor("b").click();
      await page.button(tool).click();
      if (tool === "Partition") await page.button("Cut off").click();
      await page.monitor("b").click();
      await page.region.getByRole("menuitem", { name: wayBack }).click();
      assert.equal(await countActions(page), count + 2, tool);
    }
    await page.button("Kill").click();
    assert.equal(await countActions(page), 6, "a monitor that merely stayed selected is not a target");
  }));

test("a tool's key moves the focus to a monitor", () =>
  withPage({}, async (page) => {
    await page.open(SANDBOX);
    await page.monitor("d").click();
    // Neither the closed menu nor the canceled tool leaves a monitor for the next key to act on.
    for (const key of ["Escape", "k", "Escape", "k", "Escape"]) await page.page.keyboard.press(key);
    assert.equal(await countActions(page), 0);
    await page.open(SANDBOX);
    for (const key of ["k", "r", "g", "ArrowRight", "Enter"]) await page.page.keyboard.press(key);
    await page.region.getByText("One side: mon.b.").waitFor();
    assert.equal(await countActions(page), 0);
  }));

test("a key selects no tool on a page that does not show the tools", () =>
  withPage({}, async (page) => {
    await page.open("?show=stage&autoplay=0&t=9000#mode=sandbox");
    await page.page.keyboard.press("k");
    await page.monitor("c").click();
    assert.equal(await countActions(page), 0);
  }));

test("the digits open the tabs in order, N and B step, and Help starts with the legend", SMOKE, () =>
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

test("the time controls move nothing, stay open during playback, and close on a click elsewhere", () =>
  withPage({ clock: "manual", viewport: LAPTOP }, async (page) => {
    await page.open(SANDBOX);
    const before = await page.button("Play").boundingBox();
    await page.button("Time controls").click();
    assert.deepEqual(await page.button("Play").boundingBox(), before);
    await page.button("Play").click();
    assert.ok(await page.button("Real time").isVisible());
    await page.button("Kill").click();
    await page.button("Real time").waitFor({ state: "detached" });
    assert.equal(await page.region.getByRole("status", { name: "Virtual time" }).textContent(), "9.000 s");
  }));

test("a phone has the caption under the cluster", () =>
  withPage({ viewport: { width: 360, height: 740 } }, async (page) => {
    await page.open(SANDBOX);
    await page.seek(5_000);
    await page.monitor("a").press("k");
    await page.settle();
    const parts = [page.monitor("c"), page.region.getByRole("note"), page.button("Kill")];
    const [monitor, caption, tool] = await Promise.all(parts.map((part) => part.boundingBox()));
    assert.ok(monitor.y < caption.y && caption.y + caption.height <= tool.y);
  }));

test("the first screen says what Ceph is, and defines a monitor", () =>
  withPage({}, async (page) => {
    await page.open();
    await page.region.getByRole("region", { name: "Story" }).getByText("a storage system").waitFor();
    assert.match(await page.button("Ceph monitors").getAttribute("aria-description"), /^A daemon/);
  }));

test("playback resumes after a breakpoint", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open(SANDBOX);
    await page.openBreakpoints();
    await page.region.locator(".stops input").fill("leader none");
    await page.page.keyboard.press("Enter");
    await page.monitor("a").press("k");
    await page.button("Play").click();
    await page.expectVisible(page.button("Play"));
    await page.button("Play").click();
    await page.expectMonitor("b", "leader");
  }));
