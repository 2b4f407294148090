//! Strips the formatting that emails, tickets and tools add to Ceph's output: quote markers, line prefixes, colors and
//! HTML. Line numbers are preserved where possible, so that errors point to the right line.

use super::objects::has_unmatched_quote;
use crate::text::colors::strip_colors;

/// Returns the text with all recognized formatting removed.
pub fn strip_formatting(text: &str) -> String {
    let mut text = strip_colors(text);
    if ["&quot;", "&nbsp;", "<br", "<span", "<pre", "<td", "&#34;"].iter().any(|marker| text.contains(marker)) {
        text = decode_html_entities(strip_html_tags(&text));
    }
    if ["\\_", "\\["].iter().any(|escape| text.contains(escape)) {
        text = unescape_markdown(&text);
    }
    text = text.replace(['“', '”', '„', '«', '»'], "\"");
    if ["| mon.", "│"].iter().any(|marker| text.contains(marker)) {
        text = strip_table_borders(&text);
    }

    text = strip_line_numbers(&text);
    text = strip_quote_markers(&text);
    text = group_by_host(&text);
    text = strip_log_prefix(&text);
    rejoin_wrapped_lines(&text)
}

/// Removes Markdown escapes, as in `last\_changed` or `\[v2:10.0.0.1:3300/0\]`. JSON's own escapes use other
/// characters, so they are kept.
fn unescape_markdown(text: &str) -> String {
    const ESCAPED_CHARS: [&str; 7] = ["_", "[", "]", "*", "-", ">", "#"];
    ESCAPED_CHARS.iter().fold(text.to_owned(), |text, c| text.replace(&["\\", c].concat(), c))
}

fn strip_html_tags(text: &str) -> String {
    const MAX_TAG_BYTES: usize = 200;
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, after_bracket)) = rest.split_once('<') {
        out.push_str(before);
        if after_bracket.starts_with(|c: char| c.is_ascii_alphabetic() || c == '/')
            && let Some(tag_end) = after_bracket.bytes().take(MAX_TAG_BYTES).position(|byte| byte == b'>')
        {
            // Separate table cells with a space.
            if after_bracket.starts_with("td") || after_bracket.starts_with("th") {
                out.push(' ');
            }
            rest = &after_bracket[tag_end + 1..];
        } else {
            out.push('<');
            rest = after_bracket;
        }
    }
    out.push_str(rest);
    out
}

fn decode_html_entities(text: String) -> String {
    const ENTITIES: [(&str, &str); 7] = [
        ("&quot;", "\""),
        ("&#34;", "\""),
        ("&nbsp;", " "),
        ("&#39;", "'"),
        ("&lt;", "<"),
        ("&gt;", ">"),
        ("&amp;", "&"),
    ];
    ENTITIES.iter().fold(text, |text, (entity, decoded)| text.replace(entity, decoded))
}

/// Rejoins JSON lines that a terminal wrapped at a fixed width, possibly inside a word.
fn rejoin_wrapped_lines(text: &str) -> String {
    const MIN_TERMINAL_WIDTH: usize = 32;
    let lines: Vec<&str> = text.lines().collect();
    if !lines.iter().any(|line| has_unmatched_quote(line)) {
        return text.to_owned();
    }

    // `out` gets one line for each input line, so that line numbers do not change.
    let mut out: Vec<String> = Vec::with_capacity(lines.len());
    while out.len() < lines.len() {
        let rest = &lines[out.len()..];
        let width = rest[0].len();
        if width < MIN_TERMINAL_WIDTH {
            out.push(rest[0].to_owned());
            continue;
        }

        // Allow slightly different lengths, because trailing spaces are often lost.
        let full_width_count = rest.iter().take_while(|line| line.len().abs_diff(width) <= 2).count();
        // A wrapped line consists of the full-width lines and one shorter line with the remainder.
        let wrapped_lines = &rest[..rest.len().min(full_width_count + 1)];
        let splits_string = wrapped_lines.iter().any(|line| has_unmatched_quote(line));
        if splits_string && wrapped_lines.iter().any(|line| line.contains("\":")) {
            out.push(wrapped_lines.concat());
            out.extend(std::iter::repeat_n(String::new(), wrapped_lines.len() - 1));
        } else {
            out.extend(rest[..full_width_count].iter().map(|line| (*line).to_owned()));
        }
    }
    out.join("\n")
}

