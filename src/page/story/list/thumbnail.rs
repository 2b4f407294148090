//! Thumbnails for the Learn list, each drawn from a simulation of its lesson or story.

use std::cell::RefCell;

use gloo_timers::callback::Timeout;
use monscope_core::lesson::outline::LearnEntry;
use monscope_view::export::thumbnail::entry_thumbnail;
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
    let redraw = use_force_update();
    let id = entry.id();
    let svg = cached_svg(&id);
    let uncached_entry = svg.is_none().then(|| entry.clone());
    use_effect_with(uncached_entry, move |uncached_entry| {
        let timer = uncached_entry.clone().map(|entry| Timeout::new(0, move || draw(&entry, id, &redraw)));
        move || drop(timer)
    });

    html! { <i class="thumbnail">{ svg.map(Html::from_html_unchecked) }</i> }
}

fn cached_svg(id: &str) -> Option<AttrValue> {
    CACHE.with_borrow(|cache| cache.iter().find(|(cached_id, _)| cached_id == id).map(|(_, svg)| svg.clone()))
}

/// Draws an entry's thumbnail into the cache, and renders the component again.
fn draw(entry: &LearnEntry, id: String, redraw: &UseForceUpdateHandle) {
    let Some(shapes) = entry_thumbnail(entry) else { return };
    let svg = format!("<svg viewBox='0 0 48 48' aria-hidden=true>{shapes}</svg>");
    CACHE.with_borrow_mut(|cache| cache.push((id, svg.into())));
    redraw.force_update();
}
