//! Checks every claim of a conclusion against the state, the trace and the rest of the run.

use monscope_core::mon::{Branch, ElectionRule, Kind, MonId, Rank, Span, State, Strategy};
use monscope_core::player::Player;
use monscope_core::player::episodes::conclusion::{
    Absence, Conclusion, EndState, LastingQuorum, LeaderReason, Obstacle, StormCause,
};
use monscope_core::player::episodes::scores::{Penalty, ScoreComparison};
use monscope_core::sim::{Action, Event, EventKind, MonSet, Share, World};

use super::blame;
use super::oracle::{long_run_duration, resolve_ranks};

/// Checks a conclusion that `player` has just reached.
pub(super) fn is_conclusion_true(conclusion: &Conclusion, player: &Player) -> bool {
    // A forecast also waits for ignored outsiders to count up to the epoch.
    let share = if player.scenario().rules_off.contains(ElectionRule::AdmitOutsider) { 700 } else { 200 };
    let later = player.fork_until(player.now() + long_run_duration(player).times_milli(share));
    let run = Run { conclusion, player, world: player.world(), later };
    run.are_requests_true()
        && match &conclusion.result {
            EndState::Quorum(quorum) => run.is_quorum_true(quorum) && run.are_sites_true(),
            EndState::SeveralLeaders(leaders) => {
                let can_commit = |mon| {
                    let mut run = player.clone();
                    run.apply(Action::Commit { count: 1, mon: Some(mon) }).expect("a valid action");
                    let version = |run: &Player| run.world().monitor(mon).store.paxos.last_committed;
                    version(&run.fork_until(run.now() + Span::from_secs(10))) > version(player)
                };
                let is_leader = |mon| run.world.monitor(mon).state == State::Leader;
                leaders.len() > 1
                    && leaders.iter().all(|mon| is_leader(mon) && (conclusion.is_provisional || can_commit(mon)))
            }
            EndState::NoQuorum(obstacle) => {
                run.world.serving().is_none() && obstacle.as_ref().is_none_or(|it| run.is_obstacle_true(it))
            }
            EndState::RepeatedElections { winners, cause } => {
                !winners.is_empty()
                    && winners.iter().all(|mon| run.victories(mon).next().is_some())
                    && cause.is_none_or(|it| run.is_storm_cause_true(it))
            }
            EndState::Undecided => true,
        }
}

struct Run<'a> {
    conclusion: &'a Conclusion,
    player: &'a Player,
    world: &'a World,
    later: Player,
}

