//! Decides what a page restores when it starts: the run that it showed before a reload, and the tab's history.

use js_sys::Reflect;
use monscope_core::lesson::LessonPath;
use monscope_diagnosis::troubleshoot::cluster_key;
use monscope_view::page_url::{Mode, PageUrl};
use monscope_view::session::SavedSession;
use monscope_view::session::store::{SavedPage, StoredHistory};
use web_sys::window;

use super::EntryState;
use super::run_store::RunStore;
use crate::browser::{StorageHandle, address};
use crate::state::case::CaseChange;
use crate::state::{RunHandle, Theme};

/// Loads the page that was shown at this URL, if it was just reloaded or reached with Back or Forward.
pub(crate) fn load_reloaded_page(storage: &StorageHandle) -> Option<SavedPage> {
    if !matches!(navigation_type().as_deref(), Some("reload" | "back_forward")) {
        return None;
    }

    let store = RunStore(storage);
    let state = EntryState::current();
    let url = without_language(address::current_url());
    let mut candidates = store.entry(&state).into_iter().chain(store.former_unloaded_page(Some(&state)));
    candidates.find(|page| without_language(page.url.clone()) == url)
}

/// Loads the history that the tab's previous page has left.
pub(crate) fn load_history(storage: &StorageHandle) -> StoredHistory {
    let store = RunStore(storage);
    if let Some(history) = store.history() {
        return history;
    }

    let Some(page) = store.former_unloaded_page(None).filter(|page| page.is_changed) else {
        return StoredHistory::default();
    };
    let derived_cluster_keys = Vec::from_iter(derived_cluster_key(&page));
    StoredHistory { session: SavedSession::from_run(page.run), derived_cluster_keys }
}

/// Returns the changes that mark a restored run as a simulation derived from the user's evidence, if it is one.
pub(crate) fn case_changes(page: &SavedPage, run: &RunHandle) -> Vec<CaseChange> {
    let Some(key) = derived_cluster_key(page) else { return Vec::new() };
    let mut changes = vec![CaseChange::MarkDerived(key)];
    if let Some(label) = &page.simulation_label {
        changes.push(CaseChange::SimulationStarted(label.clone(), run.revision().loads));
    }
    changes
}

fn derived_cluster_key(page: &SavedPage) -> Option<String> {
    let is_simulation = page.options.mode.is_none() && page.url.requested_mode() == Some(Mode::Troubleshoot);
    (is_simulation || page.is_derived).then(|| cluster_key(&page.run.scenario))
}

/// Returns how the browser reached this page, such as `navigate` or `reload`.
fn navigation_type() -> Option<String> {
    let navigation = window()?.performance()?.get_entries_by_type("navigation").get(0);
    Reflect::get(&navigation, &"type".into()).ok()?.as_string()
}

/// Returns the parts of a URL that a change of language keeps. Of a lesson's path, that is the folder.
fn without_language(url: PageUrl) -> PageUrl {
    let src = url.src.map(|src| LessonPath::parse(&src).map_or(src, |path| path.course + &path.name));
    PageUrl { src, lang: None, theme: Theme::Auto, ..url }
}
