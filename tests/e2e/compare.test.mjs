// Two runs side by side: the form, the shared clock, injected faults, links, the element, stories and lessons.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { openExperiment } from "./states/experiments.mjs";
import { lessonOf } from "./states/lesson.mjs";
import { SLOW_VARIANT, SMOKE } from "./variants.mjs";

const withPage = harness();
const at = (ms, text) => `?t=${ms}&autoplay=0&s=${encodeURIComponent(text)}`;
const LEASES = "monitors 3\nat 12s kill 0\ncompare option mon_lease 2s";

const ring = (page, run) => page.region.getByRole("group", { name: run, exact: true });
const monitor = (page, run, says) => ring(page, run).getByRole("button", { name: new RegExp(`^mon\\.${says}`) });
const timeline = (page, run) => page.region.getByRole("slider", { name: new RegExp(`: ${run}$`) });
const table = (page) => page.region.getByRole("table", { name: "Outcomes since the first quorum" });
const marker = (page) => page.region.getByRole("button", { name: /^First difference/ });
const sheet = (page) => page.region.getByRole("region", { name: "Experiments" });
const field = (page, name) => sheet(page).getByLabel(name, { exact: true });

/** Waits until the table's row for a run begins with these cells. */
const expectRow = (page, ...cells) => page.expectVisible(table(page).getByRole("row", { name: cells.join(" ") }));

test("a comparison shows both runs, their difference, and where it begins", SMOKE, () =>
  withPage({}, async (page) => {
    await page.open(at(40_000, LEASES));
    await page.expectVerdict(/blocked \d\.\d s longer with “mon_lease 5s” than with “mon_lease 2s”/);
    await expectRow(page, "mon_lease 5s", "mon.b", "1");
    await expectRow(page, "mon_lease 2s", "mon.b", "1");

    const [upper, lower] = await Promise.all(["5s", "2s"].map((it) => timeline(page, `mon_lease ${it}`).boundingBox()));
    assert.deepEqual([upper.x, upper.width], [lower.x, lower.width]);

    await marker(page).press("Enter");
    await expectRow(page, "mon_lease 5s", "none", "0");
    await expectRow(page, "mon_lease 2s", "mon.b", "1");
    assert.ok((await marker(page).textContent()).includes(((await page.now()) / 1000).toFixed(1)));
    page.assertNoComplaints();
  }));

test("a compared setting that has no effect is pointed out", () =>
  withPage({}, async (page) => {
    await page.open(at(20_000, "monitors 3\ncompare option paxos_propose_interval 5s"));
    await page.expectVisible(page.region.getByText("paxos_propose_interval has no effect on the simulation"));
    page.assertNoComplaints();
  }));

test("nothing is claimed about a run after a limit has stopped it", SLOW_VARIANT, () =>
  withPage({}, async (page) => {
    await page.open(at(2_000_000, "monitors 15\ncompare at 10s pause 0 1 2 3 4 5 6\ncompare at 10s kill 7"));
    await page.expectVerdict(/stopped at .*Later times cannot be compared/);
    await page.expectVisible(table(page).getByRole("row", { name: /unknown 0 ≥/ }));
    await page.expectVisible(page.region.getByText(/^Stopped at /));
  }));

test("the runs are side by side on a laptop, and stacked on a phone", async () => {
  for (const width of [1366, 360]) {
    await withPage({ viewport: { width, height: 740 } }, async (page) => {
      await page.open(at(20_000, LEASES));
      await page.settle();
      const [one, other] = await Promise.all(["5s", "2s"].map((it) => ring(page, `mon_lease ${it}`).boundingBox()));
      assert.ok(width > 360 ? one.y === other.y && one.x + one.width <= other.x : one.y + one.height <= other.y);
      assert.equal(await page.overhang(), 0);
    });
  }
});

test("one clock drives both runs, whichever timeline moves it", () =>
  withPage({}, async (page) => {
    await page.open(at(13_000, LEASES));
    const position = (run) => timeline(page, run).getAttribute("aria-valuenow");
    const expectAligned = async () => {
      const now = String(Math.floor(await page.now()));
      for (const run of ["mon_lease 5s", "mon_lease 2s"]) {
        await page.until(async () => (await position(run)) === now, `${run} is at ${now}`);
      }
    };
    // Only the second run has an election this early.
    await timeline(page, "mon_lease 2s").press("PageUp");
    await page.until(async () => (await page.now()) > 13_000, "playback starts");
    await page.expectVisible(page.button("Play"));
    assert.ok((await page.now()) > 13_000 && (await page.now()) < 17_000);
    await expectAligned();
    await timeline(page, "mon_lease 5s").press("Home");
    await expectAligned();
    await page.hurry();
    await page.button("Play").click();
    await expectRow(page, "mon_lease 5s", "mon.b", "1");
    await expectRow(page, "mon_lease 2s", "mon.b", "1");
    await timeline(page, "mon_lease 2s").press("Space");
    await page.button("Play").waitFor();
    await expectAligned();
    page.assertNoComplaints();
  }));

