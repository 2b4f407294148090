// <mon-scope> in other people's pages: what it is asked for, what it tells, and that it leaves nothing behind.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { SLOW_VARIANT, SMOKE } from "./variants.mjs";

const withPage = harness();

/** A page with this in its body; events that the element tells are kept in `window.told`. */
const withBody = (html, use, options = {}) =>
  withPage(options, async (page) => {
    await page.page.addInitScript(() => {
      window.told = [];
      for (const name of ["ready", "events", "victory", "violation", "error"]) {
        addEventListener(`monscope-${name}`, (/** @type {any} */ { target, detail }) => {
          window.told.push({ name, id: target.id, detail });
        });
      }
    });
    await page.openFixture("host.html");
    await page.page.evaluate((text) => document.body.insertAdjacentHTML("beforeend", text), html);
    await use(page);
  });

/** What the element has told under this name, once it has. */
async function told(page, name) {
  await page.page.waitForFunction((wanted) => window.told.some((one) => one.name === wanted), name);
  const all = await page.page.evaluate((wanted) => window.told.filter((one) => one.name === wanted), name);
  return all.map((one) => one.detail);
}

/** Evaluates a function that is given the element. */
const ask = (page, use, argument) => page.page.locator("mon-scope").first().evaluate(use, argument);

const expectMonitors = (page, count) =>
  page.page.waitForFunction(
    (wanted) => document.querySelector("mon-scope").cluster?.snapshot().monitors.length === wanted,
    count,
  );

test("attributes say what is shown, and changes are followed while it lives", SMOKE, () =>
  withBody(`<mon-scope scenario="one-way-link" seed="9" t="5000" speed="0.05" theme="dark"
    embed></mon-scope>`, async (page) => {
    await told(page, "ready");
    const seen = () =>
      ask(page, ({ cluster }) => {
        const { seed, title } = cluster.scenario();
        return { at: cluster.snapshot().at_ms, seed, title };
      });
    assert.deepEqual(await seen(), { at: 5_000, seed: 9, title: "A link that is broken one way" });
    assert.equal(await page.region.getAttribute("data-theme"), "dark");
    assert.equal(await page.page.getByRole("banner").count(), 0, "no bar");
    await page.openTimeControls();
    assert.match(await page.page.getByRole("slider", { name: "Speed" }).getAttribute("aria-valuetext"), /0\.05/);

    await ask(page, (element) => element.setAttribute("theme", "light"));
    await page.page.locator("[data-theme=light]").waitFor();
    assert.deepEqual((await seen()).at, 5_000, "nothing else changes");

    await ask(page, (element) => {
      element.setAttribute("scenario", "leader-dies");
      element.setAttribute("t", "12000");
      element.removeAttribute("seed");
    });
    await page.page.waitForFunction(() => document.querySelector("mon-scope").cluster.snapshot().at_ms === 12_000);
    assert.deepEqual(await seen(), { at: 12_000, seed: 42, title: "The leader dies" });

    await ask(page, (element) => element.setAttribute("show", "stage,transport"));
    await page.page.getByRole("tablist").waitFor({ state: "detached" });
    await ask(page, (element) => element.setAttribute("show", "sequence"));
    await page.region.getByRole("tabpanel", { name: "Sequence" }).waitFor();
    await ask(page, (element) => element.removeAttribute("show"));
    await page.page.getByRole("tab", { name: "Why" }).waitFor();

    await ask(page, (element) => element.setAttribute("scenario", "peon-dies"));
    await ask(page, (element) => element.setAttribute("autoplay", ""));
    await page.button("Pause the run").waitFor();
    await ask(page, (element) => element.setAttribute("scenario", "leader-dise"));
    await page.page.getByRole("alert").filter({ hasText: "did you mean `leader-dies`?" }).waitFor();
    assert.equal((await told(page, "error"))[0].path, "scenario");
    assert.equal((await seen()).title, "A peon dies", "what was there stays");
    page.assertNoComplaints();
  }));

