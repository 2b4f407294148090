//! Distinguishes logs from status output.

use memchr::memmem;

use crate::input::decode::{Decoder, Problem, Sink};
use crate::input::logs::parse::header;
use crate::input::logs::reader::LogReader;

/// How much of a file is examined.
const ENOUGH: usize = 256 << 10;

/// Text that identifies status output, if it is in a line without a timestamp.
const OF_A_STATE: [&[u8]; 6] =
    [b"\"quorum\"", b"\"mons\"", b"\"election_epoch\"", b"\"monmap\"", b"dumped monmap", b"min_mon_release "];
/// Identifies `ceph status`. This does not rule out a log: `ceph -w` prints the status, and then the cluster log.
const OF_THE_STATUS: &[u8] = b"daemons, quorum ";

/// A file without monitor events needs this many timestamped lines, and few others, to count as a log.
const QUIET: u64 = 20;

/// Whether the bytes start a log, which may be compressed and need not mention monitors yet.
///
/// Keywords alone cannot decide this: both logs and `ceph mon stat` contain `mons at {`, and status output may be
/// surrounded by a few log lines.
pub fn is_log(bytes: &[u8]) -> bool {
    let mut sample = Sample::default();
    let mut decoder = Decoder::new("", &mut sample);
    decoder.feed(&bytes[..bytes.len().min(ENOUGH)], &mut sample);
    decoder.finish(&mut sample);
    let Sample { logs, lines, entries, has_state, has_status } = sample;
    // Email clients wrap each line into two or three.
    let least = if has_status { lines / 2 } else { lines / 4 };
    let least = if logs.event_count() == 0 { (lines * 9 / 10).max(QUIET) } else { least };
    !has_state && entries >= least
}

#[derive(Default)]
struct Sample {
    logs: LogReader,
    /// The number of nonblank lines. `entries` counts those with a timestamp.
    lines: u64,
    entries: u64,
    has_state: bool,
    has_status: bool,
}

impl Sink for Sample {
    fn begin(&mut self, _name: &str) {
        self.logs.begin("");
    }

    fn line(&mut self, line: &[u8]) {
        let bare = header::unquoted(line);
        self.lines += u64::from(!bare.is_empty());
        if self.logs.line(line).is_some() {
            self.entries += 1;
        } else {
            self.has_state |= OF_A_STATE.iter().any(|words| memmem::find(bare, words).is_some());
            self.has_status |= memmem::find(bare, OF_THE_STATUS).is_some();
        }
    }

    /// Ignores the problem, because the sample usually ends in the middle of a compressed file.
    fn end(&mut self, _problem: Option<Problem>) {
        self.logs.end(None);
    }
}
