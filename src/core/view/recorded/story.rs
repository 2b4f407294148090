//! Everything that the logs tell, in order of time, each thing with what led to it.

use serde::Serialize;

use super::{Known, Recorded};
use crate::input::logs::{Election, Instant, Kind, Line, Reason, Run, Sure, When};
use crate::mon::Time;
use crate::text::{Lang, Phrase};

/// A thing that happened.
#[derive(Clone, Copy, Debug)]
pub(super) struct Entry {
    pub at: Instant,
    pub what: What,
    /// The place of what led to it.
    cause: Option<usize>,
}

/// By its place among those of its kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum What {
    Call(usize),
    Victory(usize),
    Incident(usize),
}

const SECOND: i64 = 1_000_000;
/// A monitor may look for the others for so long after its start.
const START: i64 = 600 * SECOND;
/// Nobody is missed for longer than this without an election.
const MISSED: i64 = 30 * SECOND;
/// An order is followed at once; clocks differ a little.
const ORDER: i64 = 5 * SECOND;

/// The longest chain of causes that is told.
const CAUSES_MAX: usize = 8;

pub(super) fn of(run: &Run) -> Vec<Entry> {
    let mut story: Vec<Entry> = Vec::new();
    let mut push = |at, what| story.push(Entry { at, what, cause: None });
    for (place, election) in run.elections.iter().enumerate() {
        if !election.called_by.is_empty() {
            push(election.at, What::Call(place));
        }
        if election.won_by.is_some() || election.quorum.is_some() {
            push(election.won_at.unwrap_or(election.at), What::Victory(place));
        }
    }
    for (place, (kind, _, when)) in run.incidents().enumerate() {
        // What is said of elections stands there already.
        if !matches!(kind, Kind::LeftOut | Kind::SlowStore | Kind::NoMajority) {
            push(when.from, What::Incident(place));
        }
    }
    story.sort_by_key(|entry| (entry.at, matches!(entry.what, What::Victory(_))));
    let incidents: Vec<(Kind, &[usize], When)> = run.incidents().collect();
    for place in 0..story.len() {
        let before = &story[..place];
        story[place].cause = match story[place].what {
            What::Victory(election) => before.iter().rposition(|entry| entry.what == What::Call(election)),
            What::Call(election) => {
                let election = &run.elections[election];
                let near =
                    before.iter().enumerate().rev().take_while(|(_, entry)| election.at.since(entry.at) <= START);
                let explains = |(_, entry): &(usize, &Entry)| match entry.what {
                    What::Incident(place) => explains(election, incidents[place]),
                    _ => false,
                };
                near.into_iter().find(explains).map(|(place, _)| place)
            }
            What::Incident(_) => None,
        };
    }
    story
}

/// Is that why somebody called this election?
fn explains(election: &Election, (kind, mons, when): (Kind, &[usize], When)) -> bool {
    let ago = election.at.since(when.to);
    let is_gone = matches!(
        kind,
        Kind::Stop
            | Kind::Crash
            | Kind::DiskFull
            | Kind::OutOfMemory
            | Kind::Shutdown
            | Kind::Freeze
            | Kind::Lost
            | Kind::CutOff
            | Kind::BrokenLink
    );
    match election.reason {
        Reason::Restart => kind == Kind::Restart && mons.iter().any(|mon| election.called_by.contains(mon)),
        Reason::Lease | Reason::PeonLost | Reason::AcceptTimeout | Reason::CollectTimeout => is_gone && ago <= MISSED,
        Reason::Outsider => kind == Kind::Back && ago <= MISSED,
        Reason::QuorumExit => kind == Kind::QuorumExit && ago <= ORDER,
        Reason::QuorumEnter => kind == Kind::QuorumEnter && ago <= ORDER,
        Reason::Monmap => kind == Kind::Monmap && ago <= ORDER,
        Reason::SlowStore | Reason::Unknown => false,
    }
}

const fn reason(reason: Reason) -> Phrase {
    match reason {
        Reason::Restart => Phrase::ReasonRestart,
        Reason::Lease => Phrase::ReasonLease,
        Reason::PeonLost => Phrase::ReasonPeonLost,
        Reason::SlowStore => Phrase::ReasonSlowStore,
        Reason::AcceptTimeout => Phrase::ReasonAccept,
        Reason::CollectTimeout => Phrase::ReasonCollect,
        Reason::Outsider => Phrase::ReasonOutsider,
        Reason::QuorumExit => Phrase::ReasonExit,
        Reason::QuorumEnter => Phrase::ReasonEnter,
        Reason::Monmap => Phrase::ReasonMonmap,
        Reason::Unknown => Phrase::ReasonUnknown,
    }
}

