// Measures how long a click on a figure's link blocks the page.

/** @type {[string, string, number][]} The name, the scenario and the number of links. */
const WORKLOADS = [
  ["5 monitors", "monitors 5", 60],
  ["5 monitors, connectivity", "monitors 5\nedition modern\nstrategy connectivity", 6],
  ["9 monitors, connectivity", "monitors 9\nedition modern\nstrategy connectivity", 6],
];

/**
 * @param {string} scenario
 * @param {number} linkCount
 */
function articleWith(scenario, linkCount) {
  const link = (_, index) => `<a href="#f" data-do="${index % 2 ? "restart" : "kill"} a">${index}</a>`;
  return `<!doctype html><script type="module" src="/docs/monscope/monscope-figure.js"></script>
    <p>${Array.from({ length: linkCount }, link).join(" ")}</p>
    <mon-figure id="f" steps from="10s"><pre>${scenario}</pre></mon-figure>`;
}

/**
 * @param {Awaited<ReturnType<typeof import("../tests/e2e/browser.mjs").launch>>} browser
 * @param {string} origin
 * @param {boolean} isSmokeTest
 */
export async function measureFigureLinks(browser, origin, isSmokeTest) {
  for (const [name, scenario, fullLinkCount] of WORKLOADS.slice(0, isSmokeTest ? 1 : undefined)) {
    const linkCount = isSmokeTest ? 2 : fullLinkCount;
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
    const body = articleWith(scenario, linkCount);
    await page.route("**/links.html", (route) => route.fulfill({ contentType: "text/html", body }));
    await page.goto(`${origin}/links.html`);
    await page.getByRole("button", { name: "Play", exact: true }).waitFor();
    console.log(`${linkCount} links, ${name}`, await page.evaluate(timeClicks));
    await page.close();
  }
}

/** Runs in the page. Clicks the links in order, and then the last one again. */
async function timeClicks() {
  /** @param {HTMLElement} link */
  const timeClick = async (link) => {
    await new Promise((resolve) => setTimeout(resolve, 100));
    const start = performance.now();
    link.click();
    // The figure renders in a microtask.
    await Promise.resolve();
    return Math.round(performance.now() - start);
  };

  const links = [...document.querySelectorAll("a")];
  const times = [];
  for (const link of links) times.push(await timeClick(link));
  return { "first link, ms": times[0], "last link": times.at(-1), "second click": await timeClick(links.at(-1)) };
}
