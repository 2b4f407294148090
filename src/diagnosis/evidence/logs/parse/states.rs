//! Follows each monitor's state and rank through the lines of one file.

use std::collections::BTreeMap;

use monscope_core::input::instant::Instant;
use monscope_core::mon::State;
use monscope_core::status_import::excerpt::excerpt;
use monscope_core::status_import::observation::Source;

use super::blocks::BlockTracker;
use super::event::{EventKind, Provenance};
use super::header::{Entry, MessageBody};
use super::mentions;
use super::names::parse_number;
use super::record::Record;
use super::sync_loop::{SyncLine, SyncLoop};
use super::tally::{ObservationSet, merge_periods};
use crate::evidence::detail::Detail;
use crate::evidence::observation::{Fact, Message, Observation, Period};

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
    sync_loops: BTreeMap<String, SyncLoop>,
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
    pub(crate) fn new(file_index: usize) -> Self {
        Self { file_index, ..Self::default() }
    }

    #[inline]
    pub(crate) fn add_record(&mut self, record: &Record<'_>, blocks: &BlockTracker, is_reversed: bool) {
        if let Some((entry, time)) = record.header
            && entry.is_from_daemon()
        {
            self.extend_daemon_period(time.at, is_reversed);
        }

        let Some(body) = record.body else { return };
        if let Some(event) = record.event
            && event.spec.kind == EventKind::ProbeReply
        {
            self.record_probe_reply(record, body, event.captures.peer);
        }
        if matches!(body.state, b"probing" | b"synchronizing")
            && let Some(line) = SyncLine::parse(body.text)
        {
            self.record_sync_line(record, body, line);
        }

        let position = LinePosition { line_number: record.line_number, at: record.at() };
        if record.entry().is_some_and(Entry::is_debug) {
            self.record_debug_prefix(position, body.prefix);
        } else {
            self.flush_repeated_prefix();
            let is_timeout = record.event_kind().is_some_and(EventKind::is_timeout);
            self.record_prefix(position, body.prefix, is_timeout);
            self.record_event(position, record, blocks.likely_writer());
        }
    }

    #[inline]
    fn extend_daemon_period(&mut self, at: Instant, is_reversed: bool) {
        let line_period = Period::at(at);
        let Some(period) = self.daemon_period else {
            self.daemon_period = Some(line_period);
            return;
        };

        // If time jumps back before any line names a monitor, the earlier lines may be from another monitor's log.
        let is_other_log =
            !is_reversed && self.period_by_monitor.is_empty() && period.last.since(at) > MAX_LINE_DISORDER_US;
        self.daemon_period = Some(if is_other_log { line_period } else { period.union(line_period) });
    }

    /// Records that `peer` answered a probe of the line's writer with the current quorum.
    fn record_probe_reply(&mut self, record: &Record<'_>, body: &MessageBody<'_>, peer: &[u8]) {
        let Some(name) = mentions::parse_name(body.name) else { return };
        let Some(peer) = mentions::parse_name(peer) else { return };

        let text = excerpt(&String::from_utf8_lossy(body.text));
        let source = Source { file: self.file_index, line: record.line_number, text, summary: "handle_probe_reply" };
        let fact = Fact::Message(Message::QuorumReached, Some(String::from_utf8_lossy(body.rank).into()));
        let mut reply = Observation::new(fact, vec![name.into()], source);
        reply.reporter = Some(peer.into());
        reply.period = record.at().map(Period::at);
        self.past_states.add(reply);
    }

    fn record_sync_line(&mut self, record: &Record<'_>, body: &MessageBody<'_>, line: SyncLine) {
        let Some(name) = mentions::parse_name(body.name) else { return };
        if self.sync_loops.len() >= MAX_MONITORS {
            return;
        }

        let text = excerpt(&String::from_utf8_lossy(body.text));
        let summary = if line == SyncLine::Finish { "sync_finish" } else { "too far ahead" };
        let source = Source { file: self.file_index, line: record.line_number, text, summary };
        self.sync_loops.entry(name.to_owned()).or_default().add_line(line, name, record.at(), source);
    }

    #[inline]
    fn record_debug_prefix(&mut self, position: LinePosition, prefix: &[u8]) {
        if prefix.is_empty() {
            return;
        }
        // For speed, do not parse a repeated prefix again; only remember its position.
        if prefix == self.debug_prefix {
            self.last_prefix_repeat = Some(position);
            return;
        }

        self.flush_repeated_prefix();
        self.debug_prefix.extend(prefix);
        self.record_prefix(position, prefix, false);
    }

    /// Records the latest repetition of `debug_prefix`, if any, and clears `debug_prefix`.
    fn flush_repeated_prefix(&mut self) {
        let mut prefix = std::mem::take(&mut self.debug_prefix);
        if let Some(position) = self.last_prefix_repeat.take() {
            self.record_prefix(position, &prefix, false);
        }

        // Put the buffer back, to reuse its allocation.
        prefix.clear();
        self.debug_prefix = prefix;
    }

    /// Records the monitor, rank and state in a prefix such as `mon.a@0(leader)`. If the line reports a timeout
    /// (`is_timeout`), the state in its prefix has just ended, and `record_event` records the next one.
    fn record_prefix(&mut self, position: LinePosition, text: &[u8], is_timeout: bool) {
        let Some(prefix) = mentions::parse_prefix(text) else { return };
        self.record_monitor(prefix.name, prefix.rank, position.at);

        let Some(state) = prefix.state else {
            self.end_state(prefix.name);
            return;
        };
        if !is_timeout {
            let is_before_rank = state == State::Probing && prefix.rank.is_none();
            self.record_state(position, prefix.name, state, is_before_rank.then_some(Detail::BeforeRank), text);
        }
    }

    /// Records the monitor state that an event implies, such as probing after a timeout.
    fn record_event(&mut self, position: LinePosition, record: &Record<'_>, writer: Option<&str>) {
        let (Some(body), Some(event)) = (record.body, record.event) else { return };
        let kind = event.spec.kind;
        let text = record.entry().map_or(record.line, |entry| entry.message);

        // Only the leader logs map updates, so the line's author is the leader.
        let is_map_update = kind == EventKind::Commit && !event.captures.number.is_empty();
        if is_map_update && body.provenance == Provenance::Copy {
            if let Some(author) = mentions::parse_author(&String::from_utf8_lossy(text)) {
                self.record_state(position, &author, State::Leader, None, text);
            }
            return;
        }

        let name_in_line = mentions::parse_name(event.captures.mon).or_else(|| mentions::parse_name(body.name));
        let Some(name) = name_in_line.or(writer) else { return };
        match kind {
            kind if kind.is_timeout() => {
                // The monitor was in a quorum until now, even if a filtered log does not show that.
                self.end_state(name);
                self.record_state(position, name, State::Probing, Some(Detail::AfterTimeout), text);
            }
            EventKind::RoundStarted | EventKind::RoundBumped => {
                // An even epoch means that the previous election had a winner, so start a new electing period.
                if parse_number(event.captures.number).is_multiple_of(2) {
                    self.end_state(name);
                }
                let detail = (kind == EventKind::RoundBumped).then_some(Detail::RepeatedRound);
                self.record_state(position, name, State::Electing, detail, text);
            }
            EventKind::ElectionCall | EventKind::NewLeader if body.provenance == Provenance::Own => {
                self.record_monitor(name, None, position.at);
                let state = if kind == EventKind::NewLeader { State::Leader } else { State::Electing };
                self.record_state(position, name, state, None, text);
            }
            _ => {}
        }
    }

    fn record_monitor(&mut self, name: &str, rank: Option<u8>, at: Option<Instant>) {
        if self.ranks.len().max(self.period_by_monitor.len()) >= MAX_MONITORS {
            return;
        }

        if let Some(rank) = rank
            && self.ranks.get(name) != Some(&rank)
        {
            self.ranks.insert(name.to_owned(), rank);
        }

        let Some(line_period) = at.map(Period::at) else { return };
        if let Some(period) = self.period_by_monitor.get_mut(name) {
            *period = period.union(line_period);
        } else {
            self.period_by_monitor.insert(name.to_owned(), line_period);
        }
    }

    /// Extends the monitor's current state to this line, or begins a new state.
    fn record_state(&mut self, position: LinePosition, name: &str, state: State, detail: Option<Detail>, text: &[u8]) {
        let LinePosition { line_number, at } = position;
        let file = self.file_index;
        let make_source =
            || Source { file, line: line_number, text: excerpt(&String::from_utf8_lossy(text)), summary: state.name() };

        if let Some(current_state) = self.current_states.get_mut(name)
            && current_state.fact == Fact::State(state)
            && !is_new_election(current_state, at)
        {
            // Quote the newest line, which is not the last one read if the log is out of order.
            if current_state.at() <= at {
                current_state.source = make_source();
                // Keep the reason for probing. The period shows whether the monitor has been probing for long.
                let is_probing = state == State::Probing && at.is_some();
                // A round logs further lines as it starts.
                let is_same_round = detail.is_none() && is_same_moment(current_state, at);
                if !is_probing && !is_same_round {
                    current_state.detail = detail.map(Box::new);
                }
            }
            current_state.period = merge_periods(current_state.period, at.map(Period::at));
            return;
        }

        if self.current_states.len() < MAX_MONITORS || self.current_states.contains_key(name) {
            self.begin_state(name, state, detail, at, make_source());
        }
    }

    fn begin_state(&mut self, name: &str, state: State, detail: Option<Detail>, at: Option<Instant>, source: Source) {
        let mut observation = Observation::new(Fact::State(state), vec![name.to_owned()], source);
        observation.period = at.map(Period::at);
        observation.detail = detail.map(Box::new);

        if let (State::Synchronizing, Some(at)) = (state, at) {
            let start = *self.sync_starts.entry(name.to_owned()).or_insert(at);
            observation.period = Some(Period::at(start).union(Period::at(at)));
        } else if state != State::Probing {
            self.sync_starts.remove(name);
        }
        if !matches!(state, State::Probing | State::Synchronizing) {
            self.sync_loops.remove(name);
        }

        if let Some(ended_state) = self.current_states.insert(name.to_owned(), observation) {
            self.past_states.add(ended_state);
        }
    }

    /// Ends the monitor's current state, so that the next one starts a new period even if it is the same state.
    fn end_state(&mut self, name: &str) {
        if let Some(ended_state) = self.current_states.remove(name) {
            self.past_states.add(ended_state);
        }
    }

    /// Appends each monitor's states and the period that its log covers to `observations`, and returns the last known
    /// ranks. `file_writer` is the monitor that wrote the file, if there is exactly one.
    pub(crate) fn finish(
        mut self,
        file_writer: Option<String>,
        observations: &mut Vec<Observation>,
    ) -> BTreeMap<String, u8> {
        self.flush_repeated_prefix();
        for observation in self.current_states.into_values() {
            self.past_states.add(observation);
        }
        observations.extend(self.past_states.drain());
        observations.extend(self.sync_loops.into_values().filter_map(SyncLoop::finish));

        // If one monitor wrote the file, its log also covers the daemon's lines that do not name it.
        if let (Some(name), Some(period)) = (file_writer, self.daemon_period) {
            self.period_by_monitor.insert(name, period);
        }
        for (name, period) in self.period_by_monitor {
            let source = Source { file: self.file_index, ..Source::default() };
            observations.push(Observation { period: Some(period), ..Observation::new(Fact::Log, vec![name], source) });
        }
        self.ranks
    }
}

fn is_new_election(current_state: &Observation, at: Option<Instant>) -> bool {
    let (Some(period), Some(at)) = (current_state.period, at) else { return false };
    let gap_us = at.since(period.last).max(period.first.since(at));
    current_state.fact == Fact::State(State::Electing) && gap_us > MAX_ELECTION_GAP_US
}

fn is_same_moment(current_state: &Observation, at: Option<Instant>) -> bool {
    current_state.at().zip(at).is_some_and(|(last_at, at)| at.since(last_at) < MAX_LINE_DISORDER_US)
}
