//! What surrounds a line's text: the time, the thread, the monitor's state; and what other people's tools put in front
//! of that.

use memchr::{memchr, memchr_iter, memmem};

use crate::input::logs::parse::event::Seen;
use crate::input::logs::parse::forms::Place;
use crate::input::logs::parse::stamp::{self, Stamp};

/// A line taken apart.
#[derive(Clone, Copy, Debug)]
pub(in crate::input) struct Entry<'a> {
    pub(in crate::input) stamp: Stamp,
    /// The same instant by whoever handed the line on: `Jan 18 03:42:09 hv4 bash[90411]: debug 2022-01-18T02:42:09…`
    pub(in crate::input) outer: Option<Stamp>,
    /// `None`: it says nothing of monitors.
    pub(in crate::input) said: Option<Said<'a>>,
    /// The log's name, where `grep` put it in front.
    pub(in crate::input) label: &'a [u8],
    /// Does a monitor's own log go on here?
    pub(in crate::input) is_own: bool,
    pub(in crate::input) level: Option<i8>,
    /// What follows the timestamps, the thread and the level.
    pub(in crate::input) message: &'a [u8],
}

#[derive(Clone, Copy, Debug)]
pub(in crate::input) struct Said<'a> {
    pub(in crate::input) place: Place,
    pub(in crate::input) text: &'a [u8],
    pub(in crate::input) seen: Seen,
    /// Who says so: its name and its rank, if the line has them.
    pub(in crate::input) name: &'a [u8],
    pub(in crate::input) rank: &'a [u8],
    /// `peon`, where the line says what it is.
    pub(in crate::input) state: &'a [u8],
    /// The election epoch in front of the elector's lines.
    pub(in crate::input) epoch: &'a [u8],
    /// Is Paxos in the middle of a write?
    pub(in crate::input) is_writing: bool,
}

/// How much may stand in front of a time.
const FRONT: usize = 160;

/// What stands between two times in front of a text: the second is the monitor's own.
const BETWEEN: [&[u8]; 9] =
    [b"debug ", b"log ", b": ", b"cluster ", b"audit ", b"stderr F ", b"stdout F ", b"stderr P ", b"> "];

/// `None`: the line begins no entry.
pub(in crate::input) fn entry(line: &[u8]) -> Option<Entry<'_>> {
    let bare = line.strip_prefix(b"debug ").unwrap_or(line);
    if let [b'1' | b'2', ..] = bare
        && let Some(stamp) = stamp::read(bare)
        && let Some(rest) = bare[stamp.length..].strip_prefix(b" ")
        && let Some((level, message)) = after_thread(rest)
    {
        return Some(Entry { stamp, outer: None, said: of_daemon(message), label: b"", is_own: true, level, message });
    }
    let line = unquoted(line);
    // `-- Logs begin at Mon 2022-10-03 06:11:01 CEST, end at …`
    // The second is a field in `ceph log last -f json-pretty`, whose records span several lines.
    if line.starts_with(b"-- ") || line.starts_with(b"\"stamp\":") {
        return None;
    }
    let (start, mut stamp) = next_stamp(line)?;
    let label = line[..start].strip_suffix(b":").filter(|name| !name.contains(&b' ')).unwrap_or_default();
    let (first, mut outer) = (stamp, None);
    let mut rest = &line[start + stamp.length..];
    while let Some((at, own)) = next_stamp(rest)
        && BETWEEN.iter().any(|words| rest[..at].ends_with(words))
        && !is_journal_prefix(rest[at + own.length..].trim_ascii_start())
    {
        (stamp, outer) = (own, Some(first));
        rest = &rest[at + own.length..];
    }
    let rest = rest.trim_ascii_start();
    let own = after_thread(rest);
    let (is_own, (level, message)) = (own.is_some(), own.unwrap_or((None, rest)));
    let said = if is_own {
        of_daemon(message)
    } else if rest.starts_with(b"mon") {
        of_cluster(rest)
    } else {
        of_journal(rest)
    };
    Some(Entry { stamp, outer, said, label, is_own, level, message })
}

