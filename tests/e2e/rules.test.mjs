// Turning off an election rule. src/view/tests/view/rules.rs checks the runs and their explanations.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { openExperiment } from "./states/experiments.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const LAPTOP = { clock: "manual", viewport: { width: 1366, height: 657 } };
const PHONE = { viewport: { width: 360, height: 640 }, hasTouch: true };
const FAILOVER = "monitors 5\nat 10s kill a";

const link = (scenario, query = "") => `?autoplay=0&t=30000${query}#s=${encodeURIComponent(scenario)}`;
const settings = (page) => page.region.getByRole("region", { name: "Settings of this run" });
const checkbox = (page, name) => settings(page).getByRole("checkbox", { name, exact: true });
const notice = (page, rule) => page.page.getByText(`Not Ceph: the rule “${rule}” is off.`, { exact: true });
const rulesOff = (page) => page.page.evaluate(() => document.querySelector("mon-scope").cluster.scenario().rules_off);

test("without the majority rule, a cut-off monitor leads too, and a link shows the conflicting commit", SMOKE, () =>
  withPage(LAPTOP, async (page) => {
    await page.open("?mode=sandbox&autoplay=0");
    await page.pressInBar(/^Settings of this run/);
    assert.equal(await checkbox(page, "majority").isVisible(), false, "the group starts collapsed");
    await settings(page).getByText("Election rules").click();
    await checkbox(page, "majority").uncheck();
    await page.button("Restart with these settings").click();
    await page.expectVisible(notice(page, "majority"));
    assert.equal(await settings(page).count(), 0, "the settings would cover Why");
    await page.page.evaluate(() => {
      const { cluster } = document.querySelector("mon-scope");
      cluster.apply({ do: "partition", groups: [["a"], ["b", "c", "d", "e"]] });
      cluster.runUntil(40_000);
      for (const mon of ["a", "b"]) cluster.apply({ do: "commit", n: 1, mon });
      cluster.runUntil(41_000);
    });
    await page.expectVerdict("Two working leaders");
    await page.share("Link");
    const url = new URL(await page.region.getByRole("textbox", { name: "Link to this moment" }).inputValue());
    await page.page.goto("about:blank");
    await page.open(url.search + url.hash);
    await page.expectVerdict("Two working leaders");
    await page.expectVisible(page.verdictLines.filter({ hasText: /^Quorums a \| b c d e\. Conflicting commits/ }));
    await page.expectVisible(notice(page, "majority"));
    page.assertNoComplaints();
  }));

test("a later release turns the rules back on, with a notice", () =>
  withPage(LAPTOP, async (page) => {
    await page.open(link("monitors 3\nrule voter_grace off"));
    await page.pressInBar(/^Settings of this run/);
    assert.equal(await checkbox(page, "voter_grace").isChecked(), false);
    await settings(page).getByRole("combobox", { name: "Ceph release" }).selectOption({ label: "Squid" });
    await page.expectVisible(settings(page).getByText(/^All election rules are on again/));
    assert.ok((await checkbox(page, "voter_grace").isChecked()) && (await checkbox(page, "voter_grace").isDisabled()));
    await page.button("Restart with these settings").click();
    await page.expectVisible(page.region.getByText(/^All election rules are on again/).last());
    assert.deepEqual([await rulesOff(page), await notice(page, "voter_grace").count()], [undefined, 0]);
  }));

