//! Says what a link, an embed or an export reveals about a real cluster, and offers to replace its names.

use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_view::playback::PlaybackCommand;
use monscope_view::session::{Opening, Start};
use monscope_view::share::{Disclosure, Shared};
use web_sys::Element;
use yew::prelude::*;

use super::{has_scenario, shows_real_cluster};
use crate::browser::host::focus;
use crate::phrase;
use crate::state::case::CaseChange;
use crate::state::{Change, Dialog, PageHandle, View};

/// Returns what sharing the current view reveals, or `None` if it does not show a real cluster.
fn disclosure(page: &PageHandle, shared: &Shared) -> Option<Disclosure> {
    if page.view == View::Troubleshoot && !shows_real_cluster(page) {
        return None;
    }
    if !has_scenario(page) {
        // This report can be shared only as an image of its recording.
        return Some(Disclosure { has_real_names: !page.case.is_anonymous, sentences: Vec::new() });
    }

    let is_private_draft = page.is_draft_private() && (page.is_editing() || page.is_previewing_draft());
    let is_derived = page.run.with_player(|player| page.case.is_real_cluster(player.scenario()));
    shared.disclosure(is_private_draft || is_derived)
}

/// Whether the user must see [`notice`] before `shared` leaves the page.
pub(super) fn has_real_names(page: &PageHandle, shared: &Shared) -> bool {
    disclosure(page, shared).is_some_and(|disclosure| disclosure.has_real_names)
}

/// Renders what `dialog` shares of a real cluster, and the button that replaces its names.
pub(super) fn notice(page: &PageHandle, shared: &Shared, dialog: Dialog) -> Html {
    let Some(Disclosure { has_real_names, mut sentences }) = disclosure(page, shared) else { return Html::default() };
    if has_real_names && dialog == Dialog::Export {
        sentences.push(phrase::ExportNames);
    }
    if sentences.is_empty() {
        return Html::default();
    }

    let lang = page.lang;
    let text = Vec::from_iter(sentences.into_iter().map(|sentence| lang.text(sentence))).join(" ");
    let onclick = page.callback(move |page, event: MouseEvent| {
        focus_first_output(&event);
        anonymize(page, dialog.clone());
    });

    html! {
        <>
            <p aria-live="polite">{ text }</p>
            if has_real_names {
                <button type="button" class="line" {onclick}>{ lang.text(phrase::ShareNameless) }</button>
                if page.view != View::Troubleshoot {
                    <span class="reason">{ lang.text(phrase::ShareNamelessRemoves) }</span>
                }
            }
        </>
    }
}

/// Keeps the focus in the dialog when the clicked button disappears.
fn focus_first_output(event: &MouseEvent) {
    if let Some(button) = event.target_dyn_into::<Element>()
        && let Ok(Some(dialog)) = button.closest("dialog")
    {
        focus(dialog.query_selector("input, textarea, .exports button:enabled").ok().flatten());
    }
}

/// Anonymizes the run and the open case. Keeps the playback position, and leaves `dialog` open.
fn anonymize(page: &PageHandle, dialog: Dialog) {
    page.dispatch(Change::Case(CaseChange::Anonymize(true)));
    // The report loads its anonymized scenario by itself.
    if page.view == View::Troubleshoot {
        return;
    }

    let case = page.case.open.as_ref().map(|open_case| &open_case.case);
    let label = page.case.simulation_label(page.run.revision().loads);
    let scenario = page.run.with_player(Player::document);
    let moment = page.run.with_player(Player::moment);
    let scenario = match case {
        Some(case) => case.anonymize(&scenario),
        None => scenario.without_names(),
    };
    page.load(Opening { scenario, src: None, start: Start::Paused(Time::ZERO) });
    page.run.play(PlaybackCommand::Seek(moment));
    page.dispatch(Change::Dialog(dialog));

    if let Some(case) = case
        && let Some(label) = label.and_then(|label| case.anonymous_label(label))
    {
        page.dispatch(Change::Case(CaseChange::SimulationStarted(label.to_owned(), page.run.revision().loads)));
    }
}
