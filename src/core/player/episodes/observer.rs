//! Derives possible steps from the events of a run, and links each to the step that caused it.

use std::cmp::Reverse;

use super::MonSet;
use super::narrative::MIN_NOTABLE_DELAY;
use super::reasons::{Trigger, decision, victory_step};
use super::scores::voter_penalty;
use super::step::{Decision, Remark, Step, StepKind};
use super::voters::VoterTracker;
use super::votes::{Obstruction, RoundTracker, VoteResult, acked_candidate, current_proposal};
use crate::mon::{Branch, ElectionRule, Kind, MonId, Monitor, Span, State, Strategy, Timer};
use crate::player::Player;
use crate::player::phases::reader::PhaseClassifier;
use crate::player::phases::{PhaseKind, followed_side, is_non_periodic};
use crate::sim::{Event, EventId, EventKind, World};

#[derive(Clone, Debug)]
pub(super) struct Observer {
    pub classifier: PhaseClassifier,
    /// Every possible step, in order.
    pub steps: Vec<Step>,
    first_event: u32,
    rounds: RoundTracker,
    voters: VoterTracker,
    /// The acks that were sent so recently that they read as simultaneous with the latest event.
    recent_acks: Vec<Event>,
    /// For each event that follows from a step, the index of the nearest such step. Sorted by event.
    origins: Vec<(EventId, usize)>,
    /// The leader that stepped down for the election in progress.
    deposed_leader: Option<MonId>,
    /// The epoch of the quorum that existed when the episode began, until the next victory.
    initial_quorum_epoch: Option<u32>,
    /// The latest quorum that a monitor was in when the episode began.
    initial_quorum: MonSet,
    /// The monitors that the actions were applied to.
    targets: MonSet,
}

impl Observer {
    /// Creates an observer that records steps from `first_event` on.
    pub fn new(world: &World, first_event: u32) -> Self {
        Self {
            classifier: PhaseClassifier::new(world, None),
            steps: Vec::new(),
            first_event,
            rounds: RoundTracker::default(),
            voters: VoterTracker::default(),
            recent_acks: Vec::new(),
            origins: Vec::new(),
            deposed_leader: None,
            initial_quorum_epoch: None,
            initial_quorum: MonSet::EMPTY,
            targets: MonSet::EMPTY,
        }
    }

    /// Advances `run` by one simulation step, and records what happened.
    pub fn step(&mut self, run: &mut Player) {
        let next_action = run.script().get(run.applied_action_count()).filter(|next| Some(next.at) == run.next_at());
        let is_redundant = next_action.is_some_and(|entry| run.world.is_redundant(&entry.action));
        let (old_leader, was_in_burst) = (run.world.leader(), self.classifier.is_in_burst());
        if run.world.last_event() < self.first_event {
            self.initial_quorum_epoch = old_leader.map(|leader| run.world.monitor(leader).elector.epoch());
            let members = run.world.monitors().iter().filter(|monitor| monitor.state.in_quorum());
            let latest = members.max_by_key(|monitor| monitor.elector.epoch());
            self.initial_quorum = latest.map_or(MonSet::EMPTY, |it| run.world.resolve_ranks(it, it.quorum));
        }
        let trigger = Trigger::peek(&run.world, &self.voters).unwrap_or_default();
        run.step_without_history();
        let (world, events) = (&run.world, run.trace.events());
        self.classifier.process_step(events, world);
        let Some(first) = events.first() else { return };
        // Read a round that timed out before the next proposal replaces it.
        let expired_candidate = first.mon.filter(|_| first.timer.is_some() && trigger.ends_round);
        let expired_round = expired_candidate.and_then(|mon| self.rounds.round(mon, world));
        for event in events {
            self.rounds.record(event, world);
            self.voters.record(event);
        }
        if world.last_event() < self.first_event {
            return;
        }
        let old_ack_count = self.recent_acks.partition_point(|ack| first.at.since(ack.at) >= MIN_NOTABLE_DELAY);
        self.recent_acks.drain(..old_ack_count);
        self.recent_acks.extend(events.iter().filter(|it| (it.kind, it.message) == (EventKind::Send, Some(Kind::Ack))));

        if let (EventKind::User, Some(mon)) = (first.kind, first.mon) {
            self.targets.insert(mon);
        }
        let first_new_index = self.steps.len();
        if first.kind == EventKind::User
            && !events.iter().any(|it| (it.kind, it.message) == (EventKind::Send, Some(Kind::Propose)))
        {
            let kind = if is_redundant && events.len() == 1 {
                StepKind::NoEffect(first.index)
            } else {
                StepKind::Undetected(world.by_addr().filter(|mon| world.monitor(*mon).state.in_quorum()).collect())
            };
            self.steps.push(Step::new(first, first.mon.unwrap_or_default(), kind));
        }
        for event in events.iter().filter(|event| event.message.is_none_or(is_non_periodic)) {
            let mut cause = self.origin_of(event.cause);
            for mut step in self.steps_of(event, events, trigger, world) {
                if step.kind.can_end_round() {
                    step.round = step.round.or_else(|| expired_round.clone());
                }
                cause = self.add_step(Step { cause, ..step }, event, world).or(cause);
            }
            self.origins.extend(cause.map(|index| (event.id, index)));
        }
        let has_news = self.steps.len() > first_new_index
            || first.message.is_some_and(is_non_periodic)
                && first.mon.is_some_and(|it| self.is_on_main_side(world, it));
        let may_start_wait =
            self.classifier.idle_kind().map_or(has_news, |kind| kind == PhaseKind::Wait && (has_news || was_in_burst));
        let last = Event { id: self.steps[first_new_index..].last().map_or(first.id, |step| step.event), ..*first };
        match world.leader() {
            Some(leader) if old_leader != Some(leader) => {
                self.add_state(&last, world.monitor(leader), StepKind::Recovering, None)
            }
            _ if may_start_wait && self.is_quiet(world) => self.add_waits(&last, run),
            _ => {}
        }
    }

