//! Scans every line of every file for the messages in `table.rs`, and for the monitors' states.

mod names;
mod parse;
mod states;
mod table;
mod tally;
mod writers;

use std::collections::BTreeMap;
use std::sync::LazyLock;

use aho_corasick::{AhoCorasick, AhoCorasickKind, MatchKind};

use super::detail::{self, Detail};
use super::logs::{Instant, LogLine};
use super::observation::{Fact, Message, Observation, Period, Source};
use crate::mon::State;
pub(super) use names::{is_other_daemons_log, of_file as parse_file_name, restore_at_sign};
use parse::{About, Hit, Parsed};
use states::States;
use table::{HARMLESS, ROWS, Subject};
use tally::Tally;
use writers::{UNKNOWN, UNKNOWN_DAEMON, Writers};

/// Faults are logged at the default debug levels, so higher levels need no search.
const MAX_SEARCHED_LEVEL: i8 = 1;
/// RocksDB logs its errors at this level.
const MAX_SEARCHED_ROCKSDB_LEVEL: i8 = 3;
/// Mail programs wrap lines at about these lengths.
const WRAPPED_LENGTHS: std::ops::RangeInclusive<usize> = 40..=132;
/// Damaged logs can name any number of monitors.
const MAX_MONITORS: usize = 256;
const MAX_JOINED_BYTES: usize = 2_000;
const MAX_EXCERPT_CHARS: usize = 160;
const OTHER_DAEMONS: [&str; 9] =
    ["ceph-osd", "ceph-mgr", "ceph-mds", "radosgw", "-osd-", "-mgr-", "@osd.", "@mgr.", "@mds."];
const OTHER_PREFIXES: [&str; 6] = ["osd.", "mds.", "mgr", "bluestore(", "bluefs ", "bdev("];
/// Programs under whose name the journal has lines by or about a monitor, besides those with `mon` in their name.
const JOURNAL_PROGRAMS: [&str; 7] = ["systemd", "bash", "sh", "podman", "docker", "dockerd", "cephadm"];
/// Parsing a hit reads the whole line, and a paste that has lost its line breaks is one line.
const MAX_HITS_PER_LINE: usize = 256;
/// When time goes back so far, another monitor's log begins: the files were concatenated.
const MIN_REWIND_US: i64 = 5_000_000;

static SEARCHER: LazyLock<AhoCorasick> = LazyLock::new(|| {
    let mut builder = AhoCorasick::builder();
    builder.match_kind(MatchKind::LeftmostLongest).kind(Some(AhoCorasickKind::DFA));
    builder.build(ROWS.iter().map(|row| row.0)).expect("the table is within the automaton's limits")
});

#[derive(Clone, Copy, Default)]
struct Position {
    line: u64,
    at: Option<Instant>,
    is_error: bool,
}

/// The scanner for one file.
#[derive(Default)]
pub(super) struct Scanner {
    file: usize,
    found: Tally,
    writers: Writers,
    states: States,
    /// The rank that each monitor logged last.
    ranks: BTreeMap<String, u8>,
    /// The period of the lines that a daemon wrote itself.
    own_lines: Option<Period>,
    /// The period of the lines with each monitor's prefix.
    prefixed_lines: BTreeMap<String, Period>,
    /// A line that the next one may continue.
    held: Option<(Position, Vec<u8>)>,
    /// The last prefix on a debug line, and the last line that repeated it.
    debug_prefix: Vec<u8>,
    debug_position: Option<Position>,
    last_at: Option<Instant>,
    /// The first two hosts on which a monitor wrote to the journal.
    hosts: Vec<String>,
}

pub(super) struct Scanned {
    pub observations: Vec<Observation>,
    pub ranks: BTreeMap<String, u8>,
    /// The only host in a journal. Its monitor is often named after it.
    pub host: Option<String>,
    /// Whether a line names the monitor that wrote it, so that the file's name was not needed.
    pub has_named_writer: bool,
}

impl Scanner {
    pub fn new(file: usize) -> Self {
        Self { file, ..Self::default() }
    }

