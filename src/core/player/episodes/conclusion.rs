//! The outcome of an episode, and its cause as far as the simulation establishes it.

use serde::Serialize;

use super::MonSet;
use super::fault::Fault;
use super::forecast::{Evidence, Forecast};
use crate::mon::{Kind, MonId, Monitor, Rank, Span, State, Strategy, Time};
use crate::sim::World;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// One working quorum lasts.
    Quorum,
    /// There is no working quorum, and there are no more victories.
    NoQuorum,
    /// Victories continue.
    RepeatedElections,
    /// The outcome has not been reached, or the next action or the work limit came first.
    #[default]
    Undecided,
}

impl Outcome {
    pub const fn is_stuck(self) -> bool {
        matches!(self, Self::NoQuorum | Self::RepeatedElections)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conclusion {
    /// When the outcome becomes evident.
    pub at: Time,
    pub event: u32,
    pub result: EndState,
    /// How long the outages that overlap the episode had lasted by then.
    pub blocked: Span,
    /// The number of victories in the run before the episode.
    pub prior_victories: u32,
    pub had_election: bool,
    /// Whether random loss or latency can change the outcome at any time.
    pub is_provisional: bool,
    /// If periodic actions keep changing the faults, the ones that stay in force.
    pub persistent_faults: Option<Vec<Fault>>,
    /// Whether an action requested a change that was not committed.
    pub has_uncommitted_request: bool,
}

impl Conclusion {
    pub const fn outcome(&self) -> Outcome {
        match self.result {
            EndState::Quorum(_) => Outcome::Quorum,
            EndState::NoQuorum(_) => Outcome::NoQuorum,
            EndState::RepeatedElections { .. } => Outcome::RepeatedElections,
            EndState::Undecided => Outcome::Undecided,
        }
    }

    pub const fn quorum(&self) -> Option<&LastingQuorum> {
        if let EndState::Quorum(quorum) = &self.result { Some(quorum) } else { None }
    }
}

/// An outcome with its details. A cause is `None` if it is not established.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EndState {
    Quorum(LastingQuorum),
    NoQuorum(Option<Obstacle>),
    RepeatedElections { winners: MonSet, cause: Option<StormCause> },
    Undecided,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LastingQuorum {
    pub leader: MonId,
    pub members: MonSet,
    pub monmap_size: usize,
    pub reason: LeaderReason,
    /// The members of the monmap that are out of quorum.
    pub absent: Vec<(Absence, MonSet)>,
    /// The members of the quorum that have a lower rank than the leader, but may not lead.
    pub disallowed: MonSet,
    /// Whether a link between two peons is cut.
    pub has_cut_between_peons: bool,
    /// The peons whose clocks are so far ahead that each lease expires before the next arrives.
    pub early_leases: MonSet,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaderReason {
    OnlyMonitor,
    LowestRank,
    LowestRankInQuorum,
    LowestAllowedRank,
    Score,
}

/// Why a monitor is out of quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Absence {
    Down,
    Paused,
    Exited,
    TooOld,
    /// It cannot exchange messages with the leader.
    Unreachable,
    /// It cannot exchange messages with the leader, and the quorum drops its proposals.
    UnreachableAndIgnored,
    Ignored,
    Unknown,
}

/// What keeps a cluster from having a working quorum.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// Only `available` are running and taking part in elections.
    NoMajority { available: MonSet, monmap_size: usize },
    /// No available monitor is connected to more than `most`, including itself.
    NoReachableMajority { available: MonSet, most: usize, monmap_size: usize },
    /// These monitors can reach a majority, but may not lead.
    NoEligibleLeader(MonSet),
    /// `voters` keep acking a candidate that cannot collect a majority.
    WastedVotes { candidate: MonId, voters: MonSet },
    /// These monitors never finish probing, and the others are too few.
    StuckProbing(MonSet),
    /// The leader keeps its quorum, but a filter drops the messages of an update.
    FilteredUpdates(MonId, Fault),
    /// Without the links that this fault affects, no monitor reaches a majority.
    Network(Fault),
}

/// What makes elections repeat.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StormCause {
    /// Both keep winning, and `fault` separates them.
    Rivals { mons: MonSet, fault: Fault },
    /// `mon` keeps proposing from outside the quorum of `leader`, from which `fault` separates it.
    Outsider { mon: MonId, leader: MonId, fault: Fault },
    /// `mon` keeps proposing from outside the quorum, because its vote goes to a `candidate` that does not win.
    WastedVote { mon: MonId, candidate: MonId },
    /// `mons` keep timing out in quorum, because of `fault`.
    Timeouts { mons: MonSet, fault: Fault },
}

