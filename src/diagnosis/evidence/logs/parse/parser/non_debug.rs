//! Processes the records that are not debug output: finds their fault messages, infers which program wrote them, and
//! turns the messages into observations.

use monscope_core::status_import::excerpt::excerpt_at;
use monscope_core::status_import::observation;

use super::{FileParser, origin_from_preamble};
use crate::evidence::detail::{Detail, SystemError};
use crate::evidence::logs::parse::blocks::{ANY_DAEMON, UNNAMED_MONITOR};
use crate::evidence::logs::parse::event::EventKind;
use crate::evidence::logs::parse::event_store::EventStore;
use crate::evidence::logs::parse::header::{self, Component, Entry, JournalPrefix};
use crate::evidence::logs::parse::matches::{self, MessageMatch};
use crate::evidence::logs::parse::mentions;
use crate::evidence::logs::parse::origin::{self, Origin, Source};
use crate::evidence::logs::parse::record::Record;
use crate::evidence::logs::parse::values::Attribution;
use crate::evidence::observation::{Fact, Message, Observation, Period};

/// A fact, and the monitors that it is about.
struct AttributedFact {
    fact: Fact,
    /// Set if the fact is about the line's writer. It stands in for the writer's name until that is known.
    writer_placeholder: Option<&'static str>,
    other_monitors: Vec<String>,
}

impl AttributedFact {
    const fn about_monitors(fact: Fact, monitors: Vec<String>) -> Self {
        Self { fact, writer_placeholder: None, other_monitors: monitors }
    }

    const fn about_writer(fact: Fact, placeholder: &'static str, peers: Vec<String>) -> Self {
        Self { fact, writer_placeholder: Some(placeholder), other_monitors: peers }
    }

    const fn client_message(message: Message) -> Self {
        Self::about_monitors(Fact::Message(message, None), Vec::new())
    }
}

impl FileParser {
    /// Searches a record for fault messages, identifies its writer, and records its events and observations.
    pub(super) fn process_non_debug_record(&mut self, record: &Record<'_>, store: &mut EventStore) {
        let journal = find_journal_prefix(record);
        let journal = journal.as_ref();
        let Some(prefix_origin) = origin_from_prefix(record, journal) else { return };
        if self.is_from_other_ceph_program(record, journal, prefix_origin) {
            return;
        }
        let text = String::from_utf8_lossy(message_of(record, journal).trim_ascii());
        if self.is_unrelated_utility_error(record, &text) {
            return;
        }

        let matches = find_messages(record, &text, journal);
        let line_origin = self.track_origin(record, &text, prefix_origin, &matches, store);
        self.track_writer(record, line_origin, store);
        if line_origin.source == Source::Monitor
            && let Some(host) = journal.and_then(|journal| journal.host)
        {
            self.add_host(host);
        }

        // A line that does not reveal its source is assumed to have that of the enclosing block.
        let assumed_source =
            if line_origin.source == Source::Unknown { self.blocks.source() } else { line_origin.source };
        let is_other_program_log =
            record.has_thread_id() && matches!(assumed_source, Source::Client | Source::OtherDaemon);
        if !is_other_program_log {
            self.update_trackers(record, line_origin.monitor.unwrap_or_default().as_bytes(), store);
        }
        self.end_client_output_at_result(record, &matches);

        if record.header.is_none_or(|(_, time)| store.is_in_window(time)) {
            for message_match in matches {
                self.add_observation(message_match, record, &text, line_origin, assumed_source);
            }
        }
    }

    /// Whether the record is from another daemon or an offline tool, which print the same errors as a monitor. False if
    /// it names a monitor as its writer.
    fn is_from_other_ceph_program(
        &self,
        record: &Record<'_>,
        journal: Option<&JournalPrefix<'_>>,
        prefix_origin: Origin<'_>,
    ) -> bool {
        let is_tool_output = self.blocks.source() == Source::OfflineTool && journal.is_none();
        (prefix_origin.source == Source::OtherDaemon || is_tool_output) && record.writer().is_empty()
    }

    /// Whether `text` is a shell utility's error, such as a failed backup of a store, outside the output of a monitor.
    fn is_unrelated_utility_error(&self, record: &Record<'_>, text: &str) -> bool {
        if record.header.is_some() || self.blocks.source() == Source::Monitor || !origin::is_utility_error(text) {
            return false;
        }
        // Reports suggest listing the store, which can be the first command to reveal a failed disk.
        let is_failed_listing = text.starts_with("ls: ") && SystemError::is_device_error(text);
        !is_failed_listing
    }

