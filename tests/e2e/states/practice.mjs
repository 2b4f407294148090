// The states of Practice. See STATES in ../states.mjs. Their URLs differ, because opening the same URL resumes it.

/**
 * Returns locators for Practice.
 * @param {{ region: import("playwright-core").Locator }} page
 */
export function practiceOf({ region }) {
  const practice = region.getByRole("region", { name: "Practice" });
  const button = (/** @type {string} */ name) => practice.getByRole("button", { name, exact: true });
  const heading = (/** @type {string | RegExp} */ name) => practice.getByRole("heading", { name });
  return { practice, button, heading, question: heading(/What do you do/) };
}

/** @type {{ name: string, part?: string, search?: string, enter: (page: any) => any }[]} */
export const STATES = [
  {
    name: "a practice question with its hint",
    search: "?practice=1",
    enter: (page) => practiceOf(page).practice.getByText("Hint: show the rules").click(),
  },
  {
    name: "the verdict on a practice answer",
    part: ".story",
    search: "?practice=1&seed=2",
    enter: (page) => practiceOf(page).button("Only call an election").click(),
  },
  {
    name: "the results of a practice",
    part: ".story",
    search: "?seed=1&practice=1",
    async enter(page) {
      await practiceOf(page).button("Only call an election").click();
      await practiceOf(page).button("Stop practicing").click();
      await practiceOf(page).practice.getByText("Rules that you missed").waitFor();
    },
  },
];
