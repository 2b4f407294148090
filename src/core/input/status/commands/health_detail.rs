//! Parses `ceph health detail`, which names the monitors only while at least one is down.

use super::super::facts::observed;
use super::super::named::{Mon, Named};
use super::super::refusal::then_run;
use super::{Found, Lines, Parsed, text_of};
use crate::input::observation::{Fact, Quorum};
use crate::scenario::syntax::{DocError, Node};
use crate::text::Phrase;

/// Parses `1/3 mons down, quorum a,b`, followed by a line for each monitor that is out of quorum:
/// `mon.c (rank 2) addr [v2:10.0.0.3:3300/0,v1:10.0.0.3:6789/0] is down (out of quorum)`
pub(super) fn text(lines: &Lines<'_>) -> Option<Found> {
    const LENGTH: usize = 40;
    if lines.above(1).any(|line| down(line).is_some()) {
        return None;
    }
    let mut named = Named { command: "ceph health detail", ..Named::default() };
    let quorum =
        lines.above(LENGTH).chain(lines.on(1).iter().copied()).find_map(|line| line.split_once("down, quorum "));
    let words: Vec<&str> = quorum?.1.split_whitespace().collect();
    // Releases before Luminous print the ranks before the names.
    let ranks: Vec<Option<usize>> = words.first()?.split(',').map(|rank| rank.parse().ok()).collect();
    let names =
        words.get(1).filter(|names| ranks.iter().all(Option::is_some) && names.split(',').count() == ranks.len());
    for (place, name) in names.or(words.first())?.split(',').enumerate().filter(|(_, name)| !name.is_empty()) {
        let rank = ranks.get(place).copied().flatten().filter(|_| names.is_some());
        named.mons.push(Mon { rank, ..Mon::new(name, Some(true)) });
    }
    named.mons.extend(lines.on(LENGTH).iter().map_while(|line| down(line)));
    let total = quorum?.0.strip_suffix(" mons ").and_then(|count| count.rsplit_once('/')?.1.parse::<usize>().ok());
    if total.is_some_and(|total| total > named.mons.len()) {
        return Some(Err(DocError::new(lines.place(), Phrase::PrintedCutOff)));
    }
    named.is_modern = lines.this().contains("v2:") || lines.this().contains("v1:");
    // Monitors also write these lines to their logs.
    named.is_quorum_assumed = ["cluster [WRN]", "log [WRN]"].iter().any(|prefix| lines.this().contains(prefix))
        || lines.above(LENGTH).any(|line| line.contains("Health detail: "));
    named.finish()
}

fn down(line: &str) -> Option<Mon> {
    let (before, rest) = line.split_once(" (rank ")?;
    let (rank, rest) = rest.split_once(") addr ")?;
    let (addr, _) = rest.split_once(" is down")?;
    let name = before.rsplit_once("mon.").map(|(_, name)| name)?;
    Some(Mon { rank: rank.parse().ok(), ..Mon::new(name, Some(false)).at(addr) })
}

/// Parses the JSON format, which has the same lines in its `message` fields.
pub(super) fn json(node: &Node<'_>) -> Option<Found> {
    let check = node.get("checks")?;
    let Some(check) = check.get("MON_DOWN") else {
        return Some(Ok(without_monitors(node)));
    };
    let mut messages = Vec::new();
    messages.extend(check.get("summary").and_then(|summary| text_of(&summary, "message")));
    let detail = check.get("detail");
    let detail = detail.iter().flat_map(|detail| detail.items_or_one());
    messages.extend(detail.filter_map(|item| text_of(&item, "message")));
    let messages: Vec<&str> = messages.iter().map(String::as_str).collect();
    let found = (1..messages.len()).find_map(|at| text(&Lines { all: &messages, at }));
    Some(found.unwrap_or_else(|| Ok(without_monitors(node))))
}

/// Records only that a quorum exists, because `ceph health` gets no response without one.
fn without_monitors(node: &Node<'_>) -> Parsed {
    let quorum = observed(Fact::Quorum(Quorum { is_from_health: true, ..Quorum::default() }), Vec::new());
    Parsed::without_listing(vec![quorum], node.error(then_run(Phrase::GivenHealth)))
}
