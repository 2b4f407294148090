//! Saves the run of a history entry whenever it changes, and its position when the user leaves it.

use monscope_core::player::Player;
use monscope_core::scenario::links::page_options::{MonRef, Panel};
use monscope_core::scenario::{Overlays, Scenario};
use monscope_core::sim::EventId;
use monscope_diagnosis::troubleshoot::cluster_key;
use monscope_view::page_url::{Mode, PageUrl};
use monscope_view::session::store::{SavedPage, StoredHistory};
use monscope_view::session::{SavedRun, SavedSession, Session};
use monscope_view::storage::{Policy, Work};

use super::current_mode;
use super::last_run::LastRunClaim;
use super::run_store::RunStore;
use crate::browser::{address, site};
use crate::state::{PageHandle, Revision, View};

/// How the run of a new history entry came about.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RunSource {
    /// The browser has opened the entry, after a link, a reload, Back or Forward.
    Browser,
    /// The user has returned to a run that an earlier entry had.
    Revisited,
    /// The user has opened or created the run.
    New,
}

pub(super) struct Autosave {
    /// The position of the entry in the tab's history.
    pub(super) index: u32,
    /// The scenario that the URL opens, if it names one.
    url_scenario: Option<Scenario>,
    /// A snapshot of the run. Taken after each render, because the run is already replaced when a route change is
    /// detected.
    pub(super) saved_page: SavedPage,
    /// The scenario that replays the snapshot's run.
    pub(super) scenario: Scenario,
    /// The revision of the snapshot. The run is too large to copy on each render.
    revision: Option<Revision>,
    /// Whether the run may contain data from a real cluster.
    is_private: bool,
    last_run: LastRunClaim,
}

impl Autosave {
    pub(super) fn new(page: &PageHandle, index: u32, url_scenario: Option<Scenario>, source: RunSource) -> Self {
        let mut autosave = Self {
            index,
            url_scenario,
            saved_page: SavedPage { url: address::current_url(), ..SavedPage::default() },
            scenario: Scenario::default(),
            revision: None,
            is_private: false,
            last_run: LastRunClaim::default(),
        };
        autosave.saved_page.options.mode = page.view.mode();
        autosave.take_snapshot(page);

        let store = RunStore(&page.storage);
        if source != RunSource::New && autosave.can_be_last_run() {
            autosave.last_run = LastRunClaim::for_restored_run(store, &autosave.saved_page);
        }
        match source {
            RunSource::Browser => autosave.save_position(page),
            RunSource::Revisited => store.save_entry(index, &autosave.saved_page, autosave.policy(page)),
            RunSource::New => autosave.save_change(page),
        }
        autosave
    }

    /// Takes a new snapshot, and saves it if the run has changed.
    pub(super) fn update(&mut self, page: &PageHandle) {
        let was_private = self.is_private;
        let old_draft = self.saved_page.run.draft.clone();
        let old_scenario = self.take_snapshot(page);

        let has_new_run = old_scenario.as_ref().is_some_and(|old| !is_same_run(old, &self.scenario));
        if has_new_run || self.is_private != was_private {
            self.save_change(page);
        } else if old_scenario.is_some() || self.saved_page.run.draft != old_draft {
            // Only an overlay or the text has changed.
            self.save_position(page);
        }
    }

    /// Saves the latest snapshot. Unlike a change, that does not make it the last run.
    pub(super) fn save_position(&mut self, page: &PageHandle) {
        let store = RunStore(&page.storage);
        store.update_entry(self.index, &self.saved_page, self.is_private);
        self.last_run.update(store, &self.saved_page);
    }

    /// Saves the history for the tab's next page.
    pub(super) fn save_history(&self, page: &PageHandle) {
        let mut session = page.run.with_session(|session| Some(session.saved())).unwrap_or_default();
        // Back returns to a run that only its URL has opened, so Undo need not.
        if session.history.last().is_none() && !self.saved_page.is_changed {
            session = SavedSession::default();
        }

        let mut derived_cluster_keys = page.case.derived_cluster_keys.clone();
        derived_cluster_keys.sort_unstable();
        derived_cluster_keys.dedup();
        derived_cluster_keys.retain(|key| session.runs().any(|run| cluster_key(&run.scenario) == *key));

        let is_private = |run: &SavedRun| run.is_private || page.case.is_real_cluster(&run.scenario);
        RunStore(&page.storage).save_history(StoredHistory { session, derived_cluster_keys }, is_private);
    }

