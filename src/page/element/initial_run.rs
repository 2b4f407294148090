//! Creates the run with which the page starts, from its options or from what the tab has stored.

use monscope_core::lesson::adapt_bookmark;
use monscope_core::mon::Time;
use monscope_core::scenario::Scenario;
use monscope_view::playback::PlaybackCommand;
use monscope_view::session::store::SavedPage;
use monscope_view::session::{Command, SavedRun, Session};

use super::attributes::ElementConfig;
use crate::browser::StorageHandle;
use crate::navigation::{EntryState, case_changes, load_history, load_reloaded_page, open_url};
use crate::state::case::CaseChange;
use crate::state::{RunHandle, UiState, View};

/// Returns what the page showed before a reload, unless the URL must be opened again. Gives `config` the options of
/// that page, and adapts the lesson's `bookmark` if the URL now has another version of the lesson.
pub(super) fn restore_after_reload(
    config: &mut ElementConfig,
    bookmark: &mut String,
    storage: &StorageHandle,
) -> Option<SavedPage> {
    let mut saved_page = load_reloaded_page(storage)?;
    config.url.theme = saved_page.theme.unwrap_or(config.url.theme);
    let url_scenario = config.scenario().ok();

    if saved_page.is_changed {
        if let (Some(lesson), Some(src)) = (&url_scenario, &config.url.src) {
            saved_page.run.translate(lesson, src);
        }
    } else {
        // The file at `src` may have been edited since.
        let url_scenario = url_scenario?;
        if url_scenario != *saved_page.run.scenario {
            *bookmark = adapt_bookmark(bookmark, &saved_page.run.scenario, &url_scenario);
            return None;
        }
        // A hidden run has no position to keep, and Practice has its own bookmark.
        if saved_page.options.mode.is_some() || !EntryState::current().practice_bookmark.is_empty() {
            return None;
        }
    }

    let options = &saved_page.options;
    config.url.panel = options.panel.or(config.url.panel);
    config.url.mon.clone_from(&options.mon);
    config.url.event = options.event;
    Some(saved_page)
}

/// Creates the paused run of a saved page. Also returns whether it should play.
pub(super) fn restore_run(saved_page: &SavedPage, ui: &mut UiState) -> (RunHandle, bool) {
    let run = RunHandle::new(Session::new(&SavedRun { is_playing: false, ..saved_page.run.clone() }));
    let (at, _) = saved_page.run.moment;
    run.send(Command::SkipStartupBefore(at));
    run.play(PlaybackCommand::SetRealTimeSpeed(saved_page.options.speed_milli));

    for change in case_changes(saved_page, &run) {
        ui.case.apply(change);
    }
    (run, saved_page.run.is_playing)
}

/// Creates the paused run that the options describe. Also returns whether it should play.
pub(super) fn open_run(
    scenario: Scenario,
    config: &ElementConfig,
    bookmark: String,
    default_start: Time,
    view: View,
) -> (RunHandle, bool) {
    let mut start = SavedRun::from_scenario(scenario);
    start.src = config.url.src.as_deref().map(Into::into);
    if config.standalone {
        start.lesson.bookmark = bookmark;
    }

    let run = RunHandle::new(Session::new(&start));
    run.play(PlaybackCommand::SetRealTimeSpeed(config.url.speed_milli));
    let should_play = open_url(&config.url, &run, default_start, config.standalone, view == View::Run);
    (run, should_play)
}

/// Gives the run the history of the tab's previous page, if it had one.
pub(super) fn continue_history(run: &RunHandle, config: &ElementConfig, ui: &mut UiState) {
    let mut history = load_history(&ui.storage);
    if let Some(src) = &config.url.src
        && history.session.current.is_some()
        && let Ok(lesson) = config.scenario()
    {
        history.session.translate(&lesson, src);
    }

    for key in history.derived_cluster_keys {
        ui.case.apply(CaseChange::MarkDerived(key));
    }
    run.send(Command::Continue(Box::new(history.session)));
}
