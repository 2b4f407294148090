//! Parses and prints JSON as a [`Value`]. Every error has a line and column.

use super::Number;
use super::cursor::Cursor;
use super::error::{DocError, quoted};
use super::value::{DEPTH_MAX, Data, Field, Value};
use crate::text::{Phrase, phrase};

pub fn parse(text: &str) -> Result<Value, DocError> {
    let mut cursor = Cursor::new(text);
    let value = parse_value(&mut cursor)?;
    cursor.skip_whitespace();
    if cursor.peek().is_none() { Ok(value) } else { Err(unexpected_char_error(&cursor, phrase::DocEnd)) }
}

/// Parses one value, and advances the cursor past it.
pub(crate) fn parse_value(cursor: &mut Cursor<'_>) -> Result<Value, DocError> {
    parse_value_at_depth(cursor, 0)
}

fn parse_value_at_depth(cursor: &mut Cursor<'_>, depth: usize) -> Result<Value, DocError> {
    cursor.skip_whitespace();
    let position = cursor.position;
    if depth >= DEPTH_MAX {
        return Err(DocError::new(position, phrase::DocTooDeep.with("most", DEPTH_MAX as u64)));
    }

    let data = match cursor.peek() {
        Some('{') => {
            let parse_member = |cursor: &mut Cursor<'_>| parse_field(cursor, depth + 1);
            Data::Object(parse_comma_separated(cursor, '}', phrase::DocCommaOrBrace, parse_member)?)
        }
        Some('[') => {
            let parse_element = |cursor: &mut Cursor<'_>| parse_value_at_depth(cursor, depth + 1);
            Data::List(parse_comma_separated(cursor, ']', phrase::DocCommaOrBracket, parse_element)?)
        }
        Some('"') => Data::Text(parse_string(cursor)?),
        Some('-' | '0'..='9') => parse_number(cursor)?,
        Some('a'..='z') => parse_literal(cursor)?,
        _ => return Err(unexpected_char_error(cursor, phrase::DocValue)),
    };
    Ok(Value::new(position, data))
}

fn parse_field(cursor: &mut Cursor<'_>, depth: usize) -> Result<Field, DocError> {
    cursor.skip_whitespace();
    let position = cursor.position;
    if cursor.peek() != Some('"') {
        return Err(unexpected_char_error(cursor, phrase::DocFieldName));
    }
    let name = parse_string(cursor)?;

    cursor.skip_whitespace();
    if !cursor.eat(':') {
        return Err(unexpected_char_error(cursor, phrase::DocColon));
    }

    let value = parse_value_at_depth(cursor, depth)?;
    Ok(Field { name, at: position, value })
}

