// The page without a mouse and without eyes: by keys alone, and by what is read out.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { ELECTING } from "./states.mjs";

const withPage = harness();

/** What has the focus, by name, and whether that can be seen. Runs in the page. */
function focused() {
  const element = document.activeElement.shadowRoot?.activeElement;
  if (!element) return undefined;
  const ring = element.querySelector(".halo-ring");
  const style = getComputedStyle(ring ?? element);
  return {
    name: element.ariaLabel ?? element.textContent.trim(),
    visible: ring ? style.stroke !== "none" : style.outlineStyle !== "none" && style.outlineWidth !== "0px",
  };
}

/** Where the Tab key stops, from the top of the page to its end. */
async function stops(page) {
  const found = [];
  for (;;) {
    await page.page.keyboard.press("Tab");
    const stop = await page.page.evaluate(focused);
    if (!stop) return found;
    found.push(stop);
  }
}

test("the Tab key goes through the page once, and one sees where it is", () =>
  withPage({}, async (page) => {
    await page.open(ELECTING);
    await page.panel("Inspect");
    await page.region.focus();
    const found = await stops(page);
    assert.deepEqual(found.filter((stop) => !stop.visible), []);
    const names = found.map((stop) => stop.name);
    for (const name of ["Help", "Play", "Next election step", "Time controls", "Timeline"]) {
      assert.ok(names.includes(name), name);
    }
    assert.ok(names.indexOf("Play") < Math.min(16, names.indexOf("Inspect")), names.join(" | "));
    // Rows and rings are one stop each: arrow keys go on from there.
    for (const group of [/^mon\.\w, /, /^(Select|Kill|Undo)/, /^(Why|Inspect|Log)$/]) {
      assert.equal(names.filter((name) => group.test(name)).length, 1, `${group} in ${names.join(" | ")}`);
    }
    page.assertNoComplaints();
  }));

test("keys work from the moment in which a window closes", () =>
  withPage({}, async (page) => {
    await page.open(ELECTING);
    await page.region.focus();
    await page.page.keyboard.press("?");
    await page.region.getByRole("dialog").waitFor();
    await page.monitor("e").evaluate((monitor) => {
      monitor.getRootNode().querySelector("dialog").close();
      monitor.focus();
      monitor.dispatchEvent(new KeyboardEvent("keydown", { key: "k", bubbles: true, composed: true }));
    });
    await page.expectMonitor("e", "down");
    page.assertNoComplaints();
  }));

test("arrow keys go round the ring, the tools and the panels", () =>
  withPage({}, async (page) => {
    await page.open(ELECTING);
    const press = async (...keys) => {
      for (const key of keys) await page.page.keyboard.press(key);
      return (await page.page.evaluate(focused)).name;
    };
    await page.monitor("a").focus();
    assert.match(await press("ArrowRight", "ArrowRight"), /^mon\.c, /);
    assert.match(await press("ArrowLeft", "ArrowLeft", "ArrowLeft"), /^mon\.e, /);
    await (await page.tool("Kill")).focus();
    assert.match(await press("ArrowRight"), /^Restart/);
    assert.match(await press("End", "Enter", "End"), /^Messages in flight/, "there is nothing to undo");
    assert.match(await press("ArrowRight"), /^Kill/);
    await page.region.getByRole("tab", { name: "Why" }).focus();
    assert.equal(await press("ArrowLeft"), "Log");
    await page.region.getByRole("tabpanel", { name: "Log" }).waitFor();
  }));

test("what is closed gives the focus back to who had it", () =>
  withPage({}, async (page) => {
    await page.open(ELECTING);
    const back = async (name) => {
      await page.page.waitForFunction((text) => {
        const element = document.activeElement.shadowRoot?.activeElement;
        return (element?.ariaLabel ?? element?.textContent ?? "").startsWith(text);
      }, name);
    };
    const monitor = page.monitor("b");
    await monitor.press("Enter");
    await page.region.getByRole("menuitem").first().press("Escape");
    await back("mon.b");
    const help = page.region.getByRole("dialog", { name: "Keyboard shortcuts" });
    await monitor.press("?");
    await help.press("Escape");
    await back("mon.b");
    await monitor.press("?");
    await help.getByRole("button", { name: "Close" }).press("Enter");
    await back("mon.b");
    await page.button("Share").press("Enter");
    await page.region.getByRole("menuitem", { name: "Link" }).press("Escape");
    await back("Share");
  }));

