//! Catalog ids for the titles, summaries and notes of the built-in scenarios.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use super::{Entry, GALLERY};
use crate::text::Lang;

/// Documents stay in English when they are edited, saved or shared, and carry no ids. This index recovers the id of a
/// built-in text. It is derived from the gallery, so rewording a text keeps its translation.
static IDS: LazyLock<BTreeMap<&str, String>> =
    LazyLock::new(|| GALLERY.iter().flat_map(Entry::texts).map(|(id, english)| (english, id)).collect());

impl Entry {
    /// The id and English wording of each translatable text. A note is identified by its time.
    pub(crate) fn texts(&self) -> Vec<(String, &'static str)> {
        let (slug, title) = (self.slug, correct_title(self.title()));
        let mut texts = vec![(format!("{slug}.title"), title)];
        if self.headline() != title {
            texts.push((format!("{slug}.headline"), self.headline()));
        }
        texts.push((format!("{slug}.summary"), self.line));
        texts.extend(self.timed_notes().map(|(time, note)| (format!("{slug}.note.{time}"), note)));
        texts
    }
}

impl Lang {
    /// Translates a title, summary or note of a built-in scenario. Any other text is returned unchanged.
    pub fn told(self, text: &str) -> &str {
        let text = correct_title(text);
        self.translate(IDS.get(text).map_or("", String::as_str), text)
    }
}

/// Saved runs and embedding pages identify a built-in story by its title, so a false one is corrected only for display.
pub(crate) fn correct_title(title: &str) -> &str {
    match title {
        "A wrong MTU: every election succeeds, nothing can be written" => "A wrong MTU blocks map updates",
        _ => title,
    }
}