/// The offset of the next record, in a line into which several ran together because line breaks were lost.
///
/// `entry` is the first record, and `message_start` the offset of its message.
pub(in crate::input) fn next_record(line: &[u8], entry: &Entry<'_>, message_start: usize) -> Option<usize> {
    const MAX_DEBUG_LINE_BYTES: usize = 1_000;
    // Debug lines are most of a log, and some quote records of the cluster log.
    let is_debug = entry.level.is_some_and(|level| level > 1) || entry.message.starts_with(b"--");
    if is_debug && line.len() <= MAX_DEBUG_LINE_BYTES {
        return None;
    }
    let message = &line[message_start..];
    let starts_record = |(start, stamp): &(usize, Stamp)| {
        let Some(rest) = message[start + stamp.length..].strip_prefix(b" ") else { return false };
        let is_cluster = [b"mon.", b"mgr.", b"osd."].iter().any(|name| rest.starts_with(*name));
        after_thread(rest).is_some() || is_cluster && !is_debug || is_journal_prefix(rest)
    };
    let (start, _) = stamps(message, message.len()).find(starts_record)?;
    Some(message_start + start)
}

/// `box7 ceph-mon[29621]: `
fn is_journal_prefix(text: &[u8]) -> bool {
    let program = text[..text.len().min(FRONT)].split(|byte| *byte == b' ').nth(1).unwrap_or_default();
    program.ends_with(b"]:") || program == b"kernel:"
}

/// The year in which a journal ends, by its first line: `-- Logs begin at …, end at Thu 2022-12-08 10:31:00 CET. --`
pub(in crate::input) fn year_of_journal(line: &[u8]) -> Option<i64> {
    let line = unquoted(line).strip_prefix(b"-- ")?;
    let end = memmem::find(line, b"end at ").or_else(|| memmem::find(line, b"ends at "))?;
    Some(next_stamp(&line[end..])?.1.at.year())
}

/// Mails quote with `> `, and crash reports number their lines backwards: `   -9> `.
pub(in crate::input) fn unquoted(line: &[u8]) -> &[u8] {
    let mut line = line.trim_ascii_start();
    while let Some(rest) = line.strip_prefix(b">") {
        line = rest.trim_ascii_start();
    }
    line
}

/// The next time in the front of a line.
fn next_stamp(line: &[u8]) -> Option<(usize, Stamp)> {
    stamp::unix(line).map(|stamp| (0, stamp)).or_else(|| stamps(line, FRONT).next())
}

/// The timestamps that start within `limit` bytes, and their offsets.
fn stamps(line: &[u8], limit: usize) -> impl Iterator<Item = (usize, Stamp)> {
    // The first colon of a time follows `2026-11-23T03`, or a month's name and ` 23 03`.
    memchr_iter(b':', &line[..line.len().min(limit)]).filter_map(|colon| {
        if line.get(colon + 3) != Some(&b':') {
            return None;
        }
        let read = |start: usize| Some((start, stamp::read(&line[start..])?));
        colon.checked_sub(13).and_then(read).or_else(|| {
            let month_end = colon.checked_sub(6).filter(|end| line[*end] == b' ')?;
            (month_end.saturating_sub(stamp::MAX_MONTH_BYTES)..month_end).find_map(read)
        })
    })
}

/// The level and the text that follow a thread ID; `None` if the text does not start with one.
///
/// The ID, such as `7f99aaffd6c0`, had eight digits in 2011. Up to 0.45 there is no level.
fn after_thread(rest: &[u8]) -> Option<(Option<i8>, &[u8])> {
    // Checking the usual twelve digits without a branch for each is much faster.
    let is_usual =
        rest.first_chunk::<12>().is_some_and(|id| id.iter().fold(true, |all, it| all & it.is_ascii_hexdigit()));
    let known = if is_usual { 12 } else { 0 };
    let digits = known + rest[known..].iter().take_while(|byte| byte.is_ascii_hexdigit()).count();
    let text = rest[digits..].strip_prefix(b" ").filter(|_| (8..=16).contains(&digits))?;
    Some(match text.trim_ascii_start() {
        [b'-', b'0'..=b'9', b' ', text @ ..] => (Some(-1), text),
        [ones @ b'0'..=b'9', b' ', text @ ..] => (Some((ones - b'0') as i8), text),
        [tens @ b'0'..=b'9', ones @ b'0'..=b'9', b' ', text @ ..] => {
            (Some(((tens - b'0') * 10 + ones - b'0') as i8), text)
        }
        text => (None, text),
    })
}

fn said(place: Place, text: &[u8]) -> Said<'_> {
    let text = text.trim_ascii_start();
    Said { place, text, seen: Seen::Own, name: b"", rank: b"", state: b"", epoch: b"", is_writing: false }
}

