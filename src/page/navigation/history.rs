//! Keeps the browser's history, URL and title in step with the standalone page.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::EventListener;
use monscope_core::mon::Time;
use monscope_core::page_url::{Mode, PageUrl};
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::links::page_options::Panel;
use monscope_core::text::Phrase;
use monscope_core::view::caption::title;
use monscope_core::view::case::Symptom;
use wasm_bindgen::JsValue;
use web_sys::{History, window};
use yew::prelude::*;

use super::entry_state::{EntryState, top_level_history};
use super::saved_run::SavedRun;
use super::{current_mode, requests_editor, restore_saved_run, shown_example, with_mode, with_step};
use crate::page::browser::{address, site};
use crate::page::state::{EDITOR_TAB, PageHandle, View, sandbox_scenario};
use crate::page::troubleshoot::is_real_cluster;

/// Identifies a page from the user's point of view. A change of route adds a history entry.
#[derive(PartialEq)]
struct Route {
    view: View,
    src: Option<Rc<str>>,
    title: String,
    mode: Mode,
    example: Option<Symptom>,
    exercise_seed: Option<u64>,
}

impl Route {
    fn from_page(page: &PageHandle) -> Self {
        let mut route = Self {
            view: page.view,
            src: None,
            title: String::new(),
            mode: current_mode(page),
            example: shown_example(page),
            exercise_seed: None,
        };
        // In the lesson list and in a report the run is hidden, so leave it out of the route. Changing it then adds no
        // history entry.
        if page.view == View::Run {
            route.src = page.run.src();
            route.title = page.run.with_player(|player| player.scenario().title.clone());
            route.exercise_seed = page.run.exercise_seed();
        }
        route
    }
}

struct HistoryEntry {
    /// The position in the tab's history.
    index: u32,
    /// The value last written to `history.state`.
    written_state: EntryState,
    route: Route,
    /// The scenario that the URL opens, if it names one.
    url_scenario: Option<Scenario>,
    /// A snapshot of the run. Taken after each render, because the run is already replaced when a route change is
    /// detected.
    saved_run: SavedRun,
    /// The revision at which `saved_run.scenario` was copied. The scenario is too large to copy on each render.
    scenario_revision: Option<(u32, u32)>,
    /// The story's step when the entry was created, or when a step was last written to the URL.
    step_time: Option<Time>,
    is_presenting: bool,
    shows_editor: Option<bool>,
    /// Whether the run may contain data from a real cluster.
    is_private: bool,
    /// The latest `src` that a URL opened with its own seed, and that seed. Other modes do not have it in their URL.
    reseeded_src: Option<(String, u64)>,
}

impl HistoryEntry {
    fn new(page: &PageHandle, index: u32, url_scenario: Option<Scenario>) -> Self {
        let url = address::current_url();
        let reseeded_src = url.src.clone().zip(url.seed);
        let saved_run = SavedRun {
            is_changed: false,
            is_storable: false,
            url,
            position: PageUrl::default(),
            view: page.view,
            src: None,
            simulation_label: None,
            scenario: Scenario::default(),
            held_story: None,
        };

        let step_time = page.run.story().step_time();
        let mut entry = Self {
            index,
            written_state: EntryState::default(),
            route: Route::from_page(page),
            url_scenario,
            saved_run,
            scenario_revision: None,
            step_time,
            is_presenting: page.is_presenting,
            shows_editor: None,
            is_private: false,
            reseeded_src,
        };
        entry.update(page);
        set_document_title(page);
        entry
    }

    /// Creates the entry with which the page starts. `is_restored` is whether its run came from storage.
    fn initial(page: &PageHandle, history: &History, is_restored: bool) -> Self {
        let index = EntryState::current().index.unwrap_or(history.length().unwrap_or(0));
        let url_scenario = (!is_restored).then(|| page.run.with_player(Player::replay_scenario));
        Self::new(page, index, url_scenario)
    }

