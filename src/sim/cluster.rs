//! The initial configuration of a simulated cluster.

use monscope_mon::monmap::Rules;
use monscope_mon::{Edition, Features, MonId, Options, Release, RulesOff, State, bit_set, named};

use crate::Network;

bit_set!(MonSet of MonId);

/// The monitors, monmap, options and network with which a simulation starts.
#[derive(Clone, Debug)]
pub struct Cluster {
    /// The monitors, indexed by [`MonId`].
    pub monitors: Vec<MonSpec>,
    /// All monitors sorted by address, which is their rank order in every monmap.
    pub by_addr: Vec<MonId>,
    /// The epoch of the initial monmap, or 0 for a new cluster.
    pub monmap_epoch: u32,
    /// The election settings in the initial monmap.
    pub rules: Rules,
    pub edition: Edition,
    pub options: Options,
    /// Must be empty unless the edition is Luminous.
    pub rules_off: RulesOff,
    pub network: Network,
    pub seed: u64,
}

impl Cluster {
    /// Returns whether the cluster is newly created, and so has no committed monmap.
    pub(crate) const fn is_new(&self) -> bool {
        self.monmap_epoch == 0
    }

    /// Returns the monitors in order of starting rank: members of the initial monmap first, then the others.
    pub(crate) fn by_rank(&self) -> Vec<MonId> {
        let mut ids = self.by_addr.clone();
        ids.sort_by_cached_key(|id| u64::from(!self.monitors[id.index()].is_member));
        ids
    }
}

#[cfg(test)]
impl Cluster {
    /// Creates an established cluster (monmap epoch 1) of `count` monitors with default settings.
    pub(super) fn with_monitors(count: usize, edition: Edition) -> Self {
        Self {
            monitors: (0..count).map(MonSpec::nth).collect(),
            by_addr: (0..count).map(|i| MonId(i as u8)).collect(),
            monmap_epoch: 1,
            rules: Rules { min_release: edition.release(), ..Rules::default() },
            edition,
            options: Options::default(),
            rules_off: RulesOff::NONE,
            network: Network::default(),
            seed: 0,
        }
    }
}

/// The initial configuration and stored state of one monitor.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MonSpec {
    /// The name, without the `mon.` prefix.
    pub name: String,
    /// The address, such as `10.0.0.1:6789` or `[fd00::1]:6789`.
    pub addr: String,
    /// The stored election epoch. Defaults to 2, or to 0 if the monitor never joined.
    pub epoch: Option<u32>,
    /// Whether the monitor's session has the execute capability, which election messages require.
    pub capable: bool,
    pub starts: Starts,
    /// Whether the monitor is in the initial monmap. Other monitors are introduced by an `add` or `boot` action.
    pub is_member: bool,
    /// Whether the monitor was ever in a quorum with a committed monmap. If `None`, inferred from its monmap.
    pub joined: Option<bool>,
    /// The last Paxos version in the store. Defaults to 1 for an up-to-date member, and otherwise to 0.
    pub last_committed: Option<u64>,
    /// The site in stretch mode (`crush_location`), if specified.
    pub location: Option<String>,
    /// The priority in the monmap. Affects clients, but not elections.
    pub priority: u16,
    /// The weight in the monmap. Affects clients, but not elections.
    pub weight: u16,
    /// The Ceph release. Defaults to the cluster's minimum release.
    pub release: Option<Release>,
    /// The supported features. Defaults to all features of the edition.
    pub features: Option<Features>,
    /// The features required of peers. Defaults to the supported features.
    pub required_features: Option<Features>,
    /// The address that the daemon actually listens on, if it is not `addr`. Peers still connect to `addr`.
    pub public_addr: Option<String>,
    /// The members of this monitor's stored monmap. If empty, the monitor has the cluster's initial monmap.
    ///
    /// Setting this implies that the monitor never joined a quorum, unless `joined` or `monmap_epoch` says otherwise.
    pub own_map: Vec<MonId>,
    /// The epoch of the stored monmap. Defaults to the cluster's, or to 0 if `own_map` is set.
    pub monmap_epoch: Option<u32>,
    /// The monitor's fsid, if it belongs to a different cluster.
    pub fsid: Option<String>,
    /// The state that the real monitor reported, if the scenario was imported from Ceph. The simulation ignores it.
    pub state: Option<State>,
}

named! {
    /// Whether a `boot` action without arguments starts a monitor.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub enum Starts by name {
        #[default]
        Up => "up",
        /// The monitor stays down until it is booted or restarted by name.
        Down => "down",
    }
}

impl MonSpec {
    /// Returns whether the monitor has its own monmap epoch, fsid or listening address instead of the cluster's.
    pub(crate) const fn differs_from_cluster(&self) -> bool {
        self.monmap_epoch.is_some() || self.fsid.is_some() || self.public_addr.is_some()
    }

    /// Returns the default monitor for a 0-based index.
    pub fn nth(index: usize) -> Self {
        Self { name: default_name(index), addr: default_addr(index), capable: true, is_member: true, ..Self::default() }
    }
}

/// Returns the default name for a monitor index: `a` to `z`, then `aa`, `ab`, ….
pub fn default_name(index: usize) -> String {
    let letter = char::from(b'a' + (index % 26) as u8);
    if index < 26 { String::from(letter) } else { String::from_iter(['a', letter]) }
}

/// Returns the default address for a monitor index, starting at `10.0.0.1:6789`.
pub fn default_addr(index: usize) -> String {
    format!("10.0.0.{}:6789", index + 1)
}
