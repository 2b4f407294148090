// The settings of a run: what somebody does who wants to see the same cluster with another lease, network or number of
// monitors.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const PHONE = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };


/** The button that shows the facts of the run and opens its settings. */
const facts = (page) => page.region.getByRole("button", { name: /^Settings of this run: / });
const panel = (page) => page.region.getByRole("region", { name: "Settings of this run" });
const field = (page, name) => panel(page).getByRole("textbox", { name, exact: true });
const start = (page) => panel(page).getByRole("button", { name: "Restart with these settings" });

/** Opens a scenario, and its settings. */
async function withSettings(page, search = "?scenario=leader-dies&t=25482&autoplay=0") {
  await page.open(search);
  await page.pressInBar(/^Settings of this run/);
  await panel(page).waitFor();
  return page;
}

/** Waits until the bar has these facts about the run. A phone shows them only in the settings. */
const expectFacts = (page, words) =>
  page.region
    .getByRole("button", { name: `Settings of this run: ${words}`, exact: true, includeHidden: true })
    .waitFor({ state: "attached" });

test("seven monitors by connectivity, a longer lease, a slow and lossy network, in one go", SMOKE, () =>
  withPage({ clock: "manual" }, async (page) => {
    await withSettings(page);
    await field(page, "Monitors").fill("7");
    await panel(page).getByRole("radio", { name: "connectivity" }).check();
    await field(page, "Seed").fill("7");
    await field(page, "Latency from").fill("20");
    await field(page, "to").fill("60");
    await panel(page).getByRole("radio", { name: "messenger" }).check();
    await field(page, "Loss").fill("2");
    await field(page, "mon_lease").fill("10");
    await start(page).click();
    // Luminous has no connectivity strategy, so the release changes too.
    await expectFacts(page, "7 monitors · Tentacle · connectivity · seed 7");
    await page.hurry();
    await page.expectMonitor("g", "peon");
    await facts(page).click();
    assert.equal(await field(page, "mon_lease").inputValue(), "10");
    await panel(page).getByRole("button", { name: "mon_lease: default 5 s" }).click();
    assert.equal(await field(page, "mon_lease").inputValue(), "5");

    await panel(page).getByRole("button", { name: "Discard changes" }).click();
    await panel(page).getByRole("button", { name: "Back to the previous run" }).click();
    await expectFacts(page, "5 monitors · Luminous · classic · seed 42");
    page.assertNoComplaints();
  }));

test("a run with another number of monitors opens after its first election", () =>
  withPage({ clock: "manual" }, async (page) => {
    await withSettings(page, "?mode=sandbox&autoplay=0");
    await field(page, "Monitors").fill("7");
    await start(page).click();
    assert.match(await page.monitor("g").getAttribute("aria-label"), /peon/);
  }));

test("bad input is explained beside its field, and nothing is lost", SMOKE, () =>
  withPage({}, async (page) => {
    await withSettings(page);
    const headline = await page.verdict.textContent();
    await field(page, "Monitors").fill("77");
    await panel(page).getByText("Enter a whole number from 1 to 31.").waitFor();
    await field(page, "mon_lease").fill("10");
    await start(page).click();
    assert.equal(await field(page, "Monitors").evaluate((input) => input.matches(":focus")), true);
    assert.equal(await page.verdict.textContent(), headline, "the run on the stage goes on");

    await facts(page).click();
    await panel(page).waitFor({ state: "detached" });
    await facts(page).click();
    assert.equal(await field(page, "Monitors").inputValue(), "77");
    assert.equal(await field(page, "mon_lease").inputValue(), "10");

    await field(page, "Monitors").fill("3");
    await field(page, "Loss").fill("5");
    await panel(page).getByText("Message loss cannot be set for lossless sessions.").waitFor();
    await panel(page).getByRole("button", { name: "Use messenger" }).click();
    await start(page).click();
    await expectFacts(page, "3 monitors · Luminous · classic · seed 42");
    page.assertNoComplaints();
  }));

test("the settings go by keyboard alone, and give the focus back", () =>
  withPage({}, async (page) => {
    await page.open("?scenario=leader-dies&autoplay=0");
    const { keyboard } = page.page;
    await facts(page).focus();
    await keyboard.press("Enter");
    await panel(page).waitFor();
    for (let i = 0; i < 20 && !(await field(page, "Monitors").evaluate((input) => input.matches(":focus"))); i++) {
      await keyboard.press("Tab");
    }
    await keyboard.press("ControlOrMeta+A");
    await keyboard.type("9");
    await keyboard.press("Enter");
    await expectFacts(page, "9 monitors · Luminous · classic · seed 42");
    await panel(page).waitFor({ state: "detached" });
    await keyboard.press("Enter");
    await panel(page).waitFor();
    await keyboard.press("Escape");
    await panel(page).waitFor({ state: "detached" });
    assert.equal(await facts(page).evaluate((button) => button.matches(":focus")), true);
    page.assertNoComplaints();
  }));

