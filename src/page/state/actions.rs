//! User commands: applying actions, and opening scenarios.

use monscope_core::mon::{MonId, State, Time};
use monscope_core::scenario::gallery::Entry;
use monscope_core::scenario::{Overlay, Scenario, gallery};
use monscope_core::sim::{Action, How};
use monscope_core::text::{Line, LocalizedText};
use monscope_view::session::{Command, Opening, Start};
use monscope_view::stage::menu;

use super::PageHandle;
use super::ui_state::{Change, FirstScreen, Menu, Tool, View};
use crate::browser::prefers_reduced_motion;
use crate::phrase;

impl PageHandle {
    /// Adds a breakpoint, or shows why it is refused. Returns whether it was added.
    pub(crate) fn add_breakpoint(&self, text: &str) -> bool {
        let result = self.run.try_send(Command::AddBreakpoint(text.to_owned()));
        match &result {
            Ok(()) => self.dispatch(Change::Notice(None)),
            Err(reason) => self.notify(true, Line::plain(reason.text(self.lang))),
        }
        result.is_ok()
    }

    /// Applies an action to the cluster, or shows an error if it is invalid.
    pub(crate) fn apply(&self, action: Action) {
        self.deselect_future_event();
        let result = self.edit(|run| run.apply(action));
        self.report_refusal(result);
    }

    pub(crate) fn toggle_overlay(&self, overlay: Overlay) {
        let result = self.edit(|run| run.try_send(Command::ToggleOverlay(overlay)));
        self.report_refusal(result);
    }

    /// Restarts the run as `scenario` and plays it from `at`, or writes its settings into the draft.
    pub(crate) fn change_settings(&self, scenario: Scenario, at: Time) {
        let should_play = !prefers_reduced_motion();
        let command = Command::ChangeSettings { scenario: Box::new(scenario), at, should_play };
        let result = self.edit(|run| run.try_send(command));
        if !self.is_editing() {
            self.dispatch(Change::RunLoaded);
        }
        self.report_refusal(result);
    }

    fn report_refusal(&self, result: Result<(), LocalizedText>) {
        let Err(reason) = result else { return };
        // That refusal is a whole message.
        let line = if reason == phrase::EditorRefused.into() {
            self.lang.plain(phrase::EditorRefused)
        } else {
            phrase::NoticeNot.with("what", reason.text(self.lang)).line(self.lang)
        };
        self.notify(true, line);
    }

    /// Clears the selection if the selected event is in the future, because applying an action discards future events.
    pub(super) fn deselect_future_event(&self) {
        let last_event = self.for_inspected_run().run.with_player(|player| player.world().last_event());
        if self.selected_event.is_some_and(|event| event.get() > last_event) {
            self.dispatch(Change::SelectEvent(None));
        }
    }

    /// Applies `tool` to a monitor. Returns `false`, and does nothing, if the tool would not change that monitor.
    pub(crate) fn apply_to_monitor(&self, tool: Tool, id: MonId) -> bool {
        let scene = self.run.scene();
        let Some(monitor) = scene.mon(id) else {
            return false;
        };
        let is_up = monitor.state != Some(State::Down);

        let action = match tool {
            Tool::Kill if is_up => Action::Kill(vec![id]),
            Tool::Restart => Action::Restart(vec![id]),
            Tool::Pause if is_up && !monitor.paused => Action::Pause(vec![id]),
            Tool::Resume if monitor.paused => Action::Resume(vec![id]),
            Tool::Exit if is_up && monitor.participating => Action::QuorumExit(id),
            Tool::Enter if is_up && !monitor.participating => Action::QuorumEnter(id),
            Tool::Select | Tool::Kill | Tool::Pause | Tool::Resume | Tool::Exit | Tool::Enter => return false,
            Tool::Partition => {
                self.dispatch(Change::Pick(id));
                return true;
            }
            Tool::Cut => {
                self.pick_link_end(id);
                return true;
            }
        };
        self.apply(action);
        true
    }

    /// Picks one end of the link to cut. Picking the same monitor again releases it.
    fn pick_link_end(&self, id: MonId) {
        match self.picked_mons.first() {
            Some(first_picked) if *first_picked != id => {
                // Open the link's menu, which is a keyboard user's only way to choose the direction of the cut.
                self.dispatch(Change::OpenMenu(Menu::Link(*first_picked, id, None)));
                // `Pick` toggles, so this releases the first end.
                self.dispatch(Change::Pick(*first_picked));
            }
            _ => self.dispatch(Change::Pick(id)),
        }
    }

