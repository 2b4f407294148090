//! Rules for past outages, and for monitors that left the quorum earlier in the logs.

use monscope_core::status_import::cluster::ClusterView;

use super::Confidence::Inferred;
use super::steps::{CHECK_LOAD, READ_HOST_LOGS, READ_LOG, TEST_LINK};
use super::{Context, Detection, Detector, Rule};
use crate::evidence::logs::Kind;
use crate::evidence::observation::{Fact, Message, Observation};
use crate::evidence::timeline::ClusterChange;
use crate::findings::Cause;
use crate::findings::monitor::Monitor;
use crate::findings::wording::format_duration;
use crate::phrase;

/// The maximum time that the other monitors need to detect a failed monitor by timeout.
const MAX_DETECTION_DELAY_US: i64 = 15_000_000;

pub(super) const RULES: &[Rule] = &[
    Rule::warning(
        Cause::EarlierOutage,
        phrase::EarlierOutage,
        Detector::Cluster(detect_earlier_outages),
        &[READ_LOG, READ_HOST_LOGS],
    )
    .explains(&[Kind::Stop, Kind::Lost]),
    Rule::warning(Cause::Flapping, phrase::Flapping, Detector::Monitor(detect_flapping), &[READ_LOG, CHECK_LOAD])
        .explains(&[Kind::ComesAndGoes, Kind::Stop, Kind::Lost])
        .with_likely_cause(phrase::FlappingLikely),
    Rule::warning(
        Cause::Interruption,
        phrase::Interruption,
        Detector::Monitor(detect_interruption),
        &[READ_LOG, READ_HOST_LOGS],
    )
    .explains(&[Kind::Stop, Kind::Lost, Kind::Freeze, Kind::CutOff]),
    Rule::warning(
        Cause::EarlierBrokenLink,
        phrase::EarlierBrokenLink,
        Detector::Cluster(detect_earlier_broken_link),
        &[TEST_LINK],
    )
    .explains(&[Kind::BrokenLink]),
];

pub(super) fn incidents<'a>(monitor: &Monitor<'a>, kinds: &[Kind]) -> Vec<&'a Observation> {
    let has_matching_kind =
        |observation: &&Observation| matches!(observation.fact, Fact::Incident(kind) if kinds.contains(&kind));
    monitor.observations.iter().copied().filter(has_matching_kind).collect()
}

fn detect_earlier_outages<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    context.cluster.observations.iter().filter_map(detect_earlier_outage).collect()
}

fn detect_earlier_outage(outage: &Observation) -> Option<Detection<'_>> {
    let (title, likely_cause) = match outage.fact {
        Fact::Change(ClusterChange::PastOutage) if outage.monitors.is_empty() => {
            (phrase::EarlierOutage, phrase::EarlierOutageLikely)
        }
        Fact::Change(ClusterChange::PastOutage) => (phrase::EarlierOutageRestarted, phrase::EarlierOutageDown),
        Fact::Change(ClusterChange::PastIsolation) => (phrase::EarlierIsolation, phrase::EarlierIsolationLikely),
        _ => return None,
    };

    let length_phrase = if outage.count > 1 { phrase::OutageLengthRepeated } else { phrase::OutageLength };
    let span = format_duration(outage.period?.duration_us() as f64 / 1e6);
    let length = length_phrase.with("span", span).with("count", u64::from(outage.count));

    let detection = Detection::new(outage.monitors.iter().map(String::as_str).collect(), Inferred, vec![outage]);
    Some(detection.with_title(title).with_likely_cause(likely_cause).with("length", length))
}

/// How often the monitor left the quorum unintentionally, and the evidence.
fn find_departures<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> (u32, Vec<&'a Observation>) {
    let explaining_causes = [Cause::CrashLoop, Cause::EarlierCrash, Cause::EarlierOutOfMemory, Cause::BrokenLink];
    // Ignore departures that another finding explains. With two competing quorums, each election also looks like a
    // departure.
    if context.has_found_for(monitor.name, &explaining_causes)
        || context.has_found(&[Cause::BrokenLink, Cause::OwnCluster])
    {
        return (0, Vec::new());
    }

    let mut evidence = incidents(monitor, &[Kind::Lost, Kind::Stop, Kind::CutOff, Kind::Freeze]);
    if evidence.is_empty() {
        // Fall back to the Rook operator's out-of-quorum messages, which it logs once per departure.
        evidence = monitor.messages(&[Message::OutOfQuorum]);
        evidence.retain(|departure| departure.value().is_some());
    }
    let count = evidence.iter().map(|departure| departure.count).sum();
    (count, evidence)
}

/// Returns whether a monitor is back in quorum. Its own logged state is trusted only if it is newer than `departures`,
/// because a killed monitor's log also ends with it in quorum.
fn has_rejoined(context: &Context<'_, '_>, monitor: &Monitor<'_>, departures: &[&Observation]) -> bool {
    let cluster = context.cluster;
    let may_be_absent = cluster.verdict.rival_quorum.as_ref().is_some_and(|rival| !rival.contains(monitor.name));
    if !monitor.is_healthy_member() || may_be_absent {
        return false;
    }
    if cluster.quorum().is_some() {
        return true;
    }

    match monitor.state() {
        Some((state_evidence, _)) if state_evidence.period.is_some() => departures
            .iter()
            .filter(|departure| matches!(departure.fact, Fact::Incident(_)))
            .all(|departure| state_evidence.is_after(departure)),
        _ => true,
    }
}

fn detect_flapping<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let (departure_count, evidence) = find_departures(context, monitor);
    if departure_count <= 1 {
        return None;
    }

    let title = if has_rejoined(context, monitor, &evidence) { phrase::FlappingRejoined } else { phrase::Flapping };
    let detection = Detection::for_monitor(monitor, Inferred, evidence)?;
    Some(detection.with_title(title).with("count", u64::from(departure_count)))
}

fn detect_interruption<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let (departure_count, evidence) = find_departures(context, monitor);
    let departure = evidence.first()?;
    if departure_count != 1 || !has_rejoined(context, monitor, &evidence) || is_part_of_outage(monitor, departure) {
        return None;
    }

    let likely = match departure.fact {
        Fact::Incident(Kind::Stop) => phrase::InterruptionKilled,
        Fact::Incident(Kind::Freeze) => phrase::InterruptionHung,
        Fact::Incident(Kind::CutOff) => phrase::InterruptionCutOff,
        _ => phrase::FlappingLikely,
    };
    Some(Detection::for_monitor(monitor, Inferred, evidence)?.with_likely_cause(likely))
}

/// Whether `departure` took place during or just before one of the monitor's past outages.
fn is_part_of_outage(monitor: &Monitor<'_>, departure: &Observation) -> bool {
    let Some(at) = departure.at() else { return false };
    monitor
        .observations
        .iter()
        .filter(|line| matches!(line.fact, Fact::Change(ClusterChange::PastOutage | ClusterChange::PastIsolation)))
        .filter_map(|outage| outage.period)
        .any(|outage| outage.first.since(at) <= MAX_DETECTION_DELAY_US && at <= outage.last)
}

fn detect_earlier_broken_link<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let mut detections = Vec::new();
    for incident in context.cluster.observations.iter().filter(|line| line.fact == Fact::Incident(Kind::BrokenLink)) {
        let ends: Vec<&str> = incident.monitors.iter().map(String::as_str).collect();
        let is_still_broken =
            ends.iter().any(|name| context.has_found_for(name, &[Cause::BrokenLink, Cause::Netsplit]));
        if !is_still_broken {
            detections.push(Detection::new(ends, Inferred, vec![incident]));
        }
    }
    detections
}
