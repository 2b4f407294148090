//! Follows each monitor's state and rank through the lines of one file.

use std::collections::BTreeMap;

use super::blocks::BlockTracker;
use super::event::{EventKind, Provenance};
use super::mentions;
use super::names::parse_number;
use super::parser::Record;
use super::tally::ObservationSet;
use crate::input::detail::Detail;
use crate::input::excerpt::excerpt;
use crate::input::logs::Instant;
use crate::input::observation::{Fact, Message, Observation, Period, Source};
use crate::mon::State;

/// Maximum gap between the log lines of one election. An electing monitor logs every 5 s, and a peon does not log that
/// an election ended, so a longer gap is treated as a new election.
const MAX_ELECTION_GAP_US: i64 = 15_000_000;
/// Maximum time by which a line can be older than the one above it, because several threads write to the log.
const MAX_LINE_DISORDER_US: i64 = 1_000_000;
/// Maximum number of monitors to track. This bounds memory use on damaged logs.
const MAX_MONITORS: usize = 256;

#[derive(Clone, Copy)]
struct LinePosition {
    line_number: u64,
    at: Option<Instant>,
}

#[derive(Default)]
pub(super) struct StateTracker {
    file_index: usize,
    current_states: BTreeMap<String, Observation>,
    past_states: ObservationSet,
    /// When each monitor began synchronizing. The time is kept while it probes, because a failed attempt returns to
    /// probing.
    sync_starts: BTreeMap<String, Instant>,
    ranks: BTreeMap<String, u8>,
    /// The period covered by all lines that a daemon wrote.
    daemon_period: Option<Period>,
    /// The period covered by the lines that name each monitor.
    period_by_monitor: BTreeMap<String, Period>,
    /// The monitor prefix of the latest debug line.
    debug_prefix: Vec<u8>,
    /// The position of the latest line that repeated `debug_prefix`.
    last_prefix_repeat: Option<LinePosition>,
}

impl StateTracker {
    pub fn new(file_index: usize) -> Self {
        Self { file_index, ..Self::default() }
    }

    #[inline]
    pub fn add_record(&mut self, record: &Record<'_>, blocks: &BlockTracker, is_reversed: bool) {
        let position = LinePosition { line_number: record.line_number, at: record.at() };
        if let Some((_, time)) = record.header.filter(|(entry, _)| entry.is_from_daemon()) {
            let line_period = Period::at(time.at);
            // If time jumps back before any line names a monitor, the earlier lines may be from another monitor's log.
            let is_other_log = |period: &Period| {
                !is_reversed && self.period_by_monitor.is_empty() && period.last.since(time.at) > MAX_LINE_DISORDER_US
            };
            let period = self.daemon_period.filter(|period| !is_other_log(period));
            self.daemon_period = Some(period.map_or(line_period, |period| period.union(line_period)));
        }
        let Some(body) = record.body else { return };
        if let Some(event) = record.event.filter(|event| event.spec.kind == EventKind::ProbeReply)
            && let [Some(name), Some(peer)] = [body.name, event.captures.peer].map(mentions::parse_name)
        {
            let text = excerpt(&String::from_utf8_lossy(body.text));
            let source =
                Source { file: self.file_index, line: record.line_number, text, summary: "handle_probe_reply" };
            let fact = Fact::Message(Message::QuorumReached, Some(String::from_utf8_lossy(body.rank).into()));
            let reply = Observation::new(fact, vec![name.into()], source);
            self.past_states.add(Observation {
                reporter: Some(peer.into()),
                period: record.at().map(Period::at),
                ..reply
            });
        }
        if !record.header.is_some_and(|(entry, _)| entry.is_debug()) {
            self.flush_repeated_prefix();
            self.record_prefix(position, body.prefix, record.event_kind().is_some_and(EventKind::is_timeout));
            self.record_event(position, record, blocks.likely_writer());
        } else if !body.prefix.is_empty() {
            // For speed, do not parse a repeated prefix again; only remember its position.
            if body.prefix == self.debug_prefix {
                self.last_prefix_repeat = Some(position);
            } else {
                self.flush_repeated_prefix();
                self.debug_prefix.extend(body.prefix);
                self.record_prefix(position, body.prefix, false);
            }
        }
    }

    fn flush_repeated_prefix(&mut self) {
        let mut prefix = std::mem::take(&mut self.debug_prefix);
        if let Some(position) = self.last_prefix_repeat.take() {
            self.record_prefix(position, &prefix, false);
        }
        prefix.clear();
        self.debug_prefix = prefix;
    }

    fn record_prefix(&mut self, position: LinePosition, text: &[u8], is_timeout: bool) {
        let Some(prefix) = mentions::parse_prefix(text) else { return };
        self.record_monitor(prefix.name, prefix.rank, position.at);
        match prefix.state {
            Some(_) if is_timeout => {}
            Some(state) => {
                let detail = (state == State::Probing && prefix.rank.is_none()).then_some(Detail::BeforeRank);
                self.record_state(position, prefix.name, state, detail, text);
            }
            None => self.end_state(prefix.name),
        }
    }