/// Replaces the cell borders of Markdown and terminal tables with spaces.
fn strip_table_borders(text: &str) -> String {
    let strip_borders = |line: &str| {
        let is_row = ['|', '│'].iter().any(|border| line.trim().starts_with(*border) && line.trim().ends_with(*border));
        if is_row { line.replace(['|', '│'], " ") } else { line.to_owned() }
    };
    text.lines().map(strip_borders).collect::<Vec<_>>().join("\n")
}

/// Removes line numbers that are on separate lines, as in text copied from some web pages.
fn strip_line_numbers(text: &str) -> String {
    let mut lines: Vec<&str> = text.lines().collect();
    let mut next_number = 1;
    for line in &mut lines {
        if line.trim().parse() == Ok(next_number) {
            *line = "";
            next_number += 1;
        }
    }

    // A few numbers may be part of the output. Require at least five, on about a third of the lines or more.
    let is_numbered = next_number > 5 && 3 * next_number >= lines.len();
    if is_numbered { lines.join("\n") } else { text.to_owned() }
}

/// Removes email quote markers such as `> > ` from the start of lines.
fn strip_quote_markers(text: &str) -> String {
    const MIN_QUOTED_LINES: usize = 3;
    let is_quoted = |line: &&str| line.trim_start().starts_with('>');
    let line_count = text.lines().filter(|line| !line.trim().is_empty()).count();
    let quoted_count = text.lines().filter(is_quoted).count();
    let is_quotation = quoted_count >= MIN_QUOTED_LINES || 2 * quoted_count > line_count;
    if !is_quotation {
        return text.to_owned();
    }

    let strip_markers = |line| if is_quoted(&line) { line.trim_start_matches(['>', ' ', '\t']) } else { line };
    text.lines().map(strip_markers).collect::<Vec<_>>().join("\n")
}

/// Removes the `host1: ` prefixes of tools that query several hosts at once, and groups the interleaved lines by host.
fn group_by_host(text: &str) -> String {
    let mut host_outputs: Vec<(&str, Vec<&str>)> = Vec::new();
    let mut other_lines = Vec::new();
    for line in text.lines() {
        let Some((host, rest)) = split_host_prefix(line) else {
            other_lines.push(line);
            continue;
        };
        if let Some((_, lines)) = host_outputs.iter_mut().find(|(known_host, _)| *known_host == host) {
            lines.push(rest);
        } else if OUTPUT_START_MARKERS.iter().any(|marker| rest.starts_with(marker)) {
            host_outputs.push((host, vec![rest]));
        } else {
            other_lines.push(line);
        }
    }

    let host_count = host_outputs.len();
    let prefixed_lines: Vec<&str> = host_outputs.into_iter().flat_map(|(_, lines)| lines).collect();
    // Any `key: {` line looks like a host prefix, so require several hosts that account for at least half of the text.
    let is_multi_host_output =
        host_count >= 2 && prefixed_lines.len() >= 3 * host_count && prefixed_lines.len() >= other_lines.len();
    if !is_multi_host_output {
        return text.to_owned();
    }
    [prefixed_lines, other_lines].concat().join("\n")
}

/// Splits `host1: text` into the host and the text.
fn split_host_prefix(line: &str) -> Option<(&str, &str)> {
    let (host, rest) = line.split_once(':')?;
    let is_hostname = !host.is_empty() && host.chars().all(|c| c.is_ascii_alphanumeric() || "-._".contains(c));
    is_hostname.then(|| (host, rest.strip_prefix(' ').unwrap_or(rest)))
}

/// The strings that Ceph's JSON and monmap output begin with.
const OUTPUT_START_MARKERS: [&str; 3] = ["{", "epoch ", "dumped monmap epoch "];

