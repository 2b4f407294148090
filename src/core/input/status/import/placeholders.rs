//! Assigns placeholder addresses to monitors that have no usable address in the output.

use super::Listing;
use crate::scenario::{addr_key, default_addr};
use crate::text::Phrase;

/// The addresses that a new cluster's monmap shows for monitors that have not joined yet.
const UNASSIGNED_ADDRS: [&str; 2] = ["0.0.0.0:0", "[::]:0"];

impl Listing {
    /// Gives every monitor a valid and distinct address, and adds a remark if that changes any.
    pub fn assign_placeholders(&mut self) {
        let addressless_indices = self.indices_where_addr(str::is_empty);
        if let Some(command) = self.command_without_addrs.filter(|_| !addressless_indices.is_empty()) {
            self.remarks.insert(0, Phrase::PrintedNoAddresses.with("command", command));
            addressless_indices.into_iter().for_each(|index| self.assign_default_addr(index, 0));
        }
        // Replace invalid and duplicate addresses too, because users often redact them: `x.x.x.11:6789/0`, `<ip>`, or
        // the same address for every monitor.
        let is_repeated = |addr: &str| self.indices_where_addr(|other| addr_key(other) == addr_key(addr)).len() > 1;
        let unusable_indices = self.indices_where_addr(|addr| {
            UNASSIGNED_ADDRS.contains(&addr) || addr_key(addr).1 == u128::MAX || is_repeated(addr)
        });
        if !unusable_indices.is_empty() {
            let is_new_cluster = unusable_indices == self.indices_where_addr(|addr| UNASSIGNED_ADDRS.contains(&addr));
            self.remarks.push(if is_new_cluster { Phrase::GivenUnplaced } else { Phrase::GivenHidden }.into());
            unusable_indices.into_iter().for_each(|index| self.assign_default_addr(index, index));
        }
    }

    fn indices_where_addr(&self, predicate: impl Fn(&str) -> bool) -> Vec<usize> {
        (0..self.mons.len()).filter(|index| predicate(&self.mons[*index].addr)).collect()
    }

    /// Gives the monitor at `index` the first unused default address, starting at `default_addr(first_candidate)`.
    fn assign_default_addr(&mut self, index: usize, first_candidate: usize) {
        let is_free = |addr: &String| self.mons.iter().all(|mon| addr_key(&mon.addr) != addr_key(addr));
        self.mons[index].addr = (first_candidate..).map(default_addr).find(is_free).unwrap_or_default();
    }
}
