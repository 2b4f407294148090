// Both elements in reveal.js. These tests need `make examples`.
import assert from "node:assert/strict";
import { test } from "node:test";
import { LEADERS, playDeck } from "./deck.mjs";
import { harness } from "./harness.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const SCENARIO = "monitors 3\nat 11s kill a";

/** Opens a deck with the default size, and waits for the elements on its first slides. */
async function openDeck(host, slides, count) {
  const body = `<!doctype html><meta charset="utf-8"><title>Deck</title>
    <link rel="stylesheet" href="reveal/reveal.css"><link rel="stylesheet" href="reveal/theme/black.css">
    <script type="module" src="/docs/monscope/monscope-blocks.js"></script>
    <script type="module">
      import Reveal from "./reveal/reveal.mjs";
      import Markdown from "./reveal/plugin/markdown.mjs";
      Reveal.initialize({ transition: "none", plugins: [Markdown] });
    </script>
    <div class="reveal"><div class="slides">${slides}<section>End</section></div></div>`;
  await host.page.route("**/deck.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await host.page.goto(`${host.origin}/embed/slides/deck.html`);
  await host.expectVisible(host.page.locator(".reveal.ready"));
  await host.until(async () => (await times(host)).filter((time) => time >= 0).length === count, "they have started");
}

const times = ({ page }) =>
  page.locator("mon-figure, mon-scope").evaluateAll((all) => all.map(({ cluster }) => cluster?.snapshot().at_ms));
const pastSlides = ({ page }) => page.locator(".slides > .past").count();

test("a remote plays the talk forward and back, and every claim holds", SMOKE, () =>
  withPage({ reducedMotion: "reduce", viewport: { width: 1366, height: 657 } }, async (host) => {
    const { page, origin } = host;
    await page.addInitScript(() => {
      // With reduced motion, a frame in which no time has passed takes the next step at once.
      const request = requestAnimationFrame;
      window.requestAnimationFrame = (callback) => request(() => callback(0));
      addEventListener("monscope-error", ({ detail }) => console.error(detail.message));
    });
    await page.goto(`${origin}/embed/slides/`);
    const remote = { ask: (call) => page.evaluate(call), press: (key) => page.keyboard.press(key) };
    const states = await playDeck(remote, "PageDown", "Summary");
    assert.deepEqual(states.slice(1, -1).map(({ leader }) => leader), LEADERS);
    assert.deepEqual(await playDeck(remote, "PageUp", states[0].title), states.toReversed());
    host.assertNoComplaints();
  }));

test("autoplay waits in a hidden fragment and on the next slide", () =>
  withPage({}, async (host) => {
    const fence = `\`\`\`mon-figure\n:from: 10s\n:to: 1h\n:autoplay:\n${SCENARIO}\n\`\`\`
<!-- .element: class="fragment" -->`;
    const scope = '<mon-scope scenario="leader-dies" t="10s" autoplay show="stage" style="height: 30vh"></mon-scope>';
    const markdown = `<section data-markdown><textarea data-template>${scope}\n\n${fence}</textarea></section>`;
    await openDeck(host, `${markdown}<section>${scope}</section>`, 3);
    // The visible element shows that the others have had time to play.
    const play = async (index) => {
      const start = (await times(host))[index];
      await host.until(async () => (await times(host))[index] > start + 500, `element ${index} is playing`);
      return (await times(host)).slice(index + 1);
    };
    assert.deepEqual(await play(0), [10_000, 10_000]);
    await host.page.keyboard.press("PageDown");
    assert.deepEqual(await play(1), [10_000]);
    await host.page.keyboard.press("PageDown");
    await play(2);
    host.assertNoComplaints();
  }));

for (const element of [
  `<mon-figure from="10s"><pre>${SCENARIO}</pre></mon-figure>`,
  `<mon-scope t="30s" show="stage,transport,timeline" style="font-size: 16px"><pre>${SCENARIO}</pre></mon-scope>`,
]) {
  test(`the controls of ${element.split(" ")[0]}> keep their input, except PageDown`, () =>
    withPage({ hasTouch: true }, async (host) => {
      const { page } = host;
      await openDeck(host, `<section>${element}</section>`, 1);
      const button = (name) => page.getByRole("button", { name, exact: true });
      await button("Play").press("Space");
      await button("Pause the run").press("Space");
      const slider = page.getByRole("slider", { name: /phases|Timeline/i });
      for (const key of ["ArrowRight", "End"]) await slider.press(key);
      assert.equal(await pastSlides(host), 0);

      const [before, { x, y, width }] = [await times(host), await slider.boundingBox()];
      const session = await page.context().newCDPSession(page);
      for (const [index, fraction] of [0.98, 0.8, 0.5, 0.1].entries()) {
        const touchPoints = [{ x: x + width * fraction, y: y + 8 }];
        await session.send("Input.dispatchTouchEvent", { type: index ? "touchMove" : "touchStart", touchPoints });
      }
      await session.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
      await host.until(async () => (await times(host))[0] !== before[0], "the gesture has moved the clock");
      assert.equal(await pastSlides(host), 0);

      await button("Play").press("PageDown");
      assert.equal(await pastSlides(host), 1);
      host.assertNoComplaints();
    }));
}

test("`r-stretch` fits each view on its slide", () =>
  withPage({}, async (host) => {
    for (const view of ["cluster", "sequence", "code"]) {
      await openDeck(host, `<section><h2>Title</h2><mon-figure class="r-stretch" view="${view}" actions="kill b">
        <pre>${SCENARIO}</pre></mon-figure></section>`, 1);
      const controls = await host.page.getByRole("button", { name: "Kill mon.b" }).boundingBox();
      for (const selector of [".slides", "mon-figure"]) {
        const frame = await host.page.locator(selector).boundingBox();
        assert.ok(controls.y + controls.height <= frame.y + frame.height, `${view} in ${selector}`);
      }
    }
  }));

test("every figure of the talk fits its sheet in the PDF", () =>
  withPage({}, async (host) => {
    const { page, origin } = host;
    await page.goto(`${origin}/embed/slides/?print-pdf`);
    // The deck hides all but the first slide from screen readers.
    const figures = page.locator(".pdf-page figure");
    await host.until(async () => (await figures.count()) === 6, "the figures have started");
    await page.emulateMedia({ media: "print" });
    await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
    for (const sheet of await page.locator(".pdf-page:has(mon-figure)").all()) {
      const [frame, figure] = [await sheet.boundingBox(), await sheet.locator("figure").boundingBox()];
      assert.ok(figure.height > 300 && figure.y + figure.height <= frame.y + frame.height, await sheet.innerText());
    }
  }));

test("a block in the element with which Marp replaces `pre` becomes a figure", () =>
  withPage({}, async (host) => {
    const block = `<marp-pre><code class="language-mon-figure">:from: 10s\n${SCENARIO}</code></marp-pre>`;
    await openDeck(host, `<section>${block}</section>`, 1);
    assert.deepEqual(await times(host), [10_000]);
  }));
