//! Lists everything that can be translated, in all crates.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use monscope_core::input::own_report::TITLE_TABLES;
use monscope_core::mon::State;
use monscope_core::mon::branches::BRANCHES;
use monscope_core::scenario::gallery::{Entry, GALLERY};
use monscope_core::text::glossary::TERMS;
use monscope_core::text::phrase::{NavSandboxTitle, PracticeExercise};
use monscope_core::text::{ENGLISH_BRANCHES, Lang, Phrase, parse_catalog, stable_hash};
use monscope_site::list_files;
use monscope_view::wording::{outcome_text_id, state_text_id};

type Tables = &'static [(&'static str, &'static [Phrase])];

/// The folder in `src` and the tables of each crate that has phrases.
const PHRASE_TABLES: [(&str, Tables); 5] = [
    ("core", monscope_core::text::phrase::TABLES),
    ("view", monscope_view::phrase::TABLES),
    ("diagnosis", monscope_diagnosis::phrase::TABLES),
    ("page", monscope_page::phrase::TABLES),
    ("cli", monscope_cli::phrase::TABLES),
];

/// Returns the name of each catalog, with its text ids and English texts. Translations are checked against this list.
pub(crate) fn english_catalogs() -> Vec<(&'static str, Vec<(String, &'static str)>)> {
    let mut phrase_catalogs: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (name, table) in PHRASE_TABLES.iter().flat_map(|(_, tables)| *tables) {
        let entries = table.iter().map(|phrase| (phrase.id().to_owned(), Lang::En.template(*phrase)));
        phrase_catalogs.entry(*name).or_default().extend(entries);
    }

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

    phrase_catalogs.into_iter().chain(other_catalogs).collect()
}

/// Returns the words in the Rust files of a folder in `src`, other than its tables.
fn words_in(folder: &str) -> BTreeSet<String> {
    let files = list_files(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src").join(folder)).expect("a folder");
    let mut words = BTreeSet::new();
    for (name, path) in files {
        if name.ends_with(".rs") && !name.contains("phrase/") {
            let source = std::fs::read_to_string(path).expect("UTF-8");
            words.extend(source.split(|c: char| !c.is_alphanumeric()).map(str::to_owned));
        }
    }
    words
}

/// Otherwise, rewording a phrase would recompile crates that never show it.
#[test]
fn each_phrase_is_used_by_the_crate_that_defines_it() {
    // The worker does not link the page's library, so its phrases are in the crates below.
    let worker_words = words_in("page/worker");
    for (folder, tables) in PHRASE_TABLES {
        let words = words_in(folder);
        // The core searches these tables as a whole.
        let tables = tables.iter().filter(|(name, _)| !TITLE_TABLES.contains(name));
        let ids = tables.flat_map(|(_, table)| *table).map(|phrase| phrase.id());
        let unused: Vec<_> = ids.filter(|id| !words.contains(*id) && !worker_words.contains(*id)).collect();
        assert_eq!(unused, [""; 0], "move these phrases out of src/{folder}, or delete them");
    }
}

/// A catalog finds a text by the hash of its id. If this fails, rename one of the two texts.
#[test]
fn different_ids_have_different_keys() {
    let mut id_by_key = BTreeMap::from([(Phrase::verbatim("").key(), String::new())]);
    for (id, _) in english_catalogs().into_iter().flat_map(|(_, entries)| entries) {
        let first_id = id_by_key.entry(stable_hash(&id)).or_insert_with(|| id.clone());
        assert_eq!(*first_id, id);
    }
}

#[test]
fn the_titles_of_the_sandbox_and_the_exercise_are_translated() {
    for title in [NavSandboxTitle, PracticeExercise] {
        assert_eq!(Lang::Zh.translate_built_in(Lang::En.text(title)), Lang::Zh.text(title));
    }
}
