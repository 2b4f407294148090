//! Controls a figure's playback in response to its buttons and to links in the host page.

mod values;

use std::cell::{Cell, OnceCell, RefCell};
use std::rc::{Rc, Weak};

use gloo_timers::callback::Timeout;
use monscope_core::mon::{MonId, Time};
use monscope_core::player::Player;
use monscope_core::player::api::calls::Call;
use monscope_core::player::phases::time_lapse::TimeLapse;
use monscope_core::scenario::syntax::{DocError, Position};
use monscope_core::sim::{Action, Event, EventId};
use monscope_core::text::Lang;
use monscope_view::figure::calls::FunctionCall;
use monscope_view::figure::clip::Clip;
use monscope_view::figure::cue::{Cue, FigurePosition};
use monscope_view::figure::links::LinkAttributes;
use monscope_view::figure::planner::{Plan, Planner};
use monscope_view::figure::spec::FigureSpec;
use monscope_view::figure::subject::Subject;
use monscope_view::figure::variants::Variants;
use monscope_view::playback::PlaybackCommand;
use yew::Callback;

use crate::browser::prefers_reduced_motion;
use crate::state::{Followed, RunHandle, Subscription, UpdateRate};
use values::ValueState;

/// How long a looping figure shows its last frame.
const LOOP_PAUSE_MS: u32 = 2_000;

/// What is being played.
#[derive(Clone, Copy, PartialEq)]
enum Playback {
    Clip,
    /// A link that the reader clicked.
    Link,
    /// A step that Play started. With `loop`, the next one follows.
    Step,
}

/// A value that changes with every action, including actions applied through the JavaScript API.
type ScriptVersion = (u32, u32, usize);

/// The range that the figure plays.
struct CachedClip {
    /// The version that the clip was built for, or `None` while a link is changing the run.
    version: Option<ScriptVersion>,
    clip: Rc<Clip>,
}

/// Plays, pauses and seeks the run that a figure shows.
pub(crate) struct Controller {
    pub run: RunHandle,
    pub variants: Variants,
    pub lang: Lang,
    /// The decision that the reader has stepped to in a code figure.
    selection: Cell<Option<Followed>>,
    /// The monitor of the badge that has the pointer or the focus.
    mentioned_mon: Cell<Option<MonId>>,
    weak_self: Weak<Self>,
    cached_clip: RefCell<CachedClip>,
    playback: Cell<Option<Playback>>,
    /// Whether playback starts when the figure comes into view.
    awaits_autoplay: Cell<bool>,
    /// The links that control playback, in document order.
    links: RefCell<Vec<LinkAttributes>>,
    /// The planner of each value.
    planners: RefCell<Vec<Planner>>,
    values: ValueState,
    /// The moment to print. It is found on first use, and again after the links have changed.
    subject: RefCell<OnceCell<Option<Rc<Subject>>>>,
    /// The index of the link that was followed last.
    link_index: Cell<Option<usize>>,
    /// What that link plays, and the version of the run that it produced.
    cue: RefCell<Option<(ScriptVersion, Rc<Cue>)>>,
    /// The automatic pause in progress, as (duration in ms, timer). It gives the reader time to see a note or the last
    /// frame.
    auto_pause: RefCell<Option<(u32, Timeout)>>,
    has_reader_acted: Cell<bool>,
    on_error: Callback<DocError>,
    error: RefCell<Option<String>>,
    _subscription: Subscription,
}

impl PartialEq for Controller {
    fn eq(&self, other: &Self) -> bool {
        self.run == other.run
    }
}

fn script_version(run: &RunHandle) -> ScriptVersion {
    run.with_player(|player| (run.revision().loads, player.fork_count(), player.script().len()))
}

/// Returns a callback that calls `handler` if the controller still exists.
fn weak_callback(controller: &Weak<Controller>, handler: fn(&Controller)) -> impl Fn() + use<> {
    let controller = controller.clone();
    move || {
        if let Some(controller) = controller.upgrade() {
            handler(&controller);
        }
    }
}

