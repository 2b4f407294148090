//! The summary and headings that the stage shows for two runs side by side.

use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::text::LocalizedText;
use monscope_view::wording::comparison::{ComparisonSummary, RunResult};
use web_sys::Element;
use yew::prelude::*;

use super::ring::Ring;
use super::svg::line;
use super::verdict;
use crate::browser::host::shadow_root;
use crate::browser::use_element;
use crate::phrase;
use crate::state::PageHandle;
use crate::widgets::with_code;

/// Returns the cluster view of the second run, which exists only while a comparison is shown.
#[hook]
pub fn use_second_ring(second_page: Option<&PageHandle>, first_ring: &Ring) -> Option<Ring> {
    let document = first_ring.element().owner_document();
    let lang = second_page.map(|page| page.lang);
    let ring = use_memo(second_page.map(|page| page.run.clone()), move |run| {
        // A temporary parent: `Stage` moves the ring into the page when it renders.
        let parent = document?.create_element("div").ok()?;
        Ring::new(&parent, run.as_ref()?, lang?)
    });
    (*ring).clone()
}

/// Marks the element while its scenario is a comparison, so that `www/element/room.js` gives it more height.
#[hook]
pub fn use_comparison_height(root: &NodeRef, page: &PageHandle) {
    let is_comparison = page.run.with_player(|player| !player.scenario().compare.is_empty());
    use_element(root, is_comparison, move |root: Element| {
        let host = shadow_root(&root)?.host();
        host.toggle_attribute_with_force("data-compares", is_comparison).ok()
    });
}

/// Renders what the stage says about both runs, in place of the verdict.
pub(crate) fn difference_view(first: &PageHandle, second: &PageHandle, has_notes: bool) -> Html {
    let lang = first.lang;
    let warnings = first.run.comparison(|comparison| comparison.warnings().to_vec()).unwrap_or_default();
    let has_stopped = stop_time(first).is_some() || stop_time(second).is_some();
    // Totals so far can contradict the point that a note is making.
    let shows_outcomes = second.run.is_recorded() || has_stopped || !is_narrated(first, has_notes);
    let [first_label, second_label] = [first, second].map(|page| page.run_label().unwrap_or_default());
    let heading = phrase::CompareHeading.with("one", first_label).with("other", second_label);

    html! {
        <div class={classes!("verdict", "difference", (!shows_outcomes).then_some("narrated"))} part="verdict">
            if shows_outcomes {
                { outcomes_view(first, second) }
            } else {
                <h1>{ heading.text(lang) }</h1>
            }
            <>{ for warnings.iter().map(|note| html! { <p class="caveat">{ with_code(&note.text(lang)) }</p> }) }</>
            if has_notes {
                { verdict::render_note(first) }
            }
        </div>
    }
}

/// Compares the first run with the recording of a real run if there is one, or else with the second simulation.
fn summarize(first: &PageHandle, second: &PageHandle) -> ComparisonSummary {
    let lang = first.lang;
    let with_real_run = first.run.with_player(|player| {
        first.run.comparison(|comparison| Some(ComparisonSummary::with_real_run(player, comparison.real_run()?, lang)))
    });
    if let Some(summary) = with_real_run.flatten() {
        return summary;
    }

    first.run.phases(|first_phases, first_player| {
        second.run.phases(|second_phases, second_player| {
            let episodes = [&first_phases.episodes, &second_phases.episodes];
            ComparisonSummary::with_episodes([first_player, second_player], episodes, lang)
        })
    })
}

/// Whether a story's notes explain the runs, either in the text column or above the clusters.
fn is_narrated(page: &PageHandle, has_notes: bool) -> bool {
    let has_current_story = |player: &Player| player.steps().len() > 1 && !player.is_note_outdated();
    page.run.story().is_followed() || (has_notes && page.run.with_player(has_current_story))
}

/// Returns the time at which a limit of the simulator stopped the run.
fn stop_time(page: &PageHandle) -> Option<Time> {
    page.run.with_player(Player::limit_reached_at)
}

/// Renders the sentence and the table that compare the outcomes.
fn outcomes_view(first: &PageHandle, second: &PageHandle) -> Html {
    let lang = first.lang;
    let ComparisonSummary { sentence, rows } = summarize(first, second);
    let headings = [phrase::CompareRun, phrase::CompareLeader, phrase::CompareElections, phrase::CompareBlockedTime];
    let render_row = |row: RunResult| {
        html! {
            <tr>
                <th scope="row" title={row.label.clone()}>{ &row.label }</th>
                <td>{ row.leader_text(lang) }</td>
                <td>{ row.elections }</td>
                <td>{ row.blocked_text(lang) }</td>
            </tr>
        }
    };

    html! {
        <>
            <h1>{ sentence }</h1>
            <table aria-label={lang.text(phrase::CompareTable)}>
                <thead><tr>{ for headings.map(|head| html! { <th scope="col">{ lang.text(head) }</th> }) }</tr></thead>
                <tbody>{ for rows.map(render_row) }</tbody>
            </table>
        </>
    }
}

/// Returns a sentence about the run's latest conflicting commit, if it has one.
pub(crate) fn conflict(page: &PageHandle) -> Option<LocalizedText> {
    page.run.scene().annotations.conflict()
}

/// Renders a run's name and its current state.
pub(crate) fn run_heading(page: &PageHandle) -> Html {
    let (verdict, full_verdict) = verdict::shown_and_full(page);
    let is_reduced = verdict.headline != full_verdict.headline;
    let is_inspected = page.for_inspected_run().run == page.run;
    let class = classes!("run-heading", page.run.is_second().then_some("second"), is_inspected.then_some("on"));
    let stop_time = stop_time(page).map(|at| page.lang.span_left(at.since(Time::ZERO)));

    html! {
        <div {class}>
            <h2>{ page.run_label() }</h2>
            if let Some(at) = stop_time {
                <p>{ phrase::CompareStoppedState.with("at", at).text(page.lang) }</p>
            } else {
                <p aria-hidden={is_reduced.then_some("true")}>
                    { line(&verdict.headline) }{ " " }{ line(&verdict.count) }
                </p>
                if is_reduced {
                    <p class="aloud">{ line(&full_verdict.headline) }{ " " }{ line(&full_verdict.count) }</p>
                }
            }
            { verdict::rules_notice(&page.run, page.lang) }
            if let Some(conflict) = conflict(page) {
                <p class="conflict c-fault">{ conflict.text(page.lang) }</p>
            }
        </div>
    }
}
