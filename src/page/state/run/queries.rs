//! Reads the run. A function that is passed to these methods must not send a command.

use std::rc::Rc;

use monscope_core::experiment::Comparison;
use monscope_core::mon::Time;
use monscope_core::player::phases::Phases;
use monscope_core::player::{Clock, Player};
use monscope_core::text::Lang;
use monscope_view::episodes::EpisodeText;
use monscope_view::export::image::Window;
use monscope_view::learn::practice::Practice;
use monscope_view::playback::{Moment, Playback, Side, Track};
use monscope_view::session::Session;
use monscope_view::source::Source;
use monscope_view::source::recording::Recording;
use monscope_view::stage::scene::Scene;

use super::{Revision, RunHandle, UpdateRate};

impl RunHandle {
    /// Reads the session. Returns `None` in a figure, which has none.
    pub(crate) fn with_session<T>(&self, read: impl FnOnce(&Session) -> Option<T>) -> Option<T> {
        self.state.model.borrow().session().and_then(read)
    }

    /// Whether there is a session, and it meets `predicate`.
    pub(crate) fn session_is(&self, predicate: impl FnOnce(&Session) -> bool) -> bool {
        self.state.model.borrow().session().is_some_and(predicate)
    }

    pub(super) fn with_playback<T>(&self, read: impl FnOnce(&Playback) -> T) -> T {
        read(self.state.model.borrow().playback())
    }

    fn with_track<T>(&self, read: impl FnOnce(&Track) -> T) -> T {
        self.with_playback(|playback| read(playback.track(self.side)))
    }

    pub(crate) fn with_player<T>(&self, read: impl FnOnce(&Player) -> T) -> T {
        self.with_track(|track| read(track.player()))
    }

    /// Calls `read` with the recording if one is shown, or else with the simulation.
    pub(crate) fn with_source<T>(&self, read: impl FnOnce(&dyn Source) -> T) -> T {
        self.with_track(|track| read(track.source()))
    }

    /// Reads the phases of the simulation, brought up to date with the player.
    pub(crate) fn phases<T>(&self, read: impl FnOnce(&Phases, &Player) -> T) -> T {
        self.update_phases();
        self.with_track(|track| {
            let new_phases;
            let phases = if let Some(phases) = track.phases() {
                phases
            } else {
                new_phases = Phases::new(track.player());
                &new_phases
            };
            read(phases, track.player())
        })
    }

    /// The current scene. It is cached between events, so its time may lag.
    pub(crate) fn scene(&self) -> Rc<Scene> {
        let (version, hidden) = self.with_source(|source| (source.version(), source.hidden()));
        if let Some((cached_version, scene)) = &self.state.screen.borrow().sides[self.side as usize].cached_scene
            && *cached_version == version
            && scene.hidden == hidden
        {
            return scene.clone();
        }

        let mut scene = self.with_source(|source| source.scene());
        if !self.is_recorded() {
            scene.focus = self.phases(Phases::focus);
        }
        let scene = Rc::new(scene);
        self.state.screen.borrow_mut().sides[self.side as usize].cached_scene = Some((version, scene.clone()));
        scene
    }

    pub(crate) fn revision(&self) -> Revision {
        let counters = self.with_playback(Playback::counters);
        let second_loads = if self.is_second() { counters.second_loads } else { 0 };
        let screen = self.state.screen.borrow();
        Revision {
            history: counters.history,
            seeks: counters.seeks,
            loads: counters.loads + second_loads,
            sources: counters.sources,
            commands: counters.commands,
            redraws: screen.redraws,
            last_logged_event: screen.sides[self.side as usize].last_logged_event,
            explained_event: self.with_track(Track::explained_event),
        }
    }

    /// Returns the current episode's conclusion, or else its latest step.
    pub(crate) fn latest_statement(&self, lang: Lang) -> String {
        let text =
            self.phases(|phases, player| Some(EpisodeText::new(&phases.episodes.current(player)?, player, lang)));
        text.map(|text| text.latest(lang)).unwrap_or_default()
    }

    // Playback

    pub(crate) fn now(&self) -> Time {
        self.with_track(Track::now)
    }

    pub(crate) fn is_playing(&self) -> bool {
        self.with_playback(Playback::is_playing)
    }

