//! Arranges the notes, questions and loops of a scenario as steps.

use super::Lesson;
use crate::mon::Time;
use crate::player::lead_in::LeadIn;
use crate::scenario::Scenario;

/// A point in a lesson at which playback pauses. A step without a note or a question shows the lesson's title.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Step {
    pub at: Time,
    /// An index in [`Scenario::notes`].
    pub(crate) note: Option<usize>,
    /// The question's index in [`Scenario::questions`]. Tasks are not steps: they are offered after the last step.
    pub(crate) question: Option<usize>,
    /// The time range that plays in a loop while this step is shown. Never extends past the next step.
    pub(crate) section: Option<(Time, Time)>,
}

pub(super) fn build_steps(scenario: &Scenario) -> Vec<Step> {
    let mut steps: Vec<Step> = Vec::new();
    for (index, note) in scenario.notes.iter().enumerate() {
        // Of several notes at the same instant, keep only the last.
        steps.pop_if(|step| step.at == note.at);
        steps.push(Step { at: note.at, note: Some(index), ..Step::default() });
    }

    for (index, question) in scenario.questions.iter().enumerate().filter(|(index, _)| !scenario.is_task(*index)) {
        // If a note has the same time as the question, put both in one step, so that the note introduces the question.
        match steps.iter_mut().find(|step| step.at == question.at && step.question.is_none()) {
            Some(step) => step.question = Some(index),
            None => steps.push(Step { at: question.at, question: Some(index), ..Step::default() }),
        }
    }
    steps.sort_by_cached_key(|step| step.at.as_micros());

    // Open on the title if there are only tasks, or if the first step is a question after 0 s without a note.
    let lacks_intro = steps.first().is_none_or(|first| first.at > Time::ZERO && first.note.is_none());
    if lacks_intro && !scenario.questions.is_empty() {
        steps.insert(0, Step::default());
    }

    for section in &scenario.loops {
        add_loop(&mut steps, section.from, section.to);
    }
    steps
}

/// Attaches a loop to the first step within `from..=to`, or else to the last step before `from`.
fn add_loop(steps: &mut [Step], from: Time, to: Time) {
    let first_index_in_range = steps.iter().position(|step| (from..=to).contains(&step.at));
    let Some(index) = first_index_in_range.or_else(|| steps.iter().rposition(|step| step.at < from)) else { return };

    let end = steps.get(index + 1).map_or(to, |next| to.min(next.at));
    if from < end && steps[index].section.is_none() {
        steps[index].section = Some((from, end));
    }
}

impl Lesson {
    /// Moves the first step past the cluster's startup, so that going back to that step does not replay the startup.
    pub fn postpone_first_step(&mut self, lead_in: LeadIn) {
        if let Some(first_step) = self.steps.first_mut() {
            first_step.at = lead_in.first_note_at;
        }
    }
}
