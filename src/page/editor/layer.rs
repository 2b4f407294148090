//! The syntax-highlighted copy of the text, drawn behind the transparent text box. Both must wrap identically.

use std::ops::Range;

use monscope_core::internal::{Draft, Strings, TokenRole, highlight};
use monscope_core::player::Met;
use monscope_core::text::Lang;
use web_sys::Element;
use yew::prelude::*;

use super::checks::Checks;

/// Highlighting is turned off for text with more lines than this.
const MAX_LINES: usize = 500;
/// Highlighting is turned off for text with more bytes than this.
const MAX_BYTES: usize = 64_000;

#[derive(Clone, Default, PartialEq, Properties)]
pub(super) struct LineProps {
    pub text: AttrValue,
    /// The byte range of `text` to underline as an error. Empty if the line has no error.
    pub error: Range<usize>,
    /// The CSS class and label of the line's status marker: expectation met, expectation failed, or line skipped.
    pub mark: Option<(&'static str, &'static str)>,
    pub is_current: bool,
    /// The autocomplete list to show below the line, if one is open.
    pub list: Option<Html>,
}

/// Returns the lines to render, or `None` if `text` is too long. Lines edited since the draft was parsed get no marks.
pub(super) fn lines(
    text: &str,
    draft: &Draft,
    current_line: Option<usize>,
    checks: &Checks,
    lang: Lang,
) -> Option<Vec<LineProps>> {
    if text.len() > MAX_BYTES || text.lines().count() > MAX_LINES {
        return None;
    }
    let (analysis, mut parsed_lines, mut next_offset) = (draft.analysis(), draft.text().split('\n'), 0);
    let line = |(index, text): (usize, &str)| {
        let (unmarked_line, offset) = (LineProps { text: text.to_owned().into(), ..LineProps::default() }, next_offset);
        if parsed_lines.next().inspect(|line| next_offset += line.len() + 1) != Some(text) {
            return unmarked_line;
        }
        let problem = analysis.problems.iter().find(|problem| problem.line == Some(index));
        let mark = match checks.results.iter().find(|(line, _)| *line == index) {
            Some((_, Met::Yes)) => Some(("holds", Strings::EditorHolds)),
            Some((_, Met::No)) => Some(("fails", Strings::EditorFails)),
            _ => analysis.skipped.contains(&index).then_some(("skipped", Strings::EditorSkipped)),
        };
        LineProps {
            error: problem.map_or(0..0, |problem| problem.range.start - offset..problem.range.end - offset),
            mark: mark.map(|(class, label)| (class, lang.say(label))),
            is_current: current_line == Some(index),
            ..unmarked_line
        }
    };
    Some(text.split('\n').enumerate().map(line).collect())
}

#[component]
pub(super) fn CodeLine(props: &LineProps) -> Html {
    let LineProps { text, error, mark, is_current, list } = props;
    let part = |(range, role): (Range<usize>, TokenRole)| {
        let class = match role {
            _ if error.contains(&range.start) => "t-error",
            TokenRole::Keyword => "t-keyword",
            TokenRole::Name => "t-name",
            TokenRole::Monitor => "t-monitor",
            TokenRole::Text => "t-text",
            TokenRole::Comment => "t-comment",
            TokenRole::Value => return text[range].into(),
        };
        html! { <span {class}>{ &text[range] }</span> }
    };
    let class = classes!(mark.map(|it| it.0), is_current.then_some("latest"), list.is_some().then_some("completing"));
    html! {
        <div {class}>
            // Hide this copy from screen readers, which read the text box and the messages below it instead.
            <p aria-hidden="true" data-mark={mark.map(|it| it.1)}>{ for highlight(text).into_iter().map(part) }</p>
            { list.clone() }
        </div>
    }
}

pub(super) fn reveal_line(area: &Element, index: usize) -> Option<()> {
    reveal(area, &format!(".code-lines > :nth-child({})", index + 1))
}

/// Scrolls the editor, but not the page, just enough to show the element that matches `selector`.
pub(super) fn reveal(area: &Element, selector: &str) -> Option<()> {
    let scroller = area.closest(".code").ok()??;
    let target = scroller.query_selector(selector).ok()??.get_bounding_client_rect();
    let view = scroller.get_bounding_client_rect();
    let (top, bottom) = (target.top() - view.top(), target.bottom() - view.bottom());
    scroller.scroll_by_with_x_and_y(0.0, top.min(bottom).max(0.0) + top.max(bottom).min(0.0));
    Some(())
}
