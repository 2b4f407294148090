//! The marker for the first difference between two compared runs.

use monscope_core::mon::Time;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::browser::use_element;
use crate::phrase;
use crate::state::{use_page, use_run};

/// A line across the lanes at the runs' first difference. The first run's timeline adds a button that seeks there.
#[component]
pub(super) fn DifferenceMarker() -> Html {
    let page = &use_page();
    use_run(&page.run, |run| run.revision().redraws);
    let node = use_node_ref();
    let run = &page.run;
    let difference = run.comparison(|comparison| Some((comparison.first_difference()?, comparison.end()))).flatten();
    // While questions are unanswered, hide a future difference, because it could reveal an answer.
    let difference = difference.filter(|(at, _)| *at <= run.now() || !run.story().has_unanswered_questions());
    use_element(&node, difference, move |marker: Element| {
        let (at, end) = difference?;
        let style = marker.unchecked_into::<HtmlElement>().style();
        let per_mille = at.as_micros() * 1_000 / end.as_micros().max(1);
        style.set_property("--per-mille", &per_mille.to_string()).ok()
    });
    let Some((at, _)) = difference else {
        return Html::default();
    };

    let onclick = page.callback(move |page, _| {
        page.run.set_playing(false);
        page.run.go_to(at);
    });
    let label = phrase::CompareMarker.with("at", page.lang.span_left(at.since(Time::ZERO)));

    html! {
        <div class="first-difference" ref={node}>
            if !run.is_second() {
                <button type="button" {onclick}>{ label.text(page.lang) }</button>
            }
        </div>
    }
}
