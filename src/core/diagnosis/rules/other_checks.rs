//! Rules for health checks that are not about monitors, including host and site failures that explain a missing
//! monitor.

use super::Confidence::{Inferred, Observed, Possible};
use super::health::is_check_failing;
use super::process::{count_unnamed_absences, detect_absent};
use super::steps::{HEALTH_DETAIL, Step, TRIAGE, step};
use super::{Context, Detection, Detector, Rule, Severity};
use crate::diagnosis::Cause;
use crate::diagnosis::cluster::Cluster;
use crate::input::detail::{Detail, FailedCheck, HealthTopic};
use crate::input::logs::Kind;
use crate::input::observation::{Message, Observation};
use crate::shell::Command::OsdsDown;
use crate::text::{Phrase, Said};

const FIND_HOST_STEPS: &[Step] = &[step(Phrase::StepFindHost, &[OsdsDown]), TRIAGE];

pub(super) const FAILED_HOST_RULES: &[Rule] = &[
    Rule::new(
        Cause::SiteDown,
        Phrase::SiteDown,
        Detector::Cluster(detect_site_down),
        &[step(Phrase::StepSite, &[]), step(Phrase::StepWhichSite, &[OsdsDown])],
    )
    .with_likely_cause(Phrase::SiteDownLikely)
    .explains(&[Kind::Lost, Kind::Stop]),
    Rule::new(Cause::HostDown, Phrase::HostDown, Detector::Cluster(detect_host_down), &[step(Phrase::StepHost, &[])])
        .plural_title(Phrase::HostDownPlural)
        .explains(&[Kind::Lost, Kind::Stop]),
];

pub(super) const NON_MONITOR_RULES: &[Rule] =
    &[Rule::warning(Cause::OutsideMonitors, Phrase::OtherChecks, Detector::Cluster(detect_non_monitor_checks), &[])
        .severity(Severity::Note)];

pub(in crate::diagnosis) fn failing_checks<'a>(cluster: &Cluster<'a>) -> Vec<(&'a Observation, &'a FailedCheck)> {
    let mut checks: Vec<(&Observation, &FailedCheck)> = Vec::new();
    for line in cluster.observations {
        let Some(Detail::Check(check)) = line.detail.as_deref() else { continue };
        // Newer health output already lists every failing check.
        if line.period.is_some() && cluster.has_health_since(line) {
            continue;
        }
        let is_duplicate = checks.iter().any(|(known_line, known_check)| {
            known_line.source.text == line.source.text
                && (known_check.topic, &known_check.host) == (check.topic, &check.host)
        });
        let code = check.code.as_deref().or(check.is_mon_down.then_some("MON_DOWN"));
        if !is_duplicate && is_check_failing(cluster, line, code.unwrap_or_default()) {
            checks.push((line, check));
        }
    }
    checks
}

/// Returns the monitors that are out of quorum for no known reason, and whose own status is not in the input.
fn missing_monitors<'a>(context: &Context<'a, '_>) -> Vec<&'a str> {
    let monitors = context
        .cluster
        .monitors
        .iter()
        .filter(|monitor| !context.is_explained(monitor.name) && monitor.status_answer().is_none());
    monitors.filter(|monitor| detect_absent(context, monitor).is_some()).map(|monitor| monitor.name).collect()
}

fn detect_site_down<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let mut checks = failing_checks(context.cluster);
    checks.retain(|(_, check)| check.topic <= HealthTopic::HostDown);
    let site = checks
        .iter()
        .find_map(|(_, check)| if let HealthTopic::SiteDown(site) = check.topic { Some(site) } else { None });
    let is_stretch_degraded = checks.iter().any(|(_, check)| check.topic == HealthTopic::DegradedStretch);
    // Do not treat one failed host as a site failure: Ceph also reports a rack or zone as down if its only host is.
    let is_single_host_down = checks
        .iter()
        .filter(|(_, check)| check.topic == HealthTopic::HostDown)
        .filter_map(|(_, check)| check.count)
        .max()
        == Some(1);
    let monitors = missing_monitors(context);
    if !is_stretch_degraded && (site.is_none() || is_single_host_down)
        || monitors.is_empty() && count_unnamed_absences(context.cluster) == 0
    {
        return Vec::new();
    }
    let site_label: Said = match site {
        Some("datacenter") => Phrase::SiteDataCenter.into(),
        Some(bucket_type) => Phrase::verbatim(bucket_type).into(),
        None => Phrase::SiteUnknown.into(),
    };
    let (failure_phrase, confidence) =
        if is_stretch_degraded { (Phrase::SiteFailureStretched, Inferred) } else { (Phrase::SiteFailure, Possible) };
    let title = if monitors.is_empty() { Phrase::verbatim("{failure}") } else { Phrase::SiteDown };
    let detection = Detection::new(monitors, confidence, checks.into_iter().map(|(line, _)| line).collect());
    let quorum = context.cluster.quorum().map(|quorum| quorum.observation);
    vec![detection.with_title(title).with("failure", failure_phrase.with("site", site_label)).with_evidence(quorum)]
}