test("every colour of a state fills its disc", () =>
  withBody('<mon-scope scenario="leader-dies" t="1000"></mon-scope>', async (page) => {
    await told(page, "ready");
    const filled = await ask(page, (element) => {
      const states = ["leader", "peon", "electing", "probing", "sync", "down"];
      const picture = element.shadowRoot.querySelector(".mon").closest("svg");
      return states.map((state, n) => {
        element.style.setProperty(`--monscope-${state}-soft`, `rgb(${n}, 2, 3)`);
        const disc = document.createElementNS("http://www.w3.org/2000/svg", "circle");
        disc.setAttribute("fill", `var(--${state}-soft)`);
        picture.append(disc);
        const { fill } = getComputedStyle(disc);
        disc.remove();
        return fill;
      });
    });
    assert.deepEqual(filled, filled.map((_, n) => `rgb(${n}, 2, 3)`));
  }));

for (const [what, html] of [
  ["its own text", "<mon-scope>title Three\nmonitors 3\nat 1s kill 0</mon-scope>"],
  ["its own text, as a tool may wrap it", "<mon-scope><pre>\nmonitors 3\n</pre><a href='/'>Watch it</a></mon-scope>"],
  ["a JSON child", '<mon-scope><script type="application/json">{ "monscope": 1, "monitors": 3 }</script></mon-scope>'],
  ["an address", '<mon-scope src="three.txt">monitors 5</mon-scope>'],
]) {
  test(`the scenario comes from ${what}`, () =>
    withBody(html, async (page) => {
      await expectMonitors(page, 3);
      page.assertNoComplaints();
    }));
}

test("other text inside it is another scenario, also where there was a mistake", () =>
  withBody("<mon-scope>title Nearly\nmonitrs 3</mon-scope>", async (page) => {
    const alert = page.page.getByRole("alert");
    await alert.filter({ hasText: "line 2, column 1: `monitrs`" }).waitFor();
    assert.equal(await page.page.getByRole("heading", { name: "Nearly" }).count(), 1);
    const [{ message, ...place }] = await told(page, "error");
    assert.match(message, /`monitrs`/);
    assert.deepEqual(place, { path: "", line: 2, column: 1 });
    await ask(page, (element) => (element.textContent = "monitors 3"));
    await expectMonitors(page, 3);
    await ask(page, (element) => (element.firstChild.data = "monitors 4"));
    await expectMonitors(page, 4);
  }));

test("it starts when it comes near, and time stands still while nobody can see it", () =>
  withBody('<div class="screens"></div><mon-scope autoplay></mon-scope>', async (page) => {
    const loads = [];
    page.page.on("request", (request) => loads.push(request.url()));
    const height = () => ask(page, (element) => element.offsetHeight);
    await page.page.waitForFunction(() => document.querySelector("mon-scope").offsetHeight > 0);
    assert.equal(await height(), 640, "its room is there from the start");
    await page.frames();
    assert.equal(await ask(page, (element) => element.cluster), null);
    assert.ok(!loads.some((url) => url.endsWith(".wasm")));

    await ask(page, (element) => element.scrollIntoView());
    await told(page, "events");
    await ask(page, async (element) => {
      scrollTo(0, 0);
      // Observers are notified in order of creation, so the element's own has run by then.
      await new Promise((resolve) => new IntersectionObserver(resolve).observe(element));
    });
    const before = await page.now();
    await page.frames();
    assert.equal(await page.now(), before);
    assert.equal(await height(), 640);
    await ask(page, (element) => element.scrollIntoView());
    await page.until(async () => (await page.now()) > before, "time goes on");
  }));

