//! Parses one log file into timeline events and into observations for the diagnosis.

use std::collections::BTreeMap;
use std::mem;

use super::blocks::{ANY_DAEMON, BlockTracker, UNNAMED_MONITOR};
use super::event::{EventKind, Provenance};
use super::event_store::EventStore;
use super::header::{self, Component, Entry, MessageBody};
use super::instant::{Instant, SECOND};
use super::matches::{self, MessageMatch};
use super::monmap_dump::MonmapDump;
use super::origin::{self, Origin, Source};
use super::pattern::{self, EventMatch};
use super::recorder::EventRecorder;
use super::states::StateTracker;
use super::timebase::{FileClock, LineTime};
use super::values::Attribution;
use super::{mentions, wrapping};
use crate::input::detail::{Detail, SystemError};
use crate::input::excerpt::excerpt_at;
use crate::input::file_names;
use crate::input::logs::model::File;
use crate::input::logs::reader::{Assumed, LogLine};
use crate::input::observation::{self, Fact, Message, Observation, Period};
use crate::input::watch::{Watch, WatchFinder};

/// Maximum length of a record's timestamps and prefixes.
const MAX_HEADER_BYTES: usize = 1_000;
/// Minimum backward jump in time that is treated as the start of another log in the same file.
const MIN_REWIND_US: i64 = 5 * SECOND;
/// A line without a timestamp suggests word wrapping, so even debug lines are checked for it for this many lines.
const WRAP_CHECK_LINES: u64 = 20;

/// One logical log entry. It may span several wrapped lines, or be part of a line that lost its line breaks.
pub(super) struct Record<'a> {
    pub line_number: u64,
    pub line: &'a [u8],
    pub header: Option<(&'a Entry<'a>, LineTime)>,
    pub body: Option<&'a MessageBody<'a>>,
    pub event: Option<&'a EventMatch<'a>>,
}

impl<'a> Record<'a> {
    pub fn at(&self) -> Option<Instant> {
        self.header.map(|(_, time)| time.at)
    }

    pub fn event_kind(&self) -> Option<EventKind> {
        self.event.map(|event| event.spec.kind)
    }

    fn has_thread_id(&self) -> bool {
        self.header.is_some_and(|(entry, _)| entry.has_thread_id)
    }

    /// Returns the name of the monitor that wrote this record, or an empty slice if the record does not say.
    fn writer(&self) -> &'a [u8] {
        let Some(body) = self.body.filter(|body| body.provenance == Provenance::Own) else { return b"" };
        let is_about_writer = matches!(body.component, Component::Process | Component::Host)
            || matches!(self.event_kind(), Some(EventKind::ElectionCall | EventKind::NewLeader));
        self.event.filter(|_| is_about_writer).map_or(body.name, |event| event.captures.mon)
    }
}

/// The results of parsing a file, apart from its timeline events.
#[derive(Default)]
pub(in crate::input) struct ParsedFile {
    pub observations: Vec<Observation>,
    /// The rank that each monitor logged last.
    pub ranks: BTreeMap<String, u8>,
    /// The host name, if the journal lines about monitors all come from one host. Monitors are often named after their
    /// hosts.
    pub host: Option<String>,
    /// The monitor name taken from the file name. Set only if no line names its writer.
    pub guessed_writer: Option<String>,
    /// Whether the file lists its newest lines first.
    pub is_reversed: bool,
    pub watches: Vec<Watch>,
}

