import { svelte } from "@sveltejs/vite-plugin-svelte";
import vue from "@vitejs/plugin-vue";

const forVue = {
  plugins: [vue({ template: { compilerOptions: { isCustomElement: (tag) => tag.startsWith("mon-") } } })],
};

export default {
  base: "./",
  build: { rollupOptions: { input: ["react.html", "svelte.html", "vue.html"] } },
  esbuild: { jsx: "automatic" },
  plugins: [svelte(), ...forVue.plugins],
};
