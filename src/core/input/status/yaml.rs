//! Parses the block-style YAML subset that Ceph, Ansible and Kubernetes print. The YAML can be surrounded by other
//! text, so it is recognized by the keys in `MARKER_KEYS`.

use crate::scenario::syntax::json::parse;
use crate::scenario::syntax::{Data, Field, Place, Value};

/// Keys that identify YAML about Ceph. YAML without any of them is ignored.
const MARKER_KEYS: [&str; 5] = ["mons:", "daemon_type:", "service_type:", "ceph_version:", "clusterIP:"];

/// Maximum nesting depth, which is enough for Kubernetes objects. Deeper values are ignored.
const MAX_DEPTH: usize = 32;

/// A key with its value, a bare value, or a list item marker (with empty `text`).
#[derive(Clone, Copy)]
struct Token<'a> {
    indent: usize,
    text: &'a str,
    line: u32,
}

/// Parses each group of consecutive YAML-like lines that contains one of `MARKER_KEYS`. A group with several documents
/// becomes a list.
pub(super) fn find_values(text: &str) -> Vec<Value> {
    let mut values = Vec::new();
    if !MARKER_KEYS.iter().any(|key| text.contains(key)) {
        return values;
    }
    let (mut tokens, mut documents, mut has_marker) = (Vec::new(), Vec::new(), false);
    // Append a line that is not YAML, so that the loop also parses the last group.
    const SENTINEL_LINE: &str = "the end";
    for (index, line) in text.lines().chain([SENTINEL_LINE]).enumerate() {
        let trimmed = line.trim();
        if trimmed.is_empty() {
            continue;
        }
        if trimmed == "---" {
            parse_blocks(&tokens, &mut documents);
            tokens.clear();
            continue;
        }
        if looks_like_yaml(trimmed) {
            has_marker |= MARKER_KEYS.iter().any(|key| trimmed.trim_start_matches("- ").starts_with(key));
            tokenize_line(&mut tokens, line, index as u32 + 1);
            continue;
        }
        if has_marker {
            parse_blocks(&tokens, &mut documents);
            values.push(if documents.len() == 1 {
                documents.swap_remove(0)
            } else {
                std::mem::take(&mut documents).into()
            });
        }
        (tokens, documents, has_marker) = (Vec::new(), Vec::new(), false);
    }
    values
}

fn parse_blocks(mut rest: &[Token<'_>], values: &mut Vec<Value>) {
    while let Some(first_token) = rest.first() {
        values.push(parse_block(&mut rest, first_token.indent, 0));
    }
}

fn looks_like_yaml(line: &str) -> bool {
    let line = line.split(" #").next().unwrap_or_default().trim_start_matches("- ");
    let key = line.split_once(": ").map_or_else(|| line.strip_suffix(':'), |(key, _)| Some(key));
    key.map_or(!line.contains(' '), |key| !key.contains([' ', '{', '[', '$']))
}

fn tokenize_line<'a>(tokens: &mut Vec<Token<'a>>, line: &'a str, line_number: u32) {
    let mut text = line.trim_start();
    while let Some(rest) = text.strip_prefix('-').filter(|rest| rest.is_empty() || rest.starts_with(' ')) {
        tokens.push(Token { indent: line.len() - text.len(), text: "", line: line_number });
        text = rest.trim_start();
    }
    if !text.is_empty() {
        tokens.push(Token { indent: line.len() - text.len(), text: text.trim_end(), line: line_number });
    }
}

/// Parses the block at `indent`, and advances `rest` past it by at least one token.
fn parse_block(rest: &mut &[Token<'_>], indent: usize, depth: usize) -> Value {
    let Some(first_token) = rest.first().copied() else { return Data::Null.into() };
    let position = Place { line: first_token.line, column: first_token.indent as u32 + 1 };
    let (mut items, mut fields) = (Vec::new(), Vec::new());
    while let Some((token, later_tokens)) = rest.split_first() {
        if token.indent < indent || token.indent == indent && token.text.is_empty() != first_token.text.is_empty() {
            break;
        }
        *rest = later_tokens;
        // Skip a token that is indented too deeply to have a parent.
        if token.indent > indent {
            continue;
        }
        // List items may have the same indentation as their key.
        let child_token = later_tokens.first().filter(|child_token| {
            child_token.indent > indent
                || child_token.indent == indent && child_token.text.is_empty() && !token.text.is_empty()
        });
        let child_indent = child_token.map(|child| child.indent).filter(|_| depth < MAX_DEPTH);
        let (name, value_text) =
            token.text.split_once(": ").or_else(|| Some((token.text.strip_suffix(':')?, ""))).unzip();
        let value = match child_indent {
            Some(child_indent) => parse_block(rest, child_indent, depth + 1),
            None => parse_scalar(value_text.unwrap_or(token.text).trim()),
        };
        let value = Value::new(Place { line: token.line, column: token.indent as u32 + 1 }, value.data);
        match name {
            Some(name) => fields.push(Field { name: name.trim_matches(['"', '\'']).to_owned(), at: value.at, value }),
            None if token.text.is_empty() => items.push(value),
            None if fields.is_empty() => return value,
            // Ignore a stray word or closing code fence after the mapping.
            None => {}
        }
    }
    Value::new(position, if first_token.text.is_empty() { Data::List(items) } else { Data::Object(fields) })
}

fn parse_scalar(text: &str) -> Value {
    let is_quoted = text.starts_with(['"', '\'']);
    let text = if is_quoted { text } else { text.split(" #").next().unwrap_or_default().trim_end() };
    let unquoted = text.strip_prefix('\'').and_then(|text| text.strip_suffix('\''));
    unquoted.map(Value::from).or_else(|| parse(text).ok()).unwrap_or_else(|| text.into())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::syntax::json::print;

    #[test]
    fn parses_nested_blocks() {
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
            let values: Vec<String> = find_values(text).iter().map(print).collect();
            assert_eq!(values.join(" "), json, "{text}");
        }
        let deeply_nested: String = (0..500).map(|depth| format!("{}a:\n", " ".repeat(depth))).collect();
        assert_eq!(find_values(&["mons:\n", &deeply_nested].concat()).len(), 1);
    }
}
