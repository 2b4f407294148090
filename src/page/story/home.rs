//! What the logo opens: the first story or, in an exported web page, that file's own lesson or run.

use std::rc::Rc;

use js_sys::decode_uri_component;
use monscope_core::input::read;
use monscope_core::internal::{LearnEntry, Practice};
use monscope_core::lesson::LessonPath;
use monscope_core::scenario::links::page_options::{PageOptions, read_url};
use monscope_core::scenario::{Scenario, gallery};
use monscope_core::view::case::Symptom;
use wasm_bindgen_futures::spawn_local;

use super::course;
use crate::page::browser::site;
use crate::page::state::case::{CaseChange, Submission, SubmissionCause};
use crate::page::state::{Change, PageHandle, View};

/// The content of an exported web page.
struct Exported {
    /// The URL parameters with which the file opens.
    start: String,
    options: PageOptions,
    scenario: Scenario,
}

impl Exported {
    /// Returns `None` if the page is not an exported one, or has no scenario.
    fn read() -> Option<Self> {
        let (start, encoded) = site::exported_content()?;
        let options = read_url("", &start).0;
        let is_exercise = param(&start, "practice").is_some() && param(&start, "src").is_none();
        // Built-in content is recognized only in its original form.
        let mut scenario = match options.scenario.and_then(gallery::find) {
            Some(entry) => entry.scenario(),
            None if is_exercise => Practice::exercise(options.seed.unwrap_or(1)),
            None => read(&String::from(decode_uri_component(&encoded).ok()?)).ok()?,
        };
        scenario.seed = options.seed.unwrap_or(scenario.seed);
        Some(Self { start, options, scenario })
    }

    /// Opens the content in place. Navigating to it could lose the host's access token, or leave a `srcdoc` frame.
    fn open(&self, page: &PageHandle) {
        let (scenario, src, at) = (self.scenario.clone(), param(&self.start, "src"), self.options.at);
        if let Some(path) = src.and_then(LessonPath::parse) {
            spawn_local(course::open_lesson(page.clone(), LessonPath { language: page.lang.tag().to_owned(), ..path }));
        } else if param(&self.start, "practice").is_some() {
            let mon = self.options.mon.as_ref().and_then(|mon| mon.find(&scenario).ok());
            page.open_practice(scenario, mon, at.unwrap_or_default());
        } else if self.options.waits_at_notes == Some(true) {
            page.open_story(scenario, src);
            at.into_iter().for_each(|at| page.run.go_to(at));
        } else {
            page.open_paused(scenario);
            page.run.set_src(src.map(Into::into));
            page.run.go_to_moment(at.unwrap_or_default(), self.options.events);
            let stays_in_run_view = param(&self.start, "mode").is_none();
            page.dispatch(Change::Case(CaseChange::DocumentLoaded { stays_in_run_view, text: None }));
        }
    }
}

fn param<'a>(params: &'a str, name: &str) -> Option<&'a str> {
    params.split('&').find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))
}

/// Returns the first entry of the Learn list in an exported web page.
pub(super) fn exported_entry() -> Option<LearnEntry> {
    let exported = Exported::read()?;
    let src = param(&exported.start, "src").map(str::to_owned);
    Some(LearnEntry::Exported { scenario: Rc::new(exported.scenario), src })
}

pub fn go_home(page: &PageHandle) {
    if let Some(exported) = Exported::read() {
        exported.open(page);
    } else if let Some((start, _)) = site::exported_content() {
        let example = Symptom::ALL.into_iter().find(|symptom| Some(symptom.id()) == param(&start, "example"));
        let submission = example.map(|symptom| Submission::new(SubmissionCause::Example(symptom), Vec::new()));
        // As with a URL, an example does not replace the user's own case.
        let has_own_case = page.case.open.is_some() && page.case.example().is_none();
        submission.filter(|_| !has_own_case).into_iter().for_each(|it| page.dispatch(Change::Case(it.into())));
        page.run.set_playing(false);
        let is_list = param(&start, "mode") == Some("learn");
        page.dispatch(Change::View(if is_list { View::Lessons } else { View::Troubleshoot }));
    } else if let Some(entry) = gallery::find(gallery::FIRST) {
        page.open_built_in(entry);
    }
}
