//! The What if tab: the outcome of losing each monitor and each pair of monitors.
//!
//! The results are computed while the tab is open, for a few milliseconds in each frame. They are kept while the user
//! watches one of their runs.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_render::{AnimationFrame, request_animation_frame};
use monscope_core::experiment::{Case, OutageSummary, WhatIf};
use monscope_core::mon::{MonId, Span};
use monscope_core::scenario::Origin;
use monscope_core::text::{Lang, tenths};
use web_sys::Element;
use yew::prelude::*;

use super::is_beside_cluster;
use crate::browser::host::{focus, scroll_into_view};
use crate::browser::{icon, now_ms, use_element};
use crate::panels::inspected_run_selector;
use crate::phrase;
use crate::stage::svg;
use crate::state::{Change, Experiment, PageHandle, RunHandle, use_page, use_run};

pub(super) fn view(page: &PageHandle, opened_case: OpenedCaseHandle) -> Html {
    if page.run.story().has_unanswered_questions() {
        return html! { <p>{ page.lang.text(phrase::QuestionHidden) }</p> };
    }
    // The key discards the results when the user inspects the other run of a comparison.
    html! { <WhatIfView key={u8::from(page.for_inspected_run().run.is_second())} {opened_case} /> }
}

/// Opens the tab and highlights the case in which `failed_mons` fail.
pub(crate) fn show_case(page: &PageHandle, failed_mons: Vec<MonId>) {
    page.dispatch(Change::Experiment(Some(Experiment::WhatIf)));
    page.dispatch(Change::SelectFailure(failed_mons));
}

/// The computation time per frame.
const FRAME_BUDGET_MS: f64 = 4.0;

/// The number of events between two checks of the deadline. They take about a third of a millisecond.
const EVENTS_PER_DEADLINE_CHECK: u32 = 150;

/// Simulated time shown before the failure when a case's run is opened.
const LEAD_IN: Span = Span::from_secs(1);

/// The width of the axis that shows the length of an outage.
const AXIS_WIDTH_PX: u64 = 84;
/// The outage length at the right end of the axis.
const AXIS_SPAN: Span = Span::from_secs(20);

/// Maximum cluster size for which the table of pairs shows text. Larger clusters get icons.
const MAX_LABELED_MONITORS: usize = 6;

/// Identifies the cluster state that was analyzed, so that the analysis is not repeated in every frame.
#[derive(Clone, Copy, PartialEq)]
struct CacheKey {
    load_count: u32,
    history_revision: u32,
    cluster_revision: (usize, u32),
    action_count: usize,
}

impl CacheKey {
    fn from_run(run: &RunHandle) -> Self {
        let run_revision = run.revision();
        Self {
            load_count: run_revision.loads,
            history_revision: run_revision.history,
            cluster_revision: run.with_player(WhatIf::revision),
            action_count: run.with_player(|player| player.script().len()),
        }
    }
}

type AnalysisCell = RefCell<WhatIf>;

/// The case whose run the user last opened, and the analysis that it belongs to.
#[derive(Clone)]
pub(super) struct OpenedCase {
    failed_mons: Vec<MonId>,
    analysis: Rc<AnalysisCell>,
    analysis_key: CacheKey,
    /// The state of the run when it was opened.
    run_key: CacheKey,
}

impl PartialEq for OpenedCase {
    fn eq(&self, other: &Self) -> bool {
        // Opening a case loads a run, so no two have the same key.
        self.run_key == other.run_key
    }
}

impl OpenedCase {
    /// Whether the case is still selected, and its run is still loaded without further actions.
    fn is_shown(&self, page: &PageHandle, run_key: CacheKey) -> bool {
        self.failed_mons == page.failed_mons
            && self.run_key.load_count == run_key.load_count
            && self.run_key.action_count == run_key.action_count
    }
}

type OpenedCaseHandle = UseStateHandle<Option<OpenedCase>>;

