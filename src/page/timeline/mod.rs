//! The strip of time: a lane a monitor on a canvas, the playhead over it, and the whole run below.
//!
//! yew knows one element of it; `pointer` moves and paints what is inside, as pointer, keys and time want it.

mod canvas;
mod pinch;
mod pointer;

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::state::{RunHandle, UiHandle};
use pointer::Hands;
pub use pointer::seen;

/// Takes every change of the page, with what is true at that instant, in words.
pub type Update = Rc<dyn Fn(&UiHandle, &str)>;

/// Fills the strip's element. It goes on as long as what is given back is kept.
pub fn begin(element: &Element, run: &RunHandle, ui: &UiHandle) -> Option<Update> {
    let (hands, watches) = Hands::begin(element, run.clone(), ui.clone())?;
    Some(Rc::new(move |ui: &UiHandle, verdict: &str| {
        let _as_long_as_this = &watches;
        hands.update(ui.clone(), verdict);
    }))
}

/// Keeps the strip in its element up to date, once it is there. `verdict`: what is true at the present instant.
#[hook]
fn use_strip(run: &RunHandle, ui: &UiHandle, element: &NodeRef, verdict: String) {
    let kept = use_mut_ref(|| None::<(Element, Update)>);
    let (run, ui, element) = (run.clone(), ui.clone(), element.clone());
    use_effect(move || {
        let mut kept = kept.borrow_mut();
        let element = element.cast::<Element>();
        // It may go, and come anew.
        if kept.as_ref().map(|(element, _)| element) != element.as_ref() {
            *kept = element.and_then(|element| {
                let update = begin(&element, &run, &ui)?;
                Some((element, update))
            });
        }
        if let Some((_, update)) = &*kept {
            update(&ui, &verdict);
        }
    });
}

#[derive(PartialEq, Properties)]
pub struct TimelineProps {
    /// Changes whenever there is something new to draw.
    pub tick: u32,
    /// The headline at the current instant, for screen readers.
    pub verdict: String,
    /// Drawn over the lanes, from the playhead to their right edge.
    pub cover: Html,
}

#[component]
pub fn Timeline(props: &TimelineProps) -> Html {
    let page = super::state::use_page();
    let strip = use_node_ref();
    use_strip(&page.run, &page.ui, &strip, props.verdict.clone());
    html! { <div class="strip" ref={strip}></div> }
}
