//! The simulation or recording that a page shows, with its playback state and caches.
//!
//! The run's state is stored outside yew. The frame loop advances it, and notifies each subscriber at its
//! [`UpdateRate`].

mod advance;
mod comparison;
mod episodes;
mod features;
mod hiding;
mod phases;
mod playback;
mod practice;
mod previous;
mod refresh_rate;
mod seek;
mod source;
mod stepping;
mod story;
mod subscription;

use std::cell::{Cell, Ref, RefCell};
use std::rc::{Rc, Weak};

use gloo_render::AnimationFrame;
use monscope_core::mon::Time;
use monscope_core::player::api::calls::{Answer, Call};
use monscope_core::player::phases::Phases;
use monscope_core::player::{Clock, Player};
use monscope_core::scenario::syntax::DocError;
use monscope_core::scenario::{Overlay, Scenario};
use monscope_core::sim::{Action, BadAction, EventId};
use monscope_view::export::image::Window;
use monscope_view::learn::practice::Practice;
use monscope_view::source::Source;
use monscope_view::source::recording::Recording;
use monscope_view::stage::scene::Scene;

use comparison::ComparisonRole;
use features::{AppFeatures, Features, FigureFeatures};
pub(crate) use hiding::HideScope;
use playback::{Playback, reschedule_frames};
use refresh_rate::Redraw;
pub(crate) use subscription::{Subscription, UpdateRate, use_run, use_run_at};

/// A shared handle to the run that a page shows.
#[derive(Clone)]
pub(crate) struct RunHandle(Rc<RunState>);

impl PartialEq for RunHandle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// Change counters, for use as cache keys and with [`use_run`].
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) struct Revision {
    /// Incremented by every action, overlay change and seek, any of which can invalidate cached results.
    pub history: u32,
    /// Incremented by every jump in time, including undo and loads, so that listeners can ignore the skipped events.
    pub seeks: u32,
    /// Counts loaded scenarios.
    pub loads: u32,
    /// Counts the times that a recording was shown or hidden.
    pub sources: u32,
    /// Counts commands to the run or its clock. It does not change while time merely passes.
    pub commands: u32,
    /// Counts redraws: one after each command, and several per second during playback.
    pub redraws: u32,
    /// The id of the latest event that the Log panel shows as having happened. It can lag behind playback.
    pub last_logged_event: u32,
    /// The event to explain if none is selected. Commands update it; playback does not.
    pub explained_event: Option<EventId>,
}

struct RunState {
    weak_self: Weak<Self>,
    role: ComparisonRole,
    features: &'static dyn Features,
    player: RefCell<Player>,
    /// The run's phases, computed on first use.
    phases: RefCell<Option<Phases>>,
    /// The frame in which the analysis of the episodes continues.
    analysis_frame: RefCell<Option<AnimationFrame>>,
    /// The recording that is shown instead of the player.
    recording: RefCell<Option<Rc<Recording>>>,
    /// Plays `recording`. Using a trait object lets the linker drop the replay code from `<mon-figure>`, which never
    /// uses it.
    replay: RefCell<Option<Box<dyn Source>>>,
    playback: Rc<Playback>,
    /// Set by `autoplay=0`.
    is_autoplay_disabled: Cell<bool>,

    revision: Cell<Revision>,
    /// The time range that loops in the simulation.
    loop_range: Cell<Option<(Time, Time)>>,
    /// The time range that loops in the recording.
    replay_loop_range: Cell<Option<(Time, Time)>>,
    /// The URL that the scenario was fetched from.
    src: RefCell<Option<Rc<str>>>,
    story: story::StoryState,
    hide_scope: Cell<HideScope>,
    practice: RefCell<Option<Box<Practice>>>,
    /// The time at which Practice interrupted a story.
    practice_return_time: Cell<Option<Time>>,
    /// The runs that were replaced, oldest first.
    previous_runs: RefCell<Vec<previous::PreviousRun>>,
    /// A seek in progress that is spread over several frames.
    background_seek: RefCell<Option<seek::BackgroundSeek>>,
    export_progress: Cell<Option<u8>>,
    /// The latest scene, and the version of the source that it shows.
    cached_scene: RefCell<Option<(u64, Rc<Scene>)>>,
    timeline_view: Cell<Option<(Window, f32)>>,
    /// The value of [`Self::version`] at the last redraw.
    drawn_version: Cell<u64>,
    subscribers: subscription::Subscribers,
}

/// Suspends playback until it is dropped, without changing [`RunHandle::is_playing`].
pub(crate) struct PauseGuard(Weak<RunState>);

impl Drop for PauseGuard {
    fn drop(&mut self) {
        if let Some(state) = self.0.upgrade() {
            RunState::set_pause_guard_count(&state, state.playback.pause_guard_count.get() - 1);
        }
    }
}