    /// Records the monitor state that an event implies, such as probing after a timeout.
    fn record_event(&mut self, position: LinePosition, record: &Record<'_>, writer: Option<&str>) {
        let (Some(body), Some(event)) = (record.body, record.event) else { return };
        let text = record.header.map_or(record.line, |(entry, _)| entry.message);
        let name_in_line = mentions::parse_name(event.captures.mon).or_else(|| mentions::parse_name(body.name));
        match (event.spec.kind, body.provenance, name_in_line.or(writer)) {
            (kind, _, Some(name)) if kind.is_timeout() => {
                // The monitor was in a quorum until now, even if a filtered log does not show that.
                self.end_state(name);
                self.record_state(position, name, State::Probing, Some(Detail::AfterTimeout), text);
            }
            (kind @ (EventKind::RoundStarted | EventKind::RoundBumped), _, Some(name)) => {
                // An even epoch means that the previous election had a winner, so start a new electing period.
                if parse_number(event.captures.number).is_multiple_of(2) {
                    self.end_state(name);
                }
                let detail = (kind == EventKind::RoundBumped).then_some(Detail::RepeatedRound);
                self.record_state(position, name, State::Electing, detail, text);
            }
            (kind @ (EventKind::ElectionCall | EventKind::NewLeader), Provenance::Own, Some(name)) => {
                self.record_monitor(name, None, position.at);
                let state = if kind == EventKind::NewLeader { State::Leader } else { State::Electing };
                self.record_state(position, name, state, None, text);
            }
            // Only the leader logs map updates, so the line's author is the leader.
            (EventKind::Commit, Provenance::Copy, _) if !event.captures.number.is_empty() => {
                if let Some(author) = mentions::parse_author(&String::from_utf8_lossy(text)) {
                    self.record_state(position, &author, State::Leader, None, text);
                }
            }
            _ => {}
        }
    }

    fn record_monitor(&mut self, name: &str, rank: Option<u8>, at: Option<Instant>) {
        if self.ranks.len().max(self.period_by_monitor.len()) >= MAX_MONITORS {
            return;
        }
        if let Some(rank) = rank.filter(|rank| self.ranks.get(name) != Some(rank)) {
            self.ranks.insert(name.to_owned(), rank);
        }
        match (self.period_by_monitor.get_mut(name), at.map(Period::at)) {
            (Some(period), Some(line_period)) => *period = period.union(line_period),
            (None, Some(line_period)) => _ = self.period_by_monitor.insert(name.to_owned(), line_period),
            (_, None) => {}
        }
    }

    fn record_state(&mut self, position: LinePosition, name: &str, state: State, detail: Option<Detail>, text: &[u8]) {
        let (LinePosition { line_number, at }, file) = (position, self.file_index);
        let make_source =
            || Source { file, line: line_number, text: excerpt(&String::from_utf8_lossy(text)), summary: state.name() };
        let is_full = self.current_states.len() >= MAX_MONITORS;
        match self.current_states.get_mut(name) {
            Some(current_state) if current_state.fact == Fact::State(state) && !is_new_election(current_state, at) => {
                if current_state.at() <= at {
                    current_state.source = make_source();
                    // Keep the reason for probing. The period shows whether the monitor has been probing for long.
                    if state != State::Probing || at.is_none() {
                        current_state.detail = detail.map(Box::new);
                    }
                }
                current_state.period = current_state.period.into_iter().chain(at.map(Period::at)).reduce(Period::union);
            }
            None if is_full => {}
            _ => {
                let mut observation = Observation::new(Fact::State(state), vec![name.to_owned()], make_source());
                (observation.period, observation.detail) = (at.map(Period::at), detail.map(Box::new));
                if let (State::Synchronizing, Some(at)) = (state, at) {
                    let start = *self.sync_starts.entry(name.to_owned()).or_insert(at);
                    observation.period = Some(Period::at(start).union(Period::at(at)));
                } else if state != State::Probing {
                    self.sync_starts.remove(name);
                }
                self.current_states
                    .insert(name.to_owned(), observation)
                    .into_iter()
                    .for_each(|ended_state| self.past_states.add(ended_state));
            }
        }
    }

    /// Ends the monitor's current state, so that the next one starts a new period even if it is the same state.
    fn end_state(&mut self, name: &str) {
        self.current_states.remove(name).into_iter().for_each(|ended_state| self.past_states.add(ended_state));
    }

    /// Appends each monitor's states and the period that its log covers to `observations`, and returns the last known
    /// ranks. `file_writer` is the monitor that wrote the file, if there is exactly one.
    pub fn finish(mut self, file_writer: Option<String>, observations: &mut Vec<Observation>) -> BTreeMap<String, u8> {
        self.flush_repeated_prefix();
        self.current_states.into_values().for_each(|observation| self.past_states.add(observation));
        observations.extend(self.past_states.drain());
        self.period_by_monitor.extend(file_writer.zip(self.daemon_period));
        for (name, period) in self.period_by_monitor {
            let log_observation =
                Observation::new(Fact::Log, vec![name], Source { file: self.file_index, ..Source::default() });
            observations.push(Observation { period: Some(period), ..log_observation });
        }
        self.ranks
    }
}

fn is_new_election(current_state: &Observation, at: Option<Instant>) -> bool {
    let gap_us = current_state.period.zip(at).map(|(period, at)| at.since(period.last).max(period.first.since(at)));
    current_state.fact == Fact::State(State::Electing) && gap_us.is_some_and(|gap_us| gap_us > MAX_ELECTION_GAP_US)
}
