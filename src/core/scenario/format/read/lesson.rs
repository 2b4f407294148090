//! Reads notes and questions, with their ids, translations, rules and actions.

use super::{MonResolver, read_list, read_text, read_time};
use crate::scenario::format::grammar::actions;
use crate::scenario::format::text::quote;
use crate::scenario::lesson::{QuestionKind, TaskRules, Translations};
use crate::scenario::syntax::{DocError, Node};
use crate::scenario::{Answer, By, Note, Question, Scenario, Scripted, limits, read_conditions};
use crate::text::{LocalizedText, Phrase, phrase};

/// The fields that restrict which actions may be used to solve a task.
const TASK_RULE_FIELDS: [&str; 4] = ["forbid", "only", "limit", "require"];

pub(super) fn read_notes(doc: &Node<'_>) -> Result<Vec<Note>, DocError> {
    let mut notes = read_list(doc, "notes", |node| {
        node.check_fields(phrase::DocNoteField, &["at_ms", "text", "text_in"])?;
        let at = read_time(node, "at_ms")?;
        let text = read_text(&node.require_field("text")?, phrase::DocNote, limits::NOTE_MAX)?;
        let translations = read_translations(node, "text", phrase::DocNote, limits::NOTE_MAX)?;
        Ok(Note { at, text, translations })
    })?;
    notes.sort_by_cached_key(|note| note.at.as_micros());
    Ok(notes)
}

pub(super) fn read_questions(
    doc: &Node<'_>,
    mons: &MonResolver<'_>,
    scenario: &Scenario,
) -> Result<Vec<Question>, DocError> {
    let mut reader = QuestionReader { mons, scenario, seen_ids: Vec::new() };
    let mut questions = read_list(doc, "ask", |node| reader.read_question(node))?;
    questions.sort_by_cached_key(|question| question.at.as_micros());
    Ok(questions)
}

/// Reads the translations of `field`, which are stored under its name plus `_in`, such as `title_in`.
pub(super) fn read_translations(
    node: &Node<'_>,
    field: &str,
    label: Phrase,
    max_chars: usize,
) -> Result<Translations, DocError> {
    let mut text_by_language = Translations::new();
    let Some(translations_node) = node.get(&format!("{field}_in")) else {
        return Ok(text_by_language);
    };
    // A translation requires the original text.
    node.require_field(field)?;

    for entry in translations_node.fields()? {
        let language_tag = entry.name.as_str();
        let value = translations_node.require_field(language_tag)?;
        if !is_language_tag(language_tag) {
            return Err(value.error(phrase::DocLanguageTag.with("tag", language_tag)).at(entry.at));
        }

        let text = read_text(&value, label, max_chars)?;
        if text_by_language.insert(language_tag.to_owned(), text).is_some() {
            return Err(value.error(phrase::DocTwice.with("name", language_tag)).at(entry.at));
        }
    }
    Ok(text_by_language)
}

fn is_language_tag(tag: &str) -> bool {
    (2..=3).contains(&tag.len()) && tag.bytes().all(|byte| byte.is_ascii_lowercase())
}

fn read_question_kind(node: &Node<'_>) -> Result<QuestionKind, DocError> {
    Ok(QuestionKind::ALL[node.choice_index(phrase::DocQuestionKind, &QuestionKind::NAMES)?])
}

fn read_action_name(node: &Node<'_>) -> Result<&'static str, DocError> {
    let text = node.text()?;
    let known_actions = actions::names();
    match known_actions.iter().find(|name| **name == text) {
        Some(name) => Ok(name),
        None => Err(node.unknown_word_error(phrase::DocAction, text, &known_actions)),
    }
}

struct QuestionReader<'a> {
    mons: &'a MonResolver<'a>,
    scenario: &'a Scenario,
    seen_ids: Vec<String>,
}

