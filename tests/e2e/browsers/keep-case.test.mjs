// Every engine passes the files of a case to the next page in `history.state`.
import assert from "node:assert/strict";
import { test } from "node:test";
import { fileUrl } from "../disk.mjs";
import { serve } from "../server.mjs";
import { TROUBLESHOOT, monStat } from "../states/troubleshoot.mjs";
import { until } from "../wait.mjs";
import { ENGINES } from "./engines.mjs";

const elementText = () => document.querySelector("mon-scope")?.shadowRoot?.textContent ?? "";

/** Opens a status and a log that is too large to be stored. Runs in the page. @param {string} status */
function openEvidence(status) {
  const prefix = "2026-11-23T03:24:05.374+0000 7fa7457fa6c0  0 ";
  const election = `${prefix}log_channel(cluster) log [INF] : mon.a calling monitor election\n`;
  const filler = `${prefix}rocksdb: compaction of level 0 has finished\n`.repeat(30_000);
  const transfer = new DataTransfer();
  transfer.items.add(new File([status], "status.txt"));
  transfer.items.add(new File([election, filler], "mon.a.log"));

  /** @type {HTMLInputElement} */
  const input = document.querySelector("mon-scope").shadowRoot.querySelector("input[type=file]");
  input.files = transfer.files;
  input.dispatchEvent(new Event("change", { bubbles: true }));
}

/** Runs in the page. @param {string} label */
function pressButton(label) {
  const buttons = [...document.querySelector("mon-scope").shadowRoot.querySelectorAll("button")];
  const button = buttons.find(({ textContent }) => textContent === label);
  // The answer to the test must leave before the page reloads.
  requestAnimationFrame(() => button.click());
}

for (const [name, { program, start }] of Object.entries(ENGINES)) {
  const skip = !program && "it is not installed";
  test(`a change of language keeps a case that is not stored in ${name}`, { skip }, async (context) => {
    const server = await serve();
    context.after(() => server.close());
    const page = await start();
    context.after(() => page.close());
    // The question fails while the page is reloading.
    const readText = () => page.ask(elementText).catch(() => "");
    const expectText = (text) => until(async () => (await readText()).includes(text), `it says "${text}"`);

    for (const url of [`${server.origin}/docs/monscope/`, fileUrl("dist/index.html")]) {
      await page.open(`${url}${TROUBLESHOOT}&lang=en`);
      await expectText("What is wrong with your cluster?");
      await page.ask(openEvidence, monStat("0,1,2 a,b,c"));
      await expectText("Read: status.txt and mon.a.log.");

      await page.ask(pressButton, "中文");
      await expectText("复制为 Markdown");
      await page.ask(pressButton, "English");
      await expectText("Read: status.txt and mon.a.log.");
      assert.equal(await page.ask(() => typeof history.state), "string");
    }
  });
}
