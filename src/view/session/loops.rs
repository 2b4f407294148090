//! The time range that playback repeats, which the scenario, its story or the user has chosen.

use monscope_core::mon::Time;
use monscope_core::scenario::Scenario;

use super::Session;

pub(super) fn first_loop(scenario: &Scenario) -> Option<(Time, Time)> {
    loops_of(scenario).next()
}

fn loops_of(scenario: &Scenario) -> impl Iterator<Item = (Time, Time)> {
    scenario.loops.iter().map(|range| (range.from, range.to))
}

impl Session {
    /// The range that the timeline marks.
    pub const fn loop_range(&self) -> Option<(Time, Time)> {
        if self.playback.is_recorded() { self.recording_loop_range } else { self.loop_range }
    }

    /// Returns the range that a story is repeating, chosen by its author or by the user.
    pub fn story_loop(&self) -> Option<(Time, Time)> {
        if !self.has_story() {
            return None;
        }
        // The lesson decides when the scenario's loops apply.
        self.lesson.active_loop().or_else(|| self.user_loop())
    }

    pub(super) fn user_loop(&self) -> Option<(Time, Time)> {
        if self.is_scenario_loop() { None } else { self.loop_range }
    }

    pub(super) fn set_loop(&mut self, range: Option<(Time, Time)>) {
        let range = range.filter(|(from, to)| from < to);
        if self.playback.is_recorded() {
            self.recording_loop_range = range;
        } else {
            self.loop_range = range;
        }
    }

    /// Returns the range to repeat in the next frame.
    pub(super) fn next_loop(&mut self) -> Option<(Time, Time)> {
        if self.playback.is_recorded() {
            return self.recording_loop_range;
        }
        if self.has_story() {
            return self.story_loop();
        }
        if !self.is_scenario_loop() {
            return self.loop_range;
        }

        // Use the first of the scenario's loops that has not ended, so that seeking past a loop exits it.
        let now = self.player().now();
        let next_loop = loops_of(self.player().scenario()).find(|(from, to)| from < to && now < *to);
        self.loop_range = next_loop.or(self.loop_range);
        next_loop
    }

    fn is_scenario_loop(&self) -> bool {
        loops_of(self.player().scenario()).any(|range| Some(range) == self.loop_range)
    }
}
