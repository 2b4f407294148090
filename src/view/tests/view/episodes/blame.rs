//! Checks the faults that a conclusion blames, by continuing the run without them.

use monscope_core::mon::{ClockOffset, MonId, Span};
use monscope_core::player::Player;
use monscope_core::player::episodes::conclusion::{Conclusion, EndState, Obstacle, Outcome};
use monscope_core::player::episodes::fault::Fault;
use monscope_core::player::episodes::rule_blame::{Improvement, RuleBlame};
use monscope_core::scenario::Change;
use monscope_core::sim::{Action, EventKind, HealLink, MonSet, Property, Share, World};

use super::oracle::{long_run_duration, long_run_outcome};

/// Returns the links that a fault affects, with the lower id first.
pub(super) fn links(fault: &Fault, world: &World) -> Vec<(MonId, MonId)> {
    let is_affected = |&(a, b): &(MonId, MonId)| match *fault {
        Fault::Down(_) | Fault::Paused(_) | Fault::Exited(_) | Fault::Clock(..) => false,
        Fault::Partition(ref groups) => !groups.iter().any(|group| group.contains(a) && group.contains(b)),
        Fault::Cut(link) | Fault::Filter(link) => MonSet::from_iter([link.from, link.to]) == MonSet::from_iter([a, b]),
        Fault::Loss { link, share } => link.is_none_or(|it| it == (a, b)) && world.wire().link(a, b).loss == share,
        Fault::Latency { link, range } => link.is_none_or(|it| it == (a, b)) && world.wire().latency_of(a, b) == range,
    };
    let pairs = world.by_addr().flat_map(|a| world.by_addr().map(move |b| (a, b)));
    pairs.filter(|(a, b)| a < b).filter(is_affected).collect()
}

pub(super) fn is_in_force(fault: &Fault, world: &World) -> bool {
    let is_cut = |a, b| world.wire().link(a, b).cut_by.is_some();
    match *fault {
        Fault::Down(mon) => !world.process(mon).up,
        Fault::Paused(mon) => world.process(mon).paused_by.is_some(),
        Fault::Exited(mon) => !world.monitor(mon).elector.participating(),
        Fault::Clock(mon, offset) => world.monitor(mon).clock == offset,
        Fault::Partition(ref groups) => groups[0].iter().all(|a| groups[1].iter().all(|b| is_cut(a, b))),
        Fault::Cut(link) => is_cut(link.from, link.to),
        Fault::Filter(link) => world.wire().link(link.from, link.to).filter.is_some(),
        Fault::Loss { .. } | Fault::Latency { .. } => !links(fault, world).is_empty(),
    }
}

fn without<'a>(faults: impl IntoIterator<Item = &'a Fault>, player: &Player) -> Player {
    let (mut copy, range) = (player.clone(), (Span::from_ms(1), Span::from_ms(5)));
    for fault in faults {
        let links = links(fault, player.world()).into_iter();
        let actions = match *fault {
            Fault::Down(mon) => vec![Action::Restart(vec![mon])],
            Fault::Paused(mon) => vec![Action::Resume(vec![mon])],
            Fault::Exited(mon) => vec![Action::QuorumEnter(mon)],
            Fault::Clock(mon, _) => vec![Action::Clock { mon, offset: ClockOffset::ZERO }],
            Fault::Cut(link) | Fault::Filter(link) => vec![Action::Heal(Some(link))],
            Fault::Partition(_) => {
                links.map(|(from, to)| Action::Heal(Some(HealLink { from, to, both: true }))).collect()
            }
            Fault::Loss { .. } => links.map(|it| Action::Loss { link: Some(it), share: Share::NONE }).collect(),
            Fault::Latency { .. } => links.map(|it| Action::Latency { link: Some(it), range }).collect(),
        };
        actions.into_iter().for_each(|action| _ = copy.apply(action).expect("a valid action"));
    }
    copy
}

/// Returns how long updates are blocked in the 480 s that follow the next 120 s, with default settings.
fn later_outage(player: &Player) -> Span {
    let settled = player.fork_until(player.now() + long_run_duration(player).times_milli(100));
    let end = settled.fork_until(player.now() + long_run_duration(player).times_milli(500));
    // Several leaders are no better than none.
    let is_split = end.world().serving_leaders().count() > 1;
    let outage = end.world().unwritable() - settled.world().unwritable();
    if is_split { long_run_duration(player).times_milli(400) } else { outage }
}

