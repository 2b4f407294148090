//! Arranges the cluster views and captions of a slide or an animation, and assembles the recorded frames.

use monscope_core::mon::Time;
use monscope_core::text::Line;

use super::AnimationOptions;
use super::playback::Playback;
use super::runs::{Runs, Snapshot};
use super::stage_recorder::{Heading, MARGIN, StageRecorder};
use crate::draw::animation::{AnimatedElement, Animation, Track};
use crate::draw::text_width::{truncated, wrapped};
use crate::draw::{Picture, Point, Shape, TextStyle};
use crate::stage::layout::Layout;
use crate::wording::caption::title;
use crate::wording::comparison::labels;
use crate::wording::note;
use crate::wording::real_comparison::simulated_caption_prefix;

const NOTE_FONT: TextStyle = TextStyle::new("ink", 16.0);
const NOTE_LINE_HEIGHT: f32 = 23.0;
const PROGRESS_BAR_HEIGHT: f32 = 3.0;

/// Where the headline of a run that is shown alone goes.
#[derive(Clone, Copy)]
pub(super) enum Headline {
    Drawn,
    /// The page shows it as HTML, as it does during a story.
    LeftToPage,
}

pub(super) struct Recorder<'a> {
    options: &'a AnimationOptions,
    title: String,
    stage_height: f32,
    height: f32,
    step_times: Vec<Time>,
    /// The steps of a preview that have a note.
    pause_steps: Vec<usize>,
    /// The cluster view of a run that is shown alone.
    full_stage: StageRecorder<'a>,
    /// The cluster views of a comparison, side by side.
    half_stages: [StageRecorder<'a>; 2],
    /// The static image, from the first step that reaches [`AnimationOptions::static_time`].
    fallback_image: Option<Vec<Shape>>,
}

/// The content of one cluster view at one instant, and the caption that starts below it.
type View = (Snapshot, Vec<Shape>);

impl<'a> Recorder<'a> {
    pub(crate) fn new(runs: &Runs, options: &'a AnimationOptions, headline: Headline) -> Self {
        let scenario = runs.player().scenario();
        let timed_notes =
            scenario.notes.iter().enumerate().map(|(index, note)| (note.at, scenario.note_in(index, options.lang)));
        let shown_notes = timed_notes.filter(|(at, _)| *at <= options.to).map(|(_, text)| text);
        // A generated caption rarely needs one more line than this, which then fits in the margin.
        let min_line_count = if runs.is_comparing() { 3 } else { 1 };
        let notes_height = if options.notes { notes_height(shown_notes, min_line_count, options) } else { 0.0 };
        let bar_height = if options.uses_page_speed { 0.0 } else { PROGRESS_BAR_HEIGHT };
        let stage_height = match options.height {
            Some(total_height) => (total_height - notes_height - bar_height).max(240.0),
            None => (options.width * 0.6).clamp(240.0, 480.0),
        };

        let prefix = simulated_caption_prefix(scenario, options.lang).map(Line::plain).unwrap_or_default();
        let heading = match headline {
            Headline::Drawn => Heading::Prefix(prefix),
            Headline::LeftToPage => Heading::LeftToPage,
        };
        let half_width = options.width / 2.0;
        let half_stage = |label: String, left| {
            StageRecorder::new(options, Heading::RunLabel(Line::plain(label)), left, (half_width, stage_height))
        };
        let [first_label, second_label] = labels(scenario, options.lang);

        Self {
            options,
            title: title(scenario, options.lang).to_owned(),
            stage_height,
            height: stage_height + notes_height + bar_height,
            step_times: Vec::new(),
            pause_steps: Vec::new(),
            full_stage: StageRecorder::new(options, heading, 0.0, (options.width, stage_height)),
            half_stages: [half_stage(first_label, 0.0), half_stage(second_label, half_width)],
            fallback_image: None,
        }
    }

    /// Captures a frame at the current time of the runs.
    pub(crate) fn record(&mut self, runs: &mut Runs) {
        let step = self.step_times.len();
        let now = runs.player().now();
        self.step_times.push(now);
        if self.options.uses_page_speed && runs.player().note().is_some_and(|note| note.at == now) {
            self.pause_steps.push(step);
        }

        let views = self.views(runs);
        if self.fallback_image.is_none() && now >= self.options.static_time {
            self.fallback_image = Some(self.draw_still(views.clone()));
        }

        let stages = if runs.is_comparing() {
            &mut self.half_stages[..]
        } else {
            for stage in &mut self.half_stages {
                stage.hide(step);
            }
            std::slice::from_mut(&mut self.full_stage)
        };
        for (stage, (snapshot, caption)) in stages.iter_mut().zip(views) {
            stage.record(step, snapshot, caption);
        }
    }

    /// Returns a static image of the current time, without recording it.
    pub(crate) fn picture(&self, runs: &mut Runs) -> Picture {
        Picture::new((self.options.width, self.height), self.title.clone(), self.draw_still(self.views(runs)))
    }

