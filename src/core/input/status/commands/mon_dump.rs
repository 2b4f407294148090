//! Parses the monmap from `ceph mon dump` and `monmaptool --print`.

use super::{Found, Lines, Parsed, map_of};
use crate::input::status::import::one_dump;
use crate::scenario::format::keywords::MAPS;
use crate::scenario::syntax::{Data, DocError, Field, Node, Place};
use crate::text::Phrase;

/// Enough lines for the header and every monitor, even if pasting added blank lines.
const LENGTH: usize = 80;

pub(super) fn json(node: &Node<'_>) -> Option<Found> {
    // Health output also has a `mons` list, with disk and clock data.
    const FIELDS: [&str; 4] = ["rank", "addr", "public_addr", "public_addrs"];
    let is_member = |mon: Node<'_>| FIELDS.iter().any(|name| mon.get(name).is_some());
    if !node.get("mons")?.items_or_one().next().is_none_or(is_member) {
        return None;
    }
    Some(map_of(node))
}

/// Parses a bare list of monitors, as printed by `jq .monmap.mons`.
pub(super) fn list(node: &Node<'_>) -> Option<Found> {
    let map = Data::Object(vec![Field::new("mons", node.is_list().then(|| node.value.clone())?)]).into();
    Some(map_of(&Node::root(&map)))
}

pub(super) fn text(lines: &Lines<'_>) -> Option<Found> {
    if !begins(lines.this()) || lines.above(8).any(|line| line.contains("monmaptool: monmap file")) {
        return None;
    }
    map(lines, 0)
}

/// Parses `monmaptool --print`, which prints the file name before the monmap.
pub(super) fn tool(lines: &Lines<'_>) -> Option<Found> {
    let first = lines.on(8).iter().position(|line| begins(line))?;
    let mut found = map(lines, first)?;
    if let Ok(Parsed { listing: Some(listing), .. }) = &mut found {
        listing.command = MAPS[0];
    }
    Some(found)
}

/// Parses monitor lines whose header is missing.
pub(super) fn headless(lines: &Lines<'_>) -> Option<Found> {
    (is_first(lines.this()) && !lines.above(LENGTH).any(begins)).then(|| map(lines, 0)).flatten()
}

/// Parses a dump on a single line, because some web pages remove line breaks.
pub(super) fn joined(lines: &Lines<'_>) -> Option<Found> {
    let mut out = String::new();
    let mut words = lines.this().split_whitespace().peekable();
    while let Some(word) = words.next() {
        let is_addr = |next: &&str| next.contains(':');
        let begins = is_rank(word) && words.peek().is_some_and(is_addr) || NAMES.contains(&word);
        out.push(if begins && !out.ends_with("monmap") { '\n' } else { ' ' });
        out.push_str(word);
    }
    let all: Vec<&str> = out.lines().collect();
    let at = all.iter().position(|line| begins(line))?;
    Some(map(&Lines { all: &all, at }, 0)?.map_err(|error| error.at(lines.place())))
}

fn is_first(line: &str) -> bool {
    line.trim_start().starts_with("0: ")
}

fn begins(line: &str) -> bool {
    let mut words = line.split_whitespace().rev();
    let epoch = words.next().is_some_and(|epoch| epoch.parse::<u64>().is_ok());
    epoch && words.next() == Some("epoch") && words.next() != Some("monmap")
}

/// Parses the monmap that begins `offset` lines after the current one.
fn map(lines: &Lines<'_>, first: usize) -> Option<Found> {
    let rest = &lines.on(first + LENGTH)[first..];
    let is_headless = is_first(rest[0]);
    let end = rest
        .iter()
        .skip(1)
        .position(|line| begins(line) || is_headless && is_first(line))
        .map_or(rest.len(), |end| end + 1);
    let mut plain: Vec<String> = Vec::new();
    for line in &rest[..end] {
        let words: Vec<&str> = line.split_whitespace().collect();
        // After a long address, the name may wrap to the next line.
        let is_rest = words.first().is_some_and(|word| word.starts_with("mon."));
        match plain.iter_mut().rfind(|line| !line.is_empty()) {
            Some(before) if is_rest && !before.contains(" mon.") && before.contains(": ") => {
                before.extend([" ", &words.join(" ")]);
                plain.push(String::new());
            }
            _ => plain.push(words[said(&words)..].join(" ")),
        }
    }
    let line = plain.iter().position(|line| rank_of(line).is_some())?;
    let place = Place { line: (lines.at + first + line) as u32 + 1, column: 1 };
    // Pasted lines may be sorted by name or duplicated.
    plain.sort_by_key(|line| rank_of(line));
    plain.dedup();
    let ranks = plain.iter().filter_map(|line| rank_of(line));
    if ranks.enumerate().any(|(place, rank)| place != rank) {
        return Some(Err(DocError::new(place, Phrase::PrintedCutOff)));
    }
    let state = one_dump(&plain.join("\n"))?.map_err(|said| DocError::new(place, said));
    Some(state.and_then(|state| Parsed::of(state, |error| error.at(place))))
}

fn rank_of(line: &str) -> Option<usize> {
    let (rank, rest) = line.split_once(": ")?;
    rank.parse().ok().filter(|_| rest.contains(" mon."))
}

/// The keys that begin the header lines of a dump.
const NAMES: [&str; 9] = [
    "fsid",
    "epoch",
    "last_changed",
    "created",
    "min_mon_release",
    "election_strategy:",
    "disallowed_leaders",
    "stretch_mode_enabled",
    "tiebreaker_mon",
];

fn is_rank(word: &str) -> bool {
    word.strip_suffix(':').is_some_and(|rank| rank.parse::<u8>().is_ok())
}

/// Returns the index of the first word of the dump itself, after any log or table prefix.
fn said(words: &[&str]) -> usize {
    let is_addr =
        |word: &str| word.starts_with(|c: char| c == '[' || c == 'v' || c.is_ascii_digit()) && word.contains(':');
    let monitor = words.windows(2).position(|pair| is_rank(pair[0]) && is_addr(pair[1]));
    monitor.or_else(|| words.iter().position(|word| NAMES.contains(word))).unwrap_or_default()
}
