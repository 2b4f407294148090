//! The parts of a scenario that lessons need: translations, kinds of question, task rules and the actions of answers.

use std::collections::BTreeMap;

use super::{Answer, Question, Scenario, Scripted};
use crate::mon::named;
use crate::sim::Action;
use crate::text::Lang;

/// The translations of one text, keyed by language tag, such as `zh`.
pub type Translations = BTreeMap<String, String>;

named! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum QuestionKind by name {
        /// The learner chooses an answer.
        Choice => "choice",
        /// The learner applies actions until a goal condition holds. The goal is stored as the question's only answer.
        Task => "task",
    }
}

/// Constraints on the actions with which the learner may solve a task. The strings are `action_name` values.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TaskRules {
    pub(crate) forbid: Vec<&'static str>,
    /// The allowed actions. If empty, any action that is not forbidden is allowed.
    pub(crate) only: Vec<&'static str>,
    /// The maximum number of actions.
    pub(crate) limit: Option<u32>,
    /// The actions that a solution must include.
    pub(crate) require: Vec<Action>,
}

impl TaskRules {
    pub(crate) fn allows(&self, action_name: &str) -> bool {
        !self.forbid.contains(&action_name) && (self.only.is_empty() || self.only.contains(&action_name))
    }
}

impl Question {
    /// Whether the question is a task. Without an explicit kind, it is one if its only answer is correct and looks like
    /// a condition: it has a space, as in `leader a`, or an underscore, as in `two_leaders`.
    pub(crate) fn is_task(&self) -> bool {
        if let Some(kind) = self.kind {
            return kind == QuestionKind::Task;
        }
        matches!(&self.answers[..], [answer] if answer.is_correct && answer.text.contains([' ', '_']))
    }

    /// Returns the condition that solves a task.
    pub(crate) fn goal(&self) -> &str {
        self.answers.first().map_or("", |answer| answer.text.trim())
    }

    /// Joins the answers if they could be a goal that lacks its quotes or its asterisk, as in `leader b*`.
    pub(crate) fn answers_as_goal(&self) -> Option<String> {
        let (_, earlier_answers) = self.answers.split_last()?;
        let is_single_word = |answer: &Answer| !answer.text.contains(' ');
        let are_words_of_goal =
            self.answers.iter().all(is_single_word) && !earlier_answers.iter().any(|answer| answer.is_correct);
        if !earlier_answers.is_empty() && !are_words_of_goal {
            return None;
        }
        Some(self.answers.iter().map(|answer| answer.text.as_str()).collect::<Vec<_>>().join(" "))
    }

    /// Whether the question counts toward the score of first guesses. A question without a correct answer is a poll.
    pub fn is_scored(&self) -> bool {
        !self.is_task() && self.answers.iter().any(|answer| answer.is_correct)
    }

    /// Returns the actions of all answers and rules.
    pub(crate) fn actions(&self) -> impl Iterator<Item = &Action> {
        let scripts = self.answers.iter().flat_map(|answer| &answer.script);
        scripts.map(|scripted| &scripted.action).chain(&self.rules.require)
    }
}

impl Answer {
    /// Returns the translated label, if there is one.
    pub(crate) fn translated_text(&self, lang: Lang) -> Option<&str> {
        find_translation(&self.text_translations, lang)
    }

    /// Whether the author gave both answers the same explanation. The result does not depend on the page's language.
    pub(crate) fn shares_explanation(&self, other: &Self) -> bool {
        self.explanation == other.explanation && self.explanation_translations == other.explanation_translations
    }
}

fn find_translation(translations: &Translations, lang: Lang) -> Option<&str> {
    translations.iter().find(|(tag, _)| Lang::from_tag(tag) == Some(lang)).map(|(_, text)| text.as_str())
}

/// Localized accessors. A missing translation falls back to the original text, and an invalid index gives no text.
#[doc(hidden)]
impl Scenario {
    pub fn title_in(&self, lang: Lang) -> &str {
        find_translation(&self.title_translations, lang).unwrap_or_else(|| lang.translate_built_in(&self.title))
    }

    pub fn note_in(&self, note_index: usize, lang: Lang) -> &str {
        let Some(note) = self.notes.get(note_index) else { return "" };
        find_translation(&note.translations, lang).unwrap_or_else(|| lang.translate_built_in(&note.text))
    }

    pub fn question_in(&self, question_index: usize, lang: Lang) -> &str {
        let Some(question) = self.questions.get(question_index) else { return "" };
        find_translation(&question.translations, lang).unwrap_or(&question.prompt)
    }

    /// Returns the explanation of an answer in `lang`, or `None` if the answer has no explanation.
    pub fn explanation_in(&self, question_index: usize, answer_index: usize, lang: Lang) -> Option<&str> {
        let answer = self.questions.get(question_index)?.answers.get(answer_index)?;
        let untranslated_text = answer.explanation.as_deref()?;
        Some(find_translation(&answer.explanation_translations, lang).unwrap_or(untranslated_text))
    }

    pub fn question_id(&self, question_index: usize) -> Option<&str> {
        self.questions.get(question_index)?.id.as_deref()
    }

    pub fn is_task(&self, question_index: usize) -> bool {
        self.questions.get(question_index).is_some_and(Question::is_task)
    }

    /// Whether a task allows the action with this `action_name`.
    pub fn task_allows(&self, question_index: usize, action_name: &str) -> bool {
        self.questions.get(question_index).is_some_and(|question| question.rules.allows(action_name))
    }

    /// Returns the actions of the answer with the given index. `None` selects the first correct answer, whose actions
    /// run unless the learner chooses another.
    pub fn answer_script(&self, question_index: usize, answer: Option<usize>) -> &[Scripted] {
        let Some(question) = self.questions.get(question_index) else { return &[] };
        let answer = match answer {
            Some(answer_index) => question.answers.get(answer_index),
            None => question.answers.iter().find(|answer| answer.is_correct),
        };
        answer.map_or(&[], |answer| &answer.script)
    }

    /// Returns the actions of each question's first correct answer, in the order of the questions.
    pub(super) fn correct_answer_actions(&self) -> impl Iterator<Item = &Scripted> {
        (0..self.questions.len()).flat_map(|question_index| self.answer_script(question_index, None))
    }

    /// Whether the scenario is a story, which has at least two notes, or a lesson, which has a question.
    pub const fn has_steps(&self) -> bool {
        self.notes.len() > 1 || !self.questions.is_empty()
    }

    pub const fn has_story(&self) -> bool {
        !self.notes.is_empty() || !self.questions.is_empty()
    }

    /// Replaces each quiz question with the actions of its correct answer. The editor plays the result, because an
    /// unanswered question would hide the rest of the run.
    pub fn without_questions(&self) -> Self {
        Self { script: self.plain().script, questions: Vec::new(), ..self.clone() }
    }
}
