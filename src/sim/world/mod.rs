//! The state of the cluster and its network, and the event loop that advances it one queue entry at a time.

mod availability;
mod clocks;
mod effects;
mod query;
mod record;
mod start;
mod sync_attempts;

pub use clocks::{Jump, Skew};
pub use record::EventFilter;
pub use sync_attempts::SyncSetback;

use monscope_mon::branches::BRANCHES;
use monscope_mon::decision::Step;
use monscope_mon::effect::Outcome;
use monscope_mon::message::Body;
use monscope_mon::monmap::Site;
use monscope_mon::paxos::Phase;
use monscope_mon::{Branch, Input, Kind, MonId, Monitor, Rank, Span, State, Time, Timer};

use crate::invariants::{Checker, Violation};
use crate::limits::EventRate;
use crate::network::{Flight, Wire};
use crate::timeout_cause::RecentLosses;
use crate::{Event, EventId, EventKind, Payload, Property, Queue, Starts, Task, Trace, timeout_cause};
use availability::{OutageStats, StartupStats};
use clocks::PendingTimecheck;
use record::compact_path;
use sync_attempts::SyncAttempts;

/// The simulator's state for one monitor daemon: whether it is running, its timers, and its recent faults.
#[derive(Clone, Debug, Default)]
pub struct Process {
    /// Whether the process exists, even if it is paused.
    pub up: bool,
    pub paused_by: Option<EventId>,
    /// The time at which the process last started, ended, paused or resumed.
    pub since: Time,
    /// The event that last ended the process. Remains set after a restart.
    pub ended_by: Option<EventId>,
    /// The previous pause, and the time at which it ended.
    pub last_pause: Option<(EventId, Time)>,
    /// The `quorum exit` command that is keeping the monitor out of elections, if any.
    pub exited_by: Option<EventId>,
    /// The latest timeout that sent the monitor back to probing.
    pub gave_up_by: Option<EventId>,
    /// The latest clock jump that moved this process's timers.
    pub jump: Option<Jump>,
    pub syncs: SyncAttempts,
    pub(crate) starts: Starts,
    /// Whether the monitor starts as a monmap member, or has a stored monmap with its own epoch. A `boot` without
    /// arguments skips other monitors.
    pub(crate) is_member: bool,
    /// Whether the monitor's session has the execute capability, which election messages require.
    pub capable: bool,
    pub(super) started_at: Time,
    /// The timers, messages and other tasks that came due while the process was paused. They run when it resumes.
    pub(super) deferred_tasks: Vec<(Time, Task)>,
    /// The source rank of outgoing messages.
    source_rank: Option<Rank>,
    /// The SIGTERM that is pending while the process is paused.
    pub(super) terminated_by: Option<EventId>,
    timers: [Option<ArmedTimer>; Timer::ALL.len()],
    /// The commit that is queued for the disk.
    pending_write: Option<ArmedTimer>,
    /// The next time check, if the monitor is the leader.
    next_timecheck: Option<PendingTimecheck>,
    /// A bit set of the decision branches that this monitor has ever taken, indexed by `Branch`.
    taken_branches: [u64; BRANCHES.len().div_ceil(64)],
}

impl Process {
    const fn record_branch(&mut self, branch: Branch) {
        self.taken_branches[branch as usize / 64] |= 1 << (branch as usize % 64);
    }

    const fn has_taken(&self, branch: Branch) -> bool {
        self.taken_branches[branch as usize / 64] & (1 << (branch as usize % 64)) != 0
    }
}

/// A pending timer or disk write, and the event that started it.
#[derive(Clone, Copy, Debug)]
pub(super) struct ArmedTimer {
    token: u32,
    pub(super) armed_by: EventId,
    armed_at: Time,
}

