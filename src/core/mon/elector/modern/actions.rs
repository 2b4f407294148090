//! The modern elector's message handling and election timer. Mirrors `src/mon/Elector.cc`. Steps that are unchanged
//! since luminous keep their luminous branch ids.
//!
//! The logic's effects are translated in order after each call returns. This is equivalent to Ceph's inline callbacks,
//! because no call changes the live scores after sending a message.

use std::sync::Arc;

use super::{ElectionLogic, LogicEffect as Asked, LogicView, Out as LogicOut, Pings};
use crate::mon::elector::{
    Arrival, DEFER_PLUS, ElectorEffect, Handled, Out, Surroundings, arm_timer, assert_that, cancel_timer, is_old,
    lacks, nak_old_peer, passes_gate,
};
use crate::mon::message::{Election, ElectionOp, Scoring};
use crate::mon::tracker::ConnectionTracker;
use crate::mon::{Branch, Features, Rank, RankSet, Release, Strategy};

/// The features and release of a monitor that acked this one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Peer {
    pub rank: Rank,
    pub features: Features,
    pub release: Release,
}

/// Ceph's modern `Elector`, which owns the [`ElectionLogic`] and acts on its decisions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Owner {
    pub logic: ElectionLogic,
    pub release: Release,
    /// The oldest release in the latest quorum, or `None` before the first quorum.
    pub quorum_release: Option<Release>,
    /// The monitors that may not lead. Updated on bootstrap and on a new monmap (C4).
    pub disallowed: RankSet,
    pub timer_armed: bool,
    pub pings: Pings,
    /// The monitors that acked this one, including itself, in order of arrival. Only those that are also in
    /// `logic.acked_me` count as votes.
    pub peer_info: Vec<Peer>,
    /// A reusable buffer for the logic's effects.
    asked: Vec<Asked>,
}

