// The looks of a walk. Each opens something and closes it again.
import assert from "node:assert/strict";
import { MonscopePage } from "../monscope-page.mjs";
import { asksBeforeLeaving } from "../storage.mjs";
import { startTranslator } from "../translator.mjs";
import { CUT, MONITOR_TOOLS, PARTITION, drawLoop, selectTool, setPresenting, unfoldTools } from "./actions.mjs";

/** A point in the left margin of the cluster view. */
const EMPTY_SPOT = /** @type {const} */ ([4, 200]);

async function closeCard(walk) {
  if (walk.isPhone) await walk.find("button", "PageClose").last().click();
  else if (walk.chance(0.5)) await walk.press("Escape");
  else await walk.page.mouse.click(...EMPTY_SPOT);
}

async function closeDialog(walk) {
  const dialog = walk.region.getByRole("dialog");
  await dialog.waitFor();
  await (walk.isPhone ? walk.find("button", "PageClose", {}, dialog).first().click() : walk.press("Escape"));
  await dialog.waitFor({ state: "hidden" });
}

/** Performs a navigation that loads the page again. */
async function load(walk, navigate) {
  await Promise.all([walk.page.waitForEvent("load"), navigate()]);
  await walk.app.ready();
}

/** Reloads the page. If it cannot store the user's work, it must ask, and the user stays. */
async function reload(walk) {
  if (walk.canStore) return load(walk, () => walk.page.reload());
  if (!(await asksBeforeLeaving(walk.app))) return;
  await Promise.all([walk.page.waitForEvent("dialog"), walk.page.evaluate(() => location.reload())]);
  walk.questionCount--;
}

/** Changes a run in another tab. That must become the last run, and stay so while the walk only looks. */
async function useSecondTab(walk) {
  const tab = new MonscopePage(await walk.page.context().newPage(), walk.app.origin);
  const scenario = encodeURIComponent("title Second tab\nmonitors 3");
  await tab.page.goto(`${tab.origin}/docs/monscope/#s=${scenario}&t=9000&autoplay=0&lang=en`);
  await tab.page.getByRole("button", { name: /^mon\.b,/ }).waitFor();
  await tab.page.evaluate(() => void document.querySelector("mon-scope").cluster.apply({ do: "kill", mon: 1 }));
  await tab.page.getByRole("button", { name: "Undo: kill mon.b" }).waitFor();
  await tab.page.close();
  await walk.page.bringToFront();
  if (!walk.canStore) return;

  await reload(walk);
  assert.match(await walk.page.evaluate(() => localStorage.getItem("monscope-last-v2")), /"title Second tab\\n/);
}

/** Unlike the other looks, this one lasts, so that the later steps meet translated text. */
export const translate = (rule) => (walk) => startTranslator(walk.page, rule);

export const LOOKS = {
  async "a monitor's menu"(walk) {
    const mon = walk.choose(walk.monitors);
    walk.note(mon.name);
    await walk.openMenu(mon);
    await closeCard(walk);
  },
  async "a link's menu"(walk) {
    const [mon, peer] = walk.chance(0.5) ? walk.monitors : walk.monitors.toReversed();
    await walk.openMenu(mon);
    await walk.find("menuitem", "NavMore").click();
    await walk.region.getByRole("menuitem", { name: new RegExp(` ${peer.name}$`) }).click();
    await closeCard(walk);
  },
  async "a loop around a monitor, or the messages in flight"(walk) {
    await walk.cancelTool();
    if (walk.isPhone) {
      await unfoldTools(walk);
      await walk.tool("MenuFlights").click();
    } else {
      const startsOnMonitor = walk.chance(0.5);
      await drawLoop(walk, walk.choose(walk.monitors), startsOnMonitor);
      if (!startsOnMonitor) await walk.find("menu", "MenuSeveral").waitFor();
    }
    await closeCard(walk);
  },
  async "the settings or the experiments"(walk) {
    // A story has no experiments, and offers its settings only beside the folded tools.
    const showsExperiments = (await walk.find("region", "StoryTitle").count()) === 0 && walk.chance(0.5);
    await unfoldTools(walk);
    await walk.clickInBar(showsExperiments ? "ExperimentsTitle" : walk.isPhone ? "SetTitle" : "SetOpen");
    await walk.find("button", "PageClose").last().click();
  },
  async "a canceled tool"(walk) {
    await walk.cancelTool();
    const tool = walk.choose([...MONITOR_TOOLS, PARTITION, PARTITION, CUT, CUT]);
    await selectTool(walk, tool);
    if (tool === PARTITION || tool === CUT) await walk.monitor(walk.choose(walk.monitors)).click();
    await walk.cancelTool();
  },
  async "a panel"(walk) {
    await walk.showAllParts();
    const ids = ["WhyTitle", "CodeTitle", "SequenceTitle", "InspectTitle", "LogTitle"];
    const id = walk.choose((await walk.find("tab", "EditorTitle").count()) ? [...ids, "EditorTitle"] : ids);
    walk.note(id);
    await walk.find("tab", id).click();
    const collapse = walk.find("button", "PanelCollapse");
    if (await collapse.isVisible()) await collapse.click();
  },
  async "a dialog"(walk) {
    const id = walk.choose(["PageHelp", "ShareLinkItem", "EmbedTitle", "ExportTitle"]);
    walk.note(id);
    if (id === "PageHelp") {
      await walk.clickInBar(id);
    } else {
      await walk.find("button", "ShareTitle").click();
      await walk.find("menuitem", id).click();
    }
    await closeDialog(walk);
  },
  async "an overlay"(walk) {
    await walk.showAllParts();
    await walk.find("button", walk.isPhone ? "NavMore" : "OverlayMenu").click();
    const item = walk.find("menuitemcheckbox", walk.choose(["OverlayMonmap", "OverlayPaxos", "OverlayLeases"]));
    for (let count = 0; count < 2; count++) await item.click();
    await walk.press("Escape");
  },
  async "the other language"(walk) {
    await load(walk, () => walk.clickInBar("PageSwitchName"));
    walk.lang = walk.lang === "en" ? "zh" : "en";
    // A story or lesson without actions opens at its step.
    if (walk.requested.length === 0) walk.pausedAt = undefined;
  },
  async "presenter mode"(walk) {
    await setPresenting(walk, true);
    await setPresenting(walk, false);
  },
  async "another mode, then Back"(walk) {
    const links = ["NavLearn", "NavSandbox", "NavTroubleshoot"].map((id) => ({ id, link: walk.find("link", id) }));
    const isCurrent = await Promise.all(links.map(({ link }) => link.getAttribute("aria-current")));
    // Learn has a list to open, even if it is the current mode.
    const { id, link } = walk.choose(links.filter((_, index) => index === 0 || !isCurrent[index]));
    walk.note(id);
    await link.click();
    await walk.page.goBack();
    await walk.tool("ToolKill").waitFor();
  },
  "a reload": reload,
  "a second tab": useSecondTab,
};
