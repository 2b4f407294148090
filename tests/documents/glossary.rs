//! The glossary of the manual is that of the page.

use std::fs;
use std::path::Path;

use monscope_core::scenario::gallery;
use monscope_core::text::glossary::TERMS;

fn printed() -> String {
    let mut page = String::from(
        "# Glossary\n\n\
         These terms describe monitor elections. On the page, select an underlined term to see its definition.\n\n\
         | term | definition | example scenario |\n|---|---|---|\n",
    );
    for term in TERMS {
        let entry = gallery::find(term.scenario);
        let title = entry.unwrap_or_else(|| panic!("{}: no {}", term.name, term.scenario)).headline();
        page.push_str(&format!("| **{}** | {} | *{title}* |\n", term.name, term.meaning));
    }
    page
}

#[test]
fn the_manual_explains_each_word_as_the_page_does() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/glossary.md");
    let printed = printed();
    if std::env::var_os("UPDATE").is_some() {
        fs::write(&path, &printed).expect("the page can be written");
    }
    assert_eq!(
        fs::read_to_string(&path).unwrap_or_default(),
        printed,
        "`UPDATE=1 cargo test --test documents glossary` writes docs/glossary.md"
    );
}
