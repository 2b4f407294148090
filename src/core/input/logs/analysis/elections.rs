//! Reconstructs each election from the logs: which monitor called it, why, and which monitor won.

use crate::input::logs::analysis::merge::{MergedEvent, MergedLog};
use crate::input::logs::analysis::victories::{Victory, started_round};
use crate::input::logs::model::{Election, Reason, Sure};
use crate::input::logs::parse::event::EventKind;
use crate::input::logs::parse::instant::Instant;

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
pub(in crate::input) fn is_call(event: &MergedEvent) -> bool {
    matches!(
        event.kind,
        EventKind::ElectionCall | EventKind::RoundStarted | EventKind::RoundBumped | EventKind::FirstBoot
    )
}

/// Returns all elections. If `initial_victory` is given, the first entry is the quorum at the start of the logs.
pub(in crate::input) fn find(
    merged_log: &MergedLog,
    initial_victory: Option<&Victory>,
    victories: &[Victory],
) -> Vec<Election> {
    let to_election = |initial_victory: &Victory| Election {
        at: initial_victory.at,
        won_by: initial_victory.winner,
        quorum: Some(initial_victory.quorum.clone()),
        ..Election::default()
    };
    let mut elections: Vec<Election> = initial_victory.map(to_election).into_iter().collect();
    let mut start_index = 0;
    for (index, victory) in victories.iter().enumerate() {
        let end_index = merged_log.events.partition_point(|event| event.at <= victory.at);
        let previous_victory = index.checked_sub(1).map(|index| &victories[index]).or(initial_victory);
        let election_events = ElectionEvents {
            merged_log,
            events: &merged_log.events[start_index..end_index.max(start_index)],
            previous_victory,
            victory: Some(victory),
        };
        elections.push(election_events.to_election(elections.last()));
        start_index = end_index.max(start_index);
    }
    let trailing_events = ElectionEvents {
        merged_log,
        events: &merged_log.events[start_index..],
        previous_victory: victories.last().or(initial_victory),
        victory: None,
    };
    // Report an unfinished election only if a quorum member took part, because the quorum may ignore other calls.
    let has_started =
        trailing_events.events.iter().any(|event| is_call(event) && trailing_events.was_in_quorum(event.mon));
    if has_started {
        elections.push(trailing_events.to_election(elections.last()));
    }
    elections
}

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
        let calls = self.events.iter().filter(|event| is_call(event) && event.at >= first_call.at);
        let tried_at = calls.clone().map(|event| event.at).max().unwrap_or(first_call.at);
        let rounds = calls.clone().filter_map(started_round);
        let last_round = rounds.clone().max();
        let mut distinct_rounds: Vec<u32> = rounds.collect();
        distinct_rounds.sort_unstable();
        distinct_rounds.dedup();
        let mut called_by = vec![self.proposer_without_log(first_call).unwrap_or(first_call.mon)];
        for event in calls.take_while(|event| event.at.since(first_call.at) <= MAX_REACTION_US) {
            if !called_by.contains(&event.mon) && self.find_cause(event).is_some() {
                called_by.push(event.mon);
            }
        }
        let victory = self.victory;
        Election {
            at: first_call.at,
            called_by,
            reason,
            reason_is: certainty,
            won_by: victory.and_then(|victory| victory.winner),
            quorum: victory.map(|victory| victory.quorum.clone()).filter(|quorum| !quorum.is_empty()),
            epoch: victory.map_or(last_round, |victory| victory.epoch),
            won_at: victory.filter(|victory| victory.has_exact_time).map(|victory| victory.at),
            tried_at,
            rounds: distinct_rounds.len().max(1) as u32,
            lines: [Some(first_call.line), victory.and_then(|victory| victory.line)].into_iter().flatten().collect(),
        }
    }

    /// Builds the election for a victory with no logged call: two monitors won with the same votes, or the log begins
    /// during the election.
    fn election_without_call(&self, previous_election: Option<&Election>) -> Election {
        let Some(victory) = self.victory else { return Election::default() };
        let concurrent_election = previous_election.filter(|previous| {
            let is_recent = victory.at.since(previous.won_at.unwrap_or(previous.at)) < 10 * SECOND;
            is_recent && previous.won_by != victory.winner && !previous.called_by.is_empty()
        });
        Election {
            at: concurrent_election.map_or(victory.at, |election| election.at),
            called_by: concurrent_election.map(|election| election.called_by.clone()).unwrap_or_default(),
            reason: concurrent_election.map_or(Reason::Unknown, |election| election.reason),
            reason_is: concurrent_election.map_or(Sure::Unknown, |election| election.reason_is),
            won_by: victory.winner,
            quorum: Some(victory.quorum.clone()).filter(|quorum| !quorum.is_empty()),
            epoch: victory.epoch,
            won_at: victory.has_exact_time.then_some(victory.at),
            tried_at: victory.at,
            rounds: 1,
            lines: victory.line.into_iter().collect(),
        }
    }

    /// Returns the call that started the election: the first by a member of the previous quorum, or a call just before
    /// it.
    fn first_call(&self) -> Option<&MergedEvent> {
        let mut calls = self.events.iter().filter(|event| is_call(event));
        let member_call = calls.clone().find(|event| self.was_in_quorum(event.mon));
        let Some(member_call) = member_call else {
            // The quorum members' logs are missing, so use another monitor's call from shortly before the victory.
            let won_at = self.victory?.at;
            return calls.find(|event| won_at.since(event.at) < 10 * SECOND).or(calls.next_back());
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
        let is_recent = |event: &&MergedEvent| (0..=SECOND / 20).contains(&first_call.at.since(event.at));
        let is_proposal = |event: &&MergedEvent| {
            matches!(event.kind, EventKind::ProposalReceived | EventKind::OldProposal)
                && event.mon == first_call.mon
                && event.line < first_call.line
        };
        let peer = self
            .events
            .iter()
            .rev()
            .skip_while(|event| event.at > first_call.at)
            .take_while(is_recent)
            .find(is_proposal)?
            .peer?;
        self.merged_log.mons[peer].log.is_none().then_some(peer).filter(|peer| {
            // Skip a peer whose calls appear in the cluster log, because `first_call` has already considered those.
            !self.events.iter().any(|event| is_call(event) && event.mon == *peer && event.at <= first_call.at)
        })
    }

    /// Returns the timeout, command or startup that made the monitor call this election.
    fn find_cause(&self, call: &MergedEvent) -> Option<&MergedEvent> {
        let is_cause = |event: &&MergedEvent| {
            event.mon == call.mon
                && matches!(
                    event.kind,
                    EventKind::LeaseTimeout
                        | EventKind::LeaseAckTimeout
                        | EventKind::CollectTimeout
                        | EventKind::AcceptTimeout
                        | EventKind::QuorumExit
                        | EventKind::QuorumEnter
                        | EventKind::Started
                )
        };
        let max_delay =
            |event: &MergedEvent| if event.kind == EventKind::Started { MAX_STARTUP_US } else { MAX_CAUSE_DELAY_US };
        let events = &self.events[..self.events.partition_point(|event| event.at <= call.at)];
        events.iter().rev().take(10_000).filter(is_cause).find(|event| call.at.since(event.at) <= max_delay(event))
    }

    fn find_reason(&self, first_call: &MergedEvent) -> (Reason, Sure) {
        let logged_reason = |reason| (reason, Sure::InLog);
        if let Some(cause) = self.find_cause(first_call) {
            return match cause.kind {
                EventKind::LeaseTimeout if self.was_leader_busy() => (Reason::SlowStore, Sure::Concluded),
                EventKind::LeaseTimeout if cause.is_writing && self.lost_other_peon(cause.mon) => {
                    (Reason::PeonLost, Sure::Concluded)
                }
                EventKind::LeaseTimeout => logged_reason(Reason::Lease),
                EventKind::LeaseAckTimeout => logged_reason(Reason::PeonLost),
                EventKind::CollectTimeout => logged_reason(Reason::CollectTimeout),
                EventKind::AcceptTimeout => logged_reason(Reason::AcceptTimeout),
                EventKind::QuorumExit => logged_reason(Reason::QuorumExit),
                EventKind::QuorumEnter => logged_reason(Reason::QuorumEnter),
                _ => logged_reason(Reason::Restart),
            };
        }
        let is_recent = |event: &&MergedEvent| (0..=MAX_CAUSE_DELAY_US).contains(&first_call.at.since(event.at));
        let mut recent_events = self.events.iter().filter(is_recent);
        if recent_events
            .clone()
            .any(|event| matches!(event.kind, EventKind::Command | EventKind::Joined | EventKind::Removed))
        {
            return logged_reason(Reason::Monmap);
        }
        if self.has_monmap_changed() {
            return (Reason::Monmap, Sure::Concluded);
        }
        if recent_events.any(|event| event.kind == EventKind::OldProposal && event.mon == first_call.mon)
            || !self.was_in_quorum(first_call.mon)
        {
            return logged_reason(Reason::Outsider);
        }
        // Check whether the calling monitor logged the round's epoch. If so, its own log is available and shows no
        // timeout, so a timeout cannot be the reason.
        let following_events = self
            .events
            .iter()
            .skip_while(|event| event.at < first_call.at)
            .take_while(|event| event.at.since(first_call.at) <= MAX_EPOCH_DELAY_US);
        match following_events.filter(|event| event.mon == first_call.mon).find_map(started_round) {
            None => self.reason_from_quorums(first_call),
            // Blame a monmap change: a new cluster's first leader commits the initial monmap, which causes another
            // election.
            Some(_) if self.previous_victory.is_some_and(|previous| previous.epoch == Some(FIRST_VICTORY_EPOCH)) => {
                (Reason::Monmap, Sure::Concluded)
            }
            // The calling monitor is retrying the previous election, so it missed that victory and is out of quorum.
            Some(_) if first_call.kind != EventKind::ElectionCall && self.is_retry(first_call) => {
                (Reason::Outsider, Sure::Concluded)
            }
            Some(_) => match self.reason_from_quorums(first_call) {
                (Reason::Outsider, certainty) => (Reason::Outsider, certainty),
                _ => Default::default(),
            },
        }
    }

    /// Whether the monmap epoch rose by one. Every monmap change causes an election, even if its command is not logged.
    fn has_monmap_changed(&self) -> bool {
        let monmap_epoch_after = |victory: Option<&Victory>| Some(self.merged_log.monmap_after(victory?.at)?.number);
        monmap_epoch_after(self.previous_victory)
            .zip(monmap_epoch_after(self.victory))
            .is_some_and(|(old, new)| new.checked_sub(old) == Some(1))
    }

    /// Whether the same monitor also called an election shortly before `first_call`. If not, its log may just begin
    /// here or lack lines.
    fn is_retry(&self, first_call: &MergedEvent) -> bool {
        let events = &self.merged_log.events;
        let earlier_events = events[..events.partition_point(|event| event.at < first_call.at)].iter().rev();
        let mut earlier_events = earlier_events.take_while(|event| first_call.at.since(event.at) <= MAX_ROUND_US);
        earlier_events.any(|event| event.mon == first_call.mon && is_call(event))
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
        let (Some(victory), mut timeouts) =
            (self.victory, self.events.iter().filter(|event| event.kind == EventKind::LeaseTimeout).peekable())
        else {
            return false;
        };
        let leader = self.previous_victory.and_then(|previous| previous.winner).or(victory.quorum.first().copied());
        let is_reelected =
            leader == victory.winner && self.previous_victory.is_none_or(|previous| previous.quorum == victory.quorum);
        let timeout_count = timeouts.clone().count();
        timeouts.peek().is_some()
            && timeouts.all(|event| event.is_writing)
            && is_reelected
            && timeout_count + 1 == victory.quorum.len()
    }

    /// Infers the election's reason by comparing the old and new quorums, for logs that state no reason.
    fn reason_from_quorums(&self, first_call: &MergedEvent) -> (Reason, Sure) {
        let (Some(previous), Some(victory)) = (self.previous_victory, self.victory) else { return Default::default() };
        if previous.quorum.is_empty() || victory.quorum.is_empty() {
            return Default::default();
        }
        let has_left_quorum = |mon: &usize| !victory.quorum.contains(mon);
        let has_new_member = victory.quorum.iter().any(|mon| !previous.quorum.contains(mon));
        // Do not treat a peon as lost if it joined the election at once, because it was still responding.
        let first_events = self.merged_log.between(first_call.at, first_call.at.plus(MAX_REACTION_US));
        let is_lost =
            |mon: &usize| has_left_quorum(mon) && !first_events.iter().any(|event| event.mon == *mon && is_call(event));
        match previous.winner {
            Some(leader) if has_left_quorum(&leader) && first_call.mon != leader => (Reason::Lease, Sure::Concluded),
            _ if has_new_member => (Reason::Outsider, Sure::Concluded),
            _ if previous.quorum.iter().any(is_lost) => (Reason::PeonLost, Sure::Concluded),
            _ => Default::default(),
        }
    }
}

impl Election {
    /// Whether the election is known to have had a winner.
    pub(super) fn is_decided(&self) -> bool {
        self.won_by.is_some() || self.has_victory_epoch()
    }
}

impl Default for Election {
    fn default() -> Self {
        Self {
            at: Instant::default(),
            called_by: Vec::new(),
            reason: Reason::Unknown,
            reason_is: Sure::Unknown,
            won_by: None,
            quorum: None,
            epoch: None,
            won_at: None,
            tried_at: Instant::default(),
            rounds: 0,
            lines: Vec::new(),
        }
    }
}
