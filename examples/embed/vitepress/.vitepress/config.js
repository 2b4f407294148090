export default {
  title: "Monitors",
  base: "/project/",
  head: [["script", { type: "module", src: "/project/monscope-0.1.0/monscope-blocks.js" }]],
  themeConfig: { sidebar: [{ text: "A new cluster", link: "/new" }] },
};
