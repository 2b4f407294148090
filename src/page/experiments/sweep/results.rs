//! The results of a sweep: notes, charts and tables.

use monscope_core::experiment::opening::opening_time;
use monscope_core::experiment::{Sweep, Tally, Variant};
use monscope_core::mon::{Edition, MonId, Time};
use monscope_core::scenario::Scenario;
use monscope_core::text::{Lang, LocalizedText, Phrase, tenths};
use yew::prelude::*;

use super::chart::Metric;
use super::{SweepHandle, chart};
use crate::experiments::form::{format_count, format_seconds};
use crate::experiments::job::{JobResults, StartedJob};
use crate::phrase;
use crate::protocol::Response;
use crate::widgets::with_code;

/// The maximum length of each part of a generated run title. Each title includes the previous one, so repeated sweeps
/// would otherwise exceed the length limit for titles.
const MAX_TITLE_PART_CHARS: usize = 80;

pub(crate) struct SweepResults {
    sweep: Sweep,
    /// The accumulated statistics for each variant (combination of settings), in the order of `sweep.variants()`.
    tallies: Vec<Tally>,
    notes: Vec<LocalizedText>,
}

impl SweepResults {
    pub(crate) fn new(sweep: Sweep, original: &Scenario, is_preset: bool) -> Self {
        let notes = setup_notes(&sweep, original, is_preset);
        Self { tallies: vec![Tally::default(); sweep.variants().len()], sweep, notes }
    }

    fn rows(&self) -> impl Iterator<Item = (&Variant, &Tally)> {
        self.sweep.variants().iter().zip(&self.tallies)
    }
}

/// Returns the notes that follow from how the sweep is set up, and not from its results.
fn setup_notes(sweep: &Sweep, original: &Scenario, is_preset: bool) -> Vec<LocalizedText> {
    let variants = sweep.variants();
    let varies_strategy = variants.iter().flat_map(|variant| &variant.values).any(|(name, _)| name == "strategy");
    let changes_session = variants.iter().any(|variant| variant.scenario.network.session != original.network.session);
    let has_faults = variants.iter().any(|variant| first_fault_time(&variant.scenario).is_some());

    let notes = [
        (is_preset, phrase::SweepPresetHint),
        (varies_strategy && original.edition != Edition::Modern, phrase::SweepUsesModern),
        (changes_session, phrase::SweepUsesMessenger),
        (!has_faults, phrase::SweepNoFaults),
        (sweep.ends_early(), phrase::SweepEndsEarly),
        (sweep.omits_compared_changes(), phrase::SweepFirstRunOnly),
    ];
    let notes = notes.into_iter().filter(|(applies, _)| *applies).map(|(_, note)| LocalizedText::from(note));
    notes.chain([sweep.release_note()]).chain(sweep.warnings().iter().cloned()).collect()
}

impl JobResults for SweepResults {
    const CANCELED_MESSAGE: Phrase = phrase::SweepCanceled;

    fn receive(&mut self, response: Response) {
        let Response::Swept(new_tallies) = response else { return };
        for (tally, new_tally) in self.tallies.iter_mut().zip(&new_tallies) {
            tally.merge(new_tally);
        }
    }

    fn progress(&self) -> (u32, u32) {
        let finished_runs = self.tallies.iter().map(|tally| tally.runs).sum();
        let total_runs = self.sweep.runs() * self.tallies.len() as u32;
        (finished_runs, total_runs)
    }

    fn summary(&self, lang: Lang) -> String {
        let (_, total_runs) = self.progress();
        phrase::SweepDone
            .with("total", format_count(total_runs))
            .with("until", format_seconds(self.sweep.until()))
            .text(lang)
    }
}

/// Returns the time of the first fault. Actions at 0 s only set up the cluster.
fn first_fault_time(scenario: &Scenario) -> Option<Time> {
    scenario.script.iter().map(|scripted| scripted.at).find(|at| *at > Time::ZERO)
}

fn open_run(handle: &SweepHandle, (variant_index, run_index): (usize, u32)) {
    let scenario =
        handle.state().job.as_ref().map(|job| scenario_with_run_title(job, variant_index, run_index, handle.page.lang));
    if let Some(scenario) = scenario {
        let start_time = opening_time(&scenario);
        handle.open_result(scenario, start_time);
    }
}

fn scenario_with_run_title(
    job: &StartedJob<SweepResults>,
    variant_index: usize,
    run_index: u32,
    lang: Lang,
) -> Scenario {
    let shorten = |text: &str| text.chars().take(MAX_TITLE_PART_CHARS).collect::<String>();
    let sweep = &job.results.sweep;
    let label = sweep.variants()[variant_index].label();
    let title = if label.is_empty() { phrase::SweepRunTitle } else { phrase::SweepVariantRunTitle };
    let title = title
        .with("title", shorten(&job.title))
        .with("variant", shorten(&label))
        .with("run", format_count(run_index + 1));

    let mut scenario = sweep.scenario(variant_index, run_index);
    scenario.title = title.text(lang);
    // Clear the translations of the old title, which would override the new one.
    scenario.title_translations.clear();
    scenario
}

