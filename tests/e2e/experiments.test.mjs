// Sweep and Find on the page. experiments-native.test.mjs compares their results with those of the CLI.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import {
  CRASH, SANDBOX, fill, openExperiment, rowsOf, scenarioOf, search, summary, sweepLease, urlOf,
} from "./states/experiments.mjs";
import { LESSON } from "./states/lesson.mjs";
import { monStat, simulateCluster } from "./states/troubleshoot.mjs";
import { SLOW_VARIANT, SMOKE, sample } from "./variants.mjs";

const withPage = harness();

const BLOCKED = /^Longest time with map updates blocked/;
const OUTCOMES = "Elections and final state";
const WORKER_WASM = "**/monscope-files_bg.wasm";

/** @param {import("playwright-core").Locator} locator */
const isFocused = (locator) => locator.evaluate((element) => element.matches(":focus"));
const expectFocus = (page, locator) => page.until(() => isFocused(locator), `${locator} has the focus`);
const button = (sheet, name) => sheet.getByRole("button", { name, exact: true });
const bars = (sheet, name = /Open a run\.$/) => sheet.getByRole("button", { name });

test("a sweep includes faults injected by hand, and a bar opens a run that can be shared and undone", () =>
  withPage({}, async (page) => {
    await page.open(SANDBOX);
    await page.monitor("a").press("k");
    const sheet = await openExperiment(page, "Sweep");
    await sheet.getByText(/own faults.*kill mon\.a/).waitFor();
    await sweepLease(sheet);
    await sheet.getByRole("heading", { name: "Results for: Test cluster" }).waitFor();
    const blocked = await rowsOf(sheet, BLOCKED);
    assert.deepEqual(blocked.map(([variant]) => variant), ["mon_lease=2s", "mon_lease=5s"]);
    assert.ok(Number(blocked[0][2]) < Number(blocked[1][2]), "a shorter lease has a shorter median failover");
    assert.deepEqual((await rowsOf(sheet, OUTCOMES))[1].slice(2), ["mon.b (40)", "0"]);

    await bars(sheet, /^mon_lease=2s, blocked for .* of 40 runs/).first().click();
    const opened = await scenarioOf(page);
    assert.match(opened.title, /^mon_lease=2s, run \d+: Test cluster$/);
    await page.expectMonitor("a", "down");
    assert.deepEqual(await rowsOf(sheet, BLOCKED), blocked, "the sheet stays open");
    await page.share("Link");
    const link = await page.region.getByRole("textbox", { name: "Link to this moment" }).inputValue();
    await page.page.keyboard.press("Escape");

    await (await page.tool("Undo")).click();
    assert.equal((await scenarioOf(page)).title, "Test cluster");
    await openExperiment(page, "Sweep");
    assert.deepEqual(await rowsOf(sheet, BLOCKED), blocked, "the results are kept");

    await page.page.goto("about:blank");
    await page.page.goto(link);
    await page.ready();
    assert.deepEqual(await scenarioOf(page), opened);
    page.assertNoComplaints();
  }));

test("a sweep of a healthy cluster adds a fault, and its results replace the cluster", () =>
  withPage({}, async (page) => {
    await page.open(SANDBOX);
    const sheet = await openExperiment(page, "Sweep");
    await page.button("Time controls").click();
    await page.button("Compressed").waitFor();
    await sheet.getByText(/adds a fault.*kill mon\.a/).waitFor();
    await sweepLease(sheet);
    await sheet.getByRole("heading", { name: "Results for: What if the leader crashes?" }).waitFor();
    assert.ok(Number((await rowsOf(sheet, BLOCKED))[1][1]) > 10);
    assert.ok((await sheet.boundingBox()).width > page.page.viewportSize().width - 4);
    await page.monitor("a").waitFor({ state: "hidden" });
    await page.page.keyboard.press("Escape");
    await expectFocus(page, page.button("Experiments"));
    await page.expectMonitor("a", "leader");
    page.assertNoComplaints();
  }));

