//! Monitor startup, and `Monitor::bootstrap`, which resets a monitor and makes it probe for peers.

use std::sync::Arc;

use super::{Monitor, MonitorResult};
use crate::effect::{Effect, Outcome, Write};
use crate::elector::modern::PingCall;
use crate::monmap::{Member, NameSet};
use crate::tracker::Netsplits;
use crate::{Addr, Branch, Rank, RankSet, State, Time, Timer};

impl Monitor {
    pub(super) fn boot(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        self.started = now;
        if self.edition.begins_in_init() {
            out.path.take(Branch::MonInit);
        }

        let was_removed = self.has_ever_joined && !self.monmap.has_name(self.name);
        if was_removed && !self.options.mon_force_quorum_join {
            // A monitor that was removed from the monmap refuses to start.
            out.path.take(Branch::Preinit);
            return Self::end_process(Effect::Exit, out);
        }

        if self.store.sync.in_sync {
            // Wipe the Paxos state, because an interrupted full sync left it incomplete.
            out.path.take1(Branch::PreinitSync, self.store.sync.last_committed_floor);
            self.wipe_paxos();
        }
        if !self.has_ever_joined && !self.options.mon_initial_members.is_empty() {
            self.apply_initial_members(out);
        }

        if let Some(scores) = self.elector.stored_scores() {
            out.path.take2(Branch::D5Load, scores.epoch, scores.version);
            let own_rank = self.monmap_rank();
            let monitor_count = self.monmap.len();
            if !scores.is_clean(own_rank, monitor_count) {
                // Discard the stored scores, because they belong to a different monmap.
                out.path.take2(Branch::D5Dirty, own_rank, monitor_count);
                self.dispatch_ping(now, &PingCall::Clear, out)?;
            }
        }

        self.bootstrap(now, out)
    }

    /// Makes the initial monmap list exactly the monitors in `mon_initial_members`. Monitors that are dropped from the
    /// map are still probed, through `extra_probe_peers`.
    fn apply_initial_members(&mut self, out: &mut Outcome) {
        let initial_members = self.options.mon_initial_members;
        let mut monmap = (*self.monmap).clone();
        for member in &monmap.members {
            if !initial_members.contains(member.name) && member.addr != Addr::BLANK {
                self.extra_probe_peers.insert(member.addr);
            }
        }

        monmap.members.retain(|member| initial_members.contains(member.name));
        for name in initial_members.iter() {
            if !monmap.has_name(name) {
                let addr = if name == self.name { self.addr } else { Addr::BLANK };
                monmap.members.push(Member::new(name, addr));
            }
        }

        monmap.sort(self.edition);
        out.path.take2(Branch::InitialMembers, initial_members.len(), monmap.len());
        self.monmap = Arc::new(monmap);
    }

    /// BOOTSTRAP: returns to probing, which is how Ceph recovers from most failures. Leaves the election timer running.
    pub(super) fn bootstrap(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        self.wait_for_write(now, out)?;
        out.path.take(Branch::Boot2);
        self.cancel_timer(Timer::Sync, out);
        self.syncing = None;
        out.path.take(Branch::Boot3);
        self.cancel_timer(Timer::Probe, out);

        if self.monmap.epoch == 0 {
            self.sort_initial_monmap();
        }
        let release = self.settings.release;
        let min_release = self.monmap.rules.min_release;
        if !self.edition.can_use_map_of(release, min_release) {
            out.path.take2(Branch::Boot4, release.0, min_release.0);
            return Self::end_process(Effect::Exit, out);
        }
        self.update_rank(now, out)?;

        out.path.take(Branch::Boot6);
        self.state = State::Probing;
        self.reset(now, out);
        self.update_disallowed_leaders(now, false, out)?;
        if self.monmap.len() == 1 && self.rank == Some(Rank(0)) {
            out.path.take(Branch::Boot10);
            return self.win_standalone(now, out);
        }

        out.path.take(Branch::Boot11);
        self.arm_timer(now, Timer::Probe, self.options.mon_probe_timeout, out);
        out.path.take(Branch::Boot12);
        if self.monmap.has_name(self.name) {
            self.outside_quorum.insert(self.name);
        }
        self.probe_peers(out);
        Ok(())
    }

    /// BOOT-5: takes the rank that the monmap gives this monitor's address. The process exits if the monitor was
    /// removed, and respawns if its protocols changed.
    fn update_rank(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        let new_rank = self.monmap_rank();
        let has_lost_rank = new_rank.is_none() && self.rank.is_some();
        if has_lost_rank && self.has_ever_joined {
            out.path.take1(Branch::Boot5a, self.rank);
            return Self::end_process(Effect::Exit, out);
        }
        if has_lost_rank {
            self.dispatch_ping(now, &PingCall::Clear, out)?;
        }

        if let Some(rank) = new_rank
            && let Some(member) = self.monmap.members.get(rank.index())
            && self.edition.respawns(self.settings.protocols, member.protocols)
        {
            out.path.take1(Branch::Boot5b, new_rank);
            self.settings.protocols = member.protocols;
            self.store.monmap = Arc::clone(&self.monmap);
            Self::persist(Write::Monmap(self.monmap.epoch), out);
            return Self::end_process(Effect::Respawn, out);
        }

        if new_rank != self.rank {
            out.path.take2(Branch::Boot5c, self.rank, new_rank);
            if self.state != State::Down {
                // Only a process that was already running has sessions to drop.
                out.effects.push(Effect::DropSessions);
            }
            self.rank = new_rank;
            out.effects.push(Effect::SetSenderRank(new_rank));
            self.dispatch_ping(now, &PingCall::RankChanged(new_rank), out)?;
        }
        Ok(())
    }

    /// Ranks the members of the initial (epoch 0) monmap by address, regardless of their original order.
    fn sort_initial_monmap(&mut self) {
        let mut monmap = (*self.monmap).clone();
        monmap.sort(self.edition);
        if monmap != *self.monmap {
            self.monmap = Arc::new(monmap);
        }
    }

    /// MON-RESET: leaves the quorum and restarts Paxos.
    pub(super) fn reset(&mut self, now: Time, out: &mut Outcome) {
        out.path.take(Branch::MonReset1);
        self.cancel_timer(Timer::Probe, out);
        out.path.take(Branch::MonReset3);
        self.cancel_timer(Timer::Recovery, out);
        self.cancel_timer(Timer::OsdGrace, out);

        self.leader_since = Time::ZERO;
        out.path.take1(Branch::MonReset4, self.quorum);
        if !self.quorum.is_empty() {
            self.exited_quorum = now;
        }
        out.path.take(Branch::MonReset5);
        self.netsplits = Netsplits::default();
        self.quorum = RankSet::EMPTY;
        self.outside_quorum = NameSet::EMPTY;

        out.path.take(Branch::MonReset6);
        self.paxos_restart(out);
    }
}
