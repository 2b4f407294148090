//! Parses the monmap from `ceph mon dump` and `monmaptool --print`.

use super::{LineCursor, ParseResult, ParsedOutput, parse_monmap};
use crate::scenario::format::keywords::STORED_MAP_COMMANDS;
use crate::scenario::syntax::{Data, DocError, Field, Node, Position};
use crate::status_import::listing::parse_dump;
use crate::text::phrase;

/// Maximum lines of one dump: enough for the header and every monitor, even if pasting added blank lines.
const MAX_DUMP_LINES: usize = 80;
/// How far apart the file name and the epoch can be in the output of `monmaptool --print`.
const MAX_MONMAPTOOL_PREAMBLE_LINES: usize = 8;

pub(super) fn parse_json(node: &Node<'_>) -> Option<ParseResult> {
    // Require one of these fields, because health output also has a `mons` list, which is not a monmap.
    const MEMBER_FIELDS: [&str; 4] = ["rank", "addr", "public_addr", "public_addrs"];
    if let Some(first_mon) = node.get("mons")?.items_or_self().next()
        && !MEMBER_FIELDS.iter().any(|name| first_mon.get(name).is_some())
    {
        return None;
    }
    Some(parse_monmap(node))
}

/// Parses a bare list of monitors, as printed by `jq .monmap.mons`.
pub(super) fn parse_list(node: &Node<'_>) -> Option<ParseResult> {
    if !node.is_list() {
        return None;
    }
    let monmap = Data::Object(vec![Field::new("mons", node.value.clone())]).into();
    Some(parse_monmap(&Node::root(&monmap)))
}

pub(super) fn parse_text(lines: &LineCursor<'_>) -> Option<ParseResult> {
    if !is_epoch_line(lines.current_line()) {
        return None;
    }
    // Skip a monmap that `parse_monmaptool` has already parsed.
    if lines.lines_above(MAX_MONMAPTOOL_PREAMBLE_LINES).any(|line| line.contains("monmaptool: monmap file")) {
        return None;
    }
    parse_dump_at(lines, 0)
}

/// Parses `monmaptool --print`, which prints the file name before the monmap.
pub(super) fn parse_monmaptool(lines: &LineCursor<'_>) -> Option<ParseResult> {
    let offset = lines.lines_ahead(MAX_MONMAPTOOL_PREAMBLE_LINES).iter().position(|line| is_epoch_line(line))?;
    let mut result = parse_dump_at(lines, offset)?;
    if let Ok(ParsedOutput { listing: Some(listing), .. }) = &mut result {
        listing.command = STORED_MAP_COMMANDS[0];
    }
    Some(result)
}

/// Parses a dump that was pasted without its header, starting at the line for rank 0.
pub(super) fn parse_headerless(lines: &LineCursor<'_>) -> Option<ParseResult> {
    if !is_rank_zero_line(lines.current_line()) || lines.lines_above(MAX_DUMP_LINES).any(is_epoch_line) {
        return None;
    }
    parse_dump_at(lines, 0)
}

/// Parses a dump on a single line, because some web pages remove line breaks.
pub(super) fn parse_single_line(lines: &LineCursor<'_>) -> Option<ParseResult> {
    let text = restore_line_breaks(lines.current_line());
    let split_lines: Vec<&str> = text.lines().collect();
    let index = split_lines.iter().position(|line| is_epoch_line(line))?;
    let result = parse_dump_at(&LineCursor { lines: &split_lines, index }, 0)?;
    Some(result.map_err(|error| error.at(lines.position())))
}

fn restore_line_breaks(line: &str) -> String {
    let mut text = String::new();
    let mut words = line.split_whitespace().peekable();
    while let Some(word) = words.next() {
        let starts_member = is_rank_label(word) && words.peek().is_some_and(|addr| addr.contains(':'));
        // Do not break `dumped monmap epoch 3`, which would then look like the first line of a dump.
        let starts_line = (starts_member || HEADER_KEYS.contains(&word)) && !text.ends_with("monmap");
        text.push(if starts_line { '\n' } else { ' ' });
        text.push_str(word);
    }
    text
}

