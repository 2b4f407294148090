//! Recognizes the shell commands that only read the state of a cluster. Any other command may have changed it.

use crate::shell::PRINT_EXIT_STATUS;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Query {
    /// Prints something whenever it succeeds, so no output means that it hung or failed.
    Status,
    /// Prints a log or another file, which may be empty, or begin in the middle of an entry.
    File,
}

/// The arguments that identify a query of the `ceph` command.
const CEPH_QUERIES: [&str; 18] = [
    "-s",
    "-w",
    "status",
    "health",
    "quorum_status",
    "mon_status",
    "report",
    "time-sync-status",
    "connection scores dump",
    "log last",
    "mon dump",
    "mon metadata",
    "mon ok-to-stop",
    "mon stat",
    "node ls",
    "orch ls",
    "orch ps",
    "pg stat",
];

/// The programs that may follow a query in a pipeline.
const FILTERS: [&str; 10] = ["cat", "egrep", "grep", "head", "jq", "less", "more", "sort", "tail", "tee"];

pub(super) fn parse(command: &str) -> Option<Query> {
    let command = command.strip_suffix(PRINT_EXIT_STATUS).unwrap_or(command);
    if command.contains("$(") || command.contains('`') {
        return None;
    }

    // A pattern in quotes can contain operators.
    let command: String = command.split(['\'', '"']).step_by(2).collect();
    let command = command.replace("2>&1", "").replace("2>/dev/null", "");
    if [";", "&", "||", ">"].iter().any(|operator| command.contains(operator)) {
        return None;
    }

    let mut stages = command.split('|');
    let query = parse_stage(stages.next()?)?;
    let is_filter = |stage: &str| stage.split_whitespace().next().is_some_and(|program| FILTERS.contains(&program));
    stages.all(is_filter).then_some(query)
}

fn parse_stage(command: &str) -> Option<Query> {
    let words: Vec<&str> = command.split_whitespace().collect();
    let [program, arguments @ ..] = strip_wrappers(&words) else { return None };
    let has = |phrase: &str| {
        let word_count = phrase.split(' ').count();
        arguments.windows(word_count).any(|window| window.iter().copied().eq(phrase.split(' ')))
    };

    match program.rsplit('/').next()? {
        _ if has("mute") => None,
        "ceph" | "microceph.ceph" if CEPH_QUERIES.iter().any(|query| has(query)) => Some(Query::Status),
        "kubectl" | "oc" if has("get") || has("ceph status") => Some(Query::Status),
        "systemctl" | "microceph" | "pveceph" if has("status") => Some(Query::Status),
        "monmaptool" if has("--print") => Some(Query::Status),
        "pvesh" if has("get") => Some(Query::Status),
        "snap" if has("services") => Some(Query::Status),
        "df" | "ls" => Some(Query::Status),
        "cephadm" | "docker" | "kubectl" | "oc" | "podman" | "snap" if has("logs") => Some(Query::File),
        "bzip2" | "gzip" | "xz" | "zstd" if has("-dcf") => Some(Query::File),
        "cat" | "grep" | "head" | "journalctl" | "less" | "tail" | "zcat" => Some(Query::File),
        _ => None,
    }
}

/// Returns the command that `sudo`, `timeout`, `ssh`, `cephadm shell` or `kubectl exec` runs.
fn strip_wrappers<'a>(mut words: &'a [&'a str]) -> &'a [&'a str] {
    loop {
        words = match words {
            ["sudo", rest @ ..] | ["timeout" | "ssh", _, rest @ ..] => rest,
            ["cephadm", "shell", rest @ ..] if !rest.contains(&"--") => rest,
            ["cephadm", "shell" | "enter", ..] => after_separator(words),
            ["kubectl" | "oc", rest @ ..] if rest.contains(&"exec") => after_separator(words),
            _ => return words,
        };
    }
}

fn after_separator<'a>(words: &'a [&'a str]) -> &'a [&'a str] {
    let index = words.iter().position(|word| *word == "--");
    index.map_or(&[], |index| &words[index + 1..])
}

#[cfg(test)]
mod tests {
    use super::parse;

    #[test]
    fn only_commands_that_change_nothing_are_queries() {
        for command in [
            "sudo timeout 20 /usr/bin/ceph health detail || echo \"[exit status $?]\"",
            "ssh node2 ceph daemon mon.b mon_status | jq .",
            "cephadm enter --fsid 3f2c --name mon.a -- timeout 10 ceph daemon mon.a connection scores dump",
            "kubectl -n rook-ceph exec deploy/rook-ceph-tools -- ceph mon dump",
            "grep -E 'election|leader' ceph-mon.a.log",
            "cephadm logs --name mon.a -- -n 200",
        ] {
            assert!(parse(command).is_some(), "{command}");
        }
        for command in [
            "systemctl stop ceph-mon@b",
            "systemctl stop ceph-mon@b; ceph health",
            "ceph mon remove b",
            "ceph health mute MON_DOWN",
            "ceph -w & systemctl stop ceph-mon@b",
            "cat /dev/null > store.db/CURRENT",
            "ceph orch ps | xargs ceph orch daemon stop",
            "kubectl -n rook-ceph exec deploy/rook-ceph-mon-b -- kill 1",
            "ssh node2 reboot",
            "cephadm shell",
        ] {
            assert!(parse(command).is_none(), "{command}");
        }
    }
}
