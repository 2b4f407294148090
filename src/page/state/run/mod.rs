//! The source behind a page, its playback, and what is cached between two frames.
//!
//! It lives outside yew's tree: the frame loop advances it and calls the painters every frame; yew is told only when
//! something happened, or a countdown moved on.

mod comparison;
mod playback;
mod previous;
mod refresh_rate;
mod seek;
mod source;
mod stepping;
mod story;
mod subscription;

use std::cell::{Cell, Ref, RefCell};
use std::rc::{Rc, Weak};

use monscope_core::mon::Time;
use monscope_core::player::api::calls::{Answer, Call};
use monscope_core::player::{Clock, Player};
use monscope_core::scenario::{Action, BadAction, DocError, Overlay, Scenario};
use monscope_core::sim::EventId;
use monscope_core::view::still::Window;
use monscope_core::view::{Replay, Scene};

use crate::page::browser::prefers_less_motion;
use comparison::Role;
use playback::{Driven, Frame, Playback, reschedule};
use refresh_rate::Due;
pub use subscription::{Pace, Subscription, use_run, use_run_at};

/// The player behind a page. Clones are the same run.
#[derive(Clone)]
pub struct RunHandle(Rc<Inner>);

impl PartialEq for RunHandle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// What changes in a run, counted: whatever is made of it is made anew when its count has moved on.
#[derive(Clone, Copy, Default, PartialEq)]
pub struct Revision {
    /// The past was changed: a step back, an undo, another scenario.
    pub history: u32,
    /// Somebody went elsewhere in time, or another run came on the stage: what lies on the way is no news.
    pub seeks: u32,
    pub loads: u32,
    /// A recording was shown or hidden.
    pub sources: u32,
    /// Somebody did something, with the run or with its clock.
    pub commands: u32,
    /// Something new was to be seen, at the pace of a countdown.
    pub redraws: u32,
    /// Up to which event the log tells.
    pub last_logged: u32,
    /// The event that is explained while none is selected: not always the latest one, as it is to be read.
    pub explained: Option<EventId>,
}

struct Inner {
    this: Weak<Self>,
    role: Role,
    player: RefCell<Player>,
    /// The recording that is shown instead of the player.
    replay: RefCell<Option<Replay>>,
    playback: Rc<Playback>,
    /// Does a document wait until somebody plays it?
    is_autoplay_disabled: Cell<bool>,

    revision: Cell<Revision>,
    /// The sections that loop in the simulation and in the recording.
    section: Cell<Option<(Time, Time)>>,
    replay_section: Cell<Option<(Time, Time)>>,
    /// The URL that the scenario was fetched from.
    src: RefCell<Option<Rc<str>>>,
    story: story::StoryState,
    /// The runs that made way for another one, the latest last.
    previous: RefCell<Vec<previous::PreviousRun>>,
    /// The way to a moment that takes its time.
    background_seek: RefCell<Option<seek::BackgroundSeek>>,
    export_progress: Cell<Option<u8>>,
    scene: RefCell<Option<(u64, Rc<Scene>)>>,
    timeline_view: Cell<Option<(Window, f32)>>,
    drawn_version: Cell<u64>,
    subscribers: subscription::Subscribers,
}

/// Time stands still until this is dropped, whether it is to pass or not.
pub struct Held(Weak<Inner>);

impl Drop for Held {
    fn drop(&mut self) {
        if let Some(inner) = self.0.upgrade() {
            Inner::set_holds(&inner, inner.playback.holds.get() - 1);
        }
    }
}

impl RunHandle {
    /// A run at the beginning of a scenario, paused.
    pub fn new(scenario: Scenario) -> Self {
        let run = Self::with_role(new_player(scenario), Rc::default(), Role::First(Box::default()));
        run.0.update_comparison();
        run
    }