    pub fn line(&mut self, number: u64, line: &[u8], entry: Option<&LogLine<'_>>) {
        let Some(entry) = entry.filter(|entry| entry.is_ceph || starts_with_time(line)) else {
            return self.untimed(number, line);
        };
        self.release();
        let position = Position { line: number, at: Some(entry.at), is_error: entry.level == Some(-1) };
        if entry.level.is_some() {
            if self.last_at.replace(entry.at).is_some_and(|last| last.since(entry.at) > MIN_REWIND_US) {
                self.release_debug_line();
                self.writers.end_log(&mut self.found);
            }
            self.own_lines = Some(self.own_lines.map_or(Period::at(entry.at), |it| it.union(Period::at(entry.at))));
        }
        let limit =
            if entry.message.starts_with(b"rocksdb:") { MAX_SEARCHED_ROCKSDB_LEVEL } else { MAX_SEARCHED_LEVEL };
        if entry.level.is_some_and(|level| level > limit) {
            return self.debug_line(position, entry.message);
        }
        // The messenger's trace of every message.
        if entry.level == Some(1) && entry.message.starts_with(b"--") {
            return;
        }
        self.release_debug_line();
        if !self.note_journal_source(line) {
            return;
        }
        // `grep`, `kubectl --prefix` and the journal may name the monitor before the timestamp.
        let front = &line[..line.len().saturating_sub(entry.message.len())];
        if !front.first().is_some_and(u8::is_ascii_digit) {
            let front = String::from_utf8_lossy(front);
            if OTHER_DAEMONS.iter().any(|daemon| front.contains(daemon)) {
                return;
            }
            if let Some(name) = names::in_line(&front) {
                self.writers.named(name, &mut self.found);
            }
        }
        if WRAPPED_LENGTHS.contains(&line.len()) {
            self.held = Some((position, entry.message.to_vec()));
        } else {
            self.scan(position, entry.message);
        }
    }

    /// Returns `false` for a journal line that cannot concern a monitor.
    fn note_journal_source(&mut self, line: &[u8]) -> bool {
        let Some((host, program)) = names::journal_source(line) else { return true };
        let host = host.split('.').next().unwrap_or(host);
        if program.contains("mon") && self.hosts.len() < 2 && self.hosts.iter().all(|known| known != host) {
            self.hosts.push(host.to_owned());
        }
        program.contains("mon") || JOURNAL_PROGRAMS.contains(&program)
    }

    fn untimed(&mut self, number: u64, line: &[u8]) {
        let text = String::from_utf8_lossy(line);
        let text = text.trim_start_matches(|c: char| c == '>' || c.is_whitespace()).trim_end();
        let is_heading = names::is_heading(text);
        // A frame of a backtrace.
        if text.contains("Monitor::") || text.contains("Paxos::") {
            self.writers.has_monitor_code = true;
        }
        if let Some((_, held)) = self.held.as_mut().filter(|_| !is_heading && !text.is_empty()) {
            held.push(b' ');
            held.extend(text.as_bytes());
            if !WRAPPED_LENGTHS.contains(&line.len()) || held.len() > MAX_JOINED_BYTES {
                self.release();
            }
            return;
        }
        self.release();
        self.release_debug_line();
        if is_heading {
            self.writers.end_part(&mut self.found);
            if let Some(name) = names::in_line(text) {
                self.writers.named(name, &mut self.found);
            }
            // Searching for a message is not finding it.
            if text.contains("grep ") {
                return;
            }
        }
        let position = Position { line: number, ..Position::default() };
        // A wrapped list of monitors.
        if text.ends_with(',') && text.contains(" mon.") && !text.starts_with('"') {
            self.held = Some((position, text.into()));
        } else {
            self.scan(position, text.as_bytes());
        }
    }

    fn release(&mut self) {
        if let Some((position, text)) = self.held.take() {
            self.scan(position, text.trim_ascii_start());
        }
    }

    /// Debug lines are most of a large log, so one that repeats the last prefix only moves a position.
    fn debug_line(&mut self, position: Position, message: &[u8]) {
        if !message.starts_with(b"mon.") {
            return;
        }
        if !self.debug_prefix.is_empty() && message.starts_with(&self.debug_prefix) {
            self.debug_position = Some(position);
            return;
        }
        self.release_debug_line();
        let Some(end) = memchr::memchr(b')', message) else { return };
        self.debug_prefix.clear();
        self.debug_prefix.extend(&message[..=end]);
        self.note_prefix(position, &String::from_utf8_lossy(&message[..=end]));
    }

    fn release_debug_line(&mut self) {
        if let Some(position) = self.debug_position.take() {
            let prefix = String::from_utf8_lossy(&self.debug_prefix).into_owned();
            self.note_prefix(position, &prefix);
        }
        self.debug_prefix.clear();
    }

