//! Takes monitor names from file names, and checks them against the monmaps in the input.

use std::collections::BTreeSet;

use monscope_core::status_import::cluster::ClusterView;
use monscope_core::text::Lang;
use monscope_view::page_url::hosting::EMBED_FOLDER;

use super::logs::parse::mentions;
use super::observation::{Fact, Observation};
use crate::phrase;

const SEPARATORS: [char; 3] = ['.', '-', '_'];

/// Whether `path` is the log of another Ceph daemon or tool. Such logs may quote outdated status output.
pub(super) fn is_other_daemon_log(path: &str) -> bool {
    const PREFIXES: [&str; 12] = [
        "ceph-osd.",
        "ceph-mgr.",
        "ceph-mds.",
        "ceph-rgw",
        "ceph-client.",
        "ceph-exporter",
        "ceph-volume",
        "cephadm.log",
        "ganesha",
        "ops-log-ceph-client.",
        "radosgw",
        "tcmu-runner",
    ];
    let name = base_name(path);
    name.contains(".log") && PREFIXES.iter().any(|prefix| name.starts_with(prefix))
}

/// Whether `path` is one of the files that `monscope embed` writes. A user may have saved evidence in the same folder.
pub(super) fn is_embed_file(path: &str) -> bool {
    const SUBFOLDERS: [&str; 5] = ["course", "films", "manual", "primer", "stills"];
    const EXTENSIONS: [&str; 7] = ["css", "html", "js", "jsx", "svg", "ts", "wasm"];
    const NAME_STARTS: [&str; 9] = [
        ".monscope-record",
        "LICENSE",
        "README",
        "THIRD-PARTY",
        "gallery.",
        "listings.",
        "package.",
        "sections.",
        "words.",
    ];

    let mut parts = path.split(['/', '\\']).skip_while(|folder| *folder != EMBED_FOLDER).skip(1);
    match (parts.next(), parts.next()) {
        (Some(folder), Some(_)) => SUBFOLDERS.contains(&folder) || folder.starts_with("monscope-backup-"),
        (Some(name), None) => {
            EXTENSIONS.contains(&extension(name))
                || name.ends_with(".sheet.txt")
                || NAME_STARTS.iter().any(|start| name.starts_with(start))
        }
        (None, _) => false,
    }
}

/// Whether a file of this name is not expected to show the state of a cluster: an image, a hidden file or a
/// configuration file.
pub(super) fn is_irrelevant(path: &str) -> bool {
    const EXTENSIONS: [&str; 13] =
        ["cfg", "conf", "crt", "heic", "ini", "key", "keyring", "pem", "pub", "svg", "toml", "yaml", "yml"];
    const NAMES: [&str; 5] = ["config", "keyring", "podman-auth.json", "rbdmap", "Thumbs.db"];

    let is_hidden = |part: &str| part.starts_with('.') && !part.trim_start_matches('.').is_empty();
    let name = base_name(path);
    // A log counts wherever it was saved.
    let is_in_hidden_folder = path.split(['/', '\\']).any(is_hidden) && !name.contains(".log");
    is_hidden(name) || is_in_hidden_folder || NAMES.contains(&name) || EXTENSIONS.contains(&extension(name))
}

/// Whether `name` is one that the page gives to pasted text. Unlike a file, a paste is newer than the input before it.
pub fn is_paste(name: &str) -> bool {
    let Some(number) = name.rsplit(' ').next().and_then(|number| number.parse::<u64>().ok()) else { return false };
    Lang::ALL.iter().any(|lang| phrase::CasePasted.with("number", number).text(*lang) == name)
}

fn extension(name: &str) -> &str {
    name.rsplit_once('.').map_or("", |(_, extension)| extension)
}

/// What a file name says about its contents.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct FileNameHints<'a> {
    pub(crate) monitor: &'a str,
    /// Whether the file name marks `monitor` as a monitor, as `mon.a.txt` does. If not, other input must confirm the
    /// name.
    pub(crate) is_explicit_monitor: bool,
    pub(crate) is_log: bool,
}

/// Guesses a monitor from a file name such as `ceph-mon.a.log.2.gz`, `mon_status.a.json` or `status-a.txt`.
pub(super) fn parse(path: &str) -> Option<FileNameHints<'_>> {
    const EXTENSIONS: [&str; 5] = [".gz", ".txt", ".json", ".out", ".err"];
    const MON_STATUS_NAMES: [&str; 2] = ["mon_status", "mon-status"];

    let mut stem = base_name(path);
    while let Some(rest) = EXTENSIONS.iter().find_map(|extension| stem.strip_suffix(extension)) {
        stem = rest;
    }
    let is_log = stem.contains(".log") || stem.contains("journal");
    let stem = stem.split(".log").next()?;
    // A file that is named only after the command does not name a monitor.
    if MON_STATUS_NAMES.contains(&stem) {
        return None;
    }

    let queried_name = MON_STATUS_NAMES.iter().find_map(|command| strip_affix(stem, command));
    let stem = queried_name.or_else(|| strip_affix(stem, "status")).unwrap_or(stem);
    let daemon_name = stem.strip_prefix("ceph-mon.").or_else(|| stem.strip_prefix("mon."));
    let monitor = daemon_name.unwrap_or(stem);
    let is_explicit_monitor = queried_name.is_some() || daemon_name.is_some();

    let is_valid_name = mentions::parse_name(monitor.as_bytes()).is_some();
    is_valid_name.then_some(FileNameHints { monitor, is_explicit_monitor, is_log })
}

