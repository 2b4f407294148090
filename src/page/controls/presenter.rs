//! The key hints and exit button of presenter mode, shown on entry and whenever the pointer moves.

use std::cell::RefCell;

use gloo_timers::callback::Timeout;
use monscope_core::view::wording::Phrase;
use web_sys::Element;
use yew::prelude::*;

use crate::page::browser::{listen, use_element};
use crate::page::state::{Change, use_page};

const VISIBLE_MS: u32 = 4_000;

#[component]
pub fn PresenterHelp() -> Html {
    let page = &use_page();
    let node = use_node_ref();
    let idle = use_state_eq(|| false);
    let set_idle = idle.setter();
    use_element(&node, (), move |node: Element| {
        let timer = RefCell::new(None);
        let wake = move || {
            set_idle.set(false);
            let set_idle = set_idle.clone();
            timer.replace(Some(Timeout::new(VISIBLE_MS, move || set_idle.set(true))));
        };
        wake();
        Some(listen(&node.parent_element()?, &["pointermove", "pointerdown"], move |_| wake()))
    });
    html! {
        <div class={classes!("presenter-help", idle.then_some("idle"))} ref={node}>
            <p>{ page.lang.say(Phrase::PresentKeys) }</p>
            <button type="button" class="line" onclick={page.on_click(Change::Present(false))}>
                { page.lang.say(Phrase::PresentExit) }</button>
        </div>
    }
}
