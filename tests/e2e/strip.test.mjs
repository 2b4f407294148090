// The strip of time and the transport: travel, look closer, select, stop, loop, and the way back to a run that was
// left.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();

/** The page at an instant of the scenario in which the leader is killed at 12 s. */
async function at(page, ms, query = "", scale = "Compressed") {
  await page.open(`?scenario=leader-dies&seed=21&t=${ms}&autoplay=0${query}`);
  if (scale !== "Phases") {
    await page.openTimeControls();
    await page.button(scale).click();
    await page.button("Time controls").click();
    await page.settle();
  }
  const strip = page.region.getByRole("slider", { name: "Timeline" });
  await strip.waitFor();
  const clock = async () => parseFloat(await page.region.getByRole("status", { name: "Virtual time" }).textContent());
  const painted = () => page.painted(strip.locator("canvas"));
  return { strip, clock, painted, box: await strip.boundingBox(), keys: page.page.keyboard, mouse: page.page.mouse };
}

test("the strip goes by keyboard, says where it is, and comes back to the same picture", SMOKE, () =>
  withPage({}, async (page) => {
    const { strip, clock, painted, keys } = await at(page, 25_000);
    await strip.focus();
    assert.match(await strip.getAttribute("aria-valuetext"), /^25\.000 seconds\. mon\.b leads in epoch 6/);
    const before = await painted();
    await keys.press("ArrowLeft");
    const back = await clock();
    assert.ok(back < 25, "one event back");
    await keys.press("ArrowLeft");
    await keys.press("ArrowRight");
    assert.equal(await clock(), back, "a step undoes a step back");
    await keys.press("Home");
    assert.equal(await clock(), 0);
    assert.equal(await strip.getAttribute("aria-valuemax"), "25000", "the future stays known");
    assert.notEqual(await painted(), 0);
    await keys.press("End");
    assert.equal(await clock(), 25);
    await page.until(async () => (await painted()) === before, "going back and forth changes nothing");
    page.assertNoComplaints();
  }));

test("a failover plays by phase, and the bar and the buttons move through it", SMOKE, () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?mode=sandbox&t=11600&autoplay=0");
    const bar = page.region.getByRole("group", { name: "Phases" });
    const sentence = page.region.getByRole("note", { name: "Current phase" });
    const expectPhase = async (name, text) => {
      await page.expectVisible(bar.locator("[aria-current=step]", { hasText: name }));
      await page.expectVisible(sentence.filter({ hasText: text }));
    };
    await page.monitor("a").press("k");
    await expectPhase("Detect", "No monitor has detected the fault yet");
    await page.button("Play").click();
    await page.advance(7_000);
    await expectPhase("Wait", "mon.b has a majority, and is waiting for mon.a");
    await page.advance(1_000);
    assert.equal(await page.region.getByRole("button", { name: /^mon\.b, .*leader/ }).count(), 1, "crowned after 8 s");

    await bar.getByRole("button", { name: /^Propose/ }).click();
    await page.button("Next election step").click();
    await page.expectVisible(page.button("Play"));
    await expectPhase("Propose", "proposed itself as leader in epoch 5");
    await page.button("Next election step").click();
    await expectPhase("Vote", "Acks go to mon.b");
    await page.button("Previous election step").click();
    await expectPhase("Propose", "epoch 5");

    await bar.getByRole("button", { name: /^Detect/ }).click();
    await page.openTimeControls();
    await page.button("Real time").click();
    await page.button("Play").click();
    await page.advance(2_000);
    assert.ok(Math.abs((await page.now()) - 13_600) <= 200, "a second takes a second");
    page.assertNoComplaints();
  }));

