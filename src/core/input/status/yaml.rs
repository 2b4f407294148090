//! Parses the block-style YAML subset that Ceph, Ansible and Kubernetes print. The YAML can be surrounded by other
//! text, so it is recognized by the keys in `MARKER_KEYS`.

use crate::scenario::syntax::json::parse;
use crate::scenario::syntax::{Data, Field, Place, Value};

const NAMED: [&str; 5] = ["mons:", "daemon_type:", "service_type:", "ceph_version:", "clusterIP:"];

/// Enough for Kubernetes objects. Deeper values are ignored.
const DEPTH_MAX: usize = 32;

/// A key with its value, a bare value, or a list item marker (with empty `text`).
#[derive(Clone, Copy)]
struct Part<'a> {
    indent: usize,
    text: &'a str,
    line: u32,
}

/// Parses each run of YAML-like lines that contains a marker key. Several documents in one run become a list.
pub(super) fn values(text: &str) -> Vec<Value> {
    let mut found = Vec::new();
    if !NAMED.iter().any(|name| text.contains(name)) {
        return found;
    }
    let (mut run, mut documents, mut is_wanted) = (Vec::new(), Vec::new(), false);
    const END: &str = "the end";
    for (index, line) in text.lines().chain([END]).enumerate() {
        let inside = line.trim();
        if inside.is_empty() {
            continue;
        }
        if inside == "---" {
            blocks(&run, &mut documents);
            run.clear();
            continue;
        }
        if is_yaml(inside) {
            is_wanted |= NAMED.iter().any(|name| inside.trim_start_matches("- ").starts_with(name));
            push(&mut run, line, index as u32 + 1);
            continue;
        }
        if is_wanted {
            blocks(&run, &mut documents);
            found.push(if documents.len() == 1 {
                documents.swap_remove(0)
            } else {
                std::mem::take(&mut documents).into()
            });
        }
        (run, documents, is_wanted) = (Vec::new(), Vec::new(), false);
    }
    found
}

fn blocks(mut rest: &[Part<'_>], into: &mut Vec<Value>) {
    while let Some(first) = rest.first() {
        into.push(block(&mut rest, first.indent, 0));
    }
}

fn is_yaml(line: &str) -> bool {
    let line = line.split(" #").next().unwrap_or_default().trim_start_matches("- ");
    let name = line.split_once(": ").map_or_else(|| line.strip_suffix(':'), |(name, _)| Some(name));
    name.map_or(!line.contains(' '), |name| !name.contains([' ', '{', '[', '$']))
}

fn push<'a>(run: &mut Vec<Part<'a>>, line: &'a str, number: u32) {
    let mut text = line.trim_start();
    while let Some(rest) = text.strip_prefix('-').filter(|rest| rest.is_empty() || rest.starts_with(' ')) {
        run.push(Part { indent: line.len() - text.len(), text: "", line: number });
        text = rest.trim_start();
    }
    if !text.is_empty() {
        run.push(Part { indent: line.len() - text.len(), text: text.trim_end(), line: number });
    }
}

/// Parses the block at `indent`, and advances `rest` past it by at least one token.
fn block(rest: &mut &[Part<'_>], indent: usize, depth: usize) -> Value {
    let Some(first) = rest.first().copied() else { return Data::Null.into() };
    let place = Place { line: first.line, column: first.indent as u32 + 1 };
    let (mut items, mut fields) = (Vec::new(), Vec::new());
    while let Some((part, after)) = rest.split_first() {
        if part.indent < indent || part.indent == indent && part.text.is_empty() != first.text.is_empty() {
            break;
        }
        *rest = after;
        // Skip a token that is indented too deeply to have a parent.
        if part.indent > indent {
            continue;
        }
        // List items may have the same indentation as their key.
        let next = after.first().filter(|next| {
            next.indent > indent || next.indent == indent && next.text.is_empty() && !part.text.is_empty()
        });
        let inside = next.map(|next| next.indent).filter(|_| depth < DEPTH_MAX);
        let (name, said) = part.text.split_once(": ").or_else(|| Some((part.text.strip_suffix(':')?, ""))).unzip();
        let value = match inside {
            Some(inside) => block(rest, inside, depth + 1),
            None => scalar(said.unwrap_or(part.text).trim()),
        };
        let value = Value::new(Place { line: part.line, column: part.indent as u32 + 1 }, value.data);
        match name {
            Some(name) => fields.push(Field { name: name.trim_matches(['"', '\'']).to_owned(), at: value.at, value }),
            None if part.text.is_empty() => items.push(value),
            None if fields.is_empty() => return value,
            // Ignore a stray word or closing code fence after the mapping.
            None => {}
        }
    }
    Value::new(place, if first.text.is_empty() { Data::List(items) } else { Data::Object(fields) })
}

fn scalar(text: &str) -> Value {
    let is_quoted = text.starts_with(['"', '\'']);
    let text = if is_quoted { text } else { text.split(" #").next().unwrap_or_default().trim_end() };
    let inside = text.strip_prefix('\'').and_then(|text| text.strip_suffix('\''));
    inside.map(Value::from).or_else(|| parse(text).ok()).unwrap_or_else(|| text.into())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::syntax::json::print;

    #[test]
    fn what_is_nested_by_indents_is_read() {
        for (text, json) in [
            (
                "$ x\nmons:\n- name: a\n  rank: 0\n- name: 'b'\n",
                r#"{ "mons": [{ "name": "a", "rank": 0 }, { "name": "b" }] }"#,
            ),
            (
                "ok: [a] =>\n  msg:\n    mons:\n      - a\n    epoch: 1\n",
                r#"{ "ok": { "msg": { "mons": ["a"], "epoch": 1 } } }"#,
            ),
            (
                "---\ndaemon_type: mon\n---\ndaemon_type: mgr\n",
                r#"[{ "daemon_type": "mon" }, { "daemon_type": "mgr" }]"#,
            ),
            ("```yaml\nmons:\n- a # the first\nepoch: 1 # now\n```\n", r#"["```yaml", { "mons": ["a"], "epoch": 1 }]"#),
            ("nothing: here\n", ""),
        ] {
            let found: Vec<String> = values(text).iter().map(print).collect();
            assert_eq!(found.join(" "), json, "{text}");
        }
        let deep: String = (0..500).map(|depth| format!("{}a:\n", " ".repeat(depth))).collect();
        assert_eq!(values(&["mons:\n", &deep].concat()).len(), 1);
    }
}
