//! Normalizes loosely written statements (`AT 12S KILL 0`, `12 sec`, curly quotes) to the syntax of the text format.

use crate::scenario::syntax::Number;

/// Returns the first word of `line` in lowercase, with full-width characters converted to ASCII.
pub(super) fn first_word(line: &str) -> String {
    let line: String = line.chars().take(40).map(to_half_width).collect();
    let word = line.split([' ', '\t', ':', '=']).next().unwrap_or_default();
    word.to_ascii_lowercase()
}

/// Maps the full-width characters and punctuation of East Asian keyboards to ASCII, and Greek mu to the micro sign.
fn to_half_width(c: char) -> char {
    match c {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(c as u32 - 0xfee0).unwrap_or(c),
        '、' => ',',
        '。' => '.',
        'μ' => 'µ',
        _ => c,
    }
}

/// Each opening quote, and the characters that can close it.
const QUOTES: [(char, &str); 12] = [
    ('"', "\""),
    ('“', "”“\""),
    ('”', "”"),
    ('„', "“”\""),
    ('«', "»"),
    ('»', "«"),
    ('‹', "›"),
    ('‘', "’"),
    ('‚', "‘’"),
    ('\'', "'"),
    ('「', "」"),
    ('＂', "＂"),
];

/// Normalizes one line. Only the first word, times and `keywords` are converted to lowercase.
pub(super) fn normalize(line: &str, keywords: &[&str]) -> String {
    let mut out = String::new();
    let mut rest = line;
    let is_title = first_word(line) == "title";
    // Remember unclosed quote characters to avoid rescanning: a later occurrence cannot be closed either.
    let mut unclosed_quotes = String::new();
    while !rest.is_empty() {
        let can_open_quote = |offset: usize| offset == 0 || rest[..offset].ends_with([' ', '\t', ':', '：']);
        let next_quotation = rest.char_indices().find_map(|(offset, c)| {
            let (_, closing_quotes) = QUOTES.iter().find(|(open, _)| *open == c && can_open_quote(offset))?;
            let content = &rest[offset + c.len_utf8()..];
            let closing_offset =
                if unclosed_quotes.contains(c) { None } else { find_closing_quote(content, c, closing_quotes) };
            if closing_offset.is_none() && !unclosed_quotes.contains(c) {
                unclosed_quotes.push(c);
            }
            Some((offset, content, closing_offset?))
        });
        let (unquoted, quoted_text) = match next_quotation {
            Some((offset, content, end)) => (&rest[..offset], Some(&content[..end])),
            None => (rest, None),
        };
        if is_title && out.is_empty() {
            let keyword_end = unquoted.find([' ', '\t', ':', '：']).unwrap_or(unquoted.len());
            out.push_str("title ");
            out.push_str(unquoted[keyword_end..].trim_start_matches([' ', '\t', ':', '：']));
        } else {
            out.push_str(&normalize_words(unquoted, keywords, out.is_empty()));
        }
        let Some(text) = quoted_text else { break };
        let is_ascii_quoted =
            next_quotation.is_some_and(|(_, content, _)| rest[..rest.len() - content.len()].ends_with('"'));
        let text =
            if is_ascii_quoted { text.to_owned() } else { text.trim().replace('\\', "\\\\").replace('"', "\\\"") };
        if !out.ends_with(' ') && !out.is_empty() {
            out.push(' ');
        }
        out.extend(["\"", &text, "\" "]);
        let from_closing_quote = next_quotation.map_or("", |(_, content, end)| &content[end..]);
        rest = from_closing_quote.strip_prefix(|_: char| true).unwrap_or_default().trim_start_matches(['.', ';', ',']);
    }
    out.trim_end().to_owned()
}

/// Returns the offset of the closing quote. Except in a `"` string, a quote before a letter or digit is an apostrophe.
fn find_closing_quote(content: &str, opening_quote: char, closing_quotes: &str) -> Option<usize> {
    let mut is_escaped = false;
    for (offset, c) in content.char_indices() {
        let next = content[offset + c.len_utf8()..].chars().next();
        let is_closing_quote =
            closing_quotes.contains(c) && (opening_quote == '"' || next.is_none_or(|next| !next.is_alphanumeric()));
        if is_closing_quote && !is_escaped {
            return Some(offset);
        }
        is_escaped = c == '\\' && !is_escaped;
    }
    None
}

