//! Checks SAFE-1 to SAFE-5: one monitor's epochs, acks and votes.

use monscope_mon::message::ElectionOp;
use monscope_mon::tracker::ConnectionTracker;
use monscope_mon::{Addr, Branch, Kind, MonId, Monitor, Rank, RankSet, State, Strategy};

use super::{Observation, ObservedEpoch, PreviousState, ViolationReporter};
use crate::Property;

pub(super) fn check(
    observation: &Observation<'_>,
    previous: &mut PreviousState,
    mon_by_addr: impl Fn(Addr) -> Option<MonId>,
    reporter: &mut ViolationReporter<'_>,
) {
    record_ack(observation, previous);
    check_epochs(observation, previous, reporter);
    if !observation.is_sole_member() {
        check_epoch_parity(observation, previous, reporter);
        check_acks(observation, previous, mon_by_addr, reporter);
    }
    check_majority(observation, previous, reporter);
    if !observation.has_exited {
        check_vote(observation, previous, reporter);
    }
}

/// Returns the ranks that acked the monitor, or an empty set if it is not a candidate.
pub(super) fn voters(monitor: &Monitor) -> RankSet {
    if monitor.elector.electing_me() { monitor.elector.voters() } else { RankSet::EMPTY }
}

/// Returns whether the input could have changed the monitor's vote, or the scores stored with it.
pub(super) fn may_change_vote(observation: &Observation<'_>) -> bool {
    observation.event.message == Some(Kind::Propose) || observation.event.epoch != observation.event.epoch_before
}

/// If the elector just accepted an ack, records the epoch in that message, which `check_acks` later compares with the
/// election's epoch.
fn record_ack(observation: &Observation<'_>, previous: &mut PreviousState) {
    let event = observation.event;
    if let (Some(Kind::Ack), Some(from)) = (event.message, event.peer)
        && observation.decision_steps.iter().any(|step| step.branch.counts_vote())
        && let Some(ack) = previous.latest_acks.get_mut(from.index())
    {
        *ack = ObservedEpoch { number: event.message_epoch, event: Some(event.id) };
    }
}

fn check_epochs(observation: &Observation<'_>, previous: &PreviousState, reporter: &mut ViolationReporter<'_>) {
    let is_monotonic = observation.epoch() >= previous.epoch.number
        && observation.monitor.store.election_epoch >= previous.stored_epoch;
    reporter.ensure(is_monotonic, Property::EpochMonotone, previous.epoch.event);
}

fn check_epoch_parity(observation: &Observation<'_>, previous: &PreviousState, reporter: &mut ViolationReporter<'_>) {
    let is_state_valid = observation.has_exited || has_valid_parity(observation.monitor);
    let are_messages_valid = observation.election_messages().all(|election| match election.op {
        ElectionOp::Propose => is_odd(election.epoch),
        // Branch PROPOSE-3 falls through to the voting code, and so can send an ack in an even epoch.
        ElectionOp::Ack => is_odd(election.epoch) || observation.took_branch(Branch::Propose3),
        ElectionOp::Victory { .. } => !is_odd(election.epoch),
        ElectionOp::Nak { .. } => true,
    });
    let next_epoch = previous.epoch.number.wrapping_add(1);
    let are_victories_valid = observation.victories().all(|(epoch, _)| !is_odd(epoch) && epoch == next_epoch);

    let is_valid = is_state_valid && are_messages_valid && are_victories_valid;
    reporter.ensure(is_valid, Property::Parity, previous.epoch.event);
}

/// Returns whether the parity of the monitor's epoch fits its state.
fn has_valid_parity(monitor: &Monitor) -> bool {
    let epoch = monitor.elector.epoch();
    match monitor.state {
        State::Leader | State::Peon => !is_odd(epoch),
        // Require an odd epoch only of participants. After `quorum exit`, a monitor can be in any epoch.
        State::Electing if monitor.elector.participating() => is_odd(epoch),
        _ => true,
    }
}

const fn is_odd(epoch: u32) -> bool {
    epoch % 2 == 1
}

