// Everything that can stand on the page, each entered as a person enters it. What must hold everywhere (axe.test.mjs,
// touch.test.mjs) goes through this list: a new panel, menu or window is one more entry.
import { STATES as EXPERIMENT_STATES, openExperiment } from "./states/experiments.mjs";
import { STATES as COMPARE_STATES } from "./states/compare.mjs";
import { STATES as LESSON_STATES } from "./states/lesson.mjs";
import { STATES as OVERLAY_STATES } from "./states/overlays.mjs";
import { STATES as EDITOR_STATES } from "./states/editor.mjs";
import { STATES as PRACTICE_STATES } from "./states/practice.mjs";
import { STATES as TIMELINE_STATES } from "./states/timeline.mjs";
import { STATES as TROUBLESHOOT_STATES } from "./states/troubleshoot.mjs";

export { LESSON, lessonOf } from "./states/lesson.mjs";
export { LOGS, monStat, openLogs } from "./states/troubleshoot.mjs";

/** The leader was killed at 12 s; now there is a candidate, and proposals and acks are on their way. */
export const ELECTING = "?scenario=leader-dies&seed=21&t=19470&autoplay=0";

/**
 * Each state: its name; what is new on the page then (`part`, a selector; without one, all of it); the address it
 * begins with, unless it is `ELECTING`; and what a person does. `enter` is given a MonscopePage of any size.
 * @type {{ name: string, part?: string, search?: string, enter: (page: any) => any }[]}
 */
