//! A headless player of a scenario: it plays, steps, goes back, takes what people do, and keeps score of what the
//! author expected.
//!
//! * [`script`]: the author's script and what people did, in one order.
//! * [`history`]: going to any instant, and the keyframes that make it quick; `rerun`: the same with other settings.
//! * [`clock`]: how virtual time follows the viewer's.
//! * `phases`: the run divided into the phases of its elections.
//! * [`expectations`] are met or not; [`leadership`] is who led when; [`breakpoints`] stop the clock.
//! * [`api`]: what programs call; `link_position`: how a link names an instant.
//! * `story`: the notes as steps, at which time waits for its reader.

pub mod api;
pub mod breakpoints;
pub mod clock;
pub mod expectations;
pub mod history;
pub(crate) mod lead_in;
pub mod leadership;
mod link_position;
pub(crate) mod phases;
mod rerun;
pub mod script;
mod story;

#[allow(deprecated, reason = "released paths")]
pub use crate::compat::{tour, trial, what_if};
use crate::mon::{MonId, Rank, Time};
use crate::scenario::{Action, BadAction, By, ENGINE, Note, Overlay, Overlays, Scenario, Scripted};
use crate::sim::world::Watched;
use crate::sim::{Event, EventId, EventKind, Trace, World};

pub use breakpoints::Breakpoint;
use breakpoints::Stops;
pub use clock::Clock;
pub use expectations::{Met, Score};
use history::abandoned_run::Left;
use history::keyframes::{History, Keyframe};
pub use history::seek::{Target, is_mark};
pub use leadership::Reign;
use leadership::Reigns;
use script::Timeline;

/// With so many messages on their way a run is at its end: they get more by themselves, and no machine holds them all.
pub const FLIGHTS_MAX: usize = 1 << 15;

/// So is one with so many events: years of a large cluster.
const EVENTS_MAX: u32 = u32::MAX - (1 << 20);

/// So long the last of several notes is said: the next one ends each of the others.
const LAST_NOTE: crate::mon::Span = crate::mon::Span(30_000_000);

/// Runs a [`Scenario`] in virtual time. Clone it to try different faults from the same state.
#[derive(Clone, Debug)]
pub struct Player {
    scenario: Scenario,
    timeline: Timeline,
    world: World,
    trace: Trace,
    history: History,
    reigns: Reigns,
    stops: Stops,
    left: Option<Left>,
    /// The latest instant that was come to before going back.
    reached: Time,
    score: Score,
    version: u64,
    forks: u32,
}

impl Player {
    /// Creates a player at time zero. No monitor has booted yet.
    pub fn new(scenario: Scenario) -> Self {
        let mut world = World::new(&scenario.cluster());
        let expected = scenario.expects.iter().flat_map(|expect| &expect.what);
        expected.filter_map(expectations::stretch).for_each(|stretch| world.count(stretch));
        let timeline = Timeline::new(&scenario);
        let score = Score::new(&scenario.expects);
        let history = History::new(&world, &score);
        Self { trace: Trace::default(), history, score, ..Self::bare(scenario, world, timeline) }
    }

    /// Returns the current virtual time.
    pub const fn now(&self) -> Time {
        self.world.now()
    }

    /// Runs the simulation up to and including `until`. Use [`Self::seek`] to go back.
    pub fn advance_to(&mut self, until: Time) {
        while self.next_at().is_some_and(|at| at <= until) {
            self.go_on();
        }
        self.pass_time(until);
    }

    /// Returns whether the simulation has stopped at its limit on events or on messages in flight.
    pub fn is_full(&self) -> bool {
        self.world.wire().in_flight() >= FLIGHTS_MAX || self.world.last_event() >= EVENTS_MAX
    }

    /// Performs an action now, after any events due at this time, and returns the id of its event.
    ///
    /// After a backward [`Self::seek`], this discards the actions that you applied at later times.
    ///
    /// # Errors
    /// Fails without changing the run if the action is invalid, for example if it names an unknown monitor.
    pub fn apply(&mut self, action: Action) -> Result<EventId, BadAction> {
        action.check(self.scenario.monitors.len(), self.scenario.network.session)?;
        let now = self.now();
        self.advance_to(now);
        self.fork();
        self.score.void_from(now);
        let index = self.timeline.insert(Scripted { at: now, action, by: By::User });
        let event = self.world.act(&self.timeline.entries[index].action, index as u32, &mut self.trace)?;
        self.version += 1;
        self.score.look(&self.world, &self.trace);
        self.reigns.look(&self.world, &self.trace);
        self.history.keep(&self.world, self.timeline.done, &self.score);
        Ok(event)
    }

