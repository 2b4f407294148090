//! Syntax highlighting and completion for one line: the role of each word, and the words that can follow.
//!
//! Both features run the parser and record which tokens it expects, so this module does not duplicate the grammar.

use std::ops::Range;

use super::line::{ExpectedToken, Recording};
use super::token::Token;
use super::{Line, TokenKind, parse_statement, statement_keywords};
use crate::mon::release::feature::RELEASES;
use crate::mon::release::options::OPTIONS;
use crate::mon::{Edition, ElectionRule, Kind as MessageKind, LeaseState, State, Strategy};
use crate::scenario::format::grammar::conditions::CONDITIONS;
use crate::scenario::format::grammar::{actions, changes};
use crate::scenario::format::keywords::{MON_FIELDS, spell_mon_name};
use crate::scenario::lesson::QuestionKind;
use crate::scenario::{Concept, Overlay, RankOrder, Scenario};
use crate::sim::{Session, Starts};
use crate::text::{Phrase, phrase};

/// Statements that monscope itself writes into documents. Completion does not offer them.
const GENERATED_STATEMENTS: [&str; 4] = ["imported", "engine", "as_now", "monscope"];

/// A token's category for syntax highlighting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TokenRole {
    Keyword,
    /// The name of an action, a condition or an option.
    Name,
    Monitor,
    Text,
    Comment,
    Value,
}

/// Returns the byte range and role of each word of a line, even if the line is invalid.
pub fn highlight_tokens(text: &str) -> Vec<(Range<usize>, TokenRole)> {
    let (recording, rest) = record(text);
    let byte_offsets: Vec<usize> = text.char_indices().map(|(offset, _)| offset).chain([text.len()]).collect();

    let mut tokens = Vec::new();
    for (index, token) in recording.tokens.iter().enumerate() {
        let role = token_role(token, recording.expected_at(index).last());
        let start = byte_offsets[token.position.column as usize - 1];
        tokens.push((start..start + token.source.len(), role));
    }

    if !rest.is_empty() {
        let role = if rest.starts_with('"') { TokenRole::Text } else { TokenRole::Comment };
        tokens.push((text.len() - rest.len()..text.len(), role));
    }
    tokens
}

/// Derives a token's role from the last thing that the parser tried at its position.
fn token_role(token: &Token<'_>, expected: Option<ExpectedToken>) -> TokenRole {
    if token.kind == TokenKind::Quoted {
        return TokenRole::Text;
    }
    match expected {
        Some(ExpectedToken::Literal(word)) if word == token.keyword() => TokenRole::Keyword,
        Some(ExpectedToken::Word(phrase::DocStatement)) => TokenRole::Keyword,
        Some(ExpectedToken::Word(phrase::DocMonSuch)) => TokenRole::Monitor,
        Some(ExpectedToken::Word(category)) if !name_candidates(category).is_empty() => TokenRole::Name,
        _ => TokenRole::Value,
    }
}

/// Returns the words that can follow `line_prefix`, for completion.
pub fn completions(line_prefix: &str, scenario: &Scenario) -> Vec<String> {
    // Parse with and without a trailing dummy word. With it, a list parser looks for another item; without it, the
    // parser moves on to the next argument. Both are valid completions.
    let text_with_dummy = format!("{line_prefix} x");
    let (line, _) = record(line_prefix);
    let (line_with_dummy, _) = record(&text_with_dummy);
    let index = line.tokens.len();
    if line_with_dummy.tokens.len() == index {
        // The dummy word added no token, so the cursor is inside a comment or a string. Offer nothing.
        return Vec::new();
    }

    let previous_word = line.tokens.last().map(|token| token.keyword()).unwrap_or_default();
    let mut words = Vec::new();
    for expected_token in line_with_dummy.expected_at(index).chain(line.expected_at(index)) {
        for word in candidates(expected_token, &previous_word, scenario) {
            if !words.contains(&word) {
                words.push(word);
            }
        }
    }
    words
}

/// Returns the words that `expected` accepts.
fn candidates(expected: ExpectedToken, previous_word: &str, scenario: &Scenario) -> Vec<String> {
    match expected {
        ExpectedToken::Literal(word) => vec![word.to_owned()],
        ExpectedToken::Word(phrase::DocMonSuch) => {
            scenario.monitors.iter().map(|mon| spell_mon_name(&mon.name)).collect()
        }
        ExpectedToken::Word(phrase::DocActionSuch) => actions::names().into_iter().map(actions::text_name).collect(),
        ExpectedToken::Word(category) => {
            let mut words = name_candidates(category);
            words.extend(value_candidates(category, previous_word));
            words.into_iter().map(str::to_owned).collect()
        }
    }
}

/// Parses a line. Also returns the text after its last token: a comment, or an invalid quoted text.
fn record(text: &str) -> (Recording<'_>, &str) {
    let mut line = Line::detached(text);
    line.recording = Some(Recording::default());
    // Ignore parse errors: the expected tokens recorded before an error are still valid.
    parse_statement(&mut line);
    // Record the remaining tokens too.
    while !line.at_end() {
        line.advance();
    }
    (line.recording.unwrap_or_default(), line.cursor.rest)
}

impl Recording<'_> {
    fn expected_at(&self, index: usize) -> impl Iterator<Item = ExpectedToken> {
        let start = self.expected.partition_point(|(i, _)| *i < index);
        self.expected[start..].iter().take_while(move |(i, _)| *i == index).map(|(_, expected)| *expected)
    }
}

fn name_candidates(expected: Phrase) -> Vec<&'static str> {
    match expected {
        phrase::DocStatement => {
            statement_keywords().into_iter().filter(|word| !GENERATED_STATEMENTS.contains(word)).collect()
        }
        phrase::DocAction | phrase::DocActionSuch => actions::names(),
        phrase::DocExitOrEnter => actions::names().iter().filter_map(|name| name.strip_prefix("quorum_")).collect(),
        phrase::DocConditionSuch => CONDITIONS.to_vec(),
        phrase::DocOptionSuch => OPTIONS.iter().map(|option| option.name).collect(),
        phrase::DocMonFieldSuch => MON_FIELDS.to_vec(),
        phrase::DocRule => ElectionRule::NAMES.to_vec(),
        phrase::DocChangeSuch => changes::names(),
        _ => Vec::new(),
    }
}

fn value_candidates(expected: Phrase, previous_word: &str) -> &'static [&'static str] {
    match (expected, previous_word) {
        (phrase::DocStateSuch, _) => &State::NAMES,
        (phrase::DocKindSuch, _) => &MessageKind::NAMES,
        (phrase::DocLeaseStateSuch, _) => &LeaseState::NAMES,
        (phrase::DocConcept, _) => &Concept::NAMES,
        (phrase::DocOverlay, _) => &Overlay::NAMES,
        (phrase::DocQuestionKind, _) => &QuestionKind::NAMES,
        (phrase::DocStrategy, _) | (_, "strategy") => &Strategy::NAMES,
        (_, "edition") => &Edition::NAMES,
        (_, "ranks") => &RankOrder::NAMES,
        (_, "session") => &Session::NAMES,
        (_, "starts") => &Starts::NAMES,
        (_, "release" | "min_mon_release") => RELEASES,
        _ => &[],
    }
}
