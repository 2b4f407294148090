//! Parses and prints JSON as a [`Value`]. Every error has a line and column.

use super::cursor::Cursor;
use super::error::{DocError, quoted};
use super::value::{DEPTH_MAX, Data, Field, Number, Value};
use crate::text::Phrase;

pub fn parse(text: &str) -> Result<Value, DocError> {
    let mut cursor = Cursor::new(text);
    let value = parse_value(&mut cursor)?;
    cursor.skip_blanks();
    if cursor.peek().is_none() { Ok(value) } else { Err(expected(&cursor, Phrase::DocEnd)) }
}

/// Parses one value, and advances the cursor past it.
pub(crate) fn parse_value(cursor: &mut Cursor<'_>) -> Result<Value, DocError> {
    value(cursor, 0)
}

fn value(cursor: &mut Cursor<'_>, depth: usize) -> Result<Value, DocError> {
    cursor.skip_blanks();
    let at = cursor.place;
    if depth >= DEPTH_MAX {
        return Err(DocError::new(at, Phrase::DocTooDeep.with("most", DEPTH_MAX as u64)));
    }
    let data = match cursor.peek() {
        Some('{') => {
            let field = |cursor: &mut Cursor<'_>| field(cursor, depth + 1);
            Data::Object(several(cursor, '}', Phrase::DocCommaOrBrace, field)?)
        }
        Some('[') => {
            let item = |cursor: &mut Cursor<'_>| value(cursor, depth + 1);
            Data::List(several(cursor, ']', Phrase::DocCommaOrBracket, item)?)
        }
        Some('"') => Data::Text(string(cursor)?),
        Some('-' | '0'..='9') => number(cursor)?,
        Some('a'..='z') => word(cursor)?,
        _ => return Err(expected(cursor, Phrase::DocValue)),
    };
    Ok(Value::new(at, data))
}

fn field(cursor: &mut Cursor<'_>, depth: usize) -> Result<Field, DocError> {
    cursor.skip_blanks();
    let at = cursor.place;
    if cursor.peek() != Some('"') {
        return Err(expected(cursor, Phrase::DocFieldName));
    }
    let name = string(cursor)?;
    cursor.skip_blanks();
    if !cursor.take(':') {
        return Err(expected(cursor, Phrase::DocColon));
    }
    Ok(Field { name, at, value: value(cursor, depth)? })
}

