//! Adds, removes and replaces whole lines, and leaves the rest of the text as the author wrote it.

use std::collections::BTreeMap;
use std::ops::Range;

use super::assist::TextEdit;
use crate::mon::Time;
use crate::scenario::Scenario;
use crate::scenario::format::text::outline::{TokenRole, highlight_tokens};
use crate::scenario::format::text::{is_continuation, is_setting, option_name, statement_keyword, statement_time};

/// Iterates over the lines, each with its starting byte offset.
pub(super) fn with_offsets(text: &str) -> impl Iterator<Item = (usize, &str)> {
    text.split('\n').scan(0, |offset, line| Some((std::mem::replace(offset, *offset + line.len() + 1), line)))
}

/// Returns the byte range of a line without its indentation and trailing comment.
pub(super) fn code_range(line: &str) -> Range<usize> {
    let comment = highlight_tokens(line).pop().filter(|(_, role)| *role == TokenRole::Comment);
    let code = line[..comment.map_or(line.len(), |(range, _)| range.start)].trim_end();
    code.len() - code.trim_start().len()..code.len()
}

/// Returns an edit that inserts `new_line` after all lines timed at or before `at`, so that it also runs after them.
pub(super) fn insert(text: &str, at: Time, new_line: &str) -> TextEdit {
    let statements: Vec<_> = with_offsets(text).filter(|(_, line)| statement_keyword(line).is_some()).collect();
    let preceding_index = statements.iter().rposition(|(_, line)| statement_time(line).is_some_and(|time| time <= at));
    let find_first_timed_index = || statements.iter().position(|(_, line)| statement_time(line).is_some());
    let insert_index =
        preceding_index.map(|index| index + 1).or_else(find_first_timed_index).unwrap_or(statements.len());
    // Insert after any continuation lines, such as a translation, which must directly follow their statement.
    let continuations =
        statements[insert_index..].iter().take_while(|(_, line)| statement_keyword(line).is_some_and(is_continuation));
    match statements[..insert_index + continuations.count()].last().map(|(offset, line)| offset + line.len()) {
        Some(end) => TextEdit::new(end..end, format!("\n{new_line}")),
        None => TextEdit::new(0..0, format!("{new_line}\n")),
    }
}

pub(super) fn count_occurrences(text: &str, target_line: &str) -> usize {
    text.split('\n').filter(|line| *line == target_line).count()
}

pub(super) fn remove_last(text: &str, target_line: &str) -> String {
    let mut lines: Vec<&str> = text.split('\n').collect();
    if let Some(index) = lines.iter().rposition(|line| *line == target_line) {
        lines.remove(index);
    }
    lines.join("\n")
}

/// Updates the setting lines in `text` that differ between `old` and `new`. Trailing comments are kept.
pub(super) fn with_settings(text: &str, old: &Scenario, new: &Scenario) -> String {
    let (old_settings, mut new_settings) = (setting_lines_by_name(old), setting_lines_by_name(new));
    let changed_names: Vec<String> = old_settings
        .keys()
        .chain(new_settings.keys())
        .filter(|name| old_settings.get(*name) != new_settings.get(*name))
        .cloned()
        .collect();
    let (mut lines, mut settings_end) = (Vec::new(), 0);
    for line in text.split('\n') {
        let name = setting_name(line);
        if let Some(name) = name.as_ref().filter(|name| changed_names.contains(name)) {
            let updated_line =
                TextEdit::new(code_range(line), new_settings.remove(name).unwrap_or_default().join("\n")).apply(line);
            lines.extend((!updated_line.trim().is_empty()).then_some(updated_line));
        } else {
            lines.push(line.to_owned());
        }
        if name.is_some() {
            settings_end = lines.len();
        }
    }
    lines.splice(
        settings_end..settings_end,
        changed_names.iter().filter_map(|name| new_settings.remove(name)).flatten(),
    );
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
