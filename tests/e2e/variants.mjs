// `.ci/run` takes a fixed sample of the tests, and of the variants of a behavior, such as screen sizes or site
// generators. `make test-long` takes all of them.

const HAS_ALL_VARIANTS = Boolean(process.env.MONSCOPE_ALL_VARIANTS);

/** The options of a test that `make test-page-smoke` runs. Without its flag, Node would warn about `only`. */
export const SMOKE = { only: process.execArgv.includes("--test-only") };

/** The options of a test that is never in the sample. Another test must cover its feature. */
export const SLOW_VARIANT = { skip: !HAS_ALL_VARIANTS && "runs in `make test-variants`" };

/**
 * Returns one in every `step` items. Loops with different offsets get different items.
 * @template T
 * @param {readonly T[]} items
 * @param {number} step
 */
export function sample(items, step, offset = 0) {
  const chosen = items.filter((_, index) => HAS_ALL_VARIANTS || index % step === offset % step);
  if (chosen.length === 0) throw new Error(`the sample of ${items.length} items is empty`);
  return chosen;
}
