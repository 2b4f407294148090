//! The list of what became of each vote in a round. Why and a candidate's vote boxes both show it.

use monscope_core::player::episodes::votes::VoteResult;
use monscope_core::scenario::links::page_options::Panel;
use monscope_view::episodes::VoteRow;
use yew::prelude::*;

use super::event_details::jump_to_event;
use super::why;
use crate::state::{CODE_TAB, Change, PageHandle};

/// Renders a button for each row, which leads to the row's event. In a menu, the button also opens a panel that
/// explains the event.
pub(crate) fn vote_buttons(page: &PageHandle, rows: &[VoteRow], is_in_menu: bool) -> Html {
    let button = |row: &VoteRow| {
        let event = row.event;
        let onclick = page.on_single_click(move |page| {
            page.dispatch(Change::CloseMenu);
            jump_to_event(page, event);
            if is_in_menu && page.tab != CODE_TAB {
                let tab = if page.parts.has(Panel::Why) { why::PANEL.id } else { CODE_TAB };
                page.dispatch(Change::Tab(tab));
            }
        });

        html! {
            <button type="button" class={classes!("vote", (row.result == VoteResult::Counted).then_some("counted"))}
                role={is_in_menu.then_some("menuitem")} tabindex={is_in_menu.then_some("-1")}
                aria-label={row.sentence.clone()} {onclick}>
                <span>{ for row.names.iter().map(|name| html! { <b>{ name }</b> }) }</span>
                <span>{ &row.predicate }</span>
            </button>
        }
    };
    rows.iter().map(button).collect()
}
