//! Turns the records of one file into events of the timeline.

use super::commands::{self, Command};
use super::event::{Event, EventKind, MonitorRef, Precision, Seen};
use super::found::EventStore;
use super::header::{Body, Component};
use super::instant::{Instant, SECOND};
use super::names::{millis, number, rank};
use super::parser::Record;
use super::pattern::{Captures, EventMatch};
use super::timebase::LineTime;

/// A monitor that logs nothing for this long may have been paused.
const MIN_SILENCE: i64 = 4 * SECOND;
/// Commands that are less than this far apart are counted as one event.
const MAX_BURST_GAP: i64 = 2 * SECOND;

/// Records the events of one file by section: a run of lines from one process.
#[derive(Default)]
pub(super) struct Recorder {
    file: usize,
    line: u64,
    pub is_interleaved: bool,
    pub is_reversed: bool,
    /// The writer of this section, once a line has named it.
    owner: MonitorRef,
    /// The writer of the previous section, or else the monitor in the file's name.
    fallback: MonitorRef,
    has_owners_rank: bool,
    /// Indices of events: the first of this file, and the first that may lack its writer.
    start: usize,
    pending: usize,
    /// The first line of this section, and the last line of any monitor's own log.
    first: Option<LineTime>,
    last: Option<LineTime>,
    silence: Option<(LineTime, Instant)>,
    /// Whether the owner has called an election, and has not been in a quorum since.
    is_electing: bool,
    /// In a reversed log, the line that shows the owner in a quorum comes before its call.
    later_settled: Option<Event>,
    /// Commits are frequent, and only the first one after a call without a victory is informative.
    awaits_commit: bool,
    burst: Option<(usize, Instant)>,
    /// The highest debug level and the newest release that a line requires.
    pub level: i8,
    pub since: &'static str,
}

impl Recorder {
    pub fn new(file: usize, named_by_file: Option<&str>, found: &mut EventStore) -> Self {
        let (start, fallback) = (found.events.len(), found.names.name(named_by_file.unwrap_or_default().as_bytes()));
        Self { file, fallback, start, pending: start, level: i8::MIN, ..Self::default() }
    }

    /// `writer` is the monitor that the line names as its writer, or empty.
    pub fn record(&mut self, record: &Record<'_>, writer: &[u8], found: &mut EventStore) {
        let Some((entry, time)) = record.header else { return };
        self.line = record.number;
        if found.is_full() {
            found.drop_oldest([&mut self.start, &mut self.pending]);
            self.burst = None;
        }
        let named = self.follow_writer(record, writer, found);
        if record.kind() == Some(EventKind::Starts) {
            self.silence = self.last.filter(|last| last.at <= time.at).map(|last| (last, time.at));
        }
        if entry.is_from_daemon() && !entry.is_excerpt() {
            self.first.get_or_insert(time);
            if let Some(last) = self.last.replace(time).filter(|last| time.at.since(last.at) >= MIN_SILENCE) {
                self.silence = Some((last, time.at));
            }
        }
        let Some(body) = record.body else { return };
        let precision = match (entry.is_native, entry.stamp.has_fraction) {
            (true, _) => Precision::Daemon,
            (false, true) => Precision::Relayed,
            (false, false) => Precision::Seconds,
        };
        let blank = Event {
            at: time.at,
            segment: time.segment,
            precision,
            named,
            what: EventKind::Runs,
            who: MonitorRef::Nobody,
            peer: MonitorRef::Nobody,
            seen: body.seen,
            is_writing: false,
            number: 0,
            list: 0,
            line: 0,
        };
        self.settle(&blank, body, record.line, found);
        let is_first_prefix = !body.prefix.is_empty() && !std::mem::replace(&mut self.has_owners_rank, true);
        let event = record.event.filter(|event| event.spec.kind != EventKind::Commits || self.awaits_commit);
        if is_first_prefix || event.is_some() && body.seen == Seen::Own && body.component != Component::Host {
            found.cover(self.owner, time);
        }
        if let Some(EventMatch { spec, captures }) = event {
            self.level = self.level.max(spec.level);
            self.since = newer_release(spec.first_release(), self.since);
            found.names.are_ranks_old |= spec.has_ranks_by_address();
            self.push_event(Event { what: spec.kind, ..blank }, body, captures, record.line, found);
        } else if is_first_prefix || found.events.is_empty() && body.seen == Seen::Copy {
            self.push_rank(&blank, body, found);
        }
    }

    /// Records the writer's rank for a line that is not an event.
    fn push_rank(&mut self, blank: &Event, body: &Body<'_>, found: &mut EventStore) {
        let (who, peer) = (found.names.name(body.name), rank(body.rank));
        let MonitorRef::Rank(number) = peer else { return };
        // In merged logs, the writer changes with nearly every line.
        if !self.is_interleaved || found.names.is_new_rank(who, number) {
            let who = if who == MonitorRef::Nobody { peer } else { who };
            self.push(Event { what: EventKind::Ranked, who, peer, ..*blank }, b"", found);
        }
    }

