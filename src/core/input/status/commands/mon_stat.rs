//! Parses `ceph mon stat`. Older releases also print its line in `ceph status`.

use super::super::named::{Mon, Named};
use super::{Found, Lines, Parsed, text_of, whole_of};
use crate::input::status::import::{hint, stat};
use crate::scenario::syntax::{DocError, Node};
use crate::text::Phrase;

pub(super) fn in_status(lines: &Lines<'_>) -> Option<Found> {
    text(lines).filter(|found| matches!(found, Ok(Parsed { listing: Some(it), .. }) if it.command == "ceph status"))
}

pub(super) fn text(lines: &Lines<'_>) -> Option<Found> {
    const HEADER_LINES: usize = 32;
    const UUID_LENGTH: usize = 36;
    Some(stat(lines.all, lines.at)?.map_err(|said| DocError::new(lines.place(), said)).and_then(|mut listing| {
        // `ceph status` prints the fsid above.
        let fsid = lines.above(HEADER_LINES).find_map(|line| line.trim_start().strip_prefix("cluster "));
        listing.fsid = fsid.map(|fsid| fsid.trim().to_owned()).filter(|fsid| fsid.len() == UUID_LENGTH);
        Parsed::of(listing, |error| error.at(lines.place()))
    }))
}

/// Parses the JSON format, which names only the quorum members.
pub(super) fn json(node: &Node<'_>) -> Option<Found> {
    let mut named = Named { command: "ceph mon stat", is_modern: true, ..Named::default() };
    for mon in node.get("quorum")?.items().ok()? {
        let rank = whole_of(&mon, "rank").map(|rank| rank as usize);
        named.mons.push(Mon { rank, ..Mon::new(&text_of(&mon, "name")?, Some(true)) });
    }
    named.monmap_epoch = whole_of(node, "epoch");
    named.leader = text_of(node, "leader").unwrap_or_default();
    let size = whole_of(node, "num_mons")? as usize;
    if size != named.mons.len() {
        let obstacle = node.error(hint::instead(Phrase::PrintedMonStat.into()));
        return Some(Ok(Parsed::without_listing(vec![named.partial_quorum(size)], obstacle)));
    }
    named.finish()
}