    /// Resets the block's source if the record is a client's result. A client prints that last, after its log lines and
    /// any errors that it shares with daemons, such as a failed assertion. Further lines were pasted from elsewhere.
    fn end_client_output_at_result(&mut self, record: &Record<'_>, matches: &[MessageMatch]) {
        let is_command_result =
            record.header.is_none() && !matches.iter().any(|found| found.attribution == Attribution::VerifiedWriter);
        if is_command_result && self.blocks.source() == Source::Client {
            self.blocks.set_source(Source::Unknown);
        }
    }

    /// Records the start of a process, and the monitor that the record names as its writer.
    fn track_writer(&mut self, record: &Record<'_>, origin: Origin<'_>, store: &mut EventStore) {
        if record.event_kind() == Some(EventKind::Started) && origin.source != Source::OtherDaemon {
            self.recorder.end_section(self.blocks.likely_writer(), store);
            self.blocks.start_process();
        }
        if let Some(name) = origin.monitor {
            self.set_writer(name, record);
        }
    }

    fn add_host(&mut self, host: &str) {
        if self.hosts.len() < 2 && !self.hosts.iter().any(|known_host| known_host == host) {
            self.hosts.push(host.to_owned());
        }
    }

    /// Infers which program wrote a record, and updates the state that later records depend on: the block's source, the
    /// client thread to follow, and which program crashed.
    fn track_origin<'a>(
        &mut self,
        record: &Record<'a>,
        text: &'a str,
        prefix_origin: Origin<'a>,
        matches: &[MessageMatch],
        store: &mut EventStore,
    ) -> Origin<'a> {
        let previous_client_thread = self.client_thread.take();
        if let Some(name) = mentions::parse_name(record.writer()) {
            self.enter_source(Source::Monitor, store);
            return Origin { source: Source::Monitor, monitor: Some(name) };
        }

        let own_origin = origin_from_line(record, text, prefix_origin, matches);
        // A line that directly follows a client's line, in the same thread, is also that client's.
        let is_in_client_thread = |thread: Vec<u8>| record.thread_id() == Some(thread.as_slice());
        let contextual_origin = if own_origin.source != Source::Unknown {
            own_origin
        } else if previous_client_thread.is_some_and(is_in_client_thread) {
            Source::Client.into()
        } else if origin::is_rook_operator_line(text) {
            self.enter_rook_output(text, store)
        } else {
            own_origin
        };
        let crash_source = self.identify_crash(text);
        let origin = contextual_origin.or_else(|| crash_source.into());

        // Attribute a client error in another daemon's log to that daemon, which is also a client of the monitors.
        if origin.source == Source::Client && record.has_thread_id() && self.blocks.source() == Source::OtherDaemon {
            return Source::OtherDaemon.into();
        }
        self.track_source(record, origin.source, crash_source, store);
        origin
    }

    /// Switches to the source of a line that the Rook operator logged, and returns the daemon that it names, if any.
    /// Up to version 0.7, Rook relays a daemon's output under the daemon's name (`I | rook-ceph-mon1: …`). Rook's other
    /// lines count as the output of a client.
    fn enter_rook_output<'a>(&mut self, text: &'a str, store: &mut EventStore) -> Origin<'a> {
        let daemon = origin::from_mention(text.split(':').next().unwrap_or(text));
        let source = if daemon.source == Source::Unknown { Source::Client } else { daemon.source };
        self.enter_source(source, store);
        daemon
    }

    /// Switches to the record's `source` if the record shows that the following lines have that source too.
    /// `crash_source` is the program that crashed, if the record reveals it.
    fn track_source(&mut self, record: &Record<'_>, source: Source, crash_source: Source, store: &mut EventStore) {
        match source {
            Source::Monitor => self.enter_source(Source::Monitor, store),
            Source::OtherDaemon if record.has_thread_id() || crash_source == Source::OtherDaemon => {
                self.enter_source(Source::OtherDaemon, store);
            }
            Source::Client if crash_source == Source::Client => self.enter_source(Source::Client, store),
            // Any other line of a client may be in the middle of another program's output, so follow only its thread.
            Source::Client => self.client_thread = record.thread_id().map(<[u8]>::to_vec),
            _ => {}
        }
    }

    /// Records and returns which program crashed, if `text` is a line of a crash report that reveals it.
    fn identify_crash(&mut self, text: &str) -> Source {
        // Clients share code with monitors, so the symbols in a client's output do not identify another program.
        let source = if self.blocks.source() == Source::Client { Source::Unknown } else { origin::from_crash(text) };
        // Do not record a crash in `MonMap` as a monitor's, because all Ceph programs share that code.
        if !text.contains("src/mon/MonMap") {
            self.blocks.identify_crash(source);
        }
        source
    }

    /// Records a matched message as an observation. `assumed_source` is `line_origin.source`, or the enclosing
    /// block's source if that is unknown.
    fn add_observation(
        &mut self,
        message_match: MessageMatch,
        record: &Record<'_>,
        text: &str,
        line_origin: Origin<'_>,
        assumed_source: Source,
    ) {
        let MessageMatch { fact, attribution, offset, keywords } = message_match;
        let Some(attributed) = self.attribute(fact, attribution, line_origin, assumed_source) else { return };
        let AttributedFact { fact, writer_placeholder, other_monitors } = attributed;

        let writer = writer_placeholder.map(|placeholder| line_origin.monitor.unwrap_or(placeholder).to_owned());
        let monitors = writer.into_iter().chain(other_monitors).collect();
        let citation = observation::Source {
            file: self.file_index,
            line: record.line_number,
            text: excerpt_at(text, offset),
            summary: keywords,
        };
        let mut observation = Observation::new(fact, monitors, citation);
        observation.detail = Detail::parse(&observation.fact, text);
        observation.period = record.at().map(Period::at);
        observation.reporter = mentions::parse_author(text).or_else(|| line_origin.monitor.map(str::to_owned));

        if writer_placeholder.is_some() && line_origin.monitor.is_none() {
            self.blocks.add_unattributed(observation);
        } else {
            self.blocks.attributed.add(observation);
        }
    }

    /// Determines which monitors a fact is about. Returns `None` if it is irrelevant in the output of `assumed_source`.
    fn attribute(
        &self,
        fact: Fact,
        attribution: Attribution,
        line_origin: Origin<'_>,
        assumed_source: Source,
    ) -> Option<AttributedFact> {
        let is_independent_of_writer = matches!(attribution, Attribution::Monitors(_));
        if assumed_source == Source::OtherDaemon && !is_independent_of_writer {
            return None;
        }

        match attribution {
            Attribution::Monitors(monitors) => Some(AttributedFact::about_monitors(fact, monitors)),
            Attribution::Client => Some(AttributedFact::about_monitors(fact, Vec::new())),
            Attribution::NamedTarget => self.attribute_to_named_target(fact),
            Attribution::CommandTarget => Some(AttributedFact::about_writer(fact, UNNAMED_MONITOR, Vec::new())),
            Attribution::Writer { .. } | Attribution::VerifiedWriter if assumed_source == Source::Client => {
                matches::to_client_message(&fact).map(AttributedFact::client_message)
            }
            Attribution::Writer { peers } => Some(AttributedFact::about_writer(fact, UNNAMED_MONITOR, peers)),
            Attribution::VerifiedWriter if assumed_source == Source::Host => None,
            Attribution::VerifiedWriter => {
                // Trust only the line itself here. The block's source is applied when the block ends, because a crash
                // report can reveal another daemon on a later line.
                let placeholder = if line_origin.source == Source::Monitor { UNNAMED_MONITOR } else { ANY_DAEMON };
                Some(AttributedFact::about_writer(fact, placeholder, Vec::new()))
            }
        }
    }

    /// Attributes the result of a command to the monitor that the command names. A timeout counts only for a `ceph`
    /// command, and is the client's own if the command names no monitor.
    fn attribute_to_named_target(&self, fact: Fact) -> Option<AttributedFact> {
        let is_timeout = fact == Fact::NoAnswer;
        if is_timeout && !self.blocks.is_client_command() {
            return None;
        }
        if self.blocks.has_heading_monitor() {
            return Some(AttributedFact::about_writer(fact, UNNAMED_MONITOR, Vec::new()));
        }
        if is_timeout {
            return Some(AttributedFact::client_message(Message::ClientTimeout));
        }
        None
    }
}