impl RunHandle {
    /// Creates a run that is paused at the start of the scenario.
    pub(crate) fn new(scenario: Scenario) -> Self {
        let run = Self::with_features(new_player(scenario), &AppFeatures { compares: true });
        run.0.update_comparison();
        run
    }

    /// Like [`Self::new`], but never creates a second run.
    pub(crate) fn without_comparison(scenario: Scenario) -> Self {
        Self::with_features(new_player(scenario), &AppFeatures { compares: false })
    }

    /// Creates a run without stories, loops and comparisons.
    pub(crate) fn for_figure(player: Player) -> Self {
        Self::with_features(player, &FigureFeatures)
    }

    fn with_features(player: Player, features: &'static dyn Features) -> Self {
        Self::with_role(player, Rc::default(), ComparisonRole::First(Box::default()), features)
    }

    fn with_role(
        player: Player,
        playback: Rc<Playback>,
        role: ComparisonRole,
        features: &'static dyn Features,
    ) -> Self {
        Self(Rc::new_cyclic(|this| RunState {
            weak_self: this.clone(),
            role,
            features,
            loop_range: Cell::new(first_scenario_loop(player.scenario())),
            player: RefCell::new(player),
            phases: RefCell::new(None),
            analysis_frame: RefCell::new(None),
            recording: RefCell::new(None),
            replay: RefCell::new(None),
            replay_loop_range: Cell::new(None),
            playback,
            is_autoplay_disabled: Cell::new(false),

            revision: Cell::default(),
            src: RefCell::new(None),
            story: story::StoryState::default(),
            hide_scope: Cell::default(),
            practice: RefCell::new(None),
            practice_return_time: Cell::new(None),
            previous_runs: RefCell::default(),
            background_seek: RefCell::new(None),
            export_progress: Cell::new(None),
            cached_scene: RefCell::new(None),
            timeline_view: Cell::new(None),
            drawn_version: Cell::new(0),
            subscribers: RefCell::default(),
        }))
    }

    pub(crate) fn with_player<T>(&self, read: impl FnOnce(&Player) -> T) -> T {
        read(&self.0.player.borrow())
    }

    /// The current scene. It is cached between events, so its time may lag.
    pub(crate) fn scene(&self) -> Rc<Scene> {
        self.with_source(|source| {
            let mut cache = self.0.cached_scene.borrow_mut();
            if let Some((version, scene)) = &*cache
                && *version == source.version()
                && scene.hidden == source.hidden()
            {
                return scene.clone();
            }

            let mut scene = source.scene();
            if !self.is_recorded() {
                scene.focus = self.phases(Phases::focus);
            }
            let scene = Rc::new(scene);
            *cache = Some((source.version(), scene.clone()));
            scene
        })
    }

    /// Returns the change counters. The second run of a comparison takes most of them from the first.
    pub(crate) fn revision(&self) -> Revision {
        let own_revision = self.0.revision.get();
        let Some(first_revision) = self.0.first_if_second().map(|first_run| first_run.revision.get()) else {
            return own_revision;
        };
        Revision {
            loads: first_revision.loads + own_revision.loads,
            last_logged_event: own_revision.last_logged_event,
            explained_event: own_revision.explained_event,
            ..first_revision
        }
    }

    pub(crate) fn is_playing(&self) -> bool {
        self.0.playback.is_playing.get()
    }

    /// Whether the page was asked not to play automatically.
    pub(crate) fn is_autoplay_disabled(&self) -> bool {
        self.0.is_autoplay_disabled.get()
    }

    /// The progress of the running export in percent, if there is one.
    pub(crate) fn export_progress(&self) -> Option<u8> {
        self.0.export_progress.get()
    }

    pub(crate) fn set_export_progress(&self, percent: Option<u8>) {
        if self.0.export_progress.replace(percent) != percent {
            self.0.notify(UpdateRate::Text);
        }
    }

    /// Whether a [`PauseGuard`] is suspending playback, for example while a menu is open.
    pub(crate) fn is_suspended(&self) -> bool {
        self.0.playback.pause_guard_count.get() > 0
    }

