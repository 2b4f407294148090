//! Incidents in words, what matters most first.

use std::collections::BTreeMap;

use super::incidents::{Incident, JOINS, NOT_IN_MAP, REMOVED};
use super::verdict::verdict;
use crate::input::logs::parse::commands::OF_THE_MAP;
use crate::input::logs::parse::instant::{Instant, SECOND};
use crate::input::logs::run::{Finding, Kind, Run, Sure, When};
use crate::text::{Phrase, Said};

/// Clocks may differ by so much before Ceph complains.
const SKEW: i64 = 50_000;
const LINES_MAX: usize = 50;

pub(in crate::input) fn find(run: &Run) -> Vec<Finding> {
    let mut repeats: BTreeMap<_, Vec<&Incident>> = BTreeMap::new();
    for incident in &run.episodes {
        // Changes of the monmap differ by their command and its success.
        let change = (incident.kind == Kind::Monmap).then_some((incident.number, incident.is));
        repeats.entry((incident.kind, &incident.monitors, change)).or_default().push(incident);
    }
    let mut found: Vec<Finding> = vec![all(run)];
    found.extend(repeats.values().map(|incidents| repeated(run, incidents)));
    // Only a message that arrived before it was sent proves skew that Ceph did not report.
    found.extend(run.clocks.iter().filter(|clock| clock.is_exact).filter_map(|clock| {
        let ahead = clock.ahead.filter(|ahead| ahead.abs() > SKEW)?;
        let phrase = if ahead > 0 { Phrase::LogsClockAhead } else { Phrase::LogsClockBehind };
        let first = run.clocks.first()?.monitor;
        let text = phrase.with("mons", names(run, &[clock.monitor])).with("span", span(ahead.abs()));
        Some(Finding {
            kind: Kind::ClockSkew,
            monitors: vec![clock.monitor],
            when: When { from: run.from?, to: run.to? },
            is: Sure::Concluded,
            count: 1,
            text: text.with("other", names(run, &[first])),
            next: None,
            lines: Vec::new(),
        })
    }));
    found.sort_by_key(|finding| (finding.kind, finding.when.from));
    found
}

/// `mon.c, mon.d and mon.e`
pub(in crate::input) fn names(run: &Run, monitors: &[usize]) -> Said {
    let name = |mon: &usize| format!("mon.{}", run.name(*mon));
    match monitors {
        [] => Phrase::verbatim("").into(),
        [one] => Phrase::verbatim("{name}").with("name", name(one)),
        [first @ .., last] => {
            let first: Vec<String> = first.iter().map(name).collect();
            Phrase::LogsAnd.with("names", first.join(", ")).with("last", name(last))
        }
    }
}

/// `20 ms`, `1.6 s`, `42 s`, `6 min`, `3 h`, `2 days`
fn span(micros: i64) -> Said {
    // Rounded, so that a skew of 7.999 s is not printed as 7.9 s.
    let micros = if (100_000..10 * SECOND).contains(&micros) { micros + 50_000 } else { micros };
    let seconds = if micros < 10 * SECOND { micros / SECOND } else { (micros + SECOND / 2) / SECOND };
    let (unit, amount) = match seconds {
        0 if micros < 100_000 => (Phrase::Millis, (micros / 1_000).to_string()),
        0..=9 => (Phrase::Seconds, format!("{}.{}", seconds, micros % SECOND / 100_000)),
        10..=119 => (Phrase::Seconds, seconds.to_string()),
        120..=7_199 => (Phrase::ReportMinutes, (seconds / 60).to_string()),
        7_200..=172_799 => (Phrase::ReportHours, (seconds / 3_600).to_string()),
        _ => (Phrase::ReportDays, (seconds / 86_400).to_string()),
    };
    unit.with("n", amount)
}

