//! Loads the list's lessons: first their names, then all their scripts in parallel.

use std::cell::RefCell;
use std::rc::Rc;

use monscope_core::lesson::LessonPath;
use monscope_core::lesson::outline::ListedLesson;
use monscope_core::text::Lang;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::page::browser::fetch_text;
use crate::page::state::PageHandle;
use crate::page::story::course;

#[derive(Clone)]
pub(super) struct LessonList {
    /// Whether the course index is still being fetched.
    pub(super) is_loading: bool,
    pub(super) lessons: Vec<ListedLesson>,
    pub(super) error: Option<String>,
}

/// Returns the course's lessons, fetching them again whenever `attempt` changes.
#[hook]
pub(super) fn use_lessons(page: &PageHandle, attempt: u32) -> LessonList {
    let redraw = use_force_update();
    let key = (course::current_lesson(page), page.lang, attempt);
    let state =
        use_memo(key.clone(), |_| RefCell::new(LessonList { is_loading: true, lessons: Vec::new(), error: None }));
    let lessons = state.borrow().clone();

    use_effect_with(key, move |(open_lesson, lang, _)| {
        spawn_local(load_lessons(open_lesson.clone(), *lang, state, redraw))
    });
    lessons
}

async fn load_lessons(
    open_lesson: Option<LessonPath>,
    lang: Lang,
    state: Rc<RefCell<LessonList>>,
    redraw: UseForceUpdateHandle,
) {
    let (paths, error) = match fetch_paths(open_lesson, lang).await {
        Ok(paths) => (paths, None),
        Err(error) => (Vec::new(), Some(error)),
    };
    let topics_text = match paths.first() {
        // This file is optional.
        Some(path) => fetch_text(&format!("{}topics.txt", path.course)).await.unwrap_or_default(),
        None => String::new(),
    };

    state.replace(LessonList {
        is_loading: false,
        lessons: ListedLesson::list(paths.clone(), &topics_text, lang),
        error,
    });
    redraw.force_update();

    for (index, path) in paths.into_iter().enumerate() {
        let state = state.clone();
        let redraw = redraw.clone();
        spawn_local(async move {
            match course::fetch_lesson(&path, lang).await {
                Ok(scenario) => state.borrow_mut().lessons[index].scenario = Some(Rc::new(scenario)),
                Err(error) => state.borrow_mut().error = Some(error),
            }
            redraw.force_update();
        });
    }
}

/// Fetches the lesson paths of the open lesson's course, or else of the built-in course. A site built with a bundler
/// has no built-in course.
async fn fetch_paths(open_lesson: Option<LessonPath>, lang: Lang) -> Result<Vec<LessonPath>, String> {
    if let Some(open_lesson) = open_lesson
        && let Ok(lessons) = course::fetch_index(&open_lesson).await
        && lessons.contains(&open_lesson)
    {
        return Ok(lessons);
    }

    let Some(built_in_course) = course::built_in_path(lang) else { return Ok(Vec::new()) };
    course::fetch_index(&built_in_course).await
}