for (const { tag, start } of [{ tag: "mon-scope", start: "t" }, { tag: "mon-figure", start: "from" }]) {
  test(`<${tag}> dispatches no events from before its start time`, () =>
    withBody(`<${tag} ${start}="10s">monitors 3\nat 12s kill a</${tag}>`, async (page) => {
      await page.page.addScriptTag({ type: "module", url: "/docs/monscope/monscope-figure.js" });
      const element = page.page.locator(tag);
      const names = () => page.page.evaluate(() => window.told.map(({ name }) => name).filter((it) => it !== "ready"));
      await page.ready();
      await page.frames();
      assert.deepEqual(await names(), []);

      await element.evaluate((host) => (host.textContent = "monitors 5\nat 12s kill a"));
      await page.until(() => element.evaluate((host) => host["cluster"]?.snapshot().monitors.length === 5), "reloaded");
      await page.frames();
      assert.deepEqual(await names(), []);

      await element.evaluate((host) => void host["cluster"].runUntil(40_000));
      assert.deepEqual((await told(page, "victory")).map(({ leader }) => leader), [1]);
    }));
}

test("it tells what happens, after the call that caused it; who listens may steer", SMOKE, () =>
  withBody('<mon-scope id="told" scenario="leader-dies"></mon-scope>', async (page) => {
    assert.deepEqual(await told(page, "ready"), [{}]);
    const { count, kinds } = await ask(page, async (element) => {
      const { cluster } = element;
      let inside = true;
      const first = new Promise((resolve) => {
        element.addEventListener(
          "monscope-victory",
          ({ detail }) => {
            if (inside) throw new Error("dispatched during the call");
            cluster.apply({ do: "kill", mon: detail.leader });
            resolve(undefined);
          },
          { once: true },
        );
      });
      cluster.runUntil(10_000);
      inside = false;
      await first;
      cluster.runUntil(11_000);
      await new Promise(requestAnimationFrame);
      await new Promise(requestAnimationFrame);
      const events = window.told.filter((one) => one.name === "events").flatMap((one) => one.detail.events);
      return { count: cluster.events().length, kinds: events.map((event) => event.id) };
    });
    assert.deepEqual(kinds, Array.from({ length: count }, (_, index) => index + 1), "every event, once, in order");
    const [victory] = await told(page, "victory");
    assert.deepEqual(
      { ...victory, at_ms: 0 },
      { at_ms: 0, epoch: 4, leader: 0, leader_mon: 0, quorum: [0, 1, 2, 3, 4] },
    );

    // Travelling is no news, and what follows is.
    await ask(page, ({ cluster }) => {
      window.told = [];
      cluster.seek(60_000);
      cluster.seek(2_000);
    });
    // Events are dispatched in the next frame.
    await page.frames();
    assert.deepEqual(await page.page.evaluate(() => window.told), []);
    const event = await ask(page, ({ cluster }) => cluster.step());
    assert.equal((await told(page, "events"))[0].events[0].id, event.id);
    page.assertNoComplaints();
  }));

test("a victory has the leader's current and initial rank, and a comparison reports only its first run", () => {
  const text = "monitors 4\nat 10s remove a\nat 40s kill b\ncompare option mon_lease 2s";
  return withBody(`<mon-scope>${text}</mon-scope>`, async (page) => {
    await told(page, "ready");
    const firstRunVictories = await ask(page, ({ cluster }) =>
      cluster.runUntil(70_000).filter(({ kind }) => kind === "victory"));
    await page.frames();

    const victories = await told(page, "victory");
    assert.deepEqual(victories.map(({ at_ms }) => at_ms), firstRunVictories.map(({ at_ms }) => at_ms));
    const { leader, leader_mon, quorum } = victories.findLast(({ at_ms }) => at_ms < 40_000);
    assert.deepEqual({ leader, leader_mon, quorum }, { leader: 0, leader_mon: 1, quorum: [0, 1, 2] });
  });
});