test("a phase has its name and duration where they fit, and always a tooltip and an icon of its own", () =>
  withPage({}, async (page) => {
    await at(page, 25_000, "", "Phases");
    const bar = page.region.getByRole("group", { name: "Phases" });
    const names = ["Detect", "Probe", "Propose", "Vote", "Wait", "Victory", "Recover"];
    const buttons = names.map((name) => bar.getByRole("button", { name }).first());
    const isLegible = (label) => getComputedStyle(label).clipPath === "none" && label.scrollWidth <= label.clientWidth;
    for (const width of [1366, 1280, 1100]) {
      await page.page.setViewportSize({ width, height: 657 });
      await page.settle();
      for (const name of names) {
        assert.ok(await bar.getByText(name).first().evaluate(isLegible), `${name} at ${width} px`);
      }
      const durations = await bar.locator("small:visible").all();
      assert.ok(durations.length >= names.length, `durations at ${width} px`);
      for (const duration of durations) assert.ok(await duration.evaluate(isLegible), `a duration at ${width} px`);
    }

    await page.page.setViewportSize({ width: 360, height: 640 });
    await page.settle();
    assert.deepEqual(await Promise.all(buttons.map((button) => button.getAttribute("title"))), names);
    const icons = await Promise.all(buttons.map((button) => button.locator("svg:visible").innerHTML()));
    assert.equal(new Set(icons).size, names.length);
    for (const name of ["Detect", "Wait"]) {
      assert.ok(await bar.getByRole("button", { name }).locator(".long:visible").evaluate(isLegible), name);
    }
    assert.equal(await page.region.getByRole("slider", { name: "Timeline" }).count(), 0, "its rows have no names");
    page.assertNoComplaints();
  }));

test("dragging the axis travels, and so does a drag in the lanes", () =>
  withPage({}, async (page) => {
    const { clock, box, mouse } = await at(page, 25_000);
    await mouse.move(box.x + 600, box.y + box.height - 10);
    await mouse.down();
    const there = await clock();
    assert.ok(there > 12 && there < 25, `${there}`);
    await mouse.move(box.x + 200, box.y + box.height - 10);
    const earlier = await clock();
    assert.ok(earlier < there);
    await mouse.up();
    await mouse.move(box.x + 300, box.y + 60);
    assert.equal(await clock(), earlier, "nothing is pressed any more");
    await mouse.down();
    await mouse.move(box.x + 420, box.y + 62, { steps: 4 });
    await mouse.up();
    assert.ok((await clock()) > earlier);
    page.assertNoComplaints();
  }));

test("a hover highlights related events; a click selects a mark, and moves the time anywhere else", () =>
  withPage({}, async (page) => {
    const { painted, clock, box, mouse, keys } = await at(page, 25_000);
    const plain = await painted();
    // The bar of mon.a, which leads there.
    const y = box.y + 34;
    await mouse.move(box.x + 300, y);
    const tip = page.region.getByText(/victory 4|election timer|propose|ack|probe/).last();
    await tip.waitFor();
    await page.until(async () => (await painted()) !== plain, "related events are highlighted");
    // Look for the crown of mon.b, above the lanes.
    let x = box.x + box.width;
    await page.until(async () => {
      await mouse.move((x -= 8), box.y + 13);
      return page.region.locator(".strip .tip:visible").count();
    }, "the pointer is on a mark");
    await mouse.click(x, box.y + 13);
    await mouse.move(x, box.y - 60);
    assert.notEqual(await painted(), plain, "selected");
    assert.equal(await clock(), 25);
    await keys.press("Escape");
    await page.until(async () => (await painted()) === plain, "the selection is cleared");
    await mouse.click(box.x + 300, y);
    assert.ok((await clock()) > 12 && (await clock()) < 25);
    page.assertNoComplaints();
  }));

test("selecting an event during playback pauses the run, and explains the event", () =>
  withPage({ clock: "manual" }, async (page) => {
    const { strip, box, mouse } = await at(page, 25_000);
    const y = box.y + 13;
    let x = box.x + box.width;
    while (x > box.x && !(await page.region.locator(".strip .tip:visible").count())) await mouse.move((x -= 8), y);
    for (const select of [() => mouse.click(x, y), () => strip.press("Enter")]) {
      await page.button("Play").click();
      await page.button("Pause the run").waitFor();
      await select();
      await page.button("Play").waitFor();
      await page.button("Back to the steps").waitFor();
    }
    page.assertNoComplaints();
  }));