    /// Returns a scenario that replays this run, including the actions passed to [`Self::apply`].
    pub fn document(&self) -> Scenario {
        let mut document = Scenario {
            script: self.timeline.entries.to_vec(),
            every: Vec::new(),
            lesson: self.scenario.lesson.without_answer_scripts(),
            engine: Some(ENGINE),
            ..self.scenario.clone()
        };
        document.drop_invalid_comparison();
        document
    }
}

#[doc(hidden)]
impl Player {
    // -- looking

    pub const fn world(&self) -> &World {
        &self.world
    }

    /// The scenario as it was given; what people did since is in [`Self::document`].
    pub const fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Turns an overlay on or off. It becomes part of the scenario, so links and exports keep it.
    pub fn toggle_overlay(&mut self, overlay: Overlay) {
        self.scenario.overlays = self.scenario.overlays.toggled(overlay);
    }

    pub const fn set_overlays(&mut self, overlays: Overlays) {
        self.scenario.overlays = overlays;
    }

    pub fn note(&self) -> Option<&Note> {
        let notes = &self.scenario.notes;
        let place = notes.iter().rposition(|note| note.at <= self.now())?;
        let ends = place > 0 && place + 1 == notes.len();
        let note = &notes[place];
        (!ends || self.now().since(note.at) < LAST_NOTE).then_some(note)
    }

    pub fn starting_rank(&self, mon: MonId) -> Rank {
        self.world.starting_rank(mon)
    }

    /// Everything that is done in this run, in order: the author's script and what people did.
    pub fn script(&self) -> &[Scripted] {
        &self.timeline.entries
    }

    /// How many actions of [`Self::script`] have been performed.
    pub(crate) const fn actions_done(&self) -> usize {
        self.timeline.done
    }

    /// The events up to the present, without gaps: all of them, or in a long run the latest; never less than an hour of
    /// five monitors that elect again and again.
    pub fn events(&self) -> &[Event] {
        self.trace.between(0, self.world.last_event())
    }

    /// The events that are known, those after the present included: what was passed once stays known until somebody
    /// acts before it. A long run is known only around the present; elsewhere [`Self::known_marks`] are.
    pub fn known(&self) -> &[Event] {
        self.trace.events()
    }

    /// Those of them after an event (0: from the first one on), up to another one.
    pub fn known_between(&self, after: u32, until: u32) -> &[Event] {
        self.trace.between(after, until)
    }

    /// What people did, what each monitor was when, who won, what broke and what ended in the whole run, as far as it
    /// is known.
    pub fn known_marks(&self) -> &[Event] {
        &self.trace.marks
    }

    pub fn known_event(&self, id: EventId) -> Option<&Event> {
        self.trace.get(id)
    }

    pub fn known_until(&self) -> Time {
        self.now().max(self.reached)
    }

    /// Counts the times that known events were dropped, because somebody acted before them: what was made of
    /// [`Self::known`] is to be made anew.
    pub const fn forks(&self) -> u32 {
        self.forks
    }

    /// Who led when, as far as the run is known, beginning with nobody at 0 s.
    pub fn reigns(&self) -> &[Reign] {
        &self.reigns.list
    }

    pub fn event(&self, id: EventId) -> Option<&Event> {
        self.trace.get(id).filter(|_| id.get() <= self.world.last_event())
    }

    pub fn action(&self, event: &Event) -> Option<&Scripted> {
        (event.kind == EventKind::User).then(|| self.timeline.entries.get(event.index as usize))?
    }

    /// The last thing done, a boot left out, and the time without a leader since then.
    pub fn last_deed(&self) -> Option<(&Scripted, crate::mon::Span)> {
        let (index, leaderless) = self.world.last_deed()?;
        Some((self.timeline.entries.get(index as usize)?, leaderless))
    }

    pub const fn score(&self) -> &Score {
        &self.score
    }

    /// Changes with every event, every action and every jump in time: equal versions, equal picture at rest.
    pub const fn version(&self) -> u64 {
        self.version
    }

    /// When something happens next by itself or by the script; `None`: never.
    pub fn next_at(&self) -> Option<Time> {
        if self.is_full() {
            return None;
        }
        let next = self.world.next_at().into_iter().chain(self.timeline.next_at()).min();
        next.filter(|at| self.stops.question.is_none_or(|asked| *at <= asked))
    }

    // -- going on

    /// Takes the next thing that happens, whatever it is; gives its event. `None`: nothing will happen, at least not
    /// within ten minutes.
    pub fn step(&mut self) -> Option<EventId> {
        let limit = self.now() + history::seek::SEARCH_SPAN;
        loop {
            match self.go_on()? {
                None if self.now() > limit => return None,
                None => {}
                event => return event,
            }
        }
    }