    fn save_change(&mut self, page: &PageHandle) {
        let store = RunStore(&page.storage);
        let policy = self.policy(page);
        store.save_entry(self.index, &self.saved_page, policy);

        if self.can_be_last_run() {
            self.last_run.replace(store, &self.saved_page, policy.work);
        } else {
            self.last_run.release(store);
        }
    }

    /// Returns the previous scenario if the snapshot has another one.
    fn take_snapshot(&mut self, page: &PageHandle) -> Option<Scenario> {
        let old_scenario = self.copy_run(page);
        let run = &page.run;
        let saved_page = &mut self.saved_page;
        saved_page.run.moment = run.target_moment();

        // The Learn list also saves the run that it hides.
        self.is_private = current_mode(page) == Mode::Troubleshoot
            || run.session_is(Session::is_private)
            || page.case.is_real_cluster(&self.scenario);
        saved_page.is_derived = page.case.derived_cluster_keys.contains(&cluster_key(&self.scenario));
        saved_page.simulation_label = page.case.simulation_label(run.revision().loads).map(str::to_owned);
        saved_page.theme = Some(page.theme);

        // The selection in a report or in a second run has other ids.
        let selects_in_run = page.view == View::Run && !page.inspects_second;
        saved_page.options = PageUrl {
            mode: saved_page.options.mode,
            speed_milli: run.real_time_speed(),
            panel: Panel::from_name(page.tab),
            ..PageUrl::default()
        };
        if selects_in_run {
            saved_page.options.mon = page.selected_monitor().map(|mon| MonRef::Name(page.name(mon)));
            let followed_event = if page.follows_events { run.revision().explained_event } else { None };
            saved_page.options.event = page.selected_event.or(followed_event).map(EventId::get);
        }
        old_scenario
    }

    /// Copies the run if a command may have changed it. Returns the previous scenario if there is another one now.
    fn copy_run(&mut self, page: &PageHandle) -> Option<Scenario> {
        let revision = page.run.revision();
        let old_revision = self.revision.replace(revision);
        if old_revision.is_none_or(|old| old.commands != revision.commands) {
            self.saved_page.run = page.run.with_session(|session| Some(session.saved_run())).unwrap_or_default();
        }
        if old_revision.is_some_and(|old| old.history == revision.history) {
            return None;
        }

        let scenario = page.run.with_player(Player::replay_scenario);
        self.saved_page.is_changed = self.url_scenario.as_ref() != Some(&scenario);
        if scenario == self.scenario { None } else { Some(std::mem::replace(&mut self.scenario, scenario)) }
    }

    /// Whether the entry shows a run that its URL does not open.
    fn has_own_run(&self) -> bool {
        let is_url_run = self.url_scenario.as_ref().is_some_and(|other| is_same_run(other, &self.scenario));
        self.saved_page.options.mode.is_none() && !is_url_run
    }

    /// Data from a real cluster must not outlive the tab. An exported web page has no front page to offer the run.
    fn can_be_last_run(&self) -> bool {
        self.has_own_run() && !self.is_private && !site::is_single_file()
    }

    fn policy(&self, page: &PageHandle) -> Policy {
        let has_actions = !self.saved_page.run.actions.list.is_empty();
        // A draft is saved separately, and a report can make its simulations again.
        let has_other_source = page.is_editing() || page.is_previewing_draft() || self.is_private;
        let is_work = self.has_own_run() && (has_actions || !has_other_source);
        Policy { work: is_work.then_some(Work::Run), is_private: self.is_private }
    }
}

/// Whether two scenarios differ at most in their overlays.
fn is_same_run(a: &Scenario, b: &Scenario) -> bool {
    without_overlays(a) == without_overlays(b)
}

pub(super) fn without_overlays(scenario: &Scenario) -> Scenario {
    Scenario { overlays: Overlays::default(), ..scenario.clone() }
}
