// No released path of monscope-core disappears.
import assert from "node:assert/strict";
import fs from "node:fs";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { parsePaths, publicItems } from "./public-paths.mjs";

test("every released path exists", () => {
  // This release has all the paths that are still promised to the earlier ones.
  const released = parsePaths(fs.readFileSync(new URL("18415e13/paths.txt", import.meta.url), "utf8"));
  const current = new Set(publicItems(fileURLToPath(new URL("../../..", import.meta.url))).flat());
  assert.ok(released.includes("Player::advance_to") && released.includes("text::Phrase::CaseStop"));
  assert.deepEqual(released.filter((path) => !current.has(path)), []);
});
