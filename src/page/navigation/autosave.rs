//! Saves the run of a history entry whenever it changes, and its position when the user leaves it.

use monscope_core::lesson::Lesson;
use monscope_core::player::Player;
use monscope_core::scenario::links::page_options::Panel;
use monscope_core::scenario::{By, Overlays, Scenario};
use monscope_diagnosis::troubleshoot::cluster_key;
use monscope_view::page_url::{Mode, PageUrl};
use monscope_view::storage::{Policy, Work};

use super::current_mode;
use super::last_run::LastRunClaim;
use super::run_store::RunStore;
use super::saved_run::SavedRun;
use crate::browser::{address, site};
use crate::state::{PageHandle, View};
use crate::troubleshoot::is_real_cluster;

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
    pub(super) run: SavedRun,
    /// The revision at which `run.scenario` was copied. The scenario is too large to copy on each render.
    scenario_revision: Option<(u32, u32)>,
    /// Whether the run may contain data from a real cluster.
    is_private: bool,
    last_run: LastRunClaim,
}

impl Autosave {
    pub(super) fn new(page: &PageHandle, index: u32, url_scenario: Option<Scenario>, source: RunSource) -> Self {
        let mut autosave = Self {
            index,
            url_scenario,
            run: SavedRun { url: address::current_url(), view: page.view, ..SavedRun::default() },
            scenario_revision: None,
            is_private: false,
            last_run: LastRunClaim::default(),
        };
        autosave.take_snapshot(page);

        let store = RunStore(&page.storage);
        if source != RunSource::New && autosave.can_be_last_run() {
            autosave.last_run = LastRunClaim::for_restored_run(store, &autosave.run);
        }
        match source {
            RunSource::Browser => autosave.save_position(page),
            RunSource::Revisited => store.save_entry(index, &autosave.run, autosave.policy(page)),
            RunSource::New => autosave.save_change(page),
        }
        autosave
    }

    /// Takes a new snapshot, and saves it if the run has changed.
    pub(super) fn update(&mut self, page: &PageHandle) {
        let was_private = self.is_private;
        let old_scenario = self.take_snapshot(page);

        let has_new_run = old_scenario.as_ref().is_some_and(|old| !is_same_run(old, &self.run.scenario));
        if has_new_run || (self.is_private && !was_private) {
            self.save_change(page);
        } else if old_scenario.is_some() {
            // Only an overlay has changed.
            self.save_position(page);
        }
    }

    /// Saves the latest snapshot. Unlike a change, that does not make it the last run.
    pub(super) fn save_position(&mut self, page: &PageHandle) {
        let store = RunStore(&page.storage);
        store.update_entry(self.index, &self.run, self.is_private);
        self.last_run.update(store, &self.run);
    }

    pub(super) fn save_on_unload(&mut self, page: &PageHandle) {
        self.save_position(page);
        RunStore(&page.storage).save_unloaded_run(&self.run, self.is_private);
    }

    fn save_change(&mut self, page: &PageHandle) {
        let store = RunStore(&page.storage);
        let policy = self.policy(page);
        store.save_entry(self.index, &self.run, policy);

        if self.can_be_last_run() {
            self.last_run.replace(store, &self.run, policy.work);
        } else {
            self.last_run.release(store);
        }
    }

    /// Returns the previous scenario if the snapshot has another one.
    fn take_snapshot(&mut self, page: &PageHandle) -> Option<Scenario> {
        let run = &page.run;
        let mut old_scenario = None;
        let revision = Some((run.revision().loads, run.revision().history));
        if self.scenario_revision != revision {
            self.scenario_revision = revision;
            let scenario = run.with_player(Player::replay_scenario);
            self.run.held_story = run.with_player(Player::held_story);
            self.run.is_changed = self.url_scenario.as_ref() != Some(&scenario);
            if scenario != self.run.scenario {
                old_scenario = Some(std::mem::replace(&mut self.run.scenario, scenario));
            }
        }

        // The Learn list also saves the run that it hides.
        self.is_private = current_mode(page) == Mode::Troubleshoot
            || page.editor.is_private()
            || is_real_cluster(page, &self.run.scenario);
        self.run.is_derived = page.case.derived_cluster_keys.contains(&cluster_key(&self.run.scenario));

        let (at, events) = run.target_moment();
        self.run.src = run.src().map(|src| src.to_string());
        self.run.simulation_label = page.case.simulation_label(run.revision().loads).map(str::to_owned);
        self.run.lesson_bookmark = run.story().with_lesson(Lesson::bookmark);
        self.run.theme = Some(page.theme);
        self.run.position = PageUrl {
            at: Some(at),
            events,
            autoplay: Some(run.is_playing()),
            speed_milli: run.real_time_speed(),
            waits_at_notes: Some(run.story().pauses_at_notes()),
            panel: Panel::from_name(page.tab),
            ..PageUrl::default()
        };
        old_scenario
    }

    /// Whether the entry shows a run that its URL does not open.
    fn has_own_run(&self) -> bool {
        let is_url_run = self.url_scenario.as_ref().is_some_and(|other| is_same_run(other, &self.run.scenario));
        self.run.view == View::Run && !is_url_run
    }

    /// Data from a real cluster must not outlive the tab. An exported web page has no front page to offer the run.
    fn can_be_last_run(&self) -> bool {
        self.has_own_run() && !self.is_private && !site::is_single_file()
    }

    fn policy(&self, page: &PageHandle) -> Policy {
        let has_actions = self.run.scenario.script.iter().any(|entry| entry.by == By::User);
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
