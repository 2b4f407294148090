// Where a walk begins.
import { EDITOR, textBox } from "../states/editor.mjs";

/** The last step of some lessons, which offers their tasks. */
const LESSON_ENDS = ["01-who-leads/lesson.en.txt&t=17000", "03-the-leader-dies/lesson.en.txt&t=81000"];

export const STARTS = [
  {
    name: "on the first screen",
    async open({ app }) {
      await app.open();
      await app.expectVisible(app.button("Continue"));
    },
  },
  { name: "in Sandbox", open: ({ app }) => app.open("#mode=sandbox") },
  {
    name: "in a task",
    async open(walk) {
      await walk.app.open(`#src=course/${walk.choose(LESSON_ENDS)}`);
      await walk.app.button(/ Start$/).nth(walk.choose([0, 1])).click();
    },
  },
  {
    name: "in a draft",
    async open(walk) {
      walk.isDraft = true;
      await walk.app.open(EDITOR);
      await textBox(walk.app).fill("# A comment that the walk must keep.\nmonitors 5\nseed 7\nat 3s restart e\n");
      await walk.app.button("Play").click();
    },
  },
];

const RULES = ["majority", "wait_for_all", "voter_grace", "admit_outsider"];

export const RULES_OFF_START = {
  name: "with rules off",
  open(walk) {
    const lines = [...new Set([walk.choose(RULES), walk.choose(RULES)])].map((rule) => `rule ${rule} off`);
    return walk.app.open(`#s=${encodeURIComponent(["monitors 5", ...lines].join("\n"))}&t=9000`);
  },
};
