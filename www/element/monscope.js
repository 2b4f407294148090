// The JavaScript API: a cluster without a picture, steered by a program. What there is to know stands in monscope.d.ts.
import start, { Run } from "./monscope-page.js";

const MOST = 500_000;

export class MonscopeError extends Error {
  name = "MonscopeError";

  constructor(message, path = "", line = null, column = null) {
    super(message);
    Object.assign(this, { path, line, column });
  }
}

const WASM = new URL("monscope-page_bg.wasm", import.meta.url);

/** Node's `fetch` reads no files. Asked for like this, its module is nothing that a bundler would look for. */
function fromFile() {
  const node = WASM.protocol === "file:" && globalThis.process?.getBuiltinModule?.("node:fs/promises");
  return node ? node.readFile(WASM) : undefined;
}

let ready;
/** Has an element fetched it? */
let isHere = false;

/** Fetches the wasm, once. A failure is forgotten, so that the next call tries again. */
export default function init() {
  ready ??= start({ module_or_path: fromFile() ?? WASM })
    // What the wasm exports is nobody's business.
    .then(() => {})
    .catch((error) => {
      ready = undefined;
      throw error;
    });
  return ready;
}

const notYet = () => new MonscopeError("monscope is not initialized: call `await init()` first");

/** Calls the wasm, which throws a plain object that says what was wrong. */
export function attempt(call) {
  try {
    return call();
  } catch (thrown) {
    // Without its wasm, what is called isn't there.
    if (thrown instanceof TypeError) throw notYet();
    if (thrown instanceof Error) throw thrown;
    const { message, path, line, column } = thrown;
    throw new MonscopeError(message, path, line, column);
  }
}

/** Takes a cluster from whoever still has it, when its element goes. */
export let release;

export class Cluster {
  #run;
  #owned;

  static {
    release = (cluster) => {
      cluster.#run.free();
      cluster.#run = undefined;
    };
  }

  /** An element hands over its own run; everybody else a document. */
  constructor(document) {
    this.#owned = document instanceof Run;
    isHere ||= this.#owned;
    // Else it would be a matter of luck, while an element fetches it.
    if (!ready && !isHere) throw notYet();
    this.#run = this.#owned ? document : attempt(() => new Run(document));
  }

  #ask(call, argument = {}) {
    if (!this.#run) throw new MonscopeError("this cluster no longer exists: it was freed, or its element was removed");
    return attempt(() => this.#run.ask(call, argument));
  }

  /** Many events come in several answers: `ask` is given the latest one. A page can't hold more than so many. */
  #collect(ask) {
    const events = [];
    for (let more = true; more && events.length < MOST; ) {
      let some;
      [some, more] = ask(events.at(-1));
      for (const event of some) events.push(event);
    }
    return events;
  }

  step() {
    return this.#ask("step");
  }

  runUntil(at_ms) {
    return this.#collect(() => this.#ask("runUntil", { at_ms }));
  }

  apply(action) {
    return this.#ask("apply", action);
  }

  snapshot() {
    return this.#ask("snapshot");
  }

  seek(at_ms) {
    this.#ask("seek", { at_ms });
  }

  events(options) {
    return this.#collect((last) => this.#ask("events", last ? { ...options, after: last.id } : options));
  }

  scenario() {
    return this.#ask("scenario");
  }

  free() {
    if (!this.#owned && this.#run) release(this);
  }
}
