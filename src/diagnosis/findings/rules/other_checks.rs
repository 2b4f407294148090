//! Rules for health checks that are not about monitors, including host and site failures that explain a missing
//! monitor.

use monscope_core::text::{LocalizedText, Phrase};

use super::Confidence::{Inferred, Observed, Possible};
use super::health::is_check_failing;
use super::process::{count_unnamed_absences, detect_absent};
use super::steps::{HEALTH_DETAIL, Step, TRIAGE, step};
use super::{Context, Detection, Detector, Rule, Severity};
use crate::evidence::detail::{Detail, FailedCheck, HealthTopic};
use crate::evidence::logs::Kind;
use crate::evidence::observation::{Message, Observation};
use crate::findings::Cause;
use crate::findings::cluster::Cluster;
use crate::phrase;
use crate::shell::Command::OsdsDown;

const FIND_HOST_STEPS: &[Step] = &[step(phrase::StepFindHost, &[OsdsDown]), TRIAGE];

pub(super) const FAILED_HOST_RULES: &[Rule] = &[
    Rule::new(
        Cause::SiteDown,
        phrase::SiteDown,
        Detector::Cluster(detect_site_down),
        &[step(phrase::StepSite, &[]), step(phrase::StepWhichSite, &[OsdsDown])],
    )
    .with_likely_cause(phrase::SiteDownLikely)
    .explains(&[Kind::Lost, Kind::Stop]),
    Rule::new(Cause::HostDown, phrase::HostDown, Detector::Cluster(detect_host_down), &[step(phrase::StepHost, &[])])
        .plural_title(phrase::HostDownPlural)
        .explains(&[Kind::Lost, Kind::Stop]),
];

pub(super) const NON_MONITOR_RULES: &[Rule] =
    &[Rule::warning(Cause::OutsideMonitors, phrase::OtherChecks, Detector::Cluster(detect_non_monitor_checks), &[])
        .severity(Severity::Note)];

/// Returns the health checks that are still failing, on any topic, each with its line and without repetitions.
pub(super) fn failing_checks<'a>(cluster: &Cluster<'a>) -> Vec<(&'a Observation, &'a FailedCheck)> {
    let mut checks: Vec<(&Observation, &FailedCheck)> = Vec::new();
    for line in cluster.observations {
        let Some(Detail::Check(check)) = line.detail.as_deref() else { continue };
        // Newer health output already lists every failing check.
        if line.period.is_some() && cluster.has_health_since(line) {
            continue;
        }

        let is_duplicate = checks.iter().any(|(known_line, known_check)| {
            known_line.source.text == line.source.text
                && known_check.topic == check.topic
                && known_check.host == check.host
        });
        let code = match check.code.as_deref() {
            Some(code) => code,
            None if check.is_mon_down => "MON_DOWN",
            None => "",
        };
        if !is_duplicate && is_check_failing(cluster, line, code) {
            checks.push((line, check));
        }
    }
    checks
}

/// Returns the monitors that are out of quorum for no known reason, and whose own status is not in the input.
fn missing_monitors<'a>(context: &Context<'a, '_>) -> Vec<&'a str> {
    context
        .unexplained_monitors()
        .filter(|monitor| monitor.status_answer().is_none() && detect_absent(context, monitor).is_some())
        .map(|monitor| monitor.name)
        .collect()
}

fn check_lines<'a>(checks: &[(&'a Observation, &FailedCheck)]) -> Vec<&'a Observation> {
    checks.iter().map(|(line, _)| *line).collect()
}

/// Returns the highest number of failed hosts that any of the `checks` gives.
fn reported_host_count(checks: &[(&Observation, &FailedCheck)]) -> Option<u64> {
    checks.iter().filter(|(_, check)| check.topic == HealthTopic::HostDown).filter_map(|(_, check)| check.count).max()
}

fn detect_site_down<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let mut checks = failing_checks(context.cluster);
    // Keep the failures of sites, which sort before `HostDown`, and of hosts.
    checks.retain(|(_, check)| check.topic <= HealthTopic::HostDown);
    let site = checks.iter().find_map(|(_, check)| match check.topic {
        HealthTopic::SiteDown(site) => Some(site),
        _ => None,
    });

    let is_stretch_degraded = checks.iter().any(|(_, check)| check.topic == HealthTopic::DegradedStretch);
    // Do not treat one failed host as a site failure: Ceph also reports a rack or zone as down if its only host is.
    let is_site_down = site.is_some() && reported_host_count(&checks) != Some(1);
    if !is_stretch_degraded && !is_site_down {
        return Vec::new();
    }

    let monitors = missing_monitors(context);
    if monitors.is_empty() && count_unnamed_absences(context.cluster) == 0 {
        return Vec::new();
    }

    let site_label = match site {
        Some("datacenter") => phrase::SiteDataCenter,
        Some(bucket_type) => Phrase::verbatim(bucket_type),
        None => phrase::SiteUnknown,
    };
    let (failure_phrase, confidence) =
        if is_stretch_degraded { (phrase::SiteFailureStretched, Inferred) } else { (phrase::SiteFailure, Possible) };
    let title = if monitors.is_empty() { Phrase::verbatim("{failure}") } else { phrase::SiteDown };
    let detection = Detection::new(monitors, confidence, check_lines(&checks))
        .with_title(title)
        .with("failure", failure_phrase.with("site", LocalizedText::from(site_label)))
        .with_evidence(context.cluster.quorum().map(|quorum| quorum.observation));
    vec![detection]
}

