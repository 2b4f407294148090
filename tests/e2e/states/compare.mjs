// The states of a comparison. See STATES in ../states.mjs.

/** @typedef {import("../monscope-page.mjs").MonscopePage} MonscopePage */

/** @type {{ name: string, part?: string, search?: string, enter: (page: MonscopePage) => any }[]} */
export const STATES = [
  {
    name: "two runs side by side",
    search: "?scenario=classic-vs-connectivity&t=65000&autoplay=0",
    enter: (page) => page.region.getByRole("button", { name: /^First difference/ }).waitFor(),
  },
];
