//! The page's handle to its [`Session`], or a figure's to its [`Playback`].
//!
//! The rules are in those two types. This module passes commands and frames to them, and notifies each subscriber at
//! its [`UpdateRate`].

mod commands;
mod frames;
mod queries;
mod refresh_rate;
mod story;
mod subscription;

use std::cell::RefCell;
use std::rc::Rc;

use monscope_core::lesson::AnswerReport;
use monscope_core::player::Player;
use monscope_core::sim::EventId;
use monscope_core::text::LocalizedText;
use monscope_view::export::image::Window;
use monscope_view::playback::{Extent, Playback, Side};
use monscope_view::session::{Changes, Command, Model, Session};
use monscope_view::stage::scene::Scene;

use frames::Frames;
pub(crate) use frames::PauseGuard;
use refresh_rate::{DueUpdate, Redraw, RefreshSchedule};
pub(crate) use subscription::{Subscription, UpdateRate, use_run, use_run_at};

/// A shared handle to the run that a page shows. In a comparison, each of the two runs has one.
#[derive(Clone)]
pub(crate) struct RunHandle {
    state: Rc<RunState>,
    side: Side,
}

impl PartialEq for RunHandle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.state, &other.state) && self.side == other.side
    }
}

/// Change counters, for use as cache keys and with [`use_run`]. The first five come from
/// [`Counters`](monscope_view::playback::Counters).
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) struct Revision {
    pub history: u32,
    pub seeks: u32,
    pub loads: u32,
    pub sources: u32,
    pub commands: u32,
    /// Counts redraws: one after each command, and several per second during playback.
    pub redraws: u32,
    /// The id of the latest event that the Log panel shows as having happened. It can lag behind playback.
    pub last_logged_event: u32,
    /// The event to explain if none is selected. Commands update it; playback does not.
    pub explained_event: Option<EventId>,
}

struct RunState {
    model: RefCell<Box<dyn Model>>,
    screen: RefCell<Screen>,
    frames: RefCell<Frames>,
    subscribers: subscription::Subscribers,
}

/// What the page remembers about its own display of the run.
#[derive(Default)]
struct Screen {
    sides: [SideScreen; 2],
    refresh_schedule: RefreshSchedule,
    redraws: u32,
    /// The value of [`Playback::version`] at the last redraw.
    drawn_version: u64,
    /// Set by `autoplay=0`.
    is_autoplay_disabled: bool,
    export_progress: Option<u8>,
    /// The answers that have not been dispatched as events yet.
    reports: Vec<AnswerReport>,
}

#[derive(Default)]
struct SideScreen {
    /// The latest scene, and the version of the source that it shows.
    cached_scene: Option<(u64, Rc<Scene>)>,
    timeline_view: Option<(Window, f32)>,
    last_logged_event: u32,
}

impl RunHandle {
    pub(crate) fn new(session: Session) -> Self {
        Self::with_model(Box::new(session))
    }

    /// Creates a run without stories, loops, comparisons and a history.
    pub(crate) fn for_figure(player: Player) -> Self {
        Self::with_model(Box::new(Playback::new(player)))
    }

    fn with_model(model: Box<dyn Model>) -> Self {
        let state = RunState {
            model: RefCell::new(model),
            screen: RefCell::default(),
            frames: RefCell::default(),
            subscribers: RefCell::default(),
        };
        let run = Self { state: Rc::new(state), side: Side::First };
        run.update_log();
        run
    }

    /// Carries out a command, and shows its result. Returns the reason if it was refused.
    pub(crate) fn try_send(&self, command: Command) -> Result<(), LocalizedText> {
        let mut changes = self.state.model.borrow_mut().handle(command);
        let refusal = changes.refusal.take();
        self.show(changes);
        refusal.map_or(Ok(()), Err)
    }

    /// Carries out a command that cannot be refused.
    pub(crate) fn send(&self, command: Command) {
        let _ = self.try_send(command);
    }

    /// Shows the result of a command, regardless of the refresh schedule.
    fn show(&self, changes: Changes) {
        self.state.screen.borrow_mut().reports.extend(changes.reports);
        if changes.extent == Extent::Everything {
            self.finish_short_seek();
            self.restart_outdated_analysis();
            self.update_log();
            self.redraw(Redraw::WithText);
        }
        self.update_frame_request();
    }

    /// Updates the parts of the page that are due at `now_ms`, after time has passed.
    fn redraw_on_schedule(&self, now_ms: f64) {
        let version = self.with_playback(Playback::version);
        let mut screen = self.state.screen.borrow_mut();
        let has_new_event = version != screen.drawn_version;
        let due_update = screen.refresh_schedule.take_due_update(now_ms);
        drop(screen);

        match due_update {
            DueUpdate::Countdowns(extent) => self.redraw(extent),
            DueUpdate::Log => {
                self.update_log();
                self.state.screen.borrow_mut().redraws += 1;
                self.prepare_drawing();
                self.notify_all(&[UpdateRate::Text, UpdateRate::Frame, UpdateRate::ClusterRedraw]);
            }
            // The cluster shows a new event at once. The panels are more expensive and follow on their own schedule.
            DueUpdate::AnimationOnly if has_new_event => {
                self.prepare_drawing();
                self.notify_all(&[UpdateRate::Frame, UpdateRate::ClusterRedraw]);
            }
            DueUpdate::AnimationOnly => {
                self.update_shown_phases();
                self.notify(UpdateRate::Frame);
            }
        }
    }

    /// Redraws the cluster and the countdowns, and optionally the text around them.
    fn redraw(&self, extent: Redraw) {
        self.state.screen.borrow_mut().redraws += 1;
        self.prepare_drawing();

        // Notify the timeline first: painting it resolves fonts, which would flush DOM changes made by other
        // subscribers.
        self.notify(UpdateRate::Countdown);
        if extent == Redraw::WithText {
            self.notify(UpdateRate::Text);
        }
        self.notify_all(&[UpdateRate::Frame, UpdateRate::ClusterRedraw]);
    }

    fn prepare_drawing(&self) {
        self.update_shown_phases();
        let mut screen = self.state.screen.borrow_mut();
        screen.drawn_version = self.with_playback(Playback::version);
        for side in &mut screen.sides {
            side.cached_scene = None;
        }
    }

    /// A subscriber may read the phases while it reads something else, and they could not be updated then.
    fn update_shown_phases(&self) {
        if self.has_subscribers() && !self.first().is_recorded() {
            self.update_phases();
        }
    }

    fn update_log(&self) {
        for side in [Side::First, Side::Second] {
            let last_event = self.with_playback(|playback| playback.track(side).player().world().last_event());
            self.state.screen.borrow_mut().sides[side as usize].last_logged_event = last_event;
        }
    }
}
