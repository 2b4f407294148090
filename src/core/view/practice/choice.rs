//! The answers to "What do you do?". Each describes a monitor's whole reaction, so no two overlap.

use crate::mon::message::Body;
use crate::mon::{Branch, Edition, Kind, Monitor, State};
use crate::player::Player;
use crate::sim::Event;
use crate::sim::world::Watched;
use crate::text::{Lang, Phrase};
use crate::view::inspect::fields::Names;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Choice {
    Ack,
    Elect,
    ElectThenAck,
    Nak,
    NakThenAck,
    NakThenElect,
    Count,
    Win,
    Follow,
    Probe,
    Exit,
    Nothing,
}

impl Choice {
    /// Returns what the monitor did in an event, in which it sent messages of the kinds `sent`.
    pub(super) fn taken(event: &Event, sent: &[Kind]) -> Self {
        let has_changed = (event.state, event.epoch) != (event.state_before, event.epoch_before);
        match [Kind::Nak, Kind::Propose, Kind::Ack].map(|kind| sent.contains(&kind)) {
            [true, true, _] => Self::NakThenElect,
            [true, _, true] => Self::NakThenAck,
            [true, ..] => Self::Nak,
            [_, true, true] => Self::ElectThenAck,
            [_, true, _] => Self::Elect,
            [.., true] => Self::Ack,
            _ if event.branches().any(|branch| matches!(branch, Branch::HandleNak3 | Branch::Boot5a)) => Self::Exit,
            _ if sent.contains(&Kind::Probe) => Self::Probe,
            _ if has_changed && event.state == State::Leader => Self::Win,
            _ if has_changed && event.state == State::Peon => Self::Follow,
            _ if event.branches().any(|branch| matches!(branch, Branch::Hack6 | Branch::AAck3)) => Self::Count,
            _ => Self::Nothing,
        }
    }

    pub(super) fn label(self, event: &Event, player: &Player, lang: Lang) -> String {
        // A proposal can raise the epoch even if it gets no reply, so it is not "ignored".
        let is_proposal = event.message == Some(Kind::Propose);
        let phrase = match self {
            Self::Ack => Phrase::PracticeAck,
            Self::Elect if is_proposal => Phrase::PracticeOnlyElect,
            Self::Elect => Phrase::PracticeElect,
            Self::ElectThenAck => Phrase::PracticeElectThenAck,
            Self::Nak => Phrase::PracticeNak,
            Self::NakThenAck => Phrase::PracticeNakThenAck,
            Self::NakThenElect => Phrase::PracticeNakThenElect,
            Self::Count => Phrase::PracticeCount,
            Self::Win => Phrase::PracticeWin,
            Self::Follow => Phrase::PracticeFollow,
            Self::Probe => Phrase::PracticeProbe,
            Self::Exit => Phrase::PracticeExit,
            Self::Nothing if is_proposal || event.message.is_none() => Phrase::PracticeSendNothing,
            Self::Nothing => Phrase::PracticeIgnore,
        };
        phrase.with("peer", event.peer.map(|peer| Names { player, lang }.mon(peer)).unwrap_or_default()).text(lang)
    }
}

/// Returns the choices for an input. They depend on its kind and on the cluster, but never on the monitor's reaction.
pub(super) fn offered(event: &Event, Watched { before, said, .. }: &Watched, player: &Player) -> Vec<Choice> {
    use Choice::*;
    let mut choices = match event.message {
        Some(Kind::Propose) if before.edition == Edition::Luminous => vec![Ack, Elect, ElectThenAck],
        Some(Kind::Propose) => vec![Ack, Elect],
        Some(Kind::Ack) => vec![Count, Win, Elect],
        Some(Kind::Victory) => vec![Elect, Follow],
        Some(_) => vec![Elect, Exit],
        None => vec![Win, Elect, Probe],
    };
    let software = |monitor: &Monitor| (monitor.supported, monitor.elector.modern().map(|elector| elector.release));
    let is_mixed = player.world().monitors().iter().any(|other| software(other) != software(before));
    if is_mixed && event.message == Some(Kind::Propose) {
        choices.extend([Nak, NakThenAck, NakThenElect]);
    }
    if matches!(said, Some(Body::Election(message)) if message.monmap.epoch != before.monmap.epoch) {
        choices.push(Probe);
    }
    choices.push(Nothing);
    choices
}
