//! Converts the chapters that the page shows to `sections.LANG.txt`, so that the page needs no Markdown parser.
//!
//! Each line is a tag, a space and text. `Section::parse_chapter` in `monscope-view` reads them.

use std::fmt::Write;
use std::mem::take;
use std::path::Path;

use anyhow::Result;
use fs_err as fs;
use pulldown_cmark::{Event, Parser, Tag, TagEnd};

use crate::figures::Figure;
use crate::listings;

/// Returns the content of `sections.LANG.txt`.
pub fn convert_sections(docs_dir: &Path, lang: &str) -> Result<String> {
    let mut output = String::from("monscope-sections 1\n");
    for chapter in ["election", "troubleshooting"] {
        writeln!(output, "chapter {chapter}")?;

        let name = if lang == "en" { format!("{chapter}.md") } else { format!("{chapter}.{lang}.md") };
        let markdown = fs::read_to_string(docs_dir.join(name))?;
        for section in markdown.split("\n## ").skip(1) {
            write_section(section, docs_dir, &mut output)?;
        }
    }
    Ok(output)
}

/// Writes a section's heading, which is its first line, then the scenario of its figure, and then its prose.
fn write_section(section: &str, docs_dir: &Path, output: &mut String) -> Result<()> {
    // The page shows one example for each section, so it omits subsections, which have their own.
    let mut lines = section.lines().take_while(|line| !line.starts_with("### "));
    let heading = lines.next().unwrap_or_default();
    writeln!(output, "section {heading}")?;

    let mut prose = String::new();
    for line in lines {
        if let Some(figure) = Figure::parse(line) {
            let scenario = fs::read_to_string(docs_dir.join(figure.scenario_url))?;
            for scenario_line in scenario.lines() {
                writeln!(output, "scenario {scenario_line}")?;
            }
        } else if listings::parse_link(line).is_none() {
            writeln!(prose, "{line}")?;
        }
    }

    write_blocks(&prose, output)
}

/// Writes paragraphs and lists, keeping inline code. Links and emphasis become plain text, and images are dropped.
fn write_blocks(markdown: &str, output: &mut String) -> Result<()> {
    let mut text = String::new();
    let mut is_in_list = false;
    for event in Parser::new(markdown) {
        match event {
            Event::Text(fragment) => text.push_str(&fragment.replace('\n', " ")),
            Event::Code(code) => text.extend(["`", &code, "`"]),
            Event::SoftBreak | Event::HardBreak => text.push(' '),
            Event::End(TagEnd::Image) => text.clear(),
            Event::Start(Tag::List(start_number)) => {
                output.push_str(if start_number.is_some() { "ol\n" } else { "ul\n" });
                is_in_list = true;
            }
            Event::End(TagEnd::List(_)) => is_in_list = false,
            Event::End(TagEnd::Item) => writeln!(output, "li {}", take(&mut text))?,
            Event::End(TagEnd::Paragraph) if is_in_list => text.push(' '),
            Event::End(TagEnd::Paragraph) if !text.is_empty() => writeln!(output, "p {}", take(&mut text))?,
            _ => {}
        }
    }
    Ok(())
}