#[derive(PartialEq, Properties)]
struct WhatIfProps {
    opened_case: OpenedCaseHandle,
}

#[component]
fn WhatIfView(WhatIfProps { opened_case }: &WhatIfProps) -> Html {
    let page = &use_page().for_inspected_run();
    let run_key = use_run(&page.run, CacheKey::from_run);
    let shown_case = opened_case.as_ref().filter(|case| case.is_shown(page, run_key));
    let cache_key = shown_case.map_or(run_key, |case| case.analysis_key);
    let analysis = use_memo(cache_key, |_| match shown_case {
        Some(case) => case.analysis.clone(),
        None => Rc::new(RefCell::new(page.run.with_player(WhatIf::at))),
    });
    let analysis: Rc<AnalysisCell> = (*analysis).clone();
    use_background_analysis(&analysis, cache_key);
    let panel = use_node_ref();
    let what_if = &*analysis.borrow();
    // Depend on `is_empty`, so that the selected case is scrolled into view once the cases have been rendered.
    let is_empty = what_if.cases().is_empty();
    let deps = (page.failed_mons.clone(), is_empty);
    use_element(&panel, deps, |panel: Element| {
        if let Ok(Some(current_case)) = panel.query_selector("[aria-current]") {
            scroll_into_view(&current_case);
        }
    });

    let on_open = {
        let analysis = analysis.clone();
        let panel = panel.clone();
        let opened_case = opened_case.setter();
        page.callback(move |page, failed_mons: Vec<MonId>| {
            open_run(page, &analysis, &failed_mons);
            opened_case.set(Some(OpenedCase {
                failed_mons: failed_mons.clone(),
                analysis: analysis.clone(),
                analysis_key: cache_key,
                run_key: CacheKey::from_run(&page.run.first()),
            }));

            page.dispatch(Change::SelectFailure(failed_mons));
            if is_beside_cluster(&panel) {
                page.dispatch(Change::Experiment(Some(Experiment::WhatIf)));
            }
        })
    };
    let on_analyze = {
        let panel = panel.clone();
        let opened_case = opened_case.setter();
        page.callback(move |page, _: MouseEvent| {
            // The button is about to be removed.
            focus(panel.cast());
            opened_case.set(None);
            page.dispatch(Change::SelectFailure(Vec::new()));
        })
    };

    let view = ResultsView { page, what_if, lang: page.lang, on_open: &on_open };
    html! {
        <div class="what-if" tabindex="-1" ref={panel}>
            { inspected_run_selector(page, page.run.story().is_shown()) }
            { view.summary() }
            if !is_empty {
                { view.single_failures_table() }
                { view.pairs_table() }
                if shown_case.is_some() {
                    <p>{ view.lang.text(phrase::WhatIfKept) }</p>
                    <button type="button" class="line" onclick={on_analyze}>
                        { view.lang.text(phrase::WhatIfAnalyze) }
                    </button>
                }
                <p class="dim">{ view.lang.text(phrase::WhatIfNote) }</p>
            }
        </div>
    }
}

/// Runs the analysis in animation frames until it is complete, and renders again after each new result.
#[hook]
fn use_background_analysis(analysis: &Rc<AnalysisCell>, cache_key: CacheKey) {
    let progress = use_state(|| 0_usize);
    let analysis = analysis.clone();
    let set_progress = progress.setter();
    use_effect_with(cache_key, move |_| {
        let frame_request = Rc::new(RefCell::new(None));
        let last_progress = Rc::new(Cell::new(usize::MAX));
        schedule_slice(&frame_request, &analysis, last_progress, set_progress);
        // Dropping the handle cancels the next frame.
        move || drop(frame_request.take())
    });
}