/// Whether the line is as a Ceph program wrote it, without a prefix from another tool.
const fn is_plain_ceph_line(entry: &Entry<'_>) -> bool {
    entry.has_thread_id && entry.relay_timestamp.is_none() && entry.preamble.is_empty()
}

fn find_journal_prefix<'a>(record: &Record<'a>) -> Option<JournalPrefix<'a>> {
    if record.entry().is_some_and(is_plain_ceph_line) {
        return None;
    }
    header::parse_journal_prefix(record.line)
}

/// Returns the text after both the header and the journal prefix.
fn message_of<'a>(record: &Record<'a>, journal: Option<&JournalPrefix<'a>>) -> &'a [u8] {
    let message = match record.entry() {
        Some(entry) => entry.message,
        None => header::strip_email_quoting(record.line),
    };
    match journal {
        Some(journal) if journal.rest.len() < message.len() => journal.rest,
        _ => message,
    }
}

/// Infers the origin from the text before the message. Returns `None` for a journal line that is unrelated to Ceph.
fn origin_from_prefix<'a>(record: &Record<'a>, journal: Option<&JournalPrefix<'_>>) -> Option<Origin<'a>> {
    if let Some(journal) = journal {
        return match origin::from_program(journal.program) {
            Some(source) => Some(source.into()),
            None if record.has_thread_id() => Some(Origin::default()),
            None => None,
        };
    }
    if record.component() == Some(Component::Host) {
        return Some(Source::Host.into());
    }
    match record.entry() {
        Some(entry) if !is_plain_ceph_line(entry) => Some(origin_from_preamble(entry)),
        _ => Some(Origin::default()),
    }
}

