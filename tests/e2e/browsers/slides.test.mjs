// The example talk plays from start to end in every engine, in real time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { LEADERS, playDeck } from "../deck.mjs";
import { serve } from "../server.mjs";
import { ENGINES } from "./engines.mjs";

for (const [name, { program, start }] of Object.entries(ENGINES)) {
  test(`PageDown plays the talk in ${name}`, { skip: !program && "it is not installed" }, async (context) => {
    const server = await serve();
    context.after(() => server.close());
    const page = await start();
    context.after(() => page.close());
    await page.open(`${server.origin}/embed/slides/`);
    const states = await playDeck(page, "PageDown", "Summary");
    assert.deepEqual(states.slice(1, -1).map(({ leader }) => leader), LEADERS);
  });
}