impl QuestionReader<'_> {
    fn read_question(&mut self, node: &Node<'_>) -> Result<Question, DocError> {
        let fields = ["at_ms", "question", "answers", "id", "kind", "question_in", "replay_ms"];
        node.check_fields(phrase::DocQuestionField, &[&fields[..], &TASK_RULE_FIELDS].concat())?;

        let answers = read_list(node, "answers", |answer| self.read_answer(answer, node))?;
        if answers.is_empty() {
            return Err(node.error(phrase::DocNoAnswers));
        }
        let at = read_time(node, "at_ms")?;
        let prompt = read_text(&node.require_field("question")?, phrase::DocQuestion, limits::NOTE_MAX)?;

        let question = Question {
            at,
            id: node.get("id").map(|id| self.read_id(&id)).transpose()?,
            kind: node.get("kind").map(|kind| read_question_kind(&kind)).transpose()?,
            prompt,
            translations: read_translations(node, "question", phrase::DocQuestion, limits::NOTE_MAX)?,
            answers,
            replay: node.get("replay_ms").map(|_| read_time(node, "replay_ms")).transpose()?,
            rules: self.read_rules(node)?,
        };

        if question.replay.is_some_and(|from| from < at) {
            return Err(node.require_field("replay_ms")?.error(phrase::DocReplayTooEarly));
        }
        self.check_fields_match_kind(node, &question)?;
        Ok(question)
    }

    fn read_id(&mut self, node: &Node<'_>) -> Result<String, DocError> {
        let id = node.text()?.to_owned();
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
        if id.len() > limits::NAME_MAX || !id.starts_with(char::is_alphanumeric) || !id.bytes().all(is_allowed) {
            return Err(node.mismatch_error(phrase::DocQuestionId));
        }
        if self.seen_ids.contains(&id) {
            return Err(node.error(phrase::DocDuplicateId.with("id", id)));
        }

        self.seen_ids.push(id.clone());
        Ok(id)
    }

    fn read_answer(&self, node: &Node<'_>, question: &Node<'_>) -> Result<Answer, DocError> {
        node.check_fields(phrase::DocAnswerField, &["text", "right", "because", "text_in", "because_in", "script"])?;

        let text = read_text(&node.require_field("text")?, phrase::DocAnswer, limits::NOTE_MAX)?;
        let is_correct = node.read_flag("right")?;
        let explanation =
            node.get("because").map(|node| read_text(&node, phrase::DocNote, limits::NOTE_MAX)).transpose()?;

        let mut script = read_list(node, "script", |entry| self.read_answer_action(entry, question))?;
        script.sort_by_cached_key(|scripted| scripted.at.as_micros());

        let text_translations = read_translations(node, "text", phrase::DocAnswer, limits::NOTE_MAX)?;
        let explanation_translations = read_translations(node, "because", phrase::DocNote, limits::NOTE_MAX)?;
        Ok(Answer { text, text_translations, is_correct, explanation, explanation_translations, script })
    }

    fn read_answer_action(&self, node: &Node<'_>, question: &Node<'_>) -> Result<Scripted, DocError> {
        let at = read_time(node, "at_ms")?;
        let asked_at = read_time(question, "at_ms")?;
        // An answer's actions must come after the question, so that they cannot change the state being asked about.
        if at <= asked_at {
            return Err(node.require_field("at_ms")?.error(phrase::DocAnswerTooEarly));
        }
        Ok(Scripted { at, action: actions::read(node, self.mons, &["at_ms"])?, by: By::Author })
    }

    fn read_rules(&self, node: &Node<'_>) -> Result<TaskRules, DocError> {
        let forbid = read_list(node, "forbid", read_action_name)?;
        let only = read_list(node, "only", read_action_name)?;
        let limit = match node.get("limit") {
            Some(limit) => Some(limit.read_integer(phrase::DocActionLimit, 1, limits::SCRIPT_MAX as u64)? as u32),
            None => None,
        };
        let require = read_list(node, "require", |action| actions::read(action, self.mons, &[]))?;
        Ok(TaskRules { forbid, only, limit, require })
    }

    /// Checks that a multiple-choice question has no task rules, and that a task has exactly one answer: its goal.
    fn check_fields_match_kind(&self, node: &Node<'_>, question: &Question) -> Result<(), DocError> {
        if !question.is_task() {
            for name in TASK_RULE_FIELDS {
                if let Some(rule) = node.get(name) {
                    return Err(rule.error(phrase::DocRuleOfChoice.with("name", name)));
                }
            }
            return Ok(());
        }
        self.check_task_goal(node, question)
    }

    /// Checks that a task's only answer is marked as correct, has no script, and consists of valid conditions.
    fn check_task_goal(&self, node: &Node<'_>, question: &Question) -> Result<(), DocError> {
        let answers = node.require_field("answers")?;
        let goal = match &question.answers[..] {
            [goal] if goal.is_correct => goal,
            _ => return Err(answers.error(self.goal_advice(question))),
        };
        let Some(answer) = answers.items()?.next() else {
            return Err(answers.error(phrase::DocTaskAnswers));
        };
        if let Some(script) = answer.get("script") {
            return Err(script.error(phrase::DocTaskScript));
        }

        // Validate the goal only if `kind` is given, so that older documents, which omit it, still load. Skip goals
        // such as `outage >= 10s`, which only the player's breakpoint parser accepts.
        let is_breakpoint_syntax =
            ["outage", "unwritable", "branch any"].iter().any(|prefix| goal.text.starts_with(prefix));
        if question.kind.is_some() && !is_breakpoint_syntax {
            read_conditions(&goal.text, self.scenario).map_err(|error| answer.error(error.message.clone()))?;
        }
        Ok(())
    }

    /// Says how to write the goal of a task whose answers are not a single, correct one.
    fn goal_advice(&self, question: &Question) -> LocalizedText {
        let Some(goal) = question.answers_as_goal() else { return phrase::DocTaskAnswers.into() };
        if question.answers.len() > 1 && read_conditions(&goal, self.scenario).is_err() {
            return phrase::DocTaskAnswers.into();
        }
        phrase::DocTaskGoal.with("marked_goal", quote(&goal) + "*")
    }
}