fn several<T>(
    cursor: &mut Cursor<'_>,
    close: char,
    missing: Phrase,
    read: impl Fn(&mut Cursor<'_>) -> Result<T, DocError>,
) -> Result<Vec<T>, DocError> {
    let mut all = Vec::new();
    cursor.next();
    cursor.skip_blanks();
    while !cursor.take(close) {
        if !all.is_empty() && !cursor.take(',') {
            return Err(expected(cursor, missing));
        }
        all.push(read(cursor)?);
        cursor.skip_blanks();
    }
    Ok(all)
}

fn word(cursor: &mut Cursor<'_>) -> Result<Data, DocError> {
    let at = cursor.place;
    let text = cursor.take_while(|c| c.is_ascii_alphanumeric());
    match text {
        "null" => Ok(Data::Null),
        "true" => Ok(Data::Bool(true)),
        "false" => Ok(Data::Bool(false)),
        _ => Err(DocError::unknown(at, Phrase::DocValue, text, &["true", "false", "null"])),
    }
}

fn number(cursor: &mut Cursor<'_>) -> Result<Data, DocError> {
    let at = cursor.place;
    let text = cursor.take_while(|c| matches!(c, '0'..='9' | '-' | '+' | '.' | 'e' | 'E'));
    if let Some(number) = Number::parse(text) {
        return Ok(Data::Number(number));
    }
    // Keep a number that is too large or too precise for `Number` as written. Anything else is a typo.
    let digits = text.strip_prefix('-').unwrap_or(text);
    let ends_well = digits.ends_with(|c: char| c.is_ascii_digit());
    let signs = digits.bytes().filter(|b| matches!(b, b'-' | b'+')).count();
    let points = digits.bytes().filter(|b| *b == b'.').count();
    if ends_well && digits.len() > 6 && signs < 2 && points < 2 {
        return Ok(Data::Digits(text.to_owned()));
    }
    Err(DocError::expected(at, Phrase::DocWord.with("word", text), Phrase::DocNumber))
}

fn string(cursor: &mut Cursor<'_>) -> Result<String, DocError> {
    let start = cursor.place;
    let mut text = String::new();
    cursor.next();
    loop {
        text.push_str(cursor.take_while(|c| c != '"' && c != '\\' && c >= ' '));
        let at = cursor.place;
        match cursor.next() {
            Some('"') => return Ok(text),
            Some('\\') => match cursor.next() {
                Some(c @ ('"' | '\\' | '/')) => text.push(c),
                Some('n') => text.push('\n'),
                Some('t') => text.push('\t'),
                Some('r') => text.push('\r'),
                Some('b') => text.push('\u{8}'),
                Some('f') => text.push('\u{c}'),
                Some('u') => text.push(unicode_escape(cursor)?),
                _ => return Err(DocError::new(at, Phrase::DocEscape)),
            },
            Some(_) => return Err(DocError::new(at, Phrase::DocBrokenString)),
            None => return Err(DocError::new(start, Phrase::DocOpenString)),
        }
    }
}

fn unicode_escape(cursor: &mut Cursor<'_>) -> Result<char, DocError> {
    let first = hex4(cursor)?;
    let mut ahead = cursor.clone();
    if (0xd800..0xdc00).contains(&first) && ahead.take('\\') && ahead.take('u') {
        let pair = [first, hex4(&mut ahead)?];
        if let Some(Ok(c)) = char::decode_utf16(pair).next() {
            *cursor = ahead;
            return Ok(c);
        }
    }
    Ok(char::from_u32(first.into()).unwrap_or(char::REPLACEMENT_CHARACTER))
}

fn hex4(cursor: &mut Cursor<'_>) -> Result<u16, DocError> {
    let mut code = 0;
    for _ in 0..4 {
        let at = cursor.place;
        let digit =
            cursor.next().and_then(|c| c.to_digit(16)).ok_or_else(|| DocError::new(at, Phrase::DocHexDigits))?;
        code = code * 16 + digit as u16;
    }
    Ok(code)
}

fn expected(cursor: &Cursor<'_>, what: Phrase) -> DocError {
    let mut word = String::new();
    match cursor.peek() {
        Some(c) if c.is_control() => word.extend(c.escape_default()),
        c => word.extend(c),
    }
    let found = if word.is_empty() { Phrase::DocEnd.into() } else { quoted(&word) };
    DocError::expected(cursor.place, found, what)
}

pub fn print(value: &Value) -> String {
    match &value.data {
        Data::Null => "null".to_owned(),
        Data::Bool(yes) => yes.to_string(),
        Data::Number(number) => number.to_string(),
        Data::Digits(text) => text.clone(),
        Data::Text(text) => print_string(text),
        Data::List(items) => ["[", &print_all(items, ", "), "]"].concat(),
        Data::Object(fields) if fields.is_empty() => "{}".to_owned(),
        Data::Object(fields) => ["{ ", &fields.iter().map(print_field).collect::<Vec<_>>().join(", "), " }"].concat(),
    }
}

fn print_all(items: &[Value], between: &str) -> String {
    items.iter().map(print).collect::<Vec<_>>().join(between)
}

fn print_field(field: &Field) -> String {
    [&print_string(&field.name), ": ", &print(&field.value)].concat()
}

/// Pretty-prints a document with one line per top-level field, and one line per item in lists of objects.
pub fn print_document(value: &Value) -> String {
    let is_object = |item: &Value| matches!(item.data, Data::Object(_));
    let fields = value.fields().iter().map(|field| {
        let items = field.value.items();
        if !items.iter().any(is_object) {
            return print_field(field);
        }
        let (name, items) = (print_string(&field.name), print_all(items, ",\n    "));
        format!("{name}: [\n    {items}\n  ]")
    });
    ["{\n  ", &fields.collect::<Vec<_>>().join(",\n  "), "\n}\n"].concat()
}

fn print_string(text: &str) -> String {
    let mut out = String::from("\"");
    for c in text.chars() {
        match c {
            '"' => out.push_str("\\\""),
            '\\' => out.push_str("\\\\"),
            '\n' => out.push_str("\\n"),
            '\t' => out.push_str("\\t"),
            '\r' => out.push_str("\\r"),
            c if c < ' ' => out.push_str(&format!("\\u{:04x}", c as u32)),
            c => out.push(c),
        }
    }
    out.push('"');
    out
}
