//! The faults in force in a simulated cluster, and the action that removes each.

use super::MonSet;
use crate::mon::{ClockOffset, MonId, Monitor, RankSet, Span};
use crate::sim::network::{Link, Network, all_links};
use crate::sim::{Action, HealLink, Share, Trace, World};

/// A latency counts as a fault if this many messages in sequence can outlast a timeout.
const SLOW_MESSAGE_COUNT: u64 = 4;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fault {
    Down(MonId),
    Paused(MonId),
    /// The monitor has run `quorum exit`.
    Exited(MonId),
    /// Groups of monitors with no link between them, however the links were cut.
    Partition(Vec<MonSet>),
    Cut(HealLink),
    Filter(HealLink),
    /// Random loss on one link, or else the rate that all links have at least.
    Loss {
        link: Option<(MonId, MonId)>,
        share: Share,
    },
    Latency {
        link: Option<(MonId, MonId)>,
        range: (Span, Span),
    },
    Clock(MonId, ClockOffset),
}

impl Fault {
    /// Returns the action that a repair offers. It can remove other faults too.
    pub(super) fn remedy(&self) -> Action {
        match *self {
            Self::Down(mon) => Action::Restart(vec![mon]),
            Self::Paused(mon) => Action::Resume(vec![mon]),
            Self::Exited(mon) => Action::QuorumEnter(mon),
            Self::Partition(_) => Action::Heal(None),
            Self::Cut(link) | Self::Filter(link) => Action::Heal(Some(link)),
            Self::Loss { .. } => Action::Loss { link: None, share: Share::NONE },
            Self::Latency { link, .. } => Action::Latency { link, range: Network::default().latency },
            Self::Clock(mon, _) => Action::Clock { mon, offset: ClockOffset::ZERO },
        }
    }

    /// Removes this fault, and leaves those on other links in force.
    pub(super) fn remove_from(&self, world: &mut World) {
        if !matches!(self, Self::Partition(_) | Self::Loss { .. } | Self::Latency { link: None, .. }) {
            let _always_valid = world.act(&self.remedy(), 0, &mut Trace::off());
            return;
        }
        for (from, to) in all_links(world.monitors().len()).filter(|(a, b)| a < b && self.separates(*a, *b)) {
            let (link, state) = (Some((from, to)), world.wire().link(from, to));
            let action = match *self {
                Self::Partition(_) => Action::Heal(Some(HealLink { from, to, both: true })),
                Self::Loss { share, .. } if share == state.loss => Action::Loss { link, share: Share::NONE },
                Self::Latency { range, .. } if state.latency.is_none() => Self::Latency { link, range }.remedy(),
                _ => continue,
            };
            let _always_valid = world.act(&action, 0, &mut Trace::off());
        }
    }

    pub(crate) const fn is_cut(&self) -> bool {
        matches!(self, Self::Partition(_) | Self::Cut(_))
    }

    /// Returns whether the fault can cause a timeout by chance, at any time.
    pub(super) fn is_random(&self) -> bool {
        matches!(self, Self::Loss { .. }) || matches!(self, Self::Latency { range: (min, max), .. } if min != max)
    }

    /// Returns whether the fault keeps some messages between two monitors from arriving in time.
    pub(super) fn separates(&self, a: MonId, b: MonId) -> bool {
        let is_between = |from, to| (from, to) == (a, b) || (from, to) == (b, a);
        match self {
            Self::Partition(groups) => groups.iter().any(|group| group.contains(a) != group.contains(b)),
            Self::Cut(link) | Self::Filter(link) => is_between(link.from, link.to),
            Self::Loss { link, .. } | Self::Latency { link, .. } => link.is_none_or(|(from, to)| is_between(from, to)),
            Self::Down(_) | Self::Paused(_) | Self::Exited(_) | Self::Clock(..) => false,
        }
    }
}

impl World {
    /// Returns whether a link is cut in either direction.
    pub(super) fn has_cut_between(&self, a: MonId, b: MonId) -> bool {
        self.wire().link(a, b).cut_by.or(self.wire().link(b, a).cut_by).is_some()
    }

    /// Returns the monitors in the newest monmap.
    pub(crate) fn member_set(&self) -> MonSet {
        self.newest_map().into_iter().flat_map(|map| self.members(map)).map(|(_, mon)| mon).collect()
    }

    /// Returns the monitors that have `ranks` in the monmap of `monitor`.
    pub(crate) fn resolve_ranks(&self, monitor: &Monitor, ranks: RankSet) -> MonSet {
        ranks.iter().filter_map(|rank| self.owner(monitor.monmap.addr(rank)?)).collect()
    }