pub(in crate::input::logs) struct FileParser {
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
    pub fn new(file_index: usize, name: &str, assumptions: Assumed, store: &mut EventStore) -> Self {
        let file_name = file_names::parse(name).filter(|file_name| file_name.is_explicit_monitor);
        Self {
            file_index,
            name_from_path: file_name.as_ref().map(|file_name| file_name.monitor.to_owned()),
            is_other_daemon_log: file_names::is_other_daemon_log(name),
            clock: FileClock::new(file_index, assumptions, &store.timebase),
            blocks: BlockTracker::default(),
            recorder: EventRecorder::new(
                file_index,
                file_name.filter(|file_name| file_name.is_log).map(|file_name| file_name.monitor),
                store,
            ),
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

    /// Parses one line, and returns its time and message if it has a timestamp. If the line holds several records, the
    /// result has the time of the first, and the rest of the line as its message.
    pub fn parse_line<'a>(&mut self, line: &'a [u8], store: &mut EventStore) -> Option<LogLine<'a>> {
        self.line_count += 1;
        let (tag, line) = origin::split_container_tag(line).unwrap_or(("", line));
        if !tag.is_empty() {
            self.flush(store);
            self.switch_container(tag, store);
        }
        let Some(entry) = &header::parse(line) else {
            self.clock.end_year = header::parse_journal_end_year(line).or(self.clock.end_year);
            self.parse_untimed_line(tag, line, store);
            return None;
        };
        self.entry_count += 1;
        let is_ceph_format = entry.has_thread_id || entry.body.is_some();
        let has_multiple_records = header::next_record_offset(line, entry, line.len() - entry.message.len()).is_some();
        if !is_ceph_format && !has_multiple_records && !entry.starts_with_timestamp() {
            self.parse_untimed_line(tag, line, store);
            return Some(LogLine { at: entry.timestamp.at, is_ceph_format, message: entry.message });
        }
        let time = self.read_time(entry, store);
        if !self.is_other_daemon_log {
            self.flush(store);
            self.switch_container(tag, store);
            let is_wrapped_text = self.line_count - self.last_untimed_line_number <= WRAP_CHECK_LINES;
            if has_multiple_records {
                self.split_records(line, store);
            } else if (is_wrapped_text || !entry.is_debug()) && wrapping::may_be_wrapped(line) {
                self.buffer_line(line, Some(time));
            } else {
                self.process_record(self.line_count, line, Some((entry, time)), store);
            }
        }
        Some(LogLine { at: time.at, is_ceph_format, message: entry.message })
    }

    fn read_time(&mut self, entry: &Entry<'_>, store: &mut EventStore) -> LineTime {
        self.clock.provisional_time(
            &entry.timestamp,
            entry.relay_timestamp.as_ref(),
            self.line_count,
            &mut store.timebase,
        )
    }

    fn parse_untimed_line(&mut self, tag: &str, line: &[u8], store: &mut EventStore) {
        if self.is_other_daemon_log {
            return;
        }
        self.last_untimed_line_number = self.line_count;
        let text = String::from_utf8_lossy(header::strip_email_quoting(line).trim_ascii_end());
        let heading = origin::from_heading(&text).filter(|_| tag.is_empty());
        if self.buffered_line.is_some() && heading.is_none() && wrapping::try_join(&mut self.buffer, line) {
            if !wrapping::may_be_wrapped(line) {
                self.flush(store);
            }
            return;
        }
        self.flush(store);
        self.switch_container(tag, store);
        self.watch_finder.add_text(self.line_count, &text, heading.is_some());
        match heading {
            Some(origin) => self.begin_block(origin, store),
            None if wrapping::continues_on_next_line(&text) => self.buffer_line(line, None),
            None => self.process_record(self.line_count, line, None, store),
        }
    }

    fn buffer_line(&mut self, line: &[u8], time: Option<LineTime>) {
        self.buffered_line = Some((self.line_count, time));
        line.clone_into(&mut self.buffer);
    }

    #[inline]
    fn flush(&mut self, store: &mut EventStore) {
        if let Some((line_number, time)) = self.buffered_line.take() {
            let line = mem::take(&mut self.buffer);
            self.process_record(line_number, &line, header::parse(&line).as_ref().zip(time), store);
            self.buffer = line;
        }
    }

    fn split_records(&mut self, mut rest: &[u8], store: &mut EventStore) {
        while !rest.is_empty() {
            let head = &rest[..rest.len().min(MAX_HEADER_BYTES)];
            let next_offset = header::parse(head)
                .and_then(|entry| header::next_record_offset(rest, &entry, head.len() - entry.message.len()));
            let (line, after) = rest.split_at(next_offset.filter(|offset| *offset > 0).unwrap_or(rest.len()));
            let line = line.strip_suffix(b"debug ").unwrap_or(line).trim_ascii_end();
            let entry = header::parse(line);
            let header = entry.as_ref().map(|entry| (entry, self.read_time(entry, store)));
            self.process_record(self.line_count, line, header, store);
            rest = after;
        }
    }

