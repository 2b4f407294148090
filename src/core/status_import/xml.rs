//! Converts Ceph's XML output (`-f xml`) to the same value tree as its JSON output.

use std::ops::Range;

use crate::scenario::syntax::json::parse;
use crate::scenario::syntax::{Data, Field, Value};

/// The root elements of the supported commands.
const ROOT_TAGS: [&str; 5] = ["<mon_status>", "<quorum_status>", "<monmap>", "<report>", "<status>"];
/// The elements that are lists in JSON.
const LIST_ELEMENTS: [&str; 6] = ["mons", "quorum", "quorum_names", "outside_quorum", "addrvec", "extra_probe_peers"];
const MAX_DEPTH: usize = 32;
/// Maximum number of root elements to try: one output per monitor, plus some malformed ones.
const MAX_PARSE_ATTEMPTS: usize = 64;

/// Finds and parses the XML output of each supported command in `text`. Returns each with its byte range.
pub(super) fn find_values(text: &str) -> Vec<(Value, Range<usize>)> {
    let mut values = Vec::new();
    let mut rest = text;
    for _ in 0..MAX_PARSE_ATTEMPTS {
        let Some(start) = ROOT_TAGS.iter().filter_map(|root| rest.find(root)).min() else { break };
        rest = &rest[start..];
        let mut after_element = rest;
        match parse_element(&mut after_element, 0) {
            Some((_, value)) => {
                values.push((value, text.len() - rest.len()..text.len() - after_element.len()));
                rest = after_element;
            }
            None => rest = &rest[1..],
        }
    }
    values
}

/// Parses the element at the start of `rest` and advances past it. Returns its name and value.
fn parse_element<'a>(rest: &mut &'a str, depth: usize) -> Option<(&'a str, Value)> {
    let (name, mut content) = rest.strip_prefix('<')?.split_once('>')?;
    if let Some(name) = name.strip_suffix('/') {
        *rest = content;
        return Some((name, Data::Null.into()));
    }
    if depth > MAX_DEPTH || name.starts_with('/') {
        return None;
    }

    let mut children = Vec::new();
    loop {
        let (text, next_tag) = content.split_at(content.find('<')?);
        if let Some(after_element) = strip_closing_tag(next_tag, name) {
            *rest = after_element;
            return Some((name, element_value(name, text.trim(), children)));
        }
        content = next_tag;
        children.push(parse_element(&mut content, depth + 1)?);
    }
}

fn strip_closing_tag<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    text.strip_prefix("</")?.strip_prefix(name)?.strip_prefix('>')
}

fn element_value(name: &str, text: &str, children: Vec<(&str, Value)>) -> Value {
    if LIST_ELEMENTS.contains(&name) {
        Data::List(children.into_iter().map(|(_, value)| value).collect()).into()
    } else if children.is_empty() {
        parse(text).unwrap_or_else(|_| text.into())
    } else {
        Data::Object(children.into_iter().map(|(name, value)| Field::new(name, value)).collect()).into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::syntax::json::print;

    #[test]
    fn converts_elements_to_objects_and_lists() {
        let text = "$ x\n<monmap>\n <epoch>3</epoch><mons><mon><name>a</name></mon></mons><x/>\n</monmap>";
        let values: Vec<String> = find_values(text).iter().map(|(value, _)| print(value)).collect();
        assert_eq!(values, [r#"{ "epoch": 3, "mons": [{ "name": "a" }], "x": null }"#]);
        assert_eq!(find_values("<monmap><a>").len(), 0);
    }
}
