// What can be taken along: the picture, the trace, the scenario.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtemp, readFile, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();

/** What is saved then: its name and its bytes. */
async function save(page, item) {
  const [download] = await Promise.all([page.page.waitForEvent("download"), page.export(item)]);
  return { name: download.suggestedFilename(), bytes: await readFile(await download.path()) };
}

/** Looks at a file of XML as any other program would: it must be well-formed. */
const parse = (page, text) =>
  page.page.evaluate((source) => {
    const document = new DOMParser().parseFromString(source, "image/svg+xml");
    const all = [...document.querySelectorAll("*")];
    return {
      wrong: document.querySelector("parsererror")?.textContent ?? "",
      tags: [...new Set(all.map((element) => element.localName))],
      texts: all.filter((element) => ["text", "title"].includes(element.localName)).map((text) => text.textContent),
      attributes: [...new Set(all.flatMap((element) => element.getAttributeNames()))],
      size: ["width", "height"].map((name) => Number(document.documentElement.getAttribute(name))),
    };
  }, text);

/** A scenario in the page's address. */
const address = (text, more = "") => `?autoplay=0${more}#s=${encodeURIComponent(text)}`;

for (const colorScheme of ["light", "dark"]) {
  test(`the picture is a file of its own in the colours of the page (${colorScheme})`, SMOKE, () =>
    withPage({ colorScheme }, async (page) => {
      await page.open("?scenario=leader-dies&t=25482&autoplay=0");
      const { name, bytes } = await save(page, "Image (SVG)");
      assert.equal(name, "leader-dies-25.482s.svg");
      const text = bytes.toString();
      const svg = await parse(page, text);
      assert.equal(svg.wrong, "");
      for (const said of ["mon.a", "mon.e", "mon.b leads in epoch 6", "25.482 s", "The leader dies"]) {
        assert.ok(svg.texts.some((text) => text.includes(said)), said);
      }
      assert.ok(!text.includes("var(") && !svg.tags.includes("style"), "any viewer knows its colours");
      assert.ok(!svg.attributes.some((name) => ["class", "style"].includes(name)));
      const paper = colorScheme === "light" ? "rgb(251, 250, 247)" : "rgb(16, 20, 27)";
      assert.ok(text.includes(`fill="${paper}"`));
      assert.equal(await page.region.locator("svg title").count(), 0, "nothing stays behind");
      page.assertNoComplaints();
    }));
}

test("a hostile title stays text, in the picture and in the file's name", SMOKE, () =>
  withPage({}, async (page) => {
    const title = `<script>alert(1)</script> &amp; ]]> <b onclick=x> ../x\u202egpj`;
    await page.open(address(`title ${title}\nmonitors 3\n`, "&t=1000"));
    const { name, bytes } = await save(page, "Image (SVG)");
    assert.match(name, /^script-alert-1-script-amp-b-onclick-x-x-gpj-1\.000s\.svg$/);
    const svg = await parse(page, bytes.toString());
    assert.equal(svg.wrong, "");
    assert.ok(svg.texts.includes(title), svg.texts.join("\n"));
    assert.ok(!svg.tags.includes("script") && !svg.tags.includes("b"));
    page.assertNoComplaints();
  }));

test("the PNG is the same picture, twice as fine", () =>
  withPage({}, async (page) => {
    await page.open("?scenario=leader-dies&t=19420&autoplay=0");
    const svg = (await save(page, "Image (SVG)")).bytes;
    const png = await save(page, "Image (PNG)");
    assert.equal(png.name, "leader-dies-19.420s.png");
    const { size } = await parse(page, svg.toString());
    // Any other page may load what this one saved.
    const other = await page.page.context().newPage();
    const seen = await other.evaluate(
      async ([drawn, painted]) => {
        const load = async (type, data) => {
          const image = new Image();
          image.src = `data:${type};base64,${data}`;
          await image.decode();
          return image;
        };
        const images = [await load("image/svg+xml", drawn), await load("image/png", painted)];
        const { naturalWidth: width, naturalHeight: height } = images[1];
        const [a, b] = images.map((image) => {
          const context = new OffscreenCanvas(width, height).getContext("2d");
          context.drawImage(image, 0, 0, width, height);
          return context.getImageData(0, 0, width, height).data;
        });
        const far = (x, i, y, j) => [0, 1, 2].reduce((sum, k) => sum + Math.abs(x[i + k] - y[j + k]), 0);
        let [marked, other] = [0, 0];
        for (let i = 0; i < a.length; i += 4) {
          if (far(b, i, b, 0) > 60) marked += 1;
          if (far(a, i, b, i) > 150) other += 1;
        }
        return { width, height, marked: marked / (width * height), other: other / (width * height) };
      },
      [svg.toString("base64"), png.bytes.toString("base64")],
    );
    assert.deepEqual([seen.width, seen.height], size.map((length) => length * 2));
    assert.ok(seen.marked > 0.01, `${seen.marked} of it is not paper`);
    assert.ok(seen.other < 0.002, `${seen.other} of it looks different`);
    page.assertNoComplaints();
  }));