    /// The same, but no more than one entry of the queue: one that is between messengers has no event, and gives
    /// `Some(None)`. `None`: nothing will ever happen.
    pub fn go_on(&mut self) -> Option<Option<EventId>> {
        let at = self.next_at()?;
        let before = self.world.last_event();
        // What has to hold before this instant is judged by the world as it is.
        self.score.decide(|due| due < at, &self.world, &self.trace);
        self.score.look_before(at, &self.world, &self.trace);
        let event = if self.world.next_at().is_some_and(|next| next <= at) {
            self.world.step(&mut self.trace)
        } else {
            self.perform(at)
        };
        self.version += 1;
        self.score.look(&self.world, &self.trace);
        self.reigns.look(&self.world, &self.trace);
        if !self.stops.list.is_empty() {
            self.stops.look(self.trace.between(before, self.world.last_event()), &self.world, &self.trace);
        }
        self.history.keep(&self.world, self.timeline.done, &self.score);
        Some(event)
    }

    /// Performs the script's next action, which falls due at `at`.
    fn perform(&mut self, at: Time) -> Option<EventId> {
        self.world.wait_until(at);
        let index = self.timeline.done as u32;
        let scripted = self.timeline.advance()?;
        if scripted.by == By::User {
            self.score.void_from(at);
        }
        // Every action was checked when it was written down, so that none is refused here.
        self.world.act(&scripted.action, index, &mut self.trace).ok()
    }

    /// Nothing falls due until then: time goes on.
    fn pass_time(&mut self, until: Time) {
        let until = self.stops.question.map_or(until, |asked| until.min(asked));
        if until > self.world.now() {
            self.world.wait_until(until);
            self.score.decide(|due| due <= until, &self.world, &self.trace);
        }
    }

    // -- acting

    /// The last thing a person did, that [`Self::undo`] would take back.
    pub fn last_by_user(&self) -> Option<&Scripted> {
        self.timeline.entries[..self.timeline.done].iter().rev().find(|entry| entry.by == By::User)
    }

    /// Takes back the last thing a person did: the run is again at the instant before it.
    ///
    /// False: there is nothing to take back.
    pub fn undo(&mut self) -> bool {
        let Some(place) = self.timeline.entries[..self.timeline.done].iter().rposition(|entry| entry.by == By::User)
        else {
            return false;
        };
        let at = self.timeline.entries[place].at;
        self.travel(|world, done| world.now() <= at && done <= place);
        while self.timeline.done < place && self.next_at().is_some_and(|next| next <= at) {
            self.go_on();
        }
        while self.world.next_at().is_some_and(|next| next <= at) && self.timeline.done == place {
            self.go_on();
        }
        self.pass_time(at);
        // It lies in the future now, and goes with it.
        self.fork();
        self.settle();
        true
    }

    // -- looking closely

    /// Looks at an event that a monitor handled: before, after, and every step with its values. Computed again from the
    /// nearest keyframe. `None`: there is no such event, or no monitor handled anything there.
    pub fn look(&self, id: EventId) -> Option<Watched> {
        if !self.trace.get(id)?.kind.is_handled() {
            return None;
        }
        let mut past = self.replay(self.history.latest(|frame| frame.world.last_event() < id.get()), Trace::off());
        past.world.watch(id);
        while past.world.last_event() < id.get() {
            past.go_on()?;
        }
        past.world.watched()
    }

    /// What will happen up to an instant, if nobody interferes.
    pub fn foresee(&self, until: Time) -> Vec<Event> {
        self.ahead(until).trace.events().to_vec()
    }

    /// The run as it will be at an instant, if nobody interferes; it knows no names, and nothing of what came before.
    pub fn ahead(&self, until: Time) -> Self {
        let mut future = Self::bare(Scenario::of(0), self.world.clone(), self.timeline.clone());
        future.trace = Trace::default();
        while future.next_at().is_some_and(|at| at <= until) {
            future.go_on();
        }
        future
    }

    /// A copy of the run at some point before an event, which records the events from there on.
    pub(crate) fn replay_before(&self, event: u32) -> Self {
        self.replay(self.history.latest(|frame| frame.world.last_event() < event), Trace::default())
    }

    /// The time of the unanswered question that the run cannot pass.
    pub(crate) const fn question_time(&self) -> Option<Time> {
        self.stops.question
    }

    /// The run as it was at a keyframe, to go on from there; it knows no names.
    fn replay(&self, from: &Keyframe, trace: Trace) -> Self {
        let mut past = Self::bare(Scenario::of(0), from.world.clone(), self.timeline.clone());
        past.timeline.done = from.done;
        past.trace = trace;
        past.trace.begin_after(from.world.last_event());
        past
    }

    fn bare(scenario: Scenario, world: World, timeline: Timeline) -> Self {
        Self {
            scenario,
            timeline,
            world,
            trace: Trace::off(),
            history: History::default(),
            reigns: Reigns::default(),
            stops: Stops::default(),
            left: None,
            reached: Time::ZERO,
            score: Score::default(),
            version: 0,
            forks: 0,
        }
    }
}
