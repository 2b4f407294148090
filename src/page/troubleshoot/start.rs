//! The start screen: what to collect for each symptom, and where to put it.

use monscope_core::view::case::Symptom;
use monscope_core::view::wording::Phrase;
use yew::prelude::*;

use super::evidence::EvidenceForm;
use super::parts::{commands, method_choice};
use crate::page::state::case::{CaseChange, Cause, Submission};
use crate::page::state::{Change, PageHandle, use_page};
use crate::page::widgets::with_code;

#[component]
pub(super) fn Start() -> Html {
    let page = &use_page();
    let lang = page.lang;
    let reopen = page.press(Change::Case(CaseChange::Reopen));
    html! {
        <section class="case-start" aria-label={lang.say(Phrase::TroubleshootTitle)}>
            <h2 tabindex="-1">{ lang.say(Phrase::CaseStartTitle) }</h2>
            if page.case.previous.is_some() {
                <p><button type="button" class="link" onclick={reopen}>{ lang.say(Phrase::CaseReopen) }</button></p>
            }
            <div class="case-row">
                <p>{ lang.say(Phrase::CaseStartIntro) }</p>
                { method_choice(page) }
            </div>
            <ul class="symptoms">{ for Symptom::ALL.map(|it| symptom(page, it)) }</ul>
            <h3>{ lang.say(Phrase::CaseStartPaste) }</h3>
            <EvidenceForm rows={7} />
        </section>
    }
}

fn symptom(page: &PageHandle, symptom: Symptom) -> Html {
    let lang = page.lang;
    let title = lang.say(symptom.title());
    let label = Phrase::CaseExampleOf.with("symptom", title.replace('`', "")).text(lang);
    let onclick = page.on(move |page, _: MouseEvent| {
        page.dispatch(Change::Case(Submission::new(Cause::Example(symptom), Vec::new()).into()));
    });
    html! {
        <li>
            <h3>{ with_code(title) }</h3>
            <p>{ with_code(lang.say(symptom.instruction())) }</p>
            { commands(&symptom.commands(page.case.method())) }
            <button type="button" class="line" aria-label={label} {onclick}>
                { lang.say(Phrase::CaseShowExample) }
            </button>
        </li>
    }
}
