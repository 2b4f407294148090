// The dialog that explains a branch of the Code tab with a section of docs/election.md.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();

const LANGUAGES = {
  en: {
    file: "election.md", step: "Read about this step",
    dialog: "How the election works", example: "Open an example of this step", note: "have moved to epoch 4",
  },
  zh: {
    file: "election.zh.md", step: "阅读这一步的说明",
    dialog: "选举的工作原理", example: "打开这一步的示例", note: "进入 epoch 4，成为 peon",
  },
};

/** The paragraphs of one section of a manual page as plain text, without its figure and listings. */
function paragraphs(file, heading) {
  const markdown = readFileSync(new URL(`../../docs/${file}`, import.meta.url), "utf8");
  const sections = markdown.replaceAll("`", "").split("\n## ");
  const [, ...blocks] = sections.find((section) => section.startsWith(`${heading}\n`)).trim().split("\n\n");
  return blocks.filter((block) => !block.startsWith("[")).map((block) => block.replaceAll("\n", " "));
}

for (const [lang, texts] of Object.entries(LANGUAGES)) {
  test(`a step opens its section of the manual, and the section's example, without the worker (${lang})`, SMOKE, () =>
    withPage({}, async (page) => {
      const requests = page.watchRequests();
      await page.open(`?scenario=leader-dies&seed=21&t=24000&autoplay=0&panel=code&mon=c&lang=${lang}`);
      await page.page.getByRole("button", { name: /Next decision|下一个决策/ }).click();
      await page.page.getByRole("button", { name: texts.step }).click();
      const dialog = page.page.getByRole("dialog", { name: texts.dialog });
      await dialog.getByRole("heading", { name: "handle_victory", exact: true }).waitFor();
      const shown = await dialog.locator(".manual").getByRole("paragraph").allTextContents();
      assert.deepEqual(shown, paragraphs(texts.file, "handle_victory"));
      const listing = dialog.getByRole("list", { name: "Elector::handle_victory" });
      await listing.locator('[aria-current] [title^="HVIC-5:"]').waitFor();
      const fetched = requests.map((url) => url.split("/").pop()).filter((name) => /files|sections/.test(name));
      assert.deepEqual(fetched, [`sections.${lang}.txt`]);

      await dialog.getByRole("button", { name: texts.example }).click();
      await dialog.waitFor({ state: "detached" });
      await page.page.getByText(texts.note).filter({ visible: true }).first().waitFor();
      await page.frames();
      assert.equal(await page.now(), 550, "the example is paused at its note");
      page.assertNoComplaints();
    }));
}
