// The page's own buttons never discard a case, and leaving asks while the tab has the only copy of the user's text.
import assert from "node:assert/strict";
import { appendFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { createFolder, fileUrl, openFile, writeDraft } from "./disk.mjs";
import { harness } from "./harness.mjs";
import { TROUBLESHOOT, diagnose, monStat, openLogs, openModel, reportOf } from "./states/troubleshoot.mjs";
import { STORAGE_STATES, asksBeforeLeaving, watchQuestions } from "./storage.mjs";
import { SMOKE } from "./variants.mjs";

/** @typedef {import("./monscope-page.mjs").MonscopePage} MonscopePage */

const withPage = harness();
const STATUS = monStat("0,1,2 acme-a,acme-b,acme-c").replaceAll(/\b([a-e])=/g, "acme-$1=");
const LOG_PREFIX = "2026-11-23T03:24:05.374+0000 7fa7457fa6c0  0 ";
const LOG_LINE = `${LOG_PREFIX}rocksdb: compaction of level 0 has finished\n`;

/** The report in either language. @param {MonscopePage} app */
const report = (app) => app.page.locator(".troubleshoot [part=diagnosis]");

/** @param {MonscopePage} app */
const storedText = (app) =>
  app.page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state, location.href]));

/**
 * @param {MonscopePage} app
 * @param {"中文" | "English"} name
 */
async function switchLanguage(app, name) {
  await Promise.all([app.page.waitForEvent("load"), app.page.getByRole("button", { name, exact: true }).click()]);
  await app.ready();
}

/** Adds a log that is too large to be stored, and returns its path. @param {MonscopePage} app */
async function addLargeLog(app) {
  const file = path.join(createFolder(), "ceph-mon.acme-a.log");
  const election = `${LOG_PREFIX}log_channel(cluster) log [INF] : mon.acme-a calling monitor election\n`;
  writeFileSync(file, election + LOG_LINE.repeat(30_000));
  await openLogs(app, file);
  await app.region.getByText("This evidence will be lost if you reload the page").waitFor();
  return file;
}

// A change of language

test("a change of language keeps a case that is too large to be stored, also from another mode", () =>
  withPage({}, async (app) => {
    const questions = watchQuestions(app);
    await diagnose(app, STATUS);
    assert.equal(await asksBeforeLeaving(app), false, "the paste is stored");
    await addLargeLog(app);
    assert.equal(await asksBeforeLeaving(app), true);

    await switchLanguage(app, "中文");
    await report(app).getByText("paste 1", { exact: true }).waitFor();
    await switchLanguage(app, "English");
    await app.gallery();
    await switchLanguage(app, "中文");
    await switchLanguage(app, "English");
    await app.mode("Troubleshoot").click();
    await report(app).getByText("Read: paste 1 and ceph-mon.acme-a.log.").waitFor();

    assert.deepEqual([questions, await asksBeforeLeaving(app)], [[], true]);
    assert.equal(await app.page.evaluate(() => typeof history.state), "string", "the history entry has no files");
    app.assertNoComplaints();
  }));

/** @type {Record<string, (app: MonscopePage) => Promise<unknown>>} */
const WITHOUT_STORAGE = {
  "on disk": (app) => openFile(app, fileUrl("dist/index.html") + TROUBLESHOOT),
  "with full storage": (app) => STORAGE_STATES.full(app).then(() => app.open(TROUBLESHOOT)),
  "with blocked storage": (app) => STORAGE_STATES.blocked(app).then(() => app.open(TROUBLESHOOT)),
};

for (const [name, open] of Object.entries(WITHOUT_STORAGE)) {
  test(`${name}, a change of language keeps the case and its options, and leaving asks`, () =>
    withPage({}, async (app) => {
      const questions = watchQuestions(app);
      await open(app);
      await diagnose(app, STATUS);
      await report(app).getByRole("combobox", { name: "Commands for" }).selectOption("Rook");
      await app.button("Anonymize").click();

      await switchLanguage(app, "中文");
      await report(app).getByRole("heading", { name: /MON_1/, level: 2 }).waitFor();
      await report(app).getByText(/^kubectl -n rook-ceph/).first().waitFor();
      assert.deepEqual([questions, await asksBeforeLeaving(app)], [[], true]);
      if (name === "on disk") assert.doesNotMatch(await storedText(app), /acme|MON_1|monscope-case/);

      await app.page.getByRole("button", { name: "新建案例" }).click();
      await switchLanguage(app, "English");
      await app.button("Reopen the previous report").click();
      await report(app).getByRole("heading", { name: /MON_1/, level: 2 }).waitFor();
    }));
}

test("a change of language asks if a file has changed since it was opened", () =>
  withPage({}, async (app) => {
    await diagnose(app, STATUS);
    appendFileSync(await addLargeLog(app), LOG_LINE);

    const click = app.button("中文").dispatchEvent("click");
    const [question] = await Promise.all([app.page.waitForEvent("dialog"), click]);
    assert.match(question.message(), /^ceph-mon\.acme-a\.log has changed/);
    await Promise.all([app.page.waitForEvent("load"), question.accept()]);
    await report(app).getByText("paste 1", { exact: true }).waitFor();
  }));

// Leaving

test("leaving asks once a private draft is edited, but a change of language does not", () =>
  withPage({}, async (app) => {
    const questions = watchQuestions(app);
    await diagnose(app, STATUS);
    await openModel(app);
    const editor = (await app.panel("Scenario")).getByRole("textbox");
    const text = `${await editor.inputValue()}\nat 99s restart acme-b\n`;
    assert.equal(await asksBeforeLeaving(app), false, "the draft was only opened");

    await editor.fill(text);
    await app.until(() => asksBeforeLeaving(app), "only the tab has the draft");
    assert.equal(await app.region.getByText("is not stored").count(), 0);

    await switchLanguage(app, "中文");
    assert.equal(await app.page.locator(".editor textarea").inputValue(), text);
    assert.deepEqual([questions, await asksBeforeLeaving(app)], [[], true]);
  }));

// Back to the report

for (const reloads of [false, true]) {
  test(`Back to the report shows the user's case after a change of monitors${reloads ? " and a reload" : ""}`, () =>
    withPage({}, async (app) => {
      await diagnose(app, STATUS);
      await openModel(app);
      await app.pressInBar(/^Settings of this run/);
      await app.region.getByRole("textbox", { name: "Monitors", exact: true }).fill("7");
      await app.button("Restart with these settings").click();
      await app.button(/^Settings of this run: 7 monitors/).waitFor();
      if (reloads) {
        await app.page.reload();
        await app.ready();
      }

      await app.button("Back to the report").click();
      await reportOf(app).getByText("Read: paste 1.").waitFor();
      await reportOf(app).getByRole("heading", { name: /^Quorum: 3 of 5/ }).waitFor();
      app.assertNoComplaints();
    }));
}

test("another imported cluster gets its own case, and the user's case is offered back", SMOKE, () =>
  withPage({}, async (app) => {
    await diagnose(app, STATUS);
    await writeDraft(app, 'monitors oak pine yew\nimported "ceph mon dump"\n');
    await app.button("Back to the report").click();
    await app.monitor("pine").waitFor();
    await app.button("Add the previous case's evidence").waitFor();
  }));
