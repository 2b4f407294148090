//! Records part of a run as an animation of the cluster view, with a pause at each of the scenario's notes.
//! A comparison shows both runs side by side.

mod layers;
mod moment;
mod pace;
mod pings;
mod playback;
pub mod preview;
mod recorder;
mod runs;
pub mod slides;
mod stage_recorder;

use monscope_core::mon::{Span, Time};
use monscope_core::player::Player;
use monscope_core::player::episodes::Episodes;
use monscope_core::scenario::Scenario;
use monscope_core::sim::Action;
use monscope_core::text::Lang;

use crate::draw::animation::Animation;
use crate::wording::note::reading_ms;
pub use moment::busiest;
use pace::PlaybackTiming;
use pings::advance_to_next_frame;
use recorder::{Headline, Recorder};
use runs::{Runs, SimulatedSecondRun, simulated_second_run};

/// The time range and options of an animation.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct AnimationOptions {
    pub from: Time,
    pub to: Time,
    /// Whether to show notes or captions below the cluster view, and pause at each note.
    pub notes: bool,
    /// Whether to play at the interactive page's speed, so that the live simulation can replace the animation
    /// seamlessly. Such a preview shows only the first run of a comparison. If false, long waits are shortened.
    pub uses_page_speed: bool,
    pub width: f32,
    /// The total height, or `None` to fit the cluster view and the notes.
    pub height: Option<f32>,
    /// The factor by which to multiply the estimates of [`crate::draw::text_width`] to match the actual font.
    pub text_scale: f32,
    /// The time shown by the static image for viewers that do not play the animation.
    pub static_time: Time,
    pub lang: Lang,
}

/// The simulated time shown before the first action, if the run has no notes.
const LEAD_IN_DURATION: Span = Span::from_secs(1);
/// The maximum simulated duration of the animation, if the run has no notes and is too busy to show whole.
const MAX_DURATION: Span = Span::from_secs(300);
/// The number of actions up to which a long run is shown whole. Each takes several seconds to watch.
const MAX_WHOLE_RUN_ACTIONS: usize = 100;
/// The number of keyframes up to which a long run is shown whole. It takes a few seconds to draw that many.
const MAX_WHOLE_RUN_KEYFRAMES: usize = 500_000;
/// How long an `every` line is followed. The rest of `MAX_DURATION` is left for the cluster to settle.
const MAX_REPETITION_DURATION: Span = Span::from_secs(180);

/// Returns the default time range: from the first note, or just before the first action, until the cluster settles
/// after the last note or action. Of a long and busy run without notes, it has only the end.
pub fn whole_story(scenario: &Scenario) -> (Time, Time) {
    if let Some(note) = scenario.notes.first() {
        let (_, last_action_at) = action_period(scenario);
        let last_note_or_action_at = scenario.notes.iter().map(|note| note.at).fold(last_action_at, Time::max);
        return (note.at, end_after(scenario, last_note_or_action_at));
    }

    let (mut from, mut to) = period_of_actions(scenario);
    if let Some(SimulatedSecondRun { scenario: second, until }) = simulated_second_run(scenario) {
        let (second_from, second_to) = period_of_actions(&second);
        // A run without faults starts at zero, which is not a reason to show the startup of both.
        if second.first_fault().is_some() {
            from = from.min(second_from);
        }
        to = to.max(until.map_or(second_to, |until| until.min(second_to)));
    }

    if to.since(from) > MAX_DURATION && is_too_busy(scenario, from, to) {
        return (to - MAX_DURATION, to);
    }
    (from, to)
}

/// Returns the time of the first fault, if [`whole_story`] has omitted it by starting at `from`. A story starts where
/// its author put the first note, which is no omission.
pub fn omitted_fault_time(scenario: &Scenario, from: Time) -> Option<Time> {
    if !scenario.notes.is_empty() {
        return None;
    }
    scenario.first_fault().map(|fault| fault.at).filter(|at| *at < from)
}

/// Returns the period from just before the first action until the cluster settles after the last.
fn period_of_actions(scenario: &Scenario) -> (Time, Time) {
    let (first_action_at, last_action_at) = action_period(scenario);
    (first_action_at - LEAD_IN_DURATION, end_after(scenario, last_action_at))
}

