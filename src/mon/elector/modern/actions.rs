//! The modern elector's message handling and election timer. Mirrors `src/mon/Elector.cc`. Steps that are unchanged
//! since luminous keep their luminous branch ids.
//!
//! Ceph's `ElectionLogic` calls back into the elector as it runs. Here it queues effects, which are processed after it
//! returns. The messages are the same either way, because it never changes the connectivity scores after sending one.

use std::sync::Arc;

use super::{ElectionLogic, LogicEffect, LogicView, Out as LogicOut, Pings};
use crate::elector::{
    Arrival, DEFER_EXTRA_TIMEOUT, ElectorContext, ElectorEffect, ElectorResult, Out, admit_message, arm_timer,
    assert_that, cancel_timer, is_stale_message, lacks_features, reject_incompatible_peer,
};
use crate::message::{Election, ElectionOp, Scoring};
use crate::tracker::ConnectionTracker;
use crate::{Branch, Features, Rank, RankSet, Release, Strategy};

/// The features and release of a monitor that acked this one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Peer {
    pub(crate) rank: Rank,
    features: Features,
    release: Release,
}

/// Ceph's modern `Elector`, which owns the [`ElectionLogic`] and acts on its decisions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Owner {
    pub logic: ElectionLogic,
    pub release: Release,
    /// The oldest release in the latest quorum, or `None` before the first quorum.
    pub quorum_release: Option<Release>,
    /// The monitors that may not lead. Updated on bootstrap and when the monmap changes.
    pub disallowed: RankSet,
    /// Whether the election timer is running.
    timer_armed: bool,
    pub(crate) pings: Pings,
    /// The monitors that acked this one, including itself, in order of arrival. Only those that are also in
    /// `logic.acked_me` count as votes.
    pub(crate) peer_info: Vec<Peer>,
    /// A reusable buffer for the effects of `ElectionLogic`.
    effect_buffer: Vec<LogicEffect>,
}

