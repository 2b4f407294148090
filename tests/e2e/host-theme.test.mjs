// Both elements take their theme from the color of the host page's text.
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { harness } from "./harness.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();
const LIGHT = "rgb(251, 250, 247)";
const DARK = "rgb(16, 20, 27)";

/** Opens a page that has light text, but no `color-scheme`. */
async function openDarkPage({ page, origin }, html) {
  const body = `<!doctype html><script type="module" src="/docs/monscope/monscope-blocks.js"></script>
    <body style="background: #111; color: #ddd">${html}`;
  await page.route("**/dark.html", (route) => route.fulfill({ body, contentType: "text/html" }));
  await page.goto(`${origin}/dark.html`);
}

async function expectBackground(page, selector, color) {
  const read = () => page.page.locator(selector).evaluate((element) => getComputedStyle(element).backgroundColor);
  await page.until(async () => (await read()) === color, `${selector} is ${color}`);
}

const setTextColor = ({ page }, color) => page.evaluate((value) => void (document.body.style.color = value), color);

for (const tag of ["mon-scope", "mon-figure"]) {
  for (const isOldBrowser of [false, true]) {
    test(`<${tag}> follows the text color unless it has a theme${isOldBrowser ? ", in an old browser" : ""}`, () =>
      withPage({}, async (page) => {
        const forget = fileURLToPath(new URL("fixtures/forget.js", import.meta.url));
        if (isOldBrowser) await page.page.addInitScript({ path: forget });
        await openDarkPage(page, `<${tag}><pre>monitors 3</pre></${tag}>`);
        await page.ready();
        const element = page.page.locator(tag);
        await expectBackground(page, ".monscope", DARK);
        await setTextColor(page, "lab(20 0 0)");
        await expectBackground(page, ".monscope", LIGHT);

        await element.evaluate((host) => host.toggleAttribute("hidden"));
        await page.frames(2);
        await setTextColor(page, "color(display-p3 0.9 0.9 0.9)");
        await element.evaluate((host) => host.toggleAttribute("hidden"));
        await expectBackground(page, ".monscope", DARK);

        await element.evaluate((host) => host.setAttribute("theme", "light"));
        await expectBackground(page, ".monscope", LIGHT);
        await setTextColor(page, "#000");
        await element.evaluate((host) => host.setAttribute("theme", "dark"));
        await expectBackground(page, ".monscope", DARK);
        page.assertNoComplaints();
      }));
  }
}

test("an element follows a color of its own that depends on the system", () =>
  withPage({ colorScheme: "light" }, async (page) => {
    const style = "<style>:root { color-scheme: light dark } mon-scope { color: light-dark(#000, #fff) }</style>";
    await openDarkPage(page, `${style}<mon-scope></mon-scope>`);
    await page.ready();
    await expectBackground(page, ".monscope", LIGHT);
    await page.page.emulateMedia({ colorScheme: "dark" });
    await expectBackground(page, ".monscope", DARK);
  }));

test("a fenced block follows the page's text, and not that of its highlighter", SMOKE, () =>
  withPage({}, async (page) => {
    const block = '<div class="language-monscope"><pre><code>monitors 3</code></pre></div>';
    await openDarkPage(page, `<style>.language-monscope { color: #000 }</style>${block}`);
    await page.ready();
    await expectBackground(page, ".monscope", DARK);
  }));

test("a preview and an error are dark too", () =>
  withPage({}, async (page) => {
    await openDarkPage(page, '<mon-scope load="click"></mon-scope><mon-figure>monitors many 0 !</mon-figure>');
    await expectBackground(page, ".until .monscope", DARK);
    await expectBackground(page, ".failure", DARK);
  }));

test("the standalone page follows the system, whatever the text color is", () =>
  withPage({ colorScheme: "light" }, async (page) => {
    await page.open("?autoplay=0");
    await page.page.locator("mon-scope").evaluate((host) => (host.style.color = "#fff"));
    await page.settle();
    await expectBackground(page, ".monscope", LIGHT);
  }));