/// The complete simulation state at one instant. A clone serves as a snapshot.
#[derive(Clone, Debug, Default)]
pub struct World {
    pub(super) now: Time,
    pub(super) monitors: Vec<Monitor>,
    mons_by_addr: Vec<MonId>,
    /// The location name of each `Site`: one entry per monitor, followed by locations added during the run.
    site_names: Vec<Option<String>>,
    /// Each monitor's starting rank. Non-members are numbered after the members.
    starting_ranks: Vec<Rank>,
    pub(super) processes: Vec<Process>,
    pub(super) wire: Wire,
    pub(super) queue: Queue,
    pub(super) recent_losses: RecentLosses,
    pub(super) checker: Checker,
    checks_invariants: bool,
    /// The quorum size below which a leader is not recognized as the cluster's. Needed only if monitors start with
    /// different monmaps, and otherwise 0.
    min_quorum_size: usize,
    /// The groups of the latest partition, which may since have been partly healed.
    pub(super) partition_groups: Vec<Vec<MonId>>,
    last_event_id: u32,
    event_rate: EventRate,
    next_token: u32,
    /// The next value to use for a requested commit.
    pub(super) next_commit_value: u32,
    event_hash: u64,
    victory_count: u32,
    startup: Option<StartupStats>,
    violations: Vec<(EventId, Property)>,
    /// A reusable buffer for the checker's results.
    violation_buffer: Vec<Violation>,
    leader: Option<MonId>,
    leaderless_outages: OutageStats,
    /// The leader, if it can reach its whole quorum and so can update maps.
    serving_leader: Option<MonId>,
    map_update_outages: OutageStats,
    /// The last action's script index, and the total time that map updates had been blocked before it. Subtracting that
    /// time from the current total gives the downtime since the action.
    pub(super) last_action: Option<(u32, Span)>,
    /// The number of matching events for each filter registered with [`Self::count`].
    event_counts: Vec<(EventFilter, u32)>,
    /// Whether any clock has been set. Until then, time checks can find nothing and are not scheduled.
    has_set_clocks: bool,
    /// The result of the latest time check.
    clock_skews: Vec<Skew>,
    last_outcome: Outcome,
    /// The event for which to save the monitor's state and decision steps in `captured_details`.
    event_to_capture: Option<EventId>,
    captured_details: Option<Box<EventDetail>>,
}

/// A monitor before and after it handled an input, with the steps it took.
#[derive(Clone, Debug)]
pub struct EventDetail {
    pub before: Monitor,
    pub after: Monitor,
    pub steps: Vec<Step>,
    /// The message body, if the input was a message.
    pub message: Option<Body>,
}

impl World {
    pub(super) fn intern_site(&mut self, location: &str) -> Site {
        let site = self.site_id(location);
        if !self.site_names.iter().flatten().any(|name| name == location) {
            self.site_names.push(Some(location.to_owned()));
        }
        site
    }

    /// Returns the site with this name, or the one that [`Self::intern_site`] would create for it.
    pub(super) fn site_id(&self, location: &str) -> Site {
        let known_index = self.site_names.iter().position(|name| name.as_deref() == Some(location));
        let index = known_index.unwrap_or(self.site_names.len());
        Site(u8::try_from(index).unwrap_or(u8::MAX))
    }

    pub fn location(&self, site: Site) -> Option<&str> {
        self.site_names.get(usize::from(site.0))?.as_deref()
    }

    /// Returns whether the invariants apply to this run, which requires that the monitors start with the same monmap.
    pub const fn supports_invariant_checks(&self) -> bool {
        self.min_quorum_size == 0
    }

    /// Enables or disables invariant checking, which is cheap and normally enabled.
    pub const fn set_checked(&mut self, checks_invariants: bool) {
        self.checks_invariants = checks_invariants;
    }

    // The event loop

    /// Handles the next queue entry and returns its event. Returns `None` if the queue is empty, or if the entry
    /// records no event.
    pub fn step(&mut self, trace: &mut Trace) -> Option<EventId> {
        let (due_at, task) = self.queue.pop()?;
        self.now = due_at;

        let event = match task {
            Task::Arrival { slot, .. } => self.handle_arrival(slot, trace),
            Task::Timer { mon, timer, .. } => Some(self.fire_timer(mon, timer, trace)),
            Task::Write { mon, .. } => Some(self.complete_write(mon, trace)),
            Task::Timecheck { mon, .. } => self.handle_timecheck(mon, trace),
            Task::Connect { from, to, .. } => {
                self.wire.connect(due_at, from, to, &mut self.queue);
                None
            }
        };

        self.skip_to_runnable();
        if self.queue.needs_compaction() {
            self.compact_queue();
        }
        event
    }

    /// Handles all entries due up to `until`, and advances the time to it. The work is unbounded, so for untrusted
    /// scenarios, call [`Self::step`] with a limit instead.
    pub fn run_until(&mut self, until: Time, trace: &mut Trace) {
        while self.next_at().is_some_and(|due_at| due_at <= until) {
            self.step(trace);
        }
        self.wait_until(until);
    }

    /// Advances the time to `until` without handling any queue entries.
    pub fn wait_until(&mut self, until: Time) {
        self.now = self.now.max(until);
    }