test("a dialog reopens right after Escape, before the browser's close event arrives", () =>
  withPage({}, async (page) => {
    await page.open(ELECTING);
    await page.region.evaluate((region) => {
      region.getRootNode().addEventListener("close", (event) => event.stopPropagation(), { capture: true });
    });
    const help = page.region.getByRole("dialog", { name: "Keyboard shortcuts" });
    await page.monitor("b").press("?");
    await help.press("Escape");
    await help.waitFor({ state: "hidden" });
    await page.monitor("b").press("?");
    assert.ok(await help.isVisible());
  }));

test("keys, panels and dialogs work when rendering is deferred", () =>
  withPage({ clock: "deferred" }, async (page) => {
    await page.open("?scenario=cold-start&t=5000&autoplay=0");
    for (const name of ["a", "b"]) await page.monitor(name).press("k");
    for (const name of ["a", "b"]) await page.expectMonitor(name, "down");
    for (const name of ["Inspect", "Log", "Why"]) await (await page.panel(name)).waitFor();
    const help = page.region.getByRole("dialog", { name: "Keyboard shortcuts" });
    await page.monitor("c").press("?");
    await help.press("Escape");
    await help.waitFor({ state: "hidden" });
    await page.hurry();
    await page.button("Play").press("Enter");
    await page.expectVerdict("mon.c leads");
    page.assertNoComplaints();
  }));

test("who kills the leader by keyboard hears what comes of it, once, and no number that counts", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?scenario=leader-dies&seed=21&t=11000&autoplay=0");
    // In a live region, every change is read out.
    const heard = await page.page.evaluateHandle(() => {
      const line = document.querySelector("mon-scope").shadowRoot.querySelector("[role=status].aloud");
      const said = [];
      const watch = new MutationObserver(() => said.push(line.textContent));
      watch.observe(line, { characterData: true, subtree: true, childList: true });
      return said;
    });
    const said = () => heard.evaluate((lines) => lines.splice(0));
    const hear = (text) =>
      page.until(() => heard.evaluate((lines, words) => lines.some((line) => line.includes(words)), text), text);

    await page.monitor("a").press("k");
    await hear("11.000 seconds. You killed mon.a.");
    await said();
    await page.region.press("Space");
    await hear("acked mon.b");
    await hear("mon.b leads, because it has the lowest rank in the quorum. mon.a is down.");
    const lines = await said();
    assert.ok(lines.length <= 8, lines.join("\n"));
    assert.equal(new Set(lines).size, lines.length);

    await page.region.press("Space");
    // The first press returns to the conclusion, and the second to the step before it.
    for (const key of ["PageDown", "PageDown"]) await page.region.getByRole("slider", { name: "Timeline" }).press(key);
    await hear("declared victory in epoch 6");
    page.assertNoComplaints();
  }));

const STORY = "?scenario=leader-dies&notes=wait&t=12000";
const expectFocus = (page, name) =>
  page.until(async () => name.test((await page.page.evaluate(focused))?.name ?? ""), `${name} has the focus`);

test("a control that disappears passes the focus to one nearby", () =>
  withPage({}, async (page) => {
    await page.open(STORY);
    await page.panel("Log");
    await page.button("Collapse the panel").press("Enter");
    await expectFocus(page, /^Why$/);
    await (await page.tool("Partition")).press("Enter");
    await page.monitor("e").press("Enter");
    await page.button("Cut off").press("Enter");
    await expectFocus(page, /^Kill/);
    await page.mode("Learn").press("Enter");
    await (await page.unfoldStories()).getByRole("link", { name: "A peon dies" }).press("Enter");
    await expectFocus(page, /^Continue$/);
    page.assertNoComplaints();
  }));

