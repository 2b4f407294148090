// Why, Inspect and Log: what somebody does who wants to understand what they saw.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { openExperiment } from "./states/experiments.mjs";
import { pasted, simulateCluster } from "./states/troubleshoot.mjs";

const withPage = harness();
const LEADER_DIES = "?scenario=leader-dies&seed=21&t=24600&autoplay=0";

const panel = (page, name) => page.region.getByRole("tabpanel", { name });
const tab = (page, name) => page.region.getByRole("tab", { name });
const lines = (page) => panel(page, "Log").getByRole("listbox", { name: "Log" }).getByRole("option");
const selectedLine = (page) => lines(page).and(page.region.getByRole("option", { selected: true }));
const clock = (page) => page.region.getByRole("status", { name: "Virtual time" });

/** Opens the code of the event that Why explains, and returns the lines of a function. */
async function rows(page, signature) {
  await page.button("Show the code").click();
  const list = panel(page, "Code").getByRole("list", { name: signature });
  await list.waitFor();
  return list.getByRole("listitem").allInnerTexts();
}

/** Chooses the first line of the log that says this. */
async function choose(page, text) {
  await tab(page, "Log").click();
  const log = panel(page, "Log");
  await log.getByRole("button", { name: "Hold" }).click();
  await lines(page).filter({ hasText: text }).first().click();
}

test("Why says who leads and why, what happened last, because of what, and links to the code", () =>
  withPage({}, async (page) => {
    await page.open(LEADER_DIES);
    const why = panel(page, "Why");
    const answer = await why.locator(".answer").innerText();
    assert.match(answer, /mon\.b leads, because it has the lowest rank in the quorum\./);
    await why.getByRole("button", { name: "rank", exact: true }).focus();
    await why.getByRole("tooltip").filter({ hasText: "starting from 0" }).waitFor();
    await page.eventDetails();
    await why.getByRole("heading", { name: "mon.e received victory 6 from mon.b" }).waitFor();
    const outcome = await why.locator(".say").innerText();
    assert.match(outcome, /mon\.b has won the election, and mon\.e becomes its peon in epoch 6\./);
    assert.equal(await why.getByText("Elector::handle_victory").count(), 0, "the tests come only when asked for");
    const said = await rows(page, "Elector::handle_victory");
    assert.equal(said.length, 10);
    assert.match(said[0], /2 routine checks\s+passed/);
    assert.match(said[2], /if msg\.epoch ≠ epoch \+ 1:\s+6 ≠ 6 · no/);
    assert.match(said[6], /bump_epoch\(msg\.epoch\)\s+e = 6/);
    await panel(page, "Code").getByText("electing → peon").waitFor();
    await page.button("What led to this").click();
    await why.getByRole("button", { name: /the scenario killed mon\.a/ }).waitFor();
    page.assertNoComplaints();
  }));

test("a line of the log is gone to and explained; so is a cause of it", () =>
  withPage({}, async (page) => {
    await page.open(LEADER_DIES);
    await choose(page, "propose 5 from b acked");
    assert.match(await clock(page).textContent(), /^19\.46/);
    assert.match(await selectedLine(page).innerText(), /propose 5 from b/);
    await tab(page, "Why").click();
    await panel(page, "Why").getByRole("heading", { name: "mon.c received propose 5 from mon.b" }).waitFor();
    const said = await rows(page, "Elector::handle_propose");
    assert.match(said.at(-2), /defer\(from\)\s+ack 5 → mon\.b/);
    assert.match(said.at(-1), /else: return\s+not run/);
    await tab(page, "Why").click();
    await panel(page, "Why").getByRole("button", { name: /no lease for/ }).first().click();
    await panel(page, "Why").getByRole("heading", { name: "mon.b: no lease for 10 s" }).waitFor();
    assert.match(await clock(page).textContent(), /^19\.34/);
    await page.button("Back to 19.5 s").click();
    await panel(page, "Why").getByRole("heading", { name: "mon.c received propose 5 from mon.b" }).waitFor();
    assert.match(await clock(page).textContent(), /^19\.46/);
    await page.button("Back to the steps").click();
    await panel(page, "Why").getByRole("heading", { name: "The scenario killed mon.a" }).waitFor();
    page.assertNoComplaints();
  }));

