//! Monitor ids, ranks and bit sets.

use std::fmt;

/// The maximum number of simulated monitors. Their ranks and ids must fit in a 64-bit set.
pub const MONITORS_MAX: usize = 31;

/// A monitor's index in the scenario, from 0. Unlike its rank, it never changes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MonId(pub u8);

impl MonId {
    pub const fn index(self) -> usize {
        self.0 as usize
    }
}

/// A monitor's rank: its index in a monmap. The lowest rank wins a classic election. Where Ceph uses -1 for "no rank",
/// the simulator uses `None`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Rank(pub u8);

impl Rank {
    pub const fn index(self) -> usize {
        self.0 as usize
    }
}

impl fmt::Display for Rank {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
    }
}

/// Declares a bit set of a `u8` newtype whose values are below 64. Iteration is in ascending order.
#[macro_export]
macro_rules! bit_set {
    ($set:ident of $member:ident) => {
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub struct $set(pub u64);

        impl $set {
            pub const EMPTY: Self = Self(0);

            pub const fn one(member: $member) -> Self {
                Self(1 << (member.0 & 63))
            }

            pub const fn insert(&mut self, member: $member) {
                self.0 |= 1 << (member.0 & 63);
            }

            pub const fn remove(&mut self, member: $member) {
                self.0 &= !(1 << (member.0 & 63));
            }

            pub const fn contains(self, member: $member) -> bool {
                self.0 & (1 << (member.0 & 63)) != 0
            }

            pub const fn len(self) -> usize {
                self.0.count_ones() as usize
            }

            pub const fn is_empty(self) -> bool {
                self.0 == 0
            }

            pub const fn union(self, other: Self) -> Self {
                Self(self.0 | other.0)
            }

            pub const fn intersection(self, other: Self) -> Self {
                Self(self.0 & other.0)
            }

            /// Returns the members that are not in `other`.
            pub const fn difference(self, other: Self) -> Self {
                Self(self.0 & !other.0)
            }

            pub const fn is_subset(self, other: Self) -> bool {
                self.difference(other).is_empty()
            }

            /// Returns the lowest member.
            pub fn first(self) -> Option<$member> {
                self.iter().next()
            }

            pub fn iter(self) -> impl Iterator<Item = $member> {
                let mut rest = self.0;
                std::iter::from_fn(move || {
                    if rest == 0 {
                        return None;
                    }
                    let lowest = rest.trailing_zeros();
                    rest &= rest - 1;
                    Some($member(lowest as u8))
                })
            }
        }

        impl FromIterator<$member> for $set {
            fn from_iter<I: IntoIterator<Item = $member>>(members: I) -> Self {
                let mut set = Self::EMPTY;
                for member in members {
                    set.insert(member);
                }
                set
            }
        }
    };
}

bit_set!(RankSet of Rank);

impl RankSet {
    /// Returns the set of the ranks `0..count`.
    pub const fn below(count: usize) -> Self {
        if count >= 64 { Self(u64::MAX) } else { Self((1 << count) - 1) }
    }

    /// Returns the set without `removed`, with all higher ranks shifted down by one.
    pub(crate) const fn without_and_shifted(self, removed: Rank) -> Self {
        if removed.0 >= 64 {
            return self;
        }
        let lower_ranks_mask = (1 << removed.0) - 1;
        let lower_ranks = self.0 & lower_ranks_mask;
        let shifted_ranks = (self.0 >> 1) & !lower_ranks_mask;
        Self(lower_ranks | shifted_ranks)
    }
}

/// Formats the ranks separated by spaces: `0 1 4`.
impl fmt::Display for RankSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (i, rank) in self.iter().enumerate() {
            if i > 0 {
                f.write_str(" ")?;
            }
            write!(f, "{rank}")?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn set_operations_agree_with_the_standard_library() {
        let members = |set: RankSet| BTreeSet::from_iter(set.iter());
        for a in (0..16).map(RankSet) {
            for b in (0..16).map(RankSet) {
                assert_eq!(members(a.union(b)), &members(a) | &members(b));
                assert_eq!(members(a.intersection(b)), &members(a) & &members(b));
                assert_eq!(members(a.difference(b)), &members(a) - &members(b));
                assert_eq!(a.is_subset(b), members(a).is_subset(&members(b)));
            }
        }
    }

    #[test]
    fn removing_a_rank_shifts_higher_ranks_down() {
        let set: RankSet = [Rank(0), Rank(2), Rank(3), Rank(63)].into_iter().collect();
        assert_eq!(set.without_and_shifted(Rank(2)).to_string(), "0 2 62");
        assert_eq!(set.without_and_shifted(Rank(1)).to_string(), "0 1 2 62");
        assert_eq!(set.without_and_shifted(Rank(63)).to_string(), "0 2 3");
        assert_eq!(set.without_and_shifted(Rank(64)), set);
    }
}
