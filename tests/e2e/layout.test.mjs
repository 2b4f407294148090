// Stories and lessons are quiet, and nothing moves while they play. Embeds fit their column.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { LESSON } from "./states.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const LAPTOP = { width: 1366, height: 768 };
const STORY = "?scenario=leader-dies&notes=wait&t=22500";
const FAULTS = ["Kill", "Restart", "Partition", "Quorum exit", "Cut link"];
const MAX_CONTROLS = 30;

/** The names of the visible controls, without monitors, phases and glossary terms. */
const controls = (page) =>
  page.region.evaluate((region) =>
    [...region.querySelectorAll("a[href], button, input, select, summary, [role=button], [role=slider]")]
      .filter((control) => control.checkVisibility({ visibilityProperty: true }))
      .filter((control) => !control.closest(".mon, .term, .phase-bar"))
      .map((control) => control.ariaLabel ?? control.textContent.trim()));

async function assertInView(page, locator) {
  const { x, y, width, height } = await locator.boundingBox();
  const viewport = page.page.viewportSize();
  assert.ok(x >= 0 && y >= 0 && x + width <= viewport.width && y + height <= viewport.height, `${locator}`);
}

const discs = (page) =>
  page.region.locator(".halo-ring").evaluateAll((all) => all.map((disc) => disc.getBoundingClientRect().toJSON()));

for (const [name, search] of [["a story", STORY], ["a lesson", LESSON]]) {
  test(`${name} shows few controls and a large note, which Why does not repeat`, () =>
    withPage({ viewport: LAPTOP }, async (page) => {
      await page.open(search);
      const names = await controls(page);
      assert.ok(names.length <= MAX_CONTROLS, names.join(" | "));
      if (search === LESSON) {
        assert.deepEqual([...FAULTS, "Play", "Why"].filter((label) => names.includes(label)), []);
        await page.button("Explore from here").click();
      }
      const tab = (label) => page.region.getByRole("tab", { name: label });
      const buttons = [...FAULTS, "Play", "Continue"].map((label) => page.button(label));
      const timeline = page.region.getByRole("slider", { name: "Timeline" });
      for (const control of [...buttons, ...["Why", "Inspect", "Log"].map(tab), timeline]) {
        await assertInView(page, control);
      }
      assert.equal(await tab("Why").getAttribute("aria-selected"), "true");
      assert.equal(await page.region.getByRole("tabpanel").count(), 0);
      const size = await page.region.locator(".story .note").evaluate((note) => getComputedStyle(note).fontSize);
      assert.ok(parseFloat(size) >= 22, size);
      await page.button("More tools").click();
      await page.button("Heal all").waitFor();
      await page.button("Time controls").click();
      await page.region.getByRole("slider", { name: "Speed" }).waitFor();
      page.assertNoComplaints();
    }));
}

test("an expanded panel gets 300 px, and moves neither the cluster nor Continue", SMOKE, () =>
  withPage({ viewport: LAPTOP }, async (page) => {
    await page.open(STORY);
    const positions = async () => [await discs(page), await page.button("Continue").boundingBox()];
    const before = await positions();
    const panel = page.region.getByRole("tabpanel");
    for (const expand of [() => page.panel("Why"), () => page.panel("Log")]) {
      await expand();
      await page.settle();
      assert.ok((await panel.boundingBox()).height >= 300);
      await assertInView(page, panel);
      assert.deepEqual(await positions(), before);
    }
    await page.button("Collapse the panel").click();
    await panel.waitFor({ state: "hidden" });
  }));

for (const viewport of [LAPTOP, { width: 360, height: 740 }, { width: 740, height: 360 }]) {
  test(`at ${viewport.width} × ${viewport.height} the cluster and Continue stay in place from step to step`, () =>
    withPage({ viewport }, async (page) => {
      await page.open("?scenario=leader-dies&notes=wait&t=5000");
      await page.button("Continue").waitFor();
      const positions = async () => [await discs(page), await page.button("Continue").boundingBox()];
      const first = await positions();
      for (const label of ["Continue", ...FAULTS, "Play"]) await assertInView(page, page.button(label));
      const [count, { width }] = [Number(await page.steps.getAttribute("max")), await page.steps.boundingBox()];
      assert.ok(count > 5);
      for (let step = 2; step < count; step++) {
        await page.steps.click({ position: { x: ((step - 0.5) * width) / count, y: 12 } });
        assert.equal(await page.steps.getAttribute("aria-valuetext"), `Step ${step} of ${count}`);
        await page.settle();
        assert.deepEqual(await positions(), first);
      }
    }));
}

