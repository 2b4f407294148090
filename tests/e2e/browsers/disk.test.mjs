// An exported web page and the folders run from disk in every engine.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { test } from "node:test";
import { LESSON, download, fileUrl } from "../disk.mjs";
import { harness } from "../harness.mjs";
import { urlOf } from "../states/experiments.mjs";
import { until } from "../wait.mjs";
import { ENGINES } from "./engines.mjs";

const withPage = harness();

const elementText = () => document.querySelector("mon-scope, mon-figure")?.shadowRoot?.textContent ?? "";

/** Returns the center of the button with this label. Runs in the page. */
function findButton(label) {
  const buttons = [...document.querySelector("mon-scope").shadowRoot.querySelectorAll("button")];
  const { x, y, width, height } = buttons.find((button) => button.innerText.includes(label)).getBoundingClientRect();
  return [x + width / 2, y + height / 2];
}

for (const [name, { program, start }] of Object.entries(ENGINES)) {
  test(`monscope runs from disk in ${name}`, { skip: !program && "it is not installed" }, async (context) => {
    /** @type {Awaited<ReturnType<typeof download>>} */
    let file;
    await withPage({}, async (page) => (file = await download(await page.open(urlOf(LESSON)))));
    const page = await start();
    context.after(() => page.close());
    const expectText = (text) => until(async () => (await page.ask(elementText)).includes(text), `it says "${text}"`);

    await page.open(file.url);
    await expectText("Its host is overloaded");
    const [x, y] = await page.ask(findButton, "Continue");
    await page.click(x, y);
    await expectText("Which monitor will become the leader?");

    for (const url of [file.url, fileUrl("dist/index.html")]) {
      await page.open(`${url}?mode=troubleshoot&example=no-quorum&lang=zh`);
      await expectText("复制为 Markdown");
    }
    for (const path of ["dist/primer.html", "dist/manual/election.html", "target/embed/sphinx/index.html"]) {
      await page.open(fileUrl(path));
      await until(() => page.ask(() => Boolean(document.querySelector("mon-scope, mon-figure")["cluster"])), path);
    }

    // The host cannot look into a sandboxed frame, so this copy reports which scenario it has started.
    const report = `<script>addEventListener("monscope-ready", ({ target }) => {
      parent.postMessage(target.cluster.scenario().title, "*");
    })</script>`;
    writeFileSync(file.file, file.text + report);
    const listen = "<script>onmessage = ({ data }) => (window.started = data)</script>";
    writeFileSync(`${file.file}.html`, `${listen}<iframe sandbox="allow-scripts" src="${file.name}"></iframe>`);
    await page.open(`${file.url}.html`);
    assert.equal(await until(() => page.ask(() => window.started), "the frame has started"), "The leader hangs");
  });
}
