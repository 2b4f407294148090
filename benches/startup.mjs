// The first seconds of a visit, locally or on an emulated connection: part of `make bench-page`. A
// copy of another page can be measured on the same line, for comparison:
//
//   make bench-page PEER=~/raftscope
import { createReadStream } from "node:fs";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import path from "node:path";
import { gzipSync } from "node:zlib";
import { serve } from "../tests/e2e/server.mjs";

/** @typedef {{ runs: number, connection?: typeof CONNECTIONS.slow, cpuSlowdown?: number, peer?: string }} Options */

/** Latency in milliseconds, and throughput in bytes per second: 1.6 and 20 Mbit/s. */
export const CONNECTIONS = {
  slow: { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 200_000 },
  ordinary: { offline: false, latency: 30, downloadThroughput: 2_500_000, uploadThroughput: 2_500_000 },
};

/** A new browser window keeps both cores busy for a while. A visitor's browser is idle. */
const NEW_WINDOW_MS = 2_000;

/** Several roads to the same story. */
const ROADS = {
  "the page": "/docs/monscope/",
  "the page in Chinese": "/docs/monscope/?lang=zh",
  "a link to a story": "/docs/monscope/?scenario=leader-dies",
  "an element in a text": "/fixtures/moving.html",
};

/** Each element as its documented snippet, with the preload link. */
const EMBEDS = {
  "<mon-scope>": "/fixtures/snippet-scope.html",
  "<mon-figure>": "/fixtures/snippet-figure.html",
};

/** Notes when something moves, when a click on a monitor is answered, and how much the layout has shifted till then. */
function watch() {
  window.seen = { shifts: [] };
  new PerformanceObserver((list) => {
    // @ts-expect-error: TypeScript doesn't know such entries.
    for (const { startTime, value } of list.getEntries()) window.seen.shifts.push([startTime, value]);
  }).observe({ type: "layout-shift", buffered: true });
  let changes = 0;
  let previousFilmTime;
  const { clearRect } = CanvasRenderingContext2D.prototype;
  CanvasRenderingContext2D.prototype.clearRect = function (...area) {
    changes += 1;
    return clearRect.apply(this, area);
  };
  const look = (now) => {
    if (document.querySelector("mon-figure")) return lookAtFigure(now);
    const root = document.querySelector("mon-scope")?.shadowRoot ?? document;
    const film = root.querySelector("svg[data-clock]");
    const filmTime = film instanceof SVGSVGElement ? film.getCurrentTime() : undefined;
    if (filmTime > previousFilmTime) changes += 1;
    previousFilmTime = filmTime;
    watchStory(root, now);
    // A worker paints the cluster, which may start before its preview has moved.
    if (!window.seen.moves && document.querySelector("mon-scope")?.cluster?.snapshot().at_ms > 0) changes += 1;
    if (changes >= 3) window.seen.moves ??= now;
    // The menu pauses the run, so the click has to wait for the first motion.
    const monitor = window.seen.moves && root.querySelector(".mon [role=button]");
    if (monitor) window.seen.clicked ??= now;
    monitor?.dispatchEvent(new MouseEvent("click", { bubbles: true, composed: true }));
    if (root.querySelector("[role=menuitem]")) window.seen.answers = performance.now();
    else requestAnimationFrame(look);
  };
  /** Clicks Continue as soon as it is there. It has responded once its label has changed and the cluster moves. */
  const watchStory = (/** @type {ParentNode} */ root, /** @type {number} */ now) => {
    if (root.querySelector(".story .note")?.textContent) window.seen.readable ??= now;
    const button = /** @type {HTMLElement} */ (root.querySelector(".story-foot .primary"));
    if (!button || window.seen.continues) return;
    if (window.seen.continueLabel === undefined) {
      window.seen.continueLabel = button.textContent;
      button.click();
    } else if (button.textContent !== window.seen.continueLabel && changes > 0) {
      window.seen.continues = now;
    }
  };
  const lookAtFigure = (/** @type {number} */ now) => {
    const cluster = document.querySelector("mon-figure")["cluster"];
    // Only one click, because a second one would reset the figure.
    if (cluster && !window.seen.clicked) {
      window.seen.clicked = now;
      /** @type {HTMLElement} */ (document.querySelector('[data-do="kill a"]')).click();
    }
    if (cluster?.snapshot().monitors[0].state === "down") window.seen.answers = performance.now();
    else requestAnimationFrame(lookAtFigure);
  };
  const begin = () => {
    if (!document.body) return requestAnimationFrame(begin);
    new MutationObserver((list) => {
      if (list.some(({ target }) => target instanceof SVGElement)) changes += 1;
    }).observe(document.body, { attributes: true, childList: true, subtree: true });
    requestAnimationFrame(look);
  };
  begin();
}

/**
 * @param {Awaited<ReturnType<typeof import("../tests/e2e/browser.mjs").launch>>} browser
 * @param {string} address
 * @param {boolean} answers whether a click is to be answered
 * @param {Options} options
 */
