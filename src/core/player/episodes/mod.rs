//! Divides a run into episodes. Each has an action, the steps in which the monitors react, and a conclusion.
//!
//! `boundaries` finds where episodes begin in the part of the run that has been played. `analysis` then simulates one
//! episode as if no action followed it: first to find the outcome (`forecast`, `conclusion`), and again to record the
//! steps (`observer`, `votes`, `selection`, `narrative`). A later action therefore cuts an episode short, but never
//! rewrites it.

mod analysis;
pub mod blame;
pub(crate) mod boundaries;
mod captions;
pub mod conclusion;
mod context;
pub mod fault;
pub(crate) mod forecast;
mod narrative;
mod observer;
mod reasons;
mod repair;
mod requests;
pub mod rule_blame;
pub mod scores;
mod search;
mod selection;
pub mod step;
pub mod sync_loops;
mod voters;
pub mod votes;

use std::ops::Range;
use std::sync::Arc;

use super::phases::Phase;
use super::{Player, earliest};
use crate::mon::Time;
use crate::scenario::Scripted;
use crate::sim::Action;
use analysis::{Analysis, AnalysisJob};
use conclusion::{Conclusion, Outcome};
use repair::RepairSearch;
use rule_blame::Checkpoints;
use step::Step;

/// The simulation steps in one slice of work, times the number of monitors. Steps are slower in a large cluster.
const WORK_PER_SLICE: usize = 75_000;
/// The number of episodes before the current one that the page lists.
pub const RECENT_EPISODES: usize = 6;

/// An episode's place in the run, and its analysis once that is complete.
#[derive(Clone, Debug)]
struct Entry {
    start: Time,
    first_event: u32,
    /// The indices of its actions in the script. Empty if the episode began without an action.
    actions: Range<usize>,
    /// Whether the episode folds the repetitions of a periodic action. Its analysis includes those still to come.
    is_periodic: bool,
    /// Copies of the episodes share it.
    analysis: Option<Arc<Analysis>>,
}

/// The episodes of one run.
#[derive(Debug, Default)]
pub struct Episodes {
    entries: Vec<Entry>,
    /// The script from which `entries` were derived.
    script: Vec<Scripted>,
    script_revision: Option<u32>,
    /// The last event that has been searched for actions.
    scanned_event: u32,
    job: Option<AnalysisJob>,
    repair: Option<RepairSearch>,
    rule_checkpoints: Checkpoints,
}

/// A copy has the finished analyses. It starts any unfinished work again, which costs less than copying it each time.
impl Clone for Episodes {
    fn clone(&self) -> Self {
        Self {
            entries: self.entries.clone(),
            script: self.script.clone(),
            job: None,
            repair: None,
            rule_checkpoints: self.rule_checkpoints.clone(),
            ..*self
        }
    }
}

/// An episode as far as the player has seen it.
#[derive(Clone, Copy, Debug)]
pub struct Episode<'a> {
    pub start: Time,
    pub first_event: u32,
    /// The start of the next episode, if the run has been played that far.
    pub end: Option<Time>,
    /// The actions that have been applied.
    pub actions: &'a [Scripted],
    pub is_periodic: bool,
    pub conclusion: Option<&'a Conclusion>,
    /// The steps so far, including those that only have a caption.
    pub all_steps: &'a [Step],
}

impl<'a> Episode<'a> {
    /// Returns the steps so far that the explanation lists.
    pub fn steps(&self) -> impl DoubleEndedIterator<Item = &'a Step> + use<'a> {
        listed_steps(self.all_steps)
    }

    pub fn outcome(&self) -> Outcome {
        self.conclusion.map_or(Outcome::Undecided, Conclusion::outcome)
    }

    /// Returns the time at which a step is best seen, before the next episode interrupts it.
    pub fn moment_of(&self, step: &Step) -> Time {
        if self.end.is_some_and(|end| end <= step.moment) { step.at } else { step.moment }
    }
}

/// What the current episode will bring if no action interrupts it.
#[derive(Clone, Copy)]
pub struct Outlook<'a> {
    pub phases: &'a [Phase],
    pub(super) steps: &'a [Step],
    pub conclusion: &'a Conclusion,
}

impl Episodes {
    /// Analyzes the current episode and up to `earlier_count` before it.
    pub fn complete(&mut self, player: &Player, earlier_count: usize) {
        while !self.analyze(player, &|episodes| episodes.next_to_analyze(player, earlier_count)) {}
    }