test("a picture that moves is a file of its own, for light pages and dark ones", () =>
  withPage({}, async (page) => {
    await page.open("?scenario=leader-dies&autoplay=0");
    const { name, bytes } = await save(page, "Animation of the run (SVG)");
    assert.equal(name, "leader-dies.svg");
    const text = bytes.toString();
    // The page's own policy would complain of its style.
    const svg = await parse({ page: await page.page.context().newPage() }, text);
    assert.equal(svg.wrong, "");
    assert.ok(svg.tags.includes("animateTransform") && !svg.tags.includes("script"), svg.tags.join(" "));
    assert.ok(!text.includes("var("), "any viewer knows its colours");
    assert.ok(svg.texts.includes("mon.a leads"), "the story hides the epochs at first");
    for (const said of ["mon.b leads in epoch 6", "The leader dies"]) {
      assert.ok(svg.texts.some((text) => text.includes(said)), said);
    }
    assert.ok(text.includes("rgb(251, 250, 247)") && text.includes("rgb(16, 20, 27)"), "both papers");
    await page.region.getByText("Rendering …").waitFor({ state: "detached" });
    page.assertNoComplaints();
  }));

test("offline, an animation or slides fail with advice to check the connection", () =>
  withPage({}, async (page) => {
    await page.open("?scenario=leader-dies&autoplay=0");
    await page.page.context().setOffline(true);
    for (const format of ["Animation of the run (SVG)", "One image per step (ZIP)"]) {
      await page.export(format);
      await page.region.getByRole("alert").filter({ hasText: /not saved.*Check your connection/ }).waitFor();
    }
  }));

test("an animation that omits the first fault says so", () =>
  withPage({}, async (page) => {
    await page.open(address(`engine 1\nmonitors 1\nat 10s kill a\n${"at 20s heal\n".repeat(100)}at 1000s restart a\n`));
    await save(page, "Animation of the run (SVG)");
    await page.region.getByRole("alert").filter({ hasText: /omits the first fault, at 10/ }).waitFor();
  }));

/** Runs in a page that shows an SVG: returns the stationary texts that cross an edge of the image. */
function findClippedTexts() {
  const svg = document.querySelector("svg");
  const image = svg.getBoundingClientRect();
  // The texts of messages are positioned relative to a moving group.
  const texts = [...svg.querySelectorAll("text")].filter((text) => !text.closest("g[transform], defs"));
  // A text in a hidden group has no size.
  svg.append(...texts);
  const isClipped = (text) => {
    const { left, right, top, bottom } = text.getBoundingClientRect();
    return left < image.left || right > image.right || top < image.top || bottom > image.bottom;
  };
  return texts.filter((text) => text.textContent && isClipped(text)).map((text) => text.textContent);
}

for (const story of ["leader-dies", "why-majority"]) {
  test(`no Chinese text leaves the exported animation of ${story}`, () =>
    withPage({}, async (page) => {
      await page.open(`?scenario=${story}&autoplay=0&lang=zh`);
      await page.page.getByRole("button", { name: "分享", exact: true }).click();
      await page.page.getByRole("menuitem", { name: "导出", exact: true }).click();
      const download = page.page.waitForEvent("download");
      await page.page.getByRole("button", { name: "运行过程的动画（SVG）" }).click();
      const svg = await readFile(await (await download).path(), "utf8");
      assert.match(svg, /\p{Script=Han}{4}/u);

      const viewer = await page.page.context().newPage();
      await viewer.setContent(svg);
      assert.deepEqual(await viewer.evaluate(findClippedTexts), []);
    }));
}

