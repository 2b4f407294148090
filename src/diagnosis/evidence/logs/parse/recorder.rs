//! Converts the log records of one file into timeline events.

use monscope_core::input::instant::{Instant, SECOND};

use super::commands::{self, Command};
use super::event::{Event, EventKind, MonitorRef, Precision, Provenance};
use super::event_store::EventStore;
use super::header::{Component, Entry, MessageBody};
use super::names::{NameInterner, parse_number, parse_rank, parse_seconds_as_ms};
use super::pattern::{Captures, EventMatch};
use super::record::Record;
use super::timebase::LineTime;

/// Minimum time without log lines that is recorded as a gap, during which the monitor may have been paused.
const MIN_LOG_GAP_US: i64 = 4 * SECOND;
/// Maximum interval between repeated write commands that are merged into one `WriteBurst` event.
const MAX_BURST_GAP_US: i64 = 2 * SECOND;

/// Records the timeline events of one file. The file is divided into sections: consecutive lines from one process.
#[derive(Default)]
pub(super) struct EventRecorder {
    file_index: usize,
    line_number: u64,
    /// Whether the file merges several monitors' logs by time.
    pub(crate) is_interleaved: bool,
    /// Whether the file lists its newest lines first.
    pub(crate) is_reversed: bool,
    /// The monitor that wrote the current section, or `Unknown` until a line names it.
    section_writer: MonitorRef,
    /// The writer to assume if no line names one: that of the previous section, or the monitor in the file name.
    fallback_writer: MonitorRef,
    /// Whether a line of this section has had a monitor prefix, such as `mon.a@0(leader)`.
    has_seen_prefix: bool,
    /// The index of this file's first event.
    first_event_index: usize,
    /// The index of the first event whose writer may still be unknown.
    first_pending_index: usize,
    /// The time of this section's first daemon line.
    section_start: Option<LineTime>,
    /// The time of the latest daemon line in any section.
    last_line_time: Option<LineTime>,
    /// The start and end of a gap in the log that has not been recorded as an event yet.
    pending_gap: Option<(LineTime, Instant)>,
    /// Whether the section's writer has called an election, and has not been in a quorum since.
    is_electing: bool,
    /// In a newest-first log, an `InQuorum` event that is held back until the election that led to it is read.
    pending_quorum_event: Option<Event>,
    /// Whether to record the next commit. Commits are frequent, so one is recorded only as proof that an election ended
    /// when no winner was logged.
    record_next_commit: bool,
    /// The index of the latest `WriteBurst` event, and the time of its last command.
    write_burst: Option<(usize, Instant)>,
    /// The highest debug level of any event in this file.
    pub(crate) max_debug_level: i8,
    /// The oldest release that can have logged all events.
    pub(crate) min_release: &'static str,
}

impl EventRecorder {
    pub(crate) fn new(file_index: usize, name_from_path: Option<&str>, store: &mut EventStore) -> Self {
        let first_event_index = store.events.len();
        let fallback_writer = store.names.intern_name(name_from_path.unwrap_or_default().as_bytes());
        Self {
            file_index,
            fallback_writer,
            first_event_index,
            first_pending_index: first_event_index,
            max_debug_level: i8::MIN,
            ..Self::default()
        }
    }

