//! The scripts and the Sphinx extension need the names of the panels without the wasm, so they repeat them.

use std::collections::BTreeSet;

use monscope_core::scenario::links::page_options::Panel;

/// Returns the words in the line of `source` that starts with `declaration`.
fn listed_names<'a>(source: &'a str, declaration: &str) -> BTreeSet<&'a str> {
    let list = source.lines().find_map(|line| line.strip_prefix(declaration)).expect("a list of panels");
    list.split(|c: char| !c.is_ascii_alphabetic()).filter(|word| !word.is_empty()).collect()
}

#[test]
fn every_list_of_panels_agrees_with_the_core() {
    let tabs: BTreeSet<&str> = Panel::tabs().into_iter().map(Panel::name).collect();
    let parts: BTreeSet<&str> = Panel::showable().into_iter().map(Panel::name).collect();

    assert_eq!(listed_names(include_str!("../../www/element/room.js"), "const PANELS ="), tabs);
    assert_eq!(listed_names(include_str!("../../www/element/preview-options.js"), "const PANELS ="), &tabs & &parts);
    assert_eq!(listed_names(include_str!("../../www/sphinx/sphinx_monscope/options.py"), "PARTS ="), parts);
}
