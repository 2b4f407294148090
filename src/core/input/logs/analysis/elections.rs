//! Reconstructs each election, from its first call to its victory, and its reason.

use crate::input::logs::analysis::merge::{Act, Merged};
use crate::input::logs::analysis::victories::{Victory, round};
use crate::input::logs::parse::event::EventKind;
use crate::input::logs::parse::instant::Instant;
use crate::input::logs::run::{Election, Reason, Sure};

const SECOND: i64 = 1_000_000;

/// A call follows its cause within this time, because the monitor probes first.
const MAX_CAUSE_DELAY: i64 = 3 * SECOND;
/// A call this soon after another is a reaction to it. Calls in consecutive whole seconds do not count.
const MAX_REACTION: i64 = SECOND * 99 / 100;
/// A monitor logs its epoch within this time of its call.
const MAX_EPOCH_DELAY: i64 = SECOND / 20;
/// A monitor retries an election within this time.
pub(super) const MAX_ROUND: i64 = 20 * SECOND;
/// The epoch of the first victory of a cluster.
const FIRST_EPOCH: u32 = 2;
/// How long a monitor may probe after it starts.
const MAX_STARTUP: i64 = 600 * SECOND;

pub(in crate::input) fn is_call(act: &Act) -> bool {
    matches!(act.what, EventKind::Calls | EventKind::Round | EventKind::RoundBumped | EventKind::FirstBoot)
}

/// Returns all elections. If `initial` is known, the first entry is the quorum at the start of the logs.
pub(in crate::input) fn find(merged: &Merged, reign: Option<&Victory>, victories: &[Victory]) -> Vec<Election> {
    let known = |reign: &Victory| Election {
        at: reign.at,
        won_by: reign.winner,
        quorum: Some(reign.quorum.clone()),
        ..Election::default()
    };
    let mut found: Vec<Election> = reign.map(known).into_iter().collect();
    let mut from = 0;
    for (place, victory) in victories.iter().enumerate() {
        let to = merged.acts.partition_point(|act| act.at <= victory.at);
        let before = place.checked_sub(1).map(|place| &victories[place]).or(reign);
        let events = ElectionEvents { merged, acts: &merged.acts[from..to.max(from)], before, victory: Some(victory) };
        found.push(events.election(found.last()));
        from = to.max(from);
    }
    let events =
        ElectionEvents { merged, acts: &merged.acts[from..], before: victories.last().or(reign), victory: None };
    // A call from outside the quorum starts no election unless a member joins it.
    let is_begun = events.acts.iter().any(|act| is_call(act) && events.was_member(act.mon));
    if is_begun {
        found.push(events.election(found.last()));
    }
    found
}

/// The events of one election.
struct ElectionEvents<'a> {
    merged: &'a Merged,
    /// The events between the previous victory and this one.
    acts: &'a [Act],
    before: Option<&'a Victory>,
    /// `None` if the election has no winner yet.
    victory: Option<&'a Victory>,
}

