// Runs what was written against a released version against the build in the current folder (a checkout of the project).
//
//   node main.mjs FOLDER…            each FOLDER is one release: scenarios/, links/, api/, files/, pages/, program/
//   node main.mjs --write FOLDER     writes down what this build does as what has to stay
//   node main.mjs --share FOLDER     prints the links that people get after what links/by-hand.mjs does
//
// MONSCOPE names the CLI to test. RELEASED_ONLY filters the items of pages/ and program/ by name.
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { api } from "./api.mjs";
import { Tally } from "./compare.mjs";
import { commands, files } from "./files.mjs";
import { links, share } from "./links.mjs";
import { byCommand, inPage } from "./scenarios.mjs";
import { embedFolder, launch, lay, scratch, serve } from "./stage.mjs";
import { monscope, pages, program } from "./uses.mjs";

const words = process.argv.slice(2);
const write = words.includes("--write");
const sets = words.filter((word) => !word.startsWith("--")).map((word) => path.resolve(word));
const checkout = process.cwd();
const embedded = embedFolder(checkout);
if (!embedded || !existsSync(path.join(checkout, "dist/index.html"))) {
  console.log("no dist/ or no target/dist/monscope-…: `make dist` first");
  process.exit(1);
}

const tally = new Tally();
const found = {};
/** Does those checks for which a set has something; one that can't go on is a difference, too. */
async function each(checks, all) {
  for (const [folder, check] of checks) {
    if (!existsSync(path.join(all.set, folder))) continue;
    try {
      await check({ ...all, tally, write, found });
    } catch (error) {
      tally.check(folder, [`${error.message.split("\n")[0]}: the rest of it was not tried`]);
    }
  }
}

const browser = await launch(checkout);
for (const set of sets) {
  const work = scratch();
  const site = lay(path.join(work, "site"), path.join(set, "api"), embedded);
  writeFileSync(path.join(site, "blank.html"), "<!doctype html><title>Blank</title>");
  const book = lay(path.join(work, "book"), path.join(set, "files/mdbook"), embedded);
  const sphinx = path.join(work, "sphinx-html");
  mkdirSync(sphinx);
  const folders = { "/page/": path.join(checkout, "dist"), "/site/": site, "/book/": book, "/sphinx/": sphinx };
  const { origin, close } = await serve(folders, ["/sphinx/"]);
  const all = { browser, origin, set, site, checkout };
  if (words.includes("--share")) console.log(JSON.stringify(await share(all), null, 1));
  else
    await each(
      [
        ["scenarios", inPage],
        ["api", api],
        ["links", links],
        ["files", files],
        ["pages", pages],
      ],
      all,
    );
  close();
}
await browser.close();
if (words.includes("--share")) process.exit();

for (const set of sets) {
  // The first release had the examples `headless` and `still` instead of the CLI.
  const run = existsSync(path.join(set, "program")) ? (_, words) => monscope(["run", ...words]) : buildExamples();
  await each(Object.entries({ scenarios: byCommand, files: commands, program }), { set, checkout, run });
}
console.log(`${tally.good} of ${tally.all} keep working`);
process.exitCode = tally.good === tally.all ? 0 : 1;

/** Builds the first release's examples, and returns a function that runs one. */
function buildExamples() {
  const args = ["build", "--quiet", "--profile=test", "--example=headless", "--example=still"];
  execFileSync("cargo", args, { stdio: "inherit" });
  return (/** @type {string} */ name, /** @type {string[]} */ args) =>
    spawnSync(path.join(checkout, "target/debug/examples", name), args, { encoding: "utf8", maxBuffer: 2 ** 28 });
}
