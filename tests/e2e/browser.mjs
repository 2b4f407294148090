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

export function launch(executablePath = process.env.HEADLESS_SHELL || FULL_BROWSER) {
  return chromium.launch({
    executablePath,
    // Root, as in containers, can't have Chromium's sandbox; the pages are our own.
    chromiumSandbox: false,
    args: FLAGS,
  });
}
