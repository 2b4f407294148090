// Episodes on the page: the steps in Why, the conclusion and its repair, Next, and the row above the timeline.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";

const withPage = harness();
const open = (page, script, seconds) =>
  page.open(`?t=${seconds}s&autoplay=0#s=${encodeURIComponent(script.replaceAll("; ", "\n"))}`);
const why = (page) => page.region.getByRole("tabpanel", { name: "Why" });
const caption = (page) => page.region.getByRole("note", { name: "Current phase" });
const episodes = (page) => page.page.evaluate(() => document.querySelector("mon-scope").cluster.episodes());

for (const [action, headline, repair] of [
  ["cut a - b", "Repeated elections", "Heal a–b"],
  ["kill a b c", "No quorum", "Restart mon.a"],
]) {
  test(`after "${action}", the text stays still, and the repair restores a quorum`, () =>
    withPage({ clock: "manual" }, async (page) => {
      await open(page, `monitors 5; at 10s ${action}`, 40);
      await page.expectVerdict(headline);
      await page.expectVisible(page.button(repair));
      await page.button("Play").click();
      const parts = [page.verdict, caption(page), why(page), page.region.getByRole("group", { name: "Phases" })];
      const texts = new Set();
      for (let sample = 0; sample < 20; sample++) {
        await page.advance(600);
        texts.add((await Promise.all(parts.map((part) => part.innerText()))).join().replace(/\d/g, ""));
      }
      assert.equal(texts.size, 1, [...texts].join("\n"));
      assert.ok(Math.abs((await page.now()) - 52_000) <= 200, "playback is in real time");

      await page.button(repair).dblclick();
      await page.expectVisible(why(page).getByText(/mon\.a (still )?leads,/));
      assert.equal((await episodes(page)).length, 3);
      await page.button(/^Undo/).click();
      await page.expectVerdict(headline);
      page.assertNoComplaints();
    }));
}

test("Next plays to each step, a double click counts twice, and a step can be revisited", () =>
  withPage({ clock: "manual" }, async (page) => {
    await open(page, "monitors 5; at 10s quorum exit a", 30);
    const { steps, conclusion, ...rest } = (await episodes(page))[1];
    assert.deepEqual(rest, {
      from_ms: 10_000, title: "The scenario told mon.a to leave the quorum",
      outcome: "quorum", leader_mon: 1, quorum_mons: [1, 2, 3, 4],
    });
    assert.match(conclusion, /^mon\.b leads.*mon\.a exited the quorum/);
    const expectStep = async (index) => {
      await page.expectVisible(page.button("Play"));
      assert.equal(await page.now(), steps[index].at_ms);
      assert.ok((await why(page).locator("[aria-current]").innerText()).includes(steps[index].text));
    };
    await page.button("Replay step by step").click();
    await expectStep(0);
    assert.equal((await episodes(page))[1].conclusion, null);
    await page.button("Next election step").click();
    await expectStep(1);
    assert.match(await caption(page).innerText(), /mon\.a, which has exited and ignores them/);
    await page.button("Next election step").dblclick();
    await expectStep(3);
    await why(page).getByRole("button", { name: steps[2].text }).click();
    await expectStep(2);
    await page.button("Show the details").click();
    await why(page).getByText("Show the code").waitFor();
    await page.button("Play").click();
    await page.expectVisible(why(page).getByRole("heading", { name: rest.title }));
    page.assertNoComplaints();
  }));

test("the row leads to past and scheduled episodes, also on a phone", () =>
  withPage({ viewport: { width: 360, height: 740 } }, async (page) => {
    await open(page, "monitors 5; at 10s kill a; at 40s restart a", 30);
    const row = page.region.getByRole("group", { name: "Episodes" }).getByRole("button");
    const labels = ["Start", "10 s · kill mon.a → mon.b leads", "40 s · restart mon.a (scheduled)"];
    assert.deepEqual(await row.allInnerTexts(), labels);
    await row.last().click();
    assert.equal(await page.now(), 40_000);
    await row.nth(1).click();
    await page.monitor("b").press("k");
    await why(page).getByRole("heading", { name: "The scenario killed mon.a; you killed mon.b" }).waitFor();
    assert.equal(await page.overhang(), 0);
    page.assertNoComplaints();
  }));

