// The seeded choices of a walk.

export class Random {
  #state;
  #decks = new Map();

  /** @param {number} seed */
  constructor(seed) {
    this.#state = seed;
  }

  /** A number in [0, 1), from a hashed counter. */
  random() {
    this.#state = (this.#state + 0x9e3779b9) | 0;
    let bits = this.#state;
    for (const factor of [0x21f0aaad, 0x735a2d97]) bits = Math.imul(bits ^ (bits >>> 15), factor);
    return ((bits ^ (bits >>> 15)) >>> 0) / 2 ** 32;
  }

  chance(probability) {
    return this.random() < probability;
  }

  choose(items) {
    return items[Math.floor(this.random() * items.length)];
  }

  /** Chooses an entry of `table`. None is repeated until all were chosen, so that each walk covers them all. */
  draw(table) {
    if (!this.#decks.get(table)?.length) this.#decks.set(table, Object.entries(table));
    const deck = this.#decks.get(table);
    const [[name, perform]] = deck.splice(Math.floor(this.random() * deck.length), 1);
    return /** @type {const} */ ([name, perform]);
  }
}