test("an export that reaches the limit of 100 slides says where to continue", () =>
  withPage({}, async (page) => {
    await page.open(address("title Mine\nengine 1\nmonitors 1\nat 10s heal\nevery 1s from 11s to 119s heal\n"));
    const { bytes } = await save(page, "One image per step (ZIP)");
    assert.ok(bytes.includes("mine-001.png") && bytes.includes("mine-100.png"));
    await page.region.getByRole("alert").filter({ hasText: /first 100 slides.*--from 110s/ }).waitFor();
  }));

for (const [run, search, count] of [
  ["a story: one of each note", "?scenario=leader-dies&autoplay=0", 11],
  ["any other run: one of each deed and each leader", address("title Mine\nmonitors 3\nat 12s kill 0\n"), 2],
]) {
  test(`slides of ${run}`, SMOKE, () =>
    withPage({}, async (page) => {
      await page.open(search);
      const { name, bytes } = await save(page, "One image per step (ZIP)");
      assert.match(name, /^(leader-dies|mine)\.zip$/);
      const folder = await mkdtemp(path.join(tmpdir(), "monscope-"));
      try {
        await writeFile(path.join(folder, name), bytes);
        execFileSync("python3", ["-m", "zipfile", "-e", name, "."], { cwd: folder });
        const pictures = (await readdir(folder)).filter((file) => file.endsWith(".png")).sort();
        const stem = name.replace(".zip", "");
        const nameOf = (_, nth) => `${stem}-${String(nth + 1).padStart(2, "0")}.png`;
        assert.deepEqual(pictures, Array.from({ length: Number(count) }, nameOf));
        for (const picture of pictures) {
          const png = await readFile(path.join(folder, picture));
          // A PNG says its sides here.
          assert.deepEqual([png.readUInt32BE(16), png.readUInt32BE(20)], [1920, 1080]);
          assert.ok(png.length > 20_000, "something is on it");
        }
      } finally {
        await rm(folder, { recursive: true });
      }
      page.assertNoComplaints();
    }));
}

test("the scenario holds what was done, and gives the same run again", () =>
  withPage({}, async (page) => {
    await page.open("?scenario=leader-dies&t=9000&autoplay=0");
    await page.monitor("c").focus();
    await page.page.keyboard.press("k");
    await page.expectMonitor("c", "down");
    await page.seek(40_000);
    const scenario = (await save(page, /^Scenario/)).bytes.toString();
    assert.match(scenario, /^at 9s kill 2 by user$/m);
    const trace = await save(page, /^Trace/);
    assert.match(trace.name, /^leader-dies-\d+\.\d{3}s\.jsonl$/);
    const events = trace.bytes.toString().trimEnd().split("\n").map((line) => JSON.parse(line));
    assert.ok(events.length > 300 && events.every((event, i) => event.id === i + 1 && event.kind));

    const again = await page.page.context().newPage();
    await again.goto(`${page.origin}/docs/monscope/${address(scenario, `&t=${Math.ceil(events.at(-1).at_ms)}`)}`);
    page.page = again;
    page.region = again.getByRole("region", { name: "Monitor cluster" });
    const same = (await save(page, /^Trace/)).bytes.toString();
    assert.ok(same.startsWith(trace.bytes.toString()));
    page.assertNoComplaints();
  }));

test("texts can be copied, and the menu goes by keyboard", () =>
  withPage({ permissions: ["clipboard-read", "clipboard-write"] }, async (page) => {
    await page.open("?scenario=leader-dies&t=1000&autoplay=0");
    await page.button("Share").focus();
    const keys = page.page.keyboard;
    const focused = (item) => item.and(page.region.locator(":focus")).waitFor();
    await keys.press("Enter");
    // Nobody goes along a menu before it is there.
    await focused(page.region.getByRole("menuitem").first());
    assert.deepEqual(await page.region.getByRole("menuitem").allTextContents(), ["Link", "Embed", "Export"]);
    await keys.press("End");
    await keys.press("Enter");
    await focused(page.button("Close"));
    for (let i = 0; i < 9; i++) await keys.press("Tab");
    await focused(page.button("Copy the scenario"));
    await keys.press("Enter");
    await page.region.getByRole("status").filter({ hasText: "Copied." }).waitFor();
    assert.match(await page.page.evaluate(() => navigator.clipboard.readText()), /^title The leader dies\n/);
    page.assertNoComplaints();
  }));