    pub(crate) fn clock(&self) -> Ref<'_, Clock> {
        self.0.playback.clock.borrow()
    }

    pub(crate) fn set_clock(&self, change: impl FnOnce(&mut Clock)) {
        change(&mut self.0.playback.clock.borrow_mut());
        self.0.after_command();
    }

    pub(crate) fn loop_range(&self) -> Option<(Time, Time)> {
        self.first().0.current_loop_range().get()
    }

    pub(crate) fn set_playing(&self, is_playing: bool) {
        if let Some(first_run) = self.0.first_if_second() {
            Self(first_run).set_playing(is_playing);
            return;
        }

        self.0.playback.is_playing.set(is_playing);
        self.0.playback.step_stop_time.take();
        if !self.is_recorded() {
            self.0.features.on_playback(&self.0, is_playing);
        } else if is_playing && self.with_source(|source| source.now() >= source.end()) {
            // A recording that has ended plays again from its start.
            self.0.with_source_mut(|source| source.seek(Time::ZERO));
        }

        self.0.after_command();
        reschedule_frames(&self.0);
    }

    pub(crate) fn set_autoplay_disabled(&self, is_disabled: bool) {
        self.0.is_autoplay_disabled.set(is_disabled);
    }

    pub(crate) fn suspend(&self) -> PauseGuard {
        let Self(first_run) = self.first();
        RunState::set_pause_guard_count(&first_run, first_run.playback.pause_guard_count.get() + 1);
        PauseGuard(Rc::downgrade(&first_run))
    }

    /// Records whether the page is on screen. Playback is suspended while it is not.
    pub(crate) fn set_visible(&self, is_visible: bool) {
        self.0.playback.is_off_screen.set(!is_visible);
        self.0.notify(UpdateRate::Text);
        reschedule_frames(&self.0);
    }

    pub(crate) fn is_visible(&self) -> bool {
        !self.0.playback.is_off_screen.get()
    }

    /// Adds a breakpoint that pauses when `condition` becomes true. Accepts `expect` syntax, or a form like
    /// `outage >= 10s`.
    pub(crate) fn add_breakpoint(&self, condition: &str) -> Result<(), DocError> {
        let result = self.0.player.borrow_mut().add_breakpoint(condition);
        self.0.after_command();
        result
    }

    pub(crate) fn remove_breakpoint(&self, index: usize) {
        self.0.player.borrow_mut().remove_breakpoint(index);
        self.0.after_command();
    }

    pub(crate) fn toggle_overlay(&self, overlay: Overlay) {
        self.0.player.borrow_mut().toggle_overlay(overlay);
        // The scenario has changed, so the saved run must be updated.
        self.0.after_edit();
    }

    pub(crate) fn apply(&self, action: Action) -> Result<(), BadAction> {
        self.apply_with(Player::apply, action)
    }

    fn apply_with(
        &self,
        apply: fn(&mut Player, Action) -> Result<EventId, BadAction>,
        action: Action,
    ) -> Result<(), BadAction> {
        let result = apply(&mut self.player_mut(), action);
        if result.is_ok() {
            self.on_story_action();
        }
        self.0.after_edit();
        result.map(|_| ())
    }

    /// Executes a call of the JavaScript API.
    pub(crate) fn handle_call(&self, call: Call) -> Result<Answer, DocError> {
        self.finish_seek();
        if call.is_read_only() {
            return self.0.answer(&mut self.0.player.borrow_mut(), call);
        }

        let is_seek = call.is_seek();
        let is_action = matches!(call, Call::Apply(_));
        let answer = self.0.answer_past_questions(call)?;
        if is_seek {
            self.0.after_seek();
        } else if is_action {
            self.on_story_action();
            self.0.after_edit();
        } else {
            self.0.after_command();
        }
        Ok(answer)
    }

    /// Undoes the user's last action in this run.
    pub(crate) fn undo(&self) {
        self.player_mut().undo();
        self.0.after_seek();
    }

    /// The URL that the scenario was fetched from, if any.
    pub(crate) fn src(&self) -> Option<Rc<str>> {
        self.0.src.borrow().clone()
    }

    /// Sets the scenario's URL. Call this after [`Self::load`], which clears it.
    pub(crate) fn set_src(&self, src: Option<Rc<str>>) {
        *self.0.src.borrow_mut() = src;
    }

    /// Loads a scenario at its start.
    pub(crate) fn load(&self, scenario: Scenario) {
        self.set_scenario(scenario);
        self.0.after_load(None);
    }

    /// Replaces a figure's run with a copy that was kept together with its phases.
    pub(crate) fn restore(&self, player: Player, phases: Phases) {
        *self.player_mut() = player;
        self.0.after_load(Some(phases));
    }

    /// Applies actions that have been tried on a copy of this run, and adopts the `phases` of that copy.
    pub(crate) fn apply_planned(&self, actions: &[Action], phases: Phases) {
        for action in actions {
            // The copy has accepted the action.
            let _ = self.player_mut().apply(action.clone());
        }
        self.0.phases.replace(Some(phases));
        self.0.after_edit();
    }

    /// Loads a scenario at a later time, without drawing its start.
    pub(crate) fn reload(&self, scenario: Scenario, at: Time) {
        self.set_scenario(scenario);
        let has_arrived = seek::seek_blocking(&mut self.player_mut(), at);
        if !has_arrived {
            RunState::start_background_seek(&self.0, at, None);
        }
        self.0.after_load(None);
        reschedule_frames(&self.0);
    }

    /// Renders everything that depends on the run again.
    pub(crate) fn refresh(&self) {
        self.0.after_command();
    }

    fn set_scenario(&self, scenario: Scenario) {
        self.0.loop_range.set(first_scenario_loop(&scenario));
        *self.player_mut() = new_player(scenario);
        self.0.src.take();
        self.0.practice.take();
        self.0.features.on_load(&self.0);
    }
}

