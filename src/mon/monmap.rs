//! The monitor map: the cluster's members, their ranks and the election settings.

use crate::{Edition, Rank, RankSet, Release, Strategy, bit_set};

/// A monitor's name, as an index into the cluster's name table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Name(pub u8);

impl Name {
    /// The index of the first `noname-…` placeholder. The initial monmap uses these names for monitors that are known
    /// only by address.
    pub const PLACEHOLDERS: u8 = 32;

    pub(crate) const fn is_placeholder(self) -> bool {
        self.0 >= Self::PLACEHOLDERS
    }
}

/// A monitor's address, as an index into the scenario's sorted addresses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Addr(pub u8);

impl Addr {
    /// The placeholder address of a monitor that the initial monmap lists only by name.
    pub const BLANK: Self = Self(63);
}

bit_set!(NameSet of Name);
bit_set!(AddrSet of Addr);

impl AddrSet {
    /// Returns whether the two sets intersect.
    pub const fn intersects(self, other: Self) -> bool {
        !self.intersection(other).is_empty()
    }
}

/// A monitor's site in stretch mode (from its `crush_location`), as an index into the cluster's list of sites.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Site(pub u8);

/// The messenger protocols on which a monitor listens. The protocols are not part of a monitor's identity, but the
/// daemon's protocols must match its monmap entry.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Protocols {
    #[default]
    Both,
    V1,
    V2,
}

/// A monitor's entry in the monmap.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Member {
    pub name: Name,
    pub addr: Addr,
    pub protocols: Protocols,
    pub site: Option<Site>,
}

impl Member {
    pub const fn new(name: Name, addr: Addr) -> Self {
        Self { name, addr, protocols: Protocols::Both, site: None }
    }
}

/// A monitor map. A member's index is its rank.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct MonMap {
    /// The monmap's version, which is unrelated to the election epoch. It is 0 until the cluster has formed.
    pub epoch: u32,
    pub fsid: u32,
    pub members: Vec<Member>,
    pub rules: Rules,
}

/// A monmap's election settings. A luminous monmap always has the defaults.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Rules {
    pub strategy: Strategy,
    /// The monitors that may not lead. (`disallowed_leaders`)
    pub disallowed: NameSet,
    /// The tiebreaker, which may not lead. `None` unless stretch mode is enabled.
    pub tiebreaker: Option<Name>,
    /// The monitors at a site that stretch mode has marked down, which may not lead. (`stretch_marked_down_mons`)
    pub marked_down: NameSet,
    /// The oldest release that a monitor may run. (`min_mon_release`)
    pub min_release: Release,
    /// The ranks removed by the latest change, as numbered in the previous monmap. (`removed_ranks`)
    pub removed: RankSet,
}

impl Rules {
    /// Returns the disallowed leaders and the tiebreaker, which Ceph keeps in the same list.
    pub const fn disallowed_and_tiebreaker(&self) -> NameSet {
        let mut names = self.disallowed;
        if let Some(tiebreaker) = self.tiebreaker {
            names.insert(tiebreaker);
        }
        names
    }
}

impl MonMap {
    /// Sorts the members by address, if `edition` assigns ranks by address at this map's epoch. Blank addresses come
    /// first, and names break ties.
    pub fn sort(&mut self, edition: Edition) {
        if !edition.ranks_follow_addresses(self.epoch) {
            return;
        }

        // All sorts by a `u64` key share their code in the wasm, whereas a tuple would add another copy.
        self.members.sort_by_cached_key(|member| {
            let has_addr = member.addr != Addr::BLANK;
            u64::from_be_bytes([0, 0, 0, 0, 0, has_addr.into(), member.addr.0, member.name.0])
        });
    }

    pub fn len(&self) -> usize {
        self.members.len()
    }

    pub fn is_empty(&self) -> bool {
        self.members.is_empty()
    }

    pub fn majority(&self) -> usize {
        self.members.len() / 2 + 1
    }

    pub fn rank_of_addr(&self, addr: Addr) -> Option<Rank> {
        self.members.iter().position(|member| member.addr == addr).map(|index| Rank(index as u8))
    }

    pub fn ranks_of(&self, names: NameSet) -> RankSet {
        self.ranked_members().filter(|(_, member)| names.contains(member.name)).map(|(rank, _)| rank).collect()
    }

    fn ranked_members(&self) -> impl Iterator<Item = (Rank, &Member)> {
        self.members.iter().zip(0..).map(|(member, rank)| (Rank(rank), member))
    }

    /// Returns the ranks that may not lead, including stretch mode's tiebreaker and marked-down monitors.
    pub fn disallowed_leaders(&self) -> RankSet {
        let mut names = self.rules.disallowed_and_tiebreaker();
        if self.rules.tiebreaker.is_some() {
            names = names.union(self.rules.marked_down);
        }
        if names.is_empty() {
            return RankSet::EMPTY;
        }
        self.ranks_of(names)
    }

    pub(crate) fn rank_of_name(&self, name: Name) -> Option<Rank> {
        let index = self.members.iter().position(|member| member.name == name);
        index.map(|index| Rank(index as u8))
    }

    /// Returns the monitors of the sites that have none in `quorum`. Monitors without a site are ignored.
    pub fn at_dead_sites(&self, quorum: RankSet) -> NameSet {
        let is_live = |site| self.ranked_members().any(|(rank, peer)| quorum.contains(rank) && peer.site == Some(site));
        self.members
            .iter()
            .filter(|member| member.site.is_some_and(|site| !is_live(site)))
            .map(|member| member.name)
            .collect()
    }

    /// Returns the subset of `mons` that are not at the tiebreaker's site.
    pub fn at_data_sites(&self, mons: NameSet) -> NameSet {
        let site_of = |name| self.members.iter().find(|member| member.name == name)?.site;
        let tiebreaker_site = self.rules.tiebreaker.and_then(site_of);
        self.members
            .iter()
            .filter(|member| mons.contains(member.name) && member.site != tiebreaker_site)
            .map(|member| member.name)
            .collect()
    }

    pub fn has_name(&self, name: Name) -> bool {
        self.members.iter().any(|member| member.name == name)
    }

    pub fn addr(&self, rank: Rank) -> Option<Addr> {
        self.members.get(rank.index()).map(|member| member.addr)
    }

    pub fn addrs_of(&self, ranks: RankSet) -> AddrSet {
        ranks.iter().filter_map(|rank| self.addr(rank)).collect()
    }

    /// Returns all ranks except `own_rank`.
    pub fn others(&self, own_rank: Option<Rank>) -> RankSet {
        let mut ranks = RankSet::below(self.members.len());
        if let Some(own_rank) = own_rank {
            ranks.remove(own_rank);
        }
        ranks
    }
}