test("a poster is shown until Start, and then neither it nor the fallback image", () => {
  const fallback = '<img src="/docs/monscope/stills/leader-dies.svg" alt="Fallback">';
  const html = `<mon-scope scenario="even-split" load="click" poster="/docs/monscope/icon.svg">${fallback}</mon-scope>`;
  return withBody(html, async (page) => {
    const poster = page.page.locator('img[src$="icon.svg"]');
    await poster.waitFor();
    assert.equal(await ask(page, (element) => element.cluster), null);

    await page.page.getByRole("button", { name: "Start", exact: true }).click();
    await page.button("Pause the run").waitFor();
    await poster.waitFor({ state: "hidden" });
    assert.ok(await page.page.getByRole("img", { name: "Fallback" }).isHidden());
    page.assertNoComplaints();
  });
});

test("its cluster is the page's: both steer the same one, and free() leaves it alone", () =>
  withBody('<mon-scope scenario="leader-dies" t="11000"></mon-scope>', async (page) => {
    await told(page, "ready");
    await ask(page, ({ cluster }) => {
      cluster.free();
      cluster.apply({ do: "kill", mon: 4 });
    });
    await page.expectMonitor("e", "down");
    await page.region.getByRole("button", { name: /^Undo/ }).click();
    await page.expectMonitor("e", "peon");
    const after = await ask(page, async (element) => {
      const { cluster } = element;
      document.body.append(element);
      await Promise.resolve();
      const moved = element.cluster === cluster && cluster.snapshot().at_ms === 11_000;
      element.remove();
      await Promise.resolve();
      try {
        cluster.snapshot();
      } catch (error) {
        return { moved, name: error.name, gone: element.cluster };
      }
      return undefined;
    });
    assert.deepEqual(after, { moved: true, name: "MonscopeError", gone: null });
  }));

test("colours, height and parts can be styled from outside, and the page's scheme is followed", () =>
  withBody('<mon-scope class="themed"></mon-scope>', async (page) => {
    await told(page, "ready");
    const style = (css, property) =>
      ask(page, (element, [what, name]) => getComputedStyle(element.shadowRoot.querySelector(what))[name], [
        css,
        property,
      ]);
    assert.equal(await style("[part=bar]", "backgroundColor"), "rgb(4, 5, 6)");
    await ask(page, ({ cluster }) => cluster.seek(10_000));
    const crown = '.disc-button path[fill="var(--leader)"]';
    await page.page.locator(crown).waitFor();
    assert.equal(await style(crown, "fill"), "rgb(1, 2, 3)");
    assert.equal(await ask(page, (element) => element.offsetHeight), 333);
    await ask(page, (element) => (element.style.height = "410px"));
    assert.equal(await ask(page, (element) => element.offsetHeight), 410);
    const light = await style(".monscope", "backgroundColor");
    await page.page.evaluate(() => document.documentElement.classList.add("dark"));
    await page.page.waitForFunction(
      (before) => {
        const { shadowRoot } = document.querySelector("mon-scope");
        return getComputedStyle(shadowRoot.querySelector(".monscope")).backgroundColor !== before;
      },
      light,
    );
  }));

test("a scenario's text is never markup", SMOKE, () =>
  withBody('<mon-scope id="hostile"></mon-scope>', async (page) => {
    const attacks = [
      "<script>window.harmed = 1</script>",
      "<img src=x onerror='window.harmed = 1'>",
      "\"><svg onload=window.harmed=1>",
      "</pre></section><iframe srcdoc='<script>parent.harmed = 1</script>'></iframe>",
      "<a href='javascript:window.harmed=1'>x</a>",
      "{{constructor.constructor('window.harmed=1')()}} ${window.harmed=1} &lt;b&gt; &#60;b&#62;",
      "\u202e\u0000<b>bold</b>]]><!--",
    ];
    const tags = () =>
      ask(page, ({ shadowRoot }) =>
        shadowRoot
          .querySelectorAll("script, img, iframe, a:not(.bar a), .title *, b b, svg[onload], [onerror], object, embed")
          .length,
      );
    for (const attack of attacks) {
      const note = attack.replaceAll("\u0000", "");
      await ask(
        page,
        (element, text) => {
          const json = document.createElement("script");
          json.type = "application/json";
          const notes = [{ at_ms: 0, text }];
          json.textContent = JSON.stringify({ monscope: 1, title: text, monitors: 3, notes });
          element.replaceChildren(json);
        },
        note,
      );
      await page.region.getByRole("paragraph").filter({ hasText: note.trim() }).first().waitFor();
      assert.equal(await tags(), 0, attack);
      // What is wrong with it is quoted, and stays text as well.
      await ask(page, (element, text) => element.setAttribute("theme", text), note);
      await page.page.getByRole("alert").filter({ hasText: "theme:" }).waitFor();
      await ask(page, (element, text) => (element.textContent = `monitors ${text}`), note);
      await page.page.getByRole("alert").filter({ hasText: "line 1" }).waitFor();
      assert.equal(await tags(), 0, attack);
      await ask(page, (element) => element.removeAttribute("theme"));
    }
    assert.equal(await page.page.evaluate(() => window.harmed), undefined);
    page.assertNoComplaints();
  }));

