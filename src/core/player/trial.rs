//! What comes of something that is done to a cluster: it is tried on a copy.

use super::what_if::{Doing, Going};
use super::{Player, Timeline};
use crate::mon::{MonId, Span, Time};
use crate::scenario::{Action, By, Scenario, Scripted};
use crate::sim::World;

/// Monitors that find no leader have asked each other a few times by then.
pub const NOBODY_LEADS: Time = Time::from_ms(10_000);

/// A cluster that does what it does when nobody touches it.
#[derive(Clone, Debug)]
pub struct Calm {
    scenario: Scenario,
    player: Player,
    leader: Option<MonId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// Who leads in the end; `None`: nobody.
    pub leads: Option<MonId>,
    /// For how long no map could be updated, from the first deed on.
    pub outage: Span,
    /// How long after the last deed the last quorum came together.
    pub settles: Span,
}

impl Calm {
    /// The cluster as it begins; what its document does to it is left out.
    pub fn new(scenario: &Scenario) -> Self {
        let scenario = Scenario {
            script: Vec::new(),
            every: Vec::new(),
            notes: Vec::new(),
            expects: Vec::new(),
            lesson: scenario.lesson.without_answer_scripts(),
            ..scenario.clone()
        };
        let begin = || Player::bare(scenario.clone(), World::new(&scenario.cluster()), Timeline::new(&scenario));
        let (player, leader, _) = settled(Going::new(begin(), Doing::Settles(0)));
        let player = if leader.is_some() {
            player
        } else {
            let mut player = begin();
            player.advance_to(NOBODY_LEADS);
            player
        };
        Self { scenario, player, leader }
    }

    pub const fn leader(&self) -> Option<MonId> {
        self.leader
    }

    /// The instant at which deeds begin.
    pub fn at(&self) -> Time {
        self.player.now()
    }

    /// Does these things, each so long after the first, and waits until the cluster is calm again.
    pub fn try_out(&self, deeds: &[(Span, Action)]) -> Outcome {
        let (world, timeline) = (self.player.world.clone(), self.player.timeline.clone());
        let mut player = Player::bare(self.scenario.clone(), world, timeline);
        let before = player.world().unwritable();
        for (after, action) in deeds {
            player.advance_to(self.at() + *after);
            if player.apply(action.clone()).is_err() {
                break;
            }
        }
        let last = player.now();
        let (player, leads, since) = settled(Going::new(player, Doing::Recovers(0)));
        Outcome { leads, outage: player.world().unwritable() - before, settles: since.since(last) }
    }

    /// The same as a document of its own.
    pub fn document(&self, deeds: &[(Span, Action)]) -> Scenario {
        let scripted = |(after, action): &(Span, Action)| Scripted {
            at: self.at() + *after,
            action: action.clone(),
            by: By::Author,
        };
        Scenario { script: deeds.iter().map(scripted).collect(), ..self.scenario.clone() }
    }
}

/// Plays until the cluster is calm, and says who leads it then, and since when.
fn settled(mut going: Going) -> (Player, Option<MonId>, Time) {
    let is_settled = loop {
        if let Some(settled) = going.step() {
            break settled;
        }
    };
    let leads = going.leads().filter(|_| is_settled);
    (going.player, leads, going.since)
}
