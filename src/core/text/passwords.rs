//! Masks passwords, configuration values and the arguments of logged commands in text that is quoted or stored.
//!
//! The rules are those of `mask` in the collection script, in the same order, without those for cephx keys, which
//! `keys` applies. Most rules mask the rest of the line, so the parsers read the original text.

use std::borrow::Cow;

pub const REDACTED: &str = "REDACTED";

/// Texts that can be followed by a configuration value, or by the reply to a command.
const VALUE_MARKERS: [&str; 8] = [
    ").config ",
    ").kv ",
    "do_command ",
    "injectargs",
    "command_ack(",
    "command_reply(",
    "arse error setting ",
    "error parsing value",
];
/// The endings of names whose values are secret.
const SECRET_NAMES: [&str; 13] = [
    "password", "Password", "passwd", "Passwd", "secret", "Secret", "token", "Token", "_key", "PASSWORD", "SECRET",
    "TOKEN", "_KEY",
];
/// Every other rule needs one of these texts.
const OTHER_MARKERS: [&str; 9] = ["set_mon_vals ", " = '", "key ", "://", "|", "prefix", "command(", "cmd=", " args="];

/// Returns the offset from which the rest of a line is masked.
type Rule = fn(&str) -> Option<usize>;

/// Returns the texts that can start a rule. A text that has none of them needs no masking.
pub fn markers() -> impl Iterator<Item = &'static str> {
    VALUE_MARKERS.into_iter().chain(SECRET_NAMES).chain(OTHER_MARKERS)
}

/// Masks each line of `text`. Returns it borrowed if no rule applies.
pub fn mask(text: &str) -> Cow<'_, str> {
    if !markers().any(|marker| text.contains(marker)) {
        return Cow::Borrowed(text);
    }

    let masked = text.split('\n').map(mask_line).collect::<Vec<_>>().join("\n");
    if masked == text { Cow::Borrowed(text) } else { Cow::Owned(masked) }
}

/// Whether the value of a field or variable with this name is secret.
pub fn is_secret_name(name: &str) -> bool {
    SECRET_NAMES.iter().any(|ending| name.ends_with(ending))
}

fn mask_line(line: &str) -> String {
    let mut line = line.to_owned();
    apply(&[after_setting, after_value_marker, after_option_value, after_secret_name, after_secret_option], &mut line);
    line = mask_url_credentials(&line);
    apply(&[hex_dump_start], &mut line);
    if !is_readable_command(&line) {
        apply(&[command_object_start, after_command_label, after_arguments_label], &mut line);
    }
    line
}

fn apply(rules: &[Rule], line: &mut String) {
    for rule in rules {
        if let Some(offset) = rule(line) {
            line.replace_range(offset.., REDACTED);
        }
    }
}

/// Returns the offset after each occurrence of each marker.
fn marker_ends<'a>(line: &'a str, markers: &'a [&str]) -> impl Iterator<Item = usize> {
    markers.iter().flat_map(|marker| line.match_indices(*marker).map(|(start, marker)| start + marker.len()))
}

/// `set_mon_vals failed to set NAME `, or else `set_mon_vals `
fn after_setting(line: &str) -> Option<usize> {
    let (_, rest) = line.split_once("set_mon_vals ")?;
    let name_and_value = rest.strip_prefix("failed to set ").and_then(|rest| rest.split_once(' '));
    let value = name_and_value.map_or(rest, |(_, value)| value);
    Some(line.len() - value.len())
}

fn after_value_marker(line: &str) -> Option<usize> {
    marker_ends(line, &VALUE_MARKERS).min()
}

/// `rgw_ldap_binddn = '`
fn after_option_value(line: &str) -> Option<usize> {
    const ASSIGNMENT: &str = " = '";
    let is_option_name = |text: &str| {
        let rest = text.trim_end_matches(|c: char| c.is_ascii_lowercase() || c.is_ascii_digit());
        let before_underscore = rest.strip_suffix('_').unwrap_or_default();
        rest.len() < text.len() && before_underscore.ends_with(|c: char| c.is_ascii_lowercase())
    };
    marker_ends(line, &[ASSIGNMENT]).find(|end| is_option_name(&line[..end - ASSIGNMENT.len()]))
}

