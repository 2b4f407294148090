//! The list under Learn: the articles, then lessons and stories by topic, with a search and the learner's progress.

mod item;
mod lessons;
mod thumbnail;

use monscope_core::lesson::outline::{LearnEntry, ListedLesson};
use monscope_core::lesson::{LearningPath, Progress};
use monscope_core::text::Phrase;
use monscope_view::learn::article::Article;
use monscope_view::page_url::PageUrl;
use monscope_view::storage::{Area, PROGRESS_KEY};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::effects::focus_story;
use crate::browser::host::{SelectionDirection, focus, select_text, shadow_root};
use crate::browser::keys::plain_key;
use crate::browser::{confirm, has_coarse_pointer};
use crate::course::next::Destination;
use crate::course::{entry_id, is_shipped};
use crate::phrase;
use crate::state::{Change, PageHandle, RunHandle, View, use_page};
pub(super) use item::article_target;
use item::{ItemContext, Level};

/// The search field, and then each entry's link and the summary of its stories. Folded stories are skipped.
const ARROW_KEY_STOPS: &str = "input, summary, li > :is(a, button):not(details:not([open]) *)";

#[derive(PartialEq, Properties)]
pub(crate) struct CourseProps {
    /// Returns a link to the standalone page.
    pub page_url: Callback<PageUrl, Option<String>>,
    /// Opens the content of an exported web page.
    pub on_home: Callback<()>,
}

/// The Learn list.
#[component]
pub(crate) fn Course(CourseProps { page_url, on_home }: &CourseProps) -> Html {
    let page = &use_page();
    let lang = page.lang;
    let heading = use_node_ref();
    let search_field = use_node_ref();
    let progress = use_state(|| page.course_progress());
    let retry_count = use_state(|| 0_u32);
    let course = lessons::use_lessons(page, *retry_count);
    use_list_focus(page, &heading, &search_field);
    let exported_entry = use_memo((), |()| item::exported_entry());

    // Wait for the lessons, or the stories would shift under the pointer when they arrive.
    let is_waiting = course.is_loading && page.query.is_empty();
    let mut topics = exported_topics(page, (*exported_entry).as_ref());
    if !is_waiting {
        topics.extend(LearnEntry::by_topic(&course.lessons, &page.query, lang));
    }
    let articles = item::find_articles(page);

    let first_entry = topics.first().and_then(|(_, entries)| entries.first()).cloned();
    let first_article_url = if is_waiting { None } else { articles.first().map(|(_, url)| url.clone()) };
    let status = if topics.is_empty() { empty_list_status(&course, &articles) } else { None };
    let article_list = render_articles(page, articles);
    let path = listed_path(page, &course.lessons);
    let next_id = path.as_ref().and_then(|path| path.next(&progress, None)).map(LearnEntry::id);
    let context = ItemContext { page, page_url, on_home, progress: &progress, current_id: entry_id(page), next_id };

    let on_retry = {
        let heading = heading.clone();
        move |_| {
            focus(heading.cast());
            retry_count.set(*retry_count + 1);
        }
    };
    let on_clear_progress = {
        let heading = heading.clone();
        let progress = progress.clone();
        page.callback(move |page, _| {
            if confirm(lang.text(phrase::CourseForgetQuestion)) {
                focus(heading.cast());
                page.reset_course_progress();
                progress.set(page.course_progress());
            }
        })
    };
    let oninput = page.callback(update_query);
    let onsubmit = open_first_result(page, first_entry, first_article_url, on_home.clone());

    html! {
        <section class="learn" aria-label={lang.text(phrase::NavLearn)} onkeydown={on_key}>
            <form {onsubmit}>
                <h1 tabindex="-1" ref={heading}>{ lang.text(phrase::NavLearn) }</h1>
                <input type="search" ref={search_field} aria-label={lang.text(phrase::PickSearch)} {oninput}
                    placeholder={lang.text(phrase::LearnSearchHint)} />
                if page.run.story().has_questions() || !page.parts.has_top_bar() {
                    <button type="button" class="line" onclick={page.on_click(Change::View(View::Run))}>
                        { lang.text(phrase::TaskLeave) }
                    </button>
                }
            </form>
            if page.query.is_empty() {
                { article_list.clone() }
                if !course.lessons.is_empty() {
                    <p>{ lang.text(phrase::LearnIntro) }</p>
                }
                if let Some(path) = &path {
                    { render_path(page, path, &progress) }
                }
            }
            if let Some(error) = &course.error {
                <p>
                    <span role="alert">{ phrase::CourseFailed.with("error", error).text(lang) }</span>
                    <button type="button" class="line" onclick={on_retry}>{ lang.text(phrase::TaskRetry) }</button>
                </p>
            }
            <p role="status">{ status.map(|status| lang.text(status)) }</p>
            <div>{ for topics.iter().map(|(title, entries)| render_topic(&context, *title, entries)) }</div>
            // A search lists articles last, because many common words are part of a function's name.
            if !page.query.is_empty() { { article_list } }
            if !progress.is_empty() && !topics.is_empty() {
                <p>
                    if page.storage.unstored_policy(Area::Local, PROGRESS_KEY).is_none() {
                        { lang.text(phrase::CourseStored) }
                    }
                    <button type="button" class="line" onclick={on_clear_progress}>
                        { lang.text(phrase::CourseForget) }
                    </button>
                </p>
            }
        </section>
    }
}

