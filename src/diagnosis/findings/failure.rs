//! Decides whether the last evidence about a monitor is a failure.
//!
//! The rules discard the evidence against a member of the quorum. But status output has no timestamp, and may be older
//! than that evidence. The failures that are found here remain, so that such a status cannot hide them.

use monscope_core::input::instant::Instant;
use monscope_core::mon::State;
use monscope_core::status_import::cluster::ClusterView;

use super::monitor::{FATAL_MESSAGES, Monitor, is_check_cleared, is_newer};
use crate::evidence::observation::{Fact, Message, Observation, QuorumClaim};

/// A line that is older than this at the end of the logs is no longer considered current.
pub(super) const MAX_AGE_US: i64 = 3_600_000_000;

/// A failure from which the monitor is not known to have recovered.
#[derive(Clone, Copy)]
pub(crate) struct Failure<'a> {
    pub(crate) kind: FailureKind,
    pub(crate) evidence: &'a Observation,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum FailureKind {
    /// A query failed or timed out, or found that the process is not running.
    Query,
    /// The log ends with an exit.
    Exit,
    /// The monitor exited and has started again, but was not seen in a quorum since.
    Restart,
    /// The log ends with an exit, but the process is running again.
    UnloggedRestart,
    /// The log ends with a long time out of quorum.
    Stuck,
    /// The log ends out of quorum, but does not show that this has lasted long.
    FinalAbsence,
    /// A process list shows the monitor neither as healthy nor as stopped.
    NotReady,
    /// Any other sign that the monitor is out of quorum or unreachable.
    Departure,
}

impl FailureKind {
    /// Returns the kind of failure that a line shows on its own.
    pub(crate) fn of(line: &Observation) -> Option<Self> {
        match &line.fact {
            Fact::NoAnswer | Fact::Process { is_running: false } => Some(Self::Query),
            Fact::NotReady { .. } => Some(Self::NotReady),
            Fact::Message(Message::SocketRefused | Message::SocketMissing, _) => Some(Self::Query),
            // These errors come from a duplicate process, while the original keeps running.
            Fact::Message(Message::StoreLocked | Message::AddressInUse, _) => None,
            Fact::Message(message, _) if FATAL_MESSAGES.contains(message) => Some(Self::Exit),
            Fact::Message(Message::LeaseTimeout | Message::OutOfQuorum, _) => Some(Self::Departure),
            Fact::Message(Message::QuorumExit | Message::Loopback, _) => Some(Self::Departure),
            Fact::Ping { is_alive: false, is_firsthand: true } => Some(Self::Departure),
            // `Electing` is not enough, because a monitor can become a peon without logging the change.
            Fact::State(State::Probing | State::Synchronizing) => Some(Self::Departure),
            Fact::Answer(answer) if !answer.state.in_quorum() => Some(Self::Departure),
            _ => None,
        }
    }

    /// Whether the monitor's process may have stopped.
    pub(crate) const fn is_stop(self) -> bool {
        matches!(self, Self::Query | Self::Exit) || self.is_restart()
    }

    pub(crate) const fn is_restart(self) -> bool {
        matches!(self, Self::Restart | Self::UnloggedRestart)
    }
}

/// Returns the monitor's failures. The list is empty if the last evidence about it shows none.
pub(super) fn find<'a>(
    monitor: &Monitor<'a>,
    observations: &'a [Observation],
    logs_end: Option<Instant>,
) -> Vec<Failure<'a>> {
    let claims = observations.iter().filter_map(Observation::quorum_claim).collect();
    let log = monitor.without_status();
    let stuck_evidence = log.stuck_state().map(|(evidence, _)| evidence);
    let final_absence = log.final_absence(observations).map(|(evidence, _)| evidence);
    let history = History { monitor, log, stuck_evidence, final_absence, claims, observations, logs_end };

    let to_failure = |evidence| Some(Failure { kind: history.unresolved_kind(evidence)?, evidence });
    monitor.observations.iter().copied().filter_map(to_failure).collect()
}

/// The evidence that can show the end of a monitor's failure.
struct History<'a, 'b> {
    monitor: &'b Monitor<'a>,
    /// The monitor without its status output, which the methods of `Monitor` assume to be newer than any log.
    log: Monitor<'a>,
    stuck_evidence: Option<&'a Observation>,
    final_absence: Option<&'a Observation>,
    claims: Vec<QuorumClaim<'a>>,
    observations: &'a [Observation],
    logs_end: Option<Instant>,
}

