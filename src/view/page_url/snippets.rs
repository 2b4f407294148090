//! Generates the code that embeds `<mon-scope>` or `<mon-figure>` in HTML, Sphinx or Markdown.

use monscope_core::scenario::gallery;
use monscope_core::scenario::syntax::Number;
use monscope_core::text::{escape_markup, escape_text};

use super::PageUrl;
use crate::page_url::hosting::Host;

/// The names and files needed to embed one of the custom elements.
pub(crate) struct ElementSpec {
    tag: &'static str,
    /// The name of the element's Sphinx directive and Markdown code block.
    block_name: &'static str,
    script_file: &'static str,
    wasm_file: &'static str,
    /// Whether the Markdown code block accepts `:name: value` lines, which work in every site generator.
    has_option_lines: bool,
}

pub(super) const MON_SCOPE: ElementSpec = ElementSpec {
    tag: "mon-scope",
    block_name: "monscope",
    script_file: "monscope-element.js",
    wasm_file: "monscope-page_bg.wasm",
    has_option_lines: false,
};
const MON_FIGURE: ElementSpec = ElementSpec {
    tag: "mon-figure",
    block_name: "mon-figure",
    script_file: "monscope-figure.js",
    wasm_file: "monscope-figure-app_bg.wasm",
    has_option_lines: true,
};

impl PageUrl {
    /// Returns the options that a figure supports, as attributes, followed by `steps`. A flag has an empty value.
    pub fn figure_attributes(&self) -> Vec<(&'static str, String)> {
        let mut attributes = self.to_pairs();
        attributes.retain(|(name, _)| ["scenario", "seed", "autoplay", "theme"].contains(name));
        if let Some(at) = self.at {
            attributes.push(("from", format!("{}s", Number::millionths(at.as_micros()))));
        }
        attributes.push(("steps", String::new()));
        attributes
    }
}

impl Host {
    /// Returns the embed code for a `<mon-figure>`. `folder` is the URL of monscope's files. Set `has_previews` if that
    /// folder contains preview images of the built-in scenarios.
    pub fn figure_snippet(self, folder: &str, options: &PageUrl, has_previews: bool) -> String {
        let snippet = Snippet { element: &MON_FIGURE, attributes: options.figure_attributes(), options };
        snippet.render(self, folder, has_previews)
    }
}

pub(super) struct Snippet<'a> {
    pub(crate) element: &'a ElementSpec,
    pub(crate) attributes: Vec<(&'static str, String)>,
    pub(crate) options: &'a PageUrl,
}

impl Snippet<'_> {
    pub(crate) fn render(&self, host: Host, folder: &str, has_previews: bool) -> String {
        match host {
            Host::Html | Host::Frame => self.render_html(&escape_markup(folder), has_previews),
            Host::Sphinx => self.render_sphinx_directive(),
            // A code block would be empty, so write the element itself, which Markdown passes through as HTML.
            Host::MdBook if self.scenario_text().is_empty() && !self.element.has_option_lines => {
                self.render_element("")
            }
            Host::MdBook => self.render_fenced_block(),
        }
    }

    fn scenario_text(&self) -> &str {
        self.options.text.as_deref().unwrap_or_default()
    }

    fn render_html(&self, folder: &str, has_previews: bool) -> String {
        let ElementSpec { script_file, wasm_file, .. } = self.element;
        // Make the script block rendering, because otherwise the content below the element would shift when the script
        // loads.
        let mut html = format!(
            "<link rel=\"preload\" as=\"fetch\" crossorigin href=\"{folder}{wasm_file}\">\n\
             <script type=\"module\" blocking=\"render\" src=\"{folder}{script_file}\"></script>\n"
        );

        // Only a relative URL can refer to a folder on the reader's disk.
        let is_relative = !folder.starts_with('/') && !folder.contains("://");
        if is_relative {
            html.push_str(&format!("<script src=\"{folder}monscope-offline.js\"></script>\n"));
        }

        let fallback_html = if has_previews { self.render_preview(folder) } else { String::new() };
        html.push_str(&self.render_element(&fallback_html));
        html
    }

    /// Returns the preview image of a built-in scenario, or an empty string for any other scenario.
    fn render_preview(&self, folder: &str) -> String {
        let Some(entry) = self.options.scenario.and_then(gallery::find) else {
            return String::new();
        };
        let slug = entry.slug;
        let title = escape_markup(entry.headline());
        // Set the width with an attribute, because a strict Content Security Policy blocks inline styles.
        format!("\n  <img src=\"{folder}stills/{slug}.svg\" alt=\"{title}\" width=\"100%\" loading=\"lazy\">\n")
    }

    fn render_element(&self, fallback_html: &str) -> String {
        let mut html = ["<", self.element.tag].concat();
        for (name, value) in &self.attributes {
            html.extend([" ", name]);
            if !value.is_empty() {
                html.extend(["=\"", &escape_markup(value), "\""]);
            }
        }
        html.push('>');

        if !self.scenario_text().is_empty() {
            // Formatters and minifiers join the lines of any text outside `<pre>`.
            html.extend(["<pre>\n", &escape_text(self.scenario_text()), "</pre>"]);
        }
        html.extend([fallback_html, "</", self.element.tag, ">\n"]);
        html
    }

    fn render_sphinx_directive(&self) -> String {
        let mut output = [".. ", self.element.block_name, "::"].concat();
        if let Some(scenario) = self.options.scenario {
            output.extend([" ", scenario]);
        }
        output.push('\n');
        for (name, value) in self.attributes.iter().filter(|(name, _)| *name != "scenario") {
            output.extend(["   ", &option_line(name, value), "\n"]);
        }

        if !self.scenario_text().is_empty() {
            output.push('\n');
        }
        for line in self.scenario_text().lines() {
            output.extend(["   ", &replace_line_breaks(line), "\n"]);
        }
        output
    }

    fn render_fenced_block(&self) -> String {
        // The fence must be longer than any run of backticks in the scenario.
        let mut fence = String::from("```");
        while self.scenario_text().contains(&fence) {
            fence.push('`');
        }

        let mut block = [&fence, self.element.block_name].concat();
        for (name, value) in &self.attributes {
            if self.element.has_option_lines {
                block.extend(["\n", &option_line(name, value)]);
            } else {
                block.extend([",", name, if value.is_empty() { "" } else { "=" }, value]);
            }
        }
        for line in self.scenario_text().lines() {
            block.extend(["\n", line]);
        }
        block.extend(["\n", &fence, "\n"]);
        block
    }
}

fn option_line(name: &str, value: &str) -> String {
    [":", name, if value.is_empty() { ":" } else { ": " }, value].concat()
}

/// Replaces the characters that end a line in reStructuredText, but not in a scenario, with spaces.
fn replace_line_breaks(line: &str) -> String {
    let is_line_break =
        |c| matches!(c, '\r' | '\u{b}' | '\u{c}' | '\u{1c}'..='\u{1e}' | '\u{85}' | '\u{2028}' | '\u{2029}');
    line.replace(is_line_break, " ")
}
