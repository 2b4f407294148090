//! Parses one log file into timeline events and into observations for the diagnosis.

mod non_debug;

use std::collections::BTreeMap;
use std::mem;

use monscope_core::input::instant::{Instant, SECOND};

use super::blocks::BlockTracker;
use super::event::Provenance;
use super::event_store::EventStore;
use super::header::{self, Component, Entry, MessageBody};
use super::monmap_dump::MonmapDump;
use super::origin::{self, Origin, Source};
use super::record::Record;
use super::recorder::EventRecorder;
use super::states::StateTracker;
use super::timebase::{FileClock, LineTime};
use super::{mentions, pattern, wrapping};
use crate::evidence::file_names;
use crate::evidence::logs::model::File;
use crate::evidence::logs::reader::{LogLine, TimeDefaults};
use crate::evidence::observation::Observation;
use crate::evidence::watch::{Watch, WatchFinder};

/// Maximum length of a record's timestamps and prefixes.
const MAX_HEADER_BYTES: usize = 1_000;
/// Minimum backward jump in time that is treated as the start of another log in the same file.
const MIN_REWIND_US: i64 = 5 * SECOND;
/// A line without a timestamp suggests word wrapping, so even debug lines are checked for it for this many lines.
const WRAP_CHECK_LINES: u64 = 20;

/// The results of parsing a file, apart from its timeline events.
#[derive(Default)]
pub(crate) struct ParsedFile {
    pub(crate) observations: Vec<Observation>,
    /// The rank that each monitor logged last.
    pub(crate) ranks: BTreeMap<String, u8>,
    /// The host name, if the journal lines about monitors all come from one host. Monitors are often named after their
    /// hosts.
    pub(crate) host: Option<String>,
    /// The monitor name taken from the file name. Set only if no line names its writer.
    pub(crate) guessed_writer: Option<String>,
    /// Whether the file lists its newest lines first.
    pub(crate) is_reversed: bool,
    pub(crate) watches: Vec<Watch>,
}

pub(in crate::evidence::logs) struct FileParser {
    file_index: usize,
    name_from_path: Option<String>,
    is_other_daemon_log: bool,
    clock: FileClock,
    blocks: BlockTracker,
    recorder: EventRecorder,
    states: StateTracker,
    monmap_dump: MonmapDump,
    watch_finder: WatchFinder,
    line_count: u64,
    entry_count: u64,
    last_untimed_line_number: u64,
    /// The line number and time of the text in `buffer`, which is held back in case it wraps onto the next line.
    buffered_line: Option<(u64, Option<LineTime>)>,
    buffer: Vec<u8>,
    /// The time of the previous record.
    previous_at: Option<Instant>,
    /// The time of the previous record in Ceph's own log format.
    previous_ceph_line_at: Option<Instant>,
    /// The thread of the previous line, if a client wrote it.
    client_thread: Option<Vec<u8>>,
    /// The hosts whose journals mention a monitor. At most two are kept, which is enough to tell whether the host is
    /// unique.
    hosts: Vec<String>,
}

impl FileParser {
    pub(crate) fn new(file_index: usize, name: &str, assumptions: TimeDefaults, store: &mut EventStore) -> Self {
        let file_name = file_names::parse(name).filter(|file_name| file_name.is_explicit_monitor);
        let log_owner = file_name.as_ref().filter(|file_name| file_name.is_log).map(|file_name| file_name.monitor);
        Self {
            file_index,
            name_from_path: file_name.as_ref().map(|file_name| file_name.monitor.to_owned()),
            is_other_daemon_log: file_names::is_other_daemon_log(name),
            clock: FileClock::new(file_index, assumptions, &store.timebase),
            blocks: BlockTracker::default(),
            recorder: EventRecorder::new(file_index, log_owner, store),
            states: StateTracker::new(file_index),
            monmap_dump: MonmapDump::default(),
            watch_finder: WatchFinder::default(),
            line_count: 0,
            entry_count: 0,
            last_untimed_line_number: 0,
            buffered_line: None,
            buffer: Vec::new(),
            previous_at: None,
            previous_ceph_line_at: None,
            client_thread: None,
            hosts: Vec::new(),
        }
    }

