//! The errors, failed expectations and warnings below the text, and their summary.

use std::rc::Rc;

use monscope_core::internal::{Draft, EditorProblem};
use monscope_core::player::Met;
use monscope_core::text::{Lang, Phrase, Said};
use yew::prelude::*;

use super::checks::CheckResults;
use super::field::EditorField;
use super::layer::reveal_line;
use crate::page::state::PageHandle;
use crate::page::widgets::with_code;

/// The maximum number of failed expectations shown. The same limit applies separately to warnings.
const MAX_MESSAGES: usize = 50;

pub(super) fn view(
    page: &PageHandle,
    field: &Rc<EditorField>,
    checks: &CheckResults,
    current_line: Option<usize>,
) -> Html {
    let lang = page.lang;
    let render_messages = |draft: &Draft| {
        let analysis = draft.analysis();
        let problems = analysis.problems.iter().cloned().chain(unmet_expectations(draft, checks));
        let storage_warning = page.editor.storage_warning().map(Said::from);
        let render_warning =
            |message: &Said| html! { <li class="warning"><span>{ with_code(&message.text(lang)) }</span></li> };
        let warnings = storage_warning.iter().chain(&checks.warnings).chain(&analysis.warnings);
        let warnings = warnings.take(MAX_MESSAGES).map(render_warning);
        let items: Vec<Html> = problems.map(|problem| render_problem(page, field, problem)).chain(warnings).collect();
        html! {
            <>
                if !items.is_empty() {
                    <ul class="problems" aria-label={lang.say(Phrase::EditorProblems)} tabindex="0">{ for items }</ul>
                }
                <p id="editor-status" role="status">{ summary_text(draft, checks, lang) }</p>
                <p id="editor-current" hidden=true>
                    { current_line.map(|line| Phrase::EditorCurrent.with("line", line as u64 + 1).text(lang)) }
                </p>
            </>
        }
    };
    page.with_draft(render_messages).unwrap_or_default()
}

fn unmet_expectations(draft: &Draft, checks: &CheckResults) -> Vec<EditorProblem> {
    let to_problem = |&(line_index, result): &(usize, Met)| {
        let message = match result {
            Met::No => Phrase::EditorExpectationFails,
            Met::Open if !checks.is_running => Phrase::EditorUnchecked,
            _ => return None,
        };
        let line_start = draft.text().split_inclusive('\n').take(line_index).map(str::len).sum();
        Some(EditorProblem {
            line: Some(line_index),
            range: line_start..line_start,
            message: message.into(),
            fix: None,
        })
    };
    checks.results.iter().filter_map(to_problem).take(MAX_MESSAGES).collect()
}

fn render_problem(
    page: &PageHandle,
    field: &Rc<EditorField>,
    EditorProblem { line, range, message, fix }: EditorProblem,
) -> Html {
    let lang = page.lang;
    let line_number = line.map(|index| index as u64 + 1);
    let (field_for_select, field_for_fix) = (field.clone(), field.clone());
    let on_select = move |_| {
        field_for_select.select(&range);
        field_for_select.node.cast().zip(line).and_then(|(text_area, line)| reveal_line(&text_area, line));
    };
    html! {
        <li>
            if let Some(number) = line_number {
                <button type="button" class="text-button" onclick={on_select}>
                    { Phrase::EditorLine.with("line", number).text(lang) }</button>
            }
            <span>{ with_code(&message.text(lang)) }</span>
            if let Some(fix) = fix {
                // Disable the fix until the latest edits have been parsed, because its offsets are stale.
                <button type="button" class="line" disabled={page.editor.pending_text().is_some()}
                    aria-label={line_number.map(|number| Phrase::EditorFixLine.with("line", number).text(lang))}
                    title={fix.text.trim().lines().next().map(str::to_owned)}
                    onclick={page.callback(move |page, _| field_for_fix.apply_edit(page, &fix))}>
                    { lang.say(Phrase::EditorFix) }
                </button>
            }
        </li>
    }
}

fn summary_text(draft: &Draft, checks: &CheckResults, lang: Lang) -> String {
    let analysis = draft.analysis();
    if analysis.scenario.is_none() {
        return lang.owned(Phrase::EditorCannotRun);
    }
    let mut sentences = vec![match analysis.problems.len() {
        0 => Phrase::EditorNoErrors.into(),
        1 => Phrase::EditorOneError.into(),
        count => Phrase::EditorErrors.with("count", count as u64),
    }];
    sentences.extend(draft.omission());
    let met_count = checks.results.iter().filter(|(_, result)| *result == Met::Yes).count() as u64;
    sentences.extend(match checks.results.len() {
        0 => None,
        _ if checks.is_running => Some(Phrase::EditorChecking.into()),
        total => Some(Phrase::EditorExpectations.with("count", met_count).with("all", total as u64)),
    });
    sentences.iter().map(|sentence| sentence.text(lang)).collect::<Vec<_>>().join(" ")
}
