//! Locates and parses JSON that is embedded in arbitrary text.

use std::iter::Peekable;
use std::str::Chars;

use super::spans::OutputSpan;
use crate::scenario::syntax::json::{parse, parse_value};
use crate::scenario::syntax::{Cursor, Data, DocError, Position, Value};

/// A top-level JSON object or list within a text.
pub(super) struct Fragment<'a> {
    pub(super) text: &'a str,
    /// The byte offset in the enclosing text.
    pub(super) start: usize,
    position: Position,
}

/// A `{` or `[` whose closing bracket has not been reached yet.
struct OpenBracket {
    is_list: bool,
    start: usize,
    position: Position,
}

#[derive(Default)]
struct BracketStack {
    brackets: Vec<OpenBracket>,
    list_count: usize,
}

impl BracketStack {
    fn open(&mut self, bracket: OpenBracket) {
        self.list_count += usize::from(bracket.is_list);
        self.brackets.push(bracket);
    }

    /// Returns the nearest open bracket of the given kind, and discards those that were opened after it. Does nothing
    /// if there is none.
    fn close(&mut self, is_list: bool) -> Option<OpenBracket> {
        let matching_count = if is_list { self.list_count } else { self.brackets.len() - self.list_count };
        if matching_count == 0 {
            return None;
        }

        loop {
            let bracket = self.brackets.pop()?;
            self.list_count -= usize::from(bracket.is_list);
            if bracket.is_list == is_list {
                return Some(bracket);
            }
        }
    }
}

/// Finds the JSON fragments in one pass, tolerating malformed text around them. A closing bracket matches the nearest
/// open bracket of its kind. A string ends at the end of its line, unless the next line has an unmatched quote.
pub(super) fn find_fragments(text: &str) -> Vec<Fragment<'_>> {
    let bytes = text.as_bytes();
    let mut fragments: Vec<Fragment<'_>> = Vec::new();
    let mut brackets = BracketStack::default();
    // `position` is the line and column at `position_offset`. Advance both together to avoid recounting long lines.
    let mut position = Position { line: 1, column: 1 };
    let mut position_offset = 0;
    let mut in_string = false;

    let mut offset = 0;
    while offset < bytes.len() {
        match bytes[offset] {
            b'\n' => {
                position = Position { line: position.line + 1, column: 1 };
                position_offset = offset + 1;
                in_string = in_string && text[offset + 1..].lines().next().is_some_and(has_unmatched_quote);
            }
            b'\\' if bytes.get(offset + 1).is_some_and(|next| *next != b'\n') => offset += 1,
            b'"' => in_string = !in_string,
            byte @ (b'{' | b'[') if !in_string => {
                position.column += text[position_offset..offset].chars().count() as u32;
                position_offset = offset;
                brackets.open(OpenBracket { is_list: byte == b'[', start: offset, position });
            }
            byte @ (b'}' | b']') if !in_string => {
                if let Some(OpenBracket { start, position, .. }) = brackets.close(byte == b']')
                    && looks_like_json(&text[start..=offset])
                {
                    // Drop the fragments that this one encloses.
                    fragments.truncate(fragments.partition_point(|fragment| fragment.start < start));
                    fragments.push(Fragment { text: &text[start..=offset], start, position });
                }
            }
            _ => {}
        }
        offset += 1;
    }
    fragments
}

pub(super) fn has_unmatched_quote(line: &str) -> bool {
    line.replace("\\\"", "").matches('"').count() % 2 == 1
}

/// Returns whether bracketed text looks like JSON, as opposed to a shell prompt or log prefix.
fn looks_like_json(text: &str) -> bool {
    let inner = text.trim_start_matches(|c: char| c.is_whitespace() || "[{".contains(c));
    inner.starts_with(['"', '\'', '\\']) || inner.starts_with("u'")
}

/// Maximum size of a JSON value that does not mention monitors. Larger values, such as the OSD data in `ceph report`,
/// are skipped, because parsing takes many times the memory of the text.
const MAX_UNRELATED_BYTES: usize = 1 << 18;

/// Replaces large objects and lists that do not mention monitors with `null`. Preserves line numbers.
fn prune_large_values(text: &str) -> String {
    let mut out = String::new();
    let mut open_bracket_offsets = Vec::new();
    let mut copied_until = 0;
    let mut in_string = false;
    let mut is_escaped = false;

    for (offset, byte) in text.bytes().enumerate() {
        if is_escaped {
            is_escaped = false;
            continue;
        }
        match byte {
            b'\\' => is_escaped = true,
            b'"' => in_string = !in_string,
            b'{' | b'[' if !in_string => {
                out.push_str(&text[copied_until..offset]);
                copied_until = offset;
                open_bracket_offsets.push(out.len());
            }
            b'}' | b']' if !in_string => {
                out.push_str(&text[copied_until..=offset]);
                copied_until = offset + 1;
                let Some(start) = open_bracket_offsets.pop() else { continue };
                let value_text = &out[start..];
                if value_text.len() > MAX_UNRELATED_BYTES && !value_text.contains("\"mon") {
                    let newline_count = value_text.matches('\n').count();
                    out.truncate(start);
                    out.push_str("null");
                    out.extend(std::iter::repeat_n('\n', newline_count));
                }
            }
            _ => {}
        }
    }
    out.push_str(&text[copied_until..]);
    out
}

/// Decodes the contents of a JSON string, given without its quotes.
pub(super) fn unescape(escaped: &str) -> Option<String> {
    match parse(&["\"", escaped, "\""].concat()).ok()?.data {
        Data::Text(text) => Some(text),
        _ => None,
    }
}

