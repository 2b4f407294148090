//! A function's lines, with its calls and routine checks expandable in place.

use monscope_core::scenario::gallery::Entry;
use monscope_core::text::Lang;
use monscope_view::panels::code::{CodeFunction, CodeLine};
use monscope_view::wording::branch_texts;
use yew::prelude::*;

use crate::phrase;

#[derive(PartialEq, Properties)]
pub(crate) struct ListingProps {
    pub function: CodeFunction,
    pub lang: Lang,
    /// Opens the story of a rule. Without it, the lines have no links.
    #[prop_or_default]
    pub on_story: Option<Callback<&'static Entry>>,
}

#[component]
pub(crate) fn Listing(props: &ListingProps) -> Html {
    let function = &props.function;
    // Both hold line indices. A group of routine checks is identified by its first line.
    let open_checks = use_state(Vec::new);
    let open_calls = use_state(|| deciding_calls(function));

    let has_run = function.lines.iter().any(|line| line.is_reached);
    let mut rows = Vec::new();
    let mut group_start = 0;
    let mut follows_fold = false;
    for group in function.lines.chunk_by(|a, b| a.is_routine == b.is_routine) {
        let is_foldable = group[0].is_routine && !group.iter().any(|line| line.is_deciding);
        if is_foldable {
            rows.push(checks_row(group, group_start, &open_checks, props.lang));
        }

        let is_folded = is_foldable && !open_checks.contains(&group_start);
        if !is_folded {
            for (index, line) in (group_start..).zip(group) {
                // The `if` that this `else` belongs to is folded.
                let omitted_keyword = if follows_fold && index == group_start { "else " } else { "" };
                let content = line_content(line, omitted_keyword, has_run, props.lang);
                rows.push(line_row(props, index, line, content, &open_calls));
            }
        }

        group_start += group.len();
        follows_fold = is_folded;
    }

    let class = classes!("listing", function.is_pseudocode.then_some("pseudocode"), has_run.then_some("marked"));
    html! { <ol {class} aria-label={function.signature.clone()}>{ for rows }</ol> }
}

/// Returns the indices of the calls that start open, because part of the decision was made inside them.
fn deciding_calls(function: &CodeFunction) -> Vec<usize> {
    let has_decided = |function: &CodeFunction| function.lines.iter().any(|line| line.is_deciding);
    if !has_decided(function) {
        return Vec::new();
    }
    (0..function.lines.len()).filter(|index| function.lines[*index].callee.as_ref().is_some_and(has_decided)).collect()
}

/// Renders the row that folds and unfolds a group of routine checks, which starts at line `index`.
fn checks_row(group: &[CodeLine], index: usize, open_checks: &UseStateHandle<Vec<usize>>, lang: Lang) -> Html {
    let is_check =
        |line: &&CodeLine| line.indent == 0 && (!line.condition.is_empty() || line.action.starts_with("assert"));
    let label = match group.iter().filter(is_check).count() {
        1 => lang.owned(phrase::CodeCheck),
        count => phrase::CodeChecks.with("n", count as u64).text(lang),
    };
    let is_reached = group[0].is_reached;

    let content = html! {
        <><span>{ label }</span>{ " " }if is_reached { <em>{ lang.text(phrase::CodePassed) }</em> }</>
    };
    html! {
        <li key={format!("checks {index}")} class={is_reached.then_some("reached")}>
            { toggle(open_checks, index, content) }
        </li>
    }
}

/// Renders a line's `content`, followed by the link to its rule and, if it is an open call, by the called function.
fn line_row(
    props: &ListingProps,
    index: usize,
    line: &CodeLine,
    content: Html,
    open_calls: &UseStateHandle<Vec<usize>>,
) -> Html {
    let open_callee = if open_calls.contains(&index) { line.callee.as_ref() } else { None };
    html! {
        <li key={index} class={line.is_reached.then_some("reached")} data-indent={line.indent.to_string()}
            aria-current={line.is_deciding.then_some("step")}>
            if line.callee.is_some() {
                { toggle(open_calls, index, content) }
            } else {
                <div>{ content }</div>
            }
            { story_link(props, index) }
            if let Some(callee) = open_callee {
                <Listing function={callee.clone()} lang={props.lang} on_story={props.on_story.clone()} />
            }
        </li>
    }
}

fn story_link(props: &ListingProps, index: usize) -> Option<Html> {
    let on_story = props.on_story.as_ref()?;
    let story = props.function.rule_story(index)?;
    Some(html! {
        <p class="rule-link">
            <button type="button" class="text-button" onclick={on_story.reform(move |_| story)}>
                { props.lang.text(phrase::CodeWhyRule) }
            </button>
        </p>
    })
}

/// Renders a button that adds `index` to the open lines, or removes it.
fn toggle(open_lines: &UseStateHandle<Vec<usize>>, index: usize, content: Html) -> Html {
    let is_open = open_lines.contains(&index);
    let open_lines = open_lines.clone();
    let onclick = move |_| {
        let mut indices: Vec<usize> = open_lines.iter().copied().filter(|other| *other != index).collect();
        if !is_open {
            indices.push(index);
        }
        open_lines.set(indices);
    };

    html! { <button type="button" aria-expanded={is_open.to_string()} {onclick}>{ content }</button> }
}

fn line_content(line: &CodeLine, omitted_keyword: &str, has_run: bool, lang: Lang) -> Html {
    let answer = match line.answer {
        Some(true) => lang.text(phrase::WhyYes),
        Some(false) => lang.text(phrase::WhyNo),
        None => "",
    };
    let result = if line.has_failed { lang.text(phrase::CodeAssertionFailed) } else { &line.result };
    let notes: Vec<&str> = [&line.values, answer, result].into_iter().filter(|note| !note.is_empty()).collect();

    // The branches' sentences explain a line in the reader's language.
    let sentences =
        line.branches.iter().map(|branch| [branch.id(), ": ", branch_texts(*branch, lang).sentence].concat());
    let title = sentences.reduce(|title, sentence| title + "\n" + &sentence);

    html! {
        <>
            <span {title}>
                { line.condition.strip_prefix(omitted_keyword).unwrap_or(&line.condition) }
                if !line.condition.is_empty() { { " " } }
                <span class={(!line.is_taken).then_some("skipped")}>{ &line.action }</span>
            </span>
            { " " }
            // The line exists only while this rule is off.
            if let Some((rule, true)) = line.rule {
                <mark>{ phrase::CodeRuleOff.with("rule", rule.name()).text(lang) }</mark>{ " " }
            }
            if !notes.is_empty() {
                <em class={line.has_failed.then_some("c-fault")}>{ notes.join(" · ") }</em>
            } else if has_run && !line.is_reached && !line.is_taken {
                <small>{ lang.text(phrase::CodeNotRun) }</small>
            }
        </>
    }
}