/// Returns one topic with the content of an exported web page, or none if there is no such content or the search
/// excludes it.
fn exported_topics(page: &PageHandle, exported_entry: Option<&LearnEntry>) -> Vec<(Phrase, Vec<LearnEntry>)> {
    match exported_entry {
        Some(entry) if entry.matches(&page.query, page.lang) => vec![(phrase::LearnThisFile, vec![entry.clone()])],
        _ => Vec::new(),
    }
}

/// Returns the path, unless a teacher has replaced the course.
fn listed_path(page: &PageHandle, lessons: &[ListedLesson]) -> Option<LearningPath> {
    let first_lesson = lessons.first()?;
    is_shipped(&first_lesson.path, page.lang).then(|| LearningPath::new(lessons))
}

/// Renders the progress of the whole path, and a button that continues it.
fn render_path(page: &PageHandle, path: &LearningPath, progress: &Progress) -> Html {
    let lang = page.lang;
    let finished_count = path.finished_count(progress);
    let total_count = path.entries().len();
    let label = phrase::LearnPathCount.with("n", finished_count as u64).with("all", total_count as u64);
    let next_entry = path.next(progress, None).filter(|entry| !item::awaits_title(entry));
    let destination = next_entry.cloned().map(Destination::Entry);

    html! {
        <p class="path">
            <label>
                { label.text(lang) }
                <progress value={finished_count.to_string()} max={total_count.to_string()} />
            </label>
            if let Some(destination) = destination {
                <button type="button" class="solid" onclick={destination.clone().on_click(page)}>
                    { destination.label(lang) }
                </button>
            }
        </p>
    }
}

fn update_query(page: &PageHandle, event: InputEvent) {
    if let Some(search_field) = event.target_dyn_into::<HtmlInputElement>() {
        page.dispatch(Change::Search(search_field.value()));
    }
}

/// Returns the message to show in place of the lessons and stories, if any.
fn empty_list_status(course: &lessons::LessonList, articles: &[(Article, String)]) -> Option<Phrase> {
    if course.is_loading {
        return Some(phrase::CourseLoading);
    }
    articles.is_empty().then_some(phrase::LearnNone)
}

/// Returns the handler of the search form, which opens the first lesson or story, or else the first article.
fn open_first_result(
    page: &PageHandle,
    entry: Option<LearnEntry>,
    article_url: Option<String>,
    on_home: Callback<()>,
) -> Callback<SubmitEvent> {
    page.callback(move |page, event: SubmitEvent| {
        event.prevent_default();
        if let Some(entry) = &entry {
            item::open(page, entry, &on_home);
        } else if let Some(url) = &article_url
            && let Some(window) = web_sys::window()
        {
            let _ = window.open_with_url_and_target_and_features(url, article_target(page), "noopener");
        }
    })
}

