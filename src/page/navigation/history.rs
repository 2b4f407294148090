//! Keeps the browser's history, URL and title in step with the standalone page.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::EventListener;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::links::page_options::Panel;
use monscope_core::text::stable_hash;
use monscope_view::page_url::{Mode, PageUrl, Symptom};
use monscope_view::session::Command;
use monscope_view::wording::caption::title;
use wasm_bindgen::JsValue;
use web_sys::{EventTarget, History, window};
use yew::prelude::*;

use super::autosave::{Autosave, RunSource, without_overlays};
use super::entry_state::{EntryState, top_level_history};
use super::run_store::RunStore;
use super::{current_mode, requests_editor, restore_page, shown_example, with_mode, with_step};
use crate::browser::address;
use crate::phrase;
use crate::state::{EDITOR_TAB, FirstScreen, PageHandle, View, sandbox_scenario};

thread_local! {
    /// The history entry that the standalone page is showing.
    static CURRENT_ENTRY: RefCell<Option<HistoryEntry>> = const { RefCell::new(None) };
    /// The hashes of the runs that the page has shown in earlier entries.
    static EARLIER_RUNS: RefCell<Vec<u32>> = const { RefCell::new(Vec::new()) };
}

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
    /// The value last written to `history.state`.
    written_state: EntryState,
    route: Route,
    autosave: Autosave,
    /// The story's step when the entry was created, or when a step was last written to the URL.
    step_time: Option<Time>,
    is_presenting: bool,
    shows_editor: Option<bool>,
    /// The latest `src` that a URL opened with its own seed, and that seed. Other modes do not have it in their URL.
    reseeded_src: Option<(String, u64)>,
}

impl HistoryEntry {
    fn new(page: &PageHandle, index: u32, url_scenario: Option<Scenario>, source: RunSource) -> Self {
        set_document_title(page);
        let url = address::current_url();
        Self {
            written_state: EntryState::default(),
            route: Route::from_page(page),
            autosave: Autosave::new(page, index, url_scenario, source),
            step_time: page.run.story().step_time(),
            is_presenting: page.is_presenting,
            shows_editor: None,
            reseeded_src: url.src.zip(url.seed),
        }
    }

    /// Creates the entry with which the page starts. `is_restored` is whether its run came from storage.
    fn initial(page: &PageHandle, history: &History, is_restored: bool) -> Self {
        // The length alone could repeat an index, because it stops growing at the browser's limit.
        let new_index = || history.length().unwrap_or(0).max(RunStore(&page.storage).unused_index());
        let index = EntryState::current().index.unwrap_or_else(new_index);
        let url_scenario = (!is_restored).then(|| page.run.with_player(Player::replay_scenario));
        Self::new(page, index, url_scenario, RunSource::Browser)
    }

    /// Updates this entry after a render, or replaces it with a new one if the route has changed.
    fn follow_page(&mut self, page: &PageHandle, history: &History) {
        if self.route == Route::from_page(page) {
            self.autosave.update(page);
            self.sync_step_param(page, history);
            self.sync_present_param(page, history);
        } else if self.is_editing_in_same_mode(page) {
            // A title change made in the editor does not add a history entry.
            self.route = Route::from_page(page);
            self.autosave.update(page);
            set_document_title(page);
        } else if self.route.view == View::Troubleshoot && is_scenario_from_cli(page) {
            // Keep the URL of a scenario file from the CLI, so that a reload reads the file again.
            let url_scenario = Some(page.run.with_player(Player::replay_scenario));
            *self = Self::new(page, self.autosave.index, url_scenario, RunSource::Browser);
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
        self.leave(page);
        let reseeded_src = self.reseeded_src.take();
        let (url, url_scenario) = url_for_page(page, reseeded_src.as_ref());
        let _ = history.push_state_with_url(&JsValue::NULL, "", Some(&address::for_url(&url)));

        let index = self.autosave.index + 1;
        RunStore(&page.storage).make_room_for_entry(index);
        let hash = run_hash(&page.run.with_player(Player::replay_scenario));
        let is_revisited = EARLIER_RUNS.with_borrow(|hashes| hashes.contains(&hash));
        let source = if is_revisited { RunSource::Revisited } else { RunSource::New };
        *self = Self { reseeded_src, ..Self::new(page, index, url_scenario, source) };
    }

    /// Saves the latest snapshot, before another entry takes the place of this one.
    fn leave(&mut self, page: &PageHandle) {
        self.autosave.save_position(page);
        EARLIER_RUNS.with_borrow_mut(|hashes| hashes.push(run_hash(&self.autosave.scenario)));
    }

    /// Puts the current step of a story into the URL.
    fn sync_step_param(&mut self, page: &PageHandle, history: &History) {
        let story = page.run.story();
        let step_time = story.step_time();
        let is_paused_or_looping = !page.run.is_playing() || story.with_lesson(|lesson, _| lesson.is_looping());
        let is_at_step = (story.is_followed() && is_paused_or_looping) || story.is_task_open();
        if page.view != View::Run || !is_at_step || self.autosave.saved_page.is_changed || step_time == self.step_time {
            return;
        }

        let mut url = address::current_url();
        // Keep an `open` URL unchanged: a file from the CLI always opens at its start, and only this URL can reopen it.
        if url.open_token.is_some() {
            return;
        }
        // With a time in the URL, a reload would show every part. It restores the step from session storage instead.
        if page.first_screen == FirstScreen::Reduced {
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
        self.replace_url(page, &with_step(url, page), history);
    }

    fn sync_present_param(&mut self, page: &PageHandle, history: &History) {
        if self.is_presenting == page.is_presenting {
            return;
        }
        self.is_presenting = page.is_presenting;

        let mut url = address::current_url();
        url.is_presentation = page.is_presenting;
        self.replace_url(page, &url, history);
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
            self.replace_url(page, &url, history);
        }
    }

    fn sync_entry_state(&mut self, page: &PageHandle, history: &History) {
        let state = EntryState::new(Some(self.autosave.index), &page.run);
        if self.written_state != state && history.replace_state(&state.to_js(), "").is_ok() {
            self.written_state = state;
        }
    }

    fn replace_url(&mut self, page: &PageHandle, url: &PageUrl, history: &History) {
        // Ignore errors: browsers refuse very frequent updates, and the story's next step writes the URL again.
        let _ = history.replace_state_with_url(&self.written_state.to_js(), "", Some(&address::for_url(url)));
        self.autosave.saved_page.url = address::current_url();
        // A saved run is restored only at its own URL.
        self.autosave.save_position(page);
    }
}

fn run_hash(scenario: &Scenario) -> u32 {
    stable_hash(&without_overlays(scenario).to_text())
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
        (View::Run, Mode::Troubleshoot) => lang.owned(phrase::NavSimulation),
        (View::Run, _) => page.run.with_player(|player| title(player.scenario(), lang).to_owned()),
        (_, mode) => match shown_example(page) {
            Some(example) => phrase::NavExample.with("symptom", lang.text(example.title()).replace('`', "")).text(lang),
            None => lang.owned(mode.label()),
        },
    };
    if let Some(document) = window().and_then(|window| window.document()) {
        document.set_title(&format!("{page_title} · {}", lang.text(phrase::PageName)));
    }
}

