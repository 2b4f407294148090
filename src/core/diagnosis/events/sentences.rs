//! Builds the sentences that describe past elections and incidents in the logs.

use crate::input::logs::{Assessment, Election, Episode, EpisodeDetail, Instant, Kind, Reason, Run, State, Sure, When};
use crate::text::{Phrase, Said, Strings};

const SECOND_US: i64 = 1_000_000;

pub(crate) fn describe(run: &Run, episode: &Episode) -> Said {
    let time = time_range(episode.latest, run.zone);
    let with_episode_values = |phrase: Phrase| {
        let text = phrase.with("mons", run.names(&episode.monitors)).with("when", time.clone());
        text.with("count", u64::from(episode.count))
    };
    let latest_text = match episode.detail {
        None if episode.kind == Kind::Elections => describe_elections(run).with("verdict", describe_assessment(run)),
        None if episode.kind == Kind::Stop && may_be_hung(run, episode) => with_episode_values(Strings::LogsStopOrHang),
        None => with_episode_values(episode_phrase(episode)),
        Some(EpisodeDetail::Added) => with_episode_values(Phrase::LogsJoined),
        Some(EpisodeDetail::Removed) => with_episode_values(Phrase::LogsRemoved),
        Some(EpisodeDetail::StartedAfterRemoval) => with_episode_values(Phrase::LogsNotInMap),
        Some(EpisodeDetail::Command(command)) => with_episode_values(episode_phrase(episode)).with("command", command),
        Some(EpisodeDetail::Skew { ahead_us, has_direction, reference, is_measured }) => {
            let phrase = match ahead_us {
                _ if !has_direction => Phrase::LogsClockDiffers,
                1.. => Phrase::LogsClockAhead,
                _ => Phrase::LogsClockBehind,
            };
            let reference_name = reference.map_or(Phrase::LogsOtherMonitors.into(), |monitor| run.names(&[monitor]));
            let skew =
                with_episode_values(phrase).with("span", format_span(ahead_us.abs())).with("other", reference_name);
            if is_measured { with_episode_values(Phrase::LogsMeasured).with("skew", skew) } else { skew }
        }
    };
    let repetition_text = match episode.interval_us {
        _ if episode.occurrences == 1 => return latest_text,
        Some(interval) => Phrase::LogsRepeatedEvery.with("period", format_span(interval)),
        None => Phrase::LogsRepeated.into(),
    };
    let first_time = episode.when.from.in_zone(run.zone);
    repetition_text.with("latest", latest_text).with("count", u64::from(episode.occurrences)).with("first", first_time)
}

/// Returns whether a monitor that stopped logging may be hung rather than dead, because it has not restarted since.
fn may_be_hung(run: &Run, episode: &Episode) -> bool {
    let mut last_states = episode.monitors.iter().filter_map(|monitor| run.states.get(*monitor)?.last());
    last_states.any(|last| last.state == State::Down && last.from <= episode.latest.to)
}

fn episode_phrase(&Episode { kind, count, certainty, .. }: &Episode) -> Phrase {
    match kind {
        Kind::Elections => Phrase::LogsElections,
        Kind::NoMajority if count == 0 => Phrase::LogsQuorumLost,
        Kind::NoMajority => Phrase::LogsNoMajority,
        Kind::CrashLoop => Phrase::LogsCrashLoop,
        Kind::BrokenLink => Phrase::LogsBrokenLink,
        Kind::CutOff => Phrase::LogsCutOff,
        Kind::OtherCluster => Phrase::LogsOtherCluster,
        Kind::Outside => Phrase::LogsOutside,
        Kind::OutOfMemory => Phrase::LogsOutOfMemory,
        Kind::LateLease => Phrase::LogsLateLease,
        Kind::ComesAndGoes => Phrase::LogsComesAndGoes,
        Kind::LeftOut if count > 1 => Phrase::LogsLeftOutOften,
        Kind::LeftOut => Phrase::LogsLeftOut,
        Kind::Stop => Phrase::LogsStop,
        Kind::Crash => Phrase::LogsCrash,
        Kind::DiskFull => Phrase::LogsDiskFull,
        Kind::Shutdown => Phrase::LogsShutdown,
        Kind::Freeze => Phrase::LogsFreeze,
        Kind::Lost => Phrase::LogsLost,
        Kind::SlowStore => Phrase::LogsSlowStore,
        Kind::ClockSkew => Phrase::LogsClockSkew,
        Kind::Restart => Phrase::LogsRestart,
        Kind::Back => Phrase::LogsBack,
        Kind::QuorumExit => Phrase::LogsQuorumExit,
        Kind::QuorumEnter => Phrase::LogsQuorumEnter,
        Kind::Monmap if certainty == Sure::Unknown => Phrase::LogsMonmapRequested,
        Kind::Monmap => Phrase::LogsMonmap,
        Kind::Writes => Phrase::LogsWrites,
    }
}

