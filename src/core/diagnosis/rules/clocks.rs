//! Detects clock skew from Ceph's own measurements. The timing of elections is never used.

use super::Confidence::{Inferred, Observed, Possible};
use super::Role::HealthCheck;
use super::Severity::Warning;
use super::health::is_failing;
use super::steps::{CLOCK, LOAD};
use super::{Context, Detect, Detection, Rule};
use crate::diagnosis::Cause;
use crate::diagnosis::cluster::Cluster;
use crate::diagnosis::wording::{duration, name};
use crate::input::logs::Kind;
use crate::input::observation::{Message, Observation, unnamed_rank};
use crate::text::Phrase;

/// Skews that differ by at most this fraction have the same cause.
const SIMILAR_FRACTION: f64 = 0.25;
/// Warnings about single messages repeat within minutes while the skew lasts.
const MAX_WARNING_AGE_US: i64 = 10 * 60 * 1_000_000;

const STORY: &str = "clock-skew";
const LESSON: &str = "14-clock-skew";

pub(super) const CAUSES: &[Cause] = &[Cause::LeaderClockSkew, Cause::ClockSkew, Cause::ExpiredLeases];

pub(super) const RULES: &[Rule] = &[
    Rule::new(Cause::LeaderClockSkew, Phrase::LeaderSkew, Detect::Cluster(leader), &[CLOCK])
        .explains(&[Kind::ClockSkew, Kind::LateLease])
        .likely(Phrase::LeaderSkewLikely)
        .learn_more(STORY, LESSON)
        .severity(Warning)
        .role(HealthCheck),
    Rule::new(Cause::ClockSkew, Phrase::Skew, Detect::Cluster(peons), &[CLOCK])
        .explains(&[Kind::ClockSkew, Kind::LateLease])
        .likely(Phrase::SkewLikely)
        .learn_more(STORY, LESSON)
        .severity(Warning)
        .role(HealthCheck),
    Rule::new(Cause::ExpiredLeases, Phrase::ExpiredLeases, Detect::Cluster(expired_leases), &[CLOCK, LOAD])
        .explains(&[Kind::LateLease])
        .likely(Phrase::ExpiredLeasesLikely)
        .learn_more(STORY, LESSON)
        .severity(Warning)
        .role(super::Role::Remark),
];

/// A monitor whose clock differs from the leader's.
struct Skewed<'a> {
    name: &'a str,
    seconds: Option<f64>,
    evidence: Vec<&'a Observation>,
}

fn seconds(observation: &Observation) -> Option<f64> {
    observation.value()?.parse().ok().map(f64::abs)
}

fn skewed<'a>(cluster: &Cluster<'a>) -> Vec<Skewed<'a>> {
    let mut skewed: Vec<Skewed<'a>> = Vec::new();
    for monitor in &cluster.monitors {
        let mut evidence = monitor.messages(&[Message::ClockSkew]);
        evidence.retain(|check| is_failing(cluster, check, "MON_CLOCK_SKEW"));
        if !evidence.is_empty() {
            skewed.push(Skewed { name: monitor.name, seconds: None, evidence });
        }
    }
    // Measurements give ranks and summaries give names. Without a monmap, only a single pair can be matched.
    let (ranked, mut named): (Vec<_>, Vec<_>) = skewed.into_iter().partition(|it| unnamed_rank(it.name).is_some());
    match (&mut named[..], &ranked[..]) {
        ([], _) => named = ranked,
        ([only], [rank]) => only.evidence.extend(&rank.evidence),
        _ => {}
    }
    for monitor in &mut named {
        monitor.evidence.sort_by_key(|check| (check.value().is_none(), check.period.is_some()));
        monitor.seconds = monitor.evidence.iter().find_map(|check| seconds(check));
    }
    named
}

