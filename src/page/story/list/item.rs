//! Renders and opens one entry of the Learn list.

use std::rc::Rc;

use monscope_core::lesson::Progress;
use monscope_core::lesson::outline::{LearnEntry, ListedLesson};
use monscope_view::learn::article::Article;
use monscope_view::page_url::PageUrl;
use yew::prelude::*;

use super::thumbnail::Thumbnail;
use crate::browser::{icon, site};
use crate::course::entry;
use crate::phrase;
use crate::state::PageHandle;
use crate::widgets::link;

pub(super) struct ItemContext<'a> {
    pub(super) page: &'a PageHandle,
    pub(super) page_url: &'a Callback<PageUrl, Option<String>>,
    pub(super) on_home: &'a Callback<()>,
    pub(super) progress: &'a Progress,
    /// The id of the open lesson or story.
    pub(super) current_id: Option<String>,
    /// The id of the first unfinished entry on the path.
    pub(super) next_id: Option<String>,
}

/// Where an entry is in the list.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Level {
    Top,
    /// A story under another entry. It is a single line, without a thumbnail or summary.
    Nested,
}

/// Renders an entry with its stories.
pub(super) fn view(context: &ItemContext<'_>, entry: &LearnEntry, level: Level) -> Html {
    let page = context.page;
    let id = entry.id();
    let is_next = level == Level::Top && context.next_id.as_ref() == Some(&id);
    let class = classes!(entry::has_questions(entry).then_some("with-questions"), is_next.then_some("next"));
    let url = entry::url(entry, context.page_url, page.lang);
    let aria_current = (context.current_id.as_ref() == Some(&id)).then_some("true");
    let content = link_content(context, entry, level, is_next);
    let stories = entry.stories(&page.query);

    let on_open = {
        let entry = entry.clone();
        let on_home = context.on_home.clone();
        page.callback(move |page, ()| open(page, &entry, &on_home))
    };

    html! {
        <li key={id} {class}>
            { link(url, aria_current, on_open, content) }
            if !stories.is_empty() {
                { folded_stories(context, &stories) }
            }
        </li>
    }
}

/// Renders a lesson's stories, which are folded unless one of them is open.
fn folded_stories(context: &ItemContext<'_>, stories: &[LearnEntry]) -> Html {
    let has_open_story = stories.iter().any(|story| context.current_id == Some(story.id()));
    let summary = if stories.len() == 1 { phrase::LearnOneStory } else { phrase::LearnStories };

    html! {
        <details class="stories" open={has_open_story}>
            <summary>{ summary.with("n", stories.len() as u64).text(context.page.lang) }</summary>
            <ul>{ for stories.iter().map(|story| view(context, story, Level::Nested)) }</ul>
        </details>
    }
}

/// Whether the entry is a lesson whose title is not known yet.
pub(super) const fn awaits_title(entry: &LearnEntry) -> bool {
    matches!(entry, LearnEntry::Lesson(ListedLesson { label: None, scenario: None, .. }))
}

fn link_content(context: &ItemContext<'_>, entry: &LearnEntry, level: Level, is_next: bool) -> Html {
    let ItemContext { page, progress, .. } = context;
    let lang = page.lang;
    let title = if awaits_title(entry) { "…".to_owned() } else { entry::title(entry, lang) };
    let is_finished = entry.is_finished(progress);
    let finished_label = is_finished.then(|| phrase::LearnFinished.into());
    let status_labels = [entry.kind_label()].into_iter().chain(finished_label).chain(entry.scores(progress));

    html! {
        <>
            if level == Level::Top { <Thumbnail entry={entry.clone()} /> }
            <span class="grow">
                <b>{ title }</b>{ " " }
                if level == Level::Top { <small>{ entry.summary(lang) }</small>{ " " } }
                <small class="progress">
                    { for status_labels.map(|label| html! { <span>{ label.text(lang) }</span> }) }
                </small>
            </span>
            { is_finished.then(|| icon::CHECK.view()) }
            if is_next { <span class="chip act">{ lang.text(phrase::LearnNext) }</span> }
        </>
    }
}

pub(super) fn open(page: &PageHandle, entry: &LearnEntry, on_home: &Callback<()>) {
    let was_opened = entry::open(page, entry);
    if !was_opened {
        on_home.emit(());
    }
}

/// Returns the entry of an exported web page's own lesson or run.
pub(super) fn exported_entry() -> Option<LearnEntry> {
    let url = site::exported_page()?.start_url();
    if !url.names_scenario() && !url.opens_practice {
        return None;
    }
    Some(LearnEntry::Exported { scenario: Rc::new(url.load_scenario().ok()?), src: url.src })
}

/// Returns the articles that match the search, with their URLs. A bundle or an exported web page has none.
pub(super) fn find_articles(page: &PageHandle) -> Vec<(Article, String)> {
    let with_url = |article: Article| Some((article, site::folder_url()? + &article.path(page.lang)));
    Article::search(&page.query, page.lang).into_iter().filter_map(with_url).collect()
}

/// Returns where an article opens. It would replace the host page of an element, and scroll that of a frame.
pub(in crate::story) fn article_target(page: &PageHandle) -> &'static str {
    if page.storage.owns_tab() { "_self" } else { "_blank" }
}

pub(super) fn article_link(page: &PageHandle, (article, href): (Article, String)) -> Html {
    let lang = page.lang;
    html! {
        <li>
            <a class="button line" {href} target={article_target(page)} rel="noopener">
                <svg class="thumbnail" viewBox="0 0 48 48" aria-hidden="true" fill="none" stroke="var(--ink-3)">
                    <path d="M8 3h32v42H8zM13 9h22M13 13h16M13 36h22M13 40h16" />
                    <circle cx="24" cy="20" r="3" /><circle cx="18" cy="29" r="3" /><circle cx="30" cy="29" r="3" />
                </svg>
                <span>
                    <b>{ lang.text(article.title) }</b>{ " " }<small>{ lang.text(article.summary) }</small>
                </span>
            </a>
        </li>
    }
}
