// The classes of the JavaScript API. They work with the wasm of either element; see monscope.d.ts.

const MAX_EVENTS = 500_000;

export class MonscopeError extends Error {
  name = "MonscopeError";

  constructor(message, path = "", line = null, column = null) {
    super(message);
    Object.assign(this, { path, line, column });
  }
}

/** @type {((document: unknown) => unknown) | undefined} */
let createRun;

/** Enables `new Cluster()`, once the full wasm has loaded. @param {typeof createRun} create */
export function enableClusters(create) {
  createRun = create;
}

/** The runs that belong to an element. */
const borrowed = new WeakSet();

/** The cluster of an element's run. @param {object} run */
export function borrow(run) {
  borrowed.add(run);
  return new Cluster(run);
}

/** Calls the wasm, which throws a plain object that says what was wrong. */
export function attempt(call) {
  try {
    return call();
  } catch (thrown) {
    if (thrown instanceof Error) throw thrown;
    const { message, path, line, column } = thrown;
    throw new MonscopeError(message, path, line, column);
  }
}

/** Invalidates a cluster when its element is removed. */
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

  /** An element passes its own run; other callers pass a scenario. */
  constructor(document) {
    this.#owned = borrowed.has(document);
    if (!this.#owned && !createRun) throw new MonscopeError("monscope is not initialized: call `await init()` first");
    this.#run = this.#owned ? document : attempt(() => createRun(document));
  }

  #ask(call, argument = {}) {
    if (!this.#run) throw new MonscopeError("this cluster no longer exists: it was freed, or its element was removed");
    return attempt(() => this.#run.call(call, argument));
  }

  /** Collects events in batches, up to a limit that protects the page. `ask` gets the last event so far. */
  #collect(ask) {
    const events = [];
    for (let more = true; more && events.length < MAX_EVENTS; ) {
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

  episodes() {
    return this.#ask("episodes");
  }

  scenario() {
    return this.#ask("scenario");
  }

  free() {
    if (!this.#owned && this.#run) release(this);
  }
}
