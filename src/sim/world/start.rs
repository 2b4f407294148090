//! Builds the initial [`World`], including each monitor's store.

use std::sync::Arc;

use monscope_mon::monitor::{DaemonSettings, Store};
use monscope_mon::monmap::{Member, Site};
use monscope_mon::paxos::PaxosStore;
use monscope_mon::rank::MONITORS_MAX;
use monscope_mon::{Addr, MonId, MonMap, Monitor, Name, Options, Rank};

use super::Process;
use crate::invariants::Checker;
use crate::network::Wire;
use crate::{Cluster, MonSpec, World};

/// The election epoch on the disks of an existing cluster, unless the scenario says otherwise.
const DEFAULT_ELECTION_EPOCH: u32 = 2;

/// The simulated cluster's fsid. Other clusters get higher values.
pub(super) const CLUSTER_FSID: u32 = 1;

impl World {
    /// Creates a world at time zero, with all monitors down.
    pub fn new(cluster: &Cluster) -> Self {
        let monitor_count = cluster.monitors.len();
        let builder = MonitorBuilder::new(cluster);
        let monitors: Vec<Monitor> = (0..monitor_count).map(|i| builder.build_monitor(MonId(i as u8))).collect();
        let member_count = builder.initial_map.members.len();

        let mut checker = Checker::new(&cluster.by_addr, last_committed_by_majority(&monitors, member_count));
        if cluster.network.session.supports_loss() {
            checker.distrust_sessions();
        }

        let has_divergent_maps = cluster.monitors.iter().any(MonSpec::differs_from_cluster);
        Self {
            processes: cluster.monitors.iter().map(build_process).collect(),
            wire: Wire::new(monitor_count, &cluster.network, cluster.seed),
            checker,
            // Skip the invariant checks if monitors start with different monmaps, because the invariants assume a
            // common one.
            checks_invariants: !has_divergent_maps,
            min_quorum_size: if has_divergent_maps { cluster.rules_off.votes_needed(member_count) } else { 0 },
            mons_by_addr: cluster.by_addr.clone(),
            site_names: cluster.monitors.iter().map(|spec| spec.location.clone()).collect(),
            starting_ranks: starting_ranks(cluster),
            monitors,
            next_commit_value: 1,
            ..Self::default()
        }
    }
}

/// Returns the highest Paxos version that counts as committed, because a majority of the members has it.
fn last_committed_by_majority(monitors: &[Monitor], member_count: usize) -> u64 {
    let versions = || monitors.iter().map(|monitor| monitor.store.paxos.last_committed);
    let is_stored_by_majority = |version: &u64| versions().filter(|last| last >= version).count() > member_count / 2;
    versions().filter(is_stored_by_majority).max().unwrap_or(0)
}

/// Returns each monitor's starting rank, indexed by [`MonId`].
fn starting_ranks(cluster: &Cluster) -> Vec<Rank> {
    let mut ranks = vec![Rank(0); cluster.monitors.len()];
    for (rank, mon) in cluster.by_rank().into_iter().enumerate() {
        ranks[mon.index()] = Rank(rank as u8);
    }
    ranks
}

fn build_process(spec: &MonSpec) -> Process {
    Process {
        starts: spec.starts,
        is_member: spec.is_member || spec.monmap_epoch.is_some(),
        capable: spec.capable,
        ..Process::default()
    }
}

struct MonitorBuilder<'a> {
    cluster: &'a Cluster,
    members: Vec<MonId>,
    initial_map: Arc<MonMap>,
    /// The default monmap of monitors that have never joined.
    seed_map: Arc<MonMap>,
}

impl<'a> MonitorBuilder<'a> {
    fn new(cluster: &'a Cluster) -> Self {
        let is_member = |id: &MonId| cluster.monitors[id.index()].is_member;
        let members: Vec<MonId> = cluster.by_addr.iter().copied().filter(is_member).collect();
        let monmap_with_epoch = |epoch| Arc::new(build_monmap(cluster, &members, epoch));
        Self { initial_map: monmap_with_epoch(cluster.monmap_epoch), seed_map: monmap_with_epoch(0), members, cluster }
    }

    fn build_monitor(&self, id: MonId) -> Monitor {
        let spec = &self.cluster.monitors[id.index()];
        let edition = self.cluster.edition;
        let supported_features = spec.features.unwrap_or(edition.features());
        let required_features = spec.required_features.unwrap_or(supported_features);
        let settings = DaemonSettings {
            release: spec.release.unwrap_or(self.cluster.rules.min_release),
            site: site_of(self.cluster, id),
            ..DaemonSettings::of(edition)
        };

        let mut monitor = Monitor::new(
            id,
            self.listen_addr(id),
            (supported_features, required_features),
            (edition, self.cluster.options),
            self.build_store(id, spec),
        );
        monitor.rules_off = self.cluster.rules_off;
        monitor.with(settings)
    }

