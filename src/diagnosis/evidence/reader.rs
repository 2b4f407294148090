//! The streaming reader for input files, which accepts status output and logs in chunks.

use monscope_core::input::document::Document;
use monscope_core::input::scenario_text::is_lone_sentence;
use monscope_core::scenario::limits::DOCUMENT_MAX;
use monscope_core::scenario::syntax::DocError;

use super::collector::Collector;
use super::logs::{Run, TimeDefaults, Window};
use super::masked_copy::{MaskedCopy, MaskedFiles};
use super::observation::Evidence;
use crate::files::{Decoder, open_document};

/// Counts of the input that has been read so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The bytes read, before decompression.
    pub bytes: u64,
    pub(crate) lines: u64,
    /// The number of log lines that describe an election or a monitor's process.
    events: u64,
}

/// The combined result of reading all input files.
pub struct Reading {
    pub evidence: Evidence,
    /// The elections and incidents reconstructed from the logs.
    pub run: Run,
    /// The parsed scenario or the cluster described by status output. An error if the input has neither.
    pub cluster: Result<Document, DocError>,
    /// Files that were skipped or read in part, with the reason.
    pub problems: Vec<(String, DocError)>,
}

/// Returns the evidence in the file that `document` was read from, given the file's `name` and `bytes`.
pub fn document_evidence(document: &Document, name: &str, bytes: &[u8]) -> Evidence {
    if !document.is_status() {
        return Evidence::of_scenario(&document.scenario);
    }

    let mut reader = Reader::default();
    reader.begin(name);
    reader.feed(bytes);
    reader.into_reading().evidence
}

/// Reads any mix of status output and logs, file by file, in chunks of any size. Logs are not kept in memory.
#[derive(Default)]
pub struct Reader {
    decoder: Option<Decoder>,
    collector: Collector,
    /// All input so far, while it is small enough to be a scenario.
    small_input: Vec<u8>,
}

impl Reader {
    pub fn new(time_defaults: TimeDefaults, window: Window) -> Self {
        Self { collector: Collector::new(time_defaults, window), ..Self::default() }
    }

    /// Creates a reader for a second pass over the same files. The window applies while lines are read, so it is exact
    /// only with the corrections of `first_pass`, if there are any: see [`Run::has_corrected_times`].
    pub fn for_second_pass(time_defaults: TimeDefaults, window: Window, first_pass: Run) -> Self {
        let mut reader = Self::new(time_defaults, window);
        reader.collector.log_reader.use_corrections_of(first_pass);
        reader
    }

    /// Starts the next file. Its name may identify a monitor.
    pub fn begin(&mut self, name: &str) {
        self.end();
        self.decoder = Some(Decoder::new(name));
    }

    pub fn feed(&mut self, chunk: &[u8]) {
        let decoder = self.decoder.get_or_insert_with(|| Decoder::new(""));
        decoder.feed(chunk, &mut self.collector);
        self.collector.progress.bytes += chunk.len() as u64;
        if self.is_input_small() {
            self.small_input.extend(chunk);
        }
    }

    const fn is_input_small(&self) -> bool {
        self.collector.progress.bytes <= DOCUMENT_MAX as u64
    }

    /// Records that a file or folder could not be read, or not to its end.
    pub fn add_unread(&mut self, name: &str) {
        self.end();
        self.collector.add_unread_name(name);
    }

    /// Ends the current file. `begin` and `into_reading` call this automatically.
    pub(crate) fn end(&mut self) {
        if let Some(decoder) = self.decoder.take() {
            decoder.finish(&mut self.collector);
        }
    }

    /// Returns the number of files started so far, counting each archive member separately.
    pub(crate) fn file_count(&self) -> usize {
        self.collector.evidence.files.len()
    }

    pub fn progress(&self) -> Progress {
        Progress { events: self.collector.log_reader.event_count(), ..self.collector.progress }
    }

    /// Makes the reader keep the decoded text for [`Self::take_masked_copy`].
    pub(crate) fn keep_masked_copy(&mut self) {
        self.collector.masked_copy = Some(MaskedCopy::default());
    }

    /// Returns the files with their keys and passwords masked, or `None` if they are too large to store.
    pub(crate) fn take_masked_copy(&mut self) -> Option<MaskedFiles> {
        self.end();
        self.collector.masked_copy.take()?.finish()
    }

    /// Whether the current file is not text, so that the rest of it need not be read.
    pub fn is_file_refused(&self) -> bool {
        self.decoder.as_ref().is_some_and(Decoder::is_unsupported)
    }

    /// Ends the last file, and combines the results of all files.
    pub fn into_reading(mut self) -> Reading {
        self.end();
        let is_one_small_file = self.file_count() == 1 && self.is_input_small();
        let mut reading = self.collector.finish();
        if is_one_small_file {
            reread_scenario(&mut reading, &self.small_input);
        }
        reading
    }
}

/// Reads a scenario again from its `bytes`, because the collector cleans up, masks and filters lines as those of a log.
fn reread_scenario(reading: &mut Reading, bytes: &[u8]) {
    let may_be_scenario = match &reading.cluster {
        Ok(document) => !document.is_status(),
        Err(_) => reading.evidence.is_empty(),
    };
    if !may_be_scenario {
        return;
    }

    match open_document(bytes) {
        Ok(document) if !document.is_status() && !is_lone_sentence(&String::from_utf8_lossy(bytes)) => {
            reading.cluster = Ok(document);
        }
        Err(error) if reading.cluster.is_ok() => {
            for (_, problem) in &mut reading.problems {
                problem.clone_from(&error);
            }
            reading.cluster = Err(error);
        }
        _ => {}
    }
}
