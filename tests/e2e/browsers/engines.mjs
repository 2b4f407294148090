// Chromium, Firefox and WebKit behind one small interface: a page that is opened, asked, and clicked on. `.ci/env`
// finds them.
import { spawn } from "node:child_process";
import { createServer } from "node:net";
import puppeteer from "puppeteer-core";
import { Builder, Button, Capabilities, Key, Origin } from "selenium-webdriver";
import { TIMEOUT_MS, until } from "../wait.mjs";

const SIZE = { width: 1280, height: 860 };

/** A page of Chromium or Firefox. */
class Visitor {
  /** @type {import("puppeteer-core").Page} */
  page;
  close;

  static async start(options) {
    const browser = await puppeteer.launch({ ...options, timeout: TIMEOUT_MS });
    const visitor = new Visitor();
    visitor.page = await browser.newPage();
    visitor.page.setDefaultTimeout(TIMEOUT_MS);
    await visitor.page.setViewport(SIZE);
    visitor.close = () => browser.close();
    return visitor;
  }

  open(address) {
    return this.page.goto(address);
  }

  /** Calls a function in the page, and waits for what it promises. */
  ask(call, ...values) {
    return this.page.evaluate(call, ...values);
  }

  click(x, y) {
    return this.page.mouse.click(Math.round(x), Math.round(y));
  }

  /** @param {"PageDown" | "PageUp" | "k"} key */
  press(key) {
    return this.page.keyboard.press(key);
  }

  async wheel(x, y, by) {
    await this.page.mouse.move(x, y);
    await this.page.mouse.wheel({ deltaY: by });
  }
}

function freePort() {
  return new Promise((resolve) => {
    const server = createServer().listen(0, "127.0.0.1", () => {
      const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
      server.close(() => resolve(port));
    });
  });
}

/** Starts a screen that nobody sees. It chooses a name that is free. */
function display() {
  const args = ["-displayfd", "3", "-screen", "0", "1600x1200x24", "-nolisten", "tcp"];
  const server = spawn("Xvfb", args, { stdio: ["ignore", "ignore", "ignore", "pipe"] });
  return new Promise((resolve, reject) => {
    server.once("error", reject);
    server.stdio[3].once("data", (number) => resolve({ server, name: `:${String(number).trim()}` }));
  });
}

const WEBKIT_WORKAROUNDS = {
  // Its other way to paint can end the page where there is no graphics card.
  WEBKIT_SKIA_ENABLE_CPU_RENDERING: "1",
  // On x86-64, the wasm interpreter of WebKitGTK 2.50 reads its program counter from below the stack pointer after a
  // call with many arguments. A signal at that moment overwrites it, and the wasm compilers send one for each function
  // that they finish. Without them, no signal is sent. Any module that loops over a call with 12 arguments shows it.
  JSC_useBBQJIT: "0",
  JSC_useOMGJIT: "0",
};

/** A page of WebKitGTK, which needs a screen. */
class WebKitVisitor {
  /** @type {import("selenium-webdriver").WebDriver} */
  driver;
  close;

  static async start(binary) {
    const visitor = new WebKitVisitor();
    const { server, name } = await display();
    const port = await freePort();
    const env = { ...process.env, ...WEBKIT_WORKAROUNDS, DISPLAY: name };
    const helper = spawn("WebKitWebDriver", ["--host=127.0.0.1", `--port=${port}`], { env, stdio: "ignore" });
    visitor.close = async () => {
      await visitor.driver?.quit().catch(() => undefined);
      helper.kill();
      server.kill();
    };
    const options = { binary, args: ["--automation"] };
    const wanted = new Capabilities({ browserName: "MiniBrowser", "webkitgtk:browserOptions": options });
    const builder = new Builder().usingServer(`http://127.0.0.1:${port}`).withCapabilities(wanted);
    try {
      await until(() => fetch(`http://127.0.0.1:${port}/status`).catch(() => false), "WebKitWebDriver is listening");
      visitor.driver = await builder.build();
    } catch (error) {
      await visitor.close();
      throw error;
    }
    await visitor.driver.manage().setTimeouts({ script: TIMEOUT_MS });
    await visitor.driver.manage().window().setRect({ x: 0, y: 0, ...SIZE });
    return visitor;
  }

  open(address) {
    return this.driver.get(address);
  }

  async ask(call, ...values) {
    const { value, error } = await this.driver.executeAsyncScript(
      `const done = arguments[arguments.length - 1];
      const values = [...arguments].slice(0, -1);
      new Promise((resolve) => resolve((${call})(...values)))
        .then((value) => done({ value }), (error) => done({ error: String(error) }));`,
      ...values,
    );
    if (error) throw new Error(error);
    return value;
  }

  click(x, y) {
    const at = { x: Math.round(x), y: Math.round(y), origin: Origin.VIEWPORT };
    return this.driver.actions().move(at).press(Button.LEFT).release(Button.LEFT).perform();
  }

  /** @param {"PageDown" | "PageUp" | "k"} key */
  press(key) {
    return this.driver.actions().sendKeys({ PageDown: Key.PAGE_DOWN, PageUp: Key.PAGE_UP }[key] ?? key).perform();
  }

  wheel(x, y, by) {
    /** @type {any} Its types don't know `scroll` yet. */
    const actions = this.driver.actions();
    return actions.scroll(Math.round(x), Math.round(y), 0, by, Origin.VIEWPORT).perform();
  }
}

/** Root, as in containers, can't have Chromium's sandbox; the pages are our own. */
const FLAGS = ["--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--disable-background-networking"];

const { CHROMIUM, FIREFOX, WEBKIT } = process.env;

/** Puppeteer would let local files read each other, which a user's Firefox does not. */
const extraPrefsFirefox = { "security.fileuri.strict_origin_policy": true };
const FIREFOX_OPTIONS = { browser: "firefox", executablePath: FIREFOX, extraPrefsFirefox };

/** Each with its program; without one, it isn't on this computer. */
export const ENGINES = {
  Chromium: { program: CHROMIUM, start: () => Visitor.start({ executablePath: CHROMIUM, args: FLAGS }) },
  Firefox: { program: FIREFOX, start: () => Visitor.start(FIREFOX_OPTIONS) },
  WebKit: { program: WEBKIT, start: () => WebKitVisitor.start(WEBKIT) },
};
