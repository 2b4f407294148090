//! Finds where episodes begin: at an action, or where the cluster leaves a concluded state without one.
//!
//! Simultaneous actions share an episode, as do actions during an outage that the monitors have not detected yet, and
//! the intermediate repetitions of a frequent action.

use std::ops::Range;

use super::conclusion::Outcome;
use super::forecast::{longest_timeout, quiet_period};
use super::{Entry, Episodes};
use crate::mon::{Span, State, Time};
use crate::player::Player;
use crate::scenario::{By, Scripted};
use crate::sim::{Event, EventKind};

/// How many script entries apart two repetitions of an action can be.
pub(super) const MAX_REPETITION_DISTANCE: usize = 64;
/// Slower repetitions leave enough time to explain each.
const MAX_FOLDED_PERIOD: Span = Span::from_secs(60);

impl Entry {
    const fn new(start: Time, first_event: u32, next_action: usize) -> Self {
        Self { start, first_event, actions: next_action..next_action, is_periodic: false, analysis: None }
    }
}

impl Episodes {
    /// Adds the episodes that `player` has reached since the last call. It must play the same scenario as before.
    pub(in crate::player) fn update(&mut self, player: &Player) {
        // A copy from `Player::fork_until` has no keyframes from which an episode could be replayed.
        if !player.history.is_enabled() {
            return;
        }

        if self.script_revision != Some(player.timeline.revision) {
            self.script_revision = Some(player.timeline.revision);
            self.discard_changed(player);
        }

        for mark in marks_between(player, self.scanned_event, u32::MAX) {
            let next_action = self.entries.last().map_or(0, |entry| entry.actions.end);
            if let Some(index) = mark.script_index()
                && index as usize >= next_action
            {
                self.add_action(mark, index as usize, player);
            }
        }
        self.scanned_event = player.trace.last_id;

        if let Some(last_index) = self.entries.len().checked_sub(1) {
            self.split_if_outdated(last_index, player);
        }
    }

    /// Discards the episodes that a new or undone action has changed.
    fn discard_changed(&mut self, player: &Player) {
        let script = player.script();
        let common_count = self.script.iter().zip(script).take_while(|(old, new)| old == new).count();
        let is_valid = |entry: &Entry| {
            // An episode without actions has no place in the script, so only its time shows whether it is affected.
            let follows_change =
                entry.actions.is_empty() && script.get(common_count).is_some_and(|changed| changed.at <= entry.start);
            entry.actions.end <= common_count && entry.first_event <= player.trace.last_id && !follows_change
        };
        let valid_count = self.entries.iter().take_while(|entry| is_valid(entry)).count();

        self.entries.truncate(valid_count);
        self.scanned_event = self.entries.last().map_or(0, |entry| entry.first_event);
        self.rule_checkpoints.discard_after(common_count);
        self.script = script.to_vec();
        self.job = None;
        self.repair = None;
    }

    fn add_action(&mut self, action: &Event, index: usize, player: &Player) {
        let is_periodic = is_folded(&self.script, index);
        let shares_episode = self.entries.last().is_some_and(|last| {
            let is_same_kind = !last.actions.is_empty() && last.is_periodic == is_periodic;
            is_same_kind && (is_periodic || precedes_reaction(action, last, player))
        });
        if !shares_episode {
            self.entries.push(Entry { is_periodic, ..Entry::new(action.at, action.id.get(), index) });
            if let Some(previous_index) = self.entries.len().checked_sub(2) {
                self.split_if_outdated(previous_index, player);
            }
        }

        let Some(entry) = self.entries.last_mut() else { return };
        entry.actions.end = index + 1;
        // The analysis of a periodic episode already includes its later repetitions. Any other is now outdated.
        if !is_periodic {
            entry.analysis = None;
            self.repair = None;
        }
    }

    /// Begins a new episode where the conclusion of the one at `index` stops being true, as it can under random loss.
    pub(super) fn split_if_outdated(&mut self, index: usize, player: &Player) {
        let entry = &self.entries[index];
        let Some(analysis) = &entry.analysis else { return };
        if entry.is_periodic {
            return;
        }

        let conclusion = &analysis.conclusion;
        let (end, end_event) = match self.entries.get(index + 1) {
            Some(next) => (next.start, next.first_event),
            None => (player.known_until(), u32::MAX),
        };
        let mut victories = marks_between(player, conclusion.event, end_event)
            .iter()
            .filter(|mark| mark.kind == EventKind::Victory)
            .map(|victory| (victory.at, victory.id.get()));

        let start = match conclusion.outcome() {
            // A leader starts working only after its victory, which the new episode has to explain.
            Outcome::Quorum | Outcome::SeveralLeaders | Outcome::NoQuorum => {
                let first_victory = victories.next();
                let leader_change = player.leader_change_after(conclusion.event);
                [first_victory, leader_change].into_iter().flatten().min()
            }
            // The elections have ended if a quiet period follows the last victory.
            Outcome::RepeatedElections => {
                let last_victory = victories.next_back();
                last_victory.filter(|(at, _)| end.since(*at) > quiet_period(&player.world))
            }
            Outcome::Undecided => None,
        };
        if let Some((at, event)) = start
            && event < end_event
        {
            self.entries.insert(index + 1, Entry::new(at, event, entry.actions.end));
        }
    }

