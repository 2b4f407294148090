//! Controls for the timeline's scale, breakpoints and loop.

use monscope_core::mon::Time;
use monscope_core::text::{Phrase, tenths};
use yew::prelude::*;

use super::breakpoints;
use crate::browser::icon;
use crate::phrase;
use crate::state::{Axis, Change, PageHandle};

pub(crate) fn view(page: &PageHandle) -> Html {
    let lang = page.lang;
    let is_recorded = page.run.is_recorded();
    // A recording has no phases, and only a recording offers the linear scale.
    let current_axis = match page.axis {
        Axis::Phases if is_recorded => Axis::Compressed,
        Axis::ToScale if !is_recorded => Axis::Phases,
        axis => axis,
    };
    let scale_button = |axis: Axis, phrase: Phrase| {
        let is_selected = current_axis == axis;
        html! {
            <button type="button" class={is_selected.then_some("on")} aria-pressed={is_selected.to_string()}
                onclick={page.on_click(Change::Axis(axis))}>{ lang.text(phrase) }</button>
        }
    };

    html! {
        <>
            if !is_recorded { { breakpoints::toggle_button(page) } }
            // Hide the scale selector in a comparison, where both runs share a linear scale.
            if page.for_second_run().is_none() {
                <span class="choice scale" role="group" aria-label={lang.text(phrase::StripScale)}>
                    if !is_recorded { { scale_button(Axis::Phases, phrase::PhasesLabel) } }
                    { scale_button(Axis::Compressed, phrase::StripSqueezed) }
                    if is_recorded { { scale_button(Axis::ToScale, phrase::StripReal) } }
                </span>
            }
        </>
    }
}

/// Renders the button in the timeline's corner that stops looping.
pub(crate) fn corner_buttons(page: &PageHandle) -> Html {
    let end_loop_button = page.run.loop_range().map(|(from, to)| end_loop_button(page, from, to));
    html! { <div class="asides">{ for end_loop_button }</div> }
}

fn end_loop_button(page: &PageHandle, from: Time, to: Time) -> Html {
    let range_label = match page.run.recording() {
        Some(recording) => phrase::RecordedSection.with("from", recording.clock(from)).with("to", recording.clock(to)),
        None => phrase::TimeSection.with("from", tenths(from.as_micros())).with("to", tenths(to.as_micros())),
    };
    html! {
        <button type="button" class="chip" title={page.lang.text(phrase::TimeSectionEnd)}
            onclick={page.callback(|page, _| page.run.set_loop_range(None))}>
            { range_label.text(page.lang) }
            { icon::CROSS.view() }
        </button>
    }
}