test("a fault in either run goes to both, and so does its undo", SMOKE, () =>
  withPage({}, async (page) => {
    await page.open(at(10_000, "monitors 3\ncompare monitors 5"));
    const kill = async (run, name) => {
      await monitor(page, run, name).press("Enter");
      await page.region.getByRole("menuitem", { name: "Kill", exact: true }).press("Enter");
    };
    await kill("3 monitors", "a");
    await kill("5 monitors", "b");
    for (const run of ["3 monitors", "5 monitors"]) {
      for (const name of ["a", "b"]) await monitor(page, run, `${name}, .*down`).waitFor();
    }
    await kill("5 monitors", "e");
    await page.region.getByText("mon.e exists in only one run").waitFor();
    await monitor(page, "5 monitors", "e, .*peon").waitFor();

    await page.page.evaluate(() => document.querySelector("mon-scope").cluster.runUntil(40_000));
    await expectRow(page, "3 monitors", "none", "0", "≥30.0 s");
    await expectRow(page, "5 monitors", "mon.c", "1");

    await page.region.getByRole("button", { name: /^Undo/ }).click();
    for (const run of ["3 monitors", "5 monitors"]) await monitor(page, run, "b, .*peon").waitFor();
    page.assertNoComplaints();
  }));

test("a monitor that only the second run has can be selected and partitioned", () =>
  withPage({}, async (page) => {
    await page.open(at(10_000, "monitors 3\ncompare monitors 4"));
    await (await page.tool("Cut link")).click();
    await monitor(page, "4 monitors", "d").click();
    await monitor(page, "3 monitors", "a").click();
    await monitor(page, "4 monitors", "d").focus();
    await page.share("Link");
    await page.region.getByRole("textbox", { name: "Link to this moment" }).press("Escape");

    await (await page.tool("Partition")).click();
    await monitor(page, "4 monitors", "a").click();
    await page.button("Cut off").click();
    await page.page.evaluate(() => document.querySelector("mon-scope").cluster.runUntil(50_000));
    for (const run of ["3 monitors", "4 monitors"]) await expectRow(page, run, "mon.b");
    page.assertNoComplaints();
  }));

test("the second run catches up after a fault late in a long run", SLOW_VARIANT, () =>
  withPage({}, async (page) => {
    await page.open(at(3_600_000, "monitors 5\ncompare edition modern"));
    const position = () => timeline(page, "Pacific").getAttribute("aria-valuenow");
    await page.until(async () => (await position()) === "3600000", "the second run is at 1 hour");
    await monitor(page, "Luminous", "a").press("Enter");
    await page.region.getByRole("menuitem", { name: "Kill", exact: true }).press("Enter");
    await monitor(page, "Pacific", "a, .*down").waitFor();
    assert.equal(await page.now(), 3_600_000);
    page.assertNoComplaints();
  }));

test("the panels explain the chosen run", () =>
  withPage({}, async (page) => {
    await page.open(at(22_000, LEASES));
    const why = await page.panel("Why");
    await why.locator("[aria-current]").getByText(/waited up to 5 s/).waitFor();
    await why.getByRole("button", { name: "mon_lease 2s" }).press("Enter");
    await why.getByText(/leads, because/).first().waitFor();
    await monitor(page, "mon_lease 5s", "c").focus();
    await why.getByRole("button", { name: "mon_lease 5s", pressed: true }).waitFor();
    page.assertNoComplaints();
  }));

test("the form changes the strategy, the edition, the monitors, an option or an action", () =>
  withPage({}, async (page) => {
    for (const [what, runs] of [
      ["Election strategy", ["classic", "connectivity"]],
      ["Ceph release", ["Luminous", "Pacific"]],
      ["Number of monitors", ["3 monitors", "5 monitors"]],
      ["Ceph option", ["mon_lease 5s", "mon_lease 2s"]],
      ["One action", ["kill mon.a", "quorum exit mon.a"]],
    ]) {
      await page.open(at(40_000, `title ${what}\nmonitors 3\nat 12s kill 0`));
      await openExperiment(page, "Compare");
      await field(page, "What to change").selectOption({ label: what });
      await page.button("Run side by side").press("Enter");
      for (const run of runs) await expectRow(page, run, "mon.b");
    }
    await openExperiment(page, "Compare");
    await page.button("Continue with “quorum exit mon.a” only").press("Enter");
    await page.expectVerdict("mon.b leads");
    await page.expectMonitor("a", "exited");
    page.assertNoComplaints();
  }));

test("the form adds a fault to a healthy cluster, so that the runs differ at once", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?mode=sandbox&autoplay=0");
    for (const [label, question, verdict] of [
      ["Election strategy", "a link to the leader fails", /^Elections keep repeating with “classic”/],
      ["Number of monitors", "3 monitors crash", /blocked/],
      ["One action", "the leader crashes", /blocked/],
    ]) {
      await openExperiment(page, "Compare");
      await field(page, "What to change").selectOption({ label });
      await sheet(page).getByRole("radio", { name: `What if ${question}?`, checked: true }).waitFor();
      await page.button("Run side by side").click();
      await page.expectVerdict(verdict);
      await (await page.tool("Undo")).click();
    }
    page.assertNoComplaints();
  }));

