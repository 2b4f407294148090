// Measures how long a click on a figure's link, or on one of its values, blocks the page.

/** @type {[string, string, number][]} The name, the scenario and the number of links. */
const WORKLOADS = [
  ["5 monitors", "monitors 5", 60],
  ["5 monitors, connectivity", "monitors 5\nedition modern\nstrategy connectivity", 6],
  ["9 monitors, connectivity", "monitors 9\nedition modern\nstrategy connectivity", 6],
];

/** The settings to vary in a figure with five monitors. */
const SETTINGS = ["mon_election_timeout=1s,5s,10s", "monitors=3,5,7", "strategy=classic,connectivity"];

/**
 * @param {string} scenario
 * @param {number} linkCount
 * @param {string} attributes
 */
function articleWith(scenario, linkCount, attributes = "") {
  const link = (_, index) => `<a href="#f" data-do="${index % 2 ? "restart" : "kill"} a">${index}</a>`;
  return `<!doctype html><script type="module" src="/docs/monscope/monscope-figure.js"></script>
    <p>${Array.from({ length: linkCount }, link).join(" ")}</p>
    <mon-figure id="f" steps from="10s" ${attributes}><pre>${scenario}</pre></mon-figure>`;
}

/**
 * @param {Awaited<ReturnType<typeof import("../tests/e2e/browser.mjs").launch>>} browser
 * @param {string} origin
 * @param {boolean} isSmokeTest
 */
export async function measureFigureLinks(browser, origin, isSmokeTest) {
  for (const [name, scenario, fullLinkCount] of WORKLOADS.slice(0, isSmokeTest ? 1 : undefined)) {
    const linkCount = isSmokeTest ? 2 : fullLinkCount;
    const times = await measureIn(browser, origin, articleWith(scenario, linkCount), "a[data-do]", 100);
    console.log(`${linkCount} links, ${name}`, {
      "first link, ms": times[0],
      "last link": times.at(-2),
      "second click": times.at(-1),
    });
  }

  for (const setting of SETTINGS.slice(0, isSmokeTest ? 1 : undefined)) {
    const article = articleWith("monitors 5", 1, `vary="${setting}"`);
    const times = await measureIn(browser, origin, article, "input[type=radio]", 1000);
    console.log(setting, { "each value, ms": times.slice(0, -1), "second click": times.at(-1) });
  }
}

/**
 * Opens an article, and times the clicks on the elements that match `selector`.
 * @param {Awaited<ReturnType<typeof import("../tests/e2e/browser.mjs").launch>>} browser
 * @param {string} origin
 * @param {string} body
 * @param {string} selector
 * @param {number} pauseMs the time before each click
 */
async function measureIn(browser, origin, body, selector, pauseMs) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  await page.route("**/links.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto(`${origin}/links.html`);
  await page.getByRole("button", { name: "Play", exact: true }).waitFor();
  const times = await page.locator(selector).evaluateAll(timeClicks, pauseMs);
  await page.close();
  return times;
}

/**
 * Runs in the page. Clicks the elements in order, and then the last one again.
 * @param {HTMLElement[]} elements
 * @param {number} pauseMs
 */
async function timeClicks(elements, pauseMs) {
  const times = [];
  for (const element of [...elements, elements.at(-1)]) {
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
    const start = performance.now();
    element.click();
    // The figure renders in a microtask.
    await Promise.resolve();
    times.push(Math.round(performance.now() - start));
  }
  return times;
}
