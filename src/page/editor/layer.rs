//! The syntax-highlighted copy of the text, drawn behind the transparent text box. Both must wrap identically.

use std::ops::Range;

use monscope_core::internal::{Draft, TokenRole, highlight};
use monscope_core::player::Met;
use monscope_core::text::{Lang, Phrase};
use web_sys::Element;
use yew::prelude::*;

use super::checks::CheckResults;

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
    let (analysis, mut parsed_lines, mut next_line_start) = (draft.analysis(), draft.text().split('\n'), 0);
    let build_line = |(index, text): (usize, &str)| {
        let (unmarked_line, line_start) =
            (LineProps { text: text.to_owned().into(), ..LineProps::default() }, next_line_start);
        if parsed_lines.next().inspect(|line| next_line_start += line.len() + 1) != Some(text) {
            return unmarked_line;
        }
        let problem = analysis.problems.iter().find(|problem| problem.line == Some(index));
        let mark = match checks.results.iter().find(|(line_index, _)| *line_index == index) {
            Some((_, Met::Yes)) => Some(("holds", Phrase::EditorHolds)),
            Some((_, Met::No)) => Some(("fails", Phrase::EditorFails)),
            _ => analysis.skipped_lines.contains(&index).then_some(("skipped", Phrase::EditorSkipped)),
        };
        LineProps {
            error_range: problem
                .map_or(0..0, |problem| problem.range.start - line_start..problem.range.end - line_start),
            mark: mark.map(|(class, label)| (class, lang.say(label))),
            is_current: current_line == Some(index),
            ..unmarked_line
        }
    };
    Some(text.split('\n').enumerate().map(build_line).collect())
}

#[component]
pub(super) fn CodeLine(props: &LineProps) -> Html {
    let LineProps { text, error_range, mark, is_current, suggestion_list } = props;
    let render_token = |(range, role): (Range<usize>, TokenRole)| {
        let class = match role {
            _ if error_range.contains(&range.start) => "t-error",
            TokenRole::Keyword => "t-keyword",
            TokenRole::Name => "t-name",
            TokenRole::Monitor => "t-monitor",
            TokenRole::Text => "t-text",
            TokenRole::Comment => "t-comment",
            TokenRole::Value => return text[range].into(),
        };
        html! { <span {class}>{ &text[range] }</span> }
    };
    let class = classes!(
        mark.map(|mark| mark.0),
        is_current.then_some("latest"),
        suggestion_list.is_some().then_some("completing")
    );
    html! {
        <div {class}>
            // Hide this copy from screen readers, which read the text box and the messages below it instead.
            <p aria-hidden="true" data-mark={mark.map(|mark| mark.1)}>
                { for highlight(text).into_iter().map(render_token) }
            </p>
            { suggestion_list.clone() }
        </div>
    }
}

pub(super) fn reveal_line(text_area: &Element, line_index: usize) -> Option<()> {
    scroll_into_view(text_area, &format!(".code-lines > :nth-child({})", line_index + 1))
}

/// Scrolls the editor, but not the page, just enough to show the element that matches `selector`.
pub(super) fn scroll_into_view(text_area: &Element, selector: &str) -> Option<()> {
    let scroller = text_area.closest(".code").ok()??;
    let target_rect = scroller.query_selector(selector).ok()??.get_bounding_client_rect();
    let viewport = scroller.get_bounding_client_rect();
    let (top_delta, bottom_delta) = (target_rect.top() - viewport.top(), target_rect.bottom() - viewport.bottom());
    scroller.scroll_by_with_x_and_y(0.0, top_delta.min(bottom_delta).max(0.0) + top_delta.max(bottom_delta).min(0.0));
    Some(())
}