    fn begin_block(&mut self, origin: Origin<'_>, store: &mut EventStore) {
        self.recorder.end_section(self.blocks.likely_writer(), store);
        self.blocks.begin_block(origin);
        (self.previous_ceph_line_at, self.client_thread) = (None, None);
    }

    #[inline]
    fn switch_container(&mut self, tag: &str, store: &mut EventStore) {
        let current_tag = self.blocks.container_tag();
        if !(tag.is_empty() && current_tag.is_empty()) && tag != current_tag {
            self.recorder.end_section(self.blocks.likely_writer(), store);
            self.blocks.switch_container(tag);
            self.previous_ceph_line_at = None;
        }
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
            Some((entry, _)) if entry.has_thread_id || entry.body.is_some() => entry.body.as_ref(),
            _ => {
                embedded_body = header::find_body(line);
                embedded_body.as_ref()
            }
        };
        if let Some(body) = body.filter(|body| body.component == Component::Cluster)
            && let Some((first_line_number, monmap)) = self.monmap_dump.push(line_number, body)
        {
            let line = [&line[..line.len() - body.text.len()], monmap.as_bytes()].concat();
            self.process_record(
                first_line_number,
                &line,
                header::parse(&line).as_ref().zip(header.map(|(_, time)| time)),
                store,
            );
        }
        if let Some((entry, time)) = header.filter(|_| body.is_some_and(|body| body.provenance == Provenance::Copy)) {
            self.watch_finder.add_entry(line_number, time.at, entry.message);
        }
        let event = body.and_then(pattern::find_event);
        let record = Record { line_number, line, header, body, event: event.as_ref() };
        if let Some((entry, time)) = header.filter(|(entry, _)| entry.has_thread_id) {
            let is_rewind = self.previous_ceph_line_at.is_some_and(|previous| previous.since(time.at) > MIN_REWIND_US);
            // A jump back in time starts another log, except in a crash report, which repeats old lines prefixed like
            // `-9> `.
            let starts_new_log = is_rewind && !self.clock.is_reversed() && !entry.preamble.ends_with(b"> ");
            if starts_new_log && self.blocks.container_tag().is_empty() || self.blocks.source() == Source::Host {
                self.begin_block(Origin::default(), store);
            }
            self.previous_ceph_line_at = Some(time.at);
        }
        match header {
            Some((entry, _)) if entry.is_debug() => self.process_debug_record(&record, entry, store),
            _ => self.process_non_debug_record(&record, store),
        }
        self.previous_at = record.at().or(self.previous_at);
    }

    /// Tracks a debug line's writer and event, but skips the search for fault messages: debug lines have none, and make
    /// up most of a large log.
    fn process_debug_record(&mut self, record: &Record<'_>, entry: &Entry<'_>, store: &mut EventStore) {
        let mut name = record.writer();
        if name.is_empty() && record.event.is_some() && !entry.preamble.is_empty() {
            name = origin_from_preamble(entry).monitor.unwrap_or_default().as_bytes();
        }
        if name.is_empty() {
            if matches!(self.blocks.source(), Source::Client | Source::OtherDaemon) && record.event.is_none() {
                return;
            }
        } else if self.blocks.last_named_writer().is_some_and(|last_writer| last_writer.as_bytes() == name) {
            self.blocks.resolve_pending(true);
        } else if let Some(name) = mentions::parse_name(name) {
            self.enter_source(Source::Monitor, store);
            self.set_writer(name, record);
        }
        self.update_trackers(record, name, store);
    }

    /// Searches a record for fault messages, identifies its writer, and records its events and observations.
    fn process_non_debug_record(&mut self, record: &Record<'_>, store: &mut EventStore) {
        let entry = record.header.map(|(entry, _)| entry);
        let mut message = entry.map_or_else(|| header::strip_email_quoting(record.line), |entry| entry.message);
        let is_plain_ceph_line = entry
            .is_some_and(|entry| entry.has_thread_id && entry.relay_timestamp.is_none() && entry.preamble.is_empty());
        let journal = if is_plain_ceph_line { None } else { header::parse_journal_prefix(record.line) };
        let prefix_origin = match &journal {
            Some(journal) => {
                message = if journal.rest.len() < message.len() { journal.rest } else { message };
                let Some(source) =
                    origin::from_program(journal.program).or(record.has_thread_id().then_some(Source::Unknown))
                else {
                    return;
                };
                source.into()
            }
            None if record.body.is_some_and(|body| body.component == Component::Host) => Source::Host.into(),
            None => entry.filter(|_| !is_plain_ceph_line).map(origin_from_preamble).unwrap_or_default(),
        };
        let is_tool_output = self.blocks.source() == Source::OfflineTool && journal.is_none();
        if (prefix_origin.source == Source::OtherDaemon || is_tool_output) && record.writer().is_empty() {
            return;
        }
        let text = String::from_utf8_lossy(message.trim_ascii());
        if entry.is_none() && self.blocks.source() != Source::Monitor && origin::is_utility_error(&text) {
            return;
        }
        // A monitor's standard error reaches the journal without log levels, so errors there are recognized by their
        // text.
        let is_monitor_process = journal.as_ref().is_some_and(|journal| journal.program == "ceph-mon");
        let is_error = match entry.and_then(|entry| entry.level) {
            Some(level) => level == -1,
            None => {
                ["ceph-mon: error ", "ceph-mon: unable ", "ceph-mon: failed "]
                    .iter()
                    .any(|prefix| text.starts_with(prefix))
                    || is_monitor_process
                        && record.body.is_none()
                        && SystemError::parse(&text).is_some_and(|error| error.operation.is_some())
            }
        };
        let mut matches = matches::find_messages(&text, entry.is_some(), is_error);
        for message_match in matches
            .iter_mut()
            .filter(|message_match| is_monitor_process && message_match.attribution == Attribution::Client)
        {
            (message_match.fact, message_match.attribution) =
                (Fact::Message(Message::Unrecognized, None), Attribution::VerifiedWriter);
        }
        let origin = self.find_origin(record, &text, prefix_origin, &matches, store);
        if record.event_kind() == Some(EventKind::Started) && origin.source != Source::OtherDaemon {
            self.recorder.end_section(self.blocks.likely_writer(), store);
            self.blocks.start_process();
        }
        if let Some(name) = origin.monitor {
            self.set_writer(name, record);
        }
        if let Some(journal) = journal.filter(|_| origin.source == Source::Monitor && self.hosts.len() < 2) {
            self.hosts.extend(journal.host.filter(|host| self.hosts != [*host]).map(str::to_owned));
        }
        let source = if origin.source == Source::Unknown { self.blocks.source() } else { origin.source };
        if !record.has_thread_id() || !matches!(source, Source::Client | Source::OtherDaemon) {
            self.update_trackers(record, origin.monitor.unwrap_or_default().as_bytes(), store);
        }
        // Reset the source after a client command's result, because any further lines were pasted from somewhere else.
        let is_command_result = entry.is_none()
            && !matches.iter().any(|message_match| message_match.attribution == Attribution::VerifiedWriter);
        if is_command_result && self.blocks.source() == Source::Client {
            self.blocks.set_source(Source::Unknown);
        }
        if record.at().is_none_or(|at| store.window.contains(at)) {
            matches
                .into_iter()
                .for_each(|message_match| self.add_observation(message_match, record, &text, origin, source));
        }
    }

    /// Infers which program wrote a record, and starts a new block if it differs from the current block's source.
    fn find_origin<'a>(
        &mut self,
        record: &Record<'a>,
        text: &'a str,
        prefix_origin: Origin<'a>,
        matches: &[MessageMatch],
        store: &mut EventStore,
    ) -> Origin<'a> {
        let client_thread = self.client_thread.take();
        if let Some(name) = mentions::parse_name(record.writer()) {
            self.enter_source(Source::Monitor, store);
            return Origin { source: Source::Monitor, monitor: Some(name) };
        }
        let has_match = |is_wanted: fn(&Attribution) -> bool| {
            matches.iter().any(|message_match| is_wanted(&message_match.attribution))
        };
        let find_thread_id = || record.header.and_then(|(entry, _)| entry.thread_id(record.line));
        let mut origin = origin::from_content(text, record.has_thread_id());
        if has_match(|attribution| *attribution == Attribution::Client) {
            origin = Source::Client.into();
        } else if has_match(|attribution| !matches!(attribution, Attribution::Monitors(_))) {
            origin = origin.or_else(|| origin::from_mention(text));
        }
        let is_from_monitor = has_match(|attribution| matches!(attribution, Attribution::Writer { .. }))
            || record.body.is_some_and(|body| body.component == Component::Elector)
            || matches!(record.event_kind(), Some(EventKind::UnitStarted));
        if origin.source != Source::Client && (is_from_monitor || prefix_origin.source == Source::Monitor) {
            origin = Origin { source: Source::Monitor, monitor: origin.monitor.or(prefix_origin.monitor) };
        }
        origin = origin.or_else(|| prefix_origin);
        if origin.source == Source::Unknown && client_thread.is_some() && client_thread.as_deref() == find_thread_id() {
            origin = Source::Client.into();
        }
        if origin.source == Source::Unknown && origin::is_rook_operator_line(text) {
            origin = origin::from_mention(text.split(':').next().unwrap_or(text));
            self.enter_source(origin.or_else(|| Source::Client.into()).source, store);
        }
        // Identify which program crashed. Do not record a crash in `MonMap` as a monitor's, because all Ceph programs
        // share that code.
        let crash_source =
            if self.blocks.source() == Source::Client { Source::Unknown } else { origin::from_crash(text) };
        if !text.contains("src/mon/MonMap") {
            self.blocks.identify_crash(crash_source);
        }
        origin = origin.or_else(|| crash_source.into());
        match origin.source {
            Source::Monitor => self.enter_source(Source::Monitor, store),
            Source::OtherDaemon if record.has_thread_id() || crash_source == origin.source => {
                self.enter_source(origin.source, store)
            }
            // Attribute a client error in another daemon's log to that daemon, which is also a client of the monitors.
            Source::Client if record.has_thread_id() && self.blocks.source() == Source::OtherDaemon => {
                return Source::OtherDaemon.into();
            }
            Source::Client if crash_source == Source::Client => self.enter_source(crash_source, store),
            Source::Client => self.client_thread = find_thread_id().map(<[u8]>::to_vec),
            _ => {}
        }
        origin
    }

    /// Sets the source of the current block, or begins a new block if the sources conflict.
    fn enter_source(&mut self, source: Source, store: &mut EventStore) {
        match self.blocks.source() {
            current_source if current_source == source => {}
            Source::Unknown | Source::Client if source == Source::Monitor => self.blocks.set_source(source),
            _ => self.begin_block(source.into(), store),
        }
    }

    fn set_writer(&mut self, name: &str, record: &Record<'_>) {
        let is_rewind = record.at().map(|at| Some(at) < self.previous_at);
        self.blocks.set_writer(name, record.body.is_some_and(MessageBody::is_in_quorum), is_rewind);
    }

    /// Passes a record to the event recorder and the state tracker. `writer` is empty if the line names no monitor.
    #[inline]
    fn update_trackers(&mut self, record: &Record<'_>, writer: &[u8], store: &mut EventStore) {
        self.recorder.is_interleaved = self.blocks.is_interleaved();
        self.recorder.is_reversed = self.clock.is_reversed();
        self.recorder.add_record(record, writer, store);
        if record.at().is_none_or(|at| store.window.contains(at)) {
            self.states.add_record(record, &self.blocks, self.clock.is_reversed());
        }
    }

    /// Records a matched message as an observation. `origin` is inferred from this line alone. `source` is
    /// `origin.source`, or the enclosing block's source if that is unknown.
    fn add_observation(
        &mut self,
        message_match: MessageMatch,
        record: &Record<'_>,
        text: &str,
        origin: Origin<'_>,
        source: Source,
    ) {
        let MessageMatch { mut fact, attribution, offset, keywords } = message_match;
        let (writer_placeholder, other_monitors) = match (attribution, source) {
            (Attribution::Monitors(monitors), _) => (None, monitors),
            (_, Source::OtherDaemon) | (Attribution::VerifiedWriter, Source::Host) => return,
            (Attribution::Client, _) => (None, Vec::new()),
            (Attribution::NamedTarget, _) if fact == Fact::NoAnswer && !self.blocks.is_client_command() => return,
            (Attribution::NamedTarget, _) if self.blocks.has_heading_monitor() => (Some(UNNAMED_MONITOR), Vec::new()),
            (Attribution::NamedTarget, _) if fact == Fact::NoAnswer => {
                fact = Fact::Message(Message::ClientTimeout, None);
                (None, Vec::new())
            }
            (Attribution::NamedTarget, _) => return,
            (Attribution::CommandTarget, _) => (Some(UNNAMED_MONITOR), Vec::new()),
            (_, Source::Client) => {
                let Some(message) = matches::to_client_message(&fact) else { return };
                fact = Fact::Message(message, None);
                (None, Vec::new())
            }
            (Attribution::Writer { peers }, _) => (Some(UNNAMED_MONITOR), peers),
            (Attribution::VerifiedWriter, _) if origin.source == Source::Monitor => (Some(UNNAMED_MONITOR), Vec::new()),
            (Attribution::VerifiedWriter, _) => (Some(ANY_DAEMON), Vec::new()),
        };
        let writer = writer_placeholder.map(|placeholder| origin.monitor.unwrap_or(placeholder).to_owned());
        let citation = observation::Source {
            file: self.file_index,
            line: record.line_number,
            text: excerpt_at(text, offset),
            summary: keywords,
        };
        let mut observation = Observation::new(fact, writer.into_iter().chain(other_monitors).collect(), citation);
        observation.detail = Detail::parse(&observation.fact, text);
        observation.period = record.at().map(Period::at);
        observation.reporter = mentions::parse_author(text).or_else(|| origin.monitor.map(str::to_owned));
        if writer_placeholder.is_some() && origin.monitor.is_none() {
            self.blocks.add_unattributed(observation);
        } else {
            self.blocks.attributed.add(observation);
        }
    }

    pub fn finish(mut self, file: &mut File, store: &mut EventStore) -> ParsedFile {
        self.flush(store);
        self.recorder.end_section(self.blocks.likely_writer(), store);
        self.clock.finish(&mut store.timebase);
        if self.blocks.is_interleaved() {
            self.recorder.forget_inferred_writers(store);
        }
        (file.lines, file.entries) = (self.line_count, self.entry_count);
        (file.level, file.since) = (self.recorder.max_debug_level, self.recorder.min_release);
        let file_writer = self.blocks.finish(self.name_from_path.as_deref());
        let mut observations: Vec<Observation> = self.blocks.attributed.drain().collect();
        ParsedFile {
            ranks: self.states.finish(file_writer, &mut observations),
            observations,
            host: self.hosts.pop().filter(|_| self.hosts.is_empty()),
            guessed_writer: self.name_from_path.filter(|_| !self.blocks.has_named_writer()),
            is_reversed: self.clock.is_reversed(),
            watches: if self.clock.is_reversed() { Vec::new() } else { self.watch_finder.watches },
        }
    }
}

/// Infers the origin from the file or pod name that `grep` and log collectors put before the timestamp.
fn origin_from_preamble<'a>(entry: &Entry<'a>) -> Origin<'a> {
    let preamble = str::from_utf8(entry.preamble).unwrap_or_default();
    match preamble.strip_suffix(':').and_then(file_names::parse).filter(|file_name| file_name.is_explicit_monitor) {
        Some(file) => Origin { source: Source::Monitor, monitor: Some(file.monitor) },
        None if ["", "cluster ", "audit ", "debug "].contains(&preamble) => Origin::default(),
        None => origin::from_mention(preamble),
    }
}