    /// Updates this entry after a render, or replaces it with a new one if the route has changed.
    fn follow_page(&mut self, page: &PageHandle, history: &History) {
        if self.route == Route::from_page(page) {
            self.update(page);
            self.sync_step_param(page, history);
            self.sync_present_param(page, history);
        } else if self.is_editing_in_same_mode(page) {
            // A title change made in the editor does not add a history entry.
            self.route = Route::from_page(page);
            self.update(page);
            set_document_title(page);
        } else if self.route.view == View::Troubleshoot && is_scenario_from_cli(page) {
            // Keep the URL of a scenario file from the CLI, so that a reload reads the file again.
            *self = Self::new(page, self.index, Some(page.run.with_player(Player::replay_scenario)));
        } else {
            self.push_next(page, history);
        }
    }

    fn is_editing_in_same_mode(&self, page: &PageHandle) -> bool {
        let stays_in_run_view = self.route.view == View::Run && page.view == View::Run;
        stays_in_run_view && page.is_editing() && self.route.mode == current_mode(page)
    }

    /// Saves this entry, adds one for the current page to the history, and becomes that entry.
    fn push_next(&mut self, page: &PageHandle, history: &History) {
        self.save();
        let reseeded_src = self.reseeded_src.take();
        let (url, url_scenario) = url_for_page(page, reseeded_src.as_ref());
        let _ = history.push_state_with_url(&JsValue::NULL, "", Some(&address::for_url(&url)));
        *self = Self { reseeded_src, ..Self::new(page, self.index + 1, url_scenario) };
    }

    /// Takes a new snapshot of the run.
    fn update(&mut self, page: &PageHandle) {
        let run = &page.run;
        let revision = Some((run.revision().loads, run.revision().history));
        if self.scenario_revision != revision {
            self.scenario_revision = revision;
            self.saved_run.scenario = run.with_player(Player::replay_scenario);
            self.saved_run.held_story = run.with_player(Player::held_story);
            self.saved_run.is_changed = self.url_scenario.as_ref() != Some(&self.saved_run.scenario);
        }

        self.is_private = self.route.mode == Mode::Troubleshoot || page.editor.is_private();
        // The Learn list also saves the run that it hides.
        let is_private_on_disk =
            site::is_on_disk() && (self.is_private || is_real_cluster(page, &self.saved_run.scenario));
        self.saved_run.is_storable = !is_private_on_disk;

        let (at, events) = run.target_moment();
        self.saved_run.src = run.src().map(|src| src.to_string());
        self.saved_run.simulation_label = page.case.simulation_label(run.revision().loads).map(str::to_owned);
        self.saved_run.position = PageUrl {
            at: Some(at),
            events,
            autoplay: Some(run.is_playing()),
            speed_milli: run.real_time_speed(),
            waits_at_notes: Some(run.story().pauses_at_notes()),
            ..PageUrl::default()
        };
    }

    /// Puts the current step of a story into the URL.
    fn sync_step_param(&mut self, page: &PageHandle, history: &History) {
        let story = page.run.story();
        let step_time = story.step_time();
        let is_paused_or_looping = !page.run.is_playing() || story.with_lesson(|lesson, _| lesson.is_looping());
        let is_at_step = (story.is_followed() && is_paused_or_looping) || story.is_task_open();
        if page.view != View::Run || !is_at_step || self.saved_run.is_changed || step_time == self.step_time {
            return;
        }

        let mut url = address::current_url();
        // Keep an `open` URL unchanged: a file from the CLI always opens at its start, and only this URL can reopen it.
        if url.open_token.is_some() {
            return;
        }
        if !url.names_scenario() {
            // The front page plays to its first step automatically. Keep its URL bare for bookmarking.
            let is_past_first_step = page.run.with_player(Player::current_step).is_some_and(|step| step > 0);
            if !is_past_first_step && url.at.is_none() {
                return;
            }
            (url, _) = url_for_page(page, self.reseeded_src.as_ref());
        }

        self.step_time = step_time;
        self.replace_url(&with_step(url, page), history);
    }