test("a click seeks to the phase above it, and the lanes follow the phases after a drag", () =>
  withPage({}, async (page) => {
    const { box, mouse } = await at(page, 5_000, "", "Phases");
    const phases = page.region.getByRole("group", { name: "Phases" });
    const y = box.y + box.height / 2;
    await mouse.click(box.x + box.width - 20, y);
    assert.ok((await page.now()) > 5_000, "a time that has not been played yet");
    await mouse.down();
    await mouse.move(box.x + 100, y, { steps: 2 });
    await mouse.up();
    const [current, playhead] = [phases.locator("[aria-current]"), page.region.locator(".playhead")];
    const [{ x: left, width }, { x }] = [await current.boundingBox(), await playhead.boundingBox()];
    assert.ok(left > box.x + 100 && x >= left && x <= left + width, `the playhead at ${x} is not under its phase`);
  }));

test("wheel and keys look closer, elsewhere, and at all of it", () =>
  withPage({}, async (page) => {
    const { strip, box, mouse, keys } = await at(page, 25_000);
    /** Which times stand at these places, in milliseconds: the axis is pressed there. */
    const times = async (...places) => {
      // Chromium delivers wheel events at the start of the next frame.
      await page.frames(2);
      const found = [];
      for (const place of places) {
        await mouse.click(box.x + place, box.y + box.height - 10);
        found.push(await page.now());
      }
      return found;
    };
    const near = (is, wanted, what) => assert.ok(Math.abs(is - wanted) < 30, `${what}: ${is}, not ${wanted}`);
    await strip.focus();
    await keys.press("0");
    const [left, middle, right] = await times(300, 500, 700);

    await mouse.move(box.x + 500, box.y + 60);
    await mouse.wheel(0, -300);
    const closer = await times(300, 500, 700);
    near(closer[1], middle, "what is under the pointer stays there");
    assert.ok(closer[0] > left && closer[2] < right, `${closer} lies within ${[left, right]}`);

    await mouse.move(box.x + 500, box.y + 60);
    await mouse.wheel(200, 0);
    const [moved] = await times(300);
    near(moved, closer[1], "the wheel moves it sideways");

    await strip.focus();
    await keys.press("Shift+ArrowLeft");
    const [earlier] = await times(300);
    assert.ok(earlier < moved, "an arrow key does, too");
    const span = async () => {
      const [from, to] = await times(2, box.width - 2);
      return to - from;
    };
    const before = await span();
    await keys.press("-");
    assert.ok((await span()) > before, "less close");
    await keys.press("0");
    assert.deepEqual(await times(300, 500, 700), [left, middle, right], "all of it, as in the beginning");

    await keys.down("Shift");
    await mouse.move(box.x + 500, box.y + 60);
    await mouse.down();
    await mouse.move(box.x + 300, box.y + 60, { steps: 3 });
    await mouse.up();
    await keys.up("Shift");
    assert.equal(await page.now(), right, "who looks elsewhere doesn't travel");
    near((await times(300))[0], middle, "what was dragged goes along");
    page.assertNoComplaints();
  }));

test("what was painted bit by bit, while time passed, is what is painted at once", () =>
  withPage({ clock: "manual" }, async (page) => {
    const { painted } = await at(page, 19_200);
    await page.button("Play").click();
    await page.until(async () => (await page.now()) > 19_500, "some messages have arrived");
    await page.button("Pause the run").click();
    const slowly = await painted();
    for (let i = 0; i < 3; i++) await page.region.getByRole("button", { name: /^Theme/ }).click();
    // The last change of colours is told when its transition ends.
    await page.until(async () => (await painted()) === slowly, "it is the same picture");
    page.assertNoComplaints();
  }));

