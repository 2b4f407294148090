// A refused action or a limit must not look like success.
import { test } from "node:test";
import { harness } from "./harness.mjs";

const withPage = harness();

for (const route of ["Add", "Stop here next time"]) {
  test(`the 21st breakpoint is refused: ${route}`, () =>
    withPage({}, async (page) => {
      await page.open("?scenario=leader-dies&seed=21&t=24600&autoplay=0");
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
