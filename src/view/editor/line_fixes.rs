//! Turns a mistake in a valid line into a problem with a fix.

use std::ops::Range;

use monscope_core::scenario::format::text::outline::highlight_tokens;
use monscope_core::scenario::format::text::{quote, statement_keyword};
use monscope_core::scenario::mistakes::{AuthorMistake, Correction};

use super::assist::TextEdit;
use super::lines::{code_range, with_offsets};
use super::problems::EditorProblem;

/// The statements whose first argument is an answer to the question above them.
const ANSWER_STATEMENTS: [&str; 3] = ["because", "label", "on"];

pub(super) fn to_problem(mistake: &AuthorMistake, correction: &Correction, text: &str) -> Option<EditorProblem> {
    let line_index = (mistake.at.line as usize).checked_sub(1)?;
    let mut lines = with_offsets(text).skip(line_index);
    let (line_offset, line) = lines.next()?;
    let (mistake_start, _) = line.char_indices().nth((mistake.at.column as usize).checked_sub(1)?)?;
    let mistake_range = line_offset + mistake_start..line_offset + code_range(line).end;

    let mut edits = vec![TextEdit::new(mistake_range.clone(), correction.text.clone())];
    for (offset, line) in lines.take_while(|(_, line)| statement_keyword(line) != Some("ask")) {
        let Some(range) = answer_reference(line) else { continue };
        let old_text = line[range.clone()].trim_matches(['"', '“', '”']);
        if let Some((_, new_text)) = correction.renamed_answers.iter().find(|(old, _)| old == old_text) {
            edits.push(TextEdit::new(offset + range.start..offset + range.end, quote(new_text)));
        }
    }

    // Go backward, so that the offsets of the remaining edits stay valid.
    let fixed_text = edits.iter().rev().fold(text.to_owned(), |text, edit| edit.apply(&text));
    let fixed_end = fixed_text.len() - (text.len() - edits.last()?.range.end);
    let replaced_range = mistake_range.start..edits.last()?.range.end;
    let fix = TextEdit::new(replaced_range, fixed_text[mistake_range.start..fixed_end].to_owned());
    Some(EditorProblem {
        line: Some(line_index),
        range: mistake_range,
        message: mistake.message.clone(),
        fix: Some(fix),
    })
}

/// Returns the byte range of the answer that a line refers to.
fn answer_reference(line: &str) -> Option<Range<usize>> {
    if !ANSWER_STATEMENTS.contains(&statement_keyword(line)?) {
        return None;
    }
    let (range, _) = highlight_tokens(line).into_iter().nth(1)?;
    Some(range)
}
