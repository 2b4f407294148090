//! Parses `ceph health detail`, which names the monitors only while at least one is down.

use super::super::facts::new_observation;
use super::super::refusal::with_next_step;
use super::super::summary::{ListedMon, Summary};
use super::super::wrapping::complete_name;
use super::{LineCursor, ParseResult, ParsedOutput, text_field};
use crate::scenario::syntax::{DocError, Node};
use crate::status_import::observation::{Fact, Quorum};
use crate::text::phrase;

/// Parses the `MON_DOWN` check. The cursor is on an `is down` line, and the summary is above it or on the same line:
///
/// ```text
/// 1/3 mons down, quorum a,b
/// mon.c (rank 2) addr [v2:10.0.0.3:3300/0,v1:10.0.0.3:6789/0] is down (out of quorum)
/// ```
pub(super) fn parse_text(lines: &LineCursor<'_>) -> Option<ParseResult> {
    const MAX_LINES: usize = 40;
    // Every `is down` line matches this format. Parse the check only once, at the first of them.
    if lines.lines_above(1).any(|line| parse_down_line(line).is_some()) {
        return None;
    }

    let down_line = lines.current_line();
    let mut candidates = (lines.index.saturating_sub(MAX_LINES)..lines.index).rev().chain([lines.index]);
    let (summary_index, (before_quorum, quorum)) =
        candidates.find_map(|index| Some((index, lines.lines[index].split_once("down, quorum ")?)))?;
    let mut mons = parse_quorum(quorum)?;

    // Lines between the summary and the details may have the rest of the last name.
    let names: Vec<String> = mons.iter().map(|mon| mon.name.clone()).collect();
    if summary_index + 1 < lines.index
        && let Some((last_name, peers)) = names.split_last()
    {
        let Some(name) = complete_name(last_name, &lines.lines[summary_index..], peers) else {
            return Some(Err(DocError::new(lines.position(), phrase::PrintedCutOff)));
        };
        mons[peers.len()].name = name;
    }

    mons.extend(lines.lines_ahead(MAX_LINES).iter().map_while(|line| parse_down_line(line)));
    if parse_mon_count(before_quorum).is_some_and(|mon_count| mon_count > mons.len()) {
        return Some(Err(DocError::new(lines.position(), phrase::PrintedCutOff)));
    }

    // If these lines come from a log, mark the quorum as assumed, because it may be out of date.
    let is_from_log = down_line.contains("cluster [WRN]")
        || down_line.contains("log [WRN]")
        || lines.lines_above(MAX_LINES).any(|line| line.contains("Health detail: "));
    let is_modern = down_line.contains("v2:") || down_line.contains("v1:");
    Summary { command: "ceph health detail", mons, is_modern, is_quorum_assumed: is_from_log, ..Summary::default() }
        .finish()
}

/// Parses `a,b` or `0,1 a,b`. Releases before Luminous print the ranks before the names.
fn parse_quorum(text: &str) -> Option<Vec<ListedMon>> {
    let mut words = text.split_whitespace();
    let first_list = words.next()?;
    let ranks: Option<Vec<usize>> = first_list.split(',').map(|rank| rank.parse().ok()).collect();
    let (names, ranks) = match (words.next(), ranks) {
        (Some(names), Some(ranks)) if names.split(',').count() == ranks.len() => (names, ranks),
        _ => (first_list, Vec::new()),
    };

    let members = names.split(',').enumerate().filter(|(_, name)| !name.is_empty());
    let to_mon = |(index, name)| ListedMon { rank: ranks.get(index).copied(), ..ListedMon::new(name, Some(true)) };
    Some(members.map(to_mon).collect())
}

/// Parses the total number of monitors from text that ends with `1/3 mons `.
fn parse_mon_count(text: &str) -> Option<usize> {
    let (_, total) = text.strip_suffix(" mons ")?.rsplit_once('/')?;
    total.parse().ok()
}

fn parse_down_line(line: &str) -> Option<ListedMon> {
    let (before, rest) = line.split_once(" (rank ")?;
    let (rank, rest) = rest.split_once(") addr ")?;
    let (addr, _) = rest.split_once(" is down")?;
    let (_, name) = before.rsplit_once("mon.")?;
    Some(ListedMon { rank: rank.parse().ok(), ..ListedMon::new(name, Some(false)).with_addr(addr) })
}

/// Parses the JSON format, whose `message` fields contain the lines of the text format.
pub(super) fn parse_json(node: &Node<'_>) -> Option<ParseResult> {
    let checks = node.get("checks")?;
    let Some(mon_down_check) = checks.get("MON_DOWN") else {
        return Some(Ok(quorum_with_unknown_members(node)));
    };

    let mut messages = Vec::new();
    if let Some(summary) = mon_down_check.get("summary") {
        messages.extend(text_field(&summary, "message"));
    }
    if let Some(detail) = mon_down_check.get("detail") {
        messages.extend(detail.items_or_self().filter_map(|item| text_field(&item, "message")));
    }

    let messages: Vec<&str> = messages.iter().map(String::as_str).collect();
    // The first message is the summary, so look for the first `is down` line after it.
    let result = (1..messages.len()).find_map(|index| parse_text(&LineCursor { lines: &messages, index }));
    Some(result.unwrap_or_else(|| Ok(quorum_with_unknown_members(node))))
}

/// Reports a quorum with unknown members. Any response to `ceph health` proves that a quorum exists.
fn quorum_with_unknown_members(node: &Node<'_>) -> ParsedOutput {
    let quorum = new_observation(Fact::Quorum(Quorum { is_from_health: true, ..Quorum::default() }), Vec::new());
    ParsedOutput::without_listing(vec![quorum], node.error(with_next_step(phrase::GivenHealth)))
}
