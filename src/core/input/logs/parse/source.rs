//! One file while it is read: from lines to events.

use super::around::{self, Entry, Said};
use super::commands::{self, Command};
use super::event::{Event, Precision, Seen, What, Who};
use super::forms::{self, Place, Values};
use super::found::Found;
use super::instant::Instant;
use super::names::{millis, number, rank};
use super::timebase::{FileClock, LineTime};
use super::writers::Writers;
use crate::input::logs::reader::{Assumed, LogLine};

/// A monitor that writes nothing for so long may have stood still.
const SILENCE: i64 = 4_000_000;
/// Mails break lines that are about so long.
const BROKEN: std::ops::RangeInclusive<usize> = 40..=100;
/// Commands that follow each other so soon belong together.
const BURST: i64 = 2_000_000;
/// The timestamps and prefixes of a record fit into this.
const RECORD_HEAD_BYTES: usize = 1_000;

pub(in crate::input) struct Source {
    file: usize,
    clock: FileClock,
    /// Who writes this log, by its name; and by what it says.
    hint: Who,
    owner: Who,
    former: Who,
    writers: Writers,
    /// Indices of events: the first of this file, the first that may lack its writer, and the first of the last line.
    start: usize,
    pending: usize,
    before: usize,
    /// The first line of the current owner, and the last line of any monitor's own log.
    first: Option<LineTime>,
    last: Option<LineTime>,
    /// The time of the previous record of any kind.
    previous: Option<Instant>,
    silence: Option<(LineTime, Instant)>,
    /// A line that a mail may have broken.
    broken: Vec<u8>,
    /// Did the owner call, and wasn't settled since?
    is_electing: bool,
    /// In a reversed log, the line that shows the owner in a quorum comes before its call.
    later_settled: Option<Event>,
    /// Commits are frequent, and only the first one after a call without a victory is informative.
    awaits_commit: bool,
    burst: Option<(usize, Instant)>,
    pub(in crate::input) lines: u64,
    pub(in crate::input) entries: u64,
    pub(in crate::input) level: i8,
    pub(in crate::input) since: &'static str,
}

impl Source {
    pub(in crate::input) fn new(file: usize, name: &str, assumed: Assumed, found: &mut Found) -> Self {
        Self {
            file,
            clock: FileClock::new(file, assumed, &found.timebase),
            hint: found.names.owner_of(name.as_bytes()),
            owner: Who::Nobody,
            former: Who::Nobody,
            writers: Writers::default(),
            start: found.events.len(),
            pending: found.events.len(),
            before: found.events.len(),
            first: None,
            last: None,
            previous: None,
            silence: None,
            broken: Vec::new(),
            is_electing: false,
            later_settled: None,
            awaits_commit: false,
            burst: None,
            lines: 0,
            entries: 0,
            level: i8::MIN,
            since: "",
        }
    }

