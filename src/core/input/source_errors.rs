//! Collects the errors and warnings of a scenario file.

use super::decode::{encoding, strip_colors};
use super::document::{Document, mask_secret_keys};
use super::prose;
use crate::scenario;
use crate::scenario::mistakes::all_warnings;
use crate::scenario::recovery::parse_with_recovery;
use crate::scenario::syntax::{DocError, Value, json};
use crate::text::{LocalizedText, Phrase};

pub struct SourceError {
    pub error: DocError,
    /// The line that the error's column refers to, with any keys masked.
    pub line: Option<String>,
}

/// Lists all errors of a file that [`Document::open`](super::Document::open) rejected with `first_error`.
///
/// The file is parsed again, first without its prose and then as it is. If neither reproduces `first_error`, its
/// position may refer to other text, so no line is quoted.
pub fn source_errors(bytes: &[u8], first_error: DocError) -> Vec<SourceError> {
    let text = strip_colors(&decode_and_mask(bytes).unwrap_or_default());
    let reproduces_error = |text: &str| scenario::parse(text).is_err_and(|error| error == first_error);
    let errors = if let Some((statements, _)) = prose::extract_statements(&text)
        && reproduces_error(&statements)
    {
        parse_with_recovery(&statements).errors
    } else if reproduces_error(&text) {
        vec![first_error]
    } else {
        return vec![SourceError { error: first_error, line: None }];
    };

    let lines: Vec<&str> = prose::source_lines(&text).collect();
    let quote_line = |error: DocError| {
        let line = (error.line as usize).checked_sub(1).and_then(|index| lines.get(index));
        SourceError { line: line.map(|line| (*line).to_owned()), error }
    };
    errors.into_iter().map(quote_line).collect()
}

/// Lists the warnings for the author of the file that `document` was read from.
pub fn source_warnings(bytes: &[u8], document: &Document) -> Vec<LocalizedText> {
    let mut warnings = document.scenario.remarks();
    if document.is_status() {
        return warnings;
    }

    // A file that opens, but does not parse as it is, had markup around its statements. Skipped prose already has an
    // import remark.
    let has_markup = || encoding::decode(bytes).is_ok_and(|file| scenario::parse(&file.text).is_err());
    if document.scenario.import_remarks.is_empty() && has_markup() {
        warnings.push(Phrase::MistakeMarkup.into());
    }
    if let Some(tree) = syntax_tree(bytes) {
        warnings.extend(all_warnings(&document.scenario, &tree));
    }
    warnings
}

/// The syntax tree of a valid scenario file, which has the line number of each value.
pub fn syntax_tree(bytes: &[u8]) -> Option<Value> {
    let text = decode_and_mask(bytes)?;
    if let Ok(tree) = scenario::format::text::parse(&text) {
        return Some(tree);
    }
    if let Ok(tree) = json::parse(&text) {
        return Some(tree);
    }

    let (statements, _) = prose::extract_statements(&strip_colors(&text))?;
    parse_with_recovery(&statements).tree
}

fn decode_and_mask(bytes: &[u8]) -> Option<String> {
    let text = encoding::decode(bytes).ok()?.text;
    Some(mask_secret_keys(&text).unwrap_or(text))
}