    /// Adds a record's events to `store`. `writer` is the monitor that the line names as its writer, or empty.
    pub(crate) fn add_record(&mut self, record: &Record<'_>, writer: &[u8], store: &mut EventStore) {
        let Some((entry, time)) = record.header else { return };
        self.line_number = record.line_number;
        if store.is_full() {
            store.drop_oldest([&mut self.first_event_index, &mut self.first_pending_index]);
            // The burst's index is no longer valid.
            self.write_burst = None;
        }

        let named_writer = self.identify_writer(record, writer, &mut store.names);
        self.switch_writer(named_writer, entry, store);
        self.track_gaps(record, entry, time);

        let Some(body) = record.body else { return };
        let base_event = new_base_event(entry, time, body, named_writer);
        self.track_quorum_entry(&base_event, body, record.line, store);

        let is_first_prefix = !body.prefix.is_empty() && !self.has_seen_prefix;
        if is_first_prefix {
            self.has_seen_prefix = true;
        }
        let event = record.event.filter(|event| event.spec.kind != EventKind::Commit || self.record_next_commit);
        let is_own_event = event.is_some() && body.provenance == Provenance::Own && body.component != Component::Host;
        if is_first_prefix || is_own_event {
            store.extend_coverage(self.section_writer, time);
        }

        if let Some(EventMatch { spec, captures }) = event {
            self.max_debug_level = self.max_debug_level.max(spec.level);
            self.min_release = newer_release(spec.first_release(), self.min_release);
            store.names.has_ranks_by_address |= spec.has_ranks_by_address();
            self.push_event(Event { kind: spec.kind, ..base_event }, body, captures, record.line, store);
        } else if is_first_prefix || (store.events.is_empty() && body.provenance == Provenance::Copy) {
            // Record the writer's rank once per section, and ensure that a cluster log without events still shows a
            // monitor.
            self.push_rank(&base_event, body, store);
        }
    }

    /// Notes a gap before a process start or after a long silence, and tracks the times of the daemon's lines.
    fn track_gaps(&mut self, record: &Record<'_>, entry: &Entry<'_>, time: LineTime) {
        // The time before a start is a gap, however short it is.
        if record.event_kind() == Some(EventKind::Started) {
            self.pending_gap = match self.last_line_time {
                Some(previous_time) if previous_time.at <= time.at => Some((previous_time, time.at)),
                _ => None,
            };
        }
        if !entry.is_from_daemon() || entry.is_grep_output() {
            return;
        }

        if let Some(previous_time) = self.last_line_time
            && time.at.since(previous_time.at) >= MIN_LOG_GAP_US
        {
            self.pending_gap = Some((previous_time, time.at));
        }
        self.section_start.get_or_insert(time);
        self.last_line_time = Some(time);
    }

    /// Records the writer's rank for a line that is not an event.
    fn push_rank(&mut self, base_event: &Event, body: &MessageBody<'_>, store: &mut EventStore) {
        let name = store.names.intern_name(body.name);
        let rank = parse_rank(body.rank);
        let MonitorRef::Rank(rank_number) = rank else { return };
        // In merged logs, the writer changes with nearly every line, so record only ranks that have changed.
        if self.is_interleaved {
            let has_changed = store.names.update_rank(name, rank_number);
            if !has_changed {
                return;
            }
        }

        let mon = if name == MonitorRef::Unknown { rank } else { name };
        self.push(Event { kind: EventKind::RankAssigned, mon, peer: rank, ..*base_event }, b"", store);
    }

    /// Records when an electing monitor first appears in a quorum, which ends the election even if no line names the
    /// winner.
    fn track_quorum_entry(&mut self, base_event: &Event, body: &MessageBody<'_>, line: &[u8], store: &mut EventStore) {
        if body.state == b"electing" {
            self.begin_electing(store);
        } else if (self.is_electing || self.is_reversed) && body.is_in_quorum() {
            let mon = store.names.intern_name(body.name);
            let peer = if body.state == b"leader" { mon } else { MonitorRef::Unknown };
            let event = Event { kind: EventKind::InQuorum, mon, named_writer: mon, peer, ..*base_event };
            if self.is_reversed {
                // Each line replaces the event of a later one, so the earliest line remains.
                self.pending_quorum_event = Some(event);
            } else {
                self.push(event, line, store);
            }
            self.is_electing = false;
        }
    }

    fn begin_electing(&mut self, store: &mut EventStore) {
        self.is_electing = true;
        if let Some(quorum_event) = self.pending_quorum_event.take() {
            self.push(quorum_event, b"", store);
        }
    }

    /// Returns the monitor that wrote the line. `ElectionLogic` lines identify their writer only by rank.
    fn identify_writer(&self, record: &Record<'_>, name: &[u8], names: &mut NameInterner) -> MonitorRef {
        if name.is_empty() {
            return match record.body {
                Some(body) if record.event.is_some() && body.provenance == Provenance::Own => parse_rank(body.rank),
                _ => MonitorRef::Unknown,
            };
        }

        // The writer rarely changes, so try the current one before searching all names.
        match self.section_writer {
            MonitorRef::Name(index) if names.name_at(index).as_bytes() == name => self.section_writer,
            _ => names.intern_name(name),
        }
    }

