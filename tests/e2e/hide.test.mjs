// The `hide` statement: where the page follows it, and where it shows everything.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { EDITOR, textBox } from "./states/editor.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const STORY = [
  "monitors 3",
  "hide timers",
  "hide epochs roles until 11s",
  'note 10s "One."',
  'note 11s "Two."',
  'note 30s "Three."',
].join("\n");
const link = (search) => `?${search}&s=${encodeURIComponent(STORY)}`;

const label = (scope, text) => scope.locator(".board .mon").getByText(text).first();

/** Waits until the labels show exactly the given ones of these details. */
async function expectDetails(scope, shownDetails) {
  await label(scope, "mon.b").waitFor();
  for (const detail of ["epoch", "peon", "timeout"]) {
    await label(scope, detail).waitFor({ state: shownDetails.includes(detail) ? "attached" : "detached" });
  }
}

test("a story reveals a detail with its note, highlights it, and moves nothing", SMOKE, () =>
  withPage({}, async (page) => {
    await page.open(link("notes=wait"));
    await expectDetails(page.region, []);
    assert.equal((await page.verdict.textContent())?.trim(), "mon.a leads");
    // Screen readers get everything.
    await page.region.getByRole("heading", { name: "mon.a leads in epoch 4" }).waitFor();
    await page.region.getByRole("button", { name: /^mon\.b, .*peon.*epoch 4/ }).waitFor();
    const nameBoxes = () => Promise.all(["a", "b", "c"].map((name) => label(page.region, `mon.${name}`).boundingBox()));
    const boxesBefore = await nameBoxes();

    await page.button("Continue").click();
    await page.until(async () => (await page.now()) === 11_000, "the second step");
    await expectDetails(page.region, ["epoch", "peon"]);
    assert.deepEqual(await nameBoxes(), boxesBefore);
    const highlights = page.region.locator(".revealed");
    assert.deepEqual([...new Set(await highlights.locator("text").allTextContents())], ["epoch 4", "peon"]);
    assert.doesNotMatch(await page.region.getByRole("group", { name: "Links" }).ariaSnapshot(), /epoch/);
    await page.until(() => highlights.evaluate((group) => getComputedStyle(group).opacity === "0"), "the fade");

    await page.button("Back").click();
    await expectDetails(page.region, []);
    page.assertNoComplaints();
  }));

test("everything shows once the reader acts, and is hidden again back in the story", () =>
  withPage({}, async (page) => {
    await page.open(link("notes=wait"));
    await (await page.tool("Kill")).click();
    await page.monitor("c").click();
    await expectDetails(page.region, ["epoch", "peon", "timeout"]);
    assert.equal(await page.region.locator(".revealed").count(), 0);

    await page.button("Return to the story").click();
    await expectDetails(page.region, []);
  }));

test("both runs of a comparison hide the details, also in their headings", () =>
  withPage({}, async (page) => {
    await page.open(`?notes=wait&s=${encodeURIComponent(`${STORY}\ncompare monitors 5`)}`);
    await page.region.getByText("mon.e", { exact: true }).first().waitFor({ state: "attached" });
    await expectDetails(page.region, []);
    const headings = await page.region.locator(".run-heading p:not(.aloud)").allInnerTexts();
    assert.deepEqual(headings, ["mon.a leads", "mon.a leads"]);
  }));

test("Sandbox shows everything, but an embed has no Sandbox", () =>
  withPage({}, async (page) => {
    await page.open(link("t=10s&autoplay=0"));
    await expectDetails(page.region, ["epoch", "peon", "timeout"]);

    await page.open(link("t=10s&autoplay=0&embed=1"));
    await expectDetails(page.region, []);
  }));

test("the editor and its preview keep the author's choice after an action", () =>
  withPage({}, async (page) => {
    await page.open(EDITOR);
    await textBox(page).fill(STORY);
    await page.until(async () => (await page.region.getByText("One.").count()) > 0, "the draft runs");
    await page.seek(10_000);
    await expectDetails(page.region, []);

    await page.button("Try as a learner").click();
    await page.button("Continue").waitFor();
    await (await page.tool("Kill")).click();
    await page.monitor("c").click();
    await page.expectMonitor("c", "down");
    assert.equal(await label(page.region, "timeout").count(), 0);
  }));

test("a figure keeps the author's choice after an action", () =>
  withPage({ reducedMotion: "reduce" }, async ({ page, origin }) => {
    await page.goto(`${origin}/docs/monscope/primer.html`);
    await page.evaluate(() => {
      const markup = "<pre>monitors 3\nhide epochs timers quorum</pre>";
      document.body.innerHTML = `<mon-figure steps from="10s" actions="kill a">${markup}</mon-figure>`;
    });
    const figure = page.locator("mon-figure");
    await expectDetails(figure, ["peon"]);

    await figure.getByRole("button", { name: "Kill mon.a" }).click();
    await figure.getByRole("note").filter({ hasText: "mon.b leads. Map updates were blocked" }).waitFor();
    await expectDetails(figure, ["peon"]);

    // The result names no hidden detail, so go back to a caption that does.
    const [note, status] = [figure.getByRole("note"), figure.getByRole("status")];
    await figure.getByRole("slider").press("ArrowLeft");
    await figure.getByRole("slider").press("ArrowLeft");
    await status.filter({ hasText: /epoch|quorum/ }).waitFor();
    assert.doesNotMatch(await note.textContent(), /epoch|quorum/);
  }));
