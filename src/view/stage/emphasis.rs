//! Decides which messages stand out in the current phase.

use monscope_core::mon::Kind;
use monscope_core::player::Player;
use monscope_core::player::phases::{Focus, PhaseKind, Phases};

use super::scene::{FlightScene, Scene};
use super::scene_of_player::gather;
use crate::draw::{Pen, glyph};

const DIMMED_OPACITY: f32 = 0.28;

/// How prominently a message is drawn. The variants are in drawing order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Emphasis {
    Dimmed,
    Normal,
    Strong,
}

impl Emphasis {
    pub(super) fn for_message(flight: &FlightScene, focus: &Focus) -> Self {
        let Some(phase) = focus.phase else { return Self::Normal };
        let is_held = flight.due.is_none();
        if is_held {
            return Self::Normal;
        }
        if let Some(kind) = focus.message {
            return if flight.kind == kind { Self::Strong } else { Self::Dimmed };
        }

        let is_leading_candidate = |mon| focus.candidate == Some(mon) && flight.epoch == Some(focus.epoch);
        match flight.kind {
            Kind::Victory | Kind::Forward | Kind::Route => Self::Strong,
            Kind::Collect if phase == PhaseKind::Recover => Self::Strong,
            // A peon answers the collect while the victory may still be on its way to another.
            Kind::Last if matches!(phase, PhaseKind::Victory | PhaseKind::Recover) => Self::Strong,
            Kind::Begin | Kind::Accept | Kind::Commit if matches!(phase, PhaseKind::Recover | PhaseKind::Commit) => {
                Self::Strong
            }
            Kind::Propose if is_leading_candidate(flight.from) => Self::Strong,
            Kind::Ack if is_leading_candidate(flight.to) => Self::Strong,
            kind if is_relevant(kind, phase) => Self::Normal,
            _ => Self::Dimmed,
        }
    }

    pub(crate) const fn pen(self, kind: Kind) -> Pen {
        glyph::of(kind).pen().opacity(if matches!(self, Self::Dimmed) { DIMMED_OPACITY } else { 1.0 })
    }

    pub(crate) const fn scale(self) -> f32 {
        match self {
            Self::Dimmed => 0.8,
            Self::Normal => 1.0,
            Self::Strong => 1.3,
        }
    }
}

/// Whether a message that does not stand out is still relevant to the phase, so that it is not dimmed.
fn is_relevant(kind: Kind, phase: PhaseKind) -> bool {
    // Dim nothing while no election is in progress.
    if phase.is_steady() || phase == PhaseKind::Detect {
        return true;
    }

    match kind {
        // Never dim a nak, because it makes its receiver shut down.
        Kind::Nak => true,
        Kind::Propose | Kind::Ack | Kind::Ping => false,
        Kind::Probe | Kind::ProbeReply | Kind::Sync | Kind::Join => matches!(phase, PhaseKind::Probe | PhaseKind::Wait),
        _ => matches!(phase, PhaseKind::Recover | PhaseKind::Commit),
    }
}

impl Scene {
    /// Returns the player's scene with the highlights of the current phase. Do not call this for every frame, because
    /// it recomputes all phases.
    pub fn with_focus(player: &Player) -> Self {
        Self { focus: Phases::analyzed(player).focus(player), ..gather(player) }
    }
}
