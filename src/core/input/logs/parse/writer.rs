//! Tells from a log entry alone whether it belongs in a monitor's log.

use super::event::EventKind;
use super::header::{self, Component, Entry};
use super::origin::{self, Source};
use super::pattern;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::input) enum LogWriter {
    /// A monitor wrote the entry to its own log or to the cluster log, or systemd has started one.
    Monitor,
    OtherDaemon,
    /// The entry is in Ceph's format, but any daemon or client could have written it.
    CephProgram,
    OtherProgram,
    /// The line only mentions a time, and is not a log entry.
    None,
}

impl LogWriter {
    pub(super) fn of(entry: &Entry<'_>) -> Self {
        let component = entry.body.map(|body| body.component);
        let is_shared_component = matches!(component, None | Some(Component::Process | Component::Host));
        if entry.has_thread_id && !is_shared_component {
            return Self::Monitor;
        }

        let message = String::from_utf8_lossy(entry.message);
        if entry.has_thread_id {
            return match origin::from_content(&message, true).source {
                Source::Monitor => Self::Monitor,
                Source::OtherDaemon => Self::OtherDaemon,
                _ if message.starts_with("rocksdb:") => Self::Monitor,
                _ => Self::CephProgram,
            };
        }

        let program = header::parse_journal_prefix(entry.message).map(|journal| journal.program);
        match program.and_then(origin::from_program) {
            Some(Source::Monitor) => Self::Monitor,
            Some(Source::OtherDaemon) => Self::OtherDaemon,
            Some(Source::Host) if is_unit_start(entry) => Self::Monitor,
            None if is_cluster_log_entry(&message) => Self::Monitor,
            _ => Self::OtherProgram,
        }
    }
}

fn is_unit_start(entry: &Entry<'_>) -> bool {
    let event = entry.body.as_ref().and_then(pattern::find_event);
    event.is_some_and(|event| event.spec.kind == EventKind::UnitStarted)
}

/// Matches `mgr.x (mgr.4100) 12 : cluster [DBG] …` and `mon.a [INF] …`, from any daemon.
fn is_cluster_log_entry(message: &str) -> bool {
    let is_from_daemon = ["mon", "mgr.", "osd.", "mds.", "client."].iter().any(|name| message.starts_with(name));
    let markers = [" [INF] ", " [DBG] ", " [WRN] ", " [ERR] ", " : cluster ", " : audit ", " : cephadm "];
    is_from_daemon && markers.iter().any(|marker| message.contains(marker))
}

pub(in crate::input) fn starts_with_timestamp(line: &str) -> bool {
    header::parse(line.as_bytes()).is_some_and(|entry| entry.starts_with_timestamp())
}
