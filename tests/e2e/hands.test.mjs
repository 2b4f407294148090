// Hands on the network: messages, links and monitors are acted on by mouse, keyboard and thumb; everything can be
// taken back by its name.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();

/** The page in the middle of an election: proposals and an ack are on their way. */
async function at(page, ms = 19_450, query = "") {
  await page.open(`?scenario=leader-dies&seed=21&t=${ms}&autoplay=0${query}`);
  await page.region.getByRole("group", { name: "Phases" }).waitFor();
  const { keyboard: keys, mouse } = page.page;
  const menu = (name) => page.region.getByRole("menu", { name });
  const item = (name) => page.region.getByRole("menuitem", { name, exact: true });
  const choice = (name) => page.region.getByRole("menuitemradio", { name, exact: true });
  const undo = (what) => page.region.getByRole("button", { name: `Undo: ${what}`, exact: true });
  /**
   * The middle of what has that role and name.
   * @returns {Promise<[number, number]>}
   */
  const middle = async (locator) => {
    const box = await locator.boundingBox();
    return [box.x + box.width / 2, box.y + box.height / 2];
  };
  /** The messages on their way, as the list has them. */
  const flights = async () => {
    await page.button("More tools").press("f");
    const all = await menu("Messages in flight").getByRole("menuitem").allTextContents();
    await keys.press("Escape");
    return all;
  };
  return { keys, mouse, menu, item, choice, undo, middle, flights };
}

test("a message is dropped by keyboard, and undo puts it back", SMOKE, () =>
  withPage({}, async (page) => {
    const { keys, menu, undo, flights } = await at(page);
    const before = await flights();
    assert.ok(before.length > 5 && before[0].startsWith("propose 5"));
    await keys.press("f");
    await menu("Messages in flight").waitFor();
    await keys.press("ArrowDown");
    await keys.press("Enter");
    await menu("Actions on propose 5 from mon.c to mon.e").waitFor();
    await page.region.getByText(/^Arrives in \d+ ms\. Result: .+\.$/).waitFor();
    await keys.press("Enter");
    await undo("drop propose #2 c → e").waitFor();
    assert.equal((await flights()).length, before.length - 1);
    await keys.press("z");
    await undo("drop propose #2 c → e").waitFor({ state: "detached" });
    assert.deepEqual(await flights(), before);
    page.assertNoComplaints();
  }));

test("a message is caught by mouse while it flies; time waits for the menu, and then goes on", () =>
  withPage({ clock: "manual" }, async (page) => {
    const { keys, mouse, menu, item, undo, middle } = await at(page);
    const [[x1, y1], [x2, y2]] = [await middle(page.monitor("d")), await middle(page.monitor("c"))];
    const tip = page.region.getByText("ack 5 from mon.d to mon.c");
    let place = 0.2;
    const point = () => [x1 + (x2 - x1) * place, y1 + (y2 - y1) * place + 6];
    for (; place < 0.9 && !(await tip.isVisible()); place += 0.03) await mouse.move(...point());
    assert.ok(await tip.isVisible(), "it says what it is");
    await page.region.getByText(/Arrives in 30 ms\. Result: ignored\./).waitFor();
    place -= 0.03;

    await keys.press("Space");
    await mouse.move(...point());
    await mouse.down();
    await page.frames(1);
    const then = await page.now();
    await page.frames();
    assert.equal(await page.now(), then, "it stops where it is pressed");
    await mouse.up();
    await menu("Actions on ack 5 from mon.d to mon.c").waitFor();
    await page.region.getByText("waiting for you").waitFor();
    await page.frames();
    assert.equal(await page.now(), then, "time waits");
    await item("Delay by 10 s").click();
    await undo("delay ack #2 d → c by 10 s").waitFor();
    await page.button("Pause the run").waitFor();
    await page.until(async () => (await page.now()) > then, "time goes on");
    page.assertNoComplaints();
  }));

test("a message comes twice, or now", () =>
  withPage({}, async (page) => {
    const { keys, item, undo, flights } = await at(page);
    const count = (await flights()).length;
    const first = async (deed) => {
      await keys.press("f");
      await page.region.getByRole("menuitem", { name: /^propose 5/ }).first().click();
      await item(deed).click();
    };
    await first("Duplicate");
    await undo("duplicate propose #2 d → c").waitFor();
    await keys.press("z");
    await first("Deliver now");
    await undo("deliver propose #2 d → c").waitFor();
    await keys.press(".");
    assert.equal((await flights()).length, count - 1, "it has landed");
    page.assertNoComplaints();
  }));

test("a tool tip says more than a key", () =>
  withPage({}, async (page) => {
    await at(page);
    await page.openTimeControls();
    await page.button("Stop when …").click();
    const tips = await page.region.locator("[title]").evaluateAll((all) => all.map((control) => control.title));
    const killTip = "Kill (K): Select a running monitor to kill it.";
    assert.ok(tips.includes(killTip), tips.join("\n"));
    assert.deepEqual(tips.filter((tip) => tip.length < 4), []);
    page.assertNoComplaints();
  }));

