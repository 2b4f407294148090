// Figures with `steps`: a link always shows the same thing, whatever the reader did before.
import assert from "node:assert/strict";
import { test } from "node:test";
import { PRIMER_FIGURES } from "./content.mjs";
import { harness } from "./harness.mjs";
import { sample } from "./variants.mjs";

const withPage = harness();
const OPTIONS = { reducedMotion: "reduce" };
const SEED = Number(process.env.SEED ?? 1);

/** Opens a page on which playback takes one frame per phase, and returns a function that lists the reported errors. */
async function open({ page, origin }, path) {
  await page.addInitScript(() => {
    // With reduced motion, a frame in which no time has passed takes the next step at once.
    const request = requestAnimationFrame;
    window.requestAnimationFrame = (callback) => request(() => callback(0));
    window.errors = [];
    addEventListener("monscope-error", ({ detail }) => window.errors.push(detail.message));
  });
  await page.goto(origin + path);
  return () => page.evaluate(() => window.errors);
}

function findFigure(page, id) {
  const figure = page.locator(`mon-figure#${id}`);
  const button = (name) => figure.getByRole("button", { name, exact: true });
  return {
    figure,
    button,
    steps: page.locator(`a[href="#${id}"][data-expect]`),
    current: () => page.locator(`a[href="#${id}"][aria-current=step]`).allTextContents(),
    /** Activates a control, and returns what the figure shows once the step has stopped. */
    async play(control) {
      await control.press("Enter");
      await page.waitForFunction(
        (href) => document.querySelector(`a[href="${href}"][aria-current]:not([data-active])`),
        `#${id}`,
      );
      const snapshot = await figure.evaluate(({ cluster }) => cluster.snapshot());
      return { snapshot, caption: await figure.getByRole("note").textContent() };
    },
  };
}

/** Returns a generator of whole numbers below a limit. */
function seededRandom(seed) {
  let state = seed;
  return (limit) => (state = (state * 48_271) % 2_147_483_647) % limit;
}

test("each link of the primer ends in the same state, in random orders with buttons and scrubbing", () =>
  withPage(OPTIONS, async (page) => {
    const errors = await open(page, "/docs/monscope/primer.html");
    const random = seededRandom(SEED);
    const pick = (items) => items[random(items.length)];
    const ids = await page.page.locator("mon-figure[steps]").evaluateAll((figures) => figures.map(({ id }) => id));
    assert.deepEqual(ids, PRIMER_FIGURES);
    for (const id of sample(ids, 6)) {
      const { figure, button, steps, current, play } = findFigure(page.page, id);
      await figure.scrollIntoViewIfNeeded();
      const links = await steps.all();
      const expected = [];
      for (const link of links) {
        expected.push(await play(button("Play")));
        assert.deepEqual(await current(), [await link.textContent()]);
      }
      const distractions = [
        async () => pick(await figure.getByRole("button").all()).press("Enter"),
        () => figure.getByRole("slider").fill(String(random(1_001))),
        () => pick(links).press("Enter"),
      ];
      const remaining = [...links.keys(), ...links.keys()];
      while (remaining.length > 0) {
        const [index] = remaining.splice(random(remaining.length), 1);
        for (let count = random(4); count > 0; count -= 1) await pick(distractions)();
        assert.deepEqual(await play(links[index]), expected[index], `${id}, step ${index + 1}, seed ${SEED}`);
      }
    }
    assert.deepEqual(await errors(), []);
    page.assertNoComplaints();
  }));

test("a link is no longer current after scrubbing past its step", () =>
  withPage(OPTIONS, async (page) => {
    await open(page, "/docs/monscope/primer.html");
    const { figure, steps, current, play } = findFigure(page.page, "votes");
    await play(steps.first());
    await figure.getByRole("slider").press("End");
    assert.deepEqual(await current(), []);
  }));

test("Play finishes a step or plays the next, and a false claim is reported without replacing the caption", () =>
  withPage(OPTIONS, async (page) => {
    const errors = await open(page, "/examples/operations.html");
    const { figure, button, steps, current, play } = findFigure(page.page, "replace");
    const joined = await play(steps.nth(1));
    assert.equal(joined.caption, "mon.a leads. mon.d took 10.0 s to join. Map updates were blocked for 10.0 s.");
    await figure.getByRole("slider").fill("300");
    assert.deepEqual(await play(button("Play")), joined);
    for (const name of ["remove mon.b", "two monitors fail", "mon.b fails"]) {
      await play(button("Play"));
      assert.deepEqual(await current(), [name]);
    }
    await figure.evaluate(({ cluster }) => void cluster.apply({ do: "kill", mon: "a" }));
    assert.deepEqual(await current(), []);
    assert.deepEqual(await errors(), []);

    await steps.nth(1).evaluate((link) => (link.dataset.expect = "leader c"));
    assert.deepEqual(await play(steps.nth(1)), joined);
    await page.until(async () => (await errors()).length === 1, "the claim is reported");
    assert.match((await errors())[0], /^data-expect: `leader c` is false: at .*, mon\.a is the leader/);
    await play(button("Replay"));
    assert.deepEqual(await current(), ["mon.b fails"]);
  }));
