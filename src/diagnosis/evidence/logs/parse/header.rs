//! Parses the header of a log line: the timestamp, thread ID, level and monitor prefix, and any prefix added by tools
//! such as journald or `grep`.

use memchr::{memchr, memchr_iter, memmem};
use monscope_core::input::timestamp::{self, LogTimestamp};

use super::event::Provenance;
use super::mentions;

/// A timestamped log line, split into its header fields and message.
#[derive(Clone, Copy, Debug)]
pub(super) struct Entry<'a> {
    /// The text before the first timestamp, such as the file name that `grep` prints.
    pub(crate) preamble: &'a [u8],
    pub(crate) timestamp: LogTimestamp,
    /// The timestamp of the tool that relayed the line: `Jan 18 03:42:09 hv4 bash[90411]: debug 2022-01-18T02:42:09…`
    pub(crate) relay_timestamp: Option<LogTimestamp>,
    /// Whether the line has a thread ID, which shows that a Ceph program formatted it.
    pub(crate) has_thread_id: bool,
    pub(crate) level: Option<i8>,
    /// The text after the timestamps, the thread and the level.
    pub(crate) message: &'a [u8],
    /// The message split into prefix and text, or `None` if no event pattern can match it.
    pub(crate) body: Option<MessageBody<'a>>,
}

impl Entry<'_> {
    /// Whether the line is debug output, which never reports a fault. This covers levels above 1 (above 3 for RocksDB),
    /// and the messenger's trace at level 1.
    pub(crate) fn is_debug(&self) -> bool {
        match self.level {
            None | Some(..=0) => false,
            Some(1) => self.message.starts_with(b"--"),
            Some(2..=3) => !self.message.starts_with(b"rocksdb:"),
            Some(_) => true,
        }
    }

    /// Whether the line is in the format of a Ceph log, and not that of another tool.
    pub(crate) const fn is_ceph_format(&self) -> bool {
        self.has_thread_id || self.body.is_some()
    }

    /// Whether the timestamp starts the line, unlike in `Active: failed since Tue 2026-03-01 10:00:00 UTC`.
    pub(crate) fn starts_with_timestamp(&self) -> bool {
        self.preamble == b"debug " || !self.preamble.iter().any(u8::is_ascii_alphabetic)
    }

    /// Whether the daemon wrote the line, to its log file or to the journal.
    pub(crate) fn is_from_daemon(&self) -> bool {
        self.has_thread_id || parse_journal_prefix(self.message).is_some_and(|journal| journal.program == "ceph-mon")
    }

    /// Whether the line has a `grep` file name prefix, which means that the surrounding log lines are missing.
    pub(crate) fn is_grep_output(&self) -> bool {
        self.preamble.ends_with(b":") && !self.preamble.contains(&b' ')
    }

    /// Whether the line has a prefix such as `-9> `, with which a crash report repeats the most recent lines.
    pub(crate) fn is_crash_report_copy(&self) -> bool {
        self.preamble.ends_with(b"> ")
    }

    /// Returns the word before the level in this entry's `line`, or `None` if there is no level.
    pub(crate) fn thread_id<'a>(&self, line: &'a [u8]) -> Option<&'a [u8]> {
        let header = &line[..line.len() - self.message.len()];
        let mut words_from_end = header.rsplit(|byte| *byte == b' ').filter(|word| !word.is_empty());
        if self.level.is_some() { words_from_end.nth(1) } else { None }
    }
}

/// The part of a monitor or its host that writes a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Component {
    /// The cluster log, or a line such as `log_channel(cluster) log [INF] : …`.
    Cluster,
    /// The audit log, or a line such as `log_channel(audit) log [INF] : …`.
    Audit,
    /// Ceph's `Monitor` class and its services: `mon.a@0(leader) e3 …`.
    Monitor,
    /// The election code: `mon.a@0(electing).elector(57) …` or `paxos.1).electionLogic(8) …`.
    Elector,
    /// Ceph's `Paxos` class: `mon.a@0(leader).paxos(paxos active c 1..13) …`.
    Paxos,
    /// The `ceph-mon` process itself, whose startup and signal messages have no prefix.
    Process,
    /// The kernel or systemd: `hv4 kernel: …` or `hv4 systemd[1]: …`.
    Host,
}

