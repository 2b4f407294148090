//! The player behind a page, its clock, and what is kept between two pictures.
//!
//! It lives outside yew's tree: the frame loop advances it and calls the painters every frame; yew is told only when
//! something happened, or a countdown moved on.

mod journey;

mod refresh_rate;
mod replaced;
mod story;
mod travel;

use std::cell::{Cell, Ref, RefCell};
use std::rc::{Rc, Weak};

use gloo_render::{AnimationFrame, request_animation_frame};
use monscope_core::mon::Time;
use monscope_core::player::api::calls::{Answer, Call};
use monscope_core::player::{Clock, Player};
use monscope_core::scenario::{Action, BadAction, DocError, Scenario, Scripted};
use monscope_core::sim::EventId;
use monscope_core::view::{Scene, gather};

use crate::page::browser::prefers_less_motion;
use refresh_rate::{Due, Rhythm};

/// The most time that passes for the one who watches between two frames, in microseconds: a tab that was hidden does
/// not catch up.
const FRAME_MOST_US: u64 = 100_000;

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
    pub past: u32,
    /// Somebody went elsewhere in time, or another run came on the stage: what lies on the way is no news.
    pub journeys: u32,
    pub loads: u32,
    /// Somebody did something, with the run or with its clock.
    pub done: u32,
    /// Something new was to be seen, at the pace of a countdown.
    pub shown: u32,
    /// Up to which event the log tells.
    pub told: u32,
    /// The event that is explained while none is selected: not always the latest one, as it is to be read.
    pub explained: Option<EventId>,
}

struct Inner {
    player: RefCell<Player>,
    clock: RefCell<Clock>,
    playing: Cell<bool>,
    /// Does a document wait until somebody plays it?
    waits: Cell<bool>,

    in_sight: Cell<bool>,
    /// How many hold time.
    holds: Cell<u32>,
    revision: Cell<Revision>,
    section: Cell<Option<(Time, Time)>>,
    /// The URL that the scenario was fetched from.
    src: RefCell<Option<Rc<str>>>,
    story: story::StoryState,
    /// The runs that made way for another one, the latest last.
    replaced: RefCell<Vec<replaced::Replaced>>,
    /// The way to a moment that takes its time.
    journey: RefCell<Option<journey::Journey>>,
    making: Cell<Option<u8>>,
    scene: RefCell<Option<(u64, Rc<Scene>)>>,
    frame: RefCell<Option<AnimationFrame>>,
    last_frame_ms: Cell<Option<f64>>,
    rhythm: Rhythm,
    drawn_version: Cell<u64>,
    changed: RefCell<Rc<dyn Fn()>>,
    painters: RefCell<Vec<Painter>>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Pace {
    Frame,
    Countdown,
}

/// A painter is called at its pace as long as this is kept.
pub type Painting = Rc<dyn Fn()>;

type Painter = (Pace, Weak<dyn Fn()>);

/// Time stands still until this is dropped, whether it is to pass or not.
pub struct Held(Weak<Inner>);

impl Drop for Held {
    fn drop(&mut self) {
        if let Some(inner) = self.0.upgrade() {
            Inner::hold(&inner, inner.holds.get() - 1);
        }
    }
}

impl RunHandle {
    /// A run at the beginning of a scenario, paused.
    pub fn new(scenario: Scenario) -> Self {
        let section = section_of(&scenario);
        Self(Rc::new(Inner {
            section: Cell::new(section),
            player: RefCell::new(asking(scenario)),
            clock: RefCell::new(Clock::default()),
            playing: Cell::new(false),
            waits: Cell::new(false),

            in_sight: Cell::new(true),
            holds: Cell::new(0),
            revision: Cell::default(),
            src: RefCell::new(None),
            story: story::StoryState::default(),
            replaced: RefCell::default(),
            journey: RefCell::new(None),
            making: Cell::new(None),
            scene: RefCell::new(None),
            frame: RefCell::new(None),
            last_frame_ms: Cell::new(None),
            rhythm: Rhythm::default(),
            drawn_version: Cell::new(0),
            changed: RefCell::new(Rc::new(|| {})),
            painters: RefCell::new(Vec::new()),
        }))
    }

    // -- looking

    pub fn look<T>(&self, look: impl FnOnce(&Player) -> T) -> T {
        look(&self.0.player.borrow())
    }

    pub fn now(&self) -> Time {
        self.look(Player::now)
    }

    /// The facts of the present picture. Between two events it is the same one, with an earlier instant.
    pub fn scene(&self) -> Rc<Scene> {
        let player = self.0.player.borrow();
        let mut kept = self.0.scene.borrow_mut();
        match &*kept {
            Some((version, scene)) if *version == player.version() => scene.clone(),
            _ => {
                let scene = Rc::new(gather(&player));
                *kept = Some((player.version(), scene.clone()));
                scene
            }
        }
    }