test("a reader who leaves a story gets the steps and the repair", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?scenario=leader-dies&notes=wait&t=6000");
    for (const name of ["a", "b", "c"]) await page.monitor(name).press("k");
    await page.expectVisible(why(page).getByRole("button", { name: "Restart mon.a" }));
    assert.match(await why(page).innerText(), /received no lease for 10 s/);
  }));

test("the row marks the author's notes beside the editor", () =>
  withPage({}, async (page) => {
    await open(page, 'monitors 5; note 22s "Watch."', 9);
    await page.panel("Scenario");
    await page.button("22 s · note").click();
    assert.equal(await page.now(), 22_000);
  }));

test("a large cluster is analyzed over several frames while it is paused", () =>
  withPage({}, async (page) => {
    await open(page, "monitors 31; at 10s cut 0 - 1", 60);
    await page.expectVerdict("Repeated elections");
    await why(page).getByRole("button", { name: /^Heal/ }).waitFor();
    page.assertNoComplaints();
  }));

test("the current episode stays in view when the window narrows", () =>
  withPage({}, async (page) => {
    await open(page, "monitors 5; at 10s kill a; at 40s restart a; at 60s kill e", 90);
    const chip = page.button(/^60.s · kill mon\.e → mon\.a leads/);
    await chip.waitFor();
    await page.page.setViewportSize({ width: 360, height: 740 });
    await page.until(async () => {
      const box = await chip.boundingBox();
      return box && box.x >= 0 && box.x + box.width <= 360;
    }, "the chip is in view");
  }));

test("Why keeps its conclusion in view until the reader opens an earlier episode", () =>
  withPage({}, async (page) => {
    const expectInView = (part, description) =>
      page.until(async () => {
        const [box, panel] = [await part.boundingBox(), await why(page).boundingBox()];
        return box.y >= panel.y - 1 && box.y + box.height <= panel.y + panel.height + 1;
      }, description);
    await open(page, "monitors 5; at 10s kill a; at 40s kill b", 90);
    const conclusion = why(page).getByText(/^mon\.c leads,/);
    await conclusion.waitFor();
    await page.page.setViewportSize({ width: 1000, height: 600 });
    await page.settle();
    await expectInView(conclusion, "the conclusion is in view in a smaller window");

    await page.button("Explain the latest event").click();
    await why(page).getByRole("button", { name: /steps/ }).click();
    await expectInView(conclusion, "the conclusion is in view after the event details");

    const earlier = why(page).getByText(/kill.*mon\.a.*mon\.b leads/);
    await earlier.click();
    await page.settle();
    await expectInView(earlier, "the start of the earlier episode is in view");
  }));

test("the timeline's PageUp and PageDown stop where N and B do", () =>
  withPage({ reducedMotion: "reduce" }, async (page) => {
    await open(page, "monitors 5; at 10s kill a", 30);
    const timeline = page.region.getByRole("slider", { name: "Timeline" });
    const stopsOf = async (back, next) => {
      await timeline.press("End");
      const stops = [];
      for (const key of [back, back, back, back, next]) {
        await timeline.press(key);
        stops.push(await page.now());
      }
      return stops;
    };
    const stops = await stopsOf("b", "n");
    assert.equal(new Set(stops).size, 4);
    assert.deepEqual(await stopsOf("PageDown", "PageUp"), stops);
  }));

test("a replay continues with Why's own buttons, and with the arrow keys", () =>
  withPage({ clock: "manual", reducedMotion: "reduce" }, async (page) => {
    await page.open(`?autoplay=0&t=30000#s=${encodeURIComponent("monitors 5\nat 10s kill a")}`);
    const steps = page.region.getByRole("tabpanel", { name: "Why" }).getByRole("listitem");
    await page.button("Replay step by step").click();
    const first = await steps.count();
    await page.button("Continue").click();
    await page.page.keyboard.press("ArrowRight");
    assert.equal(await steps.count(), first + 2);
    await page.button("Back").click();
    await page.page.keyboard.press("ArrowLeft");
    assert.equal(await steps.count(), first);
  }));