impl Component {
    pub(crate) const COUNT: usize = Self::Host as usize + 1;
}

/// A log message, split into its text and the fields of its prefix, such as `mon.a@0(leader)`. Missing fields are
/// empty.
#[derive(Clone, Copy, Debug)]
pub(super) struct MessageBody<'a> {
    pub(crate) component: Component,
    pub(crate) text: &'a [u8],
    pub(crate) provenance: Provenance,
    /// The whole monitor prefix, such as `mon.a@0(leader)`.
    pub(crate) prefix: &'a [u8],
    pub(crate) name: &'a [u8],
    pub(crate) rank: &'a [u8],
    pub(crate) state: &'a [u8],
    /// The election epoch in the elector's prefix.
    pub(crate) epoch: &'a [u8],
    /// Whether Paxos is in the middle of a write.
    pub(crate) is_writing: bool,
}

impl<'a> MessageBody<'a> {
    pub(crate) const fn new(component: Component, text: &'a [u8]) -> Self {
        Self {
            component,
            text: text.trim_ascii_start(),
            provenance: Provenance::Own,
            prefix: b"",
            name: b"",
            rank: b"",
            state: b"",
            epoch: b"",
            is_writing: false,
        }
    }

    pub(crate) const fn is_in_quorum(&self) -> bool {
        matches!(self.state, b"peon" | b"leader")
    }
}

/// The parts of a journal line such as `hut3 ceph-mon[1844]: …`. `snap logs` omits the host.
pub(super) struct JournalPrefix<'a> {
    pub(crate) host: Option<&'a str>,
    pub(crate) program: &'a str,
    pub(crate) rest: &'a [u8],
}

/// Maximum offset of a line's timestamp or prefix. Later matches are treated as message text.
const MAX_PREAMBLE_BYTES: usize = 160;

/// Text that precedes the monitor's own timestamp when a tool such as journald has prepended another timestamp.
const RELAY_SEPARATORS: [&[u8]; 9] =
    [b"debug ", b"log ", b": ", b"cluster ", b"audit ", b"stderr F ", b"stdout F ", b"stderr P ", b"> "];

/// Parses a line's header. Returns `None` if the line has no timestamp.
pub(super) fn parse(line: &[u8]) -> Option<Entry<'_>> {
    // Try the most common format first: a timestamp and a thread ID at the start of the line.
    let stripped = line.strip_prefix(b"debug ").unwrap_or(line);
    if let [b'1' | b'2', ..] = stripped
        && let Some(timestamp) = timestamp::parse(stripped)
        && let Some(rest) = stripped[timestamp.length..].strip_prefix(b" ")
        && let Some((level, message)) = parse_after_thread_id(rest)
    {
        return Some(Entry {
            timestamp,
            relay_timestamp: None,
            body: parse_daemon_message(message),
            preamble: b"",
            has_thread_id: true,
            level,
            message,
        });
    }
    parse_any_format(line)
}

/// Parses a header that may have a preamble, several timestamps, or no thread ID.
fn parse_any_format(line: &[u8]) -> Option<Entry<'_>> {
    let line = strip_email_quoting(line);
    // Skip timestamps that start no entry: the journal's `-- Logs begin at …` banner, and the `"stamp":` field of
    // `ceph log last -f json-pretty`.
    if line.starts_with(b"-- ") || line.starts_with(b"\"stamp\":") {
        return None;
    }

    let (start, first_timestamp) = next_timestamp(line)?;
    let mut timestamp = first_timestamp;
    let mut relay_timestamp = None;
    let mut rest = &line[start + first_timestamp.length..];
    while let Some((inner_timestamp, after)) = next_relayed_timestamp(rest) {
        timestamp = inner_timestamp;
        relay_timestamp = Some(first_timestamp);
        rest = after;
    }

    let rest = rest.trim_ascii_start();
    let level_and_message = parse_after_thread_id(rest);
    let has_thread_id = level_and_message.is_some();
    let (level, message) = level_and_message.unwrap_or((None, rest));
    let body = if has_thread_id {
        parse_daemon_message(message)
    } else if rest.starts_with(b"mon") {
        parse_cluster_log(rest)
    } else {
        parse_journal(rest)
    };
    Some(Entry { timestamp, relay_timestamp, body, preamble: &line[..start], has_thread_id, level, message })
}

