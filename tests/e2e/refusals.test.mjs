// A refused action or a limit must not look like success.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { diagnose, monStat } from "./states/troubleshoot.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();

for (const route of ["Add", "Stop here next time"]) {
  test(`the 21st breakpoint is refused: ${route}`, () =>
    withPage({}, async (page) => {
      await page.open("?scenario=leader-dies&seed=21&t=24600&autoplay=0");
      await page.panel("Code");
      await page.button("Time controls").click();
      await page.button("Stop when …").click();
      const field = page.region.getByRole("combobox", { name: "Stop when …" });
      for (let count = 1; count <= 20; count++) {
        await field.fill(`victories >= ${count}`);
        await field.press("Enter");
      }
      await field.fill("two_leaders");
      await page.button(route).click();
      await page.region.getByRole("alert").filter({ hasText: "at most 20 breakpoints" }).waitFor();
    }));
}

const COPY_ACTIONS = {
  "a scenario": (page) => page.export("Copy the scenario"),
  "a trace": (page) => page.export("Copy the trace"),
  async "a link"(page) {
    await page.share("Link");
    await page.button("Copy").click();
  },
  async "Ceph's output"(page) {
    await page.panel("Inspect");
    await page.button("As Ceph prints it").click();
    await page.button("Copy").click();
  },
  async "a report"(page) {
    await diagnose(page, monStat("0,1 a,b"));
    await page.button(/^Copy.*Markdown/).click();
  },
};

for (const [name, copy] of Object.entries(COPY_ACTIONS)) {
  test(`a refused copy of ${name} is reported`, SMOKE, () =>
    withPage({}, async (page) => {
      await page.page.addInitScript(() => {
        navigator.clipboard.writeText = () => Promise.reject(new DOMException("Denied", "NotAllowedError"));
      });
      await page.open("?mode=sandbox&autoplay=0");
      await copy(page);
      await page.region.getByText(/Cannot copy|Your browser blocked/).waitFor();
      assert.equal(await page.region.getByText(/^Copied/).count(), 0);
      page.assertNoComplaints();
    }));
}
