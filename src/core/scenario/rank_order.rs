//! Orders a scenario's monitors by initial rank and by address.

use crate::mon::{MonId, Rank};
use crate::scenario::{RankOrder, Scenario};
use crate::sim::MonSpec;

#[doc(hidden)]
impl Scenario {
    /// Returns the initial monmap members indexed by rank, followed by the other monitors.
    pub fn by_rank(&self) -> Vec<MonId> {
        rank_order(&self.monitors, self.rank_order)
    }

    /// Returns all monitors, including those outside the initial monmap, sorted by address or as listed, depending on
    /// `rank_order`. Every monmap ranks its members in this order.
    pub(crate) fn by_addr(&self) -> Vec<MonId> {
        ordered_mon_ids(&self.monitors, self.rank_order)
    }

    /// Returns a monitor's initial rank, or `None` if it is not in the initial monmap.
    pub fn rank_of(&self, id: MonId) -> Option<Rank> {
        let monitor = self.monitors.get(id.index())?;
        if !monitor.is_member {
            return None;
        }
        let index = self.by_rank().iter().position(|other| *other == id)?;
        Some(Rank(index as u8))
    }

    /// Returns the rank order that applies if the document does not specify one.
    pub const fn default_rank_order(&self) -> RankOrder {
        if self.edition.ranks_follow_addresses(self.monmap_epoch) { RankOrder::ByAddress } else { RankOrder::AsListed }
    }

    /// Returns the number of monitors in the initial monmap.
    pub fn monmap_size(&self) -> usize {
        self.monitors.iter().filter(|mon| mon.is_member).count()
    }

    /// Returns whether the cluster is newly created, which a monmap epoch of 0 indicates.
    pub const fn is_new(&self) -> bool {
        self.monmap_epoch == 0
    }
}

/// Returns the initial monmap members in rank order, followed by the other monitors.
pub(crate) fn rank_order(monitors: &[MonSpec], order: RankOrder) -> Vec<MonId> {
    let mut ids = ordered_mon_ids(monitors, order);
    ids.sort_by_cached_key(|id| u64::from(!monitors[id.index()].is_member));
    ids
}

/// Returns all monitor ids. `ByAddress` sorts them by address and then by name, as Luminous does.
fn ordered_mon_ids(monitors: &[MonSpec], order: RankOrder) -> Vec<MonId> {
    let mut ids: Vec<MonId> = (0..monitors.len()).map(|i| MonId(i as u8)).collect();
    if order == RankOrder::ByAddress {
        let sort_keys: Vec<_> = monitors.iter().map(|mon| (addr_key(&mon.addr), &mon.name)).collect();
        // Reduce each key to a `u64`, because all sorts with such keys share their code in the wasm module.
        ids.sort_by_cached_key(|id| {
            let own_key = &sort_keys[id.index()];
            let predecessor_count = sort_keys.iter().filter(|key| *key < own_key).count();
            predecessor_count as u64
        });
    }
    ids
}

/// Returns a key that sorts addresses numerically, so `10.0.0.10` follows `10.0.0.9`.
///
/// The key is `(is_ipv6, ip, port, invalid_text)`. An invalid address sorts last, with `u128::MAX` as its IP.
pub fn addr_key(addr: &str) -> (bool, u128, u16, String) {
    use std::net::SocketAddr;

    let without_nonce = addr.split('/').next().unwrap_or(addr);
    match without_nonce.parse::<SocketAddr>() {
        Ok(SocketAddr::V4(socket_addr)) => {
            (false, u128::from(u32::from(*socket_addr.ip())), socket_addr.port(), String::new())
        }
        Ok(SocketAddr::V6(socket_addr)) => (true, u128::from(*socket_addr.ip()), socket_addr.port(), String::new()),
        Err(_) => (true, u128::MAX, 0, addr.to_owned()),
    }
}
