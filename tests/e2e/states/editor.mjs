// The states of the scenario editor. See STATES in ../states.mjs.

/** @typedef {import("../monscope-page.mjs").MonscopePage} MonscopePage */

export const EDITOR = "?mode=sandbox&panel=editor";

/** @param {MonscopePage} page */
export const textBox = (page) => page.region.getByRole("textbox", { name: "Scenario", exact: true });

/** @type {{ name: string, part?: string, search?: string, enter: (page: MonscopePage) => any }[]} */
export const STATES = [
  {
    name: "the editor, with help, errors and suggestions",
    part: ".editor",
    search: EDITOR,
    async enter(page) {
      await page.button("Syntax").click();
      await textBox(page).fill('monitors 3 # odd\nnote 1s "Hello."\nexpect at 5s leader b\nat 5s kil a\nat 9s ');
      await textBox(page).press("p");
      await page.expectVisible(page.button("Fix line 4"));
    },
  },
];