impl Fragment<'_> {
    pub(super) fn span(&self) -> OutputSpan {
        OutputSpan::of_text(self.text, self.position.line, self.position.column as usize)
    }

    /// The byte offset of the fragment's end in the enclosing text.
    pub(super) fn end(&self) -> usize {
        self.start + self.text.len()
    }

    /// Parses Ceph's output. Large values that do not mention monitors become `null`.
    pub(super) fn parse_pruned(&self) -> Result<Value, DocError> {
        if self.text.len() > MAX_UNRELATED_BYTES
            && let Ok(value) = self.parse_strict(&prune_large_values(self.text))
        {
            return Ok(value);
        }
        self.parse()
    }

    pub(super) fn parse(&self) -> Result<Value, DocError> {
        match self.parse_strict(self.text) {
            Ok(value) => Ok(value),
            Err(error) => self.parse_escaped().or_else(|| self.parse_lenient()).ok_or(error),
        }
    }

    fn parse_strict(&self, text: &str) -> Result<Value, DocError> {
        parse_value(&mut Cursor { rest: text, position: self.position })
    }

    /// Parses JSON that was escaped for a string, such as `{\"name\": \"a\"}`.
    fn parse_escaped(&self) -> Option<Value> {
        if !self.text[1..].trim_start().starts_with('\\') {
            return None;
        }
        let unescaped = unescape(&self.text.replace('\n', " "))?;
        parse(&unescaped).ok()
    }

    /// Parses JSON that has Python syntax (`{'rank': 0, 'quorum': None}`), comments, or strings wrapped by an email
    /// client.
    fn parse_lenient(&self) -> Option<Value> {
        let mut out = String::with_capacity(self.text.len());
        let mut chars = self.text.chars().peekable();
        while let Some(c) = chars.next() {
            match c {
                '"' | '\'' => convert_string(c, &mut chars, &mut out),
                'A'..='Z' | 'a'..='z' => convert_word(c, &mut chars, &mut out),
                // Skip an annotation such as `<-- here`, `# …` or `// …`.
                '<' | '#' | '/' => while chars.next_if(|next| *next != '\n').is_some() {},
                _ => out.push(c),
            }
        }
        parse(&out).ok()
    }
}

/// Reads the rest of a string that began with `quote`, and appends it to `out` as a JSON string on one line.
fn convert_string(quote: char, chars: &mut Peekable<Chars<'_>>, out: &mut String) {
    out.push('"');
    while let Some(c) = chars.next() {
        if c == quote {
            out.push('"');
            return;
        }
        match c {
            '"' => out.push_str("\\\""),
            // JSON has no escape for an apostrophe.
            '\\' if chars.peek() == Some(&'\'') => out.extend(chars.next()),
            '\\' => {
                out.push(c);
                out.extend(chars.next());
            }
            '\n' => {
                out.truncate(out.trim_end().len());
                out.push(' ');
                while chars.next_if(|next| next.is_whitespace()).is_some() {}
            }
            _ => out.push(c),
        }
    }
}

/// Reads the rest of a word that began with `first`, and appends its JSON equivalent to `out`.
fn convert_word(first: char, chars: &mut Peekable<Chars<'_>>, out: &mut String) {
    let mut word = String::from(first);
    while let Some(next) = chars.next_if(char::is_ascii_alphanumeric) {
        word.push(next);
    }

    out.push_str(match word.as_str() {
        "True" => "true",
        "False" => "false",
        "None" => "null",
        // Drop Python 2's Unicode string prefix.
        "u" if matches!(chars.peek(), Some('"' | '\'')) => "",
        other => other,
    });
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::syntax::json::print;

    #[test]
    fn prunes_large_values_without_monitors() {
        let osds = r#"{ "osd": 1, "uuid": "]\"x" },"#.repeat(MAX_UNRELATED_BYTES / 20);
        let text = format!("{{ \"osds\": [\n{osds} 0\n], \"monmap\": {{ \"epoch\": 3 }},\n\"x\": }}");
        let pruned = prune_large_values(&text);
        assert_eq!(pruned, "{ \"osds\": null\n\n, \"monmap\": { \"epoch\": 3 },\n\"x\": }");
    }

    #[test]
    fn finds_json_in_surrounding_text() {
        for (text, expected) in [
            ("[root@a ~]# ceph\n{\"a\": [1]}\n[root@a ~]#", "{ \"a\": [1] }"),
            ("x { y\n{\"a\": \"}\"} z", "{ \"a\": \"}\" }"),
            ("stdout: '{\"a\": 1}'", "{ \"a\": 1 }"),
            ("log {\\\"a\\\": \\\"b\\\"}", "{ \"a\": \"b\" }"),
            ("{u'a': 'a \"b\"', 'b': [None, True]}", "{ \"a\": \"a \\\"b\\\"\", \"b\": [null, true] }"),
            ("{\"a\": \"2015-06-08\n  15:03\"}", "{ \"a\": \"2015-06-08 15:03\" }"),
            ("{\"a\": 1, <-- it's here\n\"b\": 2 // and here\n}", "{ \"a\": 1, \"b\": 2 }"),
            ("[{\"a\": 1}] {\"b\": 2}", "[{ \"a\": 1 }] { \"b\": 2 }"),
            ("{Quorum:[0 2] a:{}}", ""),
        ] {
            let fragments = find_fragments(text);
            let values: Vec<String> =
                fragments.iter().filter_map(|fragment| Some(print(&fragment.parse().ok()?))).collect();
            assert_eq!(values.join(" "), expected, "{text}");
        }
    }
}
