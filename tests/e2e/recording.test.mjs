// Real logs in the same stage, transport, timeline and export as a simulation.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { diagnose, openLogs, pasted } from "./states/troubleshoot.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();

/** Opens three of five monitors' logs, in which the leader mon.b is killed at 03:24:42. */
async function openRecording(page) {
  const report = await openLogs(page);
  await page.region.getByText("recorded", { exact: true }).waitFor();
  const timeline = page.region.getByRole("slider", { name: "Timeline" });
  return {
    report,
    timeline,
    clock: page.region.getByRole("status", { name: "Time in the logs" }),
    position: async () => Number(await timeline.getAttribute("aria-valuenow")),
    end: Number(await timeline.getAttribute("aria-valuemax")),
  };
}

test("the transport and the timeline step through a recording, and leave the simulation alone", SMOKE, () =>
  withPage({}, async (page) => {
    const { timeline, clock, position, end } = await openRecording(page);
    const simulated = await page.now();
    assert.deepEqual(
      await page.region.getByRole("list", { name: "Source of information" }).getByRole("listitem").allTextContents(),
      ["observed", "inferred", "unknown"],
    );
    await page.button("Back to the start").click();
    await page.expectVerdict("mon.a leads (inferred)");
    assert.match(await clock.textContent(), /^03:2\d:\d\d\.\d$/);

    await page.button("Go to the next election event").click();
    await page.expectVerdict("Map updates blocked");
    await page.region.press("n");
    await page.expectVerdict("mon.a leads in epoch");
    await page.expectMonitor("a", "leader.*\\(observed\\)");
    await page.expectMonitor("d", "peon.*\\(inferred\\)");
    assert.match(await timeline.getAttribute("aria-valuetext"), /^03:24:\d\d\.\d\. mon\.a leads/);

    const won = await position();
    await timeline.press("ArrowRight");
    assert.ok((await position()) > won);
    await timeline.press("End");
    assert.equal(await position(), end);
    const box = await timeline.boundingBox();
    await page.page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
    assert.ok((await position()) > won && (await position()) < end);

    const whole = await page.painted(timeline.locator("canvas"));
    await timeline.press("+");
    await page.until(async () => (await page.painted(timeline.locator("canvas"))) !== whole, "it zooms in");
    await timeline.press("0");
    await page.until(async () => (await page.painted(timeline.locator("canvas"))) === whole, "it shows everything");
    assert.equal(await page.now(), simulated);
    page.assertNoComplaints();
  }));

test("a recording plays at the chosen speed, stops at its end, and loops", () =>
  withPage({}, async (page) => {
    const { timeline, position, end } = await openRecording(page);
    await page.button("Back to the start").click();
    await page.region.getByRole("slider", { name: "Speed" }).press("End");
    await page.button("Play").click();
    await page.until(async () => (await position()) === end, "it reaches the end");
    await page.button("Play").waitFor();

    const [{ x, y, width, height }, { keyboard, mouse }] = [await timeline.boundingBox(), page.page];
    await keyboard.down("Alt");
    await mouse.move(x + width / 2, y + height / 2);
    await mouse.down();
    await mouse.move(x + width, y + height / 2, { steps: 3 });
    await mouse.up();
    await keyboard.up("Alt");
    const loop = page.region.getByRole("button", { name: /^looping from 03:2\d:\d\d to 03:2\d:\d\d$/ });
    await loop.waitFor();
    await page.button("Play").click();
    await page.frames(30);
    await page.button("Pause the run").waitFor();
    await loop.click();
    await page.button("Play").waitFor();
    page.assertNoComplaints();
  }));

test("a recorded monitor filters the event log, and opens no menu", () =>
  withPage({}, async (page) => {
    const { report, clock } = await openRecording(page);
    await report.getByRole("button", { name: "Event log" }).click();
    const rows = page.region.getByRole("list", { name: "Events in the logs" }).getByRole("listitem");
    const victory = rows.filter({ hasText: "mon.b won the election in epoch 14" });
    await victory.getByText("Cause: mon.b called an election: the monmap changed.").waitFor();
    await victory.getByText("1 line").click();
    await victory.getByText("win_election epoch 14").waitFor();
    await victory.getByRole("button").click();
    await page.expectVerdict("mon.b leads in epoch 14");
    assert.equal(await victory.getAttribute("aria-current"), "time");
    assert.ok((await clock.textContent()).startsWith(await victory.getByRole("button").textContent()));

    const all = await rows.count();
    await page.monitor("d").click();
    await page.region.getByText("Showing only events for mon.d").waitFor();
    assert.equal(await page.monitor("d").getAttribute("aria-pressed"), "true");
    assert.ok((await rows.count()) < all);
    await page.monitor("d").click({ button: "right" });
    assert.equal(await page.region.getByRole("menu").count(), 0);
    assert.equal(await page.link("a", "b").count(), 0, "links are not buttons");
    await page.button("All monitors").click();
    await page.until(async () => (await rows.count()) === all, "the filter is cleared");
    page.assertNoComplaints();
  }));

test("a recording is exported as an image, but not as a scenario or trace", () =>
  withPage({}, async (page) => {
    const { clock } = await openRecording(page);
    await page.share("Export");
    const items = page.region.getByRole("dialog").getByRole("button");
    await items.first().waitFor();
    assert.equal(await items.filter({ hasText: /scenario|trace|step/i }).count(), 0);
    const saved = page.page.waitForEvent("download");
    await items.filter({ hasText: /^(Picture|Image) \(SVG\)/ }).click();
    const download = await saved;
    assert.match(download.suggestedFilename(), /^logs-03-2\d-\d\d\.svg$/);
    const svg = await readFile(await download.path(), "utf8");
    for (const text of [await clock.textContent(), "mon.e", ">inferred<", "recorded on 2026-"]) {
      assert.ok(svg.includes(text), text);
    }
    assert.ok(!svg.includes("In flight") && !svg.includes("seed"));
    page.assertNoComplaints();
  }));

test("status output is one instant, in which a missing monitor is not called down", () =>
  withPage({}, async (page) => {
    await diagnose(page, await pasted("quorum_status.leader_down.json"));
    await page.expectMonitor("b", "leader.*\\(observed\\)");
    const label = await page.monitor("a").getAttribute("aria-label");
    assert.equal(label, "mon.a, rank 0, out of quorum, unreachable (possible)");
    assert.equal(await page.region.getByRole("slider", { name: "Timeline" }).count(), 0);
    page.assertNoComplaints();
  }));
