//! The answers to "What do you do?". Each describes a monitor's whole reaction, so no two overlap.

use monscope_core::mon::message::Body;
use monscope_core::mon::{Branch, Edition, Kind, Monitor, State};
use monscope_core::player::Player;
use monscope_core::sim::{Event, EventDetail};
use monscope_core::text::Lang;

use crate::phrase;
use crate::wording::names::Names;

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
        let [sent_nak, proposed, acked] = [Kind::Nak, Kind::Propose, Kind::Ack].map(|kind| sent.contains(&kind));
        match (sent_nak, proposed, acked) {
            (true, true, _) => Self::NakThenElect,
            (true, false, true) => Self::NakThenAck,
            (true, false, false) => Self::Nak,
            (false, true, true) => Self::ElectThenAck,
            (false, true, false) => Self::Elect,
            (false, false, true) => Self::Ack,
            (false, false, false) => Self::other_reaction(event, sent),
        }
    }

    /// Returns what the monitor did in an event in which it sent no nak, proposal or ack.
    fn other_reaction(event: &Event, sent: &[Kind]) -> Self {
        let has_exited = event.branches().any(|branch| matches!(branch, Branch::HandleNak3 | Branch::Boot5a));
        if has_exited {
            return Self::Exit;
        }
        if sent.contains(&Kind::Probe) {
            return Self::Probe;
        }

        let has_changed = event.state != event.state_before || event.epoch != event.epoch_before;
        if has_changed && event.state == State::Leader {
            return Self::Win;
        }
        if has_changed && event.state == State::Peon {
            return Self::Follow;
        }

        let has_counted_vote = event.branches().any(|branch| matches!(branch, Branch::Hack6 | Branch::AAck3));
        if has_counted_vote { Self::Count } else { Self::Nothing }
    }

    pub(super) fn label(self, event: &Event, player: &Player, lang: Lang) -> String {
        // A proposal can raise the epoch even if it gets no reply, so it is not "ignored".
        let is_proposal = event.message == Some(Kind::Propose);
        let phrase = match self {
            Self::Ack => phrase::PracticeAck,
            Self::Elect if is_proposal => phrase::PracticeOnlyElect,
            Self::Elect => phrase::PracticeElect,
            Self::ElectThenAck => phrase::PracticeElectThenAck,
            Self::Nak => phrase::PracticeNak,
            Self::NakThenAck => phrase::PracticeNakThenAck,
            Self::NakThenElect => phrase::PracticeNakThenElect,
            Self::Count => phrase::PracticeCount,
            Self::Win => phrase::PracticeWin,
            Self::Follow => phrase::PracticeFollow,
            Self::Probe => phrase::PracticeProbe,
            Self::Exit => phrase::PracticeExit,
            Self::Nothing if is_proposal || event.message.is_none() => phrase::PracticeSendNothing,
            Self::Nothing => phrase::PracticeIgnore,
        };

        let peer_name = event.peer.map(|peer| Names { player, lang }.mon(peer)).unwrap_or_default();
        phrase.with("peer", peer_name).text(lang)
    }
}

/// Returns the choices for an input. They depend on its kind and on the cluster, but never on the monitor's reaction.
pub(super) fn offered(event: &Event, transition: &EventDetail, player: &Player) -> Vec<Choice> {
    use Choice::*;

    let EventDetail { before, message: body, .. } = transition;
    let mut choices = match event.message {
        Some(Kind::Propose) if before.edition == Edition::Luminous => vec![Ack, Elect, ElectThenAck],
        Some(Kind::Propose) => vec![Ack, Elect],
        Some(Kind::Ack) => vec![Count, Win, Elect],
        Some(Kind::Victory) => vec![Elect, Follow],
        Some(_) => vec![Elect, Exit],
        None => vec![Win, Elect, Probe],
    };

    // A nak rejects a candidate whose features or release are too old, so it needs a cluster with mixed versions.
    let software = |monitor: &Monitor| (monitor.supported, monitor.elector.modern().map(|elector| elector.release));
    let is_mixed = player.world().monitors().iter().any(|other| software(other) != software(before));
    if is_mixed && event.message == Some(Kind::Propose) {
        choices.extend([Nak, NakThenAck, NakThenElect]);
    }

    let has_other_monmap = matches!(body, Some(Body::Election(message)) if message.monmap.epoch != before.monmap.epoch);
    if has_other_monmap {
        choices.push(Probe);
    }

    choices.push(Nothing);
    choices
}
