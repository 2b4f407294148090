//! Finds the names of a document's monitors before it is parsed, because the order of its lines does not matter.

use super::token::Token;
use super::{Line, TokenKind, statement_keyword};
use crate::scenario::format::keywords::{LIST_TERMINATORS, MON_INTRODUCING_ACTIONS};
use crate::scenario::limits;
use crate::scenario::syntax::characters::{plain_chars, split_lines};
use crate::text::phrase;

const MAX_NAMES: usize = limits::MONS_MAX as usize;

/// Returns the names in the `monitors` line as written, and the others with the `mon.` prefix.
pub(super) fn declared_names(document: &str) -> Vec<String> {
    let monitors_line = split_lines(document).find(|line| statement_keyword(line) == Some("monitors"));
    let mut names = monitors_line.map(listed_names).unwrap_or_default();
    for name in split_lines(document).filter_map(introduced_name) {
        // A monitor can appear twice: as it is listed, and with the prefix.
        if names.len() < 2 * MAX_NAMES && !names.contains(&name) {
            names.push(name);
        }
    }
    names
}

fn listed_names(text: &str) -> Vec<String> {
    let mut line = Line::detached(text);
    // Skip the keyword.
    let _ = line.next_label(phrase::DocStatement);
    let mut tokens = Vec::new();
    while tokens.len() < MAX_NAMES {
        let Ok(token) = line.next_word_before(",", phrase::DocMon) else { break };
        tokens.push(token);
    }
    let Some((last, others)) = tokens.split_last() else { return Vec::new() };

    let typed_name = |token: &Token<'_>| plain_chars(token.typed()).collect::<String>();
    let mut names: Vec<String> = others.iter().map(typed_name).collect();
    // A period ends the line, unless the names are written like `a.example.com. b.example.com.`.
    let keeps_period = others.iter().any(|token| token.source.ends_with('.'));
    names.push(if keeps_period { typed_name(last) } else { last.text.clone() });

    // A number is a count, as in `monitors 5`.
    names.retain(|name| !is_number(name));
    names
}

/// Returns the first monitor that a line such as `at 10s add f` names, with the `mon.` prefix.
fn introduced_name(text: &str) -> Option<String> {
    let mut line = Line::detached(text);
    let keyword = line.next_label(phrase::DocStatement).ok()?.keyword();
    if keyword != "at" {
        return None;
    }
    line.parse_time(phrase::DocTime).ok()?;

    let action_name = line.advance()?.keyword();
    if !MON_INTRODUCING_ACTIONS.contains(&action_name.as_str()) {
        return None;
    }

    let name = line.peek()?;
    if name.kind == TokenKind::Operator || line.is_at(LIST_TERMINATORS) || is_number(&name.text) {
        return None;
    }
    Some(["mon.", name.text.trim_start_matches("mon.")].concat())
}

fn is_number(word: &str) -> bool {
    word.parse::<u64>().is_ok()
}
