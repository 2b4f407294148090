//! Controls a figure's playback in response to its buttons and to links in the host page.

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use gloo_timers::callback::Timeout;
use monscope_core::internal::{Clip, ClipSegment, FigureSpec, PlayTarget, ProseLink};
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::player::api::calls::Call;
use monscope_core::scenario::{Action, DocError, Place, Scenario};
use monscope_core::text::{Lang, Phrase};
use monscope_core::view::note::reading_ms;

use crate::page::state::{RunHandle, Subscription, UpdateRate};

/// How long a looping figure shows its last frame.
const LOOP_PAUSE_MS: u32 = 2_000;

/// The point at which playback stops.
#[derive(Clone, Copy, PartialEq)]
enum StopTarget {
    End,
    Time(Time),
}

/// Plays, pauses and seeks the run that a figure shows.
pub struct Controller {
    pub run: RunHandle,
    pub spec: FigureSpec,
    pub lang: Lang,
    weak_self: Weak<Self>,
    /// The cached clip (the range that the figure plays), and the [`script_version`] that it was built for.
    cached_clip: RefCell<((u32, u32, usize), Rc<Clip>)>,
    stop_target: Cell<Option<StopTarget>>,
    /// The automatic pause in progress, as (duration in ms, timer). It gives the reader time to see a note or the last
    /// frame.
    auto_pause: RefCell<Option<(u32, Timeout)>>,
    /// The phase that a link in the host page requested, if that link was the latest command.
    linked_phase: Cell<Option<ClipSegment>>,
    /// The number of user commands that have interrupted playback. A link compares counts to detect a later command.
    command_count: Cell<u32>,
    error: RefCell<Option<String>>,
    _subscription: Subscription,
}

impl PartialEq for Controller {
    fn eq(&self, other: &Self) -> bool {
        self.run == other.run
    }
}

/// Returns a value that changes with every action, including actions applied through the JavaScript API.
fn script_version(run: &RunHandle) -> (u32, u32, usize) {
    run.with_player(|player| (run.revision().loads, player.forks(), player.script().len()))
}

impl Controller {
    pub fn new(spec: FigureSpec, lang: Lang) -> Rc<Self> {
        let run = RunHandle::without_comparison(spec.scenario.clone());
        let controller = Rc::new_cyclic(|weak_self: &Weak<Self>| Self {
            weak_self: weak_self.clone(),
            cached_clip: RefCell::new((
                script_version(&run),
                Rc::new(run.with_player(|player| Clip::new(&spec, player))),
            )),
            stop_target: Cell::new(None),
            auto_pause: RefCell::new(None),
            linked_phase: Cell::new(None),
            command_count: Cell::new(0),
            error: RefCell::new(None),
            _subscription: run.subscribe(UpdateRate::ClusterRedraw, {
                let weak_self = weak_self.clone();
                move || weak_self.upgrade().iter().for_each(|controller| controller.on_run_change())
            }),
            run,
            spec,
            lang,
        });
        controller.open_at(controller.spec.from);
        controller
    }

    pub fn clip(&self) -> Rc<Clip> {
        let (mut cache, version) = (self.cached_clip.borrow_mut(), script_version(&self.run));
        if cache.0 != version {
            *cache = (version, Rc::new(self.run.with_player(|player| Clip::new(&self.spec, player))));
        }
        cache.1.clone()
    }

    /// Returns the index of the scrubber segment to highlight. When a link has played a phase to its end, that phase
    /// stays highlighted instead of the next one.
    pub fn current_segment_index(&self) -> usize {
        let (clip, now) = (self.clip(), self.run.now());
        let linked_segment = self.linked_phase.get().filter(|segment| segment.end == now);
        clip.segments()
            .iter()
            .position(|segment| Some(*segment) == linked_segment)
            .unwrap_or_else(|| clip.index_at(now))
    }

    pub fn current_note(&self) -> Option<String> {
        let clip = self.clip();
        self.run.with_player(|player| clip.note(player, self.lang).map(str::to_owned))
    }

    pub fn is_playing(&self) -> bool {
        self.stop_target.get().is_some()
    }

    pub fn auto_pause_ms(&self) -> Option<u32> {
        self.auto_pause.borrow().as_ref().map(|(ms, _)| *ms)
    }

    pub fn command_count(&self) -> u32 {
        self.command_count.get()
    }

    pub fn error(&self) -> Option<String> {
        self.error.borrow().clone()
    }

    /// Shows an error in place of the caption, until the next command.
    pub fn show_error(&self, error: &DocError) {
        self.pause();
        self.error.replace(Some(error.text(self.lang)));
        // The run is already paused. This call only notifies the components, so that they show the error.
        self.run.set_playing(false);
    }

    pub fn pause(&self) {
        self.command_count.set(self.command_count.get() + 1);
        self.stop_target.take();
        self.auto_pause.take();
        self.linked_phase.take();
        self.error.take();
        self.run.set_playing(false);
    }

