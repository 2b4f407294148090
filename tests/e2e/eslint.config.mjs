// The usual mistakes, in all JavaScript; `tsc` finds unknown names and wrong types. And nothing in www/ is newer than
// the oldest browsers that can show the page, by the tables of what came when.
import css from "@eslint/css";
import js from "@eslint/js";
import compat from "eslint-plugin-compat";
import since from "eslint-plugin-es-x";

const OLDEST = ["chrome 105", "firefox 110", "safari 16.4"];

/** Of early 2023, like two of these browsers. */
const CONTAINERS = ["container", "container-type"];

/** What is not missed where it isn't known: lines break elsewhere, a scroll bar stays. */
const NICETIES = [
  "accent-color",
  "contain-intrinsic-size",
  "content-visibility",
  "hyphens",
  "overscroll-behavior",
  "resize",
  "scrollbar-width",
  "text-size-adjust",
  "text-wrap",
];

/** Known long before; only an odd case of each came later. */
const OLD = ["outline", "paint-order", "user-select"];

export default [
  { ignores: ["**/node_modules/", "www/sphinx/"] },
  {
    files: ["**/*.js", "**/*.mjs"],
    ...js.configs.recommended,
    linterOptions: { reportUnusedDisableDirectives: "error" },
    rules: {
      ...js.configs.recommended.rules,
      "no-undef": "off",
      "no-unused-vars": ["error", { args: "after-used", ignoreRestSiblings: true }],
      "array-callback-return": "error",
      eqeqeq: "error",
      "no-self-compare": "error",
      "no-unmodified-loop-condition": "error",
      "no-unreachable-loop": "error",
      "no-unused-expressions": ["error", { allowShortCircuit: true }],
      "no-useless-return": "error",
      "prefer-const": "error",
    },
  },
  {
    files: ["tests/**/*.js", "tests/**/*.mjs"],
    ignores: ["tests/e2e/wait.mjs"],
    rules: {
      "no-restricted-syntax": [
        "error",
        ...[
          "Identifier[name=/^(waitForTimeout|setTimeout|setInterval|sleep)$/]",
          "ImportDeclaration[source.value=/^(node:)?timers/]",
          "CallExpression[callee.object.name=/^(Date|performance)$/][callee.property.name='now']",
          "Literal[value=/^networkidle/]",
        ].map((selector) => ({
          selector,
          message: 'Tests must not depend on real time. Wait for a condition (wait.mjs), or use clock: "manual".',
        })),
      ],
    },
  },
  {
    files: ["**/*.css"],
    language: "css/css",
    // It has no rules for conditions with "or" yet.
    languageOptions: { tolerant: true },
    plugins: { css },
    rules: {
      "css/use-baseline": [
        "error",
        {
          available: 2022,
          allowAtRules: ["container"],
          allowProperties: [...CONTAINERS, ...NICETIES, ...OLD],
          allowUnits: ["cqh"],
          // Old in grid tracks, which are its only use here. The rule's data is for `width` and `height`.
          allowFunctions: ["fit-content"],
        },
      ],
    },
  },
  {
    files: ["www/**/*.js"],
    ignores: ["www/page/needs.js"],
    ...compat.configs["flat/recommended"],
    settings: { browsers: OLDEST, "es-x": { aggressive: true } },
  },
  {
    files: ["www/**/*.js"],
    ignores: ["www/page/needs.js"],
    rules: {
      ...since.configs["flat/restrict-to-es2022"].rules,
      // Arrays have methods of the same names.
      ...Object.fromEntries(
        Object.keys(since.rules)
          .filter((rule) => rule.startsWith("no-iterator-prototype-"))
          .map((rule) => [`es-x/${rule}`, "off"]),
      ),
    },
    plugins: { "es-x": since },
  },
  // It speaks to the browsers that are too old.
  { files: ["www/page/needs.js"], languageOptions: { sourceType: "script" }, ...since.configs["flat/restrict-to-es5"] },
];