    /// Starts a new section if `mon` is another monitor than the current section's writer.
    fn switch_writer(&mut self, mon: MonitorRef, entry: &Entry<'_>, store: &mut EventStore) {
        // Assume that a line with only a rank is from the named writer, except in the output of `grep`, where
        // neighboring lines can come from different files.
        let is_same_writer_by_rank =
            matches!((self.section_writer, mon), (MonitorRef::Name(_), MonitorRef::Rank(_))) && !entry.is_grep_output();
        if mon == MonitorRef::Unknown || mon == self.section_writer || is_same_writer_by_rank {
            return;
        }

        if self.section_writer != MonitorRef::Unknown {
            self.end_section(None, store);
        }
        self.section_writer = mon;
        self.attribute_pending(mon, store);
    }

    fn attribute_pending(&mut self, writer: MonitorRef, store: &mut EventStore) {
        for event in &mut store.events[self.first_pending_index..] {
            if event.mon == MonitorRef::LogOwner {
                event.mon = writer;
            }
        }
        self.first_pending_index = store.events.len();
    }

    /// Ends the section and attributes its pending events. `writer` is used if no record in the section named a
    /// monitor.
    pub(crate) fn end_section(&mut self, writer: Option<&str>, store: &mut EventStore) {
        let writer = store.names.intern_name(writer.unwrap_or_default().as_bytes());
        let candidates = [self.section_writer, writer, self.fallback_writer];
        let section_writer = candidates.into_iter().find(|mon| *mon != MonitorRef::Unknown).unwrap_or_default();

        self.attribute_pending(section_writer, store);
        if let (Some(start), Some(end)) = (self.section_start, self.last_line_time) {
            store.extend_coverage(section_writer, start);
            store.extend_coverage(section_writer, end);
        }

        self.fallback_writer = section_writer;
        self.section_writer = MonitorRef::Unknown;
        self.section_start = None;
        self.is_electing = false;
        self.has_seen_prefix = false;
    }

    /// Fills in `base_event` with the values captured from its line, and stores it.
    fn push_event(
        &mut self,
        base_event: Event,
        body: &MessageBody<'_>,
        captures: &Captures<'_>,
        line: &[u8],
        store: &mut EventStore,
    ) {
        let mut event = self.with_captures(base_event, body, captures, &mut store.names);
        match base_event.kind {
            EventKind::ElectionCall => {
                self.record_next_commit = true;
                if body.provenance == Provenance::Own {
                    self.begin_electing(store);
                }
            }
            EventKind::NewLeader | EventKind::Commit => self.record_next_commit = false,
            EventKind::ClockSkew | EventKind::FutureMessage => event.number = parse_seconds_as_ms(captures.number),
            EventKind::Alive if matches!(body.state, b"probing" | b"synchronizing" | b"electing") => {
                event.kind = EventKind::SeekingQuorum;
            }
            EventKind::Monmap => event.list = store.names.intern_monmap(captures.monmap),
            EventKind::Command => match commands::parse(captures.text) {
                Some(Command::Monmap(index, name)) => {
                    event.number = index as u32;
                    event.peer = store.names.intern_name(name);
                }
                Some(Command::Write(command)) => {
                    self.push_write(event, command, store);
                    return;
                }
                None => return,
            },
            EventKind::Started => record_version(event.at, captures.text, store),
            _ => {}
        }

        self.record_ranks(&event, body, captures, store);
        // For a line that only assigns ranks, `record_ranks` has already stored the events.
        if event.kind != EventKind::RankAssigned {
            self.push(event, line, store);
        }
    }

    /// Fills in the fields that have the same meaning for all kinds of events.
    fn with_captures(
        &self,
        mut event: Event,
        body: &MessageBody<'_>,
        captures: &Captures<'_>,
        names: &mut NameInterner,
    ) -> Event {
        if captures.mon.is_empty() {
            event.mon = self.author(body, names);
        } else {
            event.mon = names.intern_name(captures.mon);
            event.named_writer = event.mon;
        }
        event.peer = captured_peer(event.kind, captures, names);
        event.is_writing = body.is_writing;
        event.number = parse_number(if captures.number.is_empty() { body.epoch } else { captures.number });

        if !captures.mons.is_empty() {
            event.list = names.intern_name_list(captures.mons);
        } else if !captures.ranks.is_empty() {
            event.list = names.intern_rank_list(captures.ranks);
        }
        event
    }

