//! Analyzes one episode, a few simulation steps at a time.

use std::ops::Range;

use super::Entry;
use super::blame::{Blame, BlameSearch};
use super::boundaries::truncate_script;
use super::captions::schedule_captions;
use super::conclusion::{CauseFinder, Conclusion, EndState, Outcome};
use super::forecast::{Forecast, persistent_faults, uses_scores};
use super::observer::Observer;
use super::requests::{FailedRequests, RequestLog};
use super::rule_blame::{Checkpoints, RuleBlame, RuleSearch};
use super::scores::ScoreComparison;
use super::selection::select_steps;
use super::step::Step;
use super::sync_loops::sync_loops;
use crate::mon::monmap::Site;
use crate::mon::{ElectionRule, Span, Time};
use crate::player::Player;
use crate::player::episodes::fault::faults_in_force;
use crate::player::phases::Phase;
use crate::sim::{Action, EventKind, MonSet, Session, Share, World};

/// How long a conclusion waits for the messages in flight to arrive.
const MAX_CONCLUSION_DELAY: Span = Span::from_secs(1);
/// How many events it waits for. Without latency, that time could hold thousands of elections.
const MAX_CONCLUSION_DELAY_EVENTS: u32 = 20_000;

#[derive(Clone, Debug)]
pub(super) struct Analysis {
    pub(crate) steps: Vec<Step>,
    /// The phases up to the conclusion.
    pub(crate) phases: Vec<Phase>,
    pub(crate) conclusion: Conclusion,
}

/// Running totals, from which a conclusion derives what changed during the episode.
#[derive(Clone, Copy, Debug)]
struct Totals {
    victories: u32,
    /// The duration of the outages that have ended.
    blocked: Span,
    blocked_since: Option<Time>,
    has_leader: bool,
    /// The members of the working quorum, if there is one.
    members: Option<MonSet>,
    lost_site: Option<Site>,
}

impl Totals {
    fn new(world: &World) -> Self {
        let current_outage = world.unwritable_since().map_or(Span::ZERO, |at| world.now().since(at));
        Self {
            victories: world.victories(),
            blocked: world.unwritable() - current_outage,
            blocked_since: world.unwritable_since(),
            has_leader: world.leader().is_some(),
            members: working_quorum(world),
            lost_site: marked_down_site(world),
        }
    }
}

fn working_quorum(world: &World) -> Option<MonSet> {
    let leader = world.monitor(world.serving()?);
    Some(world.resolve_ranks(leader, leader.quorum))
}

fn marked_down_site(world: &World) -> Option<Site> {
    let map = world.newest_map()?;
    let member = map.members.iter().find(|member| map.rules.marked_down.contains(member.name))?;
    member.site
}

#[derive(Clone, Debug)]
pub(super) struct AnalysisJob {
    start: Time,
    first_event: u32,
    actions: Range<usize>,
    /// A copy of the run whose script ends with this episode. It waits after `actions` for the forecast.
    run: Player,
    observer: Observer,
    totals_before: Totals,
    /// The longest of the outages that overlap the episode, as far as `run` has played.
    longest_outage: Span,
    /// The end of the latest of those outages.
    recovered_at: Time,
    forecast: Option<Forecast>,
    outcome: Option<Outcome>,
    evident_since: Option<Time>,
    /// The first event that `record_reasons` has not seen.
    next_event: u32,
    requests: RequestLog,
    /// The scores that decided the latest victory.
    scores: Option<ScoreComparison>,
    blame_search: Option<BlameSearch>,
    rule_search: Option<RuleSearch>,
}

impl AnalysisJob {
    pub(crate) fn new(player: &Player, entry: &Entry) -> Self {
        let mut run = player.replay_rounds_before(entry.first_event);
        truncate_script(&mut run.timeline.entries, entry);
        Self {
            start: entry.start,
            first_event: entry.first_event,
            actions: opening_actions(entry),
            observer: Observer::new(&run.world, entry.first_event),
            totals_before: Totals::new(&run.world),
            longest_outage: Span::ZERO,
            recovered_at: entry.start,
            forecast: None,
            outcome: None,
            evident_since: None,
            next_event: entry.first_event,
            requests: RequestLog::default(),
            scores: None,
            blame_search: None,
            rule_search: RuleSearch::new(player.scenario(), &run.timeline, opening_actions(entry).end),
            run,
        }
    }

    pub(crate) fn is_for(&self, entry: &Entry) -> bool {
        self.first_event == entry.first_event && self.actions == opening_actions(entry)
    }

