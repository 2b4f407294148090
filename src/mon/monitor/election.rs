//! The monitor's side of an election: calling the elector, applying its effects, and becoming the leader or a peon.

use std::sync::Arc;

use super::{Effect, MonitorResult, Write};
use crate::effect::Outcome;
use crate::elector::modern::{PingCall, PingContext};
use crate::elector::{self, Arrival, ElectorCall, ElectorContext, ElectorEffect};
use crate::message::{Body, Message};
use crate::monmap::NameSet;
use crate::{Branch, Features, MonMap, Monitor, Rank, RankSet, State, Time, Timer};

impl Monitor {
    /// GATE: passes an election message to the elector. Drops it if the sender is unauthorized, or if this monitor is
    /// probing or synchronizing.
    pub(super) fn dispatch_election(&mut self, now: Time, message: &Message, out: &mut Outcome) -> MonitorResult {
        if !message.from_monitor {
            out.path.take(Branch::Gate1);
        } else if !message.capable {
            out.path.take(Branch::Gate2);
        } else if self.state.is_searching() {
            out.path.take(Branch::Gate3);
        } else if let Body::Election(election) = &message.body {
            // Give an unranked sender a rank that no monmap has, so that the elector drops the message.
            let from = message.source.unwrap_or(Rank(u8::MAX));
            let election_message = Arrival { from, addr: message.addr, con_features: message.con_features, election };
            return self.call_elector(now, &ElectorCall::HandleMessage(&election_message), out);
        }
        Ok(())
    }

    /// START-ELECTION: leaves the quorum, and proposes this monitor as the leader.
    pub(super) fn start_election(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        self.enter_election(now, Branch::StartElection, out)?;
        self.call_elector(now, &ElectorCall::StartElection, out)
    }

    /// Handles `quorum exit`: calls one last election, then stops participating.
    pub(super) fn quorum_exit(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        out.path.take(Branch::Exit1);
        if self.rank.is_some() {
            self.start_election(now, out)?;
        }

        out.path.take(Branch::Exit2);
        self.elector.set_participating(false);
        Ok(())
    }

    /// Handles `quorum enter`: resumes participating, and calls an election.
    pub(super) fn quorum_enter(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        out.path.take(Branch::Enter1);
        self.elector.set_participating(true);

        out.path.take(Branch::Enter2);
        if self.rank.is_none() {
            // Skip the election, because peers ignore proposals from a monitor that is not in the monmap.
            return Ok(());
        }
        self.start_election(now, out)
    }

    /// WIN-STANDALONE: makes the only monitor in the monmap the leader.
    pub(super) fn win_standalone(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        out.path.take1(Branch::WinStandalone, self.elector.epoch());
        self.call_elector(now, &ElectorCall::WinStandalone, out)
    }

    /// Leaves the quorum and enters the electing state, both when joining and when starting an election.
    fn enter_election(&mut self, now: Time, branch: Branch, out: &mut Outcome) -> MonitorResult {
        out.path.take(branch);
        self.wait_for_write(now, out)?;
        self.reset(now, out);
        self.state = State::Electing;
        Ok(())
    }

    /// Passes `call` to the elector, and applies the resulting effects. Does nothing if this monitor has no rank.
    pub(super) fn call_elector(&mut self, now: Time, call: &ElectorCall<'_>, out: &mut Outcome) -> MonitorResult {
        let Some(me) = self.rank else { return Ok(()) };

        let mut effects = std::mem::take(&mut self.effect_buffer);
        let view = ElectorContext {
            me,
            monmap: &self.monmap,
            quorum: self.quorum,
            has_ever_joined: self.has_ever_joined,
            supported: self.supported,
            required: self.required,
            election_timeout: self.options.mon_election_timeout,
            rules_off: self.rules_off,
            watch: self.ping_context(now),
        };
        self.elector.call(&view, call, &mut elector::Out { effects: &mut effects, path: &mut out.path });
        self.apply_effects(now, effects, out)
    }