/// Returns the next timestamp and the text after it, if it starts a line that a tool such as journald relayed.
fn next_relayed_timestamp(text: &[u8]) -> Option<(LogTimestamp, &[u8])> {
    let (offset, timestamp) = next_timestamp(text)?;
    let before = &text[..offset];
    let after = &text[offset + timestamp.length..];

    let follows_separator = RELAY_SEPARATORS.iter().any(|separator| before.ends_with(separator));
    // A timestamp before a journal prefix is the journal's own, so it starts another record.
    if !follows_separator || is_journal_prefix(after.trim_ascii_start()) {
        return None;
    }
    Some((timestamp, after))
}

/// Returns the offset of the second record in a line that holds several because their line breaks were lost.
///
/// `entry` is the first record, and `message_start` the offset of its message.
pub(super) fn next_record_offset(line: &[u8], entry: &Entry<'_>, message_start: usize) -> Option<usize> {
    const MAX_DEBUG_LINE_BYTES: usize = 1_000;
    // Skip debug lines of normal length. Searching them is slow, and a quoted cluster log entry would be mistaken for a
    // second record.
    let is_debug = entry.level.is_some_and(|level| level > 1) || entry.message.starts_with(b"--");
    if is_debug && line.len() <= MAX_DEBUG_LINE_BYTES {
        return None;
    }

    let message = &line[message_start..];
    let starts_record = |(start, timestamp): &(usize, LogTimestamp)| {
        let Some(rest) = message[start + timestamp.length..].strip_prefix(b" ") else { return false };
        let is_cluster_log = [b"mon.", b"mgr.", b"osd."].iter().any(|name| rest.starts_with(*name));
        parse_after_thread_id(rest).is_some() || (is_cluster_log && !is_debug) || is_journal_prefix(rest)
    };
    let (start, _) = find_timestamps(message, message.len()).find(starts_record)?;
    Some(message_start + start)
}

/// Whether the text starts with a journal prefix such as `box7 ceph-mon[29621]: `.
fn is_journal_prefix(text: &[u8]) -> bool {
    let program = text[..text.len().min(MAX_PREAMBLE_BYTES)].split(|byte| *byte == b' ').nth(1).unwrap_or_default();
    program.ends_with(b"]:") || program == b"kernel:"
}

/// Parses the end year from the journal's banner: `-- Logs begin at …, end at Thu 2022-12-08 10:31:00 CET. --`.
pub(super) fn parse_journal_end_year(line: &[u8]) -> Option<i64> {
    let line = strip_email_quoting(line).strip_prefix(b"-- ")?;
    let end_label_offset = memmem::find(line, b"end at ").or_else(|| memmem::find(line, b"ends at "))?;
    let (_, end) = next_timestamp(&line[end_label_offset..])?;
    Some(end.at.year())
}

/// Strips leading whitespace and the `>` markers of quoted email.
pub(in crate::evidence::logs) fn strip_email_quoting(line: &[u8]) -> &[u8] {
    let mut line = line.trim_ascii_start();
    while let Some(rest) = line.strip_prefix(b">") {
        line = rest.trim_ascii_start();
    }
    line
}

/// Returns the offset and value of the first timestamp near the start of a line.
fn next_timestamp(line: &[u8]) -> Option<(usize, LogTimestamp)> {
    if let Some(timestamp) = timestamp::parse_unix(line) {
        return Some((0, timestamp));
    }
    find_timestamps(line, MAX_PREAMBLE_BYTES).next()
}

/// Returns the offset and value of each timestamp in the first `max_offset` bytes.
fn find_timestamps(line: &[u8], max_offset: usize) -> impl Iterator<Item = (usize, LogTimestamp)> {
    // Find each `:MM:`.
    memchr_iter(b':', &line[..line.len().min(max_offset)])
        .filter(|colon_offset| line.get(colon_offset + 3) == Some(&b':'))
        .filter_map(|colon_offset| parse_timestamp_around(line, colon_offset))
}

