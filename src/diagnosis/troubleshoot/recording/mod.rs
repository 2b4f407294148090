//! Builds the recording that the cluster view plays: the logs, followed by the state in the report, so that the final
//! frame agrees with the report.

mod events;
mod marks;
mod of_logs;
mod of_report;

pub(super) use of_logs::from_log_run;
pub use of_report::of_report;

use monscope_core::input::instant::Instant;
use monscope_core::mon::Time;
use monscope_core::mon::rank::MONITORS_MAX;
use monscope_core::status_import::observation::parse_rank_placeholder;
use monscope_core::text::Lang;
use monscope_view::source::recording::{
    LATEST_STATE_DURATION_US, Monitor, Origin, Period, QuorumStatus, Recording, Status,
};
use monscope_view::stage::provenance::EvidenceLevel;

use crate::evidence::observation::Evidence;
use crate::findings::Cause;
use crate::report::Report;

/// Converts a monitor's name in the report to its name in the cluster view. A placeholder such as `rank 2` becomes `2`,
/// which is displayed as `mon.2`, as in Ceph.
fn display_name(name: &str) -> String {
    parse_rank_placeholder(name).map_or_else(|| name.to_owned(), |rank| rank.to_string())
}

/// Builds the recording for a diagnosis: `log_recording`, followed by the report's final state, with a mark for
/// each finding.
pub(crate) fn from_case(
    log_recording: Option<Recording>,
    report: &Report,
    evidence: &Evidence,
    lang: Lang,
) -> Option<Recording> {
    let mut recording = match (log_recording, of_report(report, evidence)) {
        (Some(mut log_recording), Some(latest)) if log_recording.has_duration() => {
            log_recording.has_status = evidence.has_status();
            append_latest_state(&mut log_recording, latest);
            retract_unconfirmed_stops(&mut log_recording, report);
            log_recording
        }
        (log_recording, latest) => latest.or(log_recording)?,
    };

    for finding in &report.findings {
        marks::add_marks(&mut recording, finding, lang);
    }
    Some(recording)
}

/// Changes the final state from down to unknown for monitors that the report finds absent or hung. The log analysis
/// assumes that a monitor stopped when its log ends, but a hung monitor stops logging too.
fn retract_unconfirmed_stops(recording: &mut Recording, report: &Report) {
    let uncertain_findings =
        report.findings.iter().filter(|finding| matches!(finding.kind, Cause::Absent | Cause::Hung));
    for name in uncertain_findings.flat_map(|finding| &finding.monitors) {
        let last_period = id_of(recording, name).and_then(|id| recording.monitors[id].periods.last_mut());
        if let Some(period) = last_period
            && period.status == Status::Down
        {
            *period = Period { start_us: period.start_us, status: Status::Unknown, certainty: EvidenceLevel::Unknown };
        }
    }
}

fn append_latest_state(recording: &mut Recording, mut latest: Recording) {
    let mut new_ids = Vec::new();
    for id in 0..latest.names.len() {
        let Some(new_id) = find_or_add_monitor(recording, &latest, id) else { return };
        new_ids.push(new_id);
    }

    let has_known_ranks = latest.monitors.iter().any(|monitor| monitor.is_rank_known);
    renumber(&mut latest, &new_ids, &recording.names);
    // If the report has no ranks, keep those from the logs, so that the monitors don't move in the cluster view.
    if !has_known_ranks {
        copy_ranks_from(&mut latest, &recording.monitors);
    }

    // Without status output, the loss of quorum was found in the logs, so their last outage still applies.
    if latest.origin == Origin::Status(QuorumStatus::Lost) && !recording.has_status {
        latest.outages.extend(recording.outages.last());
    }

    recording.end_us += LATEST_STATE_DURATION_US;
    recording.latest = Some(Box::new(latest));
}

/// Takes the ranks from the logs, except for the monitors that the report shows to be outside the monmap.
fn copy_ranks_from(recording: &mut Recording, logged_monitors: &[Monitor]) {
    for (monitor, logged_monitor) in recording.monitors.iter_mut().zip(logged_monitors) {
        let is_in_report = !monitor.periods.is_empty();
        if monitor.rank.is_some() || !is_in_report {
            monitor.rank = logged_monitor.rank;
            monitor.is_rank_known = logged_monitor.is_rank_known;
        }
    }
}

fn id_of(recording: &Recording, name: &str) -> Option<usize> {
    let name = display_name(name);
    recording.names.iter().position(|other| *other == name)
}

/// Returns the id in `recording` of a monitor of `latest`, adding the monitor if necessary. Returns `None` if there
/// is no room to add it.
fn find_or_add_monitor(recording: &mut Recording, latest: &Recording, id: usize) -> Option<u8> {
    let name = &latest.names[id];
    if let Some(existing_id) = id_of(recording, name) {
        return Some(existing_id as u8);
    }
    if recording.names.len() >= MONITORS_MAX {
        return None;
    }

    let is_in_monmap = latest.monitors[id].rank.is_some();
    let rank = if is_in_monmap { lowest_free_rank(recording) } else { None };
    let periods = vec![Period { start_us: 0, status: Status::Unknown, certainty: EvidenceLevel::Unknown }];
    recording.names.push(name.clone());
    recording.monitors.push(Monitor { rank, periods, ..Monitor::default() });
    Some(recording.names.len() as u8 - 1)
}

fn lowest_free_rank(recording: &Recording) -> Option<u8> {
    (0..MONITORS_MAX as u8).find(|rank| recording.monitors.iter().all(|monitor| monitor.rank != Some(*rank)))
}

/// Renumbers the monitors of a single-instant recording: monitor `i` becomes `new_ids[i]`, an index into `names`.
fn renumber(recording: &mut Recording, new_ids: &[u8], names: &[String]) {
    let old_monitors = std::mem::replace(&mut recording.monitors, vec![Monitor::default(); names.len()]);
    for (monitor, id) in old_monitors.into_iter().zip(new_ids) {
        recording.monitors[usize::from(*id)] = monitor;
    }

    let ids_in_elections =
        recording.elections.iter_mut().flat_map(|election| election.winner.iter_mut().chain(&mut election.quorum));
    for id in ids_in_elections.chain(recording.groups.iter_mut().flatten()) {
        *id = new_ids[usize::from(*id)];
    }
    recording.names = names.to_vec();
}

/// Converts a log timestamp to a time in the recording, clamped to its start and end.
pub(super) fn time_of(recording: &Recording, at: Instant) -> Time {
    Time(u64::try_from(at.since(Instant(recording.start_us))).unwrap_or_default().min(recording.end_us))
}