    /// Passes `call` to the elector's ping handlers. Does nothing in the luminous edition.
    pub(super) fn dispatch_ping(&mut self, now: Time, call: &PingCall<'_>, out: &mut Outcome) -> MonitorResult {
        let context = self.ping_context(now);
        let Some(modern_elector) = self.elector.modern_mut() else {
            return Ok(());
        };

        let mut effects = std::mem::take(&mut self.effect_buffer);
        modern_elector.ping(&context, call, &mut elector::Out { effects: &mut effects, path: &mut out.path });
        self.apply_effects(now, effects, out)
    }

    fn ping_context(&self, now: Time) -> PingContext {
        PingContext::new(now, &self.monmap, self.state.in_quorum(), &self.options)
    }

    /// Saves the elector's stored scores, and applies `effects` in order, stopping if one ends the process.
    fn apply_effects(&mut self, now: Time, mut effects: Vec<ElectorEffect>, out: &mut Outcome) -> MonitorResult {
        if self.store.scores.as_ref() != self.elector.stored_scores() {
            self.store.scores = self.elector.stored_scores().cloned();
        }

        let mut result = Ok(());
        for effect in effects.drain(..) {
            result = self.apply_effect(now, effect, out);
            if result.is_err() {
                break;
            }
        }
        self.effect_buffer = effects;
        result
    }

    /// Switches to `monmap`, and updates the elector's strategy, ranks and disallowed leaders. (`notify_new_monmap`)
    ///
    /// `removed_ranks` lists the ranks removed since the previous map. If they are unknown (`None`), the connectivity
    /// scores are discarded. If `may_start_election` is set, a change in the disallowed leaders starts an election.
    pub(super) fn adopt_monmap(
        &mut self,
        now: Time,
        monmap: Arc<MonMap>,
        removed_ranks: Option<RankSet>,
        may_start_election: bool,
        out: &mut Outcome,
    ) -> MonitorResult {
        self.monmap = monmap;
        let strategy = self.monmap.rules.strategy;
        if let Some(modern_elector) = self.elector.modern_mut() {
            let old_strategy = std::mem::replace(&mut modern_elector.logic.strategy, strategy);
            if old_strategy != strategy {
                out.path.take2(Branch::C1, old_strategy as u32, strategy as u32);
            }
        }

        match removed_ranks {
            Some(RankSet::EMPTY) => {}
            Some(ranks) => self.dispatch_ping(now, &PingCall::Removed { ranks, now: self.monmap_rank() }, out)?,
            None => self.dispatch_ping(now, &PingCall::Clear, out)?,
        }
        self.update_disallowed_leaders(now, may_start_election, out)
    }

    fn apply_effect(&mut self, now: Time, effect: ElectorEffect, out: &mut Outcome) -> MonitorResult {
        match effect {
            ElectorEffect::PersistEpoch(epoch) => {
                self.store.election_epoch = epoch;
                Self::persist(Write::ElectionEpoch(epoch), out);
            }
            ElectorEffect::ValidateStore => Self::persist(Write::WriteableTest, out),
            ElectorEffect::JoinElection => self.enter_election(now, Branch::JoinElection, out)?,
            ElectorEffect::StartElection => self.enter_election(now, Branch::StartElection, out)?,
            ElectorEffect::Bootstrap => self.bootstrap(now, out)?,
            ElectorEffect::Send { to, election } => self.send(to, Body::Election(election), out),
            ElectorEffect::ArmTimer(timeout) => self.arm_timer(now, Timer::Election, timeout, out),
            ElectorEffect::CancelTimer => self.cancel_timer(Timer::Election, out),
            ElectorEffect::TakeMonmap(monmap) => {
                Self::persist(Write::Monmap(monmap.epoch), out);
                self.store.monmap = Arc::clone(&monmap);
                let removed_ranks = monmap.rules.removed;
                self.adopt_monmap(now, monmap, Some(removed_ranks), false, out)?;
            }
            ElectorEffect::Win { epoch, quorum, features } => self.win_election(now, epoch, quorum, features, out)?,
            ElectorEffect::Lose { epoch, leader, quorum, features } => {
                self.lose_election(now, epoch, leader, quorum, features, out)?;
            }
            // The leader's command table is not modeled. The elector only asserts that the victory message includes it.
            ElectorEffect::SetLeaderCommands => {}
            ElectorEffect::Ping { to, ping } => self.send(to, Body::Ping(ping), out),
            ElectorEffect::ArmPing(timeout) => self.arm_timer(now, Timer::Ping, timeout, out),
            ElectorEffect::CancelPing => self.cancel_timer(Timer::Ping, out),
            ElectorEffect::Exit => return Self::end_process(Effect::Exit, out),
            ElectorEffect::Abort(branch) => return Self::end_process(Effect::Abort(branch), out),
        }
        Ok(())
    }

