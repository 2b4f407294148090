//! Parses the one-line output of `ceph mon stat`. Older releases include the same line in `ceph status`.

use super::super::summary::{ListedMon, Summary};
use super::{LineCursor, ParseResult, ParsedOutput, integer_field, text_field};
use crate::input::status::import::{hint, parse_mon_stat};
use crate::scenario::syntax::{DocError, Node};
use crate::text::Phrase;

pub(super) fn parse_ceph_status_line(lines: &LineCursor<'_>) -> Option<ParseResult> {
    parse_text(lines).filter(
        |result| matches!(result, Ok(ParsedOutput { listing: Some(listing), .. }) if listing.command == "ceph status"),
    )
}

pub(super) fn parse_text(lines: &LineCursor<'_>) -> Option<ParseResult> {
    const MAX_HEADER_LINES: usize = 32;
    const UUID_LENGTH: usize = 36;
    Some(
        parse_mon_stat(lines.lines, lines.index)?.map_err(|message| DocError::new(lines.position(), message)).and_then(
            |mut listing| {
                // `ceph status` prints the fsid on a `cluster` line before the monmap.
                let fsid =
                    lines.lines_above(MAX_HEADER_LINES).find_map(|line| line.trim_start().strip_prefix("cluster "));
                listing.fsid = fsid.map(|fsid| fsid.trim().to_owned()).filter(|fsid| fsid.len() == UUID_LENGTH);
                ParsedOutput::from_listing(listing, |error| error.at(lines.position()))
            },
        ),
    )
}

/// Parses the JSON format, which names only the quorum members.
pub(super) fn parse_json(node: &Node<'_>) -> Option<ParseResult> {
    let mut summary = Summary { command: "ceph mon stat", is_modern: true, ..Summary::default() };
    for mon in node.get("quorum")?.items().ok()? {
        let rank = integer_field(&mon, "rank").map(|rank| rank as usize);
        summary.mons.push(ListedMon { rank, ..ListedMon::new(&text_field(&mon, "name")?, Some(true)) });
    }
    summary.monmap_epoch = integer_field(node, "epoch");
    summary.leader = text_field(node, "leader").unwrap_or_default();
    let monmap_size = integer_field(node, "num_mons")? as usize;
    if monmap_size != summary.mons.len() {
        let error = node.error(hint::with_advice(Phrase::PrintedMonStat.into()));
        return Some(Ok(ParsedOutput::without_listing(vec![summary.partial_quorum(monmap_size)], error)));
    }
    summary.finish()
}
