//! Recognizes the lines of routine output. Each function takes a line without its indentation.

use std::net::IpAddr;

use monscope_core::scenario::is_uuid;

use crate::evidence::detail::{FailedCheck, MIN_CRITICAL_PERCENT};

/// What surrounds a code block in Markdown, BBCode, Jira and HTML.
const CODE_DELIMITERS: [&str; 9] =
    ["[CODE]", "[/CODE]", "[code]", "[/code]", "{code}", "{noformat}", "</code>", "</pre>", "</details>"];

/// The starts of lines that a tool prints around its output, whether or not it then succeeds.
const BANNERS: [&str; 20] = [
    "# Omitted ",
    "# minimal ceph.conf for ",
    "-- Journal begins ",
    "-- Logs begin ",
    "Defaulted container ",
    "For information regarding the latest stable release:",
    "INFO:cephadm:Inferring ",
    "INFO:cephadm:Using ",
    "Inferring config ",
    "Inferring fsid ",
    "Not using image ",
    "This is a development version of cephadm.",
    "Using ceph image ",
    "Using recent ceph image ",
    "WARNING: The same type, major and minor should not be used",
    "Warning: The unit file, source configuration file or drop-ins ",
    "dumped monmap epoch ",
    "https://docs.ceph.com/docs/",
    "monmaptool: monmap file ",
    "quay.io/ceph/ceph",
];

/// The starts of results that the collection script and the restart plan get, and that no parser needs.
const HARMLESS_RESULTS: [&str; 8] = [
    "-- No entries --",
    "/etc/ceph/ceph.client.admin.keyring",
    "/etc/pve/ceph.conf",
    // The log parser records this as a stop, but merges it with the unit's state below it.
    "Error: unable to find container ",
    "Error from server (NotFound): deployments.apps \"rook-ceph-tools\" not found",
    "ls: cannot access '/etc/ceph/ceph.client.admin.keyring': No such file",
    "quorum should be preserved (",
    "you may adjust 'mon data avail crit'",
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

pub(super) fn is_banner(line: &str) -> bool {
    let is_file_title = line.starts_with("==> ") && line.ends_with(" <==");
    // The first line of the prompts of Kali and Git Bash.
    let is_prompt_title = line.starts_with("┌──(") || line.split(' ').nth(1) == Some("MINGW64");
    is_file_title || is_prompt_title || starts_with_any(line, &BANNERS)
}

pub(super) fn is_harmless_result(line: &str) -> bool {
    // A monitor that logs to the journal has no log file.
    let is_missing_log = line.starts_with("tail: cannot open ") && line.ends_with("No such file or directory");
    is_missing_log || starts_with_any(line, &HARMLESS_RESULTS)
}

/// Whether the line gives the exit status of the command above it.
pub(super) fn is_exit_status(line: &str) -> bool {
    starts_with_any(line, &["[exit status ", "command terminated with exit code "])
}

/// Whether the line can follow the monitors in the text of `ceph status`, in any release.
pub(super) fn is_status_line(line: &str) -> bool {
    const HEADINGS: [&str; 6] = ["data:", "io:", "progress:", "task status:", "scrub status:", "pgs:"];
    /// The start of each item, and a text that its value has.
    const ITEMS: [(&str, &str); 22] = [
        ("mgr: ", "active"),
        ("mds: ", " up"),
        ("mds: ", "=up:"),
        ("mds.", ": idle"),
        ("osd: ", " osds: "),
        ("flags ", ""),
        ("volumes: ", " healthy"),
        ("pools: ", " pools, "),
        ("objects: ", " objects, "),
        ("usage: ", " avail"),
        ("client: ", "/s "),
        ("recovery: ", "/s"),
        ("cache: ", "/s "),
        // Before Luminous.
        ("election epoch ", ", quorum "),
        ("fsmap e", ": "),
        ("mdsmap e", ": "),
        ("mgr active: ", ""),
        ("osdmap e", " osds: "),
        ("pgmap v", " pgs"),
        ("client io ", "/s"),
        ("recovery io ", "/s"),
        ("cache io ", "/s"),
    ];
    const SERVICE_COUNTS: [&str; 3] = [" daemon active", " daemons active", "s active ("];

    let is_item = ITEMS.iter().any(|(start, value)| line.starts_with(start) && line.contains(value));
    let is_service = line.contains(": ") && SERVICE_COUNTS.iter().any(|count| line.contains(count));
    HEADINGS.contains(&line)
        || is_item
        || is_service
        || is_placement_group_count(line.trim_start_matches("pgs:").trim_start())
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
        [count, "objects", _, _] => count.contains('/'),
        [share, "pgs", ..] => share.ends_with('%'),
        _ => line.contains(" used, ") && line.ends_with(" avail"),
    }
}

/// Matches `[=====.......] (remaining: 3m)`.
pub(super) fn is_progress_bar(line: &str) -> bool {
    let Some((bar, _)) = line.strip_prefix('[').and_then(|rest| rest.split_once(']')) else { return false };
    bar.len() > 3 && bar.chars().all(|c| "=.".contains(c))
}

