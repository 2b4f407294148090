//! Labels, grades and reports the answers to a lesson's questions.

use serde::Serialize;

use crate::mon::{MonId, Span, Time};
use crate::scenario::Scenario;
use crate::scenario::syntax::parse_time;
use crate::text::{Lang, Phrase, phrase};

/// The display text of one possible answer, and the monitor or time range that it refers to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerLabel {
    pub text: String,
    /// The monitor that the answer names. Clicking that monitor in the cluster view selects the answer.
    pub monitor: Option<MonId>,
    /// The time range that the answer names, relative to the question's time.
    pub range: Option<(Span, Span)>,
}

fn format_range((from, to): (Span, Span), lang: Lang) -> String {
    phrase::AnswerRange.with("from", format_seconds(from)).with("to", format_seconds(to)).text(lang)
}

/// Rounds to the nearest tenth of a second, and omits a decimal of zero.
fn format_seconds(span: Span) -> String {
    let total_tenths = (span.as_micros() + 50_000) / 100_000;
    let seconds = total_tenths / 10;
    match total_tenths % 10 {
        0 => seconds.to_string(),
        tenths => format!("{seconds}.{tenths}"),
    }
}

pub fn answer_labels(scenario: &Scenario, question_index: usize, lang: Lang) -> Vec<AnswerLabel> {
    let Some(question) = scenario.questions.get(question_index) else { return Vec::new() };

    let mut labels = Vec::new();
    for answer in &question.answers {
        let monitor = find_monitor(scenario, &answer.text);
        let range = parse_range(&answer.text, question.at);
        let text = if let Some(translated) = answer.translated_text(lang) {
            translated.to_owned()
        } else if let Some(range) = range {
            format_range(range, lang)
        } else if let Some(mon) = monitor {
            format!("mon.{}", scenario.monitors[mon.index()].name)
        } else if answer.text == "none" {
            lang.text(phrase::AnswerNoLeader).to_owned()
        } else {
            answer.text.clone()
        };
        labels.push(AnswerLabel { text, monitor, range });
    }
    labels
}

/// Prefixes an answer with the letter of the choice at `index`, by which a class votes.
pub fn with_letter(index: Option<usize>, answer: &str, lang: Lang) -> String {
    let Some(letter) = index.and_then(|index| ('A'..='Z').nth(index)) else { return answer.to_owned() };
    phrase::AnswerLettered.with("letter", letter.to_string()).with("answer", answer).text(lang)
}

/// Finds a monitor by its starting rank or its name.
pub(super) fn find_monitor(scenario: &Scenario, text: &str) -> Option<MonId> {
    if let Ok(rank) = text.parse::<usize>()
        && let Some(mon) = scenario.by_rank().get(rank)
    {
        return Some(*mon);
    }

    let matches_name = |name: &str| name == text || text.strip_prefix("mon.") == Some(name);
    let index = scenario.monitors.iter().position(|mon| matches_name(&mon.name))?;
    Some(MonId(index as u8))
}

fn parse_range(text: &str, asked_at: Time) -> Option<(Span, Span)> {
    let (from, to) = text.split_once("..")?;
    let from = Time(parse_time(from)?);
    let to = Time(parse_time(to)?);
    Some((from.since(asked_at), to.since(asked_at)))
}

/// The feedback on a question, shown once the run has revealed its answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// Whether the chosen answer is correct.
    pub is_correct: bool,
    pub summary: String,
    /// The paragraphs that explain the chosen answer, or else the correct one.
    pub explanations: Vec<String>,
}

impl Verdict {
    /// Returns a verdict with a single explanation: that of the chosen answer, or else of the correct one. The second
    /// value lists the explanations of the other answers.
    pub fn with_others(
        scenario: &Scenario,
        question_index: usize,
        chosen: Option<usize>,
        has_letters: bool,
        lang: Lang,
    ) -> (Self, Vec<String>) {
        let mut question = LabeledQuestion::new(scenario, question_index, lang);
        if has_letters {
            question.add_letters();
        }

        let explained_answer =
            chosen.or_else(|| scenario.questions[question_index].answers.iter().position(|answer| answer.is_correct));
        let explanation = explained_answer.and_then(|answer| question.explanation_of(answer));

        let explanations = Vec::from_iter(explanation.map(str::to_owned));
        let verdict = question.verdict(chosen, explanations);
        (verdict, question.distinct_explanations(explanation))
    }
}

/// A question, with the labels by which a [`Verdict`] refers to its answers.
struct LabeledQuestion<'a> {
    scenario: &'a Scenario,
    question_index: usize,
    labels: Vec<AnswerLabel>,
    lang: Lang,
}