    fn win_election(
        &mut self,
        now: Time,
        epoch: u32,
        quorum: RankSet,
        features: Features,
        out: &mut Outcome,
    ) -> MonitorResult {
        out.path.take(Branch::WinElection1);
        Self::assert_that(self.state == State::Electing, Branch::WinElection1, out)?;

        out.path.take2(Branch::WinElection2, epoch, quorum);
        self.state = State::Leader;
        self.leader_since = now;
        self.latest_quorum = Some((now, features));
        self.leader = self.rank;
        self.quorum = quorum;
        self.outside_quorum = NameSet::EMPTY;
        out.effects.push(Effect::Victory { epoch, quorum });

        out.path.take(Branch::WinElection5);
        self.leader_init(now, out)?;
        self.dispatch_ping(now, &PingCall::InQuorum(features.mon), out)?;

        out.path.take(Branch::WinElection10);
        self.finish_election(now, out)
    }

    fn lose_election(
        &mut self,
        now: Time,
        epoch: u32,
        leader: Rank,
        quorum: RankSet,
        features: Features,
        out: &mut Outcome,
    ) -> MonitorResult {
        out.path.take3(Branch::LoseElection1, epoch, leader, quorum);
        self.state = State::Peon;
        self.leader_since = Time::ZERO;
        self.latest_quorum = Some((now, features));
        self.leader = Some(leader);
        self.quorum = quorum;
        self.outside_quorum = NameSet::EMPTY;

        out.path.take(Branch::LoseElection2);
        self.peon_init(now, out);
        self.dispatch_ping(now, &PingCall::InQuorum(features.mon), out)?;

        out.path.take(Branch::LoseElection6);
        self.finish_election(now, out)
    }

    /// FINISH-ELECTION: resumes the requests that were waiting for a quorum, and asks to correct this monitor's monmap
    /// entry if its name or site is wrong.
    fn finish_election(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        out.path.take(Branch::FinishElection3);
        self.exited_quorum = Time::ZERO;

        out.path.take(Branch::FinishElection4);
        for request in std::mem::take(&mut self.waiting) {
            self.handle_request(now, request, out)?;
        }
        self.resend_routed_requests(now, out)?;

        let own_entry = self.rank.and_then(|rank| self.monmap.members.get(rank.index()));
        let has_wrong_name = own_entry.is_some_and(|member| member.name != self.name);
        if (has_wrong_name || !self.site_matches_monmap())
            && let Some(target_rank) = self.edition.join_recipient(self.quorum, self.leader)
            && let Some(addr) = self.monmap.addr(target_rank)
        {
            out.path.take1(Branch::FinishElection7, target_rank);
            self.ask_to_join(addr, out);
            return Ok(());
        }

        self.check_stretch_sites(now, out)
    }

    /// Returns false if this monitor has a configured site that differs from its monmap entry.
    pub(super) fn site_matches_monmap(&self) -> bool {
        let Some(site) = self.settings.site else {
            return true;
        };
        let own_entry = self.monmap.members.iter().find(|member| member.name == self.name);
        own_entry.is_none_or(|member| member.site == Some(site))
    }
}
