//! A cluster of which only some things are said: who its monitors are, perhaps where, perhaps who runs.

use super::commands::{Answer, Found};
use super::facts::{self, observed};
use crate::input::observation::{Fact, Monmap, Observation, Quorum};
use crate::input::status::import::{ClusterState, Member, plain_addr};
use crate::mon::{Rank, RankSet};
use crate::scenario::format::keywords::{COMMANDS, OTHER_TOOLS};
use crate::scenario::{Edition, addr_key, default_addr};
use crate::text::{Phrase, Said};

#[derive(Default)]
pub(super) struct Named {
    /// Which command names them, as a person would type it.
    pub(super) command: &'static str,
    pub(super) mons: Vec<Mon>,
    pub(super) leader: String,
    pub(super) fsid: Option<String>,
    pub(super) monmap_epoch: Option<u64>,
    pub(super) election_epoch: Option<u64>,
    /// Does the form tell that this is nautilus or later?
    pub(super) is_modern: bool,
    /// `is_up` comes from a process list or a log, neither of which shows the current quorum.
    pub(super) is_quorum_assumed: bool,
    pub(super) quorum_age: Option<u64>,
}

#[derive(Clone, Default)]
pub(super) struct Mon {
    pub(super) name: String,
    pub(super) addr: Option<String>,
    pub(super) rank: Option<usize>,
    /// Is it in the quorum, or does it run? `None`: not said.
    pub(super) is_up: Option<bool>,
    /// What a process list says, where it is unambiguous.
    pub(super) is_running: Option<bool>,
}

impl Mon {
    pub(super) fn new(name: &str, is_up: Option<bool>) -> Self {
        Self { name: name.to_owned(), is_up, ..Self::default() }
    }

    /// With an address as it is printed; a port may be missing.
    pub(super) fn at(mut self, addr: &str) -> Self {
        let has_port = addr_key(&Member::new("", addr).addr).1 != u128::MAX;
        let addr = if has_port || addr.is_empty() {
            addr.to_owned()
        } else if addr.contains(':') {
            format!("[{addr}]:6789")
        } else {
            format!("{addr}:6789")
        };
        self.addr = Some(addr).filter(|addr| !addr.is_empty());
        self
    }
}

impl Named {
    pub(super) fn answer(mut self) -> Option<Found> {
        let tells_who_is_up = self.mons.iter().any(|mon| mon.is_up.is_some());
        let is_guessed = self.mons.iter().any(|mon| mon.addr.is_none());
        if self.mons.is_empty() {
            return None;
        }
        let facts = self.facts();
        self.as_numbered();
        let ranked = self.mons.iter().all(|mon| mon.rank.is_some());
        let mut remarks: Vec<Said> = Vec::new();
        if is_guessed {
            remarks.push(Phrase::PrintedNoAddresses.with("command", self.command));
        } else if !ranked {
            self.mons
                .sort_by_cached_key(|mon| addr_key(&Member::new("", mon.addr.as_deref().unwrap_or_default()).addr));
            remarks.push(if tells_who_is_up { Phrase::GivenRanks } else { Phrase::PrintedRanksGuessed }.into());
        }
        self.by_rank();
        let known = COMMANDS.iter().find(|command| **command == self.command);
        let mut import = ClusterState { command: known.unwrap_or(&OTHER_TOOLS), remarks, ..ClusterState::default() };
        let mut made_up =
            (0..).map(default_addr).filter(|addr| self.mons.iter().all(|mon| mon.addr.as_ref() != Some(addr)));
        let mut addr = |mon: &Mon| mon.addr.clone().or_else(|| made_up.next()).unwrap_or_default();
        import.mons = self.mons.iter().map(|mon| Member::new(&mon.name, &addr(mon))).collect();
        let runs = |(place, mon): (usize, &Mon)| (mon.is_up != Some(false)).then_some(Rank(place as u8));
        if tells_who_is_up && self.mons.len() <= 64 {
            import.quorum = Some(self.mons.iter().enumerate().filter_map(runs).collect::<RankSet>());
        }
        if self.is_modern {
            import.edition = Edition::Modern;
        }
        import.is_quorum_assumed = self.is_quorum_assumed || self.mons.iter().any(|mon| mon.is_up.is_none());
        import.leader = self.leader;
        import.fsid = self.fsid;
        import.monmap_epoch = self.monmap_epoch;
        import.election_epoch = self.election_epoch;
        Some(Answer::of(import, |error| error).map(|answer| Answer { tells_who_is_up, is_guessed, facts, ..answer }))
    }

