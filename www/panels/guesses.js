// Stores whether the first guess at each question was right, keyed by the text of the question.

const STORAGE_KEY = "monscope-guesses";

/** The released text of each question that was reworded, and its current text. @type {[string, string][]} */
const REWORDED = [
  ["Stop the cluster with a single kill.", "End the quorum with a single kill."],
  ["只杀一个 monitor，让集群停摆。", "只杀一个 monitor，让集群失去 quorum。"],
  [
    "Now mon.e leaves, which has the highest rank. How long can nothing be written?",
    "Now mon.e leaves, which has the highest rank. How long are map updates blocked?",
  ],
  [
    "这次退出的是 mon.e，它的 rank 最大。会有多久不能写入？",
    "这次退出的是 mon.e，它的 rank 最大。map 更新会受阻多久？",
  ],
  [
    "Somebody is about to add mon.b to the monmap, and wants to start it later. " +
      "Will the cluster still be able to write?",
    "An operator adds mon.b with ceph mon add, and plans to start it later. Will there still be a quorum?",
  ],
  ["Stop this cluster without killing anybody.", "End the quorum without killing a monitor."],
  [
    "有人马上要把 mon.b 加进 monmap，过一会儿再启动它。集群还能写入吗？",
    "运维人员用 ceph mon add 添加 mon.b，打算过一会儿再启动它。集群还有 quorum 吗？",
  ],
  ["不杀任何 monitor，让这个集群停摆。", "不杀任何 monitor，让这个集群失去 quorum。"],
];

/** @returns {Record<string, boolean>} */
export function loadGuesses() {
  try {
    const guesses = JSON.parse(localStorage.getItem(STORAGE_KEY)) ?? {};
    // The old key stays, because copies of the released lessons still use it.
    for (const [released, current] of REWORDED) {
      if (released in guesses) guesses[current] ??= guesses[released];
    }
    return guesses;
  } catch {
    // Storage may be disabled or damaged.
    return {};
  }
}

/**
 * Records a guess, unless the question was answered before.
 * @param {string} question
 * @param {boolean} right
 */
export function saveGuess(question, right) {
  try {
    localStorage.setItem(STORAGE_KEY, JSON.stringify({ [question]: right, ...loadGuesses() }));
  } catch {
    // The lesson works without storage.
  }
}

export function clearGuesses() {
  localStorage.removeItem(STORAGE_KEY);
}