test("branch ids appear only in the reference", () =>
  withPage({}, async (page) => {
    await page.open("?scenario=leader-dies&seed=21&t=19470&autoplay=0");
    const branchId = /\b[A-Z]{3,}-[A-Z\d]/;
    for (const name of ["Inspect", "Log", "Why", "Code"]) {
      assert.doesNotMatch(await (await page.panel(name)).innerText(), branchId, name);
    }
    await page.button("Read about this step").click();
    await page.region.getByRole("dialog").getByText(branchId).first().waitFor();
  }));

async function embed(page, attributes) {
  await page.openFixture("host.html");
  const html = `<mon-scope scenario="leader-dies" ${attributes}></mon-scope>`;
  await page.page.evaluate((markup) => (document.body.innerHTML = markup), html);
  await page.ready();
}

test("in a column of 320 px all six tabs are visible, and cluster and tabs stay put", () =>
  withPage({ viewport: { width: 336, height: 940 } }, async (page) => {
    await embed(page, "");
    const tabs = await page.region.getByRole("tab").all();
    assert.equal(tabs.length, 6);
    for (const tab of tabs) await assertInView(page, tab);
    const positions = async () => [await discs(page), await tabs[0].boundingBox()];
    const first = await positions();
    for (const at of [6_000, 12_500, 19_400, 23_000, 26_000, 41_000]) {
      await page.page.evaluate((ms) => document.querySelector("mon-scope").cluster.seek(ms), at);
      await page.settle();
      assert.deepEqual(await positions(), first, `${at} ms`);
    }
  }));

test("an embed without autoplay offers Start on the cluster, and raises no alarm", () =>
  withPage({ viewport: { width: 696, height: 940 } }, async (page) => {
    await embed(page, "");
    assert.equal(await page.verdict.locator(".c-fault").count(), 0);
    const [ring, start] = [await page.region.locator(".ring").boundingBox(), await page.button("Start").boundingBox()];
    assert.ok(start.y > ring.y && start.y + start.height < ring.y + ring.height);
    await page.button("Start").click();
    await page.until(async () => (await page.now()) > 0, "it plays");
    await page.button("Start").waitFor({ state: "detached" });
    page.assertNoComplaints();
  }));

test("the settings scroll by themselves, and leave the cluster and the timeline in place", () =>
  withPage({ viewport: LAPTOP }, async (page) => {
    await page.open("?autoplay=0#mode=sandbox");
    const before = await discs(page);
    await page.button(/^Settings of this run/).click();
    await assertInView(page, page.button(/^Restart with/));
    await assertInView(page, page.button("Play"));
    assert.deepEqual(await discs(page), before);
  }));

test("no time control leaves its column or is covered, beside an expanded panel", () =>
  withPage({ viewport: LAPTOP }, async (page) => {
    await page.open(STORY);
    await page.monitor("e").press("k");
    await page.page.keyboard.press("z");
    await page.panel("Log");
    await page.button("Time controls").click();
    await page.button(/^Stop when/).click();
    await page.button("from here").click();
    const covered = await page.region.locator("[part=time]").evaluate((time) =>
      [...time.querySelectorAll("button")].flatMap((button) => {
        const { left, right, top, bottom } = button.getBoundingClientRect();
        const isHit = (y) => button.contains(time.getRootNode().elementFromPoint((left + right) / 2, y));
        const isFree = right <= time.getBoundingClientRect().right && isHit(top + 3) && isHit(bottom - 3);
        return isFree ? [] : [button.ariaLabel ?? button.textContent];
      }),
    );
    assert.deepEqual(covered, []);
  }));

const PHONE = { width: 360, height: 740 };

test("on a phone, controls come into view when they unfold, and the hint covers no text", () =>
  withPage({ viewport: PHONE, hasTouch: true }, async (page) => {
    await page.open(STORY);
    await (await page.tool("Kill")).click();
    const [cancel, story] = [page.button("Cancel"), page.region.getByRole("region", { name: "Story" })];
    const { y, height } = await cancel.boundingBox();
    assert.ok(y + height <= (await story.boundingBox()).y);
    await cancel.click();
    await page.button("Time controls").click();
    await assertInView(page, page.button("Play"));
    await page.button(/^Stop when/).click();
    await assertInView(page, page.button("from here"));
  }));

