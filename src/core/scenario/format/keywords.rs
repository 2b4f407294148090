//! Keywords shared by the parsers and printers.

use super::grammar::actions;
use super::grammar::conditions::CONDITIONS;
use super::text::statement_keywords;
use crate::scenario::syntax::Number;

/// The supported format version, as given in the `monscope` field.
pub(crate) const FORMAT_VERSION: u64 = 1;

/// The actions that can introduce a monitor that the `monitors` line does not list.
pub(crate) const MON_INTRODUCING_ACTIONS: &[&str] = &["add", "boot"];

/// The keywords that end a list of arguments in an action, as `how` does in `kill 0 1 how host`.
pub(crate) const LIST_TERMINATORS: &[&str] = &["by", "how", "then", "after"];

/// The actions that require `edition modern`.
pub const MODERN_ACTIONS: &[&str] =
    &["set_strategy", "disallow", "allow", "set_new_tiebreaker", "set_location", "disable_stretch_mode"];

/// The condition keywords that older documents may use as monitor names, because the first release did not reserve
/// them.
pub(crate) const NEWER_CONDITIONS: &[&str] =
    &["all_up", "clock_warning", "lease", "left_out", "messages", "serving", "unwritable"];

pub(crate) const MON_FIELDS: &[&str] = &[
    "addr",
    "epoch",
    "capable",
    "starts",
    "joined",
    "last_committed",
    "location",
    "priority",
    "weight",
    "release",
    "features",
    "required_features",
    "seed_map",
    "public_addr",
    "monmap",
    "monmap_epoch",
    "fsid",
    "state",
];

/// The number of `MON_FIELDS`, from the start, that are reserved words and so end a `seed_map` or feature list. The
/// rest are not reserved, because older documents may use them as monitor names.
pub(crate) const RESERVED_MON_FIELD_COUNT: usize = 13;

/// The keyword for an empty feature list.
pub(crate) const NO_FEATURES: &str = "none";

/// The commands whose output can be imported as a cluster, as [`crate::scenario::Origin`] names them.
pub const IMPORT_COMMANDS: &[&str] = &[
    "ceph mon dump",
    "ceph quorum_status",
    "ceph tell mon.X mon_status",
    "ceph mon stat",
    "ceph status",
    STORED_MAP_COMMANDS[0],
    "rook-ceph-operator",
    STORED_MAP_COMMANDS[1],
    UNKNOWN_COMMAND_LABEL,
];

/// The commands that print a stored monmap, regardless of which monitors are running.
pub(crate) const STORED_MAP_COMMANDS: [&str; 2] = ["monmaptool --print", "rook-ceph-mon-endpoints"];

/// The label recorded as the origin when imported output comes from none of the named commands.
pub(crate) const UNKNOWN_COMMAND_LABEL: &str = "Ceph's tools";

/// Returns whether the output of `command` is assumed to have shown the quorum, for a document that omits
/// `imported.quorum`.
///
/// `ceph mon dump` shows the quorum only in JSON output, so for that command this is assumed only if the document lists
/// monitors as out of quorum.
pub(super) fn command_shows_quorum(command: &str, has_out_of_quorum_mons: bool) -> bool {
    match command {
        "ceph mon dump" => has_out_of_quorum_mons,
        _ => command != UNKNOWN_COMMAND_LABEL && !STORED_MAP_COMMANDS.contains(&command),
    }
}

/// Returns the keywords of the text format.
pub(crate) fn all_keywords() -> Vec<&'static str> {
    const CONNECTIVES: &[&str] = &["after", "all", "at", "by", "every", "from", "how", "never", "none", "then", "to"];
    let mut keywords = statement_keywords();
    keywords.extend(actions::names().into_iter().flat_map(|name| name.split('_')));
    keywords.extend([CONNECTIVES, CONDITIONS, MON_FIELDS].into_iter().flatten());
    keywords
}

/// Returns whether a monitor's name can be written without the `mon.` prefix in the text format.
fn can_omit_mon_prefix(name: &str) -> bool {
    const KEYWORDS: &[&str] =
        &["all", "after", "at", "by", "from", "how", "mon", "never", "none", "then", "to", "user"];
    let is_number = Number::parse(name).is_some() || name.bytes().all(|b| b.is_ascii_digit());
    !is_number && ![KEYWORDS, CONDITIONS, MON_FIELDS].iter().any(|words| words.contains(&name))
}

/// Adds the `mon.` prefix to a name that would otherwise parse as a number or keyword.
pub(crate) fn prefix_if_ambiguous(name: &str) -> String {
    let prefix = if can_omit_mon_prefix(name) { "" } else { "mon." };
    [prefix, name].concat()
}

/// Doubles the prefix of a name that itself begins with `mon.`, because the reader strips one prefix.
pub(crate) fn escape_mon_prefix(name: &str) -> String {
    let prefix = if name.starts_with("mon.") { "mon." } else { "" };
    [prefix, name].concat()
}

/// Adds the `mon.` prefix to a monitor's name if the text format needs it to read the same name back.
pub(super) fn spell_mon_name(name: &str) -> String {
    prefix_if_ambiguous(&escape_mon_prefix(name))
}

pub fn strip_mon_prefix(name: &str) -> &str {
    name.strip_prefix("mon.").unwrap_or(name)
}
