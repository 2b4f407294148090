//! Stores the learner's progress: first guesses, solved tasks, and finished lessons and stories. A guess is the chosen
//! answer, so its result follows a corrected answer key.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::choice::{AnswerMatch, answer_texts, match_answer};
use super::former_progress::FormerProgress;
use super::steps::build_steps;
use super::{Lesson, LessonPath};
use crate::mon::Time;
use crate::scenario::{By, Overlays, Scenario};
use crate::text::{LocalizedText, phrase, stable_hash};

/// The kinds of record about a question.
const GUESS: &str = "guess";
const SOLVED: &str = "solved";

/// The learner's stored progress.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The keys are `guess:LESSON#QUESTION`, `solved:LESSON#QUESTION` and `finished:NAME`.
    records: BTreeMap<String, Record>,
    /// Is never written, because pages that earlier releases exported still use it.
    former: FormerProgress,
}

/// A first guess or a solved task. The record of a finished lesson is empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Record {
    /// The question's [`place`].
    #[serde(default, skip_serializing_if = "String::is_empty")]
    place: String,
    /// The question's answers at the time.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    answers: Vec<String>,
    /// An index in `answers`. `None` if the answer was revealed, or if the guess comes from format 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    chosen: Option<usize>,
    /// The result at the time. It counts only if the chosen answer is unknown.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    was_correct: bool,
}

impl Record {
    fn new(scenario: &Scenario, question_index: usize) -> Self {
        Self {
            place: place(scenario, question_index),
            answers: answer_texts(scenario, question_index),
            ..Self::default()
        }
    }

    fn is_correct(&self, scenario: &Scenario, question_index: usize) -> bool {
        let Some(chosen) = self.chosen else { return self.was_correct };
        match match_answer(&self.answers, chosen, scenario, question_index) {
            AnswerMatch::Found(index) => scenario.questions[question_index].answers[index].is_correct,
            AnswerMatch::Removed => false,
            AnswerMatch::Ambiguous => self.was_correct,
        }
    }

    /// Whether a question has the time and the answers of this record.
    fn fits(&self, scenario: &Scenario, question_index: usize) -> bool {
        let answers = answer_texts(scenario, question_index);
        self.place == place(scenario, question_index)
            && self.answers.len() == answers.len()
            && self.answers.iter().all(|answer| answers.contains(answer))
    }
}

impl Progress {
    /// Reads the stored JSON objects of the current format and of format 1. Ignores any part that is damaged.
    pub fn parse(json: &str, former_json: &str) -> Self {
        let mut records = BTreeMap::new();
        if let Ok(serde_json::Value::Object(entries)) = serde_json::from_str(json) {
            for (key, value) in entries {
                if let Ok(record) = serde_json::from_value(value) {
                    records.insert(key, record);
                }
            }
        }
        Self { records, former: FormerProgress::parse(former_json) }
    }

    /// Returns the part that is in the current format.
    pub fn to_json(&self) -> String {
        serde_json::to_string(&self.records).unwrap_or_default()
    }

    /// Combines two stored objects. Where both have a first guess, that of `earlier` counts.
    pub fn merge(earlier: &str, later: &str) -> String {
        let mut merged = Self::parse(later, "");
        merged.records.extend(Self::parse(earlier, "").records);
        merged.to_json()
    }

    pub fn is_empty(&self) -> bool {
        self.records.is_empty() && self.former.is_empty()
    }

    /// Records an answer, unless the question was answered before. `src` is the URL of the lesson. `answer` is `None`
    /// if the correct answer was revealed, which counts as a wrong guess.
    pub fn record(&mut self, scenario: &Scenario, src: Option<&str>, question_index: usize, answer: Option<usize>) {
        let Some(question) = scenario.questions.get(question_index) else { return };
        // A poll has nothing to reveal. Its choice is stored, in case its author has only forgotten the answer key.
        if question.is_task() || (answer.is_none() && !question.is_scored()) {
            return;
        }

        let lesson = LessonKey::new(scenario, src);
        let mut record = Record::new(scenario, question_index);
        if let Some(first_guess) = self.find(GUESS, &lesson, question_index) {
            record = first_guess.clone();
        } else if let Some(was_correct) = self.former.guess_result(scenario, src, question_index) {
            record.was_correct = was_correct;
        } else {
            record.chosen = answer;
            record.was_correct = record.is_correct(scenario, question_index);
        }
        self.records.insert(lesson.record_key(GUESS, question_index), record);
    }

