//! Locates and parses JSON that is embedded in arbitrary text.

use crate::scenario::Place;
use crate::scenario::syntax::json::{parse, parse_value};
use crate::scenario::syntax::{Cursor, Data, DocError, Value};

/// A top-level JSON object or list within a text.
pub(super) struct Piece<'a> {
    pub(super) text: &'a str,
    /// The byte offset in the enclosing text.
    pub(super) start: usize,
    place: Place,
}

struct Bracket {
    is_list: bool,
    start: usize,
    place: Place,
}

/// Finds the JSON fragments in one pass, tolerating malformed text around them. A closing bracket matches the nearest
/// open bracket of its kind. A string ends at the end of its line, unless the next line has an unmatched quote.
pub(super) fn pieces(text: &str) -> Vec<Piece<'_>> {
    let bytes = text.as_bytes();
    let mut found: Vec<Piece<'_>> = Vec::new();
    let mut open: Vec<Bracket> = Vec::new();
    let mut lists = 0;
    // The last offset whose position is known. Columns are counted incrementally from there.
    let (mut last, mut place) = (0, Place { line: 1, column: 1 });
    let (mut in_string, mut at) = (false, 0);
    while at < bytes.len() {
        match bytes[at] {
            b'\n' => {
                (place, last) = (Place { line: place.line + 1, column: 1 }, at + 1);
                in_string = in_string && text[at + 1..].lines().next().is_some_and(has_half_a_string);
            }
            b'\\' if bytes.get(at + 1).is_some_and(|next| *next != b'\n') => at += 1,
            b'"' => in_string = !in_string,
            _ if in_string => {}
            sign @ (b'{' | b'[') => {
                let is_list = sign == b'[';
                lists += usize::from(is_list);
                place.column += text[last..at].chars().count() as u32;
                last = at;
                open.push(Bracket { is_list, start: at, place });
            }
            sign @ (b'}' | b']') => {
                let of_its_kind = if sign == b']' { lists } else { open.len() - lists };
                while let Some(bracket) = (of_its_kind > 0).then(|| open.pop()).flatten() {
                    lists -= usize::from(bracket.is_list);
                    if bracket.is_list == (sign == b']') {
                        let whole = &text[bracket.start..=at];
                        if is_json(whole) {
                            found.truncate(found.partition_point(|piece| piece.start < bracket.start));
                            found.push(Piece { text: whole, start: bracket.start, place: bracket.place });
                        }
                        break;
                    }
                }
            }
            _ => {}
        }
        at += 1;
    }
    found
}

pub(super) fn has_half_a_string(line: &str) -> bool {
    line.replace("\\\"", "").matches('"').count() % 2 == 1
}

/// Returns whether bracketed text looks like JSON, as opposed to a shell prompt or log prefix.
fn is_json(text: &str) -> bool {
    let inside = text.trim_start_matches(|c: char| c.is_whitespace() || "[{".contains(c));
    inside.starts_with(['"', '\'', '\\']) || inside.starts_with("u'")
}

/// Larger values are skipped unless they mention monitors, because parsed values take many times the memory of their
/// text. An example is the OSD data in `ceph report`.
const BULK: usize = 1 << 18;

/// Replaces large objects and lists that do not mention monitors with `null`. Preserves line numbers.
fn without_bulk(text: &str) -> String {
    let mut out = String::new();
    let (mut open, mut in_string, mut is_escaped, mut from) = (Vec::new(), false, false, 0);
    for (at, sign) in text.bytes().enumerate() {
        match sign {
            _ if std::mem::take(&mut is_escaped) => {}
            b'\\' => is_escaped = true,
            b'"' => in_string = !in_string,
            _ if in_string => {}
            b'{' | b'[' => {
                out.push_str(&text[from..at]);
                from = at;
                open.push(out.len());
            }
            b'}' | b']' => {
                out.push_str(&text[from..=at]);
                from = at + 1;
                let Some(start) = open.pop() else { continue };
                let inside = &out[start..];
                if inside.len() > BULK && !inside.contains("\"mon") {
                    let lines = inside.matches('\n').count();
                    out.truncate(start);
                    out.push_str("null");
                    out.extend(std::iter::repeat_n('\n', lines));
                }
            }
            _ => {}
        }
    }
    out.push_str(&text[from..]);
    out
}

