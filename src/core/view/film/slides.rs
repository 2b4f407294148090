//! Exports a run as a series of static slides.

use super::Shot;
use super::recorder::Recorder;
use crate::mon::Time;
use crate::player::{Player, Target};
use crate::scenario::Scenario;
use crate::view::still::Picture;

/// The width and height of a slide, in pixels.
const SLIDE_SIZE: (f32, f32) = (800.0, 450.0);

/// The maximum number of slides for a run without notes.
const MAX_SLIDES: usize = 100;

/// Returns a slide for each note between `options.from` and `options.to`. If the scenario has no notes, returns a slide
/// for each action and each newly elected leader.
pub fn slides(scenario: &Scenario, options: &Shot) -> Vec<Picture> {
    let mut player = Player::new(scenario.clone());
    let mut slide_times: Vec<Time> = player.steps().collect();
    if slide_times.is_empty() {
        while player.next_of(Target::Mark).is_some() && player.now() <= options.to && slide_times.len() < MAX_SLIDES {
            slide_times.push(player.now());
        }
        player.restart();
    }
    slide_times.dedup();
    slide_times.retain(|at| (options.from..=options.to).contains(at));
    let (width, height) = SLIDE_SIZE;
    let render_slide = |at| {
        player.advance_to(at);
        let slide_options = Shot { still: at, notes: true, width, height: Some(height), ..*options };
        let mut recorder = Recorder::new(&player, &slide_options);
        recorder.record(&player);
        let animation = recorder.finish(&[0]);
        Picture::new(animation.size, animation.title, animation.still)
    };
    slide_times.into_iter().map(render_slide).collect()
}
