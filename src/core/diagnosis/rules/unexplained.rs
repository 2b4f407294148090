//! Finds the signs of trouble that no rule explains. They rule out an all-clear and a restart plan.

use super::Context;
use super::health::is_check_failing;
use super::other_checks::failing_checks;
use crate::diagnosis::cluster::Cluster;
use crate::diagnosis::failure::MAX_AGE_US;
use crate::diagnosis::quorum::{MIN_STABLE_QUORUM_AGE_SECS, MIN_STORM_ELECTIONS};
use crate::input::cluster::QuorumClaim;
use crate::input::detail::HealthTopic;
use crate::input::observation::{Election, Fact, Observation};

/// Returns the unexplained lines, unless the report already has a fault or a doubtful quorum.
pub(super) fn find<'a>(context: &Context<'a, '_>) -> Vec<&'a Observation> {
    let cluster = context.cluster;
    if context.has_faults() || !cluster.has_quorum() && cluster.verdict.last_quorum.is_some() {
        return Vec::new();
    }
    let mut lines: Vec<_> = cluster.observations.iter().filter(|line| line.is_unknown_warning()).collect();
    lines.retain(|line| {
        if line.period.is_some() { cluster.is_recent(line, MAX_AGE_US) } else { is_check_failing(cluster, line, "") }
    });
    for monitor in cluster.monitors.iter().filter(|monitor| cluster.has_quorum() && monitor.in_quorum != Some(false)) {
        lines.extend(monitor.failures.iter().map(|failure| failure.evidence));
    }
    let checks = failing_checks(cluster);
    lines.extend(checks.iter().filter(|(_, check)| check.topic == HealthTopic::Monitors).map(|(line, _)| line));
    // The checks may have been cut off.
    let is_unhealthy = |line: &&Observation| {
        // `ceph -w` may instead have cleared the checks that were listed with this line.
        let lists_checks = cluster.observations.iter().any(|check| {
            matches!(check.fact, Fact::Message(..))
                && check.watch_start.is_some()
                && check.watch_start == line.watch_start
        });
        let is_cleared = lists_checks && !is_check_failing(cluster, line, "");
        (line.has_health("HEALTH_WARN") || line.has_health("HEALTH_ERR")) && !is_cleared
    };
    lines.extend(cluster.health_lines().filter(|_| checks.is_empty()).filter(is_unhealthy));
    lines.extend(needless_elections(cluster));
    lines.extend(short_quorums(cluster));
    lines
}

/// Returns the outputs in which one new quorum replaces another, if a single restart cannot explain them.
fn short_quorums<'a>(cluster: &Cluster<'a>) -> Vec<&'a Observation> {
    let claims = cluster.observations.iter().filter_map(QuorumClaim::from_observation);
    // Epochs are better evidence, because the files of several hosts can be pasted in any order.
    if claims.clone().filter(|claim| claim.epoch.is_some()).count() > 1 {
        return Vec::new();
    }
    let claims = claims.filter(|claim| claim.age_secs.is_some_and(|age| age < MIN_STABLE_QUORUM_AGE_SECS));
    let changes = claims.clone().zip(claims.skip(1)).filter(|(old, new)| {
        let has_changed = new.age_secs < old.age_secs || !new.has_same_members(old);
        has_changed && new.observation.is_after(old.observation)
    });
    let outputs: Vec<_> = changes.map(|(_, new)| new.observation).collect();
    let has_settled = cluster.quorum().is_some_and(|quorum| quorum.age_secs >= Some(MIN_STABLE_QUORUM_AGE_SECS));
    if outputs.len() > 1 && !has_settled { outputs } else { Vec::new() }
}

/// Returns the recent elections that were not requested and changed no member, if there are enough for a storm.
fn needless_elections<'a>(cluster: &Cluster<'a>) -> Vec<&'a Observation> {
    let elections = || cluster.observations.iter().filter(|line| matches!(line.fact, Fact::Election(_)));
    let pairs = elections().zip(elections().skip(1)).filter(|(previous, election)| {
        matches!(election.fact, Fact::Election(Election { is_requested: false, .. }))
            && previous.monitors == election.monitors
            && cluster.is_recent(election, MAX_AGE_US)
    });
    let elections: Vec<_> = pairs.map(|(_, election)| election).collect();
    if cluster.has_quorum() && elections.len() + 1 >= MIN_STORM_ELECTIONS { elections } else { Vec::new() }
}
