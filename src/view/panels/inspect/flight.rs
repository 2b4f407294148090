//! Details of a message in flight: its type, its arrival time, and its effect on the receiver.

use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::sim::{Event, EventKind, Flight, Session};
use monscope_core::text::{Lang, Line, Phrase};

use crate::draw::glyph::{self, Glyph};
use crate::panels::log;
use crate::phrase;
use crate::wording::kind_name;

/// The details shown for a selected message in flight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageDetails {
    pub(crate) icon: Glyph,
    /// The message's description: `propose 9 from mon.c to mon.d`.
    pub description: Line,
    /// When the message will arrive and what it will cause, or why it is delayed. The future is known because the
    /// simulation is deterministic.
    pub arrival: String,
    pub branches: String,
}

/// A row in the list of messages in flight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InFlightRow {
    /// The ID of the send event, which identifies the message.
    pub id: u32,
    pub icon: Glyph,
    /// The message's short description: `propose 9 c → d`.
    pub text: Line,
    pub due: String,
}

/// Returns the in-flight message sent by event `id`. If it was duplicated, returns the copy that arrives first.
pub fn find(player: &Player, id: u32) -> Option<&Flight> {
    let flights = player.world().wire().flights();
    let copies = flights.filter(|flight| flight.sent_by.get() == id);
    copies.min_by_key(|flight| flight.due.unwrap_or(Time::MAX))
}

/// Describes the in-flight message sent by event `id`.
pub fn details(player: &Player, id: u32, lang: Lang) -> Option<MessageDetails> {
    let flight = find(player, id)?;
    let label = message_label(flight, lang);
    let description = phrase::FlightWhat
        .with("message", &label)
        .with("mon", crate::wording::names::name(player, flight.message.from))
        .with("peer", crate::wording::names::name(player, flight.to))
        .line(lang);
    let (arrival, branches) = describe_arrival(player, flight, lang);
    Some(MessageDetails { icon: glyph::of(flight.message.body.kind()), description, arrival, branches })
}

/// Returns up to `limit` in-flight messages in order of arrival, with held messages last, and the number omitted.
pub fn in_flight_rows(player: &Player, limit: usize, lang: Lang) -> (Vec<InFlightRow>, usize) {
    let mut flights: Vec<&Flight> = player.world().wire().flights().collect();
    // The second sort is stable, so messages that arrive together stay in the order in which they were sent.
    flights.sort_by_cached_key(|flight| u64::from(flight.sent_by.get()));
    flights.sort_by_cached_key(|flight| flight.due.unwrap_or(Time::MAX).as_micros());

    // List only the first copy of a duplicated message, because copies share an id and cannot be selected separately.
    let mut seen_ids = std::collections::BTreeSet::new();
    flights.retain(|flight| seen_ids.insert(flight.sent_by));

    let rows = flights.iter().take(limit).map(|flight| flight_row(player, flight, lang)).collect();
    let omitted_count = flights.len().saturating_sub(limit);
    (rows, omitted_count)
}

fn flight_row(player: &Player, flight: &Flight, lang: Lang) -> InFlightRow {
    let label = message_label(flight, lang);
    InFlightRow {
        id: flight.sent_by.get(),
        icon: glyph::of(flight.message.body.kind()),
        text: phrase::FlightShort
            .with("message", &label)
            .with("from", log::short_name(player, flight.message.from))
            .with("to", log::short_name(player, flight.to))
            .line(lang),
        due: match flight.due {
            Some(arrives_at) => lang.span_fine(arrives_at.since(player.now())),
            None => lang.owned(phrase::InspectHeld),
        },
    }
}

/// Whether the message has arrived and is waiting for a paused receiver. Such a message can no longer be manipulated.
pub(crate) fn has_arrived(player: &Player, flight: &Flight) -> bool {
    flight.due.is_some_and(|arrives_at| arrives_at <= player.now())
}

fn message_label(flight: &Flight, lang: Lang) -> String {
    let kind = flight.message.body.kind();
    let epoch = shown_epoch(flight);
    let phrase = match epoch {
        Some(_) => phrase::LogMessage,
        None => phrase::LogMessageAlone,
    };
    phrase.with("kind", kind_name(kind, lang)).with("epoch", u64::from(epoch.unwrap_or_default())).text(lang)
}

/// Returns a message's epoch, if the label for its kind has one.
pub(super) fn shown_epoch(flight: &Flight) -> Option<u32> {
    let body = &flight.message.body;
    if glyph::shows_epoch(body.kind()) { body.epoch() } else { None }
}

/// Describes a message's arrival time and effect, and lists the branches that the receiver will take.
fn describe_arrival(player: &Player, flight: &Flight, lang: Lang) -> (String, String) {
    let describe_waiting = |phrase: Phrase| {
        (phrase.with("peer", crate::wording::names::name(player, flight.to)).text(lang), String::new())
    };
    let Some(arrives_at) = flight.due else {
        let link = player.world().wire().link(flight.message.from, flight.to);
        let is_lossless = player.world().wire().session() == Session::Lossless;
        let is_held_by_cut = is_lossless && link.cut_by.is_some();
        return describe_waiting(if is_held_by_cut { phrase::FlightHeldByCut } else { phrase::FlightHeld });
    };
    if has_arrived(player, flight) {
        return describe_waiting(phrase::FlightArrived);
    }

    let future_events = player.upcoming_events(arrives_at);
    let is_delivery_or_loss = |event: &&Event| {
        let is_final = matches!(event.kind, EventKind::Deliver | EventKind::Drop);
        is_final && event.cause == Some(flight.sent_by)
    };
    let Some(final_event) = future_events.iter().find(is_delivery_or_loss) else {
        // No delivery or loss is foreseen, so a cut link or a paused receiver will delay the message.
        return describe_waiting(phrase::FlightWillWait);
    };

    let time_left_text = lang.span_fine(final_event.at.since(player.now()));
    let outcome = log::outcome(player, final_event, lang);
    let phrase = match (final_event.kind, outcome.is_empty()) {
        (EventKind::Drop, _) => phrase::FlightLost,
        (_, true) => phrase::FlightLands,
        (_, false) => phrase::FlightLandsAnd,
    };
    (phrase.with("left", &time_left_text).with("what", &outcome).text(lang), log::branches(final_event))
}
