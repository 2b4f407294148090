// Figures with `vary`: the reader changes one setting, and compares the results.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const AXE = createRequire(import.meta.url).resolve("axe-core/axe.min.js");
const OPTIONS = { reducedMotion: "reduce" };

const TIMEOUT_LINKS = `<a href="#f" data-do="kill a">Kill the leader</a>. Now
  <a href="#f" data-set="mon_election_timeout=1s" data-do="kill a" data-expect="leader b">wait only 1 s</a>, and
  <a href="#f" data-do="restart a" data-expect="leader a">restart it</a>.`;
const TIMEOUTS = 'steps vary="mon_election_timeout=1s,5s,10s"';
const figureWith = (attributes, scenario = "monitors 5") =>
  `<mon-figure id="f" from="10s" ${attributes}><pre>${scenario}</pre></mon-figure>`;

/** Opens an article in which playback takes one frame per phase. */
async function open(app, content) {
  const { page, origin } = app;
  await page.addInitScript(() => {
    // With reduced motion, a frame in which no time has passed takes the next step at once.
    const request = requestAnimationFrame;
    window.requestAnimationFrame = (callback) => request(() => callback(0));
    window.errors = [];
    addEventListener("monscope-error", ({ detail }) => window.errors.push(detail.message));
  });
  const body = `<!doctype html><html lang="en"><title>Figure</title>
    <script type="module" src="/docs/monscope/figure-blocks.js"></script>
    <main style="max-width: 700px">${content}</main>`;
  await page.route("**/figure.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto(`${origin}/figure.html`);

  const figure = page.locator("mon-figure");
  const play = figure.getByRole("button", { name: "Play", exact: true });
  await play.waitFor();
  return {
    figure,
    link: (name) => page.getByRole("link", { name }),
    value: (text) => figure.getByRole("radio", { name: new RegExp(`^${text}\\b`) }),
    errors: () => page.evaluate(() => window.errors),
    /** Waits until playback has stopped with these values. The chosen one has a star. */
    async expectValues(expected) {
      const describe = (radio) => (radio.checked ? "*" : "") + radio.labels[0].textContent.trim();
      const read = async () => Promise.all((await figure.getByRole("radio").all()).map((it) => it.evaluate(describe)));
      await app.until(async () => String(await read()) === String(expected), `the values are ${expected}`);
      await play.waitFor();
    },
  };
}

test("links and the control build a comparison, which the link to the page keeps", SMOKE, () =>
  withPage(OPTIONS, async (app) => {
    await app.page.addInitScript({ path: AXE });
    const { figure, link, value, errors, expectValues } = await open(app, TIMEOUT_LINKS + figureWith(TIMEOUTS));
    const controlBox = await figure.getByRole("radiogroup", { name: "mon_election_timeout" }).boundingBox();
    await expectValues(["1s", "*5s", "10s"]);

    await link("Kill the leader").click();
    await expectValues(["1s", "*5s blocked 14.0 s", "10s"]);
    await link("wait only 1 s").click();
    await expectValues(["*1s blocked 10.0 s", "5s blocked 14.0 s", "10s"]);
    await value("10s").click();
    await expectValues(["1s blocked 10.0 s", "5s blocked 14.0 s", "*10s blocked 19.0 s"]);
    assert.equal(await figure.getByRole("note").textContent(), "mon.b leads. Map updates were blocked for 19.0 s.");
    assert.deepEqual(await figure.getByRole("radiogroup").boundingBox(), controlBox);
    assert.deepEqual(await figure.evaluate(async (it) => (await axe.run(it)).violations), []);

    // The next step keeps the reader's value, and its other actions start a new comparison.
    await link("restart it").click();
    await expectValues(["1s", "5s", "*10s joined in 0.02 s"]);
    await link("wait only 1 s").click();
    await expectValues(["*1s blocked 10.0 s", "5s blocked 14.0 s", "10s blocked 19.0 s"]);
    assert.deepEqual(await errors(), []);

    const pageLink = figure.getByRole("link", { name: "Open in monscope" });
    await pageLink.dispatchEvent("pointerdown");
    await app.page.goto(await pageLink.getAttribute("href"));
    await app.ready();
    const scenario = await app.page.evaluate(() => document.querySelector("mon-scope").cluster.scenario());
    assert.equal(scenario.options.mon_election_timeout, 1);
    app.assertNoComplaints();
  }));

for (const view of ["cluster", "sequence", "code"]) {
  test(`the keyboard replays a step with another number of monitors, and tests no claim (${view})`, () =>
    withPage(OPTIONS, async (app) => {
      const links = `<a href="#f" data-do="kill a; kill b" data-expect="leader c">Kill two</a>
        <a href="#f" data-mon="e">mon.e</a>`;
      const attributes = `steps view="${view}" vary="monitors=3,5,7"`;
      const { link, value, errors, expectValues } = await open(app, links + figureWith(attributes));

      await value("5").press("Space");
      await expectValues(["3", "*5 blocked 14.0 s", "7"]);
      await value("5").press("ArrowRight");
      await expectValues(["3", "5 blocked 14.0 s", "*7 blocked 19.0 s"]);
      assert.equal(await link("mon.e").getAttribute("data-state"), "peon");
      await value("7").press("ArrowRight");
      await expectValues(["*3 no quorum", "5 blocked 14.0 s", "7 blocked 19.0 s"]);
      assert.equal(await link("mon.e").getAttribute("data-state"), null);
      assert.deepEqual(await errors(), []);
      app.assertNoComplaints();
    }));
}

test("a tap on a value replays the reader's own actions, or says why it cannot", () =>
  withPage({ ...OPTIONS, viewport: { width: 360, height: 640 }, hasTouch: true }, async (app) => {
    const { figure, value, errors, expectValues } = await open(app, figureWith('actions="kill *" vary="monitors=3,5"'));
    const kill = (name) => figure.getByRole("button", { name: new RegExp(`mon\\.${name}`) }).tap();

    await kill("a");
    await expectValues(["3", "*5 blocked 14.0 s"]);
    await kill("b");
    await app.expectVisible(figure.getByRole("note").filter({ hasText: "mon.c leads" }));
    await value("3").tap();
    await app.expectVisible(figure.getByRole("radio", { name: "3 no quorum", checked: true }));

    await value("5").tap();
    await app.expectVisible(figure.getByRole("note").filter({ hasText: "mon.c leads" }));
    await kill("e");
    await value("3").tap();
    await expectValues(["*3", "5"]);
    assert.match(await figure.getByRole("alert").textContent(), /impossible with monitors=3/);
    assert.deepEqual(await errors(), []);
    app.assertNoComplaints();
  }));

test("a value plays to its result before any step, and steps that stop at a phase share their results", () =>
  withPage(OPTIONS, async (app) => {
    const links = `<a href="#f" data-do="kill a" data-play="wait">Kill the leader</a>
      <a href="#f" data-do="restart a">Restart it</a>`;
    const { figure, link, value, expectValues } = await open(app, links + figureWith('steps vary="mon_lease=2s,5s"'));
    const results = () => figure.getByRole("radio", { name: /\d s$/ }).count();

    await value("5s").click();
    await expectValues(["2s", "*5s blocked 14.0 s"]);
    await link("Restart it").click();
    await app.expectVisible(figure.getByRole("note").filter({ hasText: "mon.a leads" }));
    assert.equal(await results(), 1);
    await value("2s").click();
    await app.until(async () => (await results()) === 2, "both values have a result");
  }));

test("a fenced block varies a rule, and says when the run is not Ceph's", () =>
  withPage(OPTIONS, async (app) => {
    const block = ":from: 10s\n:vary: majority=on,off\nmonitors 3\nat 10s partition a | b c";
    const html = `<pre><code class="language-mon-figure">${block}</code></pre>`;
    const { figure, value, expectValues } = await open(app, html);
    const notice = figure.getByText("Not Ceph");

    await value("off").click();
    await expectValues(["on", "*off 2 leaders"]);
    await app.expectVisible(notice);
    await value("on").click();
    await expectValues(["*on blocked 14.0 s", "off 2 leaders"]);
    assert.equal(await notice.count(), 0);
  }));

test("an unused figure prints the result of every value", () =>
  withPage(OPTIONS, async (app) => {
    const { figure } = await open(app, TIMEOUT_LINKS + figureWith(TIMEOUTS));
    await app.page.emulateMedia({ media: "print" });
    await app.page.evaluate(() => dispatchEvent(new Event("beforeprint")));
    const printed = await figure.locator(".value").filter({ visible: true }).allTextContents();
    assert.deepEqual(printed, ["1s blocked 10.0 s", "5s blocked 14.0 s", "10s blocked 19.0 s"]);
  }));

for (const attributes of ['steps view="code"', 'steps view="sequence"', 'loop actions="kill *; restart *; heal"']) {
  test(`impatient clicks raise no error, and the chosen result matches the caption (${attributes})`, () =>
    withPage(OPTIONS, async (app) => {
      const links = `<a href="#f" data-do="kill a" data-play="defer on c">One</a>
        <a href="#f" data-do="partition b | a c">Two</a> <a href="#f" data-mon="c">mon.c</a>
        <a href="#f" data-set="monitors=7" data-do="kill b">Three</a> <a href="#f" data-set="monitors=3">Four</a>`;
      const html = links + figureWith(`${attributes} vary="monitors=3,5,7"`);
      const { figure, link, value, errors } = await open(app, html);
      const controls = app.page.locator("a[href='#f']").or(figure.getByRole("radio")).or(figure.getByRole("button"));

      let state = 7;
      for (let count = 0; count < 80; count += 1) {
        state = (state * 48_271) % 2_147_483_647;
        await controls.evaluateAll((all, index) => {
          all[index % all.length].dispatchEvent(new MouseEvent("click", { bubbles: true, cancelable: true }));
        }, state);
      }

      await link("Three").click();
      await value("5").click();
      await app.expectVisible(figure.getByRole("radio", { name: /^5 blocked/, checked: true }));
      const [outage] = /[\d.]+ s/.exec((await figure.locator(".value.current span").textContent()) ?? "");
      await app.expectVisible(figure.getByRole("note").filter({ hasText: `blocked for ${outage}` }));
      assert.deepEqual(await errors(), []);
      app.assertNoComplaints();
    }));
}