    fn sync_present_param(&mut self, page: &PageHandle, history: &History) {
        if self.is_presenting == page.is_presenting {
            return;
        }
        self.is_presenting = page.is_presenting;

        let mut url = address::current_url();
        url.is_presentation = page.is_presenting;
        self.replace_url(&url, history);
    }

    fn sync_editor_param(&mut self, page: &PageHandle, history: &History) {
        let is_editor_open = page.view == View::Run && page.tab == EDITOR_TAB;
        if self.shows_editor == Some(is_editor_open) {
            return;
        }
        self.shows_editor = Some(is_editor_open);

        let mut url = address::current_url();
        if requests_editor(&url) != is_editor_open {
            url.panel = is_editor_open.then_some(Panel::Editor);
            self.replace_url(&url, history);
        }
    }

    fn sync_entry_state(&mut self, page: &PageHandle, history: &History) {
        let state = EntryState::new(Some(self.index), &page.run);
        if self.written_state != state && history.replace_state(&state.to_js(), "").is_ok() {
            self.written_state = state;
        }
    }

    fn replace_url(&mut self, url: &PageUrl, history: &History) {
        // Ignore errors: browsers refuse very frequent updates, and the story's next step writes the URL again.
        let _ = history.replace_state_with_url(&self.written_state.to_js(), "", Some(&address::for_url(url)));
        self.saved_run.url = address::current_url();
    }

    fn save(&self) {
        self.saved_run.save_entry(self.index);
        // Keep private runs out of local storage, so that data from a real cluster does not outlive the tab.
        // An exported web page has no front page that would offer the run.
        if self.saved_run.is_changed && self.route.view == View::Run && !self.is_private && !site::is_single_file() {
            self.saved_run.save_last_changed();
        }
    }
}

/// Returns the URL of the current page, and the scenario that it opens. The URL never has a scenario's text.
fn url_for_page(page: &PageHandle, reseeded_src: Option<&(String, u64)>) -> (PageUrl, Option<Scenario>) {
    let mut url = address::current_url().presentation_only();
    let unchanged_scenario =
        || page.run.with_player(|player| (player.user_action_count() == 0).then(|| player.replay_scenario()));
    if current_mode(page) == Mode::Troubleshoot {
        return (with_mode(url, page), None);
    }
    if page.view == View::Lessons {
        // Treat the hidden run as the one that the URL opens, unless the user has applied actions to it.
        return (with_mode(url, page), unchanged_scenario());
    }
    if let Some(seed) = page.run.exercise_seed() {
        url.opens_practice = true;
        url.seed = Some(seed);
        return (url, unchanged_scenario());
    }

    let seed = page.run.with_player(|player| player.scenario().seed);
    if let Some(src) = page.run.src() {
        url.src = Some(src.to_string());
        if reseeded_src == Some(&(src.to_string(), seed)) {
            url.seed = Some(seed);
        }
    } else if let Some(entry) = page.run.with_player(Player::built_in).filter(|entry| entry.seed() == seed) {
        url.scenario = Some(entry.slug);
    } else {
        url.mode = Some(Mode::Sandbox);
        return (url, Some(Player::new(sandbox_scenario()).replay_scenario()));
    }
    if page.run.story().is_followed() {
        url = with_step(url, page);
    }
    (url, unchanged_scenario())
}

fn set_document_title(page: &PageHandle) {
    let lang = page.lang;
    let page_title = match (page.view, current_mode(page)) {
        (View::Run, Mode::Troubleshoot) => lang.owned(Phrase::NavSimulation),
        (View::Run, _) => page.run.with_player(|player| title(player.scenario(), lang).to_owned()),
        (_, mode) => match shown_example(page) {
            Some(example) => Phrase::NavExample.with("symptom", lang.text(example.title()).replace('`', "")).text(lang),
            None => lang.owned(mode.label()),
        },
    };
    if let Some(document) = window().and_then(|window| window.document()) {
        document.set_title(&format!("{page_title} · {}", lang.text(Phrase::PageName)));
    }
}

