//! Parses `ceph status` (`ceph -s`). Since Luminous, it prints the monitors' names but not their addresses.

use super::super::age::parse_age_secs;
use super::super::summary::{ListedMon, Summary};
use super::{LineCursor, ParseResult, ParsedOutput, integer_field, parse_monmap, text_field};
use crate::scenario::syntax::{DocError, Node, Number};
use crate::status_import::listing::hint;
use crate::text::Phrase;

/// Parses `mon: 3 daemons, quorum a,b (age 2h) [leader: a], out of quorum: c`.
pub(super) fn parse_text(lines: &LineCursor<'_>) -> Option<ParseResult> {
    let start = lines.current_line().find("mon: ")?;
    let first_line = &lines.current_line()[start..];
    let Some(mut summary) = parse_wrapped_line(first_line, &continuation_lines(lines)) else {
        return Some(Err(DocError::new(lines.position(), Phrase::PrintedCutOff)));
    };

    let fsid = lines.lines_above(40).find_map(|line| line.trim_start().strip_prefix("id: "));
    summary.fsid = fsid.map(|fsid| fsid.trim().to_owned());
    summary.finish()
}

/// Returns the lines that may continue the current one, because email clients wrap a long list of monitors.
fn continuation_lines<'a>(lines: &LineCursor<'a>) -> Vec<&'a str> {
    const MAX_WRAPPED_LINES: usize = 6;
    let is_other_service =
        |line: &str| ["mgr: ", "osd: ", "mds: ", "rgw: "].iter().any(|label| line.trim_start().starts_with(label));
    let following_lines = lines.lines_ahead(MAX_WRAPPED_LINES).iter().skip(1);
    following_lines.take_while(|line| !is_other_service(line)).map(|line| line.trim()).collect()
}

/// Parses the `mon:` line and its continuations. Returns `None` if the list of monitors is truncated.
fn parse_wrapped_line(first_line: &str, continuations: &[&str]) -> Option<Summary> {
    let daemon_count: Option<usize> = first_line["mon: ".len()..].split(' ').next().and_then(|word| word.parse().ok());

    if let Some(missing_letters) = rest_of_split_keyword(first_line) {
        // Joining with a space would turn the start of `out` into a name. Without its end, the line is truncated.
        if !continuations.first()?.starts_with(missing_letters) {
            return None;
        }
    } else {
        // First assume that the lines were wrapped between words.
        let summary = parse_members(&[first_line, &continuations.join(" ")].join(" "));
        if daemon_count.is_none_or(|count| count == summary.mons.len()) {
            return Some(summary);
        }
    }

    // Narrow terminals wrap inside names, so retry without spaces. If the count still differs, the line is truncated.
    let summary = parse_members(&join_split_words(first_line, continuations));
    (daemon_count == Some(summary.mons.len())).then_some(summary)
}

/// If `line` breaks inside the first word of `, out of quorum`, returns the rest of that word.
fn rest_of_split_keyword(line: &str) -> Option<&'static str> {
    let line = line.trim_end();
    if line.ends_with(", o") {
        Some("ut")
    } else if line.ends_with(", ou") {
        Some("t")
    } else {
        None
    }
}

/// Joins the lines without spaces, except after a keyword.
fn join_split_words(first_line: &str, continuations: &[&str]) -> String {
    let mut joined = first_line.trim_end().to_owned();
    for line in continuations {
        if ["quorum", "quorum:", "out", "of"].iter().any(|keyword| joined.ends_with(keyword)) {
            joined.push(' ');
        }
        joined.push_str(line);
    }
    joined
}

fn parse_members(line: &str) -> Summary {
    let mut mons = Vec::new();
    if let Some(list) = text_after(line, ", quorum ")
        && !list.starts_with("of ")
    {
        // Without an age, `, out of quorum` directly follows the names, and `out` would look like one more.
        mons.extend(parse_names(list, true).into_iter().take_while(|mon| mon.name != "out"));
    }
    if let Some(list) = text_after(line, "out of quorum: ") {
        mons.extend(parse_names(list, false));
    }

    let after_age_label = line.split_once("(age ").map(|(_, rest)| rest);
    let age = after_age_label.and_then(|rest| rest.split_once(')')).map(|(age, _)| age);
    Summary {
        command: "ceph status",
        mons,
        leader: text_after(line, "leader: ").unwrap_or_default().to_owned(),
        // Only Nautilus and later releases print the quorum's age.
        is_modern: after_age_label.is_some(),
        quorum_age_secs: age.and_then(parse_age_secs).map(|secs| secs.start),
        ..Summary::default()
    }
}

/// Returns the text from `label` to the next bracket.
fn text_after<'a>(line: &'a str, label: &str) -> Option<&'a str> {
    let (_, rest) = line.split_once(label)?;
    rest.split(['(', '[', ']']).next().map(str::trim)
}

/// Parses the list `a,b` or `a, b` at the start of `text`.
fn parse_names(text: &str, is_up: bool) -> Vec<ListedMon> {
    let text = text.replace(", ", ",");
    let list = text.split_whitespace().next().unwrap_or_default();
    list.split(',').filter(|name| !name.is_empty()).map(|name| ListedMon::new(name, Some(is_up))).collect()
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
