//! Recognizes the lines of routine output. Each function takes a line without its indentation.

use crate::input::detail::{FailedCheck, MIN_CRITICAL_PERCENT};

/// What surrounds a code block in Markdown, BBCode, Jira and HTML.
const CODE_DELIMITERS: [&str; 9] =
    ["[CODE]", "[/CODE]", "[code]", "[/code]", "{code}", "{noformat}", "</code>", "</pre>", "</details>"];

/// The starts of lines in which a tool describes its own work.
const TOOL_NOTICES: [&str; 20] = [
    "==> ",
    "# minimal ceph.conf for ",
    "# Omitted ",
    "-- Journal begins ",
    "-- Logs begin ",
    "-- No entries --",
    "Defaulted container ",
    "INFO:cephadm:Inferring ",
    "INFO:cephadm:Using ",
    "Inferring config ",
    "Inferring fsid ",
    "Using ceph image ",
    "Using recent ceph image ",
    "quay.io/ceph/ceph",
    "you may adjust 'mon data avail crit'",
    "dumped monmap epoch ",
    "monmaptool: monmap file ",
    "/etc/ceph/ceph.client.admin.keyring",
    "/etc/pve/ceph.conf",
    "ls: cannot access '/etc/ceph/ceph.client.admin.keyring': No such file",
];

fn starts_with_any(line: &str, prefixes: &[&str]) -> bool {
    prefixes.iter().any(|prefix| line.starts_with(prefix))
}

fn is_number(word: &str) -> bool {
    word.parse::<u64>().is_ok()
}

/// Removes the delimiters of a code block, which can share a line with the end of the output.
pub(super) fn strip_code_delimiters(mut line: &str) -> &str {
    while let Some(rest) = CODE_DELIMITERS.iter().find_map(|delimiter| line.strip_suffix(delimiter)) {
        line = rest;
    }
    let is_opening_fence = line.strip_prefix("```").is_some_and(|info| info.chars().all(char::is_alphanumeric));
    if is_opening_fence { "" } else { line.trim_matches('`').trim() }
}

/// Whether the line has no content: a separator, or the quote or brace that closes an output.
pub(super) fn is_punctuation(line: &str) -> bool {
    line.chars().all(|c| "-=_~*\"',} ─└┴┘".contains(c))
}

pub(super) fn is_tool_notice(line: &str) -> bool {
    // A monitor that logs to the journal has no log file.
    let is_missing_log = line.starts_with("tail: cannot open ") && line.ends_with("No such file or directory");
    // The log parser records this as a stop, but merges it with the unit's state below it.
    let is_missing_container = line.starts_with("Error: unable to find container ");
    is_missing_log || is_missing_container || starts_with_any(line, &TOOL_NOTICES)
}

/// Whether the line gives the exit status of the command above it.
pub(super) fn is_exit_status(line: &str) -> bool {
    starts_with_any(line, &["[exit status ", "command terminated with exit code "])
}

/// Whether the line can follow the monitors in the text of `ceph status`, in any release.
pub(super) fn is_status_line(line: &str) -> bool {
    const HEADINGS: [&str; 6] = ["data:", "io:", "progress:", "task status:", "scrub status:", "pgs:"];
    const LABELS: &str = "mgr: mds: osd: rgw: volumes: pools: objects: usage: pgs: client: recovery: cache: \
        fsmap mdsmap osdmap pgmap";
    const PHRASES: [&str; 6] = ["election epoch ", "flags ", "mgr active: ", "client io ", "recovery io ", "cache io "];

    let (first_word, rest) = line.split_once(' ').unwrap_or((line, ""));
    // Every value has a count, except `no daemons active` and the names of the managers.
    let has_value = rest.contains(|c: char| c.is_ascii_digit()) || rest.contains("active");
    let is_labeled = has_value && LABELS.split(' ').any(|label| label == first_word);
    let is_service = line.contains(": ")
        && [" daemon active", " daemons active", "s active ("].iter().any(|count| line.contains(count));
    let is_mds_task = first_word.starts_with("mds.") && rest == "idle";

    HEADINGS.contains(&line)
        || starts_with_any(line, &PHRASES)
        || is_labeled
        || is_service
        || is_mds_task
        || is_placement_group_count(line)
        || is_progress_bar(line)
}

/// Matches `512 active+clean`, `3/90 objects degraded (3.3%)`, `1.2% pgs not active` and `1 GB used, … avail`.
fn is_placement_group_count(line: &str) -> bool {
    const STATES: [&str; 10] =
        ["activating", "active", "clean", "creating", "down", "incomplete", "peered", "peering", "stale", "unknown"];
    if !line.starts_with(|c: char| c.is_ascii_digit()) {
        return false;
    }

    match line.split_whitespace().collect::<Vec<_>>()[..] {
        [count, states] => is_number(count) && states.split('+').any(|state| STATES.contains(&state)),
        [_, "objects" | "pgs", ..] => true,
        _ => line.contains(" used, ") && line.ends_with(" avail"),
    }
}

/// Matches `[=====.......] (remaining: 3m)`.
fn is_progress_bar(line: &str) -> bool {
    let Some((bar, _)) = line.strip_prefix('[').and_then(|rest| rest.split_once(']')) else { return false };
    bar.len() > 3 && bar.chars().all(|c| "=.".contains(c))
}