    /// Parses one line, and returns its parts if it has a timestamp. If the line holds several records, the result
    /// describes the first, and has the rest of the line as its message.
    pub(crate) fn parse_line<'a>(&mut self, line: &'a [u8], store: &mut EventStore) -> Option<LogLine<'a>> {
        self.line_count += 1;
        let (tag, line) = origin::split_container_tag(line).unwrap_or(("", line));
        if !tag.is_empty() {
            self.flush(store);
            self.switch_container(tag, store);
        }

        let Some(entry) = &header::parse(line) else {
            if let Some(year) = header::parse_journal_end_year(line) {
                self.clock.end_year = Some(year);
            }
            self.parse_untimed_line(tag, line, store);
            return None;
        };
        self.entry_count += 1;

        let is_ceph_format = entry.is_ceph_format();
        let has_multiple_records = header::next_record_offset(line, entry, line.len() - entry.message.len()).is_some();
        // Command output that only mentions a time, such as `systemctl status`, is processed without that time.
        if !is_ceph_format && !has_multiple_records && !entry.starts_with_timestamp() {
            self.parse_untimed_line(tag, line, store);
            return Some(LogLine { is_in_window: true, is_ceph_format, message: entry.message });
        }

        let time = self.read_time(entry, store);
        if !self.is_other_daemon_log {
            self.flush(store);
            self.switch_container(tag, store);
            if has_multiple_records {
                self.split_records(line, store);
            } else if self.may_be_wrapped(line, entry) {
                self.buffer_line(line, Some(time));
            } else {
                self.process_record(self.line_count, line, Some((entry, time)), store);
            }
        }
        Some(LogLine { is_in_window: store.is_in_window(time), is_ceph_format, message: entry.message })
    }

    fn may_be_wrapped(&self, line: &[u8], entry: &Entry<'_>) -> bool {
        let is_near_untimed_line = self.line_count - self.last_untimed_line_number <= WRAP_CHECK_LINES;
        (is_near_untimed_line || !entry.is_debug()) && wrapping::may_be_wrapped(line)
    }

    fn read_time(&mut self, entry: &Entry<'_>, store: &mut EventStore) -> LineTime {
        self.clock.provisional_time(entry, self.line_count, &mut store.timebase)
    }

    fn parse_untimed_line(&mut self, tag: &str, line: &[u8], store: &mut EventStore) {
        if self.is_other_daemon_log {
            return;
        }
        self.last_untimed_line_number = self.line_count;

        let text = String::from_utf8_lossy(header::strip_email_quoting(line).trim_ascii_end());
        let heading = if tag.is_empty() { origin::from_heading(&text) } else { None };
        if self.buffered_line.is_some() && heading.is_none() {
            let was_joined = wrapping::try_join(&mut self.buffer, line);
            if was_joined {
                if !wrapping::may_be_wrapped(line) {
                    self.flush(store);
                }
                return;
            }
        }

        self.flush(store);
        self.switch_container(tag, store);
        self.watch_finder.add_text(self.line_count, &text, heading.is_some());
        if let Some(origin) = heading {
            self.begin_block(origin, store);
        } else if wrapping::continues_on_next_line(&text) {
            self.buffer_line(line, None);
        } else {
            self.process_record(self.line_count, line, None, store);
        }
    }

    fn buffer_line(&mut self, line: &[u8], time: Option<LineTime>) {
        self.buffered_line = Some((self.line_count, time));
        line.clone_into(&mut self.buffer);
    }

    /// Processes the buffered line, if there is one.
    #[inline]
    fn flush(&mut self, store: &mut EventStore) {
        if let Some((line_number, time)) = self.buffered_line.take() {
            let line = mem::take(&mut self.buffer);
            self.process_assembled_line(line_number, &line, time, store);
            self.buffer = line;
        }
    }

    /// Processes a record that was put together from one or more lines whose time has already been read.
    fn process_assembled_line(
        &mut self,
        line_number: u64,
        line: &[u8],
        time: Option<LineTime>,
        store: &mut EventStore,
    ) {
        let entry = header::parse(line);
        self.process_record(line_number, line, entry.as_ref().zip(time), store);
    }

    /// Processes each record of a line that lost its line breaks.
    fn split_records(&mut self, mut rest: &[u8], store: &mut EventStore) {
        while !rest.is_empty() {
            let (line, after) = rest.split_at(first_record_length(rest));
            // The split is at the next timestamp, which leaves that record's `debug ` prefix at the end of this one.
            let line = line.strip_suffix(b"debug ").unwrap_or(line).trim_ascii_end();
            let entry = header::parse(line);
            let mut header = None;
            if let Some(entry) = &entry {
                header = Some((entry, self.read_time(entry, store)));
            }
            self.process_record(self.line_count, line, header, store);
            rest = after;
        }
    }

    fn begin_block(&mut self, origin: Origin<'_>, store: &mut EventStore) {
        self.recorder.end_section(self.blocks.likely_writer(), store);
        self.blocks.begin_block(origin);
        self.previous_ceph_line_at = None;
        self.client_thread = None;
    }

    #[inline]
    fn switch_container(&mut self, tag: &str, store: &mut EventStore) {
        let current_tag = self.blocks.container_tag();
        // Most lines have no tag, so test for that before comparing strings.
        if (tag.is_empty() && current_tag.is_empty()) || tag == current_tag {
            return;
        }

        self.recorder.end_section(self.blocks.likely_writer(), store);
        self.blocks.switch_container(tag);
        self.previous_ceph_line_at = None;
    }

    fn process_record(
        &mut self,
        line_number: u64,
        line: &[u8],
        header: Option<(&Entry<'_>, LineTime)>,
        store: &mut EventStore,
    ) {
        let embedded_body;
        let body = match header {
            Some((entry, _)) if entry.is_ceph_format() => entry.body.as_ref(),
            _ => {
                embedded_body = header::find_body(line);
                embedded_body.as_ref()
            }
        };
        let event = body.and_then(pattern::find_event);
        let record = Record { line_number, line, header, body, event: event.as_ref() };

        if let Some(body) = body
            && body.component == Component::Cluster
        {
            self.track_monmap_dump(&record, body, store);
        }
        if let Some((entry, time)) = header {
            if body.is_some_and(|body| body.provenance == Provenance::Copy) {
                self.watch_finder.add_entry(line_number, time.at, entry.message);
            }
            if entry.has_thread_id {
                self.track_ceph_line(entry, time.at, store);
            }
        }

        match record.entry() {
            Some(entry) if entry.is_debug() => self.process_debug_record(&record, entry, store),
            _ => self.process_non_debug_record(&record, store),
        }
        if let Some(at) = record.at() {
            self.previous_at = Some(at);
        }
    }

    /// Collects the records of a multiline monmap. Once it is complete, processes it as one more record.
    fn track_monmap_dump(&mut self, record: &Record<'_>, body: &MessageBody<'_>, store: &mut EventStore) {
        let Some((first_line_number, monmap)) = self.monmap_dump.push(record.line_number, body) else { return };

        let header_text = &record.line[..record.line.len() - body.text.len()];
        let line = [header_text, monmap.as_bytes()].concat();
        let time = record.header.map(|(_, time)| time);
        self.process_assembled_line(first_line_number, &line, time, store);
    }

    /// Begins a new block if a line in Ceph's own log format starts another log, or follows the output of the host.
    fn track_ceph_line(&mut self, entry: &Entry<'_>, at: Instant, store: &mut EventStore) {
        let is_rewind = self.previous_ceph_line_at.is_some_and(|previous| previous.since(at) > MIN_REWIND_US);
        // A jump back in time starts another log, unless the file is newest first, a container tag already identifies
        // the log, or a crash report is repeating old lines.
        let starts_new_log = is_rewind
            && !self.clock.is_reversed()
            && self.blocks.container_tag().is_empty()
            && !entry.is_crash_report_copy();
        if starts_new_log || self.blocks.source() == Source::Host {
            self.begin_block(Origin::default(), store);
        }
        self.previous_ceph_line_at = Some(at);
    }

    /// Tracks a debug line's writer and event, but skips the search for fault messages: debug lines have none, and make
    /// up most of a large log.
    fn process_debug_record(&mut self, record: &Record<'_>, entry: &Entry<'_>, store: &mut EventStore) {
        let mut writer = record.writer();
        if writer.is_empty() && record.event.is_some() && !entry.preamble.is_empty() {
            writer = origin_from_preamble(entry).monitor.unwrap_or_default().as_bytes();
        }

        let is_other_program_log = matches!(self.blocks.source(), Source::Client | Source::OtherDaemon);
        if is_other_program_log && writer.is_empty() && record.event.is_none() {
            return;
        }

        if !writer.is_empty() {
            self.track_debug_writer(writer, record, store);
        }
        self.update_trackers(record, writer, store);
    }

    /// Records the monitor that wrote a debug line. Usually it also wrote the previous line, which needs less work.
    fn track_debug_writer(&mut self, writer: &[u8], record: &Record<'_>, store: &mut EventStore) {
        if self.blocks.last_named_writer().is_some_and(|last_writer| last_writer.as_bytes() == writer) {
            self.blocks.confirm_writer();
        } else if let Some(name) = mentions::parse_name(writer) {
            self.enter_source(Source::Monitor, store);
            self.set_writer(name, record);
        }
    }

    /// Switches to the output of `source`. A monitor takes over the current block if that has no source yet, or is a
    /// client's. Any other change of source begins a new block.
    fn enter_source(&mut self, source: Source, store: &mut EventStore) {
        let current_source = self.blocks.source();
        if current_source == source {
            return;
        }

        if source == Source::Monitor && matches!(current_source, Source::Unknown | Source::Client) {
            self.blocks.set_source(source);
        } else {
            self.begin_block(source.into(), store);
        }
    }

    fn set_writer(&mut self, name: &str, record: &Record<'_>) {
        let is_rewind = record.at().map(|at| self.previous_at.is_some_and(|previous| at < previous));
        let is_in_quorum = record.body.is_some_and(MessageBody::is_in_quorum);
        self.blocks.set_writer(name, is_in_quorum, is_rewind);
    }

    /// Passes a record to the event recorder and the state tracker. `writer` is empty if the line names no monitor.
    #[inline]
    fn update_trackers(&mut self, record: &Record<'_>, writer: &[u8], store: &mut EventStore) {
        self.recorder.is_interleaved = self.blocks.is_interleaved();
        self.recorder.is_reversed = self.clock.is_reversed();
        self.recorder.add_record(record, writer, store);
        if record.header.is_none_or(|(_, time)| store.is_in_window(time)) {
            self.states.add_record(record, &self.blocks, self.clock.is_reversed());
        }
    }

    pub(crate) fn finish(mut self, file: &mut File, store: &mut EventStore) -> ParsedFile {
        self.flush(store);
        self.recorder.end_section(self.blocks.likely_writer(), store);
        self.clock.finish(&mut store.timebase);
        if self.blocks.is_interleaved() {
            self.recorder.forget_inferred_writers(store);
        }

        file.lines = self.line_count;
        file.entries = self.entry_count;
        file.level = self.recorder.max_debug_level;
        file.oldest_release = self.recorder.min_release;

        let file_writer = self.blocks.finish(self.name_from_path.as_deref());
        let mut observations: Vec<Observation> = self.blocks.attributed.drain().collect();
        let ranks = self.states.finish(file_writer, &mut observations);
        ParsedFile {
            observations,
            ranks,
            host: if self.hosts.len() == 1 { self.hosts.pop() } else { None },
            guessed_writer: if self.blocks.has_named_writer() { None } else { self.name_from_path },
            is_reversed: self.clock.is_reversed(),
            // `ceph -w` prints its oldest line first, so a reversed log is not its output.
            watches: if self.clock.is_reversed() { Vec::new() } else { self.watch_finder.watches },
        }
    }
}

/// Infers the origin from the file or pod name that `grep` and log collectors put before the timestamp.
fn origin_from_preamble<'a>(entry: &Entry<'a>) -> Origin<'a> {
    let preamble = str::from_utf8(entry.preamble).unwrap_or_default();
    if let Some(file_name) = preamble.strip_suffix(':').and_then(file_names::parse)
        && file_name.is_explicit_monitor
    {
        return Origin { source: Source::Monitor, monitor: Some(file_name.monitor) };
    }
    // Skip the search for the most common preambles, which name nothing.
    if ["", "cluster ", "audit ", "debug "].contains(&preamble) {
        return Origin::default();
    }
    origin::from_mention(preamble)
}

pub(crate) fn has_timestamp(line: &[u8]) -> bool {
    header::parse(line).is_some()
}

/// Returns the length of the first record in text that lost its line breaks.
pub(crate) fn first_record_length(text: &[u8]) -> usize {
    let head = &text[..text.len().min(MAX_HEADER_BYTES)];
    let Some(entry) = header::parse(head) else { return text.len() };

    let message_start = head.len() - entry.message.len();
    match header::next_record_offset(text, &entry, message_start) {
        Some(offset) if offset > 0 => offset,
        _ => text.len(),
    }
}
