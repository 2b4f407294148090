//! Lists everything that can be translated.

use monscope_core::mon::branches::BRANCHES;
use monscope_core::mon::{Branch, State};
use monscope_core::scenario::gallery::{Entry, GALLERY};
use monscope_core::text::glossary::TERMS;
use monscope_core::text::{ENGLISH_BRANCHES, PHRASE_TABLES, Phrase, parse_catalog};

pub(super) fn state_text_id(state: State) -> String {
    format!("state.{}", state.name())
}

pub(super) fn outcome_text_id(branch: Branch) -> String {
    format!("{}.outcome", branch.id())
}

/// Returns the name of each catalog, with its text ids and English texts. Translations are checked against this list.
pub fn english_catalogs() -> Vec<(&'static str, Vec<(String, &'static str)>)> {
    let to_entry = |phrase: &Phrase| (phrase.id.to_owned(), phrase.english);
    let phrase_catalogs = PHRASE_TABLES.iter().map(|(name, table)| (*name, table.iter().map(to_entry).collect()));

    let branches = parse_catalog(ENGLISH_BRANCHES).flatten().map(|(id, text)| (id.to_owned(), text));
    let terms = TERMS.iter().flat_map(|term| [(term.id(), term.name), (term.meaning_id(), term.meaning)]);
    let states = State::ALL.into_iter().map(|state| (state_text_id(state), state.name()));
    let outcomes = BRANCHES.iter().map(|branch| (outcome_text_id(*branch), branch.outcome()));
    let other_catalogs = [
        ("branches", branches.collect()),
        ("gallery", GALLERY.iter().flat_map(Entry::translatable_texts).collect()),
        ("glossary", terms.collect()),
        ("outcomes", states.chain(outcomes.filter(|(_, text)| !text.is_empty())).collect()),
    ];

    phrase_catalogs.chain(other_catalogs).collect()
}