/// Keeps the browser's history in sync with the standalone page. `restored` is whether the run came from storage.
#[hook]
pub fn use_history(page: &PageHandle, standalone: bool, restored: bool) {
    let entry = use_mut_ref(|| None::<HistoryEntry>);
    {
        let page = page.clone();
        let entry = entry.clone();
        use_effect(move || {
            if standalone && let Some(history) = top_level_history() {
                sync_history(&page, &history, &mut entry.borrow_mut(), restored);
            }
        });
    }

    let page = page.clone();
    use_effect_with((), move |()| {
        let listeners = if standalone { listen_for_navigation(page, entry) } else { None };
        move || drop(listeners)
    });
}

fn listen_for_navigation(page: PageHandle, entry: Rc<RefCell<Option<HistoryEntry>>>) -> Option<[EventListener; 2]> {
    let window = window()?;
    let hide_listener = {
        let page = page.clone();
        let entry = entry.clone();
        EventListener::new(&window, "pagehide", move |_| on_page_hide(&page, &entry))
    };
    let pop_listener = EventListener::new(&window, "popstate", move |_| on_pop_state(&page, &entry));
    Some([hide_listener, pop_listener])
}

fn sync_history(page: &PageHandle, history: &History, current_entry: &mut Option<HistoryEntry>, is_restored: bool) {
    match current_entry {
        Some(entry) => entry.follow_page(page, history),
        None => *current_entry = Some(HistoryEntry::initial(page, history, is_restored)),
    }
    if let Some(entry) = current_entry {
        entry.sync_entry_state(page, history);
        entry.sync_editor_param(page, history);
    }
}

/// Whether the page shows a scenario file that was passed to the CLI, as in `monscope FILE`.
fn is_scenario_from_cli(page: &PageHandle) -> bool {
    let has_no_case = page.case.open.is_none() && page.case.errors.is_empty();
    page.view == View::Run && has_no_case && address::current_url().open_token.is_some()
}

fn on_page_hide(page: &PageHandle, current_entry: &RefCell<Option<HistoryEntry>>) {
    if let Some(entry) = &mut *current_entry.borrow_mut() {
        entry.update(page);
        entry.save();
        entry.saved_run.save_on_unload();
    }
}

/// Handles Back and Forward. Reloads the page if the entry is unknown, as after the user edits the fragment.
fn on_pop_state(page: &PageHandle, current_entry: &RefCell<Option<HistoryEntry>>) {
    let written_state = EntryState::current();
    let saved_run = written_state.index.and_then(SavedRun::load_entry);
    let (Some(index), Some(saved_run)) = (written_state.index, saved_run) else {
        if let Some(window) = window() {
            let _ = window.location().reload();
        }
        return;
    };

    let mut earlier_reseeded_src = None;
    if let Some(mut entry) = current_entry.take() {
        entry.update(page);
        entry.save();
        earlier_reseeded_src = entry.reseeded_src;
    }

    restore_saved_run(page, &saved_run, &written_state.lesson_bookmark);
    let has_resumed = page.run.resume_practice(&written_state.practice_bookmark);
    if !has_resumed && !written_state.practice_bookmark.is_empty() && address::current_url().opens_practice {
        // The bookmark is from an earlier version of the exercise, which had other questions.
        page.start_practice(None, Time::ZERO);
    }

    let url_scenario = (!saved_run.is_changed).then(|| page.run.with_player(Player::replay_scenario));
    let mut entry = HistoryEntry { written_state, ..HistoryEntry::new(page, index, url_scenario) };
    if entry.reseeded_src.is_none() {
        entry.reseeded_src = earlier_reseeded_src;
    }
    current_entry.replace(Some(entry));
}
