//! Controls for the timeline's scale, breakpoints and loop, and for returning to an abandoned run.

use monscope_core::internal::Strings;
use monscope_core::view::wording::{Phrase, tenths};
use yew::prelude::*;

use super::breakpoints;
use crate::page::browser::icon;
use crate::page::state::{Axis, Change, PageHandle};

pub fn view(page: &PageHandle) -> Html {
    let lang = page.lang;
    let is_recorded = page.run.is_recorded();
    let current = if is_recorded && page.axis == Axis::Phases { Axis::Compressed } else { page.axis };
    let scale = |axis: Axis, phrase: Phrase| {
        let on = current == axis;
        html! {
            <button type="button" class={on.then_some("on")} aria-pressed={on.to_string()}
                onclick={page.press(Change::Axis(axis))}>{ lang.say(phrase) }</button>
        }
    };
    html! {
        <>
            if !is_recorded { { breakpoints::button(page) } }
            // Compared runs share a linear scale.
            if page.second().is_none() {
                <span class="choice scale" role="group" aria-label={lang.say(Phrase::StripScale)}>
                    if !is_recorded { { scale(Axis::Phases, Strings::PhasesLabel) } }
                    { scale(Axis::Compressed, Phrase::StripSqueezed) }{ scale(Axis::ToScale, Phrase::StripReal) }
                </span>
            }
        </>
    }
}

/// The buttons over the timeline's corner. They end the loop, and return to the run that the user left.
pub fn overlay(page: &PageHandle) -> Html {
    let (lang, recording) = (page.lang, page.run.recording());
    let section = page.run.section().map(|(from, to)| {
        let text = match &recording {
            Some(it) => Phrase::RecordedSection.with("from", it.clock(from)).with("to", it.clock(to)),
            None => Phrase::TimeSection.with("from", tenths(from.0)).with("to", tenths(to.0)),
        };
        html! {
            <button type="button" class="chip" title={lang.say(Phrase::TimeSectionEnd)}
                onclick={page.on(|page, _| page.run.set_section(None))}>
                { text.text(lang) }
                { icon::CROSS.node() }
            </button>
        }
    });
    html! {
        <div class="asides">
            { for section }
            if recording.is_none() && page.run.with_player(|player| player.has_left()) {
                <button type="button" class="chip" onclick={page.on(|page, _| page.run.return_to_abandoned_run())}>
                    { lang.say(Phrase::TimeLeft) }</button>
            }
        </div>
    }
}
