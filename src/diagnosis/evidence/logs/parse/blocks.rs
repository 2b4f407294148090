//! Splits a file into blocks of lines from one source, and attributes each line to the monitor that wrote it.
//!
//! A line without a monitor name belongs to the monitor named both before and after it, or to the only monitor of its
//! block or file. Otherwise it belongs to an unnamed monitor, provided that it is known to come from a monitor at all.

use std::collections::{BTreeMap, BTreeSet};
use std::mem;

use super::origin::{self, Origin, Source};
use super::tally::ObservationSet;
use crate::evidence::observation::{Fact, Message, Observation};

/// The placeholder in `Observation::monitors` for a monitor whose name is unknown.
pub(super) const UNNAMED_MONITOR: &str = "";
/// The placeholder in `Observation::monitors` for a daemon that is not known to be a monitor.
pub(super) const ANY_DAEMON: &str = "?";
/// Maximum number of monitor names to track. This bounds memory use on damaged input.
const MAX_WRITERS: usize = 256;
/// Maximum number of containers with interleaved output to track at once.
const MAX_SUSPENDED_BLOCKS: usize = 32;

/// Lines from one source, such as a command's output or a container's log.
#[derive(Default)]
struct Block {
    source: Source,
    /// The monitor that the block's heading or container tag names.
    heading_monitor: Option<String>,
    /// The monitor most recently named as a line's writer. Reset when a process starts.
    writer: Option<String>,
    /// The names of all monitors that wrote lines in this block.
    writers: BTreeSet<String>,
    /// Whether the block is the output of a `ceph` command. If `heading_monitor` is set, the command used that
    /// monitor's admin socket.
    is_client_command: bool,
    /// Whether a process has started but has not logged its name yet.
    is_process_starting: bool,
    has_monitor_crash: bool,
    /// Unattributed observations since the last line that named a monitor.
    pending: ObservationSet,
    /// Observations whose monitor cannot be determined from the surrounding lines.
    ambiguous: ObservationSet,
}

/// Tracks which monitor wrote each part of a file, and attributes observations to that monitor.
#[derive(Default)]
pub(super) struct BlockTracker {
    current_block: Block,
    /// The container name that prefixes the current block's lines, or empty if there is none.
    container_tag: String,
    /// The unfinished blocks of the other containers, by container name.
    suspended_blocks: BTreeMap<String, Block>,
    writers: BTreeSet<String>,
    last_writer: String,
    /// Whether a command used an admin socket, which shows that the shell session is on a monitor's host.
    is_on_monitor_host: bool,
    /// The number of switches back to an earlier writer while time advanced, which suggests logs merged by time.
    interleave_count: u64,
    /// How often the writer changed while time went backward, as in concatenated logs.
    rewind_count: u64,
    /// Observations from finished blocks that named no monitor, or several.
    unattributed: ObservationSet,
    /// Observations whose attribution to a monitor is final.
    pub(crate) attributed: ObservationSet,
}

impl Block {
    fn new(origin: Origin<'_>) -> Self {
        let Origin { source, monitor } = origin;
        Self {
            source,
            heading_monitor: monitor.map(str::to_owned),
            is_client_command: source == Source::Client,
            ..Self::default()
        }
    }
}

impl BlockTracker {
    pub(crate) const fn source(&self) -> Source {
        self.current_block.source
    }

    pub(crate) const fn set_source(&mut self, source: Source) {
        self.current_block.source = source;
    }

    pub(crate) const fn is_client_command(&self) -> bool {
        self.current_block.is_client_command
    }

    pub(crate) const fn has_heading_monitor(&self) -> bool {
        self.current_block.heading_monitor.is_some()
    }

    pub(crate) fn container_tag(&self) -> &str {
        &self.container_tag
    }

    /// Returns the monitor most recently named as a line's writer, unless a process has started since.
    pub(crate) fn last_named_writer(&self) -> Option<&str> {
        self.current_block.writer.as_deref()
    }

    /// Returns the monitor that probably wrote the current line, judging by the lines before it.
    pub(crate) fn likely_writer(&self) -> Option<&str> {
        if self.is_interleaved() {
            return None;
        }
        self.last_named_writer().or(self.current_block.heading_monitor.as_deref())
    }

    pub(crate) fn has_named_writer(&self) -> bool {
        !self.writers.is_empty()
    }

    /// Whether several monitors' logs were merged by time, so that the lines around a line do not show who wrote it.
    pub(crate) const fn is_interleaved(&self) -> bool {
        self.interleave_count > 2 * self.rewind_count
    }

