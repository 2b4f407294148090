// A chapter with ten clusters, scrolled through: part of `make bench-page`.
import { serve } from "../tests/e2e/server.mjs";

/** Scrolls through the page in so many milliseconds. Gives how long each frame took. Runs in the page. */
function scroll(ms) {
  return new Promise((resolve) => {
    const frames = [];
    const way = document.documentElement.scrollHeight - innerHeight;
    const begin = performance.now();
    let before = begin;
    const next = (now) => {
      frames.push(now - before);
      before = now;
      scrollTo(0, (way * (now - begin)) / ms);
      if (now - begin < ms) requestAnimationFrame(next);
      else resolve(frames);
    };
    requestAnimationFrame(next);
  });
}

/**
 * @param {Awaited<ReturnType<typeof import("../tests/e2e/browser.mjs").launch>>} browser
 * @param {number} scrollMs duration of one pass
 */
export async function measureChapter(browser, scrollMs) {
  const server = await serve();
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  const cdp = await page.context().newCDPSession(page);
  await page.addInitScript(() => {
    window.memories = [];
    const { instantiateStreaming } = WebAssembly;
    WebAssembly.instantiateStreaming = async (...all) => {
      const made = await instantiateStreaming(...all);
      window.memories.push(...Object.values(made.instance.exports).filter((it) => it instanceof WebAssembly.Memory));
      return made;
    };
  });
  await page.goto(`${server.origin}/fixtures/ten.html`);
  const first = await page.evaluate(scroll, scrollMs);
  await page.evaluate(() => scrollTo(0, 0));
  await page.waitForFunction(() => document.querySelector("mon-scope").cluster, null, { timeout: 0 });
  const again = await page.evaluate(scroll, scrollMs);
  await cdp.send("HeapProfiler.collectGarbage");
  const { usedSize } = await cdp.send("Runtime.getHeapUsage");
  const wasm = await page.evaluate(() => window.memories.map((memory) => memory.buffer.byteLength));
  const clusters = await page.evaluate(() => [...document.querySelectorAll("mon-scope")].filter((it) => it["cluster"]));
  const pace = (frames) => Math.round((1_000 * frames.length) / frames.reduce((sum, ms) => sum + ms, 0));
  console.log("a chapter with ten clusters", {
    clusters: clusters.length,
    "wasm memories": wasm.length,
    "wasm and JavaScript, MB": Math.round((usedSize + wasm.reduce((sum, bytes) => sum + bytes, 0)) / 1e5) / 10,
    "frames/s while scrolling, at first": pace(first),
    "longest frame, ms": Math.round(Math.max(...first)),
    "frames/s, once all have started": pace(again),
  });
  await page.close();
  await server.close();
}
