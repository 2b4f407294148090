//! Builds the sentences that describe past elections and incidents in the logs. Only the report's verdict says whether
//! there is a quorum now.

use monscope_core::text::{LocalizedText, Phrase};

use crate::evidence::logs::{
    Certainty, Election, ElectionAssessment, Episode, EpisodeDetail, Kind, Reason, Run, State, TimeBounds,
};
use crate::phrase;

const SECOND_US: i64 = 1_000_000;

pub(crate) fn describe(log_run: &Run, episode: &Episode) -> LocalizedText {
    let latest_text = describe_last_occurrence(log_run, episode);
    if episode.occurrences == 1 {
        return latest_text;
    }

    let repetition_text = match episode.interval_us {
        Some(interval_us) => phrase::LogsRepeatedEvery.with("period", format_duration_us(interval_us)),
        None => phrase::LogsRepeated.into(),
    };
    let first_time = episode.when.from.in_zone(log_run.zone);
    repetition_text.with("latest", latest_text).with("count", u64::from(episode.occurrences)).with("first", first_time)
}

fn describe_last_occurrence(log_run: &Run, episode: &Episode) -> LocalizedText {
    let fill_phrase = |phrase: Phrase| {
        phrase
            .with("mons", log_run.names(&episode.monitors))
            .with("when", format_time_range(episode.last_occurrence, log_run.zone))
            .with("count", u64::from(episode.count))
    };

    match episode.detail {
        None => match episode.kind {
            Kind::Elections => describe_elections(log_run).with("verdict", describe_assessment(log_run)),
            Kind::Stop if may_be_hung(log_run, episode) => fill_phrase(phrase::LogsStopOrHang),
            _ => fill_phrase(episode_phrase(episode)),
        },
        Some(EpisodeDetail::Added) => fill_phrase(phrase::LogsJoined),
        Some(EpisodeDetail::Removed) => fill_phrase(phrase::LogsRemoved),
        Some(EpisodeDetail::StartedAfterRemoval) => fill_phrase(phrase::LogsNotInMap),
        Some(EpisodeDetail::Command(command)) => fill_phrase(episode_phrase(episode)).with("command", command),
        Some(EpisodeDetail::Skew { ahead_us, has_direction, reference_mon, is_reported_by_ceph }) => {
            let phrase = match (has_direction, ahead_us) {
                (false, _) => phrase::LogsClockDiffers,
                (true, 1..) => phrase::LogsClockAhead,
                (true, _) => phrase::LogsClockBehind,
            };
            let reference_name = match reference_mon {
                Some(monitor) => log_run.names(&[monitor]),
                None => phrase::LogsOtherMonitors.into(),
            };
            let skew_text =
                fill_phrase(phrase).with("span", format_duration_us(ahead_us.abs())).with("other", reference_name);
            if is_reported_by_ceph { fill_phrase(phrase::LogsMeasured).with("skew", skew_text) } else { skew_text }
        }
    }
}

/// Returns whether a monitor that stopped logging may be hung rather than dead, because it has not restarted since.
fn may_be_hung(log_run: &Run, episode: &Episode) -> bool {
    let mut last_states = episode.monitors.iter().filter_map(|monitor| log_run.states.get(*monitor)?.last());
    last_states.any(|last| last.state == State::Down && last.from <= episode.last_occurrence.to)
}