    /// Ends the current block, attributes its remaining observations, and starts a new block.
    pub(crate) fn begin_block(&mut self, origin: Origin<'_>) {
        self.end_process();
        let mut block = mem::replace(&mut self.current_block, Block::new(origin));
        self.is_on_monitor_host |= block.is_client_command && block.heading_monitor.is_some();
        block.writers.extend(block.heading_monitor.take());

        for observation in block.ambiguous.drain() {
            self.resolve_ambiguous(observation, &block);
        }

        let free_slots = MAX_WRITERS.saturating_sub(self.writers.len());
        self.writers.extend(block.writers.into_iter().take(free_slots));
    }

    /// Attributes an observation of a finished block to the block's only monitor, or else defers or drops it.
    fn resolve_ambiguous(&mut self, mut observation: Observation, block: &Block) {
        if block.source == Source::Monitor {
            // In a monitor's output, `ANY_DAEMON` is known to be a monitor.
            observation = with_writer(observation, UNNAMED_MONITOR);
        }

        // Attribute a systemd unit without a monitor name, such as MicroCeph's, to the monitor on this host.
        let is_local_unit = self.is_on_monitor_host && block.source == Source::Monitor && block.writers.is_empty();
        let candidates = if is_local_unit && is_command_reply(&observation) { &self.writers } else { &block.writers };

        if let Some(name) = sole_name(candidates) {
            self.attributed.add(with_writer(observation, name));
        } else if self.container_tag.is_empty() {
            self.unattributed.add(observation);
        } else if observation.is_about(UNNAMED_MONITOR) {
            // Do not fall back to the file's monitor, because a named container runs a different one.
            self.attributed.add(observation);
        }
    }

    /// Suspends the current block, and resumes that of the container `tag`. An empty tag selects the untagged lines.
    pub(crate) fn switch_container(&mut self, tag: &str) {
        let resumed_block = self.suspended_blocks.remove(tag).unwrap_or_else(|| Block::new(origin::from_label(tag)));
        if self.suspended_blocks.len() < MAX_SUSPENDED_BLOCKS {
            self.suspended_blocks.insert(self.container_tag.clone(), mem::take(&mut self.current_block));
        } else {
            // There is no room to suspend the current block, so finish it.
            self.begin_block(Origin::default());
        }

        self.current_block = resumed_block;
        self.container_tag = tag.to_owned();
        self.last_writer = self.last_named_writer().unwrap_or_default().to_owned();
    }

    /// Records the start of a process, whose lines are anonymous until it logs its name.
    pub(crate) fn start_process(&mut self) {
        self.end_process();
        self.current_block.is_process_starting = true;
    }

    fn end_process(&mut self) {
        self.confirm_writer();
        self.current_block.writer = None;
    }

    /// Records the monitor that wrote a line. `is_rewind` is whether time went backward, or `None` if the line has no
    /// timestamp.
    pub(crate) fn set_writer(&mut self, name: &str, is_in_quorum: bool, is_rewind: Option<bool>) {
        if let Some(is_rewind) = is_rewind
            && self.last_writer != name
        {
            self.count_writer_change(name, is_rewind);
        }

        let block = &mut self.current_block;
        let is_same_writer = if block.is_process_starting {
            // A process that has just started cannot be in a quorum, so a line from a quorum member has another writer.
            !is_in_quorum
        } else {
            let known_name = block.writer.as_ref().or(block.heading_monitor.as_ref());
            known_name.is_none_or(|known_name| known_name == name)
        };
        block.is_process_starting = false;

        if block.writer.as_deref() != Some(name) {
            block.writer = Some(name.to_owned());
            if block.writers.len() < MAX_WRITERS {
                block.writers.insert(name.to_owned());
            }
        }
        self.resolve_pending(is_same_writer);
    }

    /// Counts a change from `last_writer` to `name` as evidence of concatenated logs, or of logs merged by time.
    fn count_writer_change(&mut self, name: &str, is_rewind: bool) {
        let block_writers = &self.current_block.writers;
        if is_rewind && !self.last_writer.is_empty() {
            self.rewind_count += 1;
        }
        if !is_rewind && block_writers.contains(name) && block_writers.contains(&self.last_writer) {
            self.interleave_count += 1;
        }
        name.clone_into(&mut self.last_writer);
    }

    /// Records that the writer has not changed since the last line that named it.
    #[inline]
    pub(crate) fn confirm_writer(&mut self) {
        let is_same_writer = true;
        self.resolve_pending(is_same_writer);
    }

