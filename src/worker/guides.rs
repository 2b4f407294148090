//! The troubleshooting guides, which are the sections of `docs/troubleshooting.md`.

use monscope_core::text::{Lang, Phrase};
use monscope_core::view::case::Block;
use pulldown_cmark::{Event, Parser, Tag, TagEnd};

const GUIDES: &[(Lang, &str)] = &[
    (Lang::En, include_str!("../../docs/troubleshooting.md")),
    (Lang::Zh, include_str!("../../docs/troubleshooting.zh.md")),
];

/// The guide with this title, in English if it has no translation.
pub fn text(title: Phrase, lang: Lang) -> Vec<Block> {
    let markdown = [lang, Lang::En].into_iter().find_map(|lang| {
        let (_, guides) = GUIDES.iter().find(|(known, _)| *known == lang)?;
        let mut sections = guides.split("\n## ").filter_map(|section| section.split_once('\n'));
        sections.find_map(|(heading, text)| (heading.trim() == lang.say(title)).then_some(text))
    });
    parse(markdown.unwrap_or_default())
}

/// Keeps paragraphs, lists and code. Links and emphasis become plain text.
fn parse(markdown: &str) -> Vec<Block> {
    let (mut blocks, mut text, mut is_in_list) = (Vec::new(), String::new(), false);
    for event in Parser::new(markdown) {
        match event {
            Event::Text(words) => text.push_str(&words),
            Event::Code(code) => text.extend(["`", &code, "`"]),
            Event::SoftBreak | Event::HardBreak => text.push(' '),
            Event::Start(Tag::List(first)) => {
                blocks.push(Block::List { is_numbered: first.is_some(), items: Vec::new() });
                is_in_list = true;
            }
            Event::End(TagEnd::List(_)) => is_in_list = false,
            Event::End(TagEnd::Item) => {
                if let Some(Block::List { items, .. }) = blocks.last_mut() {
                    items.push(std::mem::take(&mut text));
                }
            }
            Event::End(TagEnd::Paragraph) if is_in_list => text.push(' '),
            Event::End(TagEnd::Paragraph) => blocks.push(Block::Paragraph(std::mem::take(&mut text))),
            _ => {}
        }
    }
    blocks
}
