//! Is it a log, or what a command printed about the cluster?

use memchr::memmem;

use crate::input::decode::{Decoder, Problem, Sink};
use crate::input::logs::parse::header;
use crate::input::logs::reader::LogReader;

/// So much of a file tells.
const ENOUGH: usize = 256 << 10;

/// What only the output of a command has, in lines without a time.
const OF_A_STATE: [&[u8]; 6] =
    [b"\"quorum\"", b"\"mons\"", b"\"election_epoch\"", b"\"monmap\"", b"dumped monmap", b"min_mon_release "];
/// `ceph -w` begins with the cluster's status, and goes on with its log.
const OF_THE_STATUS: &[u8] = b"daemons, quorum ";

/// So many lines with a time, and hardly any without, are a log even if they say nothing of monitors.
const QUIET: u64 = 20;

/// True for a log, packed or not; what it says of monitors may come later. A log has `mons at {` in it, as
/// `ceph mon stat` does; the state of a cluster may have some lines of a log around it.
pub fn is_log(bytes: &[u8]) -> bool {
    let mut sample = Sample::default();
    let mut decoder = Decoder::new("", &mut sample);
    decoder.feed(&bytes[..bytes.len().min(ENOUGH)], &mut sample);
    decoder.finish(&mut sample);
    let Sample { logs, lines, entries, has_state, has_status } = sample;
    // Mails break each line into two or three.
    let least = if has_status { lines / 2 } else { lines / 4 };
    let least = if logs.event_count() == 0 { (lines * 9 / 10).max(QUIET) } else { least };
    !has_state && entries >= least
}

#[derive(Default)]
struct Sample {
    logs: LogReader,
    /// Lines that are not blank, and those of them that have a timestamp.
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

    /// The sample usually ends in the middle of a compressed file, so its problem means nothing.
    fn end(&mut self, _problem: Option<Problem>) {
        self.logs.end(None);
    }
}
