// The entry point of `import "monscope/figure"`. entry.jsx explains the file extension.
import "./monscope-figure.js";