/// Whether the line is the overall health, with or without the label of `ceph status`.
pub(super) fn is_overall_health(line: &str) -> bool {
    let status = line.strip_prefix("health: ").unwrap_or(line);
    status == "HEALTH_OK" || starts_with_any(status, &["HEALTH_OK (muted: ", "HEALTH_WARN", "HEALTH_ERR"])
}

/// Matches `[WRN] OSD_DOWN: 1 osds down` or, before Octopus, `OSD_DOWN 1 osds down`.
pub(super) fn is_health_check(line: &str) -> bool {
    let after_mute = line.strip_prefix("(MUTED").and_then(|rest| rest.split_once(") "));
    let check = after_mute.map_or(line, |(_, check)| check);
    let check = check.trim_start_matches("[WRN] ").trim_start_matches("[ERR] ");
    check.split_once(' ').is_some_and(|(code, _)| FailedCheck::is_code(code.trim_end_matches(':')))
}

/// Whether the line is a detail of a health check that is not about monitors, even if its indentation was lost.
pub(super) fn is_health_detail(line: &str) -> bool {
    starts_with_any(line, &["osd.", "mds.", "pg ", "pool "])
}

/// Whether the line is part of `systemctl status` for a unit that is running, or is the same in every state.
pub(super) fn is_unit_property(line: &str) -> bool {
    const LABELS: &str = "CGroup: CPU: Docs: Drop-In: IO: IP: Invocation: Loaded: Memory: Process: Tasks:";
    const STARTS: [&str; 14] = [
        "Active: active (running)",
        "Main PID: ",
        "Mem peak: ",
        "├─",
        "└─",
        "│",
        "|-",
        "| ",
        // The backtick of `` `- `` has been removed as a code delimiter.
        "-",
        "Hint: Some lines were ellipsized",
        "Notice: journal has been rotated",
        "Warning: journal has been rotated",
        "Warning: Journal has been rotated",
        "Warning: The unit file",
    ];
    starts_with_any(line, &STARTS) || LABELS.split(' ').any(|label| line.starts_with(label))
}

/// Matches a section heading of `ceph.conf` or of a keyring.
pub(super) fn is_config_heading(line: &str) -> bool {
    let Some(section) = line.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) else { return false };
    let daemon_type = section.split('.').next().unwrap_or(section);
    ["global", "mon", "mgr", "osd", "mds", "client"].contains(&daemon_type) && !section.contains(' ')
}

/// Whether the line is a heading or a healthy row of a table or list, which needs no context to be recognized.
pub(super) fn is_listing(line: &str) -> bool {
    let words: Vec<&str> = line.split_whitespace().collect();
    let is_member_metric = line.starts_with("ceph_mon_quorum_status{") && matches!(words[..], [.., "1" | "1.0"]);
    is_monmap_line(&words)
        || is_heading(&words)
        || is_healthy_row(&words)
        || is_disk_usage(&words)
        || is_member_metric
        || line.starts_with("ceph_mon_metadata{")
}

fn is_monmap_line(words: &[&str]) -> bool {
    const KEYS: &str = "created disallowed_leaders election_strategy: epoch fsid last_changed min_mon_release \
        removed_ranks: stretch_mode_enabled tiebreaker_mon";
    match words {
        [rank, _, name, ..] if rank.strip_suffix(':').is_some_and(is_number) => name.starts_with("mon."),
        [key, _] | [key, _, _] => KEYS.split(' ').any(|known_key| known_key == *key),
        _ => false,
    }
}

fn is_heading(words: &[&str]) -> bool {
    matches!(
        words,
        ["NAME" | "NAMESPACE", "HOST" | "NAME" | "PORTS" | "READY" | "RUNNING" | "TYPE", _, ..]
            | ["Filesystem", .., "Mounted", "on"]
            | ["Service", "Startup", "Current", "Notes"]
            | ["MicroCeph", "deployment", "summary:"]
            | ["Not", "In", "Quorum"]
            | ["Name", "Rank", "Public", "Address", ..]
            | ["No", "data", "to", "display"]
    )
}

/// Matches the rows of `kubectl get`, `ceph orch`, `ceph pg stat`, `snap services` and `microceph status`.
fn is_healthy_row(words: &[&str]) -> bool {
    let is_all_ready = |word: &str| {
        word.split_once('/').is_some_and(|(ready, total)| is_number(ready) && ready == total && ready != "0")
    };
    let is_running_daemon = words.iter().skip(2).take(2).any(|word| *word == "running");
    let is_service_address = words.get(1) == Some(&"ClusterIP");

    match words {
        [_, _, "Completed", ..] | [_, "enabled", "active", _] => true,
        [_, ready, "Running", ..] | [_, _, ready, "Running", ..] => is_all_ready(ready),
        [_, ready, updated, available, _] if is_number(updated) && is_number(available) => is_all_ready(ready),
        [_, running, _, "ago", ..] | [_, _, running, _, "ago", ..] if is_all_ready(running) => true,
        ["-", _, address] => address.starts_with('(') && address.ends_with(')'),
        ["Services:", _, ..] => true,
        ["Disks:", count] | [count, "pgs:", ..] => is_number(count),
        [name, ..] => is_service_address || (is_running_daemon && name.contains('.')),
        [] => false,
    }
}

/// Matches a row of `df` with enough free space.
fn is_disk_usage(words: &[&str]) -> bool {
    let [_, _, _, _, usage, mount_point] = words else { return false };
    let percent = usage.strip_suffix('%').and_then(|percent| percent.parse::<u32>().ok());
    mount_point.starts_with('/') && percent.is_some_and(|percent| percent < MIN_CRITICAL_PERCENT)
}
