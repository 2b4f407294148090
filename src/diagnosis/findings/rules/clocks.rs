//! Detects clock skew from Ceph's own measurements. The timing of elections is never used.

use monscope_core::status_import::cluster::ClusterView;
use monscope_core::status_import::observation::parse_rank_placeholder;
use monscope_core::text::LocalizedText;

use super::Confidence::{Inferred, Observed, Possible};
use super::FindingRole::HealthCheck;
use super::Severity::Warning;
use super::health::is_check_failing;
use super::steps::{CHECK_CLOCK, CHECK_LOAD};
use super::{Confidence, Context, Detection, Detector, Rule};
use crate::evidence::logs::Kind;
use crate::evidence::observation::{Message, Observation};
use crate::findings::Cause;
use crate::findings::cluster::Cluster;
use crate::findings::wording::{format_duration, name};
use crate::phrase;

/// The maximum relative difference between two skews that are attributed to the same cause.
const SKEW_TOLERANCE_RATIO: f64 = 0.25;
/// How long a future-timestamp or expired-lease warning is considered current. Ceph repeats these warnings every few
/// minutes while the skew lasts.
const MAX_WARNING_AGE_US: i64 = 10 * 60 * 1_000_000;

const STORY_ID: &str = "clock-skew";
const LESSON_FOLDER: &str = "14-clock-skew";

pub(super) const CAUSES: &[Cause] = &[Cause::LeaderClockSkew, Cause::ClockSkew, Cause::ExpiredLeases];

pub(super) const RULES: &[Rule] = &[
    Rule::new(Cause::LeaderClockSkew, phrase::LeaderSkew, Detector::Cluster(detect_leader_skew), &[CHECK_CLOCK])
        .explains(&[Kind::ClockSkew, Kind::LateLease])
        .with_likely_cause(phrase::LeaderSkewLikely)
        .learn_more(STORY_ID, LESSON_FOLDER)
        .severity(Warning)
        .role(HealthCheck),
    Rule::new(Cause::ClockSkew, phrase::Skew, Detector::Cluster(detect_peon_skew), &[CHECK_CLOCK])
        .explains(&[Kind::ClockSkew, Kind::LateLease])
        .with_likely_cause(phrase::SkewLikely)
        .learn_more(STORY_ID, LESSON_FOLDER)
        .severity(Warning)
        .role(HealthCheck),
    Rule::new(
        Cause::ExpiredLeases,
        phrase::ExpiredLeases,
        Detector::Cluster(detect_expired_leases),
        &[CHECK_CLOCK, CHECK_LOAD],
    )
    .explains(&[Kind::LateLease])
    .with_likely_cause(phrase::ExpiredLeasesLikely)
    .learn_more(STORY_ID, LESSON_FOLDER)
    .severity(Warning)
    .role(super::FindingRole::Remark),
];

/// A monitor whose clock differs from the leader's.
struct SkewedMonitor<'a> {
    name: &'a str,
    skew_secs: Option<f64>,
    evidence: Vec<&'a Observation>,
}

fn parse_skew_secs(observation: &Observation) -> Option<f64> {
    observation.value()?.parse().ok().map(f64::abs)
}

fn find_skewed_monitors<'a>(cluster: &Cluster<'a>) -> Vec<SkewedMonitor<'a>> {
    let mut skewed_monitors: Vec<SkewedMonitor<'a>> = Vec::new();
    for monitor in &cluster.monitors {
        let mut evidence = monitor.messages(&[Message::ClockSkew]);
        evidence.retain(|check| is_check_failing(cluster, check, "MON_CLOCK_SKEW"));
        if !evidence.is_empty() {
            skewed_monitors.push(SkewedMonitor { name: monitor.name, skew_secs: None, evidence });
        }
    }

    // Ceph identifies a monitor by rank in skew measurements, but by name in health summaries. Without a monmap, merge
    // the two only if there is exactly one rank and one name.
    let (unnamed_monitors, mut named_monitors): (Vec<_>, Vec<_>) =
        skewed_monitors.into_iter().partition(|monitor| parse_rank_placeholder(monitor.name).is_some());
    match (&mut named_monitors[..], &unnamed_monitors[..]) {
        ([], _) => named_monitors = unnamed_monitors,
        ([by_name], [by_rank]) => by_name.evidence.extend(&by_rank.evidence),
        _ => {}
    }

    for monitor in &mut named_monitors {
        // Sort lines that give the skew first, and then status output before logs.
        monitor.evidence.sort_by_key(|check| (check.value().is_none(), check.period.is_some()));
        monitor.skew_secs = monitor.evidence.iter().find_map(|check| parse_skew_secs(check));
    }
    named_monitors
}

fn current_warnings<'a>(cluster: &Cluster<'a>, kind: Message) -> impl Iterator<Item = &'a Observation> {
    let is_cleared = |warning: &Observation| {
        cluster.observations.iter().any(|observation| {
            observation.is_message(Message::Cleared)
                && observation.value() == Some("MON_CLOCK_SKEW")
                && observation.is_after(warning)
        })
    };
    cluster.observations.iter().filter(move |warning| {
        warning.is_message(kind) && cluster.is_recent(warning, MAX_WARNING_AGE_US) && !is_cleared(warning)
    })
}

/// The monitor that received a message from the future, or an expired lease.
fn receiver(warning: &Observation) -> &str {
    &warning.monitors[0]
}

