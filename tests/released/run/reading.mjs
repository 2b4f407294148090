// What stands on the screen, as a person would tell it. If a later page only says it in other words, this is the place
// to teach it them; what was promised is the picture, not the wording.
import { frames, settle } from "../../e2e/wait.mjs";

/** The cluster of a page, by the name that screen readers are told. */
export const regionOf = (page) => page.getByRole("region", { name: "Monitor cluster" });

/** Waits until the first cluster has started, and all started clusters have replaced their previews. */
export async function settled(page) {
  await page.waitForFunction(() => document.querySelector("mon-scope")?.cluster);
  await settle(page);
  await page.waitForFunction(() =>
    [...document.querySelectorAll("mon-scope")].every((it) => !it.cluster || !it.shadowRoot.querySelector(".until")),
  );
}

/** Whether the element's run is playing. A playing run advances in every frame. */
export async function isPlaying(element) {
  const now = () => element.evaluate(({ cluster }) => cluster.snapshot().at_ms);
  const before = await now();
  await frames(element.page(), 20);
  return (await now()) !== before;
}

/** What a link shows. `mon`: look who is selected, too; `plays`: it goes on by itself; `when`: without a time. */
export async function seen(page, { mon, plays, when }) {
  await page.waitForFunction(() => document.querySelector("mon-scope")?.cluster);
  // This comes first, because the front page soon pauses at its first note.
  const isPlayingAtStart = plays && (await isPlaying(page.locator("mon-scope")));
  await settled(page);
  const run = await page.evaluate(() => {
    const { cluster } = document.querySelector("mon-scope");
    const { at_ms, leader, quorum, monitors } = cluster.snapshot();
    const name = monitors.find(({ rank }) => rank !== null && rank === leader)?.name ?? null;
    return { title: cluster.scenario().title ?? "", at_ms, leader: name, quorum };
  });
  const region = regionOf(page);
  const text = await region.innerText();
  /** @type {Record<string, any>} */
  const found = { title: run.title, ...(await looks(page.locator("mon-scope"))) };
  const speed = /speed ×\s*([\d.]+)/.exec(text)?.[1];
  if (speed && speed !== "1") found.speed = speed;
  const shows = { title: run.title !== "" && text.includes(run.title) };
  if (plays) {
    found.plays = isPlayingAtStart;
  } else {
    const headline = (await region.getByRole("heading", { level: 1 }).allInnerTexts()).join(" ");
    Object.assign(found, { leader: run.leader, quorum: run.quorum });
    found["the headline names"] = /mon\.([\w.+-]+)/.exec(headline)?.[1] ?? "nobody";
    if (!when) found.at_ms = run.at_ms;
    shows.time = !when && text.includes((Math.floor(run.at_ms / 100) / 10).toFixed(1));
  }
  found["on screen"] = Object.fromEntries(Object.entries(shows).filter(([, is]) => is));
  const tab = region.locator("[role=tab][aria-selected=true]");
  if (await tab.count()) found.panel = (await tab.first().innerText()).toLowerCase();
  if (!(await region.getByRole("alert").count())) found["nothing to complain about"] = true;
  if (mon) {
    await region.getByRole("tab", { name: "Inspect" }).press("Enter");
    const who = region.getByRole("combobox", { name: "Monitor" });
    found.mon = await who.evaluate((select) => select.selectedOptions[0].textContent);
  }
  return found;
}

/** Light or dark, and which parts an element shows, as `show` names them. */
export async function looks(element) {
  const region = regionOf(element);
  const colour = await region.evaluate((one) => getComputedStyle(one).backgroundColor);
  const [red, green, blue] = colour.match(/\d+/g).map(Number);
  const tab = (name) => region.getByRole("tab", { name });
  const parts = {
    bar: element.locator("[part~=bar]"),
    stage: element.locator("[part~=stage]"),
    time: element.locator("[part~=time]"),
    transport: region.getByRole("button", { name: /^(Play|Pause the run)$/ }),
    why: tab("Why"),
    inspect: tab("Inspect"),
    log: tab("Log"),
  };
  const there = await Promise.all(
    Object.entries(parts).map(async ([name, part]) => [name, await part.first().isVisible()]),
  );
  return { theme: red + green + blue > 384 ? "light" : "dark", parts: Object.fromEntries(there) };
}