    pub fn revision(&self) -> Revision {
        self.0.revision.get()
    }

    pub fn playing(&self) -> bool {
        self.0.playing.get()
    }

    /// Was the page asked not to play by itself?
    pub fn waits(&self) -> bool {
        self.0.waits.get()
    }

    /// How far a file is that takes its time, in hundredths; `None`: there is none.
    pub fn making(&self) -> Option<u8> {
        self.0.making.get()
    }

    pub fn set_making(&self, percent: Option<u8>) {
        if self.0.making.replace(percent) != percent {
            self.0.say();
        }
    }

    /// Does somebody hold time, who is about to do something?
    pub fn is_held(&self) -> bool {
        self.0.holds.get() > 0
    }

    pub fn clock(&self) -> Ref<'_, Clock> {
        self.0.clock.borrow()
    }

    pub fn set_clock(&self, change: impl FnOnce(&mut Clock)) {
        change(&mut self.0.clock.borrow_mut());
        self.0.show();
    }

    pub fn last_by_user(&self) -> Option<Scripted> {
        self.look(|player| player.last_by_user().cloned())
    }

    pub fn section(&self) -> Option<(Time, Time)> {
        self.0.section.get()
    }

    // -- being heard

    pub fn on_change(&self, changed: impl Fn() + 'static) {
        *self.0.changed.borrow_mut() = Rc::new(changed);
    }

    /// Calls `painter` every frame while time passes, and whenever the picture changed. It should leave the document as
    /// it is: a frame is cheap only then.
    pub fn on_frame(&self, painter: impl Fn() + 'static) -> Painting {
        self.0.add(Pace::Frame, Rc::new(painter))
    }

    /// Calls `painter` as often as countdowns move on, and whenever somebody changed the picture.
    pub fn on_countdown(&self, painter: impl Fn() + 'static) -> Painting {
        self.0.add(Pace::Countdown, Rc::new(painter))
    }

    // -- time

    pub fn set_playing(&self, playing: bool) {
        self.0.playing.set(playing);
        self.0.story_playing(playing);
        self.0.last_frame_ms.set(None);
        self.0.show();
        Inner::run(&self.0);
    }

    /// Lets a document wait until somebody plays it, or not.
    pub fn set_waits(&self, waits: bool) {
        self.0.waits.set(waits);
    }

    pub fn hold(&self) -> Held {
        Inner::hold(&self.0, self.0.holds.get() + 1);
        Held(Rc::downgrade(&self.0))
    }

    /// The page has come on screen, or is no more on it.
    pub fn set_in_sight(&self, in_sight: bool) {
        self.0.in_sight.set(in_sight);
        self.0.last_frame_ms.set(None);
        Inner::run(&self.0);
    }

    /// Stops whenever this becomes so: what may stand in an `expect`, or `outage >= 10s`.
    pub fn stop_when(&self, text: &str) -> Result<(), DocError> {
        let done = self.0.player.borrow_mut().stop_when(text);
        self.0.show();
        done
    }

    pub fn remove_stop(&self, place: usize) {
        self.0.player.borrow_mut().remove_stop(place);
        self.0.show();
    }

    // -- acting

    pub fn act(&self, action: Action) -> Result<(), BadAction> {
        let done = self.hands_on().apply(action);
        if done.is_ok() {
            self.story_acted();
        }
        self.0.acted();
        done.map(|_| ())
    }

    pub fn answer(&self, call: Call) -> Result<Answer, DocError> {
        let (looks, travels, acts) = (call.looks(), call.travels(), matches!(call, Call::Apply(_)));
        self.finish_journey();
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
            () if travels => self.0.past_changed(),
            () if acts => {
                self.story_acted();
                self.0.acted();
            }
            () => self.0.show(),
        }
        Ok(answer)
    }

    /// Takes back the last thing a person did in this run.
    pub fn undo(&self) {
        self.hands_on().undo();
        self.0.past_changed();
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
        self.0.section.set(section_of(&scenario));
        *self.hands_on() = asking(scenario);
        self.0.src.take();
        self.0.story_loaded();
        self.0.loaded();
    }
}

/// A run that waits at its first question.
fn asking(scenario: Scenario) -> Player {
    let mut player = Player::new(scenario);
    player.ask_from(Time::ZERO);
    player
}

/// The section that the author wants to be seen again and again.
fn section_of(scenario: &Scenario) -> Option<(Time, Time)> {
    let section = scenario.loops.first()?;
    Some((section.from, section.to))
}

impl Inner {
    fn count(&self, change: impl FnOnce(&mut Revision)) {
        let mut revision = self.revision.get();
        change(&mut revision);
        self.revision.set(revision);
    }

    fn loaded(&self) {
        *self.scene.borrow_mut() = None;
        self.count(|revision| revision.loads += 1);
        self.past_changed();
    }