    fn origin_of(&self, event: Option<EventId>) -> Option<usize> {
        let index = self.origins.binary_search_by_key(&event?, |(id, _)| *id).ok()?;
        Some(self.origins[index].1)
    }

    /// Returns the steps that a monitor took in one event, in the order of their causes.
    fn steps_of(&self, event: &Event, events: &[Event], trigger: Trigger, world: &World) -> Vec<Step> {
        let mut steps = Vec::new();
        let Some(mon) = event.mon.filter(|_| event.kind.is_handled()) else { return steps };
        let effects = || events.iter().filter(|effect| effect.cause == Some(event.id));
        let sent = |kind| effects().find(|effect| effect.kind == EventKind::Send && effect.message == Some(kind));
        let monitor = world.monitor(mon);
        let new_step = |kind| Step { remarks: trigger.remarks(kind, event, world), ..Step::new(event, mon, kind) };
        let has_proposed = sent(Kind::Propose).is_some() || current_proposal(world, mon) == Some(event.id);

        let is_delayed =
            event.message == Some(Kind::Propose) && event.cause.is_some_and(|it| it.get() < self.first_event);
        if let Some(sender) = event.peer.filter(|_| is_delayed && (has_proposed || sent(Kind::Ack).is_some())) {
            let epoch = world.monitor(sender).elector.epoch();
            // Without the majority rule, the sender may have won the rounds that raised its epoch.
            let has_failed = !world.rules_off().contains(ElectionRule::Majority);
            let quorum_epoch = self.initial_quorum_epoch.filter(|quorum_epoch| has_failed && quorum_epoch + 1 < epoch);
            steps.push(Step { epoch, ..new_step(StepKind::DelayedProposal { quorum_epoch }) });
        }
        let assertion = effects().find(|effect| effect.kind == EventKind::Abort).and_then(Event::branch);
        let decision = assertion.map(Decision::Abort).or_else(|| decision(event, monitor, world));
        steps.extend(
            decision.map(StepKind::Decided).or_else(|| sent(Kind::Begin).map(|_| StepKind::Committing)).map(new_step),
        );
        if decision == Some(Decision::CommitMonmap) && event.branches().any(|branch| branch == Branch::Boot5a) {
            steps.push(new_step(StepKind::Decided(Decision::ExitAfterRemoval)));
        }
        if event.state == State::Probing && sent(Kind::Probe).is_some() {
            steps.push(new_step(trigger.probe_step(event, monitor)));
        }
        let is_slow = event.message == Some(Kind::Propose) && trigger.is_overdue && !is_delayed;
        let slow_remark = event.peer.filter(|_| is_slow).map(|sender| Remark::SlowProposal(sender, mon));
        if has_proposed {
            let mut step = new_step(StepKind::Proposed(trigger.proposal_reason(event, world)));
            step.remarks.extend(slow_remark);
            steps.push(step);
        }
        if let Some(ack) = sent(Kind::Ack) {
            // A monitor that has moved on can ack a proposal whose round is still open.
            let candidate = ack.peer.map(|peer| &world.monitor(peer).elector);
            let is_open =
                candidate.is_some_and(|it| it.electing_me() && it.participating() && it.epoch() == event.message_epoch);
            let late_ack = || {
                (trigger.is_overdue && !is_open)
                    .then(|| Step { epoch: event.message_epoch, ..new_step(StepKind::AckedLate) })
            };
            let remarks = Vec::from_iter(slow_remark);
            steps.extend(self.ack_step(event, ack, world).map(|step| Step { remarks, ..step }).or_else(late_ack));
        }
        if let Some(victory) = effects().find(|effect| effect.kind == EventKind::Victory) {
            let round = self.rounds.round(mon, world).filter(|_| event.message == Some(Kind::Ack));
            // Only a new monmap can cause a victory. Other decisions follow from it.
            let index = if decision == Some(Decision::CommitMonmap) { steps.len() } else { 0 };
            steps.insert(
                index,
                Step { epoch: victory.epoch, round, ..new_step(victory_step(victory, event, monitor, world)) },
            );
        }
        steps
    }