/// One finding for incidents of the same kind and monitors, which are in order of time.
fn repeated(run: &Run, incidents: &[&Incident]) -> Finding {
    let (first, last) = (incidents[0], incidents[incidents.len() - 1]);
    let latest = finding(run, last);
    if incidents.len() == 1 {
        return latest;
    }
    let text = match period(incidents.iter().map(|incident| incident.when.from)) {
        Some(period) => Phrase::LogsRepeatedEvery.with("period", span(period)),
        None => Phrase::LogsRepeated.into(),
    };
    let text = text.with("latest", latest.text).with("count", incidents.len() as u64);
    let end = incidents.iter().map(|incident| incident.when.to).max().unwrap_or(last.when.to);
    Finding {
        when: When { from: first.when.from, to: end },
        is: incidents.iter().map(|incident| incident.is).max().unwrap_or_default(),
        count: incidents.len() as u32,
        text: text.with("first", first.when.from.in_zone(run.zone)),
        lines: incidents.iter().rev().flat_map(|incident| incident.lines.iter().copied()).take(LINES_MAX).collect(),
        ..latest
    }
}

/// The median interval between the times, if most intervals are close to it.
fn period(times: impl Iterator<Item = Instant> + Clone) -> Option<i64> {
    let mut intervals: Vec<i64> = times.clone().zip(times.skip(1)).map(|(at, next)| next.since(at)).collect();
    intervals.sort_unstable();
    let median = *intervals.get(intervals.len() / 2)?;
    let close = intervals.iter().filter(|interval| (*interval - median).abs() <= median / 4).count();
    (intervals.len() >= 2 && median >= SECOND && 5 * close >= 4 * intervals.len()).then_some(median)
}

/// `between 2026-11-23 03:24:42 and 03:24:47 UTC`
fn when(when: When, zone: i64) -> Said {
    let (from, to) = (when.from.in_zone(zone), when.to.in_zone(zone));
    if from == to {
        return Phrase::LogsAt.with("at", from);
    }
    let from = from.rsplit_once(' ').map_or(&*from, |(time, _zone)| time);
    let to = to.split_once(' ').filter(|(date, _)| from.starts_with(date)).map_or(&*to, |(_, time)| time);
    Phrase::LogsBetween.with("from", from).with("to", to)
}

fn all(run: &Run) -> Finding {
    let (from, to) = (run.from.unwrap_or_default(), run.to.unwrap_or_default());
    let count = run.elections.len() as u64;
    let lines = run.elections.iter().flat_map(|election| election.lines.iter().copied()).take(LINES_MAX).collect();
    let finding = |text| Finding {
        kind: Kind::Elections,
        monitors: Vec::new(),
        when: When { from, to },
        is: Sure::InLog,
        count: run.elections.len() as u32,
        text,
        next: None,
        lines,
    };
    let no_quorum = run.quorum_lost_at().map(|at| Phrase::LogsNoQuorumSince.with("at", at.in_zone(run.zone)));
    if count == 0 {
        return finding(no_quorum.map_or(Phrase::LogsNone.into(), |it| Phrase::LogsNoneLost.with("outage", it)));
    }
    let elections = match count {
        1 => Phrase::LogsOneElection.into(),
        _ => Phrase::LogsSomeElections.with("count", count),
    };
    let outage = no_quorum.unwrap_or_else(|| match run.outage_ms() {
        0 if run.elections.iter().any(|election| election.won_at.is_none()) => Phrase::LogsOutageUnknown.into(),
        0 => Phrase::LogsNoOutage.into(),
        ms => outage_sentence(run, ms as i64 * 1_000),
    });
    let verdict = verdict(run, &run.episodes);

    let text = match pause(run) {
        Some(pause) => Phrase::LogsRhythm.with("pause", pause),
        None => Phrase::LogsElections.into(),
    };
    let text = text.with("count", elections).with("span", span(to.since(from)));
    finding(text.with("outage", outage).with("verdict", verdict))
}

/// An outage can begin before the first line, if that line is the timeout that detected it. This part is stated
/// separately, because it is inferred and lies outside the period of the logs.
fn outage_sentence(run: &Run, total_us: i64) -> Said {
    let before_us = run.from.zip(run.outages.first()).map_or(0, |(from, outage)| from.since(outage.from));
    if before_us <= 0 || before_us >= total_us {
        return Phrase::LogsOutage.with("span", span(total_us));
    }
    Phrase::LogsOutageAndBefore.with("span", span(total_us - before_us)).with("before", span(before_us))
}