    /// Attributes the pending observations to the current writer if `is_same_writer`. Marks them as ambiguous if not,
    /// or if the writer is unknown or the logs are interleaved.
    #[inline]
    fn resolve_pending(&mut self, is_same_writer: bool) {
        if self.current_block.pending.is_empty() {
            return;
        }

        let is_writer_known = is_same_writer && !self.is_interleaved();
        for observation in self.current_block.pending.drain() {
            match &self.current_block.writer {
                Some(name) if is_writer_known => self.attributed.add(with_writer(observation, name)),
                _ => self.current_block.ambiguous.add(observation),
            }
        }
    }

    /// Records which program a crash report belongs to, once a line of the report reveals it.
    ///
    /// Pending crash observations are dropped if another daemon crashed, and become client errors if a client crashed.
    /// They are kept if they come from a known monitor, or if the block has also shown a monitor's crash.
    pub(crate) fn identify_crash(&mut self, source: Source) {
        self.current_block.has_monitor_crash |= source == Source::Monitor;
        if !matches!(source, Source::OtherDaemon | Source::Client) || self.current_block.has_monitor_crash {
            return;
        }

        for mut observation in self.current_block.pending.drain() {
            let is_crash = observation.is_message(Message::Crashed) || observation.is_message(Message::CrashDetail);
            let is_from_known_monitor = observation.is_about(UNNAMED_MONITOR) && self.likely_writer().is_some();
            if !is_crash || is_from_known_monitor {
                self.current_block.pending.add(observation);
            } else if source == Source::Client && observation.is_message(Message::Crashed) {
                observation.fact = Fact::Message(Message::ClientError, None);
                observation.monitors = Vec::new();
                self.attributed.add(observation);
            }
        }
    }

    /// Queues an observation until its monitor is known, unless it is the reply to a command that names a monitor. Its
    /// first monitor must be [`UNNAMED_MONITOR`] or [`ANY_DAEMON`].
    pub(crate) fn add_unattributed(&mut self, observation: Observation) {
        match &self.current_block.heading_monitor {
            Some(subject) if is_command_reply(&observation) => self.attributed.add(with_writer(observation, subject)),
            _ => self.current_block.pending.add(observation),
        }
    }

    /// Attributes the remaining observations, and returns the monitor that wrote the file, if there is exactly one.
    /// Falls back to `name_from_path` if no line names a monitor.
    pub(crate) fn finish(&mut self, name_from_path: Option<&str>) -> Option<String> {
        self.begin_block(Origin::default());
        while let Some((tag, block)) = self.suspended_blocks.pop_first() {
            self.container_tag = tag;
            self.current_block = block;
            self.begin_block(Origin::default());
        }

        let file_writer = if self.has_named_writer() { sole_name(&self.writers) } else { name_from_path };
        for observation in self.unattributed.drain() {
            // Do not attribute a command's reply to the log's writer: the command may have queried another monitor.
            let is_reply_beside_log = self.has_named_writer() && is_command_reply(&observation);
            if let Some(name) = file_writer
                && !is_reply_beside_log
            {
                self.attributed.add(with_writer(observation, name));
            } else if observation.is_about(UNNAMED_MONITOR) {
                self.attributed.add(observation);
            } else if is_store_error(&observation) {
                // Of the observations about `ANY_DAEMON`, keep only store errors, and attribute them to no monitor.
                let fact = Fact::Message(Message::UnattributedStoreError, None);
                self.attributed.add(Observation { fact, monitors: Vec::new(), ..observation });
            }
        }
        file_writer.map(str::to_owned)
    }
}

fn sole_name(names: &BTreeSet<String>) -> Option<&str> {
    if names.len() == 1 { names.first().map(String::as_str) } else { None }
}

/// Whether the observation is the reply to a command, and so concerns the monitor that the command named.
fn is_command_reply(observation: &Observation) -> bool {
    use Message::{ContainerFailed, Exited, RestartLoop, SocketMissing, SocketRefused};
    observation.period.is_none()
        && matches!(
            observation.fact,
            Fact::Process { .. }
                | Fact::NoAnswer
                | Fact::Message(SocketMissing | SocketRefused | Exited | RestartLoop | ContainerFailed, _)
        )
}

fn is_store_error(observation: &Observation) -> bool {
    let text = observation.source.text.quotation();
    // Any program can report a full disk, but only the database calls that an `IO error`.
    let is_from_database = text.starts_with("rocksdb:") || text.starts_with("leveldb:") || text.contains("IO error: ");
    is_from_database || matches!(observation.fact, Fact::Message(Message::StoreCorrupt | Message::StoreMissing, _))
}

fn with_writer(mut observation: Observation, writer: &str) -> Observation {
    if let Some(first_monitor) = observation.monitors.first_mut() {
        writer.clone_into(first_monitor);
    }
    observation.reporter = if writer == UNNAMED_MONITOR { None } else { Some(writer.to_owned()) };
    observation
}
