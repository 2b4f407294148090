//! The legend of message glyphs in an exported image.

use monscope_core::mon::Kind;
use monscope_core::text::Lang;

use super::scene::Scene;
use crate::phrase;
use crate::wording::kind_name;

/// A representative message kind for each row of the legend.
pub(crate) const ROWS: [Kind; 7] =
    [Kind::Propose, Kind::Ack, Kind::Victory, Kind::Nak, Kind::Probe, Kind::Sync, Kind::Collect];

type Counts = [u32; ROWS.len()];

/// Counts the messages in flight for each row of the legend.
pub(crate) fn counts(scene: &Scene) -> Counts {
    let mut counts = Counts::default();
    for flight in scene.flights.iter().filter(|flight| flight.due.is_none() || !scene.hides_message(flight.kind)) {
        counts[row_index(flight.kind)] += 1;
    }
    for kind in Kind::ALL {
        counts[row_index(kind)] += scene.omitted_flights[kind as usize];
    }
    counts
}

/// Returns the index in [`ROWS`] of the row that counts a message kind.
const fn row_index(kind: Kind) -> usize {
    match kind {
        Kind::Propose => 0,
        Kind::Ack => 1,
        Kind::Victory => 2,
        Kind::Nak => 3,
        Kind::Probe | Kind::ProbeReply => 4,
        Kind::Sync => 5,
        Kind::Collect
        | Kind::Last
        | Kind::Begin
        | Kind::Accept
        | Kind::Commit
        | Kind::Lease
        | Kind::LeaseAck
        | Kind::Join
        | Kind::Forward
        | Kind::Route
        | Kind::Ping => 6,
    }
}

/// Returns the label of a legend row.
pub(crate) fn word(row: Kind, lang: Lang) -> &'static str {
    match row {
        Kind::Collect => lang.text(phrase::KindPaxos),
        row => kind_name(row, lang),
    }
}
