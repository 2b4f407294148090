//! Parses the monitor table of the Proxmox web interface, and `pvesh get /nodes/localhost/ceph/mon`.

use super::super::summary::{ListedMon, Summary};
use super::{LineCursor, ParseResult, integer_field, text_field};
use crate::input::status::import::Member;
use crate::scenario::addr_key;
use crate::scenario::syntax::Node;

const COMMAND: &str = "pvesh get ceph/mon";

/// Parses rows such as `mon.pve1  pve1  running  10.0.0.1:6789/0  17.2.6  Yes`.
pub(super) fn parse_text(lines: &LineCursor<'_>) -> Option<ParseResult> {
    let mons = lines.parse_rows(parse_row)?;
    Summary { command: COMMAND, mons, is_modern: true, ..Summary::default() }.finish()
}

fn parse_row(line: &str) -> Option<ListedMon> {
    let mut words = line.trim_start().strip_prefix("mon.")?.split_whitespace();
    let name = words.next()?;
    let addr = words.clone().find(|word| addr_key(&Member::new("", word).addr).1 != u128::MAX)?;
    let is_up = match words.next_back()? {
        "Yes" => true,
        "No" => false,
        _ => return None,
    };
    Some(ListedMon::new(name, Some(is_up)).with_addr(addr))
}

/// Parses the table of `pvesh get`. Cells can be empty, so columns are located by their offsets in the header.
pub(super) fn parse_table(lines: &LineCursor<'_>) -> Option<ParseResult> {
    const MAX_LINES: usize = 80;
    let header = lines.current_line();
    let mut columns: Vec<(usize, &str)> = Vec::new();
    for name in header.split_whitespace() {
        let search_start = columns.last().map_or(0, |(offset, previous)| offset + previous.len());
        columns.push((search_start + header[search_start..].find(name)?, name));
    }
    let read_cell = |line: &str, name: &str| {
        let index = columns.iter().position(|(_, heading)| *heading == name)?;
        let end = columns.get(index + 1).map_or(usize::MAX, |(offset, _)| *offset);
        let text: String = line.chars().take(end).skip(columns[index].0).collect();
        Some(text.trim().to_owned()).filter(|text| !text.is_empty())
    };
    let mut summary = Summary { command: COMMAND, is_modern: true, ..Summary::default() };
    for line in lines.lines_ahead(MAX_LINES)[1..].iter().filter(|line| !line.contains('─') && !line.contains('═')) {
        let (Some(name), Some(addr)) = (read_cell(line, "name"), read_cell(line, "addr")) else { break };
        let rank = read_cell(line, "rank").and_then(|rank| rank.parse().ok());
        let is_up = read_cell(line, "quorum").as_deref() == Some("1");
        summary.mons.push(ListedMon { rank, ..ListedMon::new(&name, Some(is_up)).with_addr(&addr) });
    }
    summary.finish()
}

pub(super) fn parse_json(node: &Node<'_>) -> Option<ParseResult> {
    let mut summary = Summary { command: COMMAND, is_modern: true, ..Summary::default() };
    for mon in node.items_or_self() {
        let rank = integer_field(&mon, "rank").map(|rank| rank as usize);
        let is_up = integer_field(&mon, "quorum") == Some(1);
        let addr = text_field(&mon, "addr").unwrap_or_default();
        summary
            .mons
            .push(ListedMon { rank, ..ListedMon::new(&text_field(&mon, "name")?, Some(is_up)).with_addr(&addr) });
    }
    summary.finish()
}
