//! The text summary of a run: its episodes and notes, and the result.

use std::convert::Infallible;

use clap::builder::styling::Style;
use monscope_core::experiment::Comparison;
use monscope_core::mon::{MonId, Span, Time};
use monscope_core::player::Player;
use monscope_core::player::episodes::Episodes;
use monscope_core::player::phases::Phases;
use monscope_core::scenario::Origin;
use monscope_core::sim::{Event, EventKind};
use monscope_core::text::Lang;
use monscope_view::episodes::{EpisodeText, repair_label};
use monscope_view::panels::log;
use monscope_view::stage::headline::stage_verdict;
use monscope_view::stage::release_caveat::release_caveat;
use monscope_view::stage::scene::Scene;
use monscope_view::stage::scene_of_player::gather;
use monscope_view::wording::caption;
use monscope_view::wording::comparison::ComparisonSummary;
use monscope_view::wording::names::Names;

use super::simulation::{self, Outcome, Status};
use super::violations::Violations;
use crate::output::{BOLD, FAILURE, PLAIN, Report, SUCCESS, WARNING};
use crate::phrase;
use crate::progress::Progress;

/// The maximum number of timeline rows. Excess rows are omitted from the middle.
const MAX_ROWS: usize = 100;

/// A line of the timeline.
struct Row {
    at: Time,
    style: Style,
    text: String,
}

/// What the summary collects while the run is playing, because the player discards old events.
#[derive(Default)]
struct Observations {
    last_leader: Option<MonId>,
    caveats: Vec<String>,
    violations: Violations,
    skewed_mons: Vec<MonId>,
    /// A row for each time check that changed `skewed_mons`.
    timechecks: Vec<Row>,
}

impl Observations {
    fn record(&mut self, player: &Player, events: &[Event], lang: Lang) {
        let leader = player.world().serving();
        if leader != self.last_leader {
            self.last_leader = leader;
            if let Some(caveat) = release_caveat(player, lang)
                && !self.caveats.contains(&caveat)
            {
                self.caveats.push(caveat);
            }
        }

        self.violations.record(events);

        for timecheck in events.iter().filter(|event| event.kind == EventKind::Timecheck) {
            if !timecheck.skewed().eq(self.skewed_mons.iter().copied()) {
                self.skewed_mons = timecheck.skewed().collect();
                let style = if self.skewed_mons.is_empty() { SUCCESS } else { WARNING };
                let text = log::timecheck(player, timecheck, lang).text();
                self.timechecks.push(Row { at: timecheck.at, style, text });
            }
        }
    }
}

/// Returns a row for each action, step and conclusion.
fn episode_rows(player: &Player, episodes: &Episodes, lang: Lang) -> Vec<Row> {
    let mut rows = Vec::new();
    for episode in episodes.started(player) {
        let text = EpisodeText::new(&episode, player, lang);
        rows.push(Row { at: text.start, style: BOLD, text: text.title });
        for step in &text.steps {
            rows.push(Row { at: step.at, style: PLAIN, text: format!("  {}", step.text.text()) });
        }
        if let Some(conclusion) = text.conclusion {
            let style = if conclusion.outcome.is_stuck() { FAILURE } else { SUCCESS };
            rows.push(Row { at: conclusion.at, style, text: format!("  {}", conclusion.text()) });
        }
    }
    rows
}

/// Writes the rows and the scenario's notes in time order. Notes are never omitted.
fn write_timeline(report: &mut Report, mut rows: Vec<Row>, player: &Player, lang: Lang) {
    rows.sort_by_key(|row| row.at);
    if rows.len() > MAX_ROWS {
        let omitted = MAX_ROWS / 2..rows.len() - MAX_ROWS / 2;
        let text = lang.owned(phrase::CliOmitted);
        let placeholder = Row { at: rows[omitted.start].at, style: PLAIN, text };
        rows.splice(omitted, [placeholder]);
    }

    for (index, at) in player.steps().enumerate().filter(|(_, at)| *at <= player.now()) {
        let text = phrase::EpisodeNote.with("text", player.scenario().note_in(index, lang)).text(lang);
        rows.push(Row { at, style: PLAIN, text });
    }
    rows.sort_by_key(|row| row.at);

    for Row { at, style, text } in rows {
        report.span(PLAIN, format!("{:10.3} s  ", at.as_micros() as f64 / 1e6)).line(style, text);
    }
}

/// Plays up to `end`. The default is the scenario's default end, or the last episode's conclusion if that is later.
pub(super) fn summarize(player: &mut Player, end: Option<Time>, lang: Lang, progress: &Progress) -> (Outcome, Report) {
    let mut observations = Observations::default();
    let until = end.unwrap_or_else(|| player.scenario().default_end());
    let (mut outcome, mut phases) = play(player, until, &mut observations, lang, progress);
    if let Some(settled_at) = phases.episodes.conclusion_time(player)
        && end.is_none()
        && settled_at > until
    {
        // The report prints the end time, so round it up to a millisecond.
        let until = settled_at.round_up(Span::from_ms(1));
        (outcome, phases) = play(player, until, &mut observations, lang, progress);
    }

    // Each episode has at least one row, so no others can be printed.
    phases.episodes.complete_earliest(player, MAX_ROWS / 2);
    phases.episodes.complete(player, MAX_ROWS / 2);

    let mut report = Report::default();
    write_heading(&mut report, player, lang);
    report.newline();

    let mut rows = episode_rows(player, &phases.episodes, lang);
    rows.extend(observations.timechecks);
    write_timeline(&mut report, rows, player, lang);
    report.newline();

    write_end_state(&mut report, player, &mut phases, lang);
    for sentence in observations.violations.sentences(player, lang) {
        report.line(FAILURE, sentence);
    }
    for caveat in observations.caveats {
        report.line(WARNING, caveat);
    }
    write_expectation_counts(&mut report, &outcome, lang);
    if let Some(verdict) = super::goal_verdict(player, lang) {
        report.line(if verdict.is_met == Some(true) { SUCCESS } else { FAILURE }, verdict.line(lang));
    }

    write_comparison(&mut report, player, &mut outcome, lang);
    (outcome, report)
}

