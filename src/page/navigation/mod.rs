//! The three modes of the page, how to reach them, and their URLs.

mod entry_state;
mod history;
mod saved_run;
mod url;

use monscope_core::internal::Practice;
use monscope_core::lesson::Lesson;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::links::page_options::PageOptions;
use monscope_core::view::case::Symptom;
use monscope_core::view::wording::Phrase;
use web_sys::window;

use super::browser::{prefers_reduced_motion, site};
use super::state::case::{CaseChange, CaseState, Submission, SubmissionCause};
use super::state::{Change, EDITOR_TAB, PageHandle, SANDBOX_START, View, sandbox_scenario};
use super::{story, troubleshoot};
pub use entry_state::EntryState;
pub use history::use_history;
pub use saved_run::SavedRun;
pub use url::{Params, has_host_params};

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Mode {
    Learn,
    Sandbox,
    Troubleshoot,
}

impl Mode {
    pub const ALL: [Self; 3] = [Self::Learn, Self::Sandbox, Self::Troubleshoot];

    pub fn from_page(page: &PageHandle) -> Self {
        match page.view {
            View::Lessons => Self::Learn,
            View::Troubleshoot => Self::Troubleshoot,
            View::Run if page.run.story().is_shown() || page.run.exercise_seed().is_some() => Self::Learn,
            View::Run if troubleshoot::is_simulating(page) => Self::Troubleshoot,
            View::Run => Self::Sandbox,
        }
    }

    /// Returns the mode that a URL selects. `#open=`, which the CLI uses to pass files, implies Troubleshoot.
    pub fn from_params(params: &Params) -> Option<Self> {
        // Accept `mode=stories` for compatibility with older links.
        let name = params.get("mode").map(|name| if name == "stories" { Self::Learn.name().to_owned() } else { name });
        let mode = Self::ALL.into_iter().find(|mode| Some(mode.name()) == name.as_deref());
        mode.or_else(|| params.get("open").map(|_| Self::Troubleshoot))
    }

    /// The value of `mode` in a URL.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Learn => "learn",
            Self::Sandbox => "sandbox",
            Self::Troubleshoot => "troubleshoot",
        }
    }

    pub const fn label(self) -> Phrase {
        match self {
            Self::Learn => Phrase::NavLearn,
            Self::Sandbox => Phrase::NavSandbox,
            Self::Troubleshoot => Phrase::NavTroubleshoot,
        }
    }

    pub const fn view(self) -> View {
        match self {
            Self::Learn => View::Lessons,
            Self::Sandbox => View::Run,
            Self::Troubleshoot => View::Troubleshoot,
        }
    }

    pub fn open(self, page: &PageHandle) {
        page.dispatch(Change::View(self.view()));
        if self == Self::Sandbox {
            open_sandbox(page);
        } else {
            page.run.set_playing(false);
        }
    }
}

fn view_from_params(params: &Params) -> View {
    Mode::from_params(params).map_or(View::Run, Mode::view)
}

/// Returns the URL's `mode` value for `view`, or `None` for `View::Run`.
pub fn mode_name(view: View) -> Option<&'static str> {
    Mode::ALL.into_iter().find(|mode| view != View::Run && mode.view() == view).map(Mode::name)
}

/// Returns the change that opens the example named in the URL, or closes the example if the URL names none. Returns
/// `None` if nothing has to change, or if the user's own case is open.
pub fn example_change_from_url(case: &CaseState) -> Option<CaseChange> {
    let example_id = Params::current().get("example");
    let requested_example = Symptom::ALL.into_iter().find(|symptom| Some(symptom.id()) == example_id.as_deref());
    let is_user_case = case.example().is_none() && (case.open.is_some() || case.is_busy());
    let change = requested_example
        .map_or(CaseChange::Close, |symptom| Submission::new(SubmissionCause::Example(symptom), Vec::new()).into());
    (requested_example != case.example() && !is_user_case).then_some(change)
}

/// Adds the `mode` parameter, and the `example` parameter if Troubleshoot is showing an example.
pub fn with_mode(params: Params, page: &PageHandle) -> Params {
    let params = params.with("mode", Mode::from_page(page).name());
    shown_example(page).into_iter().fold(params, |params, example| params.with("example", example.id()))
}

pub fn shown_example(page: &PageHandle) -> Option<Symptom> {
    page.case.example().filter(|_| page.view == View::Troubleshoot)
}

