//! Parses the monitor table of the Proxmox web interface, and `pvesh get /nodes/localhost/ceph/mon`.

use super::super::named::{Mon, Named};
use super::{Found, Lines, text_of, whole_of};
use crate::input::status::import::Member;
use crate::scenario::addr_key;
use crate::scenario::syntax::Node;

const COMMAND: &str = "pvesh get ceph/mon";

/// Parses rows such as `mon.pve1  pve1  running  10.0.0.1:6789/0  17.2.6  Yes`.
pub(super) fn text(lines: &Lines<'_>) -> Option<Found> {
    let mons = lines.rows(row)?;
    Named { command: COMMAND, mons, is_modern: true, ..Named::default() }.finish()
}

fn row(line: &str) -> Option<Mon> {
    let mut words = line.trim_start().strip_prefix("mon.")?.split_whitespace();
    let name = words.next()?;
    let addr = words.clone().find(|word| addr_key(&Member::new("", word).addr).1 != u128::MAX)?;
    let is_up = match words.next_back()? {
        "Yes" => true,
        "No" => false,
        _ => return None,
    };
    Some(Mon::new(name, Some(is_up)).at(addr))
}

/// Parses the table of `pvesh get`. Cells can be empty, so columns are located by their offsets in the header.
pub(super) fn table(lines: &Lines<'_>) -> Option<Found> {
    const MOST: usize = 80;
    let head = lines.this();
    let mut begins: Vec<(usize, &str)> = Vec::new();
    for name in head.split_whitespace() {
        let from = begins.last().map_or(0, |(at, before)| at + before.len());
        begins.push((from + head[from..].find(name)?, name));
    }
    let cell = |line: &str, name: &str| {
        let place = begins.iter().position(|(_, begin)| *begin == name)?;
        let end = begins.get(place + 1).map_or(usize::MAX, |(at, _)| *at);
        let text: String = line.chars().take(end).skip(begins[place].0).collect();
        Some(text.trim().to_owned()).filter(|text| !text.is_empty())
    };
    let mut named = Named { command: COMMAND, is_modern: true, ..Named::default() };
    for line in lines.on(MOST)[1..].iter().filter(|line| !line.contains('─') && !line.contains('═')) {
        let (Some(name), Some(addr)) = (cell(line, "name"), cell(line, "addr")) else { break };
        let rank = cell(line, "rank").and_then(|rank| rank.parse().ok());
        let is_up = cell(line, "quorum").as_deref() == Some("1");
        named.mons.push(Mon { rank, ..Mon::new(&name, Some(is_up)).at(&addr) });
    }
    named.finish()
}

pub(super) fn json(node: &Node<'_>) -> Option<Found> {
    let mut named = Named { command: COMMAND, is_modern: true, ..Named::default() };
    for mon in node.items_or_one() {
        let rank = whole_of(&mon, "rank").map(|rank| rank as usize);
        let is_up = whole_of(&mon, "quorum") == Some(1);
        let addr = text_of(&mon, "addr").unwrap_or_default();
        named.mons.push(Mon { rank, ..Mon::new(&text_of(&mon, "name")?, Some(is_up)).at(&addr) });
    }
    named.finish()
}
