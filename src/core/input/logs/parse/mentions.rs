//! Finds monitor names in log prefixes, paths, units, pods and commands.

use crate::input::observation::rank_placeholder;
use crate::mon::State;
use crate::shell::is_uuid;

const MAX_NAME_BYTES: usize = 64;

/// A parsed prefix such as `mon.a@0(leader)`, which begins most lines of a monitor's log.
pub(super) struct MonitorPrefix<'a> {
    pub name: &'a str,
    pub rank: Option<u8>,
    /// The monitor's state, or `None` while it is starting or shutting down.
    pub state: Option<State>,
}

pub(super) fn parse_prefix(text: &[u8]) -> Option<MonitorPrefix<'_>> {
    let (name, rest) = str::from_utf8(text).ok()?.strip_prefix("mon.")?.split_once('@')?;
    let (rank, state) = rest.strip_suffix(')')?.split_once('(')?;
    let state = State::ALL.into_iter().find(|candidate| candidate.name() == state && *candidate != State::Down);
    Some(MonitorPrefix { name: parse_name(name.as_bytes())?, rank: rank.parse::<i8>().ok()?.try_into().ok(), state })
}

/// Returns `text` as a string if all of it is a valid monitor name.
pub(in crate::input) fn parse_name(text: &[u8]) -> Option<&str> {
    leading_name(str::from_utf8(text).ok()?).filter(|name| name.len() == text.len())
}

/// Returns the monitor name at the start of `text`.
fn leading_name(text: &str) -> Option<&str> {
    let end = text.find(|c: char| !c.is_ascii_alphanumeric() && !"-_.".contains(c)).unwrap_or(text.len());
    let name = text[..end].trim_end_matches(['.', '-']);
    (name.len() <= MAX_NAME_BYTES && name.starts_with(|c: char| c.is_ascii_alphanumeric())).then_some(name)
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
    let name = leading_name(line.strip_prefix("mon.")?)?;
    let rest = &line[4 + name.len()..];
    let has_level = ["[INF]", "[WRN]", "[ERR]", "[DBG]", " : cluster "].iter().any(|level| rest.contains(level));
    let is_rank = name.parse::<u8>().is_ok() && !rest.starts_with(" (mon.") && !rest.starts_with(" mon.");
    (has_level && rest.starts_with(' ')).then(|| if is_rank { rank_placeholder(name) } else { name.to_owned() })
}

/// Finds a monitor name in a systemd unit, pod name, path or command in the line.
pub(super) fn find_in_line(line: &str) -> Option<&str> {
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
    const SUFFIXES: [&str; 3] = [".service", ".asok", ".log"];
    // Check with `contains` before calling `split_once`, because it rejects a line much faster.
    let line = Some(line).filter(|line| line.contains("mon"))?;
    let name_after = |marker: &str| leading_name(line.contains(marker).then(|| line.split_once(marker))??.1);
    let from_pod = || name_after("rook-ceph-mon-")?.split('-').next().filter(|name| *name != "endpoints");
    let from_store_path = || name_after("/mon.").filter(|_| line.contains("/store.db"));
    // A data directory is named `CLUSTER-NAME`, so take the part after the first hyphen.
    let from_data_dir = || {
        Some(
            name_after("/ceph/mon/")
                .or_else(|| name_after("/mon/").filter(|dir| dir.starts_with("ceph-")))?
                .split_once('-')?
                .1,
        )
        .filter(|name| !name.is_empty())
    };
    let from_join_message = || leading_name(line.split_once(" does not exist in monmap")?.0.rsplit_once("mon.")?.1);
    // Early releases of Rook named monitors like their pods: `rook-ceph-mon0`.
    let from_numbered_pod = || {
        let (before, after) = line.split_once("rook-ceph-mon")?;
        let rest = after.strip_prefix(char::is_numeric)?.trim_start_matches(char::is_numeric);
        leading_name(&line[before.len()..line.len() - rest.len()])
    };
    // cephadm's containers are `ceph-FSID-mon-NAME`.
    let from_container = || {
        let (before, name) = line.split_once("-mon-").or_else(|| line.split_once("-mon."))?;
        leading_name(name).filter(|_| before.rsplit("ceph-").next().is_some_and(is_uuid))
    };
    let from_teuthology = || name_after("tasks.ceph.mon.")?.split('.').next();
    let name_from_marker = NAME_MARKERS.iter().find_map(|marker| name_after(marker));
    let name =
        name_from_marker.or_else(from_data_dir).or_else(from_pod).or_else(from_store_path).or_else(from_join_message);
    let name = name.or_else(from_numbered_pod).or_else(from_container).or_else(from_teuthology)?;
    let name = SUFFIXES.iter().find_map(|suffix| name.split_once(suffix)).map_or(name, |(name, _)| name);
    // Reject bare suffixes: in `ceph-mon.target`, `target` is not a monitor name.
    (!["target", "service", "log"].contains(&name)).then_some(name)
}

/// Restores the `@` in `mon.a@0` or `ceph-mon@a`, which mailing list archives replace by ` at ` or `(a)`. Returns
/// `None` if there is nothing to restore.
pub(in crate::input) fn restore_at_sign(line: &str) -> Option<String> {
    [" at ", "(a)"].into_iter().flat_map(|substitute| line.match_indices(substitute)).find_map(
        |(offset, substitute)| {
            let (before, after) = (&line[..offset], &line[offset + substitute.len()..]);
            let word = before.rsplit(' ').next()?;
            let rest = after.trim_start_matches(|c: char| c == '-' || c.is_ascii_digit());
            let is_rank = rest.len() < after.len() && (rest.starts_with('(') || rest.starts_with(" won"));
            let is_unit =
                word.ends_with("ceph-mon") && leading_name(after).is_some_and(|name| name.ends_with(".service"));
            (word.starts_with("mon.") && is_rank || is_unit).then(|| format!("{before}@{after}"))
        },
    )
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
