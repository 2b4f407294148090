// The example talk plays from start to end in every engine, from disk and in real time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { LEADERS, playDeck } from "../deck.mjs";
import { fileUrl } from "../disk.mjs";
import { ENGINES } from "./engines.mjs";

for (const [name, { program, start }] of Object.entries(ENGINES)) {
  test(`PageDown plays the talk in ${name}`, { skip: !program && "it is not installed" }, async (context) => {
    const page = await start();
    context.after(() => page.close());
    await page.open(fileUrl("target/embed/slides/index.html"));
    const states = await playDeck(page, "PageDown", "Summary");
    assert.deepEqual(states.slice(1, -1).map(({ leader }) => leader), LEADERS);
  });
}
