//! Extracts monitor names and values from lines that match a row of the message table in `table.rs`. The rows for
//! health checks are parsed in `health.rs`.

use monscope_core::status_import;
use monscope_core::status_import::observation::rank_placeholder;

use super::mentions;
use super::origin::{self, Source};
use crate::evidence::detail::SystemError;
use crate::evidence::observation::{Fact, Message};

/// A line that matches a row of the message table, split around the row's keywords.
pub(super) struct KeywordMatch<'a> {
    /// The line without its timestamps.
    pub(crate) line: &'a str,
    /// The text before the keywords.
    pub(crate) before: &'a str,
    /// The text after the keywords.
    pub(crate) after: &'a str,
    /// Whether the line is a log entry, as opposed to the output of a command.
    pub(crate) is_log_entry: bool,
}

/// The fact that a line reports, and the monitors to which it applies.
pub(super) struct ParsedMessage {
    pub(crate) fact: Fact,
    pub(crate) attribution: Attribution,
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

pub(super) fn plain_message(message: Message, attribution: Attribution) -> ParsedMessage {
    ParsedMessage { fact: Fact::Message(message, None), attribution }
}

pub(super) fn with_value(message: Message, value: &str, attribution: Attribution) -> ParsedMessage {
    ParsedMessage { fact: Fact::Message(message, Some(value.to_owned())), attribution }
}

/// Attributes a message only to the monitor that wrote the line.
pub(super) const fn writer_only() -> Attribution {
    Attribution::Writer { peers: Vec::new() }
}

pub(super) fn first_word(text: &str) -> &str {
    text.split_whitespace().next().unwrap_or_default()
}

fn last_word(text: &str) -> &str {
    text.split_whitespace().next_back().unwrap_or_default()
}

/// The decimal number at the start of `text`.
pub(super) fn leading_number(text: &str) -> Option<&str> {
    let text = text.trim_start();
    let end = text.find(|c: char| !c.is_ascii_digit() && !".e+-".contains(c)).unwrap_or(text.len());
    let number = &text[..end];
    number.parse::<f64>().is_ok_and(f64::is_finite).then_some(number)
}

/// Attributes a message to the last `mon.NAME` in `text`, ignoring everything up to the last semicolon.
pub(super) fn last_named_monitor(text: &str) -> Option<Attribution> {
    let last_clause = text.rsplit(';').next()?;
    let name = mentions::prefixed_names(last_clause).pop()?;
    Some(Attribution::Monitors(vec![name]))
}

fn process_state(is_running: bool, attribution: Attribution) -> ParsedMessage {
    ParsedMessage { fact: Fact::Process { is_running }, attribution }
}

fn stopped_process(attribution: Attribution) -> ParsedMessage {
    process_state(false, attribution)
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
    let (_, rest) = hit.after.split_once(" rank ")?;
    let rank_and_addrs = rest.split(" at bind").next()?;
    let is_loopback =
        rank_and_addrs.starts_with("-1") && [":127.", " 127.", "[::1]"].iter().any(|ip| rank_and_addrs.contains(ip));
    Some(plain_message(if is_loopback { Message::Loopback } else { message }, writer_only()))
}

/// Parses `Out of memory: Killed process 2342 (ceph-mon)`.
pub(super) fn parse_oom_kill(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let is_kill = hit.before.contains("Killed process") || hit.before.contains("Kill process");
    is_kill.then(|| plain_message(message, writer_only()))
}

/// Accepts a line about a systemd unit or a pod only if the unit or pod belongs to a monitor.
pub(super) fn parse_unit_line(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let is_monitor = origin::from_mention(hit.line).source == Source::Monitor;
    is_monitor.then(|| plain_message(message, writer_only()))
}

/// Accepts a row of `docker ps` if it ends with the name of a monitor's container.
pub(super) fn parse_docker_row(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let is_monitor = origin::from_label(hit.after).source == Source::Monitor;
    is_monitor.then(|| plain_message(message, writer_only()))
}

/// Parses a container's state or error. A `kubectl get` row is accepted only if it names a monitor's pod. Any other
/// line must be known to come from a monitor.
pub(super) fn parse_container_state(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    // Ignore these errors, which are not startup failures: systemd units try to remove the old container before each
    // start, `exec` does not start a container, and Rook's canary pods only test scheduling.
    const ROUTINE_ERRORS: [&str; 4] = ["o such container", "is not running", "exec failed", "-canary"];
    if ROUTINE_ERRORS.iter().any(|marker| hit.line.contains(marker)) {
        return None;
    }

    // `Init:CrashLoopBackOff` and the like are about an init container, so the monitor has not run.
    if message != Message::ContainerFailed && hit.before.ends_with("Init:") {
        return None;
    }

    if hit.line.split_whitespace().take(5).any(is_kubectl_column) {
        return parse_unit_line(hit, message);
    }
    Some(plain_message(message, Attribution::VerifiedWriter))
}

/// Whether the word is `pod/NAME`, or a count of ready containers such as `0/1`.
fn is_kubectl_column(word: &str) -> bool {
    word.split_once('/').is_some_and(|(first_part, _)| first_part == "pod" || leading_number(first_part).is_some())
}

/// Parses `unable to find container "ceph-FSID-mon-a"`, from `cephadm enter`.
pub(super) fn parse_missing_container(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    hit.after.contains("-mon").then(|| stopped_process(Attribution::CommandTarget))
}

/// Treats a `kubectl` error about a missing pod or container as a stopped monitor.
pub(super) fn parse_missing_pod(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    if hit.is_log_entry {
        return None;
    }
    Some(stopped_process(Attribution::NamedTarget))
}

/// Parses the exit status that the collection script prints when `timeout` ends a command.
pub(super) fn parse_command_timeout(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    hit.before.is_empty().then_some(ParsedMessage { fact: Fact::NoAnswer, attribution: Attribution::NamedTarget })
}

/// Parses `daemon mon.c on host3 is in error state`, from cephadm's health check.
pub(super) fn parse_failed_daemon(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    // Ignore this message in logs. Recovery is not logged, so the monitor would appear to stay down.
    if hit.is_log_entry {
        return None;
    }
    last_named_monitor(hit.before).map(stopped_process)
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
    Some(process_state(is_running, writer_only()))
}

/// Parses `unable to find a keyring on /etc/ceph/ceph.client.admin.keyring`. Ignores the same message about a daemon's
/// keyring.
pub(super) fn parse_keyring_error(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let is_daemon_keyring = hit.after.contains("mon.") || origin::from_mention(hit.after).source != Source::Unknown;
    if is_daemon_keyring && !hit.after.contains("client.") {
        return None;
    }
    Some(plain_message(message, Attribution::Client))
}

/// Accepts an exit status in `systemctl status` output only on the `ExecStart=` or `Main PID:` line.
pub(super) fn parse_main_process_exit(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let is_main_process = hit.before.contains("ExecStart=") || hit.before.contains("Main PID:");
    is_main_process.then(|| plain_message(message, Attribution::VerifiedWriter))
}

/// Classifies the exit status in `Main process exited, code=killed, status=6/ABRT`. Containers report a signal as 128
/// plus its number.
pub(super) fn parse_exit_status(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let (_, status_and_name) = hit.after.split_once("status=").unwrap_or_default();
    let status = status_and_name.split('/').next().unwrap_or_default();
    let is_signal = !hit.after.starts_with("exited");
    let message = match (is_signal, status) {
        // `ceph-mon` exits with `ENOSPC` if its disk is full.
        (false, "28") => Message::DiskFull,
        // SIGILL, SIGABRT, SIGBUS, SIGFPE and SIGSEGV.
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
    Some(process_state(is_running, Attribution::VerifiedWriter))
}

/// Classifies an admin socket error. A killed monitor leaves a socket that refuses connections, whereas a clean exit
/// removes the socket.
pub(super) fn parse_socket_error(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    let (_, rest) = hit.after.split_once("Errno ")?;
    let errno = rest.split(']').next()?;
    let message = match errno {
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
    if origin::from_mention(hit.line).source != Source::Monitor {
        return None;
    }
    parse_store_error(hit, message)
}

/// Parses the address of a rejected peer from `peer ADDRESS release pacific < …` or
/// `discarding election message: ADDRESS not in my monmap`.
pub(super) fn parse_ignored_peer(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    // Skip `require release` lines, which mean that the logging monitor is too old, not its peer.
    if hit.before.contains("require release") {
        return None;
    }

    let peer_text = hit.before.rsplit_once(" peer ").map_or(hit.after, |(_, rest)| rest);
    let address = status_import::plain_address(first_word(peer_text));
    let is_valid = address.parse::<std::net::SocketAddr>().is_ok();
    Some(ParsedMessage { fact: Fact::Message(message, is_valid.then_some(address)), attribution: writer_only() })
}

/// Accepts a database error unless it has a relative path such as `db/000123.sst`, which indicates an OSD.
pub(super) fn parse_database_error(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    if hit.line.contains(" db/") {
        return None;
    }
    Some(plain_message(message, Attribution::VerifiedWriter))
}

/// Classifies a RocksDB or LevelDB error about a file in `store.db`, a directory that only monitors have.
pub(super) fn parse_store_file_error(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    let contains_any = |markers: &[&str]| markers.iter().any(|marker| hit.line.contains(marker));
    let is_lock_file = hit.after.starts_with("/LOCK");

    let message = if is_lock_file && contains_any(&["temporarily unavailable", "already held", "lock hold"]) {
        Message::StoreLocked
    } else if hit.line.contains("Permission den") {
        Message::StoreForbidden
    } else if SystemError::is_device_error(hit.line) {
        Message::StoreUnreadable
    } else if hit.line.contains("No such file or directory") && contains_any(&["IO error", "NotFound"]) {
        let is_data_file = contains_any(&["MANIFEST", ".sst", ".ldb"]);
        if is_data_file { Message::StoreCorrupt } else { Message::StoreMissing }
    } else {
        return None;
    };
    Some(plain_message(message, writer_only()))
}

/// Accepts `scrub mismatch` only in a log or on a line of its own. Elsewhere it may be prose.
pub(super) fn parse_scrub_mismatch(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let is_whole_line = hit.before.trim().is_empty() && hit.after.trim().is_empty();
    let is_in_log = hit.is_log_entry || hit.before.contains("[ERR]");
    if is_in_log || is_whole_line { for_cluster(hit, message) } else { None }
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
    // If the end of the line is cut off, the repeated name still identifies the message.
    let is_rejection = name == first_word(hit.after) || hit.after.contains("lacks a crush_location");
    let monitors = mentions::parse_list(name);
    if !is_rejection || monitors.len() != 1 {
        return None;
    }
    Some(plain_message(message, Attribution::Monitors(monitors)))
}

/// Parses `unable to bind to v2:10.0.0.3:3300/0: (99) Cannot assign requested address`.
pub(super) fn parse_bind_error(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let message = if hit.after.contains("(99)") || hit.after.contains("Cannot assign") {
        Message::AddressMissing
    } else if hit.after.contains("(98)") || hit.after.contains("already in use") {
        Message::AddressInUse
    } else {
        message
    };

    let address = status_import::plain_address(first_word(hit.after).trim_end_matches(':'));
    let is_monitor_port = address.ends_with(":3300") || address.ends_with(":6789");
    let attribution = if is_monitor_port { writer_only() } else { Attribution::VerifiedWriter };
    Some(with_value(message, &address, attribution))
}

/// Attributes an authentication failure to a monitor or to a client, both of which log the same function name.
pub(super) fn parse_auth_failure(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    if hit.before.contains("monclient") {
        return Some(plain_message(Message::ClientDenied, Attribution::Client));
    }
    Some(plain_message(message, Attribution::VerifiedWriter))
}

/// Parses the audit entry for `quorum exit` or `quorum enter` on the admin socket. Every monitor logs the entry, so
/// only the originating monitor's copy is used.
pub(super) fn parse_quorum_command(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    if !hit.before.contains("log_channel(") || !hit.after.contains("dispatch") {
        return None;
    }

    let command = hit.after.trim_start_matches('\'').strip_prefix("quorum")?.split(": ").next()?;
    let message = match (command.contains("exit"), command.contains("enter")) {
        (true, false) => Message::QuorumExit,
        (false, true) => Message::QuorumEnter,
        _ => return None,
    };
    Some(plain_message(message, writer_only()))
}

/// Parses a monitor's report of its own slow operations, and extracts the timestamp of the oldest: `get_health_metrics
/// reporting 2 slow ops, oldest is log(1 entries from seq 9 at TIMESTAMP)`.
pub(super) fn parse_own_slow_ops(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    // OSDs log the same message.
    if !hit.before.contains("mon.") {
        return None;
    }
    let timestamp = oldest_op_timestamp(hit.after).map(str::to_owned);
    Some(ParsedMessage { fact: Fact::Message(message, timestamp), attribution: writer_only() })
}

fn oldest_op_timestamp(text: &str) -> Option<&str> {
    let (_, operation) = text.split_once("oldest is log(")?;
    let (_, rest) = operation.split_once(" at ")?;
    let (timestamp, _) = rest.split_once(')')?;
    Some(timestamp)
}

/// Parses the monitor names in `mon.a has slow ops` or `daemons [osd.1,mon.a] have slow ops`.
pub(super) fn parse_slow_daemons(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let monitors = mentions::prefixed_names(hit.after.split(" slow ops").next()?);
    if monitors.is_empty() {
        return None;
    }
    Some(plain_message(message, Attribution::Monitors(monitors)))
}

/// Parses `… due to mon delay (slow election?) of 64.5 seconds`.
pub(super) fn parse_stall(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let seconds = hit.after.split_once(" of ").and_then(|(_, rest)| leading_number(rest));
    Some(ParsedMessage { fact: Fact::Message(message, seconds.map(str::to_owned)), attribution: writer_only() })
}

/// Parses the peer's rank at the start of `text`, and the number of seconds that follows `seconds_prefix`. Returns a
/// placeholder name for the peer, and the seconds.
fn parse_peer_and_seconds<'a>(text: &'a str, seconds_prefix: &str) -> Option<(String, &'a str)> {
    let rank: u8 = first_word(text).parse().ok()?;
    let (_, rest) = text.split_once(seconds_prefix)?;
    let seconds = leading_number(rest)?;
    Some((rank_placeholder(rank), seconds))
}

/// Parses `lease_expire from mon.0 ADDRESS is 3.004s seconds in the past`.
pub(super) fn parse_lease_expired(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let (peer, seconds) = parse_peer_and_seconds(hit.after, " is ")?;
    Some(with_value(message, seconds, Attribution::Writer { peers: vec![peer] }))
}

/// Parses `message from mon.2 was stamped 7.98s in the future`.
pub(super) fn parse_future_timestamp(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let (peer, seconds) = parse_peer_and_seconds(hit.after, " was stamped ")?;

    // Prefer the author named in the line, because a cluster log contains entries from every monitor.
    let attribution = if let Some(author) = mentions::parse_author(hit.line) {
        Attribution::Monitors(vec![author, peer])
    } else if hit.before.contains("log_channel(") || hit.before.starts_with("log ") {
        Attribution::Writer { peers: vec![peer] }
    } else {
        // The author is unknown. An empty name keeps the peer in the second position.
        Attribution::Monitors(vec![String::new(), peer])
    };
    Some(with_value(message, seconds, attribution))
}

/// Parses `monmap e3: 3 mons at {…}`, which the leader logs after each election. Ignores the same text in command
/// output, which the status parsers read.
pub(super) fn parse_monmap_line(hit: &KeywordMatch<'_>, _: Message) -> Option<ParsedMessage> {
    if !hit.is_log_entry {
        return None;
    }
    let monmap = status_import::parse_logged_monmap(hit.line)?;
    Some(ParsedMessage { fact: Fact::Monmap(monmap), attribution: Attribution::Monitors(Vec::new()) })
}

/// Parses Rook's `marking mon "h" out of quorum` or `back in quorum`.
pub(super) fn parse_rook_quorum_change(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let message = if hit.after.contains("back in quorum") {
        Message::BackInQuorum
    } else if hit.after.contains("out of quorum") {
        message
    } else {
        return None;
    };
    let monitors = mentions::parse_list(strip_quotes(first_word(hit.after)));
    Some(with_value(message, "", Attribution::Monitors(monitors)))
}

/// Removes the quotes around a word, which may be escaped.
fn strip_quotes(word: &str) -> &str {
    word.trim_matches(['"', '\\'])
}

/// Parses Rook's `mon "h" not found in quorum`.
pub(super) fn parse_rook_missing_mon(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let (_, quoted_name) = hit.before.rsplit_once(" mon ")?;
    if quoted_name.contains(' ') {
        return None;
    }
    let name = strip_quotes(quoted_name).trim_start_matches("rook-ceph-mon-");
    Some(plain_message(message, Attribution::Monitors(mentions::parse_list(name))))
}

/// Parses `op-mon: removed monitor h` or, since Rook 1.19, `op-mon: [NAMESPACE] removed monitor h`.
pub(super) fn parse_rook_removed_mon(hit: &KeywordMatch<'_>, message: Message) -> Option<ParsedMessage> {
    let monitors = mentions::parse_list(strip_quotes(first_word(hit.after)));
    if !hit.before.contains("op-mon:") || monitors.is_empty() {
        return None;
    }
    Some(plain_message(message, Attribution::Monitors(monitors)))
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
