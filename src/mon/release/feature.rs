//! Ceph releases, and the feature bits that monitors support or require.
//!
//! Ceph has about sixty feature bits. Only those that affect elections are modeled. The elector checks connection
//! features (`server-…`) before the monmap's required features. Modern monitors also compare releases, and ping each
//! other only if the whole quorum supports `elector-pinging`.

use crate::Features;
use std::fmt;

/// A feature bit and its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NamedFeature {
    pub name: &'static str,
    pub bit: Features,
}

/// Defines a connection feature.
const fn connection_feature(name: &'static str, bits: u64) -> NamedFeature {
    NamedFeature { name, bit: Features { con: bits, mon: 0 } }
}

/// Defines a monitor feature.
const fn monitor_feature(name: &'static str, bits: u64) -> NamedFeature {
    NamedFeature { name, bit: Features { con: 0, mon: bits } }
}

/// All features, in the order in which scenarios list them.
pub const FEATURES: &[NamedFeature] = &[
    connection_feature("server-jewel", 1),
    connection_feature("server-kraken", 2),
    connection_feature("server-luminous", 4),
    monitor_feature("kraken", 1),
    monitor_feature("luminous", 2),
    monitor_feature("mimic", 4),
    monitor_feature("nautilus", 8),
    monitor_feature("octopus", 16),
    monitor_feature("pacific", 32),
    monitor_feature("elector-pinging", PINGING),
];

/// The monitor feature that enables pings.
pub(crate) const PINGING: u64 = 64;

impl Features {
    pub const NONE: Self = Self { con: 0, mon: 0 };

    pub(crate) const LUMINOUS: Self = Self { con: 7, mon: 3 };

    pub const ALL: Self = Self { con: 7, mon: 127 };

    pub const fn and(self, other: Self) -> Self {
        Self { con: self.con & other.con, mon: self.mon & other.mon }
    }

    pub const fn or(self, other: Self) -> Self {
        Self { con: self.con | other.con, mon: self.mon | other.mon }
    }

    pub fn names(self) -> impl Iterator<Item = &'static str> {
        FEATURES.iter().filter(move |feature| self.and(feature.bit) == feature.bit).map(|feature| feature.name)
    }
}

/// A Ceph release, by major version: 12 is luminous, and 0 means unspecified.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Release(pub u8);

/// The release names in order, starting at major version 12.
pub const RELEASES: &[&str] =
    &["luminous", "mimic", "nautilus", "octopus", "pacific", "quincy", "reef", "squid", "tentacle", "umbrella"];

impl Release {
    /// The oldest simulated release.
    pub const LUMINOUS: Self = Self(12);

    /// The first release that stores ranks in the monmap and supports msgr2.
    pub const NAUTILUS: Self = Self(14);

    /// The first release with `ElectionLogic`, though only with the classic strategy.
    pub const OCTOPUS: Self = Self(15);

    /// The first release with election strategies, pings and connection scores. The simulator is validated against real
    /// Pacific clusters.
    pub const PACIFIC: Self = Self(16);

    /// The first release whose timers use a monotonic clock.
    pub const QUINCY: Self = Self(17);

    /// The first release that prints the keys `disallowed_leaders` and `removed_ranks` without a stray colon.
    pub const REEF: Self = Self(18);

    /// The first release that rejects a change of strategy in stretch mode.
    pub const SQUID: Self = Self(19);

    /// The first release whose connection tracker takes its rank from the monmap after a removal (since 20.2.4).
    pub const TENTACLE: Self = Self(20);

    /// The maximum number of releases that one upgrade can advance.
    const MAX_UPGRADE_DISTANCE: u8 = 2;

    /// Parses a release name or major version. Versions that are too new map to the newest known release.
    pub fn find(text: &str) -> Option<Self> {
        let oldest_version = Self::LUMINOUS.0;
        if let Some(index) = RELEASES.iter().position(|name| *name == text) {
            return Some(Self(oldest_version + index as u8));
        }

        let version: u8 = text.parse().ok()?;
        if version < oldest_version {
            return None;
        }
        let newest_version = oldest_version + (RELEASES.len() - 1) as u8;
        Some(Self(version.min(newest_version)))
    }

    pub fn name(self) -> &'static str {
        RELEASES.get(usize::from(self.0.wrapping_sub(Self::LUMINOUS.0))).copied().unwrap_or("")
    }

    /// Returns the name with a capital letter, as it is written in prose.
    pub fn title(self) -> String {
        let (initial, rest) = self.name().split_at_checked(1).unwrap_or_default();
        initial.to_ascii_uppercase() + rest
    }

    /// Returns whether this release can start in a cluster whose `min_mon_release` is `min_release`.
    pub(crate) const fn upgrades_from(self, min_release: Self) -> bool {
        min_release.0 == 0 || min_release.0 + Self::MAX_UPGRADE_DISTANCE >= self.0
    }
}

impl fmt::Display for Release {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn releases_parse_from_names_and_major_versions() {
        for (index, name) in RELEASES.iter().enumerate() {
            let release = Release(12 + index as u8);
            assert_eq!(release.name(), *name);
            assert_eq!(Release::find(name), Some(release));
            assert_eq!(Release::find(&release.0.to_string()), Some(release));
        }
        for text in ["", "jewel", "11", "-1", "pacifi", "1000"] {
            assert_eq!(Release::find(text), None, "{text}");
        }
        assert_eq!(Release::find("21").map(Release::name), Some("umbrella"));
        assert_eq!(Release::find("22"), Release::find(RELEASES[RELEASES.len() - 1]));
        assert!(Release::PACIFIC.upgrades_from(Release(14)));
        assert!(!Release::PACIFIC.upgrades_from(Release(13)));
        assert!(Release::PACIFIC.upgrades_from(Release::default()));
    }

    #[test]
    fn every_feature_bit_has_exactly_one_name() {
        let mut seen_features = Features::NONE;
        for feature in FEATURES {
            assert_eq!(seen_features.and(feature.bit), Features::NONE, "{}", feature.name);
            seen_features = seen_features.or(feature.bit);
        }
        assert_eq!(seen_features, Features::ALL);
        assert_eq!(Features::ALL.names().count(), FEATURES.len());
    }
}
