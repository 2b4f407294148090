//! The two simulated editions of Ceph's monitor, luminous and modern, and their differences.
//!
//! The monitor never matches on the edition. Instead, [`Edition`] has one method for each difference in behavior.
//! Differences in the election itself are in the two electors:
//!
//! | Topic | Luminous | Modern |
//! |---|---|---|
//! | stale proposals, the order of steps, assertions | [`luminous`] | `ElectionLogic` in [`modern`] |
//! | dispatch, scores in messages, pings, acks from a newer epoch | [`luminous`] | `Owner` in [`modern`] |
//! | releases in naks and victories | none | `Owner` in [`modern`] |
//! | stored state other than the epoch | none | [`AnyElector::stored_scores`] |
//! | strategies, disallowed leaders, stretch mode | none | [`Rules`](crate::monmap::Rules) |
//! | `quorum exit` and `enter` | cluster or daemon command | daemon command only, with the same steps |

use crate::elector::modern::{Owner, Store};
use crate::elector::{AnyElector, luminous, modern};
use crate::monmap::Protocols;
use crate::tracker::{ConnectionTracker, Real};
use crate::{Features, MonMap, Options, Rank, RankSet, Release, named};

named! {
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
    pub enum Edition by name {
        /// The single `Elector` class of Ceph v12.
        #[default]
        Luminous => "luminous",
        /// The design of later releases, in which `Elector` delegates to an `ElectionLogic` that has several
        /// strategies.
        Modern => "modern",
    }
}

impl Edition {
    /// Creates this edition's elector from the stored epoch and scores.
    pub(crate) fn elector(
        self,
        map: &MonMap,
        options: &Options,
        epoch: u32,
        scores: Option<ConnectionTracker>,
    ) -> AnyElector {
        match self {
            Self::Luminous => AnyElector::Luminous(luminous::Elector::new(epoch)),
            Self::Modern => {
                let tracker = ConnectionTracker::new(
                    None,
                    Real::seconds(options.mon_con_tracker_score_halflife),
                    options.mon_con_tracker_persist_interval,
                );
                let ignore_propose_margin = Real::parts(options.mon_elector_ignore_propose_margin, 1_000_000);
                let election_logic = modern::ElectionLogic::new(
                    map.rules.strategy,
                    ignore_propose_margin,
                    Store { epoch, scores },
                    tracker,
                );
                AnyElector::Modern(Box::new(Owner::new(election_logic, self.release())))
            }
        }
    }

    /// Returns the default release of this edition's monitors.
    pub const fn release(self) -> Release {
        match self {
            Self::Luminous => Release::LUMINOUS,
            Self::Modern => Release::PACIFIC,
        }
    }

    /// Returns the features that this edition's monitors support by default.
    pub const fn features(self) -> Features {
        match self {
            Self::Luminous => Features::LUMINOUS,
            Self::Modern => Features::ALL,
        }
    }

    /// Returns whether a process starts in Ceph's INIT state before probing. The monitor leaves INIT within the boot
    /// event, so the state is visible only in that event's recorded decision.
    pub(crate) const fn begins_in_init(self) -> bool {
        matches!(self, Self::Modern)
    }

    /// Returns whether a monitor running `release` can use a monmap that requires `min_release`. A modern monitor exits
    /// on bootstrap if `min_release` is too old to upgrade from.
    pub const fn can_use_map_of(self, release: Release, min_release: Release) -> bool {
        matches!(self, Self::Luminous) || release.upgrades_from(min_release)
    }

    /// Returns whether a daemon respawns because the monmap lists different protocols than it is listening on.
    pub(crate) fn respawns(self, bound_protocols: Protocols, monmap_protocols: Protocols) -> bool {
        matches!(self, Self::Modern) && bound_protocols != monmap_protocols
    }

    /// Returns whether a monmap of this epoch is ranked by address. Modern monmaps keep their order after epoch 0.
    pub const fn ranks_follow_addresses(self, map_epoch: u32) -> bool {
        matches!(self, Self::Luminous) || map_epoch == 0
    }

    /// Returns the recipient of a join request: the quorum's lowest rank in luminous, and otherwise the leader.
    pub(crate) fn join_recipient(self, quorum: RankSet, leader: Option<Rank>) -> Option<Rank> {
        match self {
            Self::Luminous => quorum.first(),
            Self::Modern => leader,
        }
    }

    /// Returns the maximum number of keys in a sync chunk. Luminous limits only a chunk's size in bytes.
    pub(crate) fn max_chunk_keys(self, options: &Options) -> u64 {
        match self {
            Self::Luminous => u64::MAX,
            Self::Modern => options.mon_sync_max_payload_keys.max(1),
        }
    }

    /// Returns whether timers use the wall clock. Since Quincy, they use a monotonic clock.
    pub(crate) const fn has_wall_clock_timers(self, release: Release) -> bool {
        matches!(self, Self::Luminous) || release.0 < Release::QUINCY.0
    }

    /// Returns whether the monmap has an election strategy and disallowed leaders.
    pub const fn has_rules(self) -> bool {
        matches!(self, Self::Modern)
    }
}
