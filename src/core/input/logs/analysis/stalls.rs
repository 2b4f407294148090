//! Timeouts that end a quorum without starting an election: a monitor that reaches no majority only probes.

use super::elections::is_call;
use super::merge::Merged;
use crate::input::logs::parse::event::What;
use crate::input::logs::parse::instant::{Instant, SECOND};
use crate::input::logs::run::Election;

/// With a majority in reach, a call follows a timeout sooner than this.
pub(in crate::input) const MIN_STALL: i64 = 10 * SECOND;

#[derive(Clone, Copy, Debug)]
pub(in crate::input) struct Stall {
    pub monitor: usize,
    pub from: Instant,
    /// The next sign of an election or a quorum; `None` if the logs have none.
    pub until: Option<Instant>,
    pub line: u32,
}

/// In order of time.
pub(in crate::input) fn find(merged: &Merged, elections: &[Election]) -> Vec<Stall> {
    let was_member = |monitor: usize, at: Instant| {
        let earlier = &elections[..elections.partition_point(|election| election.at <= at)];
        earlier.last().and_then(|last| last.quorum.as_ref()).is_none_or(|quorum| quorum.contains(&monitor))
    };
    let mut found = Vec::new();
    let mut open: Option<Stall> = None;
    for act in &merged.acts {
        let shows_quorum = matches!(act.what, What::Wins | What::Follows | What::Settled | What::Commits);
        if act.what.is_timeout() && open.is_none() && was_member(act.mon, act.at) {
            open = Some(Stall { monitor: act.mon, from: act.at, until: None, line: act.line });
        } else if shows_quorum || is_call(act) {
            let ended = open.take().filter(|stall| act.at.since(stall.from) >= MIN_STALL);
            found.extend(ended.map(|stall| Stall { until: Some(act.at), ..stall }));
        }
    }
    found.extend(open);
    found
}
