//! Rules for Ceph's monitor health checks, except `MON_CLOCK_SKEW` (see `clocks.rs`) and `MON_DOWN`, which the quorum
//! verdict covers.

use monscope_core::status_import::cluster::ClusterView;

use super::Confidence::Observed;
use super::FindingRole::HealthCheck;
use super::Severity::Warning;
use super::steps::{CHECK_DISK_SPACE, HEALTH_DETAIL, Step, TEST_LINK, step};
use super::{Context, Detection, Detector, Rule};
use crate::evidence::detail::Detail;
use crate::evidence::logs::Kind;
use crate::evidence::observation::{Fact, Message, Observation, StepResult};
use crate::findings::Cause;
use crate::findings::cluster::Cluster;
use crate::findings::monitor::{Monitor, is_check_cleared};
use crate::phrase;
use crate::shell::Command::{Compact, PlacementGroups};

/// The maximum age of a logged health check that is still considered failing. The leader logs failing checks at least
/// once an hour.
const MAX_CHECK_AGE_US: i64 = 70 * 60 * 1_000_000;
/// The default of `mon_data_avail_warn`.
const DEFAULT_DISK_WARNING_PERCENT: u32 = 30;

pub(super) const RULES: &[Rule] = &[
    Rule::new(Cause::DiskCritical, phrase::DiskCritical, Detector::Monitor(detect_disk_critical), &[CHECK_DISK_SPACE])
        .plural_title(phrase::DiskCriticalPlural)
        .with_likely_cause(phrase::DiskCriticalLikely)
        .role(HealthCheck),
    Rule::new(Cause::DiskLow, phrase::DiskLow, Detector::Monitor(detect_disk_low), &[CHECK_DISK_SPACE])
        .plural_title(phrase::DiskLowPlural)
        .with_likely_cause(phrase::DiskLowLikely)
        .severity(Warning)
        .role(HealthCheck),
    Rule::new(
        Cause::StoreLarge,
        phrase::StoreLarge,
        Detector::Monitor(detect_store_large),
        &[
            step(phrase::StepPlacementGroups, &[PlacementGroups]).unless_output_known(),
            step(phrase::StepCompact, &[Compact]),
        ],
    )
    .plural_title(phrase::StoreLargePlural)
    .with_likely_cause(phrase::StoreLargeLikely)
    .severity(Warning)
    .role(HealthCheck),
    Rule::new(Cause::Netsplit, phrase::Netsplit, Detector::Cluster(detect_netsplit), &[TEST_LINK])
        .explains(&[Kind::BrokenLink, Kind::LeftOut])
        .role(HealthCheck),
    Rule::new(
        Cause::HealthCheck,
        phrase::OtherCheck,
        Detector::Cluster(detect_other_checks),
        &[HEALTH_DETAIL, step(phrase::StepHealthManual, &[])],
    )
    .severity(Warning)
    .role(HealthCheck),
];

/// Whether the health check `code` was still failing when the input ends. `code` is empty if it is unknown, in which
/// case a line that clears one particular check does not count.
pub(super) fn is_check_failing(cluster: &Cluster<'_>, check: &Observation, code: &str) -> bool {
    // A check in status output ends only with a later `HEALTH_OK`, or in the log of `ceph -w`.
    if check.period.is_none() {
        let is_cleared = check.watch_start.is_some() && is_check_cleared(cluster.observations, check, code);
        return !is_cleared && !cluster.health_lines().any(|line| line.has_health("HEALTH_OK") && line.is_after(check));
    }

    // Health output lists every failing check, so ignore a logged check that it omits.
    if !is_in_status_output(cluster, check) && cluster.has_health_since(check) {
        return false;
    }

    let is_current =
        cluster.is_recent(check, MAX_CHECK_AGE_US) || cluster.health_lines().any(|health| check.updates(health));
    is_current && !is_check_cleared(cluster.observations, check, code)
}

fn is_in_status_output(cluster: &Cluster<'_>, check: &Observation) -> bool {
    let Fact::Message(kind, _) = check.fact else { return false };
    cluster.observations.iter().any(|output| output.period.is_none() && output.is_message(kind))
}