/// Removes `affix` and the separator next to it from the start of `stem`, or else from its end.
fn strip_affix<'a>(stem: &'a str, affix: &str) -> Option<&'a str> {
    if let Some(rest) = stem.strip_prefix(affix)
        && let Some(name) = rest.strip_prefix(SEPARATORS)
    {
        return Some(name);
    }
    stem.strip_suffix(affix)?.strip_suffix(SEPARATORS)
}

/// The monitor names that appear in the files' contents, as opposed to their paths.
pub(super) struct KnownNames {
    monmap_members: BTreeSet<String>,
    /// Monitors that any line mentions. This includes removed and not yet joined monitors, which are in no monmap.
    mentioned_monitors: BTreeSet<String>,
}

impl KnownNames {
    /// Collects the monitor names in `observations`, except those guessed from file names. `guesses` holds each file's
    /// index and guessed name, sorted by index.
    pub(crate) fn new(observations: &[Observation], guesses: &[(usize, String)]) -> Self {
        let members = observations.iter().filter_map(Observation::monmap).flat_map(|monmap| &monmap.members);
        let is_from_file_name = |observation: &Observation, name: &String| {
            let Ok(index) = guesses.binary_search_by_key(&observation.source.file, |(file, _)| *file) else {
                return false;
            };
            let (_, guess) = &guesses[index];
            guess == name
        };
        let mentioned_names = observations.iter().flat_map(|observation| {
            observation.monitors.iter().filter(move |name| !is_from_file_name(observation, name))
        });
        Self {
            monmap_members: members.map(|member| member.name.clone()).collect(),
            mentioned_monitors: mentioned_names.cloned().collect(),
        }
    }

    /// Returns the monitor that a name such as `b.20260301` or `b.example.com` refers to. Returns `None` if the name is
    /// ambiguous, or if there is a monmap and no monitor matches. If there is neither a match nor a monmap, returns
    /// `guess` without its date or copy suffix.
    pub(crate) fn resolve<'a>(&'a self, guess: &'a str) -> Option<&'a str> {
        let known_names =
            || self.monmap_members.union(&self.mentioned_monitors).map(String::as_str).filter(|name| !name.is_empty());
        if known_names().any(|name| name == guess) {
            return Some(guess);
        }

        let bare_name = without_suffixes(guess);
        let has_same_hostname = |name: &str| name.split_once('.').is_some_and(|(host, _)| host == bare_name);
        let candidates: Vec<&str> =
            known_names().filter(|name| contains_name(guess, name) || has_same_hostname(name)).collect();
        let Some(longest_name) = candidates.iter().copied().max_by_key(|name| name.len()) else {
            return self.monmap_members.is_empty().then_some(bare_name);
        };

        // Several matches are acceptable if the longest includes the others, as `node-1.lan` includes `node-1`.
        let is_unambiguous = candidates.iter().all(|name| contains_name(longest_name, name));
        is_unambiguous.then_some(longest_name)
    }
}

/// Reassigns a file's observations from `guess` to `name`. If `name` is `None`, drops those that require a name.
pub(super) fn reassign_monitor(observations: &mut Vec<Observation>, file: usize, guess: &str, name: Option<&str>) {
    // Include elections, incidents and changes whichever file they cite, because they are derived from all files.
    let is_affected = |observation: &Observation| {
        observation.source.file == file
            || matches!(observation.fact, Fact::Election(_) | Fact::Incident(_) | Fact::Change(_))
    };

    if name.is_none() {
        observations.retain(|observation| {
            let needs_name = matches!(observation.fact, Fact::Log | Fact::Incident(_) | Fact::Change(_));
            !(needs_name && is_affected(observation) && observation.is_about(guess))
        });
    }

    for observation in observations.iter_mut().filter(|observation| is_affected(observation)) {
        observation.rename(&mut |monitor| {
            if monitor == guess {
                *monitor = name.unwrap_or_default().to_owned();
            }
        });
    }
}

/// Whether the file holds a command's standard error, which is empty on success.
pub(super) fn is_standard_error(path: &str) -> bool {
    base_name(path).split(SEPARATORS).skip(1).any(|part| ["err", "stderr"].contains(&part))
}

