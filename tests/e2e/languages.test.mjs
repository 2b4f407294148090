// The page in Chinese: asked for by its address, by the browser or by the page around it.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { LOGS } from "./states.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();

/** The page's own region, by what it is called in Chinese. */
const chinese = (page) => page.page.getByRole("region", { name: "monitor 集群", exact: true });

test("the address asks for Chinese, and all around the cluster is", SMOKE, () =>
  withPage({}, async (page) => {
    await page.page.goto(`${page.origin}/docs/monscope/?scenario=leader-dies&t=30000&autoplay=0&lang=zh`);
    const region = chinese(page);
    await region.getByRole("heading", { level: 1, name: "mon.b 是 epoch 6 的 leader" }).waitFor();
    for (const name of ["杀掉", "分享", "播放"]) await region.getByRole("button", { name }).first().waitFor();
    await region.getByRole("tab", { name: "为什么" }).click();
    await region.getByRole("tabpanel").filter({ hasText: "最小，因此是 leader" }).waitFor();
    page.assertNoComplaints();
  }));

test("a browser in Chinese gets Chinese; one press leads to English and back, and the run stays", () =>
  withPage({ locale: "zh-CN", viewport: { width: 1366, height: 768 } }, async (page) => {
    await page.page.goto(`${page.origin}/docs/monscope/?scenario=leader-dies&t=9000&autoplay=0`);
    const region = chinese(page);
    const run = () =>
      page.page.evaluate(() => {
        const { cluster } = /** @type {any} */ (document.querySelector("mon-scope"));
        return { at: cluster.snapshot().at_ms, script: cluster.scenario().script };
      });
    await region.getByRole("button", { name: /^mon\.c/ }).press("k");
    const before = await run();
    await region.getByRole("button", { name: "English" }).click();
    await page.button("中文").waitFor();
    assert.deepEqual(await run(), before);
    await page.button("中文").click();
    await region.getByRole("button", { name: "English" }).waitFor();
    assert.deepEqual(await run(), before);
    page.assertNoComplaints();
  }));

test("what is wrong with a document is said in Chinese", () =>
  withPage({ locale: "zh-CN" }, async (page) => {
    await page.page.goto(`${page.origin}/docs/monscope/#autoplay=0&s=${encodeURIComponent("monitors 3\nat 5s kil 0")}`);
    const region = chinese(page);
    await region.getByRole("alert").filter({ hasText: "是否想写 `kill`？" }).waitFor();
    // What people paste is read by another wasm.
    await region.getByRole("link", { name: "故障排查" }).click();
    await region.getByRole("textbox", { name: "文档" }).fill("Dear list, what is wrong?");
    await region.getByRole("button", { name: "诊断", exact: true }).click();
    const alert = region.getByRole("alert").filter({ hasText: "无法读取输入，原因如下：" });
    await alert.filter({ hasText: /quorum_status|是否想写|不是/ }).waitFor();
    page.assertNoComplaints();
  }));

test("an element speaks the language of the page around it, or its own", SMOKE, () =>
  withPage({}, async (page) => {
    for (const [around, own, name] of [
      ["zh-CN", null, "monitor 集群"],
      ["zh", "en", "Monitor cluster"],
      ["de", null, "Monitor cluster"],
    ]) {
      await page.openFixture("host.html");
      await page.page.evaluate(
        ([lang, attribute]) => {
          document.documentElement.lang = lang;
          const element = document.createElement("mon-scope");
          if (attribute) element.lang = attribute;
          document.body.append(element);
        },
        [around, own],
      );
      await page.page.getByRole("region", { name, exact: true }).waitFor();
    }
    page.assertNoComplaints();
  }));

test("the front page is Chinese, and so are the built-in stories; their documents stay as they are", () =>
  withPage({ locale: "zh-CN" }, async (page) => {
    await page.page.goto(`${page.origin}/docs/monscope/`);
    const region = chinese(page);
    await region.getByText("存储系统").first().waitFor();
    await region.getByRole("link", { name: "学习", exact: true }).click();
    await region.getByRole("searchbox").fill("宕机 peon");
    await region.getByRole("link", { name: "peon 宕机" }).click();
    const { title, notes } = await page.page.evaluate(() => {
      const { cluster } = /** @type {any} */ (document.querySelector("mon-scope"));
      return cluster.scenario();
    });
    assert.equal(title, "A peon dies");
    assert.match(notes[0].text, /^mon\.e has crashed/);
    page.assertNoComplaints();
  }));

