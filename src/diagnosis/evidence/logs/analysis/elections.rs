//! Reconstructs each election from the logs: which monitor called it, why, and which monitor won.

use monscope_core::input::instant::Instant;

use super::merge::{MergedEvent, MergedLog};
use super::victories::{Victory, started_round};
use crate::evidence::logs::model::{Certainty, Election, Reason};
use crate::evidence::logs::parse::event::EventKind;

const SECOND: i64 = 1_000_000;

/// Maximum delay from a cause, such as a timeout, to the election call. The monitor probes in between.
const MAX_CAUSE_DELAY_US: i64 = 3 * SECOND;
/// Maximum delay for an election call to be treated as a reaction to an earlier call. It is just under one second, so
/// that with whole-second timestamps only calls in the same second qualify.
const MAX_REACTION_US: i64 = SECOND * 99 / 100;
/// Maximum delay between a monitor's election call and the line with its epoch.
const MAX_EPOCH_DELAY_US: i64 = SECOND / 20;
/// Maximum time before a monitor retries an undecided election.
pub(super) const MAX_ROUND_US: i64 = 20 * SECOND;
/// The election epoch after a new cluster's first election.
const FIRST_VICTORY_EPOCH: u32 = 2;
/// Maximum delay from a monitor's start to an election call that is attributed to that start.
const MAX_STARTUP_US: i64 = 600 * SECOND;

/// Whether the event shows a monitor calling an election or starting a new round.
pub(crate) fn is_call(event: &MergedEvent) -> bool {
    matches!(
        event.kind,
        EventKind::ElectionCall | EventKind::RoundStarted | EventKind::RoundBumped | EventKind::FirstBoot
    )
}

/// Returns all elections. If `initial_victory` is given, the first entry is the quorum at the start of the logs.
pub(crate) fn find(merged_log: &MergedLog, initial_victory: Option<&Victory>, victories: &[Victory]) -> Vec<Election> {
    let mut elections: Vec<Election> = Vec::new();
    if let Some(initial_victory) = initial_victory {
        elections.push(Election {
            at: initial_victory.at,
            won_by: initial_victory.winner,
            quorum: Some(initial_victory.quorum.clone()),
            ..Election::default()
        });
    }

    let mut previous_victory = initial_victory;
    let mut remaining_events = merged_log.events.as_slice();
    for victory in victories {
        let (events, later_events) =
            remaining_events.split_at(remaining_events.partition_point(|event| event.at <= victory.at));
        let election_events = ElectionEvents { merged_log, events, previous_victory, victory: Some(victory) };
        elections.push(election_events.to_election(elections.last()));
        previous_victory = Some(victory);
        remaining_events = later_events;
    }

    let trailing_events = ElectionEvents { merged_log, events: remaining_events, previous_victory, victory: None };
    // Report an unfinished election only if a quorum member took part, because the quorum may ignore other calls.
    let has_started =
        trailing_events.events.iter().any(|event| is_call(event) && trailing_events.was_in_quorum(event.mon));
    if has_started {
        elections.push(trailing_events.to_election(elections.last()));
    }
    elections
}

/// Whether the event is a timeout, command or startup, any of which makes a monitor call an election.
fn can_cause_election(event: &MergedEvent) -> bool {
    event.kind.is_timeout() || matches!(event.kind, EventKind::QuorumExit | EventKind::QuorumEnter | EventKind::Started)
}

const UNKNOWN_REASON: (Reason, Certainty) = (Reason::Unknown, Certainty::Unknown);

/// The events of one election.
struct ElectionEvents<'a> {
    merged_log: &'a MergedLog,
    /// The events between the previous victory and this one.
    events: &'a [MergedEvent],
    previous_victory: Option<&'a Victory>,
    /// `None` if the election has no winner yet.
    victory: Option<&'a Victory>,
}