impl Controller {
    pub(crate) fn new(run: RunHandle, variants: Variants, lang: Lang, on_error: Callback<DocError>) -> Rc<Self> {
        let spec = &variants.specs()[variants.starting_value()];
        let cached_clip = CachedClip {
            version: Some(script_version(&run)),
            clip: Rc::new(run.phases(|phases, player| Clip::new(spec, player, phases))),
        };
        let awaits_autoplay = spec.autoplay && !prefers_reduced_motion();

        Rc::new_cyclic(|weak_self: &Weak<Self>| Self {
            weak_self: weak_self.clone(),
            cached_clip: RefCell::new(cached_clip),
            playback: Cell::new(None),
            awaits_autoplay: Cell::new(awaits_autoplay),
            links: RefCell::default(),
            planners: RefCell::new(variants.specs().iter().map(|_| Planner::default()).collect()),
            values: ValueState::new(variants.starting_value(), script_version(&run)),
            subject: RefCell::default(),
            link_index: Cell::new(None),
            cue: RefCell::new(None),
            auto_pause: RefCell::new(None),
            has_reader_acted: Cell::new(false),
            on_error,
            error: RefCell::new(None),
            _subscription: run.subscribe(UpdateRate::ClusterRedraw, weak_callback(weak_self, Self::on_run_change)),
            run,
            variants,
            selection: Cell::new(None),
            mentioned_mon: Cell::new(None),
            lang,
        })
    }

    /// Returns the figure under its current value.
    pub(crate) fn spec(&self) -> &FigureSpec {
        &self.variants.specs()[self.value()]
    }

    /// Returns the range that the figure plays. It is rebuilt after every action.
    pub(crate) fn clip(&self) -> Rc<Clip> {
        let mut cache = self.cached_clip.borrow_mut();
        let version = script_version(&self.run);
        if cache.version.is_some_and(|cached_version| cached_version != version) {
            cache.clip = Rc::new(self.run.phases(|phases, player| Clip::new(self.spec(), player, phases)));
            cache.version = Some(version);
        }
        cache.clip.clone()
    }

    /// Returns the index of the scrubber segment to highlight. When a link has played a phase to its end, that phase
    /// stays highlighted instead of the next one.
    pub(crate) fn current_segment_index(&self) -> usize {
        let clip = self.clip();
        let now = self.run.now();
        let Some(linked_phase) = self.cue().and_then(|cue| cue.linked_phase()) else { return clip.index_at(now) };
        clip.segments()
            .iter()
            .position(|segment| segment.kind == Some(linked_phase) && segment.end == now)
            .unwrap_or_else(|| clip.index_at(now))
    }

    /// Returns the cue of the last link, unless a button or the API has changed the run since.
    pub(crate) fn cue(&self) -> Option<Rc<Cue>> {
        let (version, cue) = self.cue.borrow().clone()?;
        (version == script_version(&self.run)).then_some(cue)
    }

    /// Returns the call that the last link names.
    pub(crate) fn linked_call(&self) -> Option<FunctionCall> {
        self.cue()?.call()
    }

    /// Whether the figure shows its original scenario at `from`.
    pub(crate) fn is_at_opening(&self) -> bool {
        self.is_unmodified() && self.run.now() == self.spec().from
    }

    pub(crate) fn mentioned_mon(&self) -> Option<MonId> {
        self.mentioned_mon.get()
    }

    pub(crate) fn set_mentioned_mon(&self, mon: Option<MonId>) {
        if self.mentioned_mon.replace(mon) != mon {
            self.run.refresh();
        }
    }

    /// Returns the index of the link whose run the figure is showing, unless the reader has scrubbed past its end.
    pub(crate) fn current_link(&self) -> Option<usize> {
        let cue = self.cue()?;
        if self.run.now() > cue.stop {
            return None;
        }
        self.link_index.get()
    }

