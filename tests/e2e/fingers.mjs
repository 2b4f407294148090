// Touch gestures that Playwright lacks.

const SWIPE_STEPS = 10;
/** A finger that rests for this many frames before it lifts leaves the page without momentum. */
const RESTING_FRAMES = 12;

/**
 * Fingers on the screen: `at` lists where each is, in pixels.
 * @param {import("./monscope-page.mjs").MonscopePage} page
 */
export async function fingers(page) {
  const cdp = await page.page.context().newCDPSession(page.page);
  const send = async (type, at) => {
    await cdp.send("Input.dispatchTouchEvent", { type, touchPoints: at.map(([x, y], id) => ({ x, y, id })) });
    // Chromium delivers touch moves at the start of the next frame.
    await page.frames(1);
  };
  return { down: (at) => send("touchStart", at), move: (at) => send("touchMove", at), up: () => send("touchEnd", []) };
}

/**
 * Moves one finger along a straight line.
 * @param {import("./monscope-page.mjs").MonscopePage} page
 * @param {[number, number]} from
 * @param {[number, number]} to
 */
export async function swipe(page, [fromX, fromY], [toX, toY]) {
  const finger = await fingers(page);
  await finger.down([[fromX, fromY]]);
  for (let step = 1; step <= SWIPE_STEPS; step++) {
    const fraction = step / SWIPE_STEPS;
    await finger.move([[fromX + (toX - fromX) * fraction, fromY + (toY - fromY) * fraction]]);
  }
  await page.frames(RESTING_FRAMES);
  await finger.up();
}