impl<'a> LabeledQuestion<'a> {
    fn new(scenario: &'a Scenario, question_index: usize, lang: Lang) -> Self {
        Self { scenario, question_index, labels: answer_labels(scenario, question_index, lang), lang }
    }

    fn add_letters(&mut self) {
        for (index, label) in self.labels.iter_mut().enumerate() {
            label.text = with_letter(Some(index), &label.text, self.lang);
        }
    }

    fn verdict(&self, chosen_answer: Option<usize>, explanations: Vec<String>) -> Verdict {
        let chosen_answer = chosen_answer.filter(|answer| *answer < self.labels.len());
        Verdict {
            is_correct: chosen_answer.is_some_and(|answer| self.is_correct(answer)),
            summary: self.summary(chosen_answer),
            explanations,
        }
    }

    fn summary(&self, chosen_answer: Option<usize>) -> String {
        let correct_labels = self.correct_labels();
        let phrase = match chosen_answer {
            Some(answer) if self.is_correct(answer) => phrase::VerdictCorrect,
            Some(_) if correct_labels.is_empty() => phrase::VerdictUngraded,
            Some(_) => phrase::VerdictIncorrect,
            None if correct_labels.is_empty() => phrase::QuestionWatch,
            None => phrase::VerdictRevealed,
        };
        let chosen_label = chosen_answer.map_or("", |answer| &self.labels[answer].text);
        phrase.with("answer", chosen_label).with("right", correct_labels).text(self.lang)
    }

    /// Returns each distinct explanation other than `omitted`, prefixed with the answers that share it.
    fn distinct_explanations(&self, omitted: Option<&str>) -> Vec<String> {
        let is_graded = !self.correct_labels().is_empty();
        let answers = &self.scenario.questions[self.question_index].answers;
        let mut explanations = Vec::new();
        for answer in 0..self.labels.len() {
            let Some(text) = self.explanation_of(answer) else { continue };
            let shares_explanation = |other: usize| answers[answer].shares_explanation(&answers[other]);
            let is_already_listed = (0..answer).any(shares_explanation);
            if is_already_listed || omitted == Some(text) {
                continue;
            }

            let sharing_answers = self.answers_where(shares_explanation);
            let are_all_wrong = is_graded && !sharing_answers.iter().any(|answer| self.is_correct(*answer));
            let (phrase, separator) = if are_all_wrong {
                (phrase::VerdictWrongExplanation, phrase::AnswerAlternative)
            } else {
                (phrase::VerdictExplanation, phrase::AnswerSeparator)
            };
            let labels = self.join_labels(&sharing_answers, separator);
            explanations.push(phrase.with("answers", labels).with("because", text).text(self.lang));
        }
        explanations
    }

    fn correct_labels(&self) -> String {
        let correct_answers = self.answers_where(|answer| self.is_correct(answer));
        self.join_labels(&correct_answers, phrase::AnswerAlternative)
    }

    fn answers_where(&self, predicate: impl Fn(usize) -> bool) -> Vec<usize> {
        (0..self.labels.len()).filter(|answer| predicate(*answer)).collect()
    }

    fn join_labels(&self, answers: &[usize], separator: Phrase) -> String {
        let labels: Vec<&str> = answers.iter().map(|answer| self.labels[*answer].text.as_str()).collect();
        labels.join(self.lang.text(separator))
    }

    fn is_correct(&self, answer: usize) -> bool {
        self.scenario.questions[self.question_index].answers[answer].is_correct
    }

    fn explanation_of(&self, answer: usize) -> Option<&'a str> {
        self.scenario.explanation_in(self.question_index, answer, self.lang)
    }
}

/// The `detail` of the element's `monscope-answer` event. The question and answer are untranslated.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct AnswerReport {
    pub at_ms: f64,
    pub question: String,
    /// The chosen answer, or `None` if the learner revealed the correct answer instead of choosing.
    pub answer: Option<String>,
    pub right: bool,
}

impl AnswerReport {
    pub(super) fn new(scenario: &Scenario, question_index: usize, answer_index: Option<usize>) -> Self {
        let question = &scenario.questions[question_index];
        let answer = answer_index.and_then(|answer| question.answers.get(answer));
        Self {
            at_ms: question.at.as_micros() as f64 / 1_000.0,
            question: question.prompt.clone(),
            answer: answer.map(|answer| answer.text.clone()),
            right: answer.is_some_and(|answer| answer.is_correct),
        }
    }
}