test("a phone has the other language in its menu, and a lesson stays that lesson", () =>
  withPage({ viewport: { width: 360, height: 740 } }, async (page) => {
    await page.open("?src=course/02-count-the-seats/lesson.en.txt&speed=100");
    await page.button("Continue").click();
    await page.region.getByRole("heading", { name: "How many leaders will there be?" }).waitFor();
    await page.pressInBar("中文");
    const region = chinese(page);
    await region.getByRole("heading", { name: "会有几个 leader？" }).waitFor();
    await region.getByRole("button", { name: "更多", exact: true }).click();
    await region.getByRole("menuitem", { name: "English" }).click();
    await page.region.getByRole("heading", { name: "How many leaders will there be?" }).waitFor();
    page.assertNoComplaints();
  }));

test("an element that waits for a click says so in its language", () =>
  withPage({}, async (page) => {
    await page.openFixture("host.html");
    await page.page.evaluate(() => {
      const element = Object.assign(document.createElement("mon-scope"), { lang: "zh" });
      element.setAttribute("load", "click");
      document.body.append(element);
    });
    await page.page.getByRole("button", { name: "开始" }).click();
    await chinese(page).waitFor();
    page.assertNoComplaints();
  }));

test("the preview of a Chinese element is in Chinese", () =>
  withPage({}, async (page) => {
    await page.open("?autoplay=0");
    await page.page.evaluate(() => {
      document.body.innerHTML = '<mon-scope lang="zh" scenario="leader-dies" load="click"></mon-scope>';
    });
    const film = page.page.locator("mon-scope .until svg:has([data-disc])");
    await film.getByText("mon.a", { exact: true }).first().waitFor({ state: "attached" });
    assert.ok((await film.locator("animateTransform").count()) > 5, "it moves");
    const texts = (await film.locator("text").allTextContents()).join("\n");
    assert.match(texts, /\p{Script=Han}/u);
    assert.doesNotMatch(texts, /leads|blocked|killed/);
    await page.page.getByRole("button", { name: "开始" }).waitFor();
  }));

const TEXTS = {
  en: {
    region: "Monitor cluster", leads: "mon.b leads in epoch 6", why: "Why", typo: "did you mean `kill`?",
    branch: "reads its election epoch from its store.", reference: "Read about this step", steps: "Show the code",
    export: "Share", animation: "Animation of the run (SVG)", title: "The leader dies", open: "Open a file",
    diagnosis: "Diagnosis", guide: "No quorum", advice: "A quorum needs more than half of the monitors listed in",
    summary: /5 elections in 65 s\./, recorded: /^mon\.c leads/, question: "Just show me",
    failure: "monscope could not start:", copy: "Copy",
  },
  zh: {
    region: "monitor 集群", leads: "mon.b 是 epoch 6 的 leader", why: "为什么", typo: "是否想写 `kill`？",
    branch: "从磁盘读出选举 epoch。", reference: "阅读这一步的说明", steps: "查看代码",
    export: "分享", animation: "运行过程的动画（SVG）", title: "leader 宕机", open: "打开文件",
    diagnosis: "诊断", guide: "没有 quorum", advice: "先查清每个失联的 monitor",
    summary: /5 次选举，时间跨度 65 秒。/, recorded: /^mon\.c 是/, question: "直接看结果",
    failure: "monscope 无法启动：", copy: "复制",
  },
};

/**
 * Starts one element per language on the same page, then calls `check` for each.
 * @param {string} attributes
 * @param {string} scenario
 * @param {(element: import("playwright-core").Locator, texts: typeof TEXTS.en) => Promise<unknown>} check
 */