    /// Returns a step for an ack and for those that coincide with it, unless its round is already over.
    fn ack_step(&self, event: &Event, ack: &Event, world: &World) -> Option<Step> {
        let (voter, candidate) = (world.monitor(ack.mon?), ack.peer?);
        current_proposal(world, candidate)?;
        let round = self.rounds.round(candidate, world).filter(|round| round.epoch == ack.message_epoch)?;
        let acks = self.recent_acks.iter().filter(|it| (it.peer, it.message_epoch) == (ack.peer, round.epoch));
        let senders: MonSet = acks.filter_map(|ack| ack.mon).collect();
        let senders_where = |matches: &dyn Fn(VoteResult) -> bool| MonSet(senders.0 & round.mons_where(matches).0);
        let voters = senders_where(&VoteResult::has_acked);
        let is_blocked =
            |result| matches!(result, VoteResult::Undelivered(Kind::Ack, Obstruction::Cut | Obstruction::Filtered));
        let kind = StepKind::Acked {
            voters,
            blocked: senders_where(&is_blocked),
            strategy: voter.elector.modern().map_or(Strategy::Classic, |elector| elector.logic.strategy),
            is_ignored: !world.monitor(candidate).elector.participating(),
        };
        (!voters.is_empty()).then(|| Step {
            epoch: round.epoch,
            round: Some(round),
            ..Step::new(event, candidate, kind)
        })
    }

    /// Records a step unless it is irrelevant, and returns its index.
    fn add_step(&mut self, mut step: Step, event: &Event, world: &World) -> Option<usize> {
        let (mon, was_leader) = (event.mon?, event.state_before == State::Leader);
        match step.kind {
            StepKind::Won { .. } => {
                step.remarks
                    .extend(self.deposed_leader.take().filter(|leader| *leader != mon).map(Remark::SteppedDown));
                self.initial_quorum_epoch = None;
            }
            StepKind::Decided(Decision::CommitMonmap | Decision::MarkSiteDown(_) | Decision::MarkSiteUp)
                if world.monitor(mon).monmap.len() > 1 =>
            {
                step.remarks.push(Remark::NewMonmap)
            }
            StepKind::Decided(_) => {}
            // The rounds on the smaller side of a partition would interleave with those that can succeed.
            _ if !self.is_on_main_side(world, mon) => {
                let has_stepped_down = was_leader && event.state != State::Leader;
                (has_stepped_down || matches!(event.kind, EventKind::Boot | EventKind::Command)).then_some(())?;
                step.remarks.push(Remark::InMinority);
            }
            StepKind::DelayedProposal { .. } => {
                let is_same = |other: &Step| (other.kind, other.peer) == (step.kind, step.peer);
                if let Some(index) = self.steps.iter().position(is_same) {
                    return Some(index);
                }
            }
            StepKind::Proposed(_) | StepKind::Acked { .. } | StepKind::AckedLate => {
                if event.message == Some(Kind::ProbeReply) && step.cause.is_none() {
                    step.remarks.insert(0, Remark::EarlierProbe);
                }
                if was_leader && event.message == Some(Kind::Propose) {
                    self.deposed_leader = Some(mon);
                }
                step.remarks.extend(self.deposed_leader.map(Remark::SteppedDown));
            }
            _ => {}
        }
        let flights = world.wire().flying().filter(|flight| flight.sent_by > event.id && flight.message.from == mon);
        let first_arrival = flights.filter_map(|flight| flight.due).min().unwrap_or(event.at);
        self.steps.push(Step { moment: event.at + Span(first_arrival.since(event.at).0 * 2 / 3), ..step });
        Some(self.steps.len() - 1)
    }

    /// Records a step that describes the state of a monitor.
    fn add_state(&mut self, event: &Event, monitor: &Monitor, kind: StepKind, cause: Option<usize>) {
        self.steps.push(Step { epoch: monitor.elector.epoch(), cause, ..Step::new(event, monitor.id, kind) });
    }