/// A thing that happened, in words.
#[derive(Clone, Debug, Serialize)]
pub struct Told {
    /// In milliseconds of the run.
    pub at_ms: u64,
    pub clock: String,
    pub known: Known,
    pub text: String,
    /// What led to it, the last cause first.
    pub because: Vec<String>,
    pub lines: Vec<Proof>,
}

/// A line of a log.
#[derive(Clone, Debug, Serialize)]
pub struct Proof {
    pub file: String,
    pub number: u64,
    pub text: String,
}

impl Recorded {
    /// So many things around an instant, of one monitor or of all; and how many of them come before or at it.
    pub fn told(&self, now: Time, mon: Option<usize>, most: usize, lang: Lang) -> (Vec<Told>, usize) {
        let is_wanted = |entry: &&Entry| mon.is_none_or(|mon| self.is_about(entry.what, mon));
        let now = self.instant(now);
        let next = self.story.partition_point(|entry| entry.at <= now);
        let before: Vec<&Entry> = self.story[..next].iter().rev().filter(is_wanted).take(most / 2).collect();
        let after = self.story[next..].iter().filter(is_wanted).take(most - before.len());
        let passed = before.len();
        let told = before.into_iter().rev().chain(after).map(|entry| self.in_words(entry, lang));
        (told.collect(), passed)
    }

    /// When the next thing happens after an instant, or the last one before it.
    pub fn beside(&self, now: Time, is_later: bool) -> Option<Time> {
        let now = self.instant(now);
        let found = if is_later {
            self.story.get(self.story.partition_point(|entry| entry.at <= now))
        } else {
            self.story[..self.story.partition_point(|entry| entry.at < now)].last()
        };
        found.map(|entry| self.time(entry.at))
    }

    fn is_about(&self, what: What, mon: usize) -> bool {
        let place = self.mons.get(mon).copied().unwrap_or(usize::MAX);
        match what {
            What::Call(election) => self.run.elections[election].called_by.contains(&place),
            What::Victory(election) => {
                let election = &self.run.elections[election];
                election.won_by == Some(place) || election.quorum.iter().flatten().any(|mon| *mon == place)
            }
            What::Incident(incident) => {
                self.run.incidents().nth(incident).is_some_and(|(_, mons, _)| mons.contains(&place))
            }
        }
    }

    fn in_words(&self, entry: &Entry, lang: Lang) -> Told {
        let (text, known, lines) = self.say(entry.what, lang);
        let mut because = Vec::new();
        let mut cause = entry.cause;
        while let Some(place) = cause.filter(|_| because.len() < CAUSES_MAX) {
            because.push(self.say(self.story[place].what, lang).0);
            cause = self.story[place].cause;
        }
        Told {
            at_ms: self.time(entry.at).0 / 1_000,
            clock: self.clock(self.time(entry.at)),
            known,
            text,
            because,
            lines: lines.into_iter().map(|line| self.proof(line)).collect(),
        }
    }

    pub(super) fn proof(&self, line: u32) -> Proof {
        let Line { file, number, text } = self.run.line(line);
        let file = self.run.files.get(file).map(|file| file.name.clone()).unwrap_or_default();
        Proof { file, number, text }
    }

    fn say(&self, what: What, lang: Lang) -> (String, Known, Vec<u32>) {
        let is_there = |has: bool| if has { Known::InLog } else { Known::Concluded };
        match what {
            What::Call(place) => {
                let election = &self.run.elections[place];
                let text = Phrase::RecordedCalled.with("mons", self.run.names(&election.called_by));
                let text = text.with("reason", reason(election.reason)).text(lang);
                let line = election.lines.first().copied();
                // The reason may be concluded where the call itself stands in the log.
                let known = if election.reason_is == Sure::Concluded { Known::Concluded } else { Known::InLog };
                (text, known, line.into_iter().collect())
            }
            What::Victory(place) => {
                let election = &self.run.elections[place];
                let Some(winner) = election.won_by else {
                    return (lang.say(Phrase::RecordedNotWon).to_owned(), Known::InLog, Vec::new());
                };
                let phrase = if election.epoch.is_some() { Phrase::RecordedWonIn } else { Phrase::RecordedWon };
                let text = phrase.with("mons", self.run.names(&[winner]));
                let text = text.with("epoch", election.epoch.unwrap_or_default().to_string());
                let others: Vec<usize> =
                    election.quorum.iter().flatten().copied().filter(|mon| *mon != winner).collect();
                let others = match &others[..] {
                    [] => Phrase::RecordedNobody.into(),
                    others => self.run.names(others),
                };
                let line = election.lines.get(1).or(election.lines.last()).copied();
                (text.with("quorum", others).text(lang), is_there(line.is_some()), line.into_iter().collect())
            }
            What::Incident(place) => {
                let Some(found) = self.run.incident(place) else {
                    return (String::new(), Known::Unknown, Vec::new());
                };
                (found.text.text(lang), found.is.into(), found.lines)
            }
        }
    }
}
