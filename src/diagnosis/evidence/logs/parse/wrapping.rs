//! Rejoins the lines that a mail program has wrapped.

use std::ops::RangeInclusive;

use memchr::memmem;

use super::header;
use crate::evidence::detail::SlowOps;

/// The line lengths, in bytes, at which mail programs typically wrap.
const WRAPPED_LINE_LENGTHS: RangeInclusive<usize> = 40..=132;
const MAX_JOINED_BYTES: usize = 2_000;
/// Prefixes of lines in crash reports and command output. Such a line is never joined to the previous one.
const RECORD_PREFIXES: [&str; 9] = [
    "[errno ",
    "[exit status ",
    "what():",
    "in thread ",
    "terminate called",
    "*** Caught",
    "{\"name",
    "admin_socket:",
    "Error ",
];

pub(super) fn may_be_wrapped(line: &[u8]) -> bool {
    WRAPPED_LINE_LENGTHS.contains(&line.len())
}

/// Whether a line without a timestamp continues on the next line.
pub(super) fn continues_on_next_line(text: &str) -> bool {
    let is_unfinished_list = text.ends_with(',') && text.contains(" mon.") && !text.starts_with('"');
    let is_unfinished_assertion = text.contains(": FAILED ") && text.matches('(').count() > text.matches(')').count();
    is_unfinished_list || is_unfinished_assertion || SlowOps::is_truncated(text)
}

/// Appends `line` to `record` if it is a continuation. Returns whether the line was appended.
pub(super) fn try_join(record: &mut Vec<u8>, line: &[u8]) -> bool {
    let text = header::strip_email_quoting(line);
    if text.is_empty() || starts_record(text) || record.len() > MAX_JOINED_BYTES {
        return false;
    }

    record.truncate(record.trim_ascii_end().len());
    record.push(b' ');
    record.extend(text);
    true
}

fn starts_record(text: &[u8]) -> bool {
    const ASSERTION_MARKERS: [&str; 3] = [": FAILED ", ": ceph_abort", ": In function '"];
    let digit_count = text.iter().take_while(|byte| byte.is_ascii_digit()).count();
    let is_stack_frame = (1..=2).contains(&digit_count) && text[digit_count..].starts_with(b": ");
    let is_assertion = ASSERTION_MARKERS.iter().any(|marker| memmem::find(text, marker.as_bytes()).is_some());
    is_stack_frame || is_assertion || RECORD_PREFIXES.iter().any(|prefix| text.starts_with(prefix.as_bytes()))
}