test("a decision leads to its entry in the reference, and back", () =>
  withPage({}, async (page) => {
    await page.open(LEADER_DIES);
    await page.eventDetails();
    await page.button("Show the code").click();
    await panel(page, "Code").getByRole("button", { name: "Read about this step" }).click();
    const reference = page.region.getByRole("dialog", { name: "How the election works" });
    await reference.waitFor();
    const entry = reference.locator(".here");
    assert.match(await entry.innerText(), /^HVIC-5\s+The victory message is for the next epoch/);
    assert.ok((await entry.boundingBox()).y < 860, "it stands in sight");
    const close = await reference.getByRole("button", { name: "Close" }).boundingBox();
    assert.ok(close.y > 0 && close.y < 100, "the way out stands in sight, too");
    await page.page.keyboard.press("Escape");
    await reference.waitFor({ state: "detached" });
    await panel(page, "Code").getByRole("button", { name: "Read about this step" }).click();
    await reference.waitFor();
    await page.page.mouse.click(40, 400);
    await reference.waitFor({ state: "detached" });
    page.assertNoComplaints();
  }));

test("the log is filtered by kind, monitor and branch", () =>
  withPage({}, async (page) => {
    await page.open(LEADER_DIES);
    await tab(page, "Log").click();
    const log = panel(page, "Log");
    const count = async () => Number(/^(\d+)/.exec(await log.locator(".logtools .dim").innerText())[1]);
    const all = await count();
    await log.getByRole("combobox", { name: "Event types" }).selectOption("actions");
    assert.equal(await count(), 2);
    await log.getByRole("combobox", { name: "Event types" }).selectOption("everything");
    assert.ok((await count()) > all);
    await log.getByRole("combobox", { name: "Monitors" }).selectOption("mon.d");
    await log.getByRole("searchbox", { name: "branch" }).fill("propose-7");
    const said = await lines(page).allInnerTexts();
    assert.ok(said.length > 0);
    const decisions = said.filter((text) => !/you:|script:/.test(text));
    assert.ok(decisions.length > 0);
    await lines(page).filter({ hasNotText: /you:|script:/ }).first().click();
    await (await page.panel("Code")).getByRole("button", { name: "Read about this step" }).click();
    await page.region.getByRole("dialog").locator(".here").getByText(/^PROPOSE-7/).waitFor();
    for (const line of decisions) assert.match(line, /propose/);
    page.assertNoComplaints();
  }));

test("the log's filter forgets a monitor that a restart removes", () =>
  withPage({}, async (page) => {
    await page.open("?mode=sandbox&autoplay=0&panel=log");
    await panel(page, "Log").getByRole("combobox", { name: "Monitors" }).selectOption("mon.e");
    await page.pressInBar(/^Settings of this run/);
    await page.region.getByRole("textbox", { name: "Monitors", exact: true }).fill("3");
    await page.button("Restart with these settings").click();
    await page.seek(9_000);
    await lines(page).filter({ hasText: "victory" }).first().waitFor();
    page.assertNoComplaints();
  }));

test("the log is read by keyboard: up, Enter, and Why says it", () =>
  withPage({}, async (page) => {
    await page.open(LEADER_DIES);
    await tab(page, "Why").focus();
    for (let i = 0; i < 5; i += 1) await page.page.keyboard.press("ArrowRight");
    const list = panel(page, "Log").getByRole("listbox", { name: "Log" });
    await list.focus();
    const before = await clock(page).textContent();
    for (let i = 0; i < 6; i += 1) await page.page.keyboard.press("ArrowUp");
    await page.page.keyboard.press("Enter");
    await selectedLine(page).waitFor();
    assert.notEqual(await clock(page).textContent(), before);
    page.assertNoComplaints();
  }));

test("a breakpoint from the log is for the line that was chosen last", () =>
  withPage({}, async (page) => {
    await page.open(`${LEADER_DIES}&panel=log`);
    const log = panel(page, "Log");
    const list = log.getByRole("listbox", { name: "Log" });
    const stop = page.button("Stop here next time");
    const monitors = log.getByRole("combobox", { name: "Monitors" });
    await list.press("ArrowUp");
    await lines(page).filter({ hasText: /^[\d.]+\s*c.*victory/ }).last().click();
    assert.match(await stop.getAttribute("title"), /mon\.c/);
    await stop.click();
    await page.region.getByText("branch HVIC-5 mon 2", { exact: true }).waitFor();

    await monitors.selectOption("mon.d");
    assert.ok(await stop.isDisabled(), "the selected line is hidden");
    await list.press("End");
    await monitors.selectOption("all monitors");
    assert.match(await stop.getAttribute("title"), /mon\.d/, "a filter does not move the keyboard to another line");
    page.assertNoComplaints();
  }));

