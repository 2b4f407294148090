//! The badges that a recording shows on its monitors.

use std::ops::Range;

use monscope_core::mon::Time;
use monscope_core::player::phases::finding_mark::{FindingMark, MarkSymbol};
use serde::{Deserialize, Serialize};

use super::Recording;

/// A badge that shows a finding on a monitor, and the time ranges in which the badge is active.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimedMark {
    pub mark: FindingMark,
    pub spans: Vec<Range<u64>>,
}

impl TimedMark {
    fn is_active(&self, now: Time) -> bool {
        self.spans.iter().any(|span| span.contains(&now.as_micros()))
    }
}

impl Recording {
    pub(super) fn marks_at(&self, now: Time) -> Vec<FindingMark> {
        self.marks
            .iter()
            .map(|timed_mark| FindingMark { is_active: timed_mark.is_active(now), ..timed_mark.mark.clone() })
            .collect()
    }

    /// Whether the monitor is an end of a confirmed broken link, which implies that it is running.
    pub(super) fn is_marked_running(&self, monitor: u8, now: Time) -> bool {
        self.marks.iter().any(|timed_mark| {
            let mark = &timed_mark.mark;
            let is_confirmed_link = matches!(mark.symbol, MarkSymbol::Link(_)) && !mark.is_possible;
            mark.monitor == monitor && is_confirmed_link && timed_mark.is_active(now)
        })
    }
}