    fn draw_still(&self, views: Vec<View>) -> Vec<Shape> {
        let stages = if views.len() > 1 { &self.half_stages[..] } else { std::slice::from_ref(&self.full_stage) };
        stages.iter().zip(views).flat_map(|(stage, (snapshot, caption))| stage.draw_still(snapshot, caption)).collect()
    }

    /// Returns the author's note, unless the runs have moved on. A single image keeps it, because its time was chosen.
    pub(crate) fn shown_note<'r>(&self, runs: &'r mut Runs) -> Option<&'r str> {
        let AnimationOptions { notes: shows_text, from, to, lang, .. } = *self.options;
        let is_shown = shows_text && (from == to || runs.is_note_current());
        if is_shown { runs.player().note_in(lang) } else { None }
    }

    /// Returns a view of each run. The author's note spans all views. Without a note, each has its generated caption.
    fn views(&self, runs: &mut Runs) -> Vec<View> {
        let AnimationOptions { notes: shows_text, width, lang, .. } = *self.options;
        let note = self.shown_note(runs).map(note::line);
        let has_captions = shows_text && note.is_none();
        let snapshots = runs.snapshots(has_captions, lang);

        let view_width = width / snapshots.len() as f32;
        let mut views = Vec::new();
        for snapshot in snapshots {
            let caption = match &note {
                Some(note) if views.is_empty() => self.caption_shapes(note, width),
                _ => self.caption_shapes(&snapshot.caption, view_width),
            };
            views.push((snapshot, caption));
        }
        views
    }

    fn caption_shapes(&self, caption: &Line, width: f32) -> Vec<Shape> {
        let mut lines = wrap_caption(caption, width, self.options);

        // The height fits every note, but generated captions are not known in advance.
        let max_line_count = ((self.height - self.stage_height) / NOTE_LINE_HEIGHT) as usize;
        if lines.len() > max_line_count {
            let mut last_line = Line::default();
            for line in lines.split_off(max_line_count - 1) {
                last_line.append(&line);
            }
            lines.push(truncated(&last_line, width - 2.0 * MARGIN, NOTE_FONT, self.options.text_scale));
        }

        let baseline_y = |row: u16| self.stage_height + f32::from(row) * NOTE_LINE_HEIGHT;
        lines.into_iter().zip(1..).map(|(line, row)| Shape::text(line, (MARGIN, baseline_y(row)), NOTE_FONT)).collect()
    }

    /// Returns each arrangement of the monitors in a run that is shown alone, with the step at which it begins.
    pub(super) fn layouts(&self) -> &[(usize, Layout)] {
        &self.full_stage.layouts
    }

    pub(super) fn playback<'p>(&'p self, step_times_ms: &'p [u32]) -> Playback<'p> {
        Playback::new(&self.step_times, step_times_ms, &self.pause_steps)
    }

    /// Builds the animation. `step_times_ms` gives the playback time at which each step starts.
    pub(crate) fn finish(self, step_times_ms: &[u32]) -> Animation {
        let playback = Playback::new(&self.step_times, step_times_ms, &self.pause_steps);
        let stages = self.half_stages.into_iter().chain([self.full_stage]);
        let mut elements: Vec<_> = stages.flat_map(|stage| stage.finish(playback)).collect();

        let size = (self.options.width, self.height);
        if !self.options.uses_page_speed {
            elements.push(progress_bar(size, playback.duration_ms));
        }
        elements.retain(|element| !matches!(element, AnimatedElement::Static(_, ranges) if ranges.is_empty()));

        Animation {
            size,
            title: self.title,
            length: playback.duration_ms,
            static_shapes: self.fallback_image.unwrap_or_default(),
            clock: playback.clock_track(),
            elements,
        }
    }
}

/// Returns the height of the area below the cluster view that fits each of the notes.
fn notes_height<'a>(notes: impl Iterator<Item = &'a str>, min_line_count: usize, options: &AnimationOptions) -> f32 {
    let line_counts = notes.map(|text| wrap_caption(&note::line(text), options.width, options).len());
    let max_line_count = line_counts.fold(min_line_count, usize::max);
    max_line_count as f32 * NOTE_LINE_HEIGHT + 1.5 * MARGIN
}

/// Returns a bar that slides in from the left, along the bottom edge of an animation of this size.
fn progress_bar((width, height): Point, duration_ms: u32) -> AnimatedElement {
    let bar = Shape::filled_box("ink-3", [0.0, 0.0, width, PROGRESS_BAR_HEIGHT]);
    let top = height - PROGRESS_BAR_HEIGHT;
    AnimatedElement::Moving(vec![bar], Track(vec![(0, [-width, top]), (duration_ms, [0.0, top])]))
}

fn wrap_caption(text: &Line, width: f32, options: &AnimationOptions) -> Vec<Line> {
    wrapped(text, width - 2.0 * MARGIN, NOTE_FONT.size, options.text_scale)
}
