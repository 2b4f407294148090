//! Adds, removes and replaces whole lines, and leaves the rest of the text as the author wrote it.

use std::collections::BTreeMap;
use std::ops::Range;

use monscope_core::mon::Time;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::format::text::outline::{TokenRole, highlight_tokens};
use monscope_core::scenario::format::text::{
    is_continuation, is_setting, option_name, statement_keyword, statement_time,
};

use super::assist::TextEdit;

/// Iterates over the lines, each with its starting byte offset.
pub(super) fn with_offsets(text: &str) -> impl Iterator<Item = (usize, &str)> {
    text.split('\n').scan(0, |next_offset, line| {
        let offset = *next_offset;
        *next_offset += line.len() + 1;
        Some((offset, line))
    })
}

/// Returns the byte range of a line without its indentation and trailing comment.
pub(super) fn code_range(line: &str) -> Range<usize> {
    let comment_start = match highlight_tokens(line).last() {
        Some((range, TokenRole::Comment)) => range.start,
        _ => line.len(),
    };
    let code = line[..comment_start].trim_end();
    let indentation_len = code.len() - code.trim_start().len();
    indentation_len..code.len()
}

/// Returns an edit that inserts `new_line` after all lines timed at or before `at`, so that it also runs after them.
pub(super) fn insert(text: &str, at: Time, new_line: &str) -> TextEdit {
    let statements: Vec<_> = with_offsets(text).filter(|(_, line)| statement_keyword(line).is_some()).collect();
    let last_due_index = statements.iter().rposition(|(_, line)| statement_time(line).is_some_and(|time| time <= at));
    let mut insert_index = match last_due_index {
        Some(index) => index + 1,
        // All timed lines are later, so insert before the first of them, or else at the end.
        None => statements.iter().position(|(_, line)| statement_time(line).is_some()).unwrap_or(statements.len()),
    };

    // Insert after any continuation lines, such as a translation, which must directly follow their statement.
    while let Some((_, line)) = statements.get(insert_index)
        && statement_keyword(line).is_some_and(is_continuation)
    {
        insert_index += 1;
    }

    match statements[..insert_index].last() {
        Some((offset, preceding_line)) => {
            let end = offset + preceding_line.len();
            TextEdit::new(end..end, format!("\n{new_line}"))
        }
        None => TextEdit::new(0..0, format!("{new_line}\n")),
    }
}

/// Updates the setting lines in `text` that differ between `old` and `new`. Trailing comments are kept.
pub(super) fn with_settings(text: &str, old: &Scenario, new: &Scenario) -> String {
    let old_settings = setting_lines_by_name(old);
    let mut new_settings = setting_lines_by_name(new);
    let changed_names: Vec<String> = old_settings
        .keys()
        .chain(new_settings.keys())
        .filter(|name| old_settings.get(*name) != new_settings.get(*name))
        .cloned()
        .collect();

    let mut lines = Vec::new();
    let mut settings_end = 0;
    for line in text.split('\n') {
        let Some(name) = setting_name(line) else {
            lines.push(line.to_owned());
            continue;
        };

        if changed_names.contains(&name) {
            // The first line of a setting receives all of its new lines. Any further ones keep only their comments.
            let new_code = new_settings.remove(&name).unwrap_or_default().join("\n");
            let updated_line = TextEdit::new(code_range(line), new_code).apply(line);
            if !updated_line.trim().is_empty() {
                lines.push(updated_line);
            }
        } else {
            lines.push(line.to_owned());
        }
        settings_end = lines.len();
    }

    let mut added_lines = Vec::new();
    for name in &changed_names {
        added_lines.extend(new_settings.remove(name).unwrap_or_default());
    }
    lines.splice(settings_end..settings_end, added_lines);
    lines.join("\n")
}

/// Returns the scenario's formatted setting lines, by setting name.
fn setting_lines_by_name(scenario: &Scenario) -> BTreeMap<String, Vec<String>> {
    let mut settings = BTreeMap::<_, Vec<_>>::new();
    for line in scenario.to_text_with_names().lines() {
        if let Some(name) = setting_name(line) {
            settings.entry(name).or_default().push(line.to_owned());
        }
    }
    settings
}

fn setting_name(line: &str) -> Option<String> {
    let keyword = statement_keyword(line).filter(|word| is_setting(word))?;
    if keyword == "option" { option_name(line) } else { Some(keyword.to_owned()) }
}
