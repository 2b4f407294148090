// The dialog that explains a step of the Why panel with a section of docs/election.md.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { harness } from "./harness.mjs";

const withPage = harness();

const LANGUAGES = {
  en: {
    file: "election.md", why: "Why", steps: "Every step", step: "See HVIC-4 in the election reference",
    dialog: "How the election works", example: "Open an example of this step", note: "have moved to epoch 4",
  },
  zh: {
    file: "election.zh.md", why: "为什么", steps: "所有步骤", step: "在参考中查看 HVIC-4",
    dialog: "选举的工作原理", example: "打开这一步的示例", note: "进入 epoch 4，成为 peon",
  },
};

/** The paragraphs of one section of a manual page as plain text, without its figure. */
function paragraphs(file, heading) {
  const markdown = readFileSync(new URL(`../../docs/${file}`, import.meta.url), "utf8");
  const sections = markdown.replaceAll("`", "").split("\n## ");
  const [, ...blocks] = sections.find((section) => section.startsWith(`${heading}\n`)).trim().split("\n\n");
  return blocks.filter((block) => !block.startsWith("[![")).map((block) => block.replaceAll("\n", " "));
}

for (const [lang, texts] of Object.entries(LANGUAGES)) {
  test(`a step opens its section of the manual, and the section's example (${lang})`, () =>
    withPage({}, async (page) => {
      await page.open(`?scenario=leader-dies&seed=21&t=24600&autoplay=0&lang=${lang}`);
      const why = page.page.getByRole("tabpanel", { name: texts.why });
      await why.getByRole("button", { name: /Explain the latest event|解释最近的事件/ }).click();
      await why.getByText(texts.steps).click();
      await why.getByRole("button", { name: texts.step }).click();
      const dialog = page.page.getByRole("dialog", { name: texts.dialog });
      await dialog.getByRole("heading", { name: "handle_victory", exact: true }).waitFor();
      const shown = await dialog.locator(".manual").getByRole("paragraph").allTextContents();
      assert.deepEqual(shown, paragraphs(texts.file, "handle_victory"));

      await dialog.getByRole("button", { name: texts.example }).click();
      await dialog.waitFor({ state: "detached" });
      await page.page.getByText(texts.note).filter({ visible: true }).first().waitFor();
      await page.frames();
      assert.equal(await page.now(), 550, "the example is paused at its note");
      page.assertNoComplaints();
    }));
}