    pub(crate) fn is_stepping(&self) -> bool {
        self.with_playback(Playback::is_stepping)
    }

    pub(crate) fn is_hurried(&self) -> bool {
        self.with_playback(Playback::is_hurried)
    }

    pub(crate) fn is_in_time_lapse(&self) -> bool {
        self.with_playback(Playback::is_in_time_lapse)
    }

    pub(crate) fn clock(&self) -> Clock {
        self.with_playback(|playback| playback.clock().clone())
    }

    pub(crate) fn real_time_speed(&self) -> Option<u32> {
        self.with_playback(Playback::real_time_speed)
    }

    pub(crate) fn seek_progress(&self) -> Option<(Time, u8)> {
        self.with_playback(Playback::seek_progress)
    }

    pub(crate) fn target_moment(&self) -> Moment {
        if self.is_second() { self.with_player(Player::moment) } else { self.with_playback(Playback::target_moment) }
    }

    pub(crate) fn loop_range(&self) -> Option<(Time, Time)> {
        self.with_session(Session::loop_range)
    }

    pub(crate) fn recording(&self) -> Option<Rc<Recording>> {
        self.with_track(|track| track.recording().cloned())
    }

    pub(crate) fn is_recorded(&self) -> bool {
        self.with_track(Track::is_recorded)
    }

    // The session

    /// The URL that the scenario was fetched from, if any.
    pub(crate) fn src(&self) -> Option<Rc<str>> {
        self.with_session(|session| session.src().cloned())
    }

    pub(crate) fn follows_hide_lines(&self) -> bool {
        self.state.model.borrow().follows_hide_lines()
    }

    /// Reads Practice, which only the first run of a comparison can have.
    pub(crate) fn practice<T>(&self, read: impl FnOnce(&Practice, &Player) -> T) -> Option<T> {
        self.with_session(|session| Some(read(session.practice()?, session.player())))
    }

    pub(crate) fn is_practicing(&self) -> bool {
        self.session_is(|session| session.practice().is_some())
    }

    /// Returns the seed of "Be a monitor", if that exercise is open.
    pub(crate) fn exercise_seed(&self) -> Option<u64> {
        self.with_session(|session| session.practice()?.exercise_seed)
    }

    /// Reads the comparison that this run is part of, if it is shown now.
    pub(crate) fn comparison<T>(&self, read: impl FnOnce(&Comparison) -> T) -> Option<T> {
        self.with_session(|session| session.comparison().map(read))
    }

    /// Returns the first run of the comparison, which is this run unless that is the second.
    pub(crate) fn first(&self) -> Self {
        Self { state: self.state.clone(), side: Side::First }
    }

    /// Returns the second run, if one is currently shown beside this run.
    pub(crate) fn second(&self) -> Option<Self> {
        let is_shown = !self.is_second() && self.session_is(|session| session.comparison().is_some());
        is_shown.then(|| Self { state: self.state.clone(), side: Side::Second })
    }

    pub(crate) fn is_second(&self) -> bool {
        self.side == Side::Second
    }

    // The page's own state

    /// Whether the page was asked not to play automatically.
    pub(crate) fn is_autoplay_disabled(&self) -> bool {
        self.state.screen.borrow().is_autoplay_disabled
    }

    pub(crate) fn set_autoplay_disabled(&self, is_disabled: bool) {
        self.state.screen.borrow_mut().is_autoplay_disabled = is_disabled;
    }

    /// The progress of the running export in percent, if there is one.
    pub(crate) fn export_progress(&self) -> Option<u8> {
        self.state.screen.borrow().export_progress
    }

    pub(crate) fn set_export_progress(&self, percent: Option<u8>) {
        if self.export_progress() != percent {
            self.state.screen.borrow_mut().export_progress = percent;
            self.notify(UpdateRate::Text);
        }
    }

    /// The range that the timeline shows, and the width of an image that matches it.
    pub(crate) fn timeline_view(&self) -> Option<(Window, f32)> {
        self.state.screen.borrow().sides[self.side as usize].timeline_view
    }

    pub(crate) fn set_timeline_view(&self, view: Option<(Window, f32)>) {
        self.state.screen.borrow_mut().sides[self.side as usize].timeline_view = view;
    }
}