/// Returns the offset and value of the timestamp whose hour ends at `colon_offset`.
fn parse_timestamp_around(line: &[u8], colon_offset: usize) -> Option<(usize, LogTimestamp)> {
    // Step back to the start of the date: over a whole ISO date, or else over a syslog day and its month name.
    if let Some(start) = colon_offset.checked_sub("2026-11-23T03".len())
        && let Some(timestamp) = timestamp::parse(&line[start..])
    {
        return Some((start, timestamp));
    }

    let month_end = colon_offset.checked_sub(" 23 03".len())?;
    if line[month_end] != b' ' {
        return None;
    }
    let earliest_start = month_end.saturating_sub(timestamp::MAX_MONTH_NAME_BYTES);
    (earliest_start..month_end).find_map(|start| Some((start, timestamp::parse(&line[start..])?)))
}

/// Parses the level and message that follow a thread ID such as `7f99aaffd6c0`. Returns `None` if there is no ID.
///
/// Old logs may have an ID of only eight digits, and Ceph 0.45 and earlier log no level.
fn parse_after_thread_id(rest: &[u8]) -> Option<(Option<i8>, &[u8])> {
    // Check the usual twelve digits with `&` rather than `all`, because avoiding branches is much faster.
    let has_usual_length = rest
        .first_chunk::<12>()
        .is_some_and(|id| id.iter().fold(true, |all_hex, byte| all_hex & byte.is_ascii_hexdigit()));
    let checked_len = if has_usual_length { 12 } else { 0 };
    let digit_count = checked_len + rest[checked_len..].iter().take_while(|byte| byte.is_ascii_hexdigit()).count();
    if !(8..=16).contains(&digit_count) {
        return None;
    }

    let text = rest[digit_count..].strip_prefix(b" ")?;
    Some(match text.trim_ascii_start() {
        [b'-', b'0'..=b'9', b' ', text @ ..] => (Some(-1), text),
        [ones @ b'0'..=b'9', b' ', text @ ..] => (Some((ones - b'0') as i8), text),
        [tens @ b'0'..=b'9', ones @ b'0'..=b'9', b' ', text @ ..] => {
            (Some(((tens - b'0') * 10 + ones - b'0') as i8), text)
        }
        text => (None, text),
    })
}

pub(super) fn parse_journal_prefix(line: &[u8]) -> Option<JournalPrefix<'_>> {
    let bracket_offset = memchr(b'[', &line[..line.len().min(MAX_PREAMBLE_BYTES)])?;
    let after_bracket = &line[bracket_offset + 1..];
    let pid_length = after_bracket.iter().take_while(|byte| byte.is_ascii_digit()).count();
    if pid_length == 0 {
        return None;
    }
    let rest = after_bracket[pid_length..].strip_prefix(b"]:")?;

    let mut words_from_end = line[..bracket_offset].rsplit(|byte| *byte == b' ');
    let program = mentions::parse_name(words_from_end.next()?)?;
    let full_host = words_from_end.next().and_then(mentions::parse_name);
    let host = full_host.and_then(|host| host.split('.').next());
    Some(JournalPrefix { host, program, rest })
}

/// Finds a monitor's message in a line whose header is missing or has an unknown format.
pub(super) fn find_body(line: &[u8]) -> Option<MessageBody<'_>> {
    const PREFIXES: [&[u8]; 5] = [b"mon.", b"paxos.", b"log_channel(", b"log [", b"ceph version "];
    let candidate_offsets =
        (0..line.len().min(MAX_PREAMBLE_BYTES)).filter(|offset| matches!(line[*offset], b'm' | b'p' | b'l' | b'c'));
    candidate_offsets
        .map(|offset| &line[offset..])
        .filter(|text| PREFIXES.iter().any(|prefix| text.starts_with(prefix)))
        .filter_map(parse_daemon_message)
        .find(|body| body.prefix.is_empty() || mentions::parse_prefix(body.prefix).is_some())
}