fn check_majority(observation: &Observation<'_>, previous: &PreviousState, reporter: &mut ViolationReporter<'_>) {
    let monitor = observation.monitor;
    for (_, quorum) in observation.victories() {
        let is_majority = quorum.len() >= monitor.monmap.majority();
        let includes_self = monitor.rank.is_some_and(|rank| quorum.contains(rank));

        // The quorum must be exactly the earlier voters, plus the sender if this input is an ack.
        let new_voters = quorum.difference(previous.voters);
        let new_ack_count = usize::from(observation.event.message == Some(Kind::Ack));
        let matches_voters = previous.voters.is_subset(quorum) && new_voters.len() <= new_ack_count;

        let is_valid = is_majority && includes_self && (observation.is_sole_member() || matches_voters);
        reporter.ensure(is_valid, Property::Majority, previous.epoch.event);
    }
}

fn check_acks(
    observation: &Observation<'_>,
    previous: &PreviousState,
    mon_by_addr: impl Fn(Addr) -> Option<MonId>,
    reporter: &mut ViolationReporter<'_>,
) {
    let monitor = observation.monitor;
    let mut check_voters = |voters: RankSet, round_epoch: u32| {
        for voter in voters.iter() {
            // Skip the monitor's own vote. Match its previous rank too, in case a new monmap just changed its rank.
            if monitor.rank == Some(voter) || previous.rank == Some(voter) {
                continue;
            }
            let voter_mon = monitor.monmap.addr(voter).and_then(&mon_by_addr);
            let ack = voter_mon.and_then(|id| previous.latest_acks.get(id.index())).copied().unwrap_or_default();
            reporter.ensure(ack.number == round_epoch, Property::AcksOfTheRound, ack.event);
        }
    };

    for (epoch, quorum) in observation.victories() {
        // A victory starts a new epoch, so its votes are from the previous one.
        check_voters(quorum, epoch.wrapping_sub(1));
    }

    let voters = voters(monitor);
    let has_changed = voters != previous.voters || observation.epoch() != previous.epoch.number;
    if has_changed && !observation.has_exited {
        check_voters(voters, observation.epoch());
    }
}

/// Checks SAFE-5: a candidate has acked no other monitor, a monitor becomes a candidate only by starting an election,
/// and a vote moves within an epoch only to a better candidate.
fn check_vote(observation: &Observation<'_>, previous: &PreviousState, reporter: &mut ViolationReporter<'_>) {
    let elector = &observation.monitor.elector;
    let is_candidate = elector.electing_me();
    let vote = elector.leader_acked();
    if !is_candidate && vote.is_none() {
        return;
    }

    let (old_vote, vote_event) = previous.leader_acked.unzip();
    if is_candidate && vote.is_some() {
        reporter.report(Property::OneVote, vote_event);
    }
    if is_candidate && !previous.electing_me {
        let has_started_election = observation.took_branch(Branch::Start5) || observation.took_branch(Branch::AStart5);
        reporter.ensure(has_started_election, Property::OneVote, vote_event);
    }
    if observation.epoch() == previous.epoch.number
        && let (Some(old_vote), Some(new_vote)) = (old_vote, vote)
        && old_vote != new_vote
    {
        let is_better = is_better_vote(observation.monitor, previous.leader_tracker.as_ref(), old_vote, new_vote);
        reporter.ensure(is_better, Property::OneVote, vote_event);
    }
}

/// Returns whether a vote may move from `old_vote` to `new_vote` within an epoch.
fn is_better_vote(
    monitor: &Monitor,
    leader_tracker: Option<&ConnectionTracker>,
    old_vote: Rank,
    new_vote: Rank,
) -> bool {
    match monitor.monmap.rules.strategy {
        Strategy::Classic => new_vote < old_vote,
        Strategy::Disallow => new_vote < old_vote && !monitor.monmap.disallowed_leaders().contains(new_vote),
        // The vote may move only if the old candidate's own scores favor the new one. The lower rank wins a tie.
        Strategy::Connectivity => leader_tracker.is_some_and(|scores| {
            let (new_score, _) = scores.total(Some(new_vote));
            let (old_score, _) = scores.total(Some(old_vote));
            new_score > old_score || (new_vote < old_vote && new_score >= old_score)
        }),
    }
}
