//! The key hints and exit button of presenter mode, shown on entry and whenever the pointer moves.

use std::cell::RefCell;

use gloo_timers::callback::Timeout;
use web_sys::Element;
use yew::prelude::*;

use crate::browser::{listen, use_element};
use crate::phrase;
use crate::state::{Change, use_page};

const HIDE_DELAY_MS: u32 = 4_000;

#[component]
pub(crate) fn PresenterHelp() -> Html {
    let page = &use_page();
    let node = use_node_ref();
    let is_pointer_idle = use_pointer_idle(&node);

    html! {
        <div class={classes!("presenter-help", is_pointer_idle.then_some("idle"))} ref={node}>
            <p>{ page.lang.text(phrase::PresentKeys) }</p>
            <button type="button" class="line" onclick={page.on_click(Change::SetPresenting(false))}>
                { page.lang.text(phrase::PresentExit) }</button>
        </div>
    }
}

/// Returns whether the pointer has not moved or pressed in the parent of `node` for [`HIDE_DELAY_MS`].
#[hook]
fn use_pointer_idle(node: &NodeRef) -> bool {
    let is_idle = use_state_eq(|| false);
    let set_idle = is_idle.setter();
    use_element(node, (), move |node: Element| {
        let idle_timer = RefCell::new(None);
        let restart_timer = move || {
            set_idle.set(false);
            let set_idle = set_idle.clone();
            // Dropping the previous timer cancels it.
            idle_timer.replace(Some(Timeout::new(HIDE_DELAY_MS, move || set_idle.set(true))));
        };
        restart_timer();
        Some(listen(&node.parent_element()?, &["pointermove", "pointerdown"], move |_| restart_timer()))
    });
    *is_idle
}
