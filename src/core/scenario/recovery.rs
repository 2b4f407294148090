//! Parses as much of a scenario as is valid, and collects all of its errors.

use std::collections::BTreeSet;

use super::limits::ERRORS_MAX;
use super::syntax::characters::split_lines;
use super::syntax::{DocError, Position, Value};
use super::{Scenario, detect_text_format, format};
use crate::text::phrase;

/// The limit on the total bytes parsed across all passes. A pass finds the invalid values of one list.
const MAX_REPARSED_BYTES: usize = 2 << 20;

/// The valid part of a scenario document, and the errors in the rest.
#[derive(Default)]
pub struct PartialParse {
    /// The scenario without the skipped lines. `None` if skipping lines cannot make the text valid.
    pub scenario: Option<Scenario>,
    /// The syntax tree that `scenario` was built from. Always `None` for formats other than the text format.
    pub tree: Option<Value>,
    /// At most one error per line, sorted by line. Errors without a position come last.
    pub errors: Vec<DocError>,
    /// The line numbers left out of `scenario`: invalid lines and their continuation lines.
    pub skipped_lines: BTreeSet<u32>,
}

/// Parses `document`. In the text format, skips each invalid line and continues, so that all errors are reported.
pub fn parse_with_recovery(document: &str) -> PartialParse {
    let mut partial_parse = PartialParse::default();
    let parse_result = match detect_text_format(document) {
        Ok(Some(text)) => partial_parse.parse_valid_lines(text),
        _ => partial_parse.parse_whole(document),
    };

    partial_parse.errors.sort_by_cached_key(|error| u64::from(error.line));
    partial_parse.errors.truncate(ERRORS_MAX);
    if let Err(error) = parse_result {
        partial_parse.errors.push(error);
    }
    partial_parse
}

impl PartialParse {
    /// Parses a document in which no line can be skipped.
    fn parse_whole(&mut self, document: &str) -> Result<(), DocError> {
        self.scenario = Some(super::parse(document)?);
        Ok(())
    }

    /// Parses `text`, skipping invalid lines and adding their errors to `errors`. Returns `Err` only for an error that
    /// belongs to no single line.
    fn parse_valid_lines(&mut self, text: &str) -> Result<(), DocError> {
        let max_passes = (MAX_REPARSED_BYTES / text.len()).clamp(2, ERRORS_MAX);
        for _ in 0..max_passes {
            let (tree, errors) = format::text::parse_skipping_errors(text, &mut self.skipped_lines, ERRORS_MAX);
            self.errors.extend(errors);
            if self.errors.len() > ERRORS_MAX {
                break;
            }

            let mut error = match format::read::read_scenario(&tree) {
                Ok(scenario) => {
                    self.scenario = Some(scenario.with_unsolved_comment(text));
                    self.tree = Some(tree);
                    return Ok(());
                }
                Err(error) => error,
            };

            if error.message == phrase::DocMissing.with("name", "monitors") {
                // If there is a `monitors` line, it was skipped and reported as invalid, so don't also report it as
                // missing.
                let has_monitors_line =
                    split_lines(text).any(|line| format::text::intended_keyword(line) == Some("monitors"));
                return if has_monitors_line {
                    Ok(())
                } else {
                    Err(DocError::new(Position::NOWHERE, error.message.clone()))
                };
            }

            // Skipping a line cannot fix an error about the whole script, such as its length, or an error that remains
            // after its line was skipped.
            if error.path == "script" || !self.skipped_lines.insert(error.line) {
                return Err(DocError::new(Position::NOWHERE, error.message.clone()));
            }
            let later_errors = error.take_later_errors();
            self.errors.push(error.without_path());
            self.skip_lines_of(later_errors);
            if self.errors.len() > ERRORS_MAX {
                break;
            }
        }
        Err(DocError::new(Position::NOWHERE, phrase::DocTooManyErrors))
    }

    /// Adds the first error of each line, and skips that line from now on.
    fn skip_lines_of(&mut self, errors: Vec<DocError>) {
        for mut error in errors {
            let later_errors = error.take_later_errors();
            if error.line > 0 && self.skipped_lines.insert(error.line) {
                self.errors.push(error.without_path());
            }
            self.skip_lines_of(later_errors);
        }
    }
}
