//! Checks SAFE-8 to SAFE-10: committed values, proposal numbers and quorum intersection.

use std::collections::VecDeque;

use super::{Look, REMEMBERED, Report, Seen, push};
use crate::mon::effect::{Effect, Write};
use crate::mon::monmap::AddrSet;
use crate::mon::paxos::{Accepted, Value};
use crate::mon::{Addr, MonId};
use crate::sim::{EventId, Property};

#[derive(Clone, Debug, Default)]
struct Held {
    last_committed: u64,
    since: Option<EventId>,
    accepted: Option<Accepted>,
}

#[derive(Clone, Debug)]
struct Version {
    number: u64,
    value: Value,
    event: EventId,
}

#[derive(Clone, Copy, Debug)]
struct Quorum {
    map_epoch: u32,
    members: AddrSet,
    event: EventId,
}

#[derive(Clone, Debug, Default)]
pub(super) struct History {
    held: Vec<Held>,
    /// The highest version ever committed.
    newest: u64,
    versions: VecDeque<Version>,
    quorums: VecDeque<Quorum>,
}

impl History {
    /// Creates the history of a cluster in which a majority has all versions up to `newest_version`.
    pub(super) fn new(monitors: usize, newest: u64) -> Self {
        Self { held: vec![Held::default(); monitors], newest, ..Self::default() }
    }

    pub(super) fn forget(&mut self, mon: MonId) {
        self.held[mon.index()] = Held::default();
    }

    pub(super) fn check(
        &mut self,
        look: &Look<'_>,
        amnesia: bool,
        owner: impl Fn(Addr) -> Option<MonId>,
        report: &mut Report<'_>,
    ) {
        let mut violations = Vec::new();
        let found = &mut Report(&mut violations);
        self.kept(look, found);
        self.commits(look, owner, found);
        self.quorums_meet(look, found);
        if !amnesia {
            report.0.append(found.0);
        }
    }

    /// Checks SAFE-8: a monitor loses committed versions only during a full sync, and all stores agree.
    fn kept(&self, look: &Look<'_>, report: &mut Report<'_>) {
        let paxos = &look.m.store.paxos;
        let held = &self.held[look.m.id.index()];
        if paxos.last_committed == held.last_committed {
            return;
        }
        let grows = paxos.last_committed > held.last_committed;
        report.unless(grows || look.m.store.sync.in_sync, Property::Committed, held.since);
        for version in &self.versions {
            let Value::Monmap(map) = &version.value else {
                continue;
            };
            let here = paxos.maps.iter().find(|(number, _)| *number == version.number);
            report.unless(here.is_none_or(|(_, here)| here == map), Property::Committed, Some(version.event));
        }
    }

    /// Checks SAFE-8: every quorum member accepted each committed value, and the value never changes.
    fn commits(&mut self, look: &Look<'_>, owner: impl Fn(Addr) -> Option<MonId>, report: &mut Report<'_>) {
        for effect in look.effects_if(look.commit) {
            let Effect::Committed { version, value, by } = effect else {
                continue;
            };
            for peer in by.iter().filter(|addr| *addr != look.m.addr).filter_map(&owner) {
                let held = &self.held[peer.index()];
                report.unless(has(held, *version, value), Property::Committed, held.since);
            }
            self.stays(*version, value, look.event.id, report);
        }
    }

    fn stays(&mut self, number: u64, value: &Value, event: EventId, report: &mut Report<'_>) {
        let known = self.versions.iter().find(|known| known.number == number);
        if let Some(known) = known {
            report.unless(known.value == *value, Property::Committed, Some(known.event));
            return;
        }
        // A paused leader can finish writing a version that is too old to be remembered, and so cannot be compared.
        if self.versions.len() == REMEMBERED && self.versions.iter().all(|known| number < known.number) {
            return;
        }
        report.unless(number > self.newest, Property::Committed, None);
        self.newest = self.newest.max(number);
        push(&mut self.versions, Version { number, value: value.clone(), event });
    }

    fn quorums_meet(&mut self, look: &Look<'_>, report: &mut Report<'_>) {
        let map_epoch = look.m.monmap.epoch;
        // The monitors of a new cluster can have different seed monmaps, all with epoch 0.
        for (_, quorum) in look.victories().filter(|_| map_epoch > 0) {
            let members = look.m.monmap.addrs_of(quorum);
            let apart = |other: &&Quorum| other.map_epoch == map_epoch && !other.members.meets(members);
            if let Some(other) = self.quorums.iter().find(apart) {
                report.unless(false, Property::QuorumsMeet, Some(other.event));
            }
            push(&mut self.quorums, Quorum { map_epoch, members, event: look.event.id });
        }
    }

    pub(super) fn remember(&mut self, look: &Look<'_>) {
        let paxos = &look.m.store.paxos;
        let held = &mut self.held[look.m.id.index()];
        if held.last_committed != paxos.last_committed {
            held.last_committed = paxos.last_committed;
            held.since = Some(look.event.id);
        }
        if paxos.accepted.is_some() && paxos.accepted != held.accepted {
            held.accepted.clone_from(&paxos.accepted);
            held.since = Some(look.event.id);
        }
    }
}

/// Checks SAFE-9. A full sync is exempt, because it copies the provider's proposal numbers.
pub(super) fn numbers(look: &Look<'_>, seen: &Seen, report: &mut Report<'_>) {
    let paxos = &look.m.store.paxos;
    let (mut drawn, since) = seen.last_pn;
    if paxos.last_pn == drawn && paxos.accepted_pn == seen.accepted_pn {
        return;
    }
    let mut holds = paxos.last_pn >= drawn && paxos.accepted_pn >= seen.accepted_pn;
    // The rank may change while the input is handled.
    let ranks = [look.m.rank, seen.rank].map(|rank| rank.map(|rank| u64::from(rank.0)));
    for effect in look.effects {
        if let Effect::Persist(Write::LastPn(pn)) = effect {
            holds &= *pn > drawn && ranks.contains(&Some(pn % 100));
            drawn = *pn;
        }
    }
    report.unless(holds || look.m.store.sync.in_sync, Property::ProposalNumbers, since);
}

fn has(peer: &Held, version: u64, value: &Value) -> bool {
    let accepted = peer.accepted.as_ref();
    peer.last_committed >= version || accepted.is_some_and(|kept| kept.version == version && kept.value == *value)
}