/// Requests a frame that continues the analysis, and that requests another one if work remains.
fn schedule_slice(
    frame_request: &Rc<RefCell<Option<AnimationFrame>>>,
    analysis: &Rc<AnalysisCell>,
    last_progress: Rc<Cell<usize>>,
    set_progress: UseStateSetter<usize>,
) {
    let weak_frame = Rc::downgrade(frame_request);
    let analysis = analysis.clone();
    let request = request_animation_frame(move |_| {
        let Some(frame_request) = weak_frame.upgrade() else { return };
        let has_more = work_for_one_frame(&mut analysis.borrow_mut());

        let progress = progress_count(&analysis.borrow());
        if progress != last_progress.get() {
            last_progress.set(progress);
            set_progress.set(progress);
        }
        if has_more {
            schedule_slice(&frame_request, &analysis, last_progress, set_progress);
        }
    });
    *frame_request.borrow_mut() = Some(request);
}

/// Continues the analysis until the frame's budget is used up. Returns whether work remains.
fn work_for_one_frame(what_if: &mut WhatIf) -> bool {
    let start_ms = now_ms();
    let mut has_more = true;
    while has_more && now_ms() - start_ms < FRAME_BUDGET_MS {
        has_more = what_if.work(EVENTS_PER_DEADLINE_CHECK);
    }
    has_more
}

/// Returns a number that changes whenever the analysis has something new to show.
fn progress_count(what_if: &WhatIf) -> usize {
    what_if.finished_count() + what_if.cases().len() + usize::from(what_if.never_settles())
}

/// Opens the representative run of a case, shortly before the failure.
fn open_run(page: &PageHandle, analysis: &AnalysisCell, failed_mons: &[MonId]) {
    let what_if = analysis.borrow();
    let Some(case) = what_if.cases().iter().find(|case| case.lost == failed_mons) else { return };
    // A case that leaves no majority is not simulated, and so has no answer.
    let Some(run) = case.summary().map(|answer| answer.run).or_else(|| what_if.placeholder_run()) else { return };

    let mut scenario = what_if.document(case, &run);
    if scenario.origin == Origin::Written {
        // The author's title no longer describes the run.
        let mons = format_names(page, failed_mons);
        scenario.title = phrase::WhatIfRun.with("mons", &mons).text(page.lang);
    }
    page.open_playing(scenario, run.at - LEAD_IN);
}

/// Formats a list of monitors, such as `mon.a and mon.b`.
fn format_names(page: &PageHandle, mons: &[MonId]) -> String {
    let names: Vec<String> = mons.iter().map(|mon| page.full_name(*mon)).collect();
    page.lang.list(&names)
}

/// Returns the x coordinate of an outage on the axis.
fn axis_x(outage: Span) -> String {
    (outage.min(AXIS_SPAN).as_micros() * AXIS_WIDTH_PX / AXIS_SPAN.as_micros()).to_string()
}

struct ResultsView<'a> {
    page: &'a PageHandle,
    what_if: &'a WhatIf,
    lang: Lang,
    on_open: &'a Callback<Vec<MonId>>,
}

