//! Lesson data for the notes and questions of a scenario: ids, kinds, translations, rules and actions.
//!
//! This data is kept in separate maps, keyed by item index, because adding fields to [`Note`](super::Note), [`Ask`] or
//! [`Answer`](super::Answer) would break programs that construct those types. Items without lesson data have no entry.

use std::collections::BTreeMap;

use super::{Action, Ask, Scenario, Scripted};
use crate::mon::{Time, named};
use crate::text::Lang;

/// The translations of one text, keyed by language tag, such as `zh`.
pub type Translations = BTreeMap<String, String>;

/// The lesson data of a whole scenario.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonSpec {
    pub title: Translations,
    /// Note translations, keyed by index in [`Scenario::notes`].
    pub notes: BTreeMap<usize, Translations>,
    /// Question data, keyed by index in [`Scenario::asks`].
    pub questions: BTreeMap<usize, QuestionSpec>,
}

named! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum QuestionKind by name {
        /// The learner chooses an answer.
        Choice => "choice",
        /// The learner applies actions until a goal condition holds. The goal is stored as the question's only answer.
        Task => "task",
    }
}

/// The lesson data that supplements an [`Ask`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct QuestionSpec {
    /// The key under which the learner's progress is saved, so that progress survives a rewording of the question.
    pub id: Option<String>,
    /// The explicit kind. If `None`, the kind is inferred from the answers.
    pub kind: Option<QuestionKind>,
    pub question: Translations,
    /// The time from which the *Replay* button replays the run, just before the event that decides the answer.
    /// Defaults to the time of the question.
    pub replay: Option<Time>,
    pub rules: TaskRules,
    /// Answer data, keyed by index in [`Ask::answers`].
    pub answers: BTreeMap<usize, AnswerSpec>,
}

/// The translations and actions that supplement an answer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AnswerSpec {
    pub text: Translations,
    /// The translations of the answer's explanation.
    pub because: Translations,
    /// The actions to apply if this answer is chosen, sorted by time. All are later than the question.
    pub script: Vec<Scripted>,
}

/// Constraints on the actions with which the learner may solve a task. The strings are [`Action::name`] values.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TaskRules {
    pub forbid: Vec<&'static str>,
    /// The allowed actions. If empty, any action that is not forbidden is allowed.
    pub only: Vec<&'static str>,
    /// The maximum number of actions.
    pub limit: Option<u32>,
    /// The actions that a solution must include.
    pub require: Vec<Action>,
}

impl QuestionKind {
    /// Infers the kind of a question. It is a task if its only answer is correct and looks like a condition: it has a
    /// space, as in `leader a`, or an underscore, as in `two_leaders`.
    pub(super) fn infer(ask: &Ask) -> Self {
        match &ask.answers[..] {
            [answer] if answer.right && answer.text.contains([' ', '_']) => Self::Task,
            _ => Self::Choice,
        }
    }
}

impl LessonSpec {
    /// Returns the actions of all answers and rules.
    pub(crate) fn actions(&self) -> impl Iterator<Item = &Action> {
        self.questions.values().flat_map(|question| {
            let scripts = question.answers.values().flat_map(|answer| &answer.script);
            scripts.map(|scripted| &scripted.action).chain(&question.rules.require)
        })
    }

    /// Returns a copy without the answers' actions. Used for saved runs, whose script already contains the actions of
    /// the chosen answers.
    pub(crate) fn without_answer_scripts(&self) -> Self {
        let mut spec = self.clone();
        for question in spec.questions.values_mut() {
            for answer in question.answers.values_mut() {
                answer.script.clear();
            }
            question.answers.retain(|_, answer| *answer != AnswerSpec::default());
        }
        spec.questions.retain(|_, question| *question != QuestionSpec::default());
        spec
    }
}

fn find_translation(translations: &Translations, lang: Lang) -> Option<&str> {
    translations.iter().find(|(tag, _)| Lang::from_tag(tag) == Some(lang)).map(|(_, text)| text.as_str())
}

/// Localized accessors. A missing translation falls back to the original text, and an invalid index gives no text.
#[doc(hidden)]
impl Scenario {
    pub fn title_in(&self, lang: Lang) -> &str {
        find_translation(&self.lesson.title, lang).unwrap_or_else(|| lang.told(&self.title))
    }

