// What other people's pages and scripts refer to by name: files, directives, fenced blocks, commands.
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import path from "node:path";
import { differences, print } from "./compare.mjs";
import { isPlaying, looks, settled } from "./reading.mjs";
import { open } from "./stage.mjs";

export async function files({ browser, origin, set, site, checkout, tally, write }) {
  const text = readFileSync(path.join(set, "files/names.txt"), "utf8").replaceAll(/^#.*\n/gm, "");
  const [names, stories] = text.split(/\n\n/).map((part) => part.trim().split("\n"));
  const wanted = names.flatMap((name) =>
    name.includes("{}") ? stories.map((one) => name.replace("{}", one)) : [name],
  );
  const missing = wanted.filter((name) => !existsSync(path.join(site, "monscope", name)));
  tally.check(
    "files of the folder to embed",
    missing.map((name) => `${name} is missing`),
  );
  const packed = readdirSync(path.join(checkout, "target/dist")).some((name) => /^monscope-.*\.tgz$/.test(name));
  tally.check("the package of npm", packed ? [] : ["target/dist/monscope-….tgz is missing"]);
  tally.check("built-in scenarios", await named(browser, origin, stories));

  const file = path.join(set, "files/expected.json");
  const was = write ? {} : JSON.parse(readFileSync(file, "utf8"));
  const is = { "mdBook’s blocks": await clusters(browser, `${origin}/book/quorum.html`), ...(await sphinx()) };
  if (write) writeFileSync(file, `${print(is, Object.keys(is))}\n`);
  for (const [name, before] of Object.entries(write ? is : was)) tally.check(name, differences(before, is[name]));

  /** Builds the small handbook with the extension as `pip install ./www/sphinx` has it, and looks at its page. */
  async function sphinx() {
    const work = path.dirname(site);
    const [python, source, package_] = [pythonWithSphinx(), path.join(work, "extension"), path.join(work, "python")];
    cpSync(path.join(checkout, "www/sphinx"), source, { recursive: true });
    // `make dist` puts the page's files there, too.
    const dist = path.join(source, "sphinx_monscope/dist");
    if (!existsSync(dist)) cpSync(path.join(site, "monscope"), dist, { recursive: true });
    const call = (...words) =>
      spawnSync(python, ["-m", ...words], { encoding: "utf8", env: { ...process.env, PYTHONPATH: package_ } });
    const install = [
      "pip",
      "install",
      "--quiet",
      "--disable-pip-version-check",
      "--no-deps",
      "--target",
      package_,
      source,
    ];
    let installed = call(...install, "--no-build-isolation");
    if (installed.status !== 0) installed = call(...install);
    if (installed.status !== 0) return { "Sphinx’s page": `pip install: ${installed.stderr.trim()}` };
    const build = (kind, from, ...more) =>
      call("sphinx", "-q", "-W", "-b", kind, ...more, from, path.join(work, `sphinx-${kind}`));
    const own = path.join(set, "files/sphinx");
    const html = build("html", own);
    const other = "https://docs.example.org/tools/monscope";
    const book = build("text", own, "-D", `monscope_url=${other}`);
    const bad = path.join(work, "bad");
    mkdirSync(bad, { recursive: true });
    cpSync(path.join(own, "conf.py"), path.join(bad, "conf.py"));
    writeFileSync(path.join(bad, "index.rst"), "Bad\n===\n\n.. monscope:: leader-dies\n   :seed: many\n");
    const refused = build("html", bad);
    const words = book.status === 0 ? readFileSync(path.join(work, "sphinx-text/index.txt"), "utf8") : "";
    return {
      "Sphinx’s page":
        html.status === 0 ? await clusters(browser, `${origin}/sphinx/index.html`) : html.stderr.trim(),
      "Sphinx’s text": {
        exit: book.status,
        scenario: words.includes("at 5s kill 0"),
        link: words.includes(`${other}/?`),
      },
      "a bad option for Sphinx": { fails: refused.status !== 0, names: /index\.rst:4/.test(refused.stderr) },
    };
  }
}

/** A Python that has Sphinx: the project's, this machine's, or one of our own. */
export function pythonWithSphinx() {
  const cache = process.env.XDG_CACHE_HOME ?? path.join(homedir(), ".cache");
  const tools = path.join(cache, "monscope/tools");
  const theirs = existsSync(tools) ? readdirSync(tools).filter((name) => name.startsWith("sphinx-")) : [];
  const own = path.join(cache, "released-keeps-working/python");
  const all = [
    ...theirs.map((name) => path.join(tools, name, "bin/python")),
    "python3",
    path.join(own, "bin/python"),
  ];
  const found = all.find((python) => spawnSync(python, ["-c", "import sphinx, flit_core"]).status === 0);
  if (found) return found;
  spawnSync("python3", ["-m", "venv", own]);
  spawnSync(path.join(own, "bin/python"), ["-m", "pip", "install", "--quiet", "sphinx", "flit_core"]);
  return path.join(own, "bin/python");
}

/** What the clusters of a page show, one after the other. */
async function clusters(browser, address) {
  const page = await open(browser, address, { viewport: { width: 1280, height: 4_000 } });
  const ready = () => {
    const all = [...document.querySelectorAll("mon-scope")];
    return all.length > 0 && all.every(({ cluster }) => cluster);
  };
  const all = await page.waitForFunction(ready).catch(() => undefined);
  if (!all) return "not every cluster starts";
  await settled(page);
  const found = [];
  for (const element of await page.locator("mon-scope").all()) {
    const run = await element.evaluate(({ cluster, id, className }) => {
      const { title = "", seed = 0 } = cluster.scenario();
      const { at_ms, monitors } = cluster.snapshot();
      return { id, class: className, title, seed, monitors: monitors.length, at_ms };
    });
    const { at_ms, ...rest } = run;
    found.push({ ...rest, ...((await isPlaying(element)) ? { plays: true } : { at_ms }), ...(await looks(element)) });
  }
  await page.context().close();
  return found;
}

/** Which names of built-in scenarios don't show the story of that name. */
async function named(browser, origin, stories) {
  const page = await open(browser, `${origin}/site/blank.html`);
  const wrong = await page.evaluate(async (all) => {
    await import("/site/monscope/monscope-element.js");
    const element = document.createElement("mon-scope");
    await new Promise((resolve, reject) => {
      element.addEventListener("monscope-ready", resolve);
      element.addEventListener("monscope-error", ({ detail }) => reject(new Error(detail.message)));
      document.body.append(element);
    });
    const lost = [];
    for (const name of all) {
      const text = await (await fetch(`monscope/stills/${name}.txt`)).text();
      const title = /^title +(.+)$/m.exec(text)?.[1].trim();
      element.setAttribute("scenario", name);
      // Built-in scenarios need no download, so the change applies before the next frame.
      await new Promise(requestAnimationFrame);
      const shown = element.cluster.scenario().title;
      if (shown !== title) lost.push(`${name} shows “${shown}”`);
    }
    return lost;
  }, stories);
  await page.context().close();
  return wrong;
}

export function commands({ set, tally, run }) {
  for (const {
    run: [name, ...words],
    exit,
    prints,
    complains,
  } of JSON.parse(readFileSync(path.join(set, "files/commands.json"), "utf8"))) {
    const there = words.map((word) => (word.startsWith("scenarios/") ? path.join(set, word) : word));
    const { status, stdout, stderr } = run(name, there);
    const wrong = status === exit ? [] : [`exit status was ${exit}, is ${status}: ${stderr.trim()}`];
    if (prints && !stdout.includes(prints)) wrong.push(`does not print ${prints}`);
    if (complains && !new RegExp(complains).test(stderr)) wrong.push(`does not say ${complains}: ${stderr.trim()}`);
    tally.check(`command ${[name, ...words].join(" ")}`, wrong);
  }
}
