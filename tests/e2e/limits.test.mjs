// A run that a limit of the simulator stops: the page says so, and the user can remove the cause.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { SMOKE, sample } from "./variants.mjs";

const withPage = harness();
const SCENARIO = "monitors 3\nlatency 0ms\nat 10s filter a - c victory by user\nat 11s restart c by user";

const remedies = {
  "undoing its cause": (page) => page.button(/^Undo/).click(),
  "a repair": async (page) => (await page.tool("Heal all")).click(),
};

for (const [name, applyRemedy] of sample(Object.entries(remedies), 2)) {
  test(`a link to a message loop stops at the limit, and the run continues after ${name}`, SMOKE, () =>
    withPage({ clock: "real" }, async (page) => {
      await page.open(`?t=20s&autoplay=0#s=${encodeURIComponent(SCENARIO)}`);
      await page.verdictLines.getByText(/events in one simulated second/).waitFor({ timeout: 180_000 });
      await page.expectVerdict("Simulation stopped at 11");
      assert.equal(await page.now(), 20_000);

      const status = page.region.getByText("no more events");
      assert.ok(await status.evaluate((element) => element.scrollHeight <= element.clientHeight), "not cut off");

      await applyRemedy(page);
      await page.verdict.filter({ hasNotText: "Simulation stopped" }).waitFor({ timeout: 180_000 });
      await page.seek(60_000);
      await page.expectVerdict("mon.a leads");
      page.assertNoComplaints();
    }));
}
