// The page does the same in Chromium, Firefox and WebKit, down to the same events.
import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { serve } from "../server.mjs";
import { freezeDate, until } from "../wait.mjs";
import { ENGINES } from "./engines.mjs";

/** The leader was killed at 12 s; somebody else leads since 24 s. */
const LATER = "?scenario=leader-dies&seed=21&t=25000&autoplay=0";
const SCENARIOS = ["leader-dies", "one-way-link", "broken-link-connectivity", "two-sites", "sync"];

/** The box of the control with this name, or null if it is missing or still moving. Runs in the page. */
async function stableBox(name, selector) {
  const wanted = selector ?? "button, [role=button], [role=tab], [role=menuitem], [role=slider]";
  const measure = () => {
    const all = document.querySelector("mon-scope").shadowRoot.querySelectorAll(wanted);
    const found = [...all].find((one) => (one.getAttribute("aria-label") ?? one.textContent).trim().startsWith(name));
    const { left, top, width, height } = found?.getBoundingClientRect() ?? {};
    return { left, top, width, height, x: left + width / 2, y: top + height / 2 };
  };
  const box = measure();
  for (let frame = 0; frame < 2; frame += 1) await new Promise(requestAnimationFrame);
  return box.width > 0 && JSON.stringify(box) === JSON.stringify(measure()) ? box : null;
}

/** What the page says of itself. Runs in the page. */
function look() {
  const root = document.querySelector("mon-scope").shadowRoot;
  const style = (selector) => getComputedStyle(root.querySelector(selector));
  return {
    at: document.querySelector("mon-scope").cluster.snapshot().at_ms,
    headline: root.querySelector("h1").textContent,
    monitors: [...root.querySelectorAll("[data-mon] [role=button]")].map((one) => one.getAttribute("aria-label")),
    ground: style(".monscope").backgroundColor,
    discs: [...root.querySelectorAll(".mon [fill$='-soft)']")].map((disc) => getComputedStyle(disc).fill),
  };
}

/** The text of an element, without the definition of a term that the pointer happens to rest on. Runs in the page. */
function textOf(selector) {
  const copy = document.querySelector("mon-scope").shadowRoot.querySelector(selector).cloneNode(true);
  for (const tooltip of copy.querySelectorAll("[role=tooltip]")) tooltip.remove();
  return copy.textContent;
}

/** Whether the cluster has replaced its preview. Runs in the page. */
function isReady() {
  const { cluster, shadowRoot } = document.querySelector("mon-scope") ?? {};
  return Boolean(cluster && shadowRoot.querySelector(".mon [fill$='-soft)']") && !shadowRoot.querySelector(".until"));
}

const known = {};
let server;
before(async () => {
  server = await serve();
});
after(() => server.close());

