//! The syntax-highlighted copy of the text, drawn behind the transparent text box. Both must wrap identically.

use std::ops::Range;

use monscope_core::player::ExpectationStatus;
use monscope_core::scenario::format::text::outline::TokenRole;
use monscope_core::text::{Lang, Phrase};
use monscope_view::editor::Draft;
use monscope_view::editor::assist::highlight;
use web_sys::Element;
use yew::prelude::*;

use super::checks::CheckResults;
use crate::browser::host::scroll_within;
use crate::phrase;

/// Highlighting is turned off for text with more lines than this.
const MAX_HIGHLIGHTED_LINES: usize = 500;
/// Highlighting is turned off for text with more bytes than this.
const MAX_HIGHLIGHTED_BYTES: usize = 64_000;

#[derive(Clone, Default, PartialEq, Properties)]
pub(super) struct LineProps {
    pub text: AttrValue,
    /// The byte range of `text` to underline as an error. Empty if the line has no error.
    pub error_range: Range<usize>,
    /// The CSS class and label of the line's status marker: expectation met, expectation failed, or line skipped.
    pub mark: Option<(&'static str, &'static str)>,
    pub is_current: bool,
    /// The autocomplete list to show below the line, if one is open.
    pub suggestion_list: Option<Html>,
}

/// Returns the lines to render, or `None` if `text` is too long. Lines edited since the draft was parsed get no marks.
pub(super) fn build_lines(
    text: &str,
    draft: &Draft,
    current_line: Option<usize>,
    checks: &CheckResults,
    lang: Lang,
) -> Option<Vec<LineProps>> {
    if text.len() > MAX_HIGHLIGHTED_BYTES || text.lines().count() > MAX_HIGHLIGHTED_LINES {
        return None;
    }

    let mut lines = Vec::new();
    let mut parsed_lines = draft.text().split('\n');
    // The byte offset of the line in the parsed text, to which the ranges of problems refer.
    let mut line_start = 0;
    for (index, line_text) in text.split('\n').enumerate() {
        let parsed_line = parsed_lines.next();
        let mut line = LineProps { text: line_text.to_owned().into(), ..LineProps::default() };
        if parsed_line == Some(line_text) {
            line.error_range = error_range_in_line(draft, checks, index, line_start);
            line.mark = line_mark(draft, checks, index).map(|(class, label)| (class, lang.text(label)));
            line.is_current = current_line == Some(index);
        }
        lines.push(line);

        if let Some(parsed_line) = parsed_line {
            line_start += parsed_line.len() + '\n'.len_utf8();
        }
    }
    Some(lines)
}

/// Returns the range of a line's first problem, relative to `line_start`.
fn error_range_in_line(draft: &Draft, checks: &CheckResults, line_index: usize, line_start: usize) -> Range<usize> {
    match draft.analysis().problems.iter().chain(&checks.errors).find(|problem| problem.line == Some(line_index)) {
        Some(problem) => problem.range.start - line_start..problem.range.end - line_start,
        None => 0..0,
    }
}

/// Returns the CSS class and the label of a line's status marker.
fn line_mark(draft: &Draft, checks: &CheckResults, line_index: usize) -> Option<(&'static str, Phrase)> {
    match checks.results.iter().find(|(index, _)| *index == line_index) {
        Some((_, ExpectationStatus::Passed)) => Some(("holds", phrase::EditorHolds)),
        Some((_, ExpectationStatus::Failed)) => Some(("fails", phrase::EditorFails)),
        _ => draft.analysis().skipped_lines.contains(&line_index).then_some(("skipped", phrase::EditorSkipped)),
    }
}

/// Returns the CSS class that colors a token, or `None` for plain text.
const fn token_class(role: TokenRole) -> Option<&'static str> {
    match role {
        TokenRole::Keyword => Some("t-keyword"),
        TokenRole::Name => Some("t-name"),
        TokenRole::Monitor => Some("t-monitor"),
        TokenRole::Text => Some("t-text"),
        TokenRole::Comment => Some("t-comment"),
        TokenRole::Value => None,
    }
}

#[component]
pub(super) fn CodeLine(props: &LineProps) -> Html {
    let LineProps { text, error_range, mark, is_current, suggestion_list } = props;
    let (mark_class, mark_label) = mark.unzip();
    let class = classes!(mark_class, is_current.then_some("latest"), suggestion_list.is_some().then_some("completing"));
    let render_token = |(range, role): (Range<usize>, TokenRole)| {
        let class = if error_range.contains(&range.start) { Some("t-error") } else { token_class(role) };
        match class {
            Some(class) => html! { <span {class}>{ &text[range] }</span> },
            None => text[range].into(),
        }
    };

    html! {
        <div {class}>
            // Hide this copy from screen readers, which read the text box and the messages below it instead.
            <p aria-hidden="true" data-mark={mark_label}>
                { for highlight(text).into_iter().map(render_token) }
            </p>
            { suggestion_list.clone() }
        </div>
    }
}

pub(super) fn reveal_line(text_area: &Element, line_index: usize) {
    reveal_in_editor(text_area, &format!(".code-lines > :nth-child({})", line_index + 1));
}

/// Scrolls the editor, but not the page, just enough to show the element that matches `selector`.
pub(super) fn reveal_in_editor(text_area: &Element, selector: &str) {
    let Ok(Some(scroller)) = text_area.closest(".code") else { return };
    let Ok(Some(target)) = scroller.query_selector(selector) else { return };
    scroll_within(&scroller, &target);
}