    /// Returns the number of correct first guesses in a lesson, and the total number of first guesses.
    pub fn score(&self, scenario: &Scenario, src: Option<&str>) -> (usize, usize) {
        self.count_guesses(&LessonKey::new(scenario, src))
    }

    fn count_guesses(&self, lesson: &LessonKey<'_>) -> (usize, usize) {
        let LessonKey { scenario, src, .. } = *lesson;
        let mut results: Vec<bool> =
            scored_questions(scenario).filter_map(|index| self.guess_result(lesson, index)).collect();
        // The first release also stored guesses for the questions that are now tasks.
        results.extend(tasks(scenario).filter_map(|index| self.former.guess_result(scenario, src, index)));

        let correct_count = results.iter().filter(|is_correct| **is_correct).count();
        (correct_count, results.len())
    }

    /// Returns labels that count the correct first guesses and the solved tasks. Empty until the lesson is started.
    pub fn scores(&self, scenario: &Scenario, src: Option<&str>, is_finished: bool) -> Vec<LocalizedText> {
        let lesson = LessonKey::new(scenario, src);
        let (correct_count, guess_count) = self.count_guesses(&lesson);
        // A link can skip questions, and must not raise the final score.
        let skipped_questions = scored_questions(scenario).filter(|index| !self.has_guess(&lesson, *index));
        let question_count = if is_finished { guess_count + skipped_questions.count() } else { guess_count };

        let is_solved = |index: &usize| {
            self.find(SOLVED, &lesson, *index).is_some() || self.former.is_solved(scenario, src, *index)
        };
        let task_count = tasks(scenario).count();
        let solved_count = tasks(scenario).filter(is_solved).count();
        let is_started = guess_count > 0 || solved_count > 0 || is_finished;

        let mut scores = Vec::new();
        if guess_count > 0 {
            scores.push(phrase::CourseScore.with("right", correct_count as u64).with("all", question_count as u64));
        }
        if task_count > 0 && is_started {
            scores.push(phrase::LearnTasks.with("n", solved_count as u64).with("all", task_count as u64));
        }
        scores
    }

    pub fn is_finished(&self, id: &str) -> bool {
        let name = finished_name(id);
        self.records.contains_key(&format!("finished:{name}")) || self.former.is_finished(&name)
    }

    /// Returns the time of the step at which a lesson continues, or `None` if its first question has no guess.
    pub fn resume_time(&self, scenario: &Scenario, src: Option<&str>) -> Option<Time> {
        let lesson = LessonKey::new(scenario, src);
        let has_guess = |index: &usize| self.has_guess(&lesson, *index);
        let last_answered_at = scenario.questions[scored_questions(scenario).take_while(has_guess).last()?].at;

        // A later question at the same instant may still be open.
        let first_open_question = scored_questions(scenario).find(|index| !has_guess(index));
        let first_open_at = first_open_question.map(|index| scenario.questions[index].at);
        let next_step_at = build_steps(scenario).iter().map(|step| step.at).find(|at| *at > last_answered_at);
        first_open_at.into_iter().chain(next_step_at).min()
    }

    /// Whether each answer in `lesson` has a first guess here. That is no longer so after a reset.
    pub fn has_answers_of(&self, lesson: &Lesson, scenario: &Scenario, src: Option<&str>) -> bool {
        let lesson_key = LessonKey::new(scenario, src);
        let mut answered_questions = scored_questions(scenario).filter(|index| lesson.chosen(*index).is_some());
        answered_questions.all(|index| self.has_guess(&lesson_key, index))
    }

    fn has_guess(&self, lesson: &LessonKey<'_>, question_index: usize) -> bool {
        self.guess_result(lesson, question_index).is_some()
    }

    /// Returns whether the first answer to a question is correct, or `None` if it was never answered.
    fn guess_result(&self, lesson: &LessonKey<'_>, question_index: usize) -> Option<bool> {
        match self.find(GUESS, lesson, question_index) {
            Some(record) => Some(record.is_correct(lesson.scenario, question_index)),
            None => self.former.guess_result(lesson.scenario, lesson.src, question_index),
        }
    }

