//! Opens what a URL names: when the page starts, and when the user clicks the logo.

use monscope_core::lesson::{self, LessonPath};
use monscope_core::mon::Time;
use monscope_core::scenario::gallery;
use monscope_view::page_url::{PageUrl, StoryStart};
use monscope_view::session::{Command, Opening, Session, Start};
use wasm_bindgen_futures::spawn_local;

use super::open_mode;
use crate::browser::{prefers_reduced_motion, site};
use crate::state::case::{CaseChange, CaseState, Submission, SubmissionCause};
use crate::state::{Change, PageHandle, RunHandle, SANDBOX_START, View};
use crate::{course, troubleshoot};

/// Moves `run`, which has just loaded the scenario of `url`, to where the URL opens it. Returns whether it should play.
///
/// `default_start` is the time at which the scenario opens if the URL has none. `is_shown` is false if another view
/// hides the run.
pub(crate) fn open_url(
    url: &PageUrl,
    run: &RunHandle,
    default_start: Time,
    is_standalone: bool,
    is_shown: bool,
) -> bool {
    let story = run.story();
    let story_start = url.story_start(is_standalone);
    let default_start = if url.is_empty_sandbox() { SANDBOX_START } else { default_start };
    // If playback is not allowed, a story opens at its first note.
    // The first screen hides everything that would move before that note.
    let is_first_screen = url.opens_first_screen(is_standalone);
    let may_play = is_shown && !is_first_screen && (story_start.is_none() || !prefers_reduced_motion());
    let mut should_play = !is_first_screen && url.should_autoplay(is_standalone);

    if let Some(at) = url.at {
        if is_standalone && story_start.is_some() {
            run.send(Command::SkipStartupBefore(at));
        }
        run.send(Command::SeekPastQuestions((at, url.events)));
    } else if default_start > Time::ZERO {
        run.go_to(default_start);
    } else if url.skips_startup(is_standalone)
        && let Some(lead_in) = run.with_session(Session::lead_in)
    {
        let plays_lead_in = may_play && run.session_is(Session::can_play_lead_in);
        run.send(Command::SkipStartupBefore(lead_in.start));
        run.go_to(if plays_lead_in { lead_in.start } else { lead_in.first_note_at });
        should_play |= plays_lead_in;
    } else if story_start == Some(StoryStart::Paused) || story.has_questions() {
        story.send(lesson::Command::GoTo(0));
    }
    run.send(Command::SetPausesAtNotes(story_start.is_some()));

    // A lesson plays only if `autoplay` was set explicitly.
    should_play && (!story.has_questions() || url.autoplay.is_some())
}

/// Returns the change that opens the example named in `url`, or closes the example if it names none. Returns `None` if
/// nothing has to change, or if the user's own case is open.
pub(crate) fn example_change(url: &PageUrl, case: &CaseState) -> Option<CaseChange> {
    let is_user_case = case.example().is_none() && (case.open.is_some() || case.is_busy());
    if is_user_case || url.example == case.example() {
        return None;
    }
    Some(match url.example {
        Some(symptom) => Submission::new(SubmissionCause::Example(symptom), Vec::new()).into(),
        None => CaseChange::Close,
    })
}

/// Opens the first story or, in an exported web page, that file's own content. It opens in place, because navigating to
/// it could lose the host's access token, or leave a `srcdoc` frame.
pub(crate) fn go_home(page: &PageHandle) {
    let Some(url) = site::exported_page().map(|exported| exported.start_url()) else {
        if let Some(entry) = gallery::find(gallery::FIRST) {
            page.open_built_in(entry);
        }
        return;
    };

    if let Some(path) = url.src.as_deref().and_then(LessonPath::parse) {
        let translation = LessonPath { language: page.lang.tag().to_owned(), ..path.clone() };
        let path = if site::lacks_lesson(&translation.url()) { path } else { translation };
        spawn_local(course::open_lesson(page.clone(), path));
    } else if url.names_scenario() || url.opens_practice {
        replace_run(page, &url);
    } else if let Some(mode) = url.mode {
        open_mode(page, mode);
        if let Some(change) = example_change(&url, &page.case) {
            page.dispatch(Change::Case(change));
        }
    }
}

fn replace_run(page: &PageHandle, url: &PageUrl) {
    // The page has reported this error when it started.
    let Ok(mut scenario) = url.load_scenario() else { return };
    let (default_start, _) = troubleshoot::prepare_document(&mut scenario, page.lang);
    let mon = url.mon.as_ref().and_then(|mon| mon.find(&scenario).ok());

    page.load(Opening { scenario, src: url.src.as_deref().map(Into::into), start: Start::Paused(Time::ZERO) });
    let is_standalone = true;
    let is_shown = View::for_mode(url.mode) == View::Run;
    let should_play = open_url(url, &page.run, default_start, is_standalone, is_shown);
    page.dispatch(Change::CollapseWhy);
    page.dispatch(Change::Case(CaseChange::DocumentLoaded { stays_in_run_view: url.prefers_run_view(), text: None }));

    if url.opens_practice {
        page.start_practice(mon, url.at.unwrap_or_default());
    } else {
        page.run.set_playing(should_play && !page.run.is_autoplay_disabled() && !prefers_reduced_motion());
    }
}