/// Infers the origin from a line's text, messages and prefix, without considering the lines before it.
fn origin_from_line<'a>(
    record: &Record<'_>,
    text: &'a str,
    prefix_origin: Origin<'a>,
    matches: &[MessageMatch],
) -> Origin<'a> {
    if matches.iter().any(|found| found.attribution == Attribution::Client) {
        return Source::Client.into();
    }

    let mut origin = origin::from_content(text, record.has_thread_id());
    let needs_writer = matches.iter().any(|found| !matches!(found.attribution, Attribution::Monitors(_)));
    if needs_writer {
        origin = origin.or_else(|| origin::from_mention(text));
    }

    let is_from_monitor = matches.iter().any(|found| matches!(found.attribution, Attribution::Writer { .. }))
        || record.component() == Some(Component::Elector)
        || record.event_kind() == Some(EventKind::UnitStarted)
        || prefix_origin.source == Source::Monitor;
    if is_from_monitor && origin.source != Source::Client {
        return Origin { source: Source::Monitor, monitor: origin.monitor.or(prefix_origin.monitor) };
    }
    origin.or_else(|| prefix_origin)
}

/// Returns the messages recognized in `text`. A client's error counts as the monitor's own if `ceph-mon` printed it.
fn find_messages(record: &Record<'_>, text: &str, journal: Option<&JournalPrefix<'_>>) -> Vec<MessageMatch> {
    let is_monitor_process = journal.is_some_and(|journal| journal.program == "ceph-mon");
    let is_error = is_error(record, text, is_monitor_process);
    let mut matches = matches::find_messages(text, record.header.is_some(), is_error);

    if is_monitor_process {
        for found in matches.iter_mut().filter(|found| found.attribution == Attribution::Client) {
            found.fact = Fact::Message(Message::Unrecognized, None);
            found.attribution = Attribution::VerifiedWriter;
        }
    }
    matches
}

fn is_error(record: &Record<'_>, text: &str, is_monitor_process: bool) -> bool {
    const ERROR_PREFIXES: [&str; 3] = ["ceph-mon: error ", "ceph-mon: unable ", "ceph-mon: failed "];
    // RocksDB logs its errors at levels of its own.
    if text.starts_with("rocksdb:") && text.contains("IO error: ") {
        return true;
    }
    if let Some(level) = record.entry().and_then(|entry| entry.level) {
        return level == -1;
    }

    // A monitor's standard error reaches the journal without log levels, so errors there are recognized by their text.
    if ERROR_PREFIXES.iter().any(|prefix| text.starts_with(prefix)) {
        return true;
    }
    is_monitor_process
        && record.body.is_none()
        && SystemError::parse(text).is_some_and(|error| error.operation.is_some())
}