    /// Analyzes the first `count` episodes, as far as they have begun.
    pub fn complete_earliest(&mut self, player: &Player, count: usize) {
        let choose_next = |episodes: &Self| {
            let begun_entries = &episodes.entries[..episodes.begun_count(player)];
            begun_entries.iter().take(count).position(|entry| entry.analysis.is_none())
        };
        while !self.analyze(player, &choose_next) {}
    }

    /// Does a bounded amount of work on the recent episodes. Returns whether they are complete.
    pub fn analyze_slice(&mut self, player: &Player) -> bool {
        self.analyze(player, &|episodes| episodes.next_to_analyze(player, RECENT_EPISODES))
    }

    /// Does a bounded amount of work on the episodes whose indices `choose_next` returns. Returns whether none is left.
    fn analyze(&mut self, player: &Player, choose_next: &dyn Fn(&Self) -> Option<usize>) -> bool {
        let mut budget = slice_budget(player);
        loop {
            self.update(player);
            let Some(index) = choose_next(self) else { return true };

            let entry = &mut self.entries[index];
            let mut job = match self.job.take() {
                Some(job) if job.is_for(entry) => job,
                _ => AnalysisJob::new(player, entry),
            };
            entry.analysis = job.advance(&mut budget, &mut self.rule_checkpoints).map(Arc::new);
            if entry.analysis.is_none() {
                self.job = Some(job);
                return false;
            }
            self.split_if_outdated(index, player);
        }
    }

    /// Chooses the current episode first. The earlier ones follow oldest first, so that each can use the checkpoints
    /// of the one before.
    fn next_to_analyze(&self, player: &Player, earlier_count: usize) -> Option<usize> {
        let current = self.begun_count(player).checked_sub(1)?;
        let earlier = current.saturating_sub(earlier_count)..current;
        std::iter::once(current).chain(earlier).find(|index| self.entries[*index].analysis.is_none())
    }

    /// Does a bounded amount of work on a repair, if the cluster is stuck. Returns whether no work remains.
    pub fn search_repair_slice(&mut self, player: &Player) -> bool {
        let Some(first_event) = self.stuck_episode(player) else { return true };
        self.repair.take_if(|search| search.episode != first_event);

        // The repair removes the faults that the conclusion blames, so that the two agree.
        let blamed = match self.outlook(player) {
            Some(outlook) => outlook.conclusion.blame.decisive.clone(),
            None => Vec::new(),
        };
        let search = self.repair.get_or_insert_with(|| RepairSearch::new(player, first_event, blamed));
        search.advance(slice_budget(player))
    }

    /// Returns actions that gave the stuck cluster a lasting quorum in simulation. Empty if none are known.
    pub fn repair(&self, player: &Player) -> &[Action] {
        match &self.repair {
            Some(search) if Some(search.episode) == self.stuck_episode(player) => search.result(),
            _ => &[],
        }
    }

    /// Returns the first event of the current episode, if it has concluded in a state that needs a repair.
    fn stuck_episode(&self, player: &Player) -> Option<u32> {
        let episode = self.current(player)?;
        let conclusion = episode.conclusion?;
        // Periodic actions would bring their faults back after any repair.
        let has_recurring_faults = conclusion.persistent_faults.is_some();
        let is_repairable = conclusion.outcome().is_stuck() && !has_recurring_faults;
        is_repairable.then_some(episode.first_event)
    }

    fn begun_count(&self, player: &Player) -> usize {
        self.entries.partition_point(|entry| entry.first_event <= player.world.last_event())
    }

    fn current_entry(&self, player: &Player) -> Option<&Entry> {
        self.entries[..self.begun_count(player)].last()
    }

