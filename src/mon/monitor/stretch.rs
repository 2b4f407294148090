//! Stretch mode (two data sites and a tiebreaker at a third), and updates to the disallowed leaders.
//!
//! Ceph checks the OSD map before it marks a site down or recovers it. OSDs are not simulated, so they are assumed to
//! fail and recover with their site's monitors: a site's OSDs are down once its monitors have answered no ping for
//! `osd_heartbeat_grace`, and a restored site has recovered its data after `mon_stretch_recovery_min_wait`. The
//! tiebreaker's site has no OSDs, so it is never marked down.

use super::MonitorResult;
use crate::effect::Outcome;
use crate::elector::ElectorCall;
use crate::monmap::{NameSet, Site};
use crate::{Branch, Monitor, Rank, Span, State, Time, Timer};

/// How long an OSD may miss heartbeats before it is marked down. (`osd_heartbeat_grace`)
const OSD_HEARTBEAT_GRACE: Span = Span::from_secs(20);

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
        if !self.leads_stretch_cluster() {
            return Ok(());
        }

        let dead_mons = self.monmap.at_dead_sites(self.quorum);
        out.path.take2(Branch::C5, self.quorum, self.monmap.ranks_of(dead_mons));
        if !self.is_degraded() {
            return self.maybe_go_degraded(now, out);
        }

        // All OSDs are assumed to be up once no site is dead, so any recovery ratio below 1 (1,000 thousandths) is met.
        let enough_osds_up = self.options.mon_stretch_cluster_recovery_ratio < 1_000;
        if dead_mons.is_empty() && enough_osds_up {
            self.arm_timer(now, Timer::Recovery, self.options.mon_stretch_recovery_min_wait, out);
        }
        Ok(())
    }

    fn leads_stretch_cluster(&self) -> bool {
        self.state == State::Leader && self.monmap.rules.tiebreaker.is_some()
    }

    fn is_degraded(&self) -> bool {
        !self.monmap.rules.marked_down.is_empty()
    }

    /// Proposes marking down the data sites that have no monitor in the quorum, as soon as their OSDs are down too.
    /// (`maybe_go_degraded_stretch_mode`)
    ///
    /// The wait matters after a split: both sites win elections at first, until the connection scores decide.
    pub(super) fn maybe_go_degraded(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        if !self.leads_stretch_cluster() || self.is_degraded() {
            return Ok(());
        }
        let dead_mons = self.monmap.at_data_sites(self.monmap.at_dead_sites(self.quorum));
        if dead_mons.is_empty() {
            return Ok(());
        }

        let osds_down_at = self.silent_since(dead_mons) + OSD_HEARTBEAT_GRACE;
        if now < osds_down_at {
            self.arm_timer(now, Timer::OsdGrace, osds_down_at.since(now), out);
            return Ok(());
        }
        out.path.take1(Branch::C5Degrade, self.monmap.ranks_of(dead_mons));
        self.propose_marked_down(now, dead_mons, out)
    }

    /// Returns when the sites of `mons` count as silent: one ping timeout after their last reply.
    fn silent_since(&self, mons: NameSet) -> Time {
        let members = &self.monmap.members;
        let has_mon = |site: Site| members.iter().any(|member| member.site == Some(site) && mons.contains(member.name));
        let reply_times = self.site_replies.iter().filter(|(site, _)| has_mon(*site)).map(|(_, at)| *at);
        reply_times.max().unwrap_or(self.started) + self.options.mon_elector_ping_timeout
    }

    /// Notes that the site of `peer` has answered a ping. Like an OSD's heartbeat, that needs both directions.
    pub(super) fn record_site_reply(&mut self, now: Time, peer: Rank) {
        let Some(site) = self.monmap.members.get(peer.index()).and_then(|member| member.site) else { return };
        self.site_replies.retain(|(other, _)| *other != site);
        self.site_replies.push((site, now));
    }

    /// Proposes leaving degraded mode, once the restored sites are assumed to have recovered their data.
    pub(super) fn propose_stretch_recovery(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        if !self.leads_stretch_cluster() {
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