    fn with_role(player: Player, playback: Rc<Playback>, role: Role) -> Self {
        Self(Rc::new_cyclic(|this| Inner {
            this: this.clone(),
            role,
            section: Cell::new(authored_section(player.scenario())),
            player: RefCell::new(player),
            replay: RefCell::new(None),
            replay_section: Cell::new(None),
            playback,
            is_autoplay_disabled: Cell::new(false),

            revision: Cell::default(),
            src: RefCell::new(None),
            story: story::StoryState::default(),
            previous: RefCell::default(),
            background_seek: RefCell::new(None),
            export_progress: Cell::new(None),
            scene: RefCell::new(None),
            timeline_view: Cell::new(None),
            drawn_version: Cell::new(0),
            subscribers: RefCell::default(),
        }))
    }

    // -- looking

    pub fn with_player<T>(&self, look: impl FnOnce(&Player) -> T) -> T {
        look(&self.0.player.borrow())
    }

    /// The facts of the present picture. Between two events it is the same one, with an earlier instant.
    pub fn scene(&self) -> Rc<Scene> {
        self.with_source(|source| match &mut *self.0.scene.borrow_mut() {
            Some((version, scene)) if *version == source.version() => scene.clone(),
            kept => kept.insert((source.version(), Rc::new(source.scene()))).1.clone(),
        })
    }

    pub fn revision(&self) -> Revision {
        let own = self.0.revision.get();
        let Some(first) = self.0.first().map(|first| first.revision.get()) else { return own };
        Revision { loads: first.loads + own.loads, last_logged: own.last_logged, explained: own.explained, ..first }
    }

    pub fn playing(&self) -> bool {
        self.0.playback.playing.get()
    }

    /// Was the page asked not to play by itself?
    pub fn is_autoplay_disabled(&self) -> bool {
        self.0.is_autoplay_disabled.get()
    }

    /// How far a file is that takes its time, in hundredths; `None`: there is none.
    pub fn export_progress(&self) -> Option<u8> {
        self.0.export_progress.get()
    }

    pub fn set_export_progress(&self, percent: Option<u8>) {
        if self.0.export_progress.replace(percent) != percent {
            self.0.notify(Pace::Text);
        }
    }

    /// Does somebody hold time, who is about to do something?
    pub fn is_held(&self) -> bool {
        self.0.playback.holds.get() > 0
    }

