//! Reads notes and questions, with their ids, translations, rules and actions.

use super::{MonResolver, read_list, read_text, read_time};
use crate::scenario::format::grammar::actions;
use crate::scenario::lesson_spec::{AnswerSpec, QuestionKind, QuestionSpec, TaskRules, Translations};
use crate::scenario::syntax::{DocError, Node};
use crate::scenario::{Answer, Ask, By, Note, Scenario, Scripted, limits, read_conditions};
use crate::text::Phrase;

/// The fields that restrict which actions may be used to solve a task.
const TASK_RULE_FIELDS: [&str; 4] = ["forbid", "only", "limit", "require"];

/// A list of notes or questions, each paired with the extra data that lessons need, such as translations.
type ItemsWithSpecs<T, S> = Vec<(T, S)>;

pub(super) fn read_notes(doc: &Node<'_>) -> Result<ItemsWithSpecs<Note, Translations>, DocError> {
    let mut notes = read_list(doc, "notes", |node| {
        node.check_fields(Phrase::DocNoteField, &["at_ms", "text", "text_in"])?;
        let at = read_time(node, "at_ms")?;
        let note = Note { at, text: read_text(&node.require_field("text")?, Phrase::DocNote, limits::NOTE_MAX)? };
        Ok((note, read_translations(node, "text", Phrase::DocNote, limits::NOTE_MAX)?))
    })?;
    notes.sort_by_cached_key(|(note, _)| note.at.0);
    Ok(notes)
}

pub(super) fn read_questions(
    doc: &Node<'_>,
    mons: &MonResolver<'_>,
    scenario: &Scenario,
) -> Result<ItemsWithSpecs<Ask, QuestionSpec>, DocError> {
    let mut reader = QuestionReader { mons, scenario, seen_ids: Vec::new() };
    let mut questions = read_list(doc, "ask", |node| reader.read_question(node))?;
    questions.sort_by_cached_key(|(ask, _)| ask.at.0);
    Ok(questions)
}

/// Splits pairs into a list of items and a map from item index to spec. Default specs are omitted.
pub(super) fn split_specs<T, S: Default + PartialEq, M: FromIterator<(usize, S)>>(
    pairs: ItemsWithSpecs<T, S>,
) -> (Vec<T>, M) {
    let (items, specs): (Vec<T>, Vec<S>) = pairs.into_iter().unzip();
    (items, specs.into_iter().enumerate().filter(|(_, spec)| *spec != S::default()).collect())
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
    node.require_field(field)?;
    for entry in translations_node.fields()? {
        let (language_tag, value) = (entry.name.as_str(), translations_node.require_field(&entry.name)?);
        if !(2..=3).contains(&language_tag.len()) || !language_tag.bytes().all(|byte| byte.is_ascii_lowercase()) {
            return Err(value.error(Phrase::DocLanguageTag.with("tag", language_tag)).at(entry.at));
        }
        if text_by_language.insert(language_tag.to_owned(), read_text(&value, label, max_chars)?).is_some() {
            return Err(value.error(Phrase::DocTwice.with("name", language_tag)).at(entry.at));
        }
    }
    Ok(text_by_language)
}

struct QuestionReader<'a> {
    mons: &'a MonResolver<'a>,
    scenario: &'a Scenario,
    seen_ids: Vec<String>,
}

