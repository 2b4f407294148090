//! Converts JSON output of `journalctl` and `ceph log last` to plain-text log lines.

use jiff::Timestamp;
use memchr::memmem;
use serde::Deserialize;
use serde_json::Value;

use super::Sink;

/// A record of `ceph log last -f json`.
#[derive(Deserialize)]
struct ClusterLogRecord {
    stamp: String,
    name: String,
    rank: String,
    seq: u64,
    channel: String,
    priority: String,
    message: String,
}

/// If `line` holds JSON log records, passes them to `sink` as plain-text lines. Returns whether it did.
#[inline]
pub(super) fn try_emit_as_text(line: &[u8], sink: &mut impl Sink) -> bool {
    matches!(line, [b'{' | b'[', ..]) && convert_records(line, sink)
}

#[cold]
fn convert_records<S: Sink>(line: &[u8], sink: &mut S) -> bool {
    let text = match line {
        [b'{', ..] => convert_journal_record(line),
        [b'[', b'{', ..] => convert_cluster_records(line),
        _ => None,
    };
    let Some(text) = text else { return false };

    // Mask secret keys again after decoding, because JSON can encode them as escapes or as an array of bytes.
    for line in text.lines() {
        let line = super::lines::mask_keys::<S>(line.as_bytes());
        sink.line(&line);
    }
    true
}

/// Converts a `journalctl -o json` record to the format of `journalctl -o short-iso-precise --utc`.
fn convert_journal_record(line: &[u8]) -> Option<String> {
    // Reject other JSON without parsing it.
    memmem::find(line, b"\"__REALTIME_TIMESTAMP\"")?;
    let record: Value = serde_json::from_slice(line).ok()?;
    let first_field = |names: &[&str]| names.iter().find_map(|name| field_text(record.get(name)?));

    let timestamp_us = first_field(&["_SOURCE_REALTIME_TIMESTAMP", "__REALTIME_TIMESTAMP"])?.parse().ok()?;
    let time = format!("{:.6}", Timestamp::from_microsecond(timestamp_us).ok()?).replace('Z', "+00:00");
    let host = first_field(&["_HOSTNAME"]).unwrap_or_else(|| "localhost".to_owned());
    let program = first_field(&["SYSLOG_IDENTIFIER", "_COMM"]).unwrap_or_else(|| "unknown".to_owned());
    let pid = first_field(&["_PID", "SYSLOG_PID"]).map(|pid| format!("[{pid}]")).unwrap_or_default();
    let message = monscope_core::text::colors::strip_colors(&first_field(&["MESSAGE"]).unwrap_or_default());
    Some(format!("{time} {host} {program}{pid}: {}", message.trim_end().replace('\n', "\n    ")))
}

/// Returns a journal field as text. An array holds either the bytes of an unprintable value, or the values of a
/// repeated field.
fn field_text(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Array(items) => match Vec::<u8>::deserialize(value) {
            Ok(bytes) => Some(String::from_utf8_lossy_owned(bytes)),
            Err(_) => field_text(items.first()?),
        },
        _ => None,
    }
}

fn convert_cluster_records(line: &[u8]) -> Option<String> {
    let records: Vec<ClusterLogRecord> = serde_json::from_slice(line).ok()?;
    let format_record = |ClusterLogRecord { stamp, name, rank, seq, channel, priority, message }| {
        format!("{stamp} {name} ({rank}) {seq} : {channel} {priority} {message}")
    };
    Some(records.into_iter().map(format_record).collect::<Vec<_>>().join("\n"))
}