/// What a monitor writes into its own log.
fn of_daemon(text: &[u8]) -> Option<Said<'_>> {
    match text.first()? {
        b'm' => of_monitor(text.strip_prefix(b"mon.")?),
        b'p' => {
            let (rank, rest) = split(text.strip_prefix(b"paxos.")?, b").electionLogic(")?;
            let (epoch, text) = split(rest, b") ")?;
            Some(Said { rank, epoch, ..said(Place::Elector, text) })
        }
        b'l' => {
            let place = if text.starts_with(b"log_channel(audit)") { Place::Audit } else { Place::Cluster };
            text.strip_prefix(b"log")?;
            Some(said(place, split(text, b"] : ")?.1))
        }
        b'c' | b'e' | b'r' | b's' | b'*' => Some(said(Place::Daemon, text)),
        _ => None,
    }
}

/// `a@0(electing).elector(57) …`
fn of_monitor(text: &[u8]) -> Option<Said<'_>> {
    let (name, rest) = split(text, b"@")?;
    let (rank, rest) = split(rest, b"(")?;
    let (state, rest) = split(rest, b")")?;
    if let Some(rest) = rest.strip_prefix(b".elector(") {
        let (epoch, text) = split(rest, b") ")?;
        return Some(Said { name, rank, state, epoch, ..said(Place::Elector, text) });
    }
    let (place, text) = match rest.first()? {
        b' ' => (Place::Monitor, rest),
        b'.' if rest.starts_with(b".paxos(") => (Place::Paxos, split(rest, b") ")?.1),
        b'.' if rest.starts_with(b".monmap v") || rest.starts_with(b".data_health(") => {
            (Place::Monitor, &rest[memchr(b' ', rest)?..])
        }
        // Nothing that matters here, but it is a monitor's log.
        _ => (Place::Monitor, &b""[..]),
    };
    let mut text = text.trim_ascii_start();
    // The epoch of its map: `e3 `, or `v3 `.
    if place == Place::Monitor
        && let [b'e' | b'v', b'0'..=b'9', ..] = text
    {
        text = text[memchr(b' ', text)?..].trim_ascii_start();
    }
    let is_writing = place == Place::Paxos && rest.starts_with(b".paxos(paxos updating");
    Some(Said { name, rank, state, is_writing, ..said(place, text) })
}

/// `mon.b (mon.1) 26519 : cluster [INF] …`, and its older forms.
fn of_cluster(line: &[u8]) -> Option<Said<'_>> {
    let (front, text) = at_level(line)?;
    let place = if front.ends_with(b"audit ") { Place::Audit } else { Place::Cluster };
    let mut words = front.split(|byte| *byte == b' ').filter(|word| !word.is_empty());
    let first = words.next()?.strip_prefix(b"mon")?;
    let first = first.strip_prefix(b".").unwrap_or(first);
    let second = words.next().unwrap_or_default();
    let rank = second.strip_prefix(b"(").unwrap_or(second).strip_prefix(b"mon.");
    let (name, rank) = match rank {
        Some(rank) => (first, rank.strip_suffix(b")").unwrap_or(rank)),
        None if second.contains(&b':') && second.len() > 1 => (&b""[..], first),
        // `ceph -w` up to 12.0: `mon.1 [INF] …`
        None if second.is_empty() && first.iter().all(u8::is_ascii_digit) => (&b""[..], first),
        None => (&b""[..], &b""[..]),
    };
    Some(Said { seen: Seen::Copy, name, rank, ..said(place, text) })
}

/// What stands before the level, and behind it: `[INF] `; in reef a number, as in `26519 : cluster 1 mon.b …`.
fn at_level(line: &[u8]) -> Option<(&[u8], &[u8])> {
    let front = &line[..line.len().min(FRONT)];
    for channel in [&b" : cluster "[..], b" : audit "] {
        if let Some(at) = memmem::find(front, channel).map(|at| at + channel.len())
            && let [b'0'..=b'4', b' ', text @ ..] = &line[at..]
        {
            return Some((&line[..at], text));
        }
    }
    let levels = [&b"[INF] "[..], b"[WRN] ", b"[DBG] ", b"[ERR] ", b"[SEC] "];
    let at = levels.iter().find_map(|level| memmem::find(front, level))?;
    Some((&line[..at], &line[at + 6..]))
}