test("the added fault waits for the startup of every variant", () =>
  withPage({}, async (page) => {
    await page.open(SANDBOX);
    const sheet = await openExperiment(page, "Sweep");
    await fill(sheet, { "Runs per variant": "100" });
    for (const [setting, faultTime, total, end] of [["loss", 60, 300, 90], ["strategy", 20, 200, 50]]) {
      await sheet.getByRole("combobox", { name: "Setting to vary" }).selectOption(setting);
      await sheet.getByText(`adds a fault at ${faultTime}`).waitFor();
      await button(sheet, "Run sweep").click();
      await summary(sheet, `Total runs: ${total}, each ${end} s long`);
      assert.equal(await sheet.getByText("Move the fault").count(), 0, String(setting));
    }
    page.assertNoComplaints();
  }));

test("the lease preset shows faster failover and needless elections", SMOKE, () =>
  withPage({}, async (page) => {
    await page.open(SANDBOX);
    const sheet = await openExperiment(page, "Sweep");
    const setting = sheet.getByRole("combobox", { name: "Setting to vary" });
    for (const name of ["mon_lease", "loss"]) await setting.selectOption(name);
    await button(sheet, "Example: a shorter lease").click();
    await summary(sheet, "Total runs: 3,000, each 90 s long");
    await sheet.getByText("any more are needless").waitFor();
    assert.equal(await setting.inputValue(), "mon_lease");
    const medians = async (table, column) => (await rowsOf(sheet, table)).map((row) => parseFloat(row[column]));
    const [failover, elections] = [await medians(BLOCKED, 2), await medians(OUTCOMES, 1)];
    assert.ok(failover[0] < failover[2], `${failover}`);
    assert.ok(elections[0] > 1 && elections[2] === 1, `${elections}`);
    page.assertNoComplaints();
  }));

test("the default end suits a long lease, and outages that an earlier end cuts off are marked", () =>
  withPage({}, async (page) => {
    await page.open(urlOf(CRASH));
    const sheet = await openExperiment(page, "Sweep");
    await sheet.getByRole("combobox", { name: "Setting to vary" }).selectOption("mon_lease");
    await fill(sheet, { Values: "5s,60s", "Runs per variant": "20" });
    await button(sheet, "Run sweep").click();
    await summary(sheet, "each 192 s long");
    const medians = async () => (await rowsOf(sheet, BLOCKED)).map((row) => row[2]);
    assert.ok(Number((await medians())[1]) > 80, `${await medians()}`);
    assert.equal(await sheet.getByText("lower bound").count(), 0);

    await fill(sheet, { "End time (s)": "40" });
    await button(sheet, "Run sweep").click();
    await summary(sheet, "each 40 s long");
    assert.deepEqual((await medians()).map((median) => median.startsWith("≥")), [false, true]);
    for (const text of ["≥ marks a lower bound", "20 of 40 runs ended", "last action", "mon_lease=60s: median ≥"]) {
      await sheet.getByText(text).waitFor();
    }
    await bars(sheet, /^mon_lease=60s, blocked for .*a lower bound/).first().waitFor();
    page.assertNoComplaints();
  }));

test("a sweep reports an overridden setting, and that it measures one run of a comparison", () =>
  withPage({}, async (page) => {
    await page.open(urlOf(`${CRASH}at 0s latency 9ms\ncompare monitors 3`));
    const sheet = await openExperiment(page, "Sweep");
    await sheet.getByRole("combobox", { name: "Setting to vary" }).selectOption("latency");
    await fill(sheet, { "Runs per variant": "2" });
    await button(sheet, "Run sweep").click();
    await sheet.getByText("overrides latency").waitFor();
    await sheet.getByText("Only the first run of the comparison is measured").waitFor();
    page.assertNoComplaints();
  }));

test("every setting has valid example values, and implied settings are mentioned", SLOW_VARIANT, () =>
  withPage({}, async (page) => {
    await page.open(urlOf(CRASH));
    const sheet = await openExperiment(page, "Sweep");
    await fill(sheet, { "Runs per variant": "1", "End time (s)": "15" });
    const setting = sheet.getByRole("combobox", { name: "Setting to vary" });
    const notes = { strategy: "All variants use edition modern", loss: "All variants use messenger sessions" };
    for (const name of (await setting.getByRole("option").allTextContents()).slice(1)) {
      await setting.selectOption(name);
      await sheet.getByRole("textbox", { name: "Values", exact: true }).press("Enter");
      await sheet.getByRole("rowheader", { name: `${name}=` }).or(sheet.getByRole("alert")).first().waitFor();
      assert.deepEqual(await sheet.getByRole("alert").allTextContents(), [], name);
      assert.equal(await sheet.getByText(notes[name] ?? "All variants use").count(), Number(name in notes), name);
    }
    page.assertNoComplaints();
  }));

