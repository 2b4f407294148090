// The editor and the exports report the mistakes that `run`, `check` and Sphinx report.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { LESSON, download } from "./disk.mjs";
import { harness } from "./harness.mjs";
import { EDITOR, textBox } from "./states/editor.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const CASES = JSON.parse(readFileSync(new URL("../documents/faulty_scenarios.json", import.meta.url), "utf8"));

const refusal = (page) => page.region.getByRole("dialog", { name: "This scenario has errors" });
const expectStatus = (page, text) => page.region.getByRole("status").filter({ hasText: text }).waitFor();

test("a faulty scenario has the same error in the editor and in an export", SMOKE, () =>
  withPage({}, async (page) => {
    await page.open(EDITOR);
    for (const { text, line, advice } of CASES) {
      const hasText = advice.replaceAll("`", "");
      const findError = (parent) =>
        parent.getByRole("listitem").filter({ hasText: `Line ${line}` }).filter({ hasText });

      await textBox(page).fill(text);
      await findError(page.region).waitFor();
      await expectStatus(page, /^1 error\./);
      await page.button("Copy embed").click();
      await findError(refusal(page)).waitFor();
      await page.page.keyboard.press("Escape");
    }
    page.assertNoComplaints();
  }));

test("no copy is made until the error is fixed, but the text can be saved", () =>
  withPage({}, async (page) => {
    const downloads = [];
    page.page.on("download", (file) => downloads.push(file.suggestedFilename()));
    const faultyText = LESSON.replace("pause a", "puase a");
    await page.open(EDITOR);
    await textBox(page).fill(faultyText);

    for (const item of ["Link", "Embed", "Export"]) {
      await page.share(item);
      await refusal(page).getByText("puase").waitFor();
      await refusal(page).getByRole("button", { name: "Edit" }).click();
    }
    await page.button("Web page").click();
    const saved = await download(page, () => page.button("Save the text as it is").click());
    assert.equal(saved.text, faultyText);

    await page.button("Fix line 6").click();
    await download(page, () => page.button("Web page").click());
    assert.deepEqual(downloads, ["the-leader-hangs.txt", "the-leader-hangs.html"]);
    page.assertNoComplaints();
  }));

test("a link with a mistake opens, and its reader can share what they have done", () =>
  withPage({}, async (page) => {
    await page.open(`?autoplay=0#s=${encodeURIComponent("monitors 3\nat 5s kill a\nat 6s resume a")}`);
    await page.share("Export");
    await refusal(page).getByText("has no effect").waitFor();
    await page.page.keyboard.press("Escape");

    await page.seek(2_000);
    await page.page.evaluate(`document.querySelector("mon-scope").cluster.apply({ do: "kill", mon: "b" })`);
    const { text } = await download(page, () => page.export(/^Scenario/));
    assert.match(text, /kill 1 by user/);
    page.assertNoComplaints();
  }));