impl ElectionEvents<'_> {
    /// Whether `mon` was in the previous quorum, or that quorum is unknown.
    fn was_in_quorum(&self, mon: usize) -> bool {
        self.previous_victory.is_none_or(|previous| previous.quorum.is_empty() || previous.quorum.contains(&mon))
    }

    fn to_election(&self, previous_election: Option<&Election>) -> Election {
        let Some(first_call) = self.first_call() else { return self.election_without_call(previous_election) };
        let (reason, certainty) = self.find_reason(first_call);

        let mut rounds: Vec<u32> = self.calls_from(first_call).filter_map(started_round).collect();
        rounds.sort_unstable();
        rounds.dedup();

        let mut election = Election {
            at: first_call.at,
            called_by: self.independent_callers(first_call),
            reason,
            reason_certainty: certainty,
            epoch: rounds.last().copied(),
            last_called_at: self.calls_from(first_call).map(|call| call.at).max().unwrap_or(first_call.at),
            rounds: rounds.len().max(1) as u32,
            lines: vec![first_call.line],
            ..Election::default()
        };
        if let Some(victory) = self.victory {
            election.record_victory(victory);
        }
        election
    }

    fn calls_from(&self, first_call: &MergedEvent) -> impl Iterator<Item = &MergedEvent> {
        self.events.iter().filter(|event| is_call(event) && event.at >= first_call.at)
    }

    /// Returns the monitor that started the election, and those that had their own cause to call it at the same time.
    fn independent_callers(&self, first_call: &MergedEvent) -> Vec<usize> {
        let mut callers = vec![self.proposer_without_log(first_call).unwrap_or(first_call.mon)];
        for call in self.calls_from(first_call).take_while(|call| call.at.since(first_call.at) <= MAX_REACTION_US) {
            if !callers.contains(&call.mon) && self.find_cause(call).is_some() {
                callers.push(call.mon);
            }
        }
        callers
    }

    /// Builds the election for a victory with no logged call: two monitors won with the same votes, or the log begins
    /// during the election.
    fn election_without_call(&self, previous_election: Option<&Election>) -> Election {
        let Some(victory) = self.victory else { return Election::default() };
        let mut election = Election { at: victory.at, last_called_at: victory.at, rounds: 1, ..Election::default() };
        election.record_victory(victory);

        if let Some(previous) = previous_election
            && victory.at.since(previous.victory_or_start()) < 10 * SECOND
            && previous.won_by != victory.winner
            && !previous.called_by.is_empty()
        {
            // Both victories came from the same call.
            election.at = previous.at;
            election.called_by = previous.called_by.clone();
            election.reason = previous.reason;
            election.reason_certainty = previous.reason_certainty;
        }
        election
    }

    /// Returns the call that started the election: the first by a member of the previous quorum, or a call just before
    /// it.
    fn first_call(&self) -> Option<&MergedEvent> {
        let mut calls = self.events.iter().filter(|event| is_call(event));
        let member_call = calls.clone().find(|event| self.was_in_quorum(event.mon));
        let Some(member_call) = member_call else {
            // The quorum members' logs are missing, so use another monitor's call from shortly before the victory.
            let won_at = self.victory?.at;
            return calls.find(|event| won_at.since(event.at) < 10 * SECOND);
        };

        let first_call = calls.find(|event| member_call.at.since(event.at) <= MAX_REACTION_US)?;
        // Calls can share a timestamp. Prefer one with a logged cause, and then one from outside the quorum.
        let simultaneous_calls = calls.take_while(|event| event.at == first_call.at).take(100);
        [first_call]
            .into_iter()
            .chain(simultaneous_calls)
            .min_by_key(|event| (self.find_cause(event).is_none(), self.was_in_quorum(event.mon)))
    }

    /// Returns the peer whose proposal triggered `first_call`, but only if that peer's log is missing.
    fn proposer_without_log(&self, first_call: &MergedEvent) -> Option<usize> {
        let earlier_events = self.events.iter().rev().skip_while(|event| event.at > first_call.at);
        let mut recent_events = earlier_events.take_while(|event| first_call.at.since(event.at) <= SECOND / 20);
        let proposal = recent_events.find(|event| {
            matches!(event.kind, EventKind::ProposalReceived | EventKind::OldProposal)
                && event.mon == first_call.mon
                && event.line < first_call.line
        })?;
        let peer = proposal.peer?;
        if self.merged_log.mons[peer].log.is_some() {
            return None;
        }

        // Skip a peer whose calls appear in the cluster log, because `first_call` has already considered those.
        if self.events.iter().any(|event| is_call(event) && event.mon == peer && event.at <= first_call.at) {
            return None;
        }
        Some(peer)
    }

    /// Returns the timeout, command or startup that made the monitor call this election.
    fn find_cause(&self, call: &MergedEvent) -> Option<&MergedEvent> {
        let earlier_events = &self.events[..self.events.partition_point(|event| event.at <= call.at)];
        earlier_events.iter().rev().take(10_000).find(|event| {
            let max_delay_us = if event.kind == EventKind::Started { MAX_STARTUP_US } else { MAX_CAUSE_DELAY_US };
            event.mon == call.mon && can_cause_election(event) && call.at.since(event.at) <= max_delay_us
        })
    }

    fn find_reason(&self, first_call: &MergedEvent) -> (Reason, Certainty) {
        if let Some(cause) = self.find_cause(first_call) {
            return self.reason_from_cause(cause);
        }

        let is_recent = |event: &&MergedEvent| (0..=MAX_CAUSE_DELAY_US).contains(&first_call.at.since(event.at));
        let recent_events = || self.events.iter().filter(is_recent);
        if recent_events()
            .any(|event| matches!(event.kind, EventKind::Command | EventKind::Joined | EventKind::Removed))
        {
            return (Reason::Monmap, Certainty::Observed);
        }
        if self.has_monmap_changed() {
            return (Reason::Monmap, Certainty::Inferred);
        }
        let has_old_proposal =
            recent_events().any(|event| event.kind == EventKind::OldProposal && event.mon == first_call.mon);
        if has_old_proposal || !self.was_in_quorum(first_call.mon) {
            return (Reason::Outsider, Certainty::Observed);
        }

        self.infer_reason(first_call)
    }

    fn reason_from_cause(&self, cause: &MergedEvent) -> (Reason, Certainty) {
        match cause.kind {
            EventKind::LeaseTimeout if self.was_leader_busy() => (Reason::SlowStore, Certainty::Inferred),
            EventKind::LeaseTimeout if cause.is_writing && self.lost_other_peon(cause.mon) => {
                (Reason::PeonLost, Certainty::Inferred)
            }
            EventKind::LeaseTimeout => (Reason::Lease, Certainty::Observed),
            EventKind::LeaseAckTimeout => (Reason::PeonLost, Certainty::Observed),
            EventKind::CollectTimeout => (Reason::CollectTimeout, Certainty::Observed),
            EventKind::AcceptTimeout => (Reason::AcceptTimeout, Certainty::Observed),
            EventKind::QuorumExit => (Reason::QuorumExit, Certainty::Observed),
            EventKind::QuorumEnter => (Reason::QuorumEnter, Certainty::Observed),
            _ => (Reason::Restart, Certainty::Observed),
        }
    }

    /// Infers the reason for a call that no log line explains.
    fn infer_reason(&self, first_call: &MergedEvent) -> (Reason, Certainty) {
        if !self.has_logged_epoch(first_call) {
            return self.reason_from_quorums(first_call);
        }

        // Blame a monmap change: a new cluster's first leader commits the initial monmap, which causes another
        // election.
        if self.previous_victory.is_some_and(|previous| previous.epoch == Some(FIRST_VICTORY_EPOCH)) {
            return (Reason::Monmap, Certainty::Inferred);
        }
        // The calling monitor is retrying the previous election, so it missed that victory and is out of quorum.
        if first_call.kind != EventKind::ElectionCall && self.is_retry(first_call) {
            return (Reason::Outsider, Certainty::Inferred);
        }
        // The calling monitor's own log is available and shows no timeout, so a timeout cannot be the reason.
        match self.reason_from_quorums(first_call) {
            (Reason::Outsider, certainty) => (Reason::Outsider, certainty),
            _ => UNKNOWN_REASON,
        }
    }

    /// Whether the calling monitor logged the round's epoch, which only its own log contains.
    fn has_logged_epoch(&self, call: &MergedEvent) -> bool {
        self.events
            .iter()
            .skip_while(|event| event.at < call.at)
            .take_while(|event| event.at.since(call.at) <= MAX_EPOCH_DELAY_US)
            .any(|event| event.mon == call.mon && started_round(event).is_some())
    }

    /// Whether the monmap epoch rose by one. Every monmap change causes an election, even if its command is not logged.
    fn has_monmap_changed(&self) -> bool {
        let (Some(previous), Some(victory)) = (self.previous_victory, self.victory) else { return false };
        let Some(old_monmap) = self.merged_log.monmap_after(previous.at) else { return false };
        let Some(new_monmap) = self.merged_log.monmap_after(victory.at) else { return false };
        new_monmap.number.checked_sub(old_monmap.number) == Some(1)
    }

    /// Whether the same monitor also called an election shortly before `first_call`. If not, its log may just begin
    /// here or lack lines.
    fn is_retry(&self, first_call: &MergedEvent) -> bool {
        let earlier_events = self.merged_log.events_before(first_call.at).iter().rev();
        earlier_events
            .take_while(|event| first_call.at.since(event.at) <= MAX_ROUND_US)
            .any(|event| event.mon == first_call.mon && is_call(event))
    }

    /// Whether the leader won again with `peon` but without another peon. That explains a lease timeout on `peon`,
    /// because a leader sends no leases while it waits for a failed peon.
    fn lost_other_peon(&self, peon: usize) -> bool {
        let (Some(previous), Some(victory)) = (self.previous_victory, self.victory) else { return false };
        previous.winner == victory.winner
            && victory.quorum.contains(&peon)
            && previous.quorum.iter().any(|mon| !victory.quorum.contains(mon))
    }

    /// Whether all peons timed out during a write, and the same leader then won with the same quorum.
    fn was_leader_busy(&self) -> bool {
        let Some(victory) = self.victory else { return false };
        let leader = self.previous_victory.and_then(|previous| previous.winner).or(victory.quorum.first().copied());
        let is_reelected =
            leader == victory.winner && self.previous_victory.is_none_or(|previous| previous.quorum == victory.quorum);

        let mut timeouts = self.events.iter().filter(|event| event.kind == EventKind::LeaseTimeout);
        let timeout_count = timeouts.clone().count();
        let have_all_peons_timed_out = timeout_count > 0 && timeout_count + 1 == victory.quorum.len();
        is_reelected && have_all_peons_timed_out && timeouts.all(|event| event.is_writing)
    }

    /// Infers the election's reason by comparing the old and new quorums, for logs that state no reason.
    fn reason_from_quorums(&self, first_call: &MergedEvent) -> (Reason, Certainty) {
        let (Some(previous), Some(victory)) = (self.previous_victory, self.victory) else { return UNKNOWN_REASON };
        if previous.quorum.is_empty() || victory.quorum.is_empty() {
            return UNKNOWN_REASON;
        }

        let has_left_quorum = |mon: usize| !victory.quorum.contains(&mon);
        if previous.winner.is_some_and(|leader| has_left_quorum(leader) && first_call.mon != leader) {
            return (Reason::Lease, Certainty::Inferred);
        }
        let has_new_member = victory.quorum.iter().any(|mon| !previous.quorum.contains(mon));
        if has_new_member {
            return (Reason::Outsider, Certainty::Inferred);
        }

        // Do not treat a peon as lost if it joined the election at once, because it was still responding.
        let first_events = self.merged_log.between(first_call.at, first_call.at.plus(MAX_REACTION_US));
        let has_reacted = |mon: usize| first_events.iter().any(|event| event.mon == mon && is_call(event));
        if previous.quorum.iter().any(|mon| has_left_quorum(*mon) && !has_reacted(*mon)) {
            return (Reason::PeonLost, Certainty::Inferred);
        }
        UNKNOWN_REASON
    }
}

