//! Assigns placeholder addresses to monitors that have no usable address in the output.

use super::{Listing, is_valid_addr};
use crate::scenario::addr_key;
use crate::sim::default_addr;
use crate::text::phrase;

/// The addresses that a new cluster's monmap shows for monitors that have not joined yet.
const UNASSIGNED_ADDRS: [&str; 2] = ["0.0.0.0:0", "[::]:0"];

impl Listing {
    /// Gives every monitor a valid and distinct address, and adds a remark if that changes any.
    pub(crate) fn assign_placeholders(&mut self) {
        self.fill_missing_addrs();
        self.replace_unusable_addrs();
    }

    fn fill_missing_addrs(&mut self) {
        let Some(command) = self.command_without_addrs else { return };
        let indices = self.indices_where_addr(str::is_empty);
        if indices.is_empty() {
            return;
        }

        self.remarks.insert(0, phrase::PrintedNoAddresses.with("command", command));
        for index in indices {
            self.assign_default_addr(index, 0);
        }
    }

    /// Replaces invalid and duplicate addresses, because users often redact them: `x.x.x.11:6789/0`, `<ip>`, or the
    /// same address for every monitor.
    fn replace_unusable_addrs(&mut self) {
        let is_unassigned = |addr: &str| UNASSIGNED_ADDRS.contains(&addr);
        let is_repeated = |addr: &str| self.indices_where_addr(|other| addr_key(other) == addr_key(addr)).len() > 1;
        let indices = self.indices_where_addr(|addr| is_unassigned(addr) || !is_valid_addr(addr) || is_repeated(addr));
        if indices.is_empty() {
            return;
        }

        let is_new_cluster = indices == self.indices_where_addr(is_unassigned);
        let remark = if is_new_cluster { phrase::GivenUnplaced } else { phrase::GivenHidden };
        self.remarks.push(remark.into());
        for index in indices {
            self.assign_default_addr(index, index);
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
