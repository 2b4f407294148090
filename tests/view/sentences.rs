//! What people read is written one way, wherever it stands: in the tables of phrases, in the reference and in notes.

use monscope_core::scenario::gallery;
use monscope_core::view::wording::english_catalogs;

#[test]
fn an_apostrophe_is_the_one_that_people_type() {
    let tables =
        english_catalogs().into_iter().flat_map(|(_, entries)| entries).map(|(id, text)| (id, text.to_owned()));
    let notes = gallery::GALLERY.iter().map(|entry| (entry.slug.to_owned(), entry.text.to_owned()));
    for (name, text) in tables.chain(notes) {
        let other = text.lines().find(|line| line.contains(['\u{2019}', '\u{2bc}', '´']));
        assert_eq!(other, None, "{name}");
    }
}
