//! Checks SAFE-1 to SAFE-5: one monitor's epochs, acks and votes.

use super::{Look, Report, Seen};
use crate::mon::message::ElectionOp;
use crate::mon::tracker::ConnectionTracker;
use crate::mon::{Addr, Branch, Kind, MonId, Monitor, Rank, RankSet, State, Strategy, Timer};
use crate::sim::Property;

pub(super) fn check(look: &Look<'_>, seen: &mut Seen, owner: impl Fn(Addr) -> Option<MonId>, report: &mut Report<'_>) {
    hear(look, seen);
    epochs(look, seen, report);
    if !look.is_alone() {
        parity(look, seen, report);
        acks(look, seen, owner, report);
    }
    majority(look, seen, report);
    if !look.ended {
        vote(look, seen, report);
    }
}

/// Returns the ranks that acked the monitor, or an empty set if it is not a candidate.
pub(super) fn voters(m: &Monitor) -> RankSet {
    if m.elector.electing_me() { m.elector.voters() } else { RankSet::EMPTY }
}

/// Returns whether the input could have changed the monitor's vote, or the scores stored with it.
pub(super) fn may_choose(look: &Look<'_>) -> bool {
    look.event.message == Some(Kind::Propose) || look.event.epoch != look.event.epoch_before
}

/// Records an ack that the elector counted, with the epoch from the message rather than the monitor's.
fn hear(look: &Look<'_>, seen: &mut Seen) {
    let event = look.event;
    if let (Some(Kind::Ack), Some(from)) = (event.message, event.peer)
        && (look.took(Branch::Hack6) || look.took(Branch::AAck3))
        && let Some(ack) = seen.acks.get_mut(from.index())
    {
        *ack = (event.message_epoch, Some(event.id));
    }
}

fn epochs(look: &Look<'_>, seen: &Seen, report: &mut Report<'_>) {
    let (before, reached) = seen.epoch;
    let grow = look.epoch() >= before && look.m.store.election_epoch >= seen.stored_epoch;
    report.unless(grow, Property::EpochMonotone, reached);
}

fn parity(look: &Look<'_>, seen: &Seen, report: &mut Report<'_>) {
    let is_odd = |epoch: u32| epoch % 2 == 1;
    let odd = is_odd(look.epoch());
    let state_fits = match look.m.state {
        _ if look.ended => true,
        State::Leader | State::Peon => !odd,
        // A monitor that is not participating can be in any epoch.
        State::Electing if look.m.elector.participating() => odd,
        _ => true,
    };
    let messages_fit = look.election_messages().all(|election| match election.op {
        ElectionOp::Propose => is_odd(election.epoch),
        // The fall-through of PROPOSE-3 may ack in a settled epoch.
        ElectionOp::Ack => is_odd(election.epoch) || look.took(Branch::Propose3),
        ElectionOp::Victory { .. } => !is_odd(election.epoch),
        ElectionOp::Nak { .. } => true,
    });
    let ends_its_round = |(epoch, _): (u32, RankSet)| !is_odd(epoch) && epoch == seen.epoch.0.wrapping_add(1);
    let fits = state_fits && messages_fit && look.victories().all(ends_its_round);
    report.unless(fits, Property::Parity, seen.epoch.1);
}

fn majority(look: &Look<'_>, seen: &Seen, report: &mut Report<'_>) {
    let m = look.m;
    for (_, quorum) in look.victories() {
        let most = quorum.len() >= m.monmap.majority();
        let with_me = m.rank.is_some_and(|me| quorum.contains(me));
        // The quorum must be exactly the earlier voters, plus the sender if this input is an ack.
        let news = RankSet(quorum.0 & !seen.voters.0);
        let counted = usize::from(look.event.message == Some(Kind::Ack));
        let just_them = news.len() <= counted && RankSet(seen.voters.0 & !quorum.0).is_empty();
        // Without acks from every member, the candidate must wait for the election timer.
        let in_time = look.event.timer == Some(Timer::Election) || quorum.len() == m.monmap.len();
        let holds = most && with_me && (look.is_alone() || just_them && in_time);
        report.unless(holds, Property::Majority, seen.epoch.1);
    }
}

fn acks(look: &Look<'_>, seen: &Seen, owner: impl Fn(Addr) -> Option<MonId>, report: &mut Report<'_>) {
    let m = look.m;
    // In an election triggered by a new monmap, the monitor counts its own ack under its previous rank.
    let mut all_of = |voters: RankSet, round: u32| {
        for voter in voters.iter().filter(|voter| ![m.rank, seen.rank].contains(&Some(*voter))) {
            let id = m.monmap.addr(voter).and_then(&owner);
            let (epoch, heard) = id.and_then(|id| seen.acks.get(id.index())).copied().unwrap_or((0, None));
            report.unless(epoch == round, Property::AcksOfTheRound, heard);
        }
    };
    for (epoch, quorum) in look.victories() {
        all_of(quorum, epoch.wrapping_sub(1));
    }
    let voters = voters(m);
    if !look.ended && (voters != seen.voters || look.epoch() != seen.epoch.0) {
        all_of(voters, look.epoch());
    }
}

fn vote(look: &Look<'_>, seen: &Seen, report: &mut Report<'_>) {
    let elector = &look.m.elector;
    let (candidate, choice) = (elector.electing_me(), elector.leader_acked());
    if !candidate && choice.is_none() {
        return;
    }
    let (before, given) = seen.leader_acked.unzip();
    report.unless(!candidate || choice.is_none(), Property::OneVote, given);
    if candidate && !seen.electing_me {
        report.unless(look.took(Branch::Start5) || look.took(Branch::AStart5), Property::OneVote, given);
    }
    if let (true, Some(before), Some(now)) = (look.epoch() == seen.epoch.0, before, choice)
        && before != now
    {
        report.unless(improves(look.m, seen.choice.as_ref(), before, now), Property::OneVote, given);
    }
}

/// Returns whether a vote may move from `old_vote` to `new_vote` within an epoch.
fn improves(m: &Monitor, choice: Option<&ConnectionTracker>, before: Rank, now: Rank) -> bool {
    match m.monmap.rules.strategy {
        Strategy::Classic => now < before,
        Strategy::Disallow => now < before && !m.monmap.disallowed_leaders().contains(now),
        // The old candidate must itself prefer the new one, according to the scores that it sent.
        Strategy::Connectivity => choice.is_some_and(|scores| {
            let total = |rank| scores.total(Some(rank)).0;
            let (theirs, its) = (total(now), total(before));
            theirs > its || now < before && theirs >= its
        }),
    }
}
