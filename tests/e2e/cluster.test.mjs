// A cluster in the page: what somebody does who drops in what their own cluster printed, and plays with it.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { openExperiment } from "./states/experiments.mjs";
import { reportOf, simulateCluster } from "./states/troubleshoot.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const pasted = (name) => readFile(new URL(`../pasted/${name}`, import.meta.url), "utf8");


/** A page on which a real `ceph mon dump` elects its leader in a hurry. */
async function withRealCluster(page) {
  await page.open();
  await simulateCluster(page, await pasted("mon_dump.json"));
  await page.hurry();
  await page.expectVerdict("mon.a leads in epoch");
  return page;
}

test("a real ceph mon dump elects its rank 0 with the full quorum, and rank 1 when that is killed by a click", () =>
  withPage({ clock: "manual" }, async (page) => {
    await withRealCluster(page);
    await page.expectVisible(page.verdictLines.filter({ hasText: "Quorum a b c d e" }));
    await page.region.getByRole("button", { name: /^Settings of this run: .*Pacific/ }).waitFor();

    await page.button("Kill").click();
    await page.monitor("a").click();
    await page.expectMonitor("a", "down");
    await page.expectVerdict("mon.b leads in epoch");
    await page.expectVisible(page.verdictLines.filter({ hasText: "Quorum b c d e" }));
    page.assertNoComplaints();
  }));

test("a cluster opens as it was printed, and says what it would lose with each monitor", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?autoplay=0");
    await simulateCluster(page, await pasted("quorum_status.peon_down.json"));
    await page.expectVerdict("mon.a leads in epoch 10");
    await page.expectVisible(page.verdictLines.filter({ hasText: "Quorum a b c d" }));
    await page.expectMonitor("e", "down");

    await openExperiment(page, "What if");
    const name = /^Open the simulation in which the cluster loses mon\.a \(mon\.b leads/;
    const answer = page.region.getByRole("button", { name });
    await page.expectVisible(answer);
    await answer.click();
    await page.hurry();
    await page.expectVerdict("mon.b leads in epoch");
    page.assertNoComplaints();
  }));

test("quorum exit leaves a monitor outside, quorum enter brings it back", SMOKE, () =>
  withPage({ clock: "manual" }, async (page) => {
    await withRealCluster(page);
    await page.button("Quorum exit").click();
    await page.monitor("d").click();
    await page.expectVisible(page.verdictLines.filter({ hasText: "Quorum a b c e" }));
    await page.expectVisible(page.verdictLines.filter({ hasText: "mon.d is out of quorum" }));
    await (await page.tool("Quorum enter")).click();
    await page.monitor("d").click();
    await page.expectVisible(page.verdictLines.filter({ hasText: "Quorum a b c d e" }));
    page.assertNoComplaints();
  }));

test("in a partition the majority leads and the minority does not", SMOKE, () =>
  withPage({ clock: "manual" }, async (page) => {
    await withRealCluster(page);
    await page.button("Partition").click();
    await page.monitor("a").click();
    await page.monitor("b").click();
    await page.region.getByRole("button", { name: "Cut off" }).click();
    await page.expectVerdict("mon.c leads in epoch");
    await page.expectVisible(page.verdictLines.filter({ hasText: "Quorum c d e" }));
    for (const name of ["a", "b"]) {
      await page.expectMonitor(name, "(probing|electing|candidate)");
    }
    await page.button("Follow side a b (2 of 5: no majority)").click();
    await page.expectVisible(page.region.getByRole("button", { name: "Follow side a b", pressed: true }));
    await page.button("Heal").click();
    await page.expectVerdict("mon.a leads in epoch");
    assert.equal(await page.button("Heal").count(), 0);
    await page.button("Partition").click();
    await page.monitor("e").click();
    await page.region.getByRole("button", { name: "Cut off" }).click();
    await page.expectVisible(page.button("Heal"));
    await (await page.tool("Heal all")).click();
    await page.button("Heal").waitFor({ state: "detached" });
    page.assertNoComplaints();
  }));

test("a broken file is explained and leaves the page as it was", () =>
  withPage({ clock: "manual" }, async (page) => {
    await withRealCluster(page);
    const before = await page.monitor("e").getAttribute("aria-label");
    await page.drop('{ "monscope": 1, "monitors": 5,\n  "latencyy": 3 }');
    const alert = page.region.getByRole("alert");
    await alert.waitFor();
    const said = await alert.textContent();
    assert.match(said, /latencyy/);
    assert.match(said, /line 2/i);
    assert.match(said, /The previous simulation is still shown/);
    await page.expectVerdict("mon.a leads in epoch");
    assert.equal(await page.monitor("e").getAttribute("aria-label"), before);
    page.assertNoComplaints();
  }));

