//! Chooses the part of an unknown line that a report may quote.

const MAX_WORDS: usize = 12;

/// Returns the words at the start of `line` that cannot be a secret. The rules that mask passwords know only the forms
/// in Ceph's logs, but this line can be any command.
pub(super) fn quotable_start(line: &str) -> String {
    let words: Vec<&str> = line.split_whitespace().collect();
    let plain_count = words.iter().take(MAX_WORDS).take_while(|word| is_plain(word) && !announces_secret(word)).count();

    let quote = words[..plain_count].join(" ");
    if plain_count == 0 || plain_count == words.len() { quote } else { quote + " ..." }
}

/// Whether the word is an ordinary one, a long option, or the name of a monitor or its unit.
fn is_plain(word: &str) -> bool {
    let word = word.trim_end_matches([':', ',', '.']);
    if word.starts_with("mon.") || word.starts_with("ceph-mon") {
        return word.chars().all(|c| c.is_ascii_alphanumeric() || "-_.@".contains(c));
    }

    let word = word.strip_prefix("--").unwrap_or(word);
    word.starts_with(char::is_alphabetic) && word.chars().all(|c| c.is_alphabetic() || c == '-')
}

fn announces_secret(word: &str) -> bool {
    let word = word.to_lowercase();
    ["pass", "secret", "token", "key", "login", "config", "echo", "密"].iter().any(|hint| word.contains(hint))
}