fn render_articles(page: &PageHandle, articles: Vec<(Article, String)>) -> Option<Html> {
    if articles.is_empty() {
        return None;
    }
    let links = articles.into_iter().map(|article| item::article_link(page, article));
    Some(html! { <div class="articles"><ul>{ for links }</ul></div> })
}

fn render_topic(context: &ItemContext<'_>, title: Phrase, entries: &[LearnEntry]) -> Html {
    let ItemContext { page, progress, .. } = context;
    let lang = page.lang;
    let stories: Vec<_> = entries.iter().flat_map(|entry| entry.stories(&page.query)).collect();
    let total_count = entries.len() + stories.len();
    let finished_count = entries.iter().chain(&stories).filter(|entry| entry.is_finished(progress)).count();
    let count_label = phrase::LearnFinishedCount.with("n", finished_count as u64).with("all", total_count as u64);

    html! {
        <div key={title.key()}>
            <h2>{ lang.text(title) }{ " " }<small>{ (finished_count > 0).then(|| count_label.text(lang)) }</small></h2>
            <ul>{ for entries.iter().map(|entry| item::view(context, entry, Level::Top)) }</ul>
        </div>
    }
}

/// Restores and focuses the search field. When a lesson replaces the list, moves the focus to that lesson.
#[hook]
fn use_list_focus(page: &PageHandle, heading: &NodeRef, search_field: &NodeRef) {
    let run = page.run.clone();
    let query = page.query.clone();
    let heading = heading.clone();
    let search_field = search_field.clone();
    use_effect_with((), move |()| {
        let search_field = search_field.cast::<HtmlInputElement>();
        let root = search_field.as_ref().and_then(|search_field| search_field.closest(".monscope").ok()?);
        if let Some(search_field) = &search_field {
            search_field.set_value(&query);
        }

        // Do not focus the field on a touchscreen, where the on-screen keyboard would cover the list.
        if let Some(search_field) = search_field
            && !has_coarse_pointer()
        {
            select_text(&search_field, 0..u32::MAX, SelectionDirection::Forward);
            focus(Some(search_field.into()));
        } else {
            focus(heading.cast());
        }

        move || spawn_local(async move { focus_lesson(&run, root) })
    });
}

/// Focuses the open lesson, unless a control inside the page's `root` has the focus.
fn focus_lesson(run: &RunHandle, root: Option<Element>) {
    let Some(root) = root else { return };
    let focused = shadow_root(&root).and_then(|shadow| shadow.active_element());
    if run.story().has_questions() && focused.is_none_or(|focused| focused == root) {
        focus_story(&root);
    }
}

/// Up and Down move between the search field and the entries. Typing anywhere searches.
fn on_key(event: KeyboardEvent) {
    let Some(key) = plain_key(&event) else { return };
    let Some(target) = event.target_dyn_into::<Element>() else { return };
    let Ok(Some(list)) = target.closest(".learn") else { return };
    let Ok(focusable_nodes) = list.query_selector_all(ARROW_KEY_STOPS) else { return };
    let focusable_at = |index: u32| focusable_nodes.item(index)?.dyn_into::<Element>().ok();
    let focused_index =
        (0..focusable_nodes.length()).find(|index| focusable_at(*index).as_ref() == Some(&target)).unwrap_or(0);

    match key.as_str() {
        "ArrowDown" => {
            event.prevent_default();
            focus(focusable_at(focused_index + 1));
        }
        "ArrowUp" => {
            event.prevent_default();
            focus(focusable_at(focused_index.saturating_sub(1)));
        }
        key if is_visible_character(key) => {
            // Keep the key from the page's shortcuts.
            event.stop_propagation();
            focus(focusable_at(0));
        }
        _ => {}
    }
}

/// Whether `key` is a character other than a space. Other keys have longer names, such as `Enter`.
fn is_visible_character(key: &str) -> bool {
    key.chars().count() == 1 && key != " "
}
