//! Finds monitor names in log prefixes, paths, units, pods and commands.

use monscope_core::mon::State;
use monscope_core::scenario::is_uuid;
use monscope_core::status_import::observation::rank_placeholder;

const MAX_NAME_BYTES: usize = 64;

/// A parsed prefix such as `mon.a@0(leader)`, which begins most lines of a monitor's log.
pub(crate) struct MonitorPrefix<'a> {
    pub(crate) name: &'a str,
    pub(crate) rank: Option<u8>,
    /// The monitor's state, or `None` while it is starting or shutting down.
    pub(crate) state: Option<State>,
}

pub(super) fn parse_prefix(text: &[u8]) -> Option<MonitorPrefix<'_>> {
    let (name, rest) = str::from_utf8(text).ok()?.strip_prefix("mon.")?.split_once('@')?;
    let (rank, state) = rest.strip_suffix(')')?.split_once('(')?;

    let name = parse_name(name.as_bytes())?;
    // Ceph logs -1 for a monitor without a rank.
    let signed_rank: i8 = rank.parse().ok()?;
    let state = State::ALL.into_iter().find(|candidate| candidate.name() == state && *candidate != State::Down);
    Some(MonitorPrefix { name, rank: u8::try_from(signed_rank).ok(), state })
}

/// Returns `text` as a string if all of it is a valid monitor name.
pub(crate) fn parse_name(text: &[u8]) -> Option<&str> {
    leading_name(str::from_utf8(text).ok()?).filter(|name| name.len() == text.len())
}

/// Returns the monitor name at the start of `text`.
fn leading_name(text: &str) -> Option<&str> {
    let end = text.find(|c: char| !c.is_ascii_alphanumeric() && !"-_.".contains(c)).unwrap_or(text.len());
    let name = text[..end].trim_end_matches(['.', '-']);
    let is_valid = name.len() <= MAX_NAME_BYTES && name.starts_with(|c: char| c.is_ascii_alphanumeric());
    is_valid.then_some(name)
}

/// Parses a comma-separated list of monitor names.
pub(super) fn parse_list(text: &str) -> Vec<String> {
    text.split(',').map_while(leading_name).map(str::to_owned).collect()
}

/// Returns the `NAME` of every `mon.NAME` in `text`.
pub(super) fn prefixed_names(text: &str) -> Vec<String> {
    let words = text.split(|c: char| c.is_whitespace() || ",[\"'".contains(c));
    words.filter_map(|word| leading_name(word.strip_prefix("mon.")?)).map(str::to_owned).collect()
}

/// Returns the monitor that wrote a cluster log line, such as `mon.a (mon.0) 41 : cluster [WRN] …`. Old releases log
/// only the rank: `mon.0 [INF] …`.
pub(super) fn parse_author(line: &str) -> Option<String> {
    let text = line.strip_prefix("mon.")?;
    let name = leading_name(text)?;
    let rest = &text[name.len()..];
    let has_level = ["[INF]", "[WRN]", "[ERR]", "[DBG]", " : cluster "].iter().any(|level| rest.contains(level));
    if !has_level || !rest.starts_with(' ') {
        return None;
    }

    // A number is a name if the rank follows it, as in `mon.1 (mon.0)`.
    let is_rank = name.parse::<u8>().is_ok() && !rest.starts_with(" (mon.") && !rest.starts_with(" mon.");
    Some(if is_rank { rank_placeholder(name) } else { name.to_owned() })
}

/// Finds a monitor name in a systemd unit, pod name, path or command in the line.
pub(super) fn find_in_line(line: &str) -> Option<&str> {
    const SUFFIXES: [&str; 3] = [".service", ".asok", ".log"];
    if !line.contains("mon") {
        return None;
    }

    let name = name_after_any_marker(line)
        .or_else(|| name_in_data_dir(line))
        .or_else(|| name_in_pod(line))
        .or_else(|| name_in_store_path(line))
        .or_else(|| name_in_join_message(line))
        .or_else(|| name_of_numbered_pod(line))
        .or_else(|| name_in_container(line))
        .or_else(|| name_in_teuthology_log(line))?;
    let name = SUFFIXES.iter().find_map(|suffix| name.split_once(suffix)).map_or(name, |(name, _)| name);

    // Reject bare suffixes: in `ceph-mon.target`, `target` is not a monitor name.
    if ["target", "service", "log"].contains(&name) { None } else { Some(name) }
}

fn name_after<'a>(line: &'a str, marker: &str) -> Option<&'a str> {
    // Check with `contains` before calling `split_once`, because it rejects a line much faster.
    if !line.contains(marker) {
        return None;
    }
    let (_, rest) = line.split_once(marker)?;
    leading_name(rest)
}

