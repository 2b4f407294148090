// Figures whose `actions` have `*`: a click, a tap or a key on a monitor applies an action.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { POLICY } from "./server.mjs";
import { recordTransitions } from "./transitions.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const DESKTOP = { clock: "manual", viewport: { width: 716, height: 768 } };
const PHONE = { clock: "manual", viewport: { width: 360, height: 640 }, hasTouch: true };
const HINT = "Click a monitor to kill or restart it";

/** Opens a long page with one figure of five monitors, and returns its parts. */
async function open(page, attributes) {
  const body = `<!doctype html><html lang="en"><meta charset="utf-8"><title>Figure</title>
    <script type="module" blocking="render" src="/docs/monscope/monscope-figure.js"></script>
    <body><mon-figure from="10s" page="" ${attributes}>monitors 5</mon-figure>${"<p>More text.</p>".repeat(50)}`;
  const headers = { "content-type": "text/html", "content-security-policy": POLICY };
  await page.page.route("**/figure.html", (route) => route.fulfill({ headers, body }));
  await page.page.goto(`${page.origin}/figure.html`);

  const figure = page.page.locator("mon-figure");
  const button = (name) => figure.getByRole("button", { name, exact: true });
  const monitor = (name) => figure.getByRole("button", { name: new RegExp(`^mon\\.${name}\\b`) });
  await figure.getByRole("slider").waitFor();
  return {
    figure,
    button,
    monitor,
    tooltip: (name) => monitor(name).locator("title").textContent(),
    caption: () => figure.getByRole("note").textContent(),
    stopped: () => page.expectVisible(button("Play")),
    /** The reader's actions so far, such as "kill 0". */
    async applied() {
      const { script = [] } = await figure.evaluate(({ cluster }) => cluster.scenario());
      return script.filter((entry) => entry.by === "user").map((entry) => `${entry.do} ${entry.mon}`);
    },
  };
}

test("a click applies the first possible action, and plays to its conclusion", SMOKE, () =>
  withPage(DESKTOP, async (page) => {
    const { figure, monitor, tooltip, caption, stopped } = await open(page, 'actions="kill *; restart *"');
    const hint = figure.getByText(HINT);
    const boxes = () => Promise.all([figure, hint, figure.getByRole("slider")].map((part) => part.boundingBox()));
    const initialBoxes = await boxes();
    assert.equal(await figure.getByRole("group", { name: "Actions" }).count(), 0);
    assert.equal(await tooltip("a"), "Kill mon.a");

    const transitions = await recordTransitions(page);
    await monitor("a").click();
    await stopped();
    assert.deepEqual((await transitions()).filter((name) => !name.endsWith("epoch")), ["0 crash", "1 crown"]);
    assert.match(await caption(), /mon\.b leads/);
    assert.equal(await tooltip("a"), "Restart mon.a");

    await monitor("a").click();
    await stopped();
    assert.match(await caption(), /mon\.a leads/);
    assert.deepEqual(await boxes(), initialBoxes);

    await page.page.emulateMedia({ media: "print" });
    assert.equal(await hint.isVisible(), false);
    page.assertNoComplaints();
  }));

test("clicks during playback and double clicks each apply an action", () =>
  withPage(DESKTOP, async (page) => {
    const { button, monitor, applied } = await open(page, 'actions="pause *; resume *; heal"');
    await monitor("a").click();
    await page.expectVisible(button("Pause the run"));
    await monitor("c").dblclick();
    assert.deepEqual(await applied(), ["pause 0", "pause 2", "resume 2"]);
    assert.equal(await button("Heal all").count(), 1);
    page.assertNoComplaints();
  }));

test("Tab reaches each monitor, Enter and Space act, and an unavailable monitor keeps the focus", () =>
  withPage(DESKTOP, async (page) => {
    const { monitor, applied, stopped } = await open(page, 'actions="kill *"');
    const { keyboard } = page.page;
    const hasFocus = (name) => monitor(name).evaluate((element) => element.matches(":focus-visible"));
    for (const [name, key] of Object.entries({ a: "Enter", b: "Space" })) {
      await keyboard.press("Tab");
      assert.equal(await monitor(name).isEnabled(), true);
      await keyboard.press(key);
      await stopped();
      assert.deepEqual([await hasFocus(name), await monitor(name).isEnabled()], [true, false]);
      await keyboard.press(key);
    }
    assert.deepEqual(await applied(), ["kill 0", "kill 1"]);
    assert.equal(await page.page.evaluate(() => scrollY), 0);
    page.assertNoComplaints();
  }));

for (const view of ["cluster", "code"]) {
  test(`on a phone, a tap acts and a swipe scrolls the page in the ${view} view`, () =>
    withPage(PHONE, async (page) => {
      const { figure, monitor, applied } = await open(page, `view="${view}" actions="kill *; restart *"`);
      await monitor("c").tap();
      assert.deepEqual(await applied(), ["kill 2"]);
      const hint = await figure.getByText(HINT).boundingBox();
      const cluster = await figure.getByRole("group").filter({ hasText: "mon.c" }).first().boundingBox();
      assert.ok(hint.y + hint.height <= cluster.y, "the hint is above the cluster");

      const box = await monitor("d").boundingBox();
      const session = await page.page.context().newCDPSession(page.page);
      const touch = (type, touchPoints) => session.send("Input.dispatchTouchEvent", { type, touchPoints });
      const pointAbove = (distance) => ({ x: box.x + box.width / 2, y: box.y + box.height / 2 - distance });
      await touch("touchStart", [pointAbove(0)]);
      for (const distance of [30, 60, 90]) await touch("touchMove", [pointAbove(distance)]);
      await touch("touchEnd", []);
      await page.page.waitForFunction(() => scrollY > 0, null, { polling: 50 });
      assert.deepEqual(await applied(), ["kill 2"]);
      page.assertNoComplaints();
    }));
}

test("without `*`, the monitors are images, and there is no hint", () =>
  withPage(DESKTOP, async (page) => {
    const { figure, monitor, applied } = await open(page, 'actions="kill a"');
    await figure.getByRole("img", { name: /^mon\.b\b/ }).click({ force: true });
    assert.deepEqual(await applied(), []);
    assert.deepEqual([await monitor("b").count(), await figure.getByText("Click a monitor").count()], [0, 0]);
  }));
