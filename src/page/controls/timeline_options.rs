//! What the transport offers about the timeline: its scale, break points, a loop, the run that was left.

use monscope_core::view::wording::{Phrase, tenths};
use yew::prelude::*;

use super::breakpoints;
use crate::page::browser::icon;
use crate::page::state::{Change, PageHandle};

pub fn view(page: &PageHandle) -> Html {
    let lang = page.lang;
    let scale = |real_time: bool, phrase: Phrase| {
        let on = page.real_time == real_time;
        html! {
            <button type="button" class={on.then_some("on")} aria-pressed={on.to_string()}
                onclick={page.press(Change::RealTime(real_time))}>{ lang.say(phrase) }</button>
        }
    };
    html! {
        <>
            if !page.run.is_recorded() { { breakpoints::button(page) } }
            // Compared runs share a linear scale.
            if page.second().is_none() {
                <span class="choice scale" role="group" aria-label={lang.say(Phrase::StripScale)}>
                    { scale(false, Phrase::StripSqueezed) }{ scale(true, Phrase::StripReal) }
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