fn detect_host_down<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let mut checks = failing_checks(context.cluster);
    checks.retain(|(_, check)| check.topic == HealthTopic::HostDown);
    let quorum = context.cluster.quorum().map(|quorum| quorum.observation);
    let host_count_lines = checks.iter().filter(|(_, check)| check.host.is_none()).map(|(line, _)| *line);
    let (mut detections, mut unmatched_monitors) = (Vec::new(), Vec::new());
    for name in missing_monitors(context) {
        // Match hosts to monitors by name, because most deployment tools name a monitor after its host.
        match checks.iter().find(|(_, check)| check.host.as_deref() == Some(name)) {
            Some((line, _)) => detections.push(
                Detection::new(vec![name], Inferred, vec![*line])
                    .with_evidence(host_count_lines.clone())
                    .with_evidence(quorum),
            ),
            None => unmatched_monitors.push(name),
        }
    }
    let named_host_count = checks.iter().filter(|(_, check)| check.host.is_some()).count();
    let down_host_count = checks.iter().filter_map(|(_, check)| check.count).max().unwrap_or(named_host_count as u64);
    let unnamed_monitor_count =
        if context.has_found(&[Cause::SiteDown]) { 0 } else { count_unnamed_absences(context.cluster) };
    if detections.is_empty()
        && (1..=down_host_count).contains(&((unmatched_monitors.len() + unnamed_monitor_count) as u64))
    {
        let title = match unmatched_monitors.len() {
            0 => Phrase::HostDownUnnamed,
            1 => Phrase::HostDownSuspected,
            _ => Phrase::HostDownSuspectedPlural,
        };
        let detection =
            Detection::new(unmatched_monitors, Possible, checks.into_iter().map(|(line, _)| line).collect());
        detections.push(
            detection
                .with_title(title)
                .with_likely_cause(Phrase::HostDownLikely)
                .with_evidence(quorum)
                .with_steps(FIND_HOST_STEPS),
        );
    }
    detections
}

fn detect_non_monitor_checks<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    let mut checks = failing_checks(cluster);
    let is_monitor_crash = |check: &FailedCheck| {
        check.code.as_deref() == Some("RECENT_CRASH")
            && check.count == Some(1)
            && context.cites_message(Message::RecentCrash)
    };
    checks.retain(|(line, check)| {
        check.topic != HealthTopic::Monitors && !context.cites_line(line) && !is_monitor_crash(check)
    });
    let mut topics: Vec<HealthTopic> = checks.iter().map(|(_, check)| check.topic.max(HealthTopic::HostDown)).collect();
    topics.sort();
    topics.dedup();
    let Some(topic_list) = format_topics(&topics) else { return Vec::new() };
    let has_unknown_topic = topics.contains(&HealthTopic::Unknown);
    let lacks_details =
        has_unknown_topic && checks.iter().all(|(line, check)| check.code.is_none() || line.period.is_some());
    let are_monitors_healthy = cluster.has_quorum()
        && cluster.health_lines().next().is_some()
        && !context.has_faults()
        && !context.lacks_evidence
        && !has_unknown_topic;
    let title = match cluster.quorum() {
        Some(quorum) if are_monitors_healthy && quorum.size == Some(quorum.members.len()) => Phrase::OtherChecksHealthy,
        None if are_monitors_healthy && !topics.contains(&HealthTopic::Authentication) => Phrase::OtherChecksOnly,
        _ => Phrase::OtherChecks,
    };
    let osds = checks.iter().map(|(_, check)| &check.slow_osds).rfind(|osds| !osds.is_empty());
    let mut detection = Detection::new(Vec::new(), Observed, checks.iter().map(|(line, _)| *line).collect());
    if let Some(osds) = osds {
        let osds: Vec<String> = osds.iter().map(|id| format!("osd.{id}")).collect();
        detection = detection.with_likely_cause(Phrase::SlowOsds).with("osds", osds.join(", "));
    }
    vec![detection.with_title(title).with("topics", topic_list).with_steps(if lacks_details {
        &[HEALTH_DETAIL]
    } else {
        &[]
    })]
}

fn format_topics(topics: &[HealthTopic]) -> Option<Said> {
    let topic_label = |topic: &HealthTopic| match topic {
        HealthTopic::SiteDown(_) | HealthTopic::DegradedStretch | HealthTopic::HostDown => Phrase::TopicHosts,
        HealthTopic::Osds => Phrase::TopicOsds,
        HealthTopic::Pools => Phrase::TopicPools,
        HealthTopic::FileSystems => Phrase::verbatim("CephFS"),
        HealthTopic::Managers => Phrase::TopicManagers,
        HealthTopic::Authentication => Phrase::TopicAuthentication,
        HealthTopic::Monitors | HealthTopic::Unknown => Phrase::TopicUnknown,
    };
    (!topics.is_empty()).then(|| Said::list(topics.iter().map(|topic| topic_label(topic).into()), Phrase::ListAnd))
}
