//! Plays a story: a scenario with notes. Playback pauses at each note until the user continues.

use super::Player;
use crate::mon::{MonId, Time};
use crate::scenario::{By, Note, Question};
use crate::sim::Action;
use crate::text::Lang;

#[doc(hidden)]
impl Player {
    /// Returns the times of the notes, which are the steps of the story.
    pub fn steps(&self) -> impl ExactSizeIterator<Item = Time> + '_ {
        self.scenario.notes.iter().map(|note| note.at)
    }

    /// Returns the index of the current step, or `None` before the first note.
    pub fn current_step(&self) -> Option<usize> {
        self.scenario.notes.iter().rposition(|note| note.at <= self.now())
    }

    /// Prevents the run from advancing past the first question at or after `from`, so that playback cannot reveal the
    /// answer.
    pub fn hold_at_question_from(&mut self, from: Time) {
        self.stop_conditions.question_at =
            self.scenario.questions.iter().map(|question| question.at).find(|at| *at >= from);
    }

    /// Sets or clears the time beyond which the run cannot advance.
    pub const fn set_question_time(&mut self, at: Option<Time>) {
        self.stop_conditions.question_at = at;
    }

    /// Returns the text of the current note in `lang`.
    pub fn note_in(&self, lang: Lang) -> Option<&str> {
        // The last note can expire while its step is still the current one.
        self.note()?;
        let note_index = self.current_step()?;
        Some(self.scenario.note_in(note_index, lang))
    }

    /// Whether the user has acted since the current note, which may therefore be false.
    pub fn is_note_outdated(&self) -> bool {
        let applied_actions = &self.script()[..self.applied_action_count()];
        let latest_action = applied_actions.iter().rfind(|entry| entry.by == By::User);
        let has_acted_since = |note: &Note| latest_action.is_some_and(|action| action.at >= note.at);
        self.takeover_time().is_some() || self.note().is_some_and(has_acted_since)
    }

    /// Sets or clears the time at which playback pauses.
    pub const fn pause_at(&mut self, at: Option<Time>) {
        self.stop_conditions.note_at = at;
    }

    /// Replaces a question's default actions with those of the chosen answer. The run must not be past the question.
    pub(crate) fn schedule_answer_actions(&mut self, question_index: usize, answer_index: usize) {
        let script_for = |answer_index| self.scenario.answer_script(question_index, answer_index).to_vec();
        let default_script = script_for(None);
        let chosen_script = script_for(Some(answer_index));
        if default_script != chosen_script {
            self.fork_run();
            self.timeline.replace_pending(&default_script, chosen_script);
            self.version += 1;
        }
    }

    /// Whether `mon` is a newcomer that only a suspended action, or an answer that was not chosen, would add.
    pub fn is_never_added(&self, mon: MonId) -> bool {
        let is_newcomer = mon.index() >= self.scenario.monmap_size();
        let mentions = |action: &Action| action.monitors().any(|id| id == mon);
        let scripted_actions = self.scenario.script.iter().map(|entry| &entry.action);
        is_newcomer
            && scripted_actions.chain(self.scenario.questions.iter().flat_map(Question::actions)).any(mentions)
            && !self.script().iter().any(|entry| mentions(&entry.action))
    }

    /// Advances to the pending note if it is due by `until` and before the next event. Returns whether it did.
    pub(super) fn advance_to_note(&mut self, until: Time) -> bool {
        let Some(note_at) = self.stop_conditions.note_at.filter(|note_at| *note_at <= until) else {
            return false;
        };
        if self.next_at().is_some_and(|next_at| next_at <= note_at) {
            return false;
        }

        self.idle_until(note_at);
        self.stop_conditions.note_at = None;
        self.version += 1;
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::Clock;
    use crate::scenario::{gallery, parse};

    /// Plays with a pause set at `at`, for at most ten minutes.
    fn play_until_pause(player: &mut Player, at: Time) -> Time {
        let mut clock = Clock::default();
        for _ in 0..60_000 {
            player.pause_at(Some(at));
            clock.play(10_000, player);
            if player.now() >= at {
                break;
            }
        }
        player.now()
    }

    #[test]
    fn playback_pauses_at_each_note_after_its_events() {
        let mut player = Player::new(gallery::first());
        let note_times: Vec<Time> = player.steps().collect();
        assert!(note_times.len() > 3);
        for (index, at) in note_times.iter().enumerate().skip(1) {
            assert_eq!(play_until_pause(&mut player, *at), *at);
            assert_eq!(player.current_step(), Some(index));
            assert!(player.next_at().is_none_or(|next| next > *at));
        }
    }

    #[test]
    fn playing_in_steps_at_high_speed_does_not_pass_a_note() {
        let mut player = Player::new(parse("monitors 3\nnote 2.5s \"Here.\"").expect("a scenario"));
        let mut clock = Clock::default();
        clock.set_speed_milli(100_000);
        clock.uses_slow_motion = false;
        player.pause_at(Some(Time::from_ms(2_500)));
        clock.play_in_steps(0, &mut player);
        assert_eq!(player.now(), Time::from_ms(2_500));
    }

    #[test]
    fn the_run_stops_at_an_unanswered_question() {
        let text = "monitors 3\nat 12s kill 0\nask 12s \"Who leads next?\" 0 1*\nask 40s \"And now?\" 1* 2";
        let mut player = Player::new(parse(text).expect("a scenario"));
        player.hold_at_question_from(Time::ZERO);
        let question_at = Time::from_ms(12_000);
        player.seek(Time::from_ms(60_000));
        assert_eq!((player.now(), player.known_until()), (question_at, question_at));
        assert_eq!((player.step(), player.go_to_next(crate::player::Target::Election)), (None, None));
        assert_eq!((player.now(), player.next_at()), (question_at, None));
        assert!(player.world().leader().is_none(), "an action at the time of the question should be applied");
        player.hold_at_question_from(question_at + crate::mon::Span(1));
        assert_eq!(play_until_pause(&mut player, Time::from_ms(40_000)), Time::from_ms(40_000));
        assert_eq!(player.world().leader(), Some(MonId(1)));
    }

    #[test]
    fn playback_does_not_pause_without_notes() {
        let mut player = Player::new(parse("monitors 3\nat 0s boot").expect("a scenario"));
        let mut clock = Clock::default();
        for _ in 0..300 {
            clock.play(100_000, &mut player);
        }
        assert!(player.now() > Time(10_000_000));
        assert_eq!(player.current_step(), None);
    }
}
