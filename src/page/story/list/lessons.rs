//! Loads the list's lessons: first their names, then all their scripts in parallel.

use std::cell::RefCell;
use std::rc::Rc;

use monscope_core::lesson::LessonPath;
use monscope_core::lesson::outline::ListedLesson;
use monscope_core::text::Lang;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::course;
use crate::state::PageHandle;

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
    let (paths, error) = match course::fetch_listed_paths(open_lesson.as_ref(), lang).await {
        Ok(paths) => (paths, None),
        Err(error) => (Vec::new(), Some(error)),
    };
    let topics_text = course::fetch_topics(&paths).await.unwrap_or_default();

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