    /// Replaces the links that control playback. Returns whether they have changed.
    pub(crate) fn set_links(&self, links: &[LinkAttributes]) -> bool {
        let previous_links = self.links.replace(links.to_vec());
        // Forget the link that was followed last if it, or any link before it, has changed.
        if self.link_index.get().is_some_and(|index| previous_links.get(..=index) != links.get(..=index)) {
            self.link_index.set(None);
        }

        let has_changed = previous_links != links;
        if has_changed {
            let new_planner = |(value, spec)| Planner::new(spec, &self.variants.links_under(value, links));
            self.planners.replace(self.variants.specs().iter().enumerate().map(new_planner).collect());
            self.subject.take();
            self.run.refresh();
        }
        has_changed
    }

    /// Returns the moment to print instead of the current one, unless the reader or a script has chosen that.
    pub(crate) fn printed_subject(&self) -> Option<Rc<Subject>> {
        let is_untouched = if self.spec().autoplay {
            // Autoplay itself moves the clock and follows links.
            self.is_unmodified() || self.cue().is_some()
        } else {
            self.is_at_opening()
        };
        if self.has_reader_acted() || !is_untouched || self.value() != self.variants.starting_value() {
            return None;
        }

        let find = || {
            let links = self.variants.links_under(self.value(), &self.links.borrow());
            Subject::find(self.spec(), &links).map(Rc::new)
        };
        self.subject.borrow().get_or_init(find).clone()
    }

    pub(crate) fn is_playing(&self) -> bool {
        self.playback.get().is_some() || self.auto_pause_ms().is_some()
    }

    pub(crate) fn is_playing_link(&self) -> bool {
        matches!(self.playback.get(), Some(Playback::Link | Playback::Step))
    }

    pub(crate) fn auto_pause_ms(&self) -> Option<u32> {
        self.auto_pause.borrow().as_ref().map(|(ms, _)| *ms)
    }

    pub(crate) fn has_reader_acted(&self) -> bool {
        self.has_reader_acted.get()
    }

    pub(crate) fn error(&self) -> Option<String> {
        self.error.borrow().clone()
    }

    /// Reports errors to the host page, and shows the first in place of the caption until the next command.
    pub(crate) fn show_errors(&self, errors: Vec<DocError>) {
        let Some(first_error) = errors.first() else { return };
        self.stop();
        self.error.replace(Some(first_error.text(self.lang)));
        self.run.refresh();

        for error in errors {
            self.on_error.emit(error);
        }
    }

    pub(crate) fn set_visible(&self, is_visible: bool) {
        self.run.set_visible(is_visible);
        if is_visible && self.awaits_autoplay.get() {
            self.awaits_autoplay.set(false);
            self.play_after_note();
        }
    }

    pub(crate) fn pause(&self) {
        self.has_reader_acted.set(true);
        self.stop();
    }

    pub(crate) fn play(&self) {
        self.pause();
        self.play_next();
    }

    pub(crate) fn pause_at(&self, at: Time) {
        self.pause();
        self.seek(at);
    }

    pub(crate) fn selected_decision(&self) -> Option<(MonId, EventId)> {
        let followed = self.selection.get()?;
        Some((followed.mon, followed.decision(&self.run)?))
    }

    /// Pauses right after a decision. Returns `false` if it is after the clip. An earlier one extends the clip, because
    /// even the decision that the figure opens on precedes `from`.
    pub(crate) fn step_to(&self, decision: &Event) -> bool {
        self.pause();
        let clip = self.clip();
        if decision.at > clip.end().max(self.run.now()) {
            return false;
        }

        if decision.at < clip.start() {
            let extended_clip = self.run.phases(|phases, player| clip.starting_at(player, phases, decision.at));
            self.cached_clip.borrow_mut().clip = Rc::new(extended_clip);
        }
        self.run.go_to_decision(decision);
        self.selection.set(Followed::event(&self.run, decision.id));
        self.run.refresh();
        true
    }

    /// Discards the reader's actions, and plays the original scenario or its first step.
    pub(crate) fn replay(&self) {
        self.pause();
        self.link_index.set(None);
        self.reopen(self.chosen_value().unwrap_or(self.variants.starting_value()));
        self.play_next();
    }

    /// Applies `actions` to the current run, and plays to their conclusion.
    pub(crate) fn apply_actions(&self, actions: &[Action]) {
        self.pause();
        match self.apply(actions) {
            Ok(()) => self.start(Playback::Clip),
            Err(error) => self.show_errors(vec![error]),
        }
    }

