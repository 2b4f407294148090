//! Converts brief command output, which names the monitors but may omit their addresses, ranks or states, into a
//! `ParsedOutput`.

use super::cluster::natural_sort_key;
use super::commands::{ParseResult, ParsedOutput};
use super::facts::{self, new_observation};
use super::listing::{Listing, Member, is_printed_addr, plain_addr};
use super::observation::{Fact, Monmap, Observation, Quorum, Source, Uptime};
use crate::mon::{Edition, Rank, RankSet, Release};
use crate::scenario::format::keywords::{IMPORT_COMMANDS, UNKNOWN_COMMAND_LABEL};
use crate::scenario::{addr_key, limits};
use crate::text::{LocalizedText, phrase};

/// A partial description of a cluster, filled in by the parser of a command such as `ceph status`.
#[derive(Default)]
pub(super) struct Summary {
    /// The command that printed the output, such as `ceph status`.
    pub(super) command: &'static str,
    pub(super) mons: Vec<ListedMon>,
    pub(super) leader: String,
    pub(super) fsid: Option<String>,
    pub(super) monmap_epoch: Option<u64>,
    pub(super) election_epoch: Option<u64>,
    /// Whether the format is that of Nautilus or a later release.
    pub(super) is_modern: bool,
    /// Whether the quorum is only a guess, because `ListedMon::is_up` comes from a process list or a log.
    pub(super) is_quorum_assumed: bool,
    pub(super) quorum_age_secs: Option<u64>,
    pub(super) min_release: Option<Release>,
}

/// A monitor as a `Summary` lists it. Details that the output omits are `None`.
#[derive(Clone, Default)]
pub(super) struct ListedMon {
    pub(super) name: String,
    /// Whether the output shows only that the monitor exists, so that `name` is made up.
    pub(super) has_placeholder_name: bool,
    pub(crate) addr: Option<String>,
    pub(super) rank: Option<usize>,
    pub(super) release: Option<Release>,
    /// Whether the monitor is in quorum or, in a process list, running.
    pub(super) is_up: Option<bool>,
    /// The monitor's state in a process list.
    pub(super) process: Option<ProcessState>,
    pub(super) uptime: Option<Uptime>,
    /// The name of the pod, if the row describes one. A monitor can have several pods.
    pub(super) pod: Option<String>,
    /// The monitor's table row. Its line number is relative to the first row.
    pub(super) row: Source,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ProcessState {
    Running,
    Stopped,
    /// The pod has not started the monitor's container.
    NotStarted,
    /// The pod is not ready. The monitor may be running, because the failing container may be a sidecar.
    PodNotReady,
    /// cephadm is starting the daemon, or does not know its state.
    Unconfirmed,
}

impl ListedMon {
    pub(super) fn new(name: &str, is_up: Option<bool>) -> Self {
        Self { name: name.to_owned(), is_up, ..Self::default() }
    }

    /// Sets the address, adding the default port if it has none.
    pub(super) fn with_addr(mut self, addr: &str) -> Self {
        self.addr = if addr.is_empty() {
            None
        } else if is_printed_addr(addr) {
            Some(addr.to_owned())
        } else if addr.contains(':') {
            Some(format!("[{addr}]:6789"))
        } else {
            Some(format!("{addr}:6789"))
        };
        self
    }

    fn to_member(&self) -> Member {
        Member::new(&self.name, self.addr.as_deref().unwrap_or_default())
    }

    /// Returns what the monitor's row shows on its own: that it exists, and possibly whether it is running.
    pub(super) fn to_observation(&self) -> Observation {
        let fact = match self.process {
            Some(ProcessState::Running) => Fact::Process { is_running: true },
            Some(ProcessState::Stopped) => Fact::Process { is_running: false },
            Some(ProcessState::NotStarted) => Fact::ContainerNotStarted,
            Some(ProcessState::PodNotReady) => Fact::NotReady { is_pod: true },
            Some(ProcessState::Unconfirmed) => Fact::NotReady { is_pod: false },
            None => Fact::Listed,
        };
        Observation::new(fact, vec![self.name.clone()], self.row.clone())
    }

    pub(super) fn uptime_observation(&self) -> Option<Observation> {
        if self.process != Some(ProcessState::Running) {
            return None;
        }
        Some(Observation::new(Fact::Uptime(self.uptime?), vec![self.name.clone()], self.row.clone()))
    }

    fn rank_observation(&self) -> Option<Observation> {
        let rank = u8::try_from(self.rank?).ok()?;
        Some(Observation::new(Fact::Rank(rank), vec![self.name.clone()], self.row.clone()))
    }
}

impl Summary {
    /// Builds the parse result, guessing any missing ranks. Returns `None` if no monitors are listed.
    pub(super) fn finish(mut self) -> Option<ParseResult> {
        if self.mons.is_empty() {
            return None;
        }
        if self.shows_all_ranks() {
            self.sort_by_rank();
        }

        let mut observations = self.observations();
        observations.extend(self.release_observations());
        let result = ParsedOutput::from_listing(self.into_listing(), |error| error);
        Some(result.map(|parsed| ParsedOutput { observations, ..parsed }))
    }

    /// Whether each rank is printed, or follows from the order in which the quorum is listed.
    fn shows_all_ranks(&self) -> bool {
        let lists_quorum_by_rank = ["ceph status", "ceph health detail"].contains(&self.command);
        self.mons.iter().all(|mon| mon.rank.is_some() || (lists_quorum_by_rank && mon.is_up == Some(true)))
    }