for (const monitors of sample([3, 5], 2)) {
  test(`each preset goal is found on ${monitors} monitors, and opens paused where it holds`, () =>
    withPage({}, async (page) => {
      await page.open(urlOf(`monitors ${monitors}`));
      for (const goal of ["Two leaders in one epoch", "Elections that keep repeating", "A quorum that leaves out"]) {
        const sheet = await openExperiment(page, "Find");
        await search(sheet, goal);
        const reached = await sheet.getByRole("listitem").filter({ hasText: `Goal reached: ${goal}` }).textContent();
        await button(sheet, "Open this run").click();
        await page.frames(3);
        assert.equal(Math.round(await page.now()), Math.round(parseFloat(reached) * 1000));
        if (goal.startsWith("Two")) {
          assert.equal(await page.region.getByRole("button", { name: /^mon\.\w, .*leader/ }).count(), 2);
        }
        await (await page.tool("Undo")).click();
      }
      page.assertNoComplaints();
    }));
}

test("a search for another condition reports ignored actions, and what it did not find", () =>
  withPage({}, async (page) => {
    await page.open(urlOf(CRASH));
    const sheet = await openExperiment(page, "Find");
    await sheet.getByRole("radio", { name: "Another condition" }).check();
    await sheet.getByText("Faults and limits").click();
    await fill(sheet, { Condition: "unwritable <= 60s" });
    await search(sheet, "must be violated");
    await sheet.getByText("Goal reached: unwritable <= 60s is violated").waitFor();
    await sheet.getByText("ignored the scenario's later actions (1)").waitFor();

    await fill(sheet, { Condition: "unwritable <= 600s", Runs: "20" });
    await sheet.getByRole("checkbox", { name: "Kill" }).uncheck();
    await button(sheet, "Search").click();
    await summary(sheet, "without a match");
    await sheet.getByText(/Runs searched: 20,.*\(restart, .*does not prove/).waitFor();
    page.assertNoComplaints();
  }));

test("the sheet works by keyboard, and returns the focus", SMOKE, () =>
  withPage({}, async (page) => {
    await page.open(urlOf(CRASH));
    const { keyboard } = page.page;
    const press = async (...keys) => {
      for (const key of keys) await keyboard.press(key);
    };
    const sheet = page.region.getByRole("region", { name: "Experiments" });
    await page.button("Experiments").focus();
    await press("Enter", "ArrowRight", "ArrowRight");
    await expectFocus(page, sheet.getByRole("tab", { name: "Sweep" }));
    await press("Tab", "Tab", "Tab");
    await keyboard.type("60");
    await press("Enter");
    await summary(sheet, "Total runs: 60,");
    await press("Tab", "Tab", "Tab", "Tab");
    await expectFocus(page, bars(sheet).first());
    await press("ArrowRight");
    await expectFocus(page, bars(sheet).nth(1));
    await press("Enter");
    assert.match((await scenarioOf(page)).title, /^Crash \(run \d+\)$/);
    await press("Tab");
    await expectFocus(page, bars(sheet, /elections: /).first());
    await press("Escape");
    await expectFocus(page, page.button("Experiments"));

    await press("Enter");
    await expectFocus(page, sheet.getByRole("tab", { name: "Sweep" }));
    await press("ArrowRight", "Tab", "Tab", "ArrowDown", "ArrowDown", "Tab", "Tab", "Enter");
    await sheet.getByText("Goal reached: A quorum that leaves out").waitFor();
    await press("Tab", "Enter");
    assert.equal((await scenarioOf(page)).title, "Search result: left_out");
    page.assertNoComplaints();
  }));

for (const thread of ["a worker", "the main thread"]) {
  test(`jobs on ${thread} survive closing the sheet, and keep partial results when canceled`, () =>
    withPage({}, async (page) => {
      if (thread === "the main thread") await page.page.addInitScript(() => delete window.Worker);
      await page.open(urlOf(CRASH));
      const sheet = await openExperiment(page, "Sweep");
      await sheet.getByRole("combobox", { name: "Setting to vary" }).selectOption("monitors");
      await fill(sheet, { "Runs per variant": "3,000,000" });
      await button(sheet, "Run sweep").click();
      await bars(sheet, /^monitors=7, elections/).first().waitFor();
      await button(sheet, "Close").click();

      await openExperiment(page, "Find");
      await sheet.getByRole("radio", { name: "Another condition" }).check();
      await sheet.getByText("Faults and limits").click();
      await fill(sheet, { Condition: "unwritable <= 600s", Runs: "5000000" });
      await search(sheet, "must be violated");
      await sheet.getByRole("progressbar", { name: /of 5,000,000$/ }).waitFor();
      await button(sheet, "Cancel").press("Enter");
      await summary(sheet, /^Canceled after [\d,]+ of 5,000,000 runs/);
      await expectFocus(page, button(sheet, "Search"));

      await sheet.getByRole("tab", { name: "Sweep" }).click();
      await button(sheet, "Cancel").click();
      await summary(sheet, /^Canceled after [\d,]+ of 9,000,000 runs\. The results are partial/);
      const names = await bars(sheet).evaluateAll((all) => all.map((bar) => bar.ariaLabel));
      const runs = names.map((name) => Number(/of ([\d,]+) runs/.exec(name)[1].replaceAll(",", "")));
      assert.ok(Math.max(...runs) - Math.min(...runs) <= 1, `the variants fill evenly: ${runs}`);
      await sweepLease(sheet);
      page.assertNoComplaints();
    }));
}

test("invalid input is explained next to the form", () =>
  withPage({}, async (page) => {
    await page.open(urlOf("monitors 5\nat 12s kill e"));
    const sheet = await openExperiment(page, "Sweep");
    const expectError = async (start, values, text) => {
      await fill(sheet, values);
      await button(sheet, start).click();
      await sheet.getByRole("alert").filter({ hasText: text }).waitFor();
    };
    await sheet.getByRole("combobox", { name: "Setting to vary" }).selectOption("monitors");
    assert.equal(await sheet.getByRole("textbox", { name: "Values" }).inputValue(), "5,7,9");
    await expectError("Run sweep", { Values: "3,5" }, "names mon.e, which does not exist");
    await expectError("Run sweep", { Values: "<b>5" }, "invalid value <b>5");
    await expectError("Run sweep", { Values: "5", "Runs per variant": "many" }, "Runs per variant: enter a whole");
    await expectError("Run sweep", { "Runs per variant": "99999999999" }, "the number is too large");
    await expectError("Run sweep", { "Runs per variant": "0" }, "must be between 1 and");
    await expectError("Run sweep", { "Runs per variant": "1", "End time (s)": "-1" }, "enter a number of seconds");

    await sheet.getByRole("tab", { name: "Find" }).click();
    await sheet.getByRole("radio", { name: "Another condition" }).check();
    await expectError("Search", { Condition: "two_leader" }, "invalid goal");
    page.assertNoComplaints();
  }));

/** Runs in the worker. Returns a counter of the jobs that arrive from now on. */
function countJobs() {
  const jobs = { count: 0 };
  addEventListener("message", ({ data }) => {
    if (data.request) jobs.count += 1;
  });
  return jobs;
}

test("a job can be canceled while the worker loads, and a failed load can be retried", () =>
  withPage({}, async (page) => {
    await page.open(SANDBOX);
    let hold;
    const download = new Promise((resolve) => (hold = resolve));
    await page.page.context().route(WORKER_WASM, (route) => hold(route), { times: 1 });
    const sheet = await openExperiment(page, "Find");
    await button(sheet, "Search").click();
    await sheet.getByRole("progressbar", { name: "Starting…" }).waitFor();
    await button(sheet, "Cancel").click();
    await summary(sheet, "Canceled before the first result");

    const heldDownload = await download;
    const worker = page.page.workers().find((it) => it.url().includes("files-worker"));
    const jobs = await worker.evaluateHandle(countJobs);
    await button(sheet, "Search").click();
    await sheet.getByRole("progressbar", { name: "Starting…" }).waitFor();
    // The page shows progress before it sends the job. A job that arrives after the failure starts a new download.
    await page.until(() => jobs.evaluate(({ count }) => count === 1), "the worker has received the second job");
    await heldDownload.abort();
    await sheet.getByRole("alert").filter({ hasText: "failed to load" }).waitFor();
    await button(sheet, "Search").click();
    await summary(sheet, "Found in run");
  }));

test("experiments work on an imported cluster", () =>
  withPage({}, async (page) => {
    await page.open(SANDBOX);
    await simulateCluster(page, monStat("0,1,2,3,4 a,b,c,d,e"));
    const sheet = await openExperiment(page, "Sweep");
    await sheet.getByRole("radio", { name: "What happens without a fault?" }).check();
    await sweepLease(sheet);
    await sheet.getByText("This scenario injects no faults").waitFor();
    await sheet.getByRole("tab", { name: "Find" }).click();
    await search(sheet, "A quorum that leaves out");
    await button(sheet, "Open this run").click();
    const { title, imported } = await scenarioOf(page);
    assert.deepEqual([title, imported], ["Search result: left_out", { command: "ceph mon stat" }]);
    page.assertNoComplaints();
  }));

test("stories and lessons have no experiment controls", () =>
  withPage({}, async (page) => {
    for (const url of ["?autoplay=0", LESSON]) {
      await page.open(url);
      if (url === LESSON) await page.button("Explore from here").click();
      await page.button("More tools").click();
      await page.button("Heal all").waitFor();
      assert.equal(await page.region.getByRole("button", { name: "Experiments" }).count(), 0);
    }
  }));

test("only one sheet is open, and the tools fit their row in both languages", () =>
  withPage({}, async (page) => {
    await page.open(SANDBOX);
    const sheet = await openExperiment(page, "Sweep");
    await page.region.getByRole("button", { name: /^Settings of this run: / }).click();
    await sheet.waitFor({ state: "detached" });
    await openExperiment(page, "Find");
    assert.equal(await page.region.getByRole("region", { name: "Settings of this run" }).count(), 0);

    for (const lang of ["en", "zh"]) {
      await page.open(`?lang=${lang}&autoplay=0#mode=sandbox`);
      for (const width of [960, 1024, 1101, 1366, 1400, 1600]) {
        await page.page.setViewportSize({ width, height: 768 });
        await page.settle();
        const overflow = await page.page.locator(".tools .row").evaluate((row) =>
          Math.max(...[row, ...row.querySelectorAll("button")].map((it) => it.scrollWidth - it.clientWidth)));
        assert.equal(overflow, 0, `${lang}, ${width} px`);
      }
    }
  }));

test("in Chinese on a phone, opening a result closes the sheet", () =>
  withPage({ viewport: { width: 360, height: 740 }, hasTouch: true }, async ({ page, ...rest }) => {
    await page.goto(`${rest.origin}/docs/monscope/?lang=zh&${urlOf(CRASH).slice(1)}`);
    const sheet = page.getByRole("region", { name: "实验" });
    const open = async (name) => {
      await button(page, "更多").tap();
      await page.getByRole("menuitem", { name: "实验" }).tap();
      await sheet.getByRole("tab", { name }).tap();
    };
    await open("扫描");
    await fill(sheet, { 每个变体的运行次数: "20" });
    await button(sheet, "开始扫描").tap();
    await summary(sheet, "扫描完成：共运行 20 次");
    assert.equal(await sheet.getByRole("tabpanel").evaluate((it) => it.scrollWidth - it.clientWidth), 0);
    await bars(sheet, /^全部运行，受阻/).first().tap();
    await sheet.waitFor({ state: "detached" });

    await open("查找");
    await button(sheet, "开始搜索").tap();
    await sheet.getByText("达到目标：同一个 epoch 出现两个 leader").waitFor();
    await button(sheet, "打开这次运行").tap();
    await sheet.waitFor({ state: "detached" });
    assert.deepEqual(rest.complaints, []);
  }));
