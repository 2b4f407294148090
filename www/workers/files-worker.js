// What takes long or is rarely asked for (see files.js), on a thread of its own or on that of the page.
import init, {
  Inputs, archive, diagnose, folder, isLog, moving, nothingOfMonitors, onlyOne, read, readingWords, simulated, steps,
} from "./monscope-files.js";
import { Painter } from "./painter.js";

/**
 * @typedef {{ colours: string[], font: string }} Theme
 * @typedef {{
 *   moves: boolean, scenario: string, name: string, text: number, light: Theme, dark: Theme, own: Theme,
 * }} Order
 * @typedef {{ name: string, done: number, all: number, words: string[] }} Progress in bytes
 */

/**
 * Draws the pictures of a run.
 * @param {string} lang
 * @param {Order} order
 */
async function draw(lang, { moves, scenario, name, text, light, dark, own }) {
  if (moves) {
    return new Blob([moving(scenario, text, own.font, light.colours, dark.colours, lang)], { type: "image/svg+xml" });
  }
  const paint = async ({ numbers, words }) => {
    const canvas = new OffscreenCanvas(1, 1);
    const painter = new Painter(canvas);
    painter.dress(own.colours, own.font);
    painter.draw(numbers, words);
    return new Uint8Array(await (await canvas.convertToBlob()).arrayBuffer());
  };
  const pictures = await Promise.all(steps(scenario, text, lang).map(paint));
  const names = pictures.map((_, nth) => `${name}-${String(nth + 1).padStart(2, "0")}.png`);
  return new Blob([archive(names, pictures)], { type: "application/zip" });
}

/** A log is known by its beginning. */
const HEAD = 1 << 16;
/** What is no log is refused beyond 64 MB; one byte more tells that it is longer. */
const MOST = (64 << 20) + 1;
/** So much of a log is read at once: streams bring less, and take three times as long. */
const PIECE = 4 << 20;
/** How often it is told how far the reading is, in milliseconds. */
const TELLS = 200;

/** Has somebody read enough? */
const reading = { isStopped: false };
/** The logs that were read last, to be looked at: a `Recording` of the wasm. @type {any} */
let recording;

/** @param {Blob} file @param {number} most */
const bytes = async (file, most) => new Uint8Array(await file.slice(0, most).arrayBuffer());

/**
 * Streams files of any size into a reader.
 * @param {string} lang
 * @param {Blob[]} files
 * @param {(progress: Progress) => void} tell
 */
async function readAll(lang, files, tell) {
  const inputs = new Inputs();
  const all = files.reduce((sum, { size }) => sum + size, 0);
  let [done, told] = [0, performance.now()];
  reading.isStopped = false;
  for (const file of files) {
    const { name = "" } = /** @type {File} */ (file);
    inputs.begin(name);
    const piece = (/** @type {number} */ from) => file.slice(from, from + PIECE).arrayBuffer();
    let next = piece(0);
    for (let from = 0; from < file.size && !reading.isStopped; from += PIECE) {
      const bytes = new Uint8Array(await next);
      // It comes while this one is read.
      next = piece(from + PIECE);
      inputs.feed(bytes);
      done += bytes.length;
      if (performance.now() - told < TELLS) continue;
      told = performance.now();
      tell({ name, done, all, words: readingWords(lang) });
      // Whether it is to stop is heard in between.
      await new Promise((heard) => setTimeout(heard));
    }
  }
  return inputs;
}

/**
 * Reads documents in whatever form they are; says what is wrong where they can't be read. Logs and status output
 * are read together; of several scenarios, only the first.
 * @param {string} lang
 * @param {Blob[]} all
 * @param {boolean} nameless with neutral names instead of those of somebody's cluster
 * @param {(progress: Progress) => void} [tell]
 * @returns {Promise<{ document?: string, says: string[], recorded?: string }>}
 */
async function open(lang, all, nameless, tell = () => {}) {
  // The beginning of a folder can't be had.
  const heads = await Promise.all(all.map((file) => bytes(file, HEAD).catch(() => undefined)));
  const files = all.filter((_, nth) => heads[nth]);
  try {
    const areLogs = heads.some((head) => head && isLog(head));
    if (areLogs) {
      const inputs = await readAll(lang, files, tell);
      recording?.free();
      recording = inputs.recording();
      if (recording) {
        const recorded = recording.overview(reading.isStopped, lang);
        return { document: recording.simulated(lang), says: [simulated(lang)], recorded };
      }
    }
    const cluster = files.length > 1 && (await readAll(lang, files, tell)).cluster(nameless, lang);
    if (cluster) return { document: cluster.document, says: cluster.remarks };
    const [first] = files;
    if (!first) return { says: [folder(lang)] };
    // What has times on all its lines may be a state all the same, but no long one.
    if (areLogs && first.size > HEAD) return { says: [nothingOfMonitors(lang)] };
    const { name = "" } = /** @type {File} */ (first);
    const { document, remarks } = read(name, await bytes(first, MOST), nameless, lang);
    return { document, says: all.length > 1 ? [...remarks, onlyOne(name, all.length, lang)] : remarks };
  } catch (error) {
    // A fault of the program is none of the document's.
    if (error instanceof WebAssembly.RuntimeError) throw error;
    return { says: error.message.split("\n") };
  }
}

/** Runs a job once the wasm is loaded. @param {(...values: any[]) => any} job */
const ready = (job) => async (/** @type {any[]} */ ...values) => {
  await init();
  return job(...values);
};

export const jobs = {
  /** @type {(lang: string, order: Order) => Promise<Blob>} */
  draw: ready(draw),
  /** @type {(lang: string, files: Blob[], nameless: boolean) => ReturnType<typeof open>} */
  open: ready((lang, files, nameless) => open(lang, files, nameless, globalThis.document ? undefined : postMessage)),
  /** What the logs tell that were read last. @type {(lang: string, what: string, ...of: unknown[]) => Promise<any>} */
  look: ready((lang, what, ...of) => recording?.[what](...of, lang)),
  /** @type {(lang: string, document: string) => Promise<string | undefined>} */
  diagnose: ready((lang, document) => diagnose(document, lang)),
};

if (!globalThis.document) {
  onmessage = async ({ data: { id, job, values } }) => {
    if (!job) {
      reading.isStopped = true;
      return;
    }
    try {
      postMessage({ id, done: await jobs[job](...values) });
    } catch (error) {
      postMessage({ id, error: error.message });
    }
  };
}