test("it takes the page's colours while time stands still", () =>
  withPage({ colorScheme: "light" }, async (page) => {
    const { painted } = await at(page, 25_000);
    const light = await painted();
    await page.page.emulateMedia({ colorScheme: "dark" });
    await page.until(async () => (await painted()) !== light, "it is dark");
    await page.page.emulateMedia({ colorScheme: "light" });
    await page.until(async () => (await painted()) === light, "it is light again");
    page.assertNoComplaints();
  }));

test("acting in the past discards the future, and Undo goes back to before the action", () =>
  withPage({}, async (page) => {
    const { strip, clock, keys } = await at(page, 30_000);
    await page.expectVerdict("mon.b leads in epoch 6");
    await strip.focus();
    await keys.press("Home");
    await page.seek(12_000);
    const then = await clock();
    assert.ok(then < 30);
    await page.monitor("c").focus();
    await keys.press("k");
    await page.expectMonitor("c", "down");
    assert.equal(await strip.getAttribute("aria-valuemax"), String(Math.floor(then * 1000)), "the future is open");
    await (await page.tool("Undo")).click();
    assert.equal(await clock(), then);
    await page.expectMonitor("c", "peon");
    page.assertNoComplaints();
  }));

test("a break point stops the run where it becomes so; a bad one is explained", SMOKE, () =>
  withPage({}, async (page) => {
    const { clock } = await at(page, 11_000);
    await page.hurry();
    await page.openBreakpoints();
    const field = page.region.getByRole("combobox", { name: "Stop when …" });
    await field.fill("outage <= 10s");
    await field.press("Enter");
    assert.match(await page.region.getByRole("alert").textContent(), />=/);
    await field.fill("outage >= 10s");
    await field.press("Enter");
    assert.equal(await page.region.getByRole("alert").count(), 0);
    await page.button("Play").click();
    await page.region.getByText("stopped: outage >= 10s").waitFor();
    assert.equal(await clock(), 22);
    await page.button("Remove outage >= 10s").click();
    await page.button("Play").click();
    // In a hurry mon.b leads for a tenth of a second, then mon.a again.
    await page.expectVerdict(" leads");
    page.assertNoComplaints();
  }));

test("what most people want to see stops the run by a button", () =>
  withPage({}, async (page) => {
    const { clock } = await at(page, 11_000);
    await page.hurry();
    await page.openBreakpoints();
    await page.button("a leader is elected").click();
    await page.button("Play").click();
    await page.region.getByText("stopped: a leader is elected").waitFor();
    await page.expectVerdict("mon.b leads");
    assert.ok((await clock()) > 20);
    await page.button("a leader is elected").click();
    await page.button("mon.a decides").click();
    await page.button("Play").click();
    await page.region.getByText("stopped: mon.a decides").waitFor();
    page.assertNoComplaints();
  }));

test("a section is played again and again", () =>
  withPage({ clock: "manual" }, async (page) => {
    const { strip, clock, keys, box, mouse } = await at(page, 14_000);
    await page.openBreakpoints();
    await page.button("to here").click();
    await strip.focus();
    for (let i = 0; i < 6; i++) await keys.press("ArrowLeft");
    await page.button("from here").click();
    await keys.press("Escape");
    const from = await clock();
    await page.region.getByRole("button", { name: /^looping .* to 14\.0 s$/ }).waitFor();
    await page.button("Play").click();
    let [before, rounds] = [0, 0];
    await page.until(async () => {
      const now = await page.now();
      assert.ok(now >= from * 1_000 - 1 && now <= 14_000, `${from} s <= ${now} ms <= 14 s`);
      if (now < before) rounds += 1;
      before = now;
      return rounds === 2;
    }, "it begins again, twice");
    await page.button("Pause the run").click();
    await page.region.getByRole("button", { name: /^looping / }).click();
    assert.equal(await page.region.getByRole("button", { name: /^looping / }).count(), 0);
    await keys.down("Alt");
    await mouse.move(box.x + 200, box.y + 60);
    await mouse.down();
    await mouse.move(box.x + 400, box.y + 60, { steps: 3 });
    await mouse.up();
    await keys.up("Alt");
    await page.region.getByRole("button", { name: /^looping / }).waitFor();
    page.assertNoComplaints();
  }));

