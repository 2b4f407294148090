//! The errors, failed expectations and warnings below the text, and their summary.

use std::rc::Rc;

use monscope_core::player::ExpectationStatus;
use monscope_core::text::{Lang, LocalizedText};
use monscope_view::editor::Draft;
use monscope_view::editor::problems::EditorProblem;
use yew::prelude::*;

use super::checks::CheckResults;
use super::field::EditorField;
use super::layer::reveal_line;
use crate::phrase;
use crate::state::PageHandle;
use crate::widgets::with_code;

pub(super) fn view(
    page: &PageHandle,
    field: &Rc<EditorField>,
    checks: &CheckResults,
    current_line: Option<usize>,
) -> Html {
    let lang = page.lang;
    let render_messages = |draft: &Draft| {
        let items = message_items(page, field, draft, checks);
        html! {
            <>
                if !items.is_empty() {
                    <ul class="problems" aria-label={lang.text(phrase::EditorProblems)} tabindex="0">{ for items }</ul>
                }
                <p id="editor-status" role="status">{ summary_text(draft, checks, lang) }</p>
                <p id="editor-current" hidden=true>
                    { current_line.map(|line| phrase::EditorCurrent.with("line", line as u64 + 1).text(lang)) }
                </p>
            </>
        }
    };
    page.with_draft(render_messages).unwrap_or_default()
}

/// Renders the errors in the order of their lines, and then the warnings.
fn message_items(page: &PageHandle, field: &Rc<EditorField>, draft: &Draft, checks: &CheckResults) -> Vec<Html> {
    let mut errors = [&draft.analysis().problems[..], &checks.errors].concat();
    errors.sort_by_cached_key(|error| error.range.start as u64);
    let mut items: Vec<Html> = errors.into_iter().map(|error| render_problem(page, field, error, None)).collect();

    if page.storage.is_standalone()
        && let Some(warning) = page.draft_privacy_warning()
    {
        items.push(html! { <li class="warning"><span>{ page.lang.text(warning) }</span></li> });
    }
    items.extend(checks.warnings.iter().map(|warning| render_problem(page, field, warning.clone(), Some("warning"))));
    items
}

fn render_problem(
    page: &PageHandle,
    field: &Rc<EditorField>,
    EditorProblem { line, range, message, fix }: EditorProblem,
    class: Option<&'static str>,
) -> Html {
    let lang = page.lang;
    let line_number = line.map(|index| index as u64 + 1);

    let field_for_fix = field.clone();
    let field = field.clone();
    let on_select = move |_| {
        field.select(&range);
        if let (Some(text_area), Some(line)) = (field.node.cast(), line) {
            reveal_line(&text_area, line);
        }
    };

    html! {
        <li {class}>
            if let Some(number) = line_number {
                <button type="button" class="text-button" onclick={on_select}>
                    { phrase::EditorLine.with("line", number).text(lang) }</button>
            }
            <span>{ with_code(&message.text(lang)) }</span>
            if let Some(fix) = fix {
                // Disable the fix until the latest edits have been parsed, because its offsets are stale.
                <button type="button" class="line" disabled={page.editor.pending_text().is_some()}
                    aria-label={line_number.map(|number| phrase::EditorFixLine.with("line", number).text(lang))}
                    title={fix.text.trim().lines().next().map(str::to_owned)}
                    onclick={page.callback(move |page, _| field_for_fix.apply_edit(page, &fix))}>
                    { lang.text(phrase::EditorFix) }
                </button>
            }
        </li>
    }
}

fn summary_text(draft: &Draft, checks: &CheckResults, lang: Lang) -> String {
    let analysis = draft.analysis();
    if analysis.scenario.is_none() {
        return lang.owned(phrase::EditorCannotRun);
    }

    let mut sentences: Vec<LocalizedText> = Vec::new();
    match analysis.problems.len() + checks.error_count {
        0 if checks.is_running => {}
        0 => sentences.push(phrase::EditorNoErrors.into()),
        1 => sentences.push(phrase::EditorOneError.into()),
        count => sentences.push(phrase::EditorErrors.with("count", count as u64)),
    }
    sentences.extend(draft.omission());
    sentences.extend(expectations_summary(checks));
    sentences.iter().map(|sentence| sentence.text(lang)).collect::<Vec<_>>().join(" ")
}

fn expectations_summary(checks: &CheckResults) -> Option<LocalizedText> {
    if checks.is_running {
        return Some(phrase::EditorChecking.into());
    }
    if checks.results.is_empty() {
        return None;
    }

    let met_count = checks.results.iter().filter(|(_, result)| *result == ExpectationStatus::Passed).count();
    Some(phrase::EditorExpectations.with("count", met_count as u64).with("all", checks.results.len() as u64))
}
