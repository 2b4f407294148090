//! Turns the events of a run into phases, one simulation step at a time.

use super::burst::{Burst, Step, Victory, is_non_periodic};
use super::{Phase, PhaseKind, followed_side};
use crate::mon::{Kind, MonId, Monitor, Span, State, Timer};
use crate::sim::{Event, EventKind, Flight, World};

/// The maximum duration of a burst (a period of continuous message traffic). A longer burst is split, to bound its
/// size.
const MAX_BURST_DURATION: Span = Span::from_secs(30);

/// The maximum time after an action, such as adding packet loss, within which a timeout is attributed to that action.
/// There is no limit for an action that blocked map updates.
const MAX_DETECTION_DELAY: Span = Span::from_secs(20);

/// The maximum number of phases kept. At this limit, the older half is evicted.
const MAX_PHASES: usize = 2_048;

/// The group of monitors that the phases describe: one side of a partition, or the whole cluster if `members` is empty.
#[derive(Clone, Copy)]
struct PartitionSide<'a> {
    world: &'a World,
    members: &'a [MonId],
}

impl<'a> PartitionSide<'a> {
    fn new(world: &'a World, followed_mon: Option<MonId>) -> Self {
        Self { world, members: followed_side(world, followed_mon) }
    }

    fn contains(self, mon: MonId) -> bool {
        self.members.is_empty() || self.members.contains(&mon)
    }

    /// Returns this side's messages in flight, except for leases, pings, and those held by a cut link or a pause.
    fn messages_in_flight(self) -> impl Iterator<Item = &'a Flight> {
        let is_relevant =
            move |flight: &&Flight| is_non_periodic(flight.message.body.kind()) && self.contains(flight.message.from);
        let is_deliverable = move |flight: &&Flight| self.world.process(flight.to).paused_by.is_none();
        let scheduled_messages = self.world.wire().scheduled_non_pings();
        scheduled_messages.filter(is_deliverable).filter(is_relevant)
    }

    /// Returns whether messages other than leases and pings are in flight, or the leader is writing an update to disk.
    fn is_busy(self) -> bool {
        // The counts rule out traffic without a look at each lease.
        let counts = self.world.wire().counts();
        let has_traffic = Kind::ALL.into_iter().any(|kind| is_non_periodic(kind) && counts[kind as usize] > 0);
        if has_traffic && self.messages_in_flight().next().is_some() {
            return true;
        }
        self.serving_leaders().any(|leader| leader.paxos.phase.is_writing())
    }

    /// Returns the events of this side's monitors.
    fn own_events(self, events: &[Event]) -> impl Iterator<Item = &Event> {
        events.iter().filter(move |event| event.mon.is_some_and(|mon| self.contains(mon)))
    }

    fn serving_leaders(self) -> impl Iterator<Item = &'a Monitor> {
        self.world.serving_leaders().filter(move |leader| self.contains(leader.id))
    }

    fn has_serving_leader(self) -> bool {
        self.serving_leaders().next().is_some()
    }

    /// Whether a running monitor is waiting for a timer before it tries again to join a quorum.
    fn has_waiting_monitor(self) -> bool {
        self.world.monitors().iter().any(|monitor| {
            matches!(monitor.state, State::Probing | State::Synchronizing | State::Electing)
                && self.contains(monitor.id)
                && monitor.elector.participating()
                && self.world.process(monitor.id).paused_by.is_none()
        })
    }

    fn steady_phase_kind(self) -> PhaseKind {
        if self.has_serving_leader() { PhaseKind::Quorum } else { PhaseKind::Blocked }
    }
}

/// Builds the list of phases incrementally from a run's events.
#[derive(Clone, Debug)]
pub(in crate::player) struct PhaseClassifier {
    /// The phases that precede the burst in progress.
    phases: Vec<Phase>,
    burst: Option<Burst>,
    /// The step of the latest action since the last burst of messages. A later timeout may be attributed to it.
    last_action_step: Option<Step>,
    followed_mon: Option<MonId>,
}

impl PhaseClassifier {
    pub(crate) fn new(world: &World, followed_mon: Option<MonId>) -> Self {
        let start = Step { first_event: world.last_event(), at: world.now() };
        let initial_phase = start.to_phase(PartitionSide::new(world, followed_mon).steady_phase_kind());
        Self { phases: vec![initial_phase], burst: None, last_action_step: None, followed_mon }
    }

    /// Discards everything after the phase at `index`, which must be steady.
    pub(crate) fn rewind_to(&mut self, index: usize) {
        self.phases.truncate(index + 1);
        self.phases[index].end = None;
        self.burst = None;
        self.last_action_step = None;
    }

    /// Returns the phases so far, including provisional phases for the burst in progress.
    pub(crate) fn phases(&self) -> Vec<Phase> {
        let mut phases = self.phases.clone();
        if let Some(burst) = &self.burst {
            append_burst(&mut phases, burst);
        }
        phases
    }

