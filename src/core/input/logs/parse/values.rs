//! Extracts monitor names and values from lines that match a row of the message table in `table.rs`.

use super::mentions;
use super::origin::{self, Source};
use crate::input::detail::FailedCheck;
use crate::input::observation::{Fact, Message, Quorum, rank_placeholder};
use crate::input::status;

/// A line that matches a row of the message table, split around the row's keywords.
pub(super) struct KeywordMatch<'a> {
    /// The line without its timestamps.
    pub line: &'a str,
    /// The text before the keywords.
    pub before: &'a str,
    /// The text after the keywords.
    pub after: &'a str,
    /// Whether the line is a log entry, as opposed to the output of a command.
    pub is_log_entry: bool,
}

/// The fact that a line reports, and the monitors to which it applies.
pub(super) struct ParsedMessage {
    pub fact: Fact,
    pub attribution: Attribution,
}

/// The rule that determines which monitors a message is about.
#[derive(PartialEq, Eq)]
pub(super) enum Attribution {
    /// The monitor that wrote the line, followed by the `peers` that the line names.
    Writer { peers: Vec<String> },
    /// Like `Writer`, but the line is dropped unless it is known to come from a monitor.
    VerifiedWriter,
    /// The monitor that a command tried to reach.
    CommandTarget,
    /// Like `CommandTarget`, but only if the command names the monitor.
    NamedTarget,
    /// No monitor: the message comes from a client such as the `ceph` command.
    Client,
    /// The listed monitors, or the whole cluster if the list is empty.
    Monitors(Vec<String>),
}

/// The percentage of free space below which a monitor does not start (`mon_data_avail_crit`).
const CRITICAL_FREE_PERCENT: u32 = 5;

pub(super) fn plain_message(message: Message, attribution: Attribution) -> ParsedMessage {
    ParsedMessage { fact: Fact::Message(message, None), attribution }
}

fn with_value(message: Message, value: &str, attribution: Attribution) -> ParsedMessage {
    ParsedMessage { fact: Fact::Message(message, Some(value.to_owned())), attribution }
}

/// Attributes a message only to the monitor that wrote the line.
pub(super) const fn writer_only() -> Attribution {
    Attribution::Writer { peers: Vec::new() }
}

fn first_word(text: &str) -> &str {
    text.split_whitespace().next().unwrap_or_default()
}

fn last_word(text: &str) -> &str {
    text.split_whitespace().next_back().unwrap_or_default()
}

/// The decimal number at the start of `text`.
fn leading_number(text: &str) -> Option<&str> {
    let text = text.trim_start();
    let end = text.find(|c: char| !c.is_ascii_digit() && !".e+-".contains(c)).unwrap_or(text.len());
    Some(&text[..end]).filter(|number| number.parse::<f64>().is_ok_and(f64::is_finite))
}

/// Attributes `message` to the whole cluster.
pub(super) fn for_cluster(_: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    Some(plain_message(message, Attribution::Monitors(Vec::new())))
}

/// Uses the first word after the keywords as the message's value.
pub(super) fn parse_next_word(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    Some(with_value(message, first_word(hit.after), writer_only()))
}

/// Detects a loopback address in `starting mon.a rank -1 at public addrs [v2:127.0.0.1:3300/0,…]`. Only rank -1 is
/// checked, because a monitor with a rank takes its address from the monmap.
pub(super) fn parse_startup_address(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let rank_and_addrs = hit.after.split_once(" rank ")?.1.split(" at bind").next()?;
    let is_loopback =
        rank_and_addrs.starts_with("-1") && [":127.", " 127.", "[::1]"].iter().any(|ip| rank_and_addrs.contains(ip));
    Some(plain_message(if is_loopback { Message::Loopback } else { message }, writer_only()))
}

/// Parses `Out of memory: Killed process 2342 (ceph-mon)`.
pub(super) fn parse_oom_kill(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    ["Killed process", "Kill process"]
        .iter()
        .any(|marker| hit.before.contains(marker))
        .then(|| plain_message(message, writer_only()))
}