test("on a phone, Sandbox has one row each for faults and playback, drops a used hint, and fits the diagram", () =>
  withPage({ viewport: PHONE, hasTouch: true }, async (page) => {
    await page.open("?mode=sandbox&autoplay=0");
    for (const row of [[...FAULTS, "More tools", "Undo"], ["Play", "Time controls"]]) {
      const tops = await Promise.all(row.map(async (name) => (await page.button(name).boundingBox()).y));
      assert.equal(new Set(tops).size, 1, row.join());
      for (const name of row) await assertInView(page, page.button(name));
    }
    await page.button("Kill").click();
    await page.button("Cancel").waitFor();
    await page.monitor("a").click();
    await page.button("Cancel").waitFor({ state: "hidden" });
    await page.button("Kill").click();
    assert.equal(await page.button("Kill").getAttribute("aria-pressed"), "false");

    const diagram = await page.panel("Sequence");
    await page.settle();
    const { y, height } = await diagram.boundingBox();
    assert.ok(height >= 480 && Math.round(y + height) <= PHONE.height, `${height} px from ${y}`);
    await assertInView(page, page.button("Play"));
  }));

test("presenter mode on a phone gives the note the whole width", () =>
  withPage({ viewport: PHONE, hasTouch: true }, async (page) => {
    await page.open(`${STORY}&present=1`);
    assert.equal((await page.region.getByRole("region", { name: "Story" }).boundingBox()).width, PHONE.width);
    await assertInView(page, page.button("Exit presenter mode"));
    await assertInView(page, page.button("Continue"));
  }));

test("on a laptop, Sandbox's ring is half the window's height, before and after the first action", SMOKE, () =>
  withPage({ viewport: { width: 1366, height: 657 } }, async (page) => {
    await page.open("?mode=sandbox&autoplay=0");
    await page.region.getByRole("heading", { name: "Try a fault" }).waitFor();
    assert.equal(await page.button("Start").count(), 0);
    const before = await discs(page);
    const height = Math.max(...before.map((disc) => disc.bottom)) - Math.min(...before.map((disc) => disc.top));
    assert.ok(height >= 657 / 2, `${height} px`);
    await page.button("Kill").click();
    await page.monitor("a").click();
    await page.region.getByRole("heading", { name: "You killed mon.a" }).waitFor();
    await page.settle();
    assert.deepEqual(await discs(page), before);
  }));

test("at 1280 px, the top bar has the settings' summary, and no tool's hint moves anything", () =>
  withPage({ viewport: { width: 1280, height: 800 } }, async (page) => {
    await page.open("?mode=sandbox&autoplay=0");
    await assertInView(page, page.region.getByText("5 monitors · Luminous · classic", { exact: true }));
    const places = async () => [await discs(page), await page.button("Undo").boundingBox()];
    const before = await places();
    for (const control of [...FAULTS, "Partition"].map((name) => page.button(name)).concat(page.monitor("a"))) {
      await control.click();
      await page.settle();
      assert.deepEqual(await places(), before, `${control}`);
    }
  }));

test("on a phone held sideways and on a tablet, Sandbox's controls are on the screen", async () => {
  for (const viewport of [{ width: 740, height: 360 }, { width: 820, height: 1180 }]) {
    await withPage({ viewport, hasTouch: true }, async (page) => {
      await page.open("?mode=sandbox&autoplay=0");
      await page.button("Partition").click();
      await page.monitor("a").click();
      for (const name of ["Cut off", "Undo", "More"]) await assertInView(page, page.button(name));
    });
  }
});

test("no corner of the playback state is clipped", () =>
  withPage({ viewport: { width: 1366, height: 657 } }, async (page) => {
    await page.open("?mode=sandbox&autoplay=0");
    const isCornerDrawn = await page.region.getByText("paused", { exact: true }).evaluate((label) => {
      const { right, bottom } = label.getBoundingClientRect();
      return label.getRootNode().elementFromPoint(right - 1, bottom - 1) === label;
    });
    assert.ok(isCornerDrawn);
  }));
