//! Finds the signs of trouble that no rule explains.

use monscope_core::status_import::cluster::ClusterView;

use super::Context;
use super::health::is_check_failing;
use super::other_checks::failing_checks;
use crate::evidence::detail::HealthTopic;
use crate::evidence::observation::{Election, Fact, Observation};
use crate::findings::cluster::Cluster;
use crate::findings::failure::MAX_AGE_US;
use crate::findings::quorum::{MIN_STABLE_QUORUM_AGE_SECS, MIN_STORM_ELECTIONS};

/// Returns the unexplained lines, unless the report already has a fault or a doubtful quorum.
pub(super) fn find<'a>(context: &Context<'a, '_>) -> Vec<&'a Observation> {
    let cluster = context.cluster;
    let is_quorum_doubtful = !cluster.has_quorum() && cluster.verdict.last_quorum.is_some();
    if context.has_faults() || is_quorum_doubtful {
        return Vec::new();
    }

    let mut lines: Vec<_> =
        cluster.observations.iter().filter(|line| line.is_unknown_warning() && is_current(cluster, line)).collect();
    if cluster.has_quorum() {
        for monitor in cluster.monitors.iter().filter(|monitor| monitor.in_quorum != Some(false)) {
            lines.extend(monitor.failures.iter().map(|failure| failure.evidence));
        }
    }

    let checks = failing_checks(cluster);
    lines.extend(checks.iter().filter(|(_, check)| check.topic == HealthTopic::Monitors).map(|(line, _)| line));
    // If the checks were cut off, a `HEALTH_WARN` or `HEALTH_ERR` may be about the monitors.
    if checks.is_empty() {
        lines.extend(cluster.health_lines().filter(|line| is_unhealthy(cluster, line)));
    }

    lines.extend(needless_elections(cluster));
    lines.extend(short_quorums(cluster));
    lines
}

fn is_current(cluster: &Cluster<'_>, warning: &Observation) -> bool {
    if warning.period.is_some() {
        cluster.is_recent(warning, MAX_AGE_US)
    } else {
        is_check_failing(cluster, warning, "")
    }
}

fn is_unhealthy(cluster: &Cluster<'_>, health: &Observation) -> bool {
    if !health.has_health("HEALTH_WARN") && !health.has_health("HEALTH_ERR") {
        return false;
    }

    // `ceph -w` may have cleared the checks that were listed with this line.
    let lists_checks = cluster.observations.iter().any(|check| {
        matches!(check.fact, Fact::Message(..))
            && check.watch_start.is_some()
            && check.watch_start == health.watch_start
    });
    !lists_checks || is_check_failing(cluster, health, "")
}

/// Returns the outputs in which one new quorum replaces another, if a single restart cannot explain them.
fn short_quorums<'a>(cluster: &Cluster<'a>) -> Vec<&'a Observation> {
    let mut claims: Vec<_> = cluster.observations.iter().filter_map(Observation::quorum_claim).collect();
    // Epochs are better evidence, because the files of several hosts can be pasted in any order.
    let has_epochs = claims.iter().filter(|claim| claim.epoch.is_some()).count() > 1;
    let quorum_age_secs = cluster.quorum().and_then(|quorum| quorum.age_secs);
    let has_settled = quorum_age_secs.is_some_and(|age| age >= MIN_STABLE_QUORUM_AGE_SECS);
    if has_epochs || has_settled {
        return Vec::new();
    }

    claims.retain(|claim| claim.age_secs.is_some_and(|age| age < MIN_STABLE_QUORUM_AGE_SECS));
    let mut outputs = Vec::new();
    for (old, new) in claims.iter().zip(claims.iter().skip(1)) {
        let has_changed = new.age_secs < old.age_secs || !new.has_same_members(old);
        if has_changed && new.observation.is_after(old.observation) {
            outputs.push(new.observation);
        }
    }
    if outputs.len() > 1 { outputs } else { Vec::new() }
}

/// Returns the recent elections that were not requested and changed no member, if there are enough for a storm.
fn needless_elections<'a>(cluster: &Cluster<'a>) -> Vec<&'a Observation> {
    if !cluster.has_quorum() {
        return Vec::new();
    }

    let elections = || cluster.observations.iter().filter(|line| matches!(line.fact, Fact::Election(_)));
    let mut needless = Vec::new();
    for (previous, election) in elections().zip(elections().skip(1)) {
        let is_unrequested = matches!(election.fact, Fact::Election(Election { is_requested: false, .. }));
        if is_unrequested && previous.monitors == election.monitors && cluster.is_recent(election, MAX_AGE_US) {
            needless.push(election);
        }
    }

    // Also count the election that formed the quorum in the first place.
    let election_count = needless.len() + 1;
    if election_count >= MIN_STORM_ELECTIONS { needless } else { Vec::new() }
}
