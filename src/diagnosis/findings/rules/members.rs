//! Rules for members of a quorum whose own evidence suggests that they have left it.

use monscope_core::mon::State;

use super::Confidence::{Observed, Possible};
use super::steps::{GET_CURRENT_STATUS, QUERY_AGAIN, READ_JOURNAL};
use super::{Context, Detection, Detector, Rule};
use crate::evidence::detail::Detail;
use crate::evidence::logs::Kind;
use crate::evidence::observation::{Election, Fact};
use crate::findings::Cause;
use crate::findings::monitor::{MIN_LONG_ELECTION_US, Monitor};
use crate::findings::wording::format_duration;
use crate::phrase;

/// The time that is allowed for between printing a status and listing the pods.
const MAX_LISTING_DELAY_SECS: u64 = 45;
/// How long a container's restart is reported if the quorum's age is unknown.
const MAX_RECENT_EXIT_SECS: u64 = 600;

pub(super) const RULES: &[Rule] = &[
    Rule::warning(
        Cause::LogEndsOutOfQuorum,
        phrase::LogEndsInState,
        Detector::Monitor(detect_final_absence),
        &[QUERY_AGAIN, GET_CURRENT_STATUS],
    )
    .explains(&[Kind::Outside, Kind::NoMajority])
    .with_likely_cause(phrase::LogEndsOutOfQuorumLikely),
    Rule::warning(
        Cause::LogEndsOutOfQuorum,
        phrase::LogEndsWithoutWinner,
        Detector::Cluster(|context| Vec::from_iter(detect_open_election(context))),
        &[GET_CURRENT_STATUS],
    ),
    Rule::warning(
        Cause::Restarted,
        phrase::Restarted,
        Detector::Monitor(detect_restart),
        &[QUERY_AGAIN, READ_JOURNAL, GET_CURRENT_STATUS],
    )
    .with_likely_cause(phrase::RestartedLikely),
];

/// Whether the monitor may be in a quorum that the input shows, and no earlier rule has found that it is not.
fn is_presumed_member(context: &Context<'_, '_>, monitor: &Monitor<'_>) -> bool {
    context.cluster.has_quorum() && monitor.in_quorum != Some(false) && !context.is_explained(monitor.name)
}

fn detect_final_absence<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let observations = context.cluster.observations;
    let (line, state) = monitor.final_absence(observations)?;
    let is_unresolved = monitor.failures.iter().any(|failure| std::ptr::eq(failure.evidence, line));
    if !is_unresolved || !is_presumed_member(context, monitor) {
        return None;
    }

    let mut evidence = vec![line];
    let mut title = phrase::LogEndsInState;
    if state == State::Electing {
        evidence.extend(monitor.long_election(line, observations));
        let has_repeated = line.has_detail(&Detail::RepeatedRound);
        title = if has_repeated { phrase::LogEndsInRepeatedRounds } else { phrase::LogEndsInLongElection };
    }
    Some(Detection::for_monitor(monitor, Observed, evidence)?.with_title(title).with("state", state.name()))
}

/// Detects a long election at the end of the cluster log, which shows no monitor's state.
fn detect_open_election<'a>(context: &Context<'a, '_>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    let has_own_logs = cluster.monitors.iter().any(|monitor| monitor.log_end().is_some());
    if has_own_logs || context.has_faults() {
        return None;
    }

    let election = cluster.observations.iter().rfind(|line| matches!(line.fact, Fact::Election(_)))?;
    let duration_us = election.period?.duration_us();
    let is_open = matches!(election.fact, Fact::Election(Election { leader: None, .. }));
    if !is_open || duration_us < MIN_LONG_ELECTION_US || !cluster.is_recent(election, MIN_LONG_ELECTION_US) {
        return None;
    }
    Some(Detection::new(Vec::new(), Observed, vec![election]).with("span", format_duration(duration_us as f64 / 1e6)))
}

/// Detects a member that has been running for less time than the quorum has existed.
fn detect_restart<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let row = monitor.find_latest(|fact| matches!(fact, Fact::Uptime(_)))?;
    let Fact::Uptime(uptime) = row.fact else { return None };
    let quorum = context.cluster.quorum()?;

    // A planned start just before the quorum formed is normal, but a container that has exited may do so again.
    let max_uptime_secs = match (quorum.age_secs, uptime.follows_exit) {
        (Some(age_secs), false) => age_secs,
        (Some(age_secs), true) => age_secs.saturating_add(MAX_LISTING_DELAY_SECS),
        (None, true) => MAX_RECENT_EXIT_SECS,
        (None, false) => return None,
    };
    let is_recent = uptime.max_secs <= max_uptime_secs;
    if !is_recent || !is_presumed_member(context, monitor) {
        return None;
    }
    Some(Detection::for_monitor(monitor, Possible, vec![row])?.with_evidence([quorum.observation]))
}