/// Plays up to `until`, and analyzes the current episode.
fn play(
    player: &mut Player,
    until: Time,
    observations: &mut Observations,
    lang: Lang,
    progress: &Progress,
) -> (Outcome, Phases) {
    let Ok(outcome) = simulation::play(player, until, lang, progress, |player, events| {
        observations.record(player, events, lang);
        Ok::<(), Infallible>(())
    });
    (outcome, Phases::analyzed(player))
}

fn write_heading(report: &mut Report, player: &Player, lang: Lang) {
    let scenario = player.scenario();
    report.line(BOLD, caption::title(scenario, lang));
    report.line(PLAIN, caption::facts(scenario, lang).join(" · "));
    if let Some(notice) = scenario.rules_off_notice() {
        report.line(WARNING, notice.text(lang));
    }
    if scenario.origin != Origin::Written {
        report.line(PLAIN, lang.text(phrase::CliSimulated));
    }
}

/// Writes the cluster's final state, its repair if there is one, and the run's totals.
fn write_end_state(report: &mut Report, player: &Player, phases: &mut Phases, lang: Lang) {
    let state = describe_state(player, phases, lang);
    report.line(BOLD, phrase::CliEnd.with("at", player.now().to_string()).with("state", state).text(lang));
    for sentence in (Names { player, lang }).describe_sync_loops() {
        report.line(WARNING, sentence);
    }

    // Run the search for a repair to its end.
    while !phases.episodes.search_repair_slice(player) {}
    if let Some(repair) = repair_label(&phases.episodes, player, lang) {
        report.line(PLAIN, format!("{} {repair}", lang.text(phrase::EpisodeRepair)));
    }

    let world = player.world();
    let totals = phrase::CliTotals.with("n", u64::from(world.victories())).with("span", lang.span(world.unwritable()));
    report.line(PLAIN, totals.text(lang));
}

fn write_expectation_counts(report: &mut Report, outcome: &Outcome, lang: Lang) {
    if outcome.expectations.is_empty() {
        return;
    }

    let count = |wanted| outcome.expectations.iter().filter(|(_, status)| *status == wanted).count() as u64;
    let met = count(Status::Met);
    let failed = count(Status::Failed);
    let skipped = outcome.expectations.len() as u64 - met - failed;
    let message = phrase::CliExpectations.with("met", met).with("failed", failed).with("skipped", skipped);
    report.line(if outcome.passed() { PLAIN } else { FAILURE }, message.text(lang));
}

/// If the scenario has a `compare` line, appends the outcomes of its two runs, as of the end of the shorter one.
/// Adds any problems to `outcome`.
fn write_comparison(report: &mut Report, first_run: &Player, outcome: &mut Outcome, lang: Lang) {
    let Some(comparison) = Comparison::of(first_run) else { return };
    let end = if comparison.includes(first_run.now()) { first_run.now() } else { comparison.end() };
    let (second_run, second_violations) = simulation::replay(comparison.second().clone(), end, lang);

    report.newline();
    // If the second run ended earlier, replay the first up to the same time.
    let truncated_first_run;
    let first_run = if second_run.now() < first_run.now() {
        report.line(PLAIN, phrase::CompareCliEnd.with("at", second_run.now().to_string()).text(lang));
        (truncated_first_run, _) = simulation::replay(first_run.scenario().clone(), second_run.now(), lang);
        &truncated_first_run
    } else {
        first_run
    };

    let summary = match comparison.real_run() {
        Some(real_run) => ComparisonSummary::with_real_run(first_run, real_run, lang),
        None => ComparisonSummary::new(first_run, &second_run, lang),
    };
    write_comparison_summary(report, &summary, lang);

    let [_, second_row] = &summary.rows;
    let about_second_run = |warning: String| {
        phrase::CompareCliSecondRun.with("run", &second_row.label).with("warning", warning).text(lang)
    };
    for sentence in second_violations.sentences(&second_run, lang) {
        report.line(FAILURE, about_second_run(sentence));
    }

    outcome.warnings.extend(comparison.warnings().iter().map(|warning| warning.text(lang)));
    outcome.limit_errors.extend(simulation::limit_warning(&second_run, lang).map(about_second_run));
}

fn write_comparison_summary(report: &mut Report, summary: &ComparisonSummary, lang: Lang) {
    report.line(BOLD, &summary.sentence);
    for row in &summary.rows {
        let line = phrase::CompareCliRow
            .with("run", &row.label)
            .with("leader", row.leader_text(lang))
            .with("n", u64::from(row.elections))
            .with("span", row.blocked_text(lang));
        report.line(PLAIN, line.text(lang));
    }
}

fn describe_state(player: &Player, phases: &Phases, lang: Lang) -> String {
    let scene = Scene { focus: phases.focus(player), ..gather(player) };
    let verdict = stage_verdict(&scene.with_all_details(), player.now(), lang);
    let state =
        phrase::CliState.with("headline", verdict.headline.text().trim_end()).with("detail", verdict.line.text());
    state.text(lang).trim_end().to_owned()
}
