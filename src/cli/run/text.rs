//! The text summary of a run: its episodes and notes, and the result.

use std::convert::Infallible;

use clap::builder::styling::Style;
use monscope_core::experiment::Comparison;
use monscope_core::internal::{Episodes, Phases, release_caveat, stage_verdict};
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::scenario::Origin;
use monscope_core::sim::{Event, EventKind};
use monscope_core::text::{Lang, Phrase};
use monscope_core::view::comparison::ComparisonSummary;
use monscope_core::view::{Scene, gather, log, still};

use super::simulation::{self, Outcome, Status};
use super::violations::Violations;
use crate::output::{BOLD, FAILURE, PLAIN, Report, SUCCESS, WARNING};
use crate::progress::Progress;

/// The maximum number of timeline rows. Excess rows are omitted from the middle.
const MAX_ROWS: usize = 100;

type Row = (Time, Style, String);

/// Returns a row for each action, step and conclusion.
fn episode_rows(player: &Player, episodes: &Episodes, lang: Lang) -> Vec<Row> {
    let mut rows = Vec::new();
    for episode in episodes.begun(player) {
        let text = episode.text(player, lang);
        rows.push((text.start, BOLD, text.title));
        rows.extend(text.steps.iter().map(|step| (step.at, PLAIN, format!("  {}", step.text.text()))));
        rows.extend(text.conclusion.map(|conclusion| {
            let style = if conclusion.outcome.is_stuck() { FAILURE } else { SUCCESS };
            (conclusion.at, style, format!("  {}", conclusion.text()))
        }));
    }
    rows
}

/// Writes the rows and the scenario's notes in time order. Notes are never omitted.
fn write_timeline(report: &mut Report, mut rows: Vec<Row>, player: &Player, lang: Lang) {
    rows.sort_by_key(|(at, ..)| *at);
    if rows.len() > MAX_ROWS {
        let omitted = MAX_ROWS / 2..rows.len() - MAX_ROWS / 2;
        let row = (rows[omitted.start].0, PLAIN, Phrase::CliOmitted.with("n", omitted.len() as u64).text(lang));
        rows.splice(omitted, [row]);
    }
    for (index, at) in player.steps().enumerate().filter(|(_, at)| *at <= player.now()) {
        rows.push((at, PLAIN, Phrase::EpisodeNote.with("text", player.scenario().note_in(index, lang)).text(lang)));
    }
    rows.sort_by_key(|(at, ..)| *at);
    for (at, style, text) in rows {
        report.span(PLAIN, format!("{:10.3} s  ", at.0 as f64 / 1e6)).line(style, text);
    }
}

