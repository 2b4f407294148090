//! The text summary of a run: actions, changes of leadership and the result.

use std::collections::VecDeque;
use std::convert::Infallible;

use clap::builder::styling::Style;
use monscope_core::experiment::Comparison;
use monscope_core::internal::release_caveat;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::scenario::Origin;
use monscope_core::sim::EventKind;
use monscope_core::text::{Lang, Phrase};
use monscope_core::view::comparison::ComparisonSummary;
use monscope_core::view::inspect::fields::Names;
use monscope_core::view::verdict::verdict;
use monscope_core::view::{gather, log, still};

use super::simulation::{self, Outcome, Status};
use crate::output::{BOLD, FAILURE, PLAIN, Report, SUCCESS, WARNING};
use crate::progress::Progress;

/// The maximum number of timeline rows. Excess rows are omitted from the middle.
const MAX_ROWS: usize = 40;

#[derive(Default)]
struct Timeline {
    rows: VecDeque<(Time, Style, String)>,
    omitted_row_count: u64,
}

impl Timeline {
    fn push(&mut self, at: Time, style: Style, text: String) {
        if self.rows.len() == MAX_ROWS {
            self.rows.remove(MAX_ROWS / 2);
            self.omitted_row_count += 1;
        }
        self.rows.push_back((at, style, text));
    }

    fn write(&self, report: &mut Report, lang: Lang) {
        for (index, (at, style, text)) in self.rows.iter().enumerate() {
            if index == MAX_ROWS / 2 && self.omitted_row_count > 0 {
                report.line(
                    PLAIN,
                    format!("{:>12}  {}", "...", Phrase::CliOmitted.with("n", self.omitted_row_count).text(lang)),
                );
            }
            report.span(PLAIN, format!("{:10.3} s  ", at.0 as f64 / 1e6)).line(*style, text);
        }
    }
}

pub(super) fn summarize(player: &mut Player, until: Time, lang: Lang, progress: &Progress) -> (Outcome, Report) {
    let mut timeline = Timeline::default();
    let mut last_leader = None;
    let mut skewed_mons = Vec::new();
    let mut caveats = Vec::new();
    let Ok(mut outcome) = simulation::play(player, until, lang, progress, |player, events| {
        for action in events.iter().filter_map(|event| player.action(event)) {
            timeline.push(action.at, PLAIN, Names { player, lang }.did(action));
        }
        if last_leader != player.world().serving() {
            last_leader = player.world().serving();
            timeline.push(
                player.now(),
                if last_leader.is_some() { SUCCESS } else { FAILURE },
                describe_state(player, lang),
            );
            caveats.extend(release_caveat(player, lang).filter(|caveat| !caveats.contains(caveat)));
        }
        for timecheck in events.iter().filter(|event| event.kind == EventKind::Timecheck) {
            if !timecheck.skewed().eq(skewed_mons.iter().copied()) {
                skewed_mons = timecheck.skewed().collect();
                let style = if skewed_mons.is_empty() { SUCCESS } else { WARNING };
                timeline.push(timecheck.at, style, log::timecheck(player, timecheck, lang).text());
            }
        }
        Ok::<(), Infallible>(())
    });

    let mut report = Report::default();
    report.line(BOLD, still::title(player.scenario(), lang));
    report.line(PLAIN, still::facts(player.scenario(), lang).join(" · "));
    if player.scenario().origin != Origin::Written {
        report.line(PLAIN, lang.say(Phrase::CliSimulated));
    }
    timeline.write(report.newline(), lang);
    let end_message = Phrase::CliEnd.with("at", player.now().to_string()).with("state", describe_state(player, lang));
    report.newline().line(BOLD, end_message.text(lang));
    let world = player.world();
    let totals = Phrase::CliTotals.with("n", u64::from(world.victories())).with("span", lang.span(world.unwritable()));
    report.line(PLAIN, totals.text(lang));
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
    let second_run = simulation::replay(comparison.second().clone(), end, lang);
    let truncated_first_run = (second_run.now() < first_run.now())
        .then(|| simulation::replay(first_run.scenario().clone(), second_run.now(), lang));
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
    let limit_warning = simulation::limit_warning(&second_run, lang)
        .map(|warning| Phrase::CompareCliSecondRun.with("run", &rows[1].label).with("warning", warning));
    comparison.warnings().iter().chain(&limit_warning).map(|warning| warning.text(lang)).collect()
}

fn describe_state(player: &Player, lang: Lang) -> String {
    let verdict = verdict(&gather(player), player.now(), lang);
    let state =
        Phrase::CliState.with("headline", verdict.headline.text().trim_end()).with("detail", verdict.line.text());
    state.text(lang).trim_end().to_owned()
}
