//! Practice: pauses before a monitor's election decisions, and asks what the monitor does.
//!
//! A [`Practice`] moves the player itself, and holds it in place in between, as a lesson's open question does. It is
//! valid only while [`Practice::holds`] the player.

mod choice;
mod exercise;
mod feedback;
mod question;
mod scene;
mod search;

pub use question::PracticeQuestion;

use crate::lesson::{AnswerReport, Verdict, with_letter};
use crate::mon::{MonId, Time};
use crate::player::Player;
use crate::scenario::Scenario;
use crate::sim::Event;
use crate::sim::world::Watched;
use crate::text::hash::stable_hash;
use crate::text::{Lang, Phrase, Said};
use choice::Choice;
use search::Decision;

const MAX_QUESTIONS: usize = 20;

/// The version of a bookmark, which determines the questions that its answers belong to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Format {
    /// Release `74ba0a94` did not separate rules by [`search::Case`], and had another exercise.
    WithoutCases = 1,
    Current = 2,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PracticeCommand {
    /// Chooses the answer with this index.
    Answer(u8),
    /// Shows the answer without a choice. The question does not count as correct.
    Reveal,
    /// Shows the feedback on the previous question again.
    Back,
    /// Moves on from an answered question.
    Continue,
    /// Skips to the results.
    Finish,
}

#[derive(Clone, Debug)]
struct AskedQuestion {
    decision: Decision,
    transition: Watched,
    choices: Vec<Choice>,
    is_answered: bool,
    /// `None` if the question is open, or its answer was revealed.
    chosen: Option<Choice>,
}

impl AskedQuestion {
    fn is_right(&self) -> bool {
        self.chosen == Some(self.decision.rule.answer)
    }
}

#[derive(Clone, Debug)]
pub struct Practice {
    /// The monitor that the learner plays, or `None` for all of them.
    pub mon: Option<MonId>,
    pub start: Time,
    /// Whether `start` is earlier than requested, because no decision came after the requested time.
    pub has_rewound: bool,
    /// The seed, if this is the exercise "Be a monitor".
    pub exercise_seed: Option<u64>,
    upcoming: std::vec::IntoIter<Decision>,
    /// Only the last question can be open.
    questions: Vec<AskedQuestion>,
    /// The index of the question that is shown. The results follow the last question.
    shown_index: usize,
    has_skipped_questions: bool,
    /// The player's time and latest event.
    position: (Time, u32),
    /// Where a lesson's unanswered question stopped the player before the practice began.
    lesson_stop: Option<Time>,
    /// `VERSION,MONITOR,START,HASH,COMMANDS`. The hash identifies the decisions, and a command is one character.
    bookmark: String,
}

impl Practice {
    /// Pauses before the first decision at or after `from`, or else replays the latest election. If there is nothing to
    /// ask, returns `None` and leaves the player where it was.
    pub fn new(player: &mut Player, mon: Option<MonId>, from: Time) -> Option<Self> {
        let (at, event_count) = player.moment();
        let practice = Self::starting_at(player, mon, from, Format::Current).or_else(|| {
            let start = search::latest_election_start(player, mon);
            Some(Self { has_rewound: true, ..Self::starting_at(player, mon, start, Format::Current)? })
        });
        if practice.is_none() {
            player.go_to_moment(at, event_count);
        }
        practice
    }

    /// Says why [`Self::new`] found nothing to ask.
    pub const fn refusal(player: &Player) -> Phrase {
        if player.scenario().rules_off.is_empty() { Phrase::PracticeNothing } else { Phrase::PracticeNeedsRules }
    }

    fn starting_at(player: &mut Player, mon: Option<MonId>, start: Time, format: Format) -> Option<Self> {
        // The questions and their feedback teach Ceph's rules.
        if !player.scenario().rules_off.is_empty() {
            return None;
        }
        let is_exercise = mon.is_none() && start == Time::ZERO && Self::is_exercise(&player.as_made());
        let exercise_seed = is_exercise.then_some(player.scenario().seed);
        if let Some(seed) = exercise_seed {
            if format != Format::Current {
                return None;
            }
            // In a run that an earlier release saved, there may be no changed vote to ask about.
            let scenario = Scenario { overlays: player.scenario().overlays, ..Self::exercise(seed) };
            if player.as_made() != scenario {
                player.load(scenario);
            }
        }
        let max_repeats = if is_exercise { exercise::MAX_REPEATS } else { search::MAX_REPEATS };
        let mut decisions = search::find_decisions(player, mon, start, format, max_repeats);
        if let Some(seed) = exercise_seed {
            decisions = exercise::select(&decisions, seed);
        }
        let hash = stable_hash(&decisions.iter().map(|it| it.event.id.get().to_string()).collect::<String>());
        let mon_field = mon.map(|mon| mon.0.to_string()).unwrap_or_default();
        let mut practice = Self {
            mon,
            start,
            has_rewound: false,
            exercise_seed,
            upcoming: decisions.into_iter(),
            questions: Vec::new(),
            shown_index: 0,
            has_skipped_questions: false,
            position: (start, 0),
            lesson_stop: player.question_time(),
            bookmark: format!("{},{mon_field},{},{hash},", format as u8, start.0),
        };
        practice.questions = vec![practice.next_question(player)?];
        practice.hold(player);
        Some(practice)
    }

