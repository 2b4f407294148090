import starlight from "@astrojs/starlight";
import { defineConfig } from "astro/config";

const clusters = { tag: "script", attrs: { type: "module", src: "/monscope-0.1.0/monscope-blocks.js" } };

export default defineConfig({ integrations: [starlight({ title: "Monitors", head: [clusters] })] });
