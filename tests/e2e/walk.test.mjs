// Seeded walks through the page, which mix actions with looks. To repeat one: --test-name-pattern="^walk 17 ",
// with MONSCOPE_ALL_VARIANTS=1.
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { STORAGE_STATES } from "./storage.mjs";
import { RULES } from "./translator.mjs";
import { SMOKE, sample } from "./variants.mjs";
import { MOVES, act, actAndUndo, rewindAndUndo } from "./walk/actions.mjs";
import { LOOKS, translate } from "./walk/looks.mjs";
import { shareLink } from "./walk/share.mjs";
import { RULES_OFF_START, STARTS } from "./walk/starts.mjs";
import { Walk } from "./walk/walk.mjs";

const withPage = harness();

const SCREENS = [
  { name: "laptop", options: { viewport: { width: 1366, height: 657 } } },
  // A walk clicks even here. Its taps would follow so quickly that the browser could count two as a double tap.
  { name: "phone", options: { viewport: { width: 360, height: 640 }, hasTouch: true } },
];
const SEEDS = Array.from({ length: 120 }, (_, seed) => seed);
const FIRST_RULES_OFF_SEED = 100;
/** The five seeds of this sample have every start, screen and state of the storage. */
const SAMPLE_STEP = 27;
const ROUNDS = 6;
/** Five states, so that they combine with all starts and screens, also in the sample. */
const STORAGES = ["working", "full", "working", "blocked", "working"];

async function walkThrough(walk, start, translatedRound, rule) {
  await walk.step(`start ${start.name}`, start.open);
  for (let round = 0; round < ROUNDS; round++) {
    if (round === translatedRound) await walk.look(`${rule}'s translator, which stays on`, translate(rule));
    await walk.look(...walk.draw(LOOKS));
    await (walk.chance(round === 0 ? 0.1 : 0.4) ? actAndUndo : act)(walk);
    if (round === ROUNDS - 2) await rewindAndUndo(walk);
    await walk.step(...walk.draw(MOVES));
    await walk.look(...walk.draw(LOOKS));
  }
  // The rounds draw two looks each, which leaves some in the deck.
  for (let index = 2 * ROUNDS; index < Object.keys(LOOKS).length; index++) await walk.look(...walk.draw(LOOKS));
  await walk.step("share a link", shareLink);
}

for (const seed of sample(SEEDS, SAMPLE_STEP)) {
  const start = seed >= FIRST_RULES_OFF_SEED ? RULES_OFF_START : STARTS[seed % STARTS.length];
  const screen = SCREENS[Math.floor(seed / STARTS.length) % SCREENS.length];
  const storage = STORAGES[seed % STORAGES.length];
  // Each rule meets each of the rounds.
  const rule = RULES[Math.floor(seed / ROUNDS) % RULES.length];
  test(`walk ${seed} ${start.name}, on a ${screen.name}, with ${storage} storage`, SMOKE, () =>
    withPage({ clock: "manual", ...screen.options }, async (page) => {
      await STORAGE_STATES[storage](page);
      const walk = new Walk(page, seed, screen.name === "phone", storage === "working");
      await walkThrough(walk, start, seed % ROUNDS, rule).catch((error) => {
        const steps = walk.steps.map((step, index) => `${index + 1}. ${step}`).join("\n");
        throw new Error(`seed ${seed} failed at its last step:\n${steps}\n\n${error.message}`, { cause: error });
      });
    }));
}
