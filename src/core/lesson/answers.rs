//! Labels, grades and reports the answers to a lesson's questions.

use serde::Serialize;

use crate::mon::{MonId, Span, Time};
use crate::scenario::Scenario;
use crate::scenario::syntax::parse_time;
use crate::text::{Lang, Phrase};

/// The display text of one possible answer, and the monitor or time range that it refers to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerLabel {
    pub text: String,
    /// The monitor that the answer names. Clicking that monitor in the cluster view selects the answer.
    pub monitor: Option<MonId>,
    /// The time range that the answer names, relative to the question's time.
    pub range: Option<(Span, Span)>,
}

impl AnswerLabel {
    /// The short form of a time range.
    pub fn range_text(&self, lang: Lang) -> Option<String> {
        self.range.map(|range| format_range(Phrase::AnswerRangeShort, range, lang))
    }
}

fn format_range(phrase: Phrase, (from, to): (Span, Span), lang: Lang) -> String {
    let format_seconds = |span: Span| match (span.0 + 50_000) / 100_000 {
        tenths if tenths % 10 == 0 => (tenths / 10).to_string(),
        tenths => format!("{}.{}", tenths / 10, tenths % 10),
    };
    phrase.with("from", format_seconds(from)).with("to", format_seconds(to)).text(lang)
}

pub fn answer_labels(scenario: &Scenario, ask_index: usize, lang: Lang) -> Vec<AnswerLabel> {
    let Some(question) = scenario.asks.get(ask_index) else { return Vec::new() };
    let build_label = |index: usize, source_text: &str| {
        let (monitor, range) = (find_monitor(scenario, source_text), parse_range(source_text, question.at));
        let text = match (scenario.translated_answer(ask_index, index, lang), range, monitor) {
            (Some(translated), ..) => translated.to_owned(),
            (_, Some(range), _) => format_range(Phrase::AnswerRange, range, lang),
            (_, _, Some(mon)) => format!("mon.{}", scenario.monitors[mon.index()].name),
            _ if source_text == "none" => lang.say(Phrase::AnswerNoLeader).to_owned(),
            _ => source_text.to_owned(),
        };
        AnswerLabel { text, monitor, range }
    };
    question.answers.iter().enumerate().map(|(index, answer)| build_label(index, &answer.text)).collect()
}

/// Prefixes an answer with the letter of the choice at `index`, by which a class votes.
pub(crate) fn with_letter(index: Option<usize>, answer: &str, lang: Lang) -> String {
    let Some(letter) = index.and_then(|index| ('A'..='Z').nth(index)) else { return answer.to_owned() };
    Phrase::AnswerLettered.with("letter", letter.to_string()).with("answer", answer).text(lang)
}

/// Finds a monitor by its starting rank or its name.
fn find_monitor(scenario: &Scenario, text: &str) -> Option<MonId> {
    let mon_with_rank = text.parse::<usize>().ok().and_then(|rank| scenario.by_rank().get(rank).copied());
    let matches_name = |name: &str| name == text || text.strip_prefix("mon.") == Some(name);
    mon_with_rank
        .or_else(|| scenario.monitors.iter().position(|mon| matches_name(&mon.name)).map(|index| MonId(index as u8)))
}

fn parse_range(text: &str, asked_at: Time) -> Option<(Span, Span)> {
    let (from, to) = text.split_once("..")?;
    let since_question = |time| parse_time(time).map(|micros| Span(micros.saturating_sub(asked_at.0)));
    Some((since_question(from)?, since_question(to)?))
}

/// The feedback on a question, shown once the run has revealed its answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// Whether the chosen answer is correct.
    pub right: bool,
    pub summary: String,
    /// The explanation of the chosen answer. If none was chosen, each distinct explanation, prefixed with the answers
    /// that share it.
    pub explanations: Vec<String>,
}

impl Verdict {
    pub fn new(scenario: &Scenario, ask_index: usize, chosen_answer: Option<usize>, lang: Lang) -> Self {
        Self::with_labels(&answer_labels(scenario, ask_index, lang), scenario, ask_index, chosen_answer, lang)
    }