/// `box7 ceph-mon[29621]: …`: since 17 monitors write to the journal themselves, without a time of their own.
fn of_journal(line: &[u8]) -> Option<Said<'_>> {
    let start = &line[..line.len().min(FRONT)];
    for writer in [&b" systemd[1]: "[..], b" kernel: "] {
        if let Some(at) = memmem::find(start, writer) {
            return Some(said(Place::Host, &line[at + writer.len()..]));
        }
    }
    let (front, text) = split(line, b"]: ")?;
    if memmem::find(front, b"ceph").is_none() && memmem::find(front, b"bash").is_none() {
        return None;
    }
    let text = text.strip_prefix(b"debug ").unwrap_or(text);
    let own = [
        &b"log_channel("[..],
        b"log [",
        b"paxos.",
        b"ceph version",
        b"starting mon.",
        b"received  signal",
        b"rocksdb: ",
        b"error: ",
        b"*** ",
    ];
    // `mon.a@0(leader) …` is its own, `mon.a@0 won leader election …` the cluster's.
    let has_state = || text.iter().take_while(|byte| **byte != b' ').any(|byte| *byte == b'(');
    if own.iter().any(|start| text.starts_with(start)) || text.starts_with(b"mon.") && has_state() {
        return of_daemon(text);
    }
    Some(Said { seen: Seen::Late, ..said(Place::Cluster, text) })
}

fn split<'a>(text: &'a [u8], at: &[u8]) -> Option<(&'a [u8], &'a [u8])> {
    // The separator is near, so setting up a substring search would take longer than this.
    let found = memchr_iter(*at.first()?, text).find(|start| text[*start..].starts_with(at))?;
    Some((&text[..found], &text[found + at.len()..]))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Place, who, and text of a line.
    fn told(line: &str) -> String {
        let Some(entry) = entry(line.as_bytes()) else { return "no entry".to_owned() };
        let Some(said) = entry.said else { return "nothing".to_owned() };
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        let who = format!("{}@{}", text(said.name), text(said.rank));
        format!("{:?} {:?} {who} {} | {}", said.place, said.seen, entry.stamp.at.time_of_day(), text(said.text))
    }

    #[test]
    fn the_text_is_found_whatever_surrounds_it() {
        let own = "Cluster Own @ 09:31:50 | mon.b calling monitor election";
        for front in [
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
            assert_eq!(told(&format!("{front}log_channel(cluster) log [INF] : mon.b calling monitor election")), own);
        }
    }

    #[test]
    fn the_log_of_the_cluster_names_ranks_and_names() {
        for (front, who) in [
            ("2017-10-04 01:44:43.144946 mon.1 10.1.41.57:6789/0 152076 : cluster", "Copy @1"),
            ("2013-10-04 01:44:43.144946 mon.1 10.1.41.57:6789/0 152076 :", "Copy @1"),
            ("2011-10-04 01:45:55.448460   log 2011-10-04 01:44:43.912896 mon1 10.25.6.16:6789/0 10 :", "Copy @1"),
            ("2019-10-04 01:44:43.144946 mon.b mon.1 10.1.41.57:6789/0 2 : cluster", "Copy b@1"),
            ("2019-10-04 01:44:43.144946 mon.b (mon.1) 2 : cluster", "Copy b@1"),
            ("2019-10-04 01:44:43.144946 mon.b", "Copy @"),
            ("2023-10-04T01:44:43.144946+0000 mon.b (mon.1) 2 : cluster 1", "Copy b@1"),
            ("Oct 04 01:44:43 box7 ceph-mon[29621]:", "Late @"),
        ] {
            let level = if who.starts_with("Late") || front.ends_with('1') { "" } else { "[INF] " };
            let line = format!("{front} {level}mon.b calling monitor election");
            assert_eq!(told(&line), format!("Cluster {who} 01:44:43 | mon.b calling monitor election"), "{line}");
        }
    }

    #[test]
    fn a_monitor_names_itself_in_front() {
        for (text, found) in [
            ("mon.a@0(leader) e3 start_election", "Monitor Own a@0 10:00:00 | start_election"),
            ("mon.a@0(electing).elector(57) init, x", "Elector Own a@0 10:00:00 | init, x"),
            ("paxos.1).electionLogic(8) init, x", "Elector Own @1 10:00:00 | init, x"),
            ("mon.a@-1(???) e0 x", "Monitor Own a@-1 10:00:00 | x"),
            ("mon.a@1(peon).paxos(paxos updating c 1..13) lease_timeout", "Paxos Own a@1 10:00:00 | lease_timeout"),
            ("mon.a@1(peon).osd e7 x", "Monitor Own a@1 10:00:00 | "),
            ("-- 10.0.0.1:6789/0 --> mon.0 10.0.0.2:6789/0 -- x", "nothing"),
        ] {
            assert_eq!(told(&format!("2022-04-14 10:00:00.041123 7f5994c52700  1 {text}")), found);
        }
        assert_eq!(told("10.25.6.16:6789/0 10 : [INF] mon.store1 calling new monitor election"), "no entry");
    }
}
