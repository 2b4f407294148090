//! Derives possible steps from the events of a run, and links each to the step that caused it.

use std::cmp::Reverse;

use super::narrative::MIN_NOTABLE_DELAY;
use super::reasons::{Trigger, decision, victory_step};
use super::scores::voter_penalty;
use super::step::{Decision, Remark, Step, StepKind};
use super::voters::VoterTracker;
use super::votes::{Obstruction, Round, RoundTracker, VoteResult, acked_candidate, current_proposal};
use crate::mon::{Branch, ElectionRule, Kind, MonId, Monitor, State, Strategy, Time, Timer};
use crate::player::Player;
use crate::player::phases::reader::PhaseClassifier;
use crate::player::phases::{PhaseKind, followed_side, is_non_periodic};
use crate::sim::{Event, EventId, EventKind, Flight, MonSet, World};

#[derive(Clone, Debug)]
pub(super) struct Observer {
    pub(crate) classifier: PhaseClassifier,
    /// Every possible step, in order.
    pub(crate) steps: Vec<Step>,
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
    pub(crate) fn new(world: &World, first_event: u32) -> Self {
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
    pub(crate) fn step(&mut self, run: &mut Player) {
        if run.world.last_event() < self.first_event {
            self.record_initial_quorum(&run.world);
        }
        let is_redundant = is_next_action_redundant(run);
        let old_leader = run.world.leader();
        let was_in_burst = self.classifier.is_in_burst();
        let trigger = Trigger::peek(&run.world, &self.voters).unwrap_or_default();

        run.step_without_history();
        let world = &run.world;
        let events = run.trace.events();
        self.classifier.process_step(events, world);
        let Some(first) = events.first() else { return };

        // Read a round that timed out before the next proposal replaces it.
        let expired_round = match first.mon {
            Some(mon) if first.timer.is_some() && trigger.ends_round => self.rounds.round(mon, world),
            _ => None,
        };
        for event in events {
            self.rounds.record(event, world);
            self.voters.record(event);
        }
        if world.last_event() < self.first_event {
            return;
        }

        self.update_recent_acks(first.at, events);
        let first_new_index = self.steps.len();
        if first.kind == EventKind::User {
            self.add_action(first, events, is_redundant, world);
        }
        for event in events.iter().filter(|event| event.message.is_none_or(is_non_periodic)) {
            let steps = self.steps_of(event, events, trigger, world);
            self.add_chain(steps, event, expired_round.as_ref(), world);
        }

        let last_new_step = self.steps[first_new_index..].last();
        // Steps are sorted by event, so a step about the resulting state shares the event of the last new step.
        let state_event = Event { id: last_new_step.map_or(first.id, |step| step.event), ..*first };
        let has_activity = last_new_step.is_some() || self.is_main_side_traffic(first, world);
        if let Some(leader) = world.leader()
            && old_leader != Some(leader)
        {
            self.add_state(&state_event, world.monitor(leader), StepKind::Recovering, None);
        } else if self.may_start_wait(has_activity, was_in_burst) && self.is_quiet(world) {
            self.add_waits(&state_event, run);
        }
    }

    fn record_initial_quorum(&mut self, world: &World) {
        self.initial_quorum_epoch = world.leader().map(|leader| world.monitor(leader).elector.epoch());

        let members = world.monitors().iter().filter(|monitor| monitor.state.in_quorum());
        self.initial_quorum = match members.max_by_key(|monitor| monitor.elector.epoch()) {
            Some(latest) => world.resolve_ranks(latest, latest.quorum),
            None => MonSet::EMPTY,
        };
    }

    fn update_recent_acks(&mut self, now: Time, events: &[Event]) {
        let old_ack_count = self.recent_acks.partition_point(|ack| now.since(ack.at) >= MIN_NOTABLE_DELAY);
        self.recent_acks.drain(..old_ack_count);
        self.recent_acks.extend(events.iter().filter(|event| is_send(event, Kind::Ack)));
    }

    /// Records an action's target, and a step for the action unless it starts an election at once.
    fn add_action(&mut self, action: &Event, events: &[Event], is_redundant: bool, world: &World) {
        if let Some(mon) = action.mon {
            self.targets.insert(mon);
        }
        if events.iter().any(|event| is_send(event, Kind::Propose)) {
            return;
        }

        let kind = if is_redundant
            && events.len() == 1
            && let Some(index) = action.script_index()
        {
            StepKind::NoEffect(index)
        } else {
            StepKind::Undetected(world.by_addr().filter(|mon| world.monitor(*mon).state.in_quorum()).collect())
        };
        self.steps.push(Step::new(action, action.mon.unwrap_or_default(), kind));
    }

    /// Records the steps of one event, each as the cause of the next.
    fn add_chain(&mut self, steps: Vec<Step>, event: &Event, expired_round: Option<&Round>, world: &World) {
        let mut cause = self.origin_of(event.cause);
        for mut step in steps {
            step.cause = cause;
            if step.kind.can_end_round() && step.round.is_none() {
                step.round = expired_round.cloned();
            }
            if let Some(index) = self.add_step(step, event, world) {
                cause = Some(index);
            }
        }

        if let Some(index) = cause {
            self.origins.push((event.id, index));
        }
    }

    fn is_main_side_traffic(&self, event: &Event, world: &World) -> bool {
        event.message.is_some_and(is_non_periodic) && event.mon.is_some_and(|mon| self.is_on_main_side(world, mon))
    }

    /// Returns whether the latest simulation step can have left the monitors in a new wait. `has_activity` means that
    /// it added a step, or involved a non-periodic message on the main side.
    fn may_start_wait(&self, has_activity: bool, was_in_burst: bool) -> bool {
        match self.classifier.idle_kind() {
            // Messages are in flight, but they may be too slow to matter.
            None => has_activity,
            Some(PhaseKind::Wait) => has_activity || was_in_burst,
            Some(_) => false,
        }
    }

    fn origin_of(&self, event: Option<EventId>) -> Option<usize> {
        let position = self.origins.binary_search_by_key(&event?, |(id, _)| *id).ok()?;
        let (_, step_index) = self.origins[position];
        Some(step_index)
    }

    /// Returns the steps that a monitor took in one event, in the order of their causes.
    fn steps_of(&self, event: &Event, events: &[Event], trigger: Trigger, world: &World) -> Vec<Step> {
        let mut steps = Vec::new();
        let Some(mon) = event.mon else { return steps };
        if !event.kind.is_handled() {
            return steps;
        }
        let input = Input { event, mon, events, trigger, world };
        let monitor = world.monitor(mon);
        let has_proposed = input.sent(Kind::Propose).is_some() || current_proposal(world, mon) == Some(event.id);
        let ack = input.sent(Kind::Ack);

        // A proposal from before the episode has no step that could be the cause of a reaction, so it gets its own. A
        // later one that was slow only gets a remark.
        let mut slow_remark = None;
        if let (Some(Kind::Propose), Some(sender)) = (event.message, event.peer) {
            let predates_episode = event.cause.is_some_and(|cause| cause.get() < self.first_event);
            if predates_episode && (has_proposed || ack.is_some()) {
                steps.push(self.delayed_proposal_step(&input, sender));
            } else if !predates_episode && trigger.is_overdue {
                slow_remark = Some(Remark::SlowProposal(sender, mon));
            }
        }

        let decision = input.decision();
        input.add_decision_steps(decision, &mut steps);

        if event.state == State::Probing && input.sent(Kind::Probe).is_some() {
            steps.push(input.step(trigger.probe_step(event, monitor)));
        }
        if has_proposed {
            let mut step = input.step(StepKind::Proposed(trigger.proposal_reason(event, world)));
            step.remarks.extend(slow_remark);
            steps.push(step);
        }
        if let Some(ack) = ack {
            match self.ack_step(event, ack, world) {
                Some(step) => steps.push(Step { remarks: Vec::from_iter(slow_remark), ..step }),
                None => steps.extend(input.late_ack_step(ack)),
            }
        }

        if let Some(victory) = input.effect(EventKind::Victory) {
            let kind = victory_step(victory, event, monitor, world);
            let round = if event.message == Some(Kind::Ack) { self.rounds.round(mon, world) } else { None };
            // Only a new monmap can cause a victory. Other decisions follow from it.
            let index = if decision == Some(Decision::CommitMonmap) { steps.len() } else { 0 };
            steps.insert(index, Step { epoch: victory.epoch, round, ..input.step(kind) });
        }
        steps
    }

    fn delayed_proposal_step(&self, input: &Input, sender: MonId) -> Step {
        let epoch = input.world.monitor(sender).elector.epoch();
        // Without the majority rule, the sender may have won the rounds that raised its epoch.
        let needs_majority = !input.world.rules_off().contains(ElectionRule::Majority);
        // The first round after a quorum has the next epoch, so only a later epoch shows that a round has failed.
        let quorum_epoch = self.initial_quorum_epoch.filter(|quorum_epoch| needs_majority && quorum_epoch + 1 < epoch);
        Step { epoch, ..input.step(StepKind::DelayedProposal { quorum_epoch }) }
    }

    /// Returns a step for an ack and for those that coincide with it, unless its round is already over.
    fn ack_step(&self, event: &Event, ack: &Event, world: &World) -> Option<Step> {
        let voter = world.monitor(ack.mon?);
        let candidate = ack.peer?;
        // Only a monitor that is still a candidate has a current proposal.
        current_proposal(world, candidate)?;
        let round = self.rounds.round(candidate, world).filter(|round| round.epoch == ack.message_epoch)?;

        let acks = self.recent_acks.iter().filter(|other| other.peer == ack.peer && other.message_epoch == round.epoch);
        let senders: MonSet = acks.filter_map(|ack| ack.mon).collect();
        let voters = senders.intersection(round.mons_where(&VoteResult::has_acked));
        if voters.is_empty() {
            return None;
        }

        let is_blocked =
            |result| matches!(result, VoteResult::Undelivered(Kind::Ack, Obstruction::Cut | Obstruction::Filtered));
        let kind = StepKind::Acked {
            voters,
            blocked: senders.intersection(round.mons_where(&is_blocked)),
            strategy: voter.elector.modern().map_or(Strategy::Classic, |elector| elector.logic.strategy),
            is_ignored: !world.monitor(candidate).elector.participating(),
        };
        Some(Step { epoch: round.epoch, round: Some(round), ..Step::new(event, candidate, kind) })
    }

    /// Records a step unless it is irrelevant, and returns its index.
    fn add_step(&mut self, mut step: Step, event: &Event, world: &World) -> Option<usize> {
        let mon = event.mon?;
        let was_leader = event.state_before == State::Leader;
        match step.kind {
            StepKind::Won { .. } => {
                if let Some(leader) = self.deposed_leader
                    && leader != mon
                {
                    step.remarks.push(Remark::SteppedDown(leader));
                }
                self.deposed_leader = None;
                self.initial_quorum_epoch = None;
            }
            // The remark announces probes and an election, but a single monitor has no peers to ask.
            StepKind::Decided(Decision::CommitMonmap | Decision::MarkSiteDown(_) | Decision::MarkSiteUp)
                if world.monitor(mon).monmap.len() > 1 =>
            {
                step.remarks.push(Remark::NewMonmap)
            }
            StepKind::Decided(_) => {}
            // The rounds on the smaller side of a partition would interleave with those that can succeed.
            _ if !self.is_on_main_side(world, mon) => {
                let has_stepped_down = was_leader && event.state != State::Leader;
                let is_caused_by_action = matches!(event.kind, EventKind::Boot | EventKind::Command);
                if !has_stepped_down && !is_caused_by_action {
                    return None;
                }
                step.remarks.push(Remark::InMinority);
            }
            // One step covers all the delayed proposals of a sender.
            StepKind::DelayedProposal { .. } => {
                let is_same = |other: &Step| other.kind == step.kind && other.peer == step.peer;
                if let Some(index) = self.steps.iter().position(is_same) {
                    return Some(index);
                }
            }
            StepKind::Proposed(_) | StepKind::Acked { .. } | StepKind::AckedLate => {
                // A reply without a cause among the steps answers a probe from before the episode.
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

        self.steps.push(Step { moment: moment_in_flight(event, mon, world), ..step });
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

        let candidates = in_state(State::Electing).filter(|monitor| monitor.elector.electing_me());
        let strength =
            |monitor: &&Monitor| (monitor.elector.voters().len(), monitor.elector.epoch(), Reverse(monitor.rank));
        if let Some(strongest) = candidates.clone().max_by_key(strength) {
            // The strongest candidate comes last, because its round is the one that matters next.
            for candidate in candidates.filter(|other| other.id != strongest.id) {
                self.add_candidate_wait(event, candidate, false, run);
            }
            self.add_candidate_wait(event, strongest, true, run);
            return;
        }

        for voter in in_state(State::Electing) {
            if let Some(candidate) = acked_candidate(world, voter.id) {
                self.add_state(event, voter, StepKind::AwaitingVictory { candidate }, None);
                return;
            }
        }

        if !self.classifier.is_in_burst() {
            let probing = in_state(State::Probing).filter(|monitor| monitor.rank.is_some());
            self.add_probing_wait(event, probing);
        }
    }

    fn add_candidate_wait(&mut self, event: &Event, candidate: &Monitor, is_strongest: bool, run: &Player) {
        let Some(round) = self.rounds.round(candidate.id, &run.world) else { return };

        let mut remarks = Vec::new();
        if let Some(leader) = self.deposed_leader {
            remarks.push(Remark::SteppedDown(leader));
            // No conclusion explains the scores of a round that fails.
            let voters = round.voters();
            if voters.contains(leader)
                && voters.len() < round.needed
                && let Some(penalty) = voter_penalty(run, candidate, leader)
            {
                remarks.push(Remark::LowerScore(leader, penalty));
            }
        }

        let timeout = candidate.options.mon_election_timeout;
        let kind = StepKind::Waiting { timeout, is_strongest, is_round_new: false };
        self.steps.push(Step {
            epoch: round.epoch,
            round: Some(round),
            remarks,
            ..Step::new(event, candidate.id, kind)
        });
    }

    /// Records a step for the `probing` monitor that has found the most peers, if they are too few.
    fn add_probing_wait<'a>(&mut self, event: &Event, probing: impl Iterator<Item = &'a Monitor>) {
        let last_probe =
            |monitor: &Monitor| self.steps.iter().rposition(|step| step.mon == monitor.id && step.kind.is_probe());
        let best = probing.max_by_key(|monitor| (monitor.outside_quorum.len(), last_probe(monitor)));
        let Some(monitor) = best else { return };

        let found = monitor.outside_quorum.len();
        let needed = monitor.votes_needed();
        if found < needed {
            self.add_state(event, monitor, StepKind::FoundTooFew { found, needed }, last_probe(monitor));
        }
    }

    /// Returns whether no message is about to arrive, and no vote in flight can still be counted.
    fn is_quiet(&self, world: &World) -> bool {
        !world.wire().scheduled_non_pings().any(|flight| {
            is_non_periodic(flight.message.body.kind())
                && flight.due.is_none_or(|due| due <= arrival_deadline(flight, world))
                && world.is_running(flight.to)
                && self.is_on_main_side(world, flight.message.from)
        })
    }

    /// Returns whether a monitor is on the side of a partition that the episode is about: the side with a majority, the
    /// one that had the quorum, or else the one on which the actions took place. Without the majority rule, every side
    /// can elect a leader.
    fn is_on_main_side(&self, world: &World, mon: MonId) -> bool {
        if world.rules_off().contains(ElectionRule::Majority) {
            return true;
        }

        // If all other running monitors are cut off from the initial quorum, they are not on the main side.
        let quorum = self.initial_quorum;
        let mut outsiders = world.by_addr().filter(|other| !quorum.contains(*other) && world.is_running(*other));
        if is_cut_off(mon, quorum, world) && outsiders.all(|outsider| is_cut_off(outsider, quorum, world)) {
            return false;
        }

        let side = followed_side(world, None);
        let running_count = side.iter().filter(|member| world.is_running(**member)).count();
        if running_count >= world.monitor(mon).monmap.majority() {
            return side.contains(&mon);
        }

        // No side has a majority. The actions decide only if there is a partition, and there was no quorum.
        if side.is_empty() || !quorum.is_empty() {
            return true;
        }
        !is_cut_off(mon, self.targets, world)
    }
}

/// An event that a monitor handled.
struct Input<'a> {
    event: &'a Event,
    mon: MonId,
    /// All events of its simulation step.
    events: &'a [Event],
    trigger: Trigger,
    world: &'a World,
}

impl Input<'_> {
    fn effects(&self) -> impl Iterator<Item = &Event> {
        self.events.iter().filter(|effect| effect.cause == Some(self.event.id))
    }