    /// Carries out a command, unless it does not apply now. Returns the report of an answer.
    pub fn handle(&mut self, command: PracticeCommand, player: &mut Player) -> Option<AnswerReport> {
        let mut report = None;
        let code = match (command, self.shown().map(|question| question.is_answered)) {
            (PracticeCommand::Answer(index), Some(false)) => {
                let chosen = *self.shown()?.choices.get(usize::from(index))?;
                report = Some(self.answer(Some(chosen), player));
                b'0' + index
            }
            (PracticeCommand::Reveal, Some(false)) => {
                report = Some(self.answer(None, player));
                b'r'
            }
            (PracticeCommand::Back, _) if self.can_go_back() => {
                self.show(self.shown_index - 1, player);
                b'b'
            }
            (PracticeCommand::Continue, Some(true)) => {
                self.show(self.shown_index + 1, player);
                b'c'
            }
            (PracticeCommand::Finish, Some(_)) => {
                let asked_count = self.questions.len();
                self.questions.retain(|question| question.is_answered);
                self.shown_index = self.questions.len();
                let skipped_count = asked_count - self.shown_index + std::mem::take(&mut self.upcoming).len();
                self.has_skipped_questions |= skipped_count > 0;
                b'f'
            }
            _ => return None,
        };
        self.bookmark.push(char::from(code));
        self.hold(player);
        report
    }

    fn answer(&mut self, chosen: Option<Choice>, player: &mut Player) -> AnswerReport {
        let question = &mut self.questions[self.shown_index];
        (question.is_answered, question.chosen) = (true, chosen);
        let event = question.decision.event;
        let report = AnswerReport {
            at_ms: event.at.0 as f64 / 1_000.0,
            question: PracticeQuestion::new(question, player, Lang::En).text(),
            answer: chosen.map(|chosen| chosen.label(&event, player, Lang::En)),
            right: question.is_right(),
        };
        self.show(self.shown_index, player);
        report
    }

    /// Moves the player to a question. After the last one, asks another if there is one.
    fn show(&mut self, index: usize, player: &mut Player) {
        self.shown_index = index;
        self.release(player);
        match self.shown() {
            Some(AskedQuestion { decision, is_answered: true, .. }) => {
                // A long run may have discarded the event.
                player.seek(decision.event.at);
                player.go_to_event(decision.event.id);
            }
            Some(question) => _ = search::pause_before(player, &question.decision.event),
            None => {
                let next = self.next_question(player);
                self.questions.extend(next);
            }
        }
    }

    fn shown(&self) -> Option<&AskedQuestion> {
        self.questions.get(self.shown_index)
    }

    pub const fn can_go_back(&self) -> bool {
        self.shown_index > 0
    }

    /// Whether the results are shown, and [`PracticeCommand::Finish`] skipped no question.
    pub fn is_complete(&self) -> bool {
        self.shown().is_none() && !self.has_skipped_questions
    }

    /// Pauses before the next decision whose rule has not been answered correctly.
    fn next_question(&mut self, player: &mut Player) -> Option<AskedQuestion> {
        let is_wanted = |decision: &Decision| {
            self.questions.len() < MAX_QUESTIONS
                && !self.questions.iter().any(|other| other.is_right() && other.decision.rule == decision.rule)
        };
        self.upcoming.by_ref().filter(is_wanted).find_map(|decision| {
            player.seek(decision.event.at);
            let transition = player.look(decision.event.id)?;
            let choices = choice::offered(&decision.event, &transition, player);
            // A monitor can also finish an unrelated write during the event, with effects that no choice describes.
            (choices.contains(&decision.rule.answer) && search::pause_before(player, &decision.event))
                .then_some(AskedQuestion { decision, transition, choices, is_answered: false, chosen: None })
        })
    }

    fn hold(&mut self, player: &mut Player) {
        self.position = (player.now(), player.world().last_event());
        player.set_question_time(Some(player.now()));
    }