fn detect_check<'a>(
    context: &Context<'a, '_>,
    monitor: &Monitor<'a>,
    kind: Message,
    code: &str,
) -> Option<Detection<'a>> {
    let mut evidence = monitor.messages(&[kind]);
    evidence.retain(|check| is_check_failing(context.cluster, check, code));
    // Sort lines that give a size or percentage first, and then status output before logs.
    evidence.sort_by_key(|check| (check.value().is_none(), check.period.is_some()));
    Detection::for_monitor(monitor, Observed, evidence)
}

fn detect_store_large<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let detection = detect_check(context, monitor, Message::StoreLarge, "MON_DISK_BIG")?;
    let are_pgs_clean = context
        .cluster
        .observations
        .iter()
        .any(|observation| observation.fact == Fact::StepResult(StepResult::CleanPlacementGroups));
    Some(if are_pgs_clean { detection.with_likely_cause(phrase::StoreLargeClean) } else { detection })
}

fn detect_disk_critical<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    detect_check(context, monitor, Message::DiskCritical, "MON_DISK_CRIT")
}

fn detect_disk_low<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let is_critical_or_full = context.has_found_for(monitor.name, &[Cause::DiskCritical])
        || !monitor.current_messages(&[Message::DiskFull]).is_empty();
    if is_critical_or_full {
        return None;
    }

    let detection = detect_check(context, monitor, Message::DiskLow, "MON_DISK_LOW")?;
    // A warning with more free space than the default threshold suggests that the threshold was raised.
    let free_percent = detection.evidence[0].value().and_then(|text| text.parse::<u32>().ok());
    if free_percent.is_some_and(|percent| percent > DEFAULT_DISK_WARNING_PERCENT) {
        return Some(detection.with_likely_cause(phrase::DiskLowThreshold));
    }
    Some(detection)
}

fn distinct_failing_checks<'a>(
    cluster: &Cluster<'a>,
    kind: Message,
    code_of: fn(&Observation) -> &str,
) -> Vec<&'a Observation> {
    let mut checks: Vec<_> = cluster
        .observations
        .iter()
        .filter(|check| check.is_message(kind) && is_check_failing(cluster, check, code_of(check)))
        .collect();

    let key = |check: &'a Observation| (&check.monitors, check.value(), check.detail.as_deref().map(Detail::dedup_key));
    checks.sort_by_key(|check| key(check));
    checks.dedup_by_key(|check| key(check));
    checks
}

fn detect_netsplit<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    distinct_failing_checks(context.cluster, Message::Netsplit, |_| "MON_NETSPLIT")
        .into_iter()
        .map(describe_netsplit)
        .collect()
}

fn describe_netsplit(check: &Observation) -> Detection<'_> {
    const TEST_SITES: &[Step] = &[step(phrase::StepSiteLink, &[])];

    // Require both ends of the link, because a truncated line names only one.
    if let [a, b] = &check.monitors[..] {
        return Detection::new(vec![a, b], Observed, vec![check]);
    }

    let detection = Detection::new(Vec::new(), Observed, vec![check]);
    match check.detail.as_deref() {
        // If whole sites are disconnected, Ceph names the sites instead of monitors.
        Some(Detail::PartitionedSites([first, second])) => {
            detection.with_title(phrase::SiteSplit).with("first", first).with("second", second).with_steps(TEST_SITES)
        }
        _ => detection.with_title(phrase::OtherCheck).with("code", "MON_NETSPLIT").with_steps(&[HEALTH_DETAIL]),
    }
}

fn detect_other_checks<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let mut checks =
        distinct_failing_checks(context.cluster, Message::OtherCheck, |check| check.value().unwrap_or_default());
    if context.has_found(&[Cause::Netsplit]) {
        checks.retain(|check| check.value() != Some("MON_NETSPLIT"));
    }

    checks
        .into_iter()
        .map(|check| Detection::new(Vec::new(), Observed, vec![check]).with("code", check.value().unwrap_or_default()))
        .collect()
}
