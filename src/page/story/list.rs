//! The list of lessons, with the learner's progress.

use std::rc::Rc;

use monscope_core::internal::Strings;
use monscope_core::lesson::{LessonPath, Progress};
use monscope_core::scenario::Scenario;
use monscope_core::view::wording::{Lang, Phrase};
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

use super::course;
use super::effects::{focus_story, shadow_root};
use super::storage;
use crate::page::browser::scripts::site_folder;
use crate::page::state::{Change, View, use_page};
use crate::page::widgets::{focus, link, use_loaded};

#[component]
pub fn Course() -> Html {
    let page = &use_page();
    let (lang, heading) = (page.lang, use_node_ref());
    let (progress, attempts) = (use_state(|| Rc::new(storage::load())), use_state(|| 0_u32));
    let lessons = use_loaded((course::current(page), lang, *attempts), load_index);
    use_list_focus(&heading);
    let focus_heading = {
        let heading = heading.clone();
        move || focus(heading.cast())
    };
    let retry = {
        let focus_heading = focus_heading.clone();
        move |_| {
            focus_heading();
            attempts.set(*attempts + 1);
        }
    };
    let forget = {
        let progress = progress.clone();
        move |_| {
            focus_heading();
            storage::clear();
            progress.set(Rc::default());
        }
    };
    let item = |path: LessonPath| html! { <Item {path} progress={(*progress).clone()} /> };
    let list = match lessons {
        None => html! { <p role="status">{ lang.say(Phrase::CourseLoading) }</p> },
        Some(Ok(lessons)) => html! { <ol>{ for lessons.into_iter().map(item) }</ol> },
        Some(Err(error)) => html! {
            <div class="course-row">
                <p role="alert">{ Phrase::CourseFailed.with("error", error).text(lang) }</p>
                <button type="button" class="line" onclick={retry}>{ lang.say(Phrase::TaskRetry) }</button>
            </div>
        },
    };
    html! {
        <section class="course" aria-label={lang.say(Phrase::CourseTitle)}>
            <div class="course-row">
                <h2 tabindex="-1" ref={heading}>{ lang.say(Phrase::CourseTitle) }</h2>
                if page.run.story().has_questions() || !page.parts.bar() {
                    <button type="button" class="line" onclick={page.press(Change::View(View::Run))}>
                        { lang.say(Phrase::TaskLeave) }
                    </button>
                }
            </div>
            { primer_link(lang) }
            <p>{ lang.say(Phrase::CourseIntro) }</p>
            { list }
            if !progress.is_empty() {
                <div class="course-row">
                    <p>{ lang.say(Phrase::CourseStored) }</p>
                    <button type="button" class="text-button" onclick={forget}>
                        { lang.say(Phrase::CourseForget) }
                    </button>
                </div>
            }
        </section>
    }
}

/// The introductory article. A site that was built with a bundler does not have it.
fn primer_link(lang: Lang) -> Option<Html> {
    let file = if lang == Lang::En { "primer.html".to_owned() } else { format!("primer.{}.html", lang.tag()) };
    let href = site_folder()? + &file;
    Some(html! {
        <a class="button line primer" {href}>
            <b>{ lang.say(Strings::PrimerTitle) }</b>{ " " }<small>{ lang.say(Strings::PrimerDetail) }</small>
        </a>
    })
}

/// The course of the open lesson, or else the built-in one.
async fn load_index((current, lang, _): (Option<LessonPath>, Lang, u32)) -> Result<Vec<LessonPath>, String> {
    if let Some(current) = current
        && let Ok(lessons) = course::fetch_index(&current).await
        && lessons.contains(&current)
    {
        return Ok(lessons);
    }
    course::fetch_index(&course::built_in(lang).ok_or("course/lessons.txt")?).await
}

/// Takes the focus from the button that the list replaces, and hands it to the story that replaces the list.
#[hook]
fn use_list_focus(heading: &NodeRef) {
    let heading = heading.clone();
    use_effect_with((), move |()| {
        let heading = heading.cast::<Element>();
        let page = heading.as_ref().and_then(|heading| heading.closest(".monscope").ok()?);
        let is_unclaimed = |page: &Element| {
            shadow_root(page).and_then(|root| root.active_element()).is_none_or(|active| active == *page)
        };
        focus(heading.filter(|_| page.as_ref().is_some_and(is_unclaimed)));
        move || spawn_local(async move { page.filter(is_unclaimed).iter().for_each(focus_story) })
    });
}

#[derive(PartialEq, Properties)]
struct ItemProps {
    path: LessonPath,
    progress: Rc<Progress>,
}

async fn load_lesson((path, lang): (LessonPath, Lang)) -> Result<Rc<Scenario>, String> {
    course::fetch_lesson(&path, lang).await.map(Rc::new)
}

#[component]
fn Item(ItemProps { path, progress }: &ItemProps) -> Html {
    let page = &use_page();
    let lang = page.lang;
    let lesson = use_loaded((path.clone(), lang), load_lesson);
    let (title, detail) = match &lesson {
        None => (lang.owned(Phrase::CourseLoading), None),
        Some(Err(error)) => (path.name.clone(), Some(Phrase::CourseFailed.with("error", error))),
        Some(Ok(scenario)) => {
            let (right, all) = progress.score(scenario, Some(&path.url()));
            let score = Phrase::CourseScore.with("right", right as u64).with("all", all as u64);
            (course::lesson_title(path, Some(scenario), lang), (all > 0).then_some(score))
        }
    };
    let is_current = course::current(page).as_ref() == Some(path);
    let open = page.on({
        let path = path.clone();
        move |page, ()| match &lesson {
            Some(Ok(scenario)) => page.open_fetched(Scenario::clone(scenario), &path.url()),
            _ => spawn_local(course::open(page.clone(), path.clone())),
        }
    });
    let content = html! {
        <>
            <b>{ title }</b>
            if let Some(detail) = detail {
                { " " }<small>{ detail.text(lang) }</small>
            }
        </>
    };
    html! { <li>{ link(course::page_url(path, lang), is_current.then_some("page"), open, content) }</li> }
}