    pub fn clock(&self) -> Ref<'_, Clock> {
        self.0.playback.clock.borrow()
    }

    pub fn set_clock(&self, change: impl FnOnce(&mut Clock)) {
        change(&mut self.0.playback.clock.borrow_mut());
        self.0.after_command();
    }

    pub fn section(&self) -> Option<(Time, Time)> {
        self.first().0.shown_section().get()
    }

    // -- time

    pub fn set_playing(&self, playing: bool) {
        if let Some(first) = self.0.first() {
            return Self(first).set_playing(playing);
        }
        self.0.playback.playing.set(playing);
        if !self.is_recorded() {
            self.0.story_playing(playing);
        } else if playing && self.with_source(|source| source.now() >= source.end()) {
            self.0.with_source_mut(|source| source.seek(Time::ZERO));
        }
        self.0.after_command();
        reschedule(&self.0);
    }

    /// Lets a document wait until somebody plays it, or not.
    pub fn set_autoplay_disabled(&self, waits: bool) {
        self.0.is_autoplay_disabled.set(waits);
    }

    pub fn hold(&self) -> Held {
        let Self(first) = self.first();
        Inner::set_holds(&first, first.playback.holds.get() + 1);
        Held(Rc::downgrade(&first))
    }

    /// The page has come on screen, or is no more on it.
    pub fn set_visible(&self, is_visible: bool) {
        self.0.playback.is_off_screen.set(!is_visible);
        reschedule(&self.0);
    }

    /// Stops whenever this becomes so: what may stand in an `expect`, or `outage >= 10s`.
    pub fn add_breakpoint(&self, text: &str) -> Result<(), DocError> {
        let done = self.0.player.borrow_mut().stop_when(text);
        self.0.after_command();
        done
    }

    pub fn remove_breakpoint(&self, place: usize) {
        self.0.player.borrow_mut().remove_stop(place);
        self.0.after_command();
    }

    pub fn toggle_overlay(&self, overlay: Overlay) {
        self.0.player.borrow_mut().toggle_overlay(overlay);
        // The scenario has changed, so the saved run must be updated.
        self.0.after_edit();
    }

    // -- acting

    pub fn act(&self, action: Action) -> Result<(), BadAction> {
        let done = self.player_mut().apply(action);
        if done.is_ok() {
            self.story_acted();
        }
        self.0.after_edit();
        done.map(|_| ())
    }

    pub fn answer(&self, call: Call) -> Result<Answer, DocError> {
        let (looks, travels, acts) = (call.looks(), call.travels(), matches!(call, Call::Apply(_)));
        self.finish_seek();
        let mut player = self.0.player.borrow_mut();
        if !looks {
            // Programs need no answers.
            player.ask_from(Time(u64::MAX));
        }
        let answer = player.answer(call);
        if !looks {
            let now = player.now();
            player.ask_from(now);
        }
        drop(player);
        let answer = answer?;
        match () {
            () if looks => {}
            () if travels => self.0.after_seek(),
            () if acts => {
                self.story_acted();
                self.0.after_edit();
            }
            () => self.0.after_command(),
        }
        Ok(answer)
    }

    /// Takes back the last thing a person did in this run.
    pub fn undo(&self) {
        self.player_mut().undo();
        self.0.after_seek();
    }

    /// The URL that the scenario was fetched from, if any.
    pub fn src(&self) -> Option<Rc<str>> {
        self.0.src.borrow().clone()
    }

    /// Call this after [`Self::load`], which clears it.
    pub fn set_src(&self, src: Option<Rc<str>>) {
        *self.0.src.borrow_mut() = src;
    }

    /// Puts another scenario on the stage, at its beginning.
    pub fn load(&self, scenario: Scenario) {
        self.0.section.set(authored_section(&scenario));
        *self.player_mut() = new_player(scenario);
        self.0.src.take();
        self.0.story_loaded();
        self.0.after_load();
    }
}

/// A run that waits at its first question.
fn new_player(scenario: Scenario) -> Player {
    let mut player = Player::new(scenario);
    player.ask_from(Time::ZERO);
    player
}

/// The section that the author wants to be seen again and again.
fn authored_section(scenario: &Scenario) -> Option<(Time, Time)> {
    let section = scenario.loops.first()?;
    Some((section.from, section.to))
}

impl Inner {
    fn update_revision(&self, change: impl FnOnce(&mut Revision)) {
        let mut revision = self.revision.get();
        change(&mut revision);
        self.revision.set(revision);
    }

    fn after_load(&self) {
        *self.scene.borrow_mut() = None;
        self.update_revision(|revision| revision.loads += 1);
        self.after_seek();
    }

    fn after_seek(&self) {
        self.update_revision(|revision| revision.seeks += 1);
        self.after_edit();
    }

    /// What was known of the future may be gone.
    fn after_edit(&self) {
        self.update_revision(|revision| revision.history += 1);
        self.after_command();
    }

    /// Somebody did something: everything is drawn anew.
    fn after_command(&self) {
        if let Some(first) = self.first() {
            let now = self.player.borrow().now();
            return first.follow_second(now);
        }
        self.update_comparison();
        self.align_second();
        self.update_revision(|revision| revision.commands += 1);
        self.each_run(Self::update_log);
        self.each_run(Self::update_explained);
        self.redraw(true);
    }

    fn update_log(&self) {
        let told = self.player.borrow().world().last_event();
        self.update_revision(|revision| revision.last_logged = told);
    }

    /// Something happened: the ring shows it at once. What stands in words around it follows at its own pace: nobody
    /// reads faster, and it costs most.
    fn redraw_cluster(&self) {
        self.each_run(|run| drop(run.scene.take()));
        self.drawn_version.set(self.with_source(|source| source.version()));
        self.notify(Pace::Frame);
    }

