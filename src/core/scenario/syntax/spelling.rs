//! Finds the valid word that an unknown word was meant to be.

/// Words of the format, each with other words that mean the same.
const SYNONYMS: [(&str, &str); 10] = [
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
];

/// Returns the entry of `valid_words` that `word` is a synonym or a misspelling of.
pub(crate) fn intended_word<'a>(word: &str, valid_words: &[&'a str]) -> Option<&'a str> {
    let entries = || SYNONYMS.iter().filter(|(meaning, _)| valid_words.contains(meaning));
    let synonyms = entries().flat_map(|(_, synonyms)| synonyms.split(' '));
    // A synonym must be nearly exact, or `step` would lead to `kill`.
    let is_close = |synonym: &&str| {
        word.len() <= synonym.len() + 1
            && strsim::osa_distance(&word.to_ascii_lowercase(), synonym) <= usize::from(synonym.len() > 5)
    };
    let closest =
        closest_match(word, &valid_words.iter().copied().chain(synonyms.filter(is_close)).collect::<Vec<_>>())?;
    let entry = entries().find(|(_, synonyms)| synonyms.split(' ').any(|synonym| synonym == closest));
    Some(entry.map_or(closest, |(meaning, _)| meaning))
}

/// Returns the entry of `valid_words` that `word` is most likely a misspelling of.
pub(crate) fn closest_match<'a>(word: &str, valid_words: &[&'a str]) -> Option<&'a str> {
    let max_distance = match word.chars().count() {
        0 | 1 => return None,
        2..=4 => 1,
        5..=8 => 2,
        _ => 3,
    };
    let (typed, word) = (word, word.to_ascii_lowercase());
    let candidates = || valid_words.iter().copied().filter(|candidate| !could_negate(&word, candidate));
    let score = |candidate: &'a str| {
        let lowercase = candidate.to_ascii_lowercase();
        let (distance, has_other_start) =
            (strsim::osa_distance(&word, &lowercase), word.get(..1) != lowercase.get(..1));
        // A prefix changes a word's meaning: `unpause`, `reboot`, `enable_stretch_mode`.
        (distance <= if has_other_start { 1 } else { max_distance }).then_some(((distance, has_other_start), candidate))
    };
    let similar = candidates().filter(|candidate| candidate.len().abs_diff(word.len()) <= max_distance);
    let is_prefix_match = |candidate: &&str| {
        candidate.len() > 2 && word.starts_with(*candidate) || word.len() > 2 && candidate.starts_with(typed)
    };
    let closest = similar.filter_map(score).min_by_key(|(score, _)| *score);
    closest.map(|(_, candidate)| candidate).or_else(|| candidates().find(is_prefix_match))
}

/// Whether `word` has a sign or a suffix that may reverse `candidate`, as in `!serving`, `leaderless` or `quorum_loss`.
fn could_negate(word: &str, candidate: &str) -> bool {
    let suffix = word.strip_prefix(candidate).unwrap_or_default();
    word.starts_with(['!', '-', '~', '/', '%', '\''])
        || suffix.starts_with(['_', '-'])
        || word.ends_with("less") && !candidate.ends_with("less")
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