    /// Returns the monitor that a message comes from. In the cluster log, that need not be the section's writer.
    fn author(&self, body: &MessageBody<'_>, names: &mut NameInterner) -> MonitorRef {
        match body.provenance {
            Provenance::Own if self.section_writer == MonitorRef::Unknown => MonitorRef::LogOwner,
            Provenance::Own => self.section_writer,
            Provenance::Copy | Provenance::Late if body.name.is_empty() => parse_rank(body.rank),
            Provenance::Copy | Provenance::Late => names.intern_name(body.name),
        }
    }

    /// Records a write command, or increments the previous event's count if the same command was just repeated.
    fn push_write(&mut self, command_event: Event, command: &[u8], store: &mut EventStore) {
        // Replace the spaces, so that the command is interned as a single name.
        let command: Vec<u8> = command.iter().map(|byte| if *byte == b' ' { b'_' } else { *byte }).collect();
        let list = store.names.intern_name_list(&command);
        let event = Event { kind: EventKind::WriteBurst, number: 1, peer: MonitorRef::Unknown, list, ..command_event };

        if let Some((index, last_write_at)) = &mut self.write_burst
            && let Some(burst_event) = store.events.get_mut(*index)
            && burst_event.kind == EventKind::WriteBurst
            && burst_event.list == event.list
            && event.at.since(*last_write_at) < MAX_BURST_GAP_US
        {
            burst_event.number += 1;
            *last_write_at = event.at;
            return;
        }

        let was_stored = self.push(event, &command, store);
        self.write_burst = if was_stored { Some((store.events.len() - 1, event.at)) } else { None };
    }

    /// Records a `RankAssigned` event for each new or changed rank that the line reveals.
    fn record_ranks(&mut self, event: &Event, body: &MessageBody<'_>, captures: &Captures<'_>, store: &mut EventStore) {
        for (mon, rank) in revealed_ranks(event, body, captures, &mut store.names) {
            let (MonitorRef::Name(_), MonitorRef::Rank(rank_number)) = (mon, rank) else { continue };
            let has_changed = store.names.update_rank(mon, rank_number);
            if has_changed {
                let event = Event { kind: EventKind::RankAssigned, mon, peer: rank, number: 0, list: 0, ..*event };
                self.push(event, b"", store);
            }
        }
    }

    /// Stores an event, preceded by a `LogGap` event if one is due. Returns whether the store accepted the event.
    fn push(&mut self, event: Event, line: &[u8], store: &mut EventStore) -> bool {
        if is_from_own_log(&event) {
            self.push_pending_gap(&event, store);
        }
        store.push(event, self.file_index, self.line_number, line)
    }

    /// Stores the pending gap, if any, as an event of the same monitor as `next_event`.
    fn push_pending_gap(&mut self, next_event: &Event, store: &mut EventStore) {
        let Some((gap_start, gap_end)) = self.pending_gap.take() else { return };
        let gap_secs = u32::try_from(gap_end.since(gap_start.at) / SECOND).unwrap_or(u32::MAX);
        let gap_event = Event {
            at: gap_start.at,
            segment: gap_start.segment_index,
            kind: EventKind::LogGap,
            named_writer: MonitorRef::Unknown,
            peer: MonitorRef::Unknown,
            number: gap_secs,
            list: 0,
            ..*next_event
        };
        store.push(gap_event, self.file_index, self.line_number, b"");
    }