impl EndState {
    pub(super) fn new(outcome: Outcome, forecast: &Forecast) -> Self {
        let (world, evidence) = (&forecast.run.world, &forecast.evidence);
        let finder = CauseFinder { world, evidence, faults: world.faults() };
        // Under recurring faults, the final state shows only one moment of the cycle, so it establishes no cause.
        let is_cyclic = forecast.has_recurring_faults();
        match (outcome, world.serving()) {
            (Outcome::Quorum, Some(leader)) => Self::Quorum(finder.quorum(world.monitor(leader))),
            (Outcome::NoQuorum, _) => Self::NoQuorum(finder.obstacle().filter(|_| !is_cyclic)),
            (Outcome::RepeatedElections, _) => Self::RepeatedElections {
                winners: evidence.winners,
                cause: finder.storm_cause().filter(|_| !is_cyclic),
            },
            _ => Self::Undecided,
        }
    }
}

struct CauseFinder<'a> {
    world: &'a World,
    evidence: &'a Evidence,
    faults: Vec<Fault>,
}

impl CauseFinder<'_> {
    fn is_cut(&self, a: MonId, b: MonId) -> bool {
        [(a, b), (b, a)].iter().any(|(from, to)| self.world.wire().link(*from, *to).cut_by.is_some())
    }

    fn quorum(&self, leader: &Monitor) -> LastingQuorum {
        let (world, options) = (self.world, &leader.options);
        let members = world.resolve_ranks(leader, leader.quorum);
        let reason = match leader.monmap.rules.strategy {
            _ if leader.monmap.len() == 1 => LeaderReason::OnlyMonitor,
            Strategy::Connectivity => LeaderReason::Score,
            _ if leader.rank == Some(Rank(0)) => LeaderReason::LowestRank,
            _ if leader.rank == leader.quorum.first() => LeaderReason::LowestRankInQuorum,
            _ => LeaderReason::LowestAllowedRank,
        };
        let mut absent: Vec<(Absence, MonSet)> = Vec::new();
        for (_, mon) in world.members(&leader.monmap).filter(|(_, mon)| !members.contains(*mon)) {
            let absence = self.absence(mon, leader.id);
            match absent.iter_mut().find(|(other, _)| *other == absence) {
                Some((_, mons)) => mons.insert(mon),
                None => absent.push((absence, MonSet::from_iter([mon]))),
            }
        }
        let lease_margin = options.mon_lease - options.mon_lease.times_milli(options.mon_lease_renew_interval_factor);
        let is_far_ahead = |mon: &MonId| {
            let clock = world.monitor(*mon).clock;
            clock > leader.clock && clock.distance(leader.clock) > lease_margin
        };
        let is_passed_over = |rank: &Rank| leader.quorum.contains(*rank) && Some(*rank) < leader.rank;
        LastingQuorum {
            leader: leader.id,
            members,
            monmap_size: leader.monmap.len(),
            reason,
            absent,
            disallowed: world
                .resolve_ranks(leader, leader.monmap.disallowed_leaders().iter().filter(is_passed_over).collect()),
            has_cut_between_peons: pairs(members, members).any(|(a, b)| self.is_cut(a, b)),
            early_leases: members.iter().filter(is_far_ahead).collect(),
        }
    }

    fn absence(&self, mon: MonId, leader: MonId) -> Absence {
        match (self.is_cut(mon, leader), self.evidence.ignored.contains(mon)) {
            _ if !self.world.process(mon).up => Absence::Down,
            _ if !self.world.is_running(mon) => Absence::Paused,
            _ if !self.world.monitor(mon).elector.participating() => Absence::Exited,
            _ if self.evidence.too_old.contains(mon) => Absence::TooOld,
            (true, true) => Absence::UnreachableAndIgnored,
            (true, false) => Absence::Unreachable,
            (false, true) => Absence::Ignored,
            (false, false) => Absence::Unknown,
        }
    }

    fn obstacle(&self) -> Option<Obstacle> {
        let (world, map) = (self.world, self.world.newest_map()?);
        let (monmap_size, majority) = (map.len(), map.majority());
        let is_available = |mon: &MonId| world.is_running(*mon) && world.monitor(*mon).elector.participating();
        let available: MonSet = world.member_set().iter().filter(is_available).collect();
        if available.len() < majority {
            return Some(Obstacle::NoMajority { available, monmap_size });
        }
        let peers = |mon| available.iter().filter(move |peer| !self.is_cut(mon, *peer));
        let connected: MonSet = available.iter().filter(|mon| peers(*mon).count() >= majority).collect();
        if connected.is_empty() {
            let most = available.iter().map(|mon| peers(mon).count()).max()?;
            return Some(Obstacle::NoReachableMajority { available, most, monmap_size });
        }
        let may_lead = |mon: &MonId| {
            map.rules.strategy == Strategy::Classic
                || world.seat_of(*mon).is_some_and(|rank| !map.disallowed_leaders().contains(rank))
        };
        let eligible: MonSet = connected.iter().filter(may_lead).collect();
        if eligible.is_empty() {
            return Some(Obstacle::NoEligibleLeader(connected));
        }
        let filter = world.leader().and_then(|leader| {
            let loses = |from, to, kind| world.wire().link(from, to).loses(kind);
            let peon = available
                .iter()
                .find(|peon| loses(leader, *peon, Kind::Begin) || loses(*peon, leader, Kind::Accept))?;
            Some(Obstacle::FilteredUpdates(
                leader,
                self.faults.iter().find(|fault| fault.separates(leader, peon))?.clone(),
            ))
        });
        if filter.is_some() {
            return filter;
        }
        // Whether the peers that pass a test are too few for every monitor that could lead.
        let are_too_few = |counts: &dyn Fn(MonId, MonId) -> bool| {
            eligible.iter().all(|mon| peers(mon).filter(|peer| counts(mon, *peer)).count() < majority)
        };
        let wasted_votes = available.iter().filter(|mon| !connected.contains(*mon)).find_map(|candidate| {
            let voters = self.evidence.voters[candidate.index()];
            pairs(voters, eligible)
                .any(|(voter, mon)| !self.is_cut(voter, mon))
                .then_some(Obstacle::WastedVotes { candidate, voters })
        });
        let probing: MonSet = available.iter().filter(|mon| world.monitor(*mon).state == State::Probing).collect();
        let is_decisive = |fault: &&Fault| are_too_few(&|mon, peer| mon == peer || !fault.separates(mon, peer));
        wasted_votes
            .or_else(|| are_too_few(&|_, peer| !probing.contains(peer)).then_some(Obstacle::StuckProbing(probing)))
            .or_else(|| self.faults.iter().find(is_decisive).cloned().map(Obstacle::Network))
    }

    /// Looks for a cause among the faults in their order, so that a cut link is preferred to loss or latency.
    fn storm_cause(&self) -> Option<StormCause> {
        let Evidence { winners, timed_out, ref disrupted, ref voters, .. } = *self.evidence;
        let outsiders: MonSet = self.world.by_addr().filter(|mon| !disrupted[mon.index()].is_empty()).collect();
        let explain = |fault: &Fault| {
            let separated = |a, b| pairs(a, b).filter(|(a, b)| a != b && fault.separates(*a, *b));
            let rivals = separated(winners, winners).find(|_| matches!(fault, Fault::Cut(_)));
            let outsider = separated(outsiders, winners).find(|(mon, leader)| disrupted[mon.index()].contains(*leader));
            let has_timeouts = !matches!(fault, Fault::Cut(_) | Fault::Partition(_))
                && separated(timed_out, self.world.member_set())
                    .any(|(a, b)| winners.contains(a) || winners.contains(b));
            let fault = fault.clone();
            match (rivals, outsider) {
                (Some((a, b)), _) => Some(StormCause::Rivals { mons: MonSet::from_iter([a, b]), fault }),
                _ if has_timeouts => Some(StormCause::Timeouts { mons: timed_out, fault }),
                (_, Some((mon, leader))) => Some(StormCause::Outsider { mon, leader, fault }),
                _ => None,
            }
        };
        self.faults.iter().find_map(explain).or_else(|| {
            let (mon, candidate) = pairs(outsiders, self.world.member_set()).find(|(mon, candidate)| {
                !winners.contains(*candidate)
                    && voters[candidate.index()].contains(*mon)
                    && winners.iter().any(|winner| self.is_cut(*candidate, winner))
            })?;
            Some(StormCause::WastedVote { mon, candidate })
        })
    }
}

