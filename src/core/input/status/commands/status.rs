//! Parses `ceph status` (`ceph -s`). Since Luminous, it prints the monitors' names but not their addresses.

use super::super::named::{Mon, Named};
use super::{Found, Lines, Parsed, map_of, text_of, whole_of};
use crate::input::status::import::hint;
use crate::scenario::syntax::{DocError, Node};
use crate::text::Phrase;

/// Parses `mon: 3 daemons, quorum a,b (age 2h) [leader: a], out of quorum: c`.
pub(super) fn text(lines: &Lines<'_>) -> Option<Found> {
    let at = lines.this().find("mon: ")?;
    // Email clients wrap a long list over several lines.
    const LENGTH: usize = 6;
    let ends =
        |line: &&&str| !["mgr: ", "osd: ", "mds: ", "rgw: "].iter().any(|part| line.trim_start().starts_with(part));
    let more: Vec<&str> = lines.on(LENGTH).iter().skip(1).take_while(ends).map(|line| line.trim()).collect();
    let this = &lines.this()[at..];
    let count: Option<usize> = this["mon: ".len()..].split(' ').next().and_then(|count| count.parse().ok());
    // If the line breaks inside `, out of quorum`, do not mistake the fragment for a name.
    let rest_of_out = [(", o", "ut"), (", ou", "t")].into_iter().find(|(start, _)| this.trim_end().ends_with(start));
    if rest_of_out.is_some_and(|(_, rest)| more.first().is_none_or(|next| !next.starts_with(rest))) {
        return Some(Err(DocError::new(lines.place(), Phrase::PrintedCutOff)));
    }
    let mut named = members(&[this, &more.join(" ")].join(" "));
    if rest_of_out.is_some() || count.is_some_and(|count| count != named.mons.len()) {
        // Narrow terminals wrap inside names, so retry without spaces. If the count still differs, the line is
        // truncated.
        let is_whole = |line: &str| ["quorum", "quorum:", "out", "of"].iter().any(|word| line.ends_with(word));
        let join = |line: String, next: &&str| line.clone() + if is_whole(&line) { " " } else { "" } + next;
        named = members(&more.iter().fold(this.trim_end().to_owned(), join));
        if count != Some(named.mons.len()) {
            return Some(Err(DocError::new(lines.place(), Phrase::PrintedCutOff)));
        }
    }
    let id = lines.above(40).find_map(|line| line.trim_start().strip_prefix("id: "));
    named.fsid = id.map(|id| id.trim().to_owned());
    named.finish()
}

fn members(line: &str) -> Named {
    let after = |words: &str| {
        let rest = line.split_once(words)?.1;
        Some(rest.split(['(', '[', ']']).next().unwrap_or_default().trim())
    };
    let names = |list: Option<&str>| -> Vec<String> {
        let list = list.unwrap_or_default().replace(", ", ",");
        let list = list.split_whitespace().next().unwrap_or_default();
        list.split(',').filter(|word| !word.is_empty()).map(str::to_owned).collect()
    };
    let quorum = names(after(", quorum ").filter(|list| !list.starts_with("of ")));
    let quorum = quorum.iter().take_while(|name| *name != "out").map(|name| Mon::new(name, Some(true)));
    let out = names(after("out of quorum: "));
    let mut named = Named { command: "ceph status", ..Named::default() };
    named.mons = quorum.chain(out.iter().map(|name| Mon::new(name, Some(false)))).collect();
    named.leader = after("leader: ").unwrap_or_default().to_owned();
    // Only Nautilus and later releases print the quorum's age.
    named.is_modern = line.contains("(age ");
    named.quorum_age = line.split_once("(age ").and_then(|(_, rest)| seconds(rest.split_once(')')?.0));
    named
}

/// Parses an age such as `27s`, `0.9s`, `41m` or `2w` into whole seconds.
fn seconds(age: &str) -> Option<u64> {
    const UNITS: [(char, u64); 7] =
        [('s', 1), ('m', 60), ('h', 3_600), ('d', 86_400), ('w', 604_800), ('M', 2_592_000), ('y', 31_536_000)];
    let (number, factor) = UNITS.iter().find_map(|(unit, factor)| Some((age.strip_suffix(*unit)?, factor)))?;
    number.split('.').next()?.parse::<u64>().ok()?.checked_mul(*factor)
}

/// Parses the JSON format. Since Nautilus, its monmap is only a summary, and only quorum members are named.
pub(super) fn json(node: &Node<'_>) -> Option<Found> {
    let map = node.get("monmap")?;
    if map.get("mons").is_some() {
        return Some(map_of(node));
    }
    let names = node.get("quorum_names")?;
    let ranks = node.get("quorum")?;
    let ranks = ranks.items().ok()?.map(|rank| rank.as_number()?.as_whole().map(|rank| rank as usize));
    let mon = |(name, rank): (Node<'_>, Option<usize>)| Some(Mon { rank, ..Mon::new(name.as_text()?, Some(true)) });
    let mut named = Named { command: "ceph status", is_modern: true, ..Named::default() };
    named.mons = names.items().ok()?.zip(ranks).filter_map(mon).collect();
    named.fsid = text_of(node, "fsid");
    named.monmap_epoch = whole_of(&map, "epoch");
    named.election_epoch = whole_of(node, "election_epoch");
    named.quorum_age = whole_of(node, "quorum_age");
    let size = whole_of(&map, "num_mons")? as usize;
    if size != named.mons.len() {
        return Some(Ok(Parsed::without_listing(vec![named.partial_quorum(size)], node.error(hint::of_json(node)))));
    }
    named.finish()
}