/// Keeps the browser's history in sync with the standalone page. `restored` is whether the run came from storage.
#[hook]
pub fn use_history(page: &PageHandle, standalone: bool, restored: bool) {
    {
        let page = page.clone();
        use_effect(move || {
            if standalone && let Some(history) = top_level_history() {
                CURRENT_ENTRY.with_borrow_mut(|entry| sync_history(&page, &history, entry, restored));
            }
        });
    }

    let page = page.clone();
    use_effect_with((), move |()| {
        let listeners = if standalone { listen_for_navigation(&page) } else { None };
        move || drop(listeners)
    });
}

fn listen_for_navigation(page: &PageHandle) -> Option<[EventListener; 3]> {
    let window = window()?;
    let document = window.document()?;
    let listen = |target: &EventTarget, name: &'static str, handle: fn(&PageHandle)| {
        let page = page.clone();
        EventListener::new(target, name, move |_| handle(&page))
    };
    Some([
        // The browser can discard a hidden tab without another event.
        listen(&document, "visibilitychange", save_current_entry),
        listen(&window, "pagehide", save_current_entry),
        listen(&window, "popstate", on_pop_state),
    ])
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

/// Saves the run's position and the history, because the page may be about to go away.
pub(super) fn save_current_entry(page: &PageHandle) {
    CURRENT_ENTRY.with_borrow_mut(|entry| {
        if let Some(entry) = entry {
            entry.autosave.update(page);
            entry.autosave.save_position(page);
            entry.autosave.save_history(page);
        }
    });
}

/// Handles Back and Forward. Reloads the page if the entry is unknown, as after the user edits the fragment.
fn on_pop_state(page: &PageHandle) {
    let written_state = EntryState::current();
    let saved_page = RunStore(&page.storage).entry(&written_state);
    let saved_page = saved_page.filter(|saved_page| saved_page.url == address::current_url());
    page.finish_typing();
    let (Some(index), Some(saved_page)) = (written_state.index, saved_page) else {
        save_current_entry(page);
        written_state.reload(&page.storage, None);
        return;
    };

    let mut earlier_reseeded_src = None;
    if let Some(mut entry) = CURRENT_ENTRY.take() {
        entry.autosave.update(page);
        entry.leave(page);
        earlier_reseeded_src = entry.reseeded_src;
    }

    restore_page(page, &saved_page, Command::Revisit);
    page.run.send(Command::ResumePractice(written_state.practice_bookmark.clone()));
    let has_lost_practice = !written_state.practice_bookmark.is_empty() && !page.run.is_practicing();
    if has_lost_practice && address::current_url().opens_practice {
        // The bookmark is from an earlier version of the exercise, which had other questions.
        page.start_practice(None, Time::ZERO);
    }

    let url_scenario = (!saved_page.is_changed).then(|| page.run.with_player(Player::replay_scenario));
    let mut entry = HistoryEntry { written_state, ..HistoryEntry::new(page, index, url_scenario, RunSource::Browser) };
    if entry.reseeded_src.is_none() {
        entry.reseeded_src = earlier_reseeded_src;
    }
    CURRENT_ENTRY.set(Some(entry));
}
