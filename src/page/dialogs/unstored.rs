//! Tells the user about work that is only in memory, and asks before they leave work that only this tab has.

use gloo_events::{EventListener, EventListenerOptions};
use js_sys::Reflect;
use monscope_view::editor::store::has_edited_private_draft;
use monscope_view::storage::{Backend, Policy, Work};
use web_sys::window;
use yew::prelude::*;

use crate::browser::{StorageHandle, icon};
use crate::phrase;
use crate::state::{PageHandle, use_page};
use crate::widgets::icon_button;

#[component]
pub(super) fn UnstoredNotice() -> Html {
    let page = &use_page();
    let dismissed_work = use_state(Vec::new);
    use_storage_updates(page);
    use_leave_guard(page);

    let work = page.storage.unstored_work();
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

/// Whether closing the tab would lose a run, a draft or progress.
fn has_only_copy(storage: &StorageHandle) -> bool {
    !storage.unstored_work().is_empty() || has_edited_private_draft(storage)
}

/// Makes the browser ask before it leaves the page, while the tab has the only copy of the user's work. A permanent
/// listener would keep the page out of some browsers' back/forward cache.
#[hook]
fn use_leave_guard(page: &PageHandle) {
    let storage = page.storage.clone();
    let has_unstored_paste = page.case.has_unstored_paste();
    let is_needed = has_unstored_paste || has_only_copy(&storage);
    use_effect_with((is_needed, has_unstored_paste), move |&(is_needed, has_unstored_paste)| {
        let on_before_unload = move |event: &Event| {
            if storage.backend().is_reloading.get() {
                return;
            }

            storage.retry();
            if has_unstored_paste || has_only_copy(&storage) {
                event.prevent_default();
                // Chrome and Edge before 119 ask only if this is set.
                let _ = Reflect::set(event, &"returnValue".into(), &true.into());
            }
        };

        let mut listener = None;
        if is_needed && let Some(window) = window() {
            let options = EventListenerOptions::enable_prevent_default();
            listener = Some(EventListener::new_with_options(&window, "beforeunload", options, on_before_unload));
        }
        move || drop(listener)
    });
}