test("PageUp and PageDown move by one line in a log that shows only one", () =>
  withPage({}, async (page) => {
    await page.open(`${LEADER_DIES}&panel=log`);
    const list = panel(page, "Log").getByRole("listbox", { name: "Log" });
    await list.evaluate((element) => (element.style.maxHeight = "30px"));
    await page.settle();
    const rowAfter = async (key) => {
      await list.press(key);
      await page.settle();
      return list.getAttribute("aria-activedescendant");
    };
    const first = await rowAfter("Home");
    const second = await rowAfter("ArrowDown");
    assert.notEqual(second, first);
    assert.equal(await rowAfter("PageUp"), first);
    assert.equal(await rowAfter("PageDown"), second);
    page.assertNoComplaints();
  }));

test("a wide page shows one panel, which is Why unless the URL names another", () =>
  withPage({ viewport: { width: 1920, height: 1080 } }, async (page) => {
    for (const [search, name] of [["", "Why"], ["&panel=log", "Log"]]) {
      await page.open(`?mode=sandbox${search}`);
      await panel(page, name).waitFor();
      assert.equal(await page.region.getByRole("tabpanel").count(), 1);
    }
    page.assertNoComplaints();
  }));

test("Inspect shows what a monitor believes, and prints it as Ceph does", () =>
  withPage({}, async (page) => {
    await page.open("?scenario=leader-dies&seed=21&t=15000&autoplay=0");
    await tab(page, "Inspect").click();
    const inspect = panel(page, "Inspect");
    await inspect.getByRole("combobox", { name: "Monitor" }).selectOption("mon.d");
    await inspect.getByText("rank 3 · 10.0.0.4:6789 · peon").waitFor();
    const leader = inspect.getByRole("row", { name: /^leader/ });
    assert.match(await leader.innerText(), /leader\s+mon\.a\s+none/);
    await inspect.getByText(/^\d\.\d\d of 10 s$/).waitFor();
    await inspect.getByRole("button", { name: "As Ceph prints it" }).click();
    const printed = async () => JSON.parse(await inspect.locator("pre").innerText());
    assert.equal((await printed()).state, "peon");
    await inspect.getByRole("combobox", { name: "Command" }).selectOption("quorum_status");
    assert.equal((await printed()).quorum_leader_name, "a");
    await inspect.getByRole("combobox", { name: "Monitor" }).selectOption("mon.a");
    await inspect.getByText("mon.a is not running, so it cannot respond.").waitFor();
    page.assertNoComplaints();
  }));

test("Inspect shows each monitor's total score as a number, in a large cluster too", () =>
  withPage({ viewport: { width: 360, height: 640 } }, async (page) => {
    for (const count of [5, 7, 31]) {
      const text = `monitors ${count}\nedition modern\nstrategy connectivity`;
      await page.open(`?t=2000&autoplay=0&panel=inspect&s=${encodeURIComponent(text)}`);
      const totals = panel(page, "Inspect").getByRole("cell").filter({ hasText: new RegExp(`^${count - 1}\\.0000$`) });
      await totals.nth(count - 1).waitFor();
      assert.equal(await page.overhang(), 0);
    }
    page.assertNoComplaints();
  }));

test("timers count while time passes", () =>
  withPage({}, async (page) => {
    await page.open("?scenario=leader-dies&seed=21&t=15000&autoplay=0");
    await tab(page, "Inspect").click();
    await panel(page, "Inspect").getByRole("combobox", { name: "Monitor" }).selectOption("mon.d");
    const left = panel(page, "Inspect").getByText(/^\d\.\d\d of 10 s$/);
    const before = await left.innerText();
    await page.button("Play").click();
    await page.page.waitForFunction(
      (text) => !document.querySelector("mon-scope").shadowRoot.textContent.includes(text),
      before,
    );
    page.assertNoComplaints();
  }));

test("a cluster says what a loss would come to, and each answer can be opened", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?scenario=leader-dies&autoplay=0");
    await openExperiment(page, "What if");
    const said = panel(page, "What if").getByText("You can lose 2 more monitors and keep a quorum.");
    await page.expectVisible(said);
    await simulateCluster(page, await pasted("quorum_status.peon_down.json"));
    await openExperiment(page, "What if");
    const whatIf = panel(page, "What if");
    await page.expectVisible(whatIf.getByText("You can lose one more monitor and keep a quorum."));
    const row = whatIf.getByRole("row", { name: /^mon\.a/ });
    await page.expectVisible(row.getByText("b c d"));
    assert.match(await row.innerText(), /mon\.a\s*leader\s+b\s+b c d\s+1\d\.\d s/);
    const pairName = "Open the simulation in which the cluster loses mon.b and mon.d: no leader, 2 left";
    const pair = whatIf.getByRole("button", { name: pairName });
    await page.expectVisible(pair);
    await page.button("Close").click();
    await page.monitor("d").click();
    await page.region.getByRole("menuitem", { name: "What if it is lost?" }).click();
    await page.expectVisible(whatIf.getByRole("row", { name: /^mon\.d/ }).and(page.region.locator(".here")));

    await page.hurry();
    const name = /Open the simulation in which the cluster loses mon\.a \(mon\.b leads after/;
    const clickedRow = await row.innerText();
    await row.getByRole("button", { name }).click();
    await page.expectMonitor("a", "down");
    await page.expectVerdict("mon.b leads in epoch");
    await page.expectVisible(whatIf.getByText("These results are for the cluster before the loss"));
    assert.equal(await row.innerText(), clickedRow);
    await openExperiment(page, "Sweep");
    await page.button("Close").click();
    await page.pressInBar("Experiments");
    await page.expectVisible(page.region.getByRole("tab", { name: "Sweep", selected: true }));
    await openExperiment(page, "What if");
    assert.equal(await row.innerText(), clickedRow);

    await page.button("Analyze the current cluster").click();
    await page.expectVisible(whatIf.getByText("There is no monitor to spare"));
    await row.waitFor({ state: "detached" });
    page.assertNoComplaints();
  }));