/// Whether the file is named after a command that needs a quorum, such as `ceph status`.
pub(super) fn is_cluster_command_output(path: &str) -> bool {
    const COMMANDS: [&str; 6] =
        ["ceph-s", "ceph-status", "ceph-health", "health-detail", "quorum-status", "ceph-quorum"];
    let name = base_name(path).replace('_', "-");
    COMMANDS
        .iter()
        .any(|command| name.strip_prefix(command).is_some_and(|rest| rest.is_empty() || rest.starts_with(SEPARATORS)))
}

fn base_name(path: &str) -> &str {
    path.rsplit(['/', '\\']).next().unwrap_or(path)
}

/// Whether `text` is the monitor's `name`, possibly with affixes such as a date or domain. A short numeric suffix makes
/// a different name: `node-1-2` does not match `node-1`.
fn contains_name(text: &str, name: &str) -> bool {
    text.match_indices(name)
        .any(|(offset, _)| is_ignorable_prefix(&text[..offset]) && is_ignorable_suffix(&text[offset + name.len()..]))
}

/// Whether the text before a name is empty, or ends with a number or a word such as `old`, and a separator.
fn is_ignorable_prefix(prefix: &str) -> bool {
    let Some(rest) = prefix.strip_suffix(SEPARATORS) else { return prefix.is_empty() };
    let last_part = rest.rsplit(SEPARATORS).next().unwrap_or(rest);
    last_part.parse::<u64>().is_ok() || is_copy_suffix(last_part)
}

/// Whether the text after a name is empty, or starts with a separator and does not number the name, as `-2` does. A
/// number after a dot, as in `node-1.2`, is ignorable.
fn is_ignorable_suffix(suffix: &str) -> bool {
    let Some(rest) = suffix.strip_prefix(SEPARATORS) else { return suffix.is_empty() };
    let first_part = rest.split(SEPARATORS).next().unwrap_or(rest);
    let is_short_number = first_part.len() < 4 && first_part.parse::<u16>().is_ok();
    suffix.starts_with('.') || !is_short_number
}

/// Removes a date or a suffix such as `.bak`, and everything after it.
fn without_suffixes(name: &str) -> &str {
    for (offset, separator) in name.match_indices(SEPARATORS) {
        let rest = &name[offset + 1..];
        let is_copy = separator == "." && rest.split('.').next().is_some_and(is_copy_suffix);
        if is_copy || starts_with_date(rest) {
            return &name[..offset];
        }
    }
    name
}

fn starts_with_date(text: &str) -> bool {
    let digits = text.bytes().take_while(|byte| byte.is_ascii_digit() || *byte == b'-').filter(u8::is_ascii_digit);
    text.starts_with("20") && digits.count() >= 8
}

/// Whether `part` is a word commonly added to the name of a saved or copied file.
fn is_copy_suffix(part: &str) -> bool {
    ["txt", "json", "out", "old", "new", "bak", "orig", "copy", "before", "after"].contains(&part)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn known_names(members: &[&str]) -> KnownNames {
        KnownNames {
            monmap_members: members.iter().map(|name| (*name).to_owned()).collect(),
            mentioned_monitors: BTreeSet::new(),
        }
    }

    #[test]
    fn names_are_matched_against_the_monmap() {
        let names = known_names(&["b", "node-1", "node-1.lan", "elm.example.com"]);
        for (guess, name) in [
            ("b.20260301", Some("b")),
            ("b-2026-03-01", Some("b")),
            ("20260301_b", Some("b")),
            ("b.txt.old", Some("b")),
            ("b.example.com", Some("b")),
            ("node-1.lan.2", Some("node-1.lan")),
            ("elm", Some("elm.example.com")),
            ("node-1-2", None),
            ("node-12", None),
            ("site-b", None),
            ("old", None),
        ] {
            assert_eq!(names.resolve(guess), name, "{guess}");
        }
    }

    #[test]
    fn without_a_monmap_only_dates_and_extensions_are_removed() {
        for (guess, name) in [("b.20260301", "b"), ("b.txt.old", "b"), ("node-2001.lan", "node-2001.lan")] {
            assert_eq!(known_names(&[]).resolve(guess), Some(name));
        }
    }

    #[test]
    fn monitor_names_are_parsed_from_paths() {
        for (path, expected) in [
            ("out/mon_status.c.txt.gz", Some(("c", true, false))),
            ("node-1.mon_status.json", Some(("node-1", true, false))),
            ("ceph-mon.a.log.2.gz", Some(("a", true, true))),
            ("mon.b.json", Some(("b", true, false))),
            ("status-b.txt", Some(("b", false, false))),
            ("mon_status.json", None),
        ] {
            assert_eq!(
                parse(path).map(|hints| (hints.monitor, hints.is_explicit_monitor, hints.is_log)),
                expected,
                "{path}"
            );
        }
    }
}
