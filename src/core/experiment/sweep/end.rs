//! Chooses how long each run of a sweep lasts if the user gives no end time.

use crate::experiment::MAX_UNTIL;
use crate::mon::{Span, Time};
use crate::scenario::Scenario;
use crate::sim::Action;

/// The recovery time that [`Scenario::default_end`] allows, which is enough for Ceph's default timers.
const DEFAULT_RECOVERY_TIME: Span = Span::from_secs(30);

/// Extends the scenario's default end until the slowest variant has time for a failover. All variants get the same end,
/// so that their numbers of elections can be compared.
pub(super) fn default_end<'a>(scenario: &Scenario, variants: impl Iterator<Item = &'a Scenario>) -> Time {
    let longest_failover = variants.map(estimate_failover_time).max().unwrap_or_default();
    let extra_time = longest_failover.round_up(DEFAULT_RECOVERY_TIME) - DEFAULT_RECOVERY_TIME;
    let end = scenario.default_end();
    // Limit only the extension, so that a scenario that is too long is rejected rather than cut short.
    (end + extra_time).min(MAX_UNTIL).max(end)
}

/// Returns the interval at which the leader renews its lease. A sweep delays each run's actions by up to this long.
pub(super) fn lease_renew_interval(scenario: &Scenario) -> Span {
    scenario.options.mon_lease.times_milli(scenario.options.mon_lease_renew_interval_factor)
}

/// Estimates the worst-case time from a scripted fault to the next quorum.
fn estimate_failover_time(scenario: &Scenario) -> Span {
    let options = &scenario.options;
    let timeout_factor = options.mon_lease_ack_timeout_factor.max(options.mon_accept_timeout_factor);
    let detection_time = options.mon_lease.times_milli(timeout_factor).max(options.mon_elector_ping_timeout);

    lease_renew_interval(scenario) + detection_time + estimate_time_to_quorum(scenario)
}

/// Estimates the worst-case time from the start of probing to a quorum, allowing for two elections.
pub(in crate::experiment) fn estimate_time_to_quorum(scenario: &Scenario) -> Span {
    /// The number of message delays in two elections, including probing and Paxos recovery.
    const MESSAGE_HOPS: u64 = 16;

    let options = &scenario.options;
    // Add one second, because a monitor that has voted waits that much longer than the candidate before timing out.
    let election_time = options.mon_election_timeout + Span::from_secs(1);
    let network_time = max_latency(scenario) * MESSAGE_HOPS;
    let sync_time = if may_sync(scenario) { options.mon_sync_timeout } else { Span::ZERO };

    options.mon_probe_timeout + sync_time + election_time * 2 + network_time
}

/// Returns the highest latency of the network, or of any `latency` action.
fn max_latency(scenario: &Scenario) -> Span {
    let (_, mut highest) = scenario.network.latency;
    for scripted in &scenario.script {
        if let Action::Latency { range: (_, max), .. } = scripted.action {
            highest = highest.max(max);
        }
    }
    highest
}

/// Whether a monitor may need to synchronize its store.
fn may_sync(scenario: &Scenario) -> bool {
    let mut actions = scenario.script.iter().map(|scripted| &scripted.action);
    scenario.monitors.iter().any(|mon| mon.last_committed.is_some())
        || actions.any(|action| matches!(action, Action::Commit { .. } | Action::Wipe(_) | Action::Add(_)))
}