/// Plays up to `end`. The default is the scenario's default end, or the last episode's conclusion if that is later.
pub(super) fn summarize(player: &mut Player, end: Option<Time>, lang: Lang, progress: &Progress) -> (Outcome, Report) {
    let mut timechecks = Vec::new();
    let mut last_leader = None;
    let mut skewed_mons = Vec::new();
    let mut caveats = Vec::new();
    let mut violations = Violations::default();
    let mut on_events = |player: &Player, events: &[Event]| {
        if last_leader != player.world().serving() {
            last_leader = player.world().serving();
            caveats.extend(release_caveat(player, lang).filter(|caveat| !caveats.contains(caveat)));
        }
        violations.record(events);
        for timecheck in events.iter().filter(|event| event.kind == EventKind::Timecheck) {
            if !timecheck.skewed().eq(skewed_mons.iter().copied()) {
                skewed_mons = timecheck.skewed().collect();
                let style = if skewed_mons.is_empty() { SUCCESS } else { WARNING };
                timechecks.push((timecheck.at, style, log::timecheck(player, timecheck, lang).text()));
            }
        }
        Ok::<(), Infallible>(())
    };
    let mut play = |player: &mut Player, until| {
        let Ok(outcome) = simulation::play(player, until, lang, progress, &mut on_events);
        let mut phases = Phases::new(player);
        phases.episodes.complete(player, usize::MAX);
        (outcome, phases)
    };
    let until = end.unwrap_or_else(|| player.scenario().default_end());
    let (mut outcome, mut phases) = play(player, until);
    if let Some(settled_at) = phases.episodes.conclusion_time(player).filter(|at| end.is_none() && *at > until) {
        // The report prints the end time, so round it up to a millisecond.
        (outcome, phases) = play(player, Time(settled_at.0.next_multiple_of(1_000)));
    }

    let mut report = Report::default();
    report.line(BOLD, still::title(player.scenario(), lang));
    report.line(PLAIN, still::facts(player.scenario(), lang).join(" · "));
    if let Some(notice) = player.scenario().rules_off_notice() {
        report.line(WARNING, notice.text(lang));
    }
    if player.scenario().origin != Origin::Written {
        report.line(PLAIN, lang.say(Phrase::CliSimulated));
    }
    write_timeline(report.newline(), [episode_rows(player, &phases.episodes, lang), timechecks].concat(), player, lang);
    let end_message =
        Phrase::CliEnd.with("at", player.now().to_string()).with("state", describe_state(player, &phases, lang));
    report.newline().line(BOLD, end_message.text(lang));
    while !phases.episodes.search_repair_slice(player) {}
    if let Some(repair) = phases.episodes.repair_label(player, lang) {
        report.line(PLAIN, format!("{} {repair}", lang.say(Phrase::EpisodeRepair)));
    }
    let world = player.world();
    let totals = Phrase::CliTotals.with("n", u64::from(world.victories())).with("span", lang.span(world.unwritable()));
    report.line(PLAIN, totals.text(lang));
    for sentence in violations.sentences(player, lang) {
        report.line(FAILURE, sentence);
    }
    for caveat in caveats {
        report.line(WARNING, caveat);
    }
    if !outcome.expectations.is_empty() {
        let count_with_status =
            |wanted_status| outcome.expectations.iter().filter(|(_, status)| *status == wanted_status).count() as u64;
        let (met_count, failed_count) = (count_with_status(Status::Met), count_with_status(Status::Failed));
        let skipped_count = outcome.expectations.len() as u64 - met_count - failed_count;
        let counts_message =
            Phrase::CliExpectations.with("met", met_count).with("failed", failed_count).with("skipped", skipped_count);
        report.line(if outcome.passed() { PLAIN } else { FAILURE }, counts_message.text(lang));
    }
    outcome.warnings.extend(write_comparison(&mut report, player, lang));
    (outcome, report)
}

/// If the scenario has a `compare` line, appends the outcomes of its two runs, as of the end of the shorter one.
/// Returns any warnings.
fn write_comparison(report: &mut Report, first_run: &Player, lang: Lang) -> Vec<String> {
    let Some(comparison) = Comparison::of(first_run) else { return Vec::new() };
    let end = if comparison.includes(first_run.now()) { first_run.now() } else { comparison.end() };
    let (second_run, second_violations) = simulation::replay(comparison.second().clone(), end, lang);
    let truncated_first_run = (second_run.now() < first_run.now())
        .then(|| simulation::replay(first_run.scenario().clone(), second_run.now(), lang).0);
    let first_run = truncated_first_run.as_ref().unwrap_or(first_run);
    let ComparisonSummary { sentence, rows } = match comparison.real_run() {
        Some(real_run) => ComparisonSummary::with_real_run(first_run, real_run, lang),
        None => ComparisonSummary::new(first_run, &second_run, lang),
    };
    report.newline();
    if truncated_first_run.is_some() {
        report.line(PLAIN, Phrase::CompareCliEnd.with("at", second_run.now().to_string()).text(lang));
    }
    report.line(BOLD, sentence);
    for row in &rows {
        let line = Phrase::CompareCliRow.with("run", &row.label).with("leader", row.leader_text(lang));
        report.line(PLAIN, line.with("n", u64::from(row.elections)).with("span", row.blocked_text(lang)).text(lang));
    }
    for sentence in second_violations.sentences(&second_run, lang) {
        let line = Phrase::CompareCliSecondRun.with("run", &rows[1].label).with("warning", sentence);
        report.line(FAILURE, line.text(lang));
    }
    let limit_warning = simulation::limit_warning(&second_run, lang)
        .map(|warning| Phrase::CompareCliSecondRun.with("run", &rows[1].label).with("warning", warning));
    comparison.warnings().iter().chain(&limit_warning).map(|warning| warning.text(lang)).collect()
}

fn describe_state(player: &Player, phases: &Phases, lang: Lang) -> String {
    let verdict = stage_verdict(&Scene { focus: phases.focus(player), ..gather(player) }, player.now(), lang);
    let state =
        Phrase::CliState.with("headline", verdict.headline.text().trim_end()).with("detail", verdict.line.text());
    state.text(lang).trim_end().to_owned()
}
