// The steps of a walk that change the run or move its time.
import assert from "node:assert/strict";

const isUp = (mon) => mon.state !== "down";
const isRunning = (mon) => isUp(mon) && !mon.paused;

/** The tools that take one monitor. `isFolded` ones are behind More. */
export const MONITOR_TOOLS = [
  { id: "ToolKill", verb: "kill", key: "k", fits: isUp },
  { id: "ToolRestart", verb: "restart", key: "r", fits: () => true },
  { id: "ToolExit", verb: "quorum_exit", key: "e", fits: (mon) => isRunning(mon) && mon.participating },
  { id: "ToolPause", verb: "pause", key: "p", fits: isRunning, isFolded: true },
  { id: "ToolResume", verb: "resume", key: "Shift+P", fits: (mon) => mon.paused, isFolded: true },
  {
    id: "ToolEnter",
    verb: "quorum_enter",
    key: "Shift+E",
    fits: (mon) => isRunning(mon) && !mon.participating,
    isFolded: true,
  },
];
export const PARTITION = { id: "ToolPartition", key: "g" };
export const CUT = { id: "ToolCut", key: "c" };

export async function unfoldTools(walk) {
  const more = walk.tool("ToolMore");
  if ((await more.getAttribute("aria-expanded")) === "false") await more.click();
}

/** Selects a tool by its button or its key. An earlier tool may still be selected. */
export async function selectTool(walk, { id, key, isFolded = false }) {
  if (walk.isPresenting) return walk.press(key);
  if (isFolded) await unfoldTools(walk);
  if ((await walk.tool(id).getAttribute("aria-pressed")) === "true") return;
  const usesKey = !walk.isPhone && walk.chance(0.4);
  walk.note(usesKey ? `key ${key}` : `button ${id}`);
  await (usesKey ? walk.press(key) : walk.tool(id).click());
}

async function actOnMonitor(walk) {
  const tool = walk.choose(MONITOR_TOOLS.filter(({ fits }) => walk.monitors.some(fits)));
  const mon = walk.choose(walk.monitors.filter(tool.fits));
  walk.request(`${tool.verb} ${mon.mon}`);
  walk.note(`${tool.verb} ${mon.name}`);
  if (walk.chance(0.6)) {
    await selectTool(walk, tool);
    return walk.monitor(mon).click();
  }
  await walk.openMenu(mon);
  // A phone's menu can cover the tools.
  const usesTool = !walk.isPhone && !walk.isPresenting && !tool.isFolded && walk.chance(0.5);
  walk.note(usesTool ? "menu, then tool" : "menu");
  await (usesTool ? walk.tool(tool.id) : walk.find("menuitem", tool.id)).click();
}

/** Draws a loop around a monitor. With `startsOnMonitor`, it looks like an attempt to drag the monitor. */
export async function drawLoop(walk, mon, startsOnMonitor = false) {
  // After a partition or a heal, the monitors slide to their new places in real time, whatever the page's clock does.
  await walk.app.settle();
  const { x, y, width, height } = await walk.monitor(mon).boundingBox();
  const [{ mouse }, inset] = [walk.page, startsOnMonitor ? width / 2 : 0];
  await mouse.move(x + inset, y + inset);
  await mouse.down();
  for (const [right, down] of [[1, 0], [1, 1], [0, 1]]) await mouse.move(x + right * width, y + down * height);
  await mouse.up();
}

/** Splits or cuts a whole network, and otherwise heals it. */
async function actOnNetwork(walk) {
  if (walk.run.snapshot.links.some((link) => link.cut)) {
    walk.request("heal");
    walk.note("heal");
    if (walk.isPresenting) return walk.press("h");
    await unfoldTools(walk);
    return walk.tool("ToolHeal").click();
  }
  const isPartition = walk.chance(0.6);
  const usesLoop = isPartition && !walk.isPhone && walk.chance(0.4);
  const first = walk.choose(walk.monitors);
  const picked = usesLoop ? [first] : [first, walk.choose(walk.monitors.filter((mon) => mon !== first))];
  const ranks = (mons) => mons.map(({ mon }) => mon).sort().join(" ");
  const sides = [picked, walk.monitors.filter((mon) => !picked.includes(mon))].map(ranks);
  walk.request(isPartition ? `partition ${sides.sort().join(" | ")}` : `cut ${sides[0]}`);
  walk.note(`${isPartition ? "partition" : "cut"} ${picked.map(({ name }) => name).join(" ")}`);
  await walk.cancelTool();
  await selectTool(walk, isPartition ? PARTITION : CUT);
  if (usesLoop) return drawLoop(walk, first);
  for (const mon of picked) await walk.monitor(mon).click();
  await (isPartition ? walk.tool("HintPartitionDo") : walk.find("menuitem", "MenuCutBoth")).click();
}

