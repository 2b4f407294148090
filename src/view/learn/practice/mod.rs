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

use monscope_core::lesson::{AnswerReport, Verdict, with_letter};
use monscope_core::mon::{MonId, Time};
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::sim::{Event, EventDetail};
use monscope_core::text::{Lang, LocalizedText, Phrase, stable_hash};

use crate::phrase;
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

impl PracticeCommand {
    /// Returns the character that stands for this command in a bookmark. An answer must be one of the choices.
    const fn code(self) -> u8 {
        match self {
            Self::Answer(index) => b'0' + index,
            Self::Reveal => b'r',
            Self::Back => b'b',
            Self::Continue => b'c',
            Self::Finish => b'f',
        }
    }

    const fn from_code(code: u8) -> Self {
        match code {
            b'r' => Self::Reveal,
            b'b' => Self::Back,
            b'c' => Self::Continue,
            b'f' => Self::Finish,
            digit => Self::Answer(digit.wrapping_sub(b'0')),
        }
    }
}

#[derive(Clone, Debug)]
struct AskedQuestion {
    decision: Decision,
    transition: EventDetail,
    choices: Vec<Choice>,
    is_answered: bool,
    /// `None` if the question is open, or its answer was revealed.
    chosen: Option<Choice>,
}

impl AskedQuestion {
    /// Pauses the player before a decision. Returns `None` if the decision cannot be asked about.
    fn prepare(decision: Decision, player: &mut Player) -> Option<Self> {
        player.seek(decision.event.at);
        let transition = player.replay_event(decision.event.id)?;
        let choices = choice::offered(&decision.event, &transition, player);
        // A monitor can also finish an unrelated write during the event, with effects that no choice describes.
        if !choices.contains(&decision.rule.answer) {
            return None;
        }

        let is_paused = search::pause_before(player, &decision.event);
        is_paused.then_some(Self { decision, transition, choices, is_answered: false, chosen: None })
    }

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
        if let Some(practice) = Self::starting_at(player, mon, from, Format::Current) {
            return Some(practice);
        }

        let start = search::latest_election_start(player, mon);
        if let Some(practice) = Self::starting_at(player, mon, start, Format::Current) {
            return Some(Self { has_rewound: true, ..practice });
        }

