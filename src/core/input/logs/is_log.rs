//! Is it a log, or what a command printed about the cluster?

use memchr::memmem;

use crate::input::decode::lines::Lines;
use crate::input::decode::unpack::Packing;
use crate::input::logs::parse::around;
use crate::input::logs::parse::source::{Found, Source};
use crate::input::logs::reader::Assumed;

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
    let mut found = Found::default();
    let mut source = Source::new(0, "", Assumed::default(), &mut found);
    let (mut written, mut has_state, mut has_status) = (0, false, false);
    let mut each = |line: &[u8]| {
        let bare = around::unquoted(line);
        written += u64::from(!bare.is_empty());
        let entries = source.entries;
        source.line(line, &mut found);
        if source.entries == entries {
            has_state |= OF_A_STATE.iter().any(|words| memmem::find(bare, words).is_some());
            has_status |= memmem::find(bare, OF_THE_STATUS).is_some();
        }
    };
    let mut lines = Lines::default();
    let front = &bytes[..bytes.len().min(ENOUGH)];
    // What is damaged further on is a log all the same.
    let _damaged = Packing::default().feed(front, &mut |text| lines.feed(text, &mut each));
    lines.end(&mut each);
    // Mails break each line into two or three.
    let least = if has_status { written / 2 } else { written / 4 };
    let least = if found.events.is_empty() { (written * 9 / 10).max(QUIET) } else { least };
    !has_state && source.entries >= least
}
