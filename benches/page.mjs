// What the built page costs, in Chromium: `make bench-page`. Read ratios, not milliseconds: the browser here draws
// without a graphics card, and others may use the machine. A blank page is measured beside it, to be subtracted.
//
//   node benches/page.mjs [--runs N] [--seconds S] [--only WORD] [--peer FOLDER] [--smoke]
//
// --smoke runs each measurement once at a tiny size, to check that it still works. Its figures are meaningless.
import assert from "node:assert/strict";
import { parseArgs } from "node:util";
import { FULL_BROWSER, launch } from "../tests/e2e/browser.mjs";
import { serve } from "../tests/e2e/server.mjs";
import { measureActions, measureUndo } from "./actions.mjs";
import { measureChapter } from "./chapter.mjs";
import { measureEditor } from "./editor.mjs";
import { measureExperiments } from "./experiments.mjs";
import { measureFigureLinks } from "./figure-links.mjs";
import { measureLongLogs } from "./long-logs.mjs";
import { measureSize } from "./size.mjs";
import { CONNECTIONS, measureEmbeds, measureStartup } from "./startup.mjs";
import { measureWebPage } from "./web-page.mjs";

const { values: asked } = parseArgs({
  options: {
    runs: { type: "string", default: "5" },
    seconds: { type: "string", default: "8" },
    only: { type: "string", default: "" },
    peer: { type: "string", default: "" },
    smoke: { type: "boolean", default: false },
  },
});

const settings = asked.smoke
  ? { runs: 1, seconds: 0.2, warmUpMs: 0, scrollMs: 300, logMegabytes: [1], sweepRuns: 2, timeoutMs: 120_000 }
  : {
      runs: Number(asked.runs),
      seconds: Number(asked.seconds),
      warmUpMs: 5_000,
      scrollMs: 20_000,
      logMegabytes: [100, 1_000],
      sweepRuns: 1_000,
      timeoutMs: 1_800_000,
    };
assert.ok(Number.isInteger(settings.runs) && settings.runs > 0, "--runs needs a positive whole number");
assert.ok(settings.seconds > 0, "--seconds needs a positive number");

/** Elections one after the other: messages are always on their way. */
const flapping = (monitors, more = "") =>
  `monitors ${monitors}\nseed 7\nlatency 20ms..60ms\n${more}` +
  `every 10s from 1s to 3600s kill 0 then restart 0 after 4s\n`;

/** Everybody asks everybody, again and again, over links so slow that hundreds of messages are always on their way. */
const crowded = "monitors 31\nseed 7\nlatency 900ms..1100ms\nevery 400ms from 0s to 900s restart 30\n";

const text = (scenario, options = "") => `?autoplay=1${options}#s=${encodeURIComponent(scenario)}`;

/**
 * What is measured at a steady pace: name, address, how much slower the processor is made.
 * @type {[string, string, number][]}
 */
const STEADY = [
  ["blank page", "blank", 1],
  ["5 monitors", text(flapping(5)), 1],
  ["5 monitors, election storm", text("monitors 5\nat 10s cut a - b\n", "&t=100s"), 1],
  ["31 monitors, hundreds of messages", text(crowded), 1],
  ["5 monitors, processor / 4", text(flapping(5)), 4],
  ["31 monitors, processor / 4", text(crowded), 4],
  ["paused", "?autoplay=0", 1],
];

const round = (number) => Math.round(number * 100) / 100;

/** What a frame costs once everything goes its way. */
async function steady(browser, origin, where, slower, { seconds, warmUpMs }) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
  const page = await context.newPage();
  const cdp = await context.newCDPSession(page);
  await cdp.send("Performance.enable");
  await page.goto(where === "blank" ? `${origin}/fixtures/blank.html` : `${origin}/docs/monscope/${where}`);
  const hasStarted = () => document.querySelector("mon-scope").cluster;
  if (where !== "blank") await page.waitForFunction(hasStarted, null, { timeout: 0 });
  await cdp.send("Emulation.setCPUThrottlingRate", { rate: slower });
  await page.waitForTimeout(warmUpMs);
  const metrics = async () =>
    Object.fromEntries((await cdp.send("Performance.getMetrics")).metrics.map(({ name, value }) => [name, value]));
  const [before, began] = [await metrics(), performance.now()];
  const frames = await page.evaluate(
    (ms) =>
      new Promise((resolve) => {
        let count = 0;
        const end = performance.now() + ms;
        const next = (now) => {
          count += 1;
          if (now < end) requestAnimationFrame(next);
          else resolve(count);
        };
        requestAnimationFrame(next);
      }),
    seconds * 1_000,
  );
  const after = await metrics();
  const took = (performance.now() - began) / 1_000;
  const each = (name) => round(((after[name] - before[name]) * 1_000) / frames);
  const result = {
    "frames/s": Math.round(frames / took),
    "main thread, ms/frame": each("TaskDuration"),
    "script, ms/frame": each("ScriptDuration"),
    "DOM nodes": after.Nodes,
  };
  await context.close();
  return result;
}

const server = await serve();
const browser = await launch(FULL_BROWSER);
const { runs } = settings;
const { slow, ordinary } = CONNECTIONS;
/** @type {Record<string, (name: string) => Promise<void>>} */
const measurements = {
  size: () => measureSize(browser, server.origin),
  "slow line": (name) => measureStartup(browser, name, { runs, connection: slow, peer: asked.peer }),
  "ordinary line": (name) => measureStartup(browser, name, { runs, connection: ordinary, peer: asked.peer }),
  "embeds, slow line": (name) => measureEmbeds(browser, name, { runs, connection: slow }),
  "embeds, ordinary line": (name) => measureEmbeds(browser, name, { runs, connection: ordinary }),
  "web page": () => measureWebPage(browser, server.origin, runs),
  chapter: () => measureChapter(browser, settings.scrollMs),
  "long logs": () => measureLongLogs(browser, settings.logMegabytes),
  experiments: () => measureExperiments(browser, server.origin, settings),
  "figure links": () => measureFigureLinks(browser, server.origin, asked.smoke),
  actions: () => measureActions(browser, server.origin, asked.smoke),
  undo: () => measureUndo(browser, server.origin, asked.smoke),
  editor: () => measureEditor(browser, server.origin, asked.smoke ? 1 : 21),
  "first visit": (name) => measureStartup(browser, name, { runs }),
  "first visit, processor / 4": (name) => measureStartup(browser, name, { runs, cpuSlowdown: 4 }),
};
for (const [name, where, slower] of STEADY) {
  measurements[name] = async () => console.log(name, await steady(browser, server.origin, where, slower, settings));
}

try {
  const names = Object.keys(measurements).filter((name) => name.includes(asked.only));
  assert.ok(names.length > 0, `--only matches none of: ${Object.keys(measurements).join("; ")}`);
  for (const name of names) {
    // Code that runs in the page has no timeout of its own. Playwright closes the browser when the process exits.
    const watchdog = setTimeout(() => {
      console.error(`error: "${name}" did not finish within ${settings.timeoutMs / 1_000} s`);
      process.exit(1);
    }, settings.timeoutMs);
    await measurements[name](name);
    clearTimeout(watchdog);
  }
} finally {
  await browser.close();
  await server.close();
}
