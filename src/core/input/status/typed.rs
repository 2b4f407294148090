//! Normalizes loosely written statements (`AT 12S KILL 0`, `12 sec`, curly quotes) to the syntax of the text format.

use crate::scenario::syntax::Number;

pub(super) fn first_word(line: &str) -> String {
    let line: String = line.chars().take(40).map(narrow).collect();
    let word = line.split([' ', '\t', ':', '=']).next().unwrap_or_default();
    word.to_ascii_lowercase()
}

/// Maps the full-width characters and punctuation of East Asian keyboards to ASCII, and Greek mu to the micro sign.
fn narrow(sign: char) -> char {
    match sign {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(sign as u32 - 0xfee0).unwrap_or(sign),
        '、' => ',',
        '。' => '.',
        'μ' => 'µ',
        _ => sign,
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
pub(super) fn normalize(line: &str, words: &[&str]) -> String {
    let mut out = String::new();
    let mut rest = line;
    let is_title = first_word(line) == "title";
    // Remember unclosed quote characters to avoid rescanning: a later occurrence cannot be closed either.
    let mut endless = String::new();
    while !rest.is_empty() {
        let is_opening = |at: usize| at == 0 || rest[..at].ends_with([' ', '\t', ':', '：']);
        let quoted = rest.char_indices().find_map(|(at, sign)| {
            let (_, closing) = QUOTES.iter().find(|(open, _)| *open == sign && is_opening(at))?;
            let inside = &rest[at + sign.len_utf8()..];
            let end = if endless.contains(sign) { None } else { end_of(inside, sign, closing) };
            if end.is_none() && !endless.contains(sign) {
                endless.push(sign);
            }
            Some((at, inside, end?))
        });
        let (before, inside) = match quoted {
            Some((at, inside, end)) => (&rest[..at], Some(&inside[..end])),
            None => (rest, None),
        };
        if is_title && out.is_empty() {
            let name = before.find([' ', '\t', ':', '：']).unwrap_or(before.len());
            out.push_str("title ");
            out.push_str(before[name..].trim_start_matches([' ', '\t', ':', '：']));
        } else {
            out.push_str(&plain(before, words, out.is_empty()));
        }
        let Some(text) = inside else { break };
        let is_plain = quoted.is_some_and(|(_, inside, _)| rest[..rest.len() - inside.len()].ends_with('"'));
        let text = if is_plain { text.to_owned() } else { text.trim().replace('\\', "\\\\").replace('"', "\\\"") };
        if !out.ends_with(' ') && !out.is_empty() {
            out.push(' ');
        }
        out.extend(["\"", &text, "\" "]);
        let after = quoted.map_or("", |(_, inside, end)| &inside[end..]);
        rest = after.strip_prefix(|_: char| true).unwrap_or_default().trim_start_matches(['.', ';', ',']);
    }
    out.trim_end().to_owned()
}

/// Returns the offset of the closing quote. Except in a `"` string, a quote before a letter or digit is an apostrophe.
fn end_of(inside: &str, open: char, closing: &str) -> Option<usize> {
    let mut is_escaped = false;
    for (at, sign) in inside.char_indices() {
        let next = inside[at + sign.len_utf8()..].chars().next();
        let is_end = closing.contains(sign) && (open == '"' || next.is_none_or(|next| !next.is_alphanumeric()));
        if is_end && !is_escaped {
            return Some(at);
        }
        is_escaped = sign == '\\' && !is_escaped;
    }
    None
}

/// Normalizes the words outside quotes.
fn plain(text: &str, known: &[&str], is_first: bool) -> String {
    let text: String = text.chars().map(narrow).collect();
    let text = text.replace('→', " -> ").replace(['–', '—'], "-");
    let mut words: Vec<String> = Vec::new();
    let mut parts = text.split_whitespace().peekable();
    while let Some(part) = parts.next() {
        let mut part = part;
        if is_first && words.is_empty() && !part.starts_with(|c: char| c.is_ascii_digit()) {
            // Split the keyword from its value, as in `monitors: 5`.
            let (name, value) = part.split_once([':', '=']).unwrap_or((part, ""));
            words.push(name.to_ascii_lowercase());
            if value.is_empty() {
                continue;
            }
            part = value;
        }
        let lower = part.to_lowercase();
        // Join a number and its unit, as in `12 s`.
        if part.ends_with(|c: char| c.is_ascii_digit())
            && let Some(unit) = parts.peek().map(|next| next.trim_end_matches(['.', ';', ',', ':']).to_lowercase())
            && unit_of(&unit).is_some()
            && let Some(time) = times(&[lower.as_str(), &unit].concat())
        {
            words.push(time);
            parts.next();
            continue;
        }
        let bare = lower.trim_end_matches(['.', ';', ',']);
        if let Some(time) = times(bare.trim_end_matches(':')) {
            words.push(time);
        } else if known.contains(&bare) {
            words.push(bare.to_owned());
        } else {
            // Split comma-separated lists, as in `quorum 1,2,3`.
            let part = part.trim_end_matches(['.', ';', ',']);
            words.extend(part.split(',').filter(|word| !word.is_empty()).map(str::to_owned));
        }
    }
    let mut said: Vec<String> = Vec::with_capacity(words.len());
    for word in words {
        // Join a time range, as in `20ms - 60ms`.
        if let [.., from, dash] = said.as_slice()
            && dash == "-"
            && [from, &word].iter().all(|end| time(end).is_some())
        {
            let range = [from, "..", &word].concat();
            said.truncate(said.len() - 2);
            said.push(range);
        } else {
            said.push(word);
        }
    }
    said.join(" ") + if said.is_empty() { "" } else { " " }
}

/// Returns the length of a time unit in microseconds.
fn unit_of(unit: &str) -> Option<u32> {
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
fn times(text: &str) -> Option<String> {
    let Some((from, to)) = text.split_once("...").or_else(|| text.split_once("..")).or_else(|| text.split_once('-'))
    else {
        return time(text);
    };
    let unit = to.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.' || c == ',');
    let from = time(from).or_else(|| time(&[from, unit].concat()))?;
    Some([&from, "..", &time(to)?].concat())
}

fn time(text: &str) -> Option<String> {
    let mut micros = 0_u64;
    let mut rest = text;
    while !rest.is_empty() {
        let digits = rest.find(|c: char| !c.is_ascii_digit() && c != '.' && c != ',')?;
        let end = rest[digits..].find(|c: char| c.is_ascii_digit()).map_or(rest.len(), |end| digits + end);
        let number = Number::parse(&rest[..digits].replace(',', "."))?;
        let part = number.scaled(unit_of(&rest[digits..end])?)?;
        micros = micros.checked_add(part)?;
        rest = &rest[end..];
    }
    let (scale, unit) =
        [(1_000_000, "s"), (1_000, "ms"), (1, "us")].into_iter().find(|(scale, _)| micros.is_multiple_of(*scale))?;
    (!text.is_empty()).then(|| format!("{}{unit}", micros / scale))
}

#[cfg(test)]
mod tests {
    use super::normalize;
    use crate::scenario::format::keywords::words;

    #[test]
    fn a_line_becomes_what_it_was_meant_to_be() {
        for (typed, written) in [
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
            assert_eq!(normalize(typed, &words()), written, "{typed}");
        }
    }
}