    /// Builds a monitor's initial store. A monitor that never joined a quorum has a monmap but, by default, no commits.
    fn build_store(&self, id: MonId, spec: &MonSpec) -> Store {
        let own_map = self.build_own_map(id, spec);
        let joined_by_default = match &own_map {
            Some(map) => map.epoch > 0 && map.has_name(Name(id.0)),
            None => !self.cluster.is_new() && spec.is_member,
        };
        let joined = spec.joined.unwrap_or(joined_by_default);
        let default_epoch = if joined { DEFAULT_ELECTION_EPOCH } else { 0 };

        let monmap = match &own_map {
            Some(map) => map,
            None if joined => &self.initial_map,
            None => &self.seed_map,
        };
        // The monmap in the Paxos store. Unless `differs_from_cluster` holds, a monitor's own monmap has epoch 0 and
        // was never committed.
        let committed_map = match &own_map {
            Some(map) if spec.differs_from_cluster() => map,
            _ => &self.initial_map,
        };

        // A monitor with an old monmap defaults to Paxos version 0, because it missed the commit of the new monmap.
        let is_outdated = monmap.fsid == CLUSTER_FSID && (1..self.initial_map.epoch).contains(&monmap.epoch);
        let default_version = if joined && !is_outdated { 1 } else { 0 };

        Store {
            election_epoch: spec.epoch.unwrap_or(default_epoch),
            joined,
            paxos: self.build_paxos_store(spec.last_committed.unwrap_or(default_version), committed_map),
            monmap: Arc::clone(monmap),
            ..Store::default()
        }
    }

    /// Returns the monitor's monmap if it differs from the cluster's.
    fn build_own_map(&self, id: MonId, spec: &MonSpec) -> Option<Arc<MonMap>> {
        let (members, default_epoch) = match &spec.own_map[..] {
            [] if !spec.differs_from_cluster() => return None,
            [] => (&self.members[..], self.cluster.monmap_epoch),
            own_map => (own_map, 0),
        };
        let mut map = build_monmap(self.cluster, members, spec.monmap_epoch.unwrap_or(default_epoch));

        if spec.fsid.is_some() {
            // Number each other cluster after its first monitor.
            let first_mon_index = self.cluster.monitors.iter().position(|other| other.fsid == spec.fsid);
            map.fsid += 1 + first_mon_index.unwrap_or_default() as u32;
        }
        // Unlike its peers' monmaps, the monitor's own has the address on which it really listens.
        for member in &mut map.members {
            if member.name == Name(id.0) {
                member.addr = self.listen_addr(id);
            }
        }
        Some(Arc::new(map))
    }

    /// Returns the address that a monitor listens on. A monitor with a `public_addr` gets an address id above all the
    /// regular ones, so that it matches no entry in its peers' monmaps.
    fn listen_addr(&self, id: MonId) -> Addr {
        match self.cluster.monitors[id.index()].public_addr {
            Some(_) => Addr(MONITORS_MAX as u8 + id.0),
            None => addr_of(self.cluster, id),
        }
    }

    /// Builds a Paxos store with `map` as version 1, and with old versions trimmed as a leader would trim them.
    fn build_paxos_store(&self, last_committed: u64, map: &Arc<MonMap>) -> PaxosStore {
        if last_committed == 0 {
            return PaxosStore::default();
        }
        PaxosStore {
            first_committed: first_committed_after_trim(last_committed, &self.cluster.options),
            last_committed,
            maps: if self.cluster.is_new() { Vec::new() } else { vec![(1, Arc::clone(map))] },
            ..PaxosStore::default()
        }
    }
}

/// Returns the oldest Paxos version that remains after trimming. A leader keeps `paxos_min` old versions, and trims
/// only once it can remove more than `paxos_trim_min`.
fn first_committed_after_trim(last_committed: u64, options: &Options) -> u64 {
    if last_committed.saturating_sub(1) > options.paxos_min.saturating_add(options.paxos_trim_min) {
        (last_committed - options.paxos_min).max(1)
    } else {
        1
    }
}

fn addr_of(cluster: &Cluster, id: MonId) -> Addr {
    let position = cluster.by_addr.iter().position(|owner| *owner == id);
    Addr(position.unwrap_or(id.index()) as u8)
}

/// Returns a monitor's site, which is the index of the first monitor with the same location. The Luminous edition has
/// no sites.
fn site_of(cluster: &Cluster, id: MonId) -> Option<Site> {
    let location = cluster.monitors.get(id.index())?.location.as_deref()?;
    let first_mon_index = cluster.monitors.iter().position(|spec| spec.location.as_deref() == Some(location))?;
    cluster.edition.has_rules().then_some(Site(first_mon_index as u8))
}

fn build_monmap(cluster: &Cluster, members: &[MonId], epoch: u32) -> MonMap {
    let build_member =
        |id: &MonId| Member { site: site_of(cluster, *id), ..Member::new(Name(id.0), addr_of(cluster, *id)) };
    let members = members.iter().map(build_member).collect();

    let mut map = MonMap { epoch, fsid: CLUSTER_FSID, members, rules: cluster.rules };
    map.sort(cluster.edition);
    map
}
