//! Crashes.

use super::Confidence::{Inferred, Observed};
use super::process::loop_evidence;
use super::steps::{MEMORY, READ_LOG};
use super::{Context, Detect, Detection, Rule};
use crate::diagnosis::Cause;
use crate::diagnosis::monitor::Monitor;
use crate::input::logs::Kind;
use crate::input::observation::Message;
use crate::text::Phrase;

pub(super) const EARLIER: &[Rule] = &[
    Rule::warning(Cause::EarlierOutOfMemory, Phrase::OutOfMemory, Detect::Monitor(earlier_out_of_memory), &[MEMORY])
        .explains(&[Kind::OutOfMemory]),
    Rule::warning(Cause::EarlierCrash, Phrase::Crashed, Detect::Monitor(earlier_crash), &[READ_LOG])
        .explains(&[Kind::Crash, Kind::CrashLoop]),
];

fn earlier_out_of_memory<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let is_reported = context.has_found_for(monitor.name, &[Cause::OutOfMemory]);
    Detection::of(monitor, Observed, monitor.messages(&[Message::OutOfMemory])).filter(|_| !is_reported)
}

fn earlier_crash<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    // A full disk or a corrupt store ends in a crash too.
    if context.is_explained(monitor.name) && monitor.is_stopped()
        || context.has_found_for(monitor.name, &[Cause::CrashLoop])
    {
        return None;
    }
    let crashes = monitor.messages(&[Message::Crashed, Message::RecentCrash]);
    let restarts =
        || Some(Detection::of(monitor, Inferred, loop_evidence(monitor))?.titled(Phrase::RestartedRepeatedly));
    Detection::of(monitor, Observed, crashes).or_else(restarts)
}
