//! Distinguishes logs from status output.

use memchr::memmem;

use super::parse::header;
use super::reader::LogReader;
use crate::files::{Decoder, Problem, Sink};

/// Maximum number of bytes to examine at the start of a file.
const SAMPLE_BYTES: usize = 256 << 10;

/// Text that identifies status output, if it is in a line without a timestamp.
const DUMP_MARKERS: [&[u8]; 6] =
    [b"\"quorum\"", b"\"mons\"", b"\"election_epoch\"", b"\"monmap\"", b"dumped monmap", b"min_mon_release "];
/// Text that identifies `ceph status` output. The file may still be a log, because `ceph -w` prints the status and then
/// the cluster log.
const STATUS_MARKER: &[u8] = b"daemons, quorum ";

/// Minimum number of timestamped lines for a file without monitor events to be treated as a log. They must also make up
/// 90% of its nonblank lines.
const MIN_ENTRIES_WITHOUT_EVENTS: u64 = 20;

/// Whether `bytes` are the start of a log file, which may be compressed.
///
/// Keywords alone cannot decide this: both logs and `ceph mon stat` contain `mons at {`, and status output may be
/// surrounded by a few log lines.
pub fn is_log(bytes: &[u8]) -> bool {
    let mut sample = SampleStats::default();
    let mut decoder = Decoder::new("");
    decoder.feed(&bytes[..bytes.len().min(SAMPLE_BYTES)], &mut sample);
    decoder.finish(&mut sample);

    !sample.has_dump_marker && sample.entry_count >= sample.min_entries()
}

/// Statistics about the first lines of a file.
#[derive(Default)]
struct SampleStats {
    log_reader: LogReader,
    /// The number of nonblank lines.
    line_count: u64,
    /// The number of lines with a timestamp.
    entry_count: u64,
    has_dump_marker: bool,
    has_status_marker: bool,
}

impl SampleStats {
    /// Returns how many of the lines must have a timestamp for the file to be a log.
    fn min_entries(&self) -> u64 {
        if self.log_reader.event_count() == 0 {
            return (self.line_count * 9 / 10).max(MIN_ENTRIES_WITHOUT_EVENTS);
        }
        // Allow many lines without timestamps, because email clients wrap each entry into two or three lines. A file
        // that also has a status must be at least half log, or else it is status output.
        if self.has_status_marker { self.line_count / 2 } else { self.line_count / 4 }
    }
}

impl Sink for SampleStats {
    fn begin(&mut self, _name: &str) {
        self.log_reader.begin_file("");
    }

    fn line(&mut self, line: &[u8]) {
        let unquoted = header::strip_email_quoting(line);
        if !unquoted.is_empty() {
            self.line_count += 1;
        }

        let log_line = self.log_reader.parse_line(line);
        if log_line.is_some() {
            self.entry_count += 1;
        } else {
            self.has_dump_marker |= DUMP_MARKERS.iter().any(|marker| memmem::find(unquoted, marker).is_some());
            self.has_status_marker |= memmem::find(unquoted, STATUS_MARKER).is_some();
        }
    }

    /// Ignores decoding errors, because the sample usually ends in the middle of a compressed file.
    fn end(&mut self, _problem: Option<Problem>) {
        self.log_reader.end_file(None);
    }
}