/// Returns whether each blamed fault is necessary (the cluster recovers without it) or sufficient (the cluster stays
/// stuck without the other decisive faults), and whether the cluster recovers without all the decisive faults.
pub(super) fn is_blame_true(conclusion: &Conclusion, player: &Player) -> bool {
    let blame = &conclusion.blame;
    // Any remaining random loss still causes some outages.
    let recovers = |copy: Player| {
        let outage = later_outage(&copy);
        outage == Span::ZERO || conclusion.is_provisional && outage < later_outage(player)
    };
    let is_sufficient =
        |fault| later_outage(&without(blame.decisive.iter().filter(|it| *it != fault), player)) > Span::ZERO;
    blame.faults.iter().all(|fault| is_in_force(fault, player.world()))
        && (blame.decisive.is_empty() || recovers(without(&blame.decisive, player)))
        && blame
            .established()
            .iter()
            .all(|fault| blame.decisive.contains(fault) && is_sufficient(fault) || recovers(without([fault], player)))
}

/// Returns whether the limiting faults are in force, and include all that reduce the count of votes.
pub(super) fn are_limiting_faults_complete(conclusion: &Conclusion, world: &World) -> bool {
    let faults = &conclusion.limiting_faults;
    let counts_links = match conclusion.result {
        EndState::NoQuorum(Some(Obstacle::NoMajority { .. })) => false,
        EndState::NoQuorum(Some(Obstacle::NoReachableMajority { .. } | Obstacle::NoEligibleLeader(_))) => true,
        _ => return faults.is_empty(),
    };
    let members = world.by_addr().filter(|mon| world.monmap_rank(*mon).is_some());
    let process_faults = |mon| [Fault::Down(mon), Fault::Paused(mon), Fault::Exited(mon)];
    let is_named = |mon| process_faults(mon).iter().any(|fault| faults.contains(fault));
    let voters = Vec::from_iter(members.filter(|mon| !is_named(*mon)));
    let can_vote = |mon: &MonId| !process_faults(*mon).iter().any(|fault| is_in_force(fault, world));
    let is_open_or_named = |a: MonId, b: MonId| {
        world.wire().link(a, b).cut_by.is_none()
            || faults.iter().any(|fault| links(fault, world).contains(&(a.min(b), a.max(b))))
    };
    let names_all_cuts = voters.iter().all(|a| voters.iter().all(|b| a == b || is_open_or_named(*a, *b)));
    faults.iter().all(|fault| is_in_force(fault, world))
        && voters.iter().all(can_vote)
        && (names_all_cuts || !counts_links)
}

/// Checks what a conclusion says about the run with the blamed rules on, by playing that run as a comparison would.
pub(super) fn is_rule_blame_true(conclusion: &Conclusion, player: &Player) -> bool {
    let Some(RuleBlame { rules, improvement }) = conclusion.rule_blame else { return true };
    let changes = Vec::from_iter(rules.iter().map(|rule| Change::RuleOff(rule, false)));
    let mut other = Player::new(player.scenario().variant(&changes).expect("a Luminous scenario"));
    other.advance_to(player.now() + long_run_duration(player).times_milli(600));
    let world = other.world();
    let last_victory = |run: &Player| run.events().iter().rfind(|it| it.kind == EventKind::Victory).map(|it| it.at);
    // Under random faults, no quorum lasts for certain.
    let is_lasting = |size: Option<usize>| {
        let has_size = |leader| size.is_none_or(|size| world.monitor(leader).quorum.len() == size);
        let is_steady = long_run_outcome(&other, Span::ZERO) == Outcome::Quorum;
        conclusion.is_provisional || is_steady && world.serving().is_some_and(has_size)
    };
    rules.iter().all(|rule| player.scenario().rules_off.contains(rule))
        && match improvement {
            Improvement::NoSecondLeader { has_quorum } => {
                world.serving_leaders().count() <= usize::from(has_quorum || conclusion.is_provisional)
            }
            Improvement::Quorum(size) => is_lasting(Some(size)),
            Improvement::Sooner(_) => {
                is_lasting(None) && (conclusion.is_provisional || last_victory(&other) < last_victory(player))
            }
            Improvement::NoConflict => world.violations().iter().all(|(_, it)| *it != Property::Committed),
        }
}