/// Removes a prefix that a logging tool added to each line, such as `[2018-08-18 22:04:51,980][rack1-b][DEBUG ] `.
///
/// The prefix is taken from the line where JSON or a monmap begins. Its numbers may differ on other lines.
fn strip_log_prefix(text: &str) -> String {
    // Limit the number of prefixes to try, because later matches are usually lines inside the output.
    const MAX_CANDIDATES: usize = 20;
    let lines: Vec<&str> = text.lines().collect();
    let prefixes = lines.iter().filter_map(|line| text_before_output(line)).filter(|prefix| !prefix.trim().is_empty());
    for prefix in prefixes.take(MAX_CANDIDATES) {
        let match_count = lines.iter().filter(|line| strip_similar_prefix(line, prefix).is_some()).count();
        if match_count >= 4 && 2 * match_count >= lines.len() {
            let stripped_lines = lines.iter().map(|line| strip_similar_prefix(line, prefix).unwrap_or(line));
            return stripped_lines.collect::<Vec<_>>().join("\n");
        }
    }
    text.to_owned()
}

/// If `line` ends with the first line of an output, such as `{` or `epoch 3`, returns the text before that.
fn text_before_output(line: &str) -> Option<&str> {
    for marker in OUTPUT_START_MARKERS {
        if let Some(before) = line.trim_end().strip_suffix(marker.trim_end()) {
            return Some(before);
        }
        let is_followed_by_epoch = marker != "{";
        if is_followed_by_epoch
            && let Some((before, epoch)) = line.split_once(marker)
            && epoch.trim().bytes().all(|byte| byte.is_ascii_digit())
        {
            return Some(before);
        }
    }
    None
}

/// Strips `prefix` from `line`, allowing numbers and whitespace to differ: `09:14 x` matches `10:00  x`.
fn strip_similar_prefix<'a>(mut line: &'a str, mut prefix: &str) -> Option<&'a str> {
    let is_digit = |c: char| c.is_ascii_digit();
    while let Some(c) = prefix.chars().next() {
        if is_digit(c) {
            line = line.strip_prefix(is_digit)?.trim_start_matches(is_digit);
            prefix = prefix.trim_start_matches(is_digit);
        } else if c.is_whitespace() {
            line = line.trim_start();
            prefix = prefix.trim_start();
        } else {
            line = line.strip_prefix(c)?;
            prefix = &prefix[c.len_utf8()..];
        }
    }
    Some(line)
}

#[cfg(test)]
mod tests {
    use super::strip_formatting;

    #[test]
    fn strips_email_and_tool_formatting() {
        for (input, expected) in [
            ("\u{1b}[34;1m\"epoch\"\u{1b}[0m\u{1b}[1;39m:\u{1b}[0m 4", "\"epoch\": 4"),
            ("quorum [0,1]", "quorum [0,1]"),
            ("<p>{&quot;a&quot;:&nbsp;1}<br>\n</p>", "{\"a\": 1}\n"),
            ("last\\_changed \\[v2:x\\]", "last_changed [v2:x]"),
            ("1\n{\n2\n\"a\":\n3\n1\n4\n}\n5\n", "\n{\n\n\"a\":\n\n1\n\n}\n"),
            (
                "{\"name\": \"alpha\", \"rank\": 0, \"sta\nte\": \"peon\", \"quorum\": [], \"quorum\n_names\": []}\nx",
                "{\"name\": \"alpha\", \"rank\": 0, \"state\": \"peon\", \"quorum\": [], \"quorum_names\": []}\n\n\nx",
            ),
            ("====\na=10 b=3D --tail=200", "====\na=10 b=3D --tail=200"),
            ("> > {\n>> \"a\": 1\n> }", "{\n\"a\": 1\n}"),
            ("mon1 | {\nmon1 |   \"a\": 1,\nmon1 |   \"b\": 2\nmon1 | }", "{\n\"a\": 1,\n\"b\": 2\n}"),
            (
                "a1: epoch 3\nb2: epoch 3\na1: fsid y\nb2: fsid y\nb2: 0: z\na1: 0: z\nbye",
                "epoch 3\nfsid y\n0: z\nepoch 3\nfsid y\n0: z\nbye",
            ),
            (
                "09:14:01 x[7]: epoch 3\n09:14:02 x[7]: fsid y\n09:15:59 x[7]: 0: z\n10:00:00 x[7]: 1: w",
                "epoch 3\nfsid y\n0: z\n1: w",
            ),
        ] {
            assert_eq!(strip_formatting(input), expected, "{input}");
        }
    }
}