fn is_rank_zero_line(line: &str) -> bool {
    line.trim_start().starts_with("0: ")
}

/// Whether the line ends with `epoch 3`, and so begins a dump. The message `dumped monmap epoch 3` does not count.
fn is_epoch_line(line: &str) -> bool {
    let mut words = line.split_whitespace().rev();
    let ends_with_number = words.next().is_some_and(|word| word.parse::<u64>().is_ok());
    ends_with_number && words.next() == Some("epoch") && words.next() != Some("monmap")
}

/// Parses the monmap that begins `offset` lines after the current one.
fn parse_dump_at(lines: &LineCursor<'_>, offset: usize) -> Option<ParseResult> {
    let remaining_lines = &lines.lines_ahead(offset + MAX_DUMP_LINES)[offset..];
    let mut dump_lines = clean_lines(until_next_dump(remaining_lines));
    let first_member_index = dump_lines.iter().position(|line| parse_rank(line).is_some())?;
    let position = Position { line: (lines.index + offset + first_member_index) as u32 + 1, column: 1 };

    // Restore rank order and remove duplicates, because pasted lines may be sorted by name or repeated.
    dump_lines.sort_by_cached_key(|line| parse_rank(line));
    dump_lines.dedup();
    let ranks = dump_lines.iter().filter_map(|line| parse_rank(line));
    if ranks.enumerate().any(|(index, rank)| index != rank) {
        return Some(Err(DocError::new(position, phrase::PrintedCutOff)));
    }

    Some(match parse_dump(&dump_lines.join("\n"))? {
        Ok(listing) => ParsedOutput::from_listing(listing, |error| error.at(position)),
        Err(message) => Err(DocError::new(position, message)),
    })
}

/// Returns the part of `lines` that belongs to the dump that begins on the first line.
fn until_next_dump<'a>(lines: &'a [&'a str]) -> &'a [&'a str] {
    let is_headerless = is_rank_zero_line(lines[0]);
    let starts_dump = |line: &str| is_epoch_line(line) || (is_headerless && is_rank_zero_line(line));
    let following_count = lines[1..].iter().take_while(|line| !starts_dump(line)).count();
    &lines[..=following_count]
}

/// Removes prefixes and extra spaces, and undoes line wrapping. Keeps the number of lines.
fn clean_lines(lines: &[&str]) -> Vec<String> {
    let mut cleaned_lines: Vec<String> = Vec::new();
    for line in lines {
        let words: Vec<&str> = line.split_whitespace().collect();
        // Rejoin a `mon.NAME` that wrapped to the next line after a long address.
        if words.first().is_some_and(|word| word.starts_with("mon."))
            && let Some(previous_line) = cleaned_lines.iter_mut().rfind(|line| !line.is_empty())
            && previous_line.contains(": ")
            && !previous_line.contains(" mon.")
        {
            previous_line.push(' ');
            previous_line.push_str(&words.join(" "));
            cleaned_lines.push(String::new());
        } else {
            cleaned_lines.push(words[content_start_index(&words)..].join(" "));
        }
    }
    cleaned_lines
}

fn parse_rank(line: &str) -> Option<usize> {
    let (rank, rest) = line.split_once(": ")?;
    if !rest.contains(" mon.") {
        return None;
    }
    rank.parse().ok()
}

/// The keys that begin the header lines of a dump.
const HEADER_KEYS: [&str; 9] = [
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

fn is_rank_label(word: &str) -> bool {
    word.strip_suffix(':').is_some_and(|rank| rank.parse::<u8>().is_ok())
}

/// Returns the index of the first word of the dump itself, after any log or table prefix.
fn content_start_index(words: &[&str]) -> usize {
    let is_addr =
        |word: &str| word.starts_with(|c: char| c == '[' || c == 'v' || c.is_ascii_digit()) && word.contains(':');
    if let Some(rank_index) = words.array_windows().position(|[word, next]| is_rank_label(word) && is_addr(next)) {
        return rank_index;
    }
    words.iter().position(|word| HEADER_KEYS.contains(word)).unwrap_or(0)
}