    /// Records what the monitors are waiting for while the network is quiet.
    fn add_waits(&mut self, event: &Event, run: &Player) {
        let world = &run.world;
        let main_side: MonSet = world.by_addr().filter(|mon| self.is_on_main_side(world, *mon)).collect();
        let in_state = |state| {
            world.monitors().iter().filter(move |monitor| {
                monitor.state == state
                    && monitor.elector.participating()
                    && world.is_running(monitor.id)
                    && main_side.contains(monitor.id)
            })
        };
        let candidates = || in_state(State::Electing).filter(|monitor| monitor.elector.electing_me());
        let strength =
            |monitor: &&Monitor| (monitor.elector.voters().len(), monitor.elector.epoch(), Reverse(monitor.rank));
        let voter = in_state(State::Electing).find_map(|monitor| Some((monitor, acked_candidate(world, monitor.id)?)));
        let probing =
            in_state(State::Probing).filter(|monitor| monitor.rank.is_some() && !self.classifier.is_in_burst());
        let last_probe =
            |monitor: &Monitor| self.steps.iter().rposition(|it| it.mon == monitor.id && it.kind.is_probe());
        if let Some(strongest) = candidates().max_by_key(strength) {
            // The strongest candidate comes last, because its round is the one that matters next.
            for candidate in candidates().filter(|other| other.id != strongest.id).chain([strongest]) {
                let Some(round) = self.rounds.round(candidate.id, world) else { continue };
                let mut remarks = Vec::from_iter(self.deposed_leader.map(Remark::SteppedDown));
                // No conclusion explains the scores of a round that fails.
                let defector = self
                    .deposed_leader
                    .filter(|mon| round.voters().contains(*mon) && round.voters().len() < round.needed);
                remarks.extend(
                    defector.and_then(|mon| Some(Remark::LowerScore(mon, voter_penalty(run, candidate, mon)?))),
                );
                let kind = StepKind::Waiting {
                    timeout: candidate.options.mon_election_timeout,
                    is_strongest: candidate.id == strongest.id,
                    is_round_new: false,
                };
                self.steps.push(Step {
                    epoch: round.epoch,
                    round: Some(round),
                    remarks,
                    ..Step::new(event, candidate.id, kind)
                });
            }
        } else if let Some((monitor, candidate)) = voter {
            self.add_state(event, monitor, StepKind::AwaitingVictory { candidate }, None);
        } else if let Some(monitor) = probing.max_by_key(|monitor| (monitor.outside_quorum.len(), last_probe(monitor)))
        {
            let (found, needed) = (monitor.outside_quorum.len(), monitor.votes_needed());
            if found < needed {
                self.add_state(event, monitor, StepKind::FoundTooFew { found, needed }, last_probe(monitor));
            }
        }
    }

    /// Returns whether no message is about to arrive, and no vote in flight can still be counted.
    fn is_quiet(&self, world: &World) -> bool {
        !world.wire().flying().any(|flight| {
            let (kind, sender) = (flight.message.body.kind(), flight.message.from);
            let candidate = world.monitor(if kind == Kind::Ack { flight.to } else { sender });
            let timer = candidate.armed(Timer::Election).filter(|_| matches!(kind, Kind::Propose | Kind::Ack));
            let deadline = timer.map_or(world.now() + MIN_NOTABLE_DELAY, |timer| timer.at);
            is_non_periodic(kind)
                && flight.due <= Some(deadline)
                && world.is_running(flight.to)
                && self.is_on_main_side(world, sender)
        })
    }

    /// Returns whether a monitor is on the side of a partition that the episode is about: the side with a majority, the
    /// one that had the quorum, or else the one on which the actions took place. Without the majority rule, every side
    /// can elect a leader.
    fn is_on_main_side(&self, world: &World, mon: MonId) -> bool {
        if world.rules_off().contains(ElectionRule::Majority) {
            return true;
        }
        let (side, quorum) = (followed_side(world, None), self.initial_quorum);
        let has_majority =
            side.iter().filter(|mon| world.is_running(**mon)).count() >= world.monitor(mon).monmap.majority();
        let is_cut_off = |mon, group: MonSet| {
            !group.is_empty() && group.iter().all(|peer| world.wire().link(mon, peer).cut_by.is_some())
        };
        let mut outsiders = world.by_addr().filter(|it| !quorum.contains(*it) && world.is_running(*it));
        match has_majority {
            _ if is_cut_off(mon, quorum) && outsiders.all(|it| is_cut_off(it, quorum)) => false,
            true => side.contains(&mon),
            false => side.is_empty() || !quorum.is_empty() || !is_cut_off(mon, self.targets),
        }
    }
}
