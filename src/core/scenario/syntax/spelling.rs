//! Finds the valid word that an unknown word was meant to be.

/// Words of the format, each with other words that mean the same.
const SYNONYMS: [(&str, &str); 11] = [
    ("resume", "unpause unfreeze unsuspend continue wake"),
    ("heal", "uncut unpartition unfilter unblock reconnect resolve"),
    ("restart", "reboot unkill revive recover restore start"),
    ("kill", "stop crash"),
    ("pause", "freeze hang suspend"),
    ("cut", "disconnect block"),
    ("allow", "undisallow"),
    ("disallow", "unallow"),
    ("serving", "writable"),
    ("expired", "invalid"),
    ("until", "till til to before"),
];

/// Returns the entry of `valid_words` that `word` is a synonym or a misspelling of.
pub(crate) fn intended_word<'a>(word: &str, valid_words: &[&'a str]) -> Option<&'a str> {
    let mut candidates = valid_words.to_vec();
    for (synonym, _) in synonyms_of(valid_words) {
        if is_close_to_synonym(word, synonym) {
            candidates.push(synonym);
        }
    }
    let closest = closest_match(word, &candidates)?;

    match synonyms_of(valid_words).find(|(synonym, _)| *synonym == closest) {
        Some((_, valid_word)) => Some(valid_word),
        None => Some(closest),
    }
}

/// Returns each synonym of any of `valid_words`, with the word that it stands for.
fn synonyms_of(valid_words: &[&str]) -> impl Iterator<Item = (&'static str, &'static str)> {
    SYNONYMS
        .iter()
        .filter(|(valid_word, _)| valid_words.contains(valid_word))
        .flat_map(|(valid_word, synonyms)| synonyms.split(' ').map(|synonym| (synonym, *valid_word)))
}

/// A synonym must be nearly exact, or `step` would lead to `kill`.
fn is_close_to_synonym(word: &str, synonym: &str) -> bool {
    let max_distance = if synonym.len() > 5 { 1 } else { 0 };
    word.len() <= synonym.len() + 1 && strsim::osa_distance(&word.to_ascii_lowercase(), synonym) <= max_distance
}

/// Returns the entry of `valid_words` that `word` is most likely a misspelling of.
pub(crate) fn closest_match<'a>(word: &str, valid_words: &[&'a str]) -> Option<&'a str> {
    let max_distance = match word.chars().count() {
        0 | 1 => return None,
        2..=4 => 1,
        5..=8 => 2,
        _ => 3,
    };
    let lowercase = word.to_ascii_lowercase();
    let candidates = || valid_words.iter().copied().filter(|candidate| !could_negate(&lowercase, candidate));

    let closest = candidates()
        .filter_map(|candidate| Some((candidate, misspelling(&lowercase, candidate, max_distance)?)))
        .min_by_key(|(_, misspelling)| *misspelling);
    if let Some((candidate, _)) = closest {
        return Some(candidate);
    }

    // Fall back on a common beginning, as in `healing` for `heal` or `part` for `partition`.
    candidates().find(|candidate| {
        let extends_candidate = candidate.len() > 2 && lowercase.starts_with(candidate);
        let abbreviates_candidate = word.len() > 2 && candidate.starts_with(word);
        extends_candidate || abbreviates_candidate
    })
}

/// How much a word differs from a valid word. The smallest value is the most likely mistake.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Misspelling {
    distance: usize,
    has_other_start: bool,
}

/// Compares a lowercase `word` with `candidate`. Returns `None` if they differ too much.
fn misspelling(word: &str, candidate: &str, max_distance: usize) -> Option<Misspelling> {
    if candidate.len().abs_diff(word.len()) > max_distance {
        return None;
    }

    let candidate = candidate.to_ascii_lowercase();
    let distance = strsim::osa_distance(word, &candidate);
    // A prefix changes a word's meaning: `unpause`, `reboot`, `enable_stretch_mode`.
    let has_other_start = word.get(..1) != candidate.get(..1);
    let allowed_distance = if has_other_start { 1 } else { max_distance };
    (distance <= allowed_distance).then_some(Misspelling { distance, has_other_start })
}

/// Whether `word` has a sign or a suffix that may reverse `candidate`, as in `!serving`, `leaderless` or `quorum_loss`.
fn could_negate(word: &str, candidate: &str) -> bool {
    let suffix = word.strip_prefix(candidate).unwrap_or_default();
    word.starts_with(['!', '-', '~', '/', '%', '\''])
        || suffix.starts_with(['_', '-'])
        || (word.ends_with("less") && !candidate.ends_with("less"))
        || ["off", "end", "lost", "down"].contains(&suffix)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn suggests_closest_known_word() {
        let valid_words = ["monitors", "title", "kill", "heal"];
        assert_eq!(closest_match("monitor", &valid_words), Some("monitors"));
        assert_eq!(closest_match("Tilte", &valid_words), Some("title"));
        assert_eq!(closest_match("kil", &valid_words), Some("kill"));
        assert_eq!(closest_match("healing", &valid_words), Some("heal"));
        assert_eq!(closest_match("xyzzy", &valid_words), None);
        assert_eq!(closest_match("", &valid_words), None);
        assert_eq!(closest_match(&"k".repeat(500), &valid_words), None);
    }
}