test("What if uses the moment on screen", () =>
  withPage({}, async (page) => {
    await page.open("?scenario=leader-dies&t=30000&autoplay=0");
    await openExperiment(page, "What if");
    const whatIf = panel(page, "What if");
    await whatIf.getByText("You can lose one more monitor").waitFor();
    await whatIf.getByRole("row", { name: /^mon\.b\s*leader/ }).waitFor();
    await page.page.evaluate(() => document.querySelector("mon-scope").cluster.seek(10_000));
    await whatIf.getByText("You can lose 2 more monitors").waitFor();
    await page.monitor("e").click();
    await page.region.getByRole("menuitem", { name: "Kill", exact: true }).click();
    await whatIf.getByText("You can lose one more monitor").waitFor();
    page.assertNoComplaints();
  }));

test("what happened can stop the run when it happens again", () =>
  withPage({}, async (page) => {
    await page.open(LEADER_DIES);
    await page.eventDetails();
    await page.button("Show the code").click();
    await page.button("Stop here next time").click();
    await page.region.getByText("branch HVIC-5 mon 4", { exact: true }).waitFor();
    page.assertNoComplaints();
  }));

test("on a phone each panel gets 300 px, and nothing scrolls sideways", () =>
  withPage({ viewport: { width: 360, height: 740 } }, async (page) => {
    await page.open(LEADER_DIES);
    await page.eventDetails();
    assert.ok((await panel(page, "Why").boundingBox()).height >= 300);
    assert.equal(await page.overhang(), 0);
    for (const name of ["Code", "Inspect", "Log", "Sequence"]) {
      await tab(page, name).click();
      assert.equal(await page.overhang(), 0);
    }
    page.assertNoComplaints();
  }));

test("the sequence diagram follows the clock, seeks, expands and is exported", () =>
  withPage({}, async (page) => {
    await page.open("?scenario=leader-dies&t=15000&autoplay=0&panel=sequence");
    const row = (name) => panel(page, "Sequence").getByRole("button", { name });
    const current = (name) => row(name).and(page.region.locator("[aria-current]"));
    await current(/until mon\.b's lease timeout fires/).waitFor();
    await row(/ack 5 from mon\.d to mon\.b; 3 of 5 votes/).click();
    await current(/ack 5 from mon\.d/).waitFor();
    await clock(page).getByText("19.400").waitFor();
    const veil = await page.region.locator(".sequence-future rect").boundingBox();
    const isFaint = async (name) => {
      const { y, height } = await row(name).boundingBox();
      return y + height / 2 > veil.y && y + height / 2 < veil.y + veil.height;
    };
    assert.deepEqual([await isFaint(/ack 5 from mon\.d/), await isFaint(/Paxos: 3 collect/)], [false, true]);
    await row(/Paxos: 3 collect/).press("Enter");
    await current(/Paxos: 3 collect/).waitFor();
    await row(/collect from mon\.b/).waitFor();
    const [download] = await Promise.all([
      page.page.waitForEvent("download"),
      page.export("Sequence diagram (SVG)"),
    ]);
    assert.equal(download.suggestedFilename(), "leader-dies-sequence.svg");
    page.assertNoComplaints();
  }));

test("during playback, Why names the new leader in the same frame as the headline", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?scenario=leader-dies&t=24370&autoplay=0");
    const why = await page.panel("Why");
    await page.button("Play").click();
    for (let frame = 0; frame < 300 && !(await page.verdict.innerText()).includes("mon.b leads"); frame++) {
      await page.advance(32);
    }
    assert.match(await why.innerText(), /At its timeout, mon\.b declared victory/);
  }));