/// `password=` or `"token": `
fn after_secret_name(line: &str) -> Option<usize> {
    let value_start = |name_end: usize| {
        let rest = line[name_end..].trim_start_matches(['\\', '"']);
        let value = ["=", " = ", ": ", ":\"", ":\\\""].iter().find_map(|separator| rest.strip_prefix(separator))?;
        Some(line.len() - value.len())
    };
    marker_ends(line, &SECRET_NAMES).filter_map(value_start).min()
}

/// `--registry-password `
fn after_secret_option(line: &str) -> Option<usize> {
    let is_option = |end: &usize| {
        let text = &line[..end - 1];
        let word_start = text.trim_end_matches(|c: char| c.is_ascii_lowercase() || c == '_' || c == '-').len();
        text[word_start..].contains("--")
    };
    marker_ends(line, &["password ", "secret ", "token ", "key "]).filter(is_option).min()
}

/// Masks `USER:PASSWORD` in each `://USER:PASSWORD@`.
fn mask_url_credentials(line: &str) -> String {
    let mask_word = |word: &str| {
        let (before, host) = word.rsplit_once('@')?;
        let has_password = |start: &usize| before[*start..].split('/').next().is_some_and(|user| user.contains(':'));
        let user_start = marker_ends(before, &["://"]).find(has_password)?;
        Some(format!("{}{REDACTED}@{host}", &before[..user_start]))
    };
    let words: Vec<Cow<'_, str>> = line.split(' ').map(|word| mask_word(word).map_or(word.into(), Cow::from)).collect();
    words.join(" ")
}

/// `00000000  53 45 43 |SEC|`
fn hex_dump_start(line: &str) -> Option<usize> {
    let is_hex = |digits: &[u8]| digits.iter().all(|digit| matches!(digit, b'0'..=b'9' | b'a'..=b'f'));
    let is_row_start =
        |row: &[u8]| is_hex(&row[..8]) && &row[8..10] == b"  " && is_hex(&row[10..12]) && row[12] == b' ';
    line.as_bytes()[..line.rfind('|')?].windows("00000000  53 ".len()).position(is_row_start)
}

/// Whether the line has a `mon` or `quorum` command, or a command that Ceph logged without its value.
fn is_readable_command(line: &str) -> bool {
    let is_mon_command = |end: usize| {
        let value = line[end..].strip_prefix(' ').unwrap_or(&line[end..]);
        value.starts_with("\"mon ") || value.starts_with("\"quorum")
    };
    let is_socket_command = |end: usize| {
        let mut commands = skip_up_to(&line[end..], 1);
        commands.any(|command| command.starts_with("mon_status") || command.starts_with("quorum"))
    };
    let lacks_value = |end: usize| {
        let rest = line[end..].trim_start_matches(|c: char| c.is_ascii_lowercase() || c == ' ' || c == '-');
        let name = rest.strip_prefix(", name=").or_else(|| rest.strip_prefix(", key="));
        name.and_then(|name| name.split(',').next()).is_some_and(|name| name.contains('}'))
    };
    marker_ends(line, &["\"prefix\":"]).any(is_mon_command)
        || marker_ends(line, &["cmd="]).any(is_socket_command)
        || marker_ends(line, &["{prefix="]).any(lacks_value)
}

/// Returns `text`, and then `text` without each of its first `count` characters.
fn skip_up_to(text: &str, count: usize) -> impl Iterator<Item = &str> {
    text.char_indices().take(count + 1).map(|(offset, _)| &text[offset..])
}

/// `{… "prefix": …`
fn command_object_start(line: &str) -> Option<usize> {
    let start = line.find('{')?;
    marker_ends(&line[start..], &["prefix\"", "prefix\\", "prefix="]).next().map(|_| start)
}

/// `mon_command(` or `cmd=`, before an object
fn after_command_label(line: &str) -> Option<usize> {
    let precedes_object = |end: &usize| skip_up_to(&line[*end..], 2).any(|rest| rest.starts_with('{'));
    marker_ends(line, &["command(", "cmd="]).filter(precedes_object).min()
}

/// ` args=[`, unless the list is empty
fn after_arguments_label(line: &str) -> Option<usize> {
    marker_ends(line, &[" args="]).find_map(|end| {
        let arguments = skip_up_to(&line[end..], 1).nth(1)?;
        (!arguments.starts_with(']')).then_some(line.len() - arguments.len())
    })
}
