// The Code tab. src/view/tests/view/code.rs checks the listings against the simulator.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const LAPTOP = { viewport: { width: 1366, height: 768 } };
const FAILOVER = "monitors 5\nlatency 40ms\nat 10s kill a";

const link = (ms, scenario = FAILOVER) => `?panel=code&mon=c&autoplay=0&t=${ms}#s=${encodeURIComponent(scenario)}`;
const code = (page) => page.region.getByRole("tabpanel", { name: "Code" });
const headline = (page) => code(page).locator(".decision-head");
const expectDecision = (page, hasText) => headline(page).filter({ hasText }).waitFor();

test("the keyboard steps through a monitor's decisions, and expands calls, checks and callers", SMOKE, () =>
  withPage(LAPTOP, async (page) => {
    await page.open(link(15000));
    const { keyboard } = page.page;
    await page.button("Next decision").press("Enter");
    await expectDecision(page, "mon.c: no lease for 10 s");
    const timeout = code(page).getByRole("list", { name: "Paxos::lease_timeout" });
    assert.match(await timeout.innerText(), /no new lease from mon\.a: probe again/);
    assert.ok((await timeout.boundingBox()).height < 36, "a single step takes one line");
    await code(page).getByRole("list", { name: "Monitor::bootstrap" }).waitFor();

    // Three probes and three replies come before the first proposal.
    for (let step = 0; step < 7; step++) await keyboard.press("Enter");
    await expectDecision(page, "mon.c received propose 5 from mon.b");
    const proposedAt = await page.now();
    assert.match(await code(page).innerText(), /if rank < from:\s+2 < 1 · no/);
    await code(page).getByText("none → 1 (mon.b)").waitFor();
    await code(page).getByRole("button", { name: "defer(from)" }).press("Space");
    assert.match(await code(page).getByRole("list", { name: "Elector::defer" }).innerText(), /if electing_me:\s+yes/);
    await code(page).getByRole("button", { name: "3 routine checks" }).press("Enter");
    await code(page).getByText("assert msg.epoch is odd").waitFor();
    await code(page).getByRole("button", { name: /\bdispatch$/ }).press("Enter");
    await code(page).getByText("if not participating:").waitFor();
    assert.equal(await page.now(), proposedAt);

    await page.button("Previous decision").press("Enter");
    await expectDecision(page, /reply from mon\.e/);
    assert.equal(await page.now(), proposedAt - 40);
    page.assertNoComplaints();
  }));

test("stepping past either end says so, and leaves the clock alone", () =>
  withPage({}, async (page) => {
    await page.open(link(60000));
    await page.button("Next decision").dblclick();
    await code(page).getByText("No later decision of mon.c was found.").waitFor();
    assert.equal(await page.now(), 60000);
    await code(page).getByRole("combobox", { name: "Monitor to follow" }).selectOption("mon.a");
    await code(page).getByText("mon.a is down now.").waitFor();
    assert.equal(await code(page).getByText("No later decision").count(), 0);
    await page.open(link(0));
    await page.button("Previous decision").click();
    await code(page).getByText("No earlier decision of mon.c was found.").waitFor();
    page.assertNoComplaints();
  }));

test("a step of Why, a sequence row, a message and a monitor each select their decision", SMOKE, () =>
  withPage(LAPTOP, async (page) => {
    await page.open(link(30000));
    await (await page.panel("Why")).getByRole("button", { name: /declared victory/ }).click();
    await (await page.panel("Code")).getByRole("list", { name: "Elector::expire" }).waitFor();

    await (await page.panel("Sequence")).getByRole("button", { name: /ack 5 from mon\.d to mon\.b/ }).click();
    await page.panel("Code");
    await expectDecision(page, "mon.d received propose 5 from mon.b");

    await page.page.keyboard.press("f");
    await page.region.getByRole("menuitem", { name: /ack 5.*\bc\b.*\bb\b/ }).click();
    await expectDecision(page, "mon.c received propose 5 from mon.b");
    await page.page.keyboard.press("Escape");

    await page.monitor("e").click();
    await expectDecision(page, /^mon\.e /);
    page.assertNoComplaints();
  }));

test("a link opens an earlier decision, and the focus follows to Why and back", () =>
  withPage({}, async (page) => {
    await page.open(link(30000).replace("mon=c", "event=2"));
    await expectDecision(page, "mon.a: starts");
    const expectTab = (name) => page.region.getByRole("tab", { name }).and(page.page.locator(":focus")).waitFor();
    await page.button("What led to this").press("Enter");
    await expectTab("Why");
    await page.button("Show the code").press("Enter");
    await expectTab("Code");
    await expectDecision(page, "mon.a: starts");
  }));

test("show offers the tab by itself, or through Why", () =>
  withPage({}, async (page) => {
    const tabs = () => page.region.getByRole("tab").allInnerTexts();
    await page.open(link(20000).replace("panel=code", "show=stage,code"));
    await expectDecision(page, /^mon\.c received propose/);
    assert.deepEqual(await tabs(), ["Code"]);
    await page.open(link(20000).replace("panel=code", "show=stage,why"));
    assert.deepEqual(await tabs(), ["Why"]);
    await page.eventDetails();
    await page.button("Show the code").click();
    await expectDecision(page, /^mon\.b received ack/);
  }));

test("the tab keeps following its monitor during playback, up to a breakpoint", () =>
  withPage({}, async (page) => {
    await page.open(link(9000, "monitors 3\nat 10s quorum enter c\nat 12s quorum enter c"));
    await page.button("Next decision").click();
    await page.button("Stop here next time").click();
    await page.button("Play").click();
    await code(page).getByText("at 12.000 s").waitFor();
    await page.button("Play").waitFor();
    await expectDecision(page, /^mon\.c: is told to enter the quorum/);
    page.assertNoComplaints();
  }));

for (const [name, search] of [
  ["luminous", link(15000)],
  ["connectivity", link(15000, `edition modern\nstrategy connectivity\n${FAILOVER}`)],
  ["a story", "?scenario=leader-dies&notes=wait&t=15000&panel=code&mon=c"],
]) {
  test(`each function of a failover fits on a laptop's screen: ${name}`, () =>
    withPage(LAPTOP, async (page) => {
      await page.open(search);
      for (let step = 0; !(await headline(page).innerText()).includes("victory"); step++) {
        assert.ok(step < 30, "the victory message arrives");
        await page.button("Next decision").click();
        const { y, height } = await code(page).getByRole("list").last().boundingBox();
        const panel = await code(page).boundingBox();
        assert.ok(y + height <= Math.min(768, panel.y + panel.height), await headline(page).innerText());
      }
    }));
}