impl ElectionEvents<'_> {
    /// Whether `mon` was in the previous quorum, or that quorum is unknown.
    fn was_member(&self, mon: usize) -> bool {
        self.before.is_none_or(|before| before.quorum.is_empty() || before.quorum.contains(&mon))
    }

    fn election(&self, previous: Option<&Election>) -> Election {
        let Some(first) = self.first_call() else { return self.uncalled(previous) };
        let (reason, reason_is) = self.reason(first);
        let calls = self.acts.iter().filter(|act| is_call(act) && act.at >= first.at);
        let tried_at = calls.clone().map(|act| act.at).max().unwrap_or(first.at);
        let rounds = calls.clone().filter_map(round);
        let last_round = rounds.clone().max();
        let mut distinct: Vec<u32> = rounds.collect();
        distinct.sort_unstable();
        distinct.dedup();
        let mut called_by = vec![self.proposer(first).unwrap_or(first.mon)];
        for act in calls.take_while(|act| act.at.since(first.at) <= MAX_REACTION) {
            if !called_by.contains(&act.mon) && self.cause(act).is_some() {
                called_by.push(act.mon);
            }
        }
        let victory = self.victory;
        Election {
            at: first.at,
            called_by,
            reason,
            reason_is,
            won_by: victory.and_then(|victory| victory.winner),
            quorum: victory.map(|victory| victory.quorum.clone()).filter(|quorum| !quorum.is_empty()),
            epoch: victory.map_or(last_round, |victory| victory.epoch),
            won_at: victory.filter(|victory| victory.is_timed).map(|victory| victory.at),
            tried_at,
            rounds: distinct.len().max(1) as u32,
            lines: [Some(first.line), victory.and_then(|victory| victory.line)].into_iter().flatten().collect(),
        }
    }

    /// A victory without a call: two monitors won with the same votes, or the log begins during the election.
    fn uncalled(&self, previous: Option<&Election>) -> Election {
        let Some(victory) = self.victory else { return Election::default() };
        let twin = previous.filter(|previous| {
            let is_soon = victory.at.since(previous.won_at.unwrap_or(previous.at)) < 10 * SECOND;
            is_soon && previous.won_by != victory.winner && !previous.called_by.is_empty()
        });
        Election {
            at: twin.map_or(victory.at, |twin| twin.at),
            called_by: twin.map(|twin| twin.called_by.clone()).unwrap_or_default(),
            reason: twin.map_or(Reason::Unknown, |twin| twin.reason),
            reason_is: twin.map_or(Sure::Unknown, |twin| twin.reason_is),
            won_by: victory.winner,
            quorum: Some(victory.quorum.clone()).filter(|quorum| !quorum.is_empty()),
            epoch: victory.epoch,
            won_at: victory.is_timed.then_some(victory.at),
            tried_at: victory.at,
            rounds: 1,
            lines: victory.line.into_iter().collect(),
        }
    }

    /// The first call by a member of the last quorum, or the call that it reacted to.
    fn first_call(&self) -> Option<&Act> {
        let mut calls = self.acts.iter().filter(|act| is_call(act));
        let member = calls.clone().find(|act| self.was_member(act.mon));
        let Some(member) = member else {
            // The logs of the quorum's members are missing.
            let won = self.victory?.at;
            return calls.find(|act| won.since(act.at) < 10 * SECOND).or(calls.next_back());
        };
        let first = calls.find(|act| member.at.since(act.at) <= MAX_REACTION)?;
        // Timestamps are coarse. Of simultaneous calls, the first is one with a cause, or else an outsider's.
        let simultaneous = calls.take_while(|act| act.at == first.at).take(100);
        [first].into_iter().chain(simultaneous).min_by_key(|act| (self.cause(act).is_none(), self.was_member(act.mon)))
    }

    /// The monitor whose proposal caused the first logged call, if its own log is missing.
    fn proposer(&self, first: &Act) -> Option<usize> {
        let near = |act: &&Act| (0..=SECOND / 20).contains(&first.at.since(act.at));
        let heard = |act: &&Act| {
            matches!(act.what, EventKind::Proposed | EventKind::OldProposal)
                && act.mon == first.mon
                && act.line < first.line
        };
        let peer = self.acts.iter().rev().skip_while(|act| act.at > first.at).take_while(near).find(heard)?.peer?;
        self.merged.mons[peer].log.is_none().then_some(peer).filter(|peer| {
            // The peer's calls may be in the cluster log.
            !self.acts.iter().any(|act| is_call(act) && act.mon == *peer && act.at <= first.at)
        })
    }

    /// The event in the caller's own log that caused the call.
    fn cause(&self, call: &Act) -> Option<&Act> {
        let is_cause = |act: &&Act| {
            act.mon == call.mon
                && matches!(
                    act.what,
                    EventKind::LeaseTimeout
                        | EventKind::LeaseAckTimeout
                        | EventKind::CollectTimeout
                        | EventKind::AcceptTimeout
                        | EventKind::Exits
                        | EventKind::Enters
                        | EventKind::Starts
                )
        };
        let reach = |act: &Act| if act.what == EventKind::Starts { MAX_STARTUP } else { MAX_CAUSE_DELAY };
        let acts = &self.acts[..self.acts.partition_point(|act| act.at <= call.at)];
        acts.iter().rev().take(10_000).filter(is_cause).find(|act| call.at.since(act.at) <= reach(act))
    }

    fn reason(&self, first: &Act) -> (Reason, Sure) {
        let in_log = |reason| (reason, Sure::InLog);
        if let Some(cause) = self.cause(first) {
            return match cause.what {
                EventKind::LeaseTimeout if self.was_leader_busy() => (Reason::SlowStore, Sure::Concluded),
                EventKind::LeaseTimeout if cause.is_writing && self.lost_other_peon(cause.mon) => {
                    (Reason::PeonLost, Sure::Concluded)
                }
                EventKind::LeaseTimeout => in_log(Reason::Lease),
                EventKind::LeaseAckTimeout => in_log(Reason::PeonLost),
                EventKind::CollectTimeout => in_log(Reason::CollectTimeout),
                EventKind::AcceptTimeout => in_log(Reason::AcceptTimeout),
                EventKind::Exits => in_log(Reason::QuorumExit),
                EventKind::Enters => in_log(Reason::QuorumEnter),
                _ => in_log(Reason::Restart),
            };
        }
        let near = |act: &&Act| (0..=MAX_CAUSE_DELAY).contains(&first.at.since(act.at));
        let mut near = self.acts.iter().filter(near);
        if near.clone().any(|act| matches!(act.what, EventKind::Commands | EventKind::Joins | EventKind::Removed)) {
            return in_log(Reason::Monmap);
        }
        if self.has_next_monmap() {
            return (Reason::Monmap, Sure::Concluded);
        }
        if near.any(|act| act.what == EventKind::OldProposal && act.mon == first.mon) || !self.was_member(first.mon) {
            return in_log(Reason::Outsider);
        }
        // The caller's own log would show a timeout if one had fired.
        let own = self
            .acts
            .iter()
            .skip_while(|act| act.at < first.at)
            .take_while(|act| act.at.since(first.at) <= MAX_EPOCH_DELAY);
        match own.filter(|act| act.mon == first.mon).find_map(round) {
            None => self.reason_from_quorums(first),
            // The first leader commits the initial monmap, which makes all monitors probe again.
            Some(_) if self.before.is_some_and(|before| before.epoch == Some(FIRST_EPOCH)) => {
                (Reason::Monmap, Sure::Concluded)
            }
            // The caller's election timer fired, so it had not received the victory.
            Some(_) if first.what != EventKind::Calls && self.is_retry(first) => (Reason::Outsider, Sure::Concluded),
            Some(_) => match self.reason_from_quorums(first) {
                (Reason::Outsider, sure) => (Reason::Outsider, sure),
                _ => Default::default(),
            },
        }
    }

    /// Whether the monmap epoch rose by one. Every monmap change causes an election, even if its command is not logged.
    fn has_next_monmap(&self) -> bool {
        let epoch = |victory: Option<&Victory>| Some(self.merged.monmap_after(victory?.at)?.number);
        epoch(self.before).zip(epoch(self.victory)).is_some_and(|(old, new)| new.checked_sub(old) == Some(1))
    }

    /// Whether the caller also called shortly before. Otherwise its log begins here, or lacks lines.
    fn is_retry(&self, first: &Act) -> bool {
        let acts = &self.merged.acts;
        let earlier = acts[..acts.partition_point(|act| act.at < first.at)].iter().rev();
        let mut earlier = earlier.take_while(|act| first.at.since(act.at) <= MAX_ROUND);
        earlier.any(|act| act.mon == first.mon && is_call(act))
    }

    /// Whether the leader won again with `peon` but lost another peon. It sent no leases while waiting for that one.
    fn lost_other_peon(&self, peon: usize) -> bool {
        let (Some(before), Some(victory)) = (self.before, self.victory) else { return false };
        before.winner == victory.winner
            && victory.quorum.contains(&peon)
            && before.quorum.iter().any(|mon| !victory.quorum.contains(mon))
    }

    /// Whether all peons timed out during a write, and the same leader then won with the same quorum.
    fn was_leader_busy(&self) -> bool {
        let (Some(victory), mut timeouts) =
            (self.victory, self.acts.iter().filter(|act| act.what == EventKind::LeaseTimeout).peekable())
        else {
            return false;
        };
        let leader = self.before.and_then(|before| before.winner).or(victory.quorum.first().copied());
        let is_back = leader == victory.winner && self.before.is_none_or(|before| before.quorum == victory.quorum);
        let count = timeouts.clone().count();
        timeouts.peek().is_some() && timeouts.all(|act| act.is_writing) && is_back && count + 1 == victory.quorum.len()
    }

    /// The cluster log gives no reason, so it is inferred from the difference between the quorums.
    fn reason_from_quorums(&self, first: &Act) -> (Reason, Sure) {
        let (Some(before), Some(victory)) = (self.before, self.victory) else { return Default::default() };
        if before.quorum.is_empty() || victory.quorum.is_empty() {
            return Default::default();
        }
        let is_gone = |mon: &usize| !victory.quorum.contains(mon);
        let is_new = victory.quorum.iter().any(|mon| !before.quorum.contains(mon));
        // A peon that joins the first call was still responding.
        let opening = self.merged.between(first.at, first.at.plus(MAX_REACTION));
        let is_lost = |mon: &usize| is_gone(mon) && !opening.iter().any(|act| act.mon == *mon && is_call(act));
        match before.winner {
            Some(leader) if is_gone(&leader) && first.mon != leader => (Reason::Lease, Sure::Concluded),
            _ if is_new => (Reason::Outsider, Sure::Concluded),
            _ if before.quorum.iter().any(is_lost) => (Reason::PeonLost, Sure::Concluded),
            _ => Default::default(),
        }
    }
}

impl Election {
    /// Whether the election is known to have had a winner.
    pub(super) fn is_decided(&self) -> bool {
        self.won_by.is_some() || self.is_settled()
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
