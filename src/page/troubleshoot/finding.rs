//! Renders findings and events, with their evidence and next steps.

use monscope_core::lesson::LessonPath;
use monscope_core::mon::Time;
use monscope_core::scenario::gallery;
use monscope_core::text::{Lang, Phrase};
use monscope_diagnosis::findings::{Confidence, LearnMore, Quote, Severity};
use monscope_diagnosis::troubleshoot::Entry;
use monscope_view::page_url::PageUrl;
use monscope_view::stage::provenance::EvidenceLevel;
use yew::prelude::*;

use super::parts::render_steps;
use crate::browser::site;
use crate::phrase;
use crate::stage::svg::provenance_mark;
use crate::state::PageHandle;
use crate::widgets::{with_code, with_stage_in_view};

pub(super) fn render_list(page: &PageHandle, entries: &[Entry]) -> Html {
    html! {
        if !entries.is_empty() {
            <ul class="findings">{ for entries.iter().map(|entry| render_entry(page, entry)) }</ul>
        }
    }
}

/// Renders a list with one line per finding: its severity and title.
pub(super) fn render_summary(entries: &[Entry], lang: Lang) -> Html {
    let render_line =
        |entry: &Entry| html! { <li><b>{ severity_label(entry, lang) }</b>{ with_code(&entry.title) }</li> };
    html! {
        <ul class="finding-summary" aria-label={lang.text(phrase::CaseFindings)}>
            { for entries.iter().map(render_line) }
        </ul>
    }
}

fn severity_label(entry: &Entry, lang: Lang) -> Html {
    let Some(severity) = entry.severity else { return Html::default() };
    let class = (severity == Severity::Error).then_some("c-fault");
    html! { <><span {class}>{ severity.label(lang) }</span>{ " · " }</> }
}

fn render_entry(page: &PageHandle, entry: &Entry) -> Html {
    let lang = page.lang;
    let provenance = match entry.confidence {
        Confidence::Observed => EvidenceLevel::Observed,
        Confidence::Inferred => EvidenceLevel::Inferred,
        Confidence::Possible => EvidenceLevel::Unknown,
    };
    let title_class = entry.severity.is_some().then_some("strong");
    let links = entry.learn_more.as_ref().and_then(|links| learn_more_links(links, lang));

    html! {
        <li>
            <div class="finding-title">
                { provenance_mark(provenance, None) }
                <p class={title_class}>{ with_code(&entry.title) }</p>
                { entry.at().map(|at| show_button(page, at)) }
            </div>
            <p class="dim">
                { severity_label(entry, lang) }{ entry.confidence.label(lang) }
                if let Some(when) = &entry.when { { " · " }{ when } }
            </p>
            if let Some(likely) = &entry.likely {
                <p>{ with_code(&phrase::CaseLikely.with("likely", likely).text(lang)) }</p>
            }
            { render_quotes(entry, lang) }
            { render_steps(&entry.next) }
            { links.unwrap_or_default() }
        </li>
    }
}

/// Renders the button that pauses the cluster view at the time of a finding or event.
fn show_button(page: &PageHandle, at: Time) -> Html {
    let onclick = with_stage_in_view(page.callback(move |page, _| {
        page.run.set_playing(false);
        page.run.go_to(at);
    }));
    html! { <button type="button" class="link" {onclick}>{ page.lang.text(phrase::DiagnosisShow) }</button> }
}

/// Renders links to the related story and lesson, which open in a new tab so that the report stays open. Returns `None`
/// if a bundler has renamed the page's files.
fn learn_more_links(links: &LearnMore, lang: Lang) -> Option<Html> {
    let app_url = site::app_url()?;
    let story = gallery::find(&links.story)?;
    let lesson_url = LessonPath::in_site(&links.lesson, lang.tag()).url();
    let render_link = |url: PageUrl, label: Phrase| {
        let href = app_url.clone() + &PageUrl { lang: Some(lang), ..url }.to_fragment(None);
        html! { <a {href} target="_blank" rel="noopener">{ lang.text(label) }</a> }
    };

    Some(html! {
        <p class={site::is_on_disk().then_some("local-links")}>
            { render_link(PageUrl::for_story(story.slug), phrase::CaseWatchStory) }
            if !site::lacks_lesson(&lesson_url) {
                { " · " }
                { render_link(PageUrl { src: Some(lesson_url), ..PageUrl::default() }, phrase::CaseTakeLesson) }
            }
        </p>
    })
}

/// Renders the quoted evidence, collapsed to a preview of its first line.
fn render_quotes(entry: &Entry, lang: Lang) -> Html {
    let Some(first_quote) = entry.evidence.first() else { return Html::default() };
    let render_quote = |quote: &Quote| {
        html! {
            <li><small>{ quote.location() }{ " " }{ quote.repetitions(lang) }</small><code>{ &quote.text }</code></li>
        }
    };

    html! {
        <details class="quotes">
            <summary>
                { entry.evidence_label(lang) }
                <code aria-hidden="true">{ &first_quote.text }</code>
            </summary>
            <ul>{ for entry.evidence.iter().map(render_quote) }</ul>
        </details>
    }
}
