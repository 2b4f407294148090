//! Tells the user about work that is only in memory, and asks before they leave it behind.

use gloo_events::{EventListener, EventListenerOptions};
use js_sys::Reflect;
use monscope_view::storage::{Backend, Policy, Work};
use web_sys::window;
use yew::prelude::*;

use crate::browser::icon;
use crate::phrase;
use crate::state::{PageHandle, use_page};
use crate::widgets::icon_button;

#[component]
pub(super) fn UnstoredNotice() -> Html {
    let page = &use_page();
    let dismissed_work = use_state(Vec::new);
    use_storage_updates(page);

    let work = page.storage.unstored_work();
    use_leave_guard(page, !work.is_empty());
    if page.dialog.is_some() || work.iter().all(|policy| dismissed_work.contains(policy)) {
        return Html::default();
    }

    let mut sentences: Vec<String> = work.iter().map(|policy| describe(page, *policy)).collect();
    sentences.dedup();
    let on_dismiss = Callback::from(move |_| dismissed_work.set(work.clone()));
    html! {
        <div class="notice bad">
            <ul>{ for sentences.into_iter().map(|sentence| html! { <li>{ sentence }</li> }) }</ul>
            { icon_button(icon::CROSS, page.lang.text(phrase::PageClose), on_dismiss) }
        </div>
    }
}

fn describe(page: &PageHandle, Policy { work, is_private }: Policy) -> String {
    let storage = &page.storage;
    let cause = if is_private && !storage.backend().accepts_private() {
        phrase::UnstoredPrivate
    } else if work == Some(Work::Draft) && !storage.is_standalone() {
        phrase::UnstoredEmbedded
    } else {
        phrase::UnstoredRefused
    };
    let sentence = match work {
        Some(Work::Draft) => phrase::UnstoredDraft,
        Some(Work::Progress) => phrase::UnstoredProgress,
        Some(Work::Run) | None => phrase::UnstoredRun,
    };
    sentence.with("cause", cause).text(page.lang)
}

/// Renders the component again when the unstored work changes, and tries to store it when another tab frees space.
#[hook]
fn use_storage_updates(page: &PageHandle) {
    let rerender = use_force_update();
    let storage = page.storage.clone();
    use_effect_with((), move |()| {
        // A write may have failed between the render and this effect.
        rerender.force_update();
        storage.backend().observer.replace(Callback::from(move |()| rerender.force_update()));

        let retried_storage = storage.clone();
        let listener = window().map(|window| EventListener::new(&window, "storage", move |_| retried_storage.retry()));
        move || {
            storage.backend().observer.take();
            drop(listener);
        }
    });
}

/// Makes the browser ask before it leaves the page. A permanent listener would keep the page out of some browsers'
/// back/forward cache.
#[hook]
fn use_leave_guard(page: &PageHandle, is_needed: bool) {
    let storage = page.storage.clone();
    use_effect_with(is_needed, move |is_needed| {
        let on_before_unload = move |event: &Event| {
            storage.retry();
            if !storage.unstored_work().is_empty() {
                event.prevent_default();
                // Chrome and Edge before 119 ask only if this is set.
                let _ = Reflect::set(event, &"returnValue".into(), &true.into());
            }
        };

        let mut listener = None;
        if *is_needed && let Some(window) = window() {
            let options = EventListenerOptions::enable_prevent_default();
            listener = Some(EventListener::new_with_options(&window, "beforeunload", options, on_before_unload));
        }
        move || drop(listener)
    });
}