/// Accepts a line about a systemd unit or a pod only if the unit or pod belongs to a monitor.
pub(super) fn parse_unit_line(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    (origin::from_mention(hit.line).source == Source::Monitor).then(|| plain_message(message, writer_only()))
}

/// Accepts a row of `docker ps` if it ends with the name of a monitor's container.
pub(super) fn parse_docker_row(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    (origin::from_label(hit.after).source == Source::Monitor).then(|| plain_message(message, writer_only()))
}

/// Parses a container's state or error. A `kubectl get` row is accepted only if it names a monitor's pod. Any other
/// line must be known to come from a monitor.
pub(super) fn parse_container_state(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    // Ignore these errors, which are not startup failures: systemd units try to remove the old container before each
    // start, and `exec` does not start a container.
    const ROUTINE_ERRORS: [&str; 4] = ["o such container", "is not running", "exec failed", "-canary"];
    let is_kubectl_column =
        |word: &str| word.split_once('/').is_some_and(|(kind, _)| kind == "pod" || leading_number(kind).is_some());
    if ROUTINE_ERRORS.iter().any(|marker| hit.line.contains(marker)) {
        None
    } else if hit.line.split_whitespace().take(5).any(is_kubectl_column) {
        parse_unit_line(hit, message)
    } else {
        Some(plain_message(message, Attribution::VerifiedWriter))
    }
}

/// Parses `unable to find container "ceph-FSID-mon-a"`, from `cephadm enter`.
pub(super) fn parse_missing_container(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    hit.after
        .contains("-mon")
        .then_some(ParsedMessage { fact: Fact::Process { is_running: false }, attribution: Attribution::CommandTarget })
}

/// Treats a `kubectl` error about a missing pod or container as a stopped monitor.
pub(super) fn parse_missing_pod(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    (!hit.is_log_entry)
        .then_some(ParsedMessage { fact: Fact::Process { is_running: false }, attribution: Attribution::NamedTarget })
}

/// Parses the exit status that the collection script prints when `timeout` ends a command.
pub(super) fn parse_command_timeout(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    hit.before.is_empty().then_some(ParsedMessage { fact: Fact::NoAnswer, attribution: Attribution::NamedTarget })
}

/// Parses `daemon mon.c on host3 is in error state`, from cephadm's health check.
pub(super) fn parse_failed_daemon(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    // Ignore this message in logs. Recovery is not logged, so the monitor would appear to stay down.
    let attribution = last_named_monitor(hit.before).filter(|_| !hit.is_log_entry)?;
    Some(ParsedMessage { fact: Fact::Process { is_running: false }, attribution })
}

/// Parses a row of `snap services`, such as `microceph.mon enabled inactive -`. Ignores a disabled, inactive service,
/// which means that the host has no monitor.
pub(super) fn parse_snap_service(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    let mut columns = hit.after.split_whitespace();
    let is_running = match (columns.next()?, columns.next()?) {
        ("enabled" | "disabled", "active") => true,
        ("enabled", "inactive") => false,
        _ => return None,
    };
    Some(ParsedMessage { fact: Fact::Process { is_running }, attribution: writer_only() })
}

/// Parses `unable to find a keyring on /etc/ceph/ceph.client.admin.keyring`. Ignores the same message about a daemon's
/// keyring.
pub(super) fn parse_keyring_error(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let is_daemon_keyring = hit.after.contains("mon.") || origin::from_mention(hit.after).source != Source::Unknown;
    (hit.after.contains("client.") || !is_daemon_keyring).then(|| plain_message(message, Attribution::Client))
}

/// Accepts an exit status in `systemctl status` output only on the `ExecStart=` or `Main PID:` line.
pub(super) fn parse_main_process_exit(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    ["ExecStart=", "Main PID:"]
        .iter()
        .any(|field| hit.before.contains(field))
        .then(|| plain_message(message, Attribution::VerifiedWriter))
}

