//! One file while it is read: from lines to events.

use crate::input::logs::parse::around::{self, Entry, Said};
use crate::input::logs::parse::commands::{self, Command};
use crate::input::logs::parse::event::{Event, Seen, What, Who};
use crate::input::logs::parse::forms::{self, Place, Values};
use crate::input::logs::parse::instant::Instant;
use crate::input::logs::parse::kept::Kept;
use crate::input::logs::parse::names::{Names, number, rank};
use crate::input::logs::parse::stamp::Stamp;
use crate::input::logs::reader::{Assumed, LogLine};

/// A monitor that writes nothing for so long may have stood still.
const SILENCE: i64 = 4_000_000;
/// Mails break lines that are about so long.
const BROKEN: std::ops::RangeInclusive<usize> = 40..=100;
/// Commands that follow each other so soon belong together.
const BURST: i64 = 2_000_000;
/// The year runs over when the clock jumps back by so much.
const NEW_YEAR: i64 = 300 * 86_400_000_000;

/// What all files fill together.
#[derive(Default)]
pub(in crate::input) struct Found {
    pub(in crate::input) events: Vec<Event>,
    pub(in crate::input) names: Names,
    pub(in crate::input) kept: Kept,
    /// Each monitor's own log: from when to when.
    pub(in crate::input) logs: Vec<(Who, Instant, Instant)>,
    pub(in crate::input) releases: Vec<(Instant, String)>,
}

impl Found {
    /// A monitor's own log has these instants.
    fn covers(&mut self, who: Who, from: Instant, to: Instant) {
        match self.logs.iter_mut().find(|(known, ..)| *known == who) {
            Some((_, first, last)) => (*first, *last) = (from.min(*first), to.max(*last)),
            None => self.logs.push((who, from, to)),
        }
    }
}

pub(in crate::input) struct Source {
    pub(in crate::input) file: u16,
    /// Who writes this log, by its name; and by what it says.
    hint: Who,
    owner: Who,
    former: Who,
    /// Events of a writer that isn't known yet.
    pending: Vec<usize>,
    first: Option<Instant>,
    last: Option<Instant>,
    silence: Option<(Instant, Instant)>,
    /// A line that a mail may have broken, and how many events there were before it.
    broken: Vec<u8>,
    before: usize,
    /// The year that lines without one are in, and where this file's events begin.
    assumed: Assumed,
    start: usize,
    latest: Option<Instant>,
    /// Minutes east of Greenwich, where lines with two times tell.
    zone: Option<i64>,
    /// Did the owner call, and wasn't settled since?
    is_electing: bool,
    burst: Option<(usize, Instant)>,
    pub(in crate::input) lines: u64,
    pub(in crate::input) entries: u64,
    pub(in crate::input) level: i8,
    pub(in crate::input) since: &'static str,
    pub(in crate::input) lacks_zone: bool,
    pub(in crate::input) lacks_year: bool,
    pub(in crate::input) from: Option<Instant>,
    pub(in crate::input) to: Option<Instant>,
}

impl Source {
    pub(in crate::input) fn new(file: u16, name: &str, assumed: Assumed, found: &mut Found) -> Self {
        Self {
            file,
            hint: found.names.owner_of(name.as_bytes()),
            owner: Who::Nobody,
            former: Who::Nobody,
            pending: Vec::new(),
            first: None,
            last: None,
            silence: None,
            broken: Vec::new(),
            before: found.events.len(),
            assumed,
            start: found.events.len(),
            latest: None,
            zone: None,
            is_electing: false,
            burst: None,
            lines: 0,
            entries: 0,
            level: i8::MIN,
            since: "",
            lacks_zone: false,
            lacks_year: false,
            from: None,
            to: None,
        }
    }

