//! User commands: applying and undoing actions, and opening scenarios.

use monscope_core::mon::{MonId, State, Time};
use monscope_core::scenario::gallery::Entry;
use monscope_core::scenario::{Scenario, gallery};
use monscope_core::sim::{Action, How};
use monscope_core::text::{Line, LocalizedText};
use monscope_view::learn::practice::Practice;
use monscope_view::stage::menu;
use monscope_view::wording::caption::title;

use super::PageHandle;
use super::ui_state::{Change, FirstScreen, Menu, Tool, View};
use crate::browser::prefers_reduced_motion;
use crate::phrase;

impl PageHandle {
    /// Adds a breakpoint, or shows why it is refused. Returns whether it was added.
    pub(crate) fn add_breakpoint(&self, text: &str) -> bool {
        let result = self.run.add_breakpoint(text);
        match &result {
            Ok(()) => self.dispatch(Change::Notice(None)),
            Err(error) => self.notify(true, Line::plain(error.text(self.lang))),
        }
        result.is_ok()
    }

    /// Applies an action to the cluster, or shows an error if it is invalid.
    pub(crate) fn apply(&self, action: Action) {
        self.deselect_future_event();
        if self.is_editing() {
            self.seek_to_rounded_time();
        }

        if let Err(reason) = self.try_apply(action) {
            self.notify(true, phrase::NoticeNot.with("what", reason.text(self.lang)).line(self.lang));
        }
    }

    fn try_apply(&self, action: Action) -> Result<(), LocalizedText> {
        // In a comparison, actions go through the first run, so map the action's monitor ids to that run's ids.
        let now = self.run.now();
        let is_second_run = self.run.is_second();
        let mapped_action = self.run.comparison(|comparison| comparison.for_both(now, action.clone(), is_second_run));
        let action = mapped_action.unwrap_or(Ok(action))?;

        self.run.first().story().apply_from_controls(action).map_err(LocalizedText::from)
    }

    /// Undoes the user's last action. If this run has none, restores the previous run.
    pub(crate) fn undo(&self) {
        if self.is_editing() {
            self.undo_line();
            return;
        }

        let has_user_actions = self.run.with_player(|player| player.last_user_action().is_some());
        if !has_user_actions && self.run.restore_previous() {
            self.dispatch(Change::RunLoaded);
            return;
        }

        self.run.undo();
        // Otherwise the story's next action would look like a result of Undo.
        if self.run.story().is_followed() {
            self.run.set_playing(false);
        }
        self.deselect_future_event();
    }

    /// Returns the action that [`Self::undo`] would revert.
    pub(crate) fn last_action(&self) -> Option<Action> {
        let step = match self.with_draft(|draft| draft.last_action().cloned()) {
            Some(draft_step) => draft_step,
            None => self.run.with_player(|player| player.last_user_action().cloned()),
        };
        step.map(|step| step.action)
    }

    /// Clears the selection if the selected event is in the future, because applying an action discards future events.
    fn deselect_future_event(&self) {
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
        let run = self.run.first();
        let is_first_screen = self.first_screen == FirstScreen::Reduced && entry.slug == gallery::FIRST;
        let may_play = !is_first_screen && !run.is_autoplay_disabled() && !prefers_reduced_motion();
        self.load_paused(entry.scenario(), Time::ZERO);

        run.story().set_pauses_at_notes(Some(Time::ZERO));
        if let Some(should_play) = run.story().skip_startup(may_play) {
            run.set_playing(should_play);
        } else {
            run.story().go_to_first_step();
        }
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
        let has_started = self.run.start_practice(|player| Practice::new(player, mon, from));
        if !has_started {
            self.notify(false, self.lang.plain(self.run.with_player(Practice::refusal)));
        }
    }

    /// Loads a scenario, and starts Practice in it as [`Self::start_practice`] does.
    pub(crate) fn open_practice(&self, scenario: Scenario, mon: Option<MonId>, from: Time) {
        let page = Self::new(&self.run.first(), &self.ui);
        page.load_paused(scenario, Time::ZERO);
        page.run.story().skip_questions_before(from);
        page.start_practice(mon, from);
    }

    /// Loads a scenario and plays it from `at`.
    pub(crate) fn open_playing(&self, scenario: Scenario, at: Time) {
        self.load(scenario, at, true);
    }

    /// Opens a scenario paused at its first note.
    pub(crate) fn open_paused(&self, scenario: Scenario) {
        let at = scenario.notes.first().map_or(Time::ZERO, |note| note.at);
        self.load_paused(scenario, at);
    }

    /// Like [`Self::open_playing`], but stays paused if autoplay is disabled.
    pub(crate) fn open(&self, scenario: Scenario, at: Time) {
        self.load(scenario, at, !self.run.is_autoplay_disabled());
    }

    fn load_paused(&self, scenario: Scenario, at: Time) {
        self.load(scenario, at, false);
    }

    fn load(&self, scenario: Scenario, at: Time, should_play: bool) {
        let run = self.run.first();
        run.show_recording(None);
        run.replace(scenario);
        if at > Time::ZERO {
            run.go_to(at);
        }
        run.set_playing(should_play && !prefers_reduced_motion());
        self.dispatch(Change::RunLoaded);
    }

    /// Returns the Undo button's description for restoring the previous run, or `None` if there is no such run.
    /// [`Self::undo`] restores that run once this run has no user actions left.
    pub(crate) fn previous_run_label(&self) -> Option<String> {
        self.run.with_previous(|scenario| {
            let title = title(scenario, self.lang);
            phrase::BackTo.with("title", title).text(self.lang)
        })
    }

    /// Opens a scenario as a story or lesson, at its first step. `src` is the URL that it was fetched from.
    pub(crate) fn open_story(&self, scenario: Scenario, src: Option<&str>) {
        self.run.show_recording(None);
        self.run.replace(scenario);
        self.run.story().set_pauses_at_notes(Some(Time::ZERO));
        self.run.set_src(src.map(Into::into));
        self.run.story().go_to_first_step();
        self.dispatch(Change::RunLoaded);
        self.dispatch(Change::CollapseWhy);
    }
}
