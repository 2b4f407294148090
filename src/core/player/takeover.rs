//! Puts a story on hold when the user takes it over, so that its remaining actions cannot disturb their experiment.

use super::Player;
use crate::mon::{MonId, Time};
use crate::scenario::{Change, Condition, Scenario, Scripted};
use crate::sim::{Action, BadAction, EventId, Starts};

#[derive(Clone, Debug)]
pub(super) struct Takeover {
    /// The script index of the user's action. Discarding that action restores the suspended ones.
    pub(super) index: usize,
    pub(super) suspended: Vec<Scripted>,
}

#[doc(hidden)]
impl Player {
    /// Like [`Self::apply`], but also suspends the author's remaining actions.
    pub fn take_over(&mut self, mut action: Action) -> Result<EventId, BadAction> {
        // An export cannot name a monitor that only a suspended action would have added.
        let played_count = self.script().partition_point(|entry| entry.at <= self.now());
        let monitor_count = self.scenario.monitor_count_for(&self.script()[..played_count]);
        if let Action::Partition { groups, .. } = &mut action {
            remove_absent_monitors(groups, monitor_count);
        }
        action.check(monitor_count, self.scenario.network.session)?;

        let event_id = self.apply(action)?;
        let timeline = &mut self.timeline;
        if timeline.takeover.is_none() {
            let suspended = timeline.entries.split_off(timeline.applied_count);
            timeline.takeover = Some(Takeover { index: timeline.applied_count - 1, suspended });
        }
        Ok(event_id)
    }

    /// Returns the time from which the story is on hold, if it is.
    pub fn takeover_time(&self) -> Option<Time> {
        let takeover = self.timeline.takeover.as_ref()?;
        Some(self.timeline.entries[takeover.index].at)
    }

    /// Returns the time of the story's next action, if the user has taken the story over with that same action.
    pub fn preempted_action_time(&self) -> Option<Time> {
        let takeover = self.timeline.takeover.as_ref()?;
        let next = takeover.suspended.first()?;
        let user_action = &self.timeline.entries[takeover.index].action;
        (next.action == *user_action).then_some(next.at)
    }

    /// Whether the story compares two runs that differ only in suspended actions.
    pub fn is_comparison_on_hold(&self) -> bool {
        !self.scenario.compare.is_empty()
            && self.takeover_time().is_some_and(|at| self.scenario.changes_until(at).is_empty())
    }
}

/// Limits a partition to the first `monitor_count` monitors, because the page's partitions also list those that the
/// story has yet to add. Changes nothing if fewer than two groups would remain.
fn remove_absent_monitors(groups: &mut Vec<Vec<MonId>>, monitor_count: usize) {
    let is_present = |mon: &MonId| mon.index() < monitor_count;
    let remaining_group_count = groups.iter().filter(|group| group.iter().any(is_present)).count();
    if remaining_group_count < 2 {
        return;
    }

    for group in groups.iter_mut() {
        group.retain(is_present);
    }
    groups.retain(|group| !group.is_empty());
}

impl Scenario {
    /// Returns the number of monitors without the newcomers that `script` does not mention.
    fn monitor_count_for(&self, script: &[Scripted]) -> usize {
        // A monitor's own monmap can introduce newcomers too.
        if self.monitors.iter().any(|mon| mon.monmap_epoch.is_some()) {
            return self.monitors.len();
        }
        let mentioned = script.iter().flat_map(|entry| entry.action.monitors());
        mentioned.map(|mon| mon.index() + 1).fold(self.monmap_size(), usize::max)
    }

    /// Returns the comparison without its actions after `end`. It is empty if the two runs would then be the same.
    fn changes_until(&self, end: Time) -> Vec<Change> {
        let mut changes = self.compare.clone();
        changes.retain(|change| change.action().is_none_or(|(at, _)| at <= end));
        // An end time alone does not make the runs differ.
        if let [Change::Until(_)] = changes[..] { Vec::new() } else { changes }
    }

    /// Removes the parts of a story that depend on its actions after `end`, which the script already omits.
    pub(super) fn truncate_story(&mut self, end: Time) {
        // A line that is kept must not name a monitor that is dropped.
        let monitor_count = self.monitor_count_for(&self.script);
        self.monitors.truncate(monitor_count);
        let is_dropped = |condition: &Condition| match condition {
            Condition::Leader(Some(mon))
            | Condition::State(mon, _)
            | Condition::BranchTaken(_, Some(mon))
            | Condition::MonmapEpoch(mon, _)
            | Condition::LastCommitted(mon, _)
            | Condition::Lease(mon, _)
            | Condition::ClockWarning(Some(mon)) => mon.index() >= monitor_count,
            _ => false,
        };

        self.notes.retain(|note| note.at <= end);
        self.questions.retain(|question| question.at <= end);
        self.expects.retain(|expect| expect.when.time() <= end && !expect.conditions.iter().any(is_dropped));
        self.loops.retain(|section| section.to <= end);
        self.compare = self.changes_until(end);

        // A script that has lost its `boot` would start all members implicitly.
        if self.timeline().len() > self.script.len() {
            for member in self.monitors.iter_mut().filter(|mon| mon.is_member) {
                member.starts = Starts::Down;
            }
        }
    }
}
