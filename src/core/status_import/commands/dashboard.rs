//! Parses the *In Quorum* and *Not In Quorum* tables, as copied from the Ceph Dashboard. Parsing is word by word,
//! because some browsers put each cell on its own line.

use super::super::summary::{ListedMon, Summary};
use super::{LineCursor, ParseResult};
use crate::status_import::listing::is_printed_addr;
use crate::status_import::observation::Source;

pub(super) fn parse_text(lines: &LineCursor<'_>) -> Option<ParseResult> {
    const MAX_LINES: usize = 400;
    let is_heading = |line: &str| line.trim().eq_ignore_ascii_case("in quorum");
    if !is_heading(lines.current_line()) {
        return None;
    }

    let mut summary = Summary { command: "ceph dashboard", ..Summary::default() };
    let mut is_in_quorum = true;
    let mut previous_words = ["", ""];
    for (row, line) in (1..).zip(&lines.lines_ahead(MAX_LINES)[1..]) {
        if is_heading(line) {
            break;
        }
        if line.trim().eq_ignore_ascii_case("not in quorum") {
            is_in_quorum = false;
        }
        for word in line.split_whitespace() {
            // A row is a name, a rank and an address.
            let [name, rank] = previous_words;
            if let Ok(rank) = rank.parse()
                && is_printed_addr(word)
            {
                let mon = ListedMon::new(name, Some(is_in_quorum)).with_addr(word);
                summary.mons.push(ListedMon {
                    rank: Some(rank),
                    row: Source { line: row, ..Source::default() },
                    ..mon
                });
            }
            previous_words = [previous_words[1], word];
        }
    }
    summary.finish()
}
