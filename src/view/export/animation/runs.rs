//! Plays the runs that an export shows: the scenario's own run and, in a comparison, the second run beside it.

use std::rc::Rc;

use monscope_core::experiment::Comparison;
use monscope_core::mon::{Kind, Time};
use monscope_core::player::Player;
use monscope_core::player::phases::Phases;
use monscope_core::scenario::Scenario;
use monscope_core::sim::{Event, EventKind};
use monscope_core::text::{Lang, Line};

use super::pace::Pace;
use super::pings::advance_to_next_frame;
use crate::episodes::captions;
use crate::source::Source;
use crate::source::recording::{Recording, Replay};
use crate::stage::headline::stage_verdict;
use crate::stage::provenance::Provenance;
use crate::stage::scene::Scene;
use crate::stage::scene_of_player::gather;

/// What a cluster view shows of one run at one instant.
#[derive(Clone)]
pub(super) struct Snapshot {
    pub(crate) scene: Scene,
    /// Empty for a simulation.
    pub(crate) provenance: Vec<Provenance>,
    pub(crate) headline: Line,
    /// The generated caption. A real run has none.
    pub(crate) caption: Line,
}

struct SimulatedRun {
    player: Player,
    /// The phases as of the last snapshot.
    phases: Phases,
    /// The time of the last change that can make a note false, among the events up to `checked_event`.
    changed_at: Time,
    checked_event: u32,
}

/// Whether an event can make an earlier note false. Leases, pings and probes leave the cluster as it is.
fn is_change(event: &Event) -> bool {
    use EventKind::{Epoch, State, Timecheck, User, Write};
    matches!(event.kind, User | State | Epoch | Write | Timecheck) || event.message == Some(Kind::Ack)
}

impl SimulatedRun {
    fn new(scenario: Scenario, start: Time) -> Self {
        let mut player = Player::new(scenario);
        player.advance_to(start);
        // A long run has discarded its early events, but not its marks.
        let changed_at = player.known_marks().last().map_or(Time::ZERO, |mark| mark.at);
        Self { phases: Phases::new(&player), player, changed_at, checked_event: 0 }
    }

    fn has_changed_since(&mut self, at: Time) -> bool {
        let last_event = self.player.world().last_event();
        let new_events = self.player.known_between(self.checked_event, last_event);
        if let Some(change) = new_events.iter().rfind(|event| is_change(event)) {
            self.changed_at = self.changed_at.max(change.at);
        }
        self.checked_event = last_event;
        self.changed_at > at
    }

    fn snapshot(&mut self, has_caption: bool, lang: Lang) -> Snapshot {
        let Self { player, phases, .. } = self;
        phases.update(player);
        phases.episodes.complete(player, 0);

        let scene = Scene { focus: phases.focus(player), ..gather(player) };
        let headline = stage_verdict(&scene, scene.now, lang).headline;
        let caption = if !has_caption {
            Line::default()
        } else if player.note().is_some() {
            // Between notes, there is time to read only a few captions.
            captions::playback_caption(phases, player, lang)
        } else {
            captions::caption(phases, player, lang)
        };
        Snapshot { scene, provenance: Vec::new(), headline, caption }
    }

    fn pace(&self) -> Pace {
        Pace::new(&self.player, &self.phases)
    }
}

enum SecondRun {
    Simulated(Box<SimulatedRun>),
    Real(Box<Replay>),
}

impl SecondRun {
    fn new(comparison: &Comparison, first: &Scenario, start: Time) -> Self {
        if let Some(real_run) = comparison.real_run() {
            return Self::Real(Box::new(Replay::new(Rc::new(Recording::of_real_run(real_run, first)))));
        }
        let scenario = Scenario { overlays: first.overlays, ..comparison.second().clone() };
        Self::Simulated(Box::new(SimulatedRun::new(scenario, start)))
    }
}

pub(super) struct Runs {
    first: SimulatedRun,
    /// The second run, until the comparison ends.
    second: Option<(SecondRun, Comparison)>,
}

impl Runs {
    /// Plays only the scenario's own run to `start`.
    pub(crate) fn first_only(scenario: &Scenario, start: Time) -> Self {
        Self { first: SimulatedRun::new(scenario.clone(), start), second: None }
    }

