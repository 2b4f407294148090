//! Parses the monitor table of the Proxmox web interface, and `pvesh get /nodes/localhost/ceph/mon`.

use super::super::summary::{ListedMon, Summary};
use super::versions::parse_release;
use super::{LineCursor, ParseResult, integer_field, text_field};
use crate::scenario::syntax::Node;
use crate::status_import::listing::is_printed_addr;
use crate::status_import::observation::Source;

const COMMAND: &str = "pvesh get ceph/mon";

/// Parses rows such as `mon.pve1  pve1  running  10.0.0.1:6789/0  17.2.6  Yes`.
pub(super) fn parse_text(lines: &LineCursor<'_>) -> Option<ParseResult> {
    let mons = lines.parse_rows(parse_row)?;
    Summary { command: COMMAND, mons, is_modern: true, ..Summary::default() }.finish()
}

fn parse_row(line: &str) -> Option<ListedMon> {
    let mut words = line.trim_start().strip_prefix("mon.")?.split_whitespace();
    let name = words.next()?;
    let addr = words.clone().find(|word| is_printed_addr(word))?;
    let is_up = match words.next_back()? {
        "Yes" => true,
        "No" => false,
        _ => return None,
    };
    let release = words.next_back().and_then(parse_release);
    Some(ListedMon { release, ..ListedMon::new(name, Some(is_up)).with_addr(addr) })
}

/// Parses the table of `pvesh get`. Cells can be empty, so columns are located by their offsets in the header.
pub(super) fn parse_table(lines: &LineCursor<'_>) -> Option<ParseResult> {
    const MAX_LINES: usize = 80;
    let columns = parse_header(lines.current_line())?;
    let rows = (1..).zip(&lines.lines_ahead(MAX_LINES)[1..]).filter(|(_, line)| !line.contains(['─', '═']));
    let parse_row = |(line, row): (u64, &&str)| {
        Some(ListedMon { row: Source { line, ..Source::default() }, ..parse_table_row(row, &columns)? })
    };
    let mons = rows.map_while(parse_row).collect();
    Summary { command: COMMAND, mons, is_modern: true, ..Summary::default() }.finish()
}

struct Column<'a> {
    heading: &'a str,
    offset: usize,
}

fn parse_header(header: &str) -> Option<Vec<Column<'_>>> {
    let mut columns = Vec::new();
    let mut search_start = 0;
    for heading in header.split_whitespace() {
        let offset = search_start + header[search_start..].find(heading)?;
        columns.push(Column { heading, offset });
        search_start = offset + heading.len();
    }
    Some(columns)
}

fn parse_table_row(row: &str, columns: &[Column<'_>]) -> Option<ListedMon> {
    let name = read_cell(row, columns, "name")?;
    let addr = read_cell(row, columns, "addr")?;
    let rank = read_cell(row, columns, "rank").and_then(|rank| rank.parse().ok());
    let is_up = read_cell(row, columns, "quorum").as_deref() == Some("1");
    let release = read_cell(row, columns, "ceph_version").and_then(|version| parse_release(&version));
    Some(ListedMon { rank, release, ..ListedMon::new(&name, Some(is_up)).with_addr(&addr) })
}

/// Returns the text of a cell, or `None` if it is empty or the table has no such column.
fn read_cell(row: &str, columns: &[Column<'_>], heading: &str) -> Option<String> {
    let index = columns.iter().position(|column| column.heading == heading)?;
    let end = columns.get(index + 1).map_or(usize::MAX, |next| next.offset);
    let cell: String = row.chars().take(end).skip(columns[index].offset).collect();
    let text = cell.trim();
    (!text.is_empty()).then(|| text.to_owned())
}

pub(super) fn parse_json(node: &Node<'_>) -> Option<ParseResult> {
    let mut summary = Summary { command: COMMAND, is_modern: true, ..Summary::default() };
    for mon in node.items_or_self() {
        let rank = integer_field(&mon, "rank").map(|rank| rank as usize);
        let is_up = integer_field(&mon, "quorum") == Some(1);
        let name = text_field(&mon, "name")?;
        let addr = text_field(&mon, "addr").unwrap_or_default();
        let release = text_field(&mon, "ceph_version").and_then(|version| parse_release(&version));
        summary.mons.push(ListedMon { rank, release, ..ListedMon::new(&name, Some(is_up)).with_addr(&addr) });
    }
    summary.finish()
}
