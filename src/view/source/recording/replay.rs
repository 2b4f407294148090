//! Playback of a recording of a real cluster: playing, seeking and stepping.

use std::rc::Rc;

use monscope_core::experiment::real_run::RealEvent;
use monscope_core::mon::{MonId, Time};
use monscope_core::player::Clock;
use monscope_core::text::Lang;

use super::{Origin, Recording, items_up_to};
use crate::phrase;
use crate::source::{Direction, EventRow, SkipUnit, Source};
use crate::stage::provenance::Provenance;
use crate::stage::scene::Scene;
use crate::stage::verdict::Verdict;
use crate::timeline::{Facts, Landmark, Notes, SUB, Scale, ZOOM_ONE};

/// How fast the playhead moves at 1× speed. The timeline compresses quiet periods, so a short outage plays in real
/// time, while a quiet hour takes four seconds.
const PLAYBACK_PIXELS_PER_SECOND: f64 = 40.0;

/// A recording and its playback position.
#[derive(Clone, Debug)]
pub struct Replay {
    recording: Rc<Recording>,
    /// The data from which the timeline is drawn.
    timeline_data: Facts,
    /// The sorted times at which the scene or the log changes.
    change_times_us: Vec<u64>,
    now: Time,
    /// The x coordinate of `now` on the timeline, in subpixels. Stored as a float so that slow playback is not rounded
    /// down to no movement.
    playhead_x: f64,
}

impl Replay {
    /// Creates a replay positioned at the end of the recording, which is the last observed state.
    pub fn new(recording: Rc<Recording>) -> Self {
        let mut replay = Self {
            timeline_data: recording.timeline_data(),
            change_times_us: recording.change_times_us(),
            recording,
            now: Time::ZERO,
            playhead_x: 0.0,
        };
        replay.seek(replay.end());
        replay
    }

    pub const fn recording(&self) -> &Rc<Recording> {
        &self.recording
    }

    fn time_scale(&self) -> Scale<'_> {
        Scale::new(self.timeline_data.folding(), true, ZOOM_ONE, self.end())
    }
}

impl Recording {
    /// The time of the next or previous event.
    fn adjacent_event_time(&self, now: Time, direction: Direction, only_elections: bool) -> Option<Time> {
        let events = self.events.iter().filter(|event| !only_elections || event.incident.is_none());
        // The chained times below stay sorted, because a recording has either log events or `monscope lab` events,
        // never both.
        let lab_events = self.real.iter().flat_map(|real_run| &real_run.events);
        let lab_times =
            lab_events.filter(|(.., event)| !matches!(event, RealEvent::Role { .. })).map(|(at, ..)| at.as_micros());
        adjacent_time(events.map(|event| event.at).chain(lab_times), now, direction)
    }
}

fn adjacent_time(mut times_us: impl DoubleEndedIterator<Item = u64>, now: Time, direction: Direction) -> Option<Time> {
    let time_us = match direction {
        Direction::Forward => times_us.find(|at| *at > now.as_micros()),
        Direction::Back => times_us.rfind(|at| *at < now.as_micros()),
    };
    time_us.map(Time)
}

impl Notes for Replay {
    fn note(&self, _: &Landmark, _: Lang) -> String {
        String::new()
    }
}

impl Source for Replay {
    fn now(&self) -> Time {
        self.now
    }

    fn end(&self) -> Time {
        self.recording.end()
    }

    fn seek(&mut self, to: Time) {
        self.now = to.min(self.end());
        self.playhead_x = self.time_scale().x(self.now) as f64;
    }

    fn advance(&mut self, clock: &mut Clock, real_us: u64) {
        let playback_seconds = real_us as f64 / 1e6 * f64::from(clock.speed_milli()) / 1e3;
        self.playhead_x += playback_seconds * PLAYBACK_PIXELS_PER_SECOND * SUB as f64;

        let scale = self.time_scale();
        let x = self.playhead_x as i64;
        self.now = if x > scale.x(self.end()) { self.end() } else { scale.time(x).max(self.now) };
    }

    fn advance_in_steps(&mut self, clock: &mut Clock, real_us: u64) -> bool {
        let step_count = clock.steps_due(real_us);
        for _ in 0..step_count {
            self.skip(SkipUnit::Mark, Direction::Forward);
        }
        step_count > 0
    }

    fn is_stopped(&self) -> bool {
        self.now >= self.end()
    }

    fn skip(&mut self, stride: SkipUnit, direction: Direction) {
        let target_time = match stride {
            SkipUnit::Event => adjacent_time(self.change_times_us.iter().copied(), self.now, direction),
            SkipUnit::Election | SkipUnit::Mark => {
                self.recording.adjacent_event_time(self.now, direction, stride == SkipUnit::Election)
            }
        };
        let end_in_direction = if direction == Direction::Forward { self.end() } else { Time::ZERO };
        self.seek(target_time.unwrap_or(end_in_direction));
    }

    fn version(&self) -> u64 {
        items_up_to(&self.change_times_us, self.now, |at| *at).len() as u64
    }

    fn scene(&self) -> Scene {
        self.recording.scene(self.now)
    }

    fn provenance(&self) -> Vec<Provenance> {
        self.recording.provenance(self.now)
    }

    fn verdict(&self, scene: &Scene, lang: Lang) -> Verdict {
        self.recording.verdict(scene, lang)
    }

    fn clock_text(&self, lang: Lang) -> String {
        match self.recording.origin {
            Origin::Logs if self.recording.has_status && self.recording.latest_state_at(self.now).is_some() => {
                lang.owned(phrase::RecordedLatest)
            }
            Origin::Logs => self.recording.wall_clock().format_with_tenths(self.now),
            Origin::Status(_) => String::new(),
        }
    }

    fn new_facts(&self) -> Facts {
        self.timeline_data.clone()
    }

    fn update_facts(&self, facts: &mut Facts) {
        facts.now = self.now;
    }

    fn log_rows(&self, mon: Option<MonId>, count: usize, _: Lang) -> (Vec<EventRow>, usize) {
        self.recording.log_rows(self.now, mon, count)
    }

    fn caption(&self, lang: Lang) -> (String, String) {
        match self.recording.origin {
            Origin::Logs => {
                let date = self.recording.wall_clock().format_date(self.now);
                (lang.owned(phrase::RecordedTitle), phrase::RecordedDate.with("date", date).text(lang))
            }
            Origin::Status(_) => (lang.owned(phrase::PageYourCluster), lang.owned(phrase::RecordedInLog)),
        }
    }

    fn file_name(&self, extension: &str, _: Lang) -> String {
        match self.recording.origin {
            Origin::Logs => {
                let time = self.recording.clock(self.now).replace([':', ' '], "-");
                format!("logs-{time}.{extension}")
            }
            Origin::Status(_) => format!("cluster.{extension}"),
        }
    }
}
