//! Parses a scenario note into text, inline code, monitor names and glossary terms.

use super::wording::{Line, Role};
use crate::mon::MonId;
use crate::text::glossary::Term;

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
    let mut found = Vec::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('`') {
        let Some((code, after)) = after.split_once('`').filter(|(code, _)| !code.is_empty()) else {
            break;
        };
        split_words(before, names, &mut found);
        found.push(Piece::Code(code));
        rest = after;
    }
    split_words(rest, names, &mut found);
    found
}

fn split_words<'a>(text: &'a str, names: &[&str], found: &mut Vec<Piece<'a>>) {
    let is_word = |letter: char| letter.is_alphanumeric() || "-_.+".contains(letter);
    let (mut begin, mut at) = (0, 0);
    while at < text.len() {
        let length = text[at..].find(|letter| !is_word(letter));
        let word = &text[at..at + length.unwrap_or(text.len() - at)];
        // Prefer two-word terms, such as "lease timeout".
        let next_word = text[at + word.len()..].strip_prefix(' ').and_then(|rest| rest.split(|c| !is_word(c)).next());
        let pair = next_word.map(|next| &text[at..at + word.len() + 1 + next.len()]);
        let word = pair.filter(|pair| Term::of(pair.trim_end_matches('.')).is_some()).unwrap_or(word);
        if let Some((piece, taken)) = known(word, names, found) {
            if begin < at {
                found.push(Piece::Text(&text[begin..at]));
            }
            found.push(piece);
            at += taken;
            begin = at;
        } else {
            let next = text[at + word.len()..].chars().next();
            at += word.len() + next.map_or(0, char::len_utf8);
        }
    }
    if begin < text.len() {
        found.push(Piece::Text(&text[begin..]));
    }
}

/// Recognizes a monitor name or glossary term, and returns it with its length in bytes. Trailing punctuation is
/// excluded.
fn known<'a>(word: &'a str, names: &[&str], found: &[Piece<'_>]) -> Option<(Piece<'a>, usize)> {
    if let Some(name) = word.strip_prefix("mon.") {
        let fits = |(_, known): &(usize, &&str)| {
            let rest = name.strip_prefix(**known);
            rest.is_some_and(|rest| rest.chars().all(|sign| "-.+".contains(sign)))
        };
        let longest = names.iter().enumerate().filter(fits).max_by_key(|(_, name)| name.len());
        let (mon, name) = longest?;
        let taken = "mon.".len() + name.len();
        return Some((Piece::Mon(MonId(mon as u8), &word[..taken]), taken));
    }
    let word = word.trim_end_matches('.');
    let term = Term::of(word)?;
    let told = |piece: &Piece<'_>| matches!(piece, Piece::Term(told, _) if *told == term);
    (!found.iter().any(told)).then_some((Piece::Term(term, word), word.len()))
}

/// Estimates the time needed to read a text: a fixed delay, plus 300 ms per word or 150 ms per Chinese character.
pub fn reading_ms(text: &str) -> u32 {
    let pause = |byte| match byte {
        b' ' => 300,
        // The UTF-8 lead bytes of Chinese characters.
        0xe3..=0xef => 150,
        _ => 0,
    };
    1_800 + text.bytes().map(pause).sum::<u32>()
}

/// Converts a note to a line in which inline code is emphasized.
pub fn line(text: &str) -> Line {
    let mut line = Line::default();
    for piece in pieces(text, &[]) {
        match piece {
            Piece::Code(code) => line.push(Role::Strong, code),
            Piece::Text(words) | Piece::Mon(_, words) | Piece::Term(_, words) => line.push(Role::Plain, words),
        }
    }
    line
}

#[cfg(test)]
mod tests {
    use super::*;

    fn kinds(text: &str) -> Vec<(char, &str)> {
        let kind = |piece| match piece {
            Piece::Text(words) => (' ', words),
            Piece::Code(code) => ('`', code),
            Piece::Mon(mon, name) => (char::from(b'0' + mon.0), name),
            Piece::Term(_, word) => ('?', word),
        };
        pieces(text, &["a", "a.b", "c"]).into_iter().map(kind).collect()
    }

    #[test]
    fn a_term_of_two_words_takes_precedence() {
        let expected = [('?', "Lease timeout"), (' ', ", then a "), ('?', "lease"), (' ', " and the lease timeout.")];
        assert_eq!(kinds("Lease timeout, then a lease and the lease timeout."), expected);
    }

    #[test]
    fn commands_monitors_and_terms_are_found() {
        assert_eq!(
            kinds("`quorum exit` takes mon.a.b out; mon.a's epoch, the Epoch of mon.c."),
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
    fn all_else_stays_text() {
        for odd in ["one ` alone", "``", "<b>{x}</b> & *y*", "mon.x, mon.ab", "mon.", "选举 é…"] {
            assert_eq!(kinds(odd), [(' ', odd)], "{odd}");
        }
        assert_eq!(kinds(""), []);
        assert_eq!(line("`a` b").text(), "a b");
    }
}