test("large text around an element makes it larger, and it still works", () =>
  withPage({}, async (page) => {
    await page.openFixture("host.html");
    await page.page.evaluate(() => {
      document.body.style.fontSize = "32px";
      document.body.innerHTML = "<mon-scope scenario='leader-dies' t='9000'></mon-scope>";
    });
    const headline = page.region.getByRole("heading", { level: 1 });
    await headline.filter({ hasText: "mon.a leads" }).waitFor();
    await page.page.locator(".until").waitFor({ state: "detached" });
    const { height } = await headline.boundingBox();
    assert.ok(height >= 48, `${height}px for a line that has 26 px elsewhere`);
    await page.monitor("c").click();
    await page.region.getByRole("menuitem", { name: "Kill", exact: true }).click();
    await page.expectMonitor("c", "down");
    const { x, width } = await page.page.locator("mon-scope").boundingBox();
    const right = await page.region.evaluate((region) => region.getBoundingClientRect().right);
    assert.ok(right <= x + width + 1, "all of it is inside");
  }));

test("when the wasm can't start, the scenario can be read, with what went wrong and the author's link", () =>
  withPage({}, async (page) => {
    await page.page.route("**/*.wasm", (route) => route.fulfill({ status: 404, body: "gone" }));
    await page.openFixture("host.html");
    await page.page.evaluate(() => {
      document.body.innerHTML =
        "<mon-scope>title Mine &lt;b>\nmonitors 3<a href='/watch'>Watch it</a></mon-scope>" +
        "<mon-scope scenario='peon-dies'></mon-scope>";
    });
    const [own, builtIn] = [page.page.locator("mon-scope").first(), page.page.locator("mon-scope").last()];
    await own.getByRole("alert").filter({ hasText: /^monscope could not start: ./ }).waitFor();
    await own.getByRole("heading", { name: "Mine <b>" }).waitFor();
    assert.equal(await own.locator("pre").textContent(), "title Mine <b>\nmonitors 3");
    await own.getByRole("link", { name: "Watch it" }).first().waitFor();
    await builtIn.scrollIntoViewIfNeeded();
    await builtIn.getByRole("heading", { name: "A peon dies" }).waitFor();
    assert.match(await builtIn.locator("pre").textContent(), /^title A peon dies\nmonitors /);
    await builtIn.locator("svg").waitFor();
    assert.equal(await own.locator("svg").count(), 0, "nobody knows how that one goes");
  }));

test("in an iframe it tells its height to the page that asks", () =>
  withBody("", async (page) => {
    const heights = await page.page.evaluateHandle(async () => {
      const frame = document.createElement("iframe");
      frame.width = "656";
      frame.src = "/docs/monscope/?scenario=leader-dies&embed=1&show=stage,transport";
      const answers = [];
      addEventListener("message", ({ data, source }) => {
        if (source === frame.contentWindow && data.monscope === "height") answers.push(data.height);
      });
      document.body.append(frame);
      await new Promise((resolve) => frame.addEventListener("load", resolve));
      frame.contentWindow.postMessage({ monscope: "height" }, "*");
      return answers;
    });
    await page.page.waitForFunction((answers) => answers.length >= 1, heights);
    await page.page.locator("iframe").evaluate((frame) => (frame.width = "360"));
    await page.page.waitForFunction((answers) => answers.length >= 2, heights);
    assert.deepEqual(await heights.jsonValue(), [288, 440]);
  }));