    /// Plays all runs of the scenario to `start`.
    pub(crate) fn new(scenario: &Scenario, start: Time) -> Self {
        let comparison = Comparison::of(&Player::new(scenario.clone())).filter(|comparison| comparison.includes(start));
        let second = comparison.map(|comparison| (SecondRun::new(&comparison, scenario, start), comparison));
        Self { second, ..Self::first_only(scenario, start) }
    }

    pub(crate) const fn player(&self) -> &Player {
        &self.first.player
    }

    pub(crate) const fn is_comparing(&self) -> bool {
        self.second.is_some()
    }

    /// Whether the runs still are as they were at the current note. A note describes only its own moment.
    pub(crate) fn is_note_current(&mut self) -> bool {
        let Some(note_at) = self.player().note().map(|note| note.at) else { return false };
        let now = self.player().now();
        let has_second_changed = match &mut self.second {
            Some((SecondRun::Simulated(second), _)) => second.has_changed_since(note_at),
            Some((SecondRun::Real(_), _)) => self.next_real_event_after(note_at).is_some_and(|at| at <= now),
            // The note may compare two runs, although only one is left.
            None => self.player().scenario().compare_until().is_some_and(|until| (note_at..now).contains(&until)),
        };
        !has_second_changed && !self.first.has_changed_since(note_at)
    }

    fn players(&mut self) -> Vec<&mut Player> {
        let mut players = vec![&mut self.first.player];
        if let Some((SecondRun::Simulated(second), _)) = &mut self.second {
            players.push(&mut second.player);
        }
        players
    }

    pub(crate) fn advance_to(&mut self, at: Time) {
        self.second.take_if(|(_, comparison)| !comparison.includes(at));
        for player in self.players() {
            player.advance_to(at);
        }
    }

    /// Plays to the next time at which any run needs a frame, or to `limit`.
    pub(crate) fn advance_to_next_frame(&mut self, limit: Time) {
        let limit = self.next_real_event_after(self.player().now()).map_or(limit, |at| at.min(limit));
        let reveal_at = self.player().scenario().next_reveal_time(self.player().now());
        let limit = reveal_at.map_or(limit, |at| at.min(limit));
        advance_to_next_frame(&mut self.players(), limit);

        let now = self.player().now();
        self.second.take_if(|(_, comparison)| !comparison.includes(now));
    }

    fn next_real_event_after(&self, time: Time) -> Option<Time> {
        let (_, comparison) = self.second.as_ref()?;
        comparison.real_run()?.events.iter().map(|(at, ..)| *at).find(|at| *at > time)
    }

    /// Returns the pace as of the last snapshots.
    pub(crate) fn pace(&self) -> Pace {
        match &self.second {
            Some((SecondRun::Simulated(second), _)) => self.first.pace().slower(second.pace()),
            _ => self.first.pace(),
        }
    }

    /// Returns a snapshot of each run that is shown now.
    pub(crate) fn snapshots(&mut self, has_captions: bool, lang: Lang) -> Vec<Snapshot> {
        let mut snapshots = vec![self.first.snapshot(has_captions, lang)];
        match &mut self.second {
            Some((SecondRun::Simulated(second), _)) => snapshots.push(second.snapshot(has_captions, lang)),
            Some((SecondRun::Real(replay), _)) => {
                replay.seek(self.first.player.now());
                let scene = replay.scene();
                let headline = replay.verdict(&scene, lang).headline;
                snapshots.push(Snapshot { scene, provenance: replay.provenance(), headline, caption: Line::default() });
            }
            None => {}
        }
        snapshots
    }
}

pub(super) struct SimulatedSecondRun {
    pub(crate) scenario: Scenario,
    /// The time at which the comparison ends, if it does.
    pub(crate) until: Option<Time>,
}

/// Returns the second run of a comparison, unless there is none or it is a real run.
pub(super) fn simulated_second_run(scenario: &Scenario) -> Option<SimulatedSecondRun> {
    if scenario.compare.is_empty() || scenario.has_real_run() {
        return None;
    }
    Some(SimulatedSecondRun { scenario: scenario.second_run().ok()?, until: scenario.compare_until() })
}