fn variant_label(variant: &Variant, separator: &str, lang: Lang) -> String {
    if variant.values.is_empty() {
        lang.owned(phrase::SweepOnlyVariant)
    } else {
        variant.label().replace(' ', separator)
    }
}

pub(super) fn view(handle: &SweepHandle, job: &StartedJob<SweepResults>) -> Option<Html> {
    let results = &job.results;
    let (finished_runs, _) = results.progress();
    if finished_runs == 0 {
        return None;
    }

    let lang = handle.page.lang;
    let series: Vec<(String, &Tally)> =
        results.rows().map(|(variant, tally)| (variant_label(variant, " ", lang), tally)).collect();
    let blocked_time_columns =
        [phrase::SweepColumnMin, phrase::SweepColumnMedian, phrase::SweepColumnP95, phrase::SweepColumnMax];
    let outcome_columns = [phrase::SweepColumnElections, phrase::SweepColumnLeader, phrase::SweepColumnUnrecovered];
    let warnings = results.sweep.result_warnings(&results.tallies);
    let notes = results.notes.iter().chain(&warnings).map(|note| html! { <p>{ with_code(&note.text(lang)) }</p> });
    let has_lower_bounds = results.tallies.iter().any(|tally| tally.unwritable_ms.lower_bound_flags().contains(&true));
    let on_open_run = handle.callback(open_run);

    Some(html! {
        <>
            <>{ for notes }</>
            if has_lower_bounds {
                <p class="aside">{ lang.text(phrase::SweepLowerBound) }{ " " }{ lang.text(phrase::SweepHollowBars) }</p>
            }
            <p class="aside">{ lang.text(phrase::SweepChartHint) }</p>
            <div class="pair">
                { for [Metric::BlockedTime, Metric::ElectionCount]
                    .map(|metric| chart::view(metric, &series, &on_open_run, lang)) }
            </div>
            <div class="pair">
                { render_table(results, phrase::SweepChartBlocked, &blocked_time_columns, blocked_time_cells, lang) }
                { render_table(results, phrase::SweepTableOutcomes, &outcome_columns, outcome_cells, lang) }
            </div>
        </>
    })
}

/// A function that returns the cells of a variant's row, or `None` if the variant has no runs yet.
type RowFormatter = fn(&Variant, &Tally, Lang) -> Option<Vec<String>>;

fn blocked_time_cells(_: &Variant, tally: &Tally, _: Lang) -> Option<Vec<String>> {
    tally.unwritable_ms.format_quantiles(|ms| tenths(ms * 1_000)).map(Vec::from)
}

fn outcome_cells(variant: &Variant, tally: &Tally, lang: Lang) -> Option<Vec<String>> {
    let election_counts = tally.elections.quantiles()?;
    let elections_text = if election_counts.min == election_counts.max {
        election_counts.median.to_string()
    } else {
        format!("{} ({}–{})", election_counts.median, election_counts.min, election_counts.max)
    };

    let describe_leader = |(mon, run_count): (MonId, u32)| {
        let name = variant.scenario.monitors.get(mon.index()).map_or("?", |mon| &mon.name);
        phrase::SweepLeaderRuns
            .with("mon", phrase::Mon.with("mon", name))
            .with("runs", format_count(run_count))
            .text(lang)
    };
    let leaders: Vec<String> = tally.leaders().map(describe_leader).collect();
    let leaders_text = if leaders.is_empty() { lang.owned(phrase::SweepNothing) } else { leaders.join("\n") };

    Some(vec![elections_text, leaders_text, format_count(tally.unrecovered())])
}

fn render_table(
    results: &SweepResults,
    caption: Phrase,
    columns: &[Phrase],
    format_row: RowFormatter,
    lang: Lang,
) -> Html {
    let render_row = |(variant, tally): (&Variant, &Tally)| {
        let cells = format_row(variant, tally, lang)?;
        Some(html! {
            <tr>
                <th scope="row">{ variant_label(variant, "\n", lang) }</th>
                { for cells.into_iter().map(|cell| html! { <td>{ cell }</td> }) }
            </tr>
        })
    };
    let columns = [phrase::SweepColumnVariant].iter().chain(columns);

    html! {
        <table>
            <caption>{ lang.text(caption) }</caption>
            <thead><tr>{ for columns.map(|column| html! { <th scope="col">{ lang.text(*column) }</th> }) }</tr></thead>
            <tbody>{ for results.rows().filter_map(render_row) }</tbody>
        </table>
    }
}
