// Lists the public paths of monscope-core, including the hidden ones, from rustdoc's JSON.
//
//   node public-paths.mjs > RELEASE/paths.txt     records the checkout in the current folder as a release
import { execFileSync } from "node:child_process";
import fs from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";

/** Stands in a list for "can be written as a struct literal", which a private field would break. */
const LITERAL = "{..}";

/**
 * An item of rustdoc's JSON. Its ids are valid only in its crate.
 * @typedef {{ crate: any, id: number }} Item
 */

/**
 * Returns rustdoc's JSON for a package of the checkout at `root`.
 * @param {string} root
 * @param {string} name
 */
function rustdoc(root, name) {
  // The JSON format is unstable. Enabling it reruns some build scripts, so it has its own target folder.
  const target = path.join(root, "target/public-paths");
  const cargo = ["rustdoc", "--quiet", "--locked", `--package=${name}`, "--lib", `--target-dir=${target}`];
  const flags = ["-Zunstable-options", "--output-format=json", "--cap-lints=allow", "--document-hidden-items"];
  const args = [...cargo, "--", ...flags];
  execFileSync("cargo", args, { cwd: root, env: { ...process.env, RUSTC_BOOTSTRAP: "1" }, stdio: "inherit" });
  return JSON.parse(fs.readFileSync(path.join(target, `doc/${name.replace("-", "_")}.json`), "utf8"));
}

/**
 * Returns the item that a re-export names. Rustdoc describes it only in the JSON of the crate that defines it.
 * @param {Item} item
 * @param {any} mon The JSON of monscope-mon.
 * @returns {Item}
 */
function definition(item, mon) {
  const summary = item.crate.paths[item.id];
  if (item.crate === mon || summary?.path[0] !== "monscope_mon") return item;
  const isSame = (/** @type {any} */ it) => it.kind === summary.kind && it.path.join() === summary.path.join();
  const [id] = Object.entries(mon.paths).find(([, it]) => isSame(it));
  return { crate: mon, id: Number(id) };
}

/**
 * The names in a module, or the fields, variants, methods and constants of a type, each with its item.
 * @param {Item} parent
 * @param {any} mon The JSON of monscope-mon.
 * @returns {[string, Item | null][]}
 */
function children({ crate, id }, mon) {
  const { index } = crate;
  const { inner, attrs } = index[id];
  const { module, struct, variant, trait } = inner;
  const shape = (struct ?? variant)?.kind;
  const fields = shape?.plain ?? shape?.struct ?? { fields: shape?.tuple ?? [] };
  const impls = ((struct ?? inner.enum)?.impls ?? []).map((it) => index[it].inner.impl).filter((it) => !it.trait);
  const ids = [module?.items, trait?.items, inner.enum?.variants, fields.fields, ...impls.map((it) => it.items)];
  /** @type {any[]} */
  const found = ids.flat().flatMap((child) => {
    if (!index[child]) return [];
    const reexport = index[child].inner.use;
    if (!reexport) return [[index[child].name, { crate, id: child }]];
    const target = definition({ crate, id: reexport.id }, mon);
    return reexport.is_glob ? children(target, mon) : [[reexport.name, target]];
  });
  const isOpen = JSON.stringify(attrs).includes("non_exhaustive");
  const isLiteral = struct && !isOpen && !fields.has_stripped_fields && !fields.fields.includes(null);
  return isLiteral ? [...found, [LITERAL, null]] : found;
}

/**
 * The paths of each item in the core, including those that it re-exports from monscope-mon.
 * @param {any} core
 * @param {any} mon
 * @returns {Map<string, string[]>}
 */
function walk(core, mon) {
  const paths = new Map();
  const visit = (/** @type {Item} */ parent, /** @type {string} */ prefix) => {
    const isModule = parent.crate.index[parent.id].inner.module;
    const crateName = parent.crate === mon ? "mon" : "core";
    for (const [name, child] of children(parent, mon)) {
      // Each re-export of a module repeats its names, but a member belongs to its type under any path.
      const key = isModule ? `${prefix}${name}` : `${crateName} ${parent.id} ${name}`;
      paths.set(key, [...(paths.get(key) ?? []), `${prefix}${name}`]);
      if (child?.crate.index[child.id]) visit(child, `${prefix}${name}::`);
    }
  };
  visit({ crate: core, id: core.root }, "");
  return paths;
}

/**
 * Returns the paths of each public item, shortest first.
 * @param {string} root A checkout.
 */
export function publicItems(root) {
  const items = [...walk(rustdoc(root, "monscope-core"), rustdoc(root, "monscope-mon")).values()];
  return items.map((paths) => paths.sort((a, b) => a.length - b.length || (a < b ? -1 : 1)));
}

/**
 * Reads a list with one line for each module or type: `owner: name name`.
 * @param {string} text
 */
export function parsePaths(text) {
  const lines = text.trimEnd().split("\n").map((line) => line.split(" "));
  return lines.flatMap(([owner, ...names]) => names.map((name) => `${owner}:${name}`.replace(/^crate::/, "")));
}

/** @param {string[][]} items */
function formatPaths(items) {
  /** @type {Map<string, string[]>} */
  const owners = new Map();
  const promised = items.flatMap((paths) => paths.find((it) => !isInternal(it)) ?? []);
  for (const [, owner = "crate", name] of promised.sort().map((it) => /^(?:(.*)::)?(.*)$/.exec(it))) {
    owners.set(owner, [...(owners.get(owner) ?? []), name]);
  }
  return [...owners].map(([owner, names]) => `${owner}: ${names.join(" ")}\n`).join("");
}

/** @param {string} itemPath */
function isInternal(itemPath) {
  return itemPath.split("::")[0] === "internal";
}

if (process.argv[1] === fileURLToPath(import.meta.url)) process.stdout.write(formatPaths(publicItems(process.cwd())));
