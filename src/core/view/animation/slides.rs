//! Exports a run as a series of static slides.

use super::recorder::Recorder;
use super::{AnimationOptions, end_after, whole_story};
use crate::mon::Time;
use crate::player::{Player, is_mark};
use crate::scenario::Scenario;
use crate::scenario::syntax::format_duration;
use crate::text::{LocalizedText, Phrase};
use crate::view::image::Picture;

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
        let mut player = Player::new(scenario.clone());
        let mut times: Vec<Time> = player.steps().collect();
        let mut first_omitted = None;
        if times.is_empty() {
            (times, first_omitted) = mark_times(&mut player, options);
            player.restart();
        }
        times.dedup();
        times.retain(|at| (options.from..=options.to).contains(at));

        let warning = first_omitted.map(|at| {
            Phrase::ExportSlidesOmitted.with("most", MAX_SLIDES as u64).with("time", format_duration(at.as_micros()))
        });
        Self { slides: render_slides(player, times, options), warning }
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

/// Returns the distinct times of the timeline's marks in the period, and the first such time that exceeds the limit.
fn mark_times(player: &mut Player, options: &AnimationOptions) -> (Vec<Time>, Option<Time>) {
    let mut times = Vec::new();
    while let Some(at) = player.next_at().filter(|at| *at <= options.to) {
        let previous_event_id = player.world().last_event();
        player.process_next();
        let events = player.known_between(previous_event_id, player.world().last_event());
        if at >= options.from && times.last() != Some(&at) && events.iter().any(is_mark) {
            if times.len() == MAX_SLIDES {
                return (times, Some(at));
            }
            times.push(at);
        }
    }
    (times, None)
}

fn render_slides(mut player: Player, slide_times: Vec<Time>, options: &AnimationOptions) -> Vec<Picture> {
    let (width, height) = SLIDE_SIZE;
    let options = AnimationOptions { notes: true, width, height: Some(height), ..*options };
    let mut recorder = Recorder::new(&player, &options);

    let mut slides = Vec::new();
    for at in slide_times {
        player.advance_to(at);
        slides.push(recorder.picture(&player));
    }
    slides
}
