// Finds text and controls that a reader cannot see. These functions run in the page, on the element's root.

/** Lists the texts that are cut off at the side or overlap each other. */
export function crowded(page) {
  const wrong = new Set();
  /** @type {{ text: string, box: { left: number, top: number, right: number, bottom: number }, node: Node }[]} */
  const boxes = [];
  const scrolls = (style, way) => /auto|scroll/.test(style[way]);
  /** The part of a box that nothing around it hides; `null`: none. */
  const inSight = (node, text, box) => {
    let { left, top, right, bottom } = box;
    for (let at = node; at && at !== page.parentElement; at = at.parentElement) {
      const style = getComputedStyle(at);
      if (style.clipPath !== "none") return null;
      if (style.overflowX === "visible") continue;
      const around = at.getBoundingClientRect();
      const cut = left < around.left - 1 || right > around.right + 1;
      const beside = box.right <= around.left || box.left >= around.right;
      const seen = !beside && box.top < around.bottom && box.bottom > around.top;
      const ends = style.textOverflow === "ellipsis" || scrolls(style, "overflowX");
      if (cut && seen && !ends && !at.closest("svg")) wrong.add(`cut: ${text}`);
      [left, top] = [Math.max(left, around.left), Math.max(top, around.top)];
      [right, bottom] = [Math.min(right, around.right), Math.min(bottom, around.bottom)];
    }
    return right > left && bottom > top ? { left, top, right, bottom } : null;
  };
  const texts = document.createTreeWalker(page, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const { data, parentElement } = /** @type {Text} */ (texts.currentNode);
    // A disc has its number in its middle; what stands over everything else is meant to.
    if (!data.trim() || !parentElement.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
    if (parentElement.closest("style, option, dialog, [role=tooltip], [role=menu], .aloud")) continue;
    const range = document.createRange();
    range.selectNodeContents(texts.currentNode);
    for (const box of range.getClientRects()) {
      const seen = inSight(parentElement, data, box);
      if (seen) boxes.push({ text: data, box: seen, node: texts.currentNode });
    }
  }
  boxes.forEach(({ text: one, box: a, node }, place) => {
    for (const { text: other, box: b, node: next } of boxes.slice(place + 1)) {
      // The report scrolls behind its opaque row of actions.
      const isAction = (text) => Boolean(text.parentElement.closest(".case-actions"));
      if (node === next || isAction(node) !== isAction(next)) continue;
      const wide = Math.min(a.right, b.right) - Math.max(a.left, b.left);
      const high = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
      // The boxes of two lines share a little air.
      if (wide > 2 && high > 5) wrong.add(`over each other: ${one} / ${other}`);
    }
  });
  return [...wrong];
}

/**
 * Lists the controls and lines of text that are outside the window, scrolled out of their box, or covered. On a small
 * screen, long text may scroll, so only the end of the question, its choices and the column's buttons count.
 * @param {HTMLElement} page
 * @param {boolean} isSmall
 */
export function outOfSight(page, isSmall) {
  const root = /** @type {ShadowRoot} */ (page.getRootNode());
  const problems = new Set();
  const isShown = (element) => element.checkVisibility({ visibilityProperty: true });
  const check = (element, { left, top, right, bottom, width, height }, name) => {
    // The inset skips rounded corners, and the leading above and below a line.
    const [dx, dy] = [Math.min(3, width / 2), Math.min(5, height / 2)];
    const corners = [[left + dx, top + dy], [right - dx, bottom - dy]];
    if (width > 1 && corners.some(([x, y]) => !element.contains(root.elementFromPoint(x, y)))) problems.add(name);
  };
  const controls = isSmall ? ".answers button, .story-foot button" : "button, a[href], summary";
  for (const control of [...page.querySelectorAll(controls)].filter(isShown)) {
    const name = `control: ${control.ariaLabel ?? control.textContent}`;
    check(control, control.getBoundingClientRect(), name);
    if (control.closest(".story") && control.scrollHeight > control.clientHeight + 1) problems.add(name);
  }
  for (const question of page.querySelectorAll(".question")) {
    const { left, bottom, width, height } = question.getBoundingClientRect();
    const lastLinesPx = Math.min(height, 40);
    check(question, new DOMRect(left, bottom - lastLinesPx, width, lastLinesPx), "the end of the question");
  }
  for (const box of isSmall ? [] : page.querySelectorAll(".story > *")) {
    const texts = document.createTreeWalker(box, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const range = document.createRange();
      range.selectNodeContents(texts.currentNode);
      const { parentElement } = texts.currentNode;
      // The list of missed rules has up to ten entries, so it scrolls after the first.
      if (!isShown(parentElement) || parentElement.closest(".missed > li + li")) continue;
      for (const line of range.getClientRects()) check(box, line, `text: ${range}`);
    }
  }
  for (const label of page.querySelectorAll(isSmall ? ".ring .rank" : ".ring text")) {
    const [box, ring] = [label, label.closest(".ring")].map((element) => element.getBoundingClientRect());
    const overhang = [ring.left - box.left, ring.top - box.top, box.right - ring.right, box.bottom - ring.bottom];
    if (box.width > 0 && Math.max(...overhang) > 3) problems.add(`label: ${label.textContent}`);
  }
  return [...problems];
}
