//! Converts the chapters that the page shows to `sections.LANG.txt`, so that the page needs no Markdown parser.
//!
//! Each line is a tag, a space and text. The core's `Section::parse_chapter` reads them.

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
        for section in fs::read_to_string(docs_dir.join(name))?.split("\n## ").skip(1) {
            // The page shows one example for each section, so it omits subsections, which have their own.
            let (mut lines, mut prose) = (section.lines().take_while(|line| !line.starts_with("### ")), String::new());
            writeln!(output, "section {}", lines.next().unwrap_or_default())?;
            for line in lines {
                if let Some(figure) = Figure::parse(line) {
                    let scenario = fs::read_to_string(docs_dir.join(figure.scenario_url))?;
                    output.extend(scenario.lines().flat_map(|line| ["scenario ", line, "\n"]));
                } else if listings::parse_link(line).is_none() {
                    writeln!(prose, "{line}")?;
                }
            }
            write_blocks(&prose, &mut output)?;
        }
    }
    Ok(output)
}

/// Writes paragraphs and lists, keeping inline code. Links and emphasis become plain text, and images are dropped.
fn write_blocks(markdown: &str, output: &mut String) -> Result<()> {
    let (mut text, mut is_in_list) = (String::new(), false);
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
