//! Simulates a cluster without further actions until its outcome is known, and collects evidence for the cause.
//!
//! A state counts as the outcome once it has lasted for a quiet period, which is longer under the `connectivity`
//! strategy, whose scores drift slowly. A quorum needs less time if it has all running monitors, because none is left
//! to disturb it, or if a random fault is in force. A victory after two quiet periods means that elections are
//! repeating. Without `admit_outsider`, the forecast also waits for an ignored monitor to reach the quorum's epoch.

use super::boundaries::MAX_REPETITION_DISTANCE;
use super::conclusion::Outcome;
use super::fault::Fault;
use super::observer::is_cut_off;
use super::sync_loops::{has_undecided_sync, sync_loops_evident_at};
use crate::mon::paxos::Phase as PaxosPhase;
use crate::mon::{Branch, Kind, MonId, Monitor, Span, State, Strategy, Time, Timer};
use crate::player::Player;
use crate::player::episodes::fault::faults_in_force;
use crate::player::script::Timeline;
use crate::scenario::{Scenario, Scripted};
use crate::sim::{Action, Event, EventKind, MonSet, Trace, World, all_links};

/// The number of simulation steps after which the outcome is left undecided.
const MAX_STEPS: usize = 600_000;
// The following periods are multiples of the longest timeout, which is 10 s by default.
/// How long a quorum of all running monitors must last. No monitor is left to disturb it.
const FULL_QUORUM_TIMEOUTS: u64 = 2;
/// How long any other state must last.
const QUIET_TIMEOUTS: u64 = 6;
/// How long the first reactions take. Later events are evidence for a lasting cause.
const TRANSIENT_TIMEOUTS: u64 = 3;
/// How long to wait for a monitor that is counting up to the epoch of a quorum that ignores it.
const CATCH_UP_TIMEOUTS: u64 = 60;
/// Connection scores drift slowly, so the connectivity strategy gets this many times longer to settle.
const SCORE_DRIFT_FACTOR: u64 = 3;
/// The number of monmaps that a monitor must adopt from probe replies to count as switching between them. A monitor
/// that is catching up adopts only a few.
const MIN_MONMAP_SWITCHES: u32 = 20;

/// Returns the longest time for which a monitor waits before it reacts to a fault.
pub(super) fn longest_timeout(world: &World) -> Span {
    let timeouts = world.monitors().iter().flat_map(|Monitor { options, .. }| {
        [
            options.mon_lease.times_milli(options.mon_lease_ack_timeout_factor.max(options.mon_accept_timeout_factor)),
            options.mon_lease.times_milli(options.mon_lease_renew_interval_factor),
            options.mon_election_timeout.times_milli(2_000),
            options.mon_probe_timeout,
            options.mon_stretch_recovery_min_wait.times_milli(600),
        ]
    });
    let round_trips = all_links(world.monitors().len()).map(|(from, to)| {
        let (_, max_latency) = world.wire().latency_of(from, to);
        max_latency * 2
    });
    timeouts.chain(round_trips).max().unwrap_or_default()
}

pub(super) fn uses_scores(world: &World) -> bool {
    world.newest_map().is_some_and(|map| map.rules.strategy == Strategy::Connectivity)
}

/// Returns how long a cluster must go without a victory for its elections to count as over.
pub(crate) fn quiet_period(world: &World) -> Span {
    let period = longest_timeout(world) * QUIET_TIMEOUTS;
    if uses_scores(world) { period * SCORE_DRIFT_FACTOR } else { period }
}

/// Returns the faults that the coming repetitions of periodic actions leave in force.
pub(super) fn persistent_faults(run: &Player) -> Vec<Fault> {
    let mut world = run.world.clone();
    let mut faults = faults_in_force(&world);
    for entry in run.script()[run.applied_action_count()..].iter().take(MAX_REPETITION_DISTANCE) {
        if faults.is_empty() {
            break;
        }
        let result = world.act(&entry.action, 0, &mut Trace::off());
        if result.is_ok() {
            let remaining = faults_in_force(&world);
            faults.retain(|fault| remaining.contains(fault));
        }
    }
    faults
}

/// Returns whether a backward clock jump has made a running monitor's timer longer than `timeout`. The timers of
/// syncs and stretch mode do not count, because they can be that long without a jump.
fn has_delayed_timer(world: &World, timeout: Span) -> bool {
    world.by_addr().filter(|mon| world.process(*mon).jump.is_some() && world.is_running(*mon)).any(|mon| {
        let is_long = |timer: &Timer| matches!(timer, Timer::Sync | Timer::Recovery | Timer::OsdGrace);
        let timers = Timer::ALL.into_iter().filter(|timer| !is_long(timer));
        timers.filter_map(|timer| world.monitor(mon).armed(timer)).any(|armed| armed.length > timeout)
    })
}