    fn past_changed(&self) {
        self.count(|revision| revision.journeys += 1);
        self.acted();
    }

    /// What was known of the future may be gone.
    fn acted(&self) {
        self.count(|revision| revision.past += 1);
        self.show();
    }

    /// Somebody did something: everything is drawn anew.
    fn show(&self) {
        let told = self.player.borrow().world().last_event();
        self.count(|revision| {
            revision.done += 1;
            revision.told = told;
        });
        self.explain();
        self.draw(true);
    }

    /// Something happened: the ring shows it at once. What stands in words around it follows at its own pace: nobody
    /// reads faster, and it costs most.
    fn refresh(&self) {
        *self.scene.borrow_mut() = None;
        self.drawn_version.set(self.player.borrow().version());
        self.paint(Pace::Frame);
    }

    /// Countdowns have moved on; `says`: the words around the ring are due, too.
    fn draw(&self, says: bool) {
        *self.scene.borrow_mut() = None;
        self.drawn_version.set(self.player.borrow().version());
        self.count(|revision| revision.shown += 1);
        self.sync_story();
        // First of all: where the page paints the strip it asks for fonts, and waits for every change before that.
        self.paint(Pace::Countdown);
        if says {
            self.say();
        }
        self.paint(Pace::Frame);
    }

    /// From now on it is explained why the latest event of interest happened.
    fn explain(&self) {
        let player = self.player.borrow();
        let latest = player.latest_of_interest().map(|event| event.id);
        self.count(|revision| revision.explained = latest);
    }

    fn say(&self) {
        // It may be replaced while it is called.
        let changed = self.changed.borrow().clone();
        changed();
    }

    fn add(&self, pace: Pace, painter: Painting) -> Painting {
        let mut painters = self.painters.borrow_mut();
        painters.retain(|(_, painter)| painter.strong_count() > 0);
        painters.push((pace, Rc::downgrade(&painter)));
        painter
    }

    fn paint(&self, pace: Pace) {
        let painters = self.painters.borrow();
        let due = painters.iter().filter(|(of, _)| *of == pace);
        let due: Vec<Painting> = due.filter_map(|(_, painter)| painter.upgrade()).collect();
        // A painter may come or go while others paint.
        drop(painters);
        due.iter().for_each(|painter| painter());
    }

    fn hold(this: &Rc<Self>, holds: u32) {
        this.holds.set(holds);
        this.last_frame_ms.set(None);
        this.show();
        Self::run(this);
    }

    /// Asks for the next frame, if time passes and somebody can see it.
    fn run(this: &Rc<Self>) {
        let rests = this.holds.get() > 0 || this.journey.borrow().is_some();
        if !this.playing.get() || !this.in_sight.get() || rests {
            *this.frame.borrow_mut() = None;
            return;
        }
        let weak = Rc::downgrade(this);
        let frame = request_animation_frame(move |now_ms| {
            if let Some(inner) = weak.upgrade() {
                inner.pass(now_ms);
                Self::run(&inner);
            }
        });
        *this.frame.borrow_mut() = Some(frame);
    }

    /// A frame: time has passed.
    fn pass(&self, now_ms: f64) {
        let last = self.last_frame_ms.replace(Some(now_ms)).unwrap_or(now_ms);
        // Frames come in order; a clock that was set back counts as no time.
        let us = (((now_ms - last) * 1000.0) as u64).min(FRAME_MOST_US);
        let in_steps = prefers_less_motion();
        let note = self.next_story_stop();
        {
            let (mut clock, mut player) = (self.clock.borrow_mut(), self.player.borrow_mut());
            clock.hurries = note.is_some() && player.step_told() > Some(0);
            if !in_steps {
                clock.play(us, &mut player);
            } else if !clock.play_in_steps(us, &mut player) {
                return;
            }
        }
        let at_note = note.is_some_and(|at| self.player.borrow().now() >= at);
        if at_note || self.player.borrow().stopped().is_some() {
            self.playing.set(false);
            return self.show();
        }
        if let Some((from, to)) = self.loop_section()
            && self.player.borrow().now() >= to
        {
            self.player.borrow_mut().seek(from);
            return self.past_changed();
        }
        if in_steps {
            // This picture stands for a while: all that is said belongs to it.
            return self.show();
        }
        let happened = self.player.borrow().version() != self.drawn_version.get();
        match self.rhythm.due(now_ms, now_ms - last) {
            Due::Countdowns { words } => self.draw(words),
            Due::Texts { why } => {
                let told = self.player.borrow().world().last_event();
                self.count(|revision| revision.told = told);
                if why {
                    self.explain();
                }
                self.count(|revision| revision.shown += 1);
                self.say();
                self.refresh();
            }
            Due::Nothing if happened => self.refresh(),
            Due::Nothing => self.paint(Pace::Frame),
        }
    }
}