    /// Finds the record of a question by its id, or else by its text, or else by its time and answers.
    fn find(&self, kind: &str, lesson: &LessonKey<'_>, question_index: usize) -> Option<&Record> {
        if let Some(record) = self.records.get(&lesson.record_key(kind, question_index)) {
            return Some(record);
        }
        // The question may have had no id.
        if let Some(record) = self.records.get(&lesson.text_key(kind, question_index)) {
            return Some(record);
        }

        // It may have been reworded too. A record whose text is still in the lesson belongs to that other question.
        let prefix = lesson.text_key_prefix(kind);
        let is_in_lesson =
            |key: &str| (0..lesson.scenario.questions.len()).any(|index| lesson.text_key(kind, index) == key);
        let mut unclaimed = self.records.iter().filter(|(key, _)| key.starts_with(&prefix) && !is_in_lesson(key));
        let (_, record) = unclaimed.find(|(_, record)| record.fits(lesson.scenario, question_index))?;
        Some(record)
    }

    pub fn record_solved(&mut self, scenario: &Scenario, src: Option<&str>, question_index: usize) {
        if question_index < scenario.questions.len() {
            let key = LessonKey::new(scenario, src).record_key(SOLVED, question_index);
            self.records.insert(key, Record::new(scenario, question_index));
        }
    }

    /// Records that the learner reached the last step. `id` is the URL of a lesson, or the slug of a story.
    pub fn record_finished(&mut self, id: &str) {
        self.records.insert(format!("finished:{}", finished_name(id)), Record::default());
    }
}

fn scored_questions(scenario: &Scenario) -> impl Iterator<Item = usize> {
    (0..scenario.questions.len()).filter(|question_index| scenario.questions[*question_index].is_scored())
}

fn tasks(scenario: &Scenario) -> impl Iterator<Item = usize> {
    (0..scenario.questions.len()).filter(|question_index| scenario.is_task(*question_index))
}

fn finished_name(id: &str) -> String {
    LessonPath::parse(id).map_or_else(|| id.to_owned(), |path| path.progress_key())
}

/// Returns the number of earlier questions with the same text.
pub(super) fn text_occurrence(scenario: &Scenario, question_index: usize) -> usize {
    let prompt = &scenario.questions[question_index].prompt;
    scenario.questions[..question_index].iter().filter(|other| other.prompt == *prompt).count()
}

/// Returns a question's time in microseconds, and the number of earlier questions at that time.
fn place(scenario: &Scenario, question_index: usize) -> String {
    let at = scenario.questions[question_index].at;
    let earlier_count = scenario.questions[..question_index].iter().filter(|other| other.at == at).count();
    format!("{}:{earlier_count}", at.as_micros())
}

/// A lesson, with the name under which its progress is stored.
struct LessonKey<'a> {
    scenario: &'a Scenario,
    src: Option<&'a str>,
    name: String,
}

impl<'a> LessonKey<'a> {
    /// Identifies a lesson by its place in a course, or else by its title, setup and actions.
    fn new(scenario: &'a Scenario, src: Option<&'a str>) -> Self {
        let name = match src.and_then(LessonPath::parse) {
            Some(path) => path.progress_key(),
            None => format!("{}@{}", scenario.title, run_hash(scenario)),
        };
        Self { scenario, src, name }
    }

    /// Returns the key under which a question's record is written.
    fn record_key(&self, kind: &str, question_index: usize) -> String {
        match self.scenario.question_id(question_index) {
            Some(id) => format!("{kind}:{}#id:{id}", self.name),
            None => self.text_key(kind, question_index),
        }
    }

    fn text_key(&self, kind: &str, question_index: usize) -> String {
        let occurrence = text_occurrence(self.scenario, question_index);
        format!("{}{occurrence}:{}", self.text_key_prefix(kind), self.scenario.questions[question_index].prompt)
    }

    fn text_key_prefix(&self, kind: &str) -> String {
        format!("{kind}:{}#text:", self.name)
    }
}

/// Hashes a lesson's setup and actions. A shared copy, or one with a learner's actions, has the same hash.
fn run_hash(scenario: &Scenario) -> u32 {
    let mut run = scenario.clone();
    run.script.retain(|entry| entry.by == By::Author);
    run.remove_story();
    run.expects.clear();
    run.compare.clear();
    run.overlays = Overlays::default();
    run.title.clear();
    run.title_translations.clear();
    // Saving a run can make its first boot explicit.
    let run = Scenario { engine: None, ..run.into_saved_run() };

    // Sort the actions of the answers, because their order and the answer key must not matter.
    let answers = scenario.questions.iter().flat_map(|question| &question.answers);
    let answer_actions = answers.flat_map(|answer| &answer.script);
    let mut lines: Vec<String> = answer_actions.map(|entry| scenario.action_line(entry.at, &entry.action)).collect();
    lines.sort();
    stable_hash(&(run.to_text() + &lines.join("\n")))
}