    /// Returns the episodes that have begun, oldest first.
    pub fn started<'a>(
        &'a self,
        player: &'a Player,
    ) -> impl DoubleEndedIterator<Item = Episode<'a>> + ExactSizeIterator {
        (0..self.begun_count(player)).map(|index| self.episode(index, player))
    }

    pub fn current<'a>(&'a self, player: &'a Player) -> Option<Episode<'a>> {
        self.started(player).next_back()
    }

    fn episode<'a>(&'a self, index: usize, player: &'a Player) -> Episode<'a> {
        let entry = &self.entries[index];
        let next = self.entries.get(index + 1);
        let position = player.world.last_event();
        let last_event = next.map_or(position, |next| position.min(next.first_event - 1));

        // A conclusion describes the future, and a step at this instant is the reaction that the question asks about.
        let is_concealed = last_event == position && player.question_time() == Some(player.now());
        let conclusion = if is_concealed { None } else { entry.conclusion_at(last_event, player) };
        let steps = entry.analysis.as_ref().map_or(&[][..], |analysis| &analysis.steps);
        let is_seen = |step: &Step| step.event.get() <= last_event && !(is_concealed && step.at == player.now());

        Episode {
            start: entry.start,
            first_event: entry.first_event,
            end: next.map(|next| next.start),
            actions: &self.script[entry.actions.start..entry.actions.end.min(player.applied_action_count())],
            is_periodic: entry.is_periodic,
            conclusion,
            all_steps: &steps[..steps.partition_point(is_seen)],
        }
    }

    pub fn is_analyzed(&self, player: &Player) -> bool {
        self.current_entry(player).is_some_and(|entry| entry.analysis.is_some())
    }

    pub fn outlook(&self, player: &Player) -> Option<Outlook<'_>> {
        let analysis = self.current_entry(player)?.analysis.as_ref()?;
        Some(Outlook { phases: &analysis.phases, steps: &analysis.steps, conclusion: &analysis.conclusion })
    }

    /// Returns whether the run is only repeating itself, because the episode has concluded.
    pub fn is_settled(&self, player: &Player) -> bool {
        let position = player.world.last_event();
        self.outlook(player).is_some_and(|outlook| outlook.conclusion.event <= position)
    }

    /// Returns the time at which the current episode concludes, if no action interrupts it.
    pub fn conclusion_time(&self, player: &Player) -> Option<Time> {
        Some(self.outlook(player)?.conclusion.at)
    }

    /// Returns whether nothing has happened or is scheduled, apart from an ordinary startup.
    pub fn is_uneventful(&self, player: &Player) -> bool {
        let quorum = self.current(player).and_then(|episode| episode.conclusion?.quorum());
        let is_only_startup = self.entries.len() == 1 && player.script().len() == 1;
        is_only_startup && quorum.is_some_and(|quorum| quorum.absent.is_empty())
    }

    /// Returns the time of the next step, conclusion, action or question.
    pub fn next_stop(&self, player: &Player) -> Option<Time> {
        let action_times = player.script()[player.applied_action_count()..].iter().map(|entry| entry.at);
        let stops = self.current_entry(player).into_iter().flat_map(Entry::stops).chain(action_times);
        let stop = stops.filter(|at| *at > player.now()).min();
        earliest(stop, player.question_time())
    }

    /// Returns the time of the previous step, conclusion or episode.
    pub fn previous_stop(&self, player: &Player) -> Time {
        let now = player.now();
        let Some(entry) = self.entries.iter().rfind(|entry| entry.start < now) else { return Time::ZERO };
        entry.stops().filter(|at| *at < now).max().unwrap_or_default()
    }
}

impl Entry {
    /// Returns the conclusion, if the run has reached it by `last_event` and it is still true there.
    fn conclusion_at(&self, last_event: u32, player: &Player) -> Option<&Conclusion> {
        let conclusion = &self.analysis.as_ref()?.conclusion;
        if conclusion.event > last_event {
            return None;
        }
        if !self.is_periodic {
            return Some(conclusion);
        }

        // Folded repetitions are never split, so their conclusion is withdrawn if it stops being true.
        let is_true = match conclusion.outcome() {
            Outcome::RepeatedElections => true,
            Outcome::Undecided => false,
            _ => player.leader_change_after(conclusion.event).is_none_or(|(_, event)| event > last_event),
        };
        is_true.then_some(conclusion)
    }

    /// Returns the times of the listed steps, the conclusion and the start.
    fn stops(&self) -> impl Iterator<Item = Time> {
        let steps = self.analysis.iter().flat_map(|analysis| listed_steps(&analysis.steps));
        let conclusion_time = self.analysis.as_ref().map(|analysis| analysis.conclusion.at);
        steps.map(|step| step.moment).chain(conclusion_time).chain([self.start])
    }
}

/// Returns the listed steps, with only the latest count of folded rounds.
fn listed_steps(steps: &[Step]) -> impl DoubleEndedIterator<Item = &Step> {
    let last_fold = steps.iter().rfind(|step| step.kind.is_fold()).map(|step| step.event);
    steps.iter().filter(move |step| step.is_listed && (!step.kind.is_fold() || Some(step.event) == last_fold))
}

fn slice_budget(player: &Player) -> usize {
    WORK_PER_SLICE / player.world.monitors().len().max(3)
}