/// From one election to the next, if that is always about as long.
fn pause(run: &Run) -> Option<Said> {
    let starts: Vec<Instant> = run.elections.iter().map(|election| election.at).collect();
    let pauses: Vec<i64> = starts.windows(2).map(|pair| pair[1].since(pair[0])).collect();
    let (least, most) = (*pauses.iter().min()?, *pauses.iter().max()?);
    if pauses.len() < 3 || least < SECOND || most > least * 3 / 2 {
        return None;
    }
    let (least, most) = (span(least), span(most));
    Some(
        if least == most { Phrase::verbatim("{to}").into() } else { Phrase::LogsTo.with("from", least) }
            .with("to", most),
    )
}

pub(in crate::input) fn finding(run: &Run, incident: &Incident) -> Finding {
    let Incident { kind, is, number, skew, .. } = *incident;
    let monitors = incident.monitors.clone();
    let phrase = match kind {
        Kind::Elections => Phrase::LogsNoElection,
        Kind::NoMajority if number == 0 => Phrase::LogsQuorumLost,
        Kind::NoMajority => Phrase::LogsNoMajority,
        Kind::CrashLoop => Phrase::LogsCrashLoop,
        Kind::BrokenLink => Phrase::LogsBrokenLink,
        Kind::CutOff => Phrase::LogsCutOff,
        Kind::OtherCluster => Phrase::LogsOtherCluster,
        Kind::Outside => Phrase::LogsOutside,
        Kind::OutOfMemory => Phrase::LogsOutOfMemory,
        Kind::LateLease => Phrase::LogsLateLease,
        Kind::ComesAndGoes => Phrase::LogsComesAndGoes,
        Kind::LeftOut if number > 1 => Phrase::LogsLeftOutOften,
        Kind::LeftOut => Phrase::LogsLeftOut,
        Kind::Stop => Phrase::LogsStop,
        Kind::Crash => Phrase::LogsCrash,
        Kind::DiskFull => Phrase::LogsDiskFull,
        Kind::Shutdown => Phrase::LogsShutdown,
        Kind::Freeze => Phrase::LogsFreeze,
        Kind::Lost => Phrase::LogsLost,
        Kind::SlowStore => Phrase::LogsSlowStore,
        Kind::ClockSkew => match skew {
            Some(skew) if !skew.has_direction => Phrase::LogsClockDiffers,
            Some(skew) if skew.micros > 0 => Phrase::LogsClockAhead,
            Some(_) => Phrase::LogsClockBehind,
            None => Phrase::LogsClockSkew,
        },
        Kind::Restart => Phrase::LogsRestart,
        Kind::Back => Phrase::LogsBack,
        Kind::QuorumExit => Phrase::LogsQuorumExit,
        Kind::QuorumEnter => Phrase::LogsQuorumEnter,
        Kind::Monmap if number == JOINS => Phrase::LogsJoined,
        Kind::Monmap if number == REMOVED => Phrase::LogsRemoved,
        Kind::Monmap if number == NOT_IN_MAP => Phrase::LogsNotInMap,
        Kind::Monmap if is == Sure::Unknown => Phrase::LogsMonmapRequested,
        Kind::Monmap => Phrase::LogsMonmap,
        Kind::Writes => Phrase::LogsWrites,
    };
    let command = OF_THE_MAP.get(number as usize).copied().unwrap_or_default();
    let text = phrase.with("mons", names(run, &monitors)).with("when", when(incident.when, run.zone));
    let mut text = text.with("count", u64::from(number)).with("command", command);
    if let Some(skew) = skew {
        let other = skew.reference.map_or(Phrase::LogsOtherMonitors.into(), |mon| names(run, &[mon]));
        text = Phrase::LogsMeasured
            .with("skew", text.with("span", span(skew.micros.abs())).with("other", other))
            .with("when", when(incident.when, run.zone));
    }
    let lines = incident.lines.iter().copied().take(LINES_MAX).collect();
    Finding { kind, next: None, monitors, when: incident.when, is, count: number, text, lines }
}