/// Whether the line is the overall health, with or without the label of `ceph status`.
pub(super) fn is_overall_health(line: &str) -> bool {
    let status = line.strip_prefix("health: ").unwrap_or(line);
    status == "HEALTH_OK" || starts_with_any(status, &["HEALTH_OK (muted: ", "HEALTH_WARN", "HEALTH_ERR"])
}

/// Matches `[WRN] OSD_DOWN: 1 osds down`. Before Octopus, a check is only `OSD_DOWN 1 osds down`, which needs the
/// overall health above it.
pub(super) fn is_health_check(line: &str, is_in_health: bool) -> bool {
    let after_mute = line.strip_prefix("(MUTED").and_then(|rest| rest.split_once(") "));
    let line = after_mute.map_or(line, |(_, check)| check);
    let check = line.trim_start_matches("[WRN] ").trim_start_matches("[ERR] ");
    let has_severity = check.len() < line.len();
    let has_code = check.split_once(' ').is_some_and(|(code, _)| FailedCheck::is_code(code.trim_end_matches(':')));
    has_code && (has_severity || is_in_health)
}

/// Whether the line begins like a detail of a health check. The most common ones may have lost their indentation.
pub(super) fn is_health_detail(line: &str, is_indented: bool) -> bool {
    const SUBJECTS: &str =
        "application client daemon device filesystem fs have host mgr module pool search slow stray total use";
    let first_word = line.split(' ').next().unwrap_or(line).to_lowercase();
    let has_subject = SUBJECTS.split(' ').any(|subject| subject == first_word)
        || starts_with_any(line, &["mon.", "mgr.", "client."])
        || line.contains(" crashed on ")
        || is_number(&first_word);
    (is_indented && has_subject) || starts_with_any(line, &["osd.", "mds.", "pg ", "pool "])
}

/// Whether the line is part of `systemctl status` for a unit that is running, or is the same in every state.
pub(super) fn is_unit_property(line: &str) -> bool {
    const LABELS: &str = "CGroup: CPU: Docs: Drop-In: IO: IP: Invocation: Loaded: Memory: Process: Tasks:";
    const STARTS: [&str; 13] = [
        "Active: active (running)",
        "Main PID: ",
        "Mem peak: ",
        "├─",
        "└─",
        "│",
        "|-",
        "| ",
        "Hint: Some lines were ellipsized",
        "Notice: journal has been rotated",
        "Warning: journal has been rotated",
        "Warning: Journal has been rotated",
        "Warning: some journal files were not opened",
    ];
    // The backtick of `` `-911 ceph-mon `` has been removed as a code delimiter.
    let is_last_branch = line.strip_prefix('-').is_some_and(|rest| rest.starts_with(char::is_alphanumeric));
    is_last_branch || starts_with_any(line, &STARTS) || LABELS.split(' ').any(|label| line.starts_with(label))
}

/// Matches a section heading of `ceph.conf` or of a keyring.
pub(super) fn is_config_heading(line: &str) -> bool {
    let Some(section) = line.strip_circumfix('[', ']') else { return false };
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
    match words {
        [rank, _, name, ..] if rank.strip_suffix(':').is_some_and(is_number) => name.starts_with("mon."),
        ["created" | "last_changed" | "min_mon_release", value, ..] => value.starts_with(|c: char| c.is_ascii_digit()),
        ["epoch" | "election_strategy:" | "stretch_mode_enabled", value] => is_number(value),
        ["fsid", fsid] => is_uuid(fsid),
        ["disallowed_leaders" | "removed_ranks:" | "tiebreaker_mon", _] => true,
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
    let is_daemon_type =
        |word: &&str| ["mon", "mgr", "mds", "osd", "rgw", "rbd-mirror"].contains(&word.trim_end_matches(','));

    match words {
        [_, "ClusterIP", ..] | ["microceph.mon", "enabled", "active", _] => true,
        [_, ready, "Completed", ..] => ready.contains('/'),
        [_, ready, "Running", ..] | [_, _, ready, "Running", ..] => is_all_ready(ready),
        [_, ready, updated, available, _] if is_number(updated) && is_number(available) => is_all_ready(ready),
        [_, running, _, "ago", ..] | [_, _, running, _, "ago", ..] if is_all_ready(running) => true,
        [_, _, "running", age, _, "ago", ..] | [_, _, _, "running", age, _, "ago", ..] => age.starts_with('('),
        ["-", _, address] => address.trim_matches(['(', ')']).parse::<IpAddr>().is_ok(),
        ["Services:", services @ ..] => services.iter().all(is_daemon_type),
        ["Disks:", count] | [count, "pgs:", ..] => is_number(count),
        _ => false,
    }
}

/// Matches a row of `df` with enough free space.
fn is_disk_usage(words: &[&str]) -> bool {
    let [_, _, _, _, usage, mount_point] = words else { return false };
    let percent = usage.strip_suffix('%').and_then(|percent| percent.parse::<u32>().ok());
    mount_point.starts_with('/') && percent.is_some_and(|percent| percent < MIN_CRITICAL_PERCENT)
}