impl Piece<'_> {
    pub(super) fn value(&self) -> Result<Value, DocError> {
        let read = |text: &str| parse_value(&mut Cursor { rest: text, place: self.place });
        let whole = if self.text.len() > BULK { read(&without_bulk(self.text)).ok() } else { None };
        whole.map_or_else(|| read(self.text), Ok).or_else(|error| self.escaped().or_else(|| self.mended()).ok_or(error))
    }

    /// Parses JSON that was escaped for a string, such as `{\"name\": \"a\"}`.
    fn escaped(&self) -> Option<Value> {
        if !self.text[1..].trim_start().starts_with('\\') {
            return None;
        }
        let line = self.text.replace('\n', " ");
        let Data::Text(inside) = parse(&["\"", &line, "\""].concat()).ok()?.data else { return None };
        parse(&inside).ok()
    }

    /// Parses JSON that has Python syntax (`{'rank': 0, 'quorum': None}`), comments, or strings wrapped by an email
    /// client.
    fn mended(&self) -> Option<Value> {
        let mut out = String::with_capacity(self.text.len());
        let mut quote = None;
        let mut signs = self.text.chars().peekable();
        while let Some(sign) = signs.next() {
            match (quote, sign) {
                (None, '"' | '\'') => {
                    quote = Some(sign);
                    out.push('"');
                }
                (None, 'A'..='Z' | 'a'..='z') => {
                    let mut word = String::from(sign);
                    while let Some(next) = signs.next_if(char::is_ascii_alphanumeric) {
                        word.push(next);
                    }
                    out.push_str(match word.as_str() {
                        "True" => "true",
                        "False" => "false",
                        "None" => "null",
                        // Drop Python 2's Unicode string prefix.
                        "u" if signs.peek().is_some_and(|next| matches!(next, '"' | '\'')) => "",
                        other => other,
                    });
                }
                // Skip an annotation such as `<-- here`, `# …` or `// …`.
                (None, '<' | '#' | '/') => while signs.next_if(|next| *next != '\n').is_some() {},
                (Some(open), _) if sign == open => {
                    quote = None;
                    out.push('"');
                }
                (Some(_), '"') => out.push_str("\\\""),
                (Some(_), '\\') if signs.peek() == Some(&'\'') => {}
                (Some(_), '\\') => {
                    out.push(sign);
                    out.extend(signs.next());
                }
                (Some(_), '\n') => {
                    out.truncate(out.trim_end().len());
                    out.push(' ');
                    while signs.next_if(|next| next.is_whitespace()).is_some() {}
                }
                _ => out.push(sign),
            }
        }
        parse(&out).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::syntax::json::print;

    #[test]
    fn what_is_long_and_not_of_monitors_is_left_out() {
        let osds = r#"{ "osd": 1, "uuid": "]\"x" },"#.repeat(BULK / 20);
        let text = format!("{{ \"osds\": [\n{osds} 0\n], \"monmap\": {{ \"epoch\": 3 }},\n\"x\": }}");
        let left = without_bulk(&text);
        assert_eq!(left, "{ \"osds\": null\n\n, \"monmap\": { \"epoch\": 3 },\n\"x\": }");
    }

    #[test]
    fn json_is_found_among_other_things() {
        for (text, inside) in [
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
            let found = pieces(text);
            let values: Vec<String> = found.iter().filter_map(|piece| Some(print(&piece.value().ok()?))).collect();
            assert_eq!(values.join(" "), inside, "{text}");
        }
    }
}
