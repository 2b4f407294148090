//! Incidents in words, what matters most first.

use crate::input::logs::analysis::incidents::Incident;
use crate::input::logs::parse::commands::OF_THE_MAP;
use crate::input::logs::parse::instant::Instant;
use crate::input::logs::run::{Finding, Kind, Reason, Run, Sure, When};
use crate::shell::{Command, Target};
use crate::text::{Phrase, Said};

const SECOND: i64 = 1_000_000;
/// Clocks may differ by so much before Ceph complains.
const SKEW: i64 = 50_000;
/// So many elections are never normal.
const MANY: usize = 6;
const LINES_MAX: usize = 50;

pub(in crate::input) fn find(run: &Run, incidents: Vec<Incident>) -> Vec<Finding> {
    let mut found: Vec<Finding> = vec![all(run)];
    found.extend(incidents.into_iter().map(|incident| finding(run, incident)));
    found.extend(run.clocks.iter().filter_map(|clock| {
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
            next: next(run, Kind::ClockSkew, &[clock.monitor]),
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
fn span(micros: i64) -> String {
    let seconds = if micros < 10 * SECOND { micros / SECOND } else { (micros + SECOND / 2) / SECOND };
    match seconds {
        0 if micros < 100_000 => format!("{} ms", micros / 1_000),
        0..=9 => format!("{}.{} s", seconds, micros % SECOND / 100_000),
        10..=119 => format!("{seconds} s"),
        120..=7_199 => format!("{} min", seconds / 60),
        7_200..=172_799 => format!("{} h", seconds / 3_600),
        _ => format!("{} days", seconds / 86_400),
    }
}

fn when(when: When) -> Said {
    // Within a day the time is enough.
    let is_short = when.to.since(when.from) < 86_400 * SECOND;
    let words = |at: Instant| if is_short { at.time_of_day() } else { at.to_string()[..19].replace('T', " ") };
    let (from, to) = (words(when.from), words(when.to));
    if from == to { Phrase::LogsAt.with("at", from) } else { Phrase::LogsBetween.with("from", from).with("to", to) }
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
    if count == 0 {
        return finding(Phrase::LogsNone.into());
    }
    let elections = match count {
        1 => Phrase::LogsOneElection.into(),
        _ => Phrase::LogsSomeElections.with("count", count),
    };
    let outage = match run.outage_ms() {
        0 if run.elections.iter().any(|election| election.won_at.is_none()) => Phrase::LogsOutageUnknown.into(),
        0 => Phrase::LogsNoOutage.into(),
        ms => Phrase::LogsOutage.with("span", span(ms as i64 * 1_000)),
    };
    let verdict = verdict(run);
    let text = match pause(run) {
        Some(pause) => Phrase::LogsRhythm.with("pause", pause),
        None => Phrase::LogsElections.into(),
    };
    let text = text.with("count", elections).with("span", span(to.since(from)));
    finding(text.with("outage", outage).with("verdict", verdict))
}

fn verdict(run: &Run) -> Phrase {
    let wanted = [Reason::Restart, Reason::QuorumExit, Reason::QuorumEnter, Reason::Monmap];
    let is_over = run.outages.iter().all(|outage| outage.to.is_some());
    let mut others = run.elections.iter().map(|election| election.reason).filter(|reason| !wanted.contains(reason));
    match others.next() {
        _ if run.elections.len() >= MANY || !is_over => Phrase::LogsNotNormal,
        None => Phrase::LogsNormal,
        Some(Reason::Unknown) if others.all(|reason| reason == Reason::Unknown) => Phrase::LogsMaybeNormal,
        Some(_) => Phrase::LogsNotNormal,
    }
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

pub(in crate::input) fn finding(run: &Run, incident: Incident) -> Finding {
    let Incident { kind, monitors, is, mut lines, number, .. } = incident;
    let phrase = match kind {
        Kind::Elections => Phrase::LogsNoElection,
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
        Kind::ClockSkew => Phrase::LogsClockSkew,
        Kind::Restart => Phrase::LogsRestart,
        Kind::Back => Phrase::LogsBack,
        Kind::QuorumExit => Phrase::LogsQuorumExit,
        Kind::QuorumEnter => Phrase::LogsQuorumEnter,
        Kind::Monmap if number == crate::input::logs::analysis::incidents::JOINS => Phrase::LogsJoined,
        Kind::Monmap if number == crate::input::logs::analysis::incidents::REMOVED => Phrase::LogsRemoved,
        Kind::Monmap if number == crate::input::logs::analysis::incidents::NOT_IN_MAP => Phrase::LogsNotInMap,
        Kind::Monmap => Phrase::LogsMonmap,
        Kind::Writes => Phrase::LogsWrites,
    };
    let command = OF_THE_MAP.get(number as usize).copied().unwrap_or_default();
    let text = phrase.with("mons", names(run, &monitors)).with("when", when(incident.when));
    let text = text.with("count", u64::from(number)).with("command", command);
    lines.truncate(LINES_MAX);
    Finding { kind, next: next(run, kind, &monitors), monitors, when: incident.when, is, count: number, text, lines }
}

/// The next step: a sentence that ends with one command in backticks.
fn next(run: &Run, kind: Kind, monitors: &[usize]) -> Option<Said> {
    let (phrase, command) = match kind {
        Kind::CrashLoop | Kind::Crash => (Phrase::LogsCheckProcess, Command::ReadLog),
        Kind::Stop | Kind::Lost | Kind::ComesAndGoes | Kind::Freeze => (Phrase::LogsCheckHost, Command::ServiceStatus),
        Kind::BrokenLink => (Phrase::LogsCheckLink, Command::TestPort),
        Kind::CutOff | Kind::LeftOut | Kind::NoMajority | Kind::Outside => {
            (Phrase::LogsCheckNetwork, Command::MonStatus)
        }
        Kind::SlowStore | Kind::LateLease => (Phrase::LogsCheckStore, Command::DiskLatency),
        Kind::ClockSkew => (Phrase::LogsCheckClock, Command::TimeSyncStatus),
        Kind::DiskFull => (Phrase::LogsCheckDisk, Command::DiskSpace),
        Kind::OtherCluster => (Phrase::LogsCheckFsid, Command::MonStatus),
        Kind::OutOfMemory => (Phrase::LogsCheckMemory, Command::Memory),
        _ => return None,
    };
    let peer_address = monitors.get(1).and_then(|peer| run.monitors.get(*peer)?.address.as_deref());
    let target = Target::new(run.name(*monitors.first()?), None, peer_address);
    Some(phrase.with("mon", format!("mon.{}", target.name())).with("command", command.for_packages(&target)))
}