/// Parses a message from a monitor's own log.
fn parse_daemon_message(text: &[u8]) -> Option<MessageBody<'_>> {
    match text.first()? {
        b'm' => parse_with_monitor_prefix(text),
        b'p' => {
            let (rank, rest) = split_once(text.strip_prefix(b"paxos.")?, b").electionLogic(")?;
            let (epoch, text) = split_once(rest, b") ")?;
            Some(MessageBody { rank, epoch, ..MessageBody::new(Component::Elector, text) })
        }
        b'l' if text.starts_with(b"log") => {
            let component = if text.starts_with(b"log_channel(audit)") { Component::Audit } else { Component::Cluster };
            let (_, text) = split_once(text, b"] : ")?;
            Some(MessageBody::new(component, text))
        }
        // The first characters of the `Process` patterns in `table::ROWS`.
        b'c' | b'e' | b'r' | b's' | b'*' => Some(MessageBody::new(Component::Process, text)),
        _ => None,
    }
}

/// Parses a message with a monitor prefix, such as `mon.a@0(electing).elector(57) …`.
fn parse_with_monitor_prefix(text: &[u8]) -> Option<MessageBody<'_>> {
    let (name, rest) = split_once(text.strip_prefix(b"mon.")?, b"@")?;
    let (rank, rest) = split_once(rest, b"(")?;
    let (state, rest) = split_once(rest, b")")?;
    let prefix = &text[..text.len() - rest.len()];

    if let Some(rest) = rest.strip_prefix(b".elector(") {
        let (epoch, text) = split_once(rest, b") ").unwrap_or_default();
        return Some(MessageBody { prefix, name, rank, state, epoch, ..MessageBody::new(Component::Elector, text) });
    }
    if rest.starts_with(b".paxos(") {
        let (_, text) = split_once(rest, b") ").unwrap_or_default();
        let is_writing = rest.starts_with(b".paxos(paxos updating");
        return Some(MessageBody { prefix, name, rank, state, is_writing, ..MessageBody::new(Component::Paxos, text) });
    }

    let text = if rest.starts_with(b" ") {
        rest
    } else if rest.starts_with(b".monmap v") || rest.starts_with(b".data_health(") {
        &rest[memchr(b' ', rest)?..]
    } else {
        // For other services, such as `.osd`, keep only the prefix.
        b""
    };
    Some(MessageBody { prefix, name, rank, state, ..MessageBody::new(Component::Monitor, skip_monmap_epoch(text)) })
}

/// Skips leading whitespace and a monmap epoch, such as `e3` or `v3`.
fn skip_monmap_epoch(text: &[u8]) -> &[u8] {
    let text = text.trim_ascii_start();
    match text {
        [b'e' | b'v', b'0'..=b'9', ..] => &text[memchr(b' ', text).unwrap_or(text.len())..],
        _ => text,
    }
}

/// Parses a cluster log entry such as `mon.b (mon.1) 26519 : cluster [INF] …`, or one of its older forms.
fn parse_cluster_log(line: &[u8]) -> Option<MessageBody<'_>> {
    let (preamble, text) = split_at_level(line)?;
    let component = if preamble.ends_with(b"audit ") { Component::Audit } else { Component::Cluster };
    let (name, rank) = parse_name_and_rank(preamble)?;
    Some(MessageBody { provenance: Provenance::Copy, name, rank, ..MessageBody::new(component, text) })
}

/// Parses the name and rank of a cluster log entry's author. Either is empty if it is unknown. A name is returned only
/// together with a rank.
fn parse_name_and_rank(preamble: &[u8]) -> Option<(&[u8], &[u8])> {
    let mut words = preamble.split(|byte| *byte == b' ').filter(|word| !word.is_empty());
    let author = words.next()?.strip_prefix(b"mon")?;
    let author = author.strip_prefix(b".").unwrap_or(author);
    let second_word = words.next().unwrap_or_default();

    // `mon.b (mon.1)` or `mon.b mon.1`.
    if let Some(rank) = second_word.strip_prefix(b"(").unwrap_or(second_word).strip_prefix(b"mon.") {
        return Some((author, rank.strip_suffix(b")").unwrap_or(rank)));
    }

    // `mon.1 10.0.0.2:6789/0`. A lone `:` is not an address.
    let is_rank_and_address = second_word.contains(&b':') && second_word.len() > 1;
    // Up to Ceph 12.0, `ceph -w` prints only the rank: `mon.1 [INF] …`.
    let is_rank_only = second_word.is_empty() && author.iter().all(u8::is_ascii_digit);
    let rank = if is_rank_and_address || is_rank_only { author } else { b"" };
    Some((b"", rank))
}