/** Applies one action, sometimes in presenter mode. */
export async function act(walk) {
  const isPresenting = !walk.isPhone && walk.chance(0.2);
  if (isPresenting) await walk.step("enter presenter mode", () => setPresenting(walk, true));
  await walk.step("act", () => (walk.chance(0.6) ? actOnMonitor : actOnNetwork)(walk));
  if (isPresenting) await walk.step("leave presenter mode", () => setPresenting(walk, false));
}

export async function setPresenting(walk, isPresenting) {
  const exit = walk.find("button", "PresentExit");
  if (isPresenting) {
    await walk.showAllParts();
    await walk.find("button", "RecordedControls").click();
    await walk.find("button", "StoryPresent").click();
  } else {
    await walk.cancelTool();
    await (walk.isPhone ? exit.click() : walk.press("Escape"));
  }
  walk.isPresenting = isPresenting;
  assert.equal(await exit.isVisible(), isPresenting, "presenter mode did not change");
}

export async function actAndUndo(walk) {
  // An action comes after the events that are due at its instant, so Undo returns to the state after them.
  const now = walk.run.snapshot.at_ms;
  if (walk.run.script.some((entry) => entry.do === "resume" && entry.at_ms === now)) {
    const finish = (ms) => document.querySelector("mon-scope").cluster.runUntil(ms);
    await walk.step("finish the instant of a resume", () => walk.page.evaluate(finish, now));
  }
  const { requested, run: before } = walk;
  await act(walk);
  if (walk.chance(0.5)) await walk.step("wait", () => walk.app.advance(500));
  walk.requested = requested;
  await walk.step("undo", () => walk.tool("ToolUndoWhat").click());
  assert.deepEqual(walk.run.script, before.script);
  if (!walk.isDraft) assert.deepEqual(walk.run.snapshot, before.snapshot);
}

/** Goes back to before some or all of the actions. Undo must still take back only the latest. */
export async function rewindAndUndo(walk) {
  await walk.step("play on", () => walk.app.seek(Math.max(walk.run.now, ...walk.requested.map(({ at }) => at)) + 500));
  const { requested } = walk;
  await act(walk);
  const { at } = walk.choose(walk.requested);
  await walk.step("rewind", () => walk.app.seek(Math.max(0, at - 100)));
  walk.requested = requested;
  await walk.step("undo", () => walk.tool("ToolUndoWhat").click());
}

export const MOVES = {
  async "play for a while"(walk) {
    const play = walk.find("button", "TimePlay");
    if (await play.isVisible()) await play.click();
    await walk.app.advance(1_500);
  },
  async "pause at the next step"(walk) {
    await walk.find("button", "PhasesNext").click();
    await walk.app.advance(500);
    const pause = walk.find("button", "TimePause");
    if (await pause.isVisible()) await pause.click();
  },
  async "start over and go back"(walk) {
    const restart = walk.find("button", "StoryReturn").or(walk.find("button", "TaskRetry"));
    if (walk.requested.length === 0 || !(await restart.isVisible())) return;
    await restart.click();
    await unfoldTools(walk);
    await walk.tool("ToolUndoWhat").click();
  },
  async "click the timeline"(walk) {
    // A phone has only the phases, which come before the timeline.
    const timeline = walk.find("group", "PhasesLabel").or(walk.find("slider", "StripLabel")).last();
    const { width, height } = await timeline.boundingBox();
    await timeline.click({ position: { x: width * walk.random(), y: height / 2 } });
  },
};