/// Parses the comma-separated items of an array or object. The cursor must be at the opening delimiter.
fn parse_comma_separated<T>(
    cursor: &mut Cursor<'_>,
    closing_delimiter: char,
    expected_separator: Phrase,
    parse_item: impl Fn(&mut Cursor<'_>) -> Result<T, DocError>,
) -> Result<Vec<T>, DocError> {
    let mut items = Vec::new();
    cursor.next();
    cursor.skip_whitespace();

    while !cursor.eat(closing_delimiter) {
        if !items.is_empty() && !cursor.eat(',') {
            return Err(unexpected_char_error(cursor, expected_separator));
        }
        items.push(parse_item(cursor)?);
        cursor.skip_whitespace();
    }
    Ok(items)
}

fn parse_literal(cursor: &mut Cursor<'_>) -> Result<Data, DocError> {
    let position = cursor.position;
    let text = cursor.take_while(|c| c.is_ascii_alphanumeric());
    match text {
        "null" => Ok(Data::Null),
        "true" => Ok(Data::Bool(true)),
        "false" => Ok(Data::Bool(false)),
        _ => Err(DocError::unknown(position, phrase::DocValue, text, &["true", "false", "null"])),
    }
}

fn parse_number(cursor: &mut Cursor<'_>) -> Result<Data, DocError> {
    let position = cursor.position;
    let text = cursor.take_while(|c| matches!(c, '0'..='9' | '-' | '+' | '.' | 'e' | 'E'));
    if let Some(number) = Number::parse(text) {
        return Ok(Data::Number(number));
    }

    // Preserve the text of a number that is too large or too precise for `Number`. Reject malformed numbers.
    let unsigned_text = text.strip_prefix('-').unwrap_or(text);
    let ends_with_digit = unsigned_text.ends_with(|c: char| c.is_ascii_digit());
    let sign_count = unsigned_text.bytes().filter(|b| matches!(b, b'-' | b'+')).count();
    let dot_count = unsigned_text.bytes().filter(|b| *b == b'.').count();
    if ends_with_digit && unsigned_text.len() > 6 && sign_count < 2 && dot_count < 2 {
        return Ok(Data::Digits(text.to_owned()));
    }
    Err(DocError::expected(position, phrase::DocWord.with("word", text), phrase::DocNumber))
}

fn parse_string(cursor: &mut Cursor<'_>) -> Result<String, DocError> {
    let opening_quote_position = cursor.position;
    let mut text = String::new();
    cursor.next();
    loop {
        text.push_str(cursor.take_while(|c| c != '"' && c != '\\' && c >= ' '));
        let position = cursor.position;
        match cursor.next() {
            Some('"') => return Ok(text),
            Some('\\') => match cursor.next() {
                Some(c @ ('"' | '\\' | '/')) => text.push(c),
                Some('n') => text.push('\n'),
                Some('t') => text.push('\t'),
                Some('r') => text.push('\r'),
                Some('b') => text.push('\u{8}'),
                Some('f') => text.push('\u{c}'),
                Some('u') => text.push(parse_unicode_escape(cursor)?),
                _ => return Err(DocError::new(position, phrase::DocEscape)),
            },
            Some(_) => return Err(DocError::new(position, phrase::DocBrokenString)),
            None => return Err(DocError::new(opening_quote_position, phrase::DocOpenString)),
        }
    }
}

fn parse_unicode_escape(cursor: &mut Cursor<'_>) -> Result<char, DocError> {
    let first_code_unit = parse_hex_code_unit(cursor)?;
    let is_high_surrogate = (0xd800..0xdc00).contains(&first_code_unit);
    let mut lookahead = cursor.clone();
    if is_high_surrogate && lookahead.eat_str("\\u") {
        let surrogate_pair = [first_code_unit, parse_hex_code_unit(&mut lookahead)?];
        if let Some(Ok(c)) = char::decode_utf16(surrogate_pair).next() {
            *cursor = lookahead;
            return Ok(c);
        }
    }
    Ok(char::from_u32(first_code_unit.into()).unwrap_or(char::REPLACEMENT_CHARACTER))
}

fn parse_hex_code_unit(cursor: &mut Cursor<'_>) -> Result<u16, DocError> {
    let mut code_unit = 0;
    for _ in 0..4 {
        let position = cursor.position;
        let Some(digit) = cursor.next().and_then(|c| c.to_digit(16)) else {
            return Err(DocError::new(position, phrase::DocHexDigits));
        };
        code_unit = code_unit * 16 + digit as u16;
    }
    Ok(code_unit)
}

/// Creates an "expected X, found Y" error for the character at the cursor.
fn unexpected_char_error(cursor: &Cursor<'_>, expected: Phrase) -> DocError {
    let found = match cursor.peek() {
        Some(c) if c.is_control() => quoted(&String::from_iter(c.escape_default())),
        Some(c) => quoted(&c.to_string()),
        None => phrase::DocEnd.into(),
    };
    DocError::expected(cursor.position, found, expected)
}

pub fn print(value: &Value) -> String {
    match &value.data {
        Data::Null => "null".to_owned(),
        Data::Bool(flag) => flag.to_string(),
        Data::Number(number) => number.to_string(),
        Data::Digits(text) => text.clone(),
        Data::Text(text) => quote_and_escape(text),
        Data::List(items) => ["[", &print_joined(items, ", "), "]"].concat(),
        Data::Object(fields) if fields.is_empty() => "{}".to_owned(),
        Data::Object(fields) => ["{ ", &fields.iter().map(print_field).collect::<Vec<_>>().join(", "), " }"].concat(),
    }
}

fn print_joined(items: &[Value], separator: &str) -> String {
    items.iter().map(print).collect::<Vec<_>>().join(separator)
}

fn print_field(field: &Field) -> String {
    [&quote_and_escape(&field.name), ": ", &print(&field.value)].concat()
}

/// Pretty-prints a document with one line per top-level field, and one line per item in lists of objects.
pub(crate) fn print_document(value: &Value) -> String {
    let fields: Vec<String> = value.fields().iter().map(print_top_level_field).collect();
    ["{\n  ", &fields.join(",\n  "), "\n}\n"].concat()
}

fn print_top_level_field(field: &Field) -> String {
    let items = field.value.items();
    if !items.iter().any(|item| matches!(item.data, Data::Object(_))) {
        return print_field(field);
    }

    let name = quote_and_escape(&field.name);
    let item_lines = print_joined(items, ",\n    ");
    format!("{name}: [\n    {item_lines}\n  ]")
}

fn quote_and_escape(text: &str) -> String {
    let mut literal = String::from("\"");
    for c in text.chars() {
        match c {
            '"' => literal.push_str("\\\""),
            '\\' => literal.push_str("\\\\"),
            '\n' => literal.push_str("\\n"),
            '\t' => literal.push_str("\\t"),
            '\r' => literal.push_str("\\r"),
            c if c < ' ' => literal.push_str(&format!("\\u{:04x}", c as u32)),
            c => literal.push(c),
        }
    }
    literal.push('"');
    literal
}
