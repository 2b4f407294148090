//! The errors, failed expectations and warnings below the text, and their summary.

use std::rc::Rc;

use monscope_core::internal::{Analysis, Draft, EditorProblem, Strings};
use monscope_core::player::Met;
use monscope_core::text::{Lang, Said};
use yew::prelude::*;

use super::checks::Checks;
use super::field::Field;
use super::layer::reveal_line;
use crate::page::state::PageHandle;
use crate::page::widgets::with_code;

/// The maximum number of skipped lines that the summary lists. Beyond it, only their count is shown.
const MAX_LISTED_LINES: usize = 6;
/// The maximum number of failed expectations shown. The same limit applies separately to warnings.
const MAX_MESSAGES: usize = 50;

pub(super) fn view(page: &PageHandle, field: &Rc<Field>, checks: &Checks, current_line: Option<usize>) -> Html {
    let lang = page.lang;
    let view = |draft: &Draft| {
        let analysis = draft.analysis();
        let problems = analysis.problems.iter().cloned().chain(unmet_expectations(draft, checks));
        let unsaved_warning = page.editor.is_unsaved().then(|| Said::from(Strings::EditorNotSaved));
        let warning =
            |message: &Said| html! { <li class="warning"><span>{ with_code(&message.text(lang)) }</span></li> };
        let warnings = unsaved_warning.iter().chain(&analysis.warnings).take(MAX_MESSAGES).map(warning);
        let items: Vec<Html> = problems.map(|problem| item(page, field, problem)).chain(warnings).collect();
        html! {
            <>
                if !items.is_empty() {
                    <ul class="problems" aria-label={lang.say(Strings::EditorProblems)} tabindex="0">{ for items }</ul>
                }
                <p id="editor-status" role="status">{ summary(analysis, checks, lang) }</p>
                <p id="editor-current" hidden=true>
                    { current_line.map(|line| Strings::EditorCurrent.with("line", line as u64 + 1).text(lang)) }
                </p>
            </>
        }
    };
    page.with_draft(view).unwrap_or_default()
}

fn unmet_expectations(draft: &Draft, checks: &Checks) -> Vec<EditorProblem> {
    let problem = |&(line, met): &(usize, Met)| {
        let message = match met {
            Met::No => Strings::EditorExpectationFails,
            Met::Open if !checks.is_running => Strings::EditorUnchecked,
            _ => return None,
        };
        let start = draft.text().split_inclusive('\n').take(line).map(str::len).sum();
        Some(EditorProblem { line: Some(line), range: start..start, message: message.into(), fix: None })
    };
    checks.results.iter().filter_map(problem).take(MAX_MESSAGES).collect()
}

fn item(page: &PageHandle, field: &Rc<Field>, EditorProblem { line, range, message, fix }: EditorProblem) -> Html {
    let lang = page.lang;
    let number = line.map(|index| index as u64 + 1);
    let (select_field, fix_field) = (field.clone(), field.clone());
    let select = move |_| {
        select_field.select(&range);
        select_field.node.cast().zip(line).and_then(|(area, line)| reveal_line(&area, line));
    };
    html! {
        <li>
            if let Some(number) = number {
                <button type="button" class="text-button" onclick={select}>
                    { Strings::EditorLine.with("line", number).text(lang) }</button>
            }
            <span>{ with_code(&message.text(lang)) }</span>
            if let Some(fix) = fix {
                // Disable the fix until the latest edits have been parsed, because its offsets are stale.
                <button type="button" class="line" disabled={page.editor.pending_text().is_some()}
                    aria-label={number.map(|number| Strings::EditorFixLine.with("line", number).text(lang))}
                    title={fix.text.trim().lines().next().map(str::to_owned)}
                    onclick={page.callback(move |page, _| fix_field.edit(page, &fix))}>
                    { lang.say(Strings::EditorFix) }
                </button>
            }
        </li>
    }
}

fn summary(analysis: &Analysis, checks: &Checks, lang: Lang) -> String {
    if analysis.scenario.is_none() {
        return lang.owned(Strings::EditorCannotRun);
    }
    let mut sentences = vec![match analysis.problems.len() {
        0 => Strings::EditorNoErrors.into(),
        1 => Strings::EditorOneError.into(),
        count => Strings::EditorErrors.with("count", count as u64),
    }];
    let lines = || lang.list(&analysis.skipped.iter().map(|index| (index + 1).to_string()).collect::<Vec<_>>());
    sentences.extend(match analysis.skipped.len() {
        0 => None,
        1 => Some(Strings::EditorSkipsLine.with("lines", lines())),
        2..=MAX_LISTED_LINES => Some(Strings::EditorSkipsLines.with("lines", lines())),
        count => Some(Strings::EditorSkipsMany.with("count", count as u64)),
    });
    let met_count = checks.results.iter().filter(|(_, met)| *met == Met::Yes).count() as u64;
    sentences.extend(match checks.results.len() {
        0 => None,
        _ if checks.is_running => Some(Strings::EditorChecking.into()),
        total => Some(Strings::EditorExpectations.with("count", met_count).with("all", total as u64)),
    });
    sentences.iter().map(|sentence| sentence.text(lang)).collect::<Vec<_>>().join(" ")
}
