// The only download budget: the preview starts within 40 kB. `make bench-page` reports the total size.
import assert from "node:assert/strict";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { harness } from "./harness.mjs";

const BUDGET_BYTES = 40_000;

/** The simulator loads in parallel with the preview. These requests get no response; all others are counted. */
const SIMULATOR = /\.wasm$|\/(monscope-page|cluster|apart)\.js$/;

const withPage = harness();

for (const { name, path, isAnimated } of [
  // The first screen has no film.
  { name: "the page", path: "/docs/monscope/", isAnimated: false },
  { name: "a link", path: "/docs/monscope/?scenario=leader-dies", isAnimated: true },
  { name: "an embed", path: "/fixtures/moving.html", isAnimated: true },
]) {
  test(`the preview of ${name} starts within 40 kB (gzip)`, (context) =>
    withPage({}, async (page) => {
      const sizes = new Map();
      await page.page.route("**/*", async (route) => {
        const { pathname } = new URL(route.request().url());
        if (SIMULATOR.test(pathname)) return;
        const response = await route.fetch();
        sizes.set(pathname, gzipSync(await response.body(), { level: 9 }).length);
        await route.fulfill({ response });
      });
      await page.page.goto(page.origin + path, { waitUntil: "domcontentloaded" });
      const preview = page.page.locator(".until svg:has([data-disc])");
      await preview.waitFor();
      if (isAnimated) {
        const film = preview.filter({ has: page.page.locator("animate, animateMotion, animateTransform") });
        const time = () => film.evaluate((svg) => svg.getCurrentTime());
        const start = await time();
        await page.until(async () => (await time()) > start, "the preview is playing");
      }

      const total = [...sizes.values()].reduce((sum, bytes) => sum + bytes);
      context.diagnostic(`${total} bytes in ${sizes.size} files`);
      assert.ok(total <= BUDGET_BYTES, `${total} bytes:\n${[...sizes].map((entry) => entry.join(" ")).join("\n")}`);
      page.assertNoComplaints();
    }));
}
