//! Practice: pauses before a monitor's election decisions, and asks what the monitor does.
//!
//! A [`Practice`] moves the player itself, and holds it in place in between, as a lesson's open question does. It is
//! valid only while [`Practice::holds`] the player.

mod choice;
mod exercise;
mod question;
mod scene;
mod search;

pub use question::PracticeQuestion;

use crate::lesson::{AnswerReport, Verdict};
use crate::mon::{MonId, Time};
use crate::player::Player;
use crate::sim::Event;
use crate::sim::world::Watched;
use crate::text::hash::stable_hash;
use crate::text::{Lang, Phrase, Said};
use choice::Choice;
use search::Decision;

const MAX_QUESTIONS: usize = 20;
const BOOKMARK_VERSION: &str = "1";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PracticeCommand {
    /// Chooses the answer with this index.
    Answer(u8),
    /// Moves on from an answered question.
    Continue,
    /// Skips to the results.
    Finish,
}

#[derive(Clone, Debug)]
struct OpenQuestion {
    decision: Decision,
    transition: Watched,
    choices: Vec<Choice>,
    chosen: Option<Choice>,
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
    /// `None` once the practice is finished.
    current: Option<OpenQuestion>,
    /// The answered questions, and whether each answer was correct.
    answers: Vec<(OpenQuestion, bool)>,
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
        let practice = Self::starting_at(player, mon, from).or_else(|| {
            let start = search::latest_election_start(player, mon);
            Some(Self { has_rewound: true, ..Self::starting_at(player, mon, start)? })
        });
        if practice.is_none() {
            player.go_to_moment(at, event_count);
        }
        practice
    }

    fn starting_at(player: &mut Player, mon: Option<MonId>, start: Time) -> Option<Self> {
        let mut decisions = search::find_decisions(player, mon, start);
        let is_exercise = mon.is_none() && start == Time::ZERO && Self::is_exercise(&player.as_made());
        let exercise_seed = is_exercise.then_some(player.scenario().seed);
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
            current: None,
            answers: Vec::new(),
            position: (start, 0),
            lesson_stop: player.question_time(),
            bookmark: format!("{BOOKMARK_VERSION},{mon_field},{},{hash},", start.0),
        };
        practice.current = Some(practice.next_question(player)?);
        practice.hold(player);
        Some(practice)
    }

    /// Carries out a command, unless it does not apply now. Returns the report of an answer.
    pub fn handle(&mut self, command: PracticeCommand, player: &mut Player) -> Option<AnswerReport> {
        let current = self.current.as_mut()?;
        let mut report = None;
        match (command, current.chosen) {
            (PracticeCommand::Answer(index), None) => {
                let (chosen, event) = (*current.choices.get(usize::from(index))?, current.decision.event);
                let right = chosen == current.decision.rule.answer;
                current.chosen = Some(chosen);
                self.answers.push((current.clone(), right));
                self.bookmark.push(char::from(b'0' + index));
                report = Some(AnswerReport {
                    at_ms: event.at.0 as f64 / 1_000.0,
                    question: PracticeQuestion::new(current, player, Lang::En).text(),
                    answer: Some(chosen.label(&event, player, Lang::En)),
                    right,
                });
                self.release(player);
                player.go_to_event(event.id);
            }
            (PracticeCommand::Continue, Some(_)) => {
                self.bookmark.push('c');
                self.release(player);
                self.current = self.next_question(player);
            }
            (PracticeCommand::Finish, _) => {
                self.bookmark.push('f');
                self.current = None;
            }
            _ => return None,
        }
        self.hold(player);
        report
    }

    /// Pauses before the next decision whose rule has not been answered correctly.
    fn next_question(&mut self, player: &mut Player) -> Option<OpenQuestion> {
        let is_wanted = |decision: &Decision| {
            self.answers.len() < MAX_QUESTIONS
                && !self.answers.iter().any(|(other, right)| *right && other.decision.rule == decision.rule)
        };
        self.upcoming.by_ref().filter(is_wanted).find_map(|decision| {
            player.seek(decision.event.at);
            let transition = player.look(decision.event.id)?;
            let choices = choice::offered(&decision.event, &transition, player);
            // A monitor can also finish an unrelated write during the event, with effects that no choice describes.
            (choices.contains(&decision.rule.answer) && search::pause_before(player, &decision.event))
                .then_some(OpenQuestion { decision, transition, choices, chosen: None })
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

    /// Returns the current decision, or `None` once the practice is finished.
    pub fn decision(&self) -> Option<Event> {
        Some(self.current.as_ref()?.decision.event)
    }

    pub fn question(&self, player: &Player, lang: Lang) -> Option<PracticeQuestion> {
        Some(PracticeQuestion::new(self.current.as_ref()?, player, lang))
    }

    /// Returns the feedback on the current question, if it has been answered.
    pub fn verdict(&self, player: &Player, lang: Lang) -> Option<Verdict> {
        let OpenQuestion { decision: Decision { event, rule }, chosen, .. } = self.current.as_ref()?;
        let right = (*chosen)? == rule.answer;
        let summary = if right { Phrase::VerdictCorrect } else { Phrase::VerdictIncorrect }
            .with("answer", (*chosen)?.label(event, player, lang))
            .with("right", rule.answer.label(event, player, lang));
        Some(Verdict { right, summary: summary.text(lang), explanations: Vec::new() })
    }

    pub const fn has_answers(&self) -> bool {
        !self.answers.is_empty()
    }

    /// Returns "Decision 3 · 2 correct", or the final score.
    pub fn progress(&self) -> Said {
        let phrase = if self.current.is_some() { Phrase::PracticeProgress } else { Phrase::PracticeScore };
        let is_asking = self.current.as_ref().is_some_and(|current| current.chosen.is_none());
        let correct_count = self.answers.iter().filter(|(_, right)| *right).count();
        phrase.with("n", self.answers.len() as u64 + u64::from(is_asking)).with("right", correct_count as u64)
    }

    /// Returns the question, the correct answer and the explanation of each rule that was missed at least once.
    pub fn missed_rules(&self, player: &Player, lang: Lang) -> Vec<[String; 3]> {
        let mut missed: Vec<&OpenQuestion> = Vec::new();
        for (question, right) in &self.answers {
            if !right && missed.iter().all(|other| other.decision.rule != question.decision.rule) {
                missed.push(question);
            }
        }
        let describe = |question: &OpenQuestion| {
            let Decision { event, rule } = &question.decision;
            let sentences: Vec<_> = rule.branches.iter().map(|branch| lang.branch(*branch).sentence).collect();
            let prompt = PracticeQuestion::new(question, player, lang).text();
            [prompt, rule.answer.label(event, player, lang), sentences.join(" ")]
        };
        missed.into_iter().map(describe).collect()
    }

    /// Returns the text from which [`Self::resume`] restores this state. It changes with every command.
    pub fn bookmark(&self) -> &str {
        &self.bookmark
    }

    /// Returns `None`, and leaves the player where it was, if the bookmark is for another run or version.
    pub fn resume(player: &mut Player, bookmark: &str) -> Option<Self> {
        let [BOOKMARK_VERSION, mon, start, _, commands] = bookmark.split(',').collect::<Vec<_>>()[..] else {
            return None;
        };
        let (at, event_count) = player.moment();
        let mut practice = Self::new(player, mon.parse().ok().map(MonId), Time(start.parse().ok()?))?;
        for code in commands.bytes() {
            let command = match code {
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