    /// Returns the actions that are still to come, grouped by time or repetition, and whether each group is periodic.
    /// Omits those after an unanswered question.
    pub fn scheduled<'a>(&'a self, player: &'a Player) -> impl Iterator<Item = (&'a [Scripted], bool)> {
        let is_visible = |entry: &Scripted| player.question_time().is_none_or(|at| entry.at < at);
        let script = &self.script[..self.script.partition_point(is_visible)];

        let current = self.current_entry(player);
        let mut start = current.map_or(0, |entry| entry.actions.end);
        // The remaining repetitions of the current episode are not a separate group.
        let continues_current = current.is_some_and(|entry| entry.is_periodic && is_folded(script, start));

        let groups = std::iter::from_fn(move || {
            let (group, is_periodic) = group_at(script, start)?;
            start += group.len();
            Some((group, is_periodic))
        });
        groups.skip(if continues_current { 1 } else { 0 })
    }
}

/// Returns the group of actions that begins at `start`, and whether it is periodic.
fn group_at(script: &[Scripted], start: usize) -> Option<(&[Scripted], bool)> {
    let at = script.get(start)?.at;
    let is_periodic = is_folded(script, start);
    let belongs = |index: &usize| script[*index].at == at || (is_periodic && is_folded(script, *index));
    let count = (start..script.len()).take_while(belongs).count();
    Some((&script[start..start + count], is_periodic))
}

/// Returns the key events whose ids are strictly between two others.
fn marks_between(player: &Player, after: u32, before: u32) -> &[Event] {
    let marks = player.known_marks();
    let marks = &marks[marks.partition_point(|mark| mark.id.get() <= after)..];
    &marks[..marks.partition_point(|mark| mark.id.get() < before)]
}

/// Returns whether `action` is simultaneous with an episode's, or comes during an outage that is still undetected.
fn precedes_reaction(action: &Event, episode: &Entry, player: &Player) -> bool {
    let previous_action = &player.script()[episode.actions.end - 1];
    if previous_action.at == action.at {
        return true;
    }
    if action.at.since(episode.start) >= longest_timeout(&player.world).times_milli(1_500) {
        return false;
    }

    let leader_change = player.leader_change_after(episode.first_event - 1);
    let changed_leader_at_start = leader_change.is_some_and(|(at, _)| at == episode.start);
    let period_before_action = player.leader_terms().iter().rfind(|period| period.at < action.at);
    let is_during_outage = period_before_action.is_some_and(|period| period.leader.is_none());
    let is_reaction = |mark: &Event| mark.kind == EventKind::State && mark.state != State::Down;
    changed_leader_at_start
        && is_during_outage
        && !marks_between(player, episode.first_event, action.id.get()).iter().any(is_reaction)
}

/// Returns whether an action is folded. The last repetition is not, because the cluster can settle after it.
fn is_folded(script: &[Scripted], index: usize) -> bool {
    if !is_repetition(script, index) {
        return false;
    }

    let mut later_entries = script.iter().enumerate().skip(index + 1).take(MAX_REPETITION_DISTANCE);
    let next_by_author = later_entries.find(|(_, entry)| entry.by == By::Author);
    next_by_author.is_some_and(|(next_index, _)| is_repetition(script, next_index))
}

/// Returns the index of an action or, if it is folded, the indices of all the repetitions that share its episode.
pub(crate) fn folded_range(script: &[Scripted], index: usize) -> Range<usize> {
    if !is_folded(script, index) {
        return index..index + 1;
    }

    let earlier_count = (0..index).rev().take_while(|other| is_folded(script, *other)).count();
    let later_count = (index + 1..).take_while(|other| is_folded(script, *other)).count();
    index - earlier_count..index + 1 + later_count
}

/// Removes the actions after an episode from `script`, except for the repetitions that continue it.
pub(super) fn truncate_script(script: &mut Vec<Scripted>, entry: &Entry) {
    if !entry.is_periodic {
        script.truncate(entry.actions.end);
        return;
    }

    // Leave out the user's later actions, so that they cannot change what was said before them.
    let later_entries = script.split_off(entry.actions.start);
    script.extend(later_entries.into_iter().filter(|later| later.by == By::Author));

    let folded_count = (entry.actions.start + 1..).take_while(|index| is_folded(script, *index)).count();
    script.truncate(entry.actions.start + 1 + folded_count);
}

/// Returns whether an action is the second or a later one of at least three at equal intervals. It does not consult
/// the `every` lines, because links and exports contain their expansion.
fn is_repetition(script: &[Scripted], index: usize) -> bool {
    let Some(entry) = script.get(index).filter(|entry| entry.by == By::Author) else { return false };
    let is_same = |other: &&Scripted| other.by == By::Author && other.action == entry.action;
    let mut earlier = script[..index].iter().rev().take(2 * MAX_REPETITION_DISTANCE).filter(is_same);
    let mut later = script[index + 1..].iter().take(MAX_REPETITION_DISTANCE).filter(is_same);

    let Some(previous) = earlier.next() else { return false };
    let period = entry.at.since(previous.at);
    if period == Span::ZERO || period > MAX_FOLDED_PERIOD {
        return false;
    }

    earlier.next().is_some_and(|before| before.at + period == previous.at)
        || later.next().is_some_and(|next| next.at == entry.at + period)
}
