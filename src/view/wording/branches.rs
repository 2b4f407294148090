//! The texts that explain each branch of the monitor's logic, from the catalog `branches.txt`.
//!
//! The catalog maps each branch ID to a sentence about the monitor that takes the branch. The keys `ID.test`,
//! `ID.effect`, `ID.story` and `ID.heading` are optional; see [`Entry`]. Tests and effects are in the first person
//! (`mine`, `my rank`). Placeholders use the value names from `mon::branches`, and `panels::why` fills them in.

use monscope_core::mon::Branch;
use monscope_core::text::Lang;

/// The texts for one branch. Texts that the catalog lacks are empty.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Entry {
    pub sentence: &'static str,
    /// A first-person template for the branch's condition.
    pub test: &'static str,
    /// A first-person template for what the monitor does if the condition holds.
    pub effect: &'static str,
    /// A template that replaces `sentence` in the description of a specific event.
    pub story: &'static str,
    /// The condition that encloses a group of branches. Set only on the group's first branch.
    pub(crate) heading: &'static str,
}

/// Returns the texts that explain `branch`, falling back to English.
pub fn branch_texts(branch: Branch, lang: Lang) -> Entry {
    let lookup = |suffix| {
        let id = [branch.id(), suffix].concat();
        lang.lookup(&id).or_else(|| Lang::En.lookup(&id)).unwrap_or_default()
    };
    let [sentence, test, effect, story, heading] = ["", ".test", ".effect", ".story", ".heading"].map(lookup);
    Entry { sentence, test, effect, story, heading }
}

#[cfg(test)]
mod tests {
    use monscope_core::mon::branches::BRANCHES;
    use monscope_core::text::{ENGLISH_BRANCHES, parse_catalog};

    use super::*;

    #[test]
    fn every_branch_has_a_sentence() {
        let undescribed_branches =
            BRANCHES.iter().filter(|branch| branch_texts(**branch, Lang::En).sentence.is_empty());
        let missing_ids: Vec<&str> = undescribed_branches.map(|branch| branch.id()).collect();
        assert_eq!(missing_ids, [""; 0], "these ids need a line in en/branches.txt");
    }

    #[test]
    fn sentences_are_short_and_well_formed() {
        for (id, sentence) in parse_catalog(ENGLISH_BRANCHES).flatten().filter(|(id, _)| !id.contains('.')) {
            let first_char = sentence.chars().next();
            assert!(first_char.is_some_and(char::is_uppercase), "{id}");
            assert!(sentence.ends_with(['.', '?']), "{id}");
            assert!(sentence.chars().count() <= 95, "{id}");
        }
    }

    /// Branch texts must not state durations, because a scenario can change the timeouts.
    #[test]
    fn texts_do_not_hard_code_durations() {
        let units = ["s", "ms", "second", "seconds", "minute", "minutes"];
        for line in ENGLISH_BRANCHES.lines() {
            let words: Vec<&str> = line.split(|c: char| !c.is_alphanumeric()).collect();
            let is_number = |word: &str| word.starts_with(|c: char| c.is_ascii_digit());
            let is_duration = |pair: &[&str]| is_number(pair[0]) && units.contains(&pair[1]);
            assert!(!words.windows(2).any(is_duration), "{line}");
        }
    }

    #[test]
    fn every_line_is_an_entry_with_a_known_suffix() {
        for entry in parse_catalog(ENGLISH_BRANCHES) {
            let (id, _) = entry.expect("a line of the form `id = text`");
            let suffix = id.split_once('.').map(|(_, suffix)| suffix);
            assert!(matches!(suffix, None | Some("test" | "effect" | "story" | "heading")), "{id}");
        }
    }
}
