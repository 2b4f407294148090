// The standalone page behaves like a web page: URLs, titles, Back, Forward and reload.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { LESSON, lessonOf } from "./states/lesson.mjs";
import { monStat, openLogs, pasted } from "./states/troubleshoot.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();

const hasTitle = (page, title) =>
  page.page.waitForFunction((expected) => document.title === expected, `${title} · monscope`);
const fragment = (page) => new URL(page.page.url()).hash;
const isAtStep = (page, number) => page.steps.and(page.region.locator(`[aria-valuetext^="Step ${number} "]`)).waitFor();
const isInMode = (page, name) => page.mode(name).and(page.region.locator("[aria-current=page]")).waitFor();
const hasFocus = (page) => page.region.evaluate((region) => region.matches(":focus-within"));

async function reload(page) {
  await page.page.reload();
  await page.ready();
}

test("each mode has a URL and a title, and Back and Forward go through them", SMOKE, () =>
  withPage({}, async (page) => {
    await page.open("?autoplay=0");
    await hasTitle(page, "The leader dies");
    const modes = [
      ["Learn", "Learn", "#mode=learn"],
      ["Sandbox", "Test cluster", "#mode=sandbox"],
      ["Troubleshoot", "Troubleshoot", "#mode=troubleshoot"],
    ];
    for (const [mode, title, hash] of modes) {
      await page.mode(mode).click();
      await hasTitle(page, title);
      assert.equal(fragment(page), hash);
    }
    for (const [mode, title] of modes.slice(0, -1).reverse()) {
      await page.page.goBack();
      await hasTitle(page, title);
      await isInMode(page, mode);
    }
    await page.page.goBack();
    await page.button("Continue").waitFor();
    await page.page.goForward();
    await isInMode(page, "Learn");
    for (const [mode, title, hash] of [...modes, ["Learn", "Learn", "?mode=stories"]]) {
      await page.page.goto("about:blank");
      await page.open(hash);
      await hasTitle(page, title);
      await isInMode(page, mode);
    }
    page.assertNoComplaints();
  }));

