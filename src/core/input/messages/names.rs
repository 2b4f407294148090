//! Finds monitor names in log prefixes, paths, units, commands and file names.

use crate::input::observation::unnamed;
use crate::mon::State;

const MAX_NAME_BYTES: usize = 64;
/// Prefixes further into a line are quotations, as in a forwarded message.
const MAX_PREFIX_OFFSET: usize = 200;

/// `mon.a@0(leader)`, which begins most lines of a monitor's log.
pub(super) struct Prefix<'a> {
    pub name: &'a str,
    pub rank: Option<u8>,
    /// `None` while the monitor starts or shuts down.
    pub state: Option<State>,
    pub text: &'a str,
}

pub(super) fn prefix(line: &str) -> Option<Prefix<'_>> {
    line.match_indices("mon.").take_while(|(at, _)| *at <= MAX_PREFIX_OFFSET).find_map(|(at, _)| {
        let name = leading(&line[at + 4..])?;
        let (rank, rest) = line[at + 4 + name.len()..].strip_prefix('@')?.split_once('(')?;
        let (state, rest) = rest.split_once(')')?;
        let rank: i8 = rank.parse().ok()?;
        let state = State::ALL.into_iter().find(|known| known.name() == state && *known != State::Down);
        Some(Prefix { name, rank: rank.try_into().ok(), state, text: &line[at..line.len() - rest.len()] })
    })
}

/// The name at the start of `text`.
fn leading(text: &str) -> Option<&str> {
    let end = text.find(|c: char| !c.is_ascii_alphanumeric() && !"-_.".contains(c)).unwrap_or(text.len());
    let name = text[..end].trim_end_matches(['.', '-']);
    (name.len() <= MAX_NAME_BYTES && name.starts_with(|c: char| c.is_ascii_alphanumeric())).then_some(name)
}

/// The names in `a,b,c`.
pub(super) fn list(text: &str) -> Vec<String> {
    text.split(',').map_while(leading).map(str::to_owned).collect()
}

/// Every `mon.NAME` in a text.
pub(super) fn prefixed(text: &str) -> Vec<String> {
    let words = text.split(|c: char| c.is_whitespace() || ",[\"'".contains(c));
    words.filter_map(|word| leading(word.strip_prefix("mon.")?)).map(str::to_owned).collect()
}

/// The author of a line in the cluster log: `mon.a (mon.0) 41 : cluster [WRN] …`, or in old releases `mon.0 [INF] …`.
pub(super) fn author(line: &str) -> Option<String> {
    let name = leading(line.strip_prefix("mon.")?)?;
    let rest = &line[4 + name.len()..];
    let has_level = ["[INF]", "[WRN]", "[ERR]", "[DBG]", " : cluster "].iter().any(|level| rest.contains(level));
    let is_rank = name.parse::<u8>().is_ok() && !rest.starts_with(" (mon.") && !rest.starts_with(" mon.");
    (has_level && rest.starts_with(' ')).then(|| if is_rank { unnamed(name) } else { name.to_owned() })
}

/// The monitor that a unit, pod, path or command in this line belongs to.
pub(super) fn in_line(line: &str) -> Option<&str> {
    const BEFORE_NAME: &[&str] = &[
        "ceph-mon@",
        "@mon.",
        "starting mon.",
        "daemon mon.",
        "tell mon.",
        "--name mon.",
        "ceph-mon.",
        "/var/lib/rook/mon-",
        "ceph-mon -i ",
        "log [INF] : mon.",
        "Ceph mon.",
    ];
    const SUFFIXES: [&str; 3] = [".service", ".asok", ".log"];
    let after = |marker: &str| leading(line.split_once(marker)?.1);
    let pod = || after("rook-ceph-mon-")?.split('-').next().filter(|name| *name != "endpoints");
    let store = || after("/mon.").filter(|_| line.contains("/store.db"));
    // The directory is `CLUSTER-NAME`.
    let directory = || {
        Some(after("/ceph/mon/").or_else(|| after("/mon/").filter(|it| it.starts_with("ceph-")))?.split_once('-')?.1)
            .filter(|name| !name.is_empty())
    };
    let unlisted = || leading(line.split_once(" does not exist in monmap")?.0.rsplit_once("mon.")?.1);
    let marked = BEFORE_NAME.iter().find_map(|marker| after(marker));
    let name = marked.or_else(directory).or_else(pod).or_else(store).or_else(unlisted)?;
    let name = SUFFIXES.iter().find_map(|suffix| name.split_once(suffix)).map_or(name, |(name, _)| name);
    // `ceph-mon.target` and `ceph-mon.service` name no monitor.
    (!["target", "service", "log"].contains(&name)).then_some(name)
}

/// The host and the program in `Oct 03 07:14:22 hut3 ceph-mon[1844]: …`.
pub(super) fn journal_source(line: &[u8]) -> Option<(&str, &str)> {
    let head = &line[..line.len().min(MAX_PREFIX_OFFSET)];
    let head = std::str::from_utf8(&head[..memchr::memchr(b'[', head)?]).ok()?;
    let pid = line[head.len() + 1..].iter().take_while(|byte| byte.is_ascii_digit()).count();
    let mut words = head.rsplit(' ');
    let (program, host) = (leading(words.next()?)?, leading(words.next()?)?);
    (pid > 0 && line[head.len() + 1 + pid..].starts_with(b"]:")).then_some((host, program))
}