    /// Takes simulation steps until the analysis is complete or `budget` is used up.
    pub(crate) fn advance(&mut self, budget: &mut usize, checkpoints: &mut Checkpoints) -> Option<Analysis> {
        while *budget > 0 {
            *budget -= 1;
            if let Some(search) = &mut self.blame_search {
                let Some(blame) = search.step() else { continue };
                return self.finish(self.outcome?, blame);
            }

            self.record_reasons();
            let (Some(forecast), Some(outcome)) = (&self.forecast, self.outcome) else {
                self.step_toward_outcome();
                continue;
            };

            if let Some(search) = &mut self.rule_search {
                let is_searching = search.step(forecast, outcome, self.first_event, checkpoints);
                if is_searching {
                    continue;
                }
            }

            if self.evident_since.is_none() && self.run.world.last_event() >= forecast.evident_at(outcome) {
                self.evident_since = Some(self.run.now());
            }
            if !self.can_conclude(forecast, outcome) {
                self.step_run();
            } else if needs_blame_search(forecast, outcome, self.rule_blame()) {
                self.blame_search = Some(BlameSearch::new(&self.run, is_provisional(forecast, outcome)));
            } else {
                return self.finish(outcome, Blame::default());
            }
        }
        None
    }

    /// Takes one step: first up to the episode, then through its opening actions, and then in the forecast.
    fn step_toward_outcome(&mut self) {
        if let Some(forecast) = &mut self.forecast {
            self.outcome = forecast.step();
            return;
        }

        let can_advance = self.run.next_at().is_some();
        if can_advance && self.run.world.last_event() < self.first_event {
            self.totals_before = Totals::new(&self.run.world);
            self.step_run();
        } else if can_advance && self.run.applied_action_count() < self.actions.end {
            self.step_run();
        } else {
            self.forecast = Some(Forecast::new(self.run.clone()));
        }
    }

    /// Advances `run` by one simulation step.
    fn step_run(&mut self) {
        let blocked_since = self.run.world.unwritable_since();
        self.observer.step(&mut self.run);

        if let Some(start) = blocked_since
            && self.run.world.last_event() >= self.first_event
        {
            self.longest_outage = self.longest_outage.max(self.run.world.now().since(start));
            self.recovered_at = self.run.world.now();
        }
    }

    /// Returns whether the outcome is evident in `run`, and there is no reason to wait for the messages in flight.
    fn can_conclude(&self, forecast: &Forecast, outcome: Outcome) -> bool {
        let Some(evident_since) = self.evident_since else { return false };
        if outcome == Outcome::NoQuorum || !self.observer.classifier.is_in_burst() {
            return true;
        }

        let position = self.run.world.last_event();
        self.run.next_at().is_none_or(|at| at > evident_since + MAX_CONCLUSION_DELAY)
            || position - forecast.evident_at(outcome) >= MAX_CONCLUSION_DELAY_EVENTS
            || position >= forecast.run.world.last_event()
    }

    fn rule_blame(&self) -> Option<RuleBlame> {
        self.rule_search.as_ref()?.result
    }

    /// Keeps the facts of the latest simulation step that the final state will not show.
    fn record_reasons(&mut self) {
        let run = self.forecast.as_ref().map_or(&self.run, |forecast| &forecast.run);
        let is_request = |action: &Action| action.requests_monmap_change() || matches!(action, Action::Commit { .. });
        let latest_action = run.applied_action_count().checked_sub(1).filter(|index| self.actions.contains(index));
        let request = latest_action.filter(|index| is_request(&run.script()[*index].action));

        for event in run.trace.events().iter().filter(|event| event.id.get() >= self.next_event) {
            self.requests.record(event, request, &run.world);
            if event.kind == EventKind::Victory && uses_scores(&run.world) {
                self.scores = event.mon.and_then(|winner| ScoreComparison::new(run, run.world.monitor(winner)));
            }
        }
        self.next_event = self.next_event.max(run.world.last_event() + 1);
    }

    fn finish(&self, outcome: Outcome, blame: Blame) -> Option<Analysis> {
        let forecast = self.forecast.as_ref()?;
        let conclusion = self.conclude(forecast, outcome, blame);

        let mut phases = self.observer.classifier.phases();
        let first_phase = phases.partition_point(|phase| phase.first_event <= self.first_event).saturating_sub(1);
        phases.drain(..first_phase);

        let mut steps = select_steps(&self.observer.steps, &phases);
        schedule_captions(&mut steps, &phases, (self.first_event, self.start), (conclusion.event, conclusion.at));

        // The conclusion replaces a phase that begins with it.
        let concluding_event = self.run.trace.events().first().map_or(u32::MAX, |event| event.id.get());
        phases.retain(|phase| phase.first_event.max(self.first_event) < concluding_event);
        Some(Analysis { steps, phases, conclusion })
    }

