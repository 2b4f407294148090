//! Dates a finding by the lines that show its fault. Context, such as the monitor's last healthy state, is never used.
//!
//! An observation merges all repetitions of a line, so its period can include an earlier fault that has ended.

use std::mem::discriminant;

use monscope_core::input::instant::{Instant, SECOND};
use monscope_core::text::Phrase;

use super::cluster::Cluster;
use super::finding::Occurrence;
use super::monitor::{FATAL_MESSAGES, Monitor};
use super::rules::{FindingRole, Rule, RuleMatch};
use super::wording::format_duration;
use super::{Cause, Options};
use crate::evidence::logs::TimeBounds;
use crate::evidence::observation::{Election, Fact, Message, Observation, Period};
use crate::evidence::timeline::ClusterChange;
use crate::phrase;

/// How long a monitor can keep logging its state after the first line of a fault.
const MAX_STATE_LAG_US: i64 = 2 * SECOND;
/// The longest time from a start to the exit with which it fails.
const MAX_FAILED_START_US: i64 = 120 * SECOND;
/// The faults that continue although their monitors keep joining a quorum.
const RECURRING_CAUSES: [Cause; 3] = [Cause::BrokenLink, Cause::CrashLoop, Cause::OwnCluster];

/// The occurrences of a line that belong to the reported fault.
struct Sighting<'a> {
    fact: &'a Fact,
    period: Period,
    count: u32,
}

impl<'a> Sighting<'a> {
    /// Returns the occurrences of `line` after `recovered_at`, or `None` if there are none or their start is unknown.
    fn since(line: &'a Observation, recovered_at: Option<Instant>) -> Option<Self> {
        let period = line.period?;
        let is_current = |at: Instant| recovered_at.is_none_or(|recovered_at| at >= recovered_at);
        if is_current(period.first) {
            return Some(Self { fact: &line.fact, period, count: line.count });
        }

        // The last of many repeated warnings does not show when they resumed.
        let is_repeated_warning = match line.fact {
            Fact::Message(kind, _) => line.count > 2 && !is_single_event(kind),
            _ => false,
        };
        if is_repeated_warning || !is_current(period.last) {
            return None;
        }
        Some(Self { fact: &line.fact, period: Period::at(period.last), count: 1 })
    }
}

fn is_single_event(kind: Message) -> bool {
    FATAL_MESSAGES.contains(&kind) || matches!(kind, Message::LeaseTimeout | Message::QuorumExit)
}

fn explains_absence(rule: &Rule) -> bool {
    rule.role == FindingRole::Explanation && !RECURRING_CAUSES.contains(&rule.cause)
}

/// Returns the earliest time at which the monitor's current absence can have begun.
pub(super) fn last_working_time(monitor: &Monitor<'_>) -> Option<Instant> {
    // For a stopped monitor, any sign that it was running separates this fault from earlier ones.
    let is_stopped = monitor.is_stopped();
    let last_state = monitor.find_latest(|fact| matches!(fact, Fact::State(state) if is_stopped || state.in_quorum()));
    let state_end = last_state.and_then(Observation::at).map(|at| at.plus(-MAX_STATE_LAG_US));
    let last_start = if is_stopped { last_successful_start(monitor) } else { None };

    let last_election = monitor.last_joined_election.and_then(Observation::at);
    state_end.max(last_start).max(last_election)
}

fn last_successful_start(monitor: &Monitor<'_>) -> Option<Instant> {
    let exits = first_and_last_times(monitor, FATAL_MESSAGES);
    let has_failed = |start: &Instant| exits.iter().any(|exit| (0..=MAX_FAILED_START_US).contains(&exit.since(*start)));
    let starts = first_and_last_times(monitor, &[Message::Started, Message::ServiceStarted]);
    starts.into_iter().filter(|start| !has_failed(start)).max()
}

fn first_and_last_times(monitor: &Monitor<'_>, kinds: &[Message]) -> Vec<Instant> {
    let periods = monitor.messages(kinds).into_iter().filter_map(|line| line.period);
    periods.flat_map(|period| [period.first, period.last]).collect()
}

/// Returns the last time at which the fault that `line` reports is known to have been absent.
fn last_recovery(cluster: &Cluster<'_>, (rule, detection): &RuleMatch<'_>, line: &Observation) -> Option<Instant> {
    // Only a monitor that was in a quorum can have a lease timeout.
    if line.is_message(Message::LeaseTimeout) {
        return line.at();
    }
    if explains_absence(rule) || line.is_message(Message::RestartLoop) {
        // A line from a peer's log may not name the monitor.
        let name = detection.monitors.iter().find(|name| line.is_about(name)).or(detection.monitors.first())?;
        return last_working_time(cluster.monitors.iter().find(|monitor| monitor.name == *name)?);
    }

    let code = match rule.cause {
        Cause::DiskLow => "MON_DISK_LOW",
        Cause::DiskCritical => "MON_DISK_CRIT",
        Cause::StoreLarge => "MON_DISK_BIG",
        Cause::Netsplit => "MON_NETSPLIT",
        Cause::ClockSkew | Cause::LeaderClockSkew => "MON_CLOCK_SKEW",
        Cause::Slow if line.is_message(Message::SlowOps) => "SLOW_OPS",
        Cause::HealthCheck => line.value()?,
        _ => return None,
    };
    let clearances = cluster.observations.iter().filter(|other| other.clears_check(code));
    clearances.filter_map(Observation::at).filter(|at| Some(*at) < line.at()).max()
}

