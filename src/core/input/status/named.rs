//! A cluster of which only some things are said: who its monitors are, perhaps where, perhaps who runs.

use super::commands::unplaced::placed;
use super::commands::{Answer, Found};
use crate::input::status::import::{Import, Member, build};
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
}

#[derive(Clone, Default)]
pub(super) struct Mon {
    pub(super) name: String,
    pub(super) addr: Option<String>,
    pub(super) rank: Option<usize>,
    /// Is it in the quorum, or does it run? `None`: not said.
    pub(super) is_up: Option<bool>,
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
        let mut import = Import { command: known.unwrap_or(&OTHER_TOOLS), remarks, ..Import::default() };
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
        let scenario = build(placed(import));
        Some(scenario.map(|scenario| Answer {
            scenario: Some(scenario),
            tells_who_is_up,
            is_guessed,
            ..Answer::default()
        }))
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
