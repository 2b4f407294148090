//! The start screen: how to collect evidence, where to put it, and examples.

use monscope_view::page_url::Symptom;
use yew::prelude::*;

use super::evidence::EvidenceForm;
use super::parts::{collection_section, method_selector};
use crate::phrase;
use crate::state::case::{CaseChange, Submission, SubmissionCause};
use crate::state::{Change, PageHandle, use_page};
use crate::widgets::with_code;

#[component]
pub(super) fn StartScreen() -> Html {
    let page = &use_page();
    let lang = page.lang;
    let on_reopen = page.on_click(Change::Case(CaseChange::Reopen));

    html! {
        <section class="case-start" aria-label={lang.text(phrase::TroubleshootTitle)}>
            <h2 tabindex="-1">{ lang.text(phrase::CaseStartTitle) }</h2>
            if page.case.previous.is_some() {
                <p><button type="button" class="link" onclick={on_reopen}>{ lang.text(phrase::CaseReopen) }</button></p>
            }
            <div class="case-row">
                <h3>{ lang.text(phrase::CaseCollectTitle) }</h3>
                { method_selector(page) }
            </div>
            { collection_section(page) }
            <h3>{ lang.text(phrase::CaseStartPaste) }</h3>
            <EvidenceForm rows={7} />
            <h3>{ lang.text(phrase::CaseExamples) }</h3>
            <ul class="symptoms">{ for Symptom::ALL.map(|symptom| symptom_button(page, symptom)) }</ul>
        </section>
    }
}

fn symptom_button(page: &PageHandle, symptom: Symptom) -> Html {
    let lang = page.lang;
    let title = lang.text(symptom.title());
    let label = phrase::CaseExampleOf.with("symptom", title.replace('`', "")).text(lang);
    let onclick = page.callback(move |page, _: MouseEvent| {
        let submission = Submission::new(SubmissionCause::Example(symptom), Vec::new());
        page.dispatch(Change::Case(submission.into()));
    });

    html! {
        <li>
            <button type="button" class="line" aria-label={label} {onclick}><span>{ with_code(title) }</span></button>
        </li>
    }
}