    /// Whether the player is still where the practice left it.
    pub fn holds(&self, player: &Player) -> bool {
        self.position == (player.now(), player.world().last_event()) && player.question_time() == Some(player.now())
    }

    /// Lets the player advance again.
    pub const fn release(&self, player: &mut Player) {
        player.set_question_time(self.lesson_stop);
    }

    /// Returns the current decision, or `None` while the results are shown.
    pub fn decision(&self) -> Option<Event> {
        Some(self.shown()?.decision.event)
    }

    pub fn question(&self, player: &Player, lang: Lang) -> Option<PracticeQuestion> {
        Some(PracticeQuestion::new(self.shown()?, player, lang))
    }

    pub fn is_answered(&self) -> bool {
        self.shown().is_some_and(|question| question.is_answered)
    }

    /// Returns the feedback on the current question, if it has been answered.
    pub fn verdict(&self, player: &Player, has_letters: bool, lang: Lang) -> Option<Verdict> {
        let question = self.shown().filter(|question| question.is_answered)?;
        let label = |choice: Choice| {
            let index = question.choices.iter().position(|it| *it == choice).filter(|_| has_letters);
            with_letter(index, &choice.label(&question.decision.event, player, lang), lang)
        };
        let phrase = match question.chosen {
            None => Phrase::VerdictRevealed,
            Some(_) if question.is_right() => Phrase::VerdictCorrect,
            Some(_) => Phrase::VerdictIncorrect,
        };
        let summary = phrase
            .with("answer", question.chosen.map(label).unwrap_or_default())
            .with("right", label(question.decision.rule.answer))
            .text(lang);
        Some(Verdict {
            right: question.is_right(),
            summary,
            explanations: vec![feedback::explain(question, player, lang)],
        })
    }

    pub fn has_answers(&self) -> bool {
        self.questions.iter().any(|question| question.is_answered)
    }

    /// Returns "Decision 3 · 2 correct", or the final score.
    pub fn progress(&self) -> Said {
        let (phrase, number) = match self.shown() {
            Some(_) => (Phrase::PracticeProgress, self.shown_index + 1),
            None => (Phrase::PracticeScore, self.questions.len()),
        };
        let correct_count = self.questions.iter().filter(|question| question.is_right()).count();
        phrase.with("n", number as u64).with("right", correct_count as u64)
    }

    /// Returns the question, the correct answer and the explanation of each rule that was missed at least once.
    pub fn missed_rules(&self, player: &Player, lang: Lang) -> Vec<[String; 3]> {
        let mut missed: Vec<&AskedQuestion> = Vec::new();
        for question in self.questions.iter().filter(|question| question.is_answered && !question.is_right()) {
            if missed.iter().all(|other| other.decision.rule != question.decision.rule) {
                missed.push(question);
            }
        }
        let describe = |question: &AskedQuestion| {
            let Decision { event, rule } = &question.decision;
            let prompt = PracticeQuestion::new(question, player, lang).text();
            [prompt, rule.answer.label(event, player, lang), feedback::explain(question, player, lang)]
        };
        missed.into_iter().map(describe).collect()
    }

    /// Returns the text from which [`Self::resume`] restores this state. It changes with every command.
    pub fn bookmark(&self) -> &str {
        &self.bookmark
    }

    /// Returns `None`, and leaves the player where it was, if the bookmark is for another run or version.
    pub fn resume(player: &mut Player, bookmark: &str) -> Option<Self> {
        let (format, mon, start, commands) = match bookmark.split(',').collect::<Vec<_>>()[..] {
            ["1", mon, start, _, commands] => (Format::WithoutCases, mon, start, commands),
            ["2", mon, start, _, commands] => (Format::Current, mon, start, commands),
            _ => return None,
        };
        let (mon, start, (at, event_count)) = (mon.parse().ok().map(MonId), Time(start.parse().ok()?), player.moment());
        let Some(mut practice) = Self::starting_at(player, mon, start, format) else {
            player.go_to_moment(at, event_count);
            return None;
        };
        for code in commands.bytes() {
            let command = match code {
                b'r' => PracticeCommand::Reveal,
                b'b' => PracticeCommand::Back,
                b'c' => PracticeCommand::Continue,
                b'f' => PracticeCommand::Finish,
                digit => PracticeCommand::Answer(digit.wrapping_sub(b'0')),
            };
            practice.handle(command, player);
        }
        if practice.bookmark != bookmark {
            practice.release(player);
            player.go_to_moment(at, event_count);
            return None;
        }
        Some(practice)
    }
}
