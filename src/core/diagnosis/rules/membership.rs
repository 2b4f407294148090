//! Planned changes: restarts, membership and election settings.

use super::Confidence::Observed;
use super::Severity::Note;
use super::{Context, Detect, Detection, Rule};
use crate::diagnosis::Cause;
use crate::diagnosis::monitor::Monitor;
use crate::input::logs::Kind;
use crate::input::observation::Message;
use crate::text::Phrase;

pub(super) const RULES: &[Rule] =
    &[Rule::warning(Cause::Maintenance, Phrase::Maintenance, Detect::Monitor(maintenance), &[])
        .explains(&[Kind::Shutdown])
        .plural(Phrase::MaintenancePlural)
        .severity(Note)];

fn maintenance<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    Detection::of(monitor, Observed, monitor.messages(&[Message::Terminated]))
        .filter(|_| monitor.in_quorum == Some(true))
}
