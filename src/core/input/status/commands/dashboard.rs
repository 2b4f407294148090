//! The dashboard's two tables of monitors, *In Quorum* and *Not In Quorum*, copied from the page. Some browsers put
//! each cell on a line of its own.

use super::super::named::{Mon, Named};
use super::{Found, Lines};
use crate::input::status::import::Member;
use crate::scenario::addr_key;

pub(super) fn text(lines: &Lines<'_>) -> Option<Found> {
    const MOST: usize = 400;
    let is_heading = |line: &str| line.trim().eq_ignore_ascii_case("in quorum");
    if !is_heading(lines.this()) {
        return None;
    }
    let mut named = Named { command: "ceph dashboard", ..Named::default() };
    let mut is_up = true;
    let mut before = ["", ""];
    for line in &lines.on(MOST)[1..] {
        if is_heading(line) {
            break;
        }
        if line.trim().eq_ignore_ascii_case("not in quorum") {
            is_up = false;
        }
        for word in line.split_whitespace() {
            let [name, rank] = before;
            if let Ok(rank) = rank.parse()
                && addr_key(&Member::new("", word).addr).1 != u128::MAX
            {
                named.mons.push(Mon { rank: Some(rank), ..Mon::new(name, Some(is_up)).at(word) });
            }
            before = [before[1], word];
        }
    }
    named.finish()
}
