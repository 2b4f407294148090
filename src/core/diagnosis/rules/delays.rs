//! Slow operations and stalls.

use super::Confidence::{Inferred, Observed};
use super::history::incidents;
use super::steps::LOAD;
use super::{Context, Detect, Detection, Rule, clocks};
use crate::diagnosis::Cause;
use crate::diagnosis::monitor::{Monitor, is_cleared};
use crate::diagnosis::quorum::QuorumState;
use crate::diagnosis::wording::duration;
use crate::input::logs::Kind;
use crate::input::observation::{Message, Observation};
use crate::text::Phrase;

/// A monitor logs slow operations and rejected peers every few seconds.
pub(super) const MAX_ONGOING_AGE_US: i64 = 5 * 60 * 1_000_000;
/// The leader logs shorter delays after every ordinary election.
const MIN_STALL_SECS: f64 = 30.0;

pub(super) const RULES: &[Rule] = &[Rule::warning(Cause::Slow, Phrase::Slow, Detect::Monitor(slow), &[LOAD])
    .explains(&[Kind::SlowStore])
    .plural(Phrase::SlowPlural)
    .likely(Phrase::SlowLikely)];

fn slow<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    // Operations also wait while there is no quorum, or while leases arrive expired.
    let is_waiting = matches!(cluster.verdict.state, QuorumState::Lost)
        || context.has_found(clocks::CAUSES)
        || context.has_found(&[Cause::BrokenLink])
        || context.is_explained(monitor.name)
        || monitor.outside_state().is_some();
    if is_waiting {
        return None;
    }
    let seconds = |it: &Observation| it.value()?.parse::<f64>().ok().filter(|seconds| *seconds >= MIN_STALL_SECS);
    let stall = monitor.messages(&[Message::Stalled]).into_iter().find_map(|it| Some((it, seconds(it)?)));
    let mut slow_ops = monitor.messages(&[Message::SlowOps]);
    let is_current = |it: &&Observation| {
        cluster.is_recent(it, MAX_ONGOING_AGE_US)
            && !is_cleared(cluster.all, it, "SLOW_OPS")
            && monitor.last_joined.is_none_or(|joined| !joined.is_after(it))
    };
    slow_ops.retain(is_current);
    let commits = incidents(monitor, &[Kind::SlowStore]);
    match stall {
        Some((stall, seconds)) => {
            let title = if slow_ops.is_empty() { Phrase::Stalled } else { Phrase::StalledAndSlow };
            Some(
                Detection::of(monitor, Observed, vec![stall])?
                    .citing(slow_ops)
                    .titled(title)
                    .with("span", duration(seconds)),
            )
        }
        None if slow_ops.is_empty() => Some(Detection::of(monitor, Inferred, commits)?.titled(Phrase::SlowCommit)),
        None => Detection::of(monitor, Observed, slow_ops),
    }
}