    /// Countdowns have moved on; `says`: the words around the ring are due, too.
    fn redraw(&self, says: bool) {
        self.each_run(|run| drop(run.scene.take()));
        self.drawn_version.set(self.with_source(|source| source.version()));
        self.update_revision(|revision| revision.redraws += 1);
        if !self.is_recorded() {
            self.sync_story();
        }
        // First of all: where the page paints the strip it asks for fonts, and waits for every change before that.
        self.notify(Pace::Countdown);
        if says {
            self.notify(Pace::Text);
        }
        self.notify(Pace::Frame);
    }

    /// From now on it is explained why the latest event of interest happened.
    fn update_explained(&self) {
        let player = self.player.borrow();
        let latest = player.latest_of_interest().map(|event| event.id);
        self.update_revision(|revision| revision.explained = latest);
    }

    fn set_holds(this: &Rc<Self>, holds: u32) {
        this.playback.holds.set(holds);

        this.after_command();
        reschedule(this);
    }

    /// Plays for `real_us` microseconds of wall-clock time. Returns whether there is a new picture.
    fn play(&self, clock: &mut Clock, real_us: u64, in_steps: bool) -> bool {
        match self.second().filter(|_| !self.is_recorded()) {
            _ if in_steps => return self.with_source_mut(|source| source.advance_in_steps(clock, real_us)),
            Some(second) => {
                clock.play_beside(real_us, &mut self.player.borrow_mut(), Some(&mut second.0.player.borrow_mut()));
            }
            None => self.with_source_mut(|source| source.advance(clock, real_us)),
        }
        true
    }

    fn shown_section(&self) -> &Cell<Option<(Time, Time)>> {
        if self.is_recorded() { &self.replay_section } else { &self.section }
    }
}

impl Driven for Inner {
    fn playback(&self) -> &Playback {
        &self.playback
    }

    fn is_busy(&self) -> bool {
        self.is_seeking()
    }

    fn advance(&self, frame: Frame) {
        let (in_steps, is_recorded) = (prefers_less_motion(), self.is_recorded());
        let note = if is_recorded { None } else { self.next_story_stop() };
        let has_moved = {
            let mut clock = self.playback.clock.borrow_mut();
            clock.hurries = note.is_some() && self.player.borrow().step_told() > Some(0);
            self.play(&mut clock, frame.elapsed_us(), in_steps)
        };
        if !has_moved {
            return;
        }
        self.align_second();
        let (now, is_stopped) = self.with_source(|source| (source.now(), source.is_stopped()));
        let section = if is_recorded { self.replay_section.get() } else { self.loop_section() };
        let loop_start = section.filter(|(_, to)| now >= *to).map(|(from, _)| from);
        // A recording stops at its end, unless a loop ends there too.
        if note.is_some_and(|at| now >= at) || is_stopped && !(is_recorded && loop_start.is_some()) {
            self.playback.playing.set(false);
            return self.after_command();
        }
        if let Some(from) = loop_start {
            self.with_source_mut(|source| source.seek(from));
            return self.after_seek();
        }
        if in_steps {
            // This picture stands for a while: all that is said belongs to it.
            return self.after_command();
        }
        let happened = self.with_source(|source| source.version()) != self.drawn_version.get();
        match self.playback.schedule.due(frame.now_ms, frame.elapsed_ms) {
            Due::Countdowns { words } => self.redraw(words),
            Due::Log { why } => {
                self.each_run(Self::update_log);
                if why {
                    self.each_run(Self::update_explained);
                }
                self.update_revision(|revision| revision.redraws += 1);
                self.notify(Pace::Text);
                self.redraw_cluster();
            }
            Due::Nothing if happened => self.redraw_cluster(),
            Due::Nothing => self.notify(Pace::Frame),
        }
    }
}
