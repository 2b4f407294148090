// The download budgets of the optimized build. `make bench-page` reports the times.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { harness } from "./harness.mjs";

const PREVIEW_BUDGET_BYTES = 40_000;

/** The accepted size of each wasm file, with Node's gzip. Raise it only if a feature is worth the longer wait. */
const WASM_BYTES = { "monscope-figure-app_bg.wasm": 719_000, "monscope-page_bg.wasm": 1_540_000 };
const WASM_TOLERANCE = 0.02;

/** The simulator loads in parallel with the preview. These requests get no response; all others are counted. */
const SIMULATOR = /\.wasm$|\/(monscope-page|cluster|apart)\.js$|\/words\.zh\.txt$/;

const gzippedSize = (contents) => gzipSync(contents, { level: 9 }).length;

const withPage = harness();

for (const { name, path, viewport = { width: 1366, height: 657 } } of [
  { name: "the page", path: "/docs/monscope/" },
  { name: "the page in Chinese", path: "/docs/monscope/?lang=zh" },
  { name: "the page on a phone", path: "/docs/monscope/", viewport: { width: 360, height: 640 } },
  { name: "a link", path: "/docs/monscope/?scenario=leader-dies" },
  { name: "an embed", path: "/fixtures/moving.html" },
]) {
  test(`the preview of ${name} plays within 40 kB (gzip)`, (context) =>
    withPage({ viewport }, async (page) => {
      const sizes = new Map();
      await page.page.route("**/*", async (route) => {
        const { pathname } = new URL(route.request().url());
        if (SIMULATOR.test(pathname)) return;
        const response = await route.fetch();
        sizes.set(pathname, gzippedSize(await response.body()));
        await route.fulfill({ response });
      });
      await page.page.goto(page.origin + path, { waitUntil: "domcontentloaded" });

      const animation = page.page.locator(".until svg[data-clock]");
      const time = () => animation.evaluate((/** @type {SVGSVGElement} */ svg) => svg.getCurrentTime());
      const start = await time();
      if (name.startsWith("the page")) await page.page.locator(".until .story-foot .primary").click();
      await page.until(async () => (await time()) > start, "the preview is playing");

      const total = [...sizes.values()].reduce((sum, bytes) => sum + bytes);
      const files = [...sizes].map((entry) => entry.join(" ")).join("\n");
      context.diagnostic(`${total} bytes in ${sizes.size} files`);
      assert.ok(total <= PREVIEW_BUDGET_BYTES, `${total} bytes:\n${files}`);
      page.assertNoComplaints();
    }));
}

for (const [name, acceptedBytes] of Object.entries(WASM_BYTES)) {
  test(`${name} is within 2% of its accepted size`, async (context) => {
    const bytes = gzippedSize(await readFile(new URL(`../../dist/${name}`, import.meta.url)));
    context.diagnostic(`${bytes} bytes`);

    const change = bytes / acceptedBytes - 1;
    const summary = `it has ${bytes} bytes with gzip instead of ${acceptedBytes}`;
    assert.ok(change <= WASM_TOLERANCE, `${summary}. Run \`make build\`; then reduce the size, or raise WASM_BYTES`);
    // Otherwise a saving would leave room for unnoticed growth.
    assert.ok(change >= -WASM_TOLERANCE, `${summary}. Lower WASM_BYTES`);
  });
}
