// An hour of play with its history fits in 64 MB, and more play takes no more. Bytes are counted, nothing is timed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { SLOW_VARIANT } from "./variants.mjs";

const withPage = harness();

/** What docs/performance.md promises. */
const MOST_BYTES = 64_000_000;

const elects = "at 0s boot\nat 12s cut 0 - 1\n";
const pings = "edition modern\nstrategy connectivity\nat 0s boot\n";

for (const [name, monitors, lines] of [
  ["five that elect again and again", 5, elects],
  ["31 that elect again and again", 31, elects],
  ["nine that ping each other", 9, pings],
]) {
  test(`an hour of ${name}`, SLOW_VARIANT, (context) =>
    withPage({}, async (page) => {
      await page.page.addInitScript(() => {
        for (const how of ["instantiate", "instantiateStreaming"]) {
          const usual = WebAssembly[how];
          WebAssembly[how] = async (...wasm) => {
            const made = await usual.apply(WebAssembly, wasm);
            // A release has short names only.
            const all = Object.values((made.instance ?? made).exports);
            window.wasmMemory ??= all.find((one) => one instanceof WebAssembly.Memory);
            return made;
          };
        }
      });
      const bytes = () => page.page.evaluate(() => window.wasmMemory.buffer.byteLength);
      const text = `monitors ${monitors}\nseed 1\nlatency 20ms..60ms\n${lines}`;
      await page.open(`?t=3600000&autoplay=0#s=${encodeURIComponent(text)}`);
      const strip = page.region.getByRole("slider", { name: "Timeline" });
      const time = page.region.getByRole("status", { name: "Virtual time" });
      await time.filter({ hasText: "3600.000 s" }).waitFor();
      assert.equal(Number(await strip.getAttribute("aria-valuemax")), 3_600_000);
      const hour = await bytes();
      await page.region.getByRole("tab", { name: "Log" }).click();
      await strip.focus();
      for (const key of ["0", "Home", "PageUp", "PageUp", "End", "PageDown"]) await page.page.keyboard.press(key);
      await page.hurry();
      await page.button("Play").click();
      // The way back to the end of the hour takes its time first.
      const playsOn = () => document.querySelector("mon-scope").cluster.snapshot().at_ms > 3_602_000;
      await page.page.waitForFunction(playsOn);
      await page.button("Pause the run").press("Enter");
      const after = await bytes();
      context.diagnostic(`${hour} bytes after an hour, ${after} after travelling and playing on`);
      assert.ok(after <= MOST_BYTES);
      page.assertNoComplaints();
    }));
}