test("the form explains what is wrong", () =>
  withPage({}, async (page) => {
    await page.open(at(0, "monitors 5\nat 12s kill 4"));
    await openExperiment(page, "Compare");
    await field(page, "What to change").selectOption({ label: "Number of monitors" });
    for (const [value, message] of [
      ["3", "names mon.e, which does not exist"],
      ["5", "the two runs would be the same"],
      ["<b>", "<b>"],
    ]) {
      await field(page, "Second run").fill(value);
      await field(page, "Second run").press("Enter");
      await sheet(page).getByRole("alert").filter({ hasText: message }).waitFor();
    }
  }));

test("a shared link has the comparison and the injected faults", () =>
  withPage({}, async (page) => {
    await page.open(at(10_000, "monitors 3\ncompare monitors 5"));
    await page.page.evaluate(() => {
      const { cluster } = document.querySelector("mon-scope");
      cluster.apply({ do: "kill", mon: [0, 1] });
      cluster.runUntil(40_000);
    });
    await page.share("Link");
    const field = page.region.getByRole("textbox", { name: "Link to this moment" });
    await page.until(async () => (await field.inputValue()).startsWith("http"), "the link is ready");
    const link = await field.inputValue();
    await withPage({}, async (other) => {
      await other.page.goto(link);
      await other.ready();
      await expectRow(other, "3 monitors", "none");
      await expectRow(other, "5 monitors", "mon.c");
    });
  }));

for (const width of [800, 360]) {
  test(`an element makes room for a comparison (${width} wide)`, () =>
    withPage({ viewport: { width, height: 900 } }, async (page) => {
      await page.openFixture("compare.html");
      await page.ready();
      await expectRow(page, "mon_lease 2s", "mon.b", "1");
      await page.settle();
      const host = await page.page.locator("mon-scope").boundingBox();
      const lowest = await page.button("Play").boundingBox();
      assert.ok(lowest.y + lowest.height <= host.y + host.height);
      page.assertNoComplaints();
    }));
}

test("a real run is shown beside its simulation, on the same clock", SMOKE, () =>
  withPage({}, async (page) => {
    const real = "Real Ceph 20.2.4";
    await page.open("?scenario=simulated-and-real&t=24500&autoplay=0");
    await page.expectVisible(monitor(page, "Simulated", "b.*leader"));
    await page.expectVisible(monitor(page, real, "b.*candidate.*observed"));
    await page.expectVisible(monitor(page, real, "a.*down.*inferred"));

    const { width, height } = await timeline(page, real).boundingBox();
    await timeline(page, real).click({ position: { x: width * 0.75, y: height / 3 } });
    await page.expectVerdict(/the real monitors have blocked map updates 1\.1 s longer/);
    await expectRow(page, real, "mon.b", "1");
    const position = (run) => timeline(page, run).getAttribute("aria-valuenow");
    assert.equal(await position("Simulated"), await position(real));

    await monitor(page, real, "b.*leader").click();
    await page.expectVisible(page.region.getByText("The real run is a recording."));
    await monitor(page, "Simulated", "b").click();
    await page.region.getByRole("menuitem", { name: /^Kill/ }).first().click();
    await page.expectVisible(page.region.getByText("The changes apply only to the simulation."));
    await expectRow(page, "Simulated", "none");
    await expectRow(page, real, "mon.b", "1");
    page.assertNoComplaints();
  }));

test("playback pauses at the end of a real run", () =>
  withPage({}, async (page) => {
    await page.open("?scenario=simulated-and-real&t=39000&autoplay=0");
    await page.button("Play").click();
    await page.until(async () => (await page.now()) === 40_000, "the recording has ended");
    await page.expectVisible(page.button("Play"));
    await expectRow(page, "Real Ceph 20.2.4", "mon.b", "1");
  }));

test("a comparison is shown in Chinese", () =>
  withPage({}, async (page) => {
    await page.open(`${at(32_000, "monitors 3\nat 12s kill 0\ncompare monitors 4")}&lang=zh`);
    await page.page.getByRole("heading", { name: "两次运行的结果大致相同" }).waitFor();
    await page.page.getByRole("row", { name: /^4 个 monitor mon\.b 1/ }).waitFor();
  }));

test("a lesson compares two runs without giving its answer away, and then continues with one", () =>
  withPage({}, async (page) => {
    await page.open("?src=course/06-leaving-politely/lesson.en.txt&speed=100");
    await ring(page, "kill mon.a").waitFor();
    assert.equal(await marker(page).count(), 0);
    await lessonOf(page).goOn.click();
    await page.button("Just show me").waitFor();
    assert.equal(await table(page).isVisible(), false);
    await page.page.evaluate(() => document.querySelector("mon-scope").cluster.runUntil(39_000));
    await ring(page, "kill mon.a").waitFor({ state: "detached" });
    await page.expectVerdict("mon.b leads");
    page.assertNoComplaints();
  }));
