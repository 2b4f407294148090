//! Parses `ceph status` (`ceph -s`). Since Luminous, it prints the monitors' names but not their addresses.

use super::super::summary::{ListedMon, Summary};
use super::{LineCursor, ParseResult, ParsedOutput, integer_field, parse_monmap, text_field};
use crate::input::status::import::hint;
use crate::scenario::syntax::{DocError, Node};
use crate::text::Phrase;

/// Parses `mon: 3 daemons, quorum a,b (age 2h) [leader: a], out of quorum: c`.
pub(super) fn parse_text(lines: &LineCursor<'_>) -> Option<ParseResult> {
    let start = lines.current_line().find("mon: ")?;
    // Read the following lines too, because email clients wrap a long list of monitors.
    const MAX_WRAPPED_LINES: usize = 6;
    let is_continuation =
        |line: &&&str| !["mgr: ", "osd: ", "mds: ", "rgw: "].iter().any(|label| line.trim_start().starts_with(label));
    let continuations: Vec<&str> = lines
        .lines_ahead(MAX_WRAPPED_LINES)
        .iter()
        .skip(1)
        .take_while(is_continuation)
        .map(|line| line.trim())
        .collect();
    let first_line = &lines.current_line()[start..];
    let daemon_count: Option<usize> = first_line["mon: ".len()..].split(' ').next().and_then(|word| word.parse().ok());
    // If the line breaks inside `, out of quorum`, do not mistake the fragment for a name.
    let split_keyword =
        [(", o", "ut"), (", ou", "t")].into_iter().find(|(first_half, _)| first_line.trim_end().ends_with(first_half));
    if split_keyword.is_some_and(|(_, second_half)| {
        continuations.first().is_none_or(|next_line| !next_line.starts_with(second_half))
    }) {
        return Some(Err(DocError::new(lines.position(), Phrase::PrintedCutOff)));
    }
    let mut summary = parse_members(&[first_line, &continuations.join(" ")].join(" "));
    if split_keyword.is_some() || daemon_count.is_some_and(|count| count != summary.mons.len()) {
        // Narrow terminals wrap inside names, so retry without spaces. If the count still differs, the line is
        // truncated.
        let ends_with_keyword = |line: &str| ["quorum", "quorum:", "out", "of"].iter().any(|word| line.ends_with(word));
        let join_wrapped =
            |line: String, next_line: &&str| line.clone() + if ends_with_keyword(&line) { " " } else { "" } + next_line;
        summary = parse_members(&continuations.iter().fold(first_line.trim_end().to_owned(), join_wrapped));
        if daemon_count != Some(summary.mons.len()) {
            return Some(Err(DocError::new(lines.position(), Phrase::PrintedCutOff)));
        }
    }
    let fsid = lines.lines_above(40).find_map(|line| line.trim_start().strip_prefix("id: "));
    summary.fsid = fsid.map(|fsid| fsid.trim().to_owned());
    summary.finish()
}

fn parse_members(line: &str) -> Summary {
    let text_after = |label: &str| {
        let rest = line.split_once(label)?.1;
        Some(rest.split(['(', '[', ']']).next().unwrap_or_default().trim())
    };
    let parse_names = |list: Option<&str>| -> Vec<String> {
        let list = list.unwrap_or_default().replace(", ", ",");
        let list = list.split_whitespace().next().unwrap_or_default();
        list.split(',').filter(|word| !word.is_empty()).map(str::to_owned).collect()
    };
    let quorum = parse_names(text_after(", quorum ").filter(|list| !list.starts_with("of ")));
    let quorum = quorum.iter().take_while(|name| *name != "out").map(|name| ListedMon::new(name, Some(true)));
    let out_of_quorum = parse_names(text_after("out of quorum: "));
    let mut summary = Summary { command: "ceph status", ..Summary::default() };
    summary.mons = quorum.chain(out_of_quorum.iter().map(|name| ListedMon::new(name, Some(false)))).collect();
    summary.leader = text_after("leader: ").unwrap_or_default().to_owned();
    // Only Nautilus and later releases print the quorum's age.
    summary.is_modern = line.contains("(age ");
    summary.quorum_age_secs = line.split_once("(age ").and_then(|(_, rest)| parse_age_secs(rest.split_once(')')?.0));
    summary
}

/// Parses an age such as `27s`, `0.9s`, `41m` or `2w` into whole seconds.
fn parse_age_secs(age: &str) -> Option<u64> {
    const SECS_BY_UNIT: [(char, u64); 7] =
        [('s', 1), ('m', 60), ('h', 3_600), ('d', 86_400), ('w', 604_800), ('M', 2_592_000), ('y', 31_536_000)];
    let (number, unit_secs) =
        SECS_BY_UNIT.iter().find_map(|(unit, unit_secs)| Some((age.strip_suffix(*unit)?, unit_secs)))?;
    number.split('.').next()?.parse::<u64>().ok()?.checked_mul(*unit_secs)
}

/// Parses the JSON format. Since Nautilus, its monmap is only a summary, and only quorum members are named.
pub(super) fn parse_json(node: &Node<'_>) -> Option<ParseResult> {
    let monmap = node.get("monmap")?;
    if monmap.get("mons").is_some() {
        return Some(parse_monmap(node));
    }
    let names = node.get("quorum_names")?;
    let ranks = node.get("quorum")?;
    let ranks = ranks.items().ok()?.map(|rank| rank.as_number()?.as_whole().map(|rank| rank as usize));
    let parse_member = |(name, rank): (Node<'_>, Option<usize>)| {
        Some(ListedMon { rank, ..ListedMon::new(name.as_text()?, Some(true)) })
    };
    let mut summary = Summary { command: "ceph status", is_modern: true, ..Summary::default() };
    summary.mons = names.items().ok()?.zip(ranks).filter_map(parse_member).collect();
    summary.fsid = text_field(node, "fsid");
    summary.monmap_epoch = integer_field(&monmap, "epoch");
    summary.election_epoch = integer_field(node, "election_epoch");
    summary.quorum_age_secs = integer_field(node, "quorum_age");
    let monmap_size = integer_field(&monmap, "num_mons")? as usize;
    if monmap_size != summary.mons.len() {
        return Some(Ok(ParsedOutput::without_listing(
            vec![summary.partial_quorum(monmap_size)],
            node.error(hint::for_json(node)),
        )));
    }
    summary.finish()
}
