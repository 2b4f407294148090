export default {
  title: "Monitors",
  url: "https://docs.example.org",
  baseUrl: "/project/",
  scripts: [{ src: "/project/monscope-0.1.0/monscope-blocks.js", type: "module" }],
  presets: [["classic", { docs: { routeBasePath: "/" }, blog: false }]],
  themeConfig: { colorMode: { respectPrefersColorScheme: true } },
};
