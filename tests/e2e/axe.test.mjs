// axe-core finds nothing, whatever is open, in both themes. Each state gets a sample of the three sizes.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { ELECTING, STATES, bringInto } from "./states.mjs";
import { openOverlays } from "./states/overlays.mjs";
import { SMOKE, sample } from "./variants.mjs";

const AXE = createRequire(import.meta.url).resolve("axe-core/axe.min.js");
const SIZES = [
  { width: 1280, height: 860 },
  { width: 1920, height: 1080 },
  { width: 360, height: 740 },
];

const withPage = harness();

/** What axe-core finds wrong with a part of the page, a line each; `rules` are all of them, or only those named. */
function findings(page, part, rules) {
  return page.page.evaluate(
    async ([selector, only]) => {
      const context = selector ? document.querySelector("mon-scope").shadowRoot.querySelector(selector) : document;
      const { violations } = await axe.run(context, {
        resultTypes: ["violations"],
        // The element's text says which it is, and is cheaper than a path to it.
        selectors: false,
        ...(only ? { runOnly: { type: "rule", values: only } } : {}),
      });
      return violations.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html} ${node.failureSummary}`));
    },
    [part, rules],
  );
}

/** Changes the colours, and waits until they are painted: the background takes a moment, by which the page notices. */
async function inColours(page, colorScheme) {
  await page.page.emulateMedia({ colorScheme });
  await page.settle();
}

test("axe-core finds nothing wrong with anything that can be open", SMOKE, (t) =>
  withPage({ reducedMotion: "reduce" }, async (page) => {
    // Put there by the browser itself, as an extension would be: the page's policy stays in force.
    await page.page.addInitScript({ path: AXE });
    for (const [index, state] of STATES.entries()) {
      await t.test(state.name, async () => {
        await page.page.setViewportSize(SIZES[0]);
        await bringInto(page, state);
        for (const size of sample(SIZES, SIZES.length, index)) {
          await page.page.setViewportSize(size);
          await inColours(page, "light");
          const where = `${size.width} × ${size.height}`;
          assert.deepEqual(await findings(page, state.part), [], where);
          // Colours are all that differs in the other theme.
          await inColours(page, "dark");
          assert.deepEqual(await findings(page, state.part, ["color-contrast"]), [], `${where}, dark`);
        }
      });
    }
    page.assertNoComplaints();
  }),
);

test("axe-core finds nothing wrong with the More menu of a phone, which holds the overlays", SMOKE, () =>
  withPage({ reducedMotion: "reduce", viewport: SIZES[2] }, async (page) => {
    await page.page.addInitScript({ path: AXE });
    await page.open(ELECTING);
    await openOverlays(page);
    await page.settle();
    assert.deepEqual(await findings(page, ".menu"), []);
  }));

for (const [file, viewport] of Object.entries({ "primer.html": SIZES[0], "primer.zh.html": SIZES[2] })) {
  test(`axe-core finds nothing wrong with ${file}`, SMOKE, () =>
    withPage({ reducedMotion: "reduce", viewport }, async (page) => {
      await page.page.addInitScript({ path: AXE });
      await page.page.goto(`${page.origin}/docs/monscope/${file}`);
      for (const figure of await page.page.locator("mon-figure").all()) {
        await figure.scrollIntoViewIfNeeded();
        await figure.getByRole("slider").press("End");
      }
      await page.settle();
      assert.deepEqual(await findings(page), []);
      await inColours(page, "dark");
      assert.deepEqual(await findings(page, undefined, ["color-contrast"]), []);
      assert.equal(await page.overhang(), 0);
      page.assertNoComplaints();
    }));
}
