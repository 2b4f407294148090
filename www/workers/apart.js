// Has canvases painted on a thread of its own: the page's has enough to do. Where there can't be one (old browsers, a
// page that takes monscope from another host), the page paints them.

/** See `paintsSlowly` in loader.js. */
let isFrugal = false;

/** Once all else is there, it waits so long for the other thread, at most. */
const PATIENCE_MS = 500;

let worker;
let isThere = false;

/** The page's own painter. */
let Painter;

let nextId = 0;

/**
 * A proxy for a `Painter` in the worker. It posts copies to the worker itself, because a `MessageChannel` and
 * transferred buffers take more main-thread time per frame.
 */
class RemotePainter {
  #id = nextId++;

  constructor(canvas) {
    const control = canvas.transferControlToOffscreen();
    worker.postMessage([this.#id, "start", control], [control]);
  }

  dress(...dress) {
    worker.postMessage([this.#id, "dress", ...dress]);
  }

  paint(numbers, words) {
    worker.postMessage([this.#id, "paint", numbers, words]);
  }

  end() {
    worker.postMessage([this.#id, "end"]);
  }
}

/** Fonts that a page brings along are known to its own thread only. */
const hasFonts = () => document.fonts.size > 0;

/** Who paints a canvas; with `atHand`, at once: then there may be nobody yet. */
export function painter(canvas, atHand) {
  if (Painter && (atHand || !isThere || hasFonts())) return new Painter(canvas, isFrugal);
  return atHand ? undefined : new RemotePainter(canvas);
}

/** Lets the page paint, too. */
export async function paintHere() {
  ({ Painter } = await import("./painter.js"));
}

/**
 * Settled once somebody can paint.
 * @param {Promise<unknown>} rest until then, there is nothing to paint
 * @param {boolean} paintsSlowly
 */
export async function paintApart(rest, paintsSlowly) {
  isFrugal = paintsSlowly;
  const canBeApart = !isFrugal && !hasFonts() && HTMLCanvasElement.prototype.transferControlToOffscreen;
  await (canBeApart && !window.monscopeOffline ? startThread(rest) : paintHere());
  await rest;
  // The page's fonts may have come by now.
  if (!isThere || hasFonts()) await paintHere();
}

/**
 * Settled once the other thread is there, or it is known that there is none.
 * @returns {Promise<Event | void>}
 */
function startThread(rest) {
  return new Promise((settled) => {
    try {
      worker = new Worker(new URL("painter-worker.js", import.meta.url), { type: "module" });
      // It says so when it is there. One from another build may not understand the page.
      worker.onmessage = ({ data: build }) => {
        isThere = build === MONSCOPE_BUILD;
        if (!isThere) worker.terminate();
        settled();
      };
      worker.onerror = settled;
    } catch {
      // Refused: scripts of other hosts can't have one.
      settled();
    }
    // Whoever can't wait is painted by the page.
    const wait = () => setTimeout(settled, PATIENCE_MS);
    rest.then(wait, settled);
  });
}
