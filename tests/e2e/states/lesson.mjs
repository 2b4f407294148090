// The states of stories, lessons and the list of lessons. See STATES in ../states.mjs.

export const LESSON = "?src=course/03-the-leader-dies/lesson.en.txt&speed=100";

/** Locators for the story or lesson. */
export function lessonOf({ region }) {
  const story = region.getByRole("region", { name: "Story" });
  const button = (name) => story.getByRole("button", { name, exact: true });
  const heading = (name) => story.getByRole("heading", { name });
  return { story, button, heading, replay: button("Replay"), goOn: button("Continue") };
}

/** @type {{ name: string, part?: string, search?: string, enter: (page: any) => any }[]} */
export const STATES = [
  {
    name: "an open question",
    search: `${LESSON}&t=19340`,
    enter: (page) => lessonOf(page).button("mon.b").waitFor(),
  },
  {
    name: "the verdict on an answer",
    part: ".story",
    search: `${LESSON}&t=12000`,
    async enter(page) {
      await lessonOf(page).button("in 0 to 2 s").click();
      await lessonOf(page).story.getByText("Why not the other answers?").click();
    },
  },
  {
    name: "an answer before the next question, in presenter mode",
    search: "?src=course/01-who-leads/lesson.en.txt&t=1170&present=1",
    enter: (page) => lessonOf(page).button("Back").click(),
  },
  {
    name: "a lesson between two steps, with its tools",
    search: `${LESSON}&t=45000&autoplay=0`,
    enter: (page) => lessonOf(page).button("Explore from here").click(),
  },
  {
    name: "the end of a lesson",
    part: ".story",
    search: `${LESSON}&t=81000&autoplay=0`,
    enter: (page) => lessonOf(page).button(/^Next: /).waitFor(),
  },
  {
    name: "a task",
    part: ".story",
    search: `${LESSON}&t=81000&autoplay=0`,
    async enter(page) {
      await lessonOf(page).button(/^Bring all five/).click();
      await lessonOf(page).story.getByText("Hint").click();
    },
  },
  {
    name: "the list of lessons",
    part: ".learn",
    search: `${LESSON}&t=12000`,
    async enter(page) {
      await lessonOf(page).button("in 0 to 2 s").click();
      await lessonOf(page).button("All lessons").click();
      await (await page.unfoldStories()).getByRole("link", { name: "A monitor with an older release" }).waitFor();
    },
  },
];