    fn into_listing(mut self) -> Listing {
        let has_states = self.mons.iter().any(|mon| mon.is_up.is_some());
        let has_addresses = self.mons.iter().all(|mon| mon.addr.is_some());

        let mut remarks: Vec<LocalizedText> = Vec::new();
        self.sort_naturally();
        if has_addresses && self.mons.iter().any(|mon| mon.rank.is_none()) {
            self.mons.sort_by_cached_key(|mon| addr_key(&mon.to_member().addr));
            let remark = if has_states { phrase::GivenRanks } else { phrase::PrintedRanksGuessed };
            remarks.push(remark.into());
        } else if self.mons.len() > 1 && !self.shows_all_ranks() {
            remarks.push(phrase::GivenRanksGuessed.into());
        }
        self.sort_by_rank();

        let up_mons = (0..limits::MONS_MAX as u8).zip(&self.mons).filter(|(_, mon)| mon.is_up != Some(false));
        let up_ranks: RankSet = up_mons.map(|(rank, _)| Rank(rank)).collect();
        Listing {
            command: IMPORT_COMMANDS.iter().find(|command| **command == self.command).unwrap_or(&UNKNOWN_COMMAND_LABEL),
            monmap_epoch: self.monmap_epoch,
            fsid: self.fsid,
            edition: if self.is_modern { Edition::Modern } else { Edition::Luminous },
            election_epoch: self.election_epoch,
            quorum: has_states.then_some(up_ranks),
            is_summary: true,
            last_row: self.mons.iter().map(|mon| mon.row.line as u32).max().unwrap_or_default(),
            command_without_addrs: (!has_addresses).then_some(self.command),
            mons: self.mons.iter().map(ListedMon::to_member).collect(),
            remarks,
            ..Listing::default()
        }
    }

    fn observations(&self) -> Vec<Observation> {
        let mons = &self.mons;

        // Report each monitor separately, because a list of processes, hosts or endpoints may differ from the monmap.
        if self.is_quorum_assumed || self.command == "microceph status" {
            let named_mons = mons.iter().filter(|mon| !mon.has_placeholder_name);
            let ranks = named_mons.clone().filter_map(ListedMon::rank_observation);
            let uptimes = named_mons.clone().filter_map(ListedMon::uptime_observation);
            return named_mons.map(ListedMon::to_observation).chain(ranks).chain(uptimes).collect();
        }

        let members: Vec<String> =
            mons.iter().filter(|mon| mon.is_up == Some(true)).map(|mon| mon.name.clone()).collect();
        let is_ranked = self.shows_all_ranks();
        let to_entry = |mon: &ListedMon| {
            facts::new_member(&mon.name, &plain_addr(mon.addr.as_deref().unwrap_or_default()), is_ranked)
        };
        let monmap = Monmap {
            epoch: self.monmap_epoch,
            fsid: self.fsid.clone(),
            members: mons.iter().map(to_entry).collect(),
            ..Monmap::default()
        };
        let is_quorum_known = !members.is_empty() && mons.iter().all(|mon| mon.is_up.is_some());
        if !is_quorum_known {
            return vec![new_observation(Fact::Monmap(monmap), Vec::new())];
        }

        let quorum = Quorum { monmap: Some(monmap), ..self.quorum(mons.len()) };
        vec![new_observation(Fact::Quorum(quorum), members)]
    }

    fn release_observations(&self) -> Vec<Observation> {
        let mut observations = Vec::new();
        if let Some(release) = self.min_release {
            observations.push(new_observation(Fact::Release(release.0), Vec::new()));
        }
        for mon in &self.mons {
            if let Some(release) = mon.release {
                observations.push(Observation::new(Fact::Release(release.0), vec![mon.name.clone()], mon.row.clone()));
            }
        }
        observations
    }

    fn quorum(&self, monmap_size: usize) -> Quorum {
        Quorum {
            leader: (!self.leader.is_empty()).then(|| self.leader.clone()),
            size: Some(monmap_size),
            epoch: self.election_epoch,
            age_secs: self.quorum_age_secs,
            is_from_health: self.command == "ceph health detail",
            ..Quorum::default()
        }
    }

    /// Returns the observations for output that names only the quorum members, out of `monmap_size` monitors.
    pub(super) fn partial_quorum(&self, monmap_size: usize) -> Vec<Observation> {
        let members = self.mons.iter().map(|mon| mon.name.clone()).collect();
        let mut observations = vec![new_observation(Fact::Quorum(self.quorum(monmap_size)), members)];
        observations.extend(self.mons.iter().filter_map(ListedMon::rank_observation));
        observations.extend(self.release_observations());
        observations
    }

    /// Guesses the rank order by sorting by name (`node2` before `node10`). Does nothing if a rank or address is known,
    /// or if the quorum members are listed in a different order.
    fn sort_naturally(&mut self) {
        let is_up = |mon: &&ListedMon| mon.is_up == Some(true);
        let has_only_names = self.mons.iter().all(|mon| mon.rank.is_none() && mon.addr.is_none());
        if has_only_names && self.mons.iter().filter(is_up).is_sorted_by_key(|mon| natural_sort_key(&mon.name)) {
            self.mons.sort_by_cached_key(|mon| natural_sort_key(&mon.name));
        }
    }

    /// Sorts the monitors by rank. Monitors without a known rank fill the gaps.
    fn sort_by_rank(&mut self) {
        let mut mons_by_rank: Vec<Option<ListedMon>> = vec![None; self.mons.len()];
        let mut unranked_mons = Vec::new();
        for mon in self.mons.drain(..) {
            match mon.rank.and_then(|rank| mons_by_rank.get_mut(rank)) {
                Some(slot) if slot.is_none() => *slot = Some(mon),
                _ => unranked_mons.push(mon),
            }
        }

        let mut unranked_mons = unranked_mons.into_iter();
        for slot in mons_by_rank {
            match slot {
                Some(mon) => self.mons.push(mon),
                None => self.mons.extend(unranked_mons.next()),
            }
        }
    }
}