impl ResultsView<'_> {
    /// Returns the cases in which `failure_count` monitors fail.
    fn cases_with_failures(&self, failure_count: usize) -> impl Iterator<Item = &Case> {
        let cases = self.what_if.cases().iter();
        cases.filter(move |case| case.lost.len() == failure_count)
    }

    /// Renders a sentence on how many failures the cluster tolerates.
    fn summary(&self) -> Html {
        let lang = self.lang;
        if self.what_if.never_settles() {
            return html! { <p class="say">{ lang.text(phrase::WhatIfHopeless) }</p> };
        }
        if self.what_if.cases().is_empty() {
            return html! { <p class="say">{ lang.text(phrase::WhatIfSettles) }</p> };
        }

        let tolerated_failures = self.what_if.tolerated_failures() as u64;
        let phrase = match tolerated_failures {
            0 => phrase::WhatIfNoSpare,
            1 => phrase::WhatIfSpareOne,
            _ => phrase::WhatIfSpare,
        };
        let line = phrase.with("spare", tolerated_failures).with("fatal", tolerated_failures + 1).line(lang);

        let finished_count = self.what_if.finished_count();
        let total = self.what_if.cases().len();
        let progress = phrase::WhatIfProgress.with("n", finished_count as u64).with("all", total as u64).text(lang);

        html! {
            <p class="say">{ svg::line(&line) }if finished_count < total { <small>{ progress }</small> }</p>
        }
    }

    fn single_failures_table(&self) -> Html {
        let lang = self.lang;
        let headings = [phrase::WhatIfLose, phrase::WhatIfLeads, phrase::WhatIfQuorum, phrase::WhatIfSeconds];
        html! {
            <table class="losses">
                <thead><tr>
                    { for headings.iter().map(|heading| html! { <th scope="col">{ lang.text(*heading) }</th> }) }
                    <td></td>
                </tr></thead>
                <tbody>{ for self.cases_with_failures(1).map(|case| self.single_failure_row(case)) }</tbody>
            </table>
        }
    }

    fn single_failure_row(&self, case: &Case) -> Html {
        let lang = self.lang;
        let is_selected = self.page.failed_mons == case.lost;
        let content = match (case.survives(), case.summary()) {
            (Some(true), Some(answer)) => self.outcome_cells(&answer),
            (None, _) => html! { <td colspan="3" class="dim">{ lang.text(phrase::WhatIfWaits) }</td> },
            _ => html! { <td colspan="3">{ self.no_leader_text(case) }</td> },
        };
        let label = html! { <>{ icon::OPEN.view() }<span>{ lang.text(phrase::WhatIfOpen) }</span></> };

        html! {
            <tr class={is_selected.then_some("here")}>
                <th scope="row">
                    { format_names(self.page, &case.lost) }
                    if self.what_if.leader() == case.lost.first().copied() {
                        <small>{ lang.text(phrase::StateLeader) }</small>
                    }
                </th>
                { content }
                <td>{ self.open_button(case, label, "") }</td>
            </tr>
        }
    }

    fn outcome_cells(&self, answer: &OutageSummary) -> Html {
        let (leader, quorum) = match answer.run.final_quorum {
            Some((leader, quorum)) => {
                let scene = self.page.run.scene();
                let monitor_by_rank = |rank| scene.monitors.iter().find(|mon| mon.rank == Some(rank));
                let names: Vec<&str> = quorum.iter().filter_map(monitor_by_rank).map(|mon| mon.name.as_str()).collect();
                (self.page.name(leader), names.join(" "))
            }
            None => (String::new(), String::new()),
        };
        let outage_text = self.lang.span_left(answer.run.outage);
        let title = phrase::WhatIfRange
            .with("least", tenths(answer.shortest.as_micros()))
            .with("most", tenths(answer.longest.as_micros()))
            .text(self.lang);

        html! {
            <>
                <td>{ leader }</td>
                <td>{ quorum }</td>
                <td class="seconds" title={title}>
                    <svg width={AXIS_WIDTH_PX.to_string()} height="12" aria-hidden="true">
                        <line class="axis" x1="0" x2={AXIS_WIDTH_PX.to_string()} y1="6" y2="6" />
                        <line class="range" x1={axis_x(answer.shortest)} x2={axis_x(answer.longest)} y1="6" y2="6" />
                        <line class="middle" x1={axis_x(answer.run.outage)} x2={axis_x(answer.run.outage)}
                            y1="0" y2="12" />
                    </svg>
                    <b>{ outage_text }</b>
                </td>
            </>
        }
    }

    /// Explains why no quorum lasts, with the remaining and required numbers of monitors.
    fn no_leader_text(&self, case: &Case) -> Html {
        let total = self.what_if.monmap_size();
        let needed = self.what_if.needed();
        let phrase = if case.survivor_count < needed { phrase::WhatIfNobody } else { phrase::WhatIfNever };
        let text =
            phrase.with("left", case.survivor_count as u64).with("all", total as u64).with("need", needed as u64);
        svg::line(&text.line(self.lang))
    }

    fn open_button(&self, case: &Case, content: Html, class: &'static str) -> Html {
        let description = self.describe_case(case);
        let is_selected = self.page.failed_mons == case.lost;

        let on_open = self.on_open.clone();
        let failed_mons = case.lost.clone();
        let onclick = Callback::from(move |_: MouseEvent| on_open.emit(failed_mons.clone()));

        html! {
            <button type="button" {class} title={description.clone()} aria-label={description}
                aria-current={is_selected.then_some("true")} disabled={!case.done} {onclick}>{ content }</button>
        }
    }

    fn describe_case(&self, case: &Case) -> String {
        let names = format_names(self.page, &case.lost);
        let (Some(true), Some(answer)) = (case.survives(), case.summary()) else {
            let phrase = if case.runs.is_empty() { phrase::WhatIfOpenNobody } else { phrase::WhatIfOpenUnstable };
            return phrase.with("mons", &names).with("left", case.survivor_count as u64).text(self.lang);
        };

        let leader = answer.run.final_quorum.map(|(leader, _)| format_names(self.page, &[leader])).unwrap_or_default();
        phrase::WhatIfOpenSays
            .with("mons", &names)
            .with("leader", &leader)
            .with("span", self.lang.span_left(answer.run.outage))
            .text(self.lang)
    }

    /// Renders a triangular table with a cell for each pair of monitors.
    fn pairs_table(&self) -> Html {
        let lang = self.lang;
        let pairs: Vec<&Case> = self.cases_with_failures(2).collect();
        if pairs.is_empty() {
            return Html::default();
        }

        let live_mons: Vec<MonId> = self.cases_with_failures(1).filter_map(|case| case.lost.first().copied()).collect();
        let has_labels = live_mons.len() <= MAX_LABELED_MONITORS;
        let cell_for = |row_mon: MonId, column_mon: MonId| {
            let pair = pairs.iter().find(|case| case.lost == [column_mon, row_mon]);
            pair.map(|case| self.pair_button(case, has_labels))
        };
        let render_row = |(index, mon): (usize, &MonId)| {
            html! {
                <tr>
                    <th scope="row">{ self.page.name(*mon) }</th>
                    { for live_mons[..index].iter().map(|other| html! { <td>{ for cell_for(*mon, *other) }</td> }) }
                </tr>
            }
        };
        // A row pairs its monitor with the earlier ones, so the first monitor has no row and the last has no column.
        let rows = live_mons.iter().enumerate().skip(1);
        let columns = live_mons[..live_mons.len() - 1].iter();

        html! {
            <section class="sect">
                <h2>{ lang.text(phrase::WhatIfPairs) }</h2>
                <table class={classes!("pairs", (!has_labels).then_some("dense"))}>
                    <tbody>{ for rows.map(render_row) }</tbody>
                    <tfoot><tr><td></td>
                        { for columns.map(|mon| html! { <th scope="col">{ self.page.name(*mon) }</th> }) }
                    </tr></tfoot>
                </table>
            </section>
        }
    }

    fn pair_button(&self, case: &Case, has_labels: bool) -> Html {
        let lang = self.lang;
        let (class, content) = match (case.survives(), case.summary()) {
            (None, _) => ("", html! { { "…" } }),
            (Some(true), Some(answer)) if has_labels => {
                let leader = answer.run.final_quorum.map(|(leader, _)| self.page.name(leader));
                let outage_text = lang.span_left(answer.run.outage);
                ("", html! { <><span>{ leader.unwrap_or_default() }</span><small>{ outage_text }</small></> })
            }
            (Some(true), _) => ("", icon::CHECK.view()),
            (Some(false), _) if has_labels => {
                let remaining_label = phrase::WhatIfLeft.with("n", case.survivor_count as u64).text(lang);
                ("none", html! { <>{ icon::CROSS.view() }{ remaining_label }</> })
            }
            (Some(false), _) => ("none", icon::CROSS.view()),
        };
        self.open_button(case, content, class)
    }
}
