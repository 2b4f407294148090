//! Story playback: each note is a step at which playback pauses until the reader continues.

use super::Player;
use crate::mon::Time;
use crate::text::Lang;

#[doc(hidden)]
impl Player {
    /// Returns the times of the notes, which are the steps of the story.
    pub fn steps(&self) -> impl ExactSizeIterator<Item = Time> + '_ {
        self.scenario.notes.iter().map(|note| note.at)
    }

    /// Returns the index of the current step, or `None` before the first note.
    pub fn step_told(&self) -> Option<usize> {
        self.scenario.notes.iter().rposition(|note| note.at <= self.now())
    }

    /// Makes playback pause at the first note or question later than `after`, and returns its time. Call it before each
    /// advance of the clock.
    pub fn wait_at_next_note(&mut self, after: Time) -> Option<Time> {
        let now = self.now().max(after);
        let asked = self.scenario.asks.iter().map(|ask| ask.at);
        self.stops.note = self.steps().chain(asked).filter(|at| *at > now).min();
        self.stops.note
    }

    /// Blocks the run at the first question at or after `from`, so that the answer cannot be revealed.
    pub fn ask_from(&mut self, from: Time) {
        self.stops.question = self.scenario.asks.iter().map(|ask| ask.at).find(|at| *at >= from);
    }

    /// The current note in `lang`.
    pub fn note_in(&self, lang: Lang) -> Option<&str> {
        self.note().and(self.step_told()).map(|note| self.scenario.note_in(note, lang))
    }

    /// Sets or clears the time at which playback pauses.
    pub(crate) const fn pause_at(&mut self, at: Option<Time>) {
        self.stops.note = at;
    }

    /// Plays the actions of `answer` in place of the default ones. The run must not be past the question.
    pub(crate) fn play_answer(&mut self, ask: usize, answer: usize) {
        let script = |answer| self.scenario.answer_script(ask, answer).to_vec();
        let (default, chosen) = (script(None), script(Some(answer)));
        if default != chosen {
            self.fork();
            self.timeline.replace_pending(&default, chosen);
            self.version += 1;
        }
    }

    /// Advances to the pending note if it is due by `until` and before the next event. Returns whether it did.
    pub(super) fn reaches_note(&mut self, until: Time) -> bool {
        let Some(at) = self.stops.note.filter(|at| *at <= until) else {
            return false;
        };
        if self.next_at().is_some_and(|next| next <= at) {
            return false;
        }
        self.pass_time(at);
        self.stops.note = None;
        self.version += 1;
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::Clock;
    use crate::scenario::{gallery, read};

    /// Plays until the next note or question, for at most ten minutes.
    fn play(player: &mut Player) -> Time {
        let mut clock = Clock::default();
        for _ in 0..60_000 {
            let before = player.now();
            let next = player.wait_at_next_note(Time::ZERO);
            clock.play(10_000, player);
            if next.is_some_and(|next| player.now() == next) && before < player.now() {
                break;
            }
        }
        player.now()
    }

    #[test]
    fn playing_stops_at_each_note_with_what_happens_there_done() {
        let mut player = Player::new(gallery::first());
        let steps: Vec<Time> = player.steps().collect();
        assert!(steps.len() > 3);
        for (place, at) in steps.iter().enumerate().skip(1) {
            assert_eq!(play(&mut player), *at);
            assert_eq!(player.step_told(), Some(place));
            assert!(player.next_at().is_none_or(|next| next > *at));
        }
    }

    #[test]
    fn playing_in_steps_at_high_speed_does_not_pass_a_note() {
        let mut player = Player::new(read("monitors 3\nnote 2.5s \"Here.\"").expect("a scenario"));
        let mut clock = Clock::default();
        clock.set_speed_milli(100_000);
        clock.slow_down = false;
        player.wait_at_next_note(Time::ZERO);
        clock.play_in_steps(0, &mut player);
        assert_eq!(player.now(), Time::from_ms(2_500));
    }

    #[test]
    fn nothing_is_known_of_the_time_after_a_question() {
        let text = "monitors 3\nat 12s kill 0\nask 12s \"Who leads next?\" 0 1*\nask 40s \"And now?\" 1* 2";
        let mut player = Player::new(read(text).expect("a scenario"));
        player.ask_from(Time::ZERO);
        let asked = Time::from_ms(12_000);
        player.seek(Time::from_ms(60_000));
        assert_eq!((player.now(), player.known_until()), (asked, asked));
        assert_eq!((player.step(), player.next_of(crate::player::Target::Election)), (None, None));
        assert_eq!((player.now(), player.next_at()), (asked, None));
        assert!(player.world().leader().is_none(), "what is done then is done");
        player.ask_from(asked + crate::mon::Span(1));
        assert_eq!(play(&mut player), Time::from_ms(40_000));
        assert_eq!(player.world().leader(), Some(crate::mon::MonId(1)));
    }

    #[test]
    fn nobody_is_kept_waiting_where_no_note_is_left() {
        let mut player = Player::new(read("monitors 3\nat 0s boot").expect("a scenario"));
        player.wait_at_next_note(Time::ZERO);
        let mut clock = Clock::default();
        for _ in 0..300 {
            clock.play(100_000, &mut player);
        }
        assert!(player.now() > Time(10_000_000));
        assert_eq!(player.step_told(), None);
    }
}