    fn conclude(&self, forecast: &Forecast, outcome: Outcome, blame: Blame) -> Conclusion {
        let cause_finder = CauseFinder::new(forecast, blame.established());
        let result = cause_finder.end_state(outcome, self.scores.clone());
        let limiting_faults = cause_finder.limiting_faults(&result);
        let is_provisional = is_provisional(forecast, outcome);
        let blame = self.revise_blame(blame, &result, is_provisional);
        let has_full_quorum = matches!(&result, EndState::Quorum(quorum) if quorum.absent.is_empty());

        let world = &self.run.world;
        let (conflicting_version, earlier_conflicting_version) = match world.conflicting_commit() {
            Some((version, event)) if event.get() >= self.first_event => (Some(version), None),
            Some((version, _)) => (None, Some(version)),
            None => (None, None),
        };

        let before = self.totals_before;
        let after = Totals::new(&forecast.run.world);
        let is_stretched = world.newest_map().is_some_and(|map| map.rules.tiebreaker.is_some());
        let recovered_site = if is_stretched && after.lost_site.is_none() { before.lost_site } else { None };

        let joined = match (&result, before.members) {
            (EndState::Quorum(quorum), Some(earlier_members)) => quorum.members.difference(earlier_members),
            _ => MonSet::EMPTY,
        };

        let actions = &self.run.script()[self.actions.clone()];
        let has_uncommitted_request = self.requests.has_uncommitted(actions);
        let failed_requests = if has_uncommitted_request {
            self.requests.failures(&forecast.run.world)
        } else {
            FailedRequests::default()
        };

        Conclusion {
            at: world.now(),
            event: world.last_event(),
            result,
            blame,
            limiting_faults,
            rule_blame: self.rule_blame(),
            conflicting_version,
            earlier_conflicting_version,
            lost_site: after.lost_site,
            recovered_site,
            blocked: world.unwritable() - before.blocked,
            longest_blocked: self.longest_outage,
            blocked_since: before.blocked_since,
            recovery_time: self.recovered_at.since(self.start),
            joined,
            prior_victories: before.victories,
            had_election: after.victories > before.victories || !before.has_leader,
            is_provisional,
            stalled_link: if has_full_quorum { None } else { stalled_link(&forecast.run.world) },
            switching_monitors: forecast.switching_monitors(),
            sync_loops: sync_loops(&forecast.run.world),
            persistent_faults: forecast.has_recurring_faults().then(|| persistent_faults(&self.run)),
            has_uncommitted_request,
            failed_requests,
        }
    }

    /// Returns the blame that the conclusion reports, given the one that the search found.
    fn revise_blame(&self, mut blame: Blame, result: &EndState, is_provisional: bool) -> Blame {
        // A trial can succeed by chance, so it counts only if the run also shows the fault's effect.
        let lacks_cause = matches!(
            result,
            EndState::SeveralLeaders(_) | EndState::NoQuorum(None) | EndState::RepeatedElections { cause: None, .. }
        );
        if is_provisional && self.blame_search.is_some() && lacks_cause {
            blame = Blame { faults: faults_in_force(&self.run.world), decisive: Vec::new() };
        }

        // The rules are the explanation, so the faults that may not matter need no mention.
        if self.rule_blame().is_some() && blame.decisive.is_empty() {
            return Blame::default();
        }
        blame
    }
}

fn needs_blame_search(forecast: &Forecast, outcome: Outcome, rule_blame: Option<RuleBlame>) -> bool {
    // Without this rule, the elections would also repeat with no fault at all.
    let lacks_wait = rule_blame.is_some_and(|blame| blame.rules.contains(ElectionRule::WaitForAll));
    if lacks_wait && outcome == Outcome::RepeatedElections {
        return false;
    }
    CauseFinder::new(forecast, &[]).needs_blame(outcome)
}

/// Returns the ends of a link that no longer loses packets, but still holds a message until its next retransmission.
fn stalled_link(world: &World) -> Option<MonSet> {
    let mut waiting = world.wire().scheduled_flights().filter(|flight| flight.departure > world.now());
    let flight = waiting.find(|flight| world.wire().link(flight.message.from, flight.to).loss == Share::NONE)?;
    Some(MonSet::from_iter([flight.message.from, flight.to]))
}

/// Returns whether chance can change the outcome. Even without loss, a lossy session reorders an election's messages.
fn is_provisional(forecast: &Forecast, outcome: Outcome) -> bool {
    let world = &forecast.run.world;
    // Without these rules, one lucky race between messages and timers can end the elections.
    let rules_off = world.rules_off();
    let has_races = rules_off.contains(ElectionRule::Majority) || rules_off.contains(ElectionRule::VoterGrace);
    let can_end_by_chance = has_races || world.wire().session() == Session::Lossy;
    forecast.is_random || (outcome == Outcome::RepeatedElections && can_end_by_chance)
}

/// Returns the actions after which the forecast starts. Later repetitions are part of what it simulates.
fn opening_actions(entry: &Entry) -> Range<usize> {
    if entry.is_periodic { entry.actions.start..entry.actions.start + 1 } else { entry.actions.clone() }
}
