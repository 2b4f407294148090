//! Records part of a run as an animation of the cluster view, with a pause at each of the scenario's notes.

mod layers;
mod moment;
mod pace;
mod recorder;
pub(crate) mod slides;

use super::draw::film::Film;
use super::note::reading_ms;
use super::wording::Lang;
use crate::mon::{Span, Time};
use crate::player::Player;
use crate::player::phases::is_non_periodic;
use crate::scenario::{Action, Scenario};
pub use moment::busiest;
use pace::PlaybackTiming;
use recorder::Recorder;
pub use slides::slides;

/// The time range and options of an animation.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Shot {
    pub from: Time,
    pub to: Time,
    /// Whether to show notes or captions below the cluster view, and pause at each note.
    pub notes: bool,
    /// Whether to play at the interactive page's speed, so that the live simulation can replace the animation
    /// seamlessly. If false, long waits are shortened.
    pub as_on_page: bool,
    pub width: f32,
    /// The total height, or `None` to fit the cluster view and the notes.
    pub height: Option<f32>,
    /// The factor by which to multiply the estimates of [`super::draw::text_width`] to match the actual font.
    pub text: f32,
    /// The time shown by the static image for viewers that do not play the animation.
    pub still: Time,
    pub lang: Lang,
}

/// How long to keep simulating after the last action or note.
const MAX_SETTLE_TIME: Span = Span::from_secs(30);

/// The simulated time shown before the first action, if the run has no notes.
const LEAD_IN_DURATION: Span = Span::from_secs(1);
/// The maximum simulated duration of the animation, if the run has no notes.
const MAX_DURATION: Span = Span::from_secs(300);

/// Returns the default time range: from the first note, or just before the first action, until the cluster settles
/// after the last note or action.
pub fn whole_story(scenario: &Scenario) -> (Time, Time) {
    let actions = scenario.script.iter().filter(|entry| !matches!(entry.action, Action::Boot(_)));
    period_around(scenario, &actions.map(|entry| entry.at).collect::<Vec<_>>())
}

/// Returns the period that covers the scenario's notes, the actions at the given times, and their effects.
fn period_around(scenario: &Scenario, action_times: &[Time]) -> (Time, Time) {
    let note_times = || scenario.notes.iter().map(|note| note.at);
    let action_times = || action_times.iter().copied();
    let last_scripted_at = note_times().chain(action_times()).max().unwrap_or_default();
    let mut player = Player::new(scenario.clone());
    player.advance_to(last_scripted_at);
    let mut settled_at = last_scripted_at;
    while let Some(next_at) = player.next_at().filter(|next_at| *next_at <= last_scripted_at + MAX_SETTLE_TIME) {
        if player
            .world()
            .wire()
            .flying()
            .any(|flight| flight.due.is_some() && is_non_periodic(flight.message.body.kind()))
        {
            settled_at = next_at;
        }
        player.advance_to(next_at);
    }
    let to = settled_at + Span::from_secs(1);
    let from = match (note_times().next(), action_times().min()) {
        (Some(first_note_at), _) => first_note_at,
        (None, Some(first_action_at)) => {
            Time(first_action_at.0.saturating_sub(LEAD_IN_DURATION.0).max(to.0.saturating_sub(MAX_DURATION.0)))
        }
        (None, None) => Time::ZERO,
    };
    (from, to)
}

/// Plays the scenario and records it.
pub fn film(scenario: &Scenario, options: &Shot) -> Film {
    let mut player = Player::new(scenario.clone());
    player.advance_to(options.from);
    let mut recorder = Recorder::new(&player, options);
    let mut timing = PlaybackTiming::default();
    recorder.record(&player);
    if options.notes
        && let Some(note) = player.note_in(options.lang)
    {
        recorder.record(&player);
        timing.add_pause(reading_ms(note));
    }
    while player.now() < options.to {
        let next_note_at = scenario.notes.iter().map(|note| note.at).find(|at| *at > player.now());
        let next_at = [player.next_at(), next_note_at].into_iter().flatten().min();
        let next_at = next_at.unwrap_or(options.to).min(options.to);
        timing.add_step(next_at.since(player.now()), &player, recorder.phases());
        player.advance_to(next_at);
        recorder.record(&player);
        if options.notes && next_note_at == Some(next_at) {
            recorder.record(&player);
            timing.add_pause(player.note_in(options.lang).map_or(0, reading_ms));
        }
    }
    recorder.finish(&timing.step_times_ms(!options.as_on_page))
}
