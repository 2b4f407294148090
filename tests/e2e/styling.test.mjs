// The CSS custom properties and the parts that docs/embedding.md lists under "Styling".
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { pasted } from "./states/troubleshoot.mjs";
import { SMOKE } from "./variants.mjs";
import { stableImage } from "./wait.mjs";

const withPage = harness();

/** The colors that `SCENES` show. element.test.mjs checks the fill colors of the other states. */
const COLOR_NAMES = [
  ...["bg", "panel", "sunk", "line", "edge", "link", "ink", "ink-2", "ink-3", "paxos", "outage", "on-leader"],
  ...["leader", "peon", "electing", "probing", "sync", "down", "fault"].flatMap((state) => [state, `${state}-ink`]),
  ...["peon-soft", "fault-soft"],
];
const SCENES = `<mon-scope scenario="sync" t="100010" style="grid-column: 1 / 3"></mon-scope>
  <mon-scope scenario="no-majority" t="50000" show="stage,log"></mon-scope>
  <mon-scope scenario="broken-link-connectivity" t="50000" show="inspect"></mon-scope>
  <mon-scope scenario="leader-dies" t="24480" show="stage,timeline,why"></mon-scope>`;

/** Opens a page with these elements in two columns, and waits until all have started. */
async function open(page, elements, css) {
  const body = `<!doctype html><html lang="en"><meta charset="utf-8"><title>Styling</title>
    <script type="module" src="/docs/monscope/monscope-blocks.js"></script>
    <style>body { display: grid; grid-template-columns: 1fr 1fr; margin: 0; } ${css}</style>${elements}`;
  await page.page.route("**/styling.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.page.goto(`${page.origin}/styling.html`);
  await page.page.waitForFunction(() =>
    [...document.querySelectorAll("mon-scope, mon-figure")].every(
      (element) => element["cluster"] && !element.shadowRoot.querySelector(".until"),
    ),
  );
}

/** Returns the names of the colors that no pixel of a PNG has. Runs in the page. */
async function missingColors({ png, colors }) {
  const bytes = Uint8Array.from(atob(png), (character) => character.charCodeAt(0));
  const image = await createImageBitmap(new Blob([bytes]));
  const context = new OffscreenCanvas(image.width, image.height).getContext("2d");
  context.drawImage(image, 0, 0);
  const pixels = new Set(new Uint32Array(context.getImageData(0, 0, image.width, image.height).data.buffer));

  const pixelOf = (rgb) => new Uint32Array(Uint8Array.of(...rgb, 255).buffer)[0];
  return colors.filter(({ rgb }) => !pixels.has(pixelOf(rgb))).map(({ name }) => name);
}

test("each color and font property changes the picture", SMOKE, () =>
  withPage({ viewport: { width: 1280, height: 1920 }, deviceScaleFactor: 2 }, async (page) => {
    const colors = COLOR_NAMES.map((name, index) => ({ name, rgb: [37, 91, 53].map((it) => (it * index + 20) % 256) }));
    const properties = colors.map(({ name, rgb }) => `--monscope-${name}: rgb(${rgb});`);
    await open(page, SCENES, `mon-scope { height: 640px; ${properties.join(" ")} }`);

    const screenshot = () => stableImage(page.page, async () => (await page.page.screenshot()).toString("base64"));
    const png = await screenshot();
    assert.deepEqual(await page.page.evaluate(missingColors, { png, colors }), []);

    let previous = png;
    for (const name of ["--monscope-font", "--monscope-mono"]) {
      assert.ok((await screenshot()) === previous, "the picture does not change by itself");
      await page.page.evaluate((property) => document.body.style.setProperty(property, "serif"), name);
      const changed = await screenshot();
      assert.ok(changed !== previous, name);
      previous = changed;
    }
    page.assertNoComplaints();
  }));

test("each part of both elements can be styled", () =>
  withPage({ viewport: { width: 2000, height: 1920 } }, async (page) => {
    const parts = {
      "mon-scope": ["bar", "stage", "story", "verdict", "diagnosis", "tools", "tabs", "panel", "time"],
      "mon-figure": ["stage", "caption", "time", "tools", "code"],
    };
    const pairs = Object.entries(parts).flatMap(([tag, names]) => names.map((name) => [tag, name]));
    const css = pairs.map(([tag, name]) => `${tag}::part(${name}) { outline-color: rgb(1, 2, 3); }`).join("\n");
    const status = await pasted("quorum_status.peon_down.json");
    await page.page.route("**/status.json", (route) => route.fulfill({ body: status }));
    const elements = `<mon-scope t="9000">monitors 3</mon-scope>
      <mon-scope scenario="leader-dies" notes="wait"></mon-scope>
      <mon-scope src="status.json"></mon-scope>
      <mon-figure view="code" function="dispatch_op" from="9s" actions="kill a">monitors 3</mon-figure>`;
    await open(page, elements, css);

    await page.page.getByRole("list", { name: "dispatch_op" }).waitFor();
    for (const [tag, name] of pairs) {
      const part = page.page.locator(`${tag} [part~=${name}]`).first();
      assert.equal(await part.evaluate((it) => getComputedStyle(it).outlineColor), "rgb(1, 2, 3)", `${tag} ${name}`);
    }
    page.assertNoComplaints();
  }));