impl Election {
    /// Whether the election is known to have had a winner.
    pub(super) fn is_decided(&self) -> bool {
        self.won_by.is_some() || self.has_victory_epoch()
    }

    /// When the election was won, or when it began if that is unknown.
    pub(super) fn victory_or_start(&self) -> Instant {
        self.won_at.unwrap_or(self.at)
    }

    /// The members of the resulting quorum, or none if it is unknown.
    pub(super) fn known_members(&self) -> &[usize] {
        self.quorum.as_deref().unwrap_or_default()
    }

    fn record_victory(&mut self, victory: &Victory) {
        self.won_by = victory.winner;
        self.epoch = victory.epoch;
        self.lines.extend(victory.line);
        if !victory.quorum.is_empty() {
            self.quorum = Some(victory.quorum.clone());
        }
        if victory.has_exact_time {
            self.won_at = Some(victory.at);
        }
    }
}

impl Default for Election {
    fn default() -> Self {
        Self {
            at: Instant::default(),
            called_by: Vec::new(),
            reason: Reason::Unknown,
            reason_certainty: Certainty::Unknown,
            won_by: None,
            quorum: None,
            epoch: None,
            won_at: None,
            last_called_at: Instant::default(),
            rounds: 0,
            lines: Vec::new(),
        }
    }
}
