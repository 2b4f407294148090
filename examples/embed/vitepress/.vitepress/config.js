export default {
  title: "Monitors",
  head: [["script", { type: "module", src: "/monscope-0.1.0/monscope-blocks.js" }]],
  themeConfig: { sidebar: [{ text: "A new cluster", link: "/new" }] },
};