export const STATES = [
  { name: "an election, and why", enter: (page) => page.panel("Why") },
  {
    name: "a story that waits at its note",
    part: ".story",
    search: "?scenario=leader-dies&notes=wait&t=22500",
    enter: (page) => page.button("Continue").waitFor(),
  },
  {
    name: "the code of a decision, with a call expanded",
    part: ".panel",
    enter: async (page) => (await page.panel("Code")).getByRole("button", { name: "defer(from)" }).click(),
  },
  { name: "what a monitor knows", part: ".panel", enter: (page) => page.panel("Inspect") },
  {
    name: "what a monitor knows, as Ceph prints it",
    part: ".panel",
    enter: async (page) => (await page.panel("Inspect")).getByRole("button", { name: "As Ceph prints it" }).click(),
  },
  {
    name: "the scores of a modern monitor",
    part: ".panel",
    search: "?scenario=broken-link-connectivity&t=40000&autoplay=0",
    enter: (page) => page.panel("Inspect"),
  },
  { name: "the sequence diagram", part: ".sequence", enter: (page) => page.panel("Sequence") },
  { name: "the log", part: ".log", enter: (page) => page.panel("Log") },
  {
    name: "what a loss would come to",
    part: ".experiments",
    search: "?scenario=peon-dies&t=40000&autoplay=0",
    enter: async (page) => (await openExperiment(page, "What if")).getByText("You can lose one more monitor").waitFor(),
  },
  {
    name: "a link with a mistake",
    part: ".notices",
    search: "?scenario=leader-dies&autoplay=0&seed=x",
    enter: (page) => page.region.getByRole("alert").getByText("expected a whole number").waitFor(),
  },
  ...EXPERIMENT_STATES,
  ...LESSON_STATES,
  ...PRACTICE_STATES,
  ...OVERLAY_STATES,
  ...EDITOR_STATES,
  ...COMPARE_STATES,
  ...TIMELINE_STATES,
  ...TROUBLESHOOT_STATES,
  {
    name: "what can be done with a monitor",
    part: ".card",
    enter: (page) => page.monitor("b").press("Enter"),
  },
  {
    name: "what can be done with a link",
    part: ".card",
    enter: (page) => page.link("b", "d").dispatchEvent("click", { clientX: 100, clientY: 300 }),
  },
  {
    name: "the messages on their way",
    part: ".card",
    enter: (page) => page.button("More tools").press("f"),
  },
  {
    name: "what can be done with a message",
    part: ".card",
    enter: async (page) => {
      await page.region.press("f");
      await page.region.getByRole("menuitem", { name: "propose" }).first().press("Enter");
      await page.region.getByRole("menuitem", { name: "Duplicate" }).waitFor();
    },
  },
  {
    name: "the settings of the run",
    part: ".settings",
    enter: async (page) => {
      await page.pressInBar(/^Settings of this run/);
      await page.region.getByRole("region", { name: "Settings" }).waitFor();
    },
  },
  {
    name: "one side of a partition",
    part: ".tools",
    enter: async (page) => {
      await (await page.tool("Partition")).click();
      await page.monitor("c").press("Enter");
      await page.button("Cut off").waitFor();
    },
  },
  {
    name: "the settings of the run, one of them wrong",
    part: ".settings",
    enter: async (page) => {
      await page.pressInBar(/^Settings of this run/);
      const panel = page.region.getByRole("region", { name: "Settings of this run" });
      for (const group of ["Pings and scores", "Creating and joining", "Not simulated"]) {
        await panel.getByText(group).click();
      }
      await panel.getByRole("textbox", { name: "Loss" }).fill("2");
      await panel.getByText("Message loss cannot be set for lossless sessions.").waitFor();
    },
  },
  { name: "the gallery", part: ".learn", enter: (page) => page.gallery() },
  { name: "the Share menu", part: ".menu", enter: (page) => page.button("Share").click() },
  { name: "a link to this moment", part: "dialog", enter: (page) => page.share("Link") },
  { name: "the export formats", part: "dialog", enter: (page) => page.share("Export") },
  { name: "the front page", search: "?autoplay=0", enter: (page) => page.button("Continue").waitFor() },
  {
    name: "a story with all tools and an open panel",
    search: "?scenario=leader-dies&notes=wait&t=22500",
    enter: async (page) => {
      await page.panel("Why");
      await page.button("More tools").click();
    },
  },
  { name: "presenter mode", search: "?scenario=leader-dies&notes=wait&t=22500&present", enter: () => {} },
  { name: "a run that has not started", search: "?scenario=cold-start&autoplay=0", part: ".stage", enter: () => {} },
  {
    name: "what to paste into a page of one's own",
    part: "dialog",
    enter: async (page) => {
      await page.share("Embed");
      await page.region.getByRole("group", { name: "Preview" }).getByRole("note").waitFor();
    },
  },
  {
    name: "a word that is explained",
    part: ".story",
    search: "?scenario=leader-dies&notes=wait&t=5000",
    enter: (page) => page.region.getByRole("button", { name: /^leader$/ }).first().focus(),
  },
  
  { name: "the keys", part: "dialog", enter: (page) => page.pressInBar("Help") },
  {
    name: "the reference",
    part: "dialog",
    enter: async (page) => {
      const ids = (await page.panel("Code")).getByRole("button", { name: "Read about this step" });
      await ids.first().press("Enter");
    },
  },
  {
    name: "break points",
    part: ".time",
    enter: async (page) => {
      await page.openBreakpoints();
      await page.region.getByRole("combobox", { name: "Stop when …" }).fill("two_leaders");
      await page.button("Add").click();
      await page.region.getByRole("button", { name: "Remove two_leaders" }).waitFor();
    },
  },
  {
    name: "the panels beside break points",
    part: ".tabs",
    enter: async (page) => {
      await page.openBreakpoints();
    },
  },
  {
    name: "a loop, and an action in the past",
    part: ".time",
    enter: async (page) => {
      await page.openBreakpoints();
      await page.button("to here").click();
      for (const key of ["Escape", ",", "h"]) await page.region.press(key);
      await page.button(/^Undo: heal/).waitFor();
    },
  },
];

/**
 * Opens the page and brings it into one of these states.
 * @param {import("./monscope-page.mjs").MonscopePage} page
 * @param {{ part?: string, search?: string, enter: (page: any) => any }} state
 */
export async function bringInto(page, { part, search = ELECTING, enter }) {
  await page.open(search);
  await enter(page);
  // The preview in the Embed dialog has some of the same parts.
  await page.page.locator(".until").first().waitFor({ state: "detached" });
  if (part) await page.page.locator(part).first().waitFor();
}
