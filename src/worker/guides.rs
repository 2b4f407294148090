//! The troubleshooting guides, which are the sections of `docs/troubleshooting.md`.

use monscope_core::text::{Lang, Phrase};
use monscope_core::view::case::{Block, GUIDE_TITLES};

use crate::markdown::parse;

const GUIDES: &[(Lang, &str)] = &[
    (Lang::En, include_str!("../../docs/troubleshooting.md")),
    (Lang::Zh, include_str!("../../docs/troubleshooting.zh.md")),
];

/// Returns the blocks of the guide with this title, in English if it has no translation.
pub fn find_by_title(title: Phrase, lang: Lang) -> Vec<Block> {
    let (_, guides) = GUIDES.iter().find(|(guide_lang, _)| *guide_lang == lang).unwrap_or(&GUIDES[0]);
    let mut sections = GUIDE_TITLES.into_iter().zip(guides.split("\n## ").skip(1));
    let section = sections.find(|(other, _)| *other == title).and_then(|(_, section)| section.split_once('\n'));
    parse(section.map_or("", |(_, text)| text))
}
