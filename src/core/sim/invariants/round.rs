//! Checks SAFE-1 to SAFE-5: one monitor's epochs, acks and votes.

use super::{Observation, PreviousState, ViolationReporter};
use crate::mon::message::ElectionOp;
use crate::mon::tracker::ConnectionTracker;
use crate::mon::{Addr, Branch, Kind, MonId, Monitor, Rank, RankSet, State, Strategy};
use crate::sim::Property;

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
        *ack = (event.message_epoch, Some(event.id));
    }
}

fn check_epochs(observation: &Observation<'_>, previous: &PreviousState, reporter: &mut ViolationReporter<'_>) {
    let (previous_epoch, epoch_event) = previous.epoch;
    let is_monotonic =
        observation.epoch() >= previous_epoch && observation.monitor.store.election_epoch >= previous.stored_epoch;
    reporter.ensure(is_monotonic, Property::EpochMonotone, epoch_event);
}

fn check_epoch_parity(observation: &Observation<'_>, previous: &PreviousState, reporter: &mut ViolationReporter<'_>) {
    let is_odd = |epoch: u32| epoch % 2 == 1;
    let is_odd_epoch = is_odd(observation.epoch());
    let is_state_valid = match observation.monitor.state {
        _ if observation.has_exited => true,
        State::Leader | State::Peon => !is_odd_epoch,
        // Require an odd epoch only of participants. After `quorum exit`, a monitor can be in any epoch.
        State::Electing if observation.monitor.elector.participating() => is_odd_epoch,
        _ => true,
    };
    let are_messages_valid = observation.election_messages().all(|election| match election.op {
        ElectionOp::Propose => is_odd(election.epoch),
        // Branch PROPOSE-3 falls through to the voting code, and so can send an ack in an even epoch.
        ElectionOp::Ack => is_odd(election.epoch) || observation.took_branch(Branch::Propose3),
        ElectionOp::Victory { .. } => !is_odd(election.epoch),
        ElectionOp::Nak { .. } => true,
    });
    let is_next_even_epoch = |(epoch, _): (u32, RankSet)| !is_odd(epoch) && epoch == previous.epoch.0.wrapping_add(1);
    let is_valid = is_state_valid && are_messages_valid && observation.victories().all(is_next_even_epoch);
    reporter.ensure(is_valid, Property::Parity, previous.epoch.1);
}

fn check_majority(observation: &Observation<'_>, previous: &PreviousState, reporter: &mut ViolationReporter<'_>) {
    let monitor = observation.monitor;
    for (_, quorum) in observation.victories() {
        let is_majority = quorum.len() >= monitor.monmap.majority();
        let includes_self = monitor.rank.is_some_and(|rank| quorum.contains(rank));
        // The quorum must be exactly the earlier voters, plus the sender if this input is an ack.
        let new_voters = RankSet(quorum.0 & !previous.voters.0);
        let new_ack_count = usize::from(observation.event.message == Some(Kind::Ack));
        let matches_voters = new_voters.len() <= new_ack_count && RankSet(previous.voters.0 & !quorum.0).is_empty();
        let is_valid = is_majority && includes_self && (observation.is_sole_member() || matches_voters);
        reporter.ensure(is_valid, Property::Majority, previous.epoch.1);
    }
}

fn check_acks(
    observation: &Observation<'_>,
    previous: &PreviousState,
    mon_by_addr: impl Fn(Addr) -> Option<MonId>,
    reporter: &mut ViolationReporter<'_>,
) {
    let monitor = observation.monitor;
    // Skip the monitor's own vote. Match its previous rank too, in case a new monmap just changed its rank.
    let mut check_voters = |voters: RankSet, round_epoch: u32| {
        for voter in voters.iter().filter(|voter| ![monitor.rank, previous.rank].contains(&Some(*voter))) {
            let voter_mon = monitor.monmap.addr(voter).and_then(&mon_by_addr);
            let (ack_epoch, ack_event) =
                voter_mon.and_then(|id| previous.latest_acks.get(id.index())).copied().unwrap_or((0, None));
            reporter.ensure(ack_epoch == round_epoch, Property::AcksOfTheRound, ack_event);
        }
    };
    for (epoch, quorum) in observation.victories() {
        check_voters(quorum, epoch.wrapping_sub(1));
    }
    let voters = voters(monitor);
    if !observation.has_exited && (voters != previous.voters || observation.epoch() != previous.epoch.0) {
        check_voters(voters, observation.epoch());
    }
}

fn check_vote(observation: &Observation<'_>, previous: &PreviousState, reporter: &mut ViolationReporter<'_>) {
    let elector = &observation.monitor.elector;
    let (is_candidate, vote) = (elector.electing_me(), elector.leader_acked());
    if !is_candidate && vote.is_none() {
        return;
    }
    let (old_vote, vote_event) = previous.leader_acked.unzip();
    reporter.ensure(!is_candidate || vote.is_none(), Property::OneVote, vote_event);
    if is_candidate && !previous.electing_me {
        reporter.ensure(
            observation.took_branch(Branch::Start5) || observation.took_branch(Branch::AStart5),
            Property::OneVote,
            vote_event,
        );
    }
    if let (true, Some(old_vote), Some(new_vote)) = (observation.epoch() == previous.epoch.0, old_vote, vote)
        && old_vote != new_vote
    {
        reporter.ensure(
            is_better_vote(observation.monitor, previous.leader_tracker.as_ref(), old_vote, new_vote),
            Property::OneVote,
            vote_event,
        );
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
            let total_score = |rank| scores.total(Some(rank)).0;
            let (new_score, old_score) = (total_score(new_vote), total_score(old_vote));
            new_score > old_score || new_vote < old_vote && new_score >= old_score
        }),
    }
}
