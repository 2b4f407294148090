// The stage for all checks: the built page and the pages of this set on a server of its own, and a browser.
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, statSync } from "node:fs";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { homedir, tmpdir } from "node:os";
import path from "node:path";
import { TIMEOUT_MS, countFetches, freezeDate } from "../../e2e/wait.mjs";

const FLAGS =
  "--disable-gpu --disable-quic --no-first-run --disable-background-networking " +
  "--disable-component-update --disable-sync";
/** Pages of other people may have a policy as strict as this; those that tools made have scripts of their own. */
const POLICY = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; frame-src 'self'";
const TYPES = {
  css: "text/css",
  html: "text/html; charset=utf-8",
  js: "text/javascript",
  jsx: "text/javascript",
  mjs: "text/javascript",
  json: "application/json",
  svg: "image/svg+xml",
  txt: "text/plain; charset=utf-8",
  wasm: "application/wasm",
};

/** The folder that other people embed, as `make dist` left it in the checkout: the latest version of it. */
export function embedFolder(checkout) {
  const all = path.join(checkout, "target/dist");
  const versions = existsSync(all) ? readdirSync(all).filter((name) => /^monscope-[\d.]+$/.test(name)) : [];
  versions.sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  return versions.length > 0 ? path.join(all, versions.at(-1)) : undefined;
}

/** A package of npm: the project's own, or one that is kept outside of it. */
export function tool(checkout, name, version) {
  const kept = path.join(process.env.XDG_CACHE_HOME ?? path.join(homedir(), ".cache"), "released-keeps-working");
  for (const folder of [path.join(checkout, "tests/e2e"), kept]) {
    if (existsSync(path.join(folder, "node_modules", name))) return path.join(folder, "node_modules", name);
  }
  mkdirSync(kept, { recursive: true });
  execFileSync("npm", ["install", "--prefix", kept, "--no-audit", "--no-fund", "--silent", `${name}@${version}`]);
  return path.join(kept, "node_modules", name);
}

/** A folder for what is made on the way; it goes with the process. */
export function scratch() {
  const folder = mkdtempSync(path.join(tmpdir(), "released-"));
  process.on("exit", () => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Serves folders: { "/page/": folder, … }. Those in `free` have no policy. Gives the origin. */
export async function serve(folders, free = []) {
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url, "http://localhost");
    const prefix = Object.keys(folders).find((one) => pathname.startsWith(one));
    let file = prefix && path.join(folders[prefix], decodeURIComponent(pathname.slice(prefix.length)));
    if (file && existsSync(file) && statSync(file).isDirectory()) file = path.join(file, "index.html");
    if (!file || !existsSync(file)) return response.writeHead(pathname === "/favicon.ico" ? 204 : 404).end();
    const policy = free.includes(prefix) ? {} : { "content-security-policy": POLICY };
    const type = TYPES[path.extname(file).slice(1)] ?? "application/octet-stream";
    response.writeHead(200, { "content-type": type, "cache-control": "no-store", ...policy }).end(readFileSync(file));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  return { origin: `http://127.0.0.1:${port}`, close: () => (server.closeAllConnections(), server.close()) };
}

export async function launch(checkout) {
  const { chromium } = createRequire(import.meta.url)(tool(checkout, "playwright-core", "1.60.0"));
  return chromium.launch({
    executablePath: process.env.HEADLESS_SHELL || process.env.CHROMIUM || "/usr/bin/chromium",
    chromiumSandbox: false,
    args: FLAGS.split(" "),
  });
}

/** A fresh page, and what went wrong in it without anybody asking. */
export async function open(browser, address, options = {}) {
  const context = await browser.newContext({
    viewport: { width: 1280, height: 860 },
    colorScheme: "light",
    ...options,
  });
  await context.addInitScript(freezeDate);
  await context.addInitScript(countFetches);
  const page = await context.newPage();
  page.setDefaultTimeout(TIMEOUT_MS);
  page.complaints = [];
  page.on("pageerror", (error) => page.complaints.push(error.message));
  await page.goto(address);
  return page;
}

/** Puts copies side by side: the pages of a folder, if there are some, and the folder that they embed as `monscope`. */
export function lay(into, pages, embedded) {
  if (existsSync(pages)) cpSync(pages, into, { recursive: true });
  cpSync(embedded, path.join(into, "monscope"), { recursive: true });
  return into;
}
