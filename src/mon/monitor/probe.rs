//! Probing: discovering peers, and deciding whether to synchronize, ask to join, or call an election.

use std::sync::Arc;

use super::{Effect, MonitorResult};
use crate::effect::Outcome;
use crate::elector::modern::PingCall;
use crate::message::{Body, Message, Probe, ProbeOp};
use crate::monmap::Member;
use crate::paxos::sync::Extent;
use crate::{Addr, Branch, ElectionRule, Monitor, Name, RankSet, Release, State, Time, Timer};

/// The operation that every outgoing probe carries. Ceph leaves `first_committed` at 0 in probes.
const PROBE_REQUEST: ProbeOp = ProbeOp::Probe { first_committed: 0 };

impl Monitor {
    /// BOOT-13: probes every other monitor in the monmap, then the known peers that the monmap does not list.
    pub(super) fn probe_peers(&self, out: &mut Outcome) {
        let peers = self.monmap.others(self.rank);
        out.path.take1(Branch::Boot13, peers);
        for to in peers.iter() {
            self.send(to, self.probe_message(PROBE_REQUEST), out);
        }

        for addr in self.extra_probe_peers.iter() {
            if addr != self.addr {
                out.effects.push(Effect::Send { to: addr, body: self.probe_message(PROBE_REQUEST) });
            }
        }
    }

    fn probe_message(&self, op: ProbeOp) -> Body {
        Body::Probe(Probe {
            fsid: self.monmap.fsid,
            name: self.name,
            has_ever_joined: self.has_ever_joined,
            release: self.settings.release,
            op,
        })
    }

    /// PROBE-TIMEOUT: probes again. Without the majority rule, a member calls an election by itself instead.
    pub(super) fn handle_probe_timeout(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        if self.rules_off.contains(ElectionRule::Majority) && self.rank.is_some() {
            out.path.take(Branch::ProbeTimeoutOff);
            return self.start_election(now, out);
        }

        out.path.take2(Branch::ProbeTimeout, self.outside_quorum.len(), self.monmap.majority());
        Self::assert_that(self.state.is_searching(), Branch::ProbeTimeout, out)?;
        self.bootstrap(now, out)
    }

    /// HANDLE-PROBE: dispatches a probe message, regardless of the monitor's state.
    pub(super) fn handle_probe(
        &mut self,
        now: Time,
        message: &Message,
        probe: &Probe,
        out: &mut Outcome,
    ) -> MonitorResult {
        if probe.fsid != self.monmap.fsid {
            out.path.take(Branch::ProbeFsid);
            return Ok(());
        }

        match &probe.op {
            ProbeOp::Probe { first_committed } => {
                self.handle_probe_probe(now, message, probe.release, *first_committed, out)
            }
            ProbeOp::Reply { .. } => self.handle_probe_reply(now, message.addr, probe, out),
            ProbeOp::MissingFeatures => {
                // Ceph only logs this reply, and keeps probing.
                out.path.take(Branch::ProbeMissing);
                Ok(())
            }
        }
    }

    /// HANDLE-PROBE-PROBE: answers a peer's probe, given the peer's release and first committed Paxos version.
    fn handle_probe_probe(
        &mut self,
        now: Time,
        message: &Message,
        peer_release: Release,
        peer_first_version: u64,
        out: &mut Outcome,
    ) -> MonitorResult {
        let lacks_required_feature = self.required.con & !message.con_features != 0;
        if lacks_required_feature || peer_release < self.monmap.rules.min_release {
            out.path.take3(Branch::Probe1, message.con_features, self.required.con, peer_release.0);
            out.effects.push(Effect::Send { to: message.addr, body: self.probe_message(ProbeOp::MissingFeatures) });
            return Ok(());
        }

        out.path.take(Branch::Probe2);
        let own_last_version = self.store.paxos.last_committed;
        if !self.state.is_searching() && own_last_version + 1 < peer_first_version {
            out.path.take2(Branch::Probe3, own_last_version, peer_first_version);
            return self.bootstrap(now, out);
        }

        out.path.take1(Branch::Probe4, self.quorum);
        let reply = ProbeOp::Reply {
            quorum: self.quorum,
            leader: self.leader,
            monmap: Arc::clone(&self.monmap),
            first_committed: self.store.paxos.first_committed,
            last_committed: own_last_version,
        };
        out.effects.push(Effect::Send { to: message.addr, body: self.probe_message(reply) });

        let Some(peer_rank) = self.monmap.rank_of_addr(message.addr) else {
            out.path.take(Branch::Probe5);
            self.extra_probe_peers.insert(message.addr);
            return Ok(());
        };
        self.dispatch_ping(now, &PingCall::Begin(peer_rank), out)
    }