    pub(crate) fn follow_link(&self, index: usize) {
        self.has_reader_acted.set(true);
        self.play_link(index, Playback::Link);
    }

    /// Finishes the current step or the reader's action, or else plays the next step. Without steps, plays the clip.
    fn play_next(&self) {
        let step_count = if self.spec().has_steps { self.links.borrow().len() } else { 0 };
        let now = self.run.now();
        let clip = self.clip();
        if step_count == 0 {
            if now >= clip.end() {
                self.seek(clip.start());
            }
            self.start(Playback::Clip);
            return;
        }

        match self.cue() {
            Some(cue) if now < cue.stop => self.start(Playback::Step),
            None if now < clip.end() && !self.is_unmodified() => self.start(Playback::Clip),
            _ => {
                let next_index = self.link_index.get().map_or(0, |index| (index + 1) % step_count);
                self.play_link(next_index, Playback::Step);
            }
        }
    }

    /// Gives the reader time for an opening note, which playback would soon replace.
    fn play_after_note(&self) {
        match self.reading_time_ms() {
            0 => self.play_next(),
            duration_ms => {
                self.auto_pause_for(duration_ms, Self::play_next);
                self.run.refresh();
            }
        }
    }

    fn repeat_clip(&self) {
        self.seek(self.clip().start());
        self.play_after_note();
    }

    fn play_link(&self, index: usize, playback: Playback) {
        match self.adopt_value_of_link(index) {
            Ok(value) => self.play_link_under(value, index, playback),
            Err(error) => self.fail_link(index, error),
        }
    }

    fn play_link_under(&self, value: usize, index: usize, playback: Playback) {
        self.stop();
        match self.plan_link(value, index) {
            Ok(plan) => {
                self.cue.take();
                self.link_index.set(Some(index));
                self.prepare_link(value, index, &plan);
                self.cue.replace(Some((script_version(&self.run), plan.cue)));
                self.start(playback);
            }
            Err(error) => self.fail_link(index, self.variants.under_value(value, error)),
        }
    }

    fn plan_link(&self, value: usize, index: usize) -> Result<Plan, DocError> {
        let spec = &self.variants.specs()[value];
        self.planners.borrow_mut()[value].plan(spec, index, &|| Rc::new(self.position()))
    }

    fn fail_link(&self, index: usize, error: DocError) {
        self.cue.take();
        self.link_index.set(Some(index));
        self.show_errors(vec![error]);
    }

    /// Returns a copy of the run, from which a link can be planned.
    fn position(&self) -> FigurePosition {
        let call = self.linked_call().filter(|call| call.decision.at == self.run.now());
        self.run.phases(|phases, player| FigurePosition { player: player.clone(), phases: phases.clone(), call })
    }

    /// Brings the run to the start of a plan for `value`, with its actions applied.
    fn prepare(&self, value: usize, Plan { start, cue, end }: &Plan) {
        // Each change below notifies the components, which would otherwise compute a clip for every passing state.
        self.cached_clip.replace(CachedClip { version: None, clip: Rc::new(cue.clip.clone()) });
        if let Some(start) = start {
            self.restore(value, start);
        }
        self.run.update_figure(|playback| playback.apply_planned(&cue.actions, end.phases.clone()));
        if self.run.now() != cue.start {
            self.seek(cue.start);
        }

        self.cached_clip.borrow_mut().version = Some(script_version(&self.run));
    }

    fn apply(&self, actions: &[Action]) -> Result<(), DocError> {
        for action in actions {
            self.run.apply(action.clone()).map_err(|reason| DocError::new(Position::NOWHERE, reason))?;
        }
        Ok(())
    }

    /// Whether the run has only the scenario's own actions.
    fn is_unmodified(&self) -> bool {
        self.run.with_player(Player::user_action_count) == 0
    }

    fn reading_time_ms(&self) -> u32 {
        let clip = self.clip();
        self.run.with_player(|player| clip.reading_time_ms(player, self.lang))
    }

