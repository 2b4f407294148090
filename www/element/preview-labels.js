// The preview's own texts, which cannot wait for a catalog. tests/e2e/preview.test.mjs compares them with the page's.

const ENGLISH = {
  modes: { learn: "Learn", sandbox: "Sandbox", troubleshoot: "Troubleshoot" },
  tools: ["Kill", "Restart", "Partition", "Quorum exit", "Cut link"],
  moreTools: "More",
  stepCounter: "{n} of {all}",
  invitationHtml: "<b>Continue</b> to watch the leader fail, or <b>Kill</b> it.",
  back: "Back",
  continue: "Continue",
  skip: "Skip ahead",
  start: "Start",
  loading: "Loading…",
};

/** @typedef {typeof ENGLISH} Labels */

/** @type {Record<string, Labels>} */
export const LABELS = {
  en: ENGLISH,
  zh: {
    modes: { learn: "学习", sandbox: "沙盒", troubleshoot: "故障排查" },
    tools: ["杀掉", "重启", "网络分区", "退出 quorum", "断开链路"],
    moreTools: "更多",
    stepCounter: "{n} / {all}",
    invitationHtml: "点击<b>继续</b>观看 leader 宕机，或者亲手<b>杀掉</b>它。",
    back: "上一步",
    continue: "继续",
    skip: "跳到下一步",
    start: "开始",
    loading: "正在加载…",
  },
};
