// The states of the stage overlays. See STATES in ../states.mjs.

/** @typedef {import("../monscope-page.mjs").MonscopePage} MonscopePage */

/** An item of the open menu. @param {MonscopePage} page @param {string} name */
export const overlayItem = (page, name) => page.region.getByRole("menuitemcheckbox", { name, exact: true });

/** Opens the Overlays menu, whose items a narrow page keeps in its More menu. @param {MonscopePage} page */
export async function openOverlays(page) {
  await page.button((await page.button("Overlays").isVisible()) ? "Overlays" : "More").click();
  await overlayItem(page, "Leases").waitFor();
}

const ALL_OVERLAYS = "edition modern\nmonitors 3\noverlays monmap paxos leases scores\nat 0s clock 2 +8s\nat 0s boot";

/** @type {{ name: string, part?: string, search?: string, enter: (page: MonscopePage) => any }[]} */
export const STATES = [
  {
    name: "the Overlays menu",
    // The menu closes when the page becomes too narrow for its button.
    part: ".bar",
    async enter(page) {
      await openOverlays(page);
      await overlayItem(page, "Leases").click();
    },
  },
  {
    name: "all overlays, and a clock skew warning",
    part: ".stage",
    search: `?t=16000&autoplay=0&s=${encodeURIComponent(ALL_OVERLAYS)}`,
    enter: (page) => page.expectMonitor("c", "expired"),
  },
];
