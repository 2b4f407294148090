//! Works out the monitors' ranks, which `ceph status` does not print, from all the sources that show some of them.

use std::collections::BTreeMap;

use super::{ClusterView, StatusClaims, choose_monmap, known_to_differ};
use crate::scenario::addr_key;
use crate::status_import::observation::{Member, Monmap};

/// A named member of the monmap, with its rank.
#[derive(Debug)]
pub struct RankedMember {
    pub name: String,
    pub rank: u8,
    /// Whether `rank` is the only one that fits the input. If not, it is a guess that contradicts nothing.
    pub is_known: bool,
}

/// The ranks of the monmap's members.
#[derive(Debug)]
pub struct Ranking {
    /// The members in order of rank. Some output does not name those that are out of quorum, so there may be gaps.
    pub members: Vec<RankedMember>,
    /// The size of the monmap.
    size: usize,
}

/// Ranks the members of the cluster that status output describes, and records the result in its monmaps. Returns `None`
/// if the input has no such output.
pub fn rank_members<O: ClusterView>(observations: &mut [O], logged_ranks: &BTreeMap<String, u8>) -> Option<Ranking> {
    if !observations.iter().any(O::is_status) {
        return None;
    }

    let membership = Membership::new(observations)?;
    let mut reported_ranks = logged_ranks.clone();
    for observation in observations.iter() {
        if let (Some(rank), [name]) = (observation.rank(), observation.monitors()) {
            reported_ranks.insert(name.clone(), rank);
        }
    }

    // Ranks that contradict the status are from before a change of the monmap.
    let ranking = membership.rank(&reported_ranks).or_else(|| membership.rank(&BTreeMap::new()))?;
    if !ranking.names_all_members() || !ranking.members.iter().any(|member| member.is_known) {
        return Some(ranking);
    }

    let monmap = membership.monmap;
    for other in observations.iter_mut().filter_map(O::monmap_mut) {
        let is_same_monmap = other.has_same_members(&monmap)
            && !known_to_differ(&other.fsid, &monmap.fsid)
            && !known_to_differ(&other.epoch, &monmap.epoch);
        if is_same_monmap && !other.is_in_rank_order() {
            ranking.apply_to(other);
        }
    }
    Some(ranking)
}

impl Ranking {
    fn names_all_members(&self) -> bool {
        self.members.len() == self.size
    }

    /// Whether a monitor that logs call only by `rank` may be a named member. With all members named, that goes for
    /// any rank, because the logs may be older than the monmap.
    pub fn may_name(&self, rank: u8) -> bool {
        self.names_all_members() || self.members.iter().any(|member| !member.is_known || member.rank == rank)
    }

    fn apply_to(&self, monmap: &mut Monmap) {
        let position_of = |name: &str| self.members.iter().position(|ranked| ranked.name == name);
        monmap.members.sort_by_cached_key(|member| position_of(&member.name));
        for (member, ranked) in monmap.members.iter_mut().zip(&self.members) {
            member.has_known_rank = ranked.is_known;
        }
    }
}

/// The monitors to rank.
struct Membership {
    /// The chosen monmap, or else one that has only the members of the quorum.
    monmap: Monmap,
    size: usize,
    /// The quorum in order of rank. Empty if no output lists it in that order.
    quorum: Vec<String>,
}

impl Membership {
    fn new<O: ClusterView>(observations: &[O]) -> Option<Self> {
        let chosen_monmap = choose_monmap(observations);
        let claim = StatusClaims { observations, monmap: chosen_monmap }.newest();

        let (monmap, size) = if let Some(monmap) = chosen_monmap {
            (monmap.clone(), monmap.members.len())
        } else {
            let claim = claim.as_ref()?;
            let to_member = |name: &String| Member { name: name.clone(), address: None, has_known_rank: false };
            (Monmap { members: claim.members.iter().map(to_member).collect(), ..Monmap::default() }, claim.size?)
        };

        // Tables, such as those of the dashboard, can be in any order.
        let mut quorum = match claim {
            Some(claim) if claim.is_from_health() || claim.observation.source().summary == "ceph status" => {
                claim.members.to_vec()
            }
            _ => Vec::new(),
        };
        quorum.retain(|name| monmap.member(name).is_some());
        Some(Self { monmap, size, quorum })
    }