    fn effect(&self, kind: EventKind) -> Option<&Event> {
        self.effects().find(|effect| effect.kind == kind)
    }

    fn sent(&self, kind: Kind) -> Option<&Event> {
        self.effects().find(|effect| is_send(effect, kind))
    }

    fn decision(&self) -> Option<Decision> {
        match self.effect(EventKind::Abort).and_then(Event::branch) {
            Some(assertion) => Some(Decision::Abort(assertion)),
            None => decision(self.event, self.world.monitor(self.mon), self.world),
        }
    }

    /// Adds the steps for `decision`. Without one, adds a step for the start of an update, if there is one.
    fn add_decision_steps(&self, decision: Option<Decision>, steps: &mut Vec<Step>) {
        if let Some(decision) = decision {
            steps.push(self.step(StepKind::Decided(decision)));
        } else if self.sent(Kind::Begin).is_some() {
            steps.push(self.step(StepKind::Committing));
        }

        // A monitor that commits its own removal exits in the same event.
        if decision == Some(Decision::CommitMonmap) && self.event.branches().any(|branch| branch == Branch::Boot5a) {
            steps.push(self.step(StepKind::Decided(Decision::ExitAfterRemoval)));
        }
    }

    fn step(&self, kind: StepKind) -> Step {
        let remarks = self.trigger.remarks(kind, self.event, self.world);
        Step { remarks, ..Step::new(self.event, self.mon, kind) }
    }