/// Returns whether the quorum of `leader` has every monitor that is running and taking part in elections.
fn has_full_quorum(world: &World, leader: MonId) -> bool {
    let is_voter = |mon: &MonId| world.is_running(*mon) && world.monitor(*mon).elector.participating();
    world.by_addr().filter(is_voter).count() == world.monitor(leader).quorum.len()
}

/// Returns whether the running monitors outside the quorum of `leader` can neither reach it nor form their own.
fn is_quorum_isolated(world: &World, leader: MonId) -> bool {
    let leader = world.monitor(leader);
    let members: MonSet = world.resolve_ranks(leader, leader.quorum);
    let outsiders: MonSet = world.by_addr().filter(|mon| world.is_running(*mon) && !members.contains(*mon)).collect();
    outsiders.iter().all(|mon| is_cut_off(mon, members, world) && outsiders.len() < world.monitor(mon).votes_needed())
}

/// Returns whether there is no leader, and no running monitor still considers itself in quorum.
fn is_quorum_loss_detected(world: &World) -> bool {
    let is_unaware = |monitor: &Monitor| monitor.state.in_quorum() && world.is_running(monitor.id);
    world.leader().is_none() && !world.monitors().iter().any(is_unaware)
}

/// The parts of a cluster's state that a conclusion describes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct ClusterState {
    victories: u32,
    leaders: Leaders,
    membership: Membership,
}

/// The working leaders, and the progress of their updates.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Leaders {
    mons: MonSet,
    paxos_version_sum: u64,
    /// Whether any is recovering or committing.
    is_busy: bool,
}

/// The monitors that are up, and the newest monmap epoch. The faults in force depend on them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Membership {
    up: MonSet,
    monmap_epoch: u32,
}

impl ClusterState {
    fn new(run: &Player) -> Self {
        let world = &run.world;
        // Periodic updates are part of a steady state.
        let tracks_updates = run.timeline.next_at().is_none();
        let mut leaders = Leaders::default();
        for leader in world.serving_leaders() {
            leaders.mons.insert(leader.id);
            if tracks_updates {
                leaders.paxos_version_sum += leader.store.paxos.last_committed;
                leaders.is_busy |= leader.paxos.phase != PaxosPhase::Active;
            }
        }

        let membership = Membership {
            up: world.by_addr().filter(|mon| world.process(*mon).up).collect(),
            monmap_epoch: world.newest_map().map_or(0, |map| map.epoch),
        };
        Self { victories: world.victories(), leaders, membership }
    }

    const fn outcome(&self) -> Outcome {
        match self.leaders.mons.len() {
            0 => Outcome::NoQuorum,
            1 => Outcome::Quorum,
            _ => Outcome::SeveralLeaders,
        }
    }
}

/// What the monitors kept doing after their first reactions.
#[derive(Clone, Debug, Default)]
pub(super) struct Evidence {
    pub(crate) winners: MonSet,
    /// For each monitor, the winners whose quorum it ended by proposing from outside it.
    pub(crate) disrupted: Vec<MonSet>,
    /// The monitors that left a quorum after a timeout.
    pub(crate) timed_out: MonSet,
    /// For each candidate, the monitors that acked it.
    pub(crate) voters: Vec<MonSet>,
    /// The monitors whose proposals were dropped because of scores, stretch mode or a rule that is off.
    pub(crate) ignored: MonSet,
    /// The monitors that were told that they lack a required feature.
    pub(crate) too_old: MonSet,
}

#[derive(Clone, Debug)]
pub(crate) struct Forecast {
    pub(crate) run: Player,
    pub(super) evidence: Evidence,
    collects_evidence: bool,
    /// Whether chance can change the outcome later.
    pub(crate) is_random: bool,
    step_count: usize,
    max_steps: usize,
    start: Time,
    start_event: u32,
    catch_up_deadline: Time,
    /// The script index of the last action that is not an update.
    last_fault_index: Option<usize>,
    timeout: Span,
    quiet_period: Span,
    state: ClusterState,
    /// The last change of `state`, from which it must last. A pending reaction or a recurring fault also resets it.
    changed_at: Time,
    changed_event: u32,
    /// The last event that changed the [`Membership`].
    membership_event: u32,
    /// The time of the last victory, or the last change of the working leader.
    leader_changed_at: Time,
    leader_changed_event: u32,
    /// The first expiry of a probe or election timer since the last change, once no running monitor is in quorum.
    failed_round_event: Option<u32>,
    second_victory_event: Option<u32>,
    last_victory: Option<(MonId, MonSet)>,
    /// For each monitor, how often and when it last adopted the monmap in a probe reply.
    monmap_switches: Vec<(u32, Time)>,
}

