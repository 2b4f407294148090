// Download sizes: part of `make bench-page`. They are reported, not judged.
import { readFile } from "node:fs/promises";
import { gzipSync } from "node:zlib";
import { MonscopePage } from "../tests/e2e/monscope-page.mjs";
import { diagnose } from "../tests/e2e/states/troubleshoot.mjs";

/** @param {string[]} urls */
async function gzipKilobytes(urls) {
  let bytes = 0;
  for (const url of urls) bytes += gzipSync(await (await fetch(url)).arrayBuffer(), { level: 9 }).length;
  return Math.round(bytes / 100) / 10;
}

/**
 * @param {Awaited<ReturnType<typeof import("../tests/e2e/browser.mjs").launch>>} browser
 * @param {string} origin
 */
export async function measureSize(browser, origin) {
  const page = await MonscopePage.create(browser, origin);
  const requested = new Set();
  page.page.context().on("request", (request) => requested.add(request.url().split("?")[0]));
  await page.open();
  await page.monitor("a").press("Enter");
  await page.region.getByRole("menuitem", { name: "Kill", exact: true }).waitFor();
  const untilInteractive = [...requested];
  await diagnose(page, await readFile(new URL("../tests/pasted/mon_status.a.json", import.meta.url), "utf8"));
  page.assertNoComplaints();
  await page.close();
  console.log("size, kB (gzip)", {
    "monscope-page_bg.wasm": await gzipKilobytes([`${origin}/docs/monscope/monscope-page_bg.wasm`]),
    "monscope-figure-app_bg.wasm": await gzipKilobytes([`${origin}/docs/monscope/monscope-figure-app_bg.wasm`]),
    "monscope-files_bg.wasm": await gzipKilobytes([`${origin}/docs/monscope/monscope-files_bg.wasm`]),
    "total until a click is answered": await gzipKilobytes(untilInteractive),
    "total with a diagnosis": await gzipKilobytes([...requested]),
  });
}
