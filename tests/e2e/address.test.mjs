// What people write into the page's address by hand.
import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateSync } from "node:zlib";
import { LESSON } from "./disk.mjs";
import { harness } from "./harness.mjs";
import { scenarioOf } from "./states/experiments.mjs";
import { practiceOf } from "./states/practice.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const FAILOVER = `s=${encodeURIComponent("title Our run\nmonitors oak pine yew\nat 10s kill oak")}`;

/** Loads a URL anew, even if only its fragment differs from the current one. */
async function load(page, search) {
  await page.page.goto("about:blank");
  await page.open(search);
}

/** Returns the query and the fragment of the link that Share offers. */
async function sharedLink(page) {
  await page.share("Link");
  const { search, hash } = new URL(await page.region.getByRole("dialog").getByRole("textbox").first().inputValue());
  return search + hash;
}

test("a monitor may be named, and one that isn't there is said", () =>
  withPage({}, async (page) => {
    const panel = page.region.getByRole("tabpanel");
    const shown = [];
    for (const mon of ["1", "b", "mon.b"]) {
      await page.open(`?scenario=leader-dies&t=9000&autoplay=0&panel=inspect&mon=${mon}`);
      await panel.filter({ hasText: "mon.b" }).waitFor();
      shown.push(await panel.innerText());
    }
    assert.equal(new Set(shown).size, 1);
    await page.open("?scenario=leader-dies&autoplay=0&mon=z");
    await page.region.getByRole("alert").filter({ hasText: "`z` is not a monitor in this cluster" }).waitFor();
    page.assertNoComplaints();
  }));

test("a whole scenario stands before or behind the hash sign, as text or JSON, plain or compressed", SMOKE, () =>
  withPage({}, async (page) => {
    const text = "title Rack #4 # the old one\nmonitors 3";
    const json = JSON.stringify({ monscope: 1, title: "Rack #4", monitors: 3 });
    for (const scenario of [text, json]) {
      for (const s of [encodeURIComponent(scenario), deflateSync(scenario).toString("base64url")]) {
        for (const sign of ["?", "#"]) {
          // Only a change behind the hash sign would load nothing.
          await page.page.goto("about:blank");
          await page.open(`${sign}autoplay=0&s=${s}`);
          const title = await page.page.evaluate(() => document.querySelector("mon-scope").cluster?.scenario().title);
          assert.equal(title, "Rack #4", `${sign}s=${s}`);
        }
      }
    }
    page.assertNoComplaints();
  }));

test("a link opens although it was copied with the punctuation after it", () =>
  withPage({}, async (page) => {
    await page.page.route("**/b.txt", (route) => route.fulfill({ body: "title File b\nmonitors 3" }));
    for (const [search, title] of [
      [`#s=${deflateSync("title Ours\nmonitors 3").toString("base64url")}).`, "Ours"],
      ["?scenario=leader-dies>", "The leader dies"],
      ["#src=b.txt）。", "File b"],
      ["?src=b.txt”,", "File b"],
    ]) {
      await load(page, search);
      assert.equal((await scenarioOf(page)).title, title, search);
      assert.equal(await page.region.getByRole("alert").count(), 0, search);
    }
    await page.page.goto(`${page.origin}/docs/monscope/?mode=sandbox&lang=zh).`);
    await page.page.getByRole("button", { name: "分享" }).waitFor();
    page.assertNoComplaints();
  }));

test("the fragment overrides the query's `src`", SMOKE, () =>
  withPage({}, async (page) => {
    await page.page.route("**/b.txt", (route) => route.fulfill({ body: "title File b\nmonitors 3" }));
    for (const [fragment, title] of [["src=b.txt", "File b"], ["scenario=leader-dies", "The leader dies"]]) {
      await page.page.goto("about:blank");
      await page.open(`?src=missing.txt#${fragment}`);
      assert.equal((await scenarioOf(page)).title, title);
    }
    page.assertNoComplaints();
  }));

test("a lesson keeps the URL's seed in another language, also after a visit to the Learn list", () =>
  withPage({ reducedMotion: "reduce" }, async (page) => {
    await page.page.route("**/own.txt", (route) => route.fulfill({ body: LESSON }));
    const switchTo = async (name) => {
      await Promise.all([page.page.waitForEvent("load"), page.page.getByRole("button", { name }).click()]);
      await page.ready();
      assert.equal(await page.page.evaluate(() => document.querySelector("mon-scope").cluster.scenario().seed), 5);
    };
    await page.open("?src=own.txt&seed=5");
    await switchTo("中文");
    await switchTo("English");
    await page.gallery();
    await page.page.keyboard.press("Escape");
    await page.steps.waitFor();
    await switchTo("中文");
    page.assertNoComplaints();
  }));