impl Forecast {
    /// Starts a forecast for a copy of a run that has no actions left, other than periodic ones.
    pub(crate) fn new(run: Player) -> Self {
        let world = &run.world;
        let empty_sets = vec![MonSet::EMPTY; world.monitors().len()];
        Self {
            evidence: Evidence { disrupted: empty_sets.clone(), voters: empty_sets, ..Evidence::default() },
            collects_evidence: true,
            is_random: faults_in_force(world).iter().any(Fault::is_random),
            step_count: 0,
            max_steps: MAX_STEPS,
            start: world.now(),
            start_event: world.last_event(),
            catch_up_deadline: world.now() + longest_timeout(world) * CATCH_UP_TIMEOUTS,
            last_fault_index: run.script().iter().rposition(|entry| !matches!(entry.action, Action::Commit { .. })),
            timeout: longest_timeout(world),
            quiet_period: quiet_period(world),
            state: ClusterState::new(&run),
            changed_at: world.now(),
            changed_event: world.last_event(),
            membership_event: 0,
            leader_changed_at: world.now(),
            leader_changed_event: world.last_event(),
            failed_round_event: None,
            second_victory_event: None,
            last_victory: None,
            monmap_switches: vec![(0, Time::ZERO); world.monitors().len()],
            run,
        }
    }

    /// Starts a forecast that finds only the outcome. It is faster, because it traces no events to collect evidence.
    pub(crate) fn without_evidence(world: World, repetitions: Vec<Scripted>, max_steps: usize) -> Self {
        let timeline = Timeline { entries: repetitions, applied_count: 0, revision: 0, takeover: None };
        let run = Player::without_history(Scenario::of(0), world, timeline);
        Self { max_steps, collects_evidence: false, ..Self::new(run) }
    }

    /// Counts the time that the caller has already simulated: the episode began at `start`, and the cluster has been in
    /// its current state since `changed_at`.
    pub(crate) const fn backdate(&mut self, start: Time, changed_at: Time) {
        self.start = start;
        self.changed_at = changed_at;
        self.leader_changed_at = changed_at;
    }

    /// Takes one step of the simulation, or returns the outcome if it is known.
    pub(crate) fn step(&mut self) -> Option<Outcome> {
        if self.step_count == self.max_steps || self.run.is_full() {
            return Some(Outcome::Undecided);
        }
        if self.has_recurring_faults() {
            if let Some(outcome) = self.outcome_under_recurring_faults() {
                return Some(outcome);
            }
        } else if let Some(next_at) = self.run.next_at()
            && has_delayed_timer(&self.run.world, self.timeout)
        {
            // The reaction has yet to start.
            self.postpone_start(next_at);
        } else if self.run.next_at().is_none_or(|at| self.has_lasted_until(at)) {
            return Some(self.state.outcome());
        }

        let victories_before = self.state.victories;
        self.advance();

        let has_new_victory = self.state.victories > victories_before;
        if has_new_victory && self.run.now() > self.deadline() {
            return Some(Outcome::RepeatedElections);
        }
        None
    }

    fn outcome_under_recurring_faults(&self) -> Option<Outcome> {
        // Elections are repeating if there were two victories, and at least one came after the first reactions.
        if self.second_victory_event.is_some() && !self.evidence.winners.is_empty() {
            return Some(Outcome::RepeatedElections);
        }
        if self.run.now() <= self.deadline() {
            return None;
        }

        let is_steady = self.run.now().since(self.leader_changed_at) > self.quiet_period;
        Some(if is_steady { self.state.outcome() } else { Outcome::Undecided })
    }

    const fn postpone_start(&mut self, at: Time) {
        self.start = at;
        self.changed_at = at;
    }

    /// Takes one step of the simulation, and records its events and what they changed.
    fn advance(&mut self) {
        let had_recurring_faults = self.has_recurring_faults();
        self.step_count += 1;
        self.run.step_without_history();
        for index in 0..self.run.trace.events().len() {
            let event = self.run.trace.events()[index];
            self.record(&event);
        }

        let previous = self.state;
        self.state = ClusterState::new(&self.run);
        let world = &self.run.world;
        if previous != self.state || had_recurring_faults {
            self.changed_at = world.now();
            self.changed_event = world.last_event();
            self.failed_round_event = None;
        }
        if previous.victories != self.state.victories || previous.leaders != self.state.leaders {
            self.leader_changed_at = world.now();
            self.leader_changed_event = world.last_event();
        }
        if previous.membership != self.state.membership {
            self.membership_event = world.last_event();
            self.quiet_period = quiet_period(world);
        }
    }

    /// Returns the time of the last victory, or the last change of the working leaders.
    pub(super) const fn settled_at(&self) -> Time {
        self.leader_changed_at
    }