test("reload, Back and Forward return to the same step of a story", () =>
  withPage({}, async (page) => {
    await page.open("?autoplay=0&theme=dark");
    await page.steps.fill("4");
    await isAtStep(page, 4);
    assert.match(page.page.url(), /theme=dark#scenario=leader-dies&t=\d+&notes=wait$/);
    await reload(page);
    await isAtStep(page, 4);
    await (await page.gallery()).getByRole("link", { name: "A peon dies" }).click();
    await hasTitle(page, "A peon dies");
    await page.steps.fill("2");
    await isAtStep(page, 2);
    await reload(page);
    await page.page.goBack();
    await hasTitle(page, "Learn");
    await page.page.goBack();
    await hasTitle(page, "The leader dies");
    await isAtStep(page, 4);
    await page.page.evaluate(() => history.go(2));
    await hasTitle(page, "A peon dies");
    await isAtStep(page, 2);
    page.assertNoComplaints();
  }));

test("a lesson has its own URL, and reloads at its open question", () =>
  withPage({}, async (page) => {
    await page.open("?speed=100#mode=learn");
    await page.region.getByRole("link", { name: /^Predict a failover.*Lesson 3/ }).click();
    await page.button("Continue").click();
    const question = page.region.getByRole("heading", { name: "When do the others detect the crash?" });
    await question.waitFor();
    await page.until(() => /src=.*03-the-leader-dies\/lesson\.en\.txt&t=12000/.test(fragment(page)), "the URL follows");
    await reload(page);
    await question.waitFor();
    await page.mode("Sandbox").click();
    await question.waitFor({ state: "detached" });
    await page.page.goBack();
    await question.waitFor();
    await isInMode(page, "Learn");
    page.assertNoComplaints();
  }));

test("the sandbox is the same scenario after a change of language, with a translated title", () =>
  withPage({}, async (page) => {
    const scenario = () => page.page.evaluate(() => document.querySelector("mon-scope").cluster.scenario());
    await page.open("?mode=sandbox&lang=zh&autoplay=0");
    await hasTitle(page, "测试集群");
    const openedInChinese = await scenario();
    await page.page.getByRole("button", { name: "English" }).click();
    await hasTitle(page, "Test cluster");
    await page.open("?mode=sandbox&lang=en&autoplay=0");
    assert.deepEqual(await scenario(), openedInChinese);
    page.assertNoComplaints();
  }));

test("a lesson keeps its answers through a reload, Back and a change of language", () =>
  withPage({}, async (page) => {
    await page.open(`${LESSON}&t=12000`);
    const { story, button } = lessonOf(page);
    const verdict = story.getByText("You chose: in 0 to 2 s.");
    await button("in 0 to 2 s").click();
    await verdict.waitFor();
    await page.until(() => fragment(page).includes("t=19300"), "the URL follows");
    await reload(page);
    await verdict.waitFor();
    await page.mode("Sandbox").click();
    await hasTitle(page, "Test cluster");
    await page.page.goBack();
    await verdict.waitFor();
    const recipient = await page.page.context().newPage();
    await recipient.goto(page.page.url());
    await recipient.getByText("Answer: in 7 to 10 s.").waitFor();
    await recipient.close();
    await page.pressInBar("中文");
    await page.page.getByText(/^你选的是/).waitFor();
    page.assertNoComplaints();
  }));

test("a task goes on after a reload and a change of language", () =>
  withPage({}, async (page) => {
    await page.open(`${LESSON}&t=81000&autoplay=0`);
    const { story, button } = lessonOf(page);
    await button(/^Make mon.b the leader without killing/).click();
    await button("Back to the lesson").waitFor();
    await reload(page);
    await story.getByText("The simulation stops when the task is solved.").waitFor();
    await (await page.tool("Quorum exit")).click();
    await page.monitor("a").click();
    const solved = story.getByText("Solved.", { exact: true });
    await solved.waitFor();
    await reload(page);
    await solved.waitFor();
    await page.pressInBar("中文");
    await page.page.getByRole("heading", { name: /不杀掉.*mon\.b/ }).waitFor();
    await page.page.getByRole("button", { name: "English" }).click();
    await solved.waitFor();
    await button("Back to the lesson").click();
    await story.getByText("Key point").waitFor();
    await reload(page);
    await story.getByText("Key point").waitFor();
    page.assertNoComplaints();
  }));

test("the sandbox keeps the user's run through other modes, Back and reload", SMOKE, () =>
  withPage({}, async (page) => {
    await page.open("?autoplay=0#mode=sandbox");
    await page.monitor("c").press("k");
    await page.expectMonitor("c", "down");
    await (await page.gallery()).getByRole("link", { name: "Cold start" }).click();
    await page.mode("Sandbox").click();
    await hasTitle(page, "Test cluster");
    await page.expectMonitor("c", "down");
    await reload(page);
    await page.page.evaluate(() => history.go(-3));
    await page.button("Undo: back to “Cold start”").waitFor();
    await page.expectMonitor("c", "down");
    await page.page.goto("about:blank");
    await page.open();
    await page.button("Your last run: Test cluster").click();
    await page.expectMonitor("c", "down");
    page.assertNoComplaints();
  }));

test("pasted evidence reaches neither the URL nor local storage, until the user shares it", SMOKE, () =>
  withPage({ permissions: ["clipboard-read", "clipboard-write"] }, async (page) => {
    await page.open("?autoplay=0");
    await page.page.evaluate((text) => navigator.clipboard.writeText(text), monStat("0,1 a,b"));
    await page.page.keyboard.press("Control+v");
    const report = page.region.getByRole("region", { name: "Diagnosis" });
    await report.getByRole("heading", { name: /^No quorum/ }).waitFor();
    assert.equal(fragment(page), "#mode=troubleshoot");
    await report.getByRole("button", { name: /^Simulate/ }).first().click();
    await hasTitle(page, "Simulation");
    assert.equal(fragment(page), "#mode=troubleshoot");
    await page.page.goBack();
    await hasTitle(page, "Troubleshoot");
    await reload(page);
    await report.getByRole("heading", { name: /^No quorum/ }).waitFor();
    await page.share("Link");
    const link = await page.region.getByRole("textbox", { name: "Link to this moment" }).inputValue();
    await page.page.keyboard.press("Escape");
    await page.mode("Sandbox").click();
    await hasTitle(page, "Test cluster");
    assert.doesNotMatch(await page.page.evaluate(() => JSON.stringify(localStorage)), /10\.0\.0\./);
    const recipient = await page.page.context().newPage();
    await recipient.goto(link);
    await recipient.getByRole("heading", { name: /^No quorum/, level: 2 }).waitFor();
    await recipient.getByRole("button", { name: "Copy as Markdown" }).waitFor();
    page.assertNoComplaints();
  }));

for (const [name, html] of [
  ["an element", '<mon-scope scenario="leader-dies" notes="wait"></mon-scope>'],
  ["a frame", '<iframe src="/docs/monscope/?autoplay=0" width="1200" height="800">'],
]) {
  test(`${name} never touches its host's history or title`, () =>
    withPage({}, async (page) => {
      await page.openFixture("host.html");
      const host = () => page.page.evaluate(() => [location.href, history.length, history.state, document.title]);
      const before = await host();
      await page.page.evaluate((markup) => document.body.insertAdjacentHTML("beforeend", markup), html);
      const scope = name === "a frame" ? page.page.frameLocator("iframe") : page.page;
      await scope.getByRole("slider", { name: "Story step" }).fill("3");
      await scope.getByRole("link", { name: "Learn", exact: true }).click();
      await scope.getByRole("link", { name: "A new cluster" }).click();
      await scope.getByRole("link", { name: "Sandbox" }).click();
      await scope.getByText("Test cluster", { exact: true }).waitFor();
      assert.deepEqual(await host(), before);
      page.assertNoComplaints();
    }));
}

test("presenter mode keeps the keyboard, and shows its keys and an exit", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.open("?scenario=leader-dies&notes=wait&t=12000");
    const { keyboard, mouse } = page.page;
    await page.openTimeControls();
    await page.button("Present").click();
    const exit = page.button("Exit presenter mode");
    const isShown = () => exit.evaluate((button) => getComputedStyle(button.parentElement).opacity === "1");
    await exit.waitFor();
    assert.match(fragment(page), /[#&]present(&|$)/);
    await mouse.move(300, 400);
    assert.ok(await hasFocus(page));
    await keyboard.press("PageDown");
    await page.until(async () => (await page.now()) > 12_000, "the story goes on");
    await page.until(async () => !(await isShown()), "the keys fade");
    await mouse.move(310, 400);
    assert.ok(await isShown());
    await exit.click();
    await page.steps.fill("2");
    await keyboard.press("v");
    await exit.waitFor();
    await keyboard.press("ArrowLeft");
    assert.equal(await page.now(), 5_000);
    await keyboard.press("b");
    await exit.waitFor({ state: "hidden" });
    await keyboard.press("Escape");
    await exit.waitFor();
    await keyboard.press("Escape");
    await page.mode("Learn").waitFor();
    page.assertNoComplaints();
  }));

test("the focus stays in the page when a mode replaces the focused control", () =>
  withPage({}, async (page) => {
    await page.open("#mode=stories");
    await (await page.unfoldStories()).getByRole("link", { name: "A peon dies" }).press("Enter");
    await page.button("Continue").waitFor();
    assert.ok(await hasFocus(page));
    await page.button("Continue").focus();
    await page.page.keyboard.press("o");
    await isInMode(page, "Troubleshoot");
    assert.ok(await hasFocus(page));
  }));

test("a run made from logs stays a simulation after a reload, and after its case is closed", () =>
  withPage({}, async (page) => {
    const report = await openLogs(page);
    await report.getByRole("button", { name: "Simulate a run like this" }).first().click();
    await hasTitle(page, "Simulation");
    const entries = await page.page.evaluate(() => history.length);
    await reload(page);
    await page.region.getByRole("heading", { name: /^Quorum at the end of the logs/ }).waitFor();
    await page.region.getByText("Simulation: Faults similar to those in your logs").waitFor();
    assert.equal(await page.page.evaluate(() => history.length), entries);
    await page.button("Back to the report").click();
    await page.button("New case").click();
    await page.mode("Sandbox").click();
    await hasTitle(page, "Test cluster");
    assert.equal(await page.page.evaluate(() => localStorage.length), 0);
  }));

test("a link to an imported cluster opens the panel that it names, and an element can close the report", () =>
  withPage({}, async (page) => {
    const document = `#s=${encodeURIComponent(await pasted("quorum_status.peon_down.json"))}`;
    await page.open(`?panel=log${document}`);
    await page.region.getByRole("tabpanel", { name: "Log" }).waitFor();
    await page.open(`?embed${document}`);
    await page.region.getByRole("region", { name: "Diagnosis" }).getByRole("heading", { name: "Findings" }).waitFor();
    await page.button("Close").click();
    await page.region.getByRole("tab", { name: "Why" }).waitFor();
    page.assertNoComplaints();
  }));

test("an example has a URL and a title, and Back returns to the symptoms", () =>
  withPage({}, async (page) => {
    await page.open("#mode=troubleshoot");
    const examples = page.region.getByRole("button", { name: /^Show an example/ });
    const verdict = (scope) => scope.getByRole("heading", { name: /^No quorum/, level: 2 });
    await examples.first().click();
    await hasTitle(page, "Example: ceph -s hangs");
    const shown = await verdict(page.region).innerText();
    await page.share("Link");
    const link = await page.region.getByRole("textbox", { name: "Link to this moment" }).inputValue();
    assert.equal(link, page.page.url());
    await page.page.goBack();
    await examples.first().waitFor();
    await page.page.goForward();
    await verdict(page.region).waitFor();
    const recipient = await page.page.context().newPage();
    await recipient.goto(link);
    assert.equal(await verdict(recipient).innerText(), shown);
    page.assertNoComplaints();
  }));
