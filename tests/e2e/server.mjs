// A static server for tests: the built page below a path, as a documentation site would have it, and the pages in
// fixtures/ beside it, all under the security policy that the page promises to run under. Pages made with other tools
// have inline scripts and styles of their own.
import { once } from "node:events";
import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { createServer } from "node:http";
import path from "node:path";
import { fileURLToPath } from "node:url";

const here = path.dirname(fileURLToPath(import.meta.url));

/** Where requests below a prefix are answered from. */
const FOLDERS = {
  "/docs/monscope/": path.resolve(here, "../../dist"),
  "/docs/book/": path.resolve(here, "../../target/book"),
  "/examples/monscope-0.1.0/": path.resolve(here, "../../dist"),
  "/examples/": path.resolve(here, "../../examples/embed/figures"),
  "/fixtures/": path.join(here, "fixtures"),
  "/embed/": path.resolve(here, "../../target/embed"),
};

export const TYPES = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".mjs": "text/javascript; charset=utf-8",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".txt": "text/plain; charset=utf-8",
  ".wasm": "application/wasm",
};

/** The base path in the configuration of the example sites that need one. */
export const SITE_BASE = "/project/";

export const POLICY = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'";
const POLICY_OF_TOOLS = "default-src 'self' 'unsafe-inline' 'wasm-unsafe-eval' data:";

/** The file that an address stands for, or undefined. */
async function find(pathname) {
  for (const [prefix, folder] of Object.entries(FOLDERS)) {
    if (!pathname.startsWith(prefix)) continue;
    const file = path.join(folder, pathname.slice(prefix.length).replace(/(^|\/)$/, "$1index.html"));
    const inside = file.startsWith(folder + path.sep);
    if (inside && (await stat(file).catch(() => undefined))?.isFile()) return file;
  }
  return undefined;
}

/**
 * Returns the path to look up in `FOLDERS`. A site can have its own host: hugo.localhost/project/ is /embed/hugo/.
 * That host serves nothing outside `SITE_BASE`, so a URL that omits the base path fails.
 */
function pathOf({ url, headers }) {
  const { pathname } = new URL(url, "http://localhost");
  const [, site] = /^(\w+)\.localhost:/.exec(headers.host) ?? [];
  if (!site) return pathname;
  return pathname.startsWith(SITE_BASE) ? pathname.replace(SITE_BASE, `/embed/${site}/`) : `/outside-base${pathname}`;
}

async function answer(request, response) {
  const pathname = pathOf(request);
  // Browsers ask for it on every page that names none.
  if (/\/favicon\.\w+$/.test(pathname)) {
    response.writeHead(204).end();
    return;
  }
  const file = await find(decodeURIComponent(pathname));
  if (!file) {
    response.writeHead(404, { "content-type": "text/plain" }).end(`no such file: ${pathname}\n`);
    return;
  }
  response.writeHead(200, {
    "content-security-policy": /^\/(embed|docs\/book)\//.test(pathname) ? POLICY_OF_TOOLS : POLICY,
    "content-type": TYPES[path.extname(file)] ?? "application/octet-stream",
    "cache-control": "no-store",
  });
  createReadStream(file).pipe(response);
}

/**
 * Starts the server on a free port: `{ origin, close() }`.
 * @param {Map<string, string>} pages Further HTML pages by path, which have no security policy.
 */
export async function serve(pages = new Map()) {
  if (!(await find("/docs/monscope/"))) throw new Error("dist/index.html is missing: run `make build-quick` first");
  const server = createServer((request, response) => {
    if (pages.has(request.url)) response.writeHead(200, { "content-type": TYPES[".html"] }).end(pages.get(request.url));
    else answer(request, response).catch((error) => response.writeHead(500).end(String(error)));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  return {
    origin: `http://127.0.0.1:${port}`,
    close: () => {
      server.closeAllConnections();
      return new Promise((resolve) => server.close(resolve));
    },
  };
}
