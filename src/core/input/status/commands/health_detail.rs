//! Parses `ceph health detail`, which names the monitors only while at least one is down.

use super::super::facts::new_observation;
use super::super::refusal::with_next_step;
use super::super::summary::{ListedMon, Summary};
use super::{LineCursor, ParseResult, ParsedOutput, text_field};
use crate::input::observation::{Fact, Quorum};
use crate::scenario::syntax::{DocError, Node};
use crate::text::Phrase;

/// Parses `1/3 mons down, quorum a,b`, followed by a line for each monitor that is out of quorum:
/// `mon.c (rank 2) addr [v2:10.0.0.3:3300/0,v1:10.0.0.3:6789/0] is down (out of quorum)`
pub(super) fn parse_text(lines: &LineCursor<'_>) -> Option<ParseResult> {
    const MAX_LINES: usize = 40;
    if lines.lines_above(1).any(|line| parse_down_line(line).is_some()) {
        return None;
    }
    let mut summary = Summary { command: "ceph health detail", ..Summary::default() };
    let quorum_line_parts = lines
        .lines_above(MAX_LINES)
        .chain(lines.lines_ahead(1).iter().copied())
        .find_map(|line| line.split_once("down, quorum "));
    let words: Vec<&str> = quorum_line_parts?.1.split_whitespace().collect();
    // Releases before Luminous print the ranks before the names.
    let ranks: Vec<Option<usize>> = words.first()?.split(',').map(|rank| rank.parse().ok()).collect();
    let names =
        words.get(1).filter(|names| ranks.iter().all(Option::is_some) && names.split(',').count() == ranks.len());
    for (index, name) in names.or(words.first())?.split(',').enumerate().filter(|(_, name)| !name.is_empty()) {
        let rank = ranks.get(index).copied().flatten().filter(|_| names.is_some());
        summary.mons.push(ListedMon { rank, ..ListedMon::new(name, Some(true)) });
    }
    summary.mons.extend(lines.lines_ahead(MAX_LINES).iter().map_while(|line| parse_down_line(line)));
    let mon_count =
        quorum_line_parts?.0.strip_suffix(" mons ").and_then(|count| count.rsplit_once('/')?.1.parse::<usize>().ok());
    if mon_count.is_some_and(|mon_count| mon_count > summary.mons.len()) {
        return Some(Err(DocError::new(lines.position(), Phrase::PrintedCutOff)));
    }
    summary.is_modern = lines.current_line().contains("v2:") || lines.current_line().contains("v1:");
    // If these lines come from a log, mark the quorum as assumed, because it may be out of date.
    summary.is_quorum_assumed =
        ["cluster [WRN]", "log [WRN]"].iter().any(|prefix| lines.current_line().contains(prefix))
            || lines.lines_above(MAX_LINES).any(|line| line.contains("Health detail: "));
    summary.finish()
}

fn parse_down_line(line: &str) -> Option<ListedMon> {
    let (before, rest) = line.split_once(" (rank ")?;
    let (rank, rest) = rest.split_once(") addr ")?;
    let (addr, _) = rest.split_once(" is down")?;
    let name = before.rsplit_once("mon.").map(|(_, name)| name)?;
    Some(ListedMon { rank: rank.parse().ok(), ..ListedMon::new(name, Some(false)).with_addr(addr) })
}

/// Parses the JSON format, whose `message` fields contain the lines of the text format.
pub(super) fn parse_json(node: &Node<'_>) -> Option<ParseResult> {
    let checks = node.get("checks")?;
    let Some(mon_down_check) = checks.get("MON_DOWN") else {
        return Some(Ok(quorum_with_unknown_members(node)));
    };
    let mut messages = Vec::new();
    messages.extend(mon_down_check.get("summary").and_then(|summary| text_field(&summary, "message")));
    let detail = mon_down_check.get("detail");
    let detail_items = detail.iter().flat_map(|node| node.items_or_self());
    messages.extend(detail_items.filter_map(|item| text_field(&item, "message")));
    let messages: Vec<&str> = messages.iter().map(String::as_str).collect();
    let result = (1..messages.len()).find_map(|index| parse_text(&LineCursor { lines: &messages, index }));
    Some(result.unwrap_or_else(|| Ok(quorum_with_unknown_members(node))))
}

/// Reports a quorum with unknown members. Any response to `ceph health` proves that a quorum exists.
fn quorum_with_unknown_members(node: &Node<'_>) -> ParsedOutput {
    let quorum = new_observation(Fact::Quorum(Quorum { is_from_health: true, ..Quorum::default() }), Vec::new());
    ParsedOutput::without_listing(vec![quorum], node.error(with_next_step(Phrase::GivenHealth)))
}
