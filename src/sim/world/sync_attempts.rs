//! Counts a monitor's consecutive syncs, to recognize one that never catches up.

use monscope_mon::effect::Outcome;
use monscope_mon::{Branch, State, Time};

use crate::{Event, EventId};

/// The number of consecutive syncs that make a loop. Two are normal, if the first provider is itself behind.
const MIN_SYNCS_IN_LOOP: u32 = 3;

/// Why a monitor had to synchronize again.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SyncSetback {
    /// The sync finished, but the monitor was again more than `paxos_max_join_drift` versions behind.
    #[default]
    Drift,
    /// The sync finished, but a peer had already trimmed the next version.
    Trimmed,
    Timeout,
    /// The provider ended the sync.
    Interrupted,
}

/// The syncs that a monitor has started since it was last up to date.
#[derive(Clone, Copy, Debug, Default)]
pub struct SyncAttempts {
    count: u32,
    /// Why the latest sync failed, or `None` if it finished or is in progress.
    failure: Option<SyncSetback>,
    /// Why the latest sync was needed.
    pub setback: SyncSetback,
    /// The start of the sync that made a loop of them.
    pub loop_event: Option<EventId>,
    /// When the monitor was last seen synchronizing.
    pub last_active: Option<Time>,
}

impl SyncAttempts {
    /// Updates the count with an input that the monitor has handled.
    pub(super) fn record(&mut self, event: &Event, outcome: &Outcome) {
        if self.count == 0 && event.state != State::Synchronizing {
            return;
        }

        let has_taken = |branch| outcome.path.steps().iter().any(|step| step.branch == branch);
        // A monitor that is up to date calls an election, or asks to be added to the monmap.
        if !event.state.is_searching() || has_taken(Branch::Reply10b) {
            *self = Self::default();
            return;
        }

        if event.state == State::Synchronizing || event.state_before == State::Synchronizing {
            self.last_active = Some(event.at);
        }
        if has_taken(Branch::SyncStart) {
            self.record_start(event.id, has_taken(Branch::SyncStartFull));
        } else if has_taken(Branch::SyncTimeout) {
            self.failure = Some(SyncSetback::Timeout);
        } else if has_taken(Branch::NoCookie) {
            self.failure = Some(SyncSetback::Interrupted);
        }
    }

    fn record_start(&mut self, event: EventId, is_full: bool) {
        self.setback = match self.failure.take() {
            Some(failure) => failure,
            None if is_full => SyncSetback::Trimmed,
            None => SyncSetback::Drift,
        };
        self.count += 1;
        if self.count == MIN_SYNCS_IN_LOOP {
            self.loop_event = Some(event);
        }
    }
}