    fn facts(&self) -> Vec<Observation> {
        let mut mons: Vec<&Mon> = self.mons.iter().collect();
        let is_ranked = mons.iter().all(|mon| mon.rank.is_some());
        if is_ranked {
            mons.sort_by_key(|mon| mon.rank);
        }
        // Lists of processes, hosts and endpoints need not match the monmap.
        if self.is_quorum_assumed || self.command == "microceph status" {
            let listed = |mon: &&Mon| mon.is_running.map_or(Fact::Listed, |is_running| Fact::Process { is_running });
            let named = mons.iter().filter(|mon| !mon.name.starts_with("rank-"));
            return named.map(|mon| observed(listed(mon), vec![mon.name.clone()])).collect();
        }
        let member = |mon: &&Mon| facts::member(&mon.name, &plain_addr(mon.addr.as_deref().unwrap_or_default()));
        let monmap = Monmap {
            epoch: self.monmap_epoch,
            fsid: self.fsid.clone(),
            members: mons.iter().map(member).collect(),
            // `ceph status` lists the quorum by rank.
            is_ranked: is_ranked || self.command == "ceph status" && mons.iter().all(|mon| mon.is_up == Some(true)),
            ..Monmap::default()
        };
        if mons.iter().any(|mon| mon.is_up.is_none()) || mons.iter().all(|mon| mon.is_up == Some(false)) {
            return vec![observed(Fact::Monmap(monmap), Vec::new())];
        }
        let members = mons.iter().filter(|mon| mon.is_up == Some(true)).map(|mon| mon.name.clone());
        let quorum = Quorum { monmap: Some(monmap), ..self.quorum(mons.len()) };
        vec![observed(Fact::Quorum(quorum), members.collect())]
    }

    fn quorum(&self, size: usize) -> Quorum {
        Quorum {
            leader: Some(self.leader.clone()).filter(|name| !name.is_empty()),
            size: Some(size),
            epoch: self.election_epoch,
            age_secs: self.quorum_age,
            monmap: None,
            is_from_health: self.command == "ceph health detail",
        }
    }

    /// For output that names only the quorum, out of `size` monitors.
    pub(super) fn partial_quorum(&self, size: usize) -> Observation {
        observed(Fact::Quorum(self.quorum(size)), self.mons.iter().map(|mon| mon.name.clone()).collect())
    }

    /// Where a quorum is in the order in which people number hosts, the others have their place there, too.
    fn as_numbered(&mut self) {
        let is_up = |mon: &&Mon| mon.is_up == Some(true);
        let is_unsaid = self.mons.iter().all(|mon| mon.rank.is_none() && mon.addr.is_none());
        if is_unsaid && self.mons.iter().filter(is_up).is_sorted_by_key(|mon| numbered(&mon.name)) {
            self.mons.sort_by_cached_key(|mon| numbered(&mon.name));
        }
    }

    /// Those with a rank stand there, the others wherever is room.
    fn by_rank(&mut self) {
        let mut places: Vec<Option<Mon>> = vec![None; self.mons.len()];
        let mut others = Vec::new();
        for mon in self.mons.drain(..) {
            match mon.rank.and_then(|rank| places.get_mut(rank)).filter(|place| place.is_none()) {
                Some(place) => *place = Some(mon),
                None => others.push(mon),
            }
        }
        let mut others = others.into_iter();
        self.mons = places.into_iter().filter_map(|place| place.or_else(|| others.next())).collect();
    }
}

/// Sorts `node2` before `node10`.
fn numbered(name: &str) -> Vec<(u64, String)> {
    let parts = name.split_inclusive(|sign: char| !sign.is_ascii_digit());
    parts
        .map(|part| {
            let text = part.trim_start_matches(|sign: char| sign.is_ascii_digit());
            (part[..part.len() - text.len()].parse().unwrap_or_default(), text.to_owned())
        })
        .collect()
}
