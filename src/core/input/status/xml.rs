//! Converts Ceph's XML output (`-f xml`) to the same value tree as its JSON output.

use crate::scenario::syntax::json::parse;
use crate::scenario::syntax::{Data, Field, Value};

/// The root elements of the supported commands.
const ROOTS: [&str; 5] = ["<mon_status>", "<quorum_status>", "<monmap>", "<report>", "<status>"];
/// The elements that are lists in JSON.
const LISTS: [&str; 6] = ["mons", "quorum", "quorum_names", "outside_quorum", "addrvec", "extra_probe_peers"];
const DEPTH_MAX: usize = 32;
/// Enough for one output per monitor, plus some malformed ones.
const TRIES: usize = 64;

pub(super) fn values(text: &str) -> Vec<Value> {
    let mut found = Vec::new();
    let mut rest = text;
    for _ in 0..TRIES {
        let Some(at) = ROOTS.iter().filter_map(|root| rest.find(root)).min() else { break };
        rest = &rest[at..];
        let mut after = rest;
        match element(&mut after, 0) {
            Some((_, value)) => {
                found.push(value);
                rest = after;
            }
            None => rest = &rest[1..],
        }
    }
    found
}

/// Parses the element at the start of `rest` and advances past it. Returns its name and value.
fn element<'a>(rest: &mut &'a str, depth: usize) -> Option<(&'a str, Value)> {
    let (name, mut inside) = rest.strip_prefix('<')?.split_once('>')?;
    if let Some(name) = name.strip_suffix('/') {
        *rest = inside;
        return Some((name, Data::Null.into()));
    }
    if depth > DEPTH_MAX || name.starts_with('/') {
        return None;
    }
    let mut parts = Vec::new();
    loop {
        let (text, _) = inside.split_once('<')?;
        let from = &inside[text.len()..];
        if let Some(after) = from.strip_prefix("</").and_then(|end| end.strip_prefix(name)?.strip_prefix('>')) {
            *rest = after;
            let data = match text.trim() {
                _ if LISTS.contains(&name) => Data::List(parts.into_iter().map(|(_, value)| value).collect()),
                text if parts.is_empty() => return Some((name, parse(text).unwrap_or_else(|_| text.into()))),
                _ => Data::Object(parts.into_iter().map(|(name, value)| Field::new(name, value)).collect()),
            };
            return Some((name, data.into()));
        }
        inside = from;
        parts.push(element(&mut inside, depth + 1)?);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::syntax::json::print;

    #[test]
    fn elements_are_fields_or_items() {
        let text = "$ x\n<monmap>\n <epoch>3</epoch><mons><mon><name>a</name></mon></mons><x/>\n</monmap>";
        let found: Vec<String> = values(text).iter().map(print).collect();
        assert_eq!(found, [r#"{ "epoch": 3, "mons": [{ "name": "a" }], "x": null }"#]);
        assert_eq!(values("<monmap><a>").len(), 0);
    }
}
