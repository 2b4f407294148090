// Helpers for pages that are opened from disk.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

export const ROOT = fileURLToPath(new URL("../../", import.meta.url));

/** The lesson that docs/teaching.md writes. */
export const LESSON = /```text\n([^`]*)```/.exec(readFileSync(path.join(ROOT, "docs/teaching.md"), "utf8"))[1];

/** The `file:` URL of a path, which is absolute or relative to the repository. */
export const fileUrl = (...segments) => pathToFileURL(path.resolve(ROOT, ...segments)).href;

/** Creates a folder whose name needs escaping in a URL. It is removed when the process exits. */
export function createFolder() {
  const folder = mkdtempSync(path.join(tmpdir(), "monscope 第一课 #"));
  process.setMaxListeners(0).once("exit", () => rmSync(folder, { recursive: true }));
  return folder;
}

/** Saves the download that `start` causes in a new folder. */
export async function download(page, start = () => page.export("Web page")) {
  const [saved] = await Promise.all([page.page.waitForEvent("download"), start()]);
  const name = saved.suggestedFilename();
  const file = path.join(createFolder(), name);
  await saved.saveAs(file);
  return { name, file, url: fileUrl(file), text: readFileSync(file, "utf8") };
}

/** Opens a `file:` URL. From then on, any request to a server is a complaint. */
export async function openFile(page, url) {
  await page.page.goto("about:blank");
  page.origin = "null";
  await page.page.goto(url);
  await page.ready();
}

/** Opens the editor, and replaces its text. */
export async function writeDraft(page, text) {
  await page.mode("Sandbox").click();
  await (await page.panel("Scenario")).getByRole("textbox").fill(text);
}
