//! A headless scenario player: it steps, seeks, applies user actions, and checks the author's expectations.
//!
//! * `script`: the author's and the user's actions, merged in order.
//! * `history`: seeking, keyframes, and changes to the past.
//! * `rerun`: restarts a run with different settings.
//! * `clock`: maps real time to virtual time.
//! * `phases`: divides a run into election phases.
//! * `episodes`: explains each action as a few steps and a conclusion.
//! * `decisions`: finds the inputs that one monitor handled.
//! * `expectations` and `breakpoints`: evaluate conditions during a run.
//! * `leadership`: the history of leaders and outages.
//! * [`api`]: the programmatic interface.
//! * `link_position`: playback positions in shared links.
//! * `story`: pauses playback at notes and questions.
//! * `takeover`: puts a story on hold while the user experiments.

pub mod api;
mod breakpoints;
mod clock;
pub mod conditions;
pub mod culprit;
mod decisions;
pub mod episodes;
mod expectations;
mod history;
pub mod lead_in;
mod leadership;
mod link_position;
pub mod phases;
mod rerun;
mod script;
mod story;
mod takeover;

use crate::mon::{MonId, Rank, Span, Time};
use crate::scenario::{By, ConceptSet, ENGINE, Note, Overlay, Overlays, Scenario, Scripted};
use crate::sim::{Action, BadAction, Event, EventDetail, EventId, Trace, World};

pub use breakpoints::Breakpoint;
use breakpoints::StopConditions;
pub(crate) use breakpoints::rewrite_as_upper_bound;
pub use clock::Clock;
pub use expectations::{ExpectationStatus, Expectations};
use history::keyframes::{History, Keyframe};
pub use history::seek::{Target, is_mark};
use leadership::LeaderHistory;
pub use leadership::LeaderTerm;
use script::Timeline;
pub use script::UserActions;

/// How long the last of several notes is shown. Every other note lasts until the next one.
const LAST_NOTE_DURATION: Span = Span::from_secs(30);

/// Runs a [`Scenario`] in virtual time. Clone it to try different faults from the same state.
#[derive(Debug)]
pub struct Player {
    scenario: Scenario,
    /// The run's actions, and how many of them have been applied.
    timeline: Timeline,
    world: World,
    trace: Trace,
    history: History,
    leader_history: LeaderHistory,
    stop_conditions: StopConditions,
    /// The furthest time that playback had reached before any backward seek.
    furthest_time: Time,
    expectations: Expectations,
    /// A change counter; see [`Self::version`].
    version: u64,
    /// The number of times that the run has forked, discarding the events after the fork point.
    fork_count: u32,
    /// Whether the views ignore the scenario's `hide` lines.
    shows_all_details: bool,
}

// A derived `clone` is inline, so each crate that clones a player would add its own large copy to the wasm.
impl Clone for Player {
    fn clone(&self) -> Self {
        Self {
            scenario: self.scenario.clone(),
            timeline: self.timeline.clone(),
            world: self.world.clone(),
            trace: self.trace.clone(),
            history: self.history.clone(),
            leader_history: self.leader_history.clone(),
            stop_conditions: self.stop_conditions.clone(),
            furthest_time: self.furthest_time,
            expectations: self.expectations.clone(),
            version: self.version,
            fork_count: self.fork_count,
            shows_all_details: self.shows_all_details,
        }
    }
}

impl Player {
    /// Creates a player at time zero. No monitor has booted yet.
    pub fn new(scenario: Scenario) -> Self {
        let mut world = World::new(&scenario.cluster());
        let conditions = scenario.expects.iter().flat_map(|expect| &expect.conditions);
        for filter in conditions.filter_map(conditions::event_filter) {
            world.count(filter);
        }

        let timeline = Timeline::new(&scenario);
        let expectations = Expectations::for_scenario(&scenario);
        let history = History::new(&world, &expectations);
        Self { trace: Trace::default(), history, expectations, ..Self::without_history(scenario, world, timeline) }
    }

    /// Returns the current virtual time.
    pub const fn now(&self) -> Time {
        self.world.now()
    }

    /// Runs the simulation up to and including `until`. Use [`Self::seek`] to go back.
    pub fn advance_to(&mut self, until: Time) {
        while self.next_at().is_some_and(|at| at <= until) {
            self.process_next();
        }
        self.idle_until(until);
    }

    /// Returns whether the simulation has stopped at its limit on messages in flight, on events in one simulated
    /// second, or on all events.
    pub fn is_full(&self) -> bool {
        self.world.reached_limit().is_some()
    }

