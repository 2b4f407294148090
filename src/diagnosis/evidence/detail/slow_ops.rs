//! Parses the count, age and type of slow operations from Ceph's `slow ops` warnings.

use monscope_core::input::instant::Instant;

use super::{leading_number, text_after};

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SlowOps {
    pub(crate) count: u64,
    /// How long the oldest operation has been blocked, according to the health check.
    pub(crate) age_secs: Option<u64>,
    /// When the oldest operation was created, according to the monitor's log.
    pub(crate) oldest_created_at: Option<Instant>,
    /// The message type of the oldest operation, such as `osd_failure`.
    pub(crate) oldest_op_type: Option<String>,
    /// Whether the count and the age cover other daemons too.
    pub(crate) includes_other_daemons: bool,
    /// Whether the monitor logged monmap epoch 0, which a new store has until it reaches the cluster.
    pub(crate) has_initial_monmap: bool,
}

impl SlowOps {
    /// Whether the line has the start of the health check, but not the end of its list of daemons.
    pub(crate) fn is_truncated(line: &str) -> bool {
        text_after(line, " slow ops, oldest one").is_some_and(|rest| !rest.contains(" has") && !rest.contains(" have"))
    }

    pub(super) fn parse(line: &str) -> Option<Self> {
        let (before, rest) = line.split_once(" slow ops")?;
        let count = before.rsplit(|c: char| !c.is_ascii_digit()).next()?.parse().ok()?;
        let oldest_op = text_after(rest, "oldest is ").and_then(|oldest_op| oldest_op.split_once('('));
        let oldest_created_at = match oldest_op {
            Some(("log", arguments)) => parse_creation_time(arguments),
            _ => None,
        };
        let is_identifier = |name: &&str| name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');

        Some(Self {
            count,
            age_secs: text_after(rest, "blocked for ").and_then(leading_number),
            oldest_created_at,
            oldest_op_type: oldest_op.map(|(name, _)| name).filter(is_identifier).map(super::sanitize),
            includes_other_daemons: rest.split(';').next()?.contains("daemons ["),
            has_initial_monmap: before.contains(") e0 "),
        })
    }
}

/// Parses the creation time in the arguments of a `log` operation.
fn parse_creation_time(arguments: &str) -> Option<Instant> {
    let (time, _) = text_after(arguments, " at ")?.split_once(')')?;
    // Accept only the ISO format (with a `T`), because the older format has no time zone.
    if time.contains('T') { Instant::parse(time, 0) } else { None }
}
