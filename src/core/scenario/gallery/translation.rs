//! Catalog ids for the titles, summaries and notes of the built-in scenarios.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use super::{Entry, GALLERY};
use crate::text::{Lang, phrase};

/// Maps the English wording of each built-in text to its id in the translation catalog. Documents store only the
/// English text, so translating one requires this lookup. The ids do not depend on the wording, so a reworded text
/// keeps its translation.
static IDS_BY_ENGLISH_TEXT: LazyLock<BTreeMap<&str, String>> = LazyLock::new(|| {
    let titles = [("NavSandboxTitle", phrase::NavSandboxTitle), ("PracticeExercise", phrase::PracticeExercise)]
        .map(|(id, title)| (id.to_owned(), Lang::En.template(title)));
    let texts = GALLERY.iter().flat_map(Entry::translatable_texts).chain(titles);
    let former_notes = FORMER_NOTES.lines().filter_map(|line| line.split_once(' '));
    let former_notes = former_notes.map(|(id, english)| (id.to_owned(), english));
    texts.chain(former_notes).map(|(id, english)| (english, id)).collect()
});

/// The notes that a release had before they were reworded, one per line after its id. Saved runs still contain them.
const FORMER_NOTES: &str = include_str!("../former_notes.txt");

/// Returns the catalog id of a built-in text, or the text itself if it has none.
pub(crate) fn text_identity(text: &str) -> &str {
    IDS_BY_ENGLISH_TEXT.get(text).map_or(text, String::as_str)
}

impl Entry {
    /// Returns the id and English wording of each translatable text. A note is identified by its time.
    pub fn translatable_texts(&self) -> Vec<(String, &'static str)> {
        let slug = self.slug;
        let mut texts = vec![(format!("{slug}.title"), self.headline()), (format!("{slug}.summary"), self.summary)];
        texts.extend(self.timed_notes().map(|(time, note)| (format!("{slug}.note.{time}"), note)));
        texts
    }
}

impl Lang {
    /// Translates a title, summary or note of a built-in scenario. Any other text is returned unchanged.
    pub fn translate_built_in(self, text: &str) -> &str {
        let text = display_title(text);
        let id = IDS_BY_ENGLISH_TEXT.get(text).map_or("", String::as_str);
        self.translate(id, text)
    }
}

/// Pairs of a scenario's `title` line and the newer wording that is displayed instead. The `title` lines cannot be
/// reworded, because saved runs and embedding pages identify a built-in scenario by its title.
const DISPLAYED_TITLES: &[(&str, &str)] = &[
    ("A lone monitor", "A single monitor"),
    ("Without a majority", "No majority, no leader"),
    ("A value outlives its leader", "The leader dies during a map update"),
    ("A broken link to the lowest rank", "One broken link causes an election storm"),
    ("A link that is broken one way", "A link fails in one direction"),
    ("A wrong MTU: every election succeeds, nothing can be written", "A wrong MTU blocks map updates"),
    ("A cluster is founded", "Creating a new cluster"),
    ("Out of the quorum and back", "Leaving and rejoining the quorum"),
    ("A latecomer", "A monitor returns after a long absence"),
    ("Too old for this cluster", "A monitor is too old to join"),
    ("A broken link, by connectivity", "The best-connected monitor leads"),
    ("One that may not lead", "A monitor that is not allowed to lead"),
    ("Two strategies at once", "Two election strategies in one cluster"),
    ("A proposal from an older epoch", "An outdated proposal triggers an election"),
    ("A vote for the dead", "A vote for a dead monitor delays the election"),
    ("A victory that is heard twice", "A victory message arrives twice"),
    ("An answer from yesterday", "An outdated probe reply triggers an election"),
    ("A timer outlives its election", "A leftover timer triggers an election"),
];

pub(crate) fn display_title(title: &str) -> &str {
    DISPLAYED_TITLES
        .iter()
        .find(|(source_title, _)| *source_title == title)
        .map_or(title, |&(_, displayed_title)| displayed_title)
}
