//! Tells from a log entry alone whether it is a routine part of a monitor's log.

use super::event::EventKind;
use super::header::{self, Component, Entry};
use super::origin::{self, Source};
use super::pattern;
use super::table::HARMLESS_ERRORS;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EntryKind {
    /// An entry of a monitor's own log or of the cluster log, or the start of a monitor's unit.
    Routine,
    /// A routine entry that can continue on the following lines.
    Multiline,
    /// A harmless entry that any daemon, client or unit could have.
    Shared,
    /// An entry that may announce a stop, unless routine entries follow it: an error, a command against a monitor, or
    /// a line of the service manager or the container runtime.
    Notable,
    OtherDaemon,
    /// An entry of a program that has nothing to do with Ceph, such as the kernel.
    Foreign,
}

impl EntryKind {
    pub(super) fn of(entry: &Entry<'_>) -> Self {
        let is_error = entry.level == Some(-1);
        let component = entry.body.map(|body| body.component);
        // Most lines of a large log need no search of their text.
        let is_own_message = matches!(component, Some(Component::Monitor | Component::Elector | Component::Paxos));
        if entry.has_thread_id && is_own_message && !is_error {
            return Self::of_monitor(entry.message);
        }

        let message = String::from_utf8_lossy(entry.message);
        if !entry.has_thread_id {
            return Self::of_relayed(entry, &message);
        }

        let source = origin::from_content(&message, true).source;
        if source == Source::OtherDaemon {
            Self::OtherDaemon
        } else if is_error && message.contains("signal: Hangup") {
            // logrotate sends this signal every night.
            Self::Routine
        } else if (is_error && !contains_any(&message, HARMLESS_ERRORS)) || targets_monitor(&message) {
            Self::Notable
        } else if message.starts_with("rocksdb:") {
            Self::Multiline
        } else if source == Source::Monitor || !matches!(component, None | Some(Component::Process)) {
            Self::of_monitor(entry.message)
        } else {
            Self::Shared
        }
    }

    fn of_monitor(message: &[u8]) -> Self {
        if message.ends_with(b":") || message.ends_with(b"print_map") { Self::Multiline } else { Self::Routine }
    }

    /// Classifies an entry of the journal or of the cluster log.
    fn of_relayed(entry: &Entry<'_>, message: &str) -> Self {
        // A warning of systemd at every start, and Podman's events for `cephadm enter`.
        const HARMLESS_NOTICES: [&str; 2] = ["Referenced but unset environment", " container exec"];

        if targets_monitor(message) {
            return Self::Notable;
        }
        if is_cluster_log_entry(message) {
            return Self::Routine;
        }

        let journal = header::parse_journal_prefix(entry.message);
        let text = journal.as_ref().map_or(entry.message, |journal| journal.rest.trim_ascii_start());
        let source = journal.and_then(|journal| origin::from_program(journal.program));
        if source == Some(Source::Monitor) {
            return if text.starts_with(b"rocksdb:") { Self::Multiline } else { Self::of_monitor(text) };
        }
        if is_unit_start(entry) {
            return Self::Routine;
        }
        if contains_any(message, &HARMLESS_NOTICES) || is_unit_file_warning(message) {
            return Self::Shared;
        }

        match source {
            Some(Source::OtherDaemon) => Self::OtherDaemon,
            Some(_) => Self::Notable,
            None => Self::Foreign,
        }
    }
}

fn contains_any(text: &str, patterns: &[&str]) -> bool {
    patterns.iter().any(|pattern| text.contains(pattern))
}

/// Whether the entry records a command that removes a monitor, or that makes cephadm act on one.
fn targets_monitor(message: &str) -> bool {
    contains_any(message, &["\"prefix\": \"mon r", "\"name\": \"mon.", " daemon mon."])
}

fn is_unit_start(entry: &Entry<'_>) -> bool {
    let event = entry.body.as_ref().and_then(pattern::find_event);
    event.is_some_and(|event| event.spec.kind == EventKind::UnitStarted)
}

/// Matches `/etc/systemd/system/ceph-FSID@.service:23: Unit configured to use KillMode=none`.
fn is_unit_file_warning(message: &str) -> bool {
    message.split_once(".service:").is_some_and(|(_, rest)| rest.starts_with(|c: char| c.is_ascii_digit()))
}

/// Matches `mgr.x (mgr.4100) 12 : cluster [DBG] …` and `mon.a [INF] …`, from any daemon.
pub(super) fn is_cluster_log_entry(message: &str) -> bool {
    const MARKERS: [&str; 7] = [" [INF] ", " [DBG] ", " [WRN] ", " [ERR] ", " : cluster ", " : audit ", " : cephadm "];
    let is_from_daemon = ["mon.", "mgr.", "osd.", "mds.", "client."].iter().any(|name| message.starts_with(name));
    is_from_daemon && contains_any(message, &MARKERS)
}
