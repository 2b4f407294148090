//! Filters for the Log panel.

use monscope_core::mon::{Branch, Kind, MonId, Timer};
use monscope_core::sim::{Event, EventKind};
use monscope_core::text::Phrase;

use crate::phrase;

const PAXOS_MESSAGES: [Kind; 7] =
    [Kind::Collect, Kind::Last, Kind::Begin, Kind::Accept, Kind::Commit, Kind::Lease, Kind::LeaseAck];
const PAXOS_TIMERS: [Timer; 5] =
    [Timer::Collect, Timer::Accept, Timer::LeaseRenew, Timer::LeaseAck, Timer::LeaseTimeout];

/// A category of events that the log can be limited to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Kinds {
    /// All events except leases, lease renewals, pings and probes. Probe replies are included.
    #[default]
    Essential,
    All,
    /// Election messages, election timers and victories.
    Elections,
    Probes,
    Paxos,
    Sync,
    Timers,
    /// Messages that were lost or discarded by the receiver.
    Dropped,
    /// Events that changed a monitor's election epoch.
    Epochs,
    /// Actions by the user or the script, and commands sent to monitors.
    Actions,
}

impl Kinds {
    /// All variants, in menu order.
    pub const ALL: [Self; 10] = [
        Self::Essential,
        Self::All,
        Self::Elections,
        Self::Probes,
        Self::Paxos,
        Self::Sync,
        Self::Timers,
        Self::Dropped,
        Self::Epochs,
        Self::Actions,
    ];

    pub const fn phrase(self) -> Phrase {
        match self {
            Self::Essential => phrase::LogEssential,
            Self::All => phrase::LogAll,
            Self::Elections => phrase::LogElections,
            Self::Probes => phrase::LogProbes,
            Self::Paxos => phrase::LogPaxos,
            Self::Sync => phrase::LogSync,
            Self::Timers => phrase::LogTimers,
            Self::Dropped => phrase::LogThrownAway,
            Self::Epochs => phrase::LogEpochs,
            Self::Actions => phrase::LogDeeds,
        }
    }

    fn includes(self, event: &Event) -> bool {
        let has_message_kind = |kinds: &[Kind]| event.message.is_some_and(|kind| kinds.contains(&kind));
        match self {
            Self::All => true,
            Self::Essential => is_essential(event),
            Self::Elections => {
                has_message_kind(&[Kind::Propose, Kind::Ack, Kind::Victory, Kind::Nak])
                    || event.kind == EventKind::Victory
                    || event.timer == Some(Timer::Election)
            }
            Self::Probes => has_message_kind(&[Kind::Probe, Kind::ProbeReply]) || event.timer == Some(Timer::Probe),
            Self::Paxos => {
                has_message_kind(&PAXOS_MESSAGES)
                    || event.kind == EventKind::Write
                    || event.timer.is_some_and(|timer| PAXOS_TIMERS.contains(&timer))
            }
            Self::Sync => has_message_kind(&[Kind::Sync]) || event.timer == Some(Timer::Sync),
            Self::Timers => event.kind == EventKind::Timer,
            Self::Dropped => is_dropped(event),
            Self::Epochs => event.kind.is_handled() && event.epoch != event.epoch_before,
            Self::Actions => matches!(event.kind, EventKind::User | EventKind::Command),
        }
    }
}

/// The criteria that an event must meet to appear in the log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Filter {
    pub kinds: Kinds,
    /// The monitor to show, or `None` for all monitors.
    pub mon: Option<MonId>,
    /// Limits the log to events that took a branch whose ID starts with this text, such as `PROPOSE-5`. Case is
    /// ignored, and an empty string matches all events.
    pub branch: String,
}

impl Filter {
    /// Returns the filter for a cluster of `monitor_count` monitors. It shows all of them if its own is not among them.
    pub fn for_cluster(&self, monitor_count: usize) -> Self {
        Self { mon: self.mon.filter(|mon| mon.index() < monitor_count), ..self.clone() }
    }

    /// Whether an event matches the filter.
    pub(crate) fn matches(&self, event: &Event) -> bool {
        // Actions are shown regardless of the selected monitor.
        let matches_mon = |mon: MonId| event.mon == Some(mon) || event.kind == EventKind::User;
        self.kinds.includes(event)
            && self.mon.is_none_or(matches_mon)
            && (self.branch.is_empty() || event.branches().any(|branch| self.matches_branch(branch)))
    }

    fn matches_branch(&self, branch: Branch) -> bool {
        let prefix = branch.id().get(..self.branch.len());
        prefix.is_some_and(|prefix| prefix.eq_ignore_ascii_case(&self.branch))
    }
}

/// Returns `false` for routine traffic (leases, pings and probes), and `true` for all other events.
pub(crate) fn is_essential(event: &Event) -> bool {
    match event.kind {
        EventKind::Deliver | EventKind::Drop => {
            !matches!(event.message, Some(Kind::Lease | Kind::LeaseAck | Kind::Probe | Kind::Ping))
        }
        EventKind::Timer => !matches!(event.timer, Some(Timer::LeaseRenew | Timer::Ping)),
        _ => true,
    }
}

/// Whether a message was lost or discarded by its receiver.
fn is_dropped(event: &Event) -> bool {
    event.kind == EventKind::Drop || event.branch().is_some_and(discards_message)
}

const fn discards_message(branch: Branch) -> bool {
    matches!(
        branch,
        Branch::Gate2
            | Branch::Gate3
            | Branch::Dispatch1
            | Branch::Dispatch2
            | Branch::Dispatch3
            | Branch::Dispatch5
            | Branch::Dispatch9
            | Branch::Propose5aOff
            | Branch::Propose5b
            | Branch::Hack4
            | Branch::Hack5
            | Branch::Hack7
            | Branch::B2Strategy
            | Branch::B5Con
            | Branch::B5Mon
            | Branch::AProp0
            | Branch::APrefix2b
            | Branch::AConn1
            | Branch::AConn2
            | Branch::AConn4b
            | Branch::AAck4
            | Branch::ProbeFsid
            | Branch::PaxosGate2
            | Branch::PaxosGate3
            | Branch::PaxosGate5
            | Branch::HandleLast1
            | Branch::HandleBegin1
            | Branch::HandleAccept1
            | Branch::HandleAccept2
            | Branch::HandleLease1
            | Branch::HandleLeaseAck1
    )
}