test("Escape closes the time controls, then the break points", () =>
  withPage({}, async (page) => {
    await page.open(STORY);
    await page.button("Time controls").press("Enter");
    await page.button(/^Stop when/).press("Enter");
    await page.button("from here").press("Escape");
    await page.button(/^Stop when/).waitFor({ state: "detached" });
    await expectFocus(page, /^from here$/);
    await page.page.keyboard.press("Escape");
    await expectFocus(page, /^Time controls$/);
    assert.equal(await page.button("Time controls").getAttribute("aria-expanded"), "false");
  }));

test("Escape in the preview closes the Embed dialog", () =>
  withPage({}, async (page) => {
    await page.open(STORY);
    await page.share("Embed");
    const dialog = page.page.getByRole("dialog");
    await dialog.getByRole("button", { name: "Replay" }).press("Escape");
    await dialog.waitFor({ state: "detached" });
    await page.share("Embed");
    await page.button("Application").click();
    await dialog.getByRole("slider", { name: "Story step" }).press("Escape");
    await dialog.waitFor({ state: "detached" });
  }));

test("a definition that closes leaves its sentence in view", () =>
  withPage({ viewport: { width: 1000, height: 500 } }, async (page) => {
    // The conclusion is at the bottom of the panel.
    await page.open(`?t=60000#s=${encodeURIComponent("monitors 5\nat 10s kill e")}`);
    const why = page.region.getByRole("tabpanel", { name: "Why" });
    await why.getByText("mon.a leads, because").waitFor();
    const scrollTop = () => why.evaluate((panel) => panel.firstElementChild.scrollTop);
    const restingTop = await scrollTop();
    const isScrolled = async () => (await scrollTop()) > restingTop;
    await why.getByRole("button", { name: /^rank$/ }).focus();
    await page.until(isScrolled, "the panel scrolls to the definition");
    await page.button("Pause the run").focus();
    await page.until(async () => !(await isScrolled()), "the panel is back where it was");
  }));

/** Presses keys with Alt, Ctrl or Cmd on every control, and returns those that the page takes. Runs in the page. */
function takenKeys() {
  const root = document.querySelector("mon-scope").shadowRoot;
  const keys = "ArrowLeft ArrowRight ArrowUp ArrowDown Home End PageDown Enter Escape Tab k".split(" ");
  const taken = new Set();
  for (const control of root.querySelectorAll("button, a, [tabindex], [type=range]")) {
    for (const modifier of ["altKey", "ctrlKey", "metaKey"]) {
      for (const key of keys) {
        const init = { key, [modifier]: true, bubbles: true, composed: true, cancelable: true };
        const event = new KeyboardEvent("keydown", init);
        let hasArrived = false;
        const onKey = () => (hasArrived = true);
        const focusBefore = root.activeElement;
        document.addEventListener("keydown", onKey);
        control.dispatchEvent(event);
        document.removeEventListener("keydown", onKey);
        const isTaken = event.defaultPrevented || !hasArrived || root.activeElement !== focusBefore;
        if (isTaken) taken.add(`${control.ariaLabel ?? control.textContent}: ${modifier}`);
      }
    }
  }
  return [...taken];
}

test("keys with Alt, Ctrl or Cmd are left to the browser", () =>
  withPage({}, async (app) => {
    await app.open("?scenario=leader-dies&t=19438&autoplay=0");
    const tab = (name) => () => app.region.getByRole("tab", { name }).click();
    const looks = {
      log: tab("Log"),
      sequence: tab("Sequence"),
      "a monitor's menu": () => app.monitor("b").click({ button: "right" }),
      "the Share menu": () => app.button("Share").click(),
      settings: () => app.button(/5 monitors/).click(),
      "the Learn list": () => app.gallery(),
    };
    for (const [name, look] of Object.entries(looks)) {
      await look();
      assert.deepEqual(await app.page.evaluate(takenKeys), [], name);
      await app.page.keyboard.press("Escape");
    }
  }));
