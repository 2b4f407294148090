//! Parses and formats the text of a `compare real` line, as described in `docs/lab.md`.
//!
//! The scenario parser stores this text unparsed, so that the wasm module of `<mon-figure>` does not need this code.

use std::fmt;

use super::{RealEvent, RealRun};
use crate::mon::{MonId, State, Time};
use crate::text::{LocalizedText, phrase};

const FORMAT_VERSION: &str = "v1";
const MAX_CEPH_VERSION_BYTES: usize = 64;

/// The keyword of each event that takes no arguments.
const EVENTS_WITHOUT_ARGS: [(&str, RealEvent); 6] = [
    ("start", RealEvent::Start),
    ("stop", RealEvent::Stop),
    ("pause", RealEvent::Pause),
    ("resume", RealEvent::Resume),
    ("exit", RealEvent::QuorumExit),
    ("enter", RealEvent::QuorumEnter),
];

impl fmt::Display for RealRun {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{FORMAT_VERSION} {} {:08x} {}", self.version, self.scenario_hash, self.end.as_micros() / 1_000)?;
        for (at, mon, event) in &self.events {
            write!(f, "; {} {} ", at.as_micros() / 1_000, mon.index())?;
            write_event(f, event)?;
        }
        Ok(())
    }
}

fn write_event(f: &mut fmt::Formatter<'_>, event: &RealEvent) -> fmt::Result {
    match event {
        RealEvent::Role { state, epoch, leader } => {
            write!(f, "{} {epoch}", state.name())?;
            write_monitors(f, leader.as_slice())
        }
        RealEvent::Victory { epoch, quorum } => {
            write!(f, "victory {epoch}")?;
            write_monitors(f, quorum)
        }
        RealEvent::Cut(peer) => write!(f, "cut {}", peer.index()),
        RealEvent::Heal(peer) => write!(f, "heal {}", peer.index()),
        _ => {
            let (keyword, _) = EVENTS_WITHOUT_ARGS.iter().find(|(_, other)| other == event).ok_or(fmt::Error)?;
            f.write_str(keyword)
        }
    }
}

fn write_monitors(f: &mut fmt::Formatter<'_>, monitors: &[MonId]) -> fmt::Result {
    for mon in monitors {
        write!(f, " {}", mon.index())?;
    }
    Ok(())
}

impl RealRun {
    /// Parses only the Ceph version from a recording's header.
    pub fn parse_version(text: &str) -> Option<String> {
        parse_header(&split_entries(text).next()?).map(|run| run.version)
    }

    /// Parses the recording of a cluster that has `monitor_count` monitors.
    pub fn parse(text: &str, monitor_count: usize) -> Result<Self, LocalizedText> {
        let mut entries = split_entries(text);
        let mut run = entries.next().and_then(|words| parse_header(&words)).ok_or(phrase::RealUnknownFormat)?;
        for (event_number, words) in (1_u64..).zip(entries) {
            let valid_times = run.events.last().map_or(Time::ZERO, |(at, ..)| *at)..=run.end;
            match parse_event(&words, monitor_count) {
                Some((at, mon, event)) if valid_times.contains(&at) => run.events.push((at, mon, event)),
                _ => return Err(phrase::RealInvalidEvent.with("n", event_number)),
            }
        }
        Ok(run)
    }
}

fn split_entries(text: &str) -> impl Iterator<Item = Vec<&str>> {
    text.split(';').map(|entry| entry.split_whitespace().collect())
}

fn parse_time(millis: &str) -> Option<Time> {
    millis.parse::<u32>().ok().map(|millis| Time::from_ms(millis.into()))
}

fn parse_header(words: &[&str]) -> Option<RealRun> {
    let [FORMAT_VERSION, version, hash_hex, end] = *words else { return None };
    if version.len() > MAX_CEPH_VERSION_BYTES {
        return None;
    }

    Some(RealRun {
        version: version.to_owned(),
        scenario_hash: u32::from_str_radix(hash_hex, 16).ok()?,
        end: parse_time(end).filter(|end| *end > Time::ZERO)?,
        events: Vec::new(),
    })
}

fn parse_event(words: &[&str], monitor_count: usize) -> Option<(Time, MonId, RealEvent)> {
    let [at, mon_id, keyword, args @ ..] = words else { return None };
    let parse_mon = |id: &&str| id.parse().ok().map(MonId).filter(|mon| mon.index() < monitor_count);
    let parse_mons = |ids: &[&str]| ids.iter().map(parse_mon).collect::<Option<Vec<MonId>>>();

    let event = match (*keyword, args) {
        (_, []) => {
            let (_, event) = EVENTS_WITHOUT_ARGS.into_iter().find(|(name, _)| name == keyword)?;
            event
        }
        ("cut", [peer]) => RealEvent::Cut(parse_mon(peer)?),
        ("heal", [peer]) => RealEvent::Heal(parse_mon(peer)?),
        ("victory", [epoch, quorum @ ..]) => {
            RealEvent::Victory { epoch: epoch.parse().ok()?, quorum: parse_mons(quorum)? }
        }
        (_, [epoch] | [epoch, _]) => RealEvent::Role {
            state: State::ALL.into_iter().find(|state| state.name() == *keyword)?,
            epoch: epoch.parse().ok()?,
            leader: parse_mons(&args[1..])?.pop(),
        },
        _ => return None,
    };
    Some((parse_time(at)?, parse_mon(mon_id)?, event))
}
