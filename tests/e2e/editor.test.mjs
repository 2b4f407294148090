import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { EDITOR, textBox } from "./states/editor.mjs";
import { recordTransitions } from "./transitions.mjs";

const withPage = harness();
const read = (path) => readFile(new URL(`../../${path}`, import.meta.url), "utf8");

const inEditor = (text, check, options = {}) =>
  withPage(options, async (page) => {
    await page.open(EDITOR);
    await textBox(page).fill(text);
    await check(page, textBox(page));
    page.assertNoComplaints();
  });

const expectText = (page, text) =>
  page.until(async () => (await textBox(page).inputValue()) === text, `the text is ${JSON.stringify(text)}`);
const expectStatus = (page, text) => page.region.getByRole("status").filter({ hasText: text }).waitFor();
const cluster = (page, call) => page.page.evaluate(`document.querySelector("mon-scope").cluster.${call}`);

test("a scenario is written from an empty editor, and its embed plays", () =>
  inEditor("", async (page, box) => {
    const { keyboard } = page.page;
    await page.button("Fix").click();
    await keyboard.type("at 10s par");
    await page.region.getByRole("option", { name: "partition", selected: true }).waitFor();
    await keyboard.press("Tab");
    await keyboard.type(" a | b ");
    await page.region.getByRole("option", { name: "c", exact: true }).click();
    await page.button("Go to 10 s").click();
    await page.button("Add a note here").click();
    await keyboard.insertText("The leader is cut off.");
    const lines = ["monitors 3", "at 10s partition a | b c", 'note 10s "The leader is cut off."'];
    assert.equal(await box.inputValue(), lines.join("\n"));

    await page.page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await page.button("Copy embed").click();
    const code = () => page.region.getByRole("textbox", { name: "Code to paste" }).inputValue();
    assert.ok((await code()).endsWith(["<mon-figure steps><pre>", ...lines, "</pre></mon-figure>\n"].join("\n")));
    await expectStatus(page, "Copied.");
    assert.equal(await page.page.evaluate(() => navigator.clipboard.readText()), await code());
    await page.button("Markdown").click();
    assert.equal(await code(), ["```mon-figure", ":steps:", ...lines, "```\n"].join("\n"));
    await page.button("Sphinx").click();
    assert.equal(await code(), `.. mon-figure::\n   :steps:\n\n   ${lines.join("\n   ")}\n`);
    const preview = page.region.getByRole("group", { name: "Preview" });
    await preview.getByRole("button", { name: "Play", exact: true }).click();
    await preview.getByRole("note").filter({ hasText: "The leader is cut off." }).waitFor();
  }));

test("all errors are listed, the run skips their lines, and a fix can be undone", () => {
  const text = "monitors 3 # 三个 😀\nat 5s kil a\nat 6s kill f\nat 7s kill c\nexpect at 60s leader a\n";
  return inEditor(text, async (page, box) => {
    await expectStatus(page, /^2 errors\. The run skips lines 2 and 3\. Expectations that hold: 1 of 1\.$/);
    assert.deepEqual(await page.region.locator(".t-error").allTextContents(), ["kil", "f"]);
    assert.equal(await page.region.locator(".latest").textContent(), "at 7s kill c");
    await page.expectMonitor("c", "down");
    await page.button("Fix line 2").click();
    await page.expectMonitor("a", "down");
    await page.region.getByRole("listitem").filter({ hasText: /Line 5.*is false/ }).waitFor();
    assert.equal(await page.now(), 9000);
    await box.press("ControlOrMeta+z");
    await expectText(page, text);
    await page.expectMonitor("a", "leader");
  });
});

test("actions, the API, overlays and settings write lines, and keep the author's layout", () => {
  const text = "# Mine\nmonitors  3 # odd\n\nat 2s  heal\n# later\nat 30s heal\n";
  return inEditor(text, async (page, box) => {
    const transitions = await recordTransitions(page);
    await (await page.tool("Kill")).click();
    await page.monitor("b").click();
    assert.deepEqual(await transitions(), ["1 crash"]);
    const killed = text.replace("# later", "at 9s kill b\n# later");
    await expectText(page, killed);
    await cluster(page, 'apply({ do: "pause", mon: 2 })');
    await expectText(page, killed.replace("# later", "at 9s pause c\n# later"));
    await box.press("ControlOrMeta+z");
    await expectText(page, killed);
    for (const what of ["typing", "pause mon.c", "kill mon.b"]) await page.button(`Undo: ${what}`).click();
    await expectText(page, text);
    await page.expectMonitor("b", "peon");

    await page.button("Overlays").click();
    await page.region.getByRole("menuitemcheckbox", { name: "Leases" }).click();
    await page.page.keyboard.press("Escape");
    await page.region.getByRole("button", { name: /^Settings/ }).click();
    const count = page.region.getByRole("textbox", { name: /^monitors/i });
    await count.fill("4");
    await count.press("Enter");
    await page.page.keyboard.press("Escape");
    await expectText(page, text.replace(" 3 # odd", "4 # odd\noverlays leases"));
  });
});

