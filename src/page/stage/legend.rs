//! The legend of message shapes, each with how many are in flight.

use monscope_core::mon::Kind;
use monscope_core::view::draw::glyph;
use monscope_core::view::stage::legend::{ROWS, counts, word};
use monscope_core::view::wording::Phrase;
use yew::prelude::*;

use crate::page::state::{Change, Menu, UpdateRate, use_page, use_run_at};
use crate::page::widgets::tooltip_text;

pub const MESSAGE_LIST_KEY: &str = "F";

/// The legend, with one row for each type of message in flight. Clicking the legend opens the list of messages.
#[component]
pub fn Legend() -> Html {
    let page = use_page();
    let counts = use_run_at(UpdateRate::ClusterRedraw, &page.run, |run| counts(&run.scene()));
    let (lang, open_list) = (page.lang, page.on_click(Change::OpenMenu(Menu::MessageList)));
    let render_row = |(kind, count): (Kind, u32)| {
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
            <ul>{ for ROWS.into_iter().zip(counts).filter(|(_, count)| *count > 0).map(render_row) }</ul>
            <button type="button" aria-haspopup="menu" aria-keyshortcuts={MESSAGE_LIST_KEY}
                title={tooltip_text(lang, Phrase::MenuFlights, MESSAGE_LIST_KEY, Phrase::HintFlights)}
                aria-label={lang.say(Phrase::MenuFlights)} onclick={open_list}></button>
        </div>
    }
}