    /// Ranks every member. Returns `None` if the ranks contradict each other.
    fn rank(&self, reported_ranks: &BTreeMap<String, u8>) -> Option<Ranking> {
        let mut ranks = self.shown_ranks(reported_ranks);
        let size = u8::try_from(self.size).ok()?;
        let free_ranks: Vec<u8> = (0..size).filter(|rank| !ranks.values().any(|taken| taken == rank)).collect();
        let are_ranks_valid = free_ranks.len() + ranks.len() == self.size;
        if !are_ranks_valid {
            return None;
        }

        // A member of the quorum has a known rank if the lowest one that it can have is also the highest.
        let lowest = assign_in_order(self.quorum.iter(), free_ranks.iter().copied(), &ranks, u8::lt)?;
        let highest = assign_in_order(self.quorum.iter().rev(), free_ranks.iter().rev().copied(), &ranks, u8::gt)?;
        ranks.extend(lowest.iter().filter(|(name, rank)| highest.get(*name) == Some(rank)));

        // If only one member is left, it has the remaining rank.
        let is_complete = ranks.len() + 1 >= self.size;
        let mut all_ranks = self.guess_remaining(ranks.clone());
        if !self.quorum.iter().is_sorted_by_key(|name| all_ranks.get(name.as_str())) {
            all_ranks = self.guess_remaining(ranks.clone().into_iter().chain(lowest).collect());
        }

        let to_member = |(name, rank): (&str, u8)| RankedMember {
            name: name.to_owned(),
            rank,
            is_known: is_complete || ranks.contains_key(name),
        };
        let mut members: Vec<RankedMember> = all_ranks.into_iter().map(to_member).collect();
        members.sort_by_cached_key(|member| u64::from(member.rank));
        Some(Ranking { members, size: self.size })
    }

    /// Returns the ranks that the monmap or, failing that, `reported_ranks` gives to members.
    fn shown_ranks(&self, reported_ranks: &BTreeMap<String, u8>) -> RankByName<'_> {
        let removed_rank = self.lowest_removed_rank(reported_ranks);
        let mut ranks = RankByName::new();
        for (position, member) in (0..u8::MAX).zip(&self.monmap.members) {
            if member.has_known_rank {
                ranks.insert(&member.name, position);
            } else if let Some(&rank) = reported_ranks.get(&member.name)
                && removed_rank.is_none_or(|removed_rank| rank < removed_rank)
            {
                ranks.insert(&member.name, rank);
            }
        }
        ranks
    }

    /// Returns the lowest rank that was last seen with a former member. Its removal has changed all higher ranks.
    fn lowest_removed_rank(&self, reported_ranks: &BTreeMap<String, u8>) -> Option<u8> {
        // Without a complete list of the members, any other name may be one of them.
        if self.monmap.members.len() < self.size {
            return None;
        }

        let is_held =
            |rank: &u8| self.monmap.members.iter().any(|member| reported_ranks.get(&member.name) == Some(rank));
        reported_ranks.values().copied().filter(|rank| !is_held(rank)).min()
    }

    /// Gives the free ranks to the other members, in order of address if all addresses are known, or else of name.
    fn guess_remaining<'a>(&'a self, mut ranks: RankByName<'a>) -> RankByName<'a> {
        let mut unranked: Vec<&Member> =
            self.monmap.members.iter().filter(|member| !ranks.contains_key(member.name.as_str())).collect();
        unranked.sort_by_cached_key(|member| natural_sort_key(&member.name));
        if unranked.iter().all(|member| member.address.is_some()) {
            unranked.sort_by_cached_key(|member| member.address.as_deref().map(addr_key));
        }

        let taken_ranks: Vec<u8> = ranks.values().copied().collect();
        let free_ranks = (0..u8::MAX).filter(|rank| !taken_ranks.contains(rank));
        ranks.extend(unranked.into_iter().map(|member| member.name.as_str()).zip(free_ranks));
        ranks
    }
}

type RankByName<'a> = BTreeMap<&'a str, u8>;

/// Gives each of `names` its rank in `known_ranks`, or else the first free rank that follows the rank of the previous
/// name. Returns `None` if the names cannot be in order.
fn assign_in_order<'a>(
    names: impl Iterator<Item = &'a String>,
    mut free_ranks: impl Iterator<Item = u8>,
    known_ranks: &RankByName<'_>,
    precedes: fn(&u8, &u8) -> bool,
) -> Option<RankByName<'a>> {
    let mut ranks = RankByName::new();
    let mut previous_rank = None;
    for name in names {
        let is_in_order = |rank: &u8| previous_rank.is_none_or(|previous| precedes(&previous, rank));
        let rank = match known_ranks.get(name.as_str()) {
            Some(rank) => *rank,
            None => free_ranks.find(is_in_order)?,
        };
        if !is_in_order(&rank) {
            return None;
        }
        ranks.insert(name, rank);
        previous_rank = Some(rank);
    }
    Some(ranks)
}

/// Returns a key that sorts `node2` before `node10`.
pub(crate) fn natural_sort_key(name: &str) -> Vec<(u64, String)> {
    // Each part is a run of digits, which may be empty, and at most one other character.
    name.split_inclusive(|c: char| !c.is_ascii_digit())
        .map(|part| {
            let suffix = part.trim_start_matches(|c: char| c.is_ascii_digit());
            let digits = &part[..part.len() - suffix.len()];
            (digits.parse().unwrap_or(0), suffix.to_owned())
        })
        .collect()
}