for (const text of ['title Mine\nmonitors 3 # c\nat 5s kil a\nnote 1s "a"\nnote 2s "b"', "monitor thre"]) {
  test(`the draft ${JSON.stringify(text)} survives a reload, other modes, Back and a new visit`, () =>
    inEditor(text, async (page) => {
      await page.page.reload();
      await page.ready();
      await expectText(page, text);
      await (await page.gallery()).getByRole("link", { name: "Cold start" }).click();
      await page.mode("Sandbox").click();
      await expectText(page, text);
      await page.page.goBack();
      await page.button("Edit").waitFor();
      await page.page.goBack();
      await page.page.goBack();
      await expectText(page, text);
      await page.open("?mode=sandbox&autoplay=0&panel=editor");
      await expectText(page, text);
    }));
}

test("a lesson opens as written and can be tried, and the earlier draft is kept", () =>
  inEditor("title Earlier\nmonitors 1", async (page, box) => {
    const lesson = await read("dist/course/03-the-leader-dies/lesson.en.txt");
    await page.open("?src=course/03-the-leader-dies/lesson.en.txt");
    await page.button("Edit").click();
    await expectText(page, lesson);
    await expectStatus(page, /^No errors\. Expectations that hold: (\d+) of \1\.$/);
    const changed = `${lesson}ask 10s "Who is first?" a* b\nnonsense`;
    await box.fill(changed);
    await page.button("Try as a learner").click();
    await page.region.getByText("Who is first?").waitFor();
    await page.button("Back to editor").click();
    await expectText(page, changed);
    await page.page.reload();
    await page.ready();
    await expectText(page, changed);
    await page.region.getByRole("combobox", { name: "Drafts" }).selectOption("Earlier (lines: 2)");
    await expectText(page, "title Earlier\nmonitors 1");
  }));

test("a draft is kept when another one passes through the same text, and a key stays in the tab", () =>
  inEditor("monitors 3", async (page, box) => {
    await page.button("New draft").click();
    await box.fill("monitors 3");
    await expectStatus(page, "No errors.");
    await box.fill("monitors 4");
    await page.monitor("d").waitFor();
    const secret = 'monitors 4\nnote 1s "key = AQBSdFhcAAAAABAAqzL9bUvX0Zq1mVc0kR7Yxw=="';
    await box.fill(secret);
    await page.page.reload();
    await page.ready();
    await expectText(page, secret);
    const stored = await page.page.evaluate(() => Object.values(localStorage).join());
    assert.match(stored, /"monitors 3"/);
    assert.doesNotMatch(stored, /AQBS/);
  }));

test("an input method composes text without interruption", () =>
  inEditor('monitors 3\nnote 1s "', async (page) => {
    const session = await page.page.context().newCDPSession(page.page);
    for (const text of ["x", "xuan", "xuan ju"]) {
      await session.send("Input.imeSetComposition", { text, selectionStart: text.length, selectionEnd: text.length });
    }
    await session.send("Input.insertText", { text: "选举" });
    await page.page.keyboard.type('"');
    await expectText(page, 'monitors 3\nnote 1s "选举"');
    await expectStatus(page, "No errors.");
  }));

test("a huge text is run only after a pause in typing", () =>
  inEditor(`# ${"long ".repeat(14_000)}\nmonitors `, async (page, box) => {
    await box.press("2");
    assert.equal(await cluster(page, "snapshot().monitors.length"), 5);
    await page.until(async () => (await cluster(page, "snapshot().monitors.length")) === 2, "the run follows");
  }, { clock: "manual" }));

test("an endless check does not block the next edit", () =>
  inEditor("monitors 31\nat 20s cut a - b\nexpect at 800000s leader a", async (page, box) => {
    await expectStatus(page, "Checking…");
    await box.fill("monitors 3\nexpect at 5s leader a");
    await expectStatus(page, "1 of 1");
  }));

test("an element numbers its listing as its error does", () =>
  withPage({}, async (page) => {
    await page.open("?autoplay=0");
    await page.page.evaluate(() => (document.body.innerHTML = "<mon-scope>\nmonitors 3\nat 5s kil a\n</mon-scope>"));
    await page.page.getByRole("alert").filter({ hasText: "line 3" }).waitFor();
    assert.equal(await page.page.getByRole("listitem").nth(2).textContent(), "at 5s kil a");
  }));

test("the editor is not in the figure's wasm", async () => {
  const [page, figure] = await Promise.all(["page", "figure-app"].map((it) => read(`dist/monscope-${it}_bg.wasm`)));
  const phrases = ["a scenario needs a line such as", "too many errors to list"];
  for (const marker of ["monscope-drafts", "historyUndo", ...phrases]) {
    assert.deepEqual([marker, page.includes(marker), figure.includes(marker)], [marker, true, false]);
  }
});

test("the editor reports an expectation that only the startup satisfies", () =>
  withPage({}, async (page) => {
    const box = textBox(await page.open(EDITOR));
    const warning = page.region.getByRole("listitem").filter({ hasText: "already met before the first fault" });
    await box.fill("monitors 3\nat 10s kill a\nexpect by 60s leader a");
    await warning.waitFor();
    await box.fill("monitors 3\nat 10s kill a\nexpect by 60s leader b");
    await warning.waitFor({ state: "detached" });
  }));