    /// Performs an action now, after any events due at this time, and returns the id of its event.
    ///
    /// After a backward [`Self::seek`], this discards the actions that you applied at later times. If a limit has
    /// stopped the run (see [`Self::is_full`]), it goes back to just before the stop, and performs the action there.
    ///
    /// # Errors
    /// Fails without changing the run if the action is invalid, for example if it names an unknown monitor.
    pub fn apply(&mut self, action: Action) -> Result<EventId, BadAction> {
        action.check(self.scenario.monitors.len(), self.scenario.network.session)?;
        self.advance_to(self.now());
        // A replay could never reach an action after the stop.
        if let Some(stop_time) = self.stop_time()
            && self.history.is_enabled()
        {
            self.seek(stop_time.just_before());
        }

        let now = self.now();
        self.fork_run();
        self.prepare_user_action(now);
        let index = self.timeline.insert(Scripted { at: now, action, by: By::User });
        let event_id = self.world.act(&self.timeline.entries[index].action, index as u32, &mut self.trace)?;

        self.version += 1;
        self.expectations.check_after_step(&self.world, &self.trace);
        self.leader_history.update(&self.world, &self.trace);
        self.history.record_if_due(&self.world, self.timeline.applied_count, &self.expectations);
        Ok(event_id)
    }

    /// Returns a scenario that replays this run, including the actions passed to [`Self::apply`].
    pub fn document(&self) -> Scenario {
        let mut document = self.single_run_document();
        // The script already contains the actions of the chosen answers.
        for answer in document.questions.iter_mut().flat_map(|question| &mut question.answers) {
            answer.script.clear();
        }

        if let Some(at) = self.takeover_time() {
            document.truncate_story(at);
        }
        document.drop_invalid_comparison();
        document
    }

    /// Like [`Self::document`], for a run that has no questions, comparison or story on hold.
    #[doc(hidden)]
    pub fn single_run_document(&self) -> Scenario {
        Scenario {
            script: self.timeline.entries.to_vec(),
            every: Vec::new(),
            engine: Some(ENGINE),
            ..self.scenario.clone()
        }
    }
}

#[doc(hidden)]
impl Player {
    // Accessors

    pub const fn world(&self) -> &World {
        &self.world
    }

    /// Returns the original scenario. [`Self::document`] also includes the user's actions.
    pub const fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Turns an overlay on or off. The setting is stored in the scenario, so links and exports keep it.
    pub fn toggle_overlay(&mut self, overlay: Overlay) {
        self.scenario.overlays = self.scenario.overlays.toggled(overlay);
    }

    pub const fn set_overlays(&mut self, overlays: Overlays) {
        self.scenario.overlays = overlays;
    }

    /// Returns the concepts that the views leave out now.
    pub fn hidden(&self) -> ConceptSet {
        if self.shows_all_details { ConceptSet::EMPTY } else { self.scenario.hidden_at(self.now()) }
    }

    /// Makes the views ignore or follow the scenario's `hide` lines.
    pub const fn set_shows_all_details(&mut self, shows_all_details: bool) {
        self.shows_all_details = shows_all_details;
    }

    /// Returns the scenario's note for the current time, if any.
    pub fn note(&self) -> Option<&Note> {
        let notes = &self.scenario.notes;
        let note_index = notes.iter().rposition(|note| note.at <= self.now())?;
        let note = &notes[note_index];

        let is_last_of_several = note_index > 0 && note_index + 1 == notes.len();
        let has_expired = is_last_of_several && self.now().since(note.at) >= LAST_NOTE_DURATION;
        if has_expired { None } else { Some(note) }
    }

    pub fn starting_rank(&self, mon: MonId) -> Rank {
        self.world.starting_rank(mon)
    }

    /// Returns all actions of the run in order, both the author's and the user's.
    pub fn script(&self) -> &[Scripted] {
        &self.timeline.entries
    }

    /// Returns the user's latest action. After a backward seek, it can be later than the current time.
    pub fn last_user_action(&self) -> Option<&Scripted> {
        self.timeline.entries.iter().rfind(|entry| entry.by == By::User)
    }

    /// Returns how many actions of [`Self::script`] have been applied.
    pub const fn applied_action_count(&self) -> usize {
        self.timeline.applied_count
    }

    /// Returns the events in memory up to the current position, without gaps. A long run discards its oldest events,
    /// but keeps enough for at least an hour of repeated elections among five monitors.
    pub fn events(&self) -> &[Event] {
        self.trace.between(0, self.world.last_event())
    }

    /// Returns all retained events, including later ones that were played before a backward seek. A long run retains
    /// only those around the current position; [`Self::known_marks`] covers the rest.
    pub fn known(&self) -> &[Event] {
        self.trace.events()
    }