    /// A monitor that is in a quorum after its call has finished the election, even if no line names the winner.
    fn settle(&mut self, blank: &Event, body: &Body<'_>, line: &[u8], found: &mut EventStore) {
        if body.state == b"electing" {
            self.begin_electing(found);
        } else if (self.is_electing || self.is_reversed) && body.is_in_quorum() {
            let who = found.names.name(body.name);
            let peer = if body.state == b"leader" { who } else { MonitorRef::Nobody };
            let event = Event { what: EventKind::Settled, who, named: who, peer, ..*blank };
            if self.is_reversed {
                self.later_settled = Some(event);
            } else {
                self.push(event, line, found);
            }
            self.is_electing = false;
        }
    }

    fn begin_electing(&mut self, found: &mut EventStore) {
        self.is_electing = true;
        if let Some(settled) = self.later_settled.take() {
            self.push(settled, b"", found);
        }
    }

    /// Begins a section if the line has another writer, and returns that writer. The elector logs only its rank.
    fn follow_writer(&mut self, record: &Record<'_>, name: &[u8], found: &mut EventStore) -> MonitorRef {
        let who = match (self.owner, record.body) {
            (_, Some(body)) if name.is_empty() && record.event.is_some() && body.seen == Seen::Own => rank(body.rank),
            _ if name.is_empty() => MonitorRef::Nobody,
            (MonitorRef::Name(owner), _) if found.names.text(owner).as_bytes() == name => self.owner,
            _ => found.names.name(name),
        };
        let is_excerpt = || record.header.is_some_and(|(entry, _)| entry.is_excerpt());
        let is_owners_rank = matches!((self.owner, who), (MonitorRef::Name(_), MonitorRef::Rank(_))) && !is_excerpt();
        if who != MonitorRef::Nobody && who != self.owner && !is_owners_rank {
            if self.owner != MonitorRef::Nobody {
                self.end_section(None, found);
            }
            self.owner = who;
            self.attribute_pending(who, found);
        }
        who
    }

    fn attribute_pending(&mut self, owner: MonitorRef, found: &mut EventStore) {
        let pending = std::mem::replace(&mut self.pending, found.events.len());
        found.events[pending..]
            .iter_mut()
            .filter(|event| event.who == MonitorRef::Owner)
            .for_each(|event| event.who = owner);
    }

    /// `writer` is the monitor of the block. It applies if no record of the section has named one.
    pub fn end_section(&mut self, writer: Option<&str>, found: &mut EventStore) {
        let writer = found.names.name(writer.unwrap_or_default().as_bytes());
        let named = [self.owner, writer, self.fallback].into_iter().find(|who| *who != MonitorRef::Nobody);
        let owner = named.unwrap_or_default();
        self.attribute_pending(owner, found);
        if let (Some(first), Some(last)) = (self.first.take(), self.last) {
            found.cover(owner, first);
            found.cover(owner, last);
        }
        self.fallback = owner;
        (self.owner, self.is_electing, self.has_owners_rank) = (MonitorRef::Nobody, false, false);
    }

    /// Completes an event with the captures of its line.
    fn push_event(
        &mut self,
        base: Event,
        body: &Body<'_>,
        captures: &Captures<'_>,
        line: &[u8],
        found: &mut EventStore,
    ) {
        let kind = base.what;
        let names = &mut found.names;
        let own = if self.owner == MonitorRef::Nobody { MonitorRef::Owner } else { self.owner };
        let who = match body.seen {
            _ if !captures.mon.is_empty() => names.name(captures.mon),
            Seen::Own => own,
            Seen::Copy | Seen::Late if !body.name.is_empty() => names.name(body.name),
            Seen::Copy | Seen::Late => rank(body.rank),
        };
        let mut event = Event {
            who,
            named: if captures.mon.is_empty() { base.named } else { who },
            peer: match rank(captures.peer) {
                // `mon.1 10.0.0.2:6789/0 clock skew …` names a rank.
                rank @ MonitorRef::Rank(_) if kind == EventKind::Skewed => rank,
                _ if captures.peer.is_empty() => rank(captures.from),
                _ => names.name(captures.peer),
            },
            is_writing: body.is_writing,
            number: number(if captures.number.is_empty() { body.epoch } else { captures.number }),
            ..base
        };
        if !captures.mons.is_empty() {
            event.list = names.list(captures.mons, false);
        } else if !captures.ranks.is_empty() {
            event.list = names.list(captures.ranks, true);
        }
        match kind {
            EventKind::Calls => {
                self.awaits_commit = true;
                if body.seen == Seen::Own {
                    self.begin_electing(found);
                }
            }
            EventKind::Wins | EventKind::Commits => self.awaits_commit = false,
            EventKind::Skewed | EventKind::Future => event.number = millis(captures.number),
            EventKind::Runs if matches!(body.state, b"probing" | b"synchronizing" | b"electing") => {
                event.what = EventKind::Seeks
            }
            EventKind::Map => event.list = names.map(captures.map),
            EventKind::Commands => match commands::read(captures.text) {
                Some(Command::Map(index, name)) => {
                    event.number = index as u32;
                    event.peer = names.name(name);
                }
                Some(Command::Write(words)) => {
                    let words: Vec<u8> = words.iter().map(|byte| if *byte == b' ' { b'_' } else { *byte }).collect();
                    return self.push_write(
                        Event { what: EventKind::Writes, number: 1, peer: MonitorRef::Nobody, ..event },
                        &words,
                        found,
                    );
                }
                None => return,
            },
            EventKind::Starts if found.release.as_ref().is_none_or(|(at, _)| *at <= event.at) => {
                let version = captures.text.split(|byte| *byte == b' ').next().unwrap_or_default();
                found.release = Some((event.at, String::from_utf8_lossy(&version[..version.len().min(20)]).into()));
            }
            _ => {}
        }
        self.learn_ranks(&event, body, captures, found);
        if kind != EventKind::Ranked {
            self.push(event, line, found);
        }
    }

