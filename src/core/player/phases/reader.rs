//! Turns the events of a run into phases, one simulation step at a time.

use super::burst::{Burst, Step, Victory, is_non_periodic};
use super::{Phase, PhaseKind, followed_side};
use crate::mon::{Kind, MonId, Monitor, Span, State, Timer};
use crate::sim::network::Flight;
use crate::sim::{Event, EventKind, World};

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
        let is_moving =
            move |flight: &&Flight| flight.due.is_some() && self.world.process(flight.to).paused_by.is_none();
        self.world.wire().flying().filter(is_moving).filter(is_relevant)
    }

    /// Returns whether messages other than leases and pings are in flight, or the leader is writing an update to disk.
    fn is_busy(self) -> bool {
        // Check the counts first, because a large cluster always has hundreds of pings in flight.
        let has_traffic =
            Kind::ALL.into_iter().any(|kind| is_non_periodic(kind) && self.world.wire().counts()[kind as usize] > 0);
        has_traffic && self.messages_in_flight().next().is_some()
            || self.serving_leaders().any(|leader| leader.paxos.phase.is_writing())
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
    pub fn new(world: &World, followed_mon: Option<MonId>) -> Self {
        let start = Step { first_event: world.last_event(), at: world.now() };
        let initial_phase = start.to_phase(PartitionSide::new(world, followed_mon).steady_phase_kind());
        Self { phases: vec![initial_phase], burst: None, last_action_step: None, followed_mon }
    }

    /// Discards everything after the phase at `index`, which must be steady.
    pub fn rewind_to(&mut self, index: usize) {
        self.phases.truncate(index + 1);
        (self.phases[index].end, self.burst, self.last_action_step) = (None, None, None);
    }

    /// Returns the phases so far, including provisional phases for the burst in progress.
    pub fn phases(&self) -> Vec<Phase> {
        let mut phases = self.phases.clone();
        self.burst.iter().flat_map(Burst::phases).for_each(|phase| append_phase(&mut phases, phase));
        phases
    }

    pub const fn is_in_burst(&self) -> bool {
        self.burst.is_some()
    }

    /// Returns the kind of the current phase, unless messages are in flight.
    pub fn idle_kind(&self) -> Option<PhaseKind> {
        self.phases.last().filter(|_| !self.is_in_burst()).map(|phase| phase.kind)
    }

    /// Returns whether at least `count` phases start after the event `event_id`.
    pub fn has_phases_after(&self, event_id: u32, count: usize) -> bool {
        self.phases.len().checked_sub(count).is_some_and(|index| self.phases[index].first_event > event_id)
    }

    /// Evicts the older half of the phases once there are `MAX_PHASES`. Returns the earliest event that the player can
    /// then seek to without the phases being rebuilt.
    pub fn evict_old_phases(&mut self) -> Option<u32> {
        (self.phases.len() >= MAX_PHASES).then(|| {
            self.phases.drain(..MAX_PHASES / 2);
            self.phases[MAX_PHASES / 16].first_event
        })
    }

    /// Updates the phases with the events of one simulation step. `world` is the state after that step.
    pub fn process_step(&mut self, events: &[Event], world: &World) {
        let Some(first_event) = events.first() else { return };
        let step = Step { first_event: first_event.id.get(), at: first_event.at };
        let side = PartitionSide::new(world, self.followed_mon);
        if self.burst.as_ref().is_some_and(|burst| step.at.since(burst.start.at) > MAX_BURST_DURATION) {
            self.close_burst();
        }
        let is_busy = side.is_busy();
        let side_events = || events.iter().filter(|event| event.mon.is_some_and(|monitor| side.contains(monitor)));
        if self.burst.is_none() {
            // Do not start a round for a probe retry that reaches no peer, because an isolated monitor retries forever.
            let is_probe_retry = first_event.timer == Some(Timer::Probe)
                && self.phases.last().is_some_and(|phase| phase.kind.is_steady());
            if !is_busy
                && !side_events()
                    .any(|event| event.kind == EventKind::Victory || starts_round(event) && !is_probe_retry)
            {
                return self.process_idle_step(first_event, step, side);
            }
            self.open_burst(first_event, step, side);
        }
        side_events().for_each(|event| self.process_event(event, step, world));
        if !is_busy {
            self.close_burst();
            self.start_idle_phase(step, side);
        } else if let Some(victory) = self.burst.as_mut().and_then(|burst| burst.victory.as_mut())
            && victory.last_delivery_step.is_none()
            && side.messages_in_flight().all(|flight| flight.message.body.kind() != Kind::Victory)
        {
            victory.last_delivery_step = Some(step).filter(|step| *step > victory.step);
        }
    }

    fn process_event(&mut self, event: &Event, step: Step, world: &World) {
        let has_victory = self.burst.as_ref().is_some_and(|burst| burst.victory.is_some());
        if has_victory && (event.kind == EventKind::Victory || starts_round(event)) {
            self.close_burst();
        }
        let burst = self.burst.get_or_insert_with(|| Burst::new(step));
        burst.is_quorum_undisturbed &= event.kind != EventKind::Victory && !starts_round(event);
        let Some(mon) = event.mon else { return };
        let rank_of = |monitor| world.monitor(monitor).rank.map_or(u8::MAX, |rank| rank.0);
        match (event.kind, event.message, event.peer) {
            (EventKind::Victory, ..) => {
                burst.victory = Some(Victory { step, winner: mon, epoch: event.epoch, last_delivery_step: None });
            }
            (EventKind::Send, Some(Kind::Ack), Some(candidate)) => {
                burst.record_candidate(candidate, rank_of(candidate), event.message_epoch, Some(mon), step);
            }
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
        if let (EventKind::Timer, Some(monitor), Some(timer)) = (trigger.kind, trigger.mon, trigger.timer)
            && matches!(timer, Timer::LeaseTimeout | Timer::LeaseAck | Timer::Collect | Timer::Accept | Timer::Ping)
            && trigger.state != trigger.state_before
        {
            self.add_detect_phase(monitor, timer, step);
        }
        self.last_action_step = None;
        let burst = self.burst.insert(Burst::new(step));
        burst.is_quorum_undisturbed = side.has_serving_leader() && !side.has_waiting_monitor();
        // Also record the messages already in flight: healing a link releases queued messages without new send events.
        side.messages_in_flight().for_each(|flight| burst.record_message(flight.message.body.kind(), step));
    }

    /// Records the time between a fault and its timeout as a Detect phase.
    fn add_detect_phase(&mut self, monitor: MonId, timer: Timer, timeout_step: Step) {
        let fault_step = match self.phases.last() {
            Some(last) if last.kind == PhaseKind::Blocked => {
                Some(Step { first_event: last.first_event, at: last.start })
            }
            // Take the latest action as the fault, because a fault such as packet loss does not start a Blocked phase.
            Some(last) if last.kind == PhaseKind::Quorum => {
                self.last_action_step.filter(|action| timeout_step.at.since(action.at) <= MAX_DETECTION_DELAY)
            }
            _ => None,
        };
        if let Some(fault) = fault_step {
            append_phase(
                &mut self.phases,
                Phase { timeout: Some((monitor, timer)), ..fault.to_phase(PhaseKind::Detect) },
            );
        }
    }

    fn close_burst(&mut self) {
        let phases = self.burst.take().map(|burst| burst.phases());
        phases.into_iter().flatten().for_each(|phase| append_phase(&mut self.phases, phase));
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
        // While a quorum is serving, a monitor that was left out or is only probing does not start a Wait phase.
        let phase = if side.has_waiting_monitor()
            && (is_election_in_progress || !side.has_serving_leader() && !last_phase.kind.is_steady())
        {
            let (candidate, epoch) =
                if is_election_in_progress { (last_phase.candidate, last_phase.epoch) } else { (None, 0) };
            Phase { candidate, epoch, ..step.to_phase(PhaseKind::Wait) }
        } else {
            step.to_phase(side.steady_phase_kind())
        };
        if phase.kind != last_phase.kind {
            append_phase(&mut self.phases, phase);
        }
    }
}

/// Whether the event sends a message that belongs to the start of an election.
fn starts_round(event: &Event) -> bool {
    event.kind == EventKind::Send && matches!(event.message, Some(Kind::Probe | Kind::Propose | Kind::Ack))
}

/// Adds a phase, ends the previous one, and numbers the round.
fn append_phase(phases: &mut Vec<Phase>, mut phase: Phase) {
    // Drop phases that would start and end in the same step, because they could never be shown.
    while phases.last().is_some_and(|last| last.first_event >= phase.first_event) {
        phases.pop();
    }
    if let Some(last) = phases.last_mut() {
        let is_standalone = |kind: PhaseKind| kind.is_steady() || kind == PhaseKind::Commit;
        let starts_round = phase.kind <= last.kind || is_standalone(phase.kind) || is_standalone(last.kind);
        phase.round = last.round + u32::from(starts_round);
        last.end = Some(phase.start);
    }
    phases.push(phase);
}
