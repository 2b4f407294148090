//! The three modes of the page, how to reach them, and their URLs.

mod autosave;
mod entry_state;
mod history;
mod last_run;
mod open;
mod restore;
mod run_store;

use monscope_core::player::Player;
use monscope_core::scenario::links::page_options::Panel;
use monscope_core::text::Lang;
use monscope_view::learn::practice::Practice;
use monscope_view::page_url::{Mode, PageUrl, Symptom};
use monscope_view::session::store::SavedPage;
use monscope_view::session::{Command, SavedRun};

use super::browser::{address, prefers_reduced_motion, site};
use super::state::{Change, FirstScreen, PageHandle, SANDBOX_START, View, sandbox_scenario};
use super::{course, troubleshoot};
pub(crate) use entry_state::EntryState;
pub(crate) use history::use_history;
pub(crate) use open::{example_change, go_home, open_url};
pub(crate) use restore::{case_changes, load_history, load_reloaded_page};
pub(crate) use run_store::RunStore;

pub(crate) fn current_mode(page: &PageHandle) -> Mode {
    match page.view {
        View::Lessons => Mode::Learn,
        View::Troubleshoot => Mode::Troubleshoot,
        View::Run if page.run.story().is_shown() || page.run.exercise_seed().is_some() => Mode::Learn,
        View::Run if troubleshoot::is_simulating(page) => Mode::Troubleshoot,
        View::Run => Mode::Sandbox,
    }
}

pub(crate) fn open_mode(page: &PageHandle, mode: Mode) {
    page.dispatch(Change::View(View::for_mode(Some(mode))));
    if mode == Mode::Sandbox {
        open_sandbox(page);
    } else {
        page.run.set_playing(false);
    }
}

/// Adds the current mode, and the example that Troubleshoot is showing.
pub(crate) fn with_mode(url: PageUrl, page: &PageHandle) -> PageUrl {
    PageUrl { mode: Some(current_mode(page)), example: shown_example(page), ..url }
}

fn shown_example(page: &PageHandle) -> Option<Symptom> {
    if page.view == View::Troubleshoot { page.case.example() } else { None }
}

/// Reopens the user's draft or latest sandbox run, or starts a new sandbox run if there is neither.
fn open_sandbox(page: &PageHandle) {
    page.run.show_recording(None);
    let is_in_sandbox =
        page.run.exercise_seed().is_none() && !page.run.story().is_shown() && !troubleshoot::is_simulating(page);
    if is_in_sandbox {
        return;
    }
    if !page.is_editing() && page.resume_editor() {
        return;
    }

    let is_sandbox_run = |SavedRun { scenario, .. }: &SavedRun| {
        !scenario.has_steps() && !Practice::is_exercise(scenario) && !page.case.is_real_cluster(scenario)
    };
    if !page.reopen_latest(is_sandbox_run) {
        page.open(sandbox_scenario(), SANDBOX_START);
    }
}

/// Opens the run from a previous visit. Undo brings back the current one.
pub(crate) fn open_last_run(page: &PageHandle, saved_page: &SavedPage) {
    restore_page(page, saved_page, Command::Reopen);
}

/// Restores a saved run with `command`, and the view that showed it.
fn restore_page(page: &PageHandle, saved_page: &SavedPage, command: fn(Box<SavedRun>) -> Command) {
    let view = View::for_mode(saved_page.options.mode);
    let recording = page.run.recording();
    let mut run = saved_page.run.clone();
    run.is_playing &= view == View::Run && !prefers_reduced_motion();
    let (at, _) = run.moment;

    page.return_to_run(command(Box::new(run)));
    page.run.send(Command::SkipStartupBefore(at));
    if view == View::Troubleshoot {
        page.run.show_recording(recording);
        if let Some(change) = example_change(&address::current_url(), &page.case) {
            page.dispatch(Change::Case(change));
        }
    }

    for change in case_changes(saved_page, &page.run) {
        page.dispatch(Change::Case(change));
    }
    page.dispatch(Change::View(view));
    if view == View::Run && requests_editor(&saved_page.url) {
        page.edit_run();
    }
}

fn requests_editor(url: &PageUrl) -> bool {
    url.panel == Some(Panel::Editor)
}

/// Adds the options that open the current step of a story or lesson.
fn with_step(mut url: PageUrl, page: &PageHandle) -> PageUrl {
    url.at = page.run.story().step_time().or(url.at);
    url.events = None;
    url.waits_at_notes = Some(true);
    url
}

/// Reloads the page in another language. `link` opens the current moment.
pub(crate) async fn switch_language(page: PageHandle, lang_tag: &str, link: PageUrl) {
    if !troubleshoot::confirm_reload(&page).await {
        return;
    }

    let has_actions = page.run.with_player(Player::user_action_count) > 0;
    // The URL identifies the lesson in the learner's progress.
    let keeps_src = page.run.story().has_questions() && !has_actions;
    let translated_src = match page.run.src() {
        Some(src) => match course::translated_src(&src, lang_tag).await {
            None if keeps_src => Some(src.to_string()),
            translated_src => translated_src,
        },
        None => None,
    };

    let mut url = url_for_reload(&page, translated_src, link, has_actions);
    url.lang = Lang::from_tag(lang_tag);
    url.theme = page.theme;

    page.finish_typing();
    history::save_current_entry(&page);
    let index = EntryState::current().index;
    EntryState::new(index, &page.run).reload(&page.storage, Some(&address::for_url(&url)));
}

/// Returns the URL that brings the page back after a change of language. `has_actions` is whether the user has acted.
fn url_for_reload(page: &PageHandle, translated_src: Option<String>, mut link: PageUrl, has_actions: bool) -> PageUrl {
    let current = address::current_url();
    match (current_mode(page), page.view, translated_src) {
        // No URL has both the story and the user's actions. The reload restores them from session storage instead.
        (Mode::Learn, View::Run, src) if has_actions && site::is_top_level() && !page.run.is_practicing() => {
            PageUrl { src: src.or(current.src), ..current }
        }
        // A link would describe the same run in other terms, and so add an entry to the history. An `open` URL would
        // open its file again.
        (Mode::Sandbox, View::Run, _) if site::is_top_level() && current.open_token.is_none() => current,
        // A link to the current moment would show every part.
        (Mode::Learn, View::Run, _) if page.first_screen == FirstScreen::Reduced => current,
        (Mode::Learn, View::Run, Some(src)) => {
            let seed = current.seed;
            let mut url = PageUrl { src: Some(src), ..current.presentation_only() };
            url.seed = seed;
            with_step(url, page)
        }
        (Mode::Learn | Mode::Sandbox, View::Run, _) => {
            // The host of a frame has added this.
            link.embed = current.embed;
            link
        }
        // The editor reopens only from the URL. The draft is restored from storage.
        (Mode::Troubleshoot, View::Run, _) if page.is_editing() => current,
        // On disk, the case is not stored, but an exported cluster can be read again.
        _ if site::is_on_disk() && current.src.is_some() => current,
        // Write only the mode to the URL, to keep evidence private. The case comes from storage or the handover.
        _ => with_mode(current.presentation_only(), page),
    }
}