fn detect_host_down<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let mut checks = failing_checks(context.cluster);
    checks.retain(|(_, check)| check.topic == HealthTopic::HostDown);
    let monitors = missing_monitors(context);
    let quorum = context.cluster.quorum().map(|quorum| quorum.observation);

    let mut detections = Vec::new();
    for &name in &monitors {
        // Match hosts to monitors by name, because most deployment tools name a monitor after its host.
        let Some((line, _)) = checks.iter().find(|(_, check)| check.host.as_deref() == Some(name)) else { continue };
        let host_count_lines = checks.iter().filter(|(_, check)| check.host.is_none()).map(|(line, _)| *line);
        let detection = Detection::new(vec![name], Inferred, vec![line]);
        detections.push(detection.with_evidence(host_count_lines).with_evidence(quorum));
    }
    if detections.is_empty() {
        detections.extend(suspect_failed_hosts(context, monitors, &checks));
    }
    detections
}

/// Attributes the missing `monitors` to failed hosts with other names, if enough hosts are down.
fn suspect_failed_hosts<'a>(
    context: &Context<'a, '_>,
    monitors: Vec<&'a str>,
    checks: &[(&'a Observation, &FailedCheck)],
) -> Option<Detection<'a>> {
    let named_host_count = checks.iter().filter(|(_, check)| check.host.is_some()).count();
    let down_host_count = reported_host_count(checks).unwrap_or(named_host_count as u64);
    // A failed site already accounts for the monitors that are counted but not named.
    let unnamed_count = if context.has_found(&[Cause::SiteDown]) { 0 } else { count_unnamed_absences(context.cluster) };
    let missing_count = (monitors.len() + unnamed_count) as u64;
    if missing_count == 0 || missing_count > down_host_count {
        return None;
    }

    let title = match monitors.len() {
        0 => phrase::HostDownUnnamed,
        1 => phrase::HostDownSuspected,
        _ => phrase::HostDownSuspectedPlural,
    };
    let detection = Detection::new(monitors, Possible, check_lines(checks))
        .with_title(title)
        .with_likely_cause(phrase::HostDownLikely)
        .with_evidence(context.cluster.quorum().map(|quorum| quorum.observation))
        .with_steps(FIND_HOST_STEPS);
    Some(detection)
}

fn detect_non_monitor_checks<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let mut checks = failing_checks(context.cluster);
    checks.retain(|(line, check)| {
        check.topic != HealthTopic::Monitors && !context.cites_line(line) && !is_monitor_crash(context, check)
    });
    if checks.is_empty() {
        return Vec::new();
    }

    // The topics that sort before `HostDown` are failures of sites, which are listed as hosts.
    let mut topics: Vec<HealthTopic> = checks.iter().map(|(_, check)| check.topic.max(HealthTopic::HostDown)).collect();
    topics.sort();
    topics.dedup();

    let mut detection = Detection::new(Vec::new(), Observed, check_lines(&checks));
    if let Some(osds) = checks.iter().map(|(_, check)| &check.slow_osds).rfind(|osds| !osds.is_empty()) {
        let osds: Vec<String> = osds.iter().map(|id| format!("osd.{id}")).collect();
        detection = detection.with_likely_cause(phrase::SlowOsds).with("osds", osds.join(", "));
    }

    // Ask for `ceph health detail` if a topic is unknown, unless the input has it: undated checks with their codes.
    let lacks_details = topics.contains(&HealthTopic::Unknown)
        && checks.iter().all(|(line, check)| check.code.is_none() || line.period.is_some());
    let steps: &[Step] = if lacks_details { &[HEALTH_DETAIL] } else { &[] };
    vec![detection.with("topics", format_topics(&topics)).with_steps(steps)]
}

/// Whether `check` counts only a monitor's crash that a finding already reports.
fn is_monitor_crash(context: &Context<'_, '_>, check: &FailedCheck) -> bool {
    check.code.as_deref() == Some("RECENT_CRASH")
        && check.count == Some(1)
        && context.cites_message(Message::RecentCrash)
}

fn format_topics(topics: &[HealthTopic]) -> LocalizedText {
    let topic_label = |topic: &HealthTopic| match topic {
        HealthTopic::SiteDown(_) | HealthTopic::DegradedStretch | HealthTopic::HostDown => phrase::TopicHosts,
        HealthTopic::Osds => phrase::TopicOsds,
        HealthTopic::Pools => phrase::TopicPools,
        HealthTopic::FileSystems => Phrase::verbatim("CephFS"),
        HealthTopic::Managers => phrase::TopicManagers,
        HealthTopic::Authentication => phrase::TopicAuthentication,
        HealthTopic::Monitors | HealthTopic::Unknown => phrase::TopicUnknown,
    };
    LocalizedText::list(topics.iter().map(|topic| topic_label(topic).into()), phrase::ListAnd)
}
