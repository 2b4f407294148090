//! Finds the known messages of `table::ROWS` anywhere in a line, and falls back on recognizing generic errors.

use std::sync::LazyLock;

use aho_corasick::{AhoCorasick, AhoCorasickKind, MatchKind};

use super::table::{HARMLESS_ERRORS, ROWS, Subject};
use super::values::{self, Attribution, KeywordMatch, ParsedMessage};
use crate::evidence::detail;
use crate::evidence::observation::{Fact, Message};

/// Maximum number of keyword matches to parse per line. Each match rescans the line, so a very long line would
/// otherwise take quadratic time.
const MAX_MATCHES_PER_LINE: usize = 256;

struct KeywordSearcher {
    automaton: AhoCorasick,
    rows: Vec<(&'static str, (Message, Subject))>,
}

static KEYWORD_SEARCHER: LazyLock<KeywordSearcher> = LazyLock::new(|| {
    let rows: Vec<_> = ROWS.iter().filter_map(|row| Some((row.keywords(), row.message?))).collect();
    let mut builder = AhoCorasick::builder();
    // Use an NFA, because a DFA for this many patterns takes megabytes.
    builder.match_kind(MatchKind::LeftmostLongest).kind(Some(AhoCorasickKind::ContiguousNFA));
    let keywords = rows.iter().map(|(keywords, _)| *keywords);
    let automaton = builder.build(keywords).expect("the table is within the automaton's limits");
    KeywordSearcher { automaton, rows }
});

pub(super) struct MessageMatch {
    pub(crate) fact: Fact,
    pub(crate) attribution: Attribution,
    pub(crate) offset: usize,
    /// The keywords of the matching table row, or empty for a generic error.
    pub(crate) keywords: &'static str,
}

/// Returns the messages recognized in a line. `is_log_entry` is whether the line has a timestamp, and `is_error` is
/// whether it was logged as an error.
pub(super) fn find_messages(line: &str, is_log_entry: bool, is_error: bool) -> Vec<MessageMatch> {
    let mut matches = find_table_messages(line, is_log_entry);
    // A severity label such as `[WRN]` counts only if nothing else matches.
    let warning = matches.extract_if(.., |found| found.fact == Fact::Message(Message::Unrecognized, None)).last();

    if matches.is_empty()
        && let Some(fallback) = find_generic_error(line, is_error).or(warning)
        && !HARMLESS_ERRORS.iter().any(|marker| line.contains(marker))
    {
        matches.push(fallback);
    }
    matches
}

fn find_table_messages(line: &str, is_log_entry: bool) -> Vec<MessageMatch> {
    let mut matches: Vec<MessageMatch> = Vec::new();
    for hit in KEYWORD_SEARCHER.automaton.find_iter(line).take(MAX_MATCHES_PER_LINE) {
        let (keywords, (message, subject)) = KEYWORD_SEARCHER.rows[hit.pattern()];
        let parsed = match subject {
            Subject::Writer => Some(values::plain_message(message, values::writer_only())),
            Subject::Daemon => Some(values::plain_message(message, Attribution::VerifiedWriter)),
            // Keep only the first client error, which is usually more specific than those after it.
            Subject::Client if matches.iter().any(|earlier| earlier.attribution == Attribution::Client) => None,
            Subject::Client => Some(values::plain_message(message, Attribution::Client)),
            Subject::Parsed(parse) => {
                let (before, after) = (&line[..hit.start()], &line[hit.end()..]);
                parse(&KeywordMatch { line, before, after, is_log_entry }, message)
            }
        };
        let Some(ParsedMessage { fact, attribution }) = parsed else { continue };

        // Stop after a cleared health check, because the rest of the line quotes the old warning.
        let is_cleared_check = matches!(fact, Fact::Message(Message::Cleared, Some(_)));
        matches.push(MessageMatch { fact, attribution, offset: hit.start(), keywords });
        if is_cleared_check {
            break;
        }
    }
    matches
}

fn find_generic_error(line: &str, is_error: bool) -> Option<MessageMatch> {
    let (message, attribution) = match detail::classify_error_line(line, is_error) {
        Some(error_form) if error_form.is_from_monitor => (error_form.message, values::writer_only()),
        Some(error_form) => (error_form.message, Attribution::VerifiedWriter),
        None if is_error => (Message::Unrecognized, Attribution::VerifiedWriter),
        None => return None,
    };
    Some(MessageMatch { fact: Fact::Message(message, None), attribution, offset: 0, keywords: "" })
}

/// Reclassifies a fact that was found in a client's output rather than in a daemon's log.
pub(super) const fn to_client_message(fact: &Fact) -> Option<Message> {
    match fact {
        Fact::Message(Message::AuthFailed, _) => Some(Message::ClientDenied),
        Fact::Message(Message::CrashDetail, _) => None,
        Fact::Message(..) => Some(Message::ClientError),
        _ => None,
    }
}
