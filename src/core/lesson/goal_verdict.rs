//! Says whether a hand-in meets its goal, and why. The page and the CLI show the same verdict.

use super::hand_in::{acceptance, goal_time, play_to_goal, rejection};
use super::task::action_label;
use crate::mon::Time;
use crate::player::culprit::describe_culprit;
use crate::player::{ExpectationStatus, Player};
use crate::scenario::{Expect, Scenario};
use crate::text::{Lang, LocalizedText, Phrase, phrase};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GoalVerdict {
    /// `None` if the run was too long to check.
    pub is_met: Option<bool>,
    /// A sentence.
    pub reason: String,
}

impl GoalVerdict {
    /// Simulates at most `max_steps`. Returns `None` unless `scenario` is a run that was shared from a task.
    pub fn of(scenario: &Scenario, max_steps: usize, lang: Lang) -> Option<Self> {
        let at = goal_time(scenario)?;
        let player = play_to_goal(scenario, max_steps);
        let rows = player.expectations().rows();
        if rows.iter().any(|(_, status)| *status == ExpectationStatus::Pending) {
            return Some(Self { is_met: None, reason: lang.owned(phrase::GoalTooLong) });
        }

        let failure = rows.iter().find(|(_, status)| *status == ExpectationStatus::Failed);
        let reason = match failure {
            Some((expect, _)) => explain_failure(expect, at, &player),
            None => explain_success(scenario, at),
        };
        let reason = reason.with("at", lang.span_fine(at.since(Time::ZERO))).text(lang);
        Some(Self { is_met: Some(failure.is_none()), reason })
    }

    /// Returns the heading and the reason as one line.
    pub fn line(&self, lang: Lang) -> String {
        phrase::GoalLine.with("verdict", self.heading()).with("reason", &self.reason).text(lang)
    }

    pub const fn heading(&self) -> Phrase {
        match self.is_met {
            Some(true) => phrase::GoalMet,
            Some(false) => phrase::GoalNotMet,
            None => phrase::GoalUnchecked,
        }
    }
}

fn explain_success(scenario: &Scenario, at: Time) -> LocalizedText {
    if scenario.expects == [acceptance(at)] {
        return phrase::GoalAccepted.into();
    }
    let goals: Vec<String> = scenario.expects.iter().map(|expect| goal_text(scenario, expect)).collect();
    phrase::GoalReached.with("goal", goals.join("; "))
}

/// A broken rule comes first, because reaching the goal would not have solved the task.
fn explain_failure(expect: &Expect, at: Time, player: &Player) -> LocalizedText {
    let scenario = player.scenario();
    if let Some(comment) = &scenario.unsolved_comment {
        return explain_broken_rule(comment, scenario);
    }
    if *expect == rejection(at) {
        return phrase::GoalRejected.into();
    }

    let actual = describe_culprit(&expect.conditions, expect.never, player);
    phrase::GoalMissed.with("goal", goal_text(scenario, expect)).with("actual", actual)
}

/// Rewords the English message that the student got, for the teacher and in any language.
fn explain_broken_rule(comment: &str, scenario: &Scenario) -> LocalizedText {
    let value_in = |phrase: Phrase, placeholder| {
        let (before, after) = LocalizedText::from(phrase).text_around(placeholder, Lang::En);
        comment.strip_circumfix(before.as_str(), after.as_str())
    };

    if let Some(english_label) = value_in(phrase::TaskForbidden, "action") {
        let mut labels = scenario.script.iter().map(|entry| action_label(&entry.action));
        if let Some(label) = labels.find(|label| Lang::En.text(*label) == english_label) {
            return phrase::GoalForbidden.with("action", label);
        }
    }
    if let Some(limit) = value_in(phrase::TaskOverLimit, "limit") {
        return phrase::GoalOverLimit.with("limit", limit);
    }
    if let Some(action) = value_in(phrase::TaskRequired, "action") {
        return phrase::GoalRequired.with("action", action);
    }
    for phrase in [phrase::TaskNoAction, phrase::TaskSolvesItself] {
        if Lang::En.text(phrase) == comment {
            return phrase::GoalWithoutAction.into();
        }
    }
    Phrase::verbatim("{comment}").with("comment", comment)
}

/// Returns the conditions of an expectation, such as `never serving`.
fn goal_text(scenario: &Scenario, expect: &Expect) -> String {
    // They follow three words, such as `expect at 9s`.
    let line = scenario.named_expect_line(expect);
    line.splitn(4, ' ').last().unwrap_or_default().to_owned()
}