/// Classifies the exit status in `Main process exited, code=killed, status=6/ABRT`. Containers report a signal as 128
/// plus its number.
pub(super) fn parse_exit_status(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let status = hit.after.split_once("status=").map_or("", |(_, status)| status.split('/').next().unwrap_or(status));
    let is_signal = !hit.after.starts_with("exited");
    let message = match (is_signal, status) {
        (false, "28") => Message::DiskFull,
        (true, "4" | "6" | "7" | "8" | "11") | (false, "132" | "134" | "135" | "136" | "139") => Message::Crashed,
        _ => message,
    };
    parse_unit_line(hit, message)
}

/// Parses whether a unit is running from the `Active:` line of `systemctl status`.
pub(super) fn parse_unit_state(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    let is_running = match first_word(hit.after) {
        "active" if hit.after.contains("(running)") => true,
        "failed" | "inactive" => false,
        "activating" if hit.after.contains("auto-restart") => false,
        _ => return None,
    };
    Some(ParsedMessage { fact: Fact::Process { is_running }, attribution: Attribution::VerifiedWriter })
}

/// Classifies an admin socket error. A killed monitor leaves a socket that refuses connections, whereas a clean exit
/// removes the socket.
pub(super) fn parse_socket_error(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    let message = match hit.after.split_once("Errno ")?.1.split(']').next()? {
        "111" => Message::SocketRefused,
        "2" => Message::SocketMissing,
        _ => return None,
    };
    Some(plain_message(message, Attribution::CommandTarget))
}

/// Parses `monitor data directory at '…' does not exist` or `… is empty`.
pub(super) fn parse_missing_data_dir(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let is_missing = ["does not exist", "is empty"].iter().any(|marker| hit.after.contains(marker));
    is_missing.then(|| plain_message(message, writer_only()))
}

pub(super) fn parse_store_error(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let message = if hit.after.contains("Permission den") { Message::StoreForbidden } else { message };
    Some(plain_message(message, writer_only()))
}

/// Parses `error accessing '/var/lib/ceph/mon/ceph-a': (13) Permission denied`.
pub(super) fn parse_access_error(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    parse_unit_line(hit, message).and(parse_store_error(hit, message))
}

/// Parses the address of a rejected peer from `peer ADDRESS release pacific < …` or
/// `discarding election message: ADDRESS not in my monmap`.
pub(super) fn parse_ignored_peer(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let peer_text = hit.before.rsplit_once(" peer ").map_or(hit.after, |(_, rest)| rest);
    let address =
        Some(status::plain_address(first_word(peer_text))).filter(|addr| addr.parse::<std::net::SocketAddr>().is_ok());
    // Skip `require release` lines, which mean that the logging monitor is too old, not its peer.
    (!hit.before.contains("require release"))
        .then_some(ParsedMessage { fact: Fact::Message(message, address), attribution: writer_only() })
}

/// Accepts a database error unless it has a relative path such as `db/000123.sst`, which indicates an OSD.
pub(super) fn parse_database_error(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    (!hit.line.contains(" db/")).then(|| plain_message(message, Attribution::VerifiedWriter))
}

/// Classifies a RocksDB or LevelDB error about a file in `store.db`, a directory that only monitors have.
pub(super) fn parse_store_file_error(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    let contains_any = |markers: &[&str]| markers.iter().any(|marker| hit.line.contains(marker));
    let message =
        if hit.after.starts_with("/LOCK") && contains_any(&["temporarily unavailable", "already held", "lock hold"]) {
            Message::StoreLocked
        } else if contains_any(&["Permission den"]) {
            Message::StoreForbidden
        } else if contains_any(&["Input/output error", "Read-only file system"]) {
            Message::StoreUnreadable
        } else if contains_any(&["No such file or directory"]) && contains_any(&["IO error", "NotFound"]) {
            if contains_any(&["MANIFEST", ".sst", ".ldb"]) { Message::StoreCorrupt } else { Message::StoreMissing }
        } else {
            return None;
        };
    Some(plain_message(message, writer_only()))
}

