//! Punctuation and counts are consistent across the English catalogs and the built-in scenarios.

use monscope_core::scenario::gallery;
use monscope_core::text::Lang;
use monscope_page::phrase;

use super::catalogs::english_catalogs;

#[test]
fn apostrophes_are_ascii() {
    let phrases =
        english_catalogs().into_iter().flat_map(|(_, entries)| entries).map(|(id, text)| (id, text.to_owned()));
    let scenarios = gallery::GALLERY.iter().map(|entry| (entry.slug.to_owned(), entry.text.to_owned()));
    for (name, text) in phrases.chain(scenarios) {
        let bad_line = text.lines().find(|line| line.contains(['\u{2019}', '\u{2bc}', '´']));
        assert_eq!(bad_line, None, "{name}");
    }
}

#[test]
fn no_count_is_a_fraction_of_the_majority() {
    // "2 of 3 votes" would read as a majority in a cluster of five.
    let texts = english_catalogs().into_iter().flat_map(|(_, entries)| entries);
    let is_fraction = |text: &str| [" of {need", " of the {need", "/{need"].iter().any(|words| text.contains(words));
    let ids: Vec<String> = texts.filter(|(_, text)| is_fraction(text)).map(|(id, _)| id).collect();
    assert_eq!(ids, [""; 0]);
}

#[test]
fn the_heal_buttons_and_the_recover_phase_have_different_labels() {
    for (lang, heal) in Lang::ALL.iter().flat_map(|lang| [(lang, phrase::HealPartition), (lang, phrase::MenuHeal)]) {
        assert_ne!(lang.text(heal), lang.text(phrase::PhaseRecover));
    }
}
