// The tour: it speaks of a cluster that runs, is left and gone back at any time, and loses nothing.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";

const withPage = harness();
const STOPS = 9;

const tourOf = (page) => page.region.getByRole("dialog", { name: "What am I looking at?" });
const clock = async (page) =>
  parseFloat(await page.region.getByRole("status", { name: "Virtual time" }).textContent());

/** Begins the tour; `press` presses one of its buttons. */
async function begin(page) {
  await page.button("What am I looking at?").click();
  const tour = tourOf(page);
  await tour.waitFor();
  const press = (name) => tour.getByRole("button", { name, exact: true }).click();
  const says = (text) => tour.getByRole("paragraph").filter({ hasText: text }).waitFor();
  return { tour, press, says };
}

test("the tour goes through a run that the reader changes, and gives back what was on the stage", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?scenario=cold-start&t=30000&autoplay=0");
    const { press, says } = await begin(page);
    await says("Each disc is a monitor");
    await page.expectMonitor("a", "leader");
    await press("Next");
    await says("quorum, more than half");
    await press("Next");
    await says("mon.a, with the crown");
    await press("Next");
    assert.equal(await clock(page), 12);
    await press("Kill mon.a");
    await page.expectMonitor("a", "down");
    await page.expectMonitor("b", "probing");
    await press("Next");
    await says("Now they vote");
    await page.expectVerdict("Map updates blocked");
    await press("Next");
    await page.expectVerdict("mon.b leads in epoch 6");
    await press("Next");
    await page.region.getByRole("tabpanel", { name: "Why" }).getByText("you killed mon.a").waitFor();
    await press("Back");
    await says("mon.b has a majority");
    await press("Next");
    await press("Next");
    await says("The whole story on a timeline");
    await press("End the tour");
    assert.equal(await tourOf(page).count(), 0);
    assert.equal(await clock(page), 30);
    await page.region.getByRole("button", { name: "Cold start" }).first().waitFor();
    page.assertNoComplaints();
  }));

test("who stays at the end can act there, and is offered the run from before", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?scenario=peon-dies&t=5000&autoplay=0");
    const { press, says } = await begin(page);
    for (let stop = 1; stop < STOPS; stop++) {
      if (stop === 4) await press("Kill mon.a");
      await press("Next");
    }
    await says("Now it's your turn");
    await page.hurry();
    await page.monitor("a").click();
    await page.region.getByRole("menuitem", { name: "Restart" }).click();
    await page.expectVerdict("mon.a leads");
    await press("Done");
    await page.expectVerdict("mon.a leads");
    await page.button("Return to your run").click();
    assert.equal(await clock(page), 5);
    assert.equal(await page.button("Return to your run").count(), 0);
    page.assertNoComplaints();
  }));

test("the tour goes by keyboard, and its words are read out", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?autoplay=0&t=3000&scenario=leader-dies");
    const keys = page.page.keyboard;
    await page.button("What am I looking at?").focus();
    await keys.press("Enter");
    const tour = tourOf(page);
    const focused = tour.locator(":focus");
    await focused.and(tour.getByRole("button", { name: "Next" })).waitFor();
    const words = tour.getByRole("paragraph");
    assert.equal(await words.getAttribute("aria-live"), "polite");
    await keys.press("Enter");
    await words.filter({ hasText: "They must agree" }).waitFor();
    await focused.and(tour.getByRole("button", { name: "Next" })).waitFor();
    await keys.press("Escape");
    await tour.waitFor({ state: "detached" });
    assert.equal(await clock(page), 3);
    await page.region.locator(":focus").and(page.button("What am I looking at?")).waitFor();
    await keys.press("?");
    await page.region.getByRole("dialog").getByRole("button", { name: "What am I looking at?" }).click();
    await tour.waitFor();
    assert.equal(await page.region.getByRole("dialog").count(), 1);
    page.assertNoComplaints();
  }));

test("another scenario ends the tour; the run from before is offered", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?scenario=leader-dies&t=3000&autoplay=0");
    await begin(page);
    await page.region.getByRole("button", { name: "The leader dies" }).first().click();
    await page.region.getByRole("menuitemradio", { name: "Cold start" }).click();
    await tourOf(page).waitFor({ state: "detached" });
    await page.button("Return to your run").click();
    assert.equal(await clock(page), 3);
    page.assertNoComplaints();
  }));

for (const colorScheme of ["light", "dark"]) {
  test(`on a telephone every stop is reached by thumb, with nothing moving if that is preferred (${colorScheme})`, () =>
    withPage(
      { viewport: { width: 360, height: 740 }, hasTouch: true, colorScheme, reducedMotion: "reduce" },
      async (page) => {
        await page.open("?scenario=leader-dies&t=3000");
        const { tour, press } = await begin(page);
        for (let stop = 1; stop <= STOPS; stop++) {
          assert.equal(await page.overhang(), 0);
          for (const button of await tour.getByRole("button").all()) {
            const box = await button.boundingBox();
            assert.ok(box.height >= 44 && box.y + box.height <= 740 && box.x + box.width <= 360, JSON.stringify(box));
          }
          const then = await page.now();
          await page.frames();
          assert.equal(await page.now(), then, "nothing moves");
          if (stop === 4) await press("Kill mon.a");
          if (stop < STOPS) await press("Next");
        }
        page.assertNoComplaints();
      },
    ));
}