    /// Returns a step for `ack` if it answers a delayed proposal whose round is over.
    fn late_ack_step(&self, ack: &Event) -> Option<Step> {
        let epoch = self.event.message_epoch;
        // A monitor that has moved on can ack a proposal whose round is still open.
        let is_open = ack.peer.is_some_and(|candidate| {
            let elector = &self.world.monitor(candidate).elector;
            elector.electing_me() && elector.participating() && elector.epoch() == epoch
        });
        if is_open || !self.trigger.is_overdue {
            return None;
        }
        Some(Step { epoch, ..self.step(StepKind::AckedLate) })
    }
}

/// Returns whether the links from `mon` to all of `group` are cut. No monitor is cut off from an empty group.
pub(super) fn is_cut_off(mon: MonId, group: MonSet, world: &World) -> bool {
    !group.is_empty() && group.iter().all(|peer| world.wire().link(mon, peer).cut_by.is_some())
}

fn is_send(event: &Event, kind: Kind) -> bool {
    event.kind == EventKind::Send && event.message == Some(kind)
}

/// Returns whether an action is due next that asks for a state that the cluster is already in.
fn is_next_action_redundant(run: &Player) -> bool {
    let Some(next) = run.script().get(run.applied_action_count()) else { return false };
    Some(next.at) == run.next_at() && run.world.is_redundant(&next.action)
}

/// Returns the time at which the fastest message that `mon` sent after `event` is two thirds of the way.
fn moment_in_flight(event: &Event, mon: MonId, world: &World) -> Time {
    let flights =
        world.wire().scheduled_flights().filter(|flight| flight.sent_by > event.id && flight.message.from == mon);
    let first_arrival = flights.filter_map(|flight| flight.due).min().unwrap_or(event.at);
    event.at + first_arrival.since(event.at) * 2 / 3
}

/// Returns the time by which a message must arrive to matter: the end of its round, or else almost at once.
fn arrival_deadline(flight: &Flight, world: &World) -> Time {
    let election_timer = match flight.message.body.kind() {
        Kind::Propose => world.monitor(flight.message.from).armed(Timer::Election),
        Kind::Ack => world.monitor(flight.to).armed(Timer::Election),
        _ => None,
    };
    election_timer.map_or(world.now() + MIN_NOTABLE_DELAY, |timer| timer.at)
}
