// Every block of HTML and JavaScript in the manual, as a reader pastes it into a page beside the folder of `make dist`.
// tests/documents/manual.rs sees to it that no block is of a kind that nobody tries.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { describe, test } from "node:test";
import { fileURLToPath } from "node:url";
import { expectFailover } from "./failover-figure.mjs";
import { harness } from "./harness.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();

const root = fileURLToPath(new URL("../../", import.meta.url));
const pages = ["README.md", "README.zh.md", "www/README.md", "www/sphinx/README.md"];
/** What the settings of the example sites say, which `make examples` builds. */
const settings = [];
for (const folder of ["docs", "examples/embed"]) {
  const names = readdirSync(root + folder, { encoding: "utf8", recursive: true });
  const texts = names.filter((name) => name.endsWith(".md") && !name.includes("node_modules"));
  pages.push(...texts.map((name) => `${folder}/${name}`));
  const others = names.filter((name) => /\.(hbs|html|js|json|mjs|yml)$/.test(name));
  settings.push(...others.map((name) => flat(readFileSync(`${root}${folder}/${name}`, "utf8"))));
}

/** Without what lines begin with. */
function flat(text) {
  return text.replace(/^ +/gm, "").trim();
}

const isSetting = (code) => settings.some((text) => text.includes(flat(code)));

/** The blocks of these kinds, with their places. */
function blocks(...kinds) {
  const found = [];
  for (const path of pages) {
    const text = readFileSync(root + path, "utf8");
    for (const { 1: kind, 2: code, index } of text.matchAll(/^```(\w+)\n(.*?)^```$/gms)) {
      const place = `${path}:${text.slice(0, index).split("\n").length}`;
      if (kinds.includes(kind)) found.push({ place, code });
    }
  }
  assert.ok(found.length > 0);
  return found;
}

/** Opens a page with these lines in it, in the folder of somebody who embeds. */
async function paste(page, lines) {
  const address = `${page.origin}/embed/html/pasted.html`;
  const body = `<!doctype html><meta charset="utf-8"><title>Theirs</title>\n${lines}`;
  await page.page.route(address, (route) => route.fulfill({ contentType: "text/html", body }));
  await page.page.goto(address);
}

describe("the manual", SMOKE, () => {
  for (const { place, code } of blocks("html")) {
    const isForReaders = code.startsWith("<noscript>");
    test(`HTML of ${place} shows what it says`, () =>
      withPage({ clock: "manual", javaScriptEnabled: !isForReaders }, async (page) => {
        if (isForReaders) {
          const picture = page.page.waitForResponse(/\.svg$/);
          await paste(page, code);
          assert.equal((await picture).status(), 200);
          await page.page.getByRole("img").waitFor();
        } else if (code.includes("<mon-figure")) {
          await paste(page, code);
          await expectFailover(page);
          page.assertNoComplaints();
        } else {
          await paste(page, code);
          const within = code.includes("<iframe") ? page.page.frameLocator("iframe") : page.page;
          const headline = within.locator("mon-scope").getByRole("heading", { level: 1 });
          await headline.waitFor();
          await page.expectVisible(headline.filter({ hasText: "leads" }));
          page.assertNoComplaints();
        }
      }));
  }

  test("the figure's Markdown and reStructuredText are those of the examples", () => {
    const read = (name) => flat(readFileSync(root + name, "utf8"));
    for (const [name, start] of [["mdbook/src/index.md", "```"], ["sphinx/index.rst", ":mon-do:"]]) {
      const example = read(`examples/embed/figures/${name}`);
      assert.ok(read("docs/integrations.md").includes(example.slice(example.indexOf(start))), name);
    }
  });

  for (const { place, code } of blocks("handlebars", "json", "yaml")) {
    test(`the setting of ${place} is that of an example`, () => assert.ok(isSetting(code)));
  }

  for (const { place, code } of blocks("js").filter((block) => !isSetting(block.code))) {
    test(`JavaScript of ${place} runs`, () =>
      withPage({}, async (page) => {
        const imports = code.match(/^import "[^.][^"]*"/gm);
        if (imports) {
          // These need a bundler, so the example sites test them.
          for (const line of imports) assert.ok(isSetting(line), `an example has ${line}`);
          return;
        }
        const said = page.page.waitForEvent("console");
        await paste(page, `<script type="module">${code}</script>`);
        const [victories, snapshot] = await Promise.all((await said).args().map((value) => value.jsonValue()));
        assert.equal(victories.at(-1).kind, "victory");
        assert.equal(snapshot.leader, 1);
        page.assertNoComplaints();
      }));
  }
});

describe("the served articles", () => {
  for (const viewport of [{ width: 1366, height: 657 }, { width: 360, height: 640 }]) {
    test(`the primer's first screen has a whole live figure at ${viewport.width} px`, () =>
      withPage({ viewport }, async (page) => {
        for (const name of ["primer", "primer.zh"]) {
          await page.page.goto(`${page.origin}/docs/monscope/${name}.html`);
          const figure = page.page.locator("mon-figure").first();
          await figure.getByRole("slider").waitFor();
          const { y, height } = await figure.boundingBox();
          assert.ok(y + height <= viewport.height, `${name}: the figure ends at ${y + height} px`);
        }
        page.assertNoComplaints();
      }));

    test(`the guide opens with its figure, and then has compact links to its sections at ${viewport.width} px`, () =>
      withPage({ viewport }, async (page) => {
        for (const [chapter, name] of [["election", "On this page"], ["election.zh", "本页内容"]]) {
          await page.page.goto(`${page.origin}/docs/monscope/manual/${chapter}.html`);
          const contents = page.page.getByRole("navigation", { name });
          const [links, headings] = [contents.getByRole("link"), page.page.locator("main > h2")];
          assert.deepEqual(await links.allTextContents(), await headings.allTextContents());
          const box = await contents.boundingBox();
          const figureBox = await page.page.locator("mon-figure").first().boundingBox();
          assert.ok(figureBox.y < viewport.height * 0.7, JSON.stringify(figureBox));
          assert.ok(box.y < figureBox.y + figureBox.height + viewport.height, JSON.stringify(box));
          assert.ok(box.height < viewport.height / 2, JSON.stringify(box));
          await links.last().click();
          assert.ok(Math.abs((await headings.last().boundingBox()).y) < 2, "the section is at the top");
        }
      }));
  }
});