test("a paste without monitors names the command to use instead", () =>
  withPage({}, async (page) => {
    await page.open();
    await page.drop(await pasted("connection_scores.json"));
    await reportOf(page).getByText("Show the script").click();
    await reportOf(page).getByText(/ceph (mon dump|quorum_status|daemon .* mon_status)/).first().waitFor();
    page.assertNoComplaints();
  }));

test("a pasted map elects in its own edition, by its own strategy", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open();
    await simulateCluster(page, await pasted("mon_dump.connectivity.json"));
    await page.hurry();
    await page.region.getByRole("button", { name: /^Settings of this run: .*Pacific · connectivity/ }).waitFor();
    await page.expectVerdict("mon.a leads in epoch");
    page.assertNoComplaints();
  }));

test("the gallery opens, plays and steps by keyboard alone", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?autoplay=0");
    await page.mode("Learn").press("Enter");
    await (await page.unfoldStories()).getByRole("link", { name: "Cold start" }).waitFor();
    await page.page.keyboard.type("cold start");
    await page.page.keyboard.press("ArrowDown");
    await page.page.keyboard.press("Enter");
    await page.region.getByRole("region", { name: "Story" }).getByText("Cold start").waitFor();
    const clock = () => page.region.getByRole("status", { name: "Virtual time" }).textContent();
    await page.monitor("a").focus();
    await page.page.keyboard.press(".");
    const stepped = await clock();
    for (let i = 0; i < 12; i++) await page.page.keyboard.press(".");
    assert.notEqual(await clock(), stepped, "time goes on from event to event");
    await page.page.keyboard.press("?");
    await page.region.getByRole("dialog").waitFor();
    await page.page.keyboard.press("Escape");
    await page.region.getByRole("dialog").waitFor({ state: "detached" });
    await page.monitor("e").focus();
    await page.page.keyboard.press("k");
    await page.expectMonitor("e", "down");
    await page.page.keyboard.press("Enter");
    await page.region.getByRole("menuitem", { name: "Restart" }).waitFor();
    page.assertNoComplaints();
  }));

test("an address is opened where it says, and what it gets wrong is named", () =>
  withPage({}, async (page) => {
    await page.open("?scenario=quorum-exit-enter&t=9000&autoplay=0&speed=fast#colour=red");
    const alert = page.region.getByRole("alert");
    await alert.waitFor();
    const said = await alert.textContent();
    assert.match(said, /speed/);
    assert.match(said, /colour/);
    await page.expectVerdict("mon.a leads in epoch 4");
  }));

test("in every frame of a failover, the headline and the sentence agree with the cluster", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?scenario=leader-dies&t=19250");
    const sentence = page.region.getByRole("note", { name: "Current phase" });
    const compared = new Set();
    const checkFrame = async () => {
      const [text, cluster] = [await sentence.innerText(), await page.region.locator(".ring").textContent()];
      const [caption] = /has proposed|mon\.b has (a majority|declared victory)/.exec(text) ?? [];
      if (caption === "mon.b has a majority") assert.match(cluster, /4 of 5 votes/);
      if (caption) compared.add(caption);
      const hasWon = cluster.includes("leader");
      assert.equal(/epoch 6/.test(await page.verdict.innerText()), hasWon);
      assert.equal(caption === "mon.b has declared victory", hasWon);
      return hasWon;
    };
    // Two acks arrive within one default frame, so use the frames of a 60 Hz screen.
    await page.until(checkFrame, "mon.b has won", 16);
    assert.equal(compared.size, 3, `captions compared: ${[...compared]}`);
  }));

for (const name of ["Embed", "Export"]) {
  test(`${name} replaces the names of an imported cluster on request, and stays open`, () =>
    withPage({}, async (page) => {
      await page.open("?autoplay=0");
      await simulateCluster(page, await pasted("quorum_status.peon_down.json"));
      await page.share(name);
      const dialog = page.region.getByRole("dialog", { name });
      await dialog.getByRole("button", { name: "Replace all names, addresses and sites" }).click();
      const readText = async () => {
        if (name === "Embed") return dialog.getByRole("textbox").inputValue();
        const saved = page.page.waitForEvent("download");
        await dialog.getByRole("button", { name: /^Scenario/ }).click();
        return readFile(await (await saved).path(), "utf8");
      };
      assert.match(await readText(), /MON_5/);
      page.assertNoComplaints();
    }));
}
