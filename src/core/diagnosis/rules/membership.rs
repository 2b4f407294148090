//! Planned changes: restarts, membership and election settings.

use super::Confidence::Observed;
use super::Severity::Note;
use super::steps::{Step, step};
use super::{Context, Detect, Detection, Rule};
use crate::diagnosis::Cause;
use crate::diagnosis::monitor::Monitor;
use crate::input::logs::Kind;
use crate::input::observation::{Fact, Message, Observation};
use crate::input::timeline::{Change, Setting};
use crate::shell::Command::MonDump;
use crate::text::{Phrase, Strings};

const SHOW_MONMAP: Step = step(Strings::StepShowMonmap, &[MonDump]);

pub(super) const RULES: &[Rule] = &[
    Rule::warning(Cause::Maintenance, Phrase::Maintenance, Detect::Monitor(maintenance), &[])
        .explains(&[Kind::Shutdown])
        .plural(Phrase::MaintenancePlural)
        .severity(Note),
    monmap_note(Cause::MonitorAdded, Strings::MonitorAdded, Detect::Monitor(added)),
    monmap_note(Cause::MonitorRemoved, Strings::MonitorRemoved, Detect::Monitor(removed)),
    monmap_note(Cause::ElectionSettings, Strings::SettingStrategy, Detect::Cluster(election_settings)),
];

const fn monmap_note(cause: Cause, title: Phrase, detect: Detect) -> Rule {
    Rule::warning(cause, title, detect, &[SHOW_MONMAP])
        .explains(&[Kind::Monmap])
        .likely(Strings::MonmapChangeLikely)
        .severity(Note)
}

fn maintenance<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    Detection::of(monitor, Observed, monitor.messages(&[Message::Terminated]))
        .filter(|_| monitor.in_quorum == Some(true))
}

fn added<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let addition = monitor.find(|fact| *fact == Fact::Change(Change::Added))?;
    let title = if monitor.in_quorum == Some(true) { Strings::MonitorAddedJoined } else { Strings::MonitorAdded };
    Some(Detection::of(monitor, Observed, vec![addition])?.titled(title))
}

fn removed<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let removal = monitor.find(|fact| *fact == Fact::Change(Change::Removed))?;
    Detection::of(monitor, Observed, vec![removal]).filter(|_| !context.has_found_for(monitor.name, &[Cause::Removed]))
}

fn election_settings<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let detect = |change: &'a Observation| {
        let Fact::Change(Change::Setting(setting)) = change.fact else { return None };
        let title = match setting {
            Setting::Strategy => Strings::SettingStrategy,
            Setting::LeaderDisallowed => Strings::SettingLeaderDisallowed,
            Setting::LeaderAllowed => Strings::SettingLeaderAllowed,
            Setting::StretchEnabled => Strings::SettingStretchEnabled,
            Setting::StretchDisabled => Strings::SettingStretchDisabled,
            Setting::Tiebreaker => Strings::SettingTiebreaker,
            Setting::Location => Strings::SettingLocation,
        };
        Some(
            Detection::about(change.monitors.iter().map(String::as_str).collect(), Observed, vec![change])
                .titled(title),
        )
    };
    let mut found: Vec<Detection<'a>> = context.cluster.all.iter().filter_map(detect).collect();
    // A later change may undo an earlier one.
    found.sort_by_key(|detection| detection.evidence[0].at());
    found
}
