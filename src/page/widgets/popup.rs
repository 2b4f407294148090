//! Dropdown menus and tooltips.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, Node};
use yew::prelude::*;

use super::focus::{along, focus, keep_focus, use_borrowed_focus};
use crate::page::browser::{Icon, put_at, use_element};
use crate::page::state::{Change, Menu, PageHandle, use_page};

#[derive(PartialEq, Properties)]
struct ListProps {
    pub name: &'static str,
    pub onclick: Callback<MouseEvent>,
    pub children: Html,
}

/// An open menu, which takes the focus and closes when it loses it.
#[component]
fn List(props: &ListProps) -> Html {
    let page = &use_page();
    let node = use_node_ref();
    use_borrowed_focus(&node, (), "button");
    html! {
        <div class="menu" role="menu" aria-label={props.name} ref={node} onkeydown={page.on(on_key)}
            onfocusout={on_leave(page, "[role=menu]")} onmousedown={Callback::from(keep_focus)}
            onclick={props.onclick.clone()}>
            { props.children.clone() }
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub struct MenuButtonProps {
    pub menu: Menu,
    pub name: &'static str,
    /// Replaces the name on a narrow page.
    pub icon: Icon,
    #[prop_or_default]
    pub class: Classes,
    pub children: Html,
}

/// A button of the bar, with its menu.
#[component]
pub fn MenuButton(props: &MenuButtonProps) -> Html {
    let page = &use_page();
    let (name, open) = (props.name, page.menu == Some(props.menu));
    let toggle = if open { Change::CloseMenu } else { Change::Open(props.menu) };
    let button = use_node_ref();
    // A dialog that an item opens returns the focus to the button, because the item is gone by then.
    let onclick = {
        let button = button.clone();
        Callback::from(move |_: MouseEvent| focus(button.cast()))
    };
    html! {
        <div class={classes!("dropdown", props.class.clone())}>
            <button type="button" ref={button} aria-haspopup="menu" aria-expanded={open.to_string()} aria-label={name}
                onclick={page.press(toggle)} onmousedown={open.then(|| Callback::from(keep_focus))}>
                { props.icon.node() }<span>{ name }</span>
            </button>
            if open {
                <List {name} {onclick}>{ props.children.clone() }</List>
            }
        </div>
    }
}

pub fn menu_item(label: &str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" role="menuitem" tabindex="-1" {onclick}>{ label.to_owned() }</button> }
}

/// Handles menu navigation, and keeps the keys from triggering the page's shortcuts.
fn on_key(page: &PageHandle, event: KeyboardEvent) {
    event.stop_propagation();
    if matches!(event.key().as_str(), "Escape" | "Tab") {
        page.dispatch(Change::CloseMenu);
    } else {
        focus(along(&event));
    }
}

/// Returns a handler that closes the menu matching `selector` when the focus leaves it, unless the window lost the
/// focus.
pub fn on_leave(page: &PageHandle, what: &'static str) -> Callback<FocusEvent> {
    page.on(move |page, event: FocusEvent| {
        let to = event.related_target();
        let to = to.and_then(|to| to.dyn_into::<Node>().ok());
        let item = event.target_dyn_into::<Element>();
        let Some(open) = item.and_then(|item| item.closest(what).ok()?) else {
            return;
        };
        let document = open.owner_document();
        let in_window = document.is_some_and(|document| document.has_focus() == Ok(true));
        if !open.contains(to.as_ref()) && (to.is_some() || in_window) {
            page.dispatch(Change::CloseMenu);
        }
    })
}

#[derive(PartialEq, Properties)]
pub struct TipProps {
    /// The point that the tooltip belongs to and its distance from it, as `(x, y, gap)`.
    pub at: (f32, f32, f32),
    pub children: Html,
}

#[component]
pub fn Tip(props: &TipProps) -> Html {
    let node = use_node_ref();
    let at = props.at;
    use_element(&node, at, move |tip: HtmlElement| place(&tip, at));
    html! { <div class="tip" ref={node}>{ props.children.clone() }</div> }
}

/// Positions `popup` beside `anchor`, within its offset parent.
pub fn place(popup: &HtmlElement, at: (f32, f32, f32)) {
    if let Some(stage) = popup.offset_parent() {
        put_beside(popup, &stage, at, 0.0);
    }
}

/// Positions `popup` to the right of a point, or to the left if it does not fit, inside `container` and below `top`.
pub fn put_beside(popup: &HtmlElement, room: &Element, (x, y, gap): (f32, f32, f32), top: f32) {
    let (w, h) = (popup.offset_width() as f32, popup.offset_height() as f32);
    let (width, height) = (room.client_width() as f32, room.client_height() as f32);
    let right = x + gap;
    let left = if right + w + 4.0 <= width { right } else { x - gap - w };
    let highest = (y - h / 2.0).max(top + 4.0);
    put_at(popup, left.min(width - w - 4.0).max(4.0), highest.min(height - h - 4.0).max(4.0));
}