/// Returns the text before and after a cluster log line's severity. The severity is a tag such as `[INF]` or, in Ceph
/// Reef, a digit: `26519 : cluster 1 mon.b …`.
fn split_at_level(line: &[u8]) -> Option<(&[u8], &[u8])> {
    let preamble = &line[..line.len().min(MAX_PREAMBLE_BYTES)];
    for channel in [&b" : cluster "[..], b" : audit "] {
        let Some(offset) = memmem::find(preamble, channel) else { continue };
        if let (before, [b'0'..=b'4', b' ', text @ ..]) = line.split_at(offset + channel.len()) {
            return Some((before, text));
        }
    }

    let levels = [&b"[INF] "[..], b"[WRN] ", b"[DBG] ", b"[ERR] ", b"[SEC] "];
    let offset = levels.iter().find_map(|level| memmem::find(preamble, level))?;
    Some((&line[..offset], &line[offset + "[INF] ".len()..]))
}

/// Parses `box7 ceph-mon[29621]: …`. Since Ceph 17, monitors write to the journal directly, without their own
/// timestamp.
fn parse_journal(line: &[u8]) -> Option<MessageBody<'_>> {
    let head = &line[..line.len().min(MAX_PREAMBLE_BYTES)];
    for program_prefix in [&b"systemd[1]: "[..], b" kernel: "] {
        if let Some(offset) = memmem::find(head, program_prefix) {
            return Some(MessageBody::new(Component::Host, &line[offset + program_prefix.len()..]));
        }
    }

    let (preamble, text) = split_once(line, b"]: ")?;
    // Ignore other programs. The journal can list the output of a monitor's container under `bash`.
    if memmem::find(preamble, b"ceph").is_none() && memmem::find(preamble, b"bash").is_none() {
        return None;
    }

    let text = text.strip_prefix(b"debug ").unwrap_or(text);
    if is_daemon_message(text) {
        return parse_daemon_message(text);
    }
    Some(MessageBody { provenance: Provenance::Late, ..MessageBody::new(Component::Cluster, text) })
}

/// Whether a message in the journal is from the monitor's own log, and not from the cluster log.
fn is_daemon_message(text: &[u8]) -> bool {
    const DAEMON_PREFIXES: [&[u8]; 9] = [
        b"log_channel(",
        b"log [",
        b"paxos.",
        b"ceph version",
        b"starting mon.",
        b"received  signal",
        b"rocksdb: ",
        b"error: ",
        b"*** ",
    ];
    if text.starts_with(b"mon.") {
        // Use the state in parentheses to tell the monitor's own log (`mon.a@0(leader) …`) from the cluster log
        // (`mon.a@0 won leader election …`).
        return text.iter().take_while(|byte| **byte != b' ').any(|byte| *byte == b'(');
    }
    DAEMON_PREFIXES.iter().any(|prefix| text.starts_with(prefix))
}