/// Creates a player that stops at the first question.
fn new_player(scenario: Scenario) -> Player {
    let mut player = Player::new(scenario);
    player.hold_at_question_from(Time::ZERO);
    player
}

/// Returns the time range of the first loop that the scenario defines.
fn first_scenario_loop(scenario: &Scenario) -> Option<(Time, Time)> {
    let first_loop = scenario.loops.first()?;
    Some((first_loop.from, first_loop.to))
}

impl RunState {
    fn update_revision(&self, change: impl FnOnce(&mut Revision)) {
        let mut revision = self.revision.get();
        change(&mut revision);
        self.revision.set(revision);
    }

    fn answer(&self, player: &mut Player, call: Call) -> Result<Answer, DocError> {
        player.answer(call, &|player| self.features.document(player))
    }

    /// Answers a call that may advance the run. Unlike playback, it does not stop at questions.
    fn answer_past_questions(&self, call: Call) -> Result<Answer, DocError> {
        let mut player = self.player.borrow_mut();
        player.hold_at_question_from(Time::MAX);
        let answer = self.answer(&mut player, call);
        let now = player.now();
        player.hold_at_question_from(now);
        answer
    }

    /// `phases` are those of the new run, if they are known.
    fn after_load(&self, phases: Option<Phases>) {
        self.cached_scene.take();
        self.phases.replace(phases);
        self.update_revision(|revision| revision.loads += 1);
        self.after_seek();
    }

    fn after_seek(&self) {
        self.update_revision(|revision| revision.seeks += 1);
        self.after_edit();
    }

    /// Invalidates cached results after a change that may have discarded the simulated future.
    fn after_edit(&self) {
        self.playback.step_stop_time.take();
        // Start on the new episode at once, instead of waiting for the next frame.
        self.analysis_frame.take();
        self.update_revision(|revision| revision.history += 1);
        self.after_command();
    }

    /// Updates the comparison, log and all subscribers immediately, regardless of the refresh schedule.
    fn after_command(&self) {
        if let Some(first_run) = self.first_if_second() {
            // The first run updates both: `follow_second` ends by calling this method on it.
            first_run.follow_second(self.with_source(|source| source.now()));
            return;
        }

        self.features.on_command(self);
        self.update_revision(|revision| revision.commands += 1);
        self.for_each_run(Self::update_log);
        self.for_each_run(Self::update_explained_event);
        self.redraw(Redraw::WithText);
    }

    /// Returns a number that changes with every event of this run or of the second run.
    fn version(&self) -> u64 {
        let own_version = self.with_source(|source| source.version());
        let second_version = self.second().map_or(0, |second| second.0.version());
        own_version.wrapping_add(second_version)
    }

    fn update_log(&self) {
        let last_event = self.player.borrow().world().last_event();
        self.update_revision(|revision| revision.last_logged_event = last_event);
    }

    /// Redraws the cluster and the countdowns, and optionally the text around them.
    fn redraw(&self, extent: Redraw) {
        self.for_each_run(|run| drop(run.cached_scene.take()));
        self.drawn_version.set(self.version());
        self.update_revision(|revision| revision.redraws += 1);
        if !self.is_recorded() {
            self.features.on_redraw(self);
        }

        // Notify the timeline first: painting it resolves fonts, which would flush DOM changes made by other
        // subscribers.
        self.notify(UpdateRate::Countdown);
        if extent == Redraw::WithText {
            self.notify(UpdateRate::Text);
        }
        self.notify(UpdateRate::Frame);
        self.notify(UpdateRate::ClusterRedraw);
    }

    /// Makes the latest election event the one to explain.
    fn update_explained_event(&self) {
        let player = self.player.borrow();
        let latest_event_id = player.latest_election_event().map(|event| event.id);
        self.update_revision(|revision| revision.explained_event = latest_event_id);
    }

    fn set_pause_guard_count(this: &Rc<Self>, count: u32) {
        this.playback.pause_guard_count.set(count);
        this.after_command();
        reschedule_frames(this);
    }

    fn current_loop_range(&self) -> &Cell<Option<(Time, Time)>> {
        if self.is_recorded() { &self.replay_loop_range } else { &self.loop_range }
    }
}
