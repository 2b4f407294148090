//! Exports a run as a series of static slides.

use monscope_core::mon::Time;
use monscope_core::player::{Player, is_mark};
use monscope_core::scenario::Scenario;
use monscope_core::scenario::syntax::format_duration;
use monscope_core::text::LocalizedText;

use super::recorder::{Headline, Recorder};
use super::runs::{Runs, SimulatedSecondRun, simulated_second_run};
use super::{AnimationOptions, end_after, whole_story};
use crate::draw::Picture;
use crate::phrase;

/// The width and height of a slide, in pixels.
const SLIDE_SIZE: (f32, f32) = (800.0, 450.0);

/// The maximum number of slides for a run without notes.
const MAX_SLIDES: usize = 100;

/// The slides of a run, with what an export needs to name the files and report the limit.
pub struct SlideDeck {
    pub slides: Vec<Picture>,
    /// Says where to continue, if the period has more steps than the limit.
    pub warning: Option<LocalizedText>,
}

impl SlideDeck {
    /// Renders a slide for each note between `options.from` and `options.to`. If the scenario has no notes, renders a
    /// slide for each action and each newly elected leader, up to 100.
    pub fn new(scenario: &Scenario, options: &AnimationOptions) -> Self {
        let mut times: Vec<Time> = scenario.notes.iter().map(|note| note.at).collect();
        let mut first_omitted = None;
        if times.is_empty() {
            times = mark_times_of_all_runs(scenario, options);
            first_omitted = times.get(MAX_SLIDES).copied();
            times.truncate(MAX_SLIDES);
        }
        times.dedup();
        times.retain(|at| (options.from..=options.to).contains(at));

        let warning = first_omitted.map(|at| {
            phrase::ExportSlidesOmitted.with("most", MAX_SLIDES as u64).with("time", format_duration(at.as_micros()))
        });
        Self { slides: render_slides(scenario, times, options), warning }
    }

    /// Returns a period with every step. [`whole_story`] omits late repetitions, boots and the start of a long run.
    pub fn default_period(scenario: &Scenario) -> (Time, Time) {
        let (from, to) = whole_story(scenario);
        if !scenario.notes.is_empty() {
            return (from, to);
        }

        let actions = scenario.timeline();
        let first = actions.iter().find(|entry| entry.at > Time::ZERO);
        match (first, actions.last()) {
            (Some(first), Some(last)) => (from.min(first.at), to.max(end_after(scenario, last.at))),
            _ => (from, to),
        }
    }

    /// Returns each slide with its number, padded so that file names sort in order.
    pub fn numbered(&self) -> impl Iterator<Item = (String, &Picture)> {
        let width = self.slides.len().to_string().len().max(2);
        self.slides.iter().zip(1..).map(move |(slide, number)| (format!("{number:0width$}"), slide))
    }
}

fn mark_times_of_all_runs(scenario: &Scenario, options: &AnimationOptions) -> Vec<Time> {
    let mut times = mark_times(scenario.clone(), options.from, options.to);
    if let Some(SimulatedSecondRun { scenario, until }) = simulated_second_run(scenario) {
        times.extend(mark_times(scenario, options.from, until.map_or(options.to, |until| until.min(options.to))));
        times.sort_by_cached_key(|at| at.as_micros());
        times.dedup();
    }
    times
}

/// Returns the distinct times of the timeline's marks in the period, up to the first that exceeds the limit.
fn mark_times(scenario: Scenario, from: Time, to: Time) -> Vec<Time> {
    let mut player = Player::new(scenario);
    let mut times = Vec::new();
    while times.len() <= MAX_SLIDES
        && let Some(at) = player.next_at()
        && at <= to
    {
        let previous_event_id = player.world().last_event();
        player.process_next();
        let events = player.known_between(previous_event_id, player.world().last_event());
        if at >= from && times.last() != Some(&at) && events.iter().any(is_mark) {
            times.push(at);
        }
    }
    times
}

fn render_slides(scenario: &Scenario, slide_times: Vec<Time>, options: &AnimationOptions) -> Vec<Picture> {
    let (width, height) = SLIDE_SIZE;
    let options = AnimationOptions { notes: true, width, height: Some(height), ..*options };
    let mut runs = Runs::new(scenario, Time::ZERO);
    let recorder = Recorder::new(&runs, &options, Headline::Drawn);

    let mut slides = Vec::new();
    for at in slide_times {
        runs.advance_to(at);
        slides.push(recorder.picture(&mut runs));
    }
    slides
}