async function visit(browser, address, answers, { connection, cpuSlowdown = 1 }) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
  const page = await context.newPage();
  const cdp = await context.newCDPSession(page);
  await cdp.send("Network.enable");
  if (connection) await cdp.send("Network.emulateNetworkConditions", connection);
  await cdp.send("Emulation.setCPUThrottlingRate", { rate: cpuSlowdown });
  await page.addInitScript(watch);
  await page.waitForTimeout(NEW_WINDOW_MS);
  await page.goto(address, { waitUntil: "commit" });
  await page.waitForFunction((key) => window.seen[key], answers ? "answers" : "moves", { timeout: 0 });
  const result = await page.evaluate(() => {
    const { seen } = window;
    const files = performance.getEntries().filter((entry) => "encodedBodySize" in entry);
    const bytesUntil = (/** @type {number} */ time) =>
      /** @type {PerformanceResourceTiming[]} */ (files)
        .filter((file) => file.responseEnd < time)
        .reduce((sum, file) => sum + file.encodedBodySize, 0);
    const sizes = { bytes: bytesUntil(seen.moves), bytesUntilAnswer: bytesUntil(seen.answers) };
    const [painted] = performance.getEntriesByName("first-contentful-paint");
    // What a click moves is as it should be.
    const shifts = seen.shifts.filter(([at]) => !(at >= seen.clicked)).map(([, value]) => value);
    const wasm = /** @type {PerformanceResourceTiming} */ (files.find(({ name }) => name.endsWith("_bg.wasm")));
    const times = { painted: painted?.startTime, wasm: wasm?.responseEnd };
    return { ...seen, ...times, ...sizes, shift: shifts.reduce((sum, value) => sum + value, 0) };
  });
  await context.close();
  return result;
}

/**
 * A server that compresses, as real ones do.
 * @param {string} origin where the files are
 */
async function compressing(origin) {
  // Compressing the wasm for each visit would distort the times on a fast connection.
  /** @type {Map<string, Buffer>} */
  const compressed = new Map();
  const server = createServer(async (request, response) => {
    const { status, headers, body } = await fetch(origin + request.url);
    response.writeHead(status, { ...Object.fromEntries(headers), "content-encoding": "gzip" });
    const contents = await new Response(body).arrayBuffer();
    if (!compressed.has(request.url)) compressed.set(request.url, gzipSync(contents, { level: 9 }));
    response.end(compressed.get(request.url));
  });
  return listening(server);
}

/** @param {string} folder */
async function serveFolder(folder) {
  const server = createServer(async (request, response) => {
    const { pathname } = new URL(request.url, "http://localhost");
    const file = path.join(folder, decodeURIComponent(pathname).replace(/\/$/, "/index.html"));
    if (!(await readFile(file).catch(() => undefined))) return response.writeHead(404).end();
    const types = { ".css": "text/css", ".js": "text/javascript", ".svg": "image/svg+xml", ".html": "text/html" };
    response.writeHead(200, { "content-type": types[path.extname(file)] ?? "application/octet-stream" });
    return createReadStream(file).pipe(response);
  });
  return listening(server);
}

/** @param {import("node:http").Server} server */
async function listening(server) {
  await new Promise((resolve) => server.listen(0, "127.0.0.1", () => resolve(undefined)));
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  return { origin: `http://127.0.0.1:${port}`, close: () => server.close() };
}

const median = (numbers) => [...numbers].sort((a, b) => a - b)[numbers.length >> 1];

/**
 * @param {Awaited<ReturnType<typeof import("../tests/e2e/browser.mjs").launch>>} browser
 * @param {string} title
 * @param {Options} options `peer` is the folder of another page
 */
export async function measureStartup(browser, title, options) {
  const { runs, connection, peer } = options;
  const ours = await serve();
  const servers = connection ? [ours, await compressing(ours.origin)] : [ours];
  const { origin } = servers.at(-1);
  const roads = Object.entries(ROADS).slice(0, connection ? undefined : 1)
    .map(([name, road]) => [name, origin + road]);
  if (peer) {
    const folder = await serveFolder(peer);
    servers.push(folder, await compressing(folder.origin));
    roads.push([path.basename(peer), `${servers.at(-1).origin}/`]);
  }
  for (const [name, address] of roads) {
    const isOurs = address.startsWith(`${origin}/`);
    const visits = [];
    for (let run = 0; run < runs; run += 1) visits.push(await visit(browser, address, isOurs, options));
    const middle = (key) => median(visits.map((visited) => visited[key] ?? NaN));
    console.log(`${title}: ${name}`, {
      "something to see, ms": Math.round(middle("painted")),
      ...(middle("readable") && { "first sentence, ms": Math.round(middle("readable")) }),
      ...(middle("continues") && { "Continue responds, ms": Math.round(middle("continues")) }),
      "moving, ms": Math.round(middle("moves")),
      ...(connection && { "kB until then": Math.round(middle("bytes") / 100) / 10 }),
      ...(isOurs && { "the wasm has arrived, ms": Math.round(middle("wasm")) }),
      ...(isOurs && { "a click is answered, ms": Math.round(middle("answers")) }),
      "layout shift": Math.round(middle("shift") * 1_000) / 1_000,
    });
  }
  servers.forEach((server) => server.close());
}

/**
 * Reports the download and the time until each element has handled a click: a monitor's menu is open in
 * `<mon-scope>`, and a link has killed the leader in `<mon-figure>`.
 * @param {Awaited<ReturnType<typeof import("../tests/e2e/browser.mjs").launch>>} browser
 * @param {string} title
 * @param {Options} options
 */
export async function measureEmbeds(browser, title, options) {
  const files = await serve();
  const server = await compressing(files.origin);
  try {
    for (const [name, fixture] of Object.entries(EMBEDS)) {
      const url = server.origin + fixture;
      const visits = [];
      for (let run = 0; run < options.runs; run += 1) visits.push(await visit(browser, url, true, options));
      const medianOf = (/** @type {string} */ key) => median(visits.map((visited) => visited[key]));
      console.log(`${title}: ${name}`, {
        "first handled click, ms": Math.round(medianOf("answers")),
        "kB (gzip) until then": Math.round(medianOf("bytesUntilAnswer") / 100) / 10,
        "layout shift": Math.round(medianOf("shift") * 1_000) / 1_000,
      });
    }
  } finally {
    server.close();
    await files.close();
  }
}