fn episode_phrase(&Episode { kind, count, certainty, .. }: &Episode) -> Phrase {
    match kind {
        Kind::Elections => phrase::LogsElections,
        Kind::NoMajority if count == 0 => phrase::LogsQuorumLost,
        Kind::NoMajority => phrase::LogsNoMajority,
        Kind::CrashLoop => phrase::LogsCrashLoop,
        Kind::BrokenLink => phrase::LogsBrokenLink,
        Kind::CutOff => phrase::LogsCutOff,
        Kind::OtherCluster => phrase::LogsOtherCluster,
        Kind::Outside => phrase::LogsOutside,
        Kind::OutOfMemory => phrase::LogsOutOfMemory,
        Kind::LateLease => phrase::LogsLateLease,
        Kind::ComesAndGoes => phrase::LogsComesAndGoes,
        Kind::LeftOut if count > 1 => phrase::LogsLeftOutOften,
        Kind::LeftOut => phrase::LogsLeftOut,
        Kind::Stop => phrase::LogsStop,
        Kind::Crash => phrase::LogsCrash,
        Kind::DiskFull => phrase::LogsDiskFull,
        Kind::Shutdown => phrase::LogsShutdown,
        Kind::Freeze => phrase::LogsFreeze,
        Kind::Lost => phrase::LogsLost,
        Kind::SlowStore => phrase::LogsSlowStore,
        Kind::ClockSkew => phrase::LogsClockSkew,
        Kind::Restart => phrase::LogsRestart,
        Kind::Back => phrase::LogsBack,
        Kind::QuorumExit => phrase::LogsQuorumExit,
        Kind::QuorumEnter => phrase::LogsQuorumEnter,
        Kind::Monmap if certainty == Certainty::Unknown => phrase::LogsMonmapRequested,
        Kind::Monmap => phrase::LogsMonmap,
        Kind::Writes => phrase::LogsWrites,
    }
}

/// Describes the number of elections and the length of the outages. The caller may fill in the `{verdict}` placeholder.
pub(super) fn describe_elections(log_run: &Run) -> LocalizedText {
    let ongoing_outage_text =
        log_run.quorum_lost_at().map(|at| phrase::LogsOpenOutage.with("at", at.in_zone(log_run.zone)));
    if log_run.elections.is_empty() {
        return match ongoing_outage_text {
            Some(outage_text) => phrase::LogsNoneLost.with("outage", outage_text),
            None => phrase::LogsNoElection.into(),
        };
    }

    let text = match describe_election_interval(log_run) {
        Some(interval) => phrase::LogsRhythm.with("pause", interval),
        None => phrase::LogsElections.into(),
    };
    let count_text = match log_run.elections.len() {
        1 => phrase::LogsOneElection.into(),
        count => phrase::LogsSomeElections.with("count", count as u64),
    };
    let TimeBounds { from, to } = log_run.period();
    let outage_text = ongoing_outage_text.unwrap_or_else(|| describe_past_outages(log_run));
    text.with("count", count_text).with("span", format_duration_us(to.since(from))).with("outage", outage_text)
}

fn describe_past_outages(log_run: &Run) -> LocalizedText {
    match log_run.outage_ms() {
        0 if log_run.elections.iter().any(|election| election.won_at.is_none()) => phrase::LogsOutageUnknown.into(),
        0 if !log_run.outages.is_empty() => phrase::LogsOutage.with("span", phrase::LogsUnderOneSecond),
        0 => phrase::LogsNoOutage.into(),
        ms if may_underestimate_outage(log_run) => {
            phrase::LogsOutageAtLeast.with("span", format_duration_us(ms as i64 * 1_000))
        }
        ms => describe_outage(log_run, ms as i64 * 1_000),
    }
}

/// Returns whether the total outage time may be underestimated. The cluster log does not record timeouts, so without a
/// monitor's own log it is unknown how long before an election the quorum was lost.
fn may_underestimate_outage(log_run: &Run) -> bool {
    let starts_unexplained_outage = |election: &Election| {
        election.reason == Reason::Unknown
            && log_run.outages.binary_search_by_key(&election.at, |outage| outage.from).is_ok()
    };
    let has_only_cluster_log = log_run.monitors.iter().all(|monitor| monitor.log.is_none());
    let are_outages_within_logs =
        log_run.outages.first().is_some_and(|outage| log_run.from.is_none_or(|from| outage.from >= from));
    has_only_cluster_log && are_outages_within_logs && log_run.elections.iter().any(starts_unexplained_outage)
}