fn warnings<'a>(cluster: &Cluster<'a>, kind: Message) -> impl Iterator<Item = &'a Observation> {
    let is_cleared = |warning: &Observation| {
        cluster
            .all
            .iter()
            .any(|it| it.is(Message::Cleared) && it.value() == Some("MON_CLOCK_SKEW") && it.is_after(warning))
    };
    cluster.all.iter().filter(move |it| it.is(kind) && cluster.is_recent(it, MAX_WARNING_AGE_US) && !is_cleared(it))
}

/// Whether the monitor's clock is ahead of a peer's or behind it, if the logs show only one of the two.
fn is_ahead(cluster: &Cluster<'_>, monitor: &str) -> Option<bool> {
    let stamps = || warnings(cluster, Message::FutureStamp);
    let (ahead, behind) = (stamps().any(|it| it.monitors[1] == monitor), stamps().any(|it| it.monitors[0] == monitor));
    (ahead != behind).then_some(ahead)
}

fn offset(seconds: Option<f64>, is_ahead: Option<bool>) -> crate::text::Said {
    let Some(seconds) = seconds else { return Phrase::SkewUnknown.into() };
    let phrase = match is_ahead {
        Some(true) => Phrase::SkewAhead,
        Some(false) => Phrase::SkewBehind,
        None => Phrase::SkewBy,
    };
    phrase.with("span", duration(seconds))
}

/// Detects a skewed clock on the leader. Ceph measures against the leader and never reports it, so a similar skew on
/// every peon points to the leader.
fn leader<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    let skewed = skewed(cluster);
    let amounts: Vec<f64> = skewed.iter().filter_map(|it| it.seconds).collect();
    let largest = amounts.iter().copied().reduce(f64::max);
    let are_alike = amounts.iter().all(|amount| largest.is_some_and(|it| it - amount <= it * SIMILAR_FRACTION));
    if skewed.len() < 2 || !are_alike {
        return Vec::new();
    }
    let is_measured = amounts.len() == skewed.len();
    let evidence: Vec<&Observation> = skewed.iter().map(|it| it.evidence[0]).collect();
    let is_skewed = |name: &str| skewed.iter().any(|it| it.name == name || unnamed_rank(it.name).is_some());
    let (leader, confidence) = match cluster.quorum() {
        Some(quorum) if quorum.members.len() != skewed.len() + 1 => return Vec::new(),
        Some(quorum) => {
            let leader = quorum.leader.or_else(|| quorum.members.iter().map(String::as_str).find(|it| !is_skewed(it)));
            (leader, if is_measured { Inferred } else { Possible })
        }
        None if is_measured => (evidence[0].reporter.as_deref(), Possible),
        None => return Vec::new(),
    };
    let detection = Detection::about(leader.into_iter().collect(), confidence, evidence)
        .with("offset", offset(largest, leader.and_then(|leader| is_ahead(cluster, leader))));
    vec![if leader.is_some() { detection } else { detection.titled(Phrase::LeaderSkewUnnamed) }]
}

fn peons<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    if context.has_found(CAUSES) {
        return Vec::new();
    }
    let detect = |it: Skewed<'a>| {
        Detection::about(vec![it.name], Observed, it.evidence)
            .with("offset", offset(it.seconds, is_ahead(cluster, it.name)))
    };
    let measured: Vec<_> = skewed(cluster).into_iter().map(detect).collect();
    if !measured.is_empty() {
        return measured;
    }
    // The health check can take five minutes to appear.
    let stamped = warnings(cluster, Message::FutureStamp).map(|warning| {
        Detection::about(vec![&warning.monitors[1]], Observed, vec![warning])
            .titled(Phrase::SkewBetween)
            .because(Phrase::SkewBetweenLikely)
            .with("peer", name(&warning.monitors[0]))
            .with("span", duration(seconds(warning).unwrap_or_default()))
    });
    stamped.collect()
}

fn expired_leases<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let warnings = warnings(context.cluster, Message::LeaseExpired).filter(|_| !context.has_found(CAUSES));
    let detect = |warning: &'a Observation| {
        Detection::about(vec![&warning.monitors[0]], Possible, vec![warning]).with("peer", name(&warning.monitors[1]))
    };
    warnings.map(detect).collect()
}
