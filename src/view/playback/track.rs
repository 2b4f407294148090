//! One run on screen: its simulation, or the recording that is shown instead.

use std::rc::Rc;

use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::player::phases::Phases;
use monscope_core::sim::EventId;

use crate::source::Source;
use crate::source::recording::{Recording, Replay};

pub struct Track {
    pub(super) player: Player,
    /// Computed on first use.
    phases: Option<Phases>,
    /// The player's version and time when `phases` was last updated.
    phases_position: Option<(u64, Time)>,
    /// The recording and its replay. The trait object lets the linker drop the replay code from `<mon-figure>`.
    replay: Option<(Rc<Recording>, Box<dyn Source>)>,
    explained_event: Option<EventId>,
}

impl Track {
    pub(super) const fn new(player: Player) -> Self {
        Self { player, phases: None, phases_position: None, replay: None, explained_event: None }
    }

    pub const fn player(&self) -> &Player {
        &self.player
    }

    /// Returns the phases, unless the player has moved since they were updated.
    pub fn phases(&self) -> Option<&Phases> {
        if self.phases_position == Some(self.position()) { self.phases.as_ref() } else { None }
    }

    /// The event to explain if none is selected. Commands update it; playback does not.
    pub const fn explained_event(&self) -> Option<EventId> {
        self.explained_event
    }

    pub fn recording(&self) -> Option<&Rc<Recording>> {
        self.replay.as_ref().map(|(recording, _)| recording)
    }

    pub const fn is_recorded(&self) -> bool {
        self.replay.is_some()
    }

    /// Returns the recording if one is shown, or else the simulation.
    pub fn source(&self) -> &dyn Source {
        match &self.replay {
            Some((_, replay)) => replay.as_ref(),
            None => &self.player,
        }
    }

    pub fn now(&self) -> Time {
        self.source().now()
    }

    pub(super) fn source_mut(&mut self) -> &mut dyn Source {
        match &mut self.replay {
            Some((_, replay)) => replay.as_mut(),
            None => &mut self.player,
        }
    }

    pub(super) fn load(&mut self, player: Player) {
        self.player = player;
        self.phases = None;
    }

    pub(super) fn set_phases(&mut self, phases: Phases) {
        self.phases = Some(phases);
        self.phases_position = None;
    }

    pub(super) fn set_recording(&mut self, recording: Option<Rc<Recording>>) {
        self.replay = recording.map(|recording| {
            let replay: Box<dyn Source> = Box::new(Replay::new(recording.clone()));
            (recording, replay)
        });
    }

    /// Returns the player, and its phases after bringing them up to date.
    pub(super) fn player_and_phases(&mut self) -> (&mut Player, &mut Phases) {
        self.phases_position = Some(self.position());
        let phases = self.phases.get_or_insert_with(|| Phases::new(&self.player));
        phases.update(&self.player);
        (&mut self.player, phases)
    }

    pub(super) fn explain_latest_event(&mut self) {
        self.explained_event = self.player.latest_election_event().map(|event| event.id);
    }

    const fn position(&self) -> (u64, Time) {
        (self.player.version(), self.player.now())
    }
}
