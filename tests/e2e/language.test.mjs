// The same loosely typed scenario in the editor, in both elements and in a file.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { EDITOR, textBox } from "./states/editor.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const LOOSE = "Monitors: a, b, c\nAt 0,1 min cut a-b.\nAT 0.2m KILL c\nnote 12 s “Arrêté.”\n";

test("the editor runs loose spellings, fixes a synonym and reports an action without effect", SMOKE, () =>
  withPage({}, async (page) => {
    await page.open(EDITOR);
    await textBox(page).fill(`${LOOSE}at 1m unpause c`);
    await page.button("Fix line 5").click();
    await page.region.getByRole("listitem").filter({ hasText: "at 60s resume c has no effect" }).waitFor();
    await page.region.getByRole("status").filter({ hasText: "1 error." }).waitFor();
    await page.button("Go to 60 s").click();
    await page.expectMonitor("c", "down");
    page.assertNoComplaints();
  }));

const FILES = {
  "UTF-8 with CR": Buffer.from(LOOSE.replaceAll("\n", "\r")),
  "UTF-16LE": Buffer.from(`\ufeff${LOOSE}`, "utf16le"),
  "UTF-16BE": Buffer.from(`\ufeff${LOOSE}`, "utf16le").swap16(),
};

for (const [encoding, body] of Object.entries(FILES)) {
  test(`both elements play the same run from a file in ${encoding}`, () =>
    withPage({}, async ({ page, origin }) => {
      const html = `<!doctype html><html lang="en"><meta charset="utf-8"><title>Both</title>
        <script type="module" src="/docs/monscope/monscope-figure.js"></script>
        <script type="module" src="/docs/monscope/monscope-element.js"></script>
        <mon-figure src="/loose.txt" from="0.5m" to="1 min"></mon-figure>
        <mon-scope src="/loose.txt" t="0.5m" autoplay="0"></mon-scope>`;
      await page.route("**/both.html", (route) => route.fulfill({ contentType: "text/html", body: html }));
      await page.route("**/loose.txt", (route) => route.fulfill({ body }));
      await page.goto(`${origin}/both.html`);
      const snapshots = [];
      for (const element of [page.locator("mon-figure"), page.locator("mon-scope")]) {
        await element.scrollIntoViewIfNeeded();
        await page.waitForFunction((node) => node["cluster"], await element.elementHandle());
        snapshots.push(await element.evaluate((node) => node["cluster"].snapshot()));
      }
      assert.deepEqual(snapshots[0], snapshots[1]);
      assert.deepEqual([snapshots[0].at_ms, snapshots[0].monitors[2].state], [30_000, "down"]);
    }));
}

const LATIN_1 = Buffer.from("monitors 3\ntitle Le leader est arrêté, déjà\n", "latin1");
const INVALID_FILES = {
  "line 2 is not valid UTF-8; save the file as UTF-8": LATIN_1,
  "UTF-16 without a byte order mark; save the file as UTF-8": Buffer.from("monitors 3\n", "utf16le"),
};

for (const [message, body] of Object.entries(INVALID_FILES)) {
  test(`a dropped file is refused: ${message}`, () =>
    withPage({}, async (page) => {
      await page.open("?mode=sandbox");
      const dataTransfer = await page.page.evaluateHandle(
        (content) => {
          const transfer = new DataTransfer();
          transfer.items.add(new File([new Uint8Array(content)], "scenario.txt"));
          return transfer;
        },
        [...body],
      );
      await page.region.dispatchEvent("drop", { dataTransfer });
      await page.region.getByText(message).first().waitFor();
    }));

  test(`both elements refuse a file: ${message}`, () =>
    withPage({}, async ({ page, origin }) => {
      const html = `<!doctype html><html lang="en"><meta charset="utf-8"><title>Both</title>
        <script type="module" src="/docs/monscope/monscope-figure.js"></script>
        <script type="module" src="/docs/monscope/monscope-element.js"></script>
        <mon-figure src="/invalid.txt"></mon-figure>
        <mon-scope src="/invalid.txt"></mon-scope>`;
      await page.route("**/both.html", (route) => route.fulfill({ contentType: "text/html", body: html }));
      await page.route("**/invalid.txt", (route) => route.fulfill({ body }));
      await page.goto(`${origin}/both.html`);
      for (const element of [page.locator("mon-figure"), page.locator("mon-scope")]) {
        await element.scrollIntoViewIfNeeded();
        await element.getByRole("alert").getByText(message).waitFor();
      }
    }));
}

test("a lesson with invalid bytes is refused", () =>
  withPage({}, async (page) => {
    await page.page.route("**/course/03-*/*.txt", (route) => route.fulfill({ body: LATIN_1 }));
    await page.open();
    await page.mode("Learn").click();
    await page.region.getByText("line 2 is not valid UTF-8").first().waitFor();
  }));
