//! Parses a scenario note into text, inline code, monitor names and glossary terms.

use monscope_core::mon::MonId;
use monscope_core::text::glossary::Term;
use monscope_core::text::{Line, Role};

/// A token of a parsed note.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Piece<'a> {
    Text(&'a str),
    Code(&'a str),
    /// A monitor, written `mon.a`.
    Mon(MonId, &'a str),
    /// The first occurrence of a glossary term in the note.
    Term(&'static Term, &'a str),
}

/// Splits a note into tokens. An unmatched backtick is treated as text. `names` are the monitor names without `mon.`.
pub fn pieces<'a>(text: &'a str, names: &[&str]) -> Vec<Piece<'a>> {
    let mut tokens = Vec::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('`') {
        let Some((code, after)) = after.split_once('`').filter(|(code, _)| !code.is_empty()) else {
            break;
        };
        tokenize_prose(before, names, &mut tokens);
        tokens.push(Piece::Code(code));
        rest = after;
    }
    tokenize_prose(rest, names, &mut tokens);
    tokens
}

/// Splits text that contains no inline code into plain text, monitor names and terms, and appends them to `tokens`.
fn tokenize_prose<'a>(text: &'a str, names: &[&str], tokens: &mut Vec<Piece<'a>>) {
    // The plain text from `text_start` to `offset` has not been appended yet.
    let mut text_start = 0;
    let mut offset = 0;
    while offset < text.len() {
        let word = leading_word_or_term(&text[offset..]);
        if let Some((piece, token_len)) = recognize_word(word, names, tokens) {
            if text_start < offset {
                tokens.push(Piece::Text(&text[text_start..offset]));
            }
            tokens.push(piece);
            offset += token_len;
            text_start = offset;
        } else {
            let next_char = text[offset + word.len()..].chars().next();
            offset += word.len() + next_char.map_or(0, char::len_utf8);
        }
    }

    if text_start < text.len() {
        tokens.push(Piece::Text(&text[text_start..]));
    }
}

/// Returns the word at the start of `text`, or the first two if they form a term, such as "lease timeout".
fn leading_word_or_term(text: &str) -> &str {
    let word = leading_word(text);
    let Some(rest) = text[word.len()..].strip_prefix(' ') else { return word };

    let two_words = &text[..word.len() + 1 + leading_word(rest).len()];
    if Term::of(two_words.trim_end_matches('.')).is_some() { two_words } else { word }
}

/// Returns the word at the start of `text`, which can be empty.
fn leading_word(text: &str) -> &str {
    let is_word_char = |c: char| c.is_alphanumeric() || "-_.+".contains(c);
    let end = text.find(|c| !is_word_char(c)).unwrap_or(text.len());
    &text[..end]
}

/// Recognizes a monitor name or glossary term, and returns it with its length in bytes. Trailing punctuation is
/// excluded.
fn recognize_word<'a>(word: &'a str, names: &[&str], tokens: &[Piece<'_>]) -> Option<(Piece<'a>, usize)> {
    if let Some(name) = word.strip_prefix("mon.") {
        let matches_name = |(_, candidate): &(usize, &&str)| {
            let rest = name.strip_prefix(**candidate);
            rest.is_some_and(|rest| rest.chars().all(|c| "-.+".contains(c)))
        };
        let longest_match = names.iter().enumerate().filter(matches_name).max_by_key(|(_, name)| name.len());
        let (mon_index, name) = longest_match?;
        let token_len = "mon.".len() + name.len();
        return Some((Piece::Mon(MonId(mon_index as u8), &word[..token_len]), token_len));
    }

    let word = word.trim_end_matches('.');
    let term = Term::of(word)?;
    let is_same_term = |piece: &Piece<'_>| matches!(piece, Piece::Term(other, _) if *other == term);
    let is_first_occurrence = !tokens.iter().any(is_same_term);
    is_first_occurrence.then_some((Piece::Term(term, word), word.len()))
}

/// Estimates the time needed to read a text: a fixed delay, plus 300 ms per word or 150 ms per Chinese character.
pub fn reading_ms(text: &str) -> u32 {
    let reading_ms_for_byte = |byte| match byte {
        b' ' => 300,
        // Count each Chinese character once, by matching the first byte of its UTF-8 encoding.
        0xe3..=0xef => 150,
        _ => 0,
    };
    1_800 + text.bytes().map(reading_ms_for_byte).sum::<u32>()
}

/// Converts a note to a line in which inline code is emphasized.
pub fn line(text: &str) -> Line {
    let mut line = Line::default();
    for piece in pieces(text, &[]) {
        match piece {
            Piece::Code(code) => line.push(Role::Strong, code),
            Piece::Text(text) | Piece::Mon(_, text) | Piece::Term(_, text) => line.push(Role::Plain, text),
        }
    }
    line
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Parses a note and tags each token: a space for text, a backtick for code, `?` for a term, or a monitor's ID.
    fn tagged_pieces(text: &str) -> Vec<(char, &str)> {
        let tag_piece = |piece| match piece {
            Piece::Text(text) => (' ', text),
            Piece::Code(code) => ('`', code),
            Piece::Mon(mon, name) => (char::from(b'0' + mon.0), name),
            Piece::Term(_, word) => ('?', word),
        };
        pieces(text, &["a", "a.b", "c"]).into_iter().map(tag_piece).collect()
    }

    #[test]
    fn a_term_of_two_words_takes_precedence() {
        let expected = [('?', "Lease timeout"), (' ', ", then a "), ('?', "lease"), (' ', " and the lease timeout.")];
        assert_eq!(tagged_pieces("Lease timeout, then a lease and the lease timeout."), expected);
    }

    #[test]
    fn parses_inline_code_monitor_names_and_terms() {
        assert_eq!(
            tagged_pieces("`quorum exit` takes mon.a.b out; mon.a's epoch, the Epoch of mon.c."),
            [
                ('`', "quorum exit"),
                (' ', " takes "),
                ('1', "mon.a.b"),
                (' ', " out; "),
                ('0', "mon.a"),
                (' ', "'s "),
                ('?', "epoch"),
                (' ', ", the Epoch of "),
                ('2', "mon.c"),
                (' ', ".")
            ]
        );
    }

    #[test]
    fn unrecognized_input_stays_text() {
        for input in ["one ` alone", "``", "<b>{x}</b> & *y*", "mon.x, mon.ab", "mon.", "选举 é…"] {
            assert_eq!(tagged_pieces(input), [(' ', input)], "{input}");
        }
        assert_eq!(tagged_pieces(""), []);
        assert_eq!(line("`a` b").text(), "a b");
    }
}