    /// Pops entries until the first one is runnable, discarding canceled ones and deferring those of paused processes.
    pub(super) fn skip_to_runnable(&mut self) {
        while let Some((due_at, task)) = self.queue.peek() {
            // The monitor that must handle the task, or `None` if the task was canceled.
            let target_mon = match task {
                // A connection attempt is never deferred here, because the network blocks it during a pause.
                Task::Connect { from, to, token } if self.wire.is_connecting(from, to, token) => return,
                Task::Connect { .. } => None,
                Task::Arrival { slot, token } => self.wire.receiver(slot, token),
                Task::Timer { mon, timer, token } => self.is_timer_pending(mon, timer, token).then_some(mon),
                Task::Timecheck { mon, token } => self.is_timecheck_pending(mon, token).then_some(mon),
                Task::Write { mon, token } => self.is_write_pending(mon, token).then_some(mon),
            };

            if let Some(mon) = target_mon {
                let process = &mut self.processes[mon.index()];
                if process.paused_by.is_none() {
                    return;
                }
                process.deferred_tasks.push((due_at, task));
            }
            self.queue.pop();
        }
    }

    fn is_write_pending(&self, mon: MonId, token: u32) -> bool {
        // The monitor may already have completed the write synchronously (branch MON-WAITWRITE).
        let is_writing = self.monitor(mon).paxos.phase.is_writing();
        is_writing && self.process(mon).pending_write.is_some_and(|write| write.token == token)
    }

    fn is_timer_pending(&self, mon: MonId, timer: Timer, token: u32) -> bool {
        self.armed_timer(mon, timer).is_some_and(|armed_timer| armed_timer.token == token)
    }

    /// Removes the canceled entries. With fast traffic or long timeouts, millions would gather before the first is due.
    #[cold]
    fn compact_queue(&mut self) {
        let mut queue = std::mem::take(&mut self.queue);
        queue.compact(|task| match task {
            Task::Arrival { slot, token } => self.wire.receiver(slot, token).is_none(),
            Task::Timer { mon, timer, token } => !self.is_timer_pending(mon, timer, token),
            Task::Timecheck { mon, token } => !self.is_latest_timecheck(mon, token),
            Task::Connect { from, to, token } => !self.wire.is_latest_attempt(from, to, token),
            // A write is due at once.
            Task::Write { .. } => false,
        });
        self.queue = queue;
    }

    /// Gives the run a new allowance of events per second.
    pub const fn reset_event_rate(&mut self) {
        self.event_rate.reset();
    }

    fn handle_arrival(&mut self, slot: u32, trace: &mut Trace) -> Option<EventId> {
        let flight = self.wire.take(slot)?;
        Some(self.deliver(&flight, trace))
    }

    fn deliver(&mut self, flight: &Flight, trace: &mut Trace) -> EventId {
        let message = &flight.message;
        let is_election_message = matches!(message.body, Body::Election(_));
        let draft_event = Event {
            cause: Some(flight.sent_by),
            // Record any `quorum exit` command as the reason why the monitor will discard this election message.
            related: if is_election_message { self.process(flight.to).exited_by } else { None },
            ..self.draft_message_event(&message.body, EventKind::Deliver, flight.to, message.from)
        };

        if message.body.kind() == Kind::Victory {
            self.record_leader_clock(flight.to, message.from);
        }
        let event = self.handle_input(flight.to, Input::Message(message), draft_event, trace);

        if self.last_outcome.path.choices().any(discards_message) {
            self.record_discarded_message(event, flight);
        }
        // A late or rejected election message can excuse two victories in one round (SAFE-6c).
        if is_election_message
            && (self.is_late(flight) || self.last_outcome.path.choices().any(rejects_election_message))
        {
            self.checker.record_disruption(event);
        }
        event
    }

    fn fire_timer(&mut self, mon: MonId, timer: Timer, trace: &mut Trace) -> EventId {
        let armed_timer = self.processes[mon.index()].timers[timer as usize].take();
        let draft_event = Event {
            cause: armed_timer.map(|armed_timer| armed_timer.armed_by),
            related: armed_timer.and_then(|armed_timer| timeout_cause::find_cause(self, mon, timer, armed_timer)),
            timer: Some(timer),
            ..self.draft_event(EventKind::Timer, Some(mon))
        };
        let event = self.handle_input(mon, Input::Timer(timer), draft_event, trace);

        // The probe and ping timers fire routinely during probing, so they do not show that the monitor gave up.
        let is_timeout = !matches!(timer, Timer::Probe | Timer::Ping);
        if is_timeout && self.monitors[mon.index()].state == State::Probing {
            self.processes[mon.index()].gave_up_by = Some(event);
        }
        event
    }