    /// Returns the faults that affect the monmap's members or any running monitor, grouped by kind.
    pub(crate) fn faults(&self) -> Vec<Fault> {
        let is_up = |mon: &MonId| self.process(*mon).up;
        let mons: MonSet = self.by_addr().filter(is_up).chain(self.member_set().iter()).collect();
        let up = || mons.iter().filter(is_up);
        let mut faults: Vec<Fault> = mons.iter().filter(|mon| !is_up(mon)).map(Fault::Down).collect();
        faults.extend(up().filter(|mon| !self.is_running(*mon)).map(Fault::Paused));
        faults.extend(up().filter(|mon| !self.monitor(*mon).elector.participating()).map(Fault::Exited));
        self.add_network_faults(mons, &mut faults);
        let clocks = up().map(|mon| (mon, self.monitor(mon).clock)).filter(|(_, clock)| *clock != ClockOffset::ZERO);
        faults.extend(clocks.map(|(mon, clock)| Fault::Clock(mon, clock)));
        faults
    }

    fn add_network_faults(&self, mons: MonSet, faults: &mut Vec<Fault>) {
        let (wire, groups) = (self.wire(), self.connected_groups(mons));
        let is_within_group = |a, b| groups.iter().any(|group| group.contains(a) && group.contains(b));
        let pairs: Vec<_> =
            all_links(self.monitors().len()).filter(|(a, b)| a < b && mons.contains(*a) && mons.contains(*b)).collect();
        let links_where = |is_faulty: fn(&Link) -> bool| {
            pairs.iter().filter_map(move |&(a, b)| match (is_faulty(wire.link(a, b)), is_faulty(wire.link(b, a))) {
                _ if !is_within_group(a, b) => None,
                (true, both) => Some(HealLink { from: a, to: b, both }),
                (false, true) => Some(HealLink { from: b, to: a, both: false }),
                (false, false) => None,
            })
        };
        faults.extend((groups.len() > 1).then(|| Fault::Partition(groups.clone())));
        faults.extend(links_where(|link| link.cut_by.is_some()).map(Fault::Cut));
        faults.extend(links_where(|link| link.filter.is_some()).map(Fault::Filter));
        let common_loss = pairs.iter().map(|(a, b)| wire.link(*a, *b).loss).min().unwrap_or(Share::NONE);
        faults.extend((common_loss > Share::NONE).then_some(Fault::Loss { link: None, share: common_loss }));
        for &(a, b) in &pairs {
            let share = wire.link(a, b).loss;
            faults.extend((share > common_loss).then_some(Fault::Loss { link: Some((a, b)), share }));
        }

        let options = self.monitors().iter().map(|monitor| &monitor.options);
        let timeout = options.map(|options| options.mon_election_timeout.min(options.mon_lease)).min();
        let link_latencies = pairs.iter().filter_map(|&(a, b)| Some((Some((a, b)), wire.link(a, b).latency?)));
        for (link, range) in [(None, wire.latency)].into_iter().chain(link_latencies) {
            if timeout.is_some_and(|timeout| range.1.0 * SLOW_MESSAGE_COUNT >= timeout.0) {
                faults.push(Fault::Latency { link, range });
            }
        }
    }

    /// Divides `mons` into groups between which every link is cut in both directions.
    fn connected_groups(&self, mut mons: MonSet) -> Vec<MonSet> {
        let is_open = |from, to| self.wire().link(from, to).cut_by.is_none();
        let mut groups = Vec::new();
        while let Some(first) = mons.iter().next() {
            let (mut group, mut next) = (MonSet::EMPTY, Some(first));
            while let Some(mon) = next {
                group.insert(mon);
                mons.remove(mon);
                next = mons.iter().find(|a| group.iter().any(|b| is_open(*a, b) || is_open(b, *a)));
            }
            groups.push(group);
        }
        groups
    }

    /// Whether the cluster is already in the state that `action` would put it in, or the monitor cannot perform it.
    #[doc(hidden)]
    pub fn is_redundant(&self, action: &Action) -> bool {
        let is_participating = |mon: &MonId| self.monitor(*mon).elector.participating();
        let is_intact = |(from, to)| matches!(self.wire().link(from, to), Link { cut_by: None, filter: None, .. });
        match action {
            Action::Kill(mons) | Action::KillHost(mons) | Action::Terminate(mons) => {
                !mons.iter().any(|mon| self.process(*mon).up)
            }
            Action::Pause(mons) => !mons.iter().any(|mon| self.is_running(*mon)),
            Action::Resume(mons) => mons.iter().all(|mon| self.process(*mon).paused_by.is_none()),
            Action::QuorumExit(mon) => !self.is_running(*mon) || !is_participating(mon),
            Action::QuorumEnter(mon) => !self.is_running(*mon) || is_participating(mon),
            Action::Partition { groups, .. } => self.partition() == groups,
            Action::Heal(None) => all_links(self.monitors().len()).all(is_intact),
            _ => false,
        }
    }
}
