// What people do with the program and with pages. A set lists it in `program/uses.mjs` and `pages/uses.mjs`:
// `does` does it and tells what came of it, `must` is the part of that which has to stay.
import { spawn, spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readFileSync, readdirSync, symlinkSync, writeFileSync } from "node:fs";
import path from "node:path";
import { stripVTControlCharacters } from "node:util";
import { printedUrl } from "../../e2e/wait.mjs";
import { differences } from "./compare.mjs";
import { pythonWithSphinx } from "./files.mjs";
import { Reader } from "./reader.mjs";
import { embedFolder, open, scratch, tool } from "./stage.mjs";

/** The CLI, as `make dist` builds it. */
const PROGRAM = path.resolve(process.env.MONSCOPE || "target/bin/monscope");

export function monscope(words, options) {
  if (!existsSync(PROGRAM)) return { status: 127, stdout: "", stderr: `there is no ${PROGRAM}` };
  return spawnSync(PROGRAM, words, { encoding: "utf8", maxBuffer: 2 ** 28, timeout: 300_000, input: "", ...options });
}

async function each(kind, { set, tally }, toolsOf) {
  const { uses } = await import(path.join(set, kind, "uses.mjs"));
  for (const { name, does, must } of uses) {
    if (!new RegExp(process.env.RELEASED_ONLY ?? "").test(name)) continue;
    const afterwards = [];
    let wrong;
    try {
      wrong = differences(must, await does(toolsOf(afterwards)));
    } catch (error) {
      wrong = [stripVTControlCharacters(error.message).split("\n").slice(0, 3).join(" ")];
    }
    for (const tidy of afterwards) wrong.push(...(await tidy()));
    tally.check(`${kind}: ${name}`, wrong);
  }
}

/** Each use has a folder of its own, with a copy of `given/`, and the folder to embed as the package `monscope`. */
export function program(all) {
  const { set, checkout } = all;
  const work = scratch();
  let count = 0;
  return each("program", all, (afterwards) => {
    const cwd = path.join(work, `${count++}`);
    const at = (name) => path.join(cwd, name);
    cpSync(path.join(set, "program/given"), cwd, { recursive: true });
    mkdirSync(at("node_modules"));
    symlinkSync(embedFolder(checkout), at("node_modules/monscope"));
    const told = ({ status, stdout, stderr }) => ({
      exit: status,
      stdout,
      stderr,
      /** Its lines of JSON. */
      lines: () =>
        stdout
          .split("\n")
          .filter(Boolean)
          .map((line) => JSON.parse(line)),
    });
    const call = (file, words, env) =>
      told(spawnSync(file, words, { cwd, encoding: "utf8", env: { ...process.env, ...env } }));
    return {
      monscope: (line, input = "") => told(monscope(line.split(" "), { cwd, input })),
      read: (name) => readFileSync(at(name), "utf8"),
      list: (name) => readdirSync(at(name)).sort(),
      has: (name) => existsSync(at(name)),
      node: (name) => call(process.execPath, [name]),
      tsc(name) {
        const options =
          "--noEmit --strict --target es2022 --lib es2022,dom,dom.iterable " +
          "--module esnext --moduleResolution bundler";
        return call(process.execPath, [
          path.join(tool(checkout, "typescript", "5.9.3"), "bin/tsc"),
          ...options.split(" "),
          name,
        ]);
      },
      /** Builds pages with the extension of the checkout, on a computer that has the program. */
      sphinx(from, to) {
        cpSync(path.join(checkout, "www/sphinx"), at("extension"), { recursive: true });
        const dist = at("extension/sphinx_monscope/dist");
        if (!existsSync(dist)) cpSync(embedFolder(checkout), dist, { recursive: true });
        mkdirSync(at("bin"));
        symlinkSync(PROGRAM, at("bin/monscope"));
        const env = { PYTHONPATH: at("extension"), PATH: `${at("bin")}${path.delimiter}${process.env.PATH}` };
        return call(pythonWithSphinx(), ["-m", "sphinx", "-q", "-W", "-b", "html", from, to], env);
      },
      /** Starts the program, and gives the address on this computer that it prints. */
      async serve(line) {
        const child = spawn(PROGRAM, line.split(" "), { cwd });
        afterwards.push(() => (child.kill(), []));
        return new URL(await printedUrl(child)).origin;
      },
    };
  });
}

/** Each use has a fresh browser profile. The files of `pages/site/` lie beside the folder to embed, `monscope`. */
export function pages(all) {
  const { browser, origin, set, site } = all;
  cpSync(path.join(set, "pages/site"), site, { recursive: true });
  return each("pages", all, (afterwards) => {
    async function visit(address, { local = {}, ...options } = {}) {
      const page = await open(browser, `${origin}/site/blank.html`, { locale: "en-US", ...options });
      afterwards.push(async () => (await page.context().close(), page.complaints.slice(0, 1)));
      await page.evaluate((kept) => Object.entries(kept).forEach((pair) => localStorage.setItem(...pair)), local);
      const reader = await Reader.of(page);
      await page.goto(`${origin}${address}`);
      return reader;
    }
    return {
      saved: JSON.parse(readFileSync(path.join(set, "pages/saved.json"), "utf8")),
      /** The standalone page. `local`: what the browser has in its localStorage. */
      link: async (address, options) => (await visit(`/page/${address}`, options)).ready(),
      /** Somebody's own page. */
      async html(body, { lang = "en", script = "monscope-element.js", css = "", starts = true } = {}) {
        const head = `<meta charset="utf-8"><title>Ours</title><link rel="stylesheet" href="ours.css">
          <script type="module" blocking="render" src="monscope/${script}"></script>`;
        writeFileSync(path.join(site, "ours.css"), css);
        writeFileSync(path.join(site, "ours.html"), `<!doctype html><html lang="${lang}">${head}<body>${body}`);
        const reader = await visit("/site/ours.html");
        return starts ? reader.ready() : reader;
      },
    };
  });
}