    /// Discards the writers and log coverage inferred from neighboring lines, which are unreliable in logs merged from
    /// several monitors.
    pub(crate) fn forget_inferred_writers(&self, store: &mut EventStore) {
        for event in store.events[self.first_event_index..].iter_mut().filter(|event| is_from_own_log(event)) {
            // Keep the inferred writer if the line shows only a rank that has no known name. Otherwise that rank could
            // appear as an extra monitor.
            let is_unknown_rank = matches!(event.named_writer, MonitorRef::Rank(rank) if !store.names.has_rank(rank));
            if !is_unknown_rank {
                event.mon = event.named_writer;
            }
        }

        let segments = &store.timebase.segments;
        store.coverage.retain(|(segment, _), _| segments[*segment as usize].file != self.file_index);
    }
}

/// Creates an event with only the fields that all events of a line share.
fn new_base_event(entry: &Entry<'_>, time: LineTime, body: &MessageBody<'_>, named_writer: MonitorRef) -> Event {
    let precision = if entry.has_thread_id {
        Precision::Daemon
    } else if entry.timestamp.has_fraction {
        Precision::Relayed
    } else {
        Precision::WholeSeconds
    };
    Event {
        at: time.at,
        segment: time.segment_index,
        precision,
        named_writer,
        kind: EventKind::Alive,
        mon: MonitorRef::Unknown,
        peer: MonitorRef::Unknown,
        provenance: body.provenance,
        is_writing: false,
        number: 0,
        list: 0,
        line: 0,
    }
}

/// Whether the event is from a monitor's own log, and is more than a rank assignment.
fn is_from_own_log(event: &Event) -> bool {
    event.provenance == Provenance::Own && event.kind != EventKind::RankAssigned
}

fn captured_peer(kind: EventKind, captures: &Captures<'_>, names: &mut NameInterner) -> MonitorRef {
    if captures.peer.is_empty() {
        return parse_rank(captures.peer_rank);
    }
    match parse_rank(captures.peer) {
        // In `mon.1 10.0.0.2:6789/0 clock skew …`, the `1` is a rank rather than a name.
        rank @ MonitorRef::Rank(_) if kind == EventKind::ClockSkew => rank,
        _ => names.intern_name(captures.peer),
    }
}

/// Returns each monitor whose rank the event's line shows, with that rank.
fn revealed_ranks(
    event: &Event,
    body: &MessageBody<'_>,
    captures: &Captures<'_>,
    names: &mut NameInterner,
) -> Vec<(MonitorRef, MonitorRef)> {
    let mut pairs = Vec::new();
    if !body.name.is_empty() {
        pairs.push((names.intern_name(body.name), parse_rank(body.rank)));
    } else if body.provenance == Provenance::Copy
        && matches!(event.kind, EventKind::ElectionCall | EventKind::NewLeader)
        && captures.mon != body.rank
    {
        // Old cluster logs show only the author's rank, but in these two messages the author names itself.
        pairs.push((event.mon, parse_rank(body.rank)));
    }

    if !captures.peer.is_empty() && !captures.peer_rank.is_empty() {
        pairs.push((event.peer, parse_rank(captures.peer_rank)));
    }
    if !captures.rank.is_empty() {
        pairs.push((event.mon, parse_rank(captures.rank)));
    }
    if !captures.mons.is_empty() && !captures.ranks.is_empty() {
        let rank_list = names.intern_rank_list(captures.ranks);
        let mons = names.members(event.list).iter().copied();
        let ranks = names.members(rank_list).iter().copied();
        pairs.extend(mons.zip(ranks));
    }
    pairs
}

/// Stores the Ceph version at the start of `text`, unless a later start of a monitor is known.
fn record_version(started_at: Instant, text: &[u8], store: &mut EventStore) {
    const MAX_VERSION_BYTES: usize = 20;
    if store.latest_version.as_ref().is_some_and(|(latest_at, _)| *latest_at > started_at) {
        return;
    }

    let version = text.split(|byte| *byte == b' ').next().unwrap_or_default();
    let version = &version[..version.len().min(MAX_VERSION_BYTES)];
    store.latest_version = Some((started_at, String::from_utf8_lossy(version).into_owned()));
}

/// Returns the newer of two releases, comparing numerically: `9` is older than `12.2.3`.
fn newer_release<'a>(a: &'a str, b: &'a str) -> &'a str {
    let parse_version = |release: &'a str| release.split('.').map(|part| part.parse::<u32>().unwrap_or_default());
    if parse_version(a).ge(parse_version(b)) { a } else { b }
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
