// What the page says of a cluster that Ceph printed.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { diagnose, monStat, openLogs, pasted, recorded, reportOf, submit } from "./states/troubleshoot.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();

test("a report on healthy input states its limits, opens the guide, and simulates restarts", () =>
  withPage({ viewport: { width: 360, height: 740 } }, async (page) => {
    const diagnosis = await diagnose(page, monStat("0,1,2,3,4 a,b,c,d,e"));
    await diagnosis.getByRole("heading", { name: /^Quorum: 5 of 5 \(mon\.a/ }).waitFor();
    await diagnosis.getByText(/recognized no fault in the input.*cannot know what has happened since/).waitFor();
    assert.doesNotMatch(await diagnosis.innerText(), /tolerate|systemctl/);
    const hasText = /a restart with 5 s of downtime blocks map updates for \d+ to \d+ s/;
    const costs = diagnosis.getByRole("listitem").filter({ hasText });
    assert.equal(await costs.count(), 5);
    assert.match(await costs.last().textContent(), /^Stop mon\.a/, "the leader last");
    assert.equal(await diagnosis.getByText(/5 s of downtime/).count(), 5, "each time is stated once");

    await diagnosis.getByRole("button", { name: "Open the restart guide" }).click();
    await diagnosis.getByText("To replace a working monitor").waitFor();
    const focused = await diagnosis.locator(":focus").textContent();
    assert.equal(focused, "Restart, upgrade, add or remove a monitor");
    assert.equal(await page.overhang(), 0);
    page.assertNoComplaints();
  }));

test("what keeps a monitor out is shown, and still known after a reload", SMOKE, () =>
  withPage({}, async (page) => {
    const answer = (name, rank, state, quorum, third) => {
      const mons = ["10.9.0.1", "10.9.0.2", third].map((addr, nth) => ({ name: "abc"[nth], addr: `${addr}:6789/0` }));
      const monmap = { epoch: 3, fsid: "f", mons };
      return JSON.stringify({ name, rank, state, quorum, outside_quorum: [], election_epoch: 12, monmap });
    };
    const answers = [answer("a", 0, "leader", [0, 1], "10.9.0.3"), answer("c", 2, "electing", [], "10.20.0.3")];
    const diagnosis = await diagnose(page, answers.join("\n"));
    const sentence = "mon.c is listening on 10.20.0.3, but the other monitors expect it at 10.9.0.3.";
    const reason = diagnosis.getByText(sentence);
    await reason.waitFor();
    await diagnosis.getByRole("button", { name: "Simulate: Watch mon.c" }).click();
    await page.button("Pause the run").press("Enter");
    await page.page.evaluate(() => document.querySelector("mon-scope").cluster.seek(20_000));
    await page.expectMonitor("a", "leader");
    await page.expectMonitor("c", "candidate");
    await page.page.reload();
    await diagnosis.getByRole("heading", { name: /^Quorum: 2 of 3/ }).waitFor();
    await page.button("Back to the report").click();
    await reason.waitFor();
    page.assertNoComplaints();
  }));

test("what can't be read is refused, and nothing on the stage is lost", () =>
  withPage({}, async (page) => {
    await page.open("?autoplay=0&scenario=cold-start");
    const text = "bash: ceph: command not found";
    await page.drop(text);
    await page.region.getByRole("alert").filter({ hasText: "ceph daemon mon.X mon_status" }).waitFor();
    await page.monitor("a").waitFor();
    await submit(page, text);
    const refusal = "The input could not be read for the following reasons:";
    const alert = page.region.getByRole("alert").filter({ hasText: refusal });
    assert.match(await alert.innerText(), /ceph daemon mon\.X mon_status/);
    assert.doesNotMatch(await alert.innerText(), /`/);
    assert.equal(await page.region.getByRole("textbox", { name: "Document" }).inputValue(), text);
    const title = await page.page.evaluate(() => document.querySelector("mon-scope").cluster.scenario().title);
    assert.equal(title, "Cold start");
    page.assertNoComplaints();
  }));

test("a link can go into a public ticket: one press takes all names out", SMOKE, () =>
  withPage({}, async (page) => {
    await diagnose(page, monStat("0,1 a,b").replaceAll(/\b([a-e])=/g, "acme-$1=").replace(" a,b", " acme-a,acme-b"));
    await page.share("Link");
    const dialog = page.region.getByRole("dialog");
    await dialog.getByRole("button", { name: "Replace all names, addresses and sites" }).click();
    await page.monitor("MON_5").waitFor();
    await page.until(async () => !(await page.region.getByText("acme").count()), "no name is left");
    const link = dialog.getByRole("textbox", { name: "Link to this moment" });
    await page.until(async () => (await link.inputValue()).length < 400, "it is compressed");
    const again = await page.page.context().newPage();
    await again.goto(await link.inputValue());
    const there = again.getByRole("region", { name: "Monitor cluster" });
    await there.getByRole("heading", { name: /^No quorum: only 2 of 5 monitors responded/ }).waitFor();
    assert.equal(await there.getByText("acme").count(), 0);
    page.assertNoComplaints();
  }));

test("a log says who called elections and why, and a run like it stands on the stage", () =>
  withPage({}, async (page) => {
    await page.open("?autoplay=0");
    const log = "08-octopus-ceph.log-third-comes-and-goes.log";
    await page.drop(await readFile(new URL(`../logs/fragments/${log}`, import.meta.url), "utf8"), "ceph.log");
    const logs = reportOf(page);
    await logs.getByText(/\d elections? in/).first().waitFor();
    await logs.getByRole("button", { name: "Simulate a run like this" }).click();
    await logs.getByText("Simulation: Faults similar to those in your logs").waitFor();
    await page.monitor("oak0").waitFor();
    page.assertNoComplaints();
  }));

test("a shared scenario says what it lacks, but Ceph output in a URL is complete", () =>
  withPage({}, async (page) => {
    const status = monStat("0,1,2,3,4 a,b,c,d,e");
    const report = reportOf(page);
    await page.page.route("**/status.txt", (route) => route.fulfill({ body: status }));
    for (const query of ["?src=status.txt", `#s=${encodeURIComponent(status)}`]) {
      await page.open(query);
      for (const step of [() => {}, () => page.page.reload()]) {
        await step();
        await report.getByText("recognized no fault in the input").waitFor();
        assert.doesNotMatch(await report.innerText(), /shared scenario/);
      }
    }
    await page.share("Link");
    const recipient = await page.page.context().newPage();
    await recipient.goto(await page.region.getByRole("textbox", { name: "Link to this moment" }).inputValue());
    const shared = recipient.getByRole("region", { name: "Diagnosis" });
    await shared.getByText("rebuilt from a shared scenario").waitFor();
    await shared.getByRole("button", { name: /Stop mon\.a/ }).waitFor();
    page.assertNoComplaints();
  }));

test("the view of a firewalled monitor does not lead to monmap surgery", () =>
  withPage({}, async (page) => {
    const diagnosis = await diagnose(page, await pasted("advice/firewalled.json"));
    assert.doesNotMatch(await diagnosis.innerText(), /permanently lost|is not running/);
    assert.doesNotMatch(await diagnosis.textContent(), /inject-monmap/);
    const findings = diagnosis.getByRole("list", { name: "Findings" });
    await findings.getByText("mon.c is probing, and has not formed a quorum with mon.a and mon.b").waitFor();
    await page.expectMonitor("a", "unknown");
    page.assertNoComplaints();
  }));

test("a bare monmap is not called healthy, also after a reload", () =>
  withPage({}, async (page) => {
    const diagnosis = await diagnose(page, await pasted("mon_dump.txt"));
    const verdict = diagnosis.getByRole("heading", { level: 2 });
    assert.equal(await verdict.textContent(), "The input does not show whether there is a quorum.");
    await page.page.reload();
    assert.equal(await verdict.textContent(), "The input does not show whether there is a quorum.");
    page.assertNoComplaints();
  }));

test("a crafted fsid in a link does not reach a command", SMOKE, () =>
  withPage({}, async (page) => {
    const scenario = 'monitors 3\nfsid "x; echo HELLO #"\nimported "ceph status" outside a\nmon a starts down';
    await page.open(`?autoplay=0&s=${encodeURIComponent(scenario)}`);
    const diagnosis = page.region.getByRole("region", { name: "Diagnosis" });
    await diagnosis.getByRole("combobox", { name: "Commands for" }).selectOption("cephadm");
    assert.doesNotMatch(await diagnosis.textContent(), /HELLO/);
    await diagnosis.getByText(/^systemctl status ceph-FSID@mon\.a$/).waitFor();
    page.assertNoComplaints();
  }));

test("several status files are diagnosed together, and an empty one counts", () =>
  withPage({}, async (page) => {
    await page.open("?autoplay=0");
    await openLogs(page, await recorded("frozen", /\.txt\.gz$/));
    const diagnosis = page.region.getByRole("region", { name: "Diagnosis" });
    const name = "Quorum: 2 of 3 (the leader, mon.b, plus mon.c).";
    await diagnosis.getByRole("heading", { name }).waitFor();
    await diagnosis.getByText("mon.a did not respond, and may be hung.").waitFor();
    page.assertNoComplaints();
  }));

test("status output and logs are diagnosed together", SMOKE, () =>
  withPage({}, async (page) => {
    await page.open("?autoplay=0");
    const logs = await openLogs(page, await recorded("wrong-key", /\.gz$/));
    await logs.getByText("mon.c is running but cannot authenticate with the other monitors.").waitFor();
    await logs.getByText("Quorum: 2 of 3 (the leader, mon.a, plus mon.b).").waitFor();
    page.assertNoComplaints();
  }));

test("a health check is a fault, even if all monitors are in quorum", () =>
  withPage({}, async (page) => {
    const status = "health: HEALTH_ERR\nmon c is very low on available space\nmon: 3 daemons, quorum a,b,c (age 5m)";
    const diagnosis = await diagnose(page, status);
    await diagnosis.getByText("mon.c is almost out of disk space.").waitFor();
    assert.doesNotMatch(await diagnosis.textContent(), /recognized no fault/);
    page.assertNoComplaints();
  }));

test("a link to a moment stays in the simulation, which repeats the observed verdict", () =>
  withPage({}, async (page) => {
    const scenario = 'monitors 3\nimported "ceph status" outside a\nmon a starts down';
    await page.open(`?autoplay=0&t=20000&s=${encodeURIComponent(scenario)}`);
    await reportOf(page).getByText("Simulation of your cluster").waitFor();
    await reportOf(page).getByRole("heading", { level: 2 }).waitFor();
    await page.expectMonitor("b", "leader");
    await page.button("Back to the report").click();
    await reportOf(page).getByRole("heading", { name: "Monitors" }).waitFor();
    page.assertNoComplaints();
  }));

test("evidence that is dropped outside its case starts a new one, which can take the old evidence", () =>
  withPage({}, async (page) => {
    const report = await diagnose(page, monStat("0,1,2 a,b,c"));
    await page.region.getByRole("link", { name: "Learn", exact: true }).click();
    await page.drop(await pasted("mon_dump.txt"), "dump.txt");
    await report.getByText("Started a new troubleshooting case.").waitFor();
    await report.getByText("Read: dump.txt.").waitFor();
    await page.button("Add the previous case's evidence").click();
    await report.getByText("Read: paste 1 and dump.txt.").waitFor();
    await page.button("Remove paste 1").click();
    await report.getByText("Read: dump.txt.").waitFor();
    page.assertNoComplaints();
  }));

test("a scenario that is submitted as evidence opens in the player", () =>
  withPage({}, async (page) => {
    await submit(page, "title Mine\nmonitors 3");
    await page.monitor("c").waitFor();
    assert.equal(await reportOf(page).count(), 0);
    assert.equal(await page.page.evaluate(() => document.querySelector("mon-scope").cluster.scenario().title), "Mine");
    page.assertNoComplaints();
  }));

test("a page that cannot start a worker diagnoses on its own thread", () =>
  withPage({}, async (page) => {
    await page.page.addInitScript(() => delete window.Worker);
    const report = await diagnose(page, monStat("0,1,2 a,b,c"));
    await report.getByRole("heading", { name: /^Quorum: 3 of 5/ }).waitFor();
    page.assertNoComplaints();
  }));

test("if the engine cannot be fetched, the text stays and a second try works", () =>
  withPage({}, async (page) => {
    await page.page.context().route("**/monscope-files_bg.wasm", (route) => route.abort(), { times: 1 });
    await submit(page, monStat("0,1,2 a,b,c"));
    await page.region.getByRole("alert").filter({ hasText: "The diagnosis engine failed" }).waitFor();
    await page.button("Diagnose").click();
    await reportOf(page).getByRole("heading", { name: /^Quorum: 3 of 5/ }).waitFor();
  }));

test("the case and its anonymity survive a change of language", () =>
  withPage({}, async (page) => {
    await diagnose(page, monStat("0,1 a,b").replaceAll("c=", "acme="));
    await page.button("Anonymize").click();
    await page.region.getByText("中文").click();
    const report = page.page.getByRole("region", { name: "诊断" });
    await report.getByRole("button", { name: "匿名化", pressed: true }).waitFor();
    assert.doesNotMatch(await report.textContent(), /acme/);
    await report.getByRole("button", { name: "匿名化" }).click();
    await report.getByText("mon.acme").first().waitFor();
    assert.doesNotMatch(page.page.url(), /acme|[?#&]s=/);
    page.assertNoComplaints();
  }));

test("a report from a link shows the link's epoch, and a shared report shows no simulated one", () =>
  withPage({}, async (page) => {
    const mons = ["a", "b", "c"].map((name, rank) => ({ rank, name, addr: `10.1.0.${rank + 1}:6789/0` }));
    const quorum = { quorum: [0, 1, 2], quorum_names: ["a", "b", "c"], quorum_leader_name: "a" };
    // The second link finds the case of the first in session storage.
    for (const epoch of [14, 20]) {
      const status = { election_epoch: epoch, ...quorum, monmap: { epoch: 3, fsid: "f", mons } };
      await page.page.goto("about:blank");
      await page.open(`#s=${encodeURIComponent(JSON.stringify(status))}`);
      await page.expectMonitor("a", `epoch ${epoch}.*observed`);
    }
    await page.share("Link");
    const field = page.region.getByRole("textbox", { name: "Link to this moment" });
    await page.until(async () => /\bs=eJ/.test(await field.inputValue()), "the link is compressed");
    const link = await field.inputValue();
    await page.page.goto("about:blank");
    await page.page.goto(link);
    await page.ready();
    const back = page.button("Back to the report");
    await back.or(reportOf(page)).first().waitFor();
    if (await back.isVisible()) await back.click();
    await page.expectMonitor("a", "observed");
    assert.doesNotMatch(await page.monitor("a").getAttribute("aria-label"), /epoch \d/);
  }));

test("prose around a pasted scenario is named in a notice", () =>
  withPage({}, async (page) => {
    await page.open("?mode=sandbox");
    // The page reads the first text itself, and the worker reads the others.
    for (const [text, notice] of [
      ["Hi,\n```\nmonitors 4\n```\nThanks a lot.", "Lines 1, 5 were skipped"],
      ["monitors 6\nThanks a lot.", "copy only the scenario"],
      ["monitors 3\nkill 0", "at 10s kill 0"],
    ]) {
      await page.drop(text, "mail.txt");
      await page.region.getByText(notice).first().waitFor();
    }
  }));
