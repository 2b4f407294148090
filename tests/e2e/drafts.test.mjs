// The editor loses no text: undo history, several browser tabs, many drafts and full storage.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { EDITOR, textBox } from "./states/editor.mjs";

const withPage = harness();
const expectText = (page, text) =>
  page.until(async () => (await textBox(page).inputValue()) === text, `the text is ${JSON.stringify(text)}`);

test("undo and redo survive a change of panel, and stay within their draft", () =>
  withPage({}, async (page) => {
    const box = textBox(await page.open(EDITOR));
    await box.fill("monitors 3\n");
    await box.press("ControlOrMeta+Home");
    await box.press("End");
    await box.pressSequentially(" # odd");
    await page.panel("Log");
    await (await page.tool("Kill")).click();
    await page.monitor("b").click();
    await page.panel("Scenario");
    for (const [keys, text] of [
      ["ControlOrMeta+z", "monitors 3 # odd\n"],
      ["ControlOrMeta+z", "monitors 3\n"],
      ["ControlOrMeta+Shift+z", "monitors 3 # odd\n"],
      ["Control+y", "monitors 3 # odd\nat 9s kill b\n"],
    ]) {
      await box.press(keys);
      await expectText(page, text);
      await page.panel("Why");
      await page.panel("Scenario");
    }
    await page.button("New draft").click();
    await box.press("ControlOrMeta+z");
    assert.equal(await box.inputValue(), "");
    page.assertNoComplaints();
  }));