    /// Returns the monitors that are still switching between the monmaps of their peers when the forecast ends.
    pub(super) fn switching_monitors(&self) -> MonSet {
        let is_switching = |mon: &MonId| {
            let (count, last_at) = self.monmap_switches[mon.index()];
            count >= MIN_MONMAP_SWITCHES && self.run.now().since(last_at) < self.timeout
        };
        self.run.world.by_addr().filter(is_switching).collect()
    }

    /// Returns the time after which a victory means that the elections are repeating.
    fn deadline(&self) -> Time {
        self.start + self.quiet_period + self.quiet_period
    }

    /// Returns whether the periodic actions that are still to come include anything but updates.
    pub(crate) fn has_recurring_faults(&self) -> bool {
        self.last_fault_index.is_some_and(|index| index >= self.run.applied_action_count())
    }

    /// Returns whether the current state counts as lasting if nothing changes it before `at`.
    fn has_lasted_until(&self, at: Time) -> bool {
        let world = &self.run.world;
        let duration = at.since(self.changed_at);
        if duration > self.quiet_period {
            // A sync can outlast every other timeout.
            return !has_undecided_sync(world);
        }

        // A shorter time is enough for a quorum that no monitor is left to disturb. It is also enough under random
        // faults, because no wait would prove that the quorum lasts.
        if duration <= self.timeout * FULL_QUORUM_TIMEOUTS {
            return false;
        }
        let Some(leader) = world.serving() else { return false };
        if self.is_random || has_full_quorum(world, leader) {
            return true;
        }

        // Monitors that are cut off cannot change the outcome, so a longer wait would only add evidence about them.
        !self.collects_evidence && is_quorum_isolated(world, leader)
    }

    fn record(&mut self, event: &Event) {
        let Some(mon) = event.mon else { return };
        let world = &self.run.world;

        if event.kind == EventKind::Victory {
            if self.last_victory.is_some() {
                self.second_victory_event.get_or_insert(event.id.get());
            }
            let quorum = world.resolve_ranks(world.monitor(mon), event.quorum);
            self.last_victory = Some((mon, quorum));
        }

        if matches!(event.timer, Some(Timer::Probe | Timer::Election)) && is_quorum_loss_detected(world) {
            self.failed_round_event.get_or_insert(event.id.get());
        }

        if event.message == Some(Kind::ProbeReply) && event.branches().any(|branch| branch == Branch::Reply2) {
            let (count, last_at) = &mut self.monmap_switches[mon.index()];
            *count += 1;
            *last_at = event.at;
        }

        if event.branch() == Some(Branch::Propose5aOff) && event.at < self.catch_up_deadline {
            // The quorum has yet to react: it will once the sender's failed rounds have raised its epoch.
            self.postpone_start(event.at);
        }

        if event.at.since(self.start) >= self.timeout * TRANSIENT_TIMEOUTS {
            self.record_evidence(event, mon);
        }
    }

    fn record_evidence(&mut self, event: &Event, mon: MonId) {
        let evidence = &mut self.evidence;
        let left_quorum = event.state_before.in_quorum() && !event.state.in_quorum();
        match (event.kind, event.message, event.peer) {
            (EventKind::Victory, ..) => evidence.winners.insert(mon),
            (EventKind::Timer, ..) if left_quorum && event.state == State::Probing => evidence.timed_out.insert(mon),
            (EventKind::Send, Some(Kind::Ack), Some(candidate)) => evidence.voters[candidate.index()].insert(mon),
            (EventKind::Deliver, Some(Kind::Propose), Some(peer)) => {
                if left_quorum
                    && let Some((winner, quorum)) = self.last_victory
                    && !quorum.contains(peer)
                {
                    evidence.disrupted[peer.index()].insert(winner);
                } else if matches!(event.branch(), Some(Branch::AConn1 | Branch::AConn2 | Branch::Propose5aOff)) {
                    evidence.ignored.insert(peer);
                }
            }
            (EventKind::Deliver, ..) if event.branch() == Some(Branch::ProbeMissing) => evidence.too_old.insert(mon),
            _ => {}
        }
    }

    /// Returns the event by which a reader has seen the outcome: a working quorum, a failed round or a repetition.
    pub(crate) fn evident_at(&self, outcome: Outcome) -> u32 {
        if self.has_recurring_faults() {
            return match outcome {
                Outcome::Quorum | Outcome::SeveralLeaders | Outcome::NoQuorum => self.leader_changed_event,
                Outcome::RepeatedElections | Outcome::Undecided => {
                    self.second_victory_event.unwrap_or(self.start_event)
                }
            };
        }

        match outcome {
            Outcome::Quorum | Outcome::SeveralLeaders => self.changed_event.max(sync_loops_evident_at(&self.run.world)),
            Outcome::NoQuorum => self.failed_round_event.unwrap_or(self.changed_event),
            Outcome::RepeatedElections | Outcome::Undecided => {
                self.second_victory_event.unwrap_or(self.changed_event).max(self.membership_event)
            }
        }
    }
}
