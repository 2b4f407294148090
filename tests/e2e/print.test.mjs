// On paper: a page that one would hand out.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();

for (const landscape of [false, true]) {
  test(`a moment fits on one sheet (${landscape ? "landscape" : "portrait"})`, () =>
    withPage({ colorScheme: "dark" }, async (page) => {
      await page.open("?scenario=leader-dies&t=22500&autoplay=0&notes=wait");
      await page.expectVerdict("Election in epoch 5");
      const pdf = (await page.page.pdf({ format: "A4", landscape })).toString("latin1");
      assert.equal(pdf.match(/\/Type\s*\/Page\b/g).length, 1);
      assert.match(pdf, /\/URI \(http[^)]*#scenario=leader-dies&[^)]*t=22500/, "the link leads to this moment");

      // What stands on it, as it is laid out for print.
      await page.page.emulateMedia({ media: "print" });
      await page.page.evaluate(() => dispatchEvent(new Event("beforeprint")));
      const sheet = page.region.locator(".sheet");
      for (const words of ["The leader dies", "mon.b has four of five votes", "Detect"]) {
        await sheet.getByText(words).locator("visible=true").first().waitFor();
      }
      assert.equal(await page.region.getByRole("toolbar").count(), 0, "nothing that can be pressed");
      await page.page.evaluate(() => dispatchEvent(new Event("afterprint")));
      page.assertNoComplaints();
    }));
}

test("a comparison is printed with both runs under their labels", SMOKE, () =>
  withPage({}, async (page) => {
    await page.open("?scenario=classic-vs-connectivity&t=65000&autoplay=0");
    const labels = await page.region.locator(".run-heading h2").allTextContents();
    await page.page.emulateMedia({ media: "print" });
    await page.page.evaluate(() => dispatchEvent(new Event("beforeprint")));
    const sheet = page.region.locator(".sheet");
    assert.deepEqual(await sheet.getByRole("heading", { level: 2 }).allTextContents(), labels);
    const images = await sheet.locator("svg:visible").allTextContents();
    assert.equal(new Set(images).size, 2, "the runs have different images");
  }));

test("clusters that nobody has scrolled to are on the paper, too", () =>
  withPage({ colorScheme: "dark" }, async (page) => {
    await page.openFixture("host.html");
    await page.page.evaluate(() => {
      const far = `<div class="screens"></div><mon-scope scenario="minority-cut-off"></mon-scope>
        <mon-scope>title My own\nmonitors 3</mon-scope><mon-scope scenario="sync" seed="7"></mon-scope>
        <mon-scope scenario="even-split" t="25s"></mon-scope>
        <mon-scope>title My quiz\nmonitors 4\nask 9s "Who leads?" a* b</mon-scope>`;
      document.body.insertAdjacentHTML("beforeend", far);
    });
    const { page: paper } = page;
    await paper.emulateMedia({ media: "print" });
    await paper.evaluate(() => dispatchEvent(new Event("beforeprint")));
    await paper.getByRole("heading", { name: "A minority is cut off" }).waitFor();
    await paper.getByRole("paragraph").filter({ hasText: "The lease timeout has fired on mon.d and mon.e" }).waitFor();
    await paper.getByText("leader", { exact: true }).locator("visible=true").first().waitFor();
    await paper.getByRole("heading", { name: "My own" }).waitFor();
    await paper.getByRole("paragraph").filter({ hasText: "Timeouts have now fired on both sides" }).waitFor();
    await paper.getByText("monitors 3").waitFor();
    await paper.getByRole("heading", { name: "Too far behind to join" }).waitFor();
    await paper.getByRole("heading", { name: "My quiz" }).waitFor();
    assert.equal(await paper.locator(".sheet").getByText("a* b").count(), 0, "the answers are not printed");
    await paper.evaluate(() => dispatchEvent(new Event("afterprint")));
    await paper.emulateMedia({ media: "screen" });
    assert.equal(await paper.getByRole("heading").count(), 0, "they wait again");
    page.assertNoComplaints();
  }));