    /// Records a write command. Immediate repetitions only increment its count.
    fn push_write(&mut self, mut event: Event, words: &[u8], found: &mut EventStore) {
        event.list = found.names.list(words, false);
        if let Some((index, last)) = &mut self.burst
            && let Some(first) = found.events.get_mut(*index)
            && first.what == EventKind::Writes
            && first.list == event.list
            && event.at.since(*last) < MAX_BURST_GAP
        {
            first.number += 1;
            *last = event.at;
            return;
        }
        self.burst = self.push(event, words, found).then(|| (found.events.len() - 1, event.at));
    }

    /// Records the pairs of name and rank in a line.
    fn learn_ranks(&mut self, event: &Event, body: &Body<'_>, captures: &Captures<'_>, found: &mut EventStore) {
        let names = &mut found.names;
        let mut pairs: Vec<(MonitorRef, MonitorRef)> = Vec::new();
        if !body.name.is_empty() {
            pairs.push((names.name(body.name), rank(body.rank)));
        } else if body.seen == Seen::Copy
            && matches!(event.what, EventKind::Calls | EventKind::Wins)
            && captures.mon != body.rank
        {
            pairs.push((event.who, rank(body.rank)));
        }
        if !captures.peer.is_empty() && !captures.from.is_empty() {
            pairs.push((event.peer, rank(captures.from)));
        }
        if !captures.rank.is_empty() {
            pairs.push((event.who, rank(captures.rank)));
        }
        if !captures.mons.is_empty() && !captures.ranks.is_empty() {
            let ranks = names.list(captures.ranks, true);
            pairs.extend(names.members(event.list).iter().copied().zip(names.members(ranks).iter().copied()));
        }
        for (who, rank) in pairs {
            let MonitorRef::Rank(index) = rank else { continue };
            if matches!(who, MonitorRef::Name(_)) && found.names.is_new_rank(who, index) {
                let event = Event { what: EventKind::Ranked, who, peer: rank, number: 0, list: 0, ..*event };
                self.push(event, b"", found);
            }
        }
    }

    /// Returns whether the event was kept.
    fn push(&mut self, event: Event, line: &[u8], found: &mut EventStore) -> bool {
        if event.seen == Seen::Own
            && event.what != EventKind::Ranked
            && let Some((LineTime { at, segment }, until)) = self.silence.take()
        {
            let number = u32::try_from(until.since(at) / 1_000_000).unwrap_or(u32::MAX);
            let (what, named, peer) = (EventKind::Silent, MonitorRef::Nobody, MonitorRef::Nobody);
            found.push(Event { at, segment, what, named, peer, number, list: 0, ..event }, self.file, self.line, b"");
        }
        found.push(event, self.file, self.line, line)
    }

    /// In merged logs, a line that names no monitor could be from any, and so could a silence.
    pub fn forget_inferred_writers(&self, found: &mut EventStore) {
        let own = |event: &&mut Event| event.seen == Seen::Own && event.what != EventKind::Ranked;
        for event in found.events[self.start..].iter_mut().filter(own) {
            if !matches!(event.named, MonitorRef::Rank(rank) if !found.names.has_rank(rank)) {
                event.who = event.named;
            }
        }
        let segments = &found.timebase.segments;
        found.coverage.retain(|(segment, _), _| segments[*segment as usize].file != self.file);
    }
}

/// Compares by number: `9` is older than `12.2.3`.
fn newer_release<'a>(one: &'a str, other: &'a str) -> &'a str {
    let parts = |release: &'a str| release.split('.').map(|part| part.parse::<u32>().unwrap_or_default());
    if parts(one).ge(parts(other)) { one } else { other }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn releases_are_compared_by_their_numbers() {
        assert_eq!(newer_release("9", "12.2.3"), "12.2.3");
        assert_eq!(newer_release("15", "12.2.3"), "15");
        assert_eq!(newer_release("", "0.48"), "0.48");
    }
}