    pub(in crate::input) fn line<'a>(&mut self, line: &'a [u8], found: &mut Found) -> Option<LogLine<'a>> {
        self.lines += 1;
        if let Some(entry) = around::entry(line) {
            self.before = found.events.len();
            self.entries += 1;
            let at = self.instant_of(&entry, found);
            self.entry(at, &entry, line, found);
            self.broken.clear();
            if BROKEN.contains(&line.len()) {
                self.broken.extend(line);
            }
            let is_ceph = entry.is_own || entry.said.is_some();
            return Some(LogLine { at, level: entry.level, is_ceph, message: entry.message });
        } else if let Some(year) = around::year_of_journal(line) {
            self.assumed.year = year;
        } else if !self.broken.is_empty() {
            self.joined(line, found);
        }
        None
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
            whole.push(b' ');
        }
        whole.extend(more);
        if let Some(entry) = around::entry(&whole)
            && entry.said.is_some_and(|said| forms::read(said.place, said.text).is_some())
        {
            found.events.truncate(self.before);
            self.pending.retain(|event| *event < self.before);
            self.burst = None;
            let at = self.instant_of(&entry, found);
            self.entry(at, &entry, &whole, found);
        }
        if BROKEN.contains(&line.len()) {
            self.broken = whole;
        }
    }

    fn instant_of(&mut self, entry: &Entry<'_>, found: &mut Found) -> Instant {
        if self.zone.is_none()
            && let Some(zone) = entry.outer.and_then(|outer| zone(&outer, &entry.stamp))
        {
            self.learn_zone(zone, entry.stamp.at.year(), found);
        }
        self.instant(&entry.stamp, found)
    }

    fn entry(&mut self, at: Instant, entry: &Entry<'_>, line: &[u8], found: &mut Found) {
        self.from = Some(self.from.map_or(at, |from| from.min(at)));
        self.to = Some(self.to.map_or(at, |to| to.max(at)));
        let before = self.last;
        if entry.is_own && entry.label.is_empty() {
            self.first.get_or_insert(at);
            if let Some(last) = self.last.filter(|last| at.since(*last) >= SILENCE) {
                self.silence = Some((last, at));
            }
            self.last = Some(at);
        }
        let Some(said) = &entry.said else { return };
        self.settle(at, said, line, found);
        let Some((form, values)) = forms::read(said.place, said.text) else {
            let is_other = || !matches!(self.owner, Who::Name(name) if found.names.text(name).as_bytes() == said.name);
            if said.seen == Seen::Own && !said.name.is_empty() && is_other() {
                self.identify(entry, said, What::Silent, &Values::default(), before, found);
                found.covers(self.owner, at, at);
                self.rank(at, said, found);
            } else if found.events.is_empty() && said.seen == Seen::Copy {
                self.rank(at, said, found);
            }
            return;
        };
        self.level = self.level.max(form.level);
        self.since = forms::newer(form.since(), self.since);
        found.names.are_ranks_old |= form.is_of_old_ranks();
        if form.means == What::Starts {
            self.silence = before.map(|before| (before, at));
        }
        if said.seen == Seen::Own {
            self.identify(entry, said, form.means, &values, before, found);
            if self.owner != Who::Nobody && said.place != Place::Host {
                found.covers(self.owner, at, at);
            }
        }
        self.event(at, said, form.means, &values, line, found);
    }

    /// Who writes, if that is all that a line tells.
    fn rank(&mut self, at: Instant, said: &Said<'_>, found: &mut Found) {
        let (who, peer) = (found.names.name(said.name), rank(said.rank));
        let who = if who == Who::Nobody { peer } else { who };
        if peer != Who::Nobody {
            let (what, seen) = (What::Ranked, said.seen);
            self.push(Event { at, what, who, peer, seen, is_writing: false, number: 0, list: 0, line: 0 }, b"", found);
        }
    }

    /// Whoever is a peon or leads after it called: its election is over, even if no line tells who won.
    fn settle(&mut self, at: Instant, said: &Said<'_>, line: &[u8], found: &mut Found) {
        self.is_electing |= said.state == b"electing";
        if self.is_electing && matches!(said.state, b"peon" | b"leader") {
            self.is_electing = false;
            let who = found.names.name(said.name);
            let peer = if said.state == b"leader" { who } else { Who::Nobody };
            let (what, seen) = (What::Settled, Seen::Own);
            self.push(Event { at, what, who, peer, seen, is_writing: false, number: 0, list: 0, line: 0 }, line, found);
        }
    }

    /// What came before was written in the same zone and year.
    fn learn_zone(&mut self, zone: i64, year: i64, found: &mut Found) {
        let (lacked_year, east) = (self.lacks_year, self.assumed.zone - zone);
        let moved = |at: Instant| if lacked_year { at.in_year(year) } else { at }.plus(east * 60_000_000);
        if self.lacks_zone {
            found.events[self.start..].iter_mut().for_each(|event| event.at = moved(event.at));
            for at in [&mut self.from, &mut self.to, &mut self.first, &mut self.last, &mut self.latest] {
                *at = at.map(moved);
            }
        }
        self.zone = Some(zone);
        (self.lacks_zone, self.lacks_year) = (false, false);
    }

    /// In UTC as far as the stamp tells.
    fn instant(&mut self, stamp: &Stamp, found: &mut Found) -> Instant {
        self.lacks_zone |= !stamp.has_zone && self.zone.is_none();
        let zone = if stamp.has_zone { 0 } else { self.zone.unwrap_or(self.assumed.zone) * 60_000_000 };
        if stamp.has_year {
            self.assumed.year = stamp.at.year();
            return stamp.at.plus(-zone);
        }
        self.lacks_year |= self.zone.is_none();
        let mut at = stamp.at.in_year(self.assumed.year).plus(-zone);
        if let Some(latest) = self.latest.filter(|latest| latest.since(at) > NEW_YEAR) {
            // The year given is that of the end: what came before was written in the one before.
            for event in &mut found.events[self.start..] {
                event.at = event.at.in_year(event.at.year() - 1);
            }
            let earlier = |at: Option<Instant>| at.map(|at| at.in_year(at.year() - 1));
            (self.from, self.to, self.first, self.last) =
                (earlier(self.from), earlier(self.to), earlier(self.first), earlier(self.last));
            self.silence = None;
            at = stamp.at.in_year(latest.year()).plus(-zone);
        }
        self.latest = Some(at);
        at
    }

    /// Who writes here: the monitor itself says so in most lines.
    fn identify(
        &mut self,
        entry: &Entry<'_>,
        said: &Said<'_>,
        means: What,
        values: &Values<'_>,
        before: Option<Instant>,
        found: &mut Found,
    ) {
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
        if who == Who::Nobody || who == self.owner {
            return;
        }
        // A rank is the same monitor as the name before it.
        if matches!((self.owner, who), (Who::Name(_), Who::Rank(_))) && entry.label.is_empty() {
            return;
        }
        if self.owner != Who::Nobody {
            self.leave(before, found);
        }
        self.owner = who;
        for event in self.pending.drain(..) {
            if let Some(event) = found.events.get_mut(event) {
                event.who = who;
            }
        }
    }

    /// What follows may be written by another: files are joined, too.
    fn leave(&mut self, last: Option<Instant>, found: &mut Found) {
        // Who ends before it names itself is the one before, if the file's name tells nothing else.
        let named = [self.owner, self.hint, self.former].into_iter().find(|who| *who != Who::Nobody);
        let owner = named.unwrap_or_default();
        for event in self.pending.drain(..) {
            if let Some(event) = found.events.get_mut(event) {
                event.who = owner;
            }
        }
        if let (Some(first), Some(last)) = (self.first.take(), last) {
            found.covers(owner, first.min(last), last);
        }
        self.first = self.last;
        self.former = owner;
        (self.owner, self.is_electing) = (Who::Nobody, false);
    }

    fn event(
        &mut self,
        at: Instant,
        said: &Said<'_>,
        means: What,
        values: &Values<'_>,
        line: &[u8],
        found: &mut Found,
    ) {
        let names = &mut found.names;
        let own = if self.owner == Who::Nobody { Who::Owner } else { self.owner };
        let who = match said.seen {
            _ if !values.mon.is_empty() => names.name(values.mon),
            Seen::Own => own,
            Seen::Copy | Seen::Late if !said.name.is_empty() => names.name(said.name),
            Seen::Copy | Seen::Late => rank(said.rank),
        };
        let mut event = Event {
            at,
            what: means,
            who,
            peer: match rank(values.peer) {
                // `mon.1 10.0.0.2:6789/0 clock skew …` names a rank.
                rank @ Who::Rank(_) if means == What::Skewed => rank,
                _ if values.peer.is_empty() => rank(values.from),
                _ => names.name(values.peer),
            },
            seen: said.seen,
            is_writing: said.is_writing,
            number: number(if values.number.is_empty() { said.epoch } else { values.number }),
            list: 0,
            line: 0,
        };
        if !values.mons.is_empty() {
            event.list = names.list(values.mons, false);
        } else if !values.ranks.is_empty() {
            event.list = names.list(values.ranks, true);
        }
        match means {
            What::Calls => self.is_electing |= said.seen == Seen::Own,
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
            What::Starts => {
                let version = values.text.split(|byte| *byte == b' ').next().unwrap_or_default();
                found.releases.push((at, String::from_utf8_lossy(&version[..version.len().min(20)]).into_owned()));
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
        self.burst = Some((found.events.len(), event.at));
        self.push(event, words, found);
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

    fn push(&mut self, event: Event, line: &[u8], found: &mut Found) {
        if event.seen == Seen::Own
            && event.what != What::Ranked
            && let Some((since, until)) = self.silence.take()
        {
            let seconds = u32::try_from(until.since(since) / 1_000_000).unwrap_or(u32::MAX);
            let silent = Event { at: since, what: What::Silent, peer: Who::Nobody, number: seconds, list: 0, ..event };
            self.push(silent, b"", found);
        }
        if !found.kept.has_room() {
            return;
        }
        if event.who == Who::Owner {
            self.pending.push(found.events.len());
        }
        let line = found.kept.keep(self.file, self.lines, line);
        found.events.push(Event { line, ..event });
    }

    pub(in crate::input) fn end(&mut self, found: &mut Found) {
        self.leave(self.last, found);
    }
}

/// How far the outer time's zone is east of Greenwich, in minutes: zones differ by quarters of an hour.
fn zone(outer: &Stamp, own: &Stamp) -> Option<i64> {
    const QUARTER: i64 = 900_000_000;
    if outer.has_zone || !own.has_zone {
        return None;
    }
    let outer = if outer.has_year { outer.at } else { outer.at.in_year(own.at.year()) };
    let quarters = (outer.since(own.at) + QUARTER / 2).div_euclid(QUARTER);
    (-48..=56).contains(&quarters).then_some(quarters * 15)
}
