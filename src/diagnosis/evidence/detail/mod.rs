//! Extracts details that a finding can quote, such as signals, paths and counts, from Ceph's errors and health checks.

mod crash;
mod health;
mod health_output;
mod slow_ops;
mod step_results;
mod system_error;

use super::observation::{Fact, Message, Observation};
use crate::evidence::passwords;
pub(crate) use crash::{Crash, CrashKind};
pub(crate) use health::{FailedCheck, HealthTopic};
pub(crate) use slow_ops::SlowOps;
pub(crate) use system_error::{ErrorClass, PathKind, SystemError};

const MAX_DETAIL_CHARS: usize = 120;

/// Values extracted from a log line or health check, for the rules and the report.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Detail {
    Crash(Crash, Option<CrashKind>),
    System(SystemError),
    SlowOps(SlowOps),
    Check(FailedCheck),
    /// The line begins a check in `ceph health detail`, as in `[WRN] MON_NETSPLIT: …`.
    CheckHeading,
    /// The monitor is electing, and has started another round because the last one had no winner.
    RepeatedRound,
    /// The monitor began probing because a timeout fired, as in every failover.
    AfterTimeout,
    /// The monitor began probing before it had a rank, as at every start.
    BeforeRank,
    /// The overall health, such as `HEALTH_OK`.
    Health(&'static str),
    /// The process exited with an error. Holds the exit status, if the line gives it.
    Exit(Option<u8>),
    /// The monitor is not running because its pod has not started its container.
    ContainerNotStarted,
    /// The names of two sites that cannot reach each other.
    PartitionedSites([String; 2]),
}

impl Detail {
    /// Extracts the details from a line that has been recognized as `fact`.
    pub(crate) fn parse(fact: &Fact, line: &str) -> Option<Box<Self>> {
        use Message::{
            ClusterCheck, CrashDetail, Crashed, Exited, Netsplit, StoreCorrupt, StoreForbidden, StoreUnreadable,
        };
        let detail = match fact {
            Fact::Message(Crashed | CrashDetail | Message::ClientError, _) => {
                let crash = Crash::parse(line)?;
                let kind = crash.classify();
                Self::Crash(crash, kind)
            }
            Fact::Message(Message::SystemError | StoreCorrupt | StoreForbidden | StoreUnreadable, _) => {
                Self::System(SystemError::parse(line)?)
            }
            Fact::Message(Message::SlowOps, _) => Self::SlowOps(SlowOps::parse(line)?),
            Fact::Message(ClusterCheck, _) => Self::Check(FailedCheck::from_log(line)?),
            Fact::Message(Message::OtherCheck, Some(code)) if line.contains(&format!("] {code}:")) => {
                Self::CheckHeading
            }
            // JSON output has a `health` field for each monitor, which is not the cluster's.
            Fact::Quorum(_) if !line.contains("\"health\"") => Self::Health(parse_overall_health(line)?),
            Fact::Message(Exited, _) if line.contains("result 'exit-code'") => Self::Exit(None),
            Fact::Message(Exited, _) => Self::Exit(Some(parse_failure_status(line)?)),
            Fact::Process { is_running: false } if line.contains("Result: exit-code") => Self::Exit(None),
            // A netsplit is either between two monitors or between two sites.
            Fact::Message(Netsplit, _) if !line.contains(" mon.") => Self::PartitionedSites(parse_sites(line)?),
            _ => return None,
        };
        Some(Box::new(detail))
    }

    /// Returns a key for merging repeated messages. Messages with different keys are kept separate.
    pub(crate) fn dedup_key(&self) -> String {
        match self {
            Self::Crash(crash @ (Crash::Frame { .. } | Crash::Signal(_)), _) => crash.text().to_owned(),
            Self::System(error) => error.reason.to_owned(),
            Self::Check(check) => check.code.clone().unwrap_or_default(),
            Self::PartitionedSites(sites) => sites.join(" "),
            _ => String::new(),
        }
    }

    /// Removes free text, but keeps numbers and identifiers from Ceph's source code. `placeholder_for` maps a monitor's
    /// name to its replacement. It is also applied to host names, which often match monitor names.
    pub(crate) fn anonymize(
        &mut self,
        placeholder_for: impl Fn(&str) -> Option<String>,
        mut site_index: impl FnMut(&str) -> usize,
    ) {
        match self {
            Self::Check(FailedCheck { host: Some(host), .. }) => {
                *host = placeholder_for(host).unwrap_or_else(|| "HOST".to_owned())
            }
            Self::Crash(Crash::Abort(text) | Crash::ExceptionMessage(text), _) => *text = "...".to_owned(),
            Self::System(error) => {
                error.operation = None;
                error.path = None;
            }
            Self::PartitionedSites(sites) => {
                for site in sites {
                    *site = format!("SITE_{}", site_index(site) + 1);
                }
            }
            _ => {}
        }
    }
}