    fn with_labels(
        labels: &[AnswerLabel],
        scenario: &Scenario,
        ask_index: usize,
        chosen_answer: Option<usize>,
        lang: Lang,
    ) -> Self {
        let join_labels_with = |separator: Phrase, is_included: &dyn Fn(usize) -> bool| {
            let included_labels = labels.iter().enumerate().filter(|(index, _)| is_included(*index));
            included_labels.map(|(_, label)| label.text.as_str()).collect::<Vec<_>>().join(lang.say(separator))
        };
        let join_labels = |is_included: &dyn Fn(usize) -> bool| join_labels_with(Phrase::AnswerSeparator, is_included);
        let is_correct = |answer: usize| scenario.asks[ask_index].answers[answer].right;
        let explanation_of = |answer: usize| scenario.because_in(ask_index, answer, lang);
        let chosen_answer = chosen_answer.filter(|answer| *answer < labels.len());
        let (right, correct_answers) =
            (chosen_answer.is_some_and(is_correct), join_labels_with(Phrase::AnswerAlternative, &is_correct));
        let phrase = match chosen_answer {
            _ if right => Phrase::VerdictCorrect,
            None if correct_answers.is_empty() => Phrase::QuestionWatch,
            None => Phrase::VerdictRevealed,
            Some(_) if correct_answers.is_empty() => Phrase::VerdictUngraded,
            Some(_) => Phrase::VerdictIncorrect,
        };
        let summary = phrase
            .with("answer", join_labels(&|answer| Some(answer) == chosen_answer))
            .with("right", &correct_answers)
            .text(lang);
        let format_shared_explanation = |answer: usize| {
            let has_same_explanation = |other: usize| scenario.share_explanation(ask_index, answer, other);
            let text = explanation_of(answer).filter(|_| !(0..answer).any(has_same_explanation))?;
            let is_wrong = !(0..labels.len()).any(|other| has_same_explanation(other) && is_correct(other));
            let (phrase, separator) = if is_wrong && !correct_answers.is_empty() {
                (Phrase::VerdictWrongExplanation, Phrase::AnswerAlternative)
            } else {
                (Phrase::VerdictExplanation, Phrase::AnswerSeparator)
            };
            let answers = join_labels_with(separator, &has_same_explanation);
            Some(phrase.with("answers", answers).with("because", text).text(lang))
        };
        let explanations = match chosen_answer {
            Some(answer) => explanation_of(answer).map(str::to_owned).into_iter().collect(),
            None => (0..labels.len()).filter_map(format_shared_explanation).collect(),
        };
        Self { right, summary, explanations }
    }

    /// Returns a verdict that explains only the chosen answer, or else the correct one, and the other explanations.
    #[doc(hidden)]
    pub fn with_others(
        scenario: &Scenario,
        ask_index: usize,
        chosen: Option<usize>,
        has_letters: bool,
        lang: Lang,
    ) -> (Self, Vec<String>) {
        let answer = chosen.or_else(|| scenario.asks[ask_index].answers.iter().position(|answer| answer.right));
        let explanation = answer.and_then(|answer| scenario.because_in(ask_index, answer, lang));
        let mut labels = answer_labels(scenario, ask_index, lang);
        for (index, label) in labels.iter_mut().enumerate() {
            label.text = with_letter(has_letters.then_some(index), &label.text, lang);
        }
        let mut others = Self::with_labels(&labels, scenario, ask_index, None, lang).explanations;
        others.retain(|other| explanation.is_none_or(|text| !other.ends_with(text)));
        let explanations = explanation.map(str::to_owned).into_iter().collect();
        (Self { explanations, ..Self::with_labels(&labels, scenario, ask_index, chosen, lang) }, others)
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
    pub(super) fn new(scenario: &Scenario, ask_index: usize, answer_index: Option<usize>) -> Self {
        let question = &scenario.asks[ask_index];
        let answer = answer_index.and_then(|answer| question.answers.get(answer));
        Self {
            at_ms: question.at.0 as f64 / 1_000.0,
            question: question.question.clone(),
            answer: answer.map(|answer| answer.text.clone()),
            right: answer.is_some_and(|answer| answer.right),
        }
    }
}
