//! Thumbnails for the Learn list, each drawn from a simulation of its lesson or story.

use std::cell::RefCell;

use gloo_timers::callback::Timeout;
use monscope_core::internal::{LearnEntry, entry_thumbnail};
use yew::prelude::*;

thread_local! {
    /// The pictures drawn so far, with the ids of their entries.
    static CACHE: RefCell<Vec<(String, AttrValue)>> = const { RefCell::new(Vec::new()) };
}

#[derive(PartialEq, Properties)]
pub(super) struct ThumbnailProps {
    pub(super) entry: LearnEntry,
}

/// An entry's thumbnail. Each is simulated in a separate task, so that the list opens at once and stays responsive.
#[component]
pub(super) fn Thumbnail(ThumbnailProps { entry }: &ThumbnailProps) -> Html {
    let (redraw, id) = (use_force_update(), entry.id());
    let cached_svg =
        CACHE.with_borrow(|cache| cache.iter().find(|(cached_id, _)| *cached_id == id).map(|(_, svg)| svg.clone()));
    use_effect_with(cached_svg.is_none().then(|| entry.clone()), move |uncached_entry| {
        let timer = uncached_entry.clone().map(|entry| {
            Timeout::new(0, move || {
                let Some(shapes) = entry_thumbnail(&entry) else { return };
                let svg = format!("<svg viewBox='0 0 48 48' aria-hidden=true>{shapes}</svg>");
                CACHE.with_borrow_mut(|cache| cache.push((id, svg.into())));
                redraw.force_update();
            })
        });
        move || drop(timer)
    });
    html! { <i class="thumbnail">{ cached_svg.map(Html::from_html_unchecked) }</i> }
}