/// Accepts `scrub mismatch` only in a log or on a line of its own. Elsewhere it may be prose.
pub(super) fn parse_scrub_mismatch(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let is_whole_line = hit.before.trim().is_empty() && hit.after.trim().is_empty();
    for_cluster(hit, message).filter(|_| hit.is_log_entry || is_whole_line || hit.before.contains("[ERR]"))
}

/// Parses the rank in `mon.2 ScrubResult(keys {…} crc {…})`. After `scrub mismatch`, Ceph logs one such line for the
/// leader and one for the peon. Ignores `scrub ok on 0,1,2: ScrubResult(…)`.
pub(super) fn parse_scrub_result(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let rank: u8 = last_word(hit.before).strip_prefix("mon.")?.parse().ok()?;
    Some(plain_message(message, Attribution::Monitors(vec![rank_placeholder(rank)])))
}

/// Parses the leader's message `NAME attempted to join from NAME ADDRESSES; but lacks a crush_location …`.
pub(super) fn parse_rejected_join(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let name = last_word(hit.before);
    let is_rejection = name == first_word(hit.after) || hit.after.contains("lacks a crush_location");
    let monitors = mentions::parse_list(name);
    (is_rejection && monitors.len() == 1).then(|| plain_message(message, Attribution::Monitors(monitors)))
}

/// Parses `unable to bind to v2:10.0.0.3:3300/0: (99) Cannot assign requested address`.
pub(super) fn parse_bind_error(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let message = match hit.after {
        text if text.contains("(99)") || text.contains("Cannot assign") => Message::AddressMissing,
        text if text.contains("(98)") || text.contains("already in use") => Message::AddressInUse,
        _ => message,
    };
    let address = status::plain_address(first_word(hit.after).trim_end_matches(':'));
    let is_monitor_port = address.ends_with(":3300") || address.ends_with(":6789");
    Some(with_value(message, &address, if is_monitor_port { writer_only() } else { Attribution::VerifiedWriter }))
}

/// Attributes an authentication failure to a monitor or to a client, both of which log the same function name.
pub(super) fn parse_auth_failure(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let is_client = hit.before.contains("monclient");
    Some(if is_client {
        plain_message(Message::ClientDenied, Attribution::Client)
    } else {
        plain_message(message, Attribution::VerifiedWriter)
    })
}

/// Parses the audit entry for `quorum exit` or `quorum enter` on the admin socket. Every monitor logs the entry, so
/// only the originating monitor's copy is used.
pub(super) fn parse_quorum_command(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    let command = hit.after.trim_start_matches('\'').strip_prefix("quorum")?.split(": ").next()?;
    let message = match (command.contains("exit"), command.contains("enter")) {
        (true, false) => Message::QuorumExit,
        (false, true) => Message::QuorumEnter,
        _ => return None,
    };
    (hit.before.contains("log_channel(") && hit.after.contains("dispatch"))
        .then(|| plain_message(message, writer_only()))
}

/// Parses a monitor's report of its own slow operations, and extracts the timestamp of the oldest: `get_health_metrics
/// reporting 2 slow ops, oldest is log(1 entries from seq 9 at TIMESTAMP)`.
pub(super) fn parse_own_slow_ops(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let oldest_timestamp =
        hit.after.split_once("oldest is log(").and_then(|(_, rest)| rest.split_once(" at ")?.1.split_once(')'));
    let fact = Fact::Message(message, oldest_timestamp.map(|(oldest_timestamp, _)| oldest_timestamp.to_owned()));
    hit.before.contains("mon.").then_some(ParsedMessage { fact, attribution: writer_only() })
}

/// Parses the monitor names in `mon.a has slow ops` or `daemons [osd.1,mon.a] have slow ops`.
pub(super) fn parse_slow_daemons(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let monitors = mentions::prefixed_names(hit.after.split(" slow ops").next()?);
    (!monitors.is_empty()).then(|| plain_message(message, Attribution::Monitors(monitors)))
}

