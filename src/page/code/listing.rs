//! A function's lines, with its calls and routine checks expandable in place.

use monscope_core::internal::{CodeFunction, CodeLine};
use monscope_core::scenario::gallery::Entry;
use monscope_core::text::{Lang, Phrase};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ListingProps {
    pub function: CodeFunction,
    pub lang: Lang,
    /// Opens the story of a rule. Without it, the lines have no links.
    #[prop_or_default]
    pub on_story: Option<Callback<&'static Entry>>,
}

#[component]
pub fn Listing(ListingProps { function, lang, on_story }: &ListingProps) -> Html {
    // Both hold line indices. A call starts open if part of the decision was made inside it.
    let open_checks = use_state(Vec::new);
    let open_calls = use_state(|| {
        let has_decided = |callee: &CodeFunction| callee.lines.iter().any(|line| line.is_deciding);
        let is_open =
            |index: &usize| has_decided(function) && function.lines[*index].callee.as_ref().is_some_and(has_decided);
        (0..function.lines.len()).filter(is_open).collect::<Vec<_>>()
    });
    let has_run = function.lines.iter().any(|line| line.is_reached);
    let (mut rows, mut index, mut follows_fold) = (Vec::new(), 0, false);
    for group in function.lines.chunk_by(|a, b| a.is_routine == b.is_routine) {
        let is_foldable = group[0].is_routine && !group.iter().any(|line| line.is_deciding);
        let is_folded = is_foldable && !open_checks.contains(&index);
        if is_foldable {
            let is_check = |line: &&CodeLine| {
                line.indent == 0 && (!line.condition.is_empty() || line.action.starts_with("assert"))
            };
            let label = match group.iter().filter(is_check).count() {
                1 => lang.owned(Phrase::CodeCheck),
                count => Phrase::CodeChecks.with("n", count as u64).text(*lang),
            };
            let is_reached = group[0].is_reached;
            let content = html! {
                <><span>{ label }</span>{ " " }if is_reached { <em>{ lang.say(Phrase::CodePassed) }</em> }</>
            };
            rows.push(html! {
                <li key={format!("checks {index}")} class={is_reached.then_some("reached")}>
                    { toggle(&open_checks, index, content) }
                </li>
            });
        }
        for (index, line) in (index..).zip(group).filter(|_| !is_folded) {
            // The `if` that this `else` belongs to is folded.
            let omitted_keyword = if std::mem::take(&mut follows_fold) { "else " } else { "" };
            let content = line_content(line, omitted_keyword, has_run, *lang);
            let story_link = on_story.as_ref().zip(function.rule_story(index)).map(|(on_story, story)| {
                html! {
                    <p class="rule-link">
                        <button type="button" class="text-button" onclick={on_story.reform(move |_| story)}>
                            { lang.say(Phrase::CodeWhyRule) }
                        </button>
                    </p>
                }
            });
            rows.push(html! {
                <li key={index} class={line.is_reached.then_some("reached")} data-indent={line.indent.to_string()}
                    aria-current={line.is_deciding.then_some("step")}>
                    if line.callee.is_some() {
                        { toggle(&open_calls, index, content) }
                    } else {
                        <div>{ content }</div>
                    }
                    { story_link }
                    if let Some(callee) = line.callee.as_ref().filter(|_| open_calls.contains(&index)) {
                        <Listing function={callee.clone()} lang={*lang} on_story={on_story.clone()} />
                    }
                </li>
            });
        }
        (index, follows_fold) = (index + group.len(), is_folded);
    }
    let class = classes!("listing", function.is_pseudocode.then_some("pseudocode"), has_run.then_some("marked"));
    html! { <ol {class} aria-label={function.signature.clone()}>{ for rows }</ol> }
}

fn toggle(open: &UseStateHandle<Vec<usize>>, index: usize, content: Html) -> Html {
    let (open, is_open) = (open.clone(), open.contains(&index));
    let onclick =
        move |_| open.set(open.iter().copied().chain([index]).filter(|it| !is_open || *it != index).collect());
    html! { <button type="button" aria-expanded={is_open.to_string()} {onclick}>{ content }</button> }
}

fn line_content(line: &CodeLine, omitted_keyword: &str, has_run: bool, lang: Lang) -> Html {
    let answer = line.answer.map_or("", |holds| lang.say(if holds { Phrase::WhyYes } else { Phrase::WhyNo }));
    let result = if line.has_failed { lang.say(Phrase::CodeAssertionFailed) } else { &line.result };
    let notes: Vec<&str> = [&line.values, answer, result].into_iter().filter(|note| !note.is_empty()).collect();
    // The branches' sentences explain a line in the reader's language.
    let sentences = line.branches.iter().map(|branch| [branch.id(), ": ", lang.branch(*branch).sentence].concat());
    let title = sentences.reduce(|title, sentence| title + "\n" + &sentence);
    html! {
        <>
            <span {title}>
                { line.condition.strip_prefix(omitted_keyword).unwrap_or(&line.condition) }
                if !line.condition.is_empty() { { " " } }
                <span class={(!line.is_taken).then_some("skipped")}>{ &line.action }</span>
            </span>
            { " " }
            if let Some((rule, true)) = line.rule {
                <mark>{ Phrase::CodeRuleOff.with("rule", rule.name()).text(lang) }</mark>{ " " }
            }
            if !notes.is_empty() {
                <em class={line.has_failed.then_some("c-fault")}>{ notes.join(" · ") }</em>
            } else if has_run && !line.is_reached && !line.is_taken {
                <small>{ lang.say(Phrase::CodeNotRun) }</small>
            }
        </>
    }
}
