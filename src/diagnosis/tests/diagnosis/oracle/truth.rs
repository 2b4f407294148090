//! Judges the verdict and the findings against the state of the simulator.

use monscope_core::MonId;
use monscope_core::mon::{Monitor, Rank, State};
use monscope_core::sim::World;
use monscope_diagnosis::findings::{Confidence, Finding, QuorumState};
use monscope_diagnosis::report::Report;

use super::faults::monitor_name;

#[derive(Default)]
pub(super) struct Truth {
    /// The simulator at each instant at which output was collected.
    pub worlds: Vec<World>,
    pub had_outage: bool,
    /// The links that `ceph health detail` reported.
    pub netsplits: Vec<[MonId; 2]>,
}

pub(super) fn is_running(world: &World, monitor: MonId) -> bool {
    world.process(monitor).up && world.process(monitor).paused_by.is_none()
}

pub(super) fn is_cut(world: &World, one: MonId, other: MonId) -> bool {
    one != other && world.wire().link(one, other).cut_by.is_some()
}

/// Whether the link drops all messages, or the large ones.
pub(super) fn is_faulty(world: &World, one: MonId, other: MonId) -> bool {
    is_cut(world, one, other) || one != other && world.wire().link(one, other).filter.is_some()
}

/// The members of the monitor's own monmap, in rank order.
pub(super) fn members_of(monitor: &Monitor) -> Vec<MonId> {
    monitor.monmap.members.iter().map(|member| MonId(member.name.0)).collect()
}

fn at_rank(monitor: &Monitor, rank: Rank) -> MonId {
    MonId(monitor.monmap.members[usize::from(rank.0)].name.0)
}

pub(super) fn quorum_of(monitor: &Monitor) -> Vec<MonId> {
    monitor.quorum.iter().map(|rank| at_rank(monitor, rank)).collect()
}

pub(super) fn is_eligible_leader(server: &Monitor, monitor: MonId) -> bool {
    !server.monmap.disallowed_leaders().iter().any(|rank| at_rank(server, rank) == monitor)
}

impl Truth {
    /// Every monitor at every instant.
    pub(super) fn states(&self) -> impl DoubleEndedIterator<Item = (&World, &Monitor)> {
        self.worlds.iter().flat_map(|world| world.monitors().iter().map(move |monitor| (world, monitor)))
    }

    fn in_quorum(&self) -> impl DoubleEndedIterator<Item = (&World, &Monitor)> {
        self.states().filter(|(world, it)| is_running(world, it.id) && it.state.in_quorum())
    }

    /// The last instant at which a monitor was in the reported quorum, and that monitor.
    pub(super) fn find_quorum(&self, report: &Report) -> Option<(&World, &Monitor)> {
        let quorum = &report.quorum;
        self.in_quorum().rfind(|(_, it)| {
            (quorum.members.is_empty() || quorum_of(it).into_iter().map(monitor_name).eq(&quorum.members))
                && (quorum.leader.is_none()
                    || quorum.leader.as_deref() == it.leader.map(|rank| monitor_name(at_rank(it, rank))))
                && (quorum.members.is_empty() || quorum.monitors.is_none_or(|size| size == it.monmap.len()))
        })
    }

    pub(super) fn confirms_verdict(&self, report: &Report) -> bool {
        report.quorum.monitors.is_none_or(|size| self.states().any(|(_, it)| it.monmap.len() == size))
            && match report.quorum.state {
                QuorumState::Shown => self.find_quorum(report).is_some(),
                QuorumState::Lost | QuorumState::Unstable => self.had_outage,
                _ => true,
            }
    }

    /// Whether the condition held for each of the finding's monitors at some instant.
    fn holds_for_each(&self, finding: &Finding, holds: impl Fn(&World, &Monitor) -> bool) -> bool {
        let held = |named: &String| self.states().any(|(world, it)| monitor_name(it.id) == named && holds(world, it));
        finding.monitors.iter().all(held)
    }

    fn has_faulty_link(&self, finding: &Finding) -> bool {
        let is_endpoint = |it: &&Monitor| finding.monitors.iter().any(|end| end == monitor_name(it.id));
        self.holds_for_each(finding, |world, it| {
            world.monitors().iter().filter(is_endpoint).any(|end| is_faulty(world, it.id, end.id))
        })
    }

