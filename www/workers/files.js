// Carries jobs to the worker (src/page/worker) and their responses back. Only Rust knows what the bytes mean.

/**
 * @typedef {{
 *   resolve: (result: Uint8Array) => void, reject: (error: Error) => void, progress: (response: Uint8Array) => void,
 * }} Job
 */

/** Resolves to `undefined` if the page cannot start a worker. @type {Promise<Worker | undefined> | undefined} */
let starting;
let lastId = 0;
/** The running jobs, by id. @type {Map<number, Job>} */
const jobs = new Map();

/** @param {{ id: number, progress?: Uint8Array, result?: Uint8Array, error?: string }} message */
function receive({ id, progress, result, error }) {
  const job = jobs.get(id);
  if (progress) {
    job?.progress(progress);
    return;
  }
  jobs.delete(id);
  if (result) job?.resolve(result);
  else job?.reject(new Error(error));
}

/** @returns {Promise<Worker | undefined>} */
function start() {
  return new Promise((resolve) => {
    const worker = new Worker(new URL("files-worker.js", import.meta.url), { type: "module" });
    worker.onmessage = ({ data }) => {
      if (!data.isReady) receive(data);
      else if (data.build === MONSCOPE_BUILD) resolve(worker);
      else {
        // `run` then imports the same script, which reports the mismatch.
        worker.terminate();
        resolve(undefined);
      }
    };
    // The script did not load, or the wasm has crashed. The next job starts a new worker.
    worker.onerror = ({ message }) => {
      worker.terminate();
      starting = undefined;
      resolve(undefined);
      for (const id of [...jobs.keys()]) receive({ id, error: message });
    };
  });
}

/**
 * Runs a job, and returns its last response.
 * @param {Uint8Array} request
 * @param {File[]} files
 * @param {(response: Uint8Array) => void} progress
 * @param {AbortSignal} signal asks the job to finish early
 * @returns {Promise<Uint8Array>}
 */
export async function run(request, files, progress, signal) {
  // A script from another origin may not start a worker, and a worker cannot read the packed scripts.
  if (!window.monscopeOffline) starting ??= start().catch(() => undefined);
  const worker = await starting;
  if (!worker) return (await import("./files-worker.js")).runJob(request, files, progress, signal);
  const id = (lastId += 1);
  const cancel = () => worker.postMessage({ id });
  worker.postMessage({ id, request, files });
  if (signal.aborted) cancel();
  else signal.addEventListener("abort", cancel);
  return new Promise((resolve, reject) => jobs.set(id, { resolve, reject, progress }));
}
