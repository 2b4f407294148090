//! Parses the one-line output of `ceph mon stat`. Older releases include the same line in `ceph status`.

use super::super::summary::{ListedMon, Summary};
use super::{LineCursor, ParseResult, ParsedOutput, integer_field, read_min_release, text_field};
use crate::scenario::syntax::{DocError, Node};
use crate::status_import::listing::{hint, parse_mon_stat};
use crate::text::phrase;

/// Like `parse_text`, but accepts only the `monmap e1: …` form, so that the line is attributed to `ceph status`.
pub(super) fn parse_ceph_status_line(lines: &LineCursor<'_>) -> Option<ParseResult> {
    let output = parse_text(lines)?.ok()?;
    let is_ceph_status = output.listing.as_ref()?.command == "ceph status";
    is_ceph_status.then_some(Ok(output))
}

pub(super) fn parse_text(lines: &LineCursor<'_>) -> Option<ParseResult> {
    let mut listing = match parse_mon_stat(lines.lines, lines.index)? {
        Ok(listing) => listing,
        Err(message) => return Some(Err(DocError::new(lines.position(), message))),
    };
    listing.fsid = find_fsid(lines);
    Some(ParsedOutput::from_listing(listing, |error| error.at(lines.position())))
}

/// Returns the fsid that `ceph status` prints on a `cluster` line before the monmap.
fn find_fsid(lines: &LineCursor<'_>) -> Option<String> {
    const MAX_HEADER_LINES: usize = 32;
    const UUID_LENGTH: usize = 36;
    let fsid = lines.lines_above(MAX_HEADER_LINES).find_map(|line| line.trim_start().strip_prefix("cluster "))?.trim();
    (fsid.len() == UUID_LENGTH).then(|| fsid.to_owned())
}

/// Parses the JSON format, which names only the quorum members.
pub(super) fn parse_json(node: &Node<'_>) -> Option<ParseResult> {
    let mut summary = Summary { command: "ceph mon stat", is_modern: true, ..Summary::default() };
    for mon in node.get("quorum")?.items().ok()? {
        let rank = integer_field(&mon, "rank").map(|rank| rank as usize);
        summary.mons.push(ListedMon { rank, ..ListedMon::new(&text_field(&mon, "name")?, Some(true)) });
    }
    summary.monmap_epoch = integer_field(node, "epoch");
    summary.min_release = read_min_release(node);
    summary.leader = text_field(node, "leader").unwrap_or_default();

    let monmap_size = integer_field(node, "num_mons")? as usize;
    if monmap_size != summary.mons.len() {
        let error = node.error(hint::with_advice(phrase::PrintedMonStat.into()));
        return Some(Ok(ParsedOutput::without_listing(summary.partial_quorum(monmap_size), error)));
    }
    summary.finish()
}
