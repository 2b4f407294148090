//! Appends the state from the diagnosis report to a recording of logs, so that the final frame agrees with the report.

use super::{Monitor, Origin, Period, QuorumStatus, Recording, Status};
use crate::diagnosis::{Cause, Report};
use crate::input::observation::Evidence;
use crate::mon::Time;
use crate::mon::rank::MONITORS_MAX;
use crate::status_import::observation::parse_rank_placeholder;
use crate::text::Lang;
use crate::view::EvidenceLevel;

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

        for finding in &report.findings {
            recording.add_marks(finding, lang);
        }
        Some(recording)
    }

    /// Changes the final state from down to unknown for monitors that the report finds absent or hung. The log analysis
    /// assumes that a monitor stopped when its log ends, but a hung monitor stops logging too.
    fn retract_unconfirmed_stops(&mut self, report: &Report) {
        let uncertain_findings =
            report.findings.iter().filter(|finding| matches!(finding.kind, Cause::Absent | Cause::Hung));
        for name in uncertain_findings.flat_map(|finding| &finding.monitors) {
            let last_period = self.id_of(name).and_then(|id| self.monitors[id].periods.last_mut());
            if let Some(period) = last_period
                && period.status() == Status::Down
            {
                *period = Period(period.start_us(), Status::Unknown, EvidenceLevel::Unknown);
            }
        }
    }

    fn append_latest_state(&mut self, mut latest: Self) {
        let mut new_ids = Vec::new();
        for id in 0..latest.names.len() {
            let Some(new_id) = self.find_or_add_monitor(&latest, id) else { return };
            new_ids.push(new_id);
        }

        let has_known_ranks = latest.monitors.iter().any(|monitor| monitor.is_rank_known);
        latest.renumber(&new_ids, &self.names);
        // If the report has no ranks, keep those from the logs, so that the monitors don't move in the cluster view.
        if !has_known_ranks {
            latest.copy_ranks_from(&self.monitors);
        }

        // Without status output, the loss of quorum was found in the logs, so their last outage still applies.
        if latest.origin == Origin::Status(QuorumStatus::Lost) && !self.has_status {
            latest.outages.extend(self.outages.last());
        }

        self.end_us += LATEST_STATE_DURATION_US;
        self.latest = Some(Box::new(latest));
    }

    /// Takes the ranks from the logs, except for the monitors that the report shows to be outside the monmap.
    fn copy_ranks_from(&mut self, logged_monitors: &[Monitor]) {
        for (monitor, logged_monitor) in self.monitors.iter_mut().zip(logged_monitors) {
            let is_in_report = !monitor.periods.is_empty();
            if monitor.rank.is_some() || !is_in_report {
                monitor.rank = logged_monitor.rank;
                monitor.is_rank_known = logged_monitor.is_rank_known;
            }
        }
    }

    /// Returns the final state from the diagnosis report, if `now` is past the end of the logs.
    pub(super) fn latest_state_at(&self, now: Time) -> Option<&Self> {
        let start_us = self.latest_state_start_us()?;
        if now.as_micros() >= start_us { self.latest.as_deref() } else { None }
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
        if let Some(existing_id) = self.id_of(name) {
            return Some(existing_id as u8);
        }
        if self.names.len() >= MONITORS_MAX {
            return None;
        }

        let is_in_monmap = latest.monitors[id].rank.is_some();
        let rank = if is_in_monmap { self.lowest_free_rank() } else { None };
        let periods = vec![Period(0, Status::Unknown, EvidenceLevel::Unknown)];
        self.names.push(name.clone());
        self.monitors.push(Monitor { rank, periods, ..Monitor::default() });
        Some(self.names.len() as u8 - 1)
    }

    fn lowest_free_rank(&self) -> Option<u8> {
        (0..MONITORS_MAX as u8).find(|rank| self.monitors.iter().all(|monitor| monitor.rank != Some(*rank)))
    }

    /// Renumbers the monitors of a single-instant recording: monitor `i` becomes `new_ids[i]`, an index into `names`.
    fn renumber(&mut self, new_ids: &[u8], names: &[String]) {
        let old_monitors = std::mem::replace(&mut self.monitors, vec![Monitor::default(); names.len()]);
        for (monitor, id) in old_monitors.into_iter().zip(new_ids) {
            self.monitors[usize::from(*id)] = monitor;
        }

        let ids_in_elections =
            self.elections.iter_mut().flat_map(|election| election.winner.iter_mut().chain(&mut election.quorum));
        for id in ids_in_elections.chain(self.groups.iter_mut().flatten()) {
            *id = new_ids[usize::from(*id)];
        }
        self.names = names.to_vec();
    }
}
