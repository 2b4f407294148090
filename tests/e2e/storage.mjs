// Makes the browser's storage fail, and watches whether the page asks before it is left.

/** Runs in the page. Fills a storage area to its last character. */
function fill(area) {
  for (let size = 2 ** 23; size >= 1; size /= 2) {
    try {
      window[area].setItem(`filler-${size}`, "x".repeat(size));
    } catch {
      // The next size may fit.
    }
  }
}

/** Runs in the page, and does what a browser does if cookies are blocked. */
function block() {
  const get = () => {
    throw new DOMException("Access is denied for this document.", "SecurityError");
  };
  for (const area of ["localStorage", "sessionStorage"]) Object.defineProperty(window, area, { get });
}

export const fillStorage = (app, area) => app.page.evaluate(fill, area);

export const freeStorage = (app, area) =>
  app.page.evaluate((name) => {
    for (const key of Object.keys(window[name])) if (key.startsWith("filler-")) window[name].removeItem(key);
  }, area);

/** The states of the storage. Each function prepares a page that is not open yet. */
export const STORAGE_STATES = {
  working: async () => {},
  async full(app) {
    await app.openFixture("blank.html");
    await fillStorage(app, "localStorage");
    await fillStorage(app, "sessionStorage");
  },
  blocked: (app) => app.page.context().addInitScript(block),
};

/** Whether the browser would ask before leaving the page. Chrome before 119 also needs `returnValue`. */
export const asksBeforeLeaving = (app) =>
  app.page.evaluate(() => {
    const event = new Event("beforeunload", { cancelable: true });
    Object.defineProperty(event, "returnValue", { value: "", writable: true });
    const isCanceled = !window.dispatchEvent(event);
    if (isCanceled !== Boolean(event.returnValue)) throw new Error("only some browsers would ask before leaving");
    return isCanceled;
  });

/** Accepts the browser's questions, and returns the growing list of their types. */
export function watchQuestions(app) {
  const types = [];
  app.page.on("dialog", (dialog) => {
    types.push(dialog.type());
    return dialog.accept();
  });
  return types;
}
