//! The former guided tour, kept for API compatibility. The page plays the first built-in scenario instead.

use crate::mon::{MonId, Time};
use crate::player::Player;
use crate::scenario::gallery;
use crate::scenario::{Action, By, Scenario, Scripted};
use crate::sim::{EventId, EventKind};
use crate::text::Phrase;

/// The part of the interface that a tour step highlights.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    Stage,
    Leader,
    Verdict,
    Flight,
    Why,
    Time,
}

/// The playback mode of a tour step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pace {
    Loops,
    Once,
    /// Pauses until the user kills the leader, then plays once to the end.
    Waits,
    Free,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TourStep {
    pub says: Phrase,
    pub part: Part,
    pub pace: Pace,
    pub section: (Time, Time),
    /// The instant to show as a static image if the user prefers reduced motion.
    pub still: Time,
    /// The playback speed, in thousandths of real time. Election messages slow playback further.
    pub speed_milli: u32,
}

const fn tour_step(
    caption: Phrase,
    highlighted_part: Part,
    pace: Pace,
    (from_ms, preview_ms, to_ms): (u64, u64, u64),
    speed_milli: u32,
) -> TourStep {
    TourStep {
        says: caption,
        part: highlighted_part,
        pace,
        section: (Time::from_ms(from_ms), Time::from_ms(to_ms)),
        still: Time::from_ms(preview_ms),
        speed_milli,
    }
}

const LEADER_KILL_TIME: Time = Time::from_ms(12_000);

pub const LEADER: MonId = MonId(0);

/// The tour's steps, in order. Each tuple holds the start, preview and end times, in simulated milliseconds.
pub const STOPS: [TourStep; 9] = [
    tour_step(Phrase::TourMonitors, Part::Stage, Pace::Loops, (1_000, 2_000, 5_900), 1_000),
    tour_step(Phrase::TourQuorum, Part::Verdict, Pace::Loops, (5_990, 6_020, 6_180), 2_000),
    tour_step(Phrase::TourLeader, Part::Leader, Pace::Loops, (9_110, 9_130, 9_210), 20),
    tour_step(Phrase::TourDeath, Part::Leader, Pace::Waits, (12_000, 12_000, 19_170), 2_000),
    tour_step(Phrase::TourVotes, Part::Flight, Pace::Loops, (19_235, 19_290, 19_365), 1_000),
    tour_step(Phrase::TourVictory, Part::Verdict, Pace::Once, (24_200, 24_260, 24_400), 500),
    tour_step(Phrase::TourWhy, Part::Why, Pace::Once, (24_400, 24_400, 24_400), 1_000),
    tour_step(Phrase::TourTime, Part::Time, Pace::Once, (11_500, 19_290, 24_400), 5_000),
    tour_step(Phrase::TourYou, Part::Stage, Pace::Free, (26_000, 26_000, 26_000), 1_000),
];

/// Builds the tour's scenario from the first built-in one. The script keeps only its first action and gains a commit;
/// killing the leader is left to the user.
fn tour_scenario() -> Scenario {
    let first_scenario = gallery::first();
    let commit = Scripted { at: Time::from_ms(6_000), action: Action::Commit { count: 1, mon: None }, by: By::Author };
    let script = first_scenario.script.iter().take(1).cloned().chain([commit]);
    Scenario { script: script.collect(), notes: Vec::new(), expects: Vec::new(), ..first_scenario }
}

/// Returns a player at the start of tour step `index`, with that step's events already simulated. Returns `None` if
/// `index` is out of range.
pub fn player(index: usize) -> Option<Player> {
    let step = STOPS.get(index)?;
    let mut player = Player::new(tour_scenario());
    if STOPS[..index].iter().any(|step| step.pace == Pace::Waits) {
        player.advance_to(LEADER_KILL_TIME);
        // Cannot fail, because the leader exists in this scenario.
        player.apply(Action::Kill(vec![LEADER])).ok()?;
    }
    let simulate_until = if step.pace == Pace::Waits { LEADER_KILL_TIME } else { step.section.1 };
    player.advance_to(simulate_until);
    player.seek(step.section.0);
    Some(player)
}

/// Returns the event that caused the latest election victory. The tour explains this event in the Why panel.
pub fn decision(player: &Player) -> Option<EventId> {
    player.events().iter().rev().find(|event| event.kind == EventKind::Victory)?.cause
}
