//! Detects a file in which the logs of several monitors were merged by time, as `sort` does.

use super::event::Who;
use super::instant::Instant;

#[derive(Default)]
pub(in crate::input) struct Writers {
    seen: Vec<Who>,
    current: Who,
    /// Changes to an earlier writer while time moves on, as in merged logs.
    returns: u64,
    /// Changes of writer at which time goes back, as in concatenated logs.
    rewinds: u64,
}

impl Writers {
    /// Notes the writer of a line at `at`; `previous` is the time of the line before it.
    pub fn note(&mut self, who: Who, previous: Option<Instant>, at: Instant) {
        if !matches!(who, Who::Name(_)) || std::mem::replace(&mut self.current, who) == who {
            return;
        }
        let is_known = self.seen.contains(&who);
        if previous.is_some_and(|previous| at < previous) {
            self.rewinds += 1;
        } else {
            self.returns += u64::from(is_known);
        }
        if !is_known {
            self.seen.push(who);
        }
    }

    /// If so, the lines around a line do not show who wrote it.
    pub const fn are_interleaved(&self) -> bool {
        self.returns > 2 * self.rewinds
    }
}