fn split_once<'a>(text: &'a [u8], separator: &[u8]) -> Option<(&'a [u8], &'a [u8])> {
    // The separator is usually near the start, so scanning for its first byte is faster than setting up a substring
    // search.
    let offset = memchr_iter(*separator.first()?, text).find(|start| text[*start..].starts_with(separator))?;
    Some((&text[..offset], &text[offset + separator.len()..]))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Parses a line, and formats its header fields and text for comparison.
    fn describe(line: &str) -> String {
        let Some(entry) = parse(line.as_bytes()) else { return "no entry".to_owned() };
        let Some(body) = entry.body else { return "nothing".to_owned() };
        let decode = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        let writer = format!("{}@{}", decode(body.name), decode(body.rank));
        format!(
            "{:?} {:?} {writer} {} | {}",
            body.component,
            body.provenance,
            entry.timestamp.at.time_of_day(),
            decode(body.text)
        )
    }

    #[test]
    fn message_is_parsed_after_each_header_format() {
        let expected = "Cluster Own @ 09:31:50 | mon.b calling monitor election";
        for preamble in [
            "2022-04-14T09:31:50.041+0000 7f5994c52700  0 ",
            "debug 2022-04-14T09:31:50.041+0000 7f5994c52700  0 ",
            "> > 2022-04-14 09:31:50.041123 7f5994c52700  0 ",
            "   -9> 2022-04-14 09:31:50.041123 7f5994c52700  0 ",
            "ceph-mon.b.log:2022-04-14T09:31:50.041+0000 7f5994c52700  0 ",
            "2022-04-14T13:38:56.920138021+08:00 debug 2022-04-14T09:31:50.041+0000 7f5994c52700  0 ",
            "2022-04-14T09:31:56.92Z stderr F debug 2022-04-14T09:31:50.041+0000 7f5994c52700  0 ",
            "2018-05-03 12:25:29.739449 I | rook-ceph-mon1: 2018-05-03 09:31:50.041 7f5994c52700  0 ",
            "Aug 05 14:12:15 host bash[64494]: debug 2022-04-14T09:31:50.041+0000 7f5994c52700  0 ",
            "Aug 05 09:31:50 host ceph-mon[64494]: ",
        ] {
            assert_eq!(
                describe(&format!("{preamble}log_channel(cluster) log [INF] : mon.b calling monitor election")),
                expected
            );
        }
    }

    #[test]
    fn cluster_log_headers_give_name_and_rank() {
        for (preamble, writer) in [
            ("2017-10-04 01:44:43.144946 mon.1 10.1.41.57:6789/0 152076 : cluster", "Copy @1"),
            ("2013-10-04 01:44:43.144946 mon.1 10.1.41.57:6789/0 152076 :", "Copy @1"),
            ("2011-10-04 01:45:55.448460   log 2011-10-04 01:44:43.912896 mon1 10.25.6.16:6789/0 10 :", "Copy @1"),
            ("2019-10-04 01:44:43.144946 mon.b mon.1 10.1.41.57:6789/0 2 : cluster", "Copy b@1"),
            ("2019-10-04 01:44:43.144946 mon.b (mon.1) 2 : cluster", "Copy b@1"),
            ("2019-10-04 01:44:43.144946 mon.b", "Copy @"),
            ("2023-10-04T01:44:43.144946+0000 mon.b (mon.1) 2 : cluster 1", "Copy b@1"),
            ("Oct 04 01:44:43 box7 ceph-mon[29621]:", "Late @"),
        ] {
            let level = if writer.starts_with("Late") || preamble.ends_with('1') { "" } else { "[INF] " };
            let line = format!("{preamble} {level}mon.b calling monitor election");
            assert_eq!(
                describe(&line),
                format!("Cluster {writer} 01:44:43 | mon.b calling monitor election"),
                "{line}"
            );
        }
    }

    #[test]
    fn monitor_prefixes_are_parsed() {
        for (text, expected) in [
            ("mon.a@0(leader) e3 start_election", "Monitor Own a@0 10:00:00 | start_election"),
            ("mon.a@0(electing).elector(57) init, x", "Elector Own a@0 10:00:00 | init, x"),
            ("paxos.1).electionLogic(8) init, x", "Elector Own @1 10:00:00 | init, x"),
            ("mon.a@-1(???) e0 x", "Monitor Own a@-1 10:00:00 | x"),
            ("mon.a@1(peon).paxos(paxos updating c 1..13) lease_timeout", "Paxos Own a@1 10:00:00 | lease_timeout"),
            ("mon.a@1(peon).osd e7 x", "Monitor Own a@1 10:00:00 | "),
            ("-- 10.0.0.1:6789/0 --> mon.0 10.0.0.2:6789/0 -- x", "nothing"),
        ] {
            assert_eq!(describe(&format!("2022-04-14 10:00:00.041123 7f5994c52700  1 {text}")), expected);
        }
        assert_eq!(describe("10.25.6.16:6789/0 10 : [INF] mon.store1 calling new monitor election"), "no entry");
    }
}
