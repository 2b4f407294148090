//! Finds the names of a document's monitors before it is parsed, because the order of its lines does not matter.

use super::{Line, TokenKind, statement_keyword};
use crate::scenario::format::keywords::{LIST_TERMINATORS, MON_INTRODUCING_ACTIONS};
use crate::scenario::limits;
use crate::scenario::syntax::characters::{plain_chars, split_lines};
use crate::text::Phrase;

const MAX_NAMES: usize = limits::MONS_MAX as usize;

/// Returns the names in the `monitors` line as written, and the others with the `mon.` prefix.
pub(super) fn declared_names(document: &str) -> Vec<String> {
    let monitors_line = split_lines(document).find(|line| statement_keyword(line) == Some("monitors"));
    let mut names = monitors_line.map(listed_names).unwrap_or_default();
    for name in split_lines(document).filter_map(introduced_name) {
        if names.len() < 2 * MAX_NAMES && !names.contains(&name) {
            names.push(name);
        }
    }
    names
}

fn listed_names(text: &str) -> Vec<String> {
    let mut line = Line::detached(text);
    let _ = line.next_label(Phrase::DocStatement);
    let tokens: Vec<_> =
        std::iter::from_fn(|| line.next_word_before(",", Phrase::DocMon).ok()).take(MAX_NAMES).collect();
    let mut names: Vec<String> = tokens.iter().map(|token| plain_chars(token.typed()).collect()).collect();
    // A period ends the line, unless the names are written like `a.example.com. b.example.com.`.
    if let (Some(last), [others @ .., token]) = (names.last_mut(), &tokens[..])
        && !others.iter().any(|other| other.source.ends_with('.'))
    {
        last.clone_from(&token.text);
    }
    names.retain(|name| name.parse::<u64>().is_err());
    names
}

fn introduced_name(text: &str) -> Option<String> {
    let mut line = Line::detached(text);
    line.next_label(Phrase::DocStatement).ok().filter(|token| token.keyword() == "at")?;
    line.parse_time(Phrase::DocTime).ok()?;
    line.advance().filter(|token| MON_INTRODUCING_ACTIONS.contains(&token.keyword().as_str()))?;
    let name = line.peek().filter(|token| token.kind != TokenKind::Operator && !line.is_at(LIST_TERMINATORS))?;
    name.text.parse::<u64>().is_err().then(|| ["mon.", name.text.trim_start_matches("mon.")].concat())
}
