// Clock skew: setting a monitor's clock, and the links from a diagnosis to the story and the lesson.
import assert from "node:assert/strict";
import { test } from "node:test";
import { LESSONS } from "./content.mjs";
import { harness } from "./harness.mjs";
import { MonscopePage } from "./monscope-page.mjs";
import { lessonOf } from "./states/lesson.mjs";
import { openLogs, recorded } from "./states/troubleshoot.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();

test("a clock that is ahead expires the monitor's lease and raises MON_CLOCK_SKEW", SMOKE, () =>
  withPage({}, async (page) => {
    await page.open(`?t=10000&autoplay=0&s=${encodeURIComponent("monitors 3\noverlays leases\nat 0s boot")}`);
    const warning = page.region.locator("[part=stage]").getByText("MON_CLOCK_SKEW: clock skew detected on mon.c");
    await page.expectMonitor("c", "lease valid");
    const inspect = await page.panel("Inspect");
    await inspect.getByRole("button", { name: "As Ceph prints it" }).click();
    await inspect.getByRole("combobox", { name: "Command" }).selectOption("health detail");
    await inspect.getByText("HEALTH_OK").waitFor();
    assert.equal(await warning.count(), 0);

    await page.monitor("c").click();
    await page.region.getByRole("menuitem", { name: "More" }).click();
    const clocks = page.region.getByRole("menu").getByRole("group", { name: "Clock" });
    assert.ok(await clocks.getByRole("menuitemradio", { name: "correct" }).isChecked());
    await clocks.getByRole("menuitemradio", { name: "+8 s" }).click();
    await page.expectMonitor("c", "clock \\+8 s, lease expired");

    // The leader compares the clocks after an election, and every 300 s.
    await page.page.evaluate(() => document.querySelector("mon-scope").cluster.seek(320_000));
    await warning.waitFor();
    await page.expectMonitor("c", "peon.*lease expired");
    await page.expectMonitor("b", "peon.*lease valid");
    await inspect.getByText("HEALTH_WARN clock skew detected on mon.c").waitFor();
    const printed = await inspect.locator("pre").innerText();
    assert.match(printed, /MON_CLOCK_SKEW.*\n\s+mon\.c clock skew [\d.]+s > max 0\.05s/);
    page.assertNoComplaints();
  }));

/** Clicks a link that opens in a new tab, and returns that tab. */
async function followInNewTab(page, link) {
  const [tab] = await Promise.all([page.page.context().waitForEvent("page"), link.click()]);
  return new MonscopePage(tab, page.origin).ready();
}

for (const { fault, evidence, files } of [
  { fault: "clock-peon-ahead", evidence: "status output", files: /^(health-detail|quorum_status)/ },
  { fault: "clock-leader-behind", evidence: "logs", files: /\.log\.gz$/ },
]) {
  test(`a clock skew report on ${evidence} links to the story and the lesson`, () =>
    withPage({}, async (page) => {
      const report = await openLogs(page, await recorded(fault, files));
      const story = await followInNewTab(page, report.getByRole("link", { name: "Watch the story" }).first());
      await lessonOf(story).story.getByText("Clock skew", { exact: true }).waitFor();
      await story.expectMonitor("c", "clock \\+8 s");
      await story.page.close();

      const lesson = await followInNewTab(page, report.getByRole("link", { name: "Take the lesson" }).first());
      await lessonOf(lesson).story.getByText(`Lesson 14 of ${LESSONS.length}`).waitFor();
      await lessonOf(lesson).story.getByText("Clock skew", { exact: true }).waitFor();
      assert.ok(await report.isVisible(), "the report stays open");
      page.assertNoComplaints();
    }));
}
