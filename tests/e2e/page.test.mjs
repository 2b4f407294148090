// The page is up, keeps its promises to its host, and says so when it can't start.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";

const withPage = harness();

test("the page loads without a complaint and without asking any other host", () =>
  withPage({}, async (page) => {
    await page.open();
    assert.equal(await page.region.count(), 1);
    assert.equal(await page.page.title(), "The leader dies · monscope");
    page.assertNoComplaints();
  }));

for (const colorScheme of ["light", "dark"]) {
  test(`nothing scrolls sideways on a telephone (${colorScheme})`, () =>
    withPage({ viewport: { width: 360, height: 740 }, colorScheme }, async (page) => {
      await page.open();
      assert.equal(await page.overhang(), 0);
    }));
}

test("two elements share one wasm, and no style leaks either way", () =>
  withPage({}, async (page) => {
    const loads = [];
    page.page.on("request", (request) => {
      if (request.url().endsWith(".wasm")) loads.push(request.url());
    });
    await page.openFixture("two.html");
    await page.region.nth(1).waitFor();
    assert.equal(await page.region.count(), 2);
    const firstParts = loads.filter((url) => url.endsWith("/monscope-page_bg.wasm"));
    assert.equal(firstParts.length, 1);
    assert.equal(new Set(loads).size, loads.length, "nothing is fetched twice");

    const border = (locator) => locator.evaluate((element) => getComputedStyle(element).borderTopWidth);
    assert.equal(await border(page.region.first()), "0px", "the host page's rule for sections stays outside");
    assert.equal(await border(page.page.locator("#other")), "7px");
    const sheets = await page.page.evaluate(() => document.adoptedStyleSheets.length + document.styleSheets.length);
    assert.equal(sheets, 1, "the element adds no style to the document");
    page.assertNoComplaints();
  }));

test("an element that is moved keeps its page, one that is removed lets it go", () =>
  withPage({}, async (page) => {
    await page.openFixture("two.html");
    await page.region.nth(1).waitFor();
    const kept = await page.page.evaluate(async () => {
      const left = document.getElementById("left");
      const before = left.shadowRoot.querySelector(".root");
      document.body.append(left);
      await Promise.resolve();
      return before !== null && left.shadowRoot.querySelector(".root") === before;
    });
    assert.ok(kept, "moving is not starting anew");

    const left = await page.page.evaluateHandle(() => {
      const element = document.getElementById("left");
      element.remove();
      return element;
    });
    assert.equal(await left.evaluate((element) => element.shadowRoot.childElementCount), 0);
    await left.evaluate((element) => document.body.append(element));
    await page.region.nth(1).waitFor();
    page.assertNoComplaints();
  }));

test("when the wasm can't be had, the element says so and dispatches monscope-error", () =>
  withPage({}, async (page) => {
    await page.page.route("**/*.wasm", (route) => route.fulfill({ status: 404, body: "gone" }));
    await page.page.addInitScript(() => {
      document.addEventListener("monscope-error", (event) => {
        window.failure = event.detail;
      });
    });
    await page.page.goto(`${page.origin}/docs/monscope/`);
    const alert = page.page.getByRole("alert");
    await alert.waitFor();
    assert.match(await alert.textContent(), /^monscope could not start: ./);
    assert.equal((await page.page.evaluate(() => window.failure)).message, await alert.textContent());
    assert.equal(await page.page.getByText("Watch a cluster of Ceph monitors").count(), 0, "nothing shows through it");
    const failure = page.page.locator("mon-scope .failure");
    assert.equal(await failure.evaluate((element) => getComputedStyle(element).padding), "16px", "it has its style");
  }));

for (const [who, lacksWorkers] of [
  ["a thread of its own", false],
  ["the page's own, where there is no other", true],
]) {
  test(`what moves is painted by ${who}`, () =>
    withPage({ clock: "manual" }, async (page) => {
      if (lacksWorkers) await page.page.addInitScript(() => delete window.Worker);
      const threads = lacksWorkers ? undefined : page.page.waitForEvent("worker");
      await page.open("?scenario=leader-dies&t=150&autoplay=0");
      await threads;
      // The clock was paused so that the page could not give up on a worker that starts slowly.
      await page.resumeClock();
      const canvas = page.region.locator(".board canvas");
      await page.until(async () => (await page.painted(canvas)) !== 0, "something is on the canvas");
      assert.equal(await canvas.count(), 1);
      const theirs = () =>
        page.region.locator("canvas").evaluateAll(
          (canvases) =>
            canvases.filter((canvas) => {
              try {
                return !canvas.getContext("2d");
              } catch {
                return true;
              }
            }).length,
        );
      assert.equal(await theirs(), lacksWorkers ? 0 : 3, "canvases that belong to the worker");
      assert.equal(page.page.workers().length, lacksWorkers ? 0 : 1);
      page.assertNoComplaints();
    }));
}

test("a picture that nobody could tell from the one before is not painted", () =>
  withPage({ clock: "manual" }, async (page) => {
    await page.page.addInitScript(() => {
      delete window.Worker;
      window.pictures = 0;
      const { clearRect } = CanvasRenderingContext2D.prototype;
      CanvasRenderingContext2D.prototype.clearRect = function (...where) {
        if (this.canvas.closest(".board")) window.pictures += 1;
        clearRect.apply(this, where);
      };
    });
    // Nothing is on its way; leases run out.
    await page.open("?scenario=leader-dies&seed=21&t=9000&autoplay=0");
    await page.frames();
    const picturesAt = async (time) => {
      await page.page.evaluate((at) => {
        window.pictures = 0;
        document.querySelector("mon-scope").cluster.seek(at);
      }, time);
      await page.frames(5);
      return page.page.evaluate(() => window.pictures);
    };
    assert.equal(await picturesAt(9_001), 0);
    assert.ok((await picturesAt(9_500)) > 0);
  }));