    pub(crate) const fn is_in_burst(&self) -> bool {
        self.burst.is_some()
    }

    /// Returns the kind of the current phase, unless messages are in flight.
    pub(crate) fn idle_kind(&self) -> Option<PhaseKind> {
        if self.is_in_burst() {
            return None;
        }
        self.phases.last().map(|phase| phase.kind)
    }

    /// Returns whether at least `count` phases start after the event `event_id`.
    pub(crate) fn has_phases_after(&self, event_id: u32, count: usize) -> bool {
        self.phases.len().checked_sub(count).is_some_and(|index| self.phases[index].first_event > event_id)
    }

    /// Evicts the older half of the phases once there are `MAX_PHASES`. Returns the earliest event that the player can
    /// then seek to without the phases being rebuilt.
    pub(crate) fn evict_old_phases(&mut self) -> Option<u32> {
        if self.phases.len() < MAX_PHASES {
            return None;
        }
        self.phases.drain(..MAX_PHASES / 2);
        Some(self.phases[MAX_PHASES / 16].first_event)
    }

    /// Updates the phases with the events of one simulation step. `world` is the state after that step.
    pub(crate) fn process_step(&mut self, events: &[Event], world: &World) {
        let Some(first_event) = events.first() else { return };
        let step = Step { first_event: first_event.id.get(), at: first_event.at };
        let side = PartitionSide::new(world, self.followed_mon);

        if self.burst.as_ref().is_some_and(|burst| step.at.since(burst.start.at) > MAX_BURST_DURATION) {
            self.close_burst();
        }

        let is_busy = side.is_busy();
        if self.burst.is_none() {
            if !is_busy && !self.has_election_activity(first_event, events, side) {
                self.process_idle_step(first_event, step, side);
                return;
            }
            self.open_burst(first_event, step, side);
        }

        for event in side.own_events(events) {
            self.process_event(event, step, world);
        }

        if is_busy {
            self.track_victory_delivery(step, side);
        } else {
            self.close_burst();
            self.start_idle_phase(step, side);
        }
    }

    /// Returns whether the events of a step, which begin with `trigger`, start a round or include a victory.
    fn has_election_activity(&self, trigger: &Event, events: &[Event], side: PartitionSide<'_>) -> bool {
        // Do not start a round for a probe retry that reaches no peer, because an isolated monitor retries forever.
        let is_probe_retry =
            trigger.timer == Some(Timer::Probe) && self.phases.last().is_some_and(|phase| phase.kind.is_steady());
        side.own_events(events)
            .any(|event| event.kind == EventKind::Victory || (starts_round(event) && !is_probe_retry))
    }

    /// Records the first step after a victory in which no victory message is in flight.
    fn track_victory_delivery(&mut self, step: Step, side: PartitionSide<'_>) {
        if let Some(burst) = &mut self.burst
            && let Some(victory) = &mut burst.victory
            && victory.last_delivery_step.is_none()
            && step > victory.step
            && side.messages_in_flight().all(|flight| flight.message.body.kind() != Kind::Victory)
        {
            victory.last_delivery_step = Some(step);
        }
    }

    fn process_event(&mut self, event: &Event, step: Step, world: &World) {
        let is_election_event = event.kind == EventKind::Victory || starts_round(event);
        let has_victory = self.burst.as_ref().is_some_and(|burst| burst.victory.is_some());
        // A burst describes at most one victory, so the next election gets its own.
        if is_election_event && has_victory {
            self.close_burst();
        }

        let burst = self.burst.get_or_insert_with(|| Burst::new(step));
        if is_election_event {
            burst.is_quorum_undisturbed = false;
        }

        let Some(mon) = event.mon else { return };
        let rank_of = |monitor| world.monitor(monitor).rank.map_or(u8::MAX, |rank| rank.0);
        match (event.kind, event.message, event.peer) {
            (EventKind::Victory, ..) => {
                burst.victory = Some(Victory { step, winner: mon, epoch: event.epoch, last_delivery_step: None });
            }
            (EventKind::Send, Some(Kind::Ack), Some(candidate)) => {
                burst.record_candidate(candidate, rank_of(candidate), event.message_epoch, Some(mon), step);
            }
            // Messages that follow the victory belong to its Victory and Recover phases, and start no other.
            (EventKind::Send, Some(kind), _) if burst.victory.is_none() => {
                burst.record_message(kind, step);
                if kind == Kind::Propose {
                    burst.record_candidate(mon, rank_of(mon), event.message_epoch, None, step);
                }
            }
            _ => {}
        }
    }

