//! The faults in force in a simulated cluster, and the action that removes each.

use crate::mon::{ClockOffset, MonId, Span};
use crate::sim::{Action, HealLink, Link, MonSet, Network, Share, Trace, World, all_links};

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
        // The remedies for these faults act on every link, so they are replaced by one action for each affected link.
        let has_global_remedy =
            matches!(self, Self::Partition(_) | Self::Loss { .. } | Self::Latency { link: None, .. });
        if !has_global_remedy {
            let _always_valid = world.act(&self.remedy(), 0, &mut Trace::off());
            return;
        }

        for (from, to) in all_links(world.monitors().len()).filter(|(a, b)| a < b && self.separates(*a, *b)) {
            let link = Some((from, to));
            let state = world.wire().link(from, to);
            let action = match *self {
                Self::Partition(_) => Action::Heal(Some(HealLink { from, to, both: true })),
                Self::Loss { share, .. } if share == state.loss => Action::Loss { link, share: Share::NONE },
                Self::Latency { range, .. } if state.latency.is_none() => Self::Latency { link, range }.remedy(),
                _ => continue,
            };
            let _always_valid = world.act(&action, 0, &mut Trace::off());
        }
    }

    pub const fn is_cut(&self) -> bool {
        matches!(self, Self::Partition(_) | Self::Cut(_))
    }

    /// Returns whether the fault can cause a timeout by chance, at any time.
    pub(super) fn is_random(&self) -> bool {
        match self {
            Self::Loss { .. } => true,
            Self::Latency { range: (min, max), .. } => min != max,
            _ => false,
        }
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

/// Returns the faults that affect the monmap's members or any running monitor, grouped by kind.
pub(crate) fn faults_in_force(world: &World) -> Vec<Fault> {
    let up: MonSet = world.by_addr().filter(|mon| world.process(*mon).up).collect();
    let members = world.member_set();

    let mut faults: Vec<Fault> = members.difference(up).iter().map(Fault::Down).collect();
    faults.extend(up.iter().filter(|mon| !world.is_running(*mon)).map(Fault::Paused));
    faults.extend(up.iter().filter(|mon| !world.monitor(*mon).elector.participating()).map(Fault::Exited));
    add_network_faults(world, up.union(members), &mut faults);
    for mon in up.iter() {
        let clock = world.monitor(mon).clock;
        if clock != ClockOffset::ZERO {
            faults.push(Fault::Clock(mon, clock));
        }
    }
    faults
}

/// Returns the actions that remove every fault in force.
pub fn remedies(world: &World) -> Vec<Action> {
    let mut actions: Vec<Action> = faults_in_force(world).iter().map(Fault::remedy).collect();
    actions.dedup();
    actions
}

fn add_network_faults(world: &World, mons: MonSet, faults: &mut Vec<Fault>) {
    let groups = connected_groups(world, mons);
    if groups.len() > 1 {
        faults.push(Fault::Partition(groups.clone()));
    }

    let pairs: Vec<_> =
        all_links(world.monitors().len()).filter(|(a, b)| a < b && mons.contains(*a) && mons.contains(*b)).collect();
    let is_within_group = |a, b| groups.iter().any(|group| group.contains(a) && group.contains(b));
    let inner_pairs = pairs.iter().copied().filter(|&(a, b)| is_within_group(a, b));
    let cuts = inner_pairs.clone().filter_map(|(a, b)| faulty_link(world, a, b, |link| link.cut_by.is_some()));
    let filters = inner_pairs.filter_map(|(a, b)| faulty_link(world, a, b, |link| link.filter.is_some()));
    faults.extend(cuts.map(Fault::Cut));
    faults.extend(filters.map(Fault::Filter));

    add_loss_faults(world, &pairs, faults);
    add_latency_faults(world, &pairs, faults);
}

/// Returns the directions between two monitors that are faulty, if there are any.
fn faulty_link(world: &World, a: MonId, b: MonId, is_faulty: fn(&Link) -> bool) -> Option<HealLink> {
    match (is_faulty(world.wire().link(a, b)), is_faulty(world.wire().link(b, a))) {
        (true, both) => Some(HealLink { from: a, to: b, both }),
        (false, true) => Some(HealLink { from: b, to: a, both: false }),
        (false, false) => None,
    }
}

fn add_loss_faults(world: &World, pairs: &[(MonId, MonId)], faults: &mut Vec<Fault>) {
    let wire = world.wire();
    let common_loss = pairs.iter().map(|(a, b)| wire.link(*a, *b).loss).min().unwrap_or(Share::NONE);
    if common_loss > Share::NONE {
        faults.push(Fault::Loss { link: None, share: common_loss });
    }

    for &(a, b) in pairs {
        let share = wire.link(a, b).loss;
        if share > common_loss {
            faults.push(Fault::Loss { link: Some((a, b)), share });
        }
    }
}

fn add_latency_faults(world: &World, pairs: &[(MonId, MonId)], faults: &mut Vec<Fault>) {
    let options = world.monitors().iter().map(|monitor| &monitor.options);
    let timeouts = options.map(|options| options.mon_election_timeout.min(options.mon_lease));
    let Some(shortest_timeout) = timeouts.min() else { return };
    let is_slow = |(_, max_latency): (Span, Span)| max_latency * SLOW_MESSAGE_COUNT >= shortest_timeout;

    let wire = world.wire();
    if is_slow(wire.latency) {
        faults.push(Fault::Latency { link: None, range: wire.latency });
    }
    for &(a, b) in pairs {
        if let Some(range) = wire.link(a, b).latency
            && is_slow(range)
        {
            faults.push(Fault::Latency { link: Some((a, b)), range });
        }
    }
}

/// Divides `mons` into groups between which every link is cut in both directions.
fn connected_groups(world: &World, mut mons: MonSet) -> Vec<MonSet> {
    let is_open = |from, to| world.wire().link(from, to).cut_by.is_none();
    let mut groups = Vec::new();
    while let Some(first) = mons.first() {
        let mut group = MonSet::EMPTY;
        let mut next = Some(first);
        while let Some(mon) = next {
            group.insert(mon);
            mons.remove(mon);
            next = mons.iter().find(|a| group.iter().any(|b| is_open(*a, b) || is_open(b, *a)));
        }
        groups.push(group);
    }
    groups
}