    pub fn note_in(&self, note_index: usize, lang: Lang) -> &str {
        if let Some(translations) = self.lesson.notes.get(&note_index)
            && let Some(translation) = find_translation(translations, lang)
        {
            return translation;
        }
        self.notes.get(note_index).map_or("", |note| lang.told(&note.text))
    }

    pub fn question_in(&self, question_index: usize, lang: Lang) -> &str {
        if let Some(spec) = self.question_spec(question_index)
            && let Some(translation) = find_translation(&spec.question, lang)
        {
            return translation;
        }
        self.asks.get(question_index).map_or("", |ask| &ask.question)
    }

    /// Returns the translated label of an answer, if there is one.
    pub(crate) fn translated_answer(&self, question_index: usize, answer_index: usize, lang: Lang) -> Option<&str> {
        let spec = self.answer_spec(question_index, answer_index)?;
        find_translation(&spec.text, lang)
    }

    /// Returns the explanation of an answer in `lang`, or `None` if the answer has no explanation.
    pub fn because_in(&self, question_index: usize, answer_index: usize, lang: Lang) -> Option<&str> {
        let answer = self.asks.get(question_index)?.answers.get(answer_index)?;
        let untranslated_text = answer.because.as_deref()?;

        let spec = self.answer_spec(question_index, answer_index);
        let translation = spec.and_then(|spec| find_translation(&spec.because, lang));
        Some(translation.unwrap_or(untranslated_text))
    }

    /// Whether the author gave two answers the same explanation. The result does not depend on the page's language.
    pub(crate) fn share_explanation(&self, question_index: usize, first: usize, second: usize) -> bool {
        let explanation = |answer: usize| {
            let translations = self.answer_spec(question_index, answer).map(|spec| spec.because.clone());
            (&self.asks[question_index].answers[answer].because, translations.unwrap_or_default())
        };
        explanation(first) == explanation(second)
    }

    pub fn question_id(&self, question_index: usize) -> Option<&str> {
        self.question_spec(question_index)?.id.as_deref()
    }

    pub fn is_task(&self, question_index: usize) -> bool {
        if let Some(explicit_kind) = self.question_spec(question_index).and_then(|spec| spec.kind) {
            return explicit_kind == QuestionKind::Task;
        }
        self.asks.get(question_index).is_some_and(|ask| QuestionKind::infer(ask) == QuestionKind::Task)
    }

    pub(crate) fn question_spec(&self, question_index: usize) -> Option<&QuestionSpec> {
        self.lesson.questions.get(&question_index)
    }

    fn answer_spec(&self, question_index: usize, answer_index: usize) -> Option<&AnswerSpec> {
        self.question_spec(question_index)?.answers.get(&answer_index)
    }

    /// Returns the actions of the answer with the given index. `None` selects the first correct answer, whose actions
    /// run unless the learner chooses another.
    pub(crate) fn answer_script(&self, question_index: usize, answer: Option<usize>) -> &[Scripted] {
        let Some(answer_index) = answer.or_else(|| self.first_correct_answer(question_index)) else { return &[] };
        self.answer_spec(question_index, answer_index).map_or(&[], |spec| &spec.script)
    }

    fn first_correct_answer(&self, question_index: usize) -> Option<usize> {
        self.asks.get(question_index)?.answers.iter().position(|answer| answer.right)
    }

    /// Returns the actions of each question's first correct answer, in the order of the questions.
    pub(super) fn correct_answer_actions(&self) -> impl Iterator<Item = &Scripted> {
        (0..self.asks.len()).flat_map(|question_index| self.answer_script(question_index, None))
    }

    /// Whether the scenario is a story, which has at least two notes, or a lesson, which has a question.
    pub const fn has_steps(&self) -> bool {
        self.notes.len() > 1 || !self.asks.is_empty()
    }

    pub(crate) fn remove_question(&mut self, question_index: usize) {
        self.asks.remove(question_index);
        self.lesson.questions.remove(&question_index);

        let later_specs = self.lesson.questions.split_off(&question_index);
        for (index, spec) in later_specs {
            self.lesson.questions.insert(index - 1, spec);
        }
    }

    /// Replaces each quiz question with the actions of its correct answer. The editor plays the result, because an
    /// unanswered question would hide the rest of the run.
    pub fn without_questions(&self) -> Self {
        let mut run = Self { script: self.plain().script, asks: Vec::new(), ..self.clone() };
        run.lesson.questions.clear();
        run
    }
}
