//! Strips the formatting that emails, tickets and tools add to Ceph's output: quote markers, line prefixes, colors and
//! HTML. Line numbers are preserved where possible, so that errors point to the right line.

use super::objects::has_half_a_string;
use crate::input::decode::strip_colours;

/// Returns the text with all recognized formatting removed.
pub(in crate::input) fn without(text: &str) -> String {
    let mut text = strip_colours(text);
    if ["&quot;", "&nbsp;", "<br", "<span", "<pre", "<td", "&#34;"].iter().any(|part| text.contains(part)) {
        text = without_html(&text);
    }
    // `a=203.0.113.1` is an address, not an encoded space.
    let is_address =
        |rest: &str| rest.split('.').take(3).filter(|it| it.replace('\n', "").parse::<u8>().is_ok()).count() == 3;
    let has_code = |code: &str| {
        text.match_indices(code).any(|(at, _)| !is_address(&text[at + 1..].chars().take(24).collect::<String>()))
    };
    if text.contains("=\n") && ["=22", "=20", "quoted-printable"].into_iter().any(has_code) || text.contains("=3D") {
        text = without_soft_breaks(&text);
    }
    if ["\\_", "\\["].iter().any(|mark| text.contains(mark)) {
        text = without_escapes(&text);
    }
    text = text.replace(['“', '”', '„', '«', '»'], "\"");
    if ["| mon.", "│"].iter().any(|part| text.contains(part)) {
        text = without_borders(&text);
    }
    without_wraps(&without_prefix(&without_hosts(&without_quotation(&without_numbers(&text)))))
}

/// Removes Markdown escapes, as in `last\_changed` or `\[v2:10.0.0.1:3300/0\]`. None of them is valid in JSON.
fn without_escapes(text: &str) -> String {
    const SIGNS: [&str; 7] = ["_", "[", "]", "*", "-", ">", "#"];
    SIGNS.iter().fold(text.to_owned(), |text, sign| text.replace(&["\\", sign].concat(), sign))
}

fn without_html(text: &str) -> String {
    const LONGEST: usize = 200;
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(at) = rest.find('<') {
        out.push_str(&rest[..at]);
        let after = &rest[at + 1..];
        let is_tag = after.starts_with(|c: char| c.is_ascii_alphabetic() || c == '/');
        match after.bytes().take(LONGEST).position(|sign| sign == b'>').filter(|_| is_tag) {
            Some(end) => {
                // Separate table cells with a space.
                if after.starts_with("td") || after.starts_with("th") {
                    out.push(' ');
                }
                rest = &after[end + 1..];
            }
            None => {
                out.push('<');
                rest = after;
            }
        }
    }
    out.push_str(rest);
    const ENTITIES: [(&str, &str); 7] = [
        ("&quot;", "\""),
        ("&#34;", "\""),
        ("&nbsp;", " "),
        ("&#39;", "'"),
        ("&lt;", "<"),
        ("&gt;", ">"),
        ("&amp;", "&"),
    ];
    ENTITIES.iter().fold(out, |text, (entity, sign)| text.replace(entity, sign))
}

/// Decodes quoted-printable email text, in which `=22` is a quote and a trailing `=` continues the line.
fn without_soft_breaks(text: &str) -> String {
    let joined = text.replace("=\r\n", "").replace("=\n", "");
    let mut parts = joined.split('=');
    let mut out = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let code = part.get(..2).and_then(|code| u8::from_str_radix(code, 16).ok()).filter(u8::is_ascii);
        match code {
            Some(code) => out.extend([char::from(code).to_string().as_str(), &part[2..]]),
            None => out.extend(["=", part]),
        }
    }
    out
}

/// Rejoins JSON lines that a terminal wrapped at a fixed width, possibly inside a word.
fn without_wraps(text: &str) -> String {
    const NARROWEST: usize = 32;
    let lines: Vec<&str> = text.lines().collect();
    let breaks = |line: &&str| has_half_a_string(line);
    if !lines.iter().any(breaks) {
        return text.to_owned();
    }
    let mut out: Vec<String> = Vec::with_capacity(lines.len());
    while let Some(first) = lines.get(out.len()) {
        let from = out.len();
        // Allow slightly different lengths, because trailing spaces are often lost.
        let is_full = |line: &&&str| line.len().abs_diff(first.len()) <= 2 && first.len() >= NARROWEST;
        let full = lines[from..].iter().take_while(is_full).count().max(1);
        let end = lines.len().min(from + full + 1);
        let run = &lines[from..end];
        if first.len() >= NARROWEST && run.iter().any(breaks) && run.iter().any(|line| line.contains("\":")) {
            out.push(run.concat());
            out.resize(end, String::new());
        } else {
            out.extend(lines[from..from + full].iter().map(|line| (*line).to_owned()));
        }
    }
    out.join("\n")
}

/// Replaces the cell borders of Markdown and terminal tables with spaces.
fn without_borders(text: &str) -> String {
    let row = |line: &str| {
        let is_row = ['|', '│'].iter().any(|border| line.trim().starts_with(*border) && line.trim().ends_with(*border));
        if is_row { line.replace(['|', '│'], " ") } else { line.to_owned() }
    };
    text.lines().map(row).collect::<Vec<_>>().join("\n")
}

/// Removes line numbers that are on separate lines, as in text copied from some web pages.
fn without_numbers(text: &str) -> String {
    let mut next = 1;
    let mut count = 0;
    let is_number = |line: &str, next: &mut usize| {
        let is = line.trim().parse() == Ok(*next);
        *next += usize::from(is);
        is
    };
    let lines: Vec<&str> =
        text.lines().inspect(|_| count += 1).map(|line| if is_number(line, &mut next) { "" } else { line }).collect();
    if next > 5 && 3 * next >= count { lines.join("\n") } else { text.to_owned() }
}

