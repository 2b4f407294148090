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
 * Returns rustdoc's JSON for the checkout at `root`.
 * @param {string} root
 */
function rustdoc(root) {
  // The JSON format is unstable. Enabling it reruns some build scripts, so it has its own target folder.
  const target = path.join(root, "target/public-paths");
  const cargo = ["rustdoc", "--quiet", "--locked", "--package=monscope-core", "--lib", `--target-dir=${target}`];
  const flags = ["-Zunstable-options", "--output-format=json", "--cap-lints=allow", "--document-hidden-items"];
  const args = [...cargo, "--", ...flags];
  execFileSync("cargo", args, { cwd: root, env: { ...process.env, RUSTC_BOOTSTRAP: "1" }, stdio: "inherit" });
  return JSON.parse(fs.readFileSync(path.join(target, "doc/monscope_core.json"), "utf8"));
}

/**
 * The names in a module, or the fields, variants, methods and constants of a type, each with its item's id.
 * @param {any} index
 * @param {any} item
 * @returns {[string, number | string][]}
 */
function children(index, { id, inner, attrs }) {
  const { module, struct, variant, trait } = inner;
  const shape = (struct ?? variant)?.kind;
  const fields = shape?.plain ?? shape?.struct ?? { fields: shape?.tuple ?? [] };
  const impls = ((struct ?? inner.enum)?.impls ?? []).map((it) => index[it].inner.impl).filter((it) => !it.trait);
  const ids = [module?.items, trait?.items, inner.enum?.variants, fields.fields, ...impls.map((it) => it.items)];
  /** @type {any[]} */
  const found = ids.flat().flatMap((child) => {
    const reexport = index[child]?.inner.use;
    if (reexport?.is_glob) return children(index, index[reexport.id]);
    if (reexport) return [[reexport.name, reexport.id]];
    return index[child] ? [[index[child].name, child]] : [];
  });
  const isOpen = JSON.stringify(attrs).includes("non_exhaustive");
  const isLiteral = struct && !isOpen && !fields.has_stripped_fields && !fields.fields.includes(null);
  return isLiteral ? [...found, [LITERAL, `${id}${LITERAL}`]] : found;
}

/**
 * The paths of each item in a crate's JSON.
 * @param {any} crate
 * @returns {Map<number | string, string[]>}
 */
function walk({ index, root }) {
  const paths = new Map();
  const visit = (/** @type {any} */ item, /** @type {string} */ prefix) => {
    for (const [name, id] of children(index, item)) {
      // Each re-export of a module repeats its names, but a member belongs to its type under any path.
      const key = item.inner.module ? `${prefix}${name}` : id;
      paths.set(key, [...(paths.get(key) ?? []), `${prefix}${name}`]);
      if (index[id]) visit(index[id], `${prefix}${name}::`);
    }
  };
  visit(index[root], "");
  return paths;
}

/**
 * Returns the paths of each public item, shortest first.
 * @param {string} root A checkout.
 */
export function publicItems(root) {
  const items = [...walk(rustdoc(root)).values()];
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
