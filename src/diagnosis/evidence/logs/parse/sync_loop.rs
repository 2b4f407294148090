//! Detects a monitor that finishes each sync, and is by then so far behind that it starts another.
//!
//! Ceph logs these lines only with `debug_mon` at 10 or above. They are often quoted after `grep`, so either
//! `sync_finish` or `too far ahead` lines are enough on their own.

use monscope_core::input::instant::{Instant, SECOND};
use monscope_core::status_import::observation::Source;

use super::names::parse_number;
use super::tally::merge_periods;
use crate::evidence::observation::{Fact, Message, Observation, Period};

/// One restart is normal: a monitor fetches the versions that it missed during a full sync.
const MIN_RESTARTS: u32 = 2;
/// Lines that are further apart belong to unrelated syncs, unless they are the start and the end of one sync.
const MAX_LINE_GAP_US: i64 = 600 * SECOND;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SyncLine {
    /// A peer is too far ahead of the monitor's `version`, so a sync starts. It copies the whole store if the peer has
    /// trimmed the missing versions.
    Start {
        version: u32,
        is_full: bool,
    },
    Finish,
    /// The monitor has caught up, or its sync has failed.
    LoopEnd,
}

impl SyncLine {
    /// Parses a message such as `peer paxos last version 1214 vs my version 1200 (too far ahead)`.
    pub(super) fn parse(text: &[u8]) -> Option<Self> {
        if text.starts_with(b"sync_finish lc ") {
            return Some(Self::Finish);
        }
        if text.starts_with(b"sync_timeout") {
            return Some(Self::LoopEnd);
        }

        let versions = str::from_utf8(text.strip_prefix(b"peer paxos ")?).ok()?;
        let (peer_versions, own_version) = versions.split_once(" vs my version ")?;
        if own_version.contains("(ok)") {
            return Some(Self::LoopEnd);
        }
        let start = Self::Start { version: parse_number(own_version.as_bytes()), is_full: peer_versions.contains('[') };
        own_version.contains("(too far").then_some(start)
    }
}

/// The consecutive syncs of one monitor.
#[derive(Default)]
pub(super) struct SyncLoop {
    last_line: Option<(SyncLine, Option<Instant>)>,
    /// The syncs that followed a finished one.
    restarts: Option<Observation>,
}

impl SyncLoop {
    pub(super) fn add_line(&mut self, line: SyncLine, monitor: &str, at: Option<Instant>, source: Source) {
        let Some((previous_line, previous_at)) = self.last_line.replace((line, at)) else { return };
        let is_restart = match (previous_line, line) {
            (SyncLine::Start { .. }, SyncLine::Finish) => return,
            // A sync that left the version unchanged has failed.
            (SyncLine::Start { version: previous, .. }, SyncLine::Start { version, .. }) => version != previous,
            (SyncLine::LoopEnd, _) | (_, SyncLine::LoopEnd) => false,
            (SyncLine::Finish, _) => true,
        };
        let has_gap = at.zip(previous_at).is_some_and(|(at, previous)| at.since(previous).abs() > MAX_LINE_GAP_US);
        if !is_restart || has_gap {
            self.restarts = None;
            return;
        }

        let is_full = matches!(line, SyncLine::Start { is_full: true, .. });
        let message = if is_full { Message::FullSyncRepeated } else { Message::SyncRepeated };
        let mut restart = Observation::new(Fact::Message(message, None), vec![monitor.to_owned()], source);
        restart.period = at.map(Period::at);
        if let Some(earlier) = &self.restarts {
            restart.count = earlier.count.saturating_add(1);
            restart.period = merge_periods(earlier.period, restart.period);
        }
        self.restarts = Some(restart);
    }

    pub(super) fn finish(self) -> Option<Observation> {
        self.restarts.filter(|restarts| restarts.count >= MIN_RESTARTS)
    }
}
