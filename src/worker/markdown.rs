//! Converts the manual's Markdown to blocks that the page can render.

use monscope_core::view::case::Block;
use pulldown_cmark::{Event, Parser, Tag, TagEnd};

/// Parses Markdown into paragraphs and lists, keeping inline code. Links and emphasis become plain text, and images are
/// dropped.
pub fn parse(markdown: &str) -> Vec<Block> {
    let (mut blocks, mut text, mut is_in_list) = (Vec::new(), String::new(), false);
    for event in Parser::new(markdown) {
        match event {
            Event::Text(fragment) => text.push_str(&fragment),
            Event::Code(code) => text.extend(["`", &code, "`"]),
            Event::SoftBreak | Event::HardBreak => text.push(' '),
            Event::End(TagEnd::Image) => text.clear(),
            Event::Start(Tag::List(start_number)) => {
                blocks.push(Block::List { is_numbered: start_number.is_some(), items: Vec::new() });
                is_in_list = true;
            }
            Event::End(TagEnd::List(_)) => is_in_list = false,
            Event::End(TagEnd::Item) => {
                if let Some(Block::List { items, .. }) = blocks.last_mut() {
                    items.push(std::mem::take(&mut text));
                }
            }
            Event::End(TagEnd::Paragraph) if is_in_list => text.push(' '),
            Event::End(TagEnd::Paragraph) if !text.is_empty() => {
                blocks.push(Block::Paragraph(std::mem::take(&mut text)))
            }
            _ => {}
        }
    }
    blocks
}