    /// Returns the retained events with ids greater than `after`, up to and including `until`.
    pub fn known_between(&self, after: u32, until: u32) -> &[Event] {
        self.trace.between(after, until)
    }

    /// Returns the key events of everything played so far: actions, state changes, victories, violations and exits.
    pub fn known_marks(&self) -> &[Event] {
        &self.trace.marks
    }

    pub fn known_event(&self, id: EventId) -> Option<&Event> {
        self.trace.get(id)
    }

    /// Returns the approximate size of the keyframes, in bytes.
    pub const fn history_weight(&self) -> usize {
        self.history.weight()
    }

    /// Returns the approximate size of the keyframes and the events, in bytes.
    pub fn weight(&self) -> usize {
        self.history.weight() + self.trace.weight()
    }

    /// Returns the furthest time that has been played.
    pub fn known_until(&self) -> Time {
        self.now().max(self.furthest_time)
    }

    /// Returns how many times already-played events were discarded, as happens when the user seeks back and acts. When
    /// this number changes, data derived from [`Self::known`] is stale.
    pub const fn fork_count(&self) -> u32 {
        self.fork_count
    }

    /// Starts another scenario. This counts as a fork, so that views discard what they derived from the old run.
    pub fn load(&mut self, scenario: Scenario) {
        *self = Self { version: self.version + 1, fork_count: self.fork_count + 1, ..Self::new(scenario) };
    }

    /// Returns the known history of serving leaders, which starts with no leader at time zero.
    pub fn leader_terms(&self) -> &[LeaderTerm] {
        &self.leader_history.periods
    }

    pub fn event(&self, id: EventId) -> Option<&Event> {
        if id.get() > self.world.last_event() {
            return None;
        }
        self.trace.get(id)
    }

    pub fn action(&self, event: &Event) -> Option<&Scripted> {
        self.timeline.entries.get(event.script_index()? as usize)
    }

    /// Returns the last action other than a boot, and how long map updates have been blocked since that action.
    pub fn last_action(&self) -> Option<(&Scripted, Span)> {
        let (index, blocked_time) = self.world.last_action()?;
        Some((self.timeline.entries.get(index as usize)?, blocked_time))
    }

    pub const fn expectations(&self) -> &Expectations {
        &self.expectations
    }

    /// Returns a counter that changes with every event, action and seek, for invalidating cached views.
    pub const fn version(&self) -> u64 {
        self.version
    }

    /// Returns the time of the next event or scripted action, or `None` if the run cannot advance.
    pub fn next_at(&self) -> Option<Time> {
        if self.is_full() {
            return None;
        }
        let next_step_at = earliest(self.world.next_at(), self.timeline.next_at());
        next_step_at.filter(|at| self.stop_conditions.question_at.is_none_or(|question_at| *at <= question_at))
    }

    // Stepping

    /// Advances to the next event and returns its id, or `None` if there is none within ten minutes.
    pub fn step(&mut self) -> Option<EventId> {
        let deadline = self.now() + history::seek::MAX_SEARCH_SPAN;
        loop {
            if let Some(event_id) = self.process_next()? {
                return Some(event_id);
            }
            if self.now() > deadline {
                return None;
            }
        }
    }

    /// Handles one queue entry or scripted action. Returns `Some(None)` if that records no event, as with a connection
    /// attempt, and `None` if the run cannot advance.
    pub fn process_next(&mut self) -> Option<Option<EventId>> {
        let step_time = self.next_at()?;
        let previous_event_id = self.world.last_event();

        // Resolve the expectations due before this step, while the world is still unchanged.
        self.expectations.resolve_due(|deadline| deadline < step_time, &self.world, &self.trace);
        self.expectations.check_leases_before(step_time, &self.world, &self.trace);

        let event_id = if self.world.next_at().is_some_and(|next_at| next_at <= step_time) {
            self.world.step(&mut self.trace)
        } else {
            self.apply_next_action(step_time)
        };

        self.version += 1;
        self.expectations.check_after_step(&self.world, &self.trace);
        self.leader_history.update(&self.world, &self.trace);
        if !self.stop_conditions.breakpoints.is_empty() {
            let new_events = self.trace.between(previous_event_id, self.world.last_event());
            self.stop_conditions.check(new_events, &self.world, &self.trace);
        }
        self.history.record_if_due(&self.world, self.timeline.applied_count, &self.expectations);
        Some(event_id)
    }

    /// Like [`Self::process_next`], but keeps only this step's events in the trace. For copies that look ahead.
    fn step_without_history(&mut self) {
        self.trace.begin_after(self.world.last_event());
        self.trace.marks.clear();
        self.process_next();
    }