    /// If several records ran together, the result has the time of the first and the rest of the line as its message.
    pub(in crate::input) fn line<'a>(&mut self, line: &'a [u8], found: &mut Found) -> Option<LogLine<'a>> {
        self.lines += 1;
        let Some(entry) = around::entry(line) else {
            if let Some(year) = around::year_of_journal(line) {
                self.clock.end_year = Some(year);
            } else if !self.broken.is_empty() {
                self.joined(line, found);
            }
            return None;
        };
        self.entries += 1;
        let time = self.time_of(&entry, found);
        if around::next_record(line, &entry, line.len() - entry.message.len()).is_some() {
            self.run_together(line, found);
        } else {
            self.record(time, &entry, line, found);
        }
        let is_ceph = entry.is_own || entry.said.is_some();
        Some(LogLine { at: time.at, level: entry.level, is_ceph, message: entry.message })
    }

    fn run_together(&mut self, mut rest: &[u8], found: &mut Found) {
        while !rest.is_empty() {
            let head = &rest[..rest.len().min(RECORD_HEAD_BYTES)];
            let next = around::entry(head).and_then(|it| around::next_record(rest, &it, head.len() - it.message.len()));
            let (record, after) = rest.split_at(next.filter(|next| *next > 0).unwrap_or(rest.len()));
            let record = record.strip_suffix(b"debug ").unwrap_or(record).trim_ascii_end();
            if let Some(entry) = around::entry(record) {
                let time = self.time_of(&entry, found);
                self.record(time, &entry, record, found);
            }
            rest = after;
        }
    }

    fn record(&mut self, time: LineTime, entry: &Entry<'_>, line: &[u8], found: &mut Found) {
        if found.is_full() {
            found.drop_oldest([&mut self.start, &mut self.pending]);
            self.burst = None;
        }
        self.before = found.events.len();
        self.entry(time, entry, line, found);
        self.previous = Some(time.at);
        self.broken.clear();
        if BROKEN.contains(&line.len()) {
            self.broken.extend(line);
        }
    }

    /// A line that begins no entry may go on with the one before it.
    fn joined(&mut self, line: &[u8], found: &mut Found) {
        let more = around::unquoted(line);
        if more.is_empty() || self.broken.len() > 2_000 {
            self.broken.clear();
            return;
        }
        let mut whole = std::mem::take(&mut self.broken);
        // Quoted-printable: a blank at the end, or a line that goes on.
        if whole.ends_with(b"=20") {
            whole.truncate(whole.len() - 3);
        }
        if whole.pop_if(|last| *last == b'=').is_none() {
            whole.truncate(whole.trim_ascii_end().len());
            whole.push(b' ');
        }
        whole.extend(more);
        if let Some(entry) = around::entry(&whole)
            && entry.said.is_some_and(|said| forms::read(said.place, said.text).is_some())
        {
            found.truncate(self.before);
            self.pending = self.pending.min(self.before);
            self.burst = None;
            let time = self.time_of(&entry, found);
            self.entry(time, &entry, &whole, found);
        }
        if BROKEN.contains(&line.len()) {
            self.broken = whole;
        }
    }

    fn time_of(&mut self, entry: &Entry<'_>, found: &mut Found) -> LineTime {
        self.clock.read(&entry.stamp, entry.outer.as_ref(), self.lines, &mut found.timebase)
    }

    fn entry(&mut self, time: LineTime, entry: &Entry<'_>, line: &[u8], found: &mut Found) {
        let before = self.last;
        if entry.is_own && entry.label.is_empty() {
            self.first.get_or_insert(time);
            if let Some(last) = self.last.filter(|last| time.at.since(last.at) >= SILENCE) {
                self.silence = Some((last, time.at));
            }
            self.last = Some(time);
        }
        let Some(said) = &entry.said else { return };
        let precision = match (entry.is_own, entry.stamp.has_fraction) {
            (true, _) => Precision::Daemon,
            (false, true) => Precision::Relayed,
            (false, false) => Precision::Seconds,
        };
        let blank = Event {
            at: time.at,
            segment: time.segment,
            precision,
            named: Who::Nobody,
            what: What::Runs,
            who: Who::Nobody,
            peer: Who::Nobody,
            seen: said.seen,
            is_writing: false,
            number: 0,
            list: 0,
            line: 0,
        };
        self.settle(&blank, said, line, found);
        let form = forms::read(said.place, said.text);
        let Some((form, values)) = form.filter(|(form, _)| form.means != What::Commits || self.awaits_commit) else {
            let is_other = || !matches!(self.owner, Who::Name(name) if found.names.text(name).as_bytes() == said.name);
            if said.seen == Seen::Own && !said.name.is_empty() && is_other() {
                self.identify(time, entry, What::Silent, &Values::default(), before, found);
                found.cover(self.owner, time);
                self.rank(&blank, said, found);
            } else if found.events.is_empty() && said.seen == Seen::Copy {
                self.rank(&blank, said, found);
            }
            return;
        };
        self.level = self.level.max(form.level);
        self.since = forms::newer(form.since(), self.since);
        found.names.are_ranks_old |= form.is_of_old_ranks();
        if form.means == What::Starts {
            self.silence = before.filter(|before| before.at <= time.at).map(|before| (before, time.at));
        }
        let mut named = Who::Nobody;
        if said.seen == Seen::Own {
            named = self.identify(time, entry, form.means, &values, before, found);
            if said.place != Place::Host {
                found.cover(self.owner, time);
            }
        }
        self.event(Event { what: form.means, named, ..blank }, said, &values, line, found);
    }

    /// Who writes, if that is all that a line tells.
    fn rank(&mut self, blank: &Event, said: &Said<'_>, found: &mut Found) {
        let (who, peer) = (found.names.name(said.name), rank(said.rank));
        let Who::Rank(number) = peer else { return };
        // In merged logs, the writer changes with nearly every line.
        if !self.writers.are_interleaved() || found.names.is_new_rank(who, number) {
            let who = if who == Who::Nobody { peer } else { who };
            self.push(Event { what: What::Ranked, who, peer, ..*blank }, b"", found);
        }
    }

    /// Whoever is a peon or leads after it called: its election is over, even if no line tells who won.
    fn settle(&mut self, blank: &Event, said: &Said<'_>, line: &[u8], found: &mut Found) {
        if said.state == b"electing" {
            self.begin_electing(found);
        } else if (self.is_electing || self.clock.is_reversed()) && matches!(said.state, b"peon" | b"leader") {
            let who = found.names.name(said.name);
            let peer = if said.state == b"leader" { who } else { Who::Nobody };
            let event = Event { what: What::Settled, who, named: who, peer, ..*blank };
            if self.clock.is_reversed() {
                self.later_settled = Some(event);
            } else if !self.writers.are_interleaved() || who == self.owner {
                self.push(event, line, found);
            }
            self.is_electing = false;
        }
    }

    fn begin_electing(&mut self, found: &mut Found) {
        self.is_electing = true;
        if let Some(settled) = self.later_settled.take() {
            self.push(settled, b"", found);
        }
    }

    /// Updates the owner of the log, and returns the writer that this line names.
    fn identify(
        &mut self,
        time: LineTime,
        entry: &Entry<'_>,
        means: What,
        values: &Values<'_>,
        before: Option<LineTime>,
        found: &mut Found,
    ) -> Who {
        let Some(said) = &entry.said else { return Who::Nobody };
        if means == What::Starts {
            self.leave(before, found);
        }
        let mut who = if said.name.is_empty() { rank(said.rank) } else { found.names.name(said.name) };
        let is_named = match said.place {
            Place::Cluster => matches!(means, What::Calls | What::Wins),
            place => matches!(place, Place::Daemon | Place::Host) && !values.mon.is_empty(),
        };
        if is_named {
            who = found.names.name(values.mon);
        }
        if who == Who::Nobody && !entry.label.is_empty() {
            who = found.names.owner_of(entry.label);
        }
        self.writers.note(who, self.previous, time.at);
        // A rank is the same monitor as the name before it.
        let is_owners_rank = matches!((self.owner, who), (Who::Name(_), Who::Rank(_))) && entry.label.is_empty();
        if who != Who::Nobody && who != self.owner && !is_owners_rank {
            if self.owner != Who::Nobody {
                self.leave(before, found);
            }
            self.owner = who;
            self.attribute_pending(who, found);
        }
        who
    }

    fn attribute_pending(&mut self, owner: Who, found: &mut Found) {
        let pending = std::mem::replace(&mut self.pending, found.events.len());
        found.events[pending..].iter_mut().filter(|event| event.who == Who::Owner).for_each(|event| event.who = owner);
    }

    /// What follows may be written by another: files are joined, too.
    fn leave(&mut self, last: Option<LineTime>, found: &mut Found) {
        // Who ends before it names itself is the one before, if the file's name tells nothing else.
        let named = [self.owner, self.hint, self.former].into_iter().find(|who| *who != Who::Nobody);
        let owner = named.unwrap_or_default();
        self.attribute_pending(owner, found);
        if let (Some(first), Some(last)) = (self.first.take(), last) {
            found.cover(owner, first);
            found.cover(owner, last);
        }
        self.first = self.last;
        self.former = owner;
        (self.owner, self.is_electing) = (Who::Nobody, false);
    }

    /// Completes an event with the values of its line.
    fn event(&mut self, base: Event, said: &Said<'_>, values: &Values<'_>, line: &[u8], found: &mut Found) {
        let means = base.what;
        let names = &mut found.names;
        let own = if self.owner == Who::Nobody { Who::Owner } else { self.owner };
        let who = match said.seen {
            _ if !values.mon.is_empty() => names.name(values.mon),
            Seen::Own => own,
            Seen::Copy | Seen::Late if !said.name.is_empty() => names.name(said.name),
            Seen::Copy | Seen::Late => rank(said.rank),
        };
        let mut event = Event {
            who,
            named: if values.mon.is_empty() { base.named } else { who },
            peer: match rank(values.peer) {
                // `mon.1 10.0.0.2:6789/0 clock skew …` names a rank.
                rank @ Who::Rank(_) if means == What::Skewed => rank,
                _ if values.peer.is_empty() => rank(values.from),
                _ => names.name(values.peer),
            },
            is_writing: said.is_writing,
            number: number(if values.number.is_empty() { said.epoch } else { values.number }),
            ..base
        };
        if !values.mons.is_empty() {
            event.list = names.list(values.mons, false);
        } else if !values.ranks.is_empty() {
            event.list = names.list(values.ranks, true);
        }
        match means {
            What::Calls => {
                self.awaits_commit = true;
                if said.seen == Seen::Own {
                    self.begin_electing(found);
                }
            }
            What::Wins | What::Commits => self.awaits_commit = false,
            What::Skewed | What::Future => event.number = millis(values.number),
            What::Runs if matches!(said.state, b"probing" | b"synchronizing" | b"electing") => event.what = What::Seeks,
            What::Map => event.list = names.map(values.map),
            What::Commands => match commands::read(values.text) {
                Some(Command::Map(place, name)) => {
                    event.number = place as u32;
                    event.peer = names.name(name);
                }
                Some(Command::Write(words)) => {
                    let words: Vec<u8> = words.iter().map(|byte| if *byte == b' ' { b'_' } else { *byte }).collect();
                    return self.write(
                        Event { what: What::Writes, number: 1, peer: Who::Nobody, ..event },
                        &words,
                        found,
                    );
                }
                None => return,
            },
            What::Starts if found.release.as_ref().is_none_or(|(at, _)| *at <= event.at) => {
                let version = values.text.split(|byte| *byte == b' ').next().unwrap_or_default();
                found.release = Some((event.at, String::from_utf8_lossy(&version[..version.len().min(20)]).into()));
            }
            _ => {}
        }
        self.learn(&event, said, values, found);
        if means != What::Ranked {
            self.push(event, line, found);
        }
    }

    /// A command that writes; those that follow at once are counted only.
    fn write(&mut self, mut event: Event, words: &[u8], found: &mut Found) {
        event.list = found.names.list(words, false);
        if let Some((place, last)) = &mut self.burst
            && let Some(first) = found.events.get_mut(*place)
            && first.what == What::Writes
            && first.list == event.list
            && event.at.since(*last) < BURST
        {
            first.number += 1;
            *last = event.at;
            return;
        }
        self.burst = self.push(event, words, found).then(|| (found.events.len() - 1, event.at));
    }

    /// Which rank belongs to which name.
    fn learn(&mut self, event: &Event, said: &Said<'_>, values: &Values<'_>, found: &mut Found) {
        let names = &mut found.names;
        let mut pairs: Vec<(Who, Who)> = Vec::new();
        if !said.name.is_empty() {
            pairs.push((names.name(said.name), rank(said.rank)));
        } else if said.seen == Seen::Copy && matches!(event.what, What::Calls | What::Wins) && values.mon != said.rank {
            pairs.push((event.who, rank(said.rank)));
        }
        if !values.peer.is_empty() && !values.from.is_empty() {
            pairs.push((event.peer, rank(values.from)));
        }
        if !values.rank.is_empty() {
            pairs.push((event.who, rank(values.rank)));
        }
        if !values.mons.is_empty() && !values.ranks.is_empty() {
            let ranks = names.list(values.ranks, true);
            pairs.extend(names.members(event.list).iter().copied().zip(names.members(ranks).iter().copied()));
        }
        for (who, rank) in pairs {
            let Who::Rank(place) = rank else { continue };
            if matches!(who, Who::Name(_)) && found.names.is_new_rank(who, place) {
                let event = Event { what: What::Ranked, who, peer: rank, number: 0, list: 0, ..*event };
                self.push(event, b"", found);
            }
        }
    }

    /// Returns whether the event was kept.
    fn push(&mut self, event: Event, line: &[u8], found: &mut Found) -> bool {
        if event.seen == Seen::Own
            && event.what != What::Ranked
            && let Some((LineTime { at, segment }, until)) = self.silence.take()
        {
            let number = u32::try_from(until.since(at) / 1_000_000).unwrap_or(u32::MAX);
            let (what, named, peer) = (What::Silent, Who::Nobody, Who::Nobody);
            found.push(Event { at, segment, what, named, peer, number, list: 0, ..event }, self.file, self.lines, b"");
        }
        found.push(event, self.file, self.lines, line)
    }

    /// Returns whether the file has its newest line first.
    pub(in crate::input) fn end(&mut self, found: &mut Found) -> bool {
        self.leave(self.last, found);
        self.clock.finish(&mut found.timebase);
        if self.writers.are_interleaved() {
            self.forget_inferred_writers(found);
        }
        self.clock.is_reversed()
    }

    /// In merged logs, a line that names no monitor could be from any, and so could a silence.
    fn forget_inferred_writers(&self, found: &mut Found) {
        let own = |event: &&mut Event| event.seen == Seen::Own && event.what != What::Ranked;
        for event in found.events[self.start..].iter_mut().filter(own) {
            if !matches!(event.named, Who::Rank(rank) if !found.names.has_rank(rank)) {
                event.who = event.named;
            }
        }
        let segments = &found.timebase.segments;
        found.coverage.retain(|(segment, _), _| segments[*segment as usize].file != self.file);
    }
}
