//! The first screen's other ways in: the next item of the path, *Be a monitor*, and the introduction.

use monscope_core::lesson::outline::LearnEntry;
use monscope_view::learn::article::PRIMER;
use monscope_view::page_url::PageUrl;
use yew::prelude::*;

use super::list::article_target;
use crate::browser::site;
use crate::course::entry;
use crate::course::next::Destination;
use crate::phrase;
use crate::state::PageHandle;
use crate::widgets::link;

pub(super) fn view(page: &PageHandle, next: &Destination, page_url: &Callback<PageUrl, Option<String>>) -> Html {
    let lang = page.lang;
    let has_progress = !page.course_progress().is_empty();
    let render_entry = |entry: &LearnEntry, label: String| {
        let url = entry::url(entry, page_url, lang);
        let entry = entry.clone();
        let on_open = page.callback(move |page, ()| {
            entry::open(page, &entry);
        });
        link(url, None, on_open, label.into())
    };

    html! {
        <ul class="ways-in" aria-label={lang.text(phrase::WaysIn)}>
            if let Destination::Entry(entry) = next {
                <li class={has_progress.then_some("resumes")}>
                    { render_entry(entry, next_label(page, entry, has_progress)) }
                </li>
            }
            if *next != Destination::Entry(LearnEntry::Exercise) {
                <li>{ render_entry(&LearnEntry::Exercise, lang.owned(phrase::PracticeExercise)) }</li>
            }
            if let Some(folder_url) = site::folder_url() {
                <li>
                    <a class="button" href={folder_url + &PRIMER.path(lang)} target={article_target(page)}
                        rel="noopener">{ lang.text(PRIMER.title) }</a>
                </li>
            }
        </ul>
    }
}

fn next_label(page: &PageHandle, entry: &LearnEntry, has_progress: bool) -> String {
    let lang = page.lang;
    let mut title = entry::title(entry, lang);
    if let LearnEntry::Lesson(_) = entry {
        title = phrase::WayInLesson.with("lesson", entry.kind_label()).with("title", title).text(lang);
    }
    if has_progress { phrase::WayInResume.with("title", title).text(lang) } else { title }
}
