//! Renders and opens one entry of the Learn list.

use std::rc::Rc;

use monscope_core::internal::{Article, LearnEntry, PageUrl, Practice};
use monscope_core::lesson::Progress;
use monscope_core::mon::Time;
use monscope_core::scenario::Scenario;
use monscope_core::text::{Lang, Phrase};
use monscope_core::view::still::title;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::thumbnail::Thumbnail;
use crate::page::browser::icon;
use crate::page::browser::site;
use crate::page::state::PageHandle;
use crate::page::story::course;
use crate::page::widgets::link;

pub(super) struct ItemContext<'a> {
    pub(super) page: &'a PageHandle,
    pub(super) page_url: &'a Callback<PageUrl, Option<String>>,
    pub(super) on_home: &'a Callback<()>,
    pub(super) progress: &'a Progress,
    /// The id of the open lesson or story.
    pub(super) current_id: Option<String>,
}

/// Renders an entry with its stories. A nested story is a single line, without a thumbnail or summary.
pub(super) fn view(context: &ItemContext<'_>, entry: &LearnEntry, is_nested: bool) -> Html {
    let ItemContext { page, page_url, on_home, progress, current_id } = context;
    let (lang, id) = (page.lang, entry.id());
    let (class, title, url) = match entry {
        LearnEntry::Lesson(lesson) => {
            let title =
                lesson.scenario.as_deref().map(|scenario| course::lesson_title(&lesson.path, Some(scenario), lang));
            (Some("with-questions"), title.unwrap_or_else(|| "…".to_owned()), course::page_url(&lesson.path, lang))
        }
        LearnEntry::Story(story) => {
            (None, lang.told(story.headline()).to_owned(), page_url.emit(PageUrl::for_story(story.slug)))
        }
        LearnEntry::Exercise => {
            let url = PageUrl { opens_practice: true, ..PageUrl::default() };
            (None, lang.owned(Phrase::PracticeExercise), page_url.emit(url))
        }
        LearnEntry::Exported { scenario, .. } => {
            let class = (!scenario.asks.is_empty()).then_some("with-questions");
            (class, title(scenario, lang).to_owned(), page_url.emit(PageUrl::default()))
        }
    };
    let finished_label = entry.is_finished(progress).then(|| Phrase::LearnFinished.into());
    let is_finished = finished_label.is_some();
    let status_labels = [entry.kind_label()].into_iter().chain(finished_label).chain(entry.scores(progress));
    let content = html! {
        <>
            if !is_nested { <Thumbnail entry={entry.clone()} /> }
            <span class="grow">
                <b>{ title }</b>{ " " }
                if !is_nested { <small>{ entry.summary(lang) }</small>{ " " } }
                <small class="progress">
                    { for status_labels.map(|label| html! { <span>{ label.text(lang) }</span> }) }
                </small>
            </span>
            { is_finished.then(|| icon::CHECK.view()) }
        </>
    };
    let stories = entry.stories(&page.query);
    let (aria_current, entry) = ((current_id.as_ref() == Some(&id)).then_some("true"), entry.clone());
    let on_home = (*on_home).clone();
    html! {
        <li key={id} {class}>
            { link(url, aria_current, page.callback(move |page, ()| open(page, &entry, &on_home)), content) }
            if !stories.is_empty() {
                <ul class="stories">{ for stories.iter().map(|story| view(context, story, true)) }</ul>
            }
        </li>
    }
}

pub(super) fn open(page: &PageHandle, entry: &LearnEntry, on_home: &Callback<()>) {
    match entry {
        LearnEntry::Story(story) => page.open_built_in(story),
        LearnEntry::Exercise => page.open_practice(Practice::exercise(1), None, Time::ZERO),
        LearnEntry::Exported { .. } => on_home.emit(()),
        LearnEntry::Lesson(lesson) => match &lesson.scenario {
            Some(scenario) => page.open_story(Scenario::clone(scenario), Some(&lesson.path.url())),
            None => spawn_local(course::open_lesson(page.clone(), lesson.path.clone())),
        },
    }
}

/// Returns the entry of an exported web page's own lesson or run.
pub(super) fn exported_entry() -> Option<LearnEntry> {
    let url = site::exported_page()?.start_url();
    if !url.names_scenario() && !url.opens_practice {
        return None;
    }
    Some(LearnEntry::Exported { scenario: Rc::new(url.scenario().ok()?), src: url.src })
}

/// Returns the articles that match the search, with their URLs. A bundle or an exported web page has none.
pub(super) fn find_articles(page: &PageHandle) -> Vec<(Article, String)> {
    let with_url = |article: Article| Some((article, site::folder_url()? + &article.path(page.lang)));
    Article::search(&page.query, page.lang).into_iter().filter_map(with_url).collect()
}

pub(super) fn article_link((article, href): (Article, String), lang: Lang) -> Html {
    html! {
        <li>
            <a class="button line" {href}>
                <svg class="thumbnail" viewBox="0 0 48 48" aria-hidden="true" fill="none" stroke="var(--ink-3)">
                    <path d="M8 3h32v42H8zM13 9h22M13 13h16M13 36h22M13 40h16" />
                    <circle cx="24" cy="20" r="3" /><circle cx="18" cy="29" r="3" /><circle cx="30" cy="29" r="3" />
                </svg>
                <span>
                    <b>{ lang.say(article.title) }</b>{ " " }<small>{ lang.say(article.summary) }</small>
                </span>
            </a>
        </li>
    }
}