    /// Returns the monitor's name if the line has a prefix.
    fn note_prefix<'a>(&mut self, position: Position, text: &'a str) -> Option<&'a str> {
        let prefix = names::prefix(text)?;
        if prefix.state.is_some_and(State::in_quorum) {
            self.writers.see_member();
        }
        self.writers.named(prefix.name, &mut self.found);
        self.note_monitor(prefix.name, prefix.rank, position.at);
        // After any Paxos timeout, the monitor leaves the quorum and probes.
        let has_left = text.contains("-- calling new election") || text.contains("timeout, calling fresh election");
        match prefix.state {
            Some(_) if has_left => self.note_state(position, prefix.name, State::Probing, text),
            Some(state) => self.note_state(position, prefix.name, state, prefix.text),
            None => self.states.interrupt(prefix.name, &mut self.found),
        }
        Some(prefix.name)
    }

    fn note_monitor(&mut self, name: &str, rank: Option<u8>, at: Option<Instant>) {
        if self.ranks.len().max(self.prefixed_lines.len()) >= MAX_MONITORS {
            return;
        }
        if let Some(rank) = rank.filter(|rank| self.ranks.get(name) != Some(rank)) {
            self.ranks.insert(name.to_owned(), rank);
        }
        match (self.prefixed_lines.get_mut(name), at.map(Period::at)) {
            (Some(period), Some(line)) => *period = period.union(line),
            (None, Some(line)) => _ = self.prefixed_lines.insert(name.to_owned(), line),
            (_, None) => {}
        }
    }

    fn note_state(&mut self, position: Position, name: &str, state: State, text: &str) {
        let source = || Source { file: self.file, line: position.line, text: excerpt(text), summary: state.name() };
        self.states.see(name, state, position.at, &source, &mut self.found);
    }

    /// Notes the states that lines without a prefix imply.
    fn note_implied_state(&mut self, position: Position, text: &str) {
        if let Some(epoch) = after(text, "init, last seen epoch ") {
            let Some(name) = self.writers.current().map(str::to_owned) else { return };
            // An even epoch means that the previous election had a winner.
            if epoch.trim_end().ends_with(['0', '2', '4', '6', '8']) {
                self.states.interrupt(&name, &mut self.found);
            }
            self.note_state(position, &name, State::Electing, text);
        } else if let Some(message) = after(text, "log [INF] : mon.") {
            let Some((name, rest)) = message.split_once(' ').filter(|(name, _)| names::list(name) == [*name]) else {
                return;
            };
            if rest.starts_with("calling") {
                self.writers.named(name, &mut self.found);
                self.note_monitor(name, None, position.at);
                self.note_state(position, name, State::Electing, text);
            } else if rest.starts_with("is new leader") {
                self.note_monitor(name, None, position.at);
                self.note_state(position, name, State::Leader, text);
            }
        } else if text.starts_with("mon.") && ["] osdmap e", "] pgmap v"].iter().any(|map| text.contains(map)) {
            // Only the leader logs map updates.
            if let Some(author) = names::author(text) {
                self.note_state(position, &author, State::Leader, text);
            }
        }
    }

    fn scan(&mut self, position: Position, message: &[u8]) {
        let text = String::from_utf8_lossy(message);
        let text = text.as_ref();
        let mut hits = SEARCHER.find_iter(text).take(MAX_HITS_PER_LINE).peekable();
        let is_start = hits.peek().is_some_and(|hit| ROWS[hit.pattern()].0.starts_with("process ceph-mon"));
        if is_start {
            self.writers.start_process(&mut self.found);
        }
        let mut writer = self.note_prefix(position, text);
        self.note_implied_state(position, text);
        let mut is_understood = false;
        for hit in hits {
            let (summary, message, subject) = ROWS[hit.pattern()];
            let (before, after) = (&text[..hit.start()], &text[hit.end()..]);
            let parsed = match subject {
                Subject::Writer => Some(parse::plain(message, parse::writer())),
                Subject::Daemon => Some(parse::plain(message, About::Daemon)),
                Subject::Parsed(parse) => {
                    parse(&Hit { line: text, before, after, is_logged: position.at.is_some() }, message)
                }
            };
            let Some(parsed) = parsed else { continue };
            is_understood = true;
            // The rest of the line quotes the check that has cleared.
            let is_last = matches!(parsed.fact, Fact::Message(Message::Cleared, Some(_)));
            if writer.is_none() && !matches!(parsed.about, About::Monitors(_)) {
                writer = names::in_line(text).inspect(|name| self.writers.named(name, &mut self.found));
            }
            self.record(parsed, position, (text, hit.start(), summary), writer);
            if is_last {
                break;
            }
        }
        if is_understood {
            return;
        }
        let general = detail::classify(text, position.is_error)
            .map(|form| parse::plain(form.message, if form.is_monitors { parse::writer() } else { About::Daemon }));
        let parsed = general.or_else(|| position.is_error.then(|| parse::plain(Message::Unrecognized, About::Daemon)));
        if let Some(parsed) = parsed.filter(|_| !HARMLESS.iter().any(|words| text.contains(words))) {
            self.record(parsed, position, (text, 0, ""), writer);
        }
    }

    fn record(&mut self, parsed: Parsed, position: Position, quote: (&str, usize, &'static str), writer: Option<&str>) {
        let (text, offset, summary) = quote;
        let is_of_other_daemon = || OTHER_DAEMONS.iter().any(|daemon| text[..offset].contains(daemon));
        let (first, rest) = match parsed.about {
            About::Monitors(monitors) => (None, monitors),
            About::Writer { peers } => (Some(writer.unwrap_or(UNKNOWN)), peers),
            About::Daemon if is_of_other_daemon() || OTHER_PREFIXES.iter().any(|it| text.starts_with(it)) => return,
            About::Daemon if ["ceph-mon", "src/mon/"].iter().any(|it| text[..offset].contains(it)) => {
                (Some(writer.unwrap_or(UNKNOWN)), Vec::new())
            }
            About::Daemon => (Some(writer.unwrap_or(UNKNOWN_DAEMON)), Vec::new()),
        };
        let monitors: Vec<String> = first.map(str::to_owned).into_iter().chain(rest).collect();
        let source = Source { file: self.file, line: position.line, text: excerpt(around(text, offset)), summary };
        let mut observation = Observation::new(parsed.fact, monitors, source);
        observation.detail = Detail::parse(&observation.fact, text);
        observation.period = position.at.map(Period::at);
        observation.reporter = writer.map(str::to_owned).or_else(|| names::author(text));
        if first.is_some() && writer.is_none() {
            return self.writers.defer(observation);
        }
        // A unit's or pod's line also tells whose lines surround it.
        if let Some(name) = names::in_line(text).filter(|name| observation.monitors == [*name]) {
            self.writers.named(name, &mut self.found);
        }
        self.found.add(observation);
    }

    /// `named_by_file` is the monitor in the file's name. A line whose writer stays unknown has an empty name.
    pub fn finish(mut self, named_by_file: Option<&str>) -> Scanned {
        self.release();
        self.release_debug_line();
        self.states.finish(&mut self.found);
        let has_named_writer = self.writers.has_any();
        let owner = self.writers.finish(named_by_file, &mut self.found);
        let mut observations: Vec<Observation> = self.found.drain().collect();
        self.prefixed_lines.extend(owner.zip(self.own_lines));
        for (name, period) in self.prefixed_lines {
            let log = Observation::new(Fact::Log, vec![name], Source { file: self.file, ..Source::default() });
            observations.push(Observation { period: Some(period), ..log });
        }
        Scanned {
            observations,
            ranks: self.ranks,
            host: self.hosts.pop().filter(|_| self.hosts.is_empty()),
            has_named_writer,
        }
    }
}

