//! Parses `ceph status` (`ceph -s`). Since Luminous, it prints the monitors' names but not their addresses.

use super::super::age::parse_age_secs;
use super::super::summary::{ListedMon, Summary};
use super::super::wrapping::{self, read_names, remove_whitespace, strip_label};
use super::{LineCursor, ParseResult, ParsedOutput, integer_field, parse_monmap, read_min_release, text_field};
use crate::scenario::syntax::{DocError, Node, Number};
use crate::status_import::listing::hint;
use crate::text::phrase;

/// Parses `mon: 3 daemons, quorum a,b (age 2h) [leader: a], out of quorum: c`, which may be wrapped.
pub(super) fn parse_text(lines: &LineCursor<'_>) -> Option<ParseResult> {
    let (_, first_line) = lines.current_line().split_once("mon: ")?;
    let lines_below = &lines.lines_ahead(wrapping::MAX_LINES)[1..];
    let own_line_count = lines_below.iter().take_while(|line| !line.contains("mon: ")).count();
    let text = wrapping::join_lines(first_line, &lines_below[..own_line_count]);

    // Without a count, the line may be a sentence.
    let daemon_count: Option<usize> = text.split(' ').next()?.parse().ok();
    let is_in_status = lines.lines_above(1).any(|line| line.ends_with("services:"));
    let cut_off_error = || DocError::new(lines.position(), phrase::PrintedCutOff);
    let Some((mut summary, rest)) = parse_members(&text, daemon_count) else {
        return daemon_count.map(|_| Err(cut_off_error()));
    };

    let ends_inside_status = is_in_status && rest == "\n" && lines_below.is_empty();
    let is_last_name_cut = ends_inside_status && ends_with_short_name(&summary, &text);
    if is_last_name_cut || daemon_count.is_some_and(|count| count != summary.mons.len()) {
        // The quorum is still known if only the list of the other monitors is in doubt.
        let monmap_size = daemon_count?;
        if text_after(&text, "out of quorum:").is_none() {
            return Some(Err(cut_off_error()));
        }
        summary.mons.retain(|mon| mon.is_up == Some(true));
        return Some(Ok(ParsedOutput::without_listing(summary.partial_quorum(monmap_size), cut_off_error())));
    }

    let fsid = lines.lines_above(40).find_map(|line| line.trim_start().strip_prefix("id: "));
    summary.fsid = fsid.map(|fsid| fsid.trim().to_owned());
    let mut result = summary.finish()?;
    if let Ok(ParsedOutput { listing: Some(listing), .. }) = &mut result {
        listing.last_row = text[..text.len() - rest.len()].matches('\n').count() as u32;
    }
    Some(result)
}

/// Whether `text` ends with a name that is shorter than another monitor's.
fn ends_with_short_name(summary: &Summary, text: &str) -> bool {
    let Some(last) = summary.mons.last() else { return false };
    let is_shorter = summary.mons.iter().any(|mon| mon.name.len() > last.name.len());
    is_shorter && remove_whitespace(text).ends_with(&last.name)
}

/// Returns the monitors and the text after the last field, or `None` if a member's name may be cut. Omits
/// the monitors that are out of quorum if one of their names may be.
fn parse_members(text: &str, daemon_count: Option<usize>) -> Option<(Summary, &str)> {
    let quorum_text = text_after(text, ", quorum")?;
    let (members, rest) = read_names(quorum_text, &[])?;
    // Only Nautilus and later releases print the quorum's age.
    let is_modern = strip_label(rest, "(age").is_some();
    if !is_modern && ends_with_cut_label(&quorum_text[..quorum_text.len() - rest.len()]) {
        return None;
    }

    let (age, rest) = read_field(rest, "(age", ')');
    let (leader, mut rest) = read_field(rest, "[leader:", ']');
    let mut mons: Vec<ListedMon> = members.iter().map(|name| ListedMon::new(name, Some(true))).collect();
    if daemon_count != Some(members.len())
        && let Some(list) = text_after(rest, "out of quorum:")
        && let Some((names, after_names)) = read_names(list, &members)
    {
        mons.extend(names.iter().map(|name| ListedMon::new(name, Some(false))));
        rest = after_names;
    }

    let quorum_age_secs = parse_age_secs(&age).map(|secs| secs.start);
    Some((Summary { command: "ceph status", mons, leader, is_modern, quorum_age_secs, ..Summary::default() }, rest))
}

/// Whether the last item of `list` is the start of `, out of quorum`, which follows the names if there is no age.
fn ends_with_cut_label(list: &str) -> bool {
    let Some((_, last_item)) = list.rsplit_once(',') else { return false };
    last_item.starts_with([' ', '\n']) && "out".starts_with(&remove_whitespace(last_item))
}

/// Returns the text after the first occurrence of `label`, which may be wrapped.
fn text_after<'a>(text: &'a str, label: &str) -> Option<&'a str> {
    text.char_indices().find_map(|(offset, _)| strip_label(&text[offset..], label))
}

/// Reads a field such as `[leader: a]` at the start of `text`. Returns its value, which is empty if the field is
/// missing or truncated, and the remaining text.
fn read_field<'a>(text: &'a str, label: &str, closing_bracket: char) -> (String, &'a str) {
    match strip_label(text, label).and_then(|rest| rest.split_once(closing_bracket)) {
        Some((value, rest)) if !value.trim().contains(' ') => (remove_whitespace(value), rest),
        _ => (String::new(), text),
    }
}

fn read_quorum(node: &Node<'_>) -> Option<Vec<ListedMon>> {
    let names = node.get("quorum_names")?;
    let ranks = node.get("quorum")?;
    let mut mons = Vec::new();
    for (name, rank) in names.items().ok()?.zip(ranks.items().ok()?) {
        let Some(name) = name.as_text() else { continue };
        let rank = rank.as_number().and_then(Number::as_whole).map(|rank| rank as usize);
        mons.push(ListedMon { rank, ..ListedMon::new(name, Some(true)) });
    }
    Some(mons)
}

/// Parses the JSON format. Since Nautilus, its monmap is only a summary, and only quorum members are named.
pub(super) fn parse_json(node: &Node<'_>) -> Option<ParseResult> {
    let monmap = node.get("monmap")?;
    if monmap.get("mons").is_some() {
        return Some(parse_monmap(node));
    }

    let summary = Summary {
        command: "ceph status",
        mons: read_quorum(node)?,
        fsid: text_field(node, "fsid"),
        monmap_epoch: integer_field(&monmap, "epoch"),
        election_epoch: integer_field(node, "election_epoch"),
        quorum_age_secs: integer_field(node, "quorum_age"),
        min_release: read_min_release(&monmap),
        is_modern: true,
        ..Summary::default()
    };
    let monmap_size = integer_field(&monmap, "num_mons")? as usize;
    // The monitors that are out of quorum have no names here, so the cluster cannot be simulated.
    if monmap_size != summary.mons.len() {
        let error = node.error(hint::for_json(node));
        return Some(Ok(ParsedOutput::without_listing(summary.partial_quorum(monmap_size), error)));
    }
    summary.finish()
}
