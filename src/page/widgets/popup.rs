//! Dropdown menus and tooltips.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, Node};
use yew::prelude::*;

use super::focus::{arrow_key_target, keep_focus, use_popup_focus};
use crate::browser::host::focus;
use crate::browser::keys::{block_shortcut, plain_key};
use crate::browser::{Icon, set_position, use_element};
use crate::state::{Change, Menu, PageHandle, use_page};

/// The minimum distance between a popup and the edges of its container.
const EDGE_MARGIN_PX: f32 = 4.0;

#[derive(PartialEq, Properties)]
struct MenuListProps {
    pub name: &'static str,
    pub onclick: Callback<MouseEvent>,
    pub children: Html,
}

/// An open menu. Takes the focus when it opens, and closes when the focus leaves.
#[component]
fn MenuList(props: &MenuListProps) -> Html {
    let page = &use_page();
    let node = use_node_ref();
    use_popup_focus(&node, (), "button");

    html! {
        <div class="menu" role="menu" aria-label={props.name} ref={node} onkeydown={page.callback(on_key)}
            onfocusout={close_on_blur(page, "[role=menu]")} onmousedown={Callback::from(keep_focus)}
            onclick={props.onclick.clone()}>
            { props.children.clone() }
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct MenuButtonProps {
    pub menu: Menu,
    pub name: &'static str,
    /// The icon that is shown instead of the name on a narrow page.
    pub icon: Icon,
    #[prop_or_default]
    pub class: Classes,
    pub children: Html,
}

/// A button in the top bar, with its dropdown menu.
#[component]
pub(crate) fn MenuButton(props: &MenuButtonProps) -> Html {
    let page = &use_page();
    let button = use_node_ref();

    let name = props.name;
    let is_open = page.menu == Some(props.menu);
    let toggle_change = if is_open { Change::CloseMenu } else { Change::OpenMenu(props.menu) };

    // Keep the focus in an open menu. Otherwise the menu would close on blur, and the click would open it again.
    let onmousedown = is_open.then(|| Callback::from(keep_focus));
    // Focus the button when an item is clicked, so that a dialog opened by the item can return the focus there.
    let onclick = {
        let button = button.clone();
        Callback::from(move |_: MouseEvent| focus(button.cast()))
    };

    html! {
        <div class={classes!("dropdown", props.class.clone())}>
            <button type="button" ref={button} aria-haspopup="menu" aria-expanded={is_open.to_string()}
                aria-label={name} onclick={page.on_click(toggle_change)} {onmousedown}>
                { props.icon.view() }<span>{ name }</span>
            </button>
            if is_open {
                <MenuList {name} {onclick}>{ props.children.clone() }</MenuList>
            }
        </div>
    }
}

pub(crate) fn menu_item(label: &str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" role="menuitem" tabindex="-1" {onclick}>{ label.to_owned() }</button> }
}

/// Handles menu navigation, and keeps the keys from triggering the page's shortcuts.
fn on_key(page: &PageHandle, event: KeyboardEvent) {
    block_shortcut(&event);
    if matches!(plain_key(&event).as_deref(), Some("Escape" | "Tab")) {
        page.dispatch(Change::CloseMenu);
    } else {
        focus(arrow_key_target(&event));
    }
}

/// Returns a handler that closes the menu matching `selector` when the focus leaves it, unless the window lost the
/// focus.
pub(crate) fn close_on_blur(page: &PageHandle, selector: &'static str) -> Callback<FocusEvent> {
    page.callback(move |page, event: FocusEvent| {
        let Some(item) = event.target_dyn_into::<Element>() else { return };
        let Ok(Some(menu)) = item.closest(selector) else { return };

        let new_focus = event.related_target().and_then(|target| target.dyn_into::<Node>().ok());
        let window_has_focus = menu.owner_document().is_some_and(|document| document.has_focus() == Ok(true));
        let has_left_window = new_focus.is_none() && !window_has_focus;
        if !menu.contains(new_focus.as_ref()) && !has_left_window {
            page.dispatch(Change::CloseMenu);
        }
    })
}

#[derive(PartialEq, Properties)]
pub(crate) struct TooltipProps {
    /// The point that the tooltip describes, and the gap between that point and the tooltip, as `(x, y, gap)`.
    pub anchor: (f32, f32, f32),
    pub children: Html,
}

#[component]
pub(crate) fn Tooltip(props: &TooltipProps) -> Html {
    let node = use_node_ref();
    let anchor = props.anchor;
    use_element(&node, anchor, move |tip: HtmlElement| position_popup(&tip, anchor));
    html! { <div class="tip" ref={node}>{ props.children.clone() }</div> }
}

/// Positions `popup` beside `anchor`, within its offset parent.
pub(crate) fn position_popup(popup: &HtmlElement, anchor: (f32, f32, f32)) {
    if let Some(container) = popup.offset_parent() {
        position_beside(popup, &container, anchor, 0.0);
    }
}

/// Positions `popup` to the right of a point, or to the left if it does not fit, inside `container` and below `top`.
pub(crate) fn position_beside(popup: &HtmlElement, container: &Element, (x, y, gap): (f32, f32, f32), top: f32) {
    let (popup_width, popup_height) = (popup.offset_width() as f32, popup.offset_height() as f32);
    let (width, height) = (container.client_width() as f32, container.client_height() as f32);

    let fits_on_right = x + gap + popup_width + EDGE_MARGIN_PX <= width;
    let preferred_left = if fits_on_right { x + gap } else { x - gap - popup_width };
    let preferred_top = (y - popup_height / 2.0).max(top + EDGE_MARGIN_PX);

    // If the popup is larger than the container, its left and top edges stay visible.
    let popup_left = preferred_left.min(width - popup_width - EDGE_MARGIN_PX).max(EDGE_MARGIN_PX);
    let popup_top = preferred_top.min(height - popup_height - EDGE_MARGIN_PX).max(EDGE_MARGIN_PX);
    set_position(popup, popup_left, popup_top);
}