/// Returns observations for the health checks in `text`, and for the output of commands that a report suggests.
pub(super) fn observe_output(text: &str, file: usize) -> Vec<Observation> {
    [health_output::observe(text, file), step_results::observe(text, file)].concat()
}

/// An error line that is recognized by its format, such as a stack frame, rather than as a known message.
pub(crate) struct GenericError {
    pub(crate) message: Message,
    /// Whether only a monitor can have written the line.
    pub(crate) is_from_monitor: bool,
}

impl GenericError {
    const fn of_monitor(message: Message) -> Self {
        Self { message, is_from_monitor: true }
    }

    const fn of_any_process(message: Message) -> Self {
        Self { message, is_from_monitor: false }
    }
}

/// Classifies a line that matches no known message. `is_error` is true at log level -1.
pub(super) fn classify_error_line(line: &str, is_error: bool) -> Option<GenericError> {
    // Also detect errors by their format, because Ceph logs some at an ordinary level:
    // `unable to write to 'PATH': (13) Permission denied`.
    let is_error = is_error || line.contains("': (");
    // Reject routine lines early, because they make up most of a log.
    if !is_error && ["mon.", "log_channel(", "paxos.", "rocksdb: ["].iter().any(|prefix| line.starts_with(prefix)) {
        return None;
    }

    // `systemctl status` reports how the process ended on this line.
    if line.starts_with("Main PID: ") {
        if Crash::parse(line).is_some() {
            return Some(GenericError::of_any_process(Message::Crashed));
        }
        if parse_failure_status(line).is_some() {
            return Some(GenericError::of_any_process(Message::Exited));
        }
        return None;
    }
    if line.contains("(core dumped)") && line.contains("ceph-mon") && Crash::parse(line).is_some() {
        return Some(GenericError::of_monitor(Message::Crashed));
    }

    // Unless `is_error` is set, a system error matters only as a store fault, which requires a path.
    let error = if is_error || line.contains('/') { SystemError::parse(line) } else { None };
    if let Some(message) = error.as_ref().and_then(SystemError::store_fault) {
        return Some(GenericError::of_monitor(message));
    }
    if let Some(crash) = Crash::parse_context(line) {
        return Some(GenericError { message: Message::CrashDetail, is_from_monitor: crash.is_in_monitor_code() });
    }
    if is_error && error.is_some() {
        return Some(GenericError::of_any_process(Message::SystemError));
    }
    None
}

fn parse_overall_health(line: &str) -> Option<&'static str> {
    ["HEALTH_OK", "HEALTH_WARN", "HEALTH_ERR"].into_iter().find(|status| line.contains(status))
}

/// Parses the site names in `… between dc1 and dc2`.
fn parse_sites(line: &str) -> Option<[String; 2]> {
    let (first_site, rest) = text_after(line, " between ")?.split_once(" and ")?;
    let second_site = rest.split([' ', '"']).next()?;
    Some([sanitize(first_site), sanitize(second_site)])
}

/// Parses the status in `code=exited, status=1/FAILURE`. Returns `None` for 0 and for 143, a container's normal exit on
/// SIGTERM.
fn parse_failure_status(line: &str) -> Option<u8> {
    leading_number(text_after(line, "code=exited, status=")?).filter(|status| ![0, 143].contains(status))
}

fn text_after<'a>(line: &'a str, marker: &str) -> Option<&'a str> {
    // Check `contains` first, because it rejects a line much faster than `split_once` does.
    if !line.contains(marker) {
        return None;
    }
    line.split_once(marker).map(|(_, rest)| rest)
}

fn leading_number<T: std::str::FromStr>(text: &str) -> Option<T> {
    text.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()
}

/// Masks the text, and makes it fit a code span in a one-line title.
fn sanitize(text: &str) -> String {
    let text = passwords::mask(text).split_whitespace().collect::<Vec<_>>().join(" ").replace('`', "'");
    match text.char_indices().nth(MAX_DETAIL_CHARS) {
        Some((end, _)) => format!("{}...", &text[..end]),
        None => text,
    }
}