/// Parses `… due to mon delay (slow election?) of 64.5 seconds`.
pub(super) fn parse_stall(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let seconds = hit.after.split_once(" of ").and_then(|(_, rest)| leading_number(rest));
    Some(ParsedMessage { fact: Fact::Message(message, seconds.map(str::to_owned)), attribution: writer_only() })
}

/// Parses the peer's rank that follows the keywords, and the number of seconds that follows `seconds_prefix`.
fn parse_peer_and_seconds(hit: &KeywordMatch<'_>, message: Message, seconds_prefix: &str) -> Option<ParsedMessage> {
    let rank: u8 = first_word(hit.after).parse().ok()?;
    let seconds = leading_number(hit.after.split_once(seconds_prefix)?.1)?;
    Some(with_value(message, seconds, Attribution::Writer { peers: vec![rank_placeholder(rank)] }))
}

/// Parses `lease_expire from mon.0 ADDRESS is 3.004s seconds in the past`.
pub(super) fn parse_lease_expired(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    parse_peer_and_seconds(hit, message, " is ")
}

/// Parses `message from mon.2 was stamped 7.98s in the future`.
pub(super) fn parse_future_timestamp(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let ParsedMessage { fact, attribution: Attribution::Writer { peers } } =
        parse_peer_and_seconds(hit, message, " was stamped ")?
    else {
        return None;
    };
    // Prefer the author named in the line, because a cluster log contains entries from every monitor.
    let attribution = match mentions::parse_author(hit.line) {
        Some(author) => Attribution::Monitors([vec![author], peers].concat()),
        None if hit.before.contains("log_channel(") || hit.before.starts_with("log ") => Attribution::Writer { peers },
        None => Attribution::Monitors([vec![String::new()], peers].concat()),
    };
    Some(ParsedMessage { fact, attribution })
}

/// Parses the monitors listed after the keywords, as in `clock skew detected on mon.b, mon.c`.
pub(super) fn parse_mons_after(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let words = hit.after.split(';').next()?.split_whitespace();
    let name_list: Vec<&str> = words.take_while(|word| word.starts_with("mon.") || *word == "and").collect();
    Some(plain_message(message, Attribution::Monitors(mentions::prefixed_names(&name_list.join(" ")))))
}

/// Parses the monitors listed before the keywords, as in `mon c is low on …` or `mons a,b are low on …`.
pub(super) fn parse_mons_before(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let mut words = hit.before.split_whitespace().rev().skip(1);
    let (name_list, daemon_type) = (words.next()?, words.next()?);
    (daemon_type.ends_with("mon") || daemon_type.ends_with("mons"))
        .then(|| plain_message(message, Attribution::Monitors(mentions::parse_list(name_list))))
}

fn last_named_monitor(text: &str) -> Option<Attribution> {
    Some(Attribution::Monitors(vec![mentions::prefixed_names(text.rsplit(';').next()?).pop()?]))
}

/// Parses the monitor named before the keywords, as in `mon.c (rank 2) addr … is down (out of quorum)`.
pub(super) fn parse_mon_before(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    Some(plain_message(message, last_named_monitor(hit.before)?))
}

/// Parses the percentage of free disk space from `mon.c has 3% avail`.
pub(super) fn parse_free_space(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let (subject, percent) = hit.before.rsplit_once(" has ")?;
    let is_critical = percent.parse::<u32>().ok()? <= CRITICAL_FREE_PERCENT;
    Some(with_value(if is_critical { Message::DiskCritical } else { message }, percent, last_named_monitor(subject)?))
}

/// Parses `mon.c clock skew 0.2s > max 0.05s`. Logs give a rank instead of a name, as in `2 clock skew …` or
/// `mon.2 ADDRESS clock skew …`.
pub(super) fn parse_clock_skew(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let seconds = leading_number(hit.after).filter(|_| hit.after.contains("> max"))?;
    let subject = hit.before.rsplit([']', ';']).next()?;
    let subject = if hit.before.contains("addr ") { hit.before } else { subject };
    let monitor = match (mentions::prefixed_names(subject).pop(), subject.split_whitespace().last()) {
        (_, Some(word)) if word.parse::<u8>().is_ok() => rank_placeholder(word),
        (Some(name), _) if name.parse::<u8>().is_ok() && !subject.contains("addr ") => rank_placeholder(name),
        (name, _) => name?,
    };
    Some(with_value(message, seconds, Attribution::Monitors(vec![monitor])))
}

