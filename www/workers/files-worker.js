// Loads the worker's wasm and runs its jobs. files.js starts this module as a worker, or imports it if it cannot.
import init, { run } from "./monscope-files.js";
import { Painter } from "./painter.js";
import * as telling from "./telling.js";

const WASM = new URL("monscope-files_bg.wasm", import.meta.url);

/** @type {Promise<unknown> | undefined} */
let loading;

/** Concurrent jobs must share one instance. A failure is forgotten, so that the next job tries again. */
function load() {
  loading ??= init({ module_or_path: telling.fetchAsset(WASM) }).catch((/** @type {unknown} */ error) => {
    loading = undefined;
    throw error;
  });
  return loading;
}

/**
 * Paints a display list as a PNG.
 * @param {Float32Array} numbers
 * @param {string} words
 * @param {string[]} colours
 * @param {string} font
 */
async function paint(numbers, words, colours, font) {
  const canvas = new OffscreenCanvas(1, 1);
  const painter = new Painter(canvas);
  painter.dress(colours, font);
  painter.draw(numbers, words);
  return (await canvas.convertToBlob()).arrayBuffer();
}

/** Yields to the event loop. A timer would be delayed by 4 ms, and by a second in a background tab. */
function nextTask() {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.onmessage = () => resolve(port1.close());
    port2.postMessage(undefined);
  });
}

/** @type {typeof import("./files.js").run} */
export async function runJob(request, files, progress, signal) {
  await load();
  return run(request, files, { progress, paint, nextTask, isCancelled: () => signal.aborted });
}

if (!globalThis.document) {
  /** The running jobs, by id. @type {Map<number, AbortController>} */
  const jobs = new Map();
  // A message without a request cancels its job.
  onmessage = async ({ data: { id, request, files } }) => {
    if (!request) {
      jobs.get(id)?.abort();
      return;
    }
    const controller = new AbortController();
    jobs.set(id, controller);
    try {
      const result = await runJob(request, files, (progress) => postMessage({ id, progress }), controller.signal);
      postMessage({ id, result });
    } catch (error) {
      postMessage({ id, error: String(error) });
    }
    jobs.delete(id);
  };
  postMessage({ isReady: true, build: MONSCOPE_BUILD });
}
