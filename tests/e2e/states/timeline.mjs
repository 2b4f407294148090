// The states of the transport and the timeline.
import { TROUBLESHOOT, openLogs } from "./troubleshoot.mjs";

/** @typedef {import("../monscope-page.mjs").MonscopePage} MonscopePage */

/** @type {{ name: string, part?: string, search?: string, enter: (page: MonscopePage) => any }[]} */
export const STATES = [
  {
    name: "the time controls of a story",
    part: ".time",
    search: "?scenario=leader-dies&notes=wait&t=22500&autoplay=0",
    enter: (page) => page.button("Time controls").click(),
  },
  {
    name: "the events of one recorded monitor",
    search: TROUBLESHOOT,
    enter: async (page) => {
      await (await openLogs(page)).getByRole("button", { name: "Event log" }).click();
      await page.monitor("b").press("Enter");
      await page.button("All monitors").waitFor();
    },
  },
];