/// A call into the election logic.
type Ask<'a> = &'a mut dyn FnMut(&mut ElectionLogic, &LogicView, &mut LogicOut<'_>);

impl Owner {
    pub fn new(logic: ElectionLogic, release: Release) -> Self {
        Self {
            logic,
            release,
            quorum_release: None,
            disallowed: RankSet::EMPTY,
            timer_armed: false,
            pings: Pings::default(),
            peer_info: Vec::new(),
            asked: Vec::new(),
        }
    }

    // -- Entry points

    /// Starts an election. (`Elector::call_election`)
    pub fn start(&mut self, view: &Surroundings<'_>, out: &mut Out<'_>) {
        self.ask(view, &mut ElectionLogic::start, out);
    }

    /// Handles the election timeout (TIMER-FIRE, then A-END).
    pub fn expire(&mut self, view: &Surroundings<'_>, out: &mut Out<'_>) {
        self.timer_armed = false;
        out.path.take(Branch::TimerFire);
        self.ask(view, &mut ElectionLogic::end_election_period, out);
    }

    /// Makes the only monitor in the monmap the leader. (`Elector::declare_standalone_victory`)
    pub fn win_standalone(&mut self, view: &Surroundings<'_>, out: &mut Out<'_>) {
        self.ask(view, &mut ElectionLogic::declare_standalone_victory, out);
        if !matches!(out.effects.last(), Some(ElectorEffect::Abort(_))) {
            self.quorum_release = Some(self.release);
            out.effect(ElectorEffect::Win {
                epoch: self.logic.epoch,
                quorum: RankSet::one(view.me),
                features: view.supported,
            });
        }
    }

    pub fn shutdown(&mut self, out: &mut Out<'_>) {
        cancel_timer(&mut self.timer_armed, out);
    }

    /// DISPATCH and B2: handles an election message. (`Elector::dispatch`)
    pub fn dispatch(&mut self, view: &Surroundings<'_>, arrival: &Arrival<'_>, out: &mut Out<'_>) {
        let _aborted = self.try_dispatch(view, arrival, out);
    }

    // -- Calls into the election logic

    fn ask(&mut self, view: &Surroundings<'_>, ask: Ask<'_>, out: &mut Out<'_>) {
        let rules = &view.monmap.rules;
        let tiebreaker = rules.tiebreaker;
        let seen = LogicView {
            me: view.me,
            monitors: view.monmap.len(),
            quorum: view.quorum,
            ever_participated: view.has_ever_joined,
            disallowed: self.disallowed,
            tiebreaker: tiebreaker.and_then(|name| view.monmap.rank_of_name(name)),
            marked_down: tiebreaker.map_or(RankSet::EMPTY, |_| view.monmap.ranks_of(rules.marked_down)),
        };
        let mut asked = std::mem::take(&mut self.asked);
        ask(&mut self.logic, &seen, &mut LogicOut { effects: &mut asked, path: out.path });
        for request in asked.drain(..) {
            self.turn(view, request, out);
        }
        self.asked = asked;
    }

    fn turn(&mut self, view: &Surroundings<'_>, request: Asked, out: &mut Out<'_>) {
        match request {
            Asked::PersistEpoch(epoch) => out.effect(ElectorEffect::PersistEpoch(epoch)),
            Asked::ValidateStore => out.effect(ElectorEffect::ValidateStore),
            Asked::NotifyBumpEpoch => out.effect(ElectorEffect::JoinElection),
            Asked::TriggerNewElection => out.effect(ElectorEffect::StartElection),
            Asked::ResetElection => out.effect(ElectorEffect::Bootstrap),
            Asked::ProposeToPeers { epoch, scores } => {
                let says = (epoch, view.supported.mon);
                for to in view.monmap.others(Some(view.me)).iter() {
                    self.send(self.release, (to, ElectionOp::Propose), says, view, scores.clone(), out);
                }
            }
            Asked::Start => {
                self.peer_info.clear();
                self.peer_info.push(Peer { rank: view.me, features: view.supported, release: self.release });
                arm_timer(&mut self.timer_armed, view.election_timeout, out);
            }
            Asked::DeferTo { to, epoch } => {
                self.send(self.release, (to, ElectionOp::Ack), (epoch, view.supported.mon), view, None, out);
                arm_timer(&mut self.timer_armed, view.election_timeout + DEFER_PLUS, out);
            }
            Asked::MessageVictory { epoch, quorum } => {
                // A failed assertion has already been recorded as an effect.
                let _aborted = self.message_victory(view, epoch, quorum, out);
            }
            Asked::Abort(branch) => out.effect(ElectorEffect::Abort(branch)),
        }
    }

    fn message_victory(&mut self, view: &Surroundings<'_>, epoch: u32, quorum: RankSet, out: &mut Out<'_>) -> Handled {
        let mut features = Features { con: u64::MAX, mon: view.supported.mon };
        let mut lowest = self.release;
        let mut all_known = true;
        for voter in quorum.iter() {
            match self.peer_info.iter().find(|peer| peer.rank == voter) {
                Some(peer) => {
                    features = features.and(peer.features);
                    lowest = lowest.min(peer.release);
                }
                None => all_known = false,
            }
        }
        out.path.take2(Branch::B4Features, quorum, lowest.0);
        assert_that(all_known, Branch::B4Features, out)?;
        self.quorum_release = Some(lowest);
        cancel_timer(&mut self.timer_armed, out);
        let mut followers = quorum;
        followers.remove(view.me);
        out.path.take1(Branch::B4Send, followers);
        for to in followers.iter() {
            let op = ElectionOp::Victory { quorum, quorum_features: features.con, commands: true };
            self.send(lowest, (to, op), (epoch, features.mon), view, None, out);
        }
        out.path.take2(Branch::B4Win, epoch, quorum);
        out.effect(ElectorEffect::Win { epoch, quorum, features });
        Ok(())
    }

    fn scoring(&self, release: Release, stable: Option<ConnectionTracker>, out: &mut Out<'_>) -> Scoring {
        Scoring { release, strategy: self.logic.strategy, live: self.encoded(out), stable }
    }

    fn send(
        &self,
        release: Release,
        (to, op): (Rank, ElectionOp),
        (epoch, mon_features): (u32, u64),
        view: &Surroundings<'_>,
        stable: Option<ConnectionTracker>,
        out: &mut Out<'_>,
    ) {
        let election = Election {
            op,
            epoch,
            mon_features,
            monmap: Arc::clone(view.monmap),
            scoring: Some(self.scoring(release, stable, out)),
        };
        out.effect(ElectorEffect::Send { to, election });
    }

    // -- Message handlers

    fn try_dispatch(&mut self, view: &Surroundings<'_>, m: &Arrival<'_>, out: &mut Out<'_>) -> Handled {
        if !passes_gate(self.logic.participating, &mut self.timer_armed, view, m, out) {
            return Ok(());
        }
        let scoring = m.election.scoring.as_ref();
        let theirs = scoring.map_or(Strategy::Classic, |scoring| scoring.strategy);
        if theirs != self.logic.strategy {
            out.path.take2(Branch::B2Strategy, theirs as u32, self.logic.strategy as u32);
            return Ok(());
        }
        if let Some(scoring) = scoring {
            let merge = self.merge(&scoring.live, out);
            out.path.take2(Branch::B2Merge, merge.replaced, merge.created);
        }
        if let Some(peer) = view.monmap.rank_of_addr(m.addr) {
            self.begin_peer_ping(&view.watch, peer, out);
            self.arm_pings(&view.watch, out);
        }
        if is_old(m, self.logic.epoch, out) {
            return Ok(());
        }
        match m.election.op {
            ElectionOp::Propose => self.handle_propose(view, m, out),
            ElectionOp::Ack => self.handle_ack(view, m, out),
            ElectionOp::Victory { .. } => self.handle_victory(view, m, out),
            ElectionOp::Nak { required_con } => {
                let required = m.election.scoring.as_ref().map_or(0, |says| says.release.0);
                if required > self.release.0 {
                    out.path.take2(Branch::B7Release, required, self.release.0);
                } else {
                    out.path.take2(Branch::HandleNak2, required_con, m.election.mon_features);
                }
                out.path.take1(Branch::HandleNak3, m.from);
                // Ceph exits without canceling the timer.
                self.timer_armed = false;
                out.effect(ElectorEffect::Exit);
                Ok(())
            }
        }
    }

    fn handle_propose(&mut self, view: &Surroundings<'_>, m: &Arrival<'_>, out: &mut Out<'_>) -> Handled {
        let (epoch, mon) = (m.election.epoch, m.election.mon_features);
        out.path.take1(Branch::B3Epoch, epoch);
        assert_that(epoch % 2 == 1, Branch::B3Epoch, out)?;
        let oldest = view.monmap.rules.min_release;
        if lacks(m.con_features, view.required.con) {
            out.path.take2(Branch::B3Con, m.con_features, view.required.con);
            nak_old_peer(view, m, Some(self.scoring(oldest, None, out)), out);
            return Ok(());
        }
        let scoring = m.election.scoring.as_ref();
        let theirs = scoring.map_or(Release::LUMINOUS, |says| says.release);
        if theirs < oldest {
            out.path.take2(Branch::B3Release, theirs.0, oldest.0);
            nak_old_peer(view, m, Some(self.scoring(oldest, None, out)), out);
            return Ok(());
        }
        if lacks(mon, view.required.mon) {
            out.path.take2(Branch::B3Mon, mon, view.required.mon);
            nak_old_peer(view, m, Some(self.scoring(oldest, None, out)), out);
            // As in luminous, Ceph lacks a `return` here.
        }
        let scores = scoring.and_then(|scoring| scoring.stable.as_ref());
        out.path.take1(Branch::B3Logic, scores.is_some());
        self.ask(view, &mut |logic, view, out| logic.receive_propose(view, m.from, epoch, scores, out), out);
        Ok(())
    }

    fn handle_ack(&mut self, view: &Surroundings<'_>, m: &Arrival<'_>, out: &mut Out<'_>) -> Handled {
        let (epoch, mine) = (m.election.epoch, self.logic.epoch);
        out.path.take2(Branch::B5Epoch, epoch, mine);
        assert_that(epoch == mine, Branch::B5Epoch, out)?;
        let features = Features { con: m.con_features, mon: m.election.mon_features };
        if lacks(features.con, view.required.con) {
            out.path.take2(Branch::B5Con, features.con, view.required.con);
            return Ok(());
        }
        if lacks(features.mon, view.required.mon) {
            out.path.take2(Branch::B5Mon, features.mon, view.required.mon);
            return Ok(());
        }
        if self.logic.electing_me {
            out.path.take1(Branch::B5Features, m.from);
            self.peer_info.retain(|peer| peer.rank != m.from);
            self.peer_info.push(Peer {
                rank: m.from,
                features,
                release: m.election.scoring.as_ref().map_or(Release::LUMINOUS, |says| says.release),
            });
        }
        self.ask(view, &mut |logic, view, out| logic.receive_ack(view, m.from, epoch, out), out);
        Ok(())
    }

    fn handle_victory(&mut self, view: &Surroundings<'_>, m: &Arrival<'_>, out: &mut Out<'_>) -> Handled {
        let ElectionOp::Victory { quorum, quorum_features, commands } = m.election.op else {
            return Ok(());
        };
        let features = Features { con: quorum_features, mon: m.election.mon_features };
        let epoch = m.election.epoch;
        let mut makes_sense = false;
        let claim = &mut |logic: &mut ElectionLogic, view: &LogicView, out: &mut LogicOut<'_>| {
            makes_sense = logic.receive_victory_claim(view, m.from, epoch, out);
        };
        self.ask(view, claim, out);
        if !makes_sense {
            return Ok(());
        }
        self.quorum_release = m.election.scoring.as_ref().map(|says| says.release);
        out.path.take2(Branch::B6Lose, m.from, quorum);
        out.effect(ElectorEffect::Lose { epoch, leader: m.from, quorum, features });
        cancel_timer(&mut self.timer_armed, out);
        out.path.take(Branch::B6Commands);
        assert_that(commands, Branch::B6Commands, out)?;
        out.effect(ElectorEffect::SetLeaderCommands);
        Ok(())
    }
}