/// `contains` rejects a line much faster than `split_once` does.
fn after<'a>(text: &'a str, words: &str) -> Option<&'a str> {
    text.contains(words).then(|| text.split_once(words))?.map(|(_, rest)| rest)
}

/// Status output has times within its lines: `Active: failed since Tue 2026-03-01 10:00:00 UTC`.
fn starts_with_time(line: &[u8]) -> bool {
    let text = line.trim_ascii_start();
    let text = &text[text.iter().take_while(|byte| b"> [".contains(byte)).count()..];
    text.iter().take(8).any(u8::is_ascii_digit) && !text.starts_with(b"mon.") || text.starts_with(b"debug ")
}

/// The part of a line that shows the match at `offset`, without the headers of the cluster log and the journal.
fn around(text: &str, offset: usize) -> &str {
    let header = ["] : ", "[WRN] ", "[ERR] ", "[INF] ", "[DBG] ", "]: "].iter().find_map(|end| {
        let at = text[..offset].rfind(end)?;
        Some(at + end.len())
    });
    let start = header.unwrap_or_default().max(offset.saturating_sub(MAX_EXCERPT_CHARS * 2 / 3));
    (start..=offset).find_map(|start| text.get(start..)).unwrap_or(text)
}

pub(super) fn excerpt(text: &str) -> String {
    let text = text.trim();
    match text.char_indices().nth(MAX_EXCERPT_CHARS) {
        Some((end, _)) => format!("{} ...", text[..end].trim_end()),
        None => text.to_owned(),
    }
}