    /// Whether everything that the finding states as a fact was true. Any cause that is not listed here is false,
    /// even if the finding only calls it possible.
    pub(super) fn confirms(&self, finding: &Finding) -> bool {
        let is_possible = finding.confidence == Confidence::Possible;
        let is_out_of_quorum =
            self.holds_for_each(finding, |world, it| is_running(world, it.id) && !it.state.in_quorum());
        let is_unlisted = || self.holds_for_each(finding, |world, it| world.monmap_rank(it.id).is_none());
        let servers = || self.in_quorum().map(|(_, server)| server);
        match finding.cause {
            _ if finding.title.contains("not in the monmap") && !is_unlisted() => false,
            "stopped" | "not_a_member" => self.holds_for_each(finding, |world, it| !world.process(it.id).up),
            "hung" => self.holds_for_each(finding, |world, it| world.process(it.id).paused_by.is_some()),
            "disagreement" => is_possible && self.holds_for_each(finding, |world, it| !is_running(world, it.id)),
            "synchronizing" => self.holds_for_each(finding, |_, it| it.state == State::Synchronizing),
            "not_in_monmap" => {
                is_possible
                    && is_out_of_quorum
                    && self
                        .holds_for_each(finding, |_, it| servers().any(|server| !members_of(server).contains(&it.id)))
            }
            "joining" if finding.title.contains("or has not received") => {
                is_out_of_quorum
                    && (is_unlisted() || self.holds_for_each(finding, |_, it| !members_of(it).contains(&it.id)))
            }
            "joining" => is_out_of_quorum && is_unlisted(),
            "stale_monmap" => {
                is_out_of_quorum
                    && self.holds_for_each(finding, |_, it| {
                        self.states().any(|(_, peer)| peer.monmap.epoch > it.monmap.epoch)
                    })
            }
            "absent" => self.holds_for_each(finding, |_, it| {
                servers().any(|server| members_of(server).contains(&it.id) && !quorum_of(server).contains(&it.id))
            }),
            "absent_unnamed" => servers().any(|it| it.quorum.len() < it.monmap.len()),
            "client_timeout" => self.had_outage,
            "health_check" => finding.title.contains("MON_NETSPLIT") && !self.netsplits.is_empty(),
            "netsplit" => !self.netsplits.is_empty() && self.has_faulty_link(finding),
            "broken_link" => is_possible || self.has_faulty_link(finding),
            "left_election" => {
                let is_behind = self
                    .holds_for_each(finding, |_, it| servers().any(|peer| peer.elector.epoch() > it.elector.epoch()));
                is_possible && is_out_of_quorum && is_behind
            }
            "no_leader" => is_possible && is_out_of_quorum && self.had_outage,
            "no_eligible_leader" => {
                is_out_of_quorum
                    && self.had_outage
                    && self.holds_for_each(finding, |_, mon| !is_eligible_leader(mon, mon.id))
            }
            "repeated_elections" => self.states().any(|(_, old)| {
                self.states().any(|(_, new)| new.id == old.id && new.elector.epoch() > old.elector.epoch() + 4)
            }),
            "unrecognized" => {
                !self.netsplits.is_empty()
                    || servers().any(|server| server.quorum.len() < server.monmap.len())
                    || self.states().any(|(world, mon)| !is_running(world, mon.id) || !mon.state.in_quorum())
            }
            "partition" | "unreachable" | "isolated" => is_possible && is_out_of_quorum,
            "one_eligible_leader" => servers().any(|server| {
                let candidates =
                    if finding.title.contains("in the quorum") { quorum_of(server) } else { members_of(server) };
                candidates
                    .into_iter()
                    .filter(|it| is_eligible_leader(server, *it))
                    .map(monitor_name)
                    .eq(&finding.monitors)
            }),
            _ => false,
        }
    }

    /// Whether the cause that the finding calls possible or probable was present. `None` if it suggests no cause.
    pub(super) fn confirms_suspicion(&self, finding: &Finding) -> Option<bool> {
        let is_cut_off =
            |world: &World, it: &Monitor| world.monitors().iter().any(|peer| is_faulty(world, it.id, peer.id));
        match finding.cause {
            "broken_link" => Some(self.has_faulty_link(finding)),
            "partition" | "unreachable" => Some(self.holds_for_each(finding, is_cut_off)),
            "left_election" => {
                Some(self.holds_for_each(finding, |world, it| !it.elector.participating() || is_cut_off(world, it)))
            }
            _ => None,
        }
    }
}
