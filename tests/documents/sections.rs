//! The sections of the manual that the site's build converts for the page.

use std::path::Path;

use monscope_core::scenario::parse;
use monscope_core::text::Lang;
use monscope_site::convert_sections;
use monscope_view::learn::manual::{Block, Section, Topic};

use super::troubleshooting::GUIDE_TITLES;

fn convert_manual(lang: Lang) -> String {
    convert_sections(&Path::new(env!("CARGO_MANIFEST_DIR")).join("docs"), lang.tag()).expect("readable chapters")
}

#[test]
fn every_topic_has_text_and_a_scenario() {
    for &lang in Lang::ALL {
        let sections = Section::parse_chapter(&convert_manual(lang), "election").expect("the chapter");
        assert_eq!(sections.len(), Topic::Strategies as usize + 1);
        for Section { title, blocks, scenario } in sections {
            assert!(!blocks.is_empty() && parse(&scenario).is_ok_and(|it| it.notes.len() == 1), "{title}");
        }
    }
}

#[test]
fn every_guide_has_its_title_and_steps() {
    for &lang in Lang::ALL {
        let guides = Section::parse_chapter(&convert_manual(lang), "troubleshooting").expect("the chapter");
        assert_eq!(Vec::from_iter(guides.iter().map(|it| it.title.as_str())), GUIDE_TITLES.map(|it| lang.text(it)));
        for Section { title, blocks, .. } in guides {
            assert!(blocks.iter().any(|it| matches!(it, Block::List { items, .. } if items.len() > 1)), "{title}");
        }
    }
}

#[test]
fn other_formats_are_rejected_but_crlf_is_accepted() {
    let (text, read) = (convert_manual(Lang::En), |text: &str| Section::parse_chapter(text, "election"));
    assert_eq!(read(&text.replace('\n', "\r\n")), read(&text));
    for text in ["", "<!doctype html>", &text.replacen('1', "2", 1), &text.replacen("\np ", "\nli ", 1)] {
        assert_eq!(read(text), None);
    }
}
