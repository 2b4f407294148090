//! Reads any number of files in chunks.

use super::collector::Collector;
use super::decode::Decoder;
use super::logs::{Assumed, Run, Window};
use super::masked_copy::{Files, MaskedCopy};
use super::observation::Evidence;
use super::status::Opened;
use crate::scenario::DocError;
use crate::text::Said;

/// How much has been read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// Before decompression.
    pub bytes: u64,
    pub lines: u64,
    /// Log lines that describe an election or a monitor's process.
    pub events: u64,
}

/// Everything that was read.
#[derive(Debug)]
#[non_exhaustive]
pub struct Input {
    pub evidence: Evidence,
    /// The timeline of the logs.
    pub run: Run,
    /// The scenario, or the cluster that the status output describes; otherwise why there is none.
    pub cluster: Result<Opened, DocError>,
    /// Files that were skipped or read in part, with the reason.
    pub problems: Vec<(String, DocError)>,
}

impl Input {
    /// The cluster that status output describes, as opposed to a scenario.
    pub fn status(&self) -> Option<&Opened> {
        self.cluster.as_ref().ok().filter(|opened| !opened.found.is_empty())
    }

    /// What was assumed about the times in the logs, and which period was kept.
    pub fn assumptions(&self) -> impl Iterator<Item = &Said> {
        self.run.remarks.iter().filter(|remark| !self.run.is_empty() && remark.value("file").is_none())
    }
}

impl Opened {
    /// All evidence in the file that this was opened from.
    pub fn evidence(&self, name: &str, bytes: &[u8]) -> Evidence {
        if self.found.is_empty() {
            return Evidence::of_scenario(&self.scenario);
        }
        let mut reader = Reader::default();
        reader.begin(name);
        reader.feed(bytes);
        finish_reading(reader).evidence
    }
}

/// Reads any mix of status output and logs, file by file, in chunks of any size. Logs are not kept in memory.
#[derive(Default)]
pub struct Reader {
    decoder: Option<Decoder>,
    collector: Collector,
}

impl Reader {
    pub fn new(assumed: Assumed, window: Window) -> Self {
        Self { decoder: None, collector: Collector::new(assumed, window) }
    }

    /// Starts the next file. Its name may identify a monitor.
    pub fn begin(&mut self, name: &str) {
        self.end();
        self.decoder = Some(Decoder::new(name, &mut self.collector));
    }

    pub fn feed(&mut self, chunk: &[u8]) {
        let decoder = self.decoder.get_or_insert_with(|| Decoder::new("", &mut self.collector));
        decoder.feed(chunk, &mut self.collector);
        self.collector.progress.bytes += chunk.len() as u64;
    }

    /// Ends the current file. `begin` and `finish` do so too.
    pub fn end(&mut self) {
        if let Some(decoder) = self.decoder.take() {
            decoder.finish(&mut self.collector);
        }
    }

    /// How many files were begun. Each member of an archive counts.
    pub fn file_count(&self) -> usize {
        self.collector.evidence.files.len()
    }

    pub fn progress(&self) -> Progress {
        Progress { events: self.collector.logs.event_count(), ..self.collector.progress }
    }

    /// Also keeps the decoded text, for [`Self::take_masked_copy`].
    pub(crate) fn keep_masked_copy(&mut self) {
        self.collector.copy = Some(MaskedCopy::default());
    }

    /// The files with their keys masked, if any had one.
    pub(crate) fn take_masked_copy(&mut self) -> Option<Files> {
        self.end();
        self.collector.copy.take()?.finish()
    }
}

/// Ends the last file, and combines all of them.
pub fn finish_reading(mut reader: Reader) -> Input {
    reader.end();
    reader.collector.finish()
}

/// Whether the current file is not text, so that the rest of it need not be read.
pub fn is_file_refused(reader: &Reader) -> bool {
    reader.decoder.as_ref().is_some_and(Decoder::is_refused)
}