fn sender(warning: &Observation) -> &str {
    &warning.monitors[1]
}

/// Returns `Some(true)` if the monitor's clock is ahead of a peer's, `Some(false)` if it is behind, and `None` if the
/// logs show both or neither.
fn is_clock_ahead(cluster: &Cluster<'_>, monitor_name: &str) -> Option<bool> {
    let is_ahead = current_warnings(cluster, Message::FutureStamp).any(|warning| sender(warning) == monitor_name);
    let is_behind = current_warnings(cluster, Message::FutureStamp).any(|warning| receiver(warning) == monitor_name);
    (is_ahead != is_behind).then_some(is_ahead)
}

fn describe_offset(seconds: Option<f64>, is_ahead: Option<bool>) -> LocalizedText {
    let Some(seconds) = seconds else { return phrase::SkewUnknown.into() };
    let phrase = match is_ahead {
        Some(true) => phrase::SkewAhead,
        Some(false) => phrase::SkewBehind,
        None => phrase::SkewBy,
    };
    phrase.with("span", format_duration(seconds))
}

/// Detects a skewed clock on the leader. Ceph measures skew relative to the leader and never reports the leader itself,
/// so a similar skew on every peon points to the leader.
fn detect_leader_skew<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    let skewed_monitors = find_skewed_monitors(cluster);
    let skews_secs = || skewed_monitors.iter().filter_map(|monitor| monitor.skew_secs);
    let max_skew_secs = skews_secs().reduce(f64::max);
    let are_skews_similar = max_skew_secs
        .is_none_or(|max_skew| skews_secs().all(|skew| max_skew - skew <= max_skew * SKEW_TOLERANCE_RATIO));
    // With a single skewed peon, either of the two clocks may be wrong.
    if skewed_monitors.len() < 2 || !are_skews_similar {
        return Vec::new();
    }

    let Some((leader, confidence)) = blame_leader(cluster, &skewed_monitors) else { return Vec::new() };
    let evidence = skewed_monitors.iter().map(|monitor| monitor.evidence[0]).collect();
    let is_ahead = leader.and_then(|leader| is_clock_ahead(cluster, leader));
    let detection = Detection::new(Vec::from_iter(leader), confidence, evidence)
        .with("offset", describe_offset(max_skew_secs, is_ahead));
    vec![if leader.is_some() { detection } else { detection.with_title(phrase::LeaderSkewUnnamed) }]
}

/// If the skewed monitors may be all of the peons, returns the leader's name, if known, and how sure it is that the
/// leader's clock is wrong.
fn blame_leader<'a>(
    cluster: &Cluster<'a>,
    skewed_monitors: &[SkewedMonitor<'a>],
) -> Option<(Option<&'a str>, Confidence)> {
    let are_all_skews_measured = skewed_monitors.iter().all(|monitor| monitor.skew_secs.is_some());
    let Some(quorum) = cluster.quorum() else {
        // The leader measures the skews, so it is the monitor that logged them.
        let reporter = skewed_monitors.first()?.evidence[0].reporter.as_deref();
        return are_all_skews_measured.then_some((reporter, Possible));
    };
    if quorum.members.len() != skewed_monitors.len() + 1 {
        return None;
    }

    // If the leader is not named, it is the member without a skew. A skew that has only a rank may belong to any name.
    let may_be_skewed = |name: &str| {
        skewed_monitors.iter().any(|monitor| monitor.name == name || parse_rank_placeholder(monitor.name).is_some())
    };
    let leader = quorum.leader.or_else(|| quorum.members.iter().map(String::as_str).find(|name| !may_be_skewed(name)));
    let confidence = if are_all_skews_measured { Inferred } else { Possible };
    Some((leader, confidence))
}

fn detect_peon_skew<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    if context.has_found(CAUSES) {
        return Vec::new();
    }

    let skewed_monitors = find_skewed_monitors(cluster);
    // Fall back to future-timestamp warnings, because the health check can take five minutes to appear.
    if skewed_monitors.is_empty() {
        return current_warnings(cluster, Message::FutureStamp).map(describe_future_timestamp).collect();
    }
    skewed_monitors.into_iter().map(|monitor| describe_skew(cluster, monitor)).collect()
}

fn describe_skew<'a>(cluster: &Cluster<'a>, monitor: SkewedMonitor<'a>) -> Detection<'a> {
    let offset = describe_offset(monitor.skew_secs, is_clock_ahead(cluster, monitor.name));
    Detection::new(vec![monitor.name], Observed, monitor.evidence).with("offset", offset)
}

fn describe_future_timestamp(warning: &Observation) -> Detection<'_> {
    Detection::new(vec![sender(warning)], Observed, vec![warning])
        .with_title(phrase::SkewBetween)
        .with_likely_cause(phrase::SkewBetweenLikely)
        .with("peer", name(receiver(warning)))
        .with("span", format_duration(parse_skew_secs(warning).unwrap_or_default()))
}

fn detect_expired_leases<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    if context.has_found(CAUSES) {
        return Vec::new();
    }

    let to_detection = |warning: &'a Observation| {
        Detection::new(vec![receiver(warning)], Possible, vec![warning]).with("peer", name(sender(warning)))
    };
    current_warnings(context.cluster, Message::LeaseExpired).map(to_detection).collect()
}
