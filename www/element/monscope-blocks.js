// For books and sites written in Markdown: each fenced block ```monscope becomes a <mon-scope> with the block's text.
// Options follow after commas: ```monscope,autoplay,t=12000. Those of all blocks can stand in this script's address:
// monscope-blocks.js?autoplay&show=stage,transport. Where this script doesn't run the block stays text.
import { convertBlocks } from "./figure-blocks.js";
import "./monscope-element.js";

const options = "seed t autoplay speed show theme lang embed notes present load poster".split(" ");
convertBlocks({ language: "monscope", tag: "mon-scope", options, url: import.meta.url });