fn describe_assessment(log_run: &Run) -> LocalizedText {
    match log_run.assess_elections() {
        ElectionAssessment::Abnormal => phrase::LogsNotNormal.into(),
        ElectionAssessment::OtherFault => phrase::LogsFaults.into(),
        ElectionAssessment::Unexplained => phrase::LogsMaybeNormal.into(),
        ElectionAssessment::Maintenance { absent_mons } if absent_mons.is_empty() => phrase::LogsNormal.into(),
        ElectionAssessment::Maintenance { absent_mons } => {
            phrase::LogsStillOut.with("mons", log_run.names(&absent_mons))
        }
    }
}

/// Describes the total outage time. If the logs begin with a timeout, the outage started before their first line. The
/// time before that line is inferred, so the sentence gives it separately.
fn describe_outage(log_run: &Run, total_us: i64) -> LocalizedText {
    let before_logs_us = log_run.from.zip(log_run.outages.first()).map_or(0, |(from, outage)| from.since(outage.from));
    if before_logs_us <= 0 || before_logs_us >= total_us {
        return phrase::LogsOutage.with("span", format_duration_us(total_us));
    }
    phrase::LogsOutageAndBefore
        .with("span", format_duration_us(total_us - before_logs_us))
        .with("before", format_duration_us(before_logs_us))
}

/// Describes the interval between elections. Returns `None` if they are not regularly spaced.
fn describe_election_interval(log_run: &Run) -> Option<LocalizedText> {
    let intervals_us: Vec<i64> =
        log_run.elections.array_windows().map(|[earlier, later]| later.at.since(earlier.at)).collect();
    let shortest_us = *intervals_us.iter().min()?;
    let longest_us = *intervals_us.iter().max()?;
    if intervals_us.len() < 3 || shortest_us < SECOND_US || longest_us > shortest_us * 3 / 2 {
        return None;
    }

    let shortest = format_duration_us(shortest_us);
    let longest = format_duration_us(longest_us);
    if shortest == longest {
        return Some(Phrase::verbatim("{to}").with("to", longest));
    }
    Some(phrase::LogsTo.with("from", shortest).with("to", longest))
}

/// Formats a duration: `20 ms`, `1.6 s`, `42 s`, `6 min`, `3 h` or `2 days`.
fn format_duration_us(micros: i64) -> LocalizedText {
    // Round to tenths of a second below 10 s, and to whole seconds above, so that 7.999 s is not printed as 7.9 s.
    let micros = if (100_000..10 * SECOND_US).contains(&micros) { micros + 50_000 } else { micros };
    let seconds = if micros < 10 * SECOND_US { micros / SECOND_US } else { (micros + SECOND_US / 2) / SECOND_US };

    let (unit, amount) = match seconds {
        0 if micros < 100_000 => (phrase::Millis, (micros / 1_000).to_string()),
        0..=9 => (phrase::Seconds, format!("{}.{}", seconds, micros % SECOND_US / 100_000)),
        10..=119 => (phrase::Seconds, seconds.to_string()),
        120..=7_199 => (phrase::ReportMinutes, (seconds / 60).to_string()),
        7_200..=172_799 => (phrase::ReportHours, (seconds / 3_600).to_string()),
        _ => (phrase::ReportDays, (seconds / 86_400).to_string()),
    };
    unit.with("n", amount)
}

/// Formats a time or an interval: `between 2026-11-23 03:24:42 and 03:24:47 UTC`.
pub(super) fn format_time_range(time_range: TimeBounds, zone: i64) -> LocalizedText {
    let from = time_range.from.in_zone(zone);
    let to = time_range.to.in_zone(zone);
    if from == to {
        return phrase::LogsAt.with("at", from);
    }

    // Print the zone only once, and likewise the date if it is the same.
    let from = match from.rsplit_once(' ') {
        Some((date_and_time, _zone)) => date_and_time,
        None => &from,
    };
    let to = match to.split_once(' ') {
        Some((date, time_and_zone)) if from.starts_with(date) => time_and_zone,
        _ => &to,
    };
    phrase::LogsBetween.with("from", from).with("to", to)
}