    fn open_burst(&mut self, trigger: &Event, step: Step, side: PartitionSide<'_>) {
        if let Some((monitor, timer)) = detecting_timeout(trigger) {
            self.add_detect_phase(monitor, timer, step);
        }
        self.last_action_step = None;

        let burst = self.burst.insert(Burst::new(step));
        burst.is_quorum_undisturbed = side.has_serving_leader() && !side.has_waiting_monitor();
        // Also record the messages already in flight: healing a link releases queued messages without new send events.
        for flight in side.messages_in_flight() {
            burst.record_message(flight.message.body.kind(), step);
        }
    }

    /// Records the time between a fault and its timeout as a Detect phase.
    fn add_detect_phase(&mut self, monitor: MonId, timer: Timer, timeout_step: Step) {
        if let Some(fault_step) = self.find_fault_step(timeout_step) {
            let phase = Phase { timeout: Some((monitor, timer)), ..fault_step.to_phase(PhaseKind::Detect) };
            append_phase(&mut self.phases, phase);
        }
    }

    /// Returns the step of the fault to which a timeout is attributed, if any.
    fn find_fault_step(&self, timeout_step: Step) -> Option<Step> {
        let last_phase = self.phases.last()?;
        match last_phase.kind {
            PhaseKind::Blocked => Some(Step::start_of(last_phase)),
            // Take the latest action as the fault, because a fault such as packet loss does not start a Blocked phase.
            PhaseKind::Quorum => {
                self.last_action_step.filter(|action| timeout_step.at.since(action.at) <= MAX_DETECTION_DELAY)
            }
            _ => None,
        }
    }

    fn close_burst(&mut self) {
        if let Some(burst) = self.burst.take() {
            append_burst(&mut self.phases, &burst);
        }
    }

    /// Handles a step in which no election or update messages are in flight.
    fn process_idle_step(&mut self, trigger: &Event, step: Step, side: PartitionSide<'_>) {
        if trigger.kind == EventKind::User {
            self.last_action_step = Some(step);
        }
        self.start_idle_phase(step, side);
    }

    /// Starts a Wait or steady phase, unless it is already current.
    fn start_idle_phase(&mut self, step: Step, side: PartitionSide<'_>) {
        let Some(&last_phase) = self.phases.last() else { return };
        let is_election_in_progress = matches!(last_phase.kind, PhaseKind::Propose | PhaseKind::Vote | PhaseKind::Wait);
        let has_waiting_monitor = side.has_waiting_monitor();

        let phase = if has_waiting_monitor && is_election_in_progress {
            // The election is waiting for a timer, and keeps its candidate.
            Phase { candidate: last_phase.candidate, epoch: last_phase.epoch, ..step.to_phase(PhaseKind::Wait) }
        } else if has_waiting_monitor && !side.has_serving_leader() && !last_phase.kind.is_steady() {
            // A burst has ended without a quorum, and a monitor will try again. If a quorum is serving, a monitor that
            // was left out or is only probing does not start a Wait phase.
            step.to_phase(PhaseKind::Wait)
        } else {
            step.to_phase(side.steady_phase_kind())
        };

        if phase.kind != last_phase.kind {
            append_phase(&mut self.phases, phase);
        }
    }
}

/// Returns the monitor and the timer if the event is a timeout that detects a fault: the timer is one that watches for
/// silent peers, and it changed the monitor's state.
fn detecting_timeout(event: &Event) -> Option<(MonId, Timer)> {
    let (EventKind::Timer, Some(monitor), Some(timer)) = (event.kind, event.mon, event.timer) else {
        return None;
    };
    let watches_peers =
        matches!(timer, Timer::LeaseTimeout | Timer::LeaseAck | Timer::Collect | Timer::Accept | Timer::Ping);
    (watches_peers && event.state != event.state_before).then_some((monitor, timer))
}

/// Whether the event sends a message that belongs to the start of an election.
fn starts_round(event: &Event) -> bool {
    event.kind == EventKind::Send && matches!(event.message, Some(Kind::Probe | Kind::Propose | Kind::Ack))
}

fn append_burst(phases: &mut Vec<Phase>, burst: &Burst) {
    for phase in burst.phases() {
        append_phase(phases, phase);
    }
}

/// Adds a phase, ends the previous one, and numbers the round.
fn append_phase(phases: &mut Vec<Phase>, mut phase: Phase) {
    // Drop phases that would start and end in the same step, because they could never be shown.
    while phases.last().is_some_and(|last| last.first_event >= phase.first_event) {
        phases.pop();
    }

    if let Some(last) = phases.last_mut() {
        let is_standalone = |kind: PhaseKind| kind.is_steady() || kind == PhaseKind::Commit;
        // The phases of a round occur in the order of `PhaseKind`, so going back means that another one has begun.
        let is_new_round = phase.kind <= last.kind || is_standalone(phase.kind) || is_standalone(last.kind);
        phase.round = last.round + u32::from(is_new_round);
        last.end = Some(phase.start);
    }
    phases.push(phase);
}
