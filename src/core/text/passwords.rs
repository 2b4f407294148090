//! Masks passwords, configuration values and the arguments of logged commands in text that is quoted or stored.
//!
//! The rules are those of `mask` in `shell/collect.sh`, in the same order, without those for cephx keys, which
//! `input::decode` applies. Most rules mask the rest of the line, so the parsers read the original text.

use std::borrow::Cow;
use std::sync::LazyLock;

use aho_corasick::AhoCorasick;

pub(crate) const REDACTED: &str = "REDACTED";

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

/// Masks each line of `text`. Returns it borrowed if no rule applies.
pub(crate) fn mask(text: &str) -> Cow<'_, str> {
    static MARKERS: LazyLock<AhoCorasick> = LazyLock::new(|| {
        let markers = VALUE_MARKERS.iter().chain(&SECRET_NAMES).chain(&OTHER_MARKERS);
        AhoCorasick::new(markers).expect("the markers are within the automaton's limits")
    });
    if !MARKERS.is_match(text) {
        return Cow::Borrowed(text);
    }

    let masked = text.split('\n').map(mask_line).collect::<Vec<_>>().join("\n");
    if masked == text { Cow::Borrowed(text) } else { Cow::Owned(masked) }
}

/// Whether the value of a field or variable with this name is secret.
pub(crate) fn is_secret_name(name: &str) -> bool {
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

#[cfg(all(test, unix))]
mod tests {
    use std::process::Command;

    use super::*;

    /// Lines whose secrets are `Hunter2`, and similar lines that have none.
    const LINES: &str = r#"oldest is mon_command({"prefix": "config-key put", "val": "Hunter2"} v 0)
cmd=[{"prefix":"config-key set","key":"mgr/cephadm/ssh_identity_key","val":"Hunter2"}]: dispatch
cmd='[{"val": "Hunter2", "prefix": "config set"}]': finished
handle_command mon_command({"password": "Hunter2", "prefix": "dashboard ac-user-create"} v 0)
handle_command mon_command({"val": "Hunter2
forward(mon_command({\"prefix\": \"config-key put\", \"val\": \"Hunter2\"} v 0))
set_mon_vals failed to set rgw_ldap_binddn = Hunter2: Configuration option 'rgw_ldap_binddn' may not be modified
set_mon_vals unknown = Hunter2 (unrecognized option)
do_command 'config set' '{prefix=config set,val=[it's Hunter2],var=rgw_ldap_secret}'
from='admin socket' entity='admin socket' cmd='config set' args=[name,Hunter2]: dispatch
cmd=[{prefix=config-key set, key=name, val=Hunter2}]: dispatch
send_reply mon_command_ack([{prefix=config set, name=mon_lease}]=-22 expected double, got: 'Hunter2' v4)
command_reply(tid 5: -1 Parse error setting rgw_ldap_secret to 'Hunter2' using injectargs
Parse error setting name to 'Hunter2'
error parsing value: Hunter2
ceph tell mon.a injectargs '--name Hunter2'
mon.a@0(leader).config refresh_config no change, {name=Hunter2}
mon.a@0(leader).kv é Hunter2
rgw_ldap_binddn = 'Hunter2' (not observed, change may require restart)
podman login --registry-password Hunter2
tool --access_key Hunter2 --token Hunter2
{"registry_password": "a \"Hunter2\""}
{\"Token\":\"Hunter2\"}
export AWS_SECRET_ACCESS_KEY=Hunter2 PASSWORD=Hunter2
passwd = Hunter2
Secret: Hunter2
cannot reach https://user:Hunter2@registry.example.com or ldap://é:a/Hunter2@x@host: Connection refused
http://host/path?next=https://user:Hunter2@host
00000000  48 75 6e 74 65 72 32                              |Hunter2|
cmd=[{"prefix": "mon remove", "name": "c"}]: dispatch
cmd=[{"prefix":"mon add", "token": "Hunter2"}]: dispatch
handle_command mon_command({"prefix": "quorum_status"} v 0) v1
from='admin socket' entity='admin socket' cmd='quorum exit' args=[]: dispatch
from='admin socket' entity='admin socket' cmd=mon_status args=[json]: finished
from='admin socket' entity='admin socket' cmd='ops' args=[]: dispatch
handle_command mon_command([{prefix=config-key set, key=field/0}] v 0) v1
cephx: verify_authorizer could not get service secret for service mon secret_id=2
mon.a@0(leader) e3 --keyring /etc/ceph/keyring, the key is at https://docs.ceph.com/a:b@c and https://host:8443/
Put( Prefix = p key = 'x') args=
7f1c2a7fc640  0 mon1 | cmd=é"#;

    #[test]
    fn the_rules_agree_with_the_collection_script() {
        let script = format!("{}\nprintf '%s\\n' \"$1\" | mask", include_str!("../shell/collect.sh"));
        let output =
            Command::new("sh").args(["-c", &script, "sh", LINES]).env("LC_ALL", "C").output().expect("a shell");
        let expected = String::from_utf8_lossy(&output.stdout);
        assert_eq!(expected.lines().count(), LINES.lines().count(), "{output:?}");

        for (line, expected) in LINES.lines().zip(expected.lines()) {
            assert_eq!(mask(line), expected);
            assert_eq!(mask(expected), expected);
            assert!(!expected.contains("Hunter2") && (line == expected || line.contains("Hunter2")), "{expected}");
        }
    }
}
