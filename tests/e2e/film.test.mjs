// Pictures that move by themselves, as browsers show them without any script.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { launch } from "./browser.mjs";
import { serve } from "./server.mjs";
import { SMOKE } from "./variants.mjs";
import { TIMEOUT_MS, frames, until } from "./wait.mjs";

const README = new URL("../../docs/leader-dies.svg", import.meta.url).href;

/** @type {import("playwright-core").Browser} */
let browser;
/** @type {Awaited<ReturnType<typeof serve>>} */
let server;
before(async () => {
  browser = await launch();
  server = await serve();
});
after(async () => {
  await browser.close();
  await server.close();
});

/**
 * Screenshots at the start of the animation, and after it has played for 0.7 s by its own clock.
 * @param {import("playwright-core").BrowserContextOptions} options
 */
async function twoPictures(options) {
  const context = await browser.newContext({ viewport: { width: 680, height: 520 }, ...options });
  context.setDefaultTimeout(TIMEOUT_MS);
  const page = await context.newPage();
  await page.goto(README);
  const time = () => page.evaluate(() => document.querySelector("svg").getCurrentTime());
  await until(async () => (await time()) > 0, "the animation starts by itself");
  const pictures = [];
  for (const seconds of [0, 0.7]) {
    await page.evaluate((at) => {
      const svg = document.querySelector("svg");
      svg.pauseAnimations();
      svg.setCurrentTime(at);
    }, seconds);
    pictures.push(await page.screenshot());
  }
  await context.close();
  return pictures;
}

test("the picture of the README moves when it is opened by itself, without scripts", async () => {
  const [first, second] = await twoPictures({ javaScriptEnabled: false });
  assert.ok(!first.equals(second));
});

test("who prefers less motion sees it still, and in their own colours", async () => {
  const [first, second] = await twoPictures({ reducedMotion: "reduce" });
  assert.ok(first.equals(second));
  const [dark] = await twoPictures({ reducedMotion: "reduce", colorScheme: "dark" });
  assert.ok(!first.equals(dark));
});

/**
 * A page on a line so slow that its wasm is still to come: `come()` lets it.
 * @param {string} address
 * @param {() => void} [initScript]
 */
async function slowly(address, initScript) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 860 } });
  page.setDefaultTimeout(TIMEOUT_MS);
  if (initScript) await page.addInitScript(initScript);
  /** @type {() => void} */
  let come;
  const gate = new Promise((resolve) => (come = () => resolve(undefined)));
  let asked = 0;
  await page.route("**/*.wasm", async (route) => {
    asked++;
    await gate;
    await route.continue();
  });
  await page.goto(server.origin + address, { waitUntil: "commit" });
  return { page, come, asked: () => asked };
}

/** The middle of mon.a's disc: in the film, or else in the cluster. */
const middle = (name) => {
  const root = document.querySelector("mon-scope").shadowRoot;
  const disc = root.querySelector(name === "film" ? ".until [data-disc]" : ".mon .halo-ring");
  const { x, y, width, height } = disc.getBoundingClientRect();
  return { x: x + width / 2, y: y + height / 2 };
};

test("a film of the same run plays until the cluster takes over, where it is by then", SMOKE, async () => {
  const { page, come } = await slowly("/docs/monscope/?scenario=leader-dies&t=30000", () => {
    // The test advances the film, so that its position does not depend on how long the wasm takes to load.
    SVGSVGElement.prototype.unpauseAnimations = () => (window.playRequested = true);
  });
  const film = page.locator(".until svg");
  await film.getByText("mon.b leads in epoch 6").waitFor();
  const before = await page.evaluate(middle, "film");
  await page.waitForFunction(() => window.playRequested);
  await film.evaluate((/** @type {SVGSVGElement} */ svg) => {
    svg.setCurrentTime(svg.getCurrentTime() + 0.3);
    const element = document.querySelector("mon-scope");
    element.addEventListener("monscope-ready", () => (window.handover = element.cluster.snapshot()));
  });
  come();
  const { at_ms: at } = await until(() => page.evaluate(() => window.handover), "the cluster takes over");
  assert.ok(at > 30_100 && at < 60_000, `${at} ms`);
  await page.locator(".until").waitFor({ state: "detached" });
  const after = await page.evaluate(middle, "cluster");
  assert.ok(Math.hypot(after.x - before.x, after.y - before.y) < 40, "it stands where the film had it");
  await page.close();
});

test("what stands below an element doesn't move when the film comes, or the cluster", async () => {
  const { page, come } = await slowly("/fixtures/article.html");
  const below = async () => (await page.getByText("After it.").boundingBox()).y;
  await page.waitForFunction(() => customElements.get("mon-scope"));
  const first = await below();
  assert.ok(first > 400, "its room is there at once");
  await page.locator(".until").waitFor();
  assert.equal(await below(), first);
  come();
  await page.waitForFunction(() => document.querySelector("mon-scope")["cluster"]);
  await page.locator(".until").waitFor({ state: "detached" });
  assert.equal(await below(), first);
  await page.close();
});

test("a film out of sight rests", async () => {
  const { page } = await slowly("/fixtures/moving.html");
  const film = page.locator(".until svg");
  await film.waitFor();
  const moves = () => film.evaluate((svg) => !(/** @type {SVGSVGElement} */ (svg).animationsPaused()));
  const becomes = (wanted) => until(async () => (await moves()) === wanted, `moves: ${wanted}`);
  await becomes(true);
  await page.evaluate(() => (document.body.style.paddingTop = "3000px"));
  await becomes(false);
  await page.locator("mon-scope").scrollIntoViewIfNeeded();
  await becomes(true);
  await page.close();
});

test("with load=click, a picture is all until somebody wants more", async () => {
  const { page, come, asked } = await slowly("/fixtures/spared.html");
  come();
  const start = page.getByRole("button", { name: "Start", exact: true });
  await start.waitFor();
  await frames(page, 10);
  // Requests are intercepted in order, so an earlier one for the wasm has been counted when this one returns.
  await page.evaluate(async () => void (await fetch("blank.html")));
  assert.equal(asked(), 0);
  await start.click();
  await page.getByRole("region", { name: "Monitor cluster" }).waitFor();
  assert.equal(await start.and(page.locator(":not(.episode-row *)")).count(), 0);
  await page.close();
});

for (const { name, target, result } of [
  {
    name: "a mode",
    target: (page) => page.getByRole("button", { name: "Learn" }),
    result: (page) => page.getByRole("searchbox"),
  },
  {
    name: "a monitor",
    target: (page) => page.locator(".until [data-disc]").nth(2),
    result: (page) => page.getByRole("menu", { name: "Actions on mon.c" }),
  },
]) {
  test(`a click on ${name} before the wasm arrives shows that it is loading, and then takes effect`, async () => {
    for (const address of ["/docs/monscope/", "/docs/monscope/?scenario=leader-dies"]) {
      const { page, come } = await slowly(address);
      await target(page).click({ force: true });
      await page.getByRole("status").filter({ hasText: "Loading…" }).waitFor();
      come();
      await result(page).waitFor();
      await page.close();
    }
  });
}