/// Adds the exit with which a stopped monitor's outage began to the finding that explains the outage. The rules see
/// only the errors of the last failed start.
pub(super) fn cite_first_exits<'a>(cluster: &Cluster<'a>, matches: &mut [RuleMatch<'a>]) {
    for monitor in cluster.monitors.iter().filter(|monitor| monitor.is_stopped()) {
        let is_cause = |(rule, found): &RuleMatch<'_>| explains_absence(rule) && found.monitors.contains(&monitor.name);
        let Some(index) = matches.iter().position(is_cause) else { continue };
        let Some(exit) = first_exit(monitor) else { continue };

        let is_reported = matches.iter().any(|(_, detection)| detection.fault_lines.contains(&exit));
        if !is_reported {
            let (_, detection) = &mut matches[index];
            detection.evidence.push(exit);
            detection.fault_lines.push(exit);
        }
    }
}

fn first_exit<'a>(monitor: &Monitor<'a>) -> Option<&'a Observation> {
    let recovered_at = last_working_time(monitor);
    let exits = monitor.messages(FATAL_MESSAGES).into_iter();
    let dated_exits = exits.filter_map(|exit| Some((exit, Sighting::since(exit, recovered_at)?.period.first)));
    dated_exits.min_by_key(|(_, at)| *at).map(|(exit, _)| exit)
}

fn find_sightings<'a>(cluster: &Cluster<'_>, rule_match: &RuleMatch<'a>) -> Vec<Sighting<'a>> {
    let (rule, detection) = rule_match;
    let mut sightings = Vec::new();
    for line in &detection.fault_lines {
        let Some(mut sighting) = Sighting::since(line, last_recovery(cluster, rule_match, line)) else { continue };
        // Date all departures of a series alike, so that their mean interval is right.
        if rule.cause == Cause::Flapping && sighting.count == 1 {
            sighting.period = Period::at(sighting.period.last);
        }
        sightings.push(sighting);
    }
    sightings
}

/// Returns when the finding's cause first appears. That is later than the start of the outage if, for example, the
/// monitor was stopped and then failed to start.
pub(super) fn cause_start(cluster: &Cluster<'_>, rule_match: &RuleMatch<'_>) -> Option<Instant> {
    let sightings = find_sightings(cluster, rule_match);
    let strongest = sightings.first()?;
    let similar = sightings.iter().filter(|other| is_same_kind(strongest.fact, other.fact));
    Some(span_of(similar)?.first)
}

/// Returns when and how often a finding's fault occurred, or `None` if no line shows that.
pub(super) fn find(cluster: &Cluster<'_>, rule_match: &RuleMatch<'_>, options: &Options) -> Option<Occurrence> {
    let sightings = find_sightings(cluster, rule_match);
    let strongest = sightings.first()?;
    let mut period = span_of(&sightings)?;
    // For a single victory, report only the time at which it ended.
    if matches!(sightings[..], [Sighting { fact: Fact::Election(Election { leader: Some(_), .. }), .. }]) {
        period = Period::at(period.last);
    }

    let similar = || sightings.iter().filter(|other| is_same_kind(strongest.fact, other.fact));
    // Incidents are separate events, but several log lines can report the same event.
    let counts = similar().map(|sighting| sighting.count);
    let count = if matches!(strongest.fact, Fact::Incident(_)) { counts.sum() } else { counts.max()? };
    // The period of a change is that of its last occurrence.
    let is_change = matches!(strongest.fact, Fact::Change(_));
    let interval_us = if is_change { None } else { mean_interval_us(span_of(similar())?, count, period) };

    let from = period.first.in_zone(options.zone);
    let to = period.last.in_zone(options.zone);
    let text = if from == to {
        Phrase::verbatim("{from}").into()
    } else if let Some(interval_us) = interval_us {
        phrase::ReportRepeated.with("count", u64::from(count)).with("span", format_duration(interval_us as f64 / 1e6))
    } else {
        period_phrase(&sightings).into()
    };

    Some(Occurrence {
        first: period.first.to_string(),
        last: period.last.to_string(),
        count,
        period_ms: interval_us.map(|interval_us| interval_us.unsigned_abs() / 1_000),
        text: text.with("from", from).with("to", to).text(options.lang),
        span: TimeBounds { from: period.first, to: period.last },
    })
}

fn span_of<'a>(sightings: impl IntoIterator<Item = &'a Sighting<'a>>) -> Option<Period> {
    sightings.into_iter().map(|sighting| sighting.period).reduce(Period::union)
}

fn is_same_kind(a: &Fact, b: &Fact) -> bool {
    match (a, b) {
        (Fact::Message(a, _), Fact::Message(b, _)) => a == b,
        _ => discriminant(a) == discriminant(b),
    }
}

/// Returns the mean time between `count` occurrences in `repeated`, if there are at least three, the mean is at least a
/// second, and they continue throughout the `fault`.
fn mean_interval_us(repeated: Period, count: u32, fault: Period) -> Option<i64> {
    if count <= 2 {
        return None;
    }
    let mean_us = repeated.duration_us() / i64::from(count - 1);
    let spans_fault = fault.duration_us() - repeated.duration_us() <= 2 * mean_us;
    (mean_us >= SECOND && spans_fault).then_some(mean_us)
}

/// Chooses words that imply the end of a fault only if the logs show it.
fn period_phrase(sightings: &[Sighting<'_>]) -> Phrase {
    // The period of a single incident or monmap change is the interval in which it happened.
    let is_single_incident =
        |sighting: &Sighting<'_>| matches!(sighting.fact, Fact::Incident(_)) && sighting.count == 1;
    match sightings[0].fact {
        Fact::Change(ClusterChange::PastOutage | ClusterChange::PastIsolation) => phrase::ReportPeriod,
        Fact::Change(_) => phrase::LogsBetween,
        Fact::Incident(_) if sightings.iter().all(is_single_incident) => phrase::LogsBetween,
        _ => phrase::ReportFirstAndLast,
    }
}