    fn opening(&self, value: usize) -> Rc<FigurePosition> {
        self.planners.borrow_mut()[value].opening(&self.variants.specs()[value])
    }

    fn reopen(&self, value: usize) {
        self.restore(value, &self.opening(value));
    }

    /// The value changes only here, so that no component sees it together with the run of another value.
    fn restore(&self, value: usize, position: &FigurePosition) {
        self.values.current.set(value);
        self.run.update_figure(|playback| playback.restore(position.player.clone(), position.phases.clone()));
    }

    /// Seeks synchronously, unlike `RunHandle::go_to`, so that the caller can apply an action at the new time
    /// immediately.
    fn seek(&self, at: Time) {
        let _never_fails = self.run.handle_call(Call::Seek(at));
    }

    /// Returns the cue that `playback` follows. The clip plays without one.
    fn cue_of(&self, playback: Playback) -> Option<Rc<Cue>> {
        if playback == Playback::Clip { None } else { self.cue() }
    }

    fn end_of(&self, playback: Playback) -> Time {
        self.cue_of(playback).map_or_else(|| self.clip().end(), |cue| cue.stop)
    }

    fn start(&self, playback: Playback) {
        let clip = self.clip();
        let end = self.end_of(playback);
        let time_lapse = if playback == Playback::Clip && self.is_unmodified() {
            // The whole scenario may have many elections that its author wants to show.
            TimeLapse::default()
        } else {
            self.run.phases(|phases, player| clip.time_lapse(player, phases, end, self.lang))
        };

        self.run.play(PlaybackCommand::SetTimeLapse(time_lapse));
        self.playback.set(Some(playback));
        self.resume();
    }

    fn stop(&self) {
        self.playback.set(None);
        self.awaits_autoplay.set(false);
        self.auto_pause.take();
        self.error.take();
        self.run.set_playing(false);
    }

    fn resume(&self) {
        self.auto_pause.take();
        self.run.set_playing(true);
    }

    /// Drives playback whenever the run changes.
    ///
    /// If the run is playing, schedules a stop at the next note or at the end. If it has stopped at a note,
    /// resumes after a reading delay. If it has reached the end, loops or finishes.
    fn on_run_change(&self) {
        self.record_result();
        let Some(playback) = self.playback.get() else { return };
        if self.auto_pause_ms().is_some() {
            return;
        }

        let now = self.run.now();
        let end = self.end_of(playback);
        let clip = self.clip();
        let mut note_times = self.run.with_player(|player| clip.note_times(player)).into_iter();
        if self.run.is_playing() {
            let next_stop = note_times.find(|at| *at > now).map_or(end, |at| at.min(end));
            self.run.play(PlaybackCommand::StopAt(next_stop));
        } else if now >= end {
            self.finish(playback);
        } else if note_times.any(|at| at == now) {
            self.auto_pause_for(self.reading_time_ms(), Self::resume);
        } else {
            self.playback.set(None);
        }
    }

    /// Ends a playback that has reached its end. A looping figure continues after a pause.
    fn finish(&self, playback: Playback) {
        let cue = self.cue_of(playback);
        let is_unmodified = self.is_unmodified();
        self.playback.set(None);

        if self.spec().has_steps
            && self.chosen_value().is_none()
            && let Some(cue) = &cue
        {
            for error in &cue.false_claims {
                self.on_error.emit(error.clone());
            }
        }
        // Playback has also run the later events of the same instant.
        if let Some(call) = cue.as_ref().and_then(|cue| cue.call()) {
            self.run.go_to_decision(&call.decision);
        }

        let repeat = match playback {
            Playback::Clip if is_unmodified => Self::repeat_clip,
            Playback::Step if cue.is_some() => Self::play_next,
            _ => return,
        };
        if self.spec().should_loop {
            self.auto_pause_for(self.reading_time_ms().max(LOOP_PAUSE_MS), repeat);
        }
    }

    fn auto_pause_for(&self, duration_ms: u32, on_elapsed: fn(&Self)) {
        let timer = Timeout::new(duration_ms, weak_callback(&self.weak_self, on_elapsed));
        self.auto_pause.replace(Some((duration_ms, timer)));
    }
}