test("a lesson keeps the URL's seed after the Learn list was reached with Forward", () =>
  withPage({ reducedMotion: "reduce" }, async (page) => {
    await page.page.route("**/own.txt", (route) => route.fulfill({ body: LESSON }));
    await page.open("?src=own.txt&seed=5");
    await page.gallery();
    await page.page.goBack();
    await page.steps.waitFor();
    await page.page.goForward();
    await page.steps.waitFor({ state: "hidden" });
    await page.page.keyboard.press("Escape");
    await page.steps.waitFor();
    await page.page.reload();
    await page.ready();
    assert.equal((await scenarioOf(page)).seed, 5, page.page.url());
    page.assertNoComplaints();
  }));

test("the fragment overrides the query, and an edited fragment opens its run until Back", () =>
  withPage({}, async (page) => {
    const query = "?scenario=peon-dies&t=9s&theme=dark&lang=zh";
    await page.open(`${query}#scenario=no-majority&t=0.5m&autoplay=0&theme=light&lang=en-US`);
    const expectRun = (monitorCount, time) =>
      page.page.waitForFunction(([count, at_ms]) => {
        const snapshot = document.querySelector("mon-scope")?.cluster?.snapshot();
        return snapshot?.monitors.length === count && snapshot.at_ms === at_ms;
      }, [monitorCount, time]);
    await expectRun(5, 30_000);
    for (const name of ["c", "d", "e"]) await page.expectMonitor(name, "down");
    assert.equal(await page.region.getAttribute("data-theme"), "light");

    await load(page, "?src=/fixtures/three.txt&t=1m&autoplay=0");
    await page.page.evaluate(() => void (location.hash = "t=20s&s=monitors%204"));
    await expectRun(4, 20_000);
    await page.page.goBack();
    await expectRun(3, 60_000);
    page.assertNoComplaints();
  }));

test("`practice` is a flag, and `mon` selects the monitor that the student plays", () =>
  withPage({}, async (page) => {
    const { practice, question } = practiceOf(page);
    for (const search of ["?practice&seed=12", "#practice=true&seed=12"]) {
      await load(page, search);
      await question.waitFor();
      assert.equal((await scenarioOf(page)).seed, 12, search);
    }

    await load(page, `?practice=1&mon=yew&t=10s#${FAILOVER}`);
    await practice.getByText(/You are mon\.yew/).waitFor();
    await load(page, `?practice=0&t=30s&autoplay=0#${FAILOVER}`);
    await page.expectVerdict("mon.pine leads");
    assert.equal(await practice.count(), 0);
    page.assertNoComplaints();
  }));

test("the sandbox takes `seed` and `t`, and Troubleshoot opens the example that `example` names", () =>
  withPage({}, async (page) => {
    await page.open("?mode=sandbox&seed=9&t=20s&autoplay=0");
    assert.deepEqual([(await scenarioOf(page)).seed, await page.now()], [9, 20_000]);

    const report = page.region.getByRole("region", { name: "Diagnosis" });
    for (const [example, name] of [["no-quorum", /^No quorum/], ["monitor-out", /^Quorum: 2 of 3/]]) {
      await load(page, `?mode=troubleshoot#example=${example}`);
      await report.getByRole("heading", { name, level: 2 }).waitFor();
    }
    page.assertNoComplaints();
  }));

test("a link from Share keeps `seed`, `mon`, `event` and `speed`, but not the host's parameters", () =>
  withPage({}, async (page) => {
    const options = ["seed=5", "t=19400", "mon=2", "event=300", "speed=0.25"];
    await page.open(`?id=4&scenario=leader-dies&autoplay=0&${options.join("&")}&token=s3cret%2F%3D`);
    const link = await sharedLink(page);
    assert.doesNotMatch(link, /id=4|s3cret/);
    await page.page.keyboard.press("Escape");
    await page.gallery();
    assert.match(page.page.url(), /\?id=4&.*token=s3cret%2F%3D/);
    const stored = await page.page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state]));
    assert.doesNotMatch(stored, /s3cret/);

    const pairs = link.slice(1).split("&");
    assert.deepEqual(options.filter((option) => !pairs.includes(option)), [], link);
    page.assertNoComplaints();
  }));
