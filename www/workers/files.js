// What a wasm of its own does, on a thread of its own where there can be one: pictures of a whole run, documents in
// whatever form people have them, and what is wrong with a cluster.

/** @typedef {typeof import("./files-worker.js").jobs} Jobs */
/** @typedef {import("./files-worker.js").Progress} Progress */

/** @type {Worker | undefined} */
let worker;
let count = 0;
/** Whoever waits for files to be read. @type {((progress: Progress) => void) | undefined} */
let hear;
/**
 * What the thread was asked for.
 * @type {Map<number, { resolve: (done: any) => void, reject: (error: Error) => void }>}
 */
const asked = new Map();

/** Ends the thread; whoever waits for it does without. */
function end() {
  worker?.terminate();
  worker = undefined;
  for (const { resolve } of asked.values()) resolve(undefined);
  asked.clear();
}

/**
 * Has it done on the thread. `undefined`: none can be had.
 * @param {string} job
 * @param {unknown[]} values
 */
function apart(job, values) {
  try {
    if (!worker) {
      worker = new Worker(new URL("files-worker.js", import.meta.url), { type: "module" });
      worker.onerror = end;
      worker.onmessage = ({ data }) => {
        const { id, done, error } = data;
        if (!id) {
          hear?.(data);
          return;
        }
        const { resolve, reject } = asked.get(id);
        asked.delete(id);
        if (error) reject(new Error(error));
        else resolve({ done });
      };
    }
    const id = (count += 1);
    worker.postMessage({ id, job, values });
    return new Promise((resolve, reject) => asked.set(id, { resolve, reject }));
  } catch {
    // Refused: scripts of other hosts can't have one.
    return undefined;
  }
}

/**
 * @template {keyof Jobs} Job
 * @param {Job} job
 * @param {Parameters<Jobs[Job]>} values the first is the language tag
 * @returns {Promise<Awaited<ReturnType<Jobs[Job]>>>}
 */
export async function ask(job, ...values) {
  const answer = await apart(job, values);
  if (answer) return answer.done;
  const { jobs } = await import("./files-worker.js");
  return /** @type {any} */ (jobs[job])(...values);
}

/**
 * Reads a document in whatever form it is. Logs are shown as the run that they tell of, over the page.
 * @param {string | Blob | Iterable<Blob>} source
 * @param {boolean} nameless
 * @param {Element | undefined} at a part of the page that wants it
 * @param {string} lang
 */
export async function open(source, nameless, at, lang) {
  const whole = typeof source === "string" ? new Blob([source]) : source;
  const files = whole instanceof Blob ? [whole] : [...whole];
  const place = at?.closest("dialog") ?? at?.closest(".monscope");
  const page = /** @type {HTMLElement | undefined} */ (at?.closest(".page"));
  const view = () => import("./recording.js");
  let isOver = false;
  const stop = () => worker?.postMessage({});
  hear = place && (async (progress) => {
    const { tell } = await view();
    if (!isOver) tell(place, progress, stop);
  });
  const opened = await ask("open", lang, files, nameless);
  isOver = true;
  hear = undefined;
  place?.querySelector(":scope > .reading")?.remove();
  // Whoever looks at logs already adds some.
  if (!opened?.recorded || !page || page.matches(".recording")) return opened;
  /** @type {HTMLDialogElement | null} */ (at.closest("dialog"))?.close();
  return (await view()).show(page, files, opened);
}

/**
 * The colours and the font of an element, if its page were light or dark.
 * @param {Element} element
 * @param {string[]} hues
 * @param {string} scheme
 */
function themeOf(element, hues, scheme) {
  const probe = document.createElement("i");
  probe.hidden = true;
  probe.style.colorScheme = scheme;
  element.append(probe);
  const style = getComputedStyle(probe);
  const colours = hues.map((hue) => {
    probe.style.color = `var(--${hue})`;
    return style.color;
  });
  const font = style.fontFamily;
  probe.remove();
  return { colours, font };
}

/**
 * Draws the run of a document.
 * @param {boolean} moves one picture that moves, or one for each step
 * @param {string} scenario
 * @param {string} name what the names of several files begin with
 * @param {number} text how wide the font is
 * @param {Element} page its colours are those of the pictures
 * @param {string} names the names of the colours
 * @param {string} lang
 */
export function make(moves, scenario, name, text, page, names, lang) {
  const [light, dark, own] = ["light", "dark", "inherit"].map((scheme) => themeOf(page, names.split(" "), scheme));
  return ask("draw", lang, { moves, scenario, name, text, light, dark, own });
}