test("a link is cut one way, slowed and healed from its menu", SMOKE, () =>
  withPage({}, async (page) => {
    const { mouse, menu, item, choice, undo, middle } = await at(page, 11_000);
    const [[x1, y1], [x2, y2]] = [await middle(page.monitor("b")), await middle(page.monitor("c"))];
    const open = () => mouse.click((x1 + x2) / 2, (y1 + y2) / 2);
    await open();
    await menu("Actions on the link mon.b – mon.c").waitFor();
    const card = await page.region.locator(".card").boundingBox();
    for (const part of [0, 0.25, 0.5, 0.75, 1]) {
      const [x, y] = [x1 + (x2 - x1) * part - card.x, y1 + (y2 - y1) * part - card.y];
      assert.ok(x < 0 || x > card.width || y < 0 || y > card.height, "the card lies beside its link");
    }
    await item("Cut c → b").click();
    await undo("cut c → b").waitFor();
    await page.region.getByRole("button", { name: "Link b – c: messages to b are blocked" }).waitFor();
    await open();
    await item("Heal").click();
    await undo("heal b–c").waitFor();
    await open();
    assert.equal(await choice("Latency 20–60 ms").getAttribute("aria-checked"), "true");
    await choice("Latency 1–2 s").click();
    await undo("latency b–c 1–2 s").waitFor();
    await open();
    assert.equal(await choice("Latency 1–2 s").getAttribute("aria-checked"), "true");

    const loss = choice("Loss 10 %");
    assert.equal(await loss.getAttribute("aria-disabled"), "true");
    await page.region.getByText("Messages cannot be dropped in a lossless session.").waitFor();
    await loss.click({ force: true });
    await undo("latency b–c 1–2 s").waitFor();
    page.assertNoComplaints();
  }));

test("a link of lossy sessions loses what it is told to", () =>
  withPage({}, async (page) => {
    const scenario = encodeURIComponent("monitors 3\nsession lossy\n");
    await page.open(`?t=5000&autoplay=0#s=${scenario}`);
    await page.monitor("a").press("Enter");
    await page.region.getByRole("menuitem", { name: "More" }).press("Enter");
    await page.region.getByRole("menuitem", { name: "Link to c" }).press("Enter");
    await page.region.getByRole("menuitemradio", { name: "Loss 50 %" }).press("Enter");
    await page.region.getByRole("button", { name: "Undo: loss a–c 50 %" }).waitFor();
    page.assertNoComplaints();
  }));

test("a monitor's menu goes by keyboard: pause, commits, a link; and what can't be done says why", SMOKE, () =>
  withPage({}, async (page) => {
    const { keys, menu, item, undo } = await at(page, 11_000);
    const focused = () => page.page.evaluate(() => document.activeElement.shadowRoot.activeElement.textContent);
    await page.monitor("b").focus();
    await keys.press("Enter");
    await menu("Actions on mon.b").waitFor();
    const firstLevel = await page.region.getByRole("menuitem").allInnerTexts();
    assert.deepEqual(firstLevel, ["Kill", "Restart", "Pause", "Quorum exit", "What if it is lost?", "More"]);
    const seen = [await focused()];
    for (const key of ["ArrowDown", "End", "Enter", "ArrowDown", "ArrowDown", "ArrowDown", "ArrowUp", "Home"]) {
      await keys.press(key);
      seen.push(await focused());
    }
    const way = "Kill, Pause, More, Wipe, Disallow as leader, 1, −8 s, 1, Wipe";
    assert.equal(seen.join(", "), way);
    await keys.press("Escape");
    await keys.press("Enter");
    await item("Pause").press("Enter");
    await undo("pause mon.b").waitFor();
    await page.expectMonitor("b", "paused");

    await keys.press("Enter");
    assert.equal(await item("Quorum exit").getAttribute("aria-disabled"), "true");
    await page.region.getByText("mon.b is paused and can't respond.").waitFor();
    await keys.press("Escape");
    await keys.press("ArrowRight");
    await keys.press("Enter");
    await item("More").press("Enter");
    await item("Commit 100").press("Enter");
    await undo("100 commits").waitFor();
    await keys.press("Enter");
    await item("More").press("Enter");
    await item("Wipe").press("Enter");
    await undo("wipe mon.c").waitFor();
    page.assertNoComplaints();
  }));

test("a modern monitor is disallowed as leader, and allowed again", () =>
  withPage({ clock: "manual" }, async (page) => {
    const scenario = encodeURIComponent("edition modern\nstrategy disallow\nmonitors 3\n");
    await page.open(`?t=5000&autoplay=0#s=${scenario}`);
    await page.hurry();
    await page.expectVerdict("mon.a leads");
    await page.monitor("a").click();
    await page.region.getByRole("menuitem", { name: "Disallow as leader" }).click();
    await page.button("Play").click();
    await page.expectVerdict("mon.b leads");
    await page.monitor("a").click();
    await page.region.getByRole("menuitem", { name: "Allow as leader", exact: true }).click();
    await page.expectVerdict("mon.a leads");
    page.assertNoComplaints();
  }));