fn pairs(first: MonSet, second: MonSet) -> impl Iterator<Item = (MonId, MonId)> {
    first.iter().flat_map(move |a| second.iter().map(move |b| (a, b)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::Player;
    use crate::scenario::read;

    #[test]
    fn a_wasted_vote_needs_an_ack_for_a_candidate_that_is_cut_off_from_the_winner() {
        let [a, b, c, e] = [0, 1, 2, 4].map(MonId);
        let mut player = Player::new(read("monitors 5\nat 10s cut a - b").expect("a valid scenario"));
        player.advance_to(Time::from_ms(10_000));
        let world = player.world();
        // In each case, mon.b keeps winning, and mon.e keeps ending its quorum.
        let cause_if_e_acks = |candidate: MonId| {
            let empty_sets = vec![MonSet::EMPTY; 5];
            let mut evidence = Evidence { disrupted: empty_sets.clone(), voters: empty_sets, ..Evidence::default() };
            evidence.winners.insert(b);
            evidence.disrupted[e.index()].insert(b);
            evidence.voters[candidate.index()].insert(e);
            CauseFinder { world, evidence: &evidence, faults: world.faults() }.storm_cause()
        };
        assert_eq!(cause_if_e_acks(a), Some(StormCause::WastedVote { mon: e, candidate: a }));
        assert_eq!(cause_if_e_acks(b), None, "a vote for the winner should not be blamed");
        assert_eq!(cause_if_e_acks(c), None, "a candidate that can reach the winner should not be blamed");
    }
}
