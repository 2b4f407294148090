// The public API of monscope-core neither shrinks nor grows by accident.
import assert from "node:assert/strict";
import fs from "node:fs";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { isInternal, parsePaths, publicItems } from "./public-paths.mjs";

const read = (name) => fs.readFileSync(new URL(name, import.meta.url), "utf8");
// This release has all the paths that are still promised to the earlier ones.
const released = new Set(parsePaths(read("9464ffa1/paths.txt")));
const items = publicItems(fileURLToPath(new URL("../../..", import.meta.url)));

test("every released path exists", () => {
  const current = new Set(items.flatMap(({ paths }) => paths));
  assert.ok(released.has("Player::advance_to") && released.has("text::Phrase::CaseStop"));
  assert.deepEqual([...released].filter((path) => !current.has(path)), []);
});

test("every new path is documented or internal", () => {
  const manual = read("../../../docs/compatibility.md");
  const isAccepted = ({ paths, isDocumented }) =>
    isDocumented ||
    paths.every(isInternal) ||
    paths.some((path) => released.has(path) || manual.includes(`\`${path}\``));
  assert.deepEqual(
    items.filter((item) => !isAccepted(item)).map(({ paths }) => paths[0]),
    [],
    "make these private, export them from `internal`, or name their full paths in docs/compatibility.md",
  );
});
