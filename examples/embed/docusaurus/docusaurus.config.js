export default {
  title: "Monitors",
  url: "https://docs.example.org",
  baseUrl: "/",
  presets: [["classic", { docs: { routeBasePath: "/" }, blog: false }]],
  themeConfig: { colorMode: { respectPrefersColorScheme: true } },
  scripts: [{ src: "/monscope-0.1.0/monscope-blocks.js", type: "module" }],
};