    fn complete_write(&mut self, mon: MonId, trace: &mut Trace) -> EventId {
        let pending_write = self.processes[mon.index()].pending_write.take();
        let draft_event =
            Event { cause: pending_write.map(|write| write.armed_by), ..self.draft_event(EventKind::Write, Some(mon)) };
        self.handle_input(mon, Input::Written, draft_event, trace)
    }

    /// Passes an input to a monitor, records the event, and applies the resulting effects.
    pub(super) fn handle_input(
        &mut self,
        mon: MonId,
        input: Input<'_>,
        draft_event: Event,
        trace: &mut Trace,
    ) -> EventId {
        let mut outcome = std::mem::take(&mut self.last_outcome);
        self.run_handler(mon, input, &mut outcome);
        for step in outcome.path.steps() {
            self.processes[mon.index()].record_branch(step.branch);
        }

        let mut input_event = complete_input_event(draft_event, self.monitor(mon), &outcome);
        let event = self.record(input_event, trace);
        input_event.id = event;
        self.processes[mon.index()].syncs.record(&input_event, &outcome);

        // Check the monitor before its effects are applied, because they can end its process.
        let mut violations = std::mem::take(&mut self.violation_buffer);
        if self.checks_invariants {
            self.checker.observe(&self.monitors[mon.index()], &input_event, &outcome, &mut violations);
        }

        self.record_epoch_and_state_changes(event, &input_event, trace);
        for effect in outcome.effects.drain(..) {
            self.apply_effect(mon, effect, event, trace);
        }
        for violation in violations.drain(..) {
            self.record_violation(mon, violation, event, trace);
        }
        self.violation_buffer = violations;
        self.last_outcome = outcome;

        if input_event.state != input_event.state_before || input_event.epoch != input_event.epoch_before {
            self.update_leader();
        }
        event
    }

    /// Lets a monitor handle an input, and captures the details if the next event is the watched one.
    fn run_handler(&mut self, mon: MonId, input: Input<'_>, outcome: &mut Outcome) {
        let monitor = &mut self.monitors[mon.index()];
        let should_capture = self.event_to_capture.is_some_and(|event| event.get() == self.last_event_id + 1);
        if !should_capture {
            monitor.handle(self.now, input, outcome);
            return;
        }

        let before = monitor.clone();
        let body = if let Input::Message(message) = input { Some(message.body.clone()) } else { None };
        monitor.handle(self.now, input, outcome);
        let steps = outcome.path.steps().to_vec();
        self.captured_details = Some(Box::new(EventDetail { before, after: monitor.clone(), steps, message: body }));
    }
}

/// Adds to the event of an input what is known only once `monitor` has handled it.
fn complete_input_event(draft_event: Event, monitor: &Monitor, outcome: &Outcome) -> Event {
    let last_vote_tally = outcome.path.steps().iter().rev().find_map(Payload::vote_tally);
    Event {
        state: monitor.state,
        epoch: monitor.elector.epoch(),
        active: monitor.paxos.phase == Phase::Active,
        path: compact_path(outcome.path.choices()),
        payload: last_vote_tally.unwrap_or(draft_event.payload),
        ..draft_event
    }
}

/// Returns whether the branch discards a message without replying, which the sender experiences as a loss.
const fn discards_message(branch: Branch) -> bool {
    matches!(branch, Branch::Gate2 | Branch::Gate3 | Branch::Dispatch1)
}

/// Returns whether the branch discards an election message or rejects the proposal or vote that it carries.
const fn rejects_election_message(branch: Branch) -> bool {
    let is_discarded = matches!(
        branch,
        Branch::Gate2 | Branch::Gate3 | Branch::Dispatch1 | Branch::Dispatch2 | Branch::Dispatch3 | Branch::Dispatch5
    );
    let is_monmap_mismatch = matches!(branch, Branch::Dispatch6 | Branch::Dispatch7 | Branch::B2Strategy);
    let is_incompatible = matches!(
        branch,
        Branch::Propose2
            | Branch::Propose3
            | Branch::Hack4
            | Branch::Hack5
            | Branch::B3Con
            | Branch::B3Mon
            | Branch::B5Con
            | Branch::B5Mon
    );
    is_discarded || is_monmap_mismatch || is_incompatible
}
