//! Finds, fetches and opens the lessons of a course, and chooses what follows one.

pub(crate) mod entry;
pub(crate) mod next;

use monscope_core::input::read;
use monscope_core::lesson::outline::LearnEntry;
use monscope_core::lesson::{Lesson, LessonPath, lesson_names};
use monscope_core::scenario::Scenario;
use monscope_core::text::Lang;
use monscope_view::page_url::PageUrl;
use monscope_view::session::Command;
use web_sys::{Url, window};

use crate::browser::{FetchError, fetch_latest, fetch_text, scripts, site};
use crate::phrase;
use crate::state::{Change, PageHandle};

const SHIPPED_INDEX: &str = include_str!("../../../www/course/lessons.txt");

pub(crate) fn current_lesson(page: &PageHandle) -> Option<LessonPath> {
    LessonPath::parse(&page.run.src()?)
}

/// Returns the id of the open lesson, built-in story or exercise in the Learn list.
pub(crate) fn entry_id(page: &PageHandle) -> Option<String> {
    if page.run.exercise_seed().is_some() {
        return Some(LearnEntry::Exercise.id());
    }
    match current_lesson(page) {
        Some(path) => Some(path.url()),
        None => page.run.with_player(|player| Some(player.built_in()?.slug.to_owned())),
    }
}

fn absolute_url(url: &str) -> Option<String> {
    let base = window()?.document()?.base_uri().ok()??;
    Some(Url::new_with_base(url, &base).ok()?.href())
}

/// The built-in course, as a path without a lesson name. It is relative to the document where possible.
pub(crate) fn built_in_path(lang: Lang) -> Option<LessonPath> {
    let folder = site::asset_prefix()?;
    let document_folder = absolute_url("./").unwrap_or_default();
    let relative_folder = folder.strip_prefix(&document_folder).unwrap_or(&folder);
    let course = format!("{relative_folder}course/");
    Some(LessonPath { course, name: String::new(), language: lang.tag().to_owned() })
}

/// Whether the open lesson belongs to the built-in course.
pub(crate) fn is_built_in_lesson(page: &PageHandle) -> bool {
    current_lesson(page).is_some_and(|lesson| is_in_built_in_course(&lesson, page.lang))
}

fn is_in_built_in_course(lesson: &LessonPath, lang: Lang) -> bool {
    built_in_path(lang).is_some_and(|built_in| absolute_url(&lesson.course) == absolute_url(&built_in.course))
}

/// Whether monscope comes with this lesson. A teacher can add their own to the built-in course, or replace it.
pub(crate) fn is_shipped(lesson: &LessonPath, lang: Lang) -> bool {
    is_in_built_in_course(lesson, lang) && lesson_names(SHIPPED_INDEX).contains(&lesson.name)
}

/// The URL of the standalone page with this lesson.
fn page_url(lesson: &LessonPath, lang: Lang) -> Option<String> {
    let folder = site::asset_prefix()?;
    let src = if site::is_single_file() { lesson.url() } else { absolute_url(&lesson.url())? };
    let src = src.strip_prefix(&folder).unwrap_or(&src).to_owned();
    let url = PageUrl { src: Some(src), lang: Some(lang), ..PageUrl::default() };
    Some(site::app_url()? + &url.to_fragment(None))
}

/// The lessons of the course that `path` belongs to.
async fn fetch_index(path: &LessonPath) -> Result<Vec<LessonPath>, FetchError> {
    let index_text = fetch_latest(&path.index_url()).await?;
    Ok(lesson_names(&index_text).iter().map(|name| path.sibling(name)).collect())
}

/// Fetches the paths of the lessons that Learn lists: those of the open lesson's course, or else of the built-in
/// course. A site built with a bundler has no built-in course.
pub(crate) async fn fetch_listed_paths(
    open_lesson: Option<&LessonPath>,
    lang: Lang,
) -> Result<Vec<LessonPath>, String> {
    if let Some(open_lesson) = open_lesson {
        match fetch_index(open_lesson).await {
            Ok(lessons) if lessons.contains(open_lesson) => return Ok(lessons),
            Err(error) if !error.is_missing => return Err(error.message),
            _ => {}
        }
    }

    let Some(built_in_course) = built_in_path(lang) else { return Ok(Vec::new()) };
    Ok(fetch_index(&built_in_course).await?)
}

/// Fetches the `topics.txt` of the course that has `lessons`. The file is optional.
pub(crate) async fn fetch_topics(lessons: &[LessonPath]) -> Result<String, String> {
    let Some(lesson) = lessons.first() else { return Ok(String::new()) };
    match fetch_latest(&lesson.topics_url()).await {
        Err(error) if error.is_missing => Ok(String::new()),
        result => Ok(result?),
    }
}

pub(crate) async fn fetch_lesson(path: &LessonPath, lang: Lang) -> Result<Scenario, String> {
    let url = path.url();
    read(&scripts::fetch_scenario(&url, lang).await?).map_err(|error| format!("{url}: {}", error.text(lang)))
}

/// Fetches and opens a lesson, or reports why that failed. Another run that is opened meanwhile takes precedence.
pub(crate) async fn open_lesson(page: PageHandle, path: LessonPath) {
    let load_count = page.run.revision().loads;
    let result = fetch_lesson(&path, page.lang).await;
    if page.run.revision().loads != load_count {
        return;
    }

    match result {
        Ok(scenario) => start_or_resume(&page, scenario, &path.url()),
        Err(error) => page.notify(true, phrase::CourseFailed.with("error", error).line(page.lang)),
    }
}

/// Opens a lesson where the learner left it, or at its first step if they have finished it.
fn start_or_resume(page: &PageHandle, scenario: Scenario, src: &str) {
    if resume_lesson(page, src) {
        return;
    }

    let progress = page.course_progress();
    let resume_time = if progress.is_finished(src) { None } else { progress.resume_time(&scenario, Some(src)) };
    page.open_story(scenario, Some(src));
    if let Some(at) = resume_time {
        page.run.send(Command::SeekPastQuestions((at, None)));
    }
}

/// Shows the lesson at `src` as the learner left it on this page. Returns `false` if it has to be opened again.
fn resume_lesson(page: &PageHandle, src: &str) -> bool {
    let is_open = page.run.src().as_deref() == Some(src);
    if !is_open && !page.reopen_latest(|run| run.src.as_deref() == Some(src)) {
        return false;
    }
    let progress = page.course_progress();
    let has_progress =
        page.run.story().with_lesson(|lesson, player| progress.has_answers_of(lesson, player.scenario(), Some(src)));
    if !has_progress || page.run.story().with_lesson(Lesson::is_at_end) {
        if !is_open {
            page.undo();
        }
        return false;
    }

    page.run.show_recording(None);
    page.dispatch(Change::RunLoaded);
    true
}

/// Returns the URL of the lesson at `src` in the language `tag`, if that translation exists.
pub(crate) async fn translated_src(src: &str, tag: &str) -> Option<String> {
    let url = LessonPath { language: tag.to_owned(), ..LessonPath::parse(src)? }.url();
    let exists = fetch_text(&url).await.is_ok();
    exists.then_some(url)
}
