//! The list under Learn: the articles, then lessons and stories by topic, with a search and the learner's progress.

mod item;
mod lessons;
mod thumbnail;

use monscope_core::internal::{LearnEntry, PageUrl};
use monscope_core::view::wording::Phrase;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::effects::{focus_story, shadow_root};
use super::storage;
use crate::page::browser::has_coarse_pointer;
use crate::page::state::{Change, PageHandle, View, use_page};
use crate::page::widgets::focus;

#[derive(PartialEq, Properties)]
pub struct CourseProps {
    /// Returns a link to the standalone page.
    pub page_url: Callback<PageUrl, Option<String>>,
    /// Opens the content of an exported web page.
    pub on_home: Callback<()>,
}

#[component]
pub fn Course(CourseProps { page_url, on_home }: &CourseProps) -> Html {
    let page = &use_page();
    let (lang, heading, search_field) = (page.lang, use_node_ref(), use_node_ref());
    let (progress, retry_count) = (use_state(storage::load), use_state(|| 0_u32));
    let course = lessons::use_lessons(page, *retry_count);
    use_list_focus(page, &heading, &search_field);
    // Wait for the lessons, or the stories would shift under the pointer when they arrive.
    let is_waiting = course.is_loading && page.query.is_empty();
    let exported = use_memo((), |()| item::exported_entry());
    let exported = exported.iter().filter(|entry| entry.matches(&page.query, lang));
    let mut topics = Vec::from_iter(exported.map(|entry| (Phrase::LearnThisFile, vec![entry.clone()])));
    if !is_waiting {
        topics.extend(LearnEntry::by_topic(&course.lessons, &page.query, lang));
    }
    let articles = item::find_articles(page);
    let status =
        if course.is_loading { Some(Phrase::CourseLoading) } else { articles.is_empty().then_some(Phrase::LearnNone) };
    let status = status.filter(|_| topics.is_empty());

    let on_retry = {
        let heading = heading.clone();
        move |_| {
            focus(heading.cast());
            retry_count.set(*retry_count + 1);
        }
    };
    let clear_progress = {
        let (heading, progress) = (heading.clone(), progress.clone());
        move |_| {
            focus(heading.cast());
            storage::clear();
            progress.set(storage::load());
        }
    };
    let oninput = page.callback(|page, event: InputEvent| {
        if let Some(search_field) = event.target_dyn_into::<HtmlInputElement>() {
            page.dispatch(Change::Search(search_field.value()));
        }
    });
    let first_entry = topics.first().and_then(|(_, entries)| entries.first()).cloned();
    let first_article = articles.first().cloned().filter(|_| !is_waiting);
    let open_home = on_home.clone();
    let onsubmit = page.callback(move |page, event: SubmitEvent| {
        event.prevent_default();
        if let Some(entry) = &first_entry {
            item::open(page, entry, &open_home);
        } else if let (Some((_, url)), Some(window)) = (&first_article, web_sys::window()) {
            drop(window.location().assign(url));
        }
    });
    let article_list = (!articles.is_empty()).then(|| {
        let links = articles.into_iter().map(|article| item::article_link(article, lang));
        html! { <div class="articles"><ul>{ for links }</ul></div> }
    });
    let current_id = super::course::entry_id(page);
    let context = item::ItemContext { page, page_url, on_home, progress: &progress, current_id };
    let render_topic = |(title, entries): &(Phrase, Vec<LearnEntry>)| {
        let stories: Vec<_> = entries.iter().flat_map(|entry| entry.stories(&page.query)).collect();
        let finished_count = entries.iter().chain(&stories).filter(|entry| entry.is_finished(&progress)).count();
        let count_label = Phrase::LearnFinishedCount
            .with("n", finished_count as u64)
            .with("all", (entries.len() + stories.len()) as u64);
        html! {
            <div key={title.id()}>
                <h2>
                    { lang.say(*title) }{ " " }<small>{ (finished_count > 0).then(|| count_label.text(lang)) }</small>
                </h2>
                <ul>{ for entries.iter().map(|entry| item::view(&context, entry, false)) }</ul>
            </div>
        }
    };
    html! {
        <section class="learn" aria-label={lang.say(Phrase::NavLearn)} onkeydown={on_key}>
            <form {onsubmit}>
                <h1 tabindex="-1" ref={heading}>{ lang.say(Phrase::NavLearn) }</h1>
                <input type="search" ref={search_field} aria-label={lang.say(Phrase::PickSearch)} {oninput}
                    placeholder={lang.say(Phrase::LearnSearchHint)} />
                if page.run.story().has_questions() || !page.parts.has_top_bar() {
                    <button type="button" class="line" onclick={page.on_click(Change::View(View::Run))}>
                        { lang.say(Phrase::TaskLeave) }
                    </button>
                }
            </form>
            if page.query.is_empty() {
                { article_list.clone() }
                if !course.lessons.is_empty() {
                    <p>{ lang.say(Phrase::LearnIntro) }</p>
                }
            }
            if let Some(error) = &course.error {
                <p>
                    <span role="alert">{ Phrase::CourseFailed.with("error", error).text(lang) }</span>
                    <button type="button" class="line" onclick={on_retry}>{ lang.say(Phrase::TaskRetry) }</button>
                </p>
            }
            <p role="status">{ status.map(|status| lang.say(status)) }</p>
            <div>{ for topics.iter().map(render_topic) }</div>
            // A search lists articles last, because many common words are part of a function's name.
            if !page.query.is_empty() { { article_list } }
            if !progress.is_empty() && !topics.is_empty() {
                <p>
                    { lang.say(Phrase::CourseStored) }
                    <button type="button" class="line" onclick={clear_progress}>
                        { lang.say(Phrase::CourseForget) }
                    </button>
                </p>
            }
        </section>
    }
}