    /// Plays to the end of the clip, starting over if playback is already at the end.
    pub fn play(&self) {
        self.error.take();
        self.play_to(StopTarget::End);
    }

    pub fn pause_at(&self, at: Time) {
        self.pause();
        self.seek(at);
    }

    /// Discards the reader's actions, and plays the original scenario from the figure's start time.
    pub fn replay(&self) {
        self.pause();
        self.load(self.spec.scenario.clone(), self.spec.from);
        self.play();
    }

    /// Applies `actions` and resumes playback. Shows an error if an action is rejected.
    pub fn apply_actions(&self, actions: &[Action]) {
        self.pause();
        match actions.iter().try_for_each(|action| self.run.apply(action.clone())) {
            Ok(()) => self.play(),
            Err(reason) => self.show_error(&DocError::new(Place::NOWHERE, reason)),
        }
    }

    /// Runs a link's actions and playback. `earlier_links` holds the figure's links that precede it in the text.
    pub fn follow_link(&self, link: &ProseLink, earlier_links: &[ProseLink]) -> Result<(), DocError> {
        if let Some(player) =
            self.run.with_player(|player| link.replacement_player(earlier_links, &self.spec, player))?
        {
            self.pause();
            self.load(player.as_made(), player.now());
        }
        if !link.actions.is_empty() {
            self.apply_actions(&link.actions);
        }
        let clip = self.clip();
        match link.play {
            None => {}
            Some(PlayTarget::Time(at)) => {
                self.pause();
                self.cached_clip.borrow_mut().1 =
                    Rc::new(self.run.with_player(|player| clip.extended_to(at, &self.spec, player)));
                self.play_to(StopTarget::Time(at));
            }
            Some(PlayTarget::Phase(kind)) => {
                let no_phase_error = DocError::new(Place::NOWHERE, Phrase::FigureNoPhase.with("phase", kind.label()));
                let segment = clip.find_phase(kind).ok_or_else(|| no_phase_error.with_path("data-play".to_owned()))?;
                self.pause_at(segment.start);
                self.linked_phase.set(Some(segment));
                self.stop_target.set(Some(StopTarget::Time(clip.final_frame_time(segment))));
                self.resume();
            }
        }
        Ok(())
    }

    fn load(&self, scenario: Scenario, at: Time) {
        self.run.load(scenario);
        self.open_at(at);
    }

    fn open_at(&self, at: Time) {
        // Disable the run's looping, because `on_run_change` loops the figure.
        self.run.set_loop_range(None);
        self.seek(at);
    }

    /// Seeks synchronously, unlike `RunHandle::go_to`, so that the caller can apply an action at the new time
    /// immediately.
    fn seek(&self, at: Time) {
        let _never_fails = self.run.handle_call(Call::Seek(at));
    }

    fn stop_time(&self, stop_target: StopTarget) -> Time {
        match stop_target {
            StopTarget::End => self.clip().end(),
            StopTarget::Time(at) => at,
        }
    }

    fn play_to(&self, stop_target: StopTarget) {
        self.stop_target.take();
        if self.run.now() >= self.stop_time(stop_target) {
            self.seek(self.clip().start());
        }
        self.stop_target.set(Some(stop_target));
        self.resume();
    }

    fn resume(&self) {
        self.auto_pause.take();
        self.run.set_playing(true);
    }

    /// Drives playback whenever the run changes.
    ///
    /// If the run is playing, schedules a stop at the next note or the stop target. If it has stopped at a note,
    /// resumes after a reading delay. If it has reached the end, loops or finishes.
    fn on_run_change(&self) {
        let Some(stop_target) = self.stop_target.get().filter(|_| self.auto_pause_ms().is_none()) else { return };
        let (now, end) = (self.run.now(), self.stop_time(stop_target));
        let is_unmodified_run = self.run.with_player(Player::by_hand) == 0;
        let mut note_times = self.spec.scenario.notes.iter().map(|note| note.at).filter(|_| is_unmodified_run);
        let reading_time_ms = || self.current_note().map_or(0, |note| reading_ms(&note) * 2 / 3);
        if self.run.is_playing() {
            self.run.stop_at(note_times.find(|at| *at > now).map_or(end, |at| at.min(end)));
        } else if now < end && note_times.any(|at| at == now) {
            self.auto_pause_for(reading_time_ms(), Self::resume);
        } else if now >= end && stop_target == StopTarget::End && self.spec.should_loop && is_unmodified_run {
            self.auto_pause_for(reading_time_ms().max(LOOP_PAUSE_MS), Self::play);
        } else {
            self.stop_target.take();
        }
    }

    fn auto_pause_for(&self, duration_ms: u32, on_elapsed: fn(&Self)) {
        let weak_self = self.weak_self.clone();
        self.auto_pause.replace(Some((
            duration_ms,
            Timeout::new(duration_ms, move || weak_self.upgrade().iter().for_each(|controller| on_elapsed(controller))),
        )));
    }
}
