// What the course and the primer contain, so that no test depends on a count that a new lesson or figure changes.
import { readFileSync, readdirSync } from "node:fs";

const source = (path) => new URL(`../../${path}`, import.meta.url);
const read = (path) => readFileSync(source(path), "utf8");

/** The folders of the lessons, in order. */
export const LESSONS = read("www/course/lessons.txt").trim().split("\n");

/** The items of the path, as the stored progress names them. */
export const PATH = ["leader-dies", ...LESSONS.map((lesson) => `course/${lesson}`).toSpliced(3, 0, "be-a-monitor")];

export const STORIES = readdirSync(source("src/core/scenario/gallery"))
  .filter((file) => file.endsWith(".txt"))
  .map((file) => file.replace(".txt", ""));

/** The ids of the primer's figures, which are the same in every language. */
export const PRIMER_FIGURES = Array.from(
  read("docs/primer.md").matchAll(/<mon-figure[^>]* id="([^"]+)"/g),
  ([, id]) => id,
);