test("on a phone, a replay and a repair play in view, with the caption and a way to step", () =>
  withPage({ clock: "manual", viewport: { width: 360, height: 640 }, hasTouch: true }, async (page) => {
    await open(page, "monitors 5; at 10s kill a b c", 40);
    for (const name of ["Restart mon.a", "Replay step by step", "Continue"]) {
      await page.expectVisible(page.button(name));
      await page.page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight));
      await page.button(name).tap();
      for (const part of [page.monitor("a"), caption(page), page.button("Next election step")]) {
        const { y, height } = await part.boundingBox();
        assert.ok(y >= 0 && y + height <= 640, `after ${name}: ${part}`);
      }
    }
  }));

const RESTART = "monitors 5; at 10s kill c d e; at 43s restart c";
const VOTES_FOR_A = [
  "mon.a and mon.b voted for mon.a.", "mon.c missed the proposal at 42.0 s while down.", "mon.d and mon.e were down.",
];
const plain = (text) => text.replace(/\s/g, " ");
const namesOf = async (rows) => (await rows.evaluateAll((all) => all.map((row) => row.ariaLabel))).map(plain);

test("Why and the API account for every vote, and a row leads to its code", () =>
  withPage({}, async (page) => {
    await open(page, RESTART, 46);
    const rows = why(page).getByRole("group", { name: "Votes" }).getByRole("button");
    await rows.first().waitFor();
    assert.deepEqual(await namesOf(rows), VOTES_FOR_A);
    const { votes } = (await episodes(page)).at(-1).steps.at(-1);
    assert.deepEqual(votes.map(({ text }) => plain(text)), VOTES_FOR_A);
    assert.deepEqual(votes.map(({ mons }) => mons), [[0, 1], [2], [3, 4]]);
    assert.deepEqual(votes.map(({ counted }) => counted), [true, false, false]);
    const events = await page.page.evaluate(() => document.querySelector("mon-scope").cluster.events());
    assert.equal(events.find(({ id }) => id === votes[1].event).kind, "drop");

    await rows.first().click();
    await why(page).getByText("Show the code").click();
    await page.region.getByRole("tabpanel", { name: "Code" }).getByText("handle_ack").first().waitFor();
    page.assertNoComplaints();
  }));

test("a plain failover has no list of votes", () =>
  withPage({}, async (page) => {
    await open(page, "monitors 5; at 10s kill a", 30);
    await why(page).getByText(/^mon\.b leads,/).waitFor();
    assert.equal(await why(page).getByRole("group", { name: "Votes" }).count(), 0);
  }));

test("a candidate's vote boxes and its menu show its current round", () =>
  withPage({}, async (page) => {
    await open(page, RESTART, 46);
    // The boxes have no role, because the menu gives keyboards and screen readers the same list.
    await page.region.locator('[data-mon="0"] .vote-boxes').click();
    const rowsOf = (name) => page.region.getByRole("menu", { name }).getByRole("menuitem");
    await rowsOf("Votes for mon.a in epoch 13").first().waitFor();
    assert.deepEqual(await namesOf(rowsOf("Votes for mon.a in epoch 13")), VOTES_FOR_A);
    await page.page.keyboard.press("Escape");

    await page.monitor("c").press("Enter");
    await page.region.getByRole("menuitem", { name: "Votes" }).press("Enter");
    await rowsOf("Votes for mon.c in epoch 5").nth(1).press("Enter");
    await why(page).getByText("Show the code").waitFor();
    assert.equal(Math.floor((await page.now()) / 1000), 43);
    await why(page).getByRole("button", { name: /46\.0/ }).click();
    assert.equal(await page.now(), 46_000);
    page.assertNoComplaints();
  }));
