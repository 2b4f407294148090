import starlight from "@astrojs/starlight";
import { defineConfig } from "astro/config";

const clusters = { tag: "script", attrs: { type: "module", src: "/project/monscope-0.1.0/monscope-blocks.js" } };

export default defineConfig({ base: "/project/", integrations: [starlight({ title: "Monitors", head: [clusters] })] });
