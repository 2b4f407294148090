//! Builds the monitor list after the names or count change, and maps old monitor ids to new ones.

use std::net::{IpAddr, SocketAddr};

use super::{Setting, Settings};
use crate::mon::{MonId, Rank, RankSet};
use crate::scenario::{Scenario, limits};
use crate::sim::{MonSpec, Starts, default_addr, default_name};

/// The monitor list after a settings change, and the mapping from old monitor ids to new ones.
pub(super) struct MonitorRemapping {
    pub(super) monitors: Vec<MonSpec>,
    /// The new id of each original monitor, or `None` if it was removed.
    new_ids: Vec<Option<MonId>>,
}

impl MonitorRemapping {
    /// Builds a monitor for each of `names`:
    ///
    /// - An existing name keeps its monitor.
    /// - A new name at the index of a removed name renames that monitor.
    /// - Any other name adds a monitor, which copies the stored state of the last original member.
    ///
    /// The remaining monitors outside the initial monmap follow them. If all addresses were the defaults, each monitor
    /// gets the default address for its new index.
    pub(super) fn new(original: &Scenario, names: &[&str]) -> Self {
        let old_monitors = original.monitors.as_slice();
        let member_count = original.monmap_size();
        let last_member = old_monitors.get(member_count.saturating_sub(1));
        let has_default_addrs = old_monitors.iter().enumerate().all(|(index, mon)| mon.addr == default_addr(index));
        let old_indices = find_old_indices(original, names);

        let mut monitors: Vec<MonSpec> = Vec::new();
        let mut new_ids = vec![None; old_monitors.len()];
        for (index, name) in names.iter().enumerate() {
            let mut monitor = match old_indices[index] {
                Some(old_index) => {
                    new_ids[old_index] = Some(MonId(index as u8));
                    old_monitors[old_index].clone()
                }
                None => new_monitor(last_member, index),
            };
            (*name).clone_into(&mut monitor.name);
            monitor.is_member = true;
            if has_default_addrs {
                monitor.addr = default_addr(index);
            } else if old_indices[index].is_none() {
                monitor.addr = next_addr(&[old_monitors, &monitors].concat());
            }
            monitors.push(monitor);
        }

        let non_member_indices =
            (member_count..old_monitors.len()).filter(|index| !old_indices.contains(&Some(*index)));
        for old_index in non_member_indices {
            let index = monitors.len();
            let mut monitor = old_monitors[old_index].clone();
            if has_default_addrs {
                monitor.addr = default_addr(index);
            }
            monitors.push(monitor);
            new_ids[old_index] = Some(MonId(index as u8));
        }

        let mut remapping = Self { monitors, new_ids };
        remapping.remap_own_maps();
        remapping
    }

    fn remap_own_maps(&mut self) {
        for index in 0..self.monitors.len() {
            let old_monmap = &self.monitors[index].own_map;
            if old_monmap.is_empty() {
                continue;
            }

            let mut new_monmap = self.remap_all(old_monmap);
            // If all its members were removed, list the monitor itself: an empty `own_map` would mean no separate
            // monmap.
            if new_monmap.is_empty() {
                new_monmap.push(MonId(index as u8));
            }
            self.monitors[index].own_map = new_monmap;
        }
    }

    pub(super) fn remap(&self, old_id: MonId) -> Option<MonId> {
        self.new_ids.get(old_id.index()).copied().flatten()
    }

    pub(super) fn remap_all(&self, old_ids: &[MonId]) -> Vec<MonId> {
        old_ids.iter().filter_map(|mon| self.remap(*mon)).collect()
    }

    /// Returns the monitors that are not in the original scenario.
    pub(super) fn added_mons(&self) -> impl Iterator<Item = MonId> {
        (0..self.monitors.len()).map(|index| MonId(index as u8)).filter(|mon| !self.new_ids.contains(&Some(*mon)))
    }

    /// Returns the named monitors as a bit mask indexed by `MonId`.
    pub(super) fn name_mask<'a>(&self, names: impl Iterator<Item = &'a str>) -> u64 {
        let mut mask = RankSet::EMPTY;
        for name in names {
            if let Some(index) = self.monitors.iter().position(|mon| mon.name == name) {
                mask.insert(Rank(index as u8));
            }
        }
        mask.0
    }
}

/// Returns the index of the original monitor that each name keeps or renames, or `None` if the name adds a monitor.
fn find_old_indices(original: &Scenario, names: &[&str]) -> Vec<Option<usize>> {
    let mut old_indices: Vec<Option<usize>> =
        names.iter().map(|name| original.monitors.iter().position(|mon| mon.name == *name)).collect();

    for index in 0..names.len().min(original.monmap_size()) {
        let is_renamed = old_indices[index].is_none() && !old_indices.contains(&Some(index));
        if is_renamed {
            old_indices[index] = Some(index);
        }
    }
    old_indices
}

/// Creates a monitor with the stored state of `template`, or the default monitor for `index` without a template.
fn new_monitor(template: Option<&MonSpec>, index: usize) -> MonSpec {
    let Some(template) = template else {
        return MonSpec::nth(index);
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
        ..template.clone()
    }
}

/// Returns the address after the highest one, with the same port: `10.0.0.6:6789` follows `10.0.0.5:6789`.
fn next_addr(monitors: &[MonSpec]) -> String {
    let parse_addr = |mon: &MonSpec| mon.addr.parse::<SocketAddr>().ok();
    let sort_key = |addr: &SocketAddr| match addr.ip() {
        IpAddr::V4(ip) => (false, u128::from(u32::from(ip))),
        IpAddr::V6(ip) => (true, u128::from(ip)),
    };
    let mut highest_addr: Option<SocketAddr> = None;
    for addr in monitors.iter().filter_map(parse_addr) {
        if highest_addr.is_none_or(|highest_addr| sort_key(&addr) > sort_key(&highest_addr)) {
            highest_addr = Some(addr);
        }
    }

    let Some(mut addr) = highest_addr else {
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
    pub(super) fn resize_names(&mut self, count: usize) {
        let mut names: Vec<String> = self.names().into_iter().map(str::to_owned).collect();
        if names.len() > count {
            self.removed_names.splice(0..0, names.drain(count..));
        }
        while names.len() < count {
            let is_taken = |name: &String| names.contains(name) || self.non_member_names.contains(name);
            let name = match self.removed_names.iter().position(|name| !is_taken(name)) {
                Some(index) => self.removed_names.remove(index),
                None => next_name(names.last(), &is_taken),
            };
            names.push(name);
        }
        self.field_texts[Setting::Names.index()] = names.join(" ");
    }
}

/// Returns the next unused name: `stor6` after `stor5`, or a default name if `last_name` does not end in a number.
fn next_name(last_name: Option<&String>, is_taken: &dyn Fn(&String) -> bool) -> String {
    let last_name = last_name.map_or("", String::as_str);
    let stem = last_name.trim_end_matches(|c: char| c.is_ascii_digit());
    let last_digits = &last_name[stem.len()..];

    if !stem.is_empty()
        && let Ok(last_number) = last_digits.parse::<u64>()
    {
        for increment in 1..=limits::MONS_MAX {
            let digits = last_number.saturating_add(increment).to_string();
            let padding = "0".repeat(last_digits.len().saturating_sub(digits.len()));
            let name = [stem, &padding, &digits].concat();
            if !is_taken(&name) {
                return name;
            }
        }
    }

    (0..).map(default_name).find(|name| !is_taken(name)).unwrap_or_default()
}
