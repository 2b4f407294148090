//! Departures from the quorum that the logs show.

use super::Confidence::Inferred;
use super::steps::{LINK, LOAD, READ_LOG};
use super::{Context, Detect, Detection, Rule};
use crate::diagnosis::Cause;
use crate::diagnosis::monitor::Monitor;
use crate::input::logs::Kind;
use crate::input::observation::{Fact, Message, Observation};
use crate::text::Phrase;

pub(super) const RULES: &[Rule] = &[
    Rule::warning(Cause::Flapping, Phrase::Flapping, Detect::Monitor(flapping), &[READ_LOG, LOAD])
        .explains(&[Kind::ComesAndGoes, Kind::Stop, Kind::Lost])
        .likely(Phrase::FlappingLikely),
    Rule::warning(Cause::Interruption, Phrase::Interruption, Detect::Monitor(interruption), &[READ_LOG]).explains(&[
        Kind::Stop,
        Kind::Lost,
        Kind::Freeze,
        Kind::CutOff,
    ]),
    Rule::warning(Cause::EarlierBrokenLink, Phrase::EarlierBrokenLink, Detect::Cluster(earlier_broken_link), &[LINK])
        .explains(&[Kind::BrokenLink]),
];

pub(super) fn incidents<'a>(monitor: &Monitor<'a>, kinds: &[Kind]) -> Vec<&'a Observation> {
    let is_wanted = |it: &&Observation| matches!(it.fact, Fact::Incident(kind) if kinds.contains(&kind));
    monitor.observations.iter().copied().filter(is_wanted).collect()
}

/// The times that it left the quorum without being told to.
fn departures<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> (u32, Vec<&'a Observation>) {
    let explained = [Cause::CrashLoop, Cause::EarlierCrash, Cause::EarlierOutOfMemory, Cause::BrokenLink];
    // The timeline mistakes the elections of two rival quorums for departures.
    if context.has_found_for(monitor.name, &explained) || context.has_found(&[Cause::BrokenLink, Cause::OwnCluster]) {
        return (0, Vec::new());
    }
    let mut evidence = incidents(monitor, &[Kind::Lost, Kind::Stop, Kind::CutOff, Kind::Freeze]);
    if evidence.is_empty() {
        // Rook's operator marks each departure once.
        evidence = monitor.messages(&[Message::OutOfQuorum]).into_iter().filter(|it| it.value().is_some()).collect();
    }
    (evidence.iter().map(|it| it.count).sum(), evidence)
}

fn flapping<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let (count, evidence) = departures(context, monitor);
    let title = if monitor.in_quorum == Some(true) { Phrase::FlappingRejoined } else { Phrase::Flapping };
    Some(
        Detection::of(monitor, Inferred, evidence).filter(|_| count > 1)?.titled(title).with("count", u64::from(count)),
    )
}

fn interruption<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let (count, evidence) = departures(context, monitor);
    let likely = match evidence.first()?.fact {
        Fact::Incident(Kind::Stop) => Phrase::InterruptionKilled,
        Fact::Incident(Kind::Freeze) => Phrase::InterruptionHung,
        Fact::Incident(Kind::CutOff) => Phrase::InterruptionCutOff,
        _ => Phrase::FlappingLikely,
    };
    Some(
        Detection::of(monitor, Inferred, evidence)
            .filter(|_| count == 1 && monitor.in_quorum == Some(true))?
            .because(likely),
    )
}

fn earlier_broken_link<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let incidents = context.cluster.all.iter().filter(|it| it.fact == Fact::Incident(Kind::BrokenLink));
    let is_over = |it: &&Observation| {
        !it.monitors.iter().any(|name| context.has_found_for(name, &[Cause::BrokenLink, Cause::Netsplit]))
    };
    let detect =
        |it: &'a Observation| Detection::about(it.monitors.iter().map(String::as_str).collect(), Inferred, vec![it]);
    incidents.filter(is_over).map(detect).collect()
}