    /// Applies the script's next action, which is due at `at`.
    fn apply_next_action(&mut self, at: Time) -> Option<EventId> {
        self.world.wait_until(at);
        let index = self.timeline.applied_count;
        let entry = self.timeline.take_next_entry()?;
        if entry.by == By::User {
            self.prepare_user_action(at);
        }
        // Ignore the error, because every action is validated before it enters the script.
        self.world.act(&self.timeline.entries[index].action, index as u32, &mut self.trace).ok()
    }

    fn prepare_user_action(&mut self, at: Time) {
        self.expectations.invalidate_from(at);
        // Otherwise, a run that is repaired just before the limit would still stop.
        self.world.reset_event_rate();
    }

    /// Advances the clock to `until` without running events, so the caller must ensure that none is due. Stops early at
    /// an unanswered question.
    fn idle_until(&mut self, until: Time) {
        let until = self.stop_conditions.question_at.map_or(until, |question_at| until.min(question_at));
        if until > self.world.now() {
            self.world.wait_until(until);
            self.expectations.resolve_due(|deadline| deadline <= until, &self.world, &self.trace);
        }
    }

    // Replay and lookahead

    /// Replays an event from the nearest keyframe to capture the monitor's steps, and its state before and after.
    /// Returns `None` if the event is unknown or is not a monitor input.
    pub fn replay_event(&self, id: EventId) -> Option<EventDetail> {
        if !self.trace.get(id)?.kind.is_handled() {
            return None;
        }

        let keyframe = self.history.latest_matching(|keyframe| keyframe.world.last_event() < id.get());
        let mut replay = self.replay_from(keyframe, Trace::off());
        replay.world.capture_details(id);
        while replay.world.last_event() < id.get() {
            replay.process_next()?;
        }
        replay.world.into_captured_details()
    }

    /// Returns the events that will occur up to `until` without further user actions.
    pub fn upcoming_events(&self, until: Time) -> Vec<Event> {
        self.fork_until(until).trace.events().to_vec()
    }

    /// Returns a copy of the run advanced through the events up to `until`, without its scenario or history.
    pub fn fork_until(&self, until: Time) -> Self {
        let mut lookahead = Self::without_history(Scenario::of(0), self.world.clone(), self.timeline.clone());
        lookahead.trace = Trace::default();
        while lookahead.next_at().is_some_and(|at| at <= until) {
            lookahead.process_next();
        }
        lookahead
    }

    /// Returns a player that resumes from the latest keyframe before `event_id`, with tracing enabled.
    pub fn replay_before(&self, event_id: u32) -> Self {
        let keyframe = self.history.latest_matching(|keyframe| keyframe.world.last_event() < event_id);
        self.replay_from(keyframe, Trace::default())
    }

    /// Returns the time of the next unanswered question, beyond which the run cannot advance.
    pub const fn question_time(&self) -> Option<Time> {
        self.stop_conditions.question_at
    }

    /// Creates a player that resumes from a keyframe. Its scenario is empty, so it has no monitor names.
    fn replay_from(&self, keyframe: &Keyframe, trace: Trace) -> Self {
        let mut replay = Self::without_history(Scenario::of(0), keyframe.world.clone(), self.timeline.clone());
        replay.timeline.applied_count = keyframe.applied_count;
        replay.trace = trace;
        replay.trace.begin_after(keyframe.world.last_event());
        replay
    }

    fn without_history(scenario: Scenario, world: World, timeline: Timeline) -> Self {
        Self {
            scenario,
            timeline,
            world,
            trace: Trace::off(),
            history: History::default(),
            leader_history: LeaderHistory::default(),
            stop_conditions: StopConditions::default(),
            furthest_time: Time::ZERO,
            expectations: Expectations::default(),
            version: 0,
            fork_count: 0,
            shows_all_details: false,
        }
    }

    /// Returns the time at which an event or message limit stopped the run, if that precedes the player's current time.
    pub fn limit_reached_at(&self) -> Option<Time> {
        self.stop_time().filter(|at| *at < self.now())
    }

    /// Returns the time of the last event, if a limit has stopped the run.
    pub fn stop_time(&self) -> Option<Time> {
        if !self.is_full() {
            return None;
        }
        self.events().last().map(|event| event.at)
    }
}

/// Returns the earlier of two times, or the only one.
fn earliest(a: Option<Time>, b: Option<Time>) -> Option<Time> {
    match (a, b) {
        (Some(a), Some(b)) => Some(a.min(b)),
        _ => a.or(b),
    }
}
