//! The headline above the stage: which monitor leads, or how long there has been no leader.

use monscope_core::lesson::{GoalVerdict, MAX_GOAL_STEPS};
use monscope_core::scenario::ConceptSet;
use monscope_core::text::glossary::Term;
use monscope_core::text::{Lang, Role};
use monscope_view::stage::scene::Scene;
use monscope_view::stage::verdict::Verdict;
use monscope_view::wording::note;
use yew::prelude::*;

use super::svg::line;
use crate::state::{PageHandle, RunHandle, UpdateRate, View, use_page, use_run, use_run_at};
use crate::widgets::{translatable, with_code};

/// Renders the headline, followed by the story's current note if `has_notes` is set.
pub(crate) fn view_with_note(page: &PageHandle, has_notes: bool) -> Html {
    html! {
        <div class="verdict" part="verdict">
            if !has_notes && shows_goal(page) {
                <HandInVerdict />
            }
            { rules_notice(&page.run, page.lang) }
            <Headline />
            if has_notes {
                { render_note(page) }
            }
        </div>
    }
}

/// Whether the run can be a task that a student has handed in. The editor reports expectations itself.
fn shows_goal(page: &PageHandle) -> bool {
    let is_untouched = page.run.with_player(|player| player.user_action_count() == 0);
    page.view == View::Run && page.parts.has_top_bar() && is_untouched && !page.is_editing()
}

/// Says whether a run that was shared from a task meets its goal.
#[component]
fn HandInVerdict() -> Html {
    let page = use_page();
    let lang = page.lang;
    let load_count = use_run(&page.run, |run| run.revision().loads);
    let verdict = use_memo((load_count, lang), |_| {
        page.run.with_player(|player| GoalVerdict::of(player.scenario(), MAX_GOAL_STEPS, lang))
    });
    let Some(verdict) = &*verdict else { return Html::default() };

    let outcome_class = verdict.is_met.map(|is_met| if is_met { "met" } else { "not-met" });
    html! {
        <div class={classes!("hand-in", outcome_class)} role="status">
            <strong>{ lang.text(verdict.heading()) }</strong>
            { translatable(with_code(&verdict.reason)) }
        </div>
    }
}

/// Renders the notice that an election rule is off, if one is.
pub(crate) fn rules_notice(run: &RunHandle, lang: Lang) -> Option<Html> {
    if run.is_recorded() {
        return None;
    }
    let notice = run.with_player(|player| player.scenario().rules_off_notice())?;
    Some(html! { <div class="rules-off">{ line(&notice.line(lang)) }</div> })
}

#[component]
fn Headline() -> Html {
    let page = use_page();
    let lang = page.lang;
    let (verdict, full_verdict) =
        use_run_at(UpdateRate::ClusterRedraw, &page.run.clone(), move |_| shown_and_full(&page));

    // Screen readers get what a `hide` line leaves out.
    let full_headline = (verdict.headline != full_verdict.headline)
        .then(|| [full_verdict.headline.text(), full_verdict.count.text()].concat());
    let is_line_reduced = verdict.line != full_verdict.line;

    let headline = verdict.headline.text();
    let is_unstyled = verdict.headline.0.iter().all(|run| run.role == Role::Plain);
    // Definitions go in an attribute, so that screen readers do not read them as part of the headline.
    let term_span = |word: &str| {
        let meaning = Term::of(word).map(|term| term.definition(lang));
        html! { <><span data-meaning={meaning}>{ word.to_owned() }</span>{ " " }</> }
    };

    html! {
        <>
            <h1 aria-label={full_headline}>
                if is_unstyled { { for headline.split(' ').map(term_span) } } else { { line(&verdict.headline) } }
                { line(&verdict.count) }
            </h1>
            <p aria-hidden={is_line_reduced.then_some("true")}>{ line(&verdict.line) }</p>
            if is_line_reduced {
                <p class="aloud">{ full_verdict.line.text() }</p>
            }
            if !verdict.since.is_empty() {
                <p class="since">{ line(&verdict.since) }</p>
            }
        </>
    }
}

/// Renders the current note, in a box sized for the scenario's longest note.
pub(super) fn render_note(page: &PageHandle) -> Html {
    let longest_note = page.run.with_player(|player| {
        let scenario = player.scenario();
        let notes = (0..scenario.notes.len()).map(|index| scenario.note_in(index, page.lang));
        notes.max_by_key(|text| text.len()).map(str::to_owned)
    });
    let current_note = super::prose::current_note(page).map(|text| line(&note::line(&text)));
    html! { <p class="note" data-longest={longest_note}>{ translatable(current_note.unwrap_or_default()) }</p> }
}

/// Returns the verdict for the current instant: as it is shown, and with what the scenario hides.
pub(crate) fn shown_and_full(page: &PageHandle) -> (Verdict, Verdict) {
    let verdict_of = |scene: &Scene| page.run.with_source(|source| source.verdict(scene, page.lang));
    let scene = page.run.scene();
    let verdict = verdict_of(&scene);
    if scene.hidden == ConceptSet::EMPTY {
        return (verdict.clone(), verdict);
    }
    (verdict, verdict_of(&scene.with_all_details()))
}
