//! Plays the runs that an export shows: the scenario's own run and, in a comparison, the second run beside it.

use std::rc::Rc;

use super::pace::Pace;
use super::pings::advance_to_next_frame;
use crate::experiment::Comparison;
use crate::mon::Time;
use crate::player::Player;
use crate::player::phases::Phases;
use crate::scenario::Scenario;
use crate::text::Lang;
use crate::view::recording::{Recording, Replay};
use crate::view::stage::headline::stage_verdict;
use crate::view::stage::scene::Scene;
use crate::view::stage::scene_of_player::gather;
use crate::view::wording::Line;
use crate::view::{Provenance, Source};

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
}

impl SimulatedRun {
    fn new(scenario: Scenario, start: Time) -> Self {
        let mut player = Player::new(scenario);
        player.advance_to(start);
        Self { phases: Phases::new(&player), player }
    }

    fn snapshot(&mut self, has_caption: bool, lang: Lang) -> Snapshot {
        let Self { player, phases } = self;
        phases.update(player);
        phases.episodes.complete(player, 0);

        let scene = Scene { focus: phases.focus(player), ..gather(player) };
        let headline = stage_verdict(&scene, scene.now, lang).headline;
        let caption = if has_caption { phases.caption(player, lang) } else { Line::default() };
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
        let limit = self.next_real_event_at().map_or(limit, |at| at.min(limit));
        let reveal_at = self.player().scenario().next_reveal_time(self.player().now());
        let limit = reveal_at.map_or(limit, |at| at.min(limit));
        advance_to_next_frame(&mut self.players(), limit);

        let now = self.player().now();
        self.second.take_if(|(_, comparison)| !comparison.includes(now));
    }

    fn next_real_event_at(&self) -> Option<Time> {
        let (_, comparison) = self.second.as_ref()?;
        comparison.real_run()?.events.iter().map(|(at, ..)| *at).find(|at| *at > self.player().now())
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