        player.go_to_moment(at, event_count);
        None
    }

    /// Says why [`Self::new`] found nothing to ask.
    pub const fn refusal(player: &Player) -> Phrase {
        if player.scenario().rules_off.is_empty() { phrase::PracticeNothing } else { phrase::PracticeNeedsRules }
    }

    fn starting_at(player: &mut Player, mon: Option<MonId>, start: Time, format: Format) -> Option<Self> {
        // The questions and their feedback teach Ceph's rules.
        if !player.scenario().rules_off.is_empty() {
            return None;
        }

        let is_exercise = mon.is_none() && start == Time::ZERO && Self::is_exercise(&player.replay_scenario());
        let exercise_seed = is_exercise.then_some(player.scenario().seed);
        if let Some(seed) = exercise_seed {
            // The answers in an older bookmark belong to another exercise.
            if format != Format::Current {
                return None;
            }
            // In a run that an earlier release saved, there may be no changed vote to ask about.
            let scenario = Scenario { overlays: player.scenario().overlays, ..Self::exercise(seed) };
            if player.replay_scenario() != scenario {
                player.load(scenario);
            }
        }

        let max_repeats = if is_exercise { exercise::MAX_REPEATS } else { search::MAX_REPEATS };
        let mut decisions = search::find_decisions(player, mon, start, format, max_repeats);
        if let Some(seed) = exercise_seed {
            decisions = exercise::select(&decisions, seed);
        }

        let bookmark = new_bookmark(format, mon, start, &decisions);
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
            bookmark,
        };

        practice.questions = vec![practice.next_question(player)?];
        practice.hold(player);
        Some(practice)
    }

    /// Carries out a command, unless it does not apply now. Returns the report of an answer.
    pub fn handle(&mut self, command: PracticeCommand, player: &mut Player) -> Option<AnswerReport> {
        let mut report = None;
        match command {
            PracticeCommand::Answer(index) if self.is_open() => {
                let chosen = *self.shown()?.choices.get(usize::from(index))?;
                report = Some(self.answer(Some(chosen), player));
            }
            PracticeCommand::Reveal if self.is_open() => report = Some(self.answer(None, player)),
            PracticeCommand::Back if self.can_go_back() => self.show(self.shown_index - 1, player),
            PracticeCommand::Continue if self.is_answered() => self.show(self.shown_index + 1, player),
            PracticeCommand::Finish if self.shown().is_some() => self.skip_to_results(),
            _ => return None,
        }

        self.bookmark.push(char::from(command.code()));
        self.hold(player);
        report
    }

    fn is_open(&self) -> bool {
        self.shown().is_some_and(|question| !question.is_answered)
    }

    fn skip_to_results(&mut self) {
        let asked_count = self.questions.len();
        self.questions.retain(|question| question.is_answered);
        self.shown_index = self.questions.len();

        let unasked = std::mem::take(&mut self.upcoming);
        if self.questions.len() < asked_count || unasked.len() > 0 {
            self.has_skipped_questions = true;
        }
    }

    fn answer(&mut self, chosen: Option<Choice>, player: &mut Player) -> AnswerReport {
        let question = &mut self.questions[self.shown_index];
        question.is_answered = true;
        question.chosen = chosen;

        let event = question.decision.event;
        let report = AnswerReport {
            at_ms: event.at.as_micros() as f64 / 1_000.0,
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
            Some(question) => {
                search::pause_before(player, &question.decision.event);
            }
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
        for decision in self.upcoming.by_ref() {
            let is_mastered = |asked: &AskedQuestion| asked.is_right() && asked.decision.rule == decision.rule;
            let is_wanted = self.questions.len() < MAX_QUESTIONS && !self.questions.iter().any(is_mastered);
            if is_wanted && let Some(question) = AskedQuestion::prepare(decision, player) {
                return Some(question);
            }
        }
        None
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
            let index = if has_letters { question.choices.iter().position(|other| *other == choice) } else { None };
            with_letter(index, &choice.label(&question.decision.event, player, lang), lang)
        };

        let phrase = match question.chosen {
            None => phrase::VerdictRevealed,
            Some(_) if question.is_right() => phrase::VerdictCorrect,
            Some(_) => phrase::VerdictIncorrect,
        };
        let summary = phrase
            .with("answer", question.chosen.map(label).unwrap_or_default())
            .with("right", label(question.decision.rule.answer))
            .text(lang);

        Some(Verdict {
            is_correct: question.is_right(),
            summary,
            explanations: vec![feedback::explain(question, player, lang)],
        })
    }

    pub fn has_answers(&self) -> bool {
        self.questions.iter().any(|question| question.is_answered)
    }

    /// Returns "Decision 3 · 2 correct", or the final score.
    pub fn progress(&self) -> LocalizedText {
        let (phrase, number) = match self.shown() {
            Some(_) => (phrase::PracticeProgress, self.shown_index + 1),
            None => (phrase::PracticeScore, self.questions.len()),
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
        let mon = mon.parse().ok().map(MonId);
        let start = Time(start.parse().ok()?);

        let (at, event_count) = player.moment();
        let Some(mut practice) = Self::starting_at(player, mon, start, format) else {
            player.go_to_moment(at, event_count);
            return None;
        };
        for code in commands.bytes() {
            practice.handle(PracticeCommand::from_code(code), player);
        }

        // The replay has rebuilt the bookmark, so this checks the hash, and that every command applied.
        if practice.bookmark != bookmark {
            practice.release(player);
            player.go_to_moment(at, event_count);
            return None;
        }
        Some(practice)
    }
}

/// Returns the bookmark of a practice that has had no commands yet.
fn new_bookmark(format: Format, mon: Option<MonId>, start: Time, decisions: &[Decision]) -> String {
    let event_ids: String = decisions.iter().map(|decision| decision.event.id.get().to_string()).collect();
    let hash = stable_hash(&event_ids);
    let mon_field = mon.map(|MonId(id)| id.to_string()).unwrap_or_default();
    format!("{},{mon_field},{},{hash},", format as u8, start.as_micros())
}