    /// Activates a tool, or applies it at once to the monitor whose menu is open.
    pub(crate) fn choose_tool(&self, tool: Tool) {
        let target = self.menu.and_then(Menu::monitor);
        if matches!(tool, Tool::Cut | Tool::Partition) {
            self.dispatch(Change::Tool(tool));
            self.dispatch(Change::PickAll(target.into_iter().collect()));
        } else if let Some(mon) = target
            && self.for_inspected_run().apply_to_monitor(tool, mon)
        {
            self.dispatch(Change::CloseMenu);
        } else {
            self.dispatch(Change::Tool(tool));
        }
    }

    /// Cuts a link in both directions. Returns `false` if it is already cut.
    pub(crate) fn cut(&self, from: MonId, to: MonId) -> bool {
        let scene = self.run.scene();
        if scene.cuts.contains(&(from, to)) && scene.cuts.contains(&(to, from)) {
            return false;
        }
        self.apply(Action::Cut { from, to, both: true, how: How::Drop });
        true
    }

    /// Partitions `side` from the remaining monitors, if there are any.
    pub(crate) fn partition(&self, side: &[MonId]) {
        if let Some(action) = self.run.with_player(|player| menu::cut_off(player, side)) {
            self.apply(action);
            self.dispatch(Change::Tool(Tool::Select));
        }
    }

    /// Opens a built-in story, which plays up to its first note.
    pub(crate) fn open_built_in(&self, entry: &Entry) {
        let is_first_screen = self.first_screen == FirstScreen::Reduced && entry.slug == gallery::FIRST;
        let may_play = !is_first_screen && !self.run.is_autoplay_disabled() && !prefers_reduced_motion();
        self.load(Opening { scenario: entry.scenario(), src: None, start: Start::LeadIn { may_play } });
        self.dispatch(Change::CollapseWhy);
    }

    /// Starts Practice as `mon`, or as all monitors, or explains why there is nothing to ask.
    pub(crate) fn start_practice(&self, mon: Option<MonId>, from: Time) {
        if self.run.is_second() {
            // Only the first run of a comparison can pause between two events.
            self.open_practice(self.run.with_player(|player| player.replay_scenario()), mon, from);
            return;
        }

        self.dispatch(Change::View(View::Run));
        self.dispatch(Change::SelectEvent(None));
        if let Err(reason) = self.run.try_send(Command::StartPractice(mon, from)) {
            self.notify(false, reason.line(self.lang));
        }
    }

    /// Loads a scenario, and starts Practice in it as [`Self::start_practice`] does.
    pub(crate) fn open_practice(&self, scenario: Scenario, mon: Option<MonId>, from: Time) {
        let page = Self::new(&self.run.first(), &self.ui);
        page.open_at(scenario, Time::ZERO, false);
        if from > Time::ZERO {
            page.run.send(Command::SeekPastQuestions((from, None)));
        }
        page.start_practice(mon, from);
    }

    /// Loads a scenario and plays it from `at`.
    pub(crate) fn open_playing(&self, scenario: Scenario, at: Time) {
        self.open_at(scenario, at, true);
    }

    /// Opens a scenario paused at its first note.
    pub(crate) fn open_paused(&self, scenario: Scenario) {
        let at = scenario.notes.first().map_or(Time::ZERO, |note| note.at);
        self.open_at(scenario, at, false);
    }

    /// Like [`Self::open_playing`], but stays paused if autoplay is disabled.
    pub(crate) fn open(&self, scenario: Scenario, at: Time) {
        self.open_at(scenario, at, !self.run.is_autoplay_disabled());
    }

    fn open_at(&self, scenario: Scenario, at: Time, should_play: bool) {
        let start = if should_play && !prefers_reduced_motion() { Start::Playing(at) } else { Start::Paused(at) };
        self.load(Opening { scenario, src: None, start });
    }

    /// Opens a scenario as a story or lesson, at its first step. `src` is the URL that it was fetched from.
    pub(crate) fn open_story(&self, scenario: Scenario, src: Option<&str>) {
        self.load(Opening { scenario, src: src.map(Into::into), start: Start::FirstStep });
        self.dispatch(Change::CollapseWhy);
    }

    pub(crate) fn load(&self, opening: Opening) {
        self.finish_typing();
        self.run.send(Command::Open(Box::new(opening)));
        self.dispatch(Change::RunLoaded);
    }
}