impl History<'_, '_> {
    /// Returns the kind of failure that `line` shows, unless the failure has ended.
    fn unresolved_kind(&self, line: &Observation) -> Option<FailureKind> {
        let is_line = |evidence: &Observation| std::ptr::eq(evidence, line);
        let kind = if self.stuck_evidence.is_some_and(is_line) {
            FailureKind::Stuck
        } else if self.final_absence.is_some_and(is_line) {
            FailureKind::FinalAbsence
        } else {
            FailureKind::of(line)?
        };
        if self.has_later_status(line, kind) {
            return None;
        }

        match kind {
            FailureKind::Exit if self.log.is_superseded(line) => {
                // The monitor has restarted. A status above the exit does not show that it has rejoined the quorum.
                let is_unconfirmed = self.is_below_status(line) && !self.has_logged_return(line);
                is_unconfirmed.then_some(FailureKind::Restart)
            }
            FailureKind::Exit if self.is_running_after(line) => Some(FailureKind::UnloggedRestart),
            FailureKind::NotReady if self.is_running_after(line) => None,
            FailureKind::Departure if self.has_departure_ended(line) => None,
            _ => Some(kind),
        }
    }

    /// The status outputs that list the monitor in their quorum.
    fn statuses(&self) -> impl Iterator<Item = &QuorumClaim<'_>> {
        self.claims.iter().filter(|claim| !claim.is_from_log() && claim.contains(self.monitor.name))
    }

    fn is_below_status(&self, line: &Observation) -> bool {
        self.statuses().any(|status| line.is_after(status.observation))
    }

    /// Whether status output is known to be newer than `line`, by its position or by its election epoch.
    fn has_later_status(&self, line: &Observation, kind: FailureKind) -> bool {
        if self.has_later(line, |fact| matches!(fact, Fact::Answer(_))) {
            return true;
        }

        // `ceph health` names no members, but it confirms an earlier status that does.
        let has_later_ok = self
            .observations
            .iter()
            .any(|health| health.is_overall_health() && health.has_health("HEALTH_OK") && is_newer(health, line));

        // A status is also newer than `line` if its epoch is higher than that of a quorum which follows `line`.
        let later_claims = self.claims.iter().filter(|claim| is_newer(claim.observation, line));
        let first_later_epoch = later_claims.filter_map(|claim| claim.epoch).min();

        let is_order_enough = !self.outlasts_cluster_status(line, kind);
        self.statuses().any(|status| {
            let has_later_epoch = status.epoch.zip(first_later_epoch).is_some_and(|(epoch, first)| epoch > first);
            let is_below = has_later_ok || status.observation.is_after(line);
            has_later_epoch || (is_order_enough && is_below)
        })
    }

    /// Whether a log ends with this failure, which a status below it may not show yet: the other monitors take about
    /// 10 s to notice one. A clean shutdown is left to the rule for maintenance.
    fn outlasts_cluster_status(&self, line: &Observation, kind: FailureKind) -> bool {
        let is_kill = line.is_message(Message::Exited) || line.is_message(Message::OutOfMemory);
        let is_final_kill = is_kill && line.period.is_some() && !self.is_running_after(line);
        is_final_kill || matches!(kind, FailureKind::Stuck | FailureKind::FinalAbsence)
    }

    fn has_later(&self, line: &Observation, predicate: impl Fn(&Fact) -> bool) -> bool {
        self.monitor.observations.iter().any(|other| predicate(&other.fact) && is_newer(other, line))
    }

    fn is_running_after(&self, line: &Observation) -> bool {
        self.has_later(line, |fact| *fact == Fact::Process { is_running: true })
    }

    /// Whether the logs show the monitor in a quorum after `line`.
    fn has_logged_return(&self, line: &Observation) -> bool {
        self.log.return_after(line).is_some()
            || self.has_later(line, |fact| matches!(fact, Fact::Message(Message::BackInQuorum, _)))
    }

    fn has_departure_ended(&self, line: &Observation) -> bool {
        if self.has_logged_return(line) || self.is_cleared(line) {
            return true;
        }
        if self.is_below_status(line) {
            return false;
        }

        // The order is unknown, so the status is assumed to be newer, unless a recent message reports the departure.
        let is_old = line.at().zip(self.logs_end).is_some_and(|(at, end)| end.since(at) > MAX_AGE_US);
        match line.fact {
            // Health output lists every failing check.
            Fact::Message(Message::OutOfQuorum, _) if line.period.is_some() && self.has_health_output() => true,
            Fact::Message(Message::LeaseTimeout | Message::OutOfQuorum | Message::QuorumExit, _) => {
                is_old || self.log.is_superseded(line)
            }
            _ => true,
        }
    }

    /// Whether a later line replaces the state in `line`, or clears the condition that it reports.
    fn is_cleared(&self, line: &Observation) -> bool {
        match line.fact {
            Fact::State(_) => self.has_later(line, |fact| matches!(fact, Fact::State(_))),
            Fact::Message(Message::QuorumExit, _) => {
                self.has_later(line, |fact| matches!(fact, Fact::Message(Message::QuorumEnter, _)))
            }
            Fact::Message(Message::OutOfQuorum, _) => {
                let is_later_ok = |health: &Observation| health.has_health("HEALTH_OK") && health.is_after(line);
                is_check_cleared(self.observations, line, "MON_DOWN") || self.observations.iter().any(is_later_ok)
            }
            _ => false,
        }
    }

    fn has_health_output(&self) -> bool {
        self.observations.iter().any(Observation::is_overall_health)
    }
}
