//! Renders and opens one entry of the Learn list.

use std::rc::Rc;

use monscope_core::lesson::Progress;
use monscope_core::lesson::outline::{LearnEntry, ListedLesson};
use monscope_core::mon::Time;
use monscope_core::scenario::Scenario;
use monscope_core::text::Lang;
use monscope_view::learn::article::{Article, PRIMER};
use monscope_view::learn::practice::Practice;
use monscope_view::page_url::PageUrl;
use monscope_view::wording::caption::title;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::thumbnail::Thumbnail;
use crate::browser::{icon, site};
use crate::phrase;
use crate::state::{Change, PageHandle, View};
use crate::story::course;
use crate::widgets::link;

/// The seed with which the list opens the exercise "Be a monitor".
const FIRST_EXERCISE_SEED: u64 = 1;

pub(super) struct ItemContext<'a> {
    pub(super) page: &'a PageHandle,
    pub(super) page_url: &'a Callback<PageUrl, Option<String>>,
    pub(super) on_home: &'a Callback<()>,
    pub(super) progress: &'a Progress,
    /// The id of the open lesson or story.
    pub(super) current_id: Option<String>,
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
    let class = has_questions(entry).then_some("with-questions");
    let url = entry_url(context, entry);
    let aria_current = (context.current_id.as_ref() == Some(&id)).then_some("true");
    let content = link_content(entry, level, context.progress, page.lang);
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
                <ul class="stories">{ for stories.iter().map(|story| view(context, story, Level::Nested)) }</ul>
            }
        </li>
    }
}

fn has_questions(entry: &LearnEntry) -> bool {
    match entry {
        LearnEntry::Lesson(_) => true,
        LearnEntry::Story(_) | LearnEntry::Exercise => false,
        LearnEntry::Exported { scenario, .. } => !scenario.questions.is_empty(),
    }
}

/// Returns the URL that opens the entry on the standalone page.
fn entry_url(context: &ItemContext<'_>, entry: &LearnEntry) -> Option<String> {
    match entry {
        LearnEntry::Lesson(lesson) => course::page_url(&lesson.path, context.page.lang),
        LearnEntry::Story(story) => context.page_url.emit(PageUrl::for_story(story.slug)),
        LearnEntry::Exercise => context.page_url.emit(PageUrl { opens_practice: true, ..PageUrl::default() }),
        LearnEntry::Exported { .. } => context.page_url.emit(PageUrl::default()),
    }
}

fn entry_title(entry: &LearnEntry, lang: Lang) -> String {
    match entry {
        LearnEntry::Lesson(ListedLesson { label: Some(label), .. }) => label.clone(),
        LearnEntry::Lesson(lesson) => match lesson.scenario.as_deref() {
            Some(scenario) => course::lesson_title(&lesson.path, Some(scenario), lang),
            // The script has not been loaded.
            None => "…".to_owned(),
        },
        LearnEntry::Story(story) => lang.translate_built_in(story.headline()).to_owned(),
        LearnEntry::Exercise => lang.owned(phrase::PracticeExercise),
        LearnEntry::Exported { scenario, .. } => title(scenario, lang).to_owned(),
    }
}

fn link_content(entry: &LearnEntry, level: Level, progress: &Progress, lang: Lang) -> Html {
    let is_finished = entry.is_finished(progress);
    let finished_label = is_finished.then(|| phrase::LearnFinished.into());
    let status_labels = [entry.kind_label()].into_iter().chain(finished_label).chain(entry.scores(progress));

    html! {
        <>
            if level == Level::Top { <Thumbnail entry={entry.clone()} /> }
            <span class="grow">
                <b>{ entry_title(entry, lang) }</b>{ " " }
                if level == Level::Top { <small>{ entry.summary(lang) }</small>{ " " } }
                <small class="progress">
                    { for status_labels.map(|label| html! { <span>{ label.text(lang) }</span> }) }
                </small>
            </span>
            { is_finished.then(|| icon::CHECK.view()) }
        </>
    }
}

pub(super) fn open(page: &PageHandle, entry: &LearnEntry, on_home: &Callback<()>) {
    match entry {
        LearnEntry::Story(story) => page.open_built_in(story),
        LearnEntry::Exercise if is_in_exercise(page) => page.dispatch(Change::View(View::Run)),
        LearnEntry::Exercise => page.open_practice(Practice::exercise(FIRST_EXERCISE_SEED), None, Time::ZERO),
        LearnEntry::Exported { src, .. } => {
            let has_resumed =
                has_questions(entry) && src.as_deref().is_some_and(|src| course::resume_lesson(page, src));
            if !has_resumed {
                on_home.emit(());
            }
        }
        LearnEntry::Lesson(lesson) => match &lesson.scenario {
            Some(scenario) => course::start_or_resume(page, Scenario::clone(scenario), &lesson.path.url()),
            None => spawn_local(course::open_lesson(page.clone(), lesson.path.clone())),
        },
    }
}

fn is_in_exercise(page: &PageHandle) -> bool {
    page.run.practice(|practice, _| practice.exercise_seed.is_some() && !practice.is_complete()) == Some(true)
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
pub(super) fn article_target(page: &PageHandle) -> &'static str {
    if page.storage.owns_tab() { "_self" } else { "_blank" }
}

/// Renders a short link to the primer, if the site has it.
pub(in crate::story) fn primer_link(page: &PageHandle) -> Html {
    let lang = page.lang;
    let Some(folder_url) = site::folder_url() else { return Html::default() };
    html! {
        <a class="button text-button" href={folder_url + &PRIMER.path(lang)} target={article_target(page)}
            rel="noopener" title={lang.text(PRIMER.title)}>{ lang.text(phrase::StoryPrimer) }</a>
    }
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
