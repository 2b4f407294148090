// The JavaScript API: a cluster without a picture, steered by a program. What there is to know stands in monscope.d.ts.
import { enableClusters } from "./cluster.js";
import start, { createRun } from "./monscope-page.js";

export { Cluster, MonscopeError, attempt, release } from "./cluster.js";

const WASM = new URL("monscope-page_bg.wasm", import.meta.url);

/** Node's `fetch` reads no files. Asked for like this, its module is nothing that a bundler would look for. */
function fromFile() {
  const node = WASM.protocol === "file:" && globalThis.process?.getBuiltinModule?.("node:fs/promises");
  return node ? node.readFile(WASM) : undefined;
}

let ready;

/** Fetches the wasm, once. A failure is forgotten, so that the next call tries again. */
export default function init() {
  ready ??= start({ module_or_path: fromFile() ?? WASM })
    .then(() => enableClusters(createRun))
    .catch(async (error) => {
      ready = undefined;
      // The wasm links only with its own bindings; see src/site/stamp.rs.
      if (!/_bg\.js\b/.test(error.message)) throw error;
      await (await import("./failure.js")).refreshCache?.();
      throw new Error("monscope has been updated. Reload the page to use the new version.", { cause: error });
    });
  return ready;
}
