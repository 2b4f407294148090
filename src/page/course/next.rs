//! Chooses what follows a story, a lesson or Practice.

use std::rc::Rc;

use monscope_core::lesson::outline::{LearnEntry, ListedLesson};
use monscope_core::lesson::{LearningPath, LessonPath, Progress};
use monscope_core::player::Player;
use monscope_core::text::Lang;
use yew::prelude::*;

use super::{current_lesson, entry, entry_id, fetch_index, fetch_lesson, fetch_listed_paths, fetch_topics, is_shipped};
use crate::phrase;
use crate::state::{Change, PageHandle, SANDBOX_START, View, sandbox_scenario};
use crate::widgets::use_loaded;

/// What the main button opens at an end.
#[derive(Clone, PartialEq)]
pub(crate) enum Destination {
    Entry(LearnEntry),
    Sandbox,
    List,
}

impl Destination {
    pub(crate) fn label(&self, lang: Lang) -> String {
        let (phrase, title) = match self {
            Self::Entry(entry @ LearnEntry::Lesson(_)) => (phrase::LessonNext, entry::title(entry, lang)),
            Self::Entry(entry) => (phrase::NextItem, entry::title(entry, lang)),
            Self::Sandbox => (phrase::NextItem, lang.owned(phrase::NavSandbox)),
            Self::List => return lang.owned(phrase::LearnAll),
        };
        phrase.with("title", title).text(lang)
    }

    pub(crate) fn open(&self, page: &PageHandle) {
        match self {
            Self::Entry(entry) => {
                entry::open(page, entry);
            }
            Self::Sandbox => page.open(sandbox_scenario(), SANDBOX_START),
            Self::List => {
                page.run.set_playing(false);
                page.dispatch(Change::View(View::Lessons));
            }
        }
    }

    pub(crate) fn on_click(self, page: &PageHandle) -> Callback<MouseEvent> {
        page.callback(move |page, _| self.open(page))
    }
}

/// Whether the page leads its reader along the [`LearningPath`]. An embed, a presentation, a draft and a teacher's own
/// material each have an order of their own.
pub(crate) fn follows_path(page: &PageHandle) -> bool {
    let is_whole_page = page.storage.owns_tab() && page.parts.has_top_bar() && page.parts.has_all();
    let is_authoring = page.is_editing() || page.is_previewing_draft();
    is_whole_page && !page.is_presenting && !is_authoring && !shows_own_material(page)
}

fn shows_own_material(page: &PageHandle) -> bool {
    if page.run.story().has_questions() {
        return !current_lesson(page).is_some_and(|lesson| is_shipped(&lesson, page.lang));
    }
    // A story that the reader has acted on is their own run.
    let is_unchanged_story = page.run.story().is_shown() && page.run.with_player(Player::user_action_count) == 0;
    is_unchanged_story && page.run.with_player(Player::built_in).is_none()
}

/// Returns where the path leads from here, once that has been fetched. Returns `None` unless the page
/// [follows the path](follows_path).
#[hook]
pub(crate) fn use_path_destination(page: &PageHandle) -> Option<Destination> {
    // Practice in a story or lesson does not finish it.
    let interrupts_entry = page.run.is_practicing() && page.run.exercise_seed().is_none();
    let current_id = if interrupts_entry { None } else { entry_id(page) };
    // Reading the progress at each render would fetch the course again after each answer.
    let progress = use_memo(current_id.clone(), |_| page.course_progress());
    let request = follows_path(page).then_some(PathRequest { progress, current_id, lang: page.lang });
    use_loaded(request, fetch_destination).flatten()
}

#[derive(Clone, PartialEq)]
struct PathRequest {
    progress: Rc<Progress>,
    current_id: Option<String>,
    lang: Lang,
}

async fn fetch_destination(request: Option<PathRequest>) -> Option<Destination> {
    let PathRequest { progress, current_id, lang } = request?;
    // The list reports the error, and offers to try again.
    let Ok(paths) = fetch_listed_paths(None, lang).await else { return Some(Destination::List) };
    let topics_text = fetch_topics(&paths).await.unwrap_or_default();

    let path = LearningPath::new(&ListedLesson::list(paths, &topics_text, lang));
    Some(match path.next(&progress, current_id.as_deref()) {
        Some(LearnEntry::Lesson(lesson)) => Destination::Entry(with_script(lesson.clone(), lang).await),
        Some(entry) => Destination::Entry(entry.clone()),
        None => Destination::Sandbox,
    })
}

/// The position of the open lesson in its course.
#[derive(Clone, PartialEq)]
pub(crate) struct CoursePosition {
    pub(crate) index: usize,
    pub(crate) lesson_count: usize,
    pub(crate) next_lesson: Option<LearnEntry>,
}

/// Returns the position of the open lesson in its course, once that has been fetched.
#[hook]
pub(crate) fn use_placement(page: &PageHandle) -> Option<CoursePosition> {
    use_loaded((current_lesson(page), page.lang), fetch_placement).flatten()
}

async fn fetch_placement((path, lang): (Option<LessonPath>, Lang)) -> Option<CoursePosition> {
    let path = path?;
    let lessons = ListedLesson::list(fetch_index(&path).await.ok()?, "", lang);
    let index = lessons.iter().position(|lesson| lesson.path == path)?;

    let next_lesson = match lessons.get(index + 1) {
        Some(lesson) => Some(with_script(lesson.clone(), lang).await),
        None => None,
    };
    Some(CoursePosition { index, lesson_count: lessons.len(), next_lesson })
}

/// Fetches a lesson's script, which has its title. If that fails, opening the lesson tries again and reports the error.
async fn with_script(mut lesson: ListedLesson, lang: Lang) -> LearnEntry {
    lesson.scenario = fetch_lesson(&lesson.path, lang).await.ok().map(Rc::new);
    LearnEntry::Lesson(lesson)
}
