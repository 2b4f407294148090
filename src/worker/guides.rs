//! The troubleshooting guides, which are the sections of `docs/troubleshooting.md`.

use monscope_core::text::{Lang, Phrase};
use monscope_core::view::case::Block;

use crate::markdown::parse;

const GUIDES: &[(Lang, &str)] = &[
    (Lang::En, include_str!("../../docs/troubleshooting.md")),
    (Lang::Zh, include_str!("../../docs/troubleshooting.zh.md")),
];

/// Returns the blocks of the guide with this title, in English if it has no translation.
pub fn find_by_title(title: Phrase, lang: Lang) -> Vec<Block> {
    let markdown = [lang, Lang::En].into_iter().find_map(|lang| {
        let (_, guides) = GUIDES.iter().find(|(guide_lang, _)| *guide_lang == lang)?;
        let mut sections = guides.split("\n## ").filter_map(|section| section.split_once('\n'));
        sections.find_map(|(heading, text)| (heading.trim() == lang.say(title)).then_some(text))
    });
    parse(markdown.unwrap_or_default())
}
