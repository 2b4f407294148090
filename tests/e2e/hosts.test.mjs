// What pages, servers and programs around the element do, and what it makes of that.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { harness } from "./harness.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();

/** Opens a page with this in its body. */
async function openWith(page, html) {
  await page.openFixture("host.html");
  await page.page.evaluate((text) => document.body.insertAdjacentHTML("beforeend", text), html);
  await page.ready();
}

test("a server that doesn't know the type of wasm is no hindrance", SMOKE, () =>
  withPage({}, async (page) => {
    await page.page.route("**/*.wasm", async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, headers: { "content-type": "application/octet-stream" } });
    });
    await openWith(page, '<mon-scope scenario="leader-dies" t="25500"></mon-scope>');
    await page.expectVerdict("mon.b leads");
    page.assertNoComplaints();
  }));

for (const { sandbox, says } of [
  { sandbox: "allow-scripts", says: /the sandbox of this frame lacks allow-same-origin/ },
  { sandbox: "allow-scripts allow-same-origin", says: undefined },
]) {
  test(`a frame with sandbox="${sandbox}" ${says ? "has a picture, and says why" : "runs"}`, () =>
    withPage({}, async (page) => {
      await page.openFixture("host.html");
      await page.page.evaluate((value) => {
        const frame = Object.assign(document.createElement("iframe"), { width: 656, height: 480 });
        frame.setAttribute("sandbox", value);
        frame.src = "/docs/monscope/?scenario=peon-dies&speed=100&embed=1&show=stage,transport";
        document.body.append(frame);
      }, sandbox);
      const inside = page.page.frameLocator("iframe");
      if (!says) {
        await inside.getByRole("heading", { level: 1 }).filter({ hasText: "leads" }).waitFor();
        return;
      }
      assert.match(await inside.getByRole("alert").textContent(), says);
      const picture = inside.locator("img");
      await page.until(() => picture.evaluate((image) => image.naturalWidth > 0), "it is there");
      assert.match(await picture.getAttribute("src"), /peon-dies/);
    }));
}

test("from another host that allows nobody, the reader sees the picture", () =>
  withPage({ bypassCSP: true }, async (page) => {
    const elsewhere = `${page.origin.replace("127.0.0.1", "localhost")}/docs/monscope`;
    await page.openFixture("blank.html");
    await page.page.evaluate((folder) => {
      const script = Object.assign(document.createElement("script"), { type: "module" });
      script.src = `${folder}/monscope-element.js`;
      document.head.append(script);
      document.body.innerHTML = `<mon-scope><img src="${folder}/stills/leader-dies.svg" alt="It dies"></mon-scope>`;
    }, elsewhere);
    const picture = page.page.getByAltText("It dies");
    const isThere = () => picture.evaluate((/** @type {HTMLImageElement} */ image) => image.naturalWidth > 0);
    await page.until(isThere, "it is there");
    assert.ok((await picture.boundingBox()).height > 100);
    await page.until(async () => page.complaints.some((text) => /blocked by CORS/.test(text)), "the console says why");
  }));

test("how the text around is set changes nothing in the element", () =>
  withPage({ reducedMotion: "reduce" }, async (page) => {
    await openWith(page, '<mon-scope scenario="leader-dies" t="25500"></mon-scope>');
    await page.expectVerdict("mon.b leads");
    const words = page.region.getByText(/./);
    const places = () =>
      words.evaluateAll((all) =>
        all.map((one) => {
          const { x, y, width, height } = one.getBoundingClientRect();
          const { cursor, textShadow, textTransform } = getComputedStyle(one);
          return [one.textContent, x, y, width, height, cursor, textShadow, textTransform].join(" ");
        }),
      );
    const before = await places();
    assert.ok(before.length > 20);
    await page.page.locator("mon-scope").evaluate((element) => {
      const host = document.createElement("div");
      host.style.cssText = `cursor: help; direction: rtl; font: italic bold 16px/3 serif; hyphens: auto;
        letter-spacing: 3px; text-align: center; text-indent: 40px; text-shadow: 1px 1px red;
        text-transform: uppercase; white-space: pre; word-break: break-all; word-spacing: 9px`;
      element.replaceWith(host);
      host.append(element);
    });
    await page.settle();
    assert.deepEqual(await places(), before);
  }));

test("it keeps a distance from the text around, unless the page says another one", () =>
  withPage({}, async (page) => {
    await openWith(page, "<p>Above</p><mon-scope></mon-scope><p>Below</p><style></style>");
    const gap = () =>
      page.page.evaluate(() => {
        const element = document.querySelector("mon-scope");
        return element.nextElementSibling.getBoundingClientRect().top - element.getBoundingClientRect().bottom;
      });
    await page.page.evaluate(() => {
      for (const text of document.querySelectorAll("p")) text.style.margin = "0";
    });
    assert.equal(await gap(), 8);
    await page.page.evaluate(() => {
      const sheet = new CSSStyleSheet();
      sheet.replaceSync("* { margin: 0 }");
      document.adoptedStyleSheets = [sheet];
    });
    assert.equal(await gap(), 0);
  }));

test("Node runs a cluster from the package, and can import the element", SMOKE, async () => {
  const program = `
    import init, { Cluster } from "monscope";
    import * as beside from "monscope/monscope.js";
    await init();
    const cluster = new Cluster({ monscope: 1, monitors: 5, seed: 42 });
    cluster.runUntil(20000);
    console.log(cluster.snapshot().leader, beside.Cluster === Cluster);`;
  const cwd = fileURLToPath(new URL("../../target/sites/bundlers/", import.meta.url));
  const { stdout } = await promisify(execFile)(process.execPath, ["--input-type=module", "-e", program], { cwd });
  assert.equal(stdout, "0 true\n");
});
