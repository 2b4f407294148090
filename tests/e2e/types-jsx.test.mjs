// The declaration of <mon-figure> compiles in projects with and without React.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { SMOKE } from "./variants.mjs";

const resolve = (name) => fileURLToPath(new URL(name, import.meta.url));
const OPTIONS = "--noEmit --strict --skipDefaultLibCheck --target es2022 --module esnext --moduleResolution bundler";

/** Compiles a project outside the checkout, where TypeScript finds React only if `hasReact` is set. */
function compile(source, { hasReact }) {
  const project = mkdtempSync(path.join(tmpdir(), "monscope-jsx-"));
  const install = (from, to) => cpSync(resolve(from), path.join(project, "node_modules", to), { recursive: true });
  try {
    install("../../www/element", "monscope");
    install("../../www/package.json", "monscope/package.json");
    for (const name of hasReact ? ["@types/react", "csstype"] : []) install(`node_modules/${name}`, name);
    writeFileSync(path.join(project, "main.tsx"), `import "monscope/figure";\n${source}`);
    const args = [...OPTIONS.split(" "), "--jsx", hasReact ? "react-jsx" : "preserve", "main.tsx"];
    const compiler = resolve("node_modules/typescript/bin/tsc");
    const { status, stdout } = spawnSync(process.execPath, [compiler, ...args], { cwd: project, encoding: "utf8" });
    assert.equal(status, 0, stdout);
  } finally {
    rmSync(project, { recursive: true });
  }
}

test("a React project needs no declaration of its own, and its callbacks and components keep their types", SMOKE, () =>
  compile(
    `import type { ComponentProps, JSX } from "react";
    export const plain = <div><mon-figure from="10s" steps /></div>;
    export const loose = <mon-figure steps="true" style={{ "--monscope-leader": "red" }} />;
    export const from: ComponentProps<"mon-figure">["from"] = "10s";
    export const figure = <mon-figure ref={(it) => void it?.cluster} onClick={(event) => event.clientX} />;

    export const Box = ({ as: Tag }: { as: keyof JSX.IntrinsicElements }) => <Tag className="box" />;
    export interface Props extends ComponentProps<"mon-figure"> { caption: string }
    const Figure = (props: Omit<ComponentProps<"mon-figure">, "src">) => <mon-figure {...props} />;
    export const wrapped = <Figure onClick={(event) => event.clientX} />;`,
    { hasReact: true },
  ));

for (const props of [
  "HTMLAttributes<HTMLElement>",
  "DetailedHTMLProps<HTMLAttributes<MonFigureElement>, MonFigureElement>",
  "{ style?: string; ref?: unknown }",
]) {
  test(`a React project can declare the element itself, with ${props}`, SMOKE, () =>
    compile(
      `import type { MonFigureElement } from "monscope/figure";
      import type { DetailedHTMLProps, HTMLAttributes } from "react";
      declare module "react" {
        namespace JSX {
          interface IntrinsicElements { "mon-figure": ${props} & { from?: string } }
        }
      }
      export const figure = <mon-figure from="10s" />;`,
      { hasReact: true },
    ));
}

test("a project without React keeps its global JSX namespace", SMOKE, () =>
  compile(
    `declare global { namespace JSX { interface IntrinsicElements { [tag: string]: unknown } } }
    export const box = <div />;`,
    { hasReact: false },
  ));