/** Places round two monitors that stand on the right side of the ring. */
const round = ([bx, by], [cx, cy]) => [
  [bx + 60, by - 70],
  [bx - 55, by - 55],
  [cx - 65, cy - 20],
  [cx - 50, cy + 55],
  [cx + 60, cy + 50],
  [bx + 65, by + 20],
];

test("a line round monitors offers what can be done with them; with the tool in hand it parts them at once", () =>
  withPage({}, async (page) => {
    const { keys, mouse, menu, item, undo, middle } = await at(page, 11_000);
    const draw = async () => {
      const [first, ...rest] = round(await middle(page.monitor("b")), await middle(page.monitor("c")));
      await mouse.move(first[0], first[1]);
      await mouse.down();
      for (const [x, y] of rest) await mouse.move(x, y, { steps: 5 });
      await mouse.up();
    };
    await draw();
    await menu("Actions on mon.b and mon.c").waitFor();
    await item("Kill").click();
    await undo("kill mon.b and mon.c").waitFor();
    await keys.press("z");
    await keys.press("g");
    await draw();
    await undo("partition b c | a d e").waitFor();
    assert.equal(await page.button("Partition").getAttribute("aria-pressed"), "false", "the tool is put down");
    page.assertNoComplaints();
  }));

const PHONE = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };

test("on a telephone the menus come from below, and a thumb finds everything in them", () =>
  withPage(PHONE, async (page) => {
    const { menu, item, choice, undo, middle } = await at(page);
    await page.monitor("b").tap();
    await menu("Actions on mon.b").waitFor();
    const small = [];
    const check = async () => {
      const items = page.region.locator("[role^=menuitem]");
      for (const one of await items.all()) {
        // A long menu scrolls.
        await one.scrollIntoViewIfNeeded();
        const { x, y, width, height } = await one.boundingBox();
        const fits = x >= 0 && x + width <= 360 && y + height <= 740;
        if (width < 44 || height < 44 || !fits) small.push(await one.textContent());
      }
    };
    await check();
    await item("More").tap();
    await check();
    await item("Link to c").tap();
    await menu("Actions on the link mon.b – mon.c").waitFor();
    await check();
    await choice("Latency 100–200 ms").tap();
    await undo("latency b–c 100–200 ms").waitFor();

    await page.button("More tools").tap();
    await page.button("Messages in flight").tap();
    await menu("Messages in flight").getByRole("menuitem").nth(1).tap();
    await menu(/^Actions on propose 5/).waitFor();
    await check();
    await page.button("Close").tap();
    await page.region.getByRole("menu").waitFor({ state: "detached" });

    const [[x1, y1], [x2, y2]] = [await middle(page.monitor("d")), await middle(page.monitor("c"))];
    await page.page.touchscreen.tap((x1 + x2) / 2 + 6, (y1 + y2) / 2 + 6);
    await menu(/^Actions on (ack|propose) 5/).waitFor();
    await item("Drop").tap();
    await page.region.getByRole("button", { name: /^Undo: drop (ack|propose) #/ }).waitFor();
    assert.deepEqual(small, []);
    assert.equal(await page.overhang(), 0);
    page.assertNoComplaints();
  }));

test("a finger draws with the partition tool, and only then", () =>
  withPage(PHONE, async (page) => {
    const { undo, middle } = await at(page, 11_000);
    const touch = await page.page.context().newCDPSession(page.page);
    const draw = async () => {
      const [[bx, by], [cx, cy]] = [await middle(page.monitor("b")), await middle(page.monitor("c"))];
      const places = [
        [bx + 30, by - 45],
        [bx - 45, by - 20],
        [cx - 45, cy],
        [cx, cy + 38],
        [cx + 50, cy + 20],
        [bx + 44, by],
      ];
      const send = (type, touchPoints) => touch.send("Input.dispatchTouchEvent", { type, touchPoints });
      await send("touchStart", [{ x: places[0][0], y: places[0][1] }]);
      for (const [i, [x, y]] of places.entries()) {
        const [fromX, fromY] = places[Math.max(i - 1, 0)];
        for (const part of [0.5, 1]) {
          await send("touchMove", [{ x: fromX + (x - fromX) * part, y: fromY + (y - fromY) * part }]);
        }
      }
      await send("touchEnd", []);
    };
    await page.button("Partition").tap();
    await page.verdict.scrollIntoViewIfNeeded();
    await draw();
    await undo("partition b c | a d e").waitFor();
    await draw();
    assert.equal(await page.region.getByRole("menu").count(), 0, "a swipe is there to scroll");
    page.assertNoComplaints();
  }));
