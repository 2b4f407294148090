//! Monitors whose address can't be read. In a new cluster, those that never joined have `0.0.0.0:0/1`; and people hide
//! theirs before they ask others: `x.x.x.11:6789/0`, `<ip>`, or the same one everywhere.

use crate::input::status::import::ClusterState;
use crate::scenario::{addr_key, default_addr};
use crate::text::Phrase;

const NOWHERE: [&str; 2] = ["0.0.0.0:0", "[::]:0"];

/// Makes up what is missing; says so.
fn make_up(addrs: &mut [String]) -> Option<Phrase> {
    let is_nowhere = |addr: &String| NOWHERE.contains(&addr.as_str());
    let is_lost = |addr: &String| {
        let key = addr_key(addr);
        is_nowhere(addr) || key.1 == u128::MAX || addrs.iter().filter(|other| addr_key(other) == key).count() > 1
    };
    let lost: Vec<bool> = addrs.iter().map(is_lost).collect();
    let phrase = addrs.iter().zip(&lost).filter(|(_, is_lost)| **is_lost).map(|(addr, _)| !is_nowhere(addr)).max()?;
    for place in (0..addrs.len()).filter(|place| lost[*place]) {
        let is_free = |addr: &String| addrs.iter().all(|other| addr_key(other) != addr_key(addr));
        addrs[place] = (place..).map(default_addr).find(is_free)?;
    }
    Some(if phrase { Phrase::GivenHidden } else { Phrase::GivenUnplaced })
}

/// Gives each such monitor an address to simulate it with.
pub(in crate::input) fn placed(mut import: ClusterState) -> ClusterState {
    let mut addrs: Vec<String> = import.mons.iter().map(|mon| mon.addr.clone()).collect();
    import.remarks.extend(make_up(&mut addrs).map(Into::into));
    import.mons.iter_mut().zip(addrs).for_each(|(mon, addr)| mon.addr = addr);
    import
}
