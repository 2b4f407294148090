// What the doors beside the first story lead to. Fetched when somebody takes one, or has a run to go back to.
import { translations } from "./language.js";
import { galleryText } from "./monscope-page.js";
import { languageOf } from "./telling.js";

const WORDS = {
  last: "Your last run:",
};

/**
 * Opens the window for what Ceph printed, by its key.
 * @param {HTMLElement} cluster
 */
export function paste(cluster) {
  const pressed = new KeyboardEvent("keydown", { key: "o", bubbles: true });
  cluster.shadowRoot.querySelector(".root > *").dispatchEvent(pressed);
}

/**
 * Adds the way to the last run, which is kept as address, moment and document.
 * @param {HTMLElement} doors
 */
export async function last(doors) {
  const [, moment, ...lines] = localStorage["monscope-last"].split("\n");
  const text = lines.join("\n");
  const door = document.createElement("a");
  door.href = `#${moment.replace("#", "")}&s=${encodeURIComponent(text)}`;
  const words = { ...WORDS, ...(await translations(doors)) };
  const title = /^title "?(.*?)"?$/m.exec(text)?.[1] ?? "";
  door.textContent = `${words.last} ${galleryText(title, languageOf(doors))}`;
  doors.append(door);
}
