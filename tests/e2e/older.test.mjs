// Browsers of early 2023 show the page as those of today do; older ones say what is needed, and show the scenario.
import assert from "node:assert/strict";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { harness } from "./harness.mjs";
import { ELECTING, STATES, bringInto } from "./states.mjs";
import { SMOKE, sample } from "./variants.mjs";
import { stableImage } from "./wait.mjs";

const withPage = harness();

/** Takes away what style sheets can say since then. */
const forget = (page) =>
  page.page.addInitScript({ path: fileURLToPath(new URL("fixtures/forget.js", import.meta.url)) });

/** What the page looks like once nothing changes any more. */
async function picture({ page }) {
  // After a navigation, Chromium can treat the top left corner as hovered although the pointer never moved.
  await page.mouse.move(-1, -1);
  return stableImage(page, async () => (await page.screenshot()).toString("base64"));
}

/** How many pixels of two pictures differ. */
const difference = (page, pictures) =>
  page.page.evaluate(async (both) => {
    const [one, other] = await Promise.all(
      both.map(async (png) => {
        const bytes = Uint8Array.from(atob(png), (letter) => letter.charCodeAt(0));
        const image = await createImageBitmap(new Blob([bytes]));
        const canvas = new OffscreenCanvas(image.width, image.height).getContext("2d");
        canvas.drawImage(image, 0, 0);
        return new Uint32Array(canvas.getImageData(0, 0, image.width, image.height).data.buffer);
      }),
    );
    return one.filter((pixel, place) => pixel !== other[place]).length;
  }, pictures);

const state = (name) => STATES.find((one) => one.name === name);

/** Each way to its colours: those of the system, and what a person does or an address says. */
const WAYS = [
  { name: "light by the system", colorScheme: "light" },
  { name: "dark by the system", colorScheme: "dark" },
  {
    name: "dark by the button",
    colorScheme: "light",
    enter: async (page) => {
      await page.open(ELECTING);
      await page.button("Theme: system").click();
      await page.button("Theme: light").click();
      await page.button("Theme: dark").waitFor();
    },
  },
  {
    name: "dark by the element's attribute",
    colorScheme: "light",
    enter: async (page) => {
      await page.openFixture("host.html");
      await page.page.evaluate(() => {
        const element = '<mon-scope theme="dark" scenario="leader-dies" seed="21" t="19470"></mon-scope>';
        document.body.insertAdjacentHTML("beforeend", element);
      });
      await page.ready();
    },
  },
  { name: "scores", colorScheme: "dark", enter: (page) => bringInto(page, state("the scores of a modern monitor")) },
  {
    name: "settings and their choices",
    colorScheme: "light",
    enter: (page) => bringInto(page, state("the settings of the run")),
  },
  { name: "a telephone", colorScheme: "light", viewport: { width: 360, height: 740 } },
];

for (const { name, search = ELECTING, enter = (page) => page.open(search), ...options } of sample(WAYS, 4, 2)) {
  test(`without what style sheets learnt since, the page looks the same: ${name}`, () =>
    withPage({ ...options, reducedMotion: "reduce" }, async (page) => {
      // Who paints, and when, makes a difference at the edges of shapes.
      await page.page.addInitScript(() => delete window.Worker);
      await enter(page);
      const today = await picture(page);
      await forget(page);
      await page.page.goto("about:blank");
      await enter(page);
      assert.equal(await difference(page, [today, await picture(page)]), 0);
      page.assertNoComplaints();
    }));
}

test("an element goes by the colours of the page around it, also when these change", () =>
  withPage({ colorScheme: "dark" }, async (page) => {
    await forget(page);
    await page.openFixture("two.html");
    const ground = () => page.region.first().evaluate((element) => getComputedStyle(element).backgroundColor);
    await page.region.nth(1).waitFor();
    const light = await ground();
    await page.page.evaluate(() => document.documentElement.style.setProperty("color-scheme", "dark"));
    await page.until(async () => (await ground()) !== light, "it follows");
    assert.deepEqual([light, await ground()], ["rgb(251, 250, 247)", "rgb(16, 20, 27)"]);
  }));

const TOO_OLD = "This browser is too old: monscope needs Chrome 105, Firefox 110 or Safari 16.4.";

/** What can be missing, what is said then, and how it is taken away. */
const LACKS = [
  {
    name: "style sheets made by scripts",
    says: TOO_OLD,
    take: (page) =>
      page.page.addInitScript(() => {
        Object.assign(window, {
          CSSStyleSheet() {
            throw new TypeError("Illegal constructor");
          },
        });
      }),
  },
  {
    name: "container queries",
    says: TOO_OLD,
    take: (page) =>
      page.page.addInitScript(() => {
        const supports = CSS.supports.bind(CSS);
        CSS.supports = (/** @type {[any, any?]} */ ...what) => what[0] !== "container-type" && supports(...what);
      }),
  },
  {
    name: "WebAssembly",
    says: "monscope needs WebAssembly, which is unavailable or disabled in this browser.",
    take: (page) => page.page.addInitScript(() => delete window.WebAssembly),
  },
  {
    name: "modules",
    says: TOO_OLD,
    take: async (page) => {
      await page.page.addInitScript(() => delete HTMLScriptElement.prototype.noModule);
      await page.page.route("**/docs/monscope/", async (route) => {
        const response = await route.fetch();
        const body = (await response.text()).replace(/type="?module"?/g, "type=not-known");
        await route.fulfill({ response, body });
      });
    },
  },
];

for (const { name, says, take } of LACKS) {
  test(`a browser without ${name} is told so, and shows the scenario`, SMOKE, () =>
    withPage({}, async (page) => {
      await take(page);
      await page.page.goto(`${page.origin}/docs/monscope/`);
      const alert = page.page.getByRole("alert");
      await alert.waitFor();
      assert.equal(await alert.textContent(), says);
      await page.page.getByText("title The leader dies").waitFor();
      assert.equal(await page.page.getByText("Watch a cluster of Ceph monitors").count(), 0, "nobody waits any more");
      const { left } = await alert.boundingBox().then(({ x }) => ({ left: x }));
      assert.equal(left, 16, "it has its style");
    }));
}
