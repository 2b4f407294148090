//! Turns the output of Ceph's commands into a scenario, even inside an email, a ticket or another tool's log.
//!
//! `surroundings` strips the enclosing text. `gather` then finds the output of each command, and `commands` parses it
//! into observations and lists of monitors. `cluster` chooses one monmap and one quorum, and derives the scenario.

mod age;
pub mod cluster;
mod commands;
pub mod excerpt;
pub mod facts;
mod gather;
pub mod listing;
mod objects;
pub mod observation;
mod outputs;
pub mod refusal;
mod spans;
mod summary;
pub mod surroundings;
pub(crate) mod whitespace;
pub mod wrapping;
mod xml;
mod yaml;

use listing::Listing;
pub use listing::plain_addr as plain_address;
use observation::Monmap;
pub use outputs::Outputs;

use crate::scenario::syntax::Value;

/// Returns the first JSON object or list in a text. Nothing is pruned, so the caller must limit the size of the text.
pub(super) fn first_json_value(text: &str) -> Option<Value> {
    const MAX_FRAGMENTS: usize = 20;
    objects::find_fragments(text).iter().take(MAX_FRAGMENTS).find_map(|fragment| fragment.parse().ok())
}

/// Parses a monmap from a log line such as `monmap e3: 3 mons at {a=…,b=…,c=…}`.
pub fn parse_logged_monmap(line: &str) -> Option<Monmap> {
    let listing = listing::parse_mon_stat(&[line], 0)?.ok()?;
    Some(listing.monmap())
}