impl QuestionReader<'_> {
    fn read_question(&mut self, node: &Node<'_>) -> Result<(Ask, QuestionSpec), DocError> {
        let fields = ["at_ms", "question", "answers", "id", "kind", "question_in", "replay_ms"];
        node.check_fields(Phrase::DocQuestionField, &[&fields[..], &TASK_RULE_FIELDS].concat())?;
        let (answers, answer_specs) = split_specs(read_list(node, "answers", |answer| self.read_answer(answer, node))?);
        if answers.is_empty() {
            return Err(node.error(Phrase::DocNoAnswers));
        }
        let at = read_time(node, "at_ms")?;
        let ask = Ask {
            at,
            question: read_text(&node.require_field("question")?, Phrase::DocQuestion, limits::NOTE_MAX)?,
            answers,
        };
        let kind = node.get("kind").map(|kind| kind.choice_index(Phrase::DocQuestionKind, &QuestionKind::NAMES));
        let spec = QuestionSpec {
            id: node.get("id").map(|id| self.read_id(&id)).transpose()?,
            kind: kind.transpose()?.map(|index| QuestionKind::ALL[index]),
            question: read_translations(node, "question", Phrase::DocQuestion, limits::NOTE_MAX)?,
            replay: node.get("replay_ms").map(|_| read_time(node, "replay_ms")).transpose()?,
            rules: self.read_rules(node)?,
            answers: answer_specs,
        };
        if spec.replay.is_some_and(|from| from < at) {
            return Err(node.require_field("replay_ms")?.error(Phrase::DocReplayTooEarly));
        }
        self.check_fields_match_kind(node, &ask, &spec)?;
        Ok((ask, spec))
    }

    fn read_id(&mut self, node: &Node<'_>) -> Result<String, DocError> {
        let id = node.text()?.to_owned();
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
        if id.len() > limits::NAME_MAX || !id.starts_with(char::is_alphanumeric) || !id.bytes().all(is_allowed) {
            return Err(node.mismatch_error(Phrase::DocQuestionId));
        }
        if self.seen_ids.contains(&id) {
            return Err(node.error(Phrase::DocDuplicateId.with("id", id)));
        }
        self.seen_ids.push(id.clone());
        Ok(id)
    }

    fn read_answer(&self, node: &Node<'_>, question: &Node<'_>) -> Result<(Answer, AnswerSpec), DocError> {
        node.check_fields(Phrase::DocAnswerField, &["text", "right", "because", "text_in", "because_in", "script"])?;
        let explanation = node.get("because").map(|node| read_text(&node, Phrase::DocNote, limits::NOTE_MAX));
        let answer = Answer {
            text: read_text(&node.require_field("text")?, Phrase::DocAnswer, limits::NOTE_MAX)?,
            right: node.read_flag("right")?,
            because: explanation.transpose()?,
        };
        let mut script = read_list(node, "script", |entry| {
            let at = read_time(entry, "at_ms")?;
            // An answer's actions must come after the question, so that they cannot change the state being asked about.
            if at <= read_time(question, "at_ms")? {
                return Err(entry.require_field("at_ms")?.error(Phrase::DocAnswerTooEarly));
            }
            Ok(Scripted { at, action: actions::read(entry, self.mons, &["at_ms"])?, by: By::Author })
        })?;
        script.sort_by_cached_key(|scripted| scripted.at.0);
        let spec = AnswerSpec {
            text: read_translations(node, "text", Phrase::DocAnswer, limits::NOTE_MAX)?,
            because: read_translations(node, "because", Phrase::DocNote, limits::NOTE_MAX)?,
            script,
        };
        Ok((answer, spec))
    }

    fn read_rules(&self, node: &Node<'_>) -> Result<TaskRules, DocError> {
        let known_actions = actions::names();
        let read_action_name = |item: &Node<'_>| {
            let action_name = item.text()?;
            known_actions
                .iter()
                .copied()
                .find(|name| *name == action_name)
                .ok_or_else(|| item.unknown_word_error(Phrase::DocAction, action_name, &known_actions))
        };
        let limit =
            node.get("limit").map(|limit| limit.read_integer(Phrase::DocActionLimit, 1, limits::SCRIPT_MAX as u64));
        Ok(TaskRules {
            forbid: read_list(node, "forbid", read_action_name)?,
            only: read_list(node, "only", read_action_name)?,
            limit: limit.transpose()?.map(|limit| limit as u32),
            require: read_list(node, "require", |action| actions::read(action, self.mons, &[]))?,
        })
    }

    /// Checks that a multiple-choice question has no task rules, and that a task has exactly one answer: its goal.
    fn check_fields_match_kind(&self, node: &Node<'_>, ask: &Ask, spec: &QuestionSpec) -> Result<(), DocError> {
        if spec.kind.unwrap_or_else(|| QuestionKind::infer(ask)) == QuestionKind::Choice {
            let rule = TASK_RULE_FIELDS.iter().find_map(|name| Some((*name, node.get(name)?)));
            return rule.map_or(Ok(()), |(name, rule)| Err(rule.error(Phrase::DocRuleOfChoice.with("name", name))));
        }
        let answers = node.require_field("answers")?;
        let ([goal], Some(answer)) = (&ask.answers[..], answers.items()?.next()) else {
            return Err(answers.error(Phrase::DocTaskAnswers));
        };
        if !goal.right {
            return Err(answers.error(Phrase::DocTaskAnswers));
        }
        if let Some(script) = answer.get("script") {
            return Err(script.error(Phrase::DocTaskScript));
        }
        // Validate the goal only if `kind` is given, so that older documents, which omit it, still load. Skip goals
        // such as `outage >= 10s`, which only the player's breakpoint parser accepts.
        let is_breakpoint_syntax =
            ["outage", "unwritable", "branch any"].iter().any(|prefix| goal.text.starts_with(prefix));
        if spec.kind.is_some() && !is_breakpoint_syntax {
            read_conditions(&goal.text, self.scenario).map_err(|error| answer.error(error.said.clone()))?;
        }
        Ok(())
    }
}