/// A callback that runs one method of [`ElectionLogic`].
type LogicCall<'a> = &'a mut dyn FnMut(&mut ElectionLogic, &LogicView, &mut LogicOut<'_>);

impl Owner {
    pub(crate) fn new(logic: ElectionLogic, release: Release) -> Self {
        Self {
            logic,
            release,
            quorum_release: None,
            disallowed: RankSet::EMPTY,
            timer_armed: false,
            pings: Pings::default(),
            peer_info: Vec::new(),
            effect_buffer: Vec::new(),
        }
    }

    // -- Entry points

    /// Starts an election. (`Elector::call_election`)
    pub(crate) fn start(&mut self, view: &ElectorContext<'_>, out: &mut Out<'_>) {
        self.run_election_logic(view, &mut ElectionLogic::start, out);
    }

    /// Handles the election timeout. Wins with a majority, and otherwise starts over.
    pub(crate) fn expire(&mut self, view: &ElectorContext<'_>, out: &mut Out<'_>) {
        self.timer_armed = false;
        out.path.take(Branch::TimerFire);
        self.run_election_logic(view, &mut ElectionLogic::end_election_period, out);
    }

    /// Makes the only monitor in the monmap the leader. (`Elector::declare_standalone_victory`)
    pub(crate) fn win_standalone(&mut self, view: &ElectorContext<'_>, out: &mut Out<'_>) {
        self.run_election_logic(view, &mut ElectionLogic::declare_standalone_victory, out);
        if !matches!(out.effects.last(), Some(ElectorEffect::Abort(_))) {
            self.quorum_release = Some(self.release);
            out.push_effect(ElectorEffect::Win {
                epoch: self.logic.epoch,
                quorum: RankSet::one(view.me),
                features: view.supported,
            });
        }
    }

    pub(crate) fn shutdown(&mut self, out: &mut Out<'_>) {
        cancel_timer(&mut self.timer_armed, out);
    }

    /// Validates an election message, merges its connectivity scores, and passes it to its handler.
    /// (`Elector::dispatch`)
    pub(crate) fn dispatch(&mut self, view: &ElectorContext<'_>, message: &Arrival<'_>, out: &mut Out<'_>) {
        let _result = self.try_dispatch(view, message, out);
    }

    // -- Calls into the election logic

    /// Runs `logic_call` on the election logic, and translates the effects that it requests.
    fn run_election_logic(&mut self, view: &ElectorContext<'_>, logic_call: LogicCall<'_>, out: &mut Out<'_>) {
        let rules = &view.monmap.rules;
        let is_stretch_mode = rules.tiebreaker.is_some();
        let logic_view = LogicView {
            me: view.me,
            monitors: view.monmap.len(),
            quorum: view.quorum,
            ever_participated: view.has_ever_joined,
            disallowed: self.disallowed,
            tiebreaker: rules.tiebreaker.and_then(|name| view.monmap.rank_of_name(name)),
            marked_down: if is_stretch_mode { view.monmap.ranks_of(rules.marked_down) } else { RankSet::EMPTY },
        };

        let mut effects = std::mem::take(&mut self.effect_buffer);
        logic_call(&mut self.logic, &logic_view, &mut LogicOut { effects: &mut effects, path: out.path });
        for effect in effects.drain(..) {
            self.translate_effect(view, effect, out);
        }
        self.effect_buffer = effects;
    }

    /// Converts an effect of the election logic into effects for the monitor, such as messages and timers.
    fn translate_effect(&mut self, view: &ElectorContext<'_>, effect: LogicEffect, out: &mut Out<'_>) {
        match effect {
            LogicEffect::PersistEpoch(epoch) => out.push_effect(ElectorEffect::PersistEpoch(epoch)),
            LogicEffect::ValidateStore => out.push_effect(ElectorEffect::ValidateStore),
            LogicEffect::NotifyBumpEpoch => out.push_effect(ElectorEffect::JoinElection),
            LogicEffect::TriggerNewElection => out.push_effect(ElectorEffect::StartElection),
            LogicEffect::ResetElection => out.push_effect(ElectorEffect::Bootstrap),
            LogicEffect::ProposeToPeers { epoch, scores } => {
                for peer in view.monmap.others(Some(view.me)).iter() {
                    let scoring = self.build_scoring(self.release, scores.clone(), out);
                    Self::send(peer, ElectionOp::Propose, epoch, view.supported.mon, scoring, view, out);
                }
            }
            LogicEffect::Start => {
                self.peer_info.clear();
                self.peer_info.push(Peer { rank: view.me, features: view.supported, release: self.release });
                arm_timer(&mut self.timer_armed, view.election_timeout, out);
            }
            LogicEffect::DeferTo { to, epoch } => {
                let scoring = self.build_scoring(self.release, None, out);
                Self::send(to, ElectionOp::Ack, epoch, view.supported.mon, scoring, view, out);
                arm_timer(&mut self.timer_armed, view.election_timeout + DEFER_EXTRA_TIMEOUT, out);
            }
            LogicEffect::MessageVictory { epoch, quorum } => {
                // Ignore the error, because a failed assertion has already been recorded as an `Abort` effect.
                let _result = self.announce_victory(view, epoch, quorum, out);
            }
            LogicEffect::Abort(branch) => out.push_effect(ElectorEffect::Abort(branch)),
        }
    }

    /// Sends a victory message to each peon, and makes this monitor the leader. (`Elector::message_victory`)
    fn announce_victory(
        &mut self,
        view: &ElectorContext<'_>,
        epoch: u32,
        quorum: RankSet,
        out: &mut Out<'_>,
    ) -> ElectorResult {
        let mut features = Features { con: u64::MAX, mon: view.supported.mon };
        let mut min_release = self.release;
        let mut all_voters_known = true;
        for voter in quorum.iter() {
            match self.peer_info.iter().find(|peer| peer.rank == voter) {
                Some(peer) => {
                    features = features.and(peer.features);
                    min_release = min_release.min(peer.release);
                }
                None => all_voters_known = false,
            }
        }
        out.path.take2(Branch::B4Features, quorum, min_release.0);
        assert_that(all_voters_known, Branch::B4Features, out)?;

        self.quorum_release = Some(min_release);
        cancel_timer(&mut self.timer_armed, out);

        let mut peons = quorum;
        peons.remove(view.me);
        out.path.take1(Branch::B4Send, peons);
        for peon in peons.iter() {
            let op = ElectionOp::Victory { quorum, quorum_features: features.con, commands: true };
            let scoring = self.build_scoring(min_release, None, out);
            Self::send(peon, op, epoch, features.mon, scoring, view, out);
        }

        out.path.take2(Branch::B4Win, epoch, quorum);
        out.push_effect(ElectorEffect::Win { epoch, quorum, features });
        Ok(())
    }

    /// Builds the fields that only modern election messages have: the release, strategy and connectivity scores.
    fn build_scoring(&self, release: Release, frozen_scores: Option<ConnectionTracker>, out: &mut Out<'_>) -> Scoring {
        Scoring { release, strategy: self.logic.strategy, live: self.outgoing_scores(out), stable: frozen_scores }
    }

    fn send(
        to: Rank,
        op: ElectionOp,
        epoch: u32,
        mon_features: u64,
        scoring: Scoring,
        view: &ElectorContext<'_>,
        out: &mut Out<'_>,
    ) {
        let election = Election { op, epoch, mon_features, monmap: Arc::clone(view.monmap), scoring: Some(scoring) };
        out.push_effect(ElectorEffect::Send { to, election });
    }

    /// Rejects a proposal, and tells its sender which features and release are required.
    fn reject_proposal(&self, view: &ElectorContext<'_>, message: &Arrival<'_>, out: &mut Out<'_>) {
        let scoring = self.build_scoring(view.monmap.rules.min_release, None, out);
        reject_incompatible_peer(view, message, Some(scoring), out);
    }

    // -- Message handlers

    fn try_dispatch(&mut self, view: &ElectorContext<'_>, message: &Arrival<'_>, out: &mut Out<'_>) -> ElectorResult {
        if !admit_message(self.logic.participating, &mut self.timer_armed, view, message, out) {
            return Ok(());
        }

        let scoring = message.election.scoring.as_ref();
        let peer_strategy = scoring.map_or(Strategy::Classic, |scoring| scoring.strategy);
        if peer_strategy != self.logic.strategy {
            out.path.take2(Branch::B2Strategy, peer_strategy as u32, self.logic.strategy as u32);
            return Ok(());
        }

        if let Some(scoring) = scoring {
            let merge_result = self.merge_scores(&scoring.live, out);
            out.path.take2(Branch::B2Merge, merge_result.replaced, merge_result.created);
        }
        if let Some(peer) = view.monmap.rank_of_addr(message.addr) {
            self.begin_peer_ping(&view.watch, peer, out);
            self.arm_ping_timer(&view.watch, out);
        }

        if is_stale_message(message, self.logic.epoch, out) {
            return Ok(());
        }
        match message.election.op {
            ElectionOp::Propose => self.handle_propose(view, message, out),
            ElectionOp::Ack => self.handle_ack(view, message, out),
            ElectionOp::Victory { .. } => self.handle_victory(view, message, out),
            ElectionOp::Nak { required_con } => {
                let required_release = message.election.scoring.as_ref().map_or(0, |scoring| scoring.release.0);
                if required_release > self.release.0 {
                    out.path.take2(Branch::B7Release, required_release, self.release.0);
                } else {
                    out.path.take2(Branch::HandleNak2, required_con, message.election.mon_features);
                }
                out.path.take1(Branch::HandleNak3, message.from);
                // Clear the flag without calling `cancel_timer`, because Ceph exits without canceling the timer.
                self.timer_armed = false;
                out.push_effect(ElectorEffect::Exit);
                Ok(())
            }
        }
    }

    fn handle_propose(&mut self, view: &ElectorContext<'_>, message: &Arrival<'_>, out: &mut Out<'_>) -> ElectorResult {
        let Election { epoch, mon_features, .. } = *message.election;
        out.path.take1(Branch::B3Epoch, epoch);
        assert_that(epoch % 2 == 1, Branch::B3Epoch, out)?;

        if lacks_features(message.con_features, view.required.con) {
            out.path.take2(Branch::B3Con, message.con_features, view.required.con);
            self.reject_proposal(view, message, out);
            return Ok(());
        }

        let min_release = view.monmap.rules.min_release;
        let scoring = message.election.scoring.as_ref();
        let peer_release = scoring.map_or(Release::LUMINOUS, |scoring| scoring.release);
        if peer_release < min_release {
            out.path.take2(Branch::B3Release, peer_release.0, min_release.0);
            self.reject_proposal(view, message, out);
            return Ok(());
        }

        if lacks_features(mon_features, view.required.mon) {
            out.path.take2(Branch::B3Mon, mon_features, view.required.mon);
            self.reject_proposal(view, message, out);
            // Ceph lacks a `return` here, so the rejected proposal is still handled below.
        }

        let proposer_scores = scoring.and_then(|scoring| scoring.stable.as_ref());
        out.path.take1(Branch::B3Logic, proposer_scores.is_some());
        self.run_election_logic(
            view,
            &mut |logic, view, out| logic.receive_propose(view, message.from, epoch, proposer_scores, out),
            out,
        );
        Ok(())
    }

    fn handle_ack(&mut self, view: &ElectorContext<'_>, message: &Arrival<'_>, out: &mut Out<'_>) -> ElectorResult {
        let epoch = message.election.epoch;
        let own_epoch = self.logic.epoch;
        out.path.take2(Branch::B5Epoch, epoch, own_epoch);
        assert_that(epoch == own_epoch, Branch::B5Epoch, out)?;

        let features = Features { con: message.con_features, mon: message.election.mon_features };
        if lacks_features(features.con, view.required.con) {
            out.path.take2(Branch::B5Con, features.con, view.required.con);
            return Ok(());
        }
        if lacks_features(features.mon, view.required.mon) {
            out.path.take2(Branch::B5Mon, features.mon, view.required.mon);
            return Ok(());
        }

        if self.logic.electing_me {
            out.path.take1(Branch::B5Features, message.from);
            self.peer_info.retain(|peer| peer.rank != message.from);
            self.peer_info.push(Peer {
                rank: message.from,
                features,
                release: message.election.scoring.as_ref().map_or(Release::LUMINOUS, |scoring| scoring.release),
            });
        }
        self.run_election_logic(view, &mut |logic, view, out| logic.receive_ack(view, message.from, epoch, out), out);
        Ok(())
    }

    fn handle_victory(&mut self, view: &ElectorContext<'_>, message: &Arrival<'_>, out: &mut Out<'_>) -> ElectorResult {
        let ElectionOp::Victory { quorum, quorum_features, commands: has_commands } = message.election.op else {
            return Ok(());
        };
        let features = Features { con: quorum_features, mon: message.election.mon_features };
        let epoch = message.election.epoch;

        let mut is_claim_accepted = false;
        let receive_claim = &mut |logic: &mut ElectionLogic, view: &LogicView, out: &mut LogicOut<'_>| {
            is_claim_accepted = logic.receive_victory_claim(view, message.from, epoch, out);
        };
        self.run_election_logic(view, receive_claim, out);
        if !is_claim_accepted {
            return Ok(());
        }

        self.quorum_release = message.election.scoring.as_ref().map(|scoring| scoring.release);
        out.path.take2(Branch::B6Lose, message.from, quorum);
        out.push_effect(ElectorEffect::Lose { epoch, leader: message.from, quorum, features });
        cancel_timer(&mut self.timer_armed, out);

        out.path.take(Branch::B6Commands);
        assert_that(has_commands, Branch::B6Commands, out)?;
        out.push_effect(ElectorEffect::SetLeaderCommands);
        Ok(())
    }
}
