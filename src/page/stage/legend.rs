//! The legend of message shapes, each with how many are in flight.

use monscope_core::mon::Kind;
use monscope_core::view::draw::glyph;
use monscope_core::view::stage::legend::{Counts, ROWS, word};
use monscope_core::view::wording::Phrase;
use yew::prelude::*;

use crate::page::state::{Change, Menu, UiHandle};
use crate::page::widgets::tip;

pub const FLIGHTS_KEY: &str = "F";

/// One row for each type of message that is in flight. A click anywhere on it opens the list of messages.
pub fn view(counts: Counts, ui: &UiHandle) -> Html {
    let lang = ui.lang;
    let list = {
        let ui = ui.clone();
        Callback::from(move |_: MouseEvent| ui.dispatch(Change::Open(Menu::Flights)))
    };
    let row = |(kind, count): (Kind, u32)| {
        html! {
            <li>
                { super::svg::glyph(glyph::of(kind), "14") }
                <span>{ word(kind, lang) }</span>
                <b>{ count }</b>
            </li>
        }
    };
    html! {
        <div class="legend">
            <h2>{ lang.say(Phrase::PageInFlight) }<span>{ counts.iter().sum::<u32>() }</span></h2>
            <ul>{ for ROWS.into_iter().zip(counts).filter(|(_, count)| *count > 0).map(row) }</ul>
            <button type="button" aria-haspopup="menu" aria-keyshortcuts={FLIGHTS_KEY}
                title={tip(lang, Phrase::MenuFlights, FLIGHTS_KEY, Phrase::HintFlights)}
                aria-label={lang.say(Phrase::MenuFlights)} onclick={list}></button>
        </div>
    }
}
