// Chromium, as .ci/env found it (HEADLESS_SHELL or CHROMIUM), without anything that talks to other hosts.
import { chromium } from "playwright-core";

const FLAGS = [
  "--disable-gpu",
  "--disable-quic",
  "--disable-dev-shm-usage",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

export const FULL_BROWSER = process.env.CHROMIUM || "/usr/bin/chromium";

const OPTIONS = {
  executablePath: process.env.HEADLESS_SHELL || FULL_BROWSER,
  // Root, as in containers, can't have Chromium's sandbox; the pages are our own.
  chromiumSandbox: false,
  args: FLAGS,
};

export const launch = (executablePath = OPTIONS.executablePath) => chromium.launch({ ...OPTIONS, executablePath });

/**
 * A context with a temporary profile. Other contexts have their HTTP cache in memory, where a large wasm does not fit.
 * @param {import("playwright-core").BrowserContextOptions} options
 */
export const launchWithDiskCache = (options) =>
  chromium.launchPersistentContext("", { ...OPTIONS, ...options, args: [...FLAGS, "--disk-cache-size=500000000"] });