test("where the page itself paints, an element that goes leaves the others as they are", () =>
  withBody("", async (page) => {
    await page.page.evaluate(() => {
      delete HTMLCanvasElement.prototype.transferControlToOffscreen;
      document.body.insertAdjacentHTML("beforeend", "<mon-scope id=one></mon-scope><mon-scope id=two></mon-scope>");
    });
    await page.page.waitForFunction(() => window.told.filter(({ name }) => name === "ready").length === 2);
    await page.page.evaluate(() => document.getElementById("one").remove());
    await page.button("Play").click();
    await page.button("Pause the run").press("Enter");
    await page.button("Play").waitFor();
    page.assertNoComplaints();
  }));

test("two hundred elements come and go, and leave nothing", SLOW_VARIANT, () =>
  withPage({}, async (page) => {
    await page.page.addInitScript(() => {
      // The memory of the wasm, whatever the build calls it.
      const { instantiateStreaming } = WebAssembly;
      WebAssembly.instantiateStreaming = async (...all) => {
        const made = await instantiateStreaming.apply(WebAssembly, all);
        window.memory ??= Object.values(made.instance.exports).find((one) => one instanceof WebAssembly.Memory);
        return made;
      };
    });
    await page.openFixture("host.html");
    const cdp = await page.page.context().newCDPSession(page.page);
    const mount = (times) =>
      page.page.evaluate(async (count) => {
        for (let i = 0; i < count; i++) {
          const element = document.createElement("mon-scope");
          element.setAttribute("scenario", "leader-dies");
          element.setAttribute("t", "20000");
          const ready = new Promise((resolve) => element.addEventListener("monscope-ready", resolve));
          document.body.append(element);
          await ready;
          // It is drawn, and has been told of its size.
          for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
          element.remove();
          while (element.shadowRoot.childElementCount > 0) await new Promise(requestAnimationFrame);
        }
        return window.memory.buffer.byteLength;
      }, times);
    const counted = async () => {
      for (let i = 0; i < 3; i++) await cdp.send("HeapProfiler.collectGarbage");
      return cdp.send("Memory.getDOMCounters");
    };
    const memory = await mount(20);
    const before = await counted();
    assert.equal(await mount(180), memory, "from the twentieth on the wasm's memory grows no more");
    const after = await counted();
    assert.ok(after.nodes <= before.nodes + 20, `${before.nodes} nodes before, ${after.nodes} after`);
    assert.ok(after.jsEventListeners <= before.jsEventListeners, `${JSON.stringify([before, after])}`);
    page.assertNoComplaints();
  }));

test("an element in a text column has the height for each panel that it can show", () =>
  withBody("<mon-scope></mon-scope>", async (page) => {
    const source = readFileSync(new URL("../../src/core/scenario/links/page_options.rs", import.meta.url), "utf8");
    const variants = source.slice(source.indexOf("pub enum Panel"), source.indexOf("impl Panel"));
    const parts = [...variants.matchAll(/^ {8}\w+ => "(\w+)",$/gm)].map(([, id]) => id);
    const panels = parts.filter((id) => !["stage", "transport", "timeline"].includes(id));
    assert.ok(panels.includes("code"));
    await told(page, "ready");
    for (const panel of panels) {
      const height = await ask(page, (element, show) => {
        element.style.width = "760px";
        element.setAttribute("show", show);
        return element.offsetHeight;
      }, `stage,transport,${panel}`);
      assert.equal(height, 640, panel);
    }
  }));