const inBothLanguages = (attributes, scenario, check, order = ["zh", "en"]) =>
  withPage({ viewport: { width: 1440, height: 1800 } }, async (page) => {
    await page.openFixture("host.html");
    for (const lang of order) {
      await page.page.evaluate(
        (html) =>
          new Promise((settled) => {
            for (const name of ["monscope-ready", "monscope-error"]) addEventListener(name, () => settled(name));
            document.body.insertAdjacentHTML("beforeend", html);
          }),
        `<mon-scope lang="${lang}" ${attributes}>${scenario}</mon-scope>`,
      );
    }
    for (const lang of order) await check(page.page.locator(`mon-scope[lang=${lang}]`), TEXTS[lang]);
    page.assertNoComplaints();
  });

const FULL = 'scenario="leader-dies" t="30000"';

async function openFiles(element, texts, files) {
  await element.getByRole("region", { name: texts.region, exact: true }).press("o");
  await element.getByLabel(texts.open).setInputFiles(files);
}

for (const order of [["zh", "en"], ["en", "zh"]]) {
  test(`two languages on one page, ${order[0]} first: stage, Why panel and API errors`, () =>
    inBothLanguages(FULL, "", async (element, texts) => {
      await element.getByRole("heading", { name: texts.leads }).waitFor();
      await element.getByRole("tab", { name: texts.why }).click();
      await element.getByRole("button", { name: /Explain the latest event|解释最近的事件/ }).click();
      await element.getByText(texts.steps).click();
      await element.getByRole("button", { name: texts.reference }).first().click();
      await element.getByRole("dialog").getByText(texts.branch).first().waitFor();
      await element.page().keyboard.press("Escape");
      const mistake = element.evaluate((/** @type {any} */ { cluster }) => cluster.apply({ do: "kil", mon: 0 }));
      await assert.rejects(mistake, (/** @type {Error} */ error) => error.message.includes(texts.typo));
    }, order));
}

test("two languages on one page: start-up errors", () =>
  inBothLanguages("", "monitors 3\nat 5s kil 0", (element, texts) =>
    element.getByRole("alert").filter({ hasText: texts.failure }).filter({ hasText: texts.typo }).waitFor()));

test("two languages on one page: questions", () =>
  inBothLanguages("", 'monitors 3\nask 0s "How many?" "one leader"* "no leader"', (element, texts) =>
    element.getByRole("button", { name: texts.question }).waitFor()));

test("two languages on one page: exports from the shared worker", () =>
  inBothLanguages(FULL, "", async (element, texts) => {
    await element.getByRole("button", { name: texts.export, exact: true }).click();
    await element.getByRole("menuitem").last().click();
    const [download] = await Promise.all([
      element.page().waitForEvent("download"),
      element.getByRole("button", { name: texts.animation }).click(),
    ]);
    const text = (await readFile(await download.path(), "utf8")).replace(/<[^>]*>/g, "");
    for (const expected of [texts.title, texts.leads]) assert.ok(text.includes(expected), expected);
  }));

test("two languages on one page: diagnosis and its guides", () =>
  inBothLanguages(FULL, "", async (element, texts) => {
    const status =
      "e3: 3 mons at {a=10.0.0.1:6789/0,b=10.0.0.2:6789/0,c=10.0.0.3:6789/0}, election epoch 8, quorum 0 a";
    await openFiles(element, texts, { name: "stat.txt", mimeType: "text/plain", buffer: Buffer.from(status) });
    const diagnosis = element.getByRole("region", { name: texts.diagnosis });
    await diagnosis.getByText(texts.guide, { exact: true }).click();
    await diagnosis.getByText(texts.advice).waitFor();
  }));

test("two languages on one page: logs", () =>
  inBothLanguages(FULL, "", async (element, texts) => {
    await openFiles(element, texts, LOGS);
    const logs = element.getByRole("region", { name: texts.diagnosis });
    await logs.getByText(texts.summary).waitFor();
    await element.getByRole("heading", { name: texts.recorded }).waitFor();
    const command = "systemctl status ceph-mon@b";
    await element.page().context().grantPermissions(["clipboard-read", "clipboard-write"]);
    const row = logs.getByText(command, { exact: true }).first().locator("..");
    await row.getByRole("button", { name: texts.copy }).click();
    assert.equal(await element.evaluate(() => navigator.clipboard.readText()), command);
  }));
