//! Explains input that describes no cluster, and says which command to run instead.

use super::gather::end_position;
use super::listing::{self, hint};
use crate::scenario::syntax::{DocError, Position, Value};
use crate::text::{LocalizedText, Phrase, phrase};

/// Recognizable kinds of unusable output, as (identifying substrings, description, advice). The first match wins.
const UNUSABLE_OUTPUT_KINDS: &[(&[&str], Phrase, Phrase)] = &[
    (
        &[
            "monclient(hunting)",
            "monclient: hunting",
            "timed out after",
            "ObjectNotFound",
            "connection aborted",
            "rror connecting to the cluster",
        ],
        phrase::GivenNoAnswer,
        phrase::GivenEach,
    ),
    (&["command descriptions: [Errno 13]"], phrase::GivenSocketDenied, phrase::GivenEach),
    (&["admin_socket: "], phrase::GivenNoSocket, phrase::GivenEach),
    (&["not yet in quorum", "not reached quorum"], phrase::GivenNotYet, phrase::GivenEach),
    (&["corosync_votequorum", "Votequorum information"], phrase::GivenCorosync, phrase::GivenInstead),
    (&["monmaptool: writing epoch"], phrase::GivenWritten, phrase::GivenInstead),
    (&["hosts in cluster", "\"cephadm:v1\"", "Public address"], phrase::GivenHosts, phrase::GivenInstead),
    (&["\"overall\"", "time_skew_status", "health_services"], phrase::GivenSummary, phrase::GivenInstead),
    (&["ceph-mon@", "ceph-mon.service", "mon.service"], phrase::GivenProcess, phrase::GivenInstead),
    (
        &[
            "mon_host",
            "mon host",
            "mon_initial_members",
            "mon initial members",
            "mon addr",
            "mon_addr",
            "[global]",
            "\"clusterID\"",
        ],
        phrase::GivenConf,
        phrase::GivenInstead,
    ),
    (&["(probing", "(electing", "(leader", "(peon"], phrase::GivenLog, phrase::GivenInstead),
];

/// The kinds of output that normally contain error messages.
const KINDS_WITH_ERRORS: [Phrase; 6] = [
    phrase::GivenNoAnswer,
    phrase::GivenSocketDenied,
    phrase::GivenNoSocket,
    phrase::GivenNotYet,
    phrase::GivenProcess,
    phrase::GivenLog,
];

const ERROR_WORDS: [&str; 10] =
    ["error", "failed", "fatal", "cannot", "unable", "denied", "aborted", "terminate", "exception", "traceback"];

/// Returns the first line with an error message. Skips comments, JSON fields and health checks, which use the same
/// words for other purposes.
fn find_error_line(text: &str) -> Option<u32> {
    let is_error_word = |word: &str| ERROR_WORDS.iter().any(|error| word.eq_ignore_ascii_case(error));
    let index = text.lines().take_while(|line| !line.contains("HEALTH_")).position(|line| {
        let is_comment_or_json = line.trim_start().starts_with(['#', ';', '"', '{']);
        !is_comment_or_json && line.split(|c: char| !c.is_alphanumeric() && c != '_').any(is_error_word)
    })?;
    Some(index as u32 + 1)
}

/// Appends advice on which command to run to a description of the input.
pub fn with_next_step(description: impl Into<LocalizedText>) -> LocalizedText {
    phrase::GivenThen.with("what", description.into()).with("instead", phrase::GivenInstead)
}

pub(crate) fn reject<T>(description: Phrase) -> Result<T, DocError> {
    Err(DocError::new(Position::NOWHERE, with_next_step(description)))
}

/// Returns the error for a text that is neither a scenario nor usable status output.
///
/// `output_error` is the error from parsing any command output in the text, and `json` is the text's first JSON value.
pub(crate) fn explain_unusable_input(text: &str, output_error: Option<DocError>, json: Option<&Value>) -> DocError {
    if hint::is_truncated(text) {
        return DocError::new(truncation_position(text), phrase::PrintedCutOff);
    }
    if let Some(error) = output_error {
        let message =
            if suggests_command(&error) { error.message.clone() } else { with_next_step(error.message.clone()) };
        return DocError::new(Position { line: error.line, column: error.column }, message)
            .with_path(error.path.clone());
    }

    let error_line = find_error_line(text);
    let mut is_known_kind = false;
    for (markers, description, advice) in UNUSABLE_OUTPUT_KINDS {
        if !markers.iter().any(|marker| text.contains(marker)) {
            continue;
        }
        is_known_kind = true;
        // If the text has an error message, skip the routine kinds of output, whose description would hide the error.
        if error_line.is_none() || KINDS_WITH_ERRORS.contains(description) {
            let message = phrase::GivenThen.with("what", *description).with("instead", *advice);
            return DocError::new(Position::NOWHERE, message);
        }
    }

    let hint = identify_other_output(text, json);
    if let Some(line) = error_line
        && (is_known_kind || hint.is_some())
    {
        return DocError::new(Position { line, column: 1 }, with_next_step(phrase::GivenErrorOnly));
    }
    hint.unwrap_or_else(|| DocError::new(Position::NOWHERE, with_next_step(phrase::GivenNothing)))
}

/// Returns the position of the ellipsis, or else the end of the text.
fn truncation_position(text: &str) -> Position {
    match text.lines().position(|line| matches!(line.trim(), "..." | "…" | "[...]")) {
        Some(index) => Position { line: index as u32 + 1, column: 1 },
        None => end_position(text),
    }
}

/// Returns the error for recognizable Ceph output that lists no monitors.
fn identify_other_output(text: &str, json: Option<&Value>) -> Option<DocError> {
    let Some(json) = json else {
        return hint::for_text(text).map(|hint| DocError::new(Position { line: 1, column: 1 }, hint));
    };
    let error = listing::no_monitors_error(json);
    let is_recognized = error.message != hint::with_advice(phrase::PrintedNeither.into());
    is_recognized.then_some(error)
}

fn suggests_command(error: &DocError) -> bool {
    [phrase::PrintedInstead, phrase::PrintedCutOff, phrase::GivenInstead]
        .into_iter()
        .any(|advice| error.message.contains(advice))
}