for (const [name, { program, start }] of Object.entries(ENGINES)) {
  describe(name, { skip: !program && "it isn't here" }, () => {
    let page;
    before(async () => {
      page = await start();
    });
    after(() => page?.close());

    const open = async (search = "") => {
      // A link that differs behind its # only would not be a new page.
      await page.open("about:blank");
      await page.open(search.startsWith("http") ? search : `${server.origin}/docs/monscope/${search}`);
      await until(() => page.ask(isReady), "the page is ready");
      await page.ask(freezeDate);
    };
    const find = (what, selector) => until(() => page.ask(stableBox, what, selector), `${what || selector} is shown`);
    const press = async (what, selector) => {
      const { x, y } = await find(what, selector);
      await page.click(x, y);
    };
    /** The same as in the browser before. */
    const same = (what, value) => assert.deepEqual(value, (known[what] ??= value), what);

    test("it starts, and time passes", async () => {
      await open("?mode=sandbox");
      const { at, headline } = await page.ask(look);
      assert.notEqual(headline, "");
      await until(async () => (await page.ask(look)).at > at, "time passes");
    });

    if (name === "WebKit") {
      test("no other thread paints, which would end the page", async () => {
        await open(LATER);
        const fetched = await page.ask(() => performance.getEntriesByType("resource").map((one) => one.name));
        assert.ok(fetched.some((one) => one.endsWith("/painter.js")));
        assert.ok(!fetched.some((one) => one.endsWith("/painter-worker.js")));
      });
    }

    test("it has its colours, light and dark", async () => {
      await open(LATER);
      const light = await page.ask(look);
      assert.equal(light.ground, "rgb(251, 250, 247)");
      same("light", light);
      await press("Theme: system");
      await press("Theme: light");
      await until(async () => (await page.ask(look)).ground === "rgb(16, 20, 27)", "it is dark");
      same("dark", await page.ask(look));
    });

    test("it has them without what style sheets learnt since early 2023, too", async () => {
      await open(`${server.origin}/fixtures/older.html`);
      const { ground, discs } = await page.ask(look);
      assert.deepEqual({ ground, discs }, { ground: known.dark.ground, discs: known.dark.discs });
    });

    test("a click kills a monitor", async () => {
      await open(LATER);
      await press("mon.c,");
      await press("Kill", "[role=menuitem]");
      await find("mon.c, rank 2, down");
    });

    test("a preview shows its step, and the page goes on from its Continue", async () => {
      await page.open(`${server.origin}/fixtures/spared.html`);
      await page.ask(() => {
        document.body.innerHTML = '<mon-scope scenario="leader-dies" notes="wait" t="22.5s" load="click"></mon-scope>';
      });
      await find("Continue");
      const shownTexts = () => {
        const texts = [...document.querySelector("mon-scope").shadowRoot.querySelectorAll(".until svg text")];
        // A message that is not in flight is far to the left.
        const isShown = (text) => !text.closest("[display=none]") && text.getBoundingClientRect().x > 0;
        return texts.filter(isShown).map((text) => text.textContent);
      };
      await until(async () => (await page.ask(shownTexts)).includes("4 of 5 votes"), "the votes are shown");
      assert.ok(!(await page.ask(shownTexts)).includes("3 of 5 votes"));
      same("preview", await page.ask(shownTexts));

      await press("Continue");
      await until(() => page.ask(isReady), "the page is ready");
      await until(async () => (await page.ask(look)).at === 24_380, "the next note is reached");
      await find("Continue");
    });

    test("links in the text control a figure", async () => {
      await page.open(`${server.origin}/fixtures/snippet-figure.html`);
      const lookAtFigure = () => {
        const { cluster, shadowRoot } = document.querySelector("mon-figure");
        const label = (element) => element.getAttribute("aria-label");
        return {
          at: cluster?.snapshot().at_ms,
          position: shadowRoot?.querySelector("input")?.getAttribute("aria-valuetext"),
          monitors: [...(shadowRoot?.querySelectorAll("[data-mon] [role=img]") ?? [])].map(label),
          badge: getComputedStyle(document.querySelector("a[data-mon]"), "::before").borderTopColor,
        };
      };
      await until(async () => (await page.ask(lookAtFigure)).monitors.length === 5, "the figure is drawn");
      const { x, y } = await page.ask(() => {
        // The documented snippet has no link that stops during the election.
        const link = document.querySelector("[data-do]");
        link.insertAdjacentHTML("afterend", ' <a href="#failover" data-play="vote">the votes</a>');
        return link.nextElementSibling.getBoundingClientRect().toJSON();
      });
      await page.click(x + 20, y + 8);
      await until(async () => /^Vote, /.test((await page.ask(lookAtFigure)).position), "the votes are in");
      const figure = await page.ask(lookAtFigure);
      assert.match(figure.monitors[0], /down/);
      assert.equal(figure.badge, "rgb(134, 28, 136)");
      same("figure", figure);
    });

    test("the stretch cluster and the replacement of a monitor play to their outcomes", async () => {
      await page.open(`${server.origin}/examples/operations.html`);
      for (const [action, expected] of [
        ["cut a", "mon.a leads. Map updates were blocked for 28.1 s."],
        ["remove b", "mon.a leads. Map updates were blocked for 2.0 s."],
      ]) {
        const selector = `a[data-do^="${action}"]`;
        await page.ask((link) => document.querySelector(link).click(), selector);
        const readOutcome = (link) => {
          const step = document.querySelector(`${link}[aria-current]:not([data-active])`);
          if (!step) return null;
          const { cluster, shadowRoot } = [...document.querySelectorAll("mon-figure")].find(
            ({ id }) => step.getAttribute("href") === `#${id}`,
          );
          return { at: cluster.snapshot().at_ms, caption: shadowRoot.querySelector("[role=note]").textContent };
        };
        const outcome = await until(() => page.ask(readOutcome, selector), `${action} has played`);
        assert.equal(outcome.caption, expected);
        same(action, outcome);
      }
    });

    test("a click on the axis travels there", async () => {
      await open(LATER);
      await press("Vote");
      await until(async () => (await page.ask(look)).at !== 25_000, "it is another time");
      same("travelled", await page.ask(look));
    });

    test("the log shows its end, by itself and by the wheel", async () => {
      await open(LATER);
      await press("Log");
      await find("", ".loglist li");
      /** The last line that can be read. */
      const last = () =>
        page.ask(async () => {
          for (let frame = 0; frame < 10; frame += 1) await new Promise(requestAnimationFrame);
          const list = document.querySelector("mon-scope").shadowRoot.querySelector(".loglist");
          const { bottom } = list.getBoundingClientRect();
          const rows = [...list.querySelectorAll("li")];
          // WebKit scrolls by whole pixels, but the list can end between two.
          return rows.filter((row) => row.getBoundingClientRect().bottom < bottom + 1).at(-1)?.textContent;
        });
      const end = await last();
      assert.match(end, /^24\.544/);
      same("the log's end", end);
      const { x, y } = await find("", ".loglist");
      await page.wheel(x, y, -900);
      await until(async () => (await last()) !== end, "the log scrolls up");
      for (let turn = 0; turn < 12; turn += 1) await page.wheel(x, y, 400);
      await until(async () => (await last()) === end, "the log scrolls back to its end");
    });

    test("a link to this moment opens it", async () => {
      await open(LATER);
      await press("mon.d,");
      await press("Kill", "[role=menuitem]");
      await find("mon.d, rank 3, down");
      const before = await page.ask(look);
      await press("Share");
      await press("Link", "[role=menuitem]");
      await find("", "dialog input");
      const readLink = () =>
        document.querySelector("mon-scope").shadowRoot.querySelector("dialog").querySelector("input").value;
      const link = await until(() => page.ask(readLink), "the link is shown");
      await open(link);
      assert.deepEqual(await page.ask(look), before);
    });

    test("a lesson asks its question, and judges the answer", async () => {
      await open("?src=course/03-the-leader-dies/lesson.en.txt&t=12000&speed=100");
      await press("in 0 to 2 s");
      await find("Replay");
      const text = await page.ask(textOf, ".story");
      assert.match(text, /You chose: in 0 to 2 s\. Correct answer: in 7 to 10 s\./);
      same("the verdict on an answer", text);
    });

    test("the worker diagnoses logs, and a simulation leads back to the report", async () => {
      await open("#mode=troubleshoot&example=elections");
      await find("Copy as Markdown");
      const report = await page.ask(textOf, "[part=diagnosis]");
      assert.match(report, /mon\.a and mon\.b are running but cannot reach each other/);
      same("the report", report);
      await open("#mode=troubleshoot&example=no-quorum");
      await press("Simulate");
      await press("Back to the report");
      await find("Copy as Markdown");
    });

    test("the same scenario and seed give the same events", async () => {
      for (const scenario of SCENARIOS) {
        await open(`?scenario=${scenario}&seed=7&autoplay=0`);
        const events = await page.ask(() => {
          const { cluster } = document.querySelector("mon-scope");
          cluster.runUntil(60_000);
          return JSON.stringify([cluster.events(), cluster.snapshot()]);
        });
        assert.ok(events.length > 10_000);
        same(scenario, events);
      }
    });
  });
}