test("what was done by hand is done again, and what no longer fits is named", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?scenario=cold-start&t=9000&autoplay=0");
    await page.monitor("e").focus();
    await page.page.keyboard.press("k");
    await page.expectMonitor("e", "down");
    await facts(page).click();
    await panel(page).getByRole("checkbox", { name: "Repeat my action" }).check();
    await field(page, "Monitors").fill("4");
    await start(page).click();
    await expectFacts(page, "4 monitors · Luminous · classic · seed 1");
    await page.region.getByRole("status").filter({ hasText: "were removed from the script" }).waitFor();
    await page.region.getByText("kill mon.e").first().waitFor();
    await facts(page).click();
    await panel(page).getByRole("button", { name: "Back to the previous run" }).click();
    await expectFacts(page, "5 monitors · Luminous · classic · seed 1");
    await facts(page).click();
    await page.region.getByRole("button", { name: "Run again with seed 2" }).first().click();
    await expectFacts(page, "5 monitors · Luminous · classic · seed 2");
    await page.page.evaluate(() => document.querySelector("mon-scope").cluster.seek(9_500));
    await page.expectMonitor("e", "down");
    page.assertNoComplaints();
  }));

test("a restart opens as Sandbox does, and repeats no action unless asked to", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?mode=sandbox&autoplay=0");
    await page.monitor("a").press("k");
    await facts(page).click();
    assert.equal(await panel(page).getByRole("checkbox", { name: "Repeat my action" }).isChecked(), false);
    for (const count of ["3", "1"]) {
      await field(page, "Monitors").fill(count);
      await start(page).click();
      assert.equal(await page.now(), 9_000);
      await page.advance(2_000);
      await page.expectMonitor("a", "leader");
      await facts(page).click();
    }
  }));

test("the settings start a run with the next seed", () =>
  withPage({ clock: "manual" }, async (page) => {
    await withSettings(page);
    await page.region.getByRole("button", { name: "Run again with seed 43" }).click();
    await expectFacts(page, "5 monitors · Luminous · classic · seed 43");
    await page.region.getByText("These five").first().waitFor();
    page.assertNoComplaints();
  }));

test("on a telephone the settings cover the stage until the run begins", () =>
  withPage({ ...PHONE, clock: "manual" }, async (page) => {
    await withSettings(page);
    assert.equal(await page.overhang(), 0);
    await page.monitor("a").waitFor({ state: "hidden" });
    await field(page, "Monitors").fill("3");
    await start(page).tap();
    await panel(page).waitFor({ state: "detached" });
    await expectFacts(page, "3 monitors · Luminous · classic · seed 42");
    await page.monitor("c").waitFor();
    await page.pressInBar(/^Settings of this run/);
    await panel(page).getByRole("button", { name: "Run again with seed 43" }).tap();
    await expectFacts(page, "3 monitors · Luminous · classic · seed 43");
    page.assertNoComplaints();
  }));

const release = (page) => panel(page).getByRole("combobox", { name: "Ceph release" });

test("the release follows the strategy and a discard, and survives a reload", () =>
  withPage({}, async (page) => {
    await withSettings(page, "?mode=sandbox&autoplay=0");
    assert.equal(await release(page).inputValue(), "Luminous");
    for (const name of ["Pacific", "Luminous"]) await release(page).selectOption(name);
    await panel(page).getByRole("radio", { name: "connectivity" }).check();
    assert.equal(await release(page).inputValue(), "Tentacle");
    const caveat = panel(page).getByText("Before Ceph 18.2.8");
    assert.equal(await caveat.count(), 0);
    await release(page).selectOption("Pacific");
    await caveat.waitFor();
    await panel(page).getByRole("button", { name: "Discard changes" }).click();
    assert.equal(await release(page).inputValue(), "Luminous");
    for (let step = 0; step < 5; step++) await release(page).press("ArrowDown");
    await start(page).click();
    const summary = page.region.getByText("5 monitors · Tentacle · classic", { exact: true });
    await summary.waitFor();
    await page.page.reload();
    await summary.waitFor();
    page.assertNoComplaints();
  }));

test("a phone shows the release, and that a clock jump causes an election only in old ones", () =>
  withPage(PHONE, async (page) => {
    const expectRelease = async (name) => {
      const label = page.region.getByTitle(`Simulated release: ${name}.`);
      await label.waitFor();
      assert.ok(await label.evaluate((element) => element.scrollWidth <= element.clientWidth), `${name} is cut off`);
    };
    await page.open("?scenario=leader-dies&autoplay=0");
    await expectRelease("Luminous");
    const scenario = "monitors 3\nedition modern\nmon a release reef\nat 11s clock c +8s";
    await page.open(`?t=20000&autoplay=0&s=${encodeURIComponent(scenario)}`);
    await expectRelease("Pacific + Reef");
    await page.region.getByText("only in releases before Quincy").waitFor();
    page.assertNoComplaints();
  }));