test("the Code tab marks the changed line, and Practice is not offered", () =>
  withPage(LAPTOP, async (page) => {
    await page.open(link("monitors 3\nrule wait_for_all off\nat 0s boot a b", "&panel=code&mon=a&practice=1"));
    await page.expectVisible(page.region.getByText(/^Practice asks about Ceph's decisions/));
    const code = page.region.getByRole("tabpanel", { name: "Code" });
    const changedLine = code.getByRole("listitem").filter({ hasText: /^if acked_me\.size ≥ majority:/ });
    for (let step = 0; step < 5 && !(await changedLine.count()); step++) await page.button("Previous decision").click();
    assert.match(await changedLine.innerText(), /wait_for_all off/);
    assert.equal(await page.button("Practice").count(), 0);
    await page.button("Read about this step").click();
    await page.expectVisible(page.region.getByRole("dialog").getByText(/describe Ceph, with every rule on/));
  }));

test("the line of a rule links to its story, which plays the changed cluster beside Ceph", () =>
  withPage(LAPTOP, async (page) => {
    await page.open(link("monitors 3\nedition modern\nat 0s boot a b", "&panel=code&mon=a").replace("30000", "1000"));
    const code = page.region.getByRole("tabpanel", { name: "Code" });
    const line = code.getByRole("listitem").filter({ hasText: /^if acked_me\.size == monmap\.size:/ });
    for (let step = 0; step < 5 && !(await line.count()); step++) await page.button("Previous decision").click();
    await line.getByRole("button", { name: "Why this rule?" }).click();
    await page.expectVisible(page.region.getByText(/^Why does a candidate with a majority wait/));
    assert.deepEqual(await rulesOff(page), ["wait_for_all"]);
    page.assertNoComplaints();
  }));

test("the primer's table on Raft links to a story, in the primer's language", () =>
  withPage(LAPTOP, async (page) => {
    await page.open("");
    await page.page.goto(new URL("primer.zh.html", page.page.url()).href);
    await page.page.getByRole("link", { name: "Ceph 为什么要等" }).click();
    await page.page.getByText(/^候选者已经得到过半数的票/).filter({ visible: true }).first().waitFor();
  }));

test("Compare and Sweep offer the rules, and refuse a strategy while one is off", () =>
  withPage({}, async (page) => {
    await page.open(link(FAILOVER));
    const sheet = await openExperiment(page, "Sweep");
    await sheet.getByRole("combobox", { name: "Setting to vary" }).selectOption("voter_grace");
    await sheet.getByRole("button", { name: "Run sweep" }).click();
    await page.expectVisible(sheet.getByRole("row", { name: /^voter_grace=off/ }).first());

    await openExperiment(page, "Compare");
    await sheet.getByLabel("What to change").selectOption({ label: "Election rule" });
    await sheet.getByLabel("Rule", { exact: true }).selectOption({ label: "voter_grace" });
    await page.button("Run side by side").click();
    await page.expectVisible(page.region.getByRole("row", { name: /^Ceph mon\.b/ }));
    assert.equal(await notice(page, "voter_grace").count(), 1, "only the second run has the rule off");

    await page.open(link(`${FAILOVER}\nrule majority off`, "&seed=1"));
    await openExperiment(page, "Compare");
    await sheet.getByLabel("What to change").selectOption({ label: "Election strategy" });
    await page.button("Run side by side").click();
    await page.expectVisible(sheet.getByRole("alert").filter({ hasText: "only in Luminous" }));
  }));

test("a phone, a question and a figure all show the notice", () =>
  withPage(PHONE, async (page) => {
    await page.open(link('monitors 3\nrule majority off\nask 20s "Who leads?" a* b'));
    await page.expectVisible(notice(page, "majority"));
    const body = `<!doctype html><html lang="en"><meta charset="utf-8"><title>Figure</title>
      <script type="module" src="/docs/monscope/monscope-figure.js"></script>
      <mon-figure>${FAILOVER}\nrule admit_outsider off</mon-figure>`;
    await page.page.route("**/figure.html", (route) => route.fulfill({ contentType: "text/html", body }));
    await page.page.goto(`${page.origin}/figure.html`);
    await page.expectVisible(notice(page, "admit_outsider"));
  }));

test("Find denies a split brain only while the majority rule is on", SMOKE, () =>
  withPage({}, async (page) => {
    for (const [state, count] of [["on", 1], ["off", 0]]) {
      await page.page.goto("about:blank");
      await page.open(link(`monitors 3\nrule majority ${state}`));
      const sheet = await openExperiment(page, "Find");
      await sheet.getByRole("button", { name: "Search", exact: true }).click();
      await sheet.getByRole("button", { name: "Open this run" }).waitFor();
      assert.equal(await sheet.getByText(/not a split brain/).count(), count);
    }
  }));

const outcomes = (page) => page.region.getByRole("table", { name: "Outcomes since the first quorum" });

test("a story's notes replace the comparing sentence and the table, but its conflict stays after a heal", () =>
  withPage(LAPTOP, async (page) => {
    await page.open("?scenario=why-majority&notes=wait&autoplay=0");
    const conflict = page.region.getByText("Conflicting commits: version 2 has two values.", { exact: true });
    await page.steps.fill("4");
    await page.expectVerdict("Comparison of “majority off” and “Ceph”");
    assert.deepEqual([await outcomes(page).count(), await conflict.count()], [0, 0]);
    await page.steps.fill("6");
    await page.expectVisible(conflict);

    await (await page.tool("Heal all")).click();
    await page.expectVisible(page.region.getByText(/the copies still conflict/).first());
    await page.expectVerdict("There is a conflicting commit with “majority off”");
    assert.ok((await outcomes(page).isVisible()) && (await conflict.isVisible()));
    page.assertNoComplaints();
  }));

test("a story that compares two runs keeps its caveat and its note, with or without steps", () =>
  withPage(LAPTOP, async (page) => {
    const story = 'monitors 3\ncompare option paxos_propose_interval 5s\nnote 1s "First."\nnote 20s "Second."';
    for (const notes of ["&notes=wait", ""]) {
      await page.page.goto("about:blank");
      await page.open(link(story, notes));
      await page.expectVisible(page.region.getByText("paxos_propose_interval has no effect on the simulation"));
      await page.expectVisible(page.region.getByText("Second.", { exact: true }).first());
      assert.deepEqual([await outcomes(page).count(), await page.page.locator("[part=verdict]").count()], [0, 1]);
    }
  }));

test("a story reaches its next note within 12 s, unless it has a speed of its own", () =>
  withPage(LAPTOP, async (page) => {
    for (const [speed, step] of [["", "5"], ["&speed=1", "4"]]) {
      await page.open(`?scenario=why-admit-outsider&notes=wait&autoplay=0${speed}`);
      await page.steps.fill("4");
      await page.button("Continue").click();
      await page.advance(12_500, 500);
      assert.equal(await page.steps.inputValue(), step);
    }
  }));

for (const [width, height, present] of [[360, 640, 0], [1024, 768, 1], [1280, 720, 1], [1920, 1080, 1]]) {
  test(`a screen of ${width} px shows the state that a note describes`, () =>
    withPage({ clock: "manual", viewport: { width, height } }, async (page) => {
      for (const [story, ms, run, label] of [
        ["why-admit-outsider", 118_000, "admit_outsider off", "epoch 41"],
        ["why-voter-grace", 21_000, "voter_grace off", "3.4 s"],
        ["why-voter-grace", 21_000, "Ceph", "4.4 s"],
      ]) {
        await page.open(`?scenario=${story}&notes=wait&present=${present}&autoplay=0&t=${ms}`);
        await page.expectVisible(page.region.getByRole("group", { name: run, exact: true }).getByText(label).first());
      }
    }));
}
