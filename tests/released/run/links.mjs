// Saved links: each opens, and shows what it showed.
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { until } from "../../e2e/wait.mjs";
import { differences, print } from "./compare.mjs";
import { regionOf, seen, settled } from "./reading.mjs";
import { open } from "./stage.mjs";

export async function links({ browser, origin, set, tally, write }) {
  const file = path.join(set, "links/links.json");
  const all = JSON.parse(readFileSync(file, "utf8"));
  let failed = 0;
  for (const link of all) {
    if (failed === 4) {
      tally.check(`link “${link.name}”`, ["not tried, as those before it don't open"]);
      continue;
    }
    const page = await open(browser, `${origin}/page/${link.address}`, { colorScheme: link.system ?? "light" });
    /** @type {Record<string, any>} */
    const is = await seen(page, link).catch((error) => ({ failed: error.message.split("\n")[0] }));
    if (page.complaints.length > 0) is.failed = page.complaints[0];
    await page.context().close();
    failed = is.failed ? failed + 1 : 0;
    if (write) link.must = is;
    tally.check(`link “${link.name}”`, is.failed ? [is.failed] : differences(link.must, is));
  }
  if (write) writeFileSync(file, `${print(all, Object.keys(all))}\n`);
}

/** Does again what people did by hand, and gives the links that the page offers to share then. */
export async function share({ browser, origin, set }) {
  const { byHand } = await import(path.join(set, "links/by-hand.mjs"));
  const made = [];
  for (const [name, { start, hands }] of Object.entries(byHand)) {
    const see = await open(browser, `${origin}/page/${start}`);
    const region = regionOf(see);
    await settled(see);
    const monitor = (mon) => region.getByRole("button", { name: new RegExp(`^mon\\.${mon},`) });
    await hands({
      see,
      region,
      go: (at_ms) => see.evaluate((at) => document.querySelector("mon-scope").cluster.seek(at), at_ms),
      async menu(mon, item) {
        await monitor(mon).click();
        const named = (label) => region.getByRole("menuitem", { name: label, exact: true });
        await named("More").waitFor();
        if (!(await named(item).count())) await named("More").click();
        await named(item).click();
      },
      async paste(text) {
        await region.getByRole("link", { name: "Troubleshoot" }).click();
        await region.getByRole("textbox").fill(text);
        await region.locator("form button[type=submit]").click();
      },
    });
    await region.getByRole("button", { name: "Share", exact: true }).click();
    await region.getByRole("menuitem", { name: "Link" }).click();
    const field = region.getByRole("textbox", { name: "Link to this moment" });
    await until(async () => /\bs=eJ|scenario=/.test(await field.inputValue()), "the link is compressed");
    const link = await field.inputValue();
    made.push({
      name: `shared: ${name}`,
      address: link.replace(`${origin}/page/`, ""),
      mon: /[#&]mon=/.test(link) || undefined,
    });
    await see.context().close();
  }
  return made;
}
