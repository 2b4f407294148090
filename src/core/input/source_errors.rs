//! Collects all errors in a scenario file, each with its source line.

use super::decode::{encoding, strip_colors, whitespace};
use super::document::mask_secret_keys;
use super::prose;
use crate::scenario::recovery::parse_with_recovery;
use crate::scenario::syntax::{Value, json};
use crate::scenario::{self, DocError};

pub struct SourceError {
    pub error: DocError,
    /// The line that the error's column refers to, with any keys masked.
    pub line: Option<String>,
}

/// Lists all errors of a file that [`open`](super::open) rejected with `first_error`.
pub fn source_errors(bytes: &[u8], first_error: DocError) -> Vec<SourceError> {
    let text = encoding::decode(bytes).map(|text| mask_secret_keys(&text).unwrap_or_else(|| text.to_string()));
    let text = text.unwrap_or_default();
    let quote_line = |error: DocError, text: &str| {
        let line = (error.line as usize).checked_sub(1).and_then(|index| text.lines().nth(index));
        SourceError { line: line.map(str::to_owned), error }
    };
    let reproduces_error = |text: &str| scenario::parse(text).err().as_ref() == Some(&first_error);
    let statements =
        prose::extract_statements(&strip_colors(&whitespace::normalize(&text))).map(|(statements, _)| statements);
    let Some(statements) = statements.filter(|statements| reproduces_error(statements)) else {
        return vec![quote_line(first_error.clone(), if reproduces_error(&text) { &text } else { "" })];
    };
    // Prefer to quote the line as the user wrote it. Fall back to the normalized `statements` if the original text does
    // not produce the same error.
    let original_errors = parse_with_recovery(&text).errors;
    let attach_source = |error: DocError| match original_errors
        .iter()
        .find(|other| other.line == error.line && other.said == error.said)
    {
        Some(original) => quote_line(original.clone(), &text),
        None => quote_line(error, &statements),
    };
    parse_with_recovery(&statements).errors.into_iter().map(attach_source).collect()
}

/// The syntax tree of a valid scenario file, which has the line number of each value.
pub fn syntax_tree(bytes: &[u8]) -> Option<Value> {
    let text = encoding::decode(bytes).ok()?;
    let parse_from_prose =
        || parse_with_recovery(&prose::extract_statements(&strip_colors(&whitespace::normalize(&text)))?.0).tree;
    scenario::format::text::parse(&text).or_else(|_| json::parse(&text)).ok().or_else(parse_from_prose)
}