    /// HANDLE-PROBE-REPLY: compares a peer's monmap, versions and quorum with this monitor's, and takes the next step
    /// toward a quorum.
    fn handle_probe_reply(&mut self, now: Time, from: Addr, probe: &Probe, out: &mut Outcome) -> MonitorResult {
        let ProbeOp::Reply { quorum, leader, monmap, first_committed, last_committed } = &probe.op else {
            return Ok(());
        };
        if !matches!(self.state, State::Probing | State::Electing) {
            out.path.take(Branch::Reply1);
            return Ok(());
        }

        let is_peer_map_newer = monmap.epoch > self.monmap.epoch || !self.has_ever_joined;
        if probe.has_ever_joined && is_peer_map_newer && **monmap != *self.monmap {
            out.path.take2(Branch::Reply2, monmap.epoch, self.monmap.epoch);
            let is_next_epoch = monmap.epoch == self.monmap.epoch + 1 && self.has_ever_joined;
            let removed_ranks = is_next_epoch.then_some(monmap.rules.removed);
            self.adopt_monmap(now, Arc::clone(monmap), removed_ranks, false, out)?;
            return self.bootstrap(now, out);
        }
        if self.monmap.epoch == 0 && self.learn_peer_identity(from, probe, out) {
            return self.bootstrap(now, out);
        }

        if self.state != State::Probing {
            out.path.take(Branch::Reply5);
            return Ok(());
        }
        if let Some(sync_extent) = self.required_sync_extent(*first_committed, *last_committed, out) {
            self.cancel_timer(Timer::Probe, out);
            return self.sync_start(now, from, sync_extent, out);
        }
        if quorum.is_empty() {
            return self.add_outside_quorum(now, probe.name, out);
        }

        let member = self.monmap.members.iter().find(|member| member.name == self.name);
        if member.is_some_and(|member| member.addr != Addr::BLANK) && self.site_matches_monmap() {
            out.path.take1(Branch::Reply10a, *quorum);
            return self.start_election(now, out);
        }

        out.path.take1(Branch::Reply10b, *quorum);
        // Look up the peer's ranks in the local monmap. The two maps agree, because a monitor that has never joined has
        // already adopted the peer's map (REPLY-2).
        if let Some(rank) = self.edition.join_recipient(*quorum, *leader)
            && let Some(addr) = self.monmap.addr(rank)
        {
            self.ask_to_join(addr, out);
        }
        Ok(())
    }

    /// REPLY-3 and 4: fills in a peer's missing name or address in the initial (epoch 0) monmap. Returns whether the
    /// caller must bootstrap again.
    fn learn_peer_identity(&mut self, from: Addr, probe: &Probe, out: &mut Outcome) -> bool {
        let mut map = (*self.monmap).clone();

        let lacks_name = |member: &Member| member.addr == from && member.name.is_placeholder();
        if let Some(member) = map.members.iter_mut().find(|member| lacks_name(member)) {
            out.path.take1(Branch::Reply3, probe.name.0);
            member.name = probe.name;
            map.sort(self.edition);
            self.monmap = Arc::new(map);
            return self.state == State::Electing;
        }

        let lacks_addr = |member: &Member| member.name == probe.name && member.addr == Addr::BLANK;
        if let Some(member) = map.members.iter_mut().find(|member| lacks_addr(member)) {
            out.path.take1(Branch::Reply4, probe.name.0);
            member.addr = from;
            map.sort(self.edition);
            self.monmap = Arc::new(map);
            return true;
        }
        false
    }

    /// REPLY-6 to 8: returns the kind of sync needed to catch up with the peer before an election, if any.
    fn required_sync_extent(
        &self,
        peer_first_version: u64,
        peer_last_version: u64,
        out: &mut Outcome,
    ) -> Option<Extent> {
        if peer_last_version < self.sync_floor {
            out.path.take2(Branch::Reply6, peer_last_version, self.sync_floor);
            return None;
        }

        let own_last_version = self.store.paxos.last_committed;
        if own_last_version < peer_first_version && peer_first_version > 1 {
            out.path.take2(Branch::Reply7, own_last_version, peer_first_version);
            return Some(Extent::Full);
        }

        let max_drift = self.options.paxos_max_join_drift;
        if own_last_version + max_drift < peer_last_version {
            out.path.take3(Branch::Reply8, own_last_version, peer_last_version, max_drift);
            return Some(Extent::Recent);
        }
        None
    }

    /// REPLY-11: counts a peer that is out of quorum, and calls an election once a majority is known to be alive.
    fn add_outside_quorum(&mut self, now: Time, peer_name: Name, out: &mut Outcome) -> MonitorResult {
        if !self.monmap.has_name(peer_name) {
            out.path.take(Branch::Reply11a);
            return Ok(());
        }
        self.outside_quorum.insert(peer_name);
        out.path.take1(Branch::Reply11b, RankSet(self.outside_quorum.0));

        let alive_count = self.outside_quorum.len();
        let majority = self.monmap.majority();
        let needs_majority = !self.rules_off.contains(ElectionRule::Majority);
        if needs_majority && alive_count < majority {
            out.path.take2(Branch::Reply11e, alive_count, majority);
            Ok(())
        } else if self.outside_quorum.contains(self.name) {
            let branch = if needs_majority { Branch::Reply11c } else { Branch::Reply11cOff };
            out.path.take2(branch, alive_count, majority);
            self.start_election(now, out)
        } else {
            out.path.take2(Branch::Reply11d, alive_count, majority);
            Ok(())
        }
    }
}
