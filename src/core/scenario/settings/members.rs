//! Builds the monitor list after the names or count change, and maps old monitor ids to new ones.

use std::net::{IpAddr, SocketAddr};

use super::{Setting, Settings};
use crate::mon::{MonId, Rank, RankSet};
use crate::scenario::{MonSpec, Scenario, Starts, default_addr, default_name, limits};

pub(super) struct Members {
    pub(super) monitors: Vec<MonSpec>,
    /// The new id of each original monitor, or `None` if it was removed.
    pub(super) now: Vec<Option<MonId>>,
}

impl Members {
    /// Matches `names` to the original monitors. An existing name keeps its monitor, and a new name at the index of a
    /// removed monitor renames it. Any other name adds a monitor with the stored state of the last original member.
    pub(super) fn new(before: &Scenario, names: &[&str]) -> Self {
        let old = &before.monitors;
        let seats = before.seats();
        let mut from: Vec<Option<usize>> =
            names.iter().map(|name| old.iter().position(|mon| mon.name == *name)).collect();
        for place in 0..names.len().min(seats) {
            if from[place].is_none() && !from.contains(&Some(place)) {
                from[place] = Some(place);
            }
        }
        let newcomers: Vec<usize> = (seats..old.len()).filter(|place| !from.contains(&Some(*place))).collect();
        let mut now = vec![None; old.len()];
        let mut listed = old.iter().enumerate();
        let usual = listed.all(|(place, mon)| mon.addr == default_addr(place));
        let mut monitors: Vec<MonSpec> = Vec::new();
        for (place, name) in names.iter().enumerate() {
            let mut monitor = match from[place] {
                Some(was) => old[was].clone(),
                None => newborn(old.get(seats.saturating_sub(1)), place),
            };
            (*name).clone_into(&mut monitor.name);
            monitor.seat = true;
            if usual {
                monitor.addr = default_addr(place);
            } else if from[place].is_none() {
                monitor.addr = next_addr(&[old, &monitors[..]].concat());
            }
            monitors.push(monitor);
            if let Some(was) = from[place] {
                now[was] = Some(MonId(place as u8));
            }
        }
        for was in newcomers {
            let (place, mut monitor) = (monitors.len(), old[was].clone());
            if usual {
                monitor.addr = default_addr(place);
            }
            monitors.push(monitor);
            now[was] = Some(MonId(place as u8));
        }
        let mut members = Self { monitors, now };
        for place in 0..members.monitors.len() {
            let map = &members.monitors[place].own_map;
            if !map.is_empty() {
                let mut map = members.those(map);
                // An empty list would mean that the monitor has no monmap of its own.
                if map.is_empty() {
                    map.push(MonId(place as u8));
                }
                members.monitors[place].own_map = map;
            }
        }
        members
    }

    pub(super) fn one(&self, before: MonId) -> Option<MonId> {
        self.now.get(before.index()).copied().flatten()
    }

    pub(super) fn those(&self, before: &[MonId]) -> Vec<MonId> {
        before.iter().filter_map(|mon| self.one(*mon)).collect()
    }

    /// Returns the monitors that are not in the original scenario.
    pub(super) fn added(&self) -> impl Iterator<Item = MonId> {
        (0..self.monitors.len()).map(|index| MonId(index as u8)).filter(|mon| !self.now.contains(&Some(*mon)))
    }

    /// Returns the named monitors as a bit mask indexed by `MonId`.
    pub(super) fn named<'a>(&self, names: impl Iterator<Item = &'a str>) -> u64 {
        let mut all = RankSet::EMPTY;
        for name in names {
            if let Some(place) = self.monitors.iter().position(|mon| mon.name == name) {
                all.insert(Rank(place as u8));
            }
        }
        all.0
    }
}

fn newborn(neighbour: Option<&MonSpec>, place: usize) -> MonSpec {
    let Some(neighbour) = neighbour else {
        return MonSpec::nth(place);
    };
    MonSpec {
        capable: true,
        starts: Starts::Up,
        location: None,
        priority: 0,
        weight: 0,
        public_addr: None,
        own_map: Vec::new(),
        monmap_epoch: None,
        fsid: None,
        state: None,
        ..neighbour.clone()
    }
}

/// Returns the address after the highest one, with the same port: `10.0.0.6:6789` follows `10.0.0.5:6789`.
fn next_addr(monitors: &[MonSpec]) -> String {
    let read = |mon: &MonSpec| mon.addr.parse::<SocketAddr>().ok();
    let number = |addr: &SocketAddr| match addr.ip() {
        IpAddr::V4(ip) => (false, u128::from(u32::from(ip))),
        IpAddr::V6(ip) => (true, u128::from(ip)),
    };
    let mut highest: Option<SocketAddr> = None;
    for addr in monitors.iter().filter_map(read) {
        if highest.is_none_or(|highest| number(&addr) > number(&highest)) {
            highest = Some(addr);
        }
    }
    let Some(mut addr) = highest else {
        return default_addr(monitors.len());
    };
    addr.set_ip(match addr.ip() {
        IpAddr::V4(ip) => IpAddr::V4(u32::from(ip).wrapping_add(1).into()),
        IpAddr::V6(ip) => IpAddr::V6(u128::from(ip).wrapping_add(1).into()),
    });
    addr.to_string()
}

impl Settings {
    /// Resizes the list of names to `count`. Existing names are kept, and new ones continue their sequence.
    pub(super) fn name(&mut self, count: usize) {
        let mut names: Vec<String> = self.names().into_iter().map(str::to_owned).collect();
        if names.len() > count {
            self.spare.splice(0..0, names.drain(count..));
        }
        while names.len() < count {
            let taken = |name: &String| names.contains(name) || self.newcomers.contains(name);
            let name = match self.spare.iter().position(|name| !taken(name)) {
                Some(place) => self.spare.remove(place),
                None => next_name(names.last(), &taken),
            };
            names.push(name);
        }
        self.texts[Setting::Names.place()] = names.join(" ");
    }
}

/// Returns the next unused name: `stor6` after `stor5`, or a default name if `last` is not numbered.
fn next_name(last: Option<&String>, taken: &dyn Fn(&String) -> bool) -> String {
    let last = last.map_or("", String::as_str);
    let stem = last.trim_end_matches(|c: char| c.is_ascii_digit());
    let numbered = |n: u64| {
        let digits = n.to_string();
        let zeros = (last.len() - stem.len()).saturating_sub(digits.len());
        [stem, &"0".repeat(zeros), &digits].concat()
    };
    let first: Option<u64> = last[stem.len()..].parse().ok();
    let counted = first.filter(|_| !stem.is_empty()).into_iter();
    let counted = counted.flat_map(|first| (1..=limits::MONS_MAX).map(move |n| first.saturating_add(n)));
    counted.map(numbered).chain((0..).map(default_name)).find(|name| !taken(name)).unwrap_or_default()
}
