// The example figure that the READMEs, the manual and examples/embed/figures share.

/**
 * Clicks the link that kills the leader, and waits until mon.b has taken over.
 * @param {import("./monscope-page.mjs").MonscopePage} page
 */
export async function expectFailover(page) {
  await page.page.waitForFunction(() => document.querySelector("mon-figure")?.cluster);
  const figure = page.page.locator("mon-figure");
  await page.expectVisible(figure.getByRole("img", { name: /^mon\.a, .*leader/ }));
  await page.page.getByRole("link", { name: /Kill the leader|让 leader 宕机/ }).click();
  await page.expectVisible(figure.getByRole("img", { name: /^mon\.b, .*leader/ }));
  await page.expectVisible(page.page.locator("a[data-mon=b][data-state=leader]"));
}
