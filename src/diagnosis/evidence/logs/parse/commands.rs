//! Parses the logged commands that can affect elections.

/// Commands that change the monmap: every monitor probes again after them.
pub(crate) const MONMAP_COMMANDS: [&str; 14] = [
    "mon add",
    "mon remove",
    "mon rm",
    "mon add disallowed_leader",
    "mon rm disallowed_leader",
    "mon set election_strategy",
    "mon set_location",
    "mon set_new_tiebreaker",
    "mon set-addrs",
    "mon set-rank",
    "mon enable-msgr2",
    "mon enable_stretch_mode",
    "mon disable_stretch_mode",
    "mon feature set",
];

/// The indexes in `MONMAP_COMMANDS` of the commands that remove a monitor.
pub(crate) const REMOVAL_COMMAND_INDEXES: [u32; 2] = [1, 2];

/// A logged command, such as `{"prefix": "mon remove", "name": "e"}` or `[{prefix=config-key set, key=field/0}]`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Command<'a> {
    /// A monmap change: its index in `MONMAP_COMMANDS`, and the monitor that it names.
    Monmap(usize, &'a [u8]),
    /// Any other write command, with its name (Ceph's `prefix` argument).
    Write(&'a [u8]),
}

pub(crate) fn parse(text: &[u8]) -> Option<Command<'_>> {
    let prefix = find_argument(text, b"prefix")?;
    if let Some(index) = MONMAP_COMMANDS.iter().position(|command| command.as_bytes() == prefix) {
        return Some(Command::Monmap(index, find_argument(text, b"name").unwrap_or_default()));
    }

    let verb = prefix.rsplit(|byte| *byte == b' ').next()?;
    match verb {
        b"set" | b"put" | b"rm" | b"create" | b"add" => Some(Command::Write(prefix)),
        _ => None,
    }
}

/// Returns the value in `"NAME": "VALUE"` or `NAME=VALUE`.
fn find_argument<'a>(text: &'a [u8], name: &[u8]) -> Option<&'a [u8]> {
    let name_end = memchr::memmem::find(text, name)? + name.len();
    let rest = &text[name_end..];
    let rest = rest.strip_prefix(b"\"").unwrap_or(rest);
    let [b':' | b'=', value @ ..] = rest else { return None };

    match value.trim_ascii_start() {
        [b'"', quoted @ ..] => quoted.split(|byte| *byte == b'"').next(),
        unquoted => unquoted.split(|byte| b",}]".contains(byte)).next(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_command_formats_are_parsed() {
        for (text, command) in [
            (r#"[{"prefix": "mon remove", "name": "e"}]"#, Some(Command::Monmap(1, b"e"))),
            (r#"{"prefix": "mon set election_strategy", "strategy": "disallow"}"#, Some(Command::Monmap(5, b""))),
            ("[{prefix=config-key set, key=field/0}]", Some(Command::Write(b"config-key set"))),
            (r#"[{"prefix": "quorum_status", "format": "json"}]"#, None),
            ("cmd", None),
        ] {
            assert_eq!(parse(text.as_bytes()), command, "{text}");
        }
    }
}