/// Restores and focuses the search field. When a lesson replaces the list, moves the focus to that lesson.
#[hook]
fn use_list_focus(page: &PageHandle, heading: &NodeRef, search_field: &NodeRef) {
    let (run, query, heading, search_field) =
        (page.run.clone(), page.query.clone(), heading.clone(), search_field.clone());
    use_effect_with((), move |()| {
        let search_field = search_field.cast::<HtmlInputElement>();
        let root = search_field.as_ref().and_then(|search_field| search_field.closest(".monscope").ok()?);
        search_field.iter().for_each(|search_field| search_field.set_value(&query));
        // Do not focus the field on a touchscreen, where the on-screen keyboard would cover the list.
        if let Some(search_field) = search_field.filter(|_| !has_coarse_pointer()) {
            search_field.select();
            focus(Some(search_field.into()));
        } else {
            focus(heading.cast());
        }
        let can_take_focus = move |root: &Element| {
            let focused = shadow_root(root).and_then(|shadow| shadow.active_element());
            run.story().has_questions() && focused.is_none_or(|focused| focused == *root)
        };
        move || spawn_local(async move { root.filter(can_take_focus).iter().for_each(focus_story) })
    });
}

/// Up and Down move between the search field and the entries. Typing anywhere searches.
fn on_key(event: KeyboardEvent) {
    let Some(target) = event.target_dyn_into::<Element>() else { return };
    let focusable_nodes =
        target.closest(".learn").ok().flatten().and_then(|list| list.query_selector_all("input, li > :not(ul)").ok());
    let Some(focusable_nodes) = focusable_nodes else { return };
    let focusable_at = |index: u32| focusable_nodes.item(index)?.dyn_into::<Element>().ok();
    let focused_index =
        (0..focusable_nodes.length()).find(|index| focusable_at(*index).as_ref() == Some(&target)).unwrap_or(0);
    match event.key().as_str() {
        key @ ("ArrowDown" | "ArrowUp") => {
            event.prevent_default();
            focus(focusable_at(if key == "ArrowDown" { focused_index + 1 } else { focused_index.saturating_sub(1) }));
        }
        key if key.chars().count() == 1 && key != " " && !event.ctrl_key() && !event.meta_key() => {
            event.stop_propagation();
            focus(focusable_at(0));
        }
        _ => {}
    }
}