/// Whether the period has too many actions or keyframes.
fn is_too_busy(scenario: &Scenario, from: Time, to: Time) -> bool {
    let action_count = scenario.timeline().iter().filter(|entry| (from..=to).contains(&entry.at)).count();
    if action_count > MAX_WHOLE_RUN_ACTIONS {
        return true;
    }

    let mut player = Player::new(scenario.clone());
    player.advance_to(from);
    exceeds_keyframes(&mut player, to, MAX_WHOLE_RUN_KEYFRAMES)
        || second_run_exceeds_keyframes_at(scenario, from, to, MAX_WHOLE_RUN_KEYFRAMES).is_some()
}

/// Returns the time at which the second run of a comparison would need more than `max_count` keyframes, if it does.
pub fn second_run_exceeds_keyframes_at(scenario: &Scenario, from: Time, to: Time, max_count: usize) -> Option<Time> {
    let SimulatedSecondRun { scenario, until } = simulated_second_run(scenario)?;
    let mut player = Player::new(scenario);
    player.advance_to(from);
    exceeds_keyframes(&mut player, until.map_or(to, |until| until.min(to)), max_count).then(|| player.now())
}

/// Plays to `to` without drawing, and returns whether an animation would need more than `max_count` keyframes. If so,
/// stops at that point. Each frame has a keyframe per monitor and message.
pub fn exceeds_keyframes(player: &mut Player, to: Time, max_count: usize) -> bool {
    let mut count = 0;
    while player.now() < to {
        advance_to_next_frame(&mut [&mut *player], to);
        count += player.world().monitors().len() + player.world().wire().in_flight();
        if count > max_count {
            return true;
        }
    }
    false
}

/// Returns the times of the first action other than a boot (or zero), and of the last action to show.
fn action_period(scenario: &Scenario) -> (Time, Time) {
    let mut scenario = scenario.clone();
    for every in &mut scenario.every {
        every.to = every.to.min(every.from + MAX_REPETITION_DURATION);
    }

    let actions = scenario.timeline();
    let first = actions.iter().find(|entry| !matches!(entry.action, Action::Boot(_)));
    (first.map_or(Time::ZERO, |entry| entry.at), actions.last().map_or(Time::ZERO, |entry| entry.at))
}

/// Returns the end of a period that includes `at`, and the conclusion of the episode in progress at that time.
fn end_after(scenario: &Scenario, at: Time) -> Time {
    let mut player = Player::new(scenario.clone());
    player.advance_to(at);
    let mut episodes = Episodes::default();
    episodes.complete(&player, 0);
    episodes.conclusion_time(&player).unwrap_or(at).max(at) + Span::SECOND
}

/// Plays the scenario and records it.
pub fn record_animation(scenario: &Scenario, options: &AnimationOptions) -> Animation {
    let (recorder, step_times_ms) = record(scenario, options, Headline::Drawn);
    recorder.finish(&step_times_ms)
}

/// Returns the recorded frames, and the playback time at which each starts.
fn record<'a>(scenario: &Scenario, options: &'a AnimationOptions, headline: Headline) -> (Recorder<'a>, Vec<u32>) {
    let mut runs = if options.uses_page_speed {
        Runs::first_only(scenario, options.from)
    } else {
        Runs::new(scenario, options.from)
    };
    let mut recorder = Recorder::new(&runs, options, headline);
    let mut timing = PlaybackTiming::default();

    recorder.record(&mut runs);
    // A pause is the interval between two steps at the same simulated time, so it needs a second frame.
    if let Some(note) = recorder.shown_note(&mut runs) {
        timing.add_pause(reading_ms(note));
        recorder.record(&mut runs);
    }

    while runs.player().now() < options.to {
        let next_note_at = scenario.notes.iter().map(|note| note.at).find(|at| *at > runs.player().now());
        let step_start = runs.player().now();
        let pace = runs.pace();
        runs.advance_to_next_frame(next_note_at.unwrap_or(options.to).min(options.to));

        timing.add_step(runs.player().now().since(step_start), pace);
        recorder.record(&mut runs);
        if options.notes && next_note_at == Some(runs.player().now()) {
            recorder.record(&mut runs);
            timing.add_pause(runs.player().note_in(options.lang).map_or(0, reading_ms));
        }
    }

    let shorten_waits = !options.uses_page_speed;
    (recorder, timing.step_times_ms(shorten_waits))
}
