//! Stretch mode (two data sites and a tiebreaker at a third), and updates to the disallowed leaders.
//!
//! Ceph checks the OSD map before it marks a site down or recovers it. OSDs are not simulated, so they are assumed to
//! fail and recover with their site's monitors: a site with no monitor in the quorum has no OSDs up, and a restored
//! site has recovered its data after `mon_stretch_recovery_min_wait`. The tiebreaker's site has no OSDs, so it is never
//! marked down.

use super::MonitorResult;
use crate::effect::Outcome;
use crate::elector::ElectorCall;
use crate::monmap::{DeadSites, NameSet};
use crate::{Branch, Monitor, State, Time, Timer};

impl Monitor {
    /// C4: passes the monmap's disallowed leaders to the elector. If they changed and `may_start_election` is set, the
    /// elector starts an election directly, bypassing `start_election`.
    pub(super) fn update_disallowed_leaders(
        &mut self,
        now: Time,
        may_start_election: bool,
        out: &mut Outcome,
    ) -> MonitorResult {
        let disallowed_ranks = self.monmap.disallowed_leaders();
        let Some(elector) = self.elector.modern_mut() else {
            return Ok(());
        };

        let has_changed = elector.disallowed != disallowed_ranks;
        elector.disallowed = disallowed_ranks;
        out.path.take2(Branch::C4, disallowed_ranks, has_changed);
        if has_changed && may_start_election {
            out.path.take1(Branch::C4Start, disallowed_ranks);
            return self.call_elector(now, &ElectorCall::StartElection, out);
        }
        Ok(())
    }

    /// C5: after an election, checks for failed or restored sites if this monitor leads a stretch cluster.
    pub(super) fn check_stretch_sites(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        if self.monmap.rules.tiebreaker.is_none() || self.state != State::Leader {
            self.wants_degraded = false;
            return Ok(());
        }

        let dead_sites = self.monmap.dead_sites(self.quorum);
        let previous_dead_sites = std::mem::replace(&mut self.dead_sites, dead_sites);
        out.path.take2(Branch::C5, self.quorum, self.monmap.ranks_of(dead_sites.mons));

        // Keep `wants_degraded` set across elections, so that an interrupted switch to degraded mode is retried, as in
        // Ceph.
        let has_fewer_dead_sites = dead_sites.len() < previous_dead_sites.len();
        if dead_sites != previous_dead_sites && !has_fewer_dead_sites {
            self.wants_degraded = true;
        }
        if self.wants_degraded {
            self.propose_degraded_mode(now, dead_sites, out)?;
        }

        // All OSDs are assumed to be up once no site is dead, so any recovery ratio below 1 (1,000 thousandths) is met.
        let enough_osds_up = self.options.mon_stretch_cluster_recovery_ratio < 1_000;
        if dead_sites.is_empty() && self.is_degraded() && enough_osds_up {
            self.arm_timer(now, Timer::Recovery, self.options.mon_stretch_recovery_min_wait, out);
        }
        Ok(())
    }

    fn is_degraded(&self) -> bool {
        !self.monmap.rules.marked_down.is_empty()
    }

    /// Proposes marking the dead data sites' monitors down, unless the cluster is already degraded.
    fn propose_degraded_mode(&mut self, now: Time, dead_sites: DeadSites, out: &mut Outcome) -> MonitorResult {
        let dead_mons = self.monmap.at_data_sites(dead_sites.mons);
        if self.is_degraded() || dead_mons.is_empty() {
            self.wants_degraded = false;
            return Ok(());
        }
        out.path.take1(Branch::C5Degrade, self.monmap.ranks_of(dead_mons));
        self.propose_marked_down(now, dead_mons, out)
    }

    /// Proposes leaving degraded mode, once the restored sites are assumed to have recovered their data.
    pub(super) fn propose_stretch_recovery(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        let is_stretch_disabled = self.monmap.rules.tiebreaker.is_none();
        if self.state != State::Leader || !self.dead_sites.is_empty() || is_stretch_disabled {
            return Ok(());
        }
        out.path.take1(Branch::C5Recover, self.monmap.ranks_of(self.monmap.rules.marked_down));
        self.propose_marked_down(now, NameSet::EMPTY, out)
    }

    /// Proposes a monmap in which exactly `mons` are marked down.
    fn propose_marked_down(&mut self, now: Time, mons: NameSet, out: &mut Outcome) -> MonitorResult {
        let mut map = self.next_map();
        map.rules.marked_down = mons;
        self.queue_monmap_proposal(map);
        self.propose_next(now, out)
    }
}
