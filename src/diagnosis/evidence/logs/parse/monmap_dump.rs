//! Converts a multiline monmap in the cluster log to the one-line format.
//!
//! Since Ceph Squid, the leader logs each line of `ceph mon dump` as a separate record.

use super::event::Provenance;
use super::header::MessageBody;
use super::names::parse_number;

const MAX_MEMBERS: usize = 64;
const MAX_MEMBER_BYTES: usize = 400;

/// The record that starts a dump: `monmap epoch 3`.
#[derive(Clone, Copy)]
struct DumpStart {
    line_number: u64,
    provenance: Provenance,
    epoch: u32,
}

#[derive(Default)]
pub(super) struct MonmapDump {
    /// The start of the dump being read, if any.
    start: Option<DumpStart>,
    /// The members read so far, each as `NAME=ADDRESSES`.
    members: Vec<String>,
}

impl MonmapDump {
    /// Adds a log record. At the first record after the member list, returns the dump's first line number and the
    /// monmap in the one-line format.
    ///
    /// A truncated dump is discarded, so that it is not mistaken for a smaller monmap.
    pub(crate) fn push(&mut self, line_number: u64, body: &MessageBody<'_>) -> Option<(u64, String)> {
        if let Some(epoch) = body.text.strip_prefix(b"monmap epoch ") {
            self.start = Some(DumpStart { line_number, provenance: body.provenance, epoch: parse_number(epoch) });
            self.members.clear();
            return None;
        }

        let start = self.start?;
        // A journal can have each record twice, from the monitor's own log and from the cluster log. Follow one copy.
        if start.provenance != body.provenance {
            return None;
        }
        if body.text.first()?.is_ascii_digit() {
            match parse_member(body.text, self.members.len()) {
                Some(member) if self.members.len() < MAX_MEMBERS => self.members.push(member),
                _ => self.start = None,
            }
            return None;
        }
        // Other fields of the monmap precede the member list.
        if self.members.is_empty() {
            return None;
        }

        self.start = None;
        let monmap = format!("monmap e{}: {} mons at {{{}}}", start.epoch, self.members.len(), self.members.join(","));
        Some((start.line_number, monmap))
    }
}

/// Converts `1: [v2:10.0.0.2:3300/0,v1:10.0.0.2:6789/0] mon.b; crush_location {…}` to `NAME=ADDRESSES`.
fn parse_member(text: &[u8], expected_rank: usize) -> Option<String> {
    let text = str::from_utf8(&text[..text.len().min(MAX_MEMBER_BYTES)]).ok()?;
    let (rank, rest) = text.split_once(": ")?;
    if rank.parse() != Ok(expected_rank) {
        return None;
    }

    let (addresses, rest) = rest.split_once(" mon.")?;
    let name = super::mentions::parse_name(rest.split([';', ' ']).next()?.as_bytes())?;
    Some(format!("{name}={addresses}"))
}