/// Mailing list archives hide addresses by writing `@` as ` at ` or `(a)`, also in `mon.a@0` and `ceph-mon@a`.
pub(in crate::input) fn restore_at_sign(line: &str) -> Option<String> {
    [" at ", "(a)"].into_iter().flat_map(|disguise| line.match_indices(disguise)).find_map(|(at, disguise)| {
        let (before, after) = (&line[..at], &line[at + disguise.len()..]);
        let word = before.rsplit(' ').next()?;
        let rest = after.trim_start_matches(|c: char| c == '-' || c.is_ascii_digit());
        let is_rank = rest.len() < after.len() && (rest.starts_with('(') || rest.starts_with(" won"));
        let is_unit = word.ends_with("ceph-mon") && leading(after).is_some_and(|it| it.ends_with(".service"));
        (word.starts_with("mon.") && is_rank || is_unit).then(|| format!("{before}@{after}"))
    })
}

/// Whether the line begins another command or file within a paste.
pub(super) fn is_heading(line: &str) -> bool {
    const STARTS: [&str; 8] = ["$ ", "# ", "==> ", "● ", "○ ", "× ", "sudo ", "Name: "];
    const PROMPTS: [&str; 4] = ["]# ", "]$ ", "] # ", "] $ "];
    let first = line.split(' ').next().unwrap_or_default();
    STARTS.iter().any(|start| line.starts_with(start))
        || first.len() > 1 && first.ends_with(['#', '$'])
        || line.starts_with('[') && PROMPTS.iter().any(|prompt| line.contains(prompt))
        || ["ceph daemon ", "ceph tell ", "systemctl ", "kubectl ", "journalctl "].iter().any(|it| line.starts_with(it))
}

/// Whether this is one of the logs beside a monitor's in `/var/log/ceph`. They may quote old status output.
pub(in crate::input) fn is_other_daemons_log(path: &str) -> bool {
    const STARTS: [&str; 6] = ["ceph-osd.", "ceph-mgr.", "ceph-mds.", "ceph-client.", "ceph-volume", "cephadm.log"];
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
    name.contains(".log") && STARTS.iter().any(|start| name.starts_with(start))
}

/// What a file name says about its contents.
#[derive(Debug, PartialEq, Eq)]
pub(in crate::input) struct FileName<'a> {
    pub monitor: &'a str,
    /// `false` if the name is just a word, which counts only if the input has a monitor of that name.
    pub is_certain: bool,
    pub is_log: bool,
}

pub(in crate::input) fn of_file(path: &str) -> Option<FileName<'_>> {
    const EXTENSIONS: [&str; 5] = [".gz", ".txt", ".json", ".out", ".err"];
    const SEPARATORS: [char; 3] = ['.', '-', '_'];
    let mut stem = path.rsplit(['/', '\\']).next()?;
    while let Some(rest) = EXTENSIONS.iter().find_map(|extension| stem.strip_suffix(extension)) {
        stem = rest;
    }
    let is_log = stem.contains(".log") || stem.contains("journal");
    let stem = stem.split(".log").next()?;
    let without = |stem: &'_ str, words: &[&str]| -> Option<(usize, usize)> {
        words.iter().find_map(|word| {
            let start = stem.strip_prefix(word).filter(|rest| rest.starts_with(SEPARATORS)).map(|_| word.len() + 1);
            let end = || stem.strip_suffix(word)?.strip_suffix(SEPARATORS).map(str::len);
            start.map(|start| (start, stem.len())).or_else(|| Some((0, end()?)))
        })
    };
    if ["mon_status", "mon-status"].contains(&stem) {
        return None;
    }
    let command = without(stem, &["mon_status", "mon-status"]);
    let stem = command.or_else(|| without(stem, &["status"])).map_or(stem, |(start, end)| &stem[start..end]);
    let named = stem.strip_prefix("ceph-mon.").or_else(|| stem.strip_prefix("mon."));
    let monitor = named.unwrap_or(stem);
    (leading(monitor) == Some(monitor)).then_some(FileName {
        monitor,
        is_certain: command.is_some() || named.is_some(),
        is_log,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_in_lines() {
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
            assert_eq!(in_line(line), name, "{line}");
        }
    }

    #[test]
    fn names_in_file_names() {
        for (path, expected) in [
            ("out/mon_status.c.txt.gz", Some(("c", true, false))),
            ("node-1.mon_status.json", Some(("node-1", true, false))),
            ("ceph-mon.a.log.2.gz", Some(("a", true, true))),
            ("mon.b.json", Some(("b", true, false))),
            ("status-b.txt", Some(("b", false, false))),
            ("mon_status.json", None),
        ] {
            assert_eq!(of_file(path).map(|it| (it.monitor, it.is_certain, it.is_log)), expected, "{path}");
        }
    }
}