fn name_after_any_marker(line: &str) -> Option<&str> {
    const NAME_MARKERS: &[&str] = &[
        "ceph-mon@",
        "@mon.",
        "starting mon.",
        "daemon mon.",
        "pods -l mon=",
        "--name mon.",
        "ceph-mon.",
        "/var/lib/rook/mon-",
        "ceph-mon -i ",
        "Ceph mon.",
    ];
    NAME_MARKERS.iter().find_map(|marker| name_after(line, marker))
}

/// A data directory is named `CLUSTER-NAME`, so this takes the part after the first hyphen.
fn name_in_data_dir(line: &str) -> Option<&str> {
    let directory = match name_after(line, "/ceph/mon/") {
        Some(directory) => directory,
        None => name_after(line, "/mon/").filter(|directory| directory.starts_with("ceph-"))?,
    };
    let (_, name) = directory.split_once('-')?;
    if name.is_empty() { None } else { Some(name) }
}

/// Finds the name in `rook-ceph-mon-a-6f7c9b58d-w4qzt`. Ignores `rook-ceph-mon-endpoints`, which is a ConfigMap.
fn name_in_pod(line: &str) -> Option<&str> {
    name_after(line, "rook-ceph-mon-")?.split('-').next().filter(|name| *name != "endpoints")
}

fn name_in_store_path(line: &str) -> Option<&str> {
    let name = name_after(line, "/mon.")?;
    line.contains("/store.db").then_some(name)
}

fn name_in_join_message(line: &str) -> Option<&str> {
    let (subject, _) = line.split_once(" does not exist in monmap")?;
    let (_, name) = subject.rsplit_once("mon.")?;
    leading_name(name)
}

/// Early releases of Rook named monitors like their pods: `rook-ceph-mon0`.
fn name_of_numbered_pod(line: &str) -> Option<&str> {
    let (before, after) = line.split_once("rook-ceph-mon")?;
    let after_number = after.strip_prefix(char::is_numeric)?.trim_start_matches(char::is_numeric);
    leading_name(&line[before.len()..line.len() - after_number.len()])
}

/// cephadm's containers are `ceph-FSID-mon-NAME`.
fn name_in_container(line: &str) -> Option<&str> {
    let (before, name) = line.split_once("-mon-").or_else(|| line.split_once("-mon."))?;
    let fsid = before.rsplit("ceph-").next()?;
    if is_uuid(fsid) { leading_name(name) } else { None }
}

fn name_in_teuthology_log(line: &str) -> Option<&str> {
    name_after(line, "tasks.ceph.mon.")?.split('.').next()
}

/// Restores the `@` in `mon.a@0` or `ceph-mon@a`, which mailing list archives replace by ` at ` or `(a)`. Returns
/// `None` if there is nothing to restore.
pub(crate) fn restore_at_sign(line: &str) -> Option<String> {
    for substitute in [" at ", "(a)"] {
        for (offset, _) in line.match_indices(substitute) {
            let (before, after) = (&line[..offset], &line[offset + substitute.len()..]);
            if needs_at_sign(before, after) {
                return Some(format!("{before}@{after}"));
            }
        }
    }
    None
}

/// Whether an `@` between the two texts would complete a monitor prefix or the name of a monitor's unit.
fn needs_at_sign(before: &str, after: &str) -> bool {
    let word = before.rsplit(' ').next().unwrap_or_default();
    let after_rank = after.trim_start_matches(|c: char| c == '-' || c.is_ascii_digit());
    let has_rank = after_rank.len() < after.len() && (after_rank.starts_with('(') || after_rank.starts_with(" won"));

    let is_prefix = word.starts_with("mon.") && has_rank;
    let is_unit = word.ends_with("ceph-mon") && leading_name(after).is_some_and(|name| name.ends_with(".service"));
    is_prefix || is_unit
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_found_in_units_paths_and_commands() {
        for (line, name) in [
            ("ceph-mon@hut3.service: Start request repeated too quickly.", Some("hut3")),
            ("ceph-2f1ae4f0@mon.node-1.lan.service: Failed", Some("node-1.lan")),
            ("error opening mon data directory at '/var/lib/rook/mon-d/data': (22)", Some("d")),
            ("IO error: /var/lib/ceph/mon/ceph-st-01/store.db/LOCK", Some("st-01")),
            ("$ kubectl logs rook-ceph-mon-ab-6f7c9b58d-w4qzt", Some("ab")),
            ("# ceph --admin-daemon /run/ceph/ceph-mon.b.asok mon_status", Some("b")),
            ("error opening mon data directory at '/var/lib/ceph/mon/prod-node-1': (22)", Some("node-1")),
            ("mon.lab2 does not exist in monmap, will attempt to join", Some("lab2")),
            ("Reached target ceph-mon.target", None),
        ] {
            assert_eq!(find_in_line(line), name, "{line}");
        }
    }
}