for (const colorScheme of ["light", "dark"]) {
  test(`on a telephone the lanes lie under the thumb and take it along (${colorScheme})`, () =>
    withPage({ viewport: { width: 360, height: 740 }, hasTouch: true, colorScheme }, async (page) => {
      const { strip, clock, box } = await at(page, 25_000, "&show=stage,transport,timeline", "Phases");
      assert.ok(box.height >= 40 && box.y > 740 / 2, JSON.stringify(box));
      assert.equal(await page.overhang(), 0);
      await page.page.touchscreen.tap(box.x + box.width / 2, box.y + 1);
      assert.ok((await clock()) < 25);
      assert.equal(await strip.getAttribute("aria-valuemax"), "25000");
      for (const name of ["Previous election step", "Play", "Next election step", "Time controls"]) {
        const button = await page.button(name).boundingBox();
        assert.ok(button.width >= 44 && button.height >= 44, name);
        assert.ok(button.x >= 0 && button.x + button.width <= 360 && button.y + button.height <= 740, name);
      }
      page.assertNoComplaints();
    }));
}

test("a story folds the time controls behind one button, which keeps the focus", () =>
  withPage({}, async (page) => {
    await at(page, 22_500, "&notes=wait", "Phases");
    const transport = page.region.getByRole("group", { name: "Time", exact: true });
    const toggle = page.button("Time controls");
    assert.equal(await transport.getByRole("button").count(), 4, "Previous, Play, Next and the toggle");
    assert.equal(await transport.getByRole("slider").count(), 0);
    await toggle.press("Enter");
    await transport.getByRole("slider", { name: "Speed" }).waitFor();
    await page.button("Step forward one event").waitFor();
    assert.equal(await page.button("Real time").count(), 0);
    assert.equal(await toggle.getAttribute("aria-expanded"), "true");
    await page.page.keyboard.press("Enter");
    await page.button("Step forward one event").waitFor({ state: "detached" });
    page.assertNoComplaints();
  }));

test("a story's timeline leaves out the first election once the story has moved on", () =>
  withPage({}, async (page) => {
    const { box, mouse } = await at(page, 14_000, "&notes=wait");
    await mouse.click(box.x + 1, box.y + box.height - 10);
    const first = await page.now();
    assert.ok(first > 100 && first < 12_000, `it starts at ${first} ms`);
    page.assertNoComplaints();
  }));

test("a tooltip of the timeline names no branch of the specification", () =>
  withPage({}, async (page) => {
    const { box, mouse } = await at(page, 25_000);
    await mouse.move(box.x + 300, box.y + 34);
    assert.doesNotMatch(await page.region.locator(".strip .tip:visible").textContent(), /[A-Z]{3,}-\w/);
    page.assertNoComplaints();
  }));

test("an open question hides the timeline, which could reveal the answer", () =>
  withPage({}, async (page) => {
    const lesson = 'monitors 3\nat 12s kill 0\nask 12s "Who leads?" 1* 2\n';
    await page.open(`?autoplay=0&t=12000#s=${encodeURIComponent(lesson)}`);
    const strip = page.region.getByRole("slider", { name: "Timeline" });
    assert.equal(await strip.or(page.region.getByRole("group", { name: "Phases" })).count(), 0);
    await page.page.mouse.click(200, 840);
    assert.equal(await page.now(), 12_000);
    await page.button("mon.b").click();
    await strip.waitFor();
    page.assertNoComplaints();
  }));
