//! Writes a run as JSON lines: its events, expectation results, diagnosis (for an imported cluster) and final state.

use std::io::{self, Write};

use monscope_core::experiment::Comparison;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::player::api::json_lines::line;
use monscope_core::sim::limits::Limit;
use monscope_core::text::Lang;
use monscope_diagnosis::evidence::observation::Evidence;
use monscope_diagnosis::findings::Options;
use monscope_diagnosis::report::diagnose_for;
use monscope_diagnosis::report::diagnosis_line::Diagnosis;
use monscope_diagnosis::shell::Method;
use serde_json::json;

use super::simulation::{self, Outcome, Status};
use crate::output::escape_lines;
use crate::progress::Progress;

/// Simulates up to `until`, and writes each event as it occurs, followed by the results.
pub(super) fn write(
    player: &mut Player,
    evidence: &Evidence,
    until: Time,
    lang: Lang,
    progress: &Progress,
    out: &mut impl Write,
) -> io::Result<Outcome> {
    let mut emit = |line: String| out.write_all(escape_lines(&line).as_bytes());
    let mut outcome = simulation::play(player, until, lang, progress, |player, events| {
        events.iter().try_for_each(|event| emit(line(&player.event_view(event))))
    })?;
    if let Some(comparison) = Comparison::of(player) {
        outcome.warnings.extend(comparison.warnings().iter().map(|warning| warning.text(lang)));
    }

    for (expect_line, status) in &outcome.expectations {
        let is_met = match status {
            Status::Met => Some(true),
            Status::Failed => Some(false),
            Status::Void | Status::NotReached => None,
            Status::NotDue => continue,
        };
        emit(line(&json!({ "expect": expect_line, "met": is_met })))?;
    }

    if let Some(diagnosis) = diagnose_import(player, evidence, lang) {
        emit(line(&json!({ "diagnosis": diagnosis })))?;
    }
    emit(final_state_line(player))?;
    out.flush()?;
    Ok(outcome)
}

/// The snapshot, with the field `limit_reached` if a limit stopped the run.
fn final_state_line(player: &Player) -> String {
    let snapshot = player.snapshot();
    let Some(limit) = player.world().reached_limit() else { return line(&snapshot) };

    let mut state = json!(snapshot);
    state["limit_reached"] = json!(match limit {
        Limit::MessagesInFlight => "messages_in_flight",
        Limit::EventsPerSecond => "events_per_second",
        Limit::Events => "events",
    });
    line(&state)
}

/// Diagnoses an imported cluster, for its own installation method and for each of the three common ones.
fn diagnose_import(player: &Player, evidence: &Evidence, lang: Lang) -> Option<Diagnosis> {
    let install_methods = [evidence.install.method, Method::Packages, Method::Cephadm, Method::Rook];
    let [report, reports_by_method @ ..] = diagnose_for(evidence, &Options::new(evidence, lang), install_methods);
    Diagnosis::new(player.scenario(), &report, reports_by_method.each_ref(), lang)
}