/// Parses the quorum from `1/3 mons down, quorum a,b` or, before Luminous, `1 mons down, quorum 0,1 a,b`.
pub(super) fn parse_mons_down(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    let counts = hit.before.rsplit(|c: char| !c.is_ascii_digit() && c != '/').next()?;
    let (down_count, stated_total) = counts
        .split_once('/')
        .map_or((counts, None), |(down_count, stated_total)| (down_count, stated_total.parse().ok()));
    let members = mentions::parse_list(hit.after.split_whitespace().nth(usize::from(stated_total.is_none()))?);
    let monitor_count = down_count.parse::<usize>().ok()?.checked_add(members.len())?;
    let rank_count = first_word(hit.after).split(',').count();
    // Reject a truncated list of members, which would otherwise look like a smaller quorum.
    let is_complete =
        stated_total.map_or(rank_count == members.len(), |stated_total: usize| stated_total == monitor_count);
    let quorum = Quorum {
        size: Some(monitor_count),
        is_from_health: true,
        is_log_entry: hit.is_log_entry || has_cluster_log_prefix(hit.before),
        starts_health_output: hit.line.trim_start().starts_with("HEALTH_"),
        ..Quorum::default()
    };
    is_complete.then_some(ParsedMessage { fact: Fact::Quorum(quorum), attribution: Attribution::Monitors(members) })
}

/// Whether the text before a `MON_DOWN` summary occurs only in the cluster log, and not in `ceph health detail`.
fn has_cluster_log_prefix(text: &str) -> bool {
    let prefix = text.rsplit_once("[WRN] MON_DOWN: ").map_or(text, |(prefix, _)| prefix);
    ["Health check ", "Health detail: ", "overall HEALTH_", "[INF]", "[WRN]", "[ERR]"]
        .iter()
        .any(|part| prefix.contains(part))
}

fn leading_health_code(text: &str) -> String {
    text.chars().take_while(|c| c.is_ascii_uppercase() || c.is_ascii_digit() || *c == '_').take(40).collect()
}

pub(super) fn with_check_code(_: &KeywordMatch<'_>, code: &str) -> Option<ParsedMessage> {
    Some(with_value(Message::OtherCheck, code, Attribution::Monitors(Vec::new())))
}

/// Parses `1 network partition detected`, which is how `ceph status` summarizes the `MON_NETSPLIT` health check.
pub(super) fn parse_netsplit_summary(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    with_check_code(hit, "MON_NETSPLIT").filter(|_| hit.after.trim_start_matches('s').starts_with(" detected"))
}

/// Parses the code of a `MON_*` health check that has no row of its own in the message table.
pub(super) fn parse_check_code(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    const CODES_WITH_OWN_ROW: [&str; 5] = ["DOWN", "CLOCK_SKEW", "DISK_LOW", "DISK_CRIT", "DISK_BIG"];
    let code = leading_health_code(hit.after);
    let is_health_check = hit.before.ends_with("] ") && hit.after[code.len()..].starts_with(':')
        || hit.before.contains("Health check") && hit.before.ends_with('(')
        || code == "NETSPLIT" && hit.before.contains("(muted: ");
    with_check_code(hit, &format!("MON_{code}"))
        .filter(|_| is_health_check && !CODES_WITH_OWN_ROW.contains(&code.as_str()))
}

/// Parses a health check that has no row of its own, such as `Health check failed: 1 osds down (OSD_DOWN)`.
pub(super) fn parse_cluster_check(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let has_own_row = hit.after.contains("(MON_") || hit.after.contains("(SLOW_OPS") && !hit.after.contains("osd.");
    FailedCheck::from_log(hit.line).filter(|_| !has_own_row).and(for_cluster(hit, message))
}

