//! Converts a multiline monmap in the cluster log to the one-line format.
//!
//! Since Ceph Squid, the leader logs each line of `ceph mon dump` as a separate record.

use super::event::Provenance;
use super::header::MessageBody;
use super::names::parse_number;

const MAX_MEMBERS: usize = 64;
const MAX_MEMBER_BYTES: usize = 400;

#[derive(Default)]
pub(super) struct MonmapDump {
    /// The first line number, log type and monmap epoch of the dump being read, if any.
    open_dump: Option<(u64, Provenance, u32)>,
    /// The members read so far, each as `NAME=ADDRESSES`.
    members: Vec<String>,
}

impl MonmapDump {
    /// Adds a log record. At the first record after the member list, returns the dump's first line number and the
    /// monmap in the one-line format.
    ///
    /// A truncated dump is discarded, so that it is not mistaken for a smaller monmap.
    pub fn push(&mut self, line_number: u64, body: &MessageBody<'_>) -> Option<(u64, String)> {
        if let Some(epoch) = body.text.strip_prefix(b"monmap epoch ") {
            *self = Self { open_dump: Some((line_number, body.provenance, parse_number(epoch))), members: Vec::new() };
            return None;
        }
        let (first_line_number, _, epoch) =
            self.open_dump.filter(|(_, provenance, _)| *provenance == body.provenance)?;
        if body.text.first()?.is_ascii_digit() {
            match parse_member(body.text, self.members.len()).filter(|_| self.members.len() < MAX_MEMBERS) {
                Some(member) => self.members.push(member),
                None => self.open_dump = None,
            }
            return None;
        }
        self.open_dump.take_if(|_| !self.members.is_empty())?;
        Some((
            first_line_number,
            format!("monmap e{epoch}: {} mons at {{{}}}", self.members.len(), self.members.join(",")),
        ))
    }
}

/// Converts `1: [v2:10.0.0.2:3300/0,v1:10.0.0.2:6789/0] mon.b; crush_location {…}` to `NAME=ADDRESSES`.
fn parse_member(text: &[u8], expected_rank: usize) -> Option<String> {
    let (rank, rest) = str::from_utf8(&text[..text.len().min(MAX_MEMBER_BYTES)]).ok()?.split_once(": ")?;
    let (addresses, rest) = rest.split_once(" mon.")?;
    let name = super::mentions::parse_name(rest.split([';', ' ']).next()?.as_bytes())?;
    (rank.parse() == Ok(expected_rank)).then(|| format!("{name}={addresses}"))
}
