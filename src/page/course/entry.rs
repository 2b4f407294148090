//! Names and opens an entry of Learn.

use monscope_core::lesson::outline::{LearnEntry, ListedLesson};
use monscope_core::mon::Time;
use monscope_core::scenario::Scenario;
use monscope_core::text::Lang;
use monscope_view::learn::practice::Practice;
use monscope_view::page_url::PageUrl;
use monscope_view::wording::caption;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::phrase;
use crate::state::{Change, PageHandle, View};

/// The seed with which "Be a monitor" opens.
const FIRST_EXERCISE_SEED: u64 = 1;

pub(crate) fn title(entry: &LearnEntry, lang: Lang) -> String {
    match entry {
        LearnEntry::Lesson(lesson) => lesson_title(lesson, lang).to_owned(),
        LearnEntry::Story(story) => lang.translate_built_in(story.headline()).to_owned(),
        LearnEntry::Exercise => lang.owned(phrase::PracticeExercise),
        LearnEntry::Exported { scenario, .. } => caption::title(scenario, lang).to_owned(),
    }
}

/// Returns the lesson's label or title, or its file name if it has neither or has not been loaded.
fn lesson_title(lesson: &ListedLesson, lang: Lang) -> &str {
    if let Some(label) = &lesson.label {
        return label;
    }
    let title = lesson.scenario.as_deref().map_or("", |scenario| scenario.title_in(lang));
    if title.is_empty() { &lesson.path.name } else { title }
}

pub(crate) fn has_questions(entry: &LearnEntry) -> bool {
    match entry {
        LearnEntry::Lesson(_) | LearnEntry::Exercise => true,
        LearnEntry::Story(_) => false,
        LearnEntry::Exported { scenario, .. } => !scenario.questions.is_empty(),
    }
}

/// Returns the URL that opens the entry on the standalone page. `page_url` makes a link to that page.
pub(crate) fn url(entry: &LearnEntry, page_url: &Callback<PageUrl, Option<String>>, lang: Lang) -> Option<String> {
    match entry {
        LearnEntry::Lesson(lesson) => super::page_url(&lesson.path, lang),
        LearnEntry::Story(story) => page_url.emit(PageUrl::for_story(story.slug)),
        LearnEntry::Exercise => page_url.emit(PageUrl { opens_practice: true, ..PageUrl::default() }),
        LearnEntry::Exported { .. } => page_url.emit(PageUrl::default()),
    }
}

/// Opens or resumes an entry. Returns `false` for an exported web page's own content that cannot be resumed, which
/// only that page's start URL opens.
pub(crate) fn open(page: &PageHandle, entry: &LearnEntry) -> bool {
    match entry {
        LearnEntry::Story(story) => page.open_built_in(story),
        LearnEntry::Exercise if is_in_exercise(page) => page.dispatch(Change::View(View::Run)),
        LearnEntry::Exercise => page.open_practice(Practice::exercise(FIRST_EXERCISE_SEED), None, Time::ZERO),
        LearnEntry::Lesson(lesson) => match &lesson.scenario {
            Some(scenario) => super::start_or_resume(page, Scenario::clone(scenario), &lesson.path.url()),
            None => spawn_local(super::open_lesson(page.clone(), lesson.path.clone())),
        },
        LearnEntry::Exported { src, .. } => {
            return has_questions(entry) && src.as_deref().is_some_and(|src| super::resume_lesson(page, src));
        }
    }
    true
}

fn is_in_exercise(page: &PageHandle) -> bool {
    page.run.practice(|practice, _| practice.exercise_seed.is_some() && !practice.is_complete()) == Some(true)
}