/// Accepts any warning about monitors, except a line of a health report, whose check is tracked until it clears.
pub(super) fn parse_warning(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let text = hit.after.trim_start_matches(" :");
    let is_health_report = text.starts_with("     ") || FailedCheck::is_code(first_word(text).trim_end_matches(':'));
    let is_own_warning = hit.line.starts_with("mon.") && first_word(hit.line).contains('@');
    for_cluster(hit, message)
        .filter(|_| !is_health_report && (is_own_warning || FailedCheck::about_monitors(text).is_some()))
}

pub(super) fn parse_unknown_location(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    with_check_code(hit, "NONEXISTENT_MON_CRUSH_LOC_STRETCH_MODE")
}

pub(super) fn parse_cleared_check(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    Some(with_value(message, &leading_health_code(hit.after), Attribution::Monitors(Vec::new())))
}

/// Parses a `HEALTH_*` status. As command output, it proves that a quorum exists. In a log, `HEALTH_OK` clears all
/// earlier checks.
pub(super) fn parse_health_status(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let status = leading_health_code(hit.after);
    let label = hit.before.trim_matches(|c: char| c.is_whitespace() || "\"':`".contains(c));
    if !hit.is_log_entry
        && ["", "health", "status"].contains(&label)
        && ["OK", "WARN", "ERR"].contains(&status.as_str())
    {
        let starts_health_output = hit.before.trim().is_empty();
        let quorum = Quorum { is_from_health: true, starts_health_output, ..Quorum::default() };
        return Some(ParsedMessage { fact: Fact::Quorum(quorum), attribution: Attribution::Monitors(Vec::new()) });
    }
    for_cluster(hit, message).filter(|_| hit.is_log_entry && status == "OK")
}

/// Parses `monmap e3: 3 mons at {…}`, which the leader logs after each election.
pub(super) fn parse_monmap_line(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    let monmap = status::parse_logged_monmap(hit.line).filter(|_| hit.is_log_entry)?;
    Some(ParsedMessage { fact: Fact::Monmap(monmap), attribution: Attribution::Monitors(Vec::new()) })
}

/// Parses Rook's `marking mon "h" out of quorum` or `back in quorum`.
pub(super) fn parse_rook_quorum_change(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let message = match hit.after {
        text if text.contains("back in quorum") => Message::BackInQuorum,
        text if text.contains("out of quorum") => message,
        _ => return None,
    };
    Some(with_value(
        message,
        "",
        Attribution::Monitors(mentions::parse_list(first_word(hit.after).trim_matches(['"', '\\']))),
    ))
}

/// Parses Rook's `mon "h" not found in quorum`.
pub(super) fn parse_rook_missing_mon(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let name = hit.before.rsplit_once(" mon ").filter(|(_, name)| !name.contains(' '))?.1.trim_matches(['"', '\\']);
    Some(plain_message(message, Attribution::Monitors(mentions::parse_list(name.trim_start_matches("rook-ceph-mon-")))))
}

/// Parses `op-mon: removed monitor h` or, since Rook 1.19, `op-mon: [NAMESPACE] removed monitor h`.
pub(super) fn parse_rook_removed_mon(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let monitors = mentions::parse_list(first_word(hit.after).trim_matches(['"', '\\']));
    (hit.before.contains("op-mon:") && !monitors.is_empty())
        .then(|| plain_message(message, Attribution::Monitors(monitors)))
}

/// Parses Proxmox's `command 'ceph -s' failed: got timeout`.
pub(super) fn parse_proxmox_timeout(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    hit.before.contains("command 'ceph ").then(|| plain_message(message, Attribution::Client))
}

/// Accepts `timed out` on a line of its own, or after `authenticate` or `RADOS`.
pub(super) fn parse_client_timeout(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let is_whole_line = !hit.is_log_entry && hit.before.trim().is_empty() && hit.after.trim().is_empty();
    let is_client = ["authenticate ", "RADOS "].iter().any(|word| hit.before.ends_with(word));
    (is_whole_line || is_client).then(|| plain_message(message, Attribution::Client))
}
