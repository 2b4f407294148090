// Troubleshoot from the symptom to the simulated fix. diagnosis.test.mjs and logs.test.mjs have the slower cases.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { LESSON } from "./states/lesson.mjs";
import {
  TROUBLESHOOT, diagnose, monStat, openLogs, pasted, recorded, reportOf, submit,
} from "./states/troubleshoot.mjs";

const withPage = harness();

/** @param {import("playwright-core").Locator} locator */
const isFocused = (locator) => locator.evaluate((element) => element.matches(":focus"));

for (const viewport of [{ width: 1366, height: 768 }, { width: 360, height: 740 }]) {
  test(`each example shows its verdict, first finding and next step without scrolling (${viewport.width} px)`, () =>
    withPage({ viewport, hasTouch: viewport.width < 500 }, async (page) => {
      await page.open(TROUBLESHOOT);
      const report = reportOf(page);
      /** @type {[string, RegExp, RegExp][]} */
      const examples = [
        ["ceph -s hangs", /^No quorum/, /mon\.b and mon\.c are not running/],
        ["One monitor is out of quorum", /^Quorum: 2 of 3/, /mon\.c/],
        ["Repeated elections", /^No stable quorum: \d+ elections/, /mon\.a and mon\.b/],
      ];
      for (const [symptom, verdict, finding] of examples) {
        await page.button(`Show an example: ${symptom}`).click();
        const heading = report.getByRole("heading", { level: 2, name: verdict });
        await heading.waitFor();
        await page.until(() => isFocused(heading), "the verdict has the focus");
        const first = report.locator(".findings > li").first();
        assert.match(await first.innerText(), finding);
        for (const part of [heading, first.getByRole("button", { name: "Copy" }).first()]) {
          const { y, height } = await part.boundingBox();
          assert.ok(y >= 0 && y + height <= viewport.height, `${symptom}: ${await part.innerText()} is at ${y}`);
        }
        assert.doesNotMatch(await report.textContent(), /`/);
        assert.equal(await page.overhang(), 0);
        await page.button("New case").click();
      }
      page.assertNoComplaints();
    }));
}

test("several logs are one case: findings with their lines, the stage and the event log", () =>
  withPage({}, async (page) => {
    const report = await openLogs(page);
    await report.getByRole("heading", { level: 2, name: /the leader, mon\.c/ }).waitFor();
    await report.getByText(/^2026-11-23: 5 elections in 65 s\./).waitFor();
    const stop = report.getByRole("listitem").filter({ hasText: /^mon\.b is out of quorum/ }).first();
    await stop.getByText("Evidence (3)").click();
    await stop.getByText(/^mon\.[abc]\.log\.gz:\d+/).first().waitFor();
    await stop.getByText("systemctl status ceph-mon@b", { exact: true }).waitFor();

    await page.expectVerdict("mon.c leads");
    await stop.getByRole("button", { name: "Show me" }).press("Enter");
    await page.expectVerdict("Map updates blocked");
    await page.expectMonitor("b", "unknown");

    await page.monitor("b").press("Enter");
    await report.getByText("mon.b won the election in epoch 14 and formed a quorum with mon.d and mon.e.").waitFor();
    const events = report.getByRole("button", { name: /\d\d:\d\d:\d\d$/ });
    const own = await events.count();
    await report.getByRole("button", { name: "All monitors" }).click();
    await page.until(async () => (await events.count()) > own, "the events of the other monitors are back");
    page.assertNoComplaints();
  }));

test("every finding has a line below the verdict, and a mark on the cluster while it applies", () =>
  withPage({}, async (page) => {
    const report = await openLogs(page, await recorded("clock-peon-ahead", /\.gz$/));
    await page.expectMonitor("c", "peon.*clock skew$");
    assert.match(await report.innerText(), /Quorum: 3 of 3[^]*warning · The clock on mon\.c.*\snote · [^]*Details/);
    const lines = report.getByRole("list", { name: "Findings" }).getByRole("listitem");
    assert.equal(await lines.count(), await report.locator(".finding-title .strong").count());
    const mark = page.region.locator("[part=stage]").getByText("clock skew", { exact: true });
    await mark.waitFor();
    await page.button("Back to the start").click();
    await mark.waitFor({ state: "detached" });
    page.assertNoComplaints();
  }));

test("the findings come before a verdict that the quorum is unknown", () =>
  withPage({}, async (page) => {
    const report = await openLogs(page, await recorded("disk-full", /^ceph-mon\.c/));
    await page.expectMonitor("c", "down.*disk full$");
    assert.match(await report.innerText(), /its disk is full[^]*does not show whether there is a quorum[^]*Details/);
    page.assertNoComplaints();
  }));

test("the collection script fits the installation, and is offered again for inconclusive evidence", () =>
  withPage({ permissions: ["clipboard-read", "clipboard-write"] }, async (page) => {
    const copy = async (/** @type {string} */ method) => {
      await page.region.getByRole("combobox", { name: "Commands for" }).selectOption(method);
      await page.button("Copy the script").click();
      await page.button("Copied").waitFor();
      return page.page.evaluate(() => navigator.clipboard.readText());
    };
    await page.open(TROUBLESHOOT);
    assert.match(await copy("Rook"), /kubectl/);
    const script = await copy("cephadm");
    assert.match(script, /mon_status/);
    assert.doesNotMatch(script, /kubectl/);
    await page.region.getByText("Show the script").click();
    assert.equal(await page.region.locator(".collection details code").innerText(), script);
    await diagnose(page, await pasted("mon_dump.txt"));
    assert.equal(await copy("cephadm"), script);
    page.assertNoComplaints();
  }));

test("text that is pasted on a story is diagnosed, with commands for the deployment and a guide", () =>
  withPage({ permissions: ["clipboard-read", "clipboard-write"] }, async (page) => {
    const paste = async (/** @type {string} */ text) => {
      await page.page.evaluate((it) => navigator.clipboard.writeText(it), text);
      await page.page.keyboard.press("ControlOrMeta+v");
    };
    await page.open("?autoplay=0");
    await paste(`> Hi all,\n> ceph mon stat says:\n> ${monStat("0,1 a,b")}\n> Any idea?`);
    const report = reportOf(page);
    await report.getByRole("heading", { name: /^No quorum: only 2 of 5 monitors responded/ }).waitFor();
    const advice = "If the missing monitors are down, you only need to start one: mon.c, mon.d or mon.e.";
    await report.getByText(advice).waitFor();
    await report.getByText("systemctl status ceph-mon@c").waitFor();
    await report.getByRole("combobox", { name: "Commands for" }).selectOption("cephadm");
    await report.getByText("systemctl status ceph-FSID@mon.c").waitFor();
    await report.getByText("No quorum", { exact: true }).click();
    await report.getByText("A quorum needs more than half of the monitors listed in").waitFor();
    await paste("HEALTH_WARN mon a is low on available space");
    await report.getByText("Read: paste 1 and paste 2.").waitFor();
    page.assertNoComplaints();
  }));

test("a fix is labelled as a simulation, and leads back to what was observed", () =>
  withPage({}, async (page) => {
    const report = await openLogs(page, await recorded("majority-killed", /^mon_status/));
    await page.expectMonitor("a", "probing");
    assert.equal(await report.getByText(/In the simulation, starting mon\.b/).count(), 1, "it is predicted once");
    await report.getByRole("button", { name: "Simulate this fix: Start mon.b" }).press("Enter");
    await report.getByText("Simulation: Start mon.b").waitFor();
    await report.getByRole("heading", { name: /^No quorum/ }).waitFor();
    await page.until(() => isFocused(page.button("Back to the report")), "the way back has the focus");
    await page.page.evaluate(() => document.querySelector("mon-scope").cluster.seek(90_000));
    await page.expectMonitor("a", "leader");
    await page.button("Back to the report").press("Enter");
    await page.expectMonitor("a", "probing");
    await report.getByRole("heading", { name: "Findings" }).waitFor();
    page.assertNoComplaints();
  }));

test("evidence is added to the case, bad input changes nothing, and a reload keeps the case out of the URL", () =>
  withPage({}, async (page) => {
    const report = await openLogs(page, await recorded("wrong-key", /^ceph-s/));
    await report.getByText("Read: ceph-s.txt.gz.").waitFor();
    await openLogs(page, await recorded("wrong-key", /^ceph-mon\.c/));
    const cause = report.getByText("mon.c is running but cannot authenticate with the other monitors.");
    await cause.waitFor();
    await report.getByText("The new input was added to the current diagnosis.").waitFor();

    await submit(page, "hello");
    await page.region.getByRole("alert").filter({ hasText: "monscope did not recognize" }).waitFor();
    assert.equal(await report.getByRole("textbox", { name: "Document" }).inputValue(), "hello");
    assert.equal(await report.getByRole("button", { name: /^Remove/ }).count(), 2);

    await report.getByRole("combobox", { name: "Commands for" }).selectOption("Rook");
    await page.page.reload();
    await cause.waitFor();
    await report.getByText(/^kubectl -n rook-ceph/).first().waitFor();
    assert.ok(page.page.url().endsWith(TROUBLESHOOT), page.page.url());

    await page.button("New case").press("Enter");
    const title = page.region.getByRole("heading", { name: "What is wrong with your cluster?" });
    await page.until(() => isFocused(title), "the start screen has the focus");
    await page.page.reload();
    await title.waitFor();
    page.assertNoComplaints();
  }));

test("a damaged status makes the quorum unknown, also after a reload, until a fresh status is pasted", () =>
  withPage({}, async (page) => {
    const healthy = monStat("0,1,2,3,4 a,b,c,d,e");
    const report = reportOf(page);
    const quorum = report.getByRole("heading", { name: /^Quorum: 5 of 5/ });
    await submit(page, healthy);
    await quorum.waitFor();

    await submit(page, '{"election_epoch": 12, "quorum": [0,');
    const request = report.getByText("could not parse a later status at line 1 of paste 2");
    await request.waitFor();
    await page.page.reload();
    await request.waitFor();
    assert.equal(await quorum.count(), 0);

    await submit(page, healthy);
    await quorum.waitFor();
    page.assertNoComplaints();
  }));

test("Anonymise applies to the screen, the copy and the print", () =>
  withPage({ permissions: ["clipboard-read", "clipboard-write"] }, async (page) => {
    const status = monStat("0,1,2 acme-a,acme-b,acme-c").replaceAll(/\b([a-e])=/g, "acme-$1=");
    const report = await diagnose(page, status.replaceAll("10.0.0.", "172.30.9."));
    const copy = async () => {
      await page.button("Copy as Markdown").click();
      await page.button("Copied").waitFor();
      return page.page.evaluate(() => navigator.clipboard.readText());
    };
    assert.match(await copy(), /^\*\*Quorum: 3 of 5 \(mon\.acme-a/);
    await page.button("Anonymize").click();
    await report.getByRole("heading", { name: /^Quorum: 3 of 5 \(mon\.MON_1\b/ }).waitFor();
    await report.getByText("This report is anonymized.").waitFor();
    await page.monitor("MON_5").waitFor();
    const secret = /acme|172\.30\.9\./;
    assert.doesNotMatch(await copy(), secret);
    assert.doesNotMatch(await page.region.innerHTML(), secret);
    await page.button("Show real names").click();
    await page.region.getByText(/MON_1 = acme-a, MON_2 = acme-b/).first().waitFor();
    assert.doesNotMatch(await report.innerHTML(), secret);

    await page.page.emulateMedia({ media: "print" });
    await page.page.evaluate(() => dispatchEvent(new Event("beforeprint")));
    await report.getByRole("heading", { level: 2 }).waitFor();
    await report.getByText("file1:1").first().waitFor();
    await report.getByText("systemctl status ceph-mon@MON_4").waitFor();
    assert.equal(await page.region.getByRole("button").count(), 0);
    assert.doesNotMatch(await page.region.innerText(), secret);
    page.assertNoComplaints();
  }));

test("a key is neither shown nor stored, and the case survives a reload", () =>
  withPage({}, async (page) => {
    const secret = "9VHgwCg3rWn8fMaX8KL01A";
    const line = `mon.b@1(probing) e3 auth: failed to decode key 'AQBvaBFZAAAAABAA${secret}=='`;
    const report = await diagnose(page, `2026-03-01T10:00:00.000+0000 7f1c2a7fc640 -1 ${line}`);
    const quote = report.getByText("failed to decode key 'KEY_REDACTED'").first();
    await quote.waitFor({ state: "attached" });
    const stored = await page.page.evaluate(() => ({ ...localStorage, ...sessionStorage }));
    assert.match(stored["monscope-case"], /^v1:[^]*KEY_REDACTED/);
    assert.ok(!(JSON.stringify(stored) + (await page.region.innerHTML())).includes(secret));
    await page.page.reload();
    await quote.waitFor({ state: "attached" });
    page.assertNoComplaints();
  }));

test("a password is neither shown nor stored", () =>
  withPage({}, async (page) => {
    const line = "mon.b@1(probing) e3 cannot reach https://admin:Hunter2@host";
    const report = await diagnose(page, `2026-03-01T10:00:00.000+0000 7f1c2a7fc640 -1 ${line}`);
    await report.getByText("https://REDACTED@host").first().waitFor({ state: "attached" });
    const stored = await page.page.evaluate(() => ({ ...localStorage, ...sessionStorage }));
    assert.match(stored["monscope-case"], /^v1:[^]*REDACTED@host/);
    assert.ok(!(JSON.stringify(stored) + (await page.region.innerHTML())).includes("Hunter2"));
    page.assertNoComplaints();
  }));

test("a case that was closed can be reopened, as anonymous as it was", () =>
  withPage({}, async (page) => {
    const report = await openLogs(page);
    await page.button("Anonymize").click();
    await page.button("New case").click();
    await report.waitFor({ state: "detached" });
    await page.button("Reopen the previous report").click();
    await report.getByRole("list", { name: "Findings" }).waitFor();
    assert.equal(await page.button("Anonymize").getAttribute("aria-pressed"), "true");
    page.assertNoComplaints();
  }));

test("a report without a scenario is independent of the run that stays loaded", () =>
  withPage({}, async (page) => {
    await page.open(`${LESSON}&t=12000`);
    const statuses = [..."abcdefg"].map((mon) => [mon, { skew: mon === "g" ? 0.9 : 0, health: "HEALTH_OK" }]);
    await diagnose(page, JSON.stringify({ time_skew_status: Object.fromEntries(statuses) }));
    await page.region.locator("[part=stage]").getByRole("heading").waitFor();
    // The lesson has only five monitors.
    await page.monitor("g").click();
    await page.pressInBar("中文");
    await page.page.getByRole("button", { name: "新建案例" }).waitFor();
    page.assertNoComplaints();
  }));
