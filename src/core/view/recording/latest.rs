//! Appends the state from the diagnosis report to a recording of logs, so that the final frame agrees with the report.

use super::{Monitor, Origin, Period, QuorumStatus, Recording, Status};
use crate::diagnosis::{Cause, Report};
use crate::input::Evidence;
use crate::input::observation::parse_rank_placeholder;
use crate::mon::Time;
use crate::mon::rank::MONITORS_MAX;
use crate::text::Lang;
use crate::view::Known;

/// How long the report's final state lasts in the recording. It directly follows the logs, because status output has no
/// timestamp.
const LATEST_STATE_DURATION_US: u64 = 1_000;

/// Converts a monitor's name in the report to its name in the cluster view. A placeholder such as `rank 2` becomes `2`,
/// which is displayed as `mon.2`, as in Ceph.
pub(super) fn display_name(name: &str) -> String {
    parse_rank_placeholder(name).map_or_else(|| name.to_owned(), |rank| rank.to_string())
}

impl Recording {
    /// Builds the recording for a diagnosis: `log_recording`, followed by the report's final state, with a mark for
    /// each finding.
    pub(crate) fn from_case(
        log_recording: Option<Self>,
        report: &Report,
        evidence: &Evidence,
        lang: Lang,
    ) -> Option<Self> {
        let mut recording = match (log_recording, Self::of_report(report, evidence)) {
            (Some(mut log_recording), Some(latest)) if log_recording.has_duration() => {
                log_recording.has_status = evidence.has_status();
                log_recording.append_latest_state(latest);
                log_recording.retract_unconfirmed_stops(report);
                log_recording
            }
            (log_recording, latest) => latest.or(log_recording)?,
        };
        report.findings.iter().for_each(|finding| recording.add_marks(finding, lang));
        Some(recording)
    }

    /// Changes the final state from down to unknown for monitors that the report finds absent or hung. The log analysis
    /// assumes that a monitor stopped when its log ends, but a hung monitor stops logging too.
    fn retract_unconfirmed_stops(&mut self, report: &Report) {
        let uncertain_findings =
            report.findings.iter().filter(|finding| matches!(finding.kind, Cause::Absent | Cause::Hung));
        for name in uncertain_findings.flat_map(|finding| &finding.monitors) {
            let last_period = self.id_of(name).and_then(|id| self.monitors[id].periods.last_mut());
            if let Some(period) = last_period.filter(|period| period.1 == Status::Down) {
                *period = Period(period.0, Status::Unknown, Known::Unknown);
            }
        }
    }

    fn append_latest_state(&mut self, mut latest: Self) {
        let new_ids = (0..latest.names.len()).map(|id| self.find_or_add_monitor(&latest, id));
        let Some(new_ids) = new_ids.collect::<Option<Vec<u8>>>() else { return };
        let has_known_ranks = latest.monitors.iter().any(|monitor| monitor.is_rank_known);
        latest.renumber(&new_ids, &self.names);
        // If the report has no ranks, keep those from the logs, so that the monitors don't move in the cluster view.
        for (monitor, logged_monitor) in latest.monitors.iter_mut().zip(&self.monitors).filter(|_| !has_known_ranks) {
            if monitor.rank.is_some() || monitor.periods.is_empty() {
                (monitor.rank, monitor.is_rank_known) = (logged_monitor.rank, logged_monitor.is_rank_known);
            }
        }
        if latest.origin == Origin::Status(QuorumStatus::Lost) && !self.has_status {
            latest.outages.extend(self.outages.last());
        }
        self.end_us += LATEST_STATE_DURATION_US;
        self.latest = Some(Box::new(latest));
    }

    /// Returns the final state from the diagnosis report, if `now` is past the end of the logs.
    pub(super) fn latest_state_at(&self, now: Time) -> Option<&Self> {
        self.latest.as_deref().filter(|_| self.latest_state_start_us() <= Some(now.0))
    }

    /// Returns the time at which the report's final state takes over from the logs, or `None` if there is no such
    /// state.
    pub(super) fn latest_state_start_us(&self) -> Option<u64> {
        self.latest.as_ref().map(|_| self.end_us.saturating_sub(LATEST_STATE_DURATION_US) + 1)
    }

    pub(super) fn id_of(&self, name: &str) -> Option<usize> {
        let name = display_name(name);
        self.names.iter().position(|other| *other == name)
    }

    /// Returns this recording's id for a monitor of `latest`, adding the monitor if necessary. Returns `None` if there
    /// is no room to add it.
    fn find_or_add_monitor(&mut self, latest: &Self, id: usize) -> Option<u8> {
        let name = &latest.names[id];
        // Fall back to matching by rank, because the logs identify some monitors only by their rank.
        let rank = latest.monitors[id].rank.filter(|_| self.has_status || latest.monitors[id].is_rank_known);
        let rank = rank.map(|rank| rank.to_string()).filter(|name| latest.id_of(name).is_none());
        if let Some(existing_id) = self.id_of(name).or_else(|| self.id_of(&rank?)) {
            self.names[existing_id].clone_from(name);
            return Some(existing_id as u8);
        }
        let free_rank =
            (0..MONITORS_MAX as u8).find(|rank| self.monitors.iter().all(|monitor| monitor.rank != Some(*rank)));
        (self.names.len() < MONITORS_MAX).then(|| {
            let (rank, periods) =
                (latest.monitors[id].rank.and(free_rank), vec![Period(0, Status::Unknown, Known::Unknown)]);
            self.names.push(name.clone());
            self.monitors.push(Monitor { rank, periods, ..Monitor::default() });
            self.names.len() as u8 - 1
        })
    }

    /// Renumbers the monitors of a single-instant recording: monitor `i` becomes `new_ids[i]`, an index into `names`.
    fn renumber(&mut self, new_ids: &[u8], names: &[String]) {
        let old_monitors = std::mem::replace(&mut self.monitors, vec![Monitor::default(); names.len()]);
        for (monitor, id) in old_monitors.into_iter().zip(new_ids) {
            self.monitors[usize::from(*id)] = monitor;
        }
        let ids_in_elections =
            self.elections.iter_mut().flat_map(|election| election.winner.iter_mut().chain(&mut election.quorum));
        ids_in_elections.chain(self.groups.iter_mut().flatten()).for_each(|id| *id = new_ids[usize::from(*id)]);
        self.names = names.to_vec();
    }
}
