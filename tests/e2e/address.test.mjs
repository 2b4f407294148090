// What people write into the page's address by hand.
import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateSync } from "node:zlib";
import { LESSON } from "./disk.mjs";
import { harness } from "./harness.mjs";
import { scenarioOf } from "./states/experiments.mjs";

const withPage = harness();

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

test("a whole scenario stands before or behind the hash sign, as text or JSON, plain or compressed", () =>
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

test("the fragment overrides the query's `src`", () =>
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