/// Normalizes the words outside quotes.
fn normalize_words(text: &str, keywords: &[&str], starts_line: bool) -> String {
    let text: String = text.chars().map(to_half_width).collect();
    let text = text.replace('→', " -> ").replace(['–', '—'], "-");
    let mut words: Vec<String> = Vec::new();
    let mut parts = text.split_whitespace().peekable();
    while let Some(part) = parts.next() {
        let mut part = part;
        if starts_line && words.is_empty() && !part.starts_with(|c: char| c.is_ascii_digit()) {
            // Split the keyword from its value, as in `monitors: 5`.
            let (name, value) = part.split_once([':', '=']).unwrap_or((part, ""));
            words.push(name.to_ascii_lowercase());
            if value.is_empty() {
                continue;
            }
            part = value;
        }
        let lowercase = part.to_lowercase();
        // Join a number and its unit, as in `12 s`.
        if part.ends_with(|c: char| c.is_ascii_digit())
            && let Some(unit) = parts.peek().map(|next| next.trim_end_matches(['.', ';', ',', ':']).to_lowercase())
            && unit_micros(&unit).is_some()
            && let Some(time) = normalize_time_or_range(&[lowercase.as_str(), &unit].concat())
        {
            words.push(time);
            parts.next();
            continue;
        }
        let trimmed = lowercase.trim_end_matches(['.', ';', ',']);
        if let Some(time) = normalize_time_or_range(trimmed.trim_end_matches(':')) {
            words.push(time);
        } else if keywords.contains(&trimmed) {
            words.push(trimmed.to_owned());
        } else {
            // Split comma-separated lists, as in `quorum 1,2,3`.
            let part = part.trim_end_matches(['.', ';', ',']);
            words.extend(part.split(',').filter(|word| !word.is_empty()).map(str::to_owned));
        }
    }
    let mut merged_words: Vec<String> = Vec::with_capacity(words.len());
    for word in words {
        // Join a time range, as in `20ms - 60ms`.
        if let [.., from, dash] = merged_words.as_slice()
            && dash == "-"
            && [from, &word].iter().all(|bound| normalize_time(bound).is_some())
        {
            let range = [from, "..", &word].concat();
            merged_words.truncate(merged_words.len() - 2);
            merged_words.push(range);
        } else {
            merged_words.push(word);
        }
    }
    merged_words.join(" ") + if merged_words.is_empty() { "" } else { " " }
}

/// Returns the length of a time unit in microseconds.
fn unit_micros(unit: &str) -> Option<u32> {
    Some(match unit {
        "us" | "µs" | "usec" => 1,
        "ms" | "msec" | "millisecond" | "milliseconds" => 1_000,
        "s" | "sec" | "secs" | "second" | "seconds" | "sek" => 1_000_000,
        "m" | "min" | "mins" | "minute" | "minutes" => 60_000_000,
        "h" | "hour" | "hours" => 3_600_000_000,
        _ => return None,
    })
}

/// Normalizes a time or a time range: `12sec`, `1m30s`, `20-60ms`.
fn normalize_time_or_range(text: &str) -> Option<String> {
    let Some((from, to)) = text.split_once("...").or_else(|| text.split_once("..")).or_else(|| text.split_once('-'))
    else {
        return normalize_time(text);
    };
    let unit = to.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.' || c == ',');
    let from = normalize_time(from).or_else(|| normalize_time(&[from, unit].concat()))?;
    Some([&from, "..", &normalize_time(to)?].concat())
}

/// Rewrites a duration as a whole number of `s`, `ms` or `us`. For example, `1m30s` becomes `90s`.
fn normalize_time(text: &str) -> Option<String> {
    let mut total_us = 0_u64;
    let mut rest = text;
    while !rest.is_empty() {
        let unit_start = rest.find(|c: char| !c.is_ascii_digit() && c != '.' && c != ',')?;
        let end =
            rest[unit_start..].find(|c: char| c.is_ascii_digit()).map_or(rest.len(), |offset| unit_start + offset);
        let number = Number::parse(&rest[..unit_start].replace(',', "."))?;
        let part_us = number.scaled(unit_micros(&rest[unit_start..end])?)?;
        total_us = total_us.checked_add(part_us)?;
        rest = &rest[end..];
    }
    let (unit_us, unit) = [(1_000_000, "s"), (1_000, "ms"), (1, "us")]
        .into_iter()
        .find(|(unit_us, _)| total_us.is_multiple_of(*unit_us))?;
    (!text.is_empty()).then(|| format!("{}{unit}", total_us / unit_us))
}

#[cfg(test)]
mod tests {
    use super::normalize;
    use crate::scenario::format::keywords::all_keywords;

    #[test]
    fn normalizes_loosely_written_statements() {
        for (input, expected) in [
            ("Monitors 5", "monitors 5"),
            ("AT 12S KILL 0", "at 12s kill 0"),
            ("at 12 s kill 0.", "at 12s kill 0"),
            ("at 12sec kill mon.B;", "at 12s kill mon.B"),
            ("at 12,5s kill 0", "at 12500ms kill 0"),
            ("at 1m30s kill 0", "at 90s kill 0"),
            ("latency 20ms-60ms", "latency 20ms..60ms"),
            ("latency 20–60 ms", "latency 20ms..60ms"),
            ("latency 20000μs", "latency 20ms"),
            ("ｍｏｎｉｔｏｒｓ：５", "monitors 5"),
            ("monitors: a B c", "monitors a B c"),
            ("expect by 35s quorum 1,2,3", "expect by 35s quorum 1 2 3"),
            ("note 12s “It’s gone.”", "note 12s \"It’s gone.\""),
            ("note 12s 'It's gone.'", "note 12s \"It's gone.\""),
            ("note 12s „Weg.“", "note 12s \"Weg.\""),
            ("note 12 s « Parti \"là\" »", "note 12s \"Parti \\\"là\\\"\""),
            ("note 12 s \"12 S, Kill; \\\"0\\\".\"", "note 12s \"12 S, Kill; \\\"0\\\".\""),
            ("Title: At 12 S, Kill.", "title At 12 S, Kill."),
            ("at 12 s: kill 0", "at 12s kill 0"),
            ("at 1s cut 0 - 1", "at 1s cut 0 - 1"),
            ("at 1s cut 0 → 1", "at 1s cut 0 -> 1"),
        ] {
            assert_eq!(normalize(input, &all_keywords()), expected, "{input}");
        }
    }
}