/// Reopens the user's draft or latest sandbox run, or starts a new sandbox run if there is neither.
fn open_sandbox(page: &PageHandle) {
    page.run.show_recording(None);
    if page.run.exercise_seed().is_none() && !page.run.story().is_shown() && !troubleshoot::is_simulating(page) {
        return;
    }
    if !page.is_editing() && page.resume_editor() {
        return;
    }
    let is_sandbox_run = |scenario: &Scenario| {
        scenario.notes.len() < 2
            && scenario.asks.is_empty()
            && !Practice::is_exercise(scenario)
            && !troubleshoot::is_real_cluster(page, scenario)
    };
    if page.run.restore_latest(is_sandbox_run) {
        page.dispatch(Change::RunLoaded);
    } else {
        page.open(sandbox_scenario(), SANDBOX_START);
    }
}

/// Restores a saved run and its position. `lesson_bookmark` is empty if the run is not a lesson.
pub fn restore_saved_run(page: &PageHandle, saved_run: &SavedRun, lesson_bookmark: &str) {
    let run = &page.run;
    let PageOptions { at, events, autoplay, waits_at_notes, .. } = saved_run.position;
    run.stop_practice();

    if saved_run.view == View::Troubleshoot {
        example_change_from_url(&page.case).into_iter().for_each(|change| page.dispatch(Change::Case(change)));
    } else {
        run.show_recording(None);
    }
    let is_loaded = run.with_player(Player::as_made) == saved_run.scenario
        && run.story().with_lesson(Lesson::bookmark) == lesson_bookmark
        && run.story().pauses_at_notes() == (waits_at_notes == Some(true));
    if !is_loaded {
        run.story().set_pauses_at_notes((waits_at_notes == Some(true)).then_some(Time::ZERO));
        run.story().load_saved(&saved_run.scenario, saved_run.held_story.as_ref(), lesson_bookmark);
        run.story().skip_startup_before(at.unwrap_or_default());
        run.set_src(saved_run.src.as_deref().map(Into::into));
        page.dispatch(Change::RunLoaded);
    }
    saved_run.case_changes(run).into_iter().for_each(|change| page.dispatch(Change::Case(change)));
    page.dispatch(Change::View(saved_run.view));
    if saved_run.view != View::Troubleshoot {
        let at = at.unwrap_or_default();
        run.story().skip_questions_before(at);
        run.go_to_moment(at, events);
    }
    run.set_playing(autoplay == Some(true) && saved_run.view == View::Run && !prefers_reduced_motion());
    if saved_run.view == View::Run && requests_editor(&Params::parse(&saved_run.url)) {
        page.edit_run(saved_run.is_changed);
    }
}

fn requests_editor(params: &Params) -> bool {
    params.get("panel").as_deref() == Some(EDITOR_TAB)
}

/// Adds the URL parameters that open the current step of a story or lesson.
fn with_step(params: Params, page: &PageHandle) -> Params {
    let at = page.run.story().step_time();
    let position = PageOptions { at, waits_at_notes: Some(true), ..PageOptions::default() };
    position.told().iter().fold(params.without("events"), |params, (name, value)| params.with(name, value))
}

/// Reloads the page in another language. `link` is the fragment of a link to the current moment.
pub async fn switch_language(page: PageHandle, lang_tag: &str, link: String) {
    let presentation_params = Params::current().presentation_only();
    let has_actions = page.run.with_player(Player::by_hand) > 0;
    // The URL identifies the lesson in the learner's progress.
    let keeps_src = page.run.story().has_questions() && !has_actions;
    let translated_src = match page.run.src() {
        Some(src) => story::translated_src(&src, lang_tag).await.or_else(|| keeps_src.then(|| src.to_string())),
        None => None,
    };
    let params = match (Mode::from_page(&page), page.view, translated_src) {
        // No URL has both the story and the user's actions. The reload restores them from session storage instead.
        (Mode::Learn, View::Run, src) if has_actions && is_top_level() && !page.run.is_practicing() => {
            src.into_iter().fold(Params::current(), |params, src| params.with("src", &src))
        }
        (Mode::Learn, View::Run, Some(src)) => with_step(presentation_params.with("src", &src), &page),
        (Mode::Learn | Mode::Sandbox, View::Run, _) => presentation_params.with_fragment(&link),
        // On disk, the case is not stored, but an exported cluster can be read again.
        _ if site::is_on_disk() && Params::current().get("src").is_some() => Params::current(),
        // Write only the mode to the URL, to keep evidence private. The case is restored from session storage.
        _ => with_mode(presentation_params, &page),
    };
    let Some(window) = window() else { return };
    let url = params.with("lang", lang_tag).url();
    let state = EntryState::new(EntryState::current().index, &page.run).to_js();
    if window.history().and_then(|history| history.replace_state_with_url(&state, "", Some(&url))).is_ok() {
        let _ = window.location().reload();
    }
}

/// Whether the page is outside any frame. A frame shares its host's history, so it must not add entries.
fn is_top_level() -> bool {
    window().is_some_and(|window| window.top().ok().flatten().as_ref() == Some(&window))
}
