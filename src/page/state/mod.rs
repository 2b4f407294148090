//! The state that components share: the current run and the UI state.

mod actions;
pub(crate) mod case;
mod editor;
mod experiments;
mod followed;
mod history;
mod progress;
mod run;
mod ui_state;

use std::ops::Deref;

use monscope_core::mon::MonId;
use monscope_core::text::Line;
use monscope_view::wording::comparison;
use yew::prelude::*;

use crate::phrase;

pub(crate) use editor::{EDITOR_TAB, EditorHandle};
pub(crate) use experiments::Experiment;
pub(crate) use followed::{CODE_TAB, Followed};
pub(crate) use monscope_core::experiment::opening::{SANDBOX_START, sandbox_scenario};
pub(crate) use progress::Effort;
pub(crate) use run::{PauseGuard, Revision, RunHandle, Subscription, UpdateRate, use_run, use_run_at};
pub(crate) use ui_state::{
    Axis, Change, Dialog, FirstScreen, Jump, Menu, Notice, Theme, Tool, UiHandle, UiState, View, VisibleParts,
};

/// The context that gives components access to the run and the UI state.
#[derive(Clone, PartialEq)]
pub(crate) struct PageHandle {
    pub run: RunHandle,
    pub ui: UiHandle,
}

/// Returns the enclosing page's handle. The calling component rerenders when the UI state changes.
#[hook]
pub fn use_page() -> PageHandle {
    use_context::<PageHandle>().expect("`App` provides the page")
}

impl Deref for PageHandle {
    type Target = UiState;

    fn deref(&self) -> &UiState {
        &self.ui
    }
}

impl PageHandle {
    pub(crate) fn new(run: &RunHandle, ui: &UiHandle) -> Self {
        Self { run: run.clone(), ui: ui.clone() }
    }

    /// Returns a handle for the second run, if two runs are shown side by side.
    pub(crate) fn for_second_run(&self) -> Option<Self> {
        if self.view != View::Run {
            return None;
        }
        let run = self.run.first().second()?;
        Some(Self::new(&run, &self.ui))
    }

    /// Returns a handle for the run that the panels and menus describe. A recorded second run is never inspected.
    pub(crate) fn for_inspected_run(&self) -> Self {
        match self.for_second_run() {
            Some(second) if self.inspects_second && !second.run.is_recorded() => second,
            _ => Self::new(&self.run.first(), &self.ui),
        }
    }

    /// The selected monitor, if this run has it. It may have been selected in the other run of a comparison.
    pub(crate) fn selected_monitor(&self) -> Option<MonId> {
        self.selected.filter(|mon| mon.index() < self.run.with_player(|player| player.world().monitors().len()))
    }

    /// The name of this run, while two runs are shown side by side.
    pub(crate) fn run_label(&self) -> Option<String> {
        self.for_second_run()?;
        let [first, second] = self.run.first().with_player(|player| comparison::labels(player.scenario(), self.lang));
        Some(if self.run.is_second() { second } else { first })
    }

    pub(crate) fn dispatch(&self, change: Change) {
        self.ui.dispatch(change);
    }

    pub(crate) fn callback<E>(&self, handler: impl Fn(&Self, E) + 'static) -> Callback<E> {
        let page = self.clone();
        Callback::from(move |event| handler(&page, event))
    }

    /// Returns a click handler that dispatches `change`.
    pub(crate) fn on_click(&self, change: Change) -> Callback<MouseEvent> {
        self.callback(move |page, _| page.dispatch(change.clone()))
    }

    pub(crate) fn notify(&self, is_error: bool, line: Line) {
        let lines = vec![line];
        self.dispatch(Change::Notice(Some(Notice { is_error, lines })));
    }

    /// Returns a monitor's name without the `mon.` prefix.
    pub(crate) fn name(&self, mon: MonId) -> String {
        self.run.scene().mon(mon).map_or_else(|| "?".to_owned(), |mon| mon.name.clone())
    }

    /// Returns a monitor's name with the `mon.` prefix.
    pub(crate) fn full_name(&self, mon: MonId) -> String {
        let name = self.name(mon);
        phrase::Mon.with("mon", &name).text(self.lang)
    }

    /// The full names of all monitors, in the order of their ids.
    pub(crate) fn full_names(&self) -> Vec<String> {
        let count = self.run.scene().monitors.len();
        (0..count).map(|mon| self.full_name(MonId(mon as u8))).collect()
    }
}