impl Run<'_> {
    fn is_cut(&self, a: MonId, b: MonId) -> bool {
        self.world.wire().cuts().any(|cut| cut == (a, b) || cut == (b, a))
    }

    fn is_slow(&self, a: MonId, b: MonId) -> bool {
        a != b && self.world.wire().latency_of(a, b).1.0 * 2 > self.world.monitor(a).options.mon_election_timeout.0
    }

    fn is_blamed(&self, a: MonId, b: MonId) -> bool {
        let mut faults = self.conclusion.blame.established().iter();
        faults.any(|fault| blame::links(fault, self.world).contains(&(a.min(b), a.max(b))))
    }

    fn voters(&self) -> MonSet {
        let can_vote = |mon: &MonId| {
            let process = self.world.process(*mon);
            process.up && process.paused_by.is_none() && self.world.monitor(*mon).elector.participating()
        };
        self.world.by_addr().filter(|mon| self.world.monmap_rank(*mon).is_some()).filter(can_vote).collect()
    }

    fn may_lead(&self, mon: MonId) -> bool {
        let map = self.world.newest_map().expect("a monmap");
        map.rules.strategy == Strategy::Classic || !map.disallowed_leaders().contains(self.rank(mon))
    }

    fn rank(&self, mon: MonId) -> Rank {
        self.world.monmap_rank(mon).expect("a member")
    }

    /// Returns the events since the last action, including those after the conclusion.
    fn events(&self) -> impl Iterator<Item = &Event> {
        self.player.events().iter().rev().take_while(|it| it.kind != EventKind::User).chain(self.later.events())
    }

    fn victories(&self, mon: MonId) -> impl Iterator<Item = MonSet> {
        let events = self.events().filter(move |it| (it.kind, it.mon) == (EventKind::Victory, Some(mon)));
        events.map(move |it| resolve_ranks(self.world, mon, it.quorum))
    }

    fn wins_without(&self, winner: MonId, mon: MonId) -> bool {
        self.victories(winner).any(|quorum| !quorum.contains(mon))
    }

    fn acks(&self, voter: MonId, candidate: MonId) -> bool {
        let ack = (EventKind::Send, Some(Kind::Ack), Some(voter), Some(candidate));
        self.later.events().iter().any(|it| (it.kind, it.message, it.mon, it.peer) == ack)
    }

    fn is_quorum_true(&self, quorum: &LastingQuorum) -> bool {
        let (leader, members) = (self.world.monitor(quorum.leader), quorum.members);
        let lower_ranks: MonSet = members.iter().filter(|mon| self.rank(*mon) < self.rank(leader.id)).collect();
        let uses_scores = leader.monmap.rules.strategy == Strategy::Connectivity;
        let is_reason_true = match &quorum.reason {
            LeaderReason::OnlyMonitor { has_exited } => {
                leader.monmap.len() == 1 && *has_exited == self.voters().is_empty()
            }
            LeaderReason::LowestRank => !uses_scores && leader.rank == Some(Rank(0)),
            LeaderReason::LowestRankInQuorum => !uses_scores && lower_ranks.is_empty(),
            LeaderReason::LowestAllowedRank => {
                !uses_scores && !lower_ranks.is_empty() && lower_ranks == quorum.disallowed
            }
            LeaderReason::Score(scores) => {
                uses_scores && scores.as_ref().is_none_or(|it| self.are_scores_true(it, quorum))
            }
        };
        let is_ignored = |mon| {
            let branches = [Branch::AConn1, Branch::AConn2, Branch::Propose5aOff].map(Some);
            self.events().any(|it| it.peer == Some(mon) && branches.contains(&it.branch()))
        };
        self.world.serving_leaders().map(|it| it.id).eq([leader.id])
            && members == resolve_ranks(self.world, leader.id, leader.quorum)
            && is_reason_true
            && quorum.disallowed.iter().all(|mon| leader.monmap.disallowed_leaders().contains(self.rank(mon)))
            && quorum.ignored.iter().all(is_ignored)
            && quorum.absent.iter().all(|(absence, mons)| {
                mons.iter().all(|mon| !members.contains(mon) && self.is_absence_true(*absence, mon, quorum))
            })
    }

    fn is_absence_true(&self, absence: Absence, mon: MonId, quorum: &LastingQuorum) -> bool {
        let (process, leader, can_vote) = (self.world.process(mon), quorum.leader, self.voters().contains(mon));
        let links = [self.world.wire().link(mon, leader), self.world.wire().link(leader, mon)];
        match absence {
            Absence::Down => !process.up,
            Absence::Paused => process.paused_by.is_some(),
            Absence::Exited => process.exited_by.is_some(),
            Absence::TooOld => can_vote && self.later.world().has_taken(Branch::ProbeMissing, Some(mon)),
            Absence::Unreachable => can_vote && self.is_cut(mon, leader),
            Absence::Filtered => {
                let never_joins = self.later.events().iter().all(|it| it.mon != Some(mon) || it.state != State::Peon);
                can_vote && never_joins && links.iter().any(|link| link.filter.is_some())
            }
            Absence::Slow => can_vote && self.is_slow(leader, mon),
            Absence::Ignored => can_vote && quorum.ignored.contains(mon),
            Absence::Lossy => can_vote && links[0].loss > Share::NONE,
            Absence::Unknown => can_vote,
        }
    }

    /// Replays each voter's last ack, and reads the scores that its handler compared.
    fn are_scores_true(&self, scores: &ScoreComparison, quorum: &LastingQuorum) -> bool {
        let leader = quorum.leader;
        let rivals: MonSet = quorum.members.iter().filter(|mon| *mon != leader && self.may_lead(*mon)).collect();
        let is_true = |mon| {
            let ack = (EventKind::Send, Some(Kind::Ack), Some(mon), Some(leader));
            let sent = self.player.events().iter().rfind(|it| (it.kind, it.message, it.mon, it.peer) == ack);
            let voter = sent.and_then(|it| self.player.replay_event(it.cause?)).expect("an ack").after;
            let snapshot = voter.elector.modern().and_then(|it| it.logic.stable_tracker.as_ref()).expect("scores");
            let [own, winning] = [mon, leader].map(|it| snapshot.total(Some(self.rank(it))).0);
            let report = |peer| snapshot.peer_reports.get(self.rank(peer)).and_then(|it| it.score(self.rank(mon)));
            let peers = || self.world.by_addr().filter(|peer| *peer != mon && self.world.monmap_rank(*peer).is_some());
            let missed_pings = |peer| report(peer).is_some_and(|score| score.get() < 1.0);
            let follows = |is_fault: &dyn Fn(&Action) -> bool| {
                peers().any(missed_pings) && self.player.script().iter().any(|entry| is_fault(&entry.action))
            };
            let is_penalty_true = |penalty| match penalty {
                Penalty::Cut(ends) => {
                    ends.contains(mon)
                        && ends
                            .iter()
                            .any(|peer| self.is_cut(mon, peer) && (missed_pings(peer) || report(peer).is_none()))
                }
                Penalty::WasCut | Penalty::BothWereCut => {
                    follows(&|it| matches!(it, Action::Cut { .. } | Action::Partition { .. }))
                }
                Penalty::WasDown => {
                    follows(&|it| matches!(it, Action::Kill(mons) | Action::KillHost(mons) if mons.contains(&mon)))
                }
                Penalty::WasPaused => follows(&|it| matches!(it, Action::Pause(mons) if mons.contains(&mon))),
                Penalty::ReporterWasPaused(peer) => {
                    missed_pings(peer)
                        && self
                            .player
                            .script()
                            .iter()
                            .any(|it| matches!(&it.action, Action::Pause(mons) if mons.contains(&peer)))
                }
                Penalty::MissedPings(peer) => missed_pings(peer),
                Penalty::Unreported => peers().any(|peer| report(peer).is_none()),
                Penalty::Rounding => (winning - own).get() < 1e-13,
            };
            let penalty = scores.penalties.iter().find(|(_, mons)| mons.contains(mon));
            (scores.tied.contains(mon), scores.lower.contains(mon)) == (own == winning, own < winning)
                && penalty.map_or(self.rank(leader) < self.rank(mon), |it| own < winning && is_penalty_true(it.0))
        };
        rivals == scores.tied.iter().chain(scores.lower.iter()).collect() && rivals.iter().all(is_true)
    }

    fn are_sites_true(&self) -> bool {
        let (map, conclusion) = (self.world.newest_map().expect("a monmap"), self.conclusion);
        let mut marked = map.members.iter().filter(|member| map.rules.marked_down.contains(member.name));
        map.rules.marked_down.is_empty() == conclusion.lost_site.is_none()
            && marked.all(|member| member.site == conclusion.lost_site && conclusion.recovered_site.is_none())
            && (conclusion.recovered_site.is_none() || self.world.has_taken(Branch::C5Recover, None))
    }

    fn are_requests_true(&self) -> bool {
        let failed = &self.conclusion.failed_requests;
        let is_pending =
            self.world.monitors().iter().any(|it| it.waiting.len() + it.routed.len() + it.pending_requests.len() > 0);
        // Leaving a refused request out of the script must not change the number of committed monmaps.
        let is_refused = |index: &usize| {
            let mut scenario = self.player.scenario().clone();
            let position = scenario.script.iter().rposition(|entry| *entry == self.player.script()[*index]);
            scenario.script.remove(position.expect("a scripted request"));
            let epoch = |player: &Player| player.world().newest_map().map(|map| map.epoch);
            epoch(&Player::new(scenario).fork_until(self.later.now())) == epoch(&self.later)
        };
        (failed.queued.is_empty() || is_pending) && failed.refused.iter().all(is_refused)
    }

    fn is_obstacle_true(&self, obstacle: &Obstacle) -> bool {
        let (voters, size) = (self.voters(), self.world.newest_map().expect("a monmap").len());
        let reached = |mon| voters.iter().filter(move |peer| !self.is_cut(mon, *peer));
        let has_majority = |mon| reached(mon).count() > size / 2;
        let needs = |is_missing: &dyn Fn(MonId, MonId) -> bool| {
            let mut candidates = voters.iter().filter(|mon| self.may_lead(*mon));
            candidates.all(|mon| reached(mon).filter(|peer| !is_missing(mon, *peer)).count() <= size / 2)
        };
        match *obstacle {
            Obstacle::NoMajority { available, monmap_size } => {
                (available, monmap_size) == (voters, size) && voters.len() <= size / 2
            }
            Obstacle::NoReachableMajority { most, monmap_size } => {
                voters.iter().map(|mon| reached(mon).count()).max() == Some(most)
                    && most <= size / 2
                    && monmap_size == size
            }
            Obstacle::NoEligibleLeader(mons) => {
                mons == voters.iter().filter(|mon| has_majority(*mon)).collect()
                    && !mons.iter().any(|it| self.may_lead(it))
            }
            Obstacle::WastedVotes { candidate, voters } => {
                !has_majority(candidate) && !voters.is_empty() && voters.iter().all(|voter| self.acks(voter, candidate))
            }
            Obstacle::StuckProbing(mons) => {
                mons.iter().all(|mon| self.later.world().monitor(mon).state == State::Probing && !has_majority(mon))
                    && needs(&|_, peer| mons.contains(peer))
            }
            Obstacle::FilteredUpdates(leader) => {
                let mut updated = self.player.clone();
                updated.apply(Action::Commit { count: 1, mon: Some(leader) }).expect("a valid action");
                let is_lost = |it: &Event| it.loss.is_some() && matches!(it.message, Some(Kind::Begin | Kind::Accept));
                self.later.world().leader() == Some(leader)
                    && updated.events().iter().chain(&updated.upcoming_events(self.later.now())).any(is_lost)
            }
            Obstacle::SlowVotes => needs(&|mon, peer| self.is_slow(mon, peer)),
            Obstacle::Network => needs(&|mon, peer| self.is_blamed(mon, peer)),
        }
    }

    fn is_storm_cause_true(&self, cause: StormCause) -> bool {
        let exits = || self.events().filter(|it| it.state_before.in_quorum() && !it.state.in_quorum());
        let disrupts = |mon| exits().any(|it| (it.message, it.peer) == (Some(Kind::Propose), Some(mon)));
        match cause {
            StormCause::Rivals { mons } => {
                let are_rivals = |a, b| self.is_cut(a, b) && self.is_blamed(a, b) && self.wins_without(a, b);
                mons.len() == 2 && mons.iter().all(|a| mons.iter().any(|b| are_rivals(a, b)))
            }
            StormCause::Outsider { mon, leader, is_slow } => {
                self.is_blamed(mon, leader)
                    && self.wins_without(leader, mon)
                    && disrupts(mon)
                    && (!is_slow || self.is_slow(leader, mon))
            }
            StormCause::MissedVictory { mon, leader } => {
                let victory = (EventKind::Deliver, Some(Kind::Victory), Some(mon), Some(leader));
                self.is_blamed(mon, leader)
                    && self.victories(leader).any(|quorum| quorum.contains(mon))
                    && self.later.events().iter().all(|it| (it.kind, it.message, it.mon, it.peer) != victory)
            }
            StormCause::Timeouts { mons } => {
                mons.iter().all(|mon| exits().any(|it| (it.kind, it.mon) == (EventKind::Timer, Some(mon))))
                    && mons.iter().any(|mon| self.world.by_addr().any(|peer| self.is_blamed(mon, peer)))
            }
        }
    }
}