/// Describes the number of elections and the length of the outages. The caller may fill in the `{verdict}` placeholder.
pub(super) fn describe_elections(run: &Run) -> Said {
    let open_outage = run.quorum_lost_at().map(|at| Strings::LogsOpenOutage.with("at", at.in_zone(run.zone)));
    let count = match run.elections.len() {
        0 => return open_outage.map_or(Phrase::LogsNone.into(), |it| Phrase::LogsNoneLost.with("outage", it)),
        1 => Phrase::LogsOneElection.into(),
        count => Phrase::LogsSomeElections.with("count", count as u64),
    };
    let outage = open_outage.unwrap_or_else(|| match run.outage_ms() {
        0 if run.elections.iter().any(|election| election.won_at.is_none()) => Phrase::LogsOutageUnknown.into(),
        0 if !run.outages.is_empty() => Phrase::LogsOutage.with("span", Strings::LogsUnderOneSecond),
        0 => Phrase::LogsNoOutage.into(),
        ms if may_omit_outage(run) => Strings::LogsOutageAtLeast.with("span", format_span(ms as i64 * 1_000)),
        ms => outage_sentence(run, ms as i64 * 1_000),
    });
    let text = election_interval(run).map_or(Phrase::LogsElections.into(), |it| Phrase::LogsRhythm.with("pause", it));
    let When { from, to } = run.period();
    text.with("count", count).with("span", format_span(to.since(from))).with("outage", outage)
}

/// Returns whether the total outage time may be underestimated. The cluster log does not record timeouts, so without a
/// monitor's own log it is unknown how long before an election the quorum was lost.
fn may_omit_outage(run: &Run) -> bool {
    let is_unexplained = |election: &Election| {
        election.reason == Reason::Unknown && run.outages.binary_search_by_key(&election.at, |it| it.from).is_ok()
    };
    run.monitors.iter().all(|monitor| monitor.log.is_none())
        && run.outages.first().is_some_and(|outage| Some(outage.from) >= run.from)
        && run.elections.iter().any(is_unexplained)
}

fn describe_assessment(run: &Run) -> Said {
    match run.assess_elections() {
        Assessment::Abnormal => Phrase::LogsNotNormal.into(),
        Assessment::OtherFault => Phrase::LogsFaults.into(),
        Assessment::Unexplained => Phrase::LogsMaybeNormal.into(),
        Assessment::Maintenance { absent } if absent.is_empty() => Phrase::LogsNormal.into(),
        Assessment::Maintenance { absent } => Phrase::LogsStillOut.with("mons", run.names(&absent)),
    }
}

/// Describes the total outage time. If the logs begin with a timeout, the outage started before their first line. The
/// time before that line is inferred, so the sentence gives it separately.
fn outage_sentence(run: &Run, total_us: i64) -> Said {
    let before_logs_us = run.from.zip(run.outages.first()).map_or(0, |(from, outage)| from.since(outage.from));
    if before_logs_us <= 0 || before_logs_us >= total_us {
        return Phrase::LogsOutage.with("span", format_span(total_us));
    }
    Phrase::LogsOutageAndBefore
        .with("span", format_span(total_us - before_logs_us))
        .with("before", format_span(before_logs_us))
}

/// Describes the interval between elections. Returns `None` if they are not regularly spaced.
fn election_interval(run: &Run) -> Option<Said> {
    let starts: Vec<Instant> = run.elections.iter().map(|election| election.at).collect();
    let intervals: Vec<i64> = starts.windows(2).map(|pair| pair[1].since(pair[0])).collect();
    let (shortest, longest) = (*intervals.iter().min()?, *intervals.iter().max()?);
    if intervals.len() < 3 || shortest < SECOND_US || longest > shortest * 3 / 2 {
        return None;
    }
    let (shortest, longest) = (format_span(shortest), format_span(longest));
    Some(
        if shortest == longest { Phrase::verbatim("{to}").into() } else { Phrase::LogsTo.with("from", shortest) }
            .with("to", longest),
    )
}

/// Formats a duration: `20 ms`, `1.6 s`, `42 s`, `6 min`, `3 h` or `2 days`.
fn format_span(micros: i64) -> Said {
    // Rounded, so that a skew of 7.999 s is not printed as 7.9 s.
    let micros = if (100_000..10 * SECOND_US).contains(&micros) { micros + 50_000 } else { micros };
    let seconds = if micros < 10 * SECOND_US { micros / SECOND_US } else { (micros + SECOND_US / 2) / SECOND_US };
    let (unit, amount) = match seconds {
        0 if micros < 100_000 => (Phrase::Millis, (micros / 1_000).to_string()),
        0..=9 => (Phrase::Seconds, format!("{}.{}", seconds, micros % SECOND_US / 100_000)),
        10..=119 => (Phrase::Seconds, seconds.to_string()),
        120..=7_199 => (Phrase::ReportMinutes, (seconds / 60).to_string()),
        7_200..=172_799 => (Phrase::ReportHours, (seconds / 3_600).to_string()),
        _ => (Phrase::ReportDays, (seconds / 86_400).to_string()),
    };
    unit.with("n", amount)
}

/// Formats a time or an interval: `between 2026-11-23 03:24:42 and 03:24:47 UTC`.
pub(super) fn time_range(when: When, zone: i64) -> Said {
    let (from, to) = (when.from.in_zone(zone), when.to.in_zone(zone));
    if from == to {
        return Phrase::LogsAt.with("at", from);
    }
    let from = from.rsplit_once(' ').map_or(&*from, |(time, _zone)| time);
    let to = to.split_once(' ').filter(|(date, _)| from.starts_with(date)).map_or(&*to, |(_, time)| time);
    Phrase::LogsBetween.with("from", from).with("to", to)
}
