//! Checks that `docs/glossary.md` matches the page's glossary.

use std::fs;
use std::path::Path;

use monscope_core::scenario::gallery;
use monscope_core::text::glossary::TERMS;

/// The heading of the section that is not generated.
const MONSCOPE_TERMS: &str = "\n## Terms of monscope\n";

fn render_glossary() -> String {
    let mut page = String::from(
        "# Glossary\n\n\
         These terms describe monitor elections. On the page, select an underlined term to see its definition.\n\n\
         | term | definition | example scenario |\n|---|---|---|\n",
    );
    for term in TERMS {
        let entry = gallery::find(term.scenario);
        let title = entry.unwrap_or_else(|| panic!("{}: no scenario {}", term.name, term.scenario)).headline();
        page.push_str(&format!("| **{}** | {} | *{title}* |\n", term.name, term.meaning));
    }
    page
}

#[test]
fn the_manual_has_the_same_definitions_as_the_page() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/glossary.md");
    let manual = fs::read_to_string(&path).expect("a readable glossary");
    let (_, own_terms) = manual.split_once(MONSCOPE_TERMS).expect("the section with monscope's terms");
    let expected = render_glossary() + MONSCOPE_TERMS + own_terms;
    if std::env::var_os("UPDATE").is_some() {
        fs::write(&path, &expected).expect("the page can be written");
    }
    assert_eq!(
        fs::read_to_string(&path).unwrap_or_default(),
        expected,
        "`UPDATE=1 cargo test --test documents glossary` writes docs/glossary.md"
    );
}