/// Removes email quote markers such as `> > ` from the start of lines.
fn without_quotation(text: &str) -> String {
    const FEW: usize = 3;
    let is_quoted = |line: &&str| line.trim_start().starts_with('>');
    let lines = text.lines().filter(|line| !line.trim().is_empty()).count();
    let quoted = text.lines().filter(is_quoted).count();
    if quoted < FEW && 2 * quoted <= lines {
        return text.to_owned();
    }
    let bare = |line| if is_quoted(&line) { line.trim_start_matches(['>', ' ', '\t']) } else { line };
    text.lines().map(bare).collect::<Vec<_>>().join("\n")
}

/// Removes the `host1: ` prefixes of tools that query several hosts at once, and groups the interleaved lines by host.
fn without_hosts(text: &str) -> String {
    let parts = |line: &'_ str| {
        let (host, rest) = line.split_once(':')?;
        let is_name = !host.is_empty() && host.chars().all(|c| c.is_ascii_alphanumeric() || "-._".contains(c));
        is_name.then(|| (host.to_owned(), rest.strip_prefix(' ').unwrap_or(rest).to_owned()))
    };
    let mut answers: Vec<(String, Vec<String>)> = Vec::new();
    let mut others = Vec::new();
    let mut count = 0;
    for line in text.lines() {
        let begins = |rest: &str| BEGINS.iter().any(|begin| rest.starts_with(begin));
        match parts(line).ok_or(line) {
            Ok((host, rest)) if answers.iter().any(|(known, _)| *known == host) || begins(&rest) => {
                count += 1;
                match answers.iter_mut().find(|(known, _)| *known == host) {
                    Some((_, lines)) => lines.push(rest),
                    None => answers.push((host, vec![rest])),
                }
            }
            _ => others.push(line),
        }
    }
    if answers.len() < 2 || count < 3 * answers.len() || count < others.len() {
        return text.to_owned();
    }
    let lines = answers.iter().flat_map(|(_, lines)| lines.iter().map(String::as_str));
    lines.chain(others).collect::<Vec<_>>().join("\n")
}

/// The strings that Ceph's JSON and monmap output begin with.
const BEGINS: [&str; 3] = ["{", "epoch ", "dumped monmap epoch "];

/// Removes a per-line prefix such as `[2018-08-18 22:04:51,980][rack1-b][DEBUG ] `. The prefix is detected on the line
/// where JSON or a monmap begins, and is stripped from every line that matches it, ignoring its numbers.
fn without_prefix(text: &str) -> String {
    let lines: Vec<&str> = text.lines().collect();
    let ends_there = |line: &str| {
        let start = BEGINS.iter().find_map(|begin| {
            line.trim_end().strip_suffix(begin.trim_end()).or_else(|| {
                let (before, after) = line.split_once(begin)?;
                (*begin != "{" && after.trim().bytes().all(|byte| byte.is_ascii_digit())).then_some(before)
            })
        });
        start.filter(|before| !before.trim().is_empty()).map(str::to_owned)
    };
    // Try only the first candidates, because later ones come from inside the output.
    const TRIES: usize = 20;
    for prefix in lines.iter().filter_map(|line| ends_there(line)).take(TRIES) {
        let begin_alike = lines.iter().filter(|line| after_prefix(line, &prefix).is_some()).count();
        if begin_alike >= 4 && 2 * begin_alike >= lines.len() {
            let bare = lines.iter().map(|line| after_prefix(line, &prefix).unwrap_or(line));
            return bare.collect::<Vec<_>>().join("\n");
        }
    }
    text.to_owned()
}

/// Strips `prefix` from `line`. Any run of digits matches any other, and so does any run of whitespace.
fn after_prefix<'a>(line: &'a str, prefix: &str) -> Option<&'a str> {
    let (mut line, mut prefix) = (line, prefix);
    while let Some(sign) = prefix.chars().next() {
        let like: fn(char) -> bool = match sign {
            _ if sign.is_ascii_digit() => |c| c.is_ascii_digit(),
            _ if sign.is_whitespace() => char::is_whitespace,
            _ => {
                line = line.strip_prefix(sign)?;
                prefix = &prefix[sign.len_utf8()..];
                continue;
            }
        };
        let rest = line.trim_start_matches(like);
        if rest.len() == line.len() && !sign.is_whitespace() {
            return None;
        }
        (line, prefix) = (rest, prefix.trim_start_matches(like));
    }
    Some(line)
}

#[cfg(test)]
mod tests {
    use super::without;

    #[test]
    fn what_tools_and_mails_add_goes_and_lines_stay() {
        for (around, bare) in [
            ("\u{1b}[34;1m\"epoch\"\u{1b}[0m\u{1b}[1;39m:\u{1b}[0m 4", "\"epoch\": 4"),
            ("quorum [0,1]", "quorum [0,1]"),
            ("<p>{&quot;a&quot;:&nbsp;1}<br>\n</p>", "{\"a\": 1}\n"),
            ("last\\_changed \\[v2:x\\]", "last_changed [v2:x]"),
            ("1\n{\n2\n\"a\":\n3\n1\n4\n}\n5\n", "\n{\n\n\"a\":\n\n1\n\n}\n"),
            (
                "{\"name\": \"alpha\", \"rank\": 0, \"sta\nte\": \"peon\", \"quorum\": [], \"quorum\n_names\": []}\nx",
                "{\"name\": \"alpha\", \"rank\": 0, \"state\": \"peon\", \"quorum\": [], \"quorum_names\": []}\n\n\nx",
            ),
            ("{=22a=22: =\n1}", "{\"a\": 1}"),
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
            assert_eq!(without(around), bare, "{around}");
        }
    }
}
