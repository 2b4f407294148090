//! Rules that report planned changes: restarts, added or removed monitors, and new election settings.

use monscope_core::text::Phrase;

use super::Confidence::{Observed, Possible};
use super::Severity::Note;
use super::steps::{QUERY_AGAIN, Step, step};
use super::{Context, Detection, Detector, Rule};
use crate::evidence::logs::Kind;
use crate::evidence::observation::{Fact, Message, Observation};
use crate::evidence::timeline::{ClusterChange, SettingChange};
use crate::findings::Cause;
use crate::findings::monitor::Monitor;
use crate::phrase;
use crate::shell::Command::MonDump;

const SHOW_MONMAP: Step = step(phrase::StepShowMonmap, &[MonDump]);

pub(super) const RULES: &[Rule] = &[
    Rule::warning(Cause::Maintenance, phrase::Maintenance, Detector::Monitor(detect_maintenance), &[])
        .explains(&[Kind::Shutdown])
        .plural_title(phrase::MaintenancePlural)
        .severity(Note),
    monmap_change_rule(Cause::MonitorAdded, phrase::MonitorAdded, Detector::Monitor(detect_addition)),
    monmap_change_rule(Cause::MonitorRemoved, phrase::MonitorRemoved, Detector::Monitor(detect_removal)),
    monmap_change_rule(Cause::ElectionSettings, phrase::SettingStrategy, Detector::Cluster(detect_setting_changes)),
];

const fn monmap_change_rule(cause: Cause, title: Phrase, detector: Detector) -> Rule {
    Rule::warning(cause, title, detector, &[SHOW_MONMAP])
        .explains(&[Kind::Monmap])
        .with_likely_cause(phrase::MonmapChangeLikely)
        .severity(Note)
}

fn detect_maintenance<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    if !monitor.is_healthy_member() {
        return None;
    }

    let shutdown = monitor.last_message(&[Message::Terminated])?;
    let shutdowns = monitor.messages(&[Message::Terminated]);
    if let Some(return_line) = monitor.return_after(shutdown) {
        return Some(Detection::for_monitor(monitor, Observed, shutdowns)?.with_evidence([return_line]));
    }

    let detection = Detection::for_monitor(monitor, Possible, shutdowns)?
        .with_title(phrase::MaintenanceUnconfirmed)
        .with_likely_cause(phrase::MaintenanceUnconfirmedLikely);
    Some(detection.with_steps(&[QUERY_AGAIN]))
}

fn detect_addition<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let addition = monitor.find_latest(|fact| *fact == Fact::Change(ClusterChange::Added))?;
    let title = if monitor.is_healthy_member() { phrase::MonitorAddedJoined } else { phrase::MonitorAdded };
    Some(Detection::for_monitor(monitor, Observed, vec![addition])?.with_title(title))
}

fn detect_removal<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    if context.has_found_for(monitor.name, &[Cause::Removed]) {
        return None;
    }
    let removal = monitor.find_latest(|fact| *fact == Fact::Change(ClusterChange::Removed))?;
    Detection::for_monitor(monitor, Observed, vec![removal])
}

fn detect_setting_changes<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let mut detections: Vec<_> = context.cluster.observations.iter().filter_map(detect_setting_change).collect();
    // List the changes chronologically, because a later one may undo an earlier one.
    detections.sort_by_key(|detection| detection.evidence[0].at());
    detections
}

fn detect_setting_change(change: &Observation) -> Option<Detection<'_>> {
    let Fact::Change(ClusterChange::Setting(setting)) = change.fact else { return None };
    let title = match setting {
        SettingChange::Strategy => phrase::SettingStrategy,
        SettingChange::LeaderDisallowed => phrase::SettingLeaderDisallowed,
        SettingChange::LeaderAllowed => phrase::SettingLeaderAllowed,
        SettingChange::StretchEnabled => phrase::SettingStretchEnabled,
        SettingChange::StretchDisabled => phrase::SettingStretchDisabled,
        SettingChange::Tiebreaker => phrase::SettingTiebreaker,
        SettingChange::Location => phrase::SettingLocation,
    };
    let monitors = change.monitors.iter().map(String::as_str).collect();
    Some(Detection::new(monitors, Observed, vec![change]).with_title(title))
}
