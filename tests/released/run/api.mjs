// Programs and pages: what they got from the element and the API, they still get.
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, realpathSync, symlinkSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { stableImage } from "../../e2e/wait.mjs";
import { differences, print } from "./compare.mjs";
import { settled } from "./reading.mjs";
import { open, tool } from "./stage.mjs";

export async function api({ browser, origin, set, site, checkout, tally, write }) {
  const file = path.join(set, "api/expected.json");
  const was = write ? {} : JSON.parse(readFileSync(file, "utf8"));
  const is = { ...(await printed(browser, origin)), "the looks": await looks(browser, origin, set) };
  const { program, ...page } = write ? is : was;
  for (const [name, before] of Object.entries(page)) tally.check("api", differences(before, is[name], name));
  if (typeof is.program === "object") {
    for (const [name, before] of Object.entries(program))
      tally.check("api", differences(before, is.program[name], name));
  } else {
    tally.check("api: program.js", [is.program ?? "prints nothing"], Object.keys(program).length);
  }
  if (write) writeFileSync(file, `${print(is, ["program"])}\n`);
  tally.check("types: program.ts", types(set, site, checkout));
  tally.check("the package", await packed(browser, origin, site));
}

/** Loads what `import "monscope"` means to a bundler, and finds the files that programs name. */
async function packed(browser, origin, site) {
  const find = createRequire(path.join(path.dirname(site), "project/program.js"));
  const missing = [];
  for (const name of [
    "monscope.js",
    "monscope-element.js",
    "monscope-blocks.js",
    "stills/leader-dies.svg",
    "package.json",
  ]) {
    try {
      find.resolve(`monscope/${name}`);
    } catch (error) {
      missing.push(error.message.split("\n")[0]);
    }
  }
  const entry = path.relative(realpathSync(path.join(site, "monscope")), find.resolve("monscope"));
  const page = await open(browser, `${origin}/site/blank.html`);
  const gives = await page.evaluate(async (name) => {
    const { default: init, Cluster, MonscopeError } = await import(`/site/monscope/${name}`);
    return [init, Cluster, MonscopeError, customElements.get("mon-scope")].every((one) => typeof one === "function");
  }, entry);
  await page.context().close();
  return gives ? missing : [...missing, `${entry} gives something else`];
}

/** What page.html prints. */
async function printed(browser, origin) {
  const page = await open(browser, `${origin}/site/blank.html`);
  // The page assumes that its own scripts run before the wasm arrives, which a busy machine does not guarantee.
  const scriptsRan = page.waitForEvent("domcontentloaded");
  await page.route("**/*.wasm", (route) => scriptsRan.then(() => route.continue()));
  await page.goto(`${origin}/site/page.html`);
  await page.waitForFunction(() => document.title === "done", null, { timeout: 180_000 }).catch(() => undefined);
  const text = await page.locator("#results").textContent();
  await page.context().close();
  return text ? JSON.parse(text) : {};
}

/** Which of the colours in theme.css are in the picture, and whether fonts change it. */
async function looks(browser, origin, set) {
  const css = readFileSync(path.join(set, "api/theme.css"), "utf8");
  const colours = {};
  for (const [, name, rgb] of css.matchAll(/(--monscope-[\w-]+): rgb\((.+?)\)/g)) colours[name] = rgb;
  for (const [, name, rgb] of css.matchAll(/(::part\(\w+\)) \{\s+outline: 3px solid rgb\((.+?)\)/g))
    colours[name] = rgb;
  const page = await open(browser, `${origin}/site/theme.html`, {
    viewport: { width: 1280, height: 1920 },
    deviceScaleFactor: 2,
  });
  const ready = () => [...document.querySelectorAll("mon-scope")].every(({ cluster }) => cluster);
  await page.waitForFunction(ready).catch(() => undefined);
  await settled(page);
  const shot = () => stableImage(page, async () => (await page.screenshot()).toString("base64"));
  const before = await shot();
  const found = await page.evaluate(
    async ([png, wanted]) => {
      const bytes = Uint8Array.from(atob(png), (letter) => letter.charCodeAt(0));
      const picture = await createImageBitmap(new Blob([bytes]));
      const canvas = new OffscreenCanvas(picture.width, picture.height).getContext("2d");
      canvas.drawImage(picture, 0, 0);
      const pixels = new Uint32Array(canvas.getImageData(0, 0, picture.width, picture.height).data.buffer);
      const there = new Set(pixels);
      const isThere = (rgb) => {
        const [red, green, blue] = rgb.split(", ").map(Number);
        return there.has(((255 << 24) | (blue << 16) | (green << 8) | red) >>> 0);
      };
      return Object.entries(wanted)
        .filter(([, rgb]) => isThere(rgb))
        .map(([name]) => name);
    },
    [before, colours],
  );
  const seen = Object.fromEntries(found.map((name) => [name, true]));
  for (const name of ["--monscope-font", "--monscope-mono"]) {
    const style = (value) =>
      page.evaluate(([what, font]) => document.body.style.setProperty(what, font), [name, value]);
    await style("serif");
    const other = await shot();
    await style("");
    // It is the font that makes the difference, and not the time.
    if (other !== before && (await shot()) === before) seen[name] = true;
  }
  await page.context().close();
  return seen;
}

/** Compiles program.ts against the package's types, as a project with a bundler does. */
function types(set, site, checkout) {
  const project = path.join(path.dirname(site), "project");
  mkdirSync(path.join(project, "node_modules"), { recursive: true });
  symlinkSync(path.join(site, "monscope"), path.join(project, "node_modules/monscope"));
  writeFileSync(path.join(project, "program.ts"), readFileSync(path.join(set, "api/program.ts")));
  const options =
    "--noEmit --strict --target es2022 --lib es2022,dom,dom.iterable --module esnext --moduleResolution bundler";
  const tsc = path.join(tool(checkout, "typescript", "5.9.3"), "bin/tsc");
  try {
    execFileSync(process.execPath, [tsc, ...options.split(" "), "program.ts"], { cwd: project, encoding: "utf8" });
  } catch (error) {
    return error.stdout.trim().split("\n");
  }
  return [];
}
